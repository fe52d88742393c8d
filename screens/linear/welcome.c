/* Welcome in sentences. */
#include "screens/linear/priv.h"

#include <stdio.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/scriptversion.h"
#include "engine/view/wording.h"
#include "screens/linear/cockpit.h"
#include "wizard/demo.h"

enum { CHOICES = 4 }; /* before the files that were opened before */

static void
world_show(struct linear *l)
{
	(void)l;
	linear_say(_("Which machines?"));
	printf("  1  %s\n", _("Simulated: no machine is touched"));
	printf("  2  %s\n", _("The real machines in the file"));
	printf("  3  %s\n", _("The lab VMs"));
	linear_prompt("[1]:");
}

static void
world_answer(struct linear *l, const char *text)
{
	static const enum world worlds[] = { WORLD_SIMULATED, WORLD_REAL, WORLD_LAB };
	CLEANUP(freep) char *path = xstrdup(l->file.path);
	size_t n = linear_number(*text ? text : "1", 3);
	if (!n) {
		linear_refuse(l);
		return;
	}
	l->depth--;
	linear_open(l, path, worlds[n - 1]);
}

void
linear_world(struct linear *l, const char *path)
{
	static const struct page page = { world_show, world_answer };
	char *kept = xstrdup(path);
	linear_file_close(l);
	l->file.path = kept;
	page_push(l, &page);
}

static void
path_show(struct linear *l)
{
	(void)l;
	linear_prompt(_("Path of the cluster file:"));
}

static void
path_answer(struct linear *l, const char *text)
{
	CLEANUP(freep) char *path = xstrdup(text);
	l->depth--;
	if (*path)
		linear_world(l, path);
	else
		page_show(l);
}

/* ---- uses that are commands of their own ---- */

static void
sequel_begin(struct linear *l, enum sequel_command command, enum platform platform)
{
	if (command == SEQUEL_ADOPT && l->w.setup.world != WORLD_SIMULATED)
		script_version_require();
	l->w.setup.sequel->command = command;
	l->w.setup.sequel->platform = platform;
	linear_end(l);
}

static void
platform_show(struct linear *l)
{
	(void)l;
	linear_say(_("Which platform?"));
	printf("  1  Linux (KVM, Pacemaker)\n  2  Hyper-V\n");
	linear_prompt("[1]:");
}

static void
platform_answer(struct linear *l, const char *text)
{
	size_t n = linear_number(*text ? text : "1", PLATFORM__COUNT);
	bool adopts = *l->w.setup.sequel->nodes;
	if (n)
		sequel_begin(l, adopts ? SEQUEL_ADOPT : SEQUEL_EXERCISE, (enum platform)(n - 1));
	else
		linear_refuse(l);
}

static const struct page platform_page = { platform_show, platform_answer };

static void
nodes_show(struct linear *l)
{
	(void)l;
	linear_say(_("Give all its nodes as [USER@]HOST, separated by spaces. The wizard closes, "
		     "reads them over SSH, and writes a cluster file in the current directory."));
	linear_prompt(">");
}

static void
nodes_answer(struct linear *l, const char *text)
{
	if (*text && str_put(l->w.setup.sequel->nodes, sizeof l->w.setup.sequel->nodes, text))
		page_push(l, &platform_page);
	else
		linear_refuse(l);
}

/* ---- the demo ---- */

static void
demo_show(struct linear *l)
{
	linear_say(_("Demo, on simulated machines"));
	for (enum demo_scene scene = 0; scene < DEMO__COUNT; scene++)
		printf("  %d  %s\n", (int)scene + 1, demo_title(scene));
	printf("  p  %s\n", demo_platform_title(l->w.demo_platform));
	linear_prompt("[1]:");
}

static void
scene_show(struct linear *l, enum demo_scene scene)
{
	linear_say(_("Preparing the simulated cluster..."));
	fflush(stdout);
	CLEANUP(freep) char *path = demo_prepare(&l->w, scene, l->w.demo_platform);
	struct err err = { 0 };
	if (path && wizard_open(&l->w, path, WORLD_SIMULATED, linear_mistake, l, &err))
		wizard_error(&l->w, &err);
	if (!l->w.view) {
		page_show(l);
		return;
	}
	linear_say(demo_text(scene));
	if (scene != DEMO_FAILOVER)
		l->stack[l->depth++] = linear_chapters;
	if (demo_play(&l->w, scene))
		return;
	if (scene == DEMO_RUN)
		linear_cockpit(l);
	else
		wizard_check(&l->w);
}

