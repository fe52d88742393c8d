/* The first screen: the three uses, the demo's scenes, the user's machines and the recent files. */
#include "screens/screens.h"

#include <string.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/text.h"
#include "engine/journal/recent.h"
#include "screens/cockpit/screen.h"
#include "tui/dialog.h"
#include "tui/list.h"
#include "wizard/demo.h"

enum { BOX_COLUMNS = 88, FRAME_ROWS = 2, RECENTS_WANTED = 3 };

enum group { GROUP_USES, GROUP_SCENES, GROUP_OWN, GROUP_RECENT };

struct choice {
	const char *id;
	enum group group;
	const char *title, *gist, *hint;
	void (*go)(struct wizard *w);
};

/* A choice, a recent file, a rule with a heading, or with none of them a blank row. */
struct row {
	const struct choice *choice;
	const struct recent *recent;
	const char *heading;
};

struct welcome {
	struct screen screen;
	struct wizard *w;
	bool demo; /* it offers only simulated machines */
	struct recents recents;
	VEC(struct row) rows;
	struct list list;
};

static bool
is_busy(struct wizard *w)
{
	if (w->running)
		app_say(w->app, ROLE_WARN, "%s", working_hint(w));
	return w->running;
}

/* ---- uses that are commands of their own ---- */

static void
exercises_open(struct wizard *w)
{
	if (is_busy(w))
		return;
	w->setup.sequel->command = SEQUEL_EXERCISE;
	w->setup.sequel->platform = w->demo_platform;
	app_stop(w->app);
}

static void
nodes_given(void *wizard, const struct dialog_answer *answer)
{
	struct wizard *w = wizard;
	if (!answer->yes || !*answer->text)
		return;
	w->setup.sequel->command = SEQUEL_ADOPT;
	str_put(w->setup.sequel->nodes, sizeof w->setup.sequel->nodes, answer->text);
	app_stop(w->app);
}

static void
nodes_ask(void *wizard, const struct dialog_answer *answer)
{
	struct wizard *w = wizard;
	if (!answer->yes)
		return;
	w->setup.sequel->platform = (enum platform)answer->choice;
	dialog_open(w->app, &(struct dialog_spec){
		.kind = DIALOG_INPUT, .title = _("Adopt an existing cluster"),
		.text = _("Give all its nodes as [USER@]HOST, separated by spaces. The wizard "
			  "closes, reads them over SSH, and writes a cluster file in the "
			  "current directory."),
		.label = _("Nodes"), .max_bytes = sizeof w->setup.sequel->nodes - 1,
		.done = nodes_given, .ctx = w,
	});
}

static void
adopt_open(struct wizard *w)
{
	static const char *const platforms[] = { "Linux (KVM, Pacemaker)", "Hyper-V" };
	if (is_busy(w))
		return;
	dialog_open(w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE, .title = _("Adopt an existing cluster"),
		.text = _("Which platform?"), .ids = field_find("cluster.platform")->choices,
		.choices = platforms, .nchoices = PLATFORM__COUNT, .done = nodes_ask, .ctx = w,
		.choice = w->demo_platform,
	});
}

/* ---- the example, on simulated machines ---- */

static void
scene_open(struct wizard *w, enum demo_scene scene, const char *path)
{
	struct err err = { 0 };

	if (!path)
		return;
	if (wizard_open(w, path, WORLD_SIMULATED, note_keep_first, &err, &err)) {
		wizard_error(w, &err);
		return;
	}
	screen_chapters(w);
	if (scene == DEMO_BUILD)
		wizard_check(w);
	else
		screen_cockpit(w);
	if (demo_play(w, scene))
		screen_drill(w);
}

static void
scene_show(struct wizard *w, enum demo_scene scene)
{
	if (is_busy(w))
		return;
	app_say(w->app, ROLE_ACCENT, "%s", _("Preparing the simulated cluster..."));
	app_show(w->app);
	app_say(w->app, ROLE_HINT, "%s", "");
	CLEANUP(freep) char *path = demo_prepare(w, scene, w->demo_platform);

	scene_open(w, scene, path);
}

