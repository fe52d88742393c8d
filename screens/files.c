/* Cluster files: opening one by its path, making a new one out of an example. */
#include "screens/screens.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "engine/journal/recent.h"
#include "screens/cockpit/screen.h"
#include "wizard/examples.h"
#include "tui/dialog.h"

enum { PATH_BYTES = 4096, EXAMPLES_MAX = 16 };

/* ---- opening ---- */

static void
mistake_keep(void *ctx, int line, const struct err *err)
{
	struct err *first = ctx;
	(void)line;
	if (!*first->what)
		*first = *err;
}

static bool
file_is_valid(const struct wizard *w, const char *path)
{
	CLEANUP(model_done) struct model m = { 0 };
	struct err ignored = { 0 };

	model_init(&m);
	return !w->setup.sv->inventory_read(&m, path, mistake_keep, &ignored);
}

void
screen_cluster(struct wizard *w, const char *path, enum world world)
{
	struct err err = { 0 }, mistake = { 0 };
	CLEANUP(freep) char *kept = xstrdup(path);
	bool again = app_has(w->app, w->chapters);
	if (w->running) {
		app_say(w->app, ROLE_WARN, "%s",
			_("A run is in progress. Wait for it to finish, or stop it with Ctrl-C."));
		return;
	}
	while (app_depth(w->app) > 1)
		app_pop(w->app);
	/* all steps are read and planned now: nobody looks at an empty screen meanwhile */
	app_say(w->app, ROLE_HINT, "%s", _("Reading the cluster file and the steps."));
	app_show(w->app);
	app_say(w->app, ROLE_HINT, "%s", "");
	if (!wizard_open(w, kept, world, mistake_keep, &mistake, &err)) {
		recents_add(kept, world);
		screen_chapters(w);
		if (!again && wizard_opens_in_cockpit(w))
			screen_cockpit(w);
		else
			wizard_check(w);
		w->doubts_cluster = !w->running;
		w->seeks_cockpit = !again && w->running;
		return;
	}
	if (!*mistake.what) {
		wizard_error(w, &err);
		return;
	}
	screen_settings(w, kept, world);
	/* The settings show only the file's own errors, and not those of the steps. */
	if (file_is_valid(w, kept))
		wizard_error(w, &mistake);
}

void
screen_reopen(struct wizard *w, const char *path)
{
	struct err err = { 0 }, mistake = { 0 };

	if (chapters_change_reopen(w))
		return;
	while (app_depth(w->app) > (w->setup.cockpit ? 0 : 1))
		app_pop(w->app);
	if (wizard_open(w, path, w->ws.world, mistake_keep, &mistake, &err)) {
		if (w->setup.cockpit)
			app_stop(w->app);
		w->code = EXIT_INPUT;
		wizard_error(w, &err);
		return;
	}
	if (!w->setup.cockpit)
		screen_chapters(w);
	screen_cockpit(w);
}

void
screen_reread(struct wizard *w, const char *title, const char *text)
{
	if (!file_is_valid(w, w->ws.path) || !chapters_reread(w))
		screen_cluster(w, w->ws.path, w->ws.world);
	w->front->message(w, title, text);
}

void
screen_reset(struct wizard *w)
{
	CLEANUP(freep) char *path = xstrdup(w->ws.path);
	w->anew = true;
	screen_cluster(w, path, WORLD_SIMULATED);
	w->anew = false;
}

/* Which machines a file is meant for is no part of it: it is asked. */
struct opening {
	struct wizard *w;
	char *path;
};

static void
world_chosen(void *ctx, const struct dialog_answer *answer)
{
	static const enum world worlds[] = { WORLD_SIMULATED, WORLD_REAL, WORLD_LAB };
	struct opening *o = ctx;
	if (answer->yes)
		screen_cluster(o->w, o->path, worlds[answer->choice]);
	free(o->path);
	free(o);
}

void
screen_world(struct wizard *w, const char *path)
{
	const char *const worlds[] = {
		_("Simulated: no machine is touched"),
		_("The real machines in the file"),
		_("The lab VMs"),
	};
	struct opening *o = xcalloc(1, sizeof *o);
	o->w = w;
	o->path = xstrdup(path);
	dialog_open(w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE,
		.title = _("Which machines?"),
		.text = _("The same file works for all three. You review every change before it is "
			  "made."),
		.go = _("Open"),
		.choices = worlds,
		.nchoices = sizeof worlds / sizeof *worlds,
		.done = world_chosen,
		.ctx = o,
	});
}

static int
path_readable(void *ctx, const char *text, struct err *err)
{
	(void)ctx;
	if (!access(text, R_OK))
		return 0;
	int code = err_sys(err, errno, _("cannot open '%s'"), text);
	err_hint(err,
		 _("Give the path of an .ini file, absolute or relative to the current directory."));
	return code;
}

static void
path_picked(void *dialog, const char *path)
{
	dialog_set_text(dialog, path);
}

static void
path_pick(void *ctx, struct screen *dialog)
{
	screen_files(ctx, ".", ".ini", path_picked, dialog);
}

static void
path_given(void *ctx, const struct dialog_answer *answer)
{
	if (answer->yes)
		screen_world(ctx, answer->text);
}

void
screen_file_open(struct wizard *w)
{
	dialog_open(w->app, &(struct dialog_spec){
		.kind = DIALOG_INPUT,
		.title = _("Open a cluster file"),
		.label = _("Path"),
		.go = _("Open"),
		.max_bytes = PATH_BYTES,
		.check = path_readable,
		.pick = path_pick,
		.done = path_given,
		.ctx = w,
	});
}

/* ---- making ---- */

struct making {
	struct wizard *w;
	size_t example;
};

static int
path_free(void *ctx, const char *text, struct err *err)
{
	(void)ctx;
	return example_path_check(text, err);
}

static void
new_path_given(void *ctx, const struct dialog_answer *answer)
{
	struct making *m = ctx;
	struct wizard *w = m->w;
	struct err err = { 0 };
	struct example_copy *copy =
		answer->yes ? example_copy(w->setup.sv, m->example, answer->text, &err) : NULL;
	if (answer->yes && !copy) {
		wizard_error(w, &err);
	} else if (answer->yes) {
		example_copy_free(w->example);
		w->example = copy;
		screen_world(w, answer->text);
	}
	free(m);
}

static void
example_chosen(void *ctx, const struct dialog_answer *answer)
{
	if (!answer->yes)
		return;
	struct making *m = xcalloc(1, sizeof *m);
	m->w = ctx;
	m->example = answer->choice;
	dialog_open(m->w->app, &(struct dialog_spec){
		.kind = DIALOG_INPUT,
		.title = _("New cluster file"),
		.text = _("The example is copied with its comments. You edit it in the panels "
			  "next."),
		.label = _("Path"),
		.initial = "cluster.ini",
		.go = _("Create"),
		.max_bytes = PATH_BYTES,
		.check = path_free,
		.done = new_path_given,
		.ctx = m,
	});
}

void
screen_file_new(struct wizard *w)
{
	const char *titles[EXAMPLES_MAX], *ids[EXAMPLES_MAX];
	size_t n = 0;
	for (; n < EXAMPLES_MAX && (titles[n] = example_title(n)); n++)
		ids[n] = example_id(n);
	dialog_open(w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE,
		.title = _("New cluster file"),
		.text = _("Start from the example that best matches your machines."),
		.go = _("Next"),
		.choices = titles,
		.ids = ids,
		.nchoices = n,
		.done = example_chosen,
		.ctx = w,
	});
}