static void
demo_answer(struct linear *l, const char *text)
{
	size_t n = linear_number(*text ? text : "1", DEMO__COUNT);
	if (!strcmp(text, "p")) {
		demo_platform_switch(&l->w);
		page_show(l);
	} else if (n == DEMO_BREAK + 1) {
		sequel_begin(l, SEQUEL_SANDBOX, l->w.demo_platform);
	} else if (n) {
		scene_show(l, (enum demo_scene)(n - 1));
	} else {
		linear_refuse(l);
	}
}

const struct page linear_demo = { demo_show, demo_answer };

/* ---- Welcome ---- */

static void
wizard_answer(struct linear *l, const char *text)
{
	size_t n = linear_number(*text ? text : "1", PLATFORM__COUNT);
	if (!n) {
		linear_refuse(l);
		return;
	}
	l->w.demo_platform = (enum platform)(n - 1);
	l->depth--;
	scene_show(l, DEMO_BUILD);
}

static void
dry_run_answer(struct linear *l, const char *text)
{
	size_t n = linear_number(*text ? text : "1", PLATFORM__COUNT);
	if (n)
		sequel_begin(l, SEQUEL_DRY_RUN, (enum platform)(n - 1));
	else
		linear_refuse(l);
}

static void
welcome_show(struct linear *l)
{
	*l->w.setup.sequel->nodes = '\0';
	recents_done(&l->recents);
	recents_read(&l->recents);
	linear_say(_("Welcome"));
	printf("  w  %s\n", _("Wizard"));
	printf("  e  %s\n", _("Guided exercises"));
	printf("  d  %s\n", _("Dry run"));
	printf("  n  %s\n", _("New cluster from my machines"));
	printf("  1  %s\n", _("Explore a simulated cluster"));
	printf("  2  %s\n", _("Lab: real VMs in QEMU"));
	printf("  3  %s\n", _("Open a cluster file"));
	printf("  4  %s\n", _("New cluster file"));
	printf("  a  %s\n", _("Adopt an existing cluster"));
	for (size_t i = 0; i < l->recents.list.n; i++)
		printf("  %zu  %s (%s)\n", i + CHOICES + 1, l->recents.list.at[i].path,
		       world_sentence(l->recents.list.at[i].world));
	linear_say(_("A number selects, ? repeats this, q quits. Enter alone takes the default in [ ]."));
	linear_prompt("[1]:");
}

static void
welcome_answer(struct linear *l, const char *text)
{
	static const struct page path_page = { path_show, path_answer };
	static const struct page nodes_page = { nodes_show, nodes_answer };
	static const struct page wizard_page = { platform_show, wizard_answer };
	static const struct page dry_run_page = { platform_show, dry_run_answer };
	CLEANUP(freep) char *tutorial = paths_data("etc/tutorial.ini");
	size_t n = linear_number(*text ? text : "1", l->recents.list.n + CHOICES);
	if (!strcmp(text, "n"))
		linear_new_cluster(l);
	else if (!strcmp(text, "w"))
		page_push(l, &wizard_page);
	else if (!strcmp(text, "d"))
		page_push(l, &dry_run_page);
	else if (!strcmp(text, "a"))
		page_push(l, &nodes_page);
	else if (!strcmp(text, "e"))
		page_push(l, &platform_page);
	else if (n == 1)
		page_push(l, &linear_demo);
	else if (n == 2)
		linear_open(l, tutorial, WORLD_LAB);
	else if (n == 3)
		page_push(l, &path_page);
	else if (n == 4)
		page_push(l, &linear_new);
	else if (n)
		linear_open(l, l->recents.list.at[n - CHOICES - 1].path, l->recents.list.at[n - CHOICES - 1].world);
	else
		linear_refuse(l);
}

const struct page linear_welcome = { welcome_show, welcome_answer };