static void
build_chosen(void *wizard, const struct dialog_answer *answer)
{
	struct wizard *w = wizard;
	CLEANUP(freep) char *path = demo_begun(w->demo_platform);

	if (answer->yes && !answer->choice && path)
		scene_open(w, DEMO_BUILD, path);
	else if (answer->yes)
		scene_show(w, DEMO_BUILD);
}

static void
build_open(struct wizard *w)
{
	static const char *const ids[] = { "continue", "start-over" };
	const char *const titles[] = { _("Continue where I stopped"),
				       _("Start over, with bare machines") };
	CLEANUP(freep) char *path = demo_begun(w->demo_platform);

	if (!path || w->running)
		return scene_show(w, DEMO_BUILD);
	dialog_open(w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE, .title = _("The tutorial's cluster"),
		.text = _("You have begun to build it on simulated machines."), .go = _("Open"),
		.choices = titles, .ids = ids, .nchoices = 2, .done = build_chosen, .ctx = w,
	});
}

static void
failover_watch(struct wizard *w)
{
	scene_show(w, DEMO_FAILOVER);
}

static void
cluster_run(struct wizard *w)
{
	scene_show(w, DEMO_RUN);
}

static void
sandbox_open(struct wizard *w)
{
	if (!is_busy(w))
		w->setup.sandbox(w);
}

static void
dry_run_open(struct wizard *w)
{
	CLEANUP(freep) char *path = paths_data(demo_tutorial(w->demo_platform));

	if (!is_busy(w))
		screen_dry_run(w, path);
}

/* ---- the rows ---- */

static const struct choice choices[] = {
	{ "wizard", GROUP_USES, N_("Wizard"), N_("Build the tutorial's cluster, step by step"),
	  N_("Three simulated machines; nothing real is touched. Enter leads all the way."),
	  build_open },
	{ "exercises", GROUP_USES, N_("Guided exercises"),
	  N_("Practice for trainees, with hints and checks"),
	  N_("Learn to build, run and repair a cluster. Most exercises need no machines."),
	  exercises_open },
	{ "dry-run", GROUP_USES, N_("Dry run"), N_("Read each step and its command, offline"),
	  N_("Shows what building the tutorial's cluster would do. No machine is contacted."),
	  dry_run_open },
	{ "platform", GROUP_USES, N_("Platform"), NULL,
	  N_("Left and Right choose the platform of the examples and the exercises."),
	  demo_platform_switch },
	{ "failover", GROUP_SCENES, N_("Watch a failover"),
	  N_("A node loses power; its VMs come back"), NULL, failover_watch },
	{ "run", GROUP_SCENES, N_("Run a finished cluster"),
	  N_("Move, create and stop VMs in the cockpit"), NULL, cluster_run },
	{ "break", GROUP_SCENES, N_("Break a cluster yourself"),
	  N_("Pull cables and cut the power"), NULL, sandbox_open },
	{ "new", GROUP_OWN, N_("New cluster from my machines"),
	  N_("Give SSH addresses; the wizard follows"),
	  N_("Give their addresses and a login. bascule finds the rest; the wizard follows."),
	  screen_new_cluster },
	{ "open", GROUP_OWN, N_("Open a cluster file"), N_("Continue a build, or run the cluster"),
	  N_("A file that describes your machines. Errors are shown with their line."),
	  screen_file_open },
	{ "example", GROUP_OWN, N_("New cluster file"), N_("Start from an example"),
	  N_("Start from an example file and edit it in the panels."),
	  screen_file_new },
	{ "adopt", GROUP_OWN, N_("Adopt an existing cluster"),
	  N_("Check and test it; nothing is changed"),
	  N_("Check and test a cluster that bascule did not build. Nothing is changed."),
	  adopt_open },
	{ "lab", GROUP_OWN, N_("Lab: real VMs in QEMU"), N_("Three Debian VMs on this computer"),
	  N_("Build a real cluster from three fresh Debian VMs on this computer."), screen_lab },
};
enum { NCHOICES = sizeof choices / sizeof *choices };

static bool
is_platform(const struct choice *c)
{
	return c && c->go == demo_platform_switch;
}

static void
blank_add(struct welcome *s, bool wanted)
{
	if (wanted)
		vec_push(&s->rows, ((struct row){ 0 }));
}

static void
heading_add(struct welcome *s, enum group group, bool blank)
{
	static const char *const headings[] = {
		[GROUP_SCENES] = N_("A running cluster, simulated"),
		[GROUP_OWN] = N_("Your own machines"),
		[GROUP_RECENT] = N_("Recent files"),
	};

	blank_add(s, blank);
	if (headings[group])
		vec_push(&s->rows, ((struct row){ .heading = _(headings[group]) }));
}

static void
groups_add(struct welcome *s, bool blanks)
{
	enum group last = s->demo ? GROUP_SCENES : GROUP_OWN;

	for (const struct choice *c = choices; c < choices + NCHOICES && c->group <= last; c++) {
		if (c == choices || c->group != c[-1].group)
			heading_add(s, c->group, blanks);
		blank_add(s, blanks && is_platform(c));
		vec_push(&s->rows, ((struct row){ .choice = c }));
	}
}

static void
rows_make(struct welcome *s, bool blanks)
{
	const struct recent *r;

	s->rows.n = 0;
	groups_add(s, blanks);
	if (s->recents.list.n)
		heading_add(s, GROUP_RECENT, blanks);
	vec_each(r, &s->recents.list)
		vec_push(&s->rows, ((struct row){ .recent = r }));
	blank_add(s, blanks);
}

static size_t
row_count(void *ctx)
{
	return ((struct welcome *)ctx)->rows.n;
}

static bool
row_is_heading(void *ctx, size_t row)
{
	const struct row *r = &((struct welcome *)ctx)->rows.at[row];

	return !r->choice && !r->recent;
}

/* The focus keeps its row when the blank rows come and go. */
static uint64_t
row_id(void *ctx, size_t row)
{
	const struct welcome *s = ctx;
	const struct row *r = &s->rows.at[row];

	if (r->recent)
		return NCHOICES + (uint64_t)(r->recent - s->recents.list.at);
	return r->choice ? (uint64_t)(r->choice - choices) : UINT64_MAX - row;
}

static void
row_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	static const char *const worlds[WORLD__COUNT] = {
		N_("real machines"), N_("LAB"), N_("SIMULATED"),
	};
	const struct welcome *s = ctx;
	const struct row *r = &s->rows.at[row];
	bool hyperv = s->w->demo_platform == PLATFORM_HYPERV;

	if (r->recent && !column) {
		str_addf(out, " %s", _(worlds[r->recent->world]));
		*role = ROLE_DIM;
	} else if (r->recent) {
		paint_shorten(out, r->recent->path, s->screen.area.w * 5 / 9, CLIP_START);
	} else if (is_platform(r->choice) && column) {
		str_addf(out, "(%c) Linux  (%c) %s", hyperv ? ' ' : '*', hyperv ? '*' : ' ',
			 _("Hyper-V, as in the tutorial"));
	} else if (r->choice && column) {
		str_add(out, _(r->choice->gist));
		*role = r->choice->group == GROUP_USES ? ROLE_TEXT : ROLE_DIM;
	} else if (r->choice) {
		str_addf(out, " %s", _(r->choice->title));
		if (r->choice->group == GROUP_USES && !is_platform(r->choice))
			*role = ROLE_TITLE;
	}
}

static void
row_name(void *ctx, size_t row, struct str *out)
{
	const struct row *r = &((struct welcome *)ctx)->rows.at[row];

	str_add(out, r->choice ? r->choice->id : r->recent->path);
}

/* ---- the screen ---- */

static const struct row *
row_focused(struct welcome *s)
{
	long row = list_focus(&s->list);

	return row == LIST_NONE ? NULL : &s->rows.at[row];
}

static const char *
welcome_hint(struct screen *screen)
{
	const struct row *r = row_focused((struct welcome *)screen);

	if (!r)
		return NULL;
	if (r->recent)
		return _("Open this cluster file again, with the same machines: real, lab or "
			 "simulated.");
	return r->choice->hint
		       ? _(r->choice->hint)
		       : _("Each choice starts on a fresh copy of the example. Nothing real is "
			   "touched.");
}

/* Box on box would be hard to read: a dialog stands alone. */
static void
welcome_paint(struct screen *screen, const struct area *a)
{
	struct welcome *s = (struct welcome *)screen;

	if (app_top(screen->app) != screen)
		return;
	rows_make(s, true);
	if ((int)s->rows.n + FRAME_ROWS > a->h)
		rows_make(s, false);
	struct area box = area_center(a, (int)s->rows.n + FRAME_ROWS, BOX_COLUMNS);
	struct area in = paint_box(&box, ROLE_BORDER, _("Build a failover cluster over SSH, from "
							"the domain to the quorum move"));
	struct area rows = area_cols(&in, 1, -1);

	list_paint(&s->list, &rows, true);
	for (size_t at = s->list.top; at < s->list.shown.n; at++) {
		const struct row *r = &s->rows.at[s->list.shown.at[at]];
		int y = (int)(at - s->list.top);

		if (r->heading && y < s->list.page)
			paint_divider(&box, y + 1, r->heading);
	}
}

static bool
welcome_key(struct screen *screen, const struct key *k)
{
	struct welcome *s = (struct welcome *)screen;
	bool sideways = k->action == ACTION_LEFT || k->action == ACTION_RIGHT;

	if (sideways && !list_editing(&s->list)) {
		demo_platform_switch(s->w);
		return true;
	}
	if (k->action == ACTION_FIND && s->demo)
		return false;
	if (list_key(&s->list, k))
		return true;
	if (k->action != ACTION_ENTER && k->action != ACTION_NEXT)
		return false;
	const struct row *r = row_focused(s);

	if (r && r->choice)
		r->choice->go(s->w);
	else if (r)
		screen_cluster(s->w, r->recent->path, r->recent->world);
	return true;
}

static void
welcome_actions(struct screen *screen, struct action_set *set)
{
	const struct welcome *s = (struct welcome *)screen;

	action_add_as(set, ACTION_ENTER, _("Open"));
	action_add(set, ACTION_GUIDE);
	action_lead(set, ACTION_ENTER, _("Open"));
	action_lead(set, ACTION_RIGHT, _("Platform"));
	if (!s->demo)
		action_add(set, ACTION_FIND);
}

/* A cluster file may have been opened meanwhile, and the sandbox leaves its badge in the title. */
static void
welcome_shown(struct screen *screen)
{
	struct welcome *s = (struct welcome *)screen;

	recents_done(&s->recents);
	if (!s->demo)
		recents_read(&s->recents);
	rows_make(s, false);
	s->w->front->opened(s->w);
}

static void
welcome_close(struct screen *screen)
{
	struct welcome *s = (struct welcome *)screen;

	list_done(&s->list);
	recents_done(&s->recents);
	vec_free(&s->rows);
	free(s);
}

static bool
welcome_editing(struct screen *screen)
{
	return list_editing(&((struct welcome *)screen)->list);
}

void
screen_welcome(struct wizard *w)
{
	static const struct screen_ops ops = {
		.hint = welcome_hint, .paint = welcome_paint, .key = welcome_key,
		.actions = welcome_actions, .editing = welcome_editing, .shown = welcome_shown,
		.close = welcome_close,
	};
	static const struct list_ops rows = {
		.count = row_count, .cell = row_cell, .id = row_id, .name = row_name,
		.is_heading = row_is_heading,
	};
	static const struct list_column columns[] = {
		{ .min = 30, .clip = CLIP_END },
		{ .min = 20, .shrink = 1, .clip = CLIP_END },
	};
	struct welcome *s = xcalloc(1, sizeof *s);

	*s = (struct welcome){ .screen.ops = &ops, .w = w, .demo = w->setup.simulate };
	list_init(&s->list, &rows, s, columns, sizeof columns / sizeof *columns);
	app_push(w->app, &s->screen);
	list_set_focus(&s->list, 0);
}
