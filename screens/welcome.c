/* Welcome: what can be begun with, the recent cluster files among it. */
#include "screens/screens.h"

#include <string.h>
#include "base/nls.h"
#include "engine/journal/recent.h"
#include "tui/dialog.h"
#include "tui/list.h"

enum { WELCOME_BOX = 76 };

struct welcome {
	struct screen screen;
	struct wizard *w;
	struct recents recents;
	size_t nchoices;
	struct list list;
};

struct choice {
	const char *title, *text;
	void (*go)(struct wizard *w);
	const char *id;
};

/* ---- uses that are commands of their own ---- */

static void
platform_ask(struct wizard *w, const char *title, dialog_fn done)
{
	static const char *const platforms[] = { "Linux (KVM, Pacemaker)", "Hyper-V" };
	if (w->running) {
		app_say(w->app, ROLE_WARN, "%s", working_hint(w));
		return;
	}
	dialog_open(w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE, .title = title, .text = _("Which platform?"),
		.ids = field_find("cluster.platform")->choices,
		.choices = platforms, .nchoices = PLATFORM__COUNT, .done = done, .ctx = w,
	});
}

static void
course_chosen(void *wizard, const struct dialog_answer *answer)
{
	struct wizard *w = wizard;
	if (!answer->yes)
		return;
	w->setup.sequel->command = SEQUEL_EXERCISE;
	w->setup.sequel->platform = (enum platform)answer->choice;
	app_stop(w->app);
}

static void
exercises_open(struct wizard *w)
{
	platform_ask(w, _("Guided exercises"), course_chosen);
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
	platform_ask(w, _("Adopt an existing cluster"), nodes_ask);
}

/* ---- the list ---- */

static const struct choice choices[] = {
	{ N_("New cluster from my machines"),
	  N_("Give their SSH addresses. bascule finds the rest and proposes a file."),
	  screen_new_cluster, "new" },
	{ N_("Explore a simulated cluster"),
	  N_("Try bascule right away, without touching any machine."),
	  screen_demo, "demo" },
	{ N_("Lab: real VMs in QEMU"),
	  N_("Build a real cluster from three fresh Debian VMs on this computer."),
	  screen_lab, "lab" },
	{ N_("Open a cluster file"),
	  N_("A file that describes your machines. Errors are shown with their line."),
	  screen_file_open, "open" },
	{ N_("New cluster file"),
	  N_("Start from an example file and edit it in forms. No machine is touched."),
	  screen_file_new, "example" },
	{ N_("Adopt an existing cluster"),
	  N_("Check and test a cluster that bascule did not build. Nothing is changed."),
	  adopt_open, "adopt" },
	{ N_("Guided exercises"),
	  N_("Learn to build, run and repair a cluster. Most exercises need no machines."),
	  exercises_open, "exercises" },
};
static const char *const worlds[WORLD__COUNT] = { N_("real machines"), N_("LAB"), N_("SIMULATED") };
enum { NCHOICES = sizeof choices / sizeof *choices };
enum { SCRIPT_CHOICES = 5 }; /* key scripts count their way to the recent files */

static size_t
row_count(void *ctx)
{
	const struct welcome *s = ctx;
	return s->nchoices + (s->recents.list.n ? s->recents.list.n + 1 : 0);
}

static bool
row_is_heading(void *ctx, size_t row)
{
	const struct welcome *s = ctx;
	return row == s->nchoices;
}

static void
row_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	const struct welcome *s = ctx;
	if (row < s->nchoices) {
		str_add(out, column ? "" : _(choices[row].title));
		return;
	}
	if (row == s->nchoices) {
		*role = ROLE_TITLE;
		str_add(out, column ? "" : _("Recent files"));
		return;
	}
	const struct recent *r = &s->recents.list.at[row - s->nchoices - 1];
	str_add(out, column ? _(worlds[r->world]) : r->path);
	*role = column ? ROLE_DIM : ROLE_TEXT;
}

static void
row_name(void *ctx, size_t row, struct str *out)
{
	const struct welcome *s = ctx;

	str_add(out, row < s->nchoices ? choices[row].id
				       : s->recents.list.at[row - s->nchoices - 1].path);
}

static const struct list_ops rows = {
	.name = row_name,
	.count = row_count,
	.cell = row_cell,
	.is_heading = row_is_heading,
};
static const struct list_column columns[] = {
	{ .min = 30, .clip = CLIP_START },
	{ .min = 10, .shrink = 1, .clip = CLIP_END },
};

static const char *
welcome_hint(struct screen *screen)
{
	struct welcome *s = (struct welcome *)screen;
	long row = list_focus(&s->list);
	if (row >= 0 && row < (long)s->nchoices)
		return _(choices[row].text);
	if (row < 0)
		return NULL;
	return _("Open this cluster file again, with the same machines: real, lab or simulated.");
}

static void
box_paint(struct welcome *s, const struct area *a)
{
	const char *text = _("Build and test a high-availability cluster from bare machines, with every step explained.");
	int width = a->w < WELCOME_BOX ? a->w : WELCOME_BOX, around = 4; /* frame, blank, filter */
	int rows_wanted = paint_wrap_rows(width - 2, text) + around + (int)row_count(s);
	struct area box = area_center(a, rows_wanted, WELCOME_BOX);
	struct area in = paint_box(&box, ROLE_BORDER, _("Welcome"));
	int used = paint_wrap(&in, 0, ROLE_TEXT, text);
	struct area rest = area_rows(&in, used + 1, -1);
	list_paint(&s->list, &rest, true);
}

/* Box on box would be hard to read: a dialog stands alone. */
static void
welcome_paint(struct screen *screen, const struct area *a)
{
	if (app_top(screen->app) == screen)
		box_paint((struct welcome *)screen, a);
}

static void
welcome_enter(struct welcome *s)
{
	long row = list_focus(&s->list);
	if (row >= 0 && row < (long)s->nchoices)
		choices[row].go(s->w);
	else if (row > (long)s->nchoices)
		screen_cluster(s->w, s->recents.list.at[row - s->nchoices - 1].path,
			       s->recents.list.at[row - s->nchoices - 1].world);
}

static bool
welcome_key(struct screen *screen, const struct key *k)
{
	struct welcome *s = (struct welcome *)screen;
	if (list_key(&s->list, k))
		return true;
	if (k->action != ACTION_ENTER && k->action != ACTION_NEXT)
		return false;
	welcome_enter(s);
	return true;
}

static void
welcome_actions(struct screen *screen, struct action_set *set)
{
	(void)screen;
	action_add_as(set, ACTION_ENTER, _("Open"));
	action_add(set, ACTION_GUIDE);
	action_add(set, ACTION_FIND);
}

/* A cluster file may have been opened meanwhile. */
static void
welcome_shown(struct screen *screen)
{
	struct welcome *s = (struct welcome *)screen;
	recents_done(&s->recents);
	recents_read(&s->recents);
}

static void
welcome_close(struct screen *screen)
{
	struct welcome *s = (struct welcome *)screen;
	list_done(&s->list);
	recents_done(&s->recents);
	free(s);
}

static bool
welcome_editing(struct screen *screen)
{
	return list_editing(&((struct welcome *)screen)->list);
}

static const struct screen_ops welcome_ops = {
	.hint = welcome_hint,
	.paint = welcome_paint,
	.key = welcome_key,
	.actions = welcome_actions,
	.editing = welcome_editing,
	.shown = welcome_shown,
	.close = welcome_close,
};

void
screen_welcome(struct wizard *w)
{
	struct welcome *s = xcalloc(1, sizeof *s);
	s->screen.ops = &welcome_ops;
	s->w = w;
	s->nchoices = w->cockpit_is_home ? NCHOICES : SCRIPT_CHOICES;
	recents_read(&s->recents);
	list_init(&s->list, &rows, s, columns, sizeof columns / sizeof *columns);
	s->list.order = frozen_list(w->script, "welcome");
	/* Key scripts count their rows from the simulated cluster. */
	list_set_focus(&s->list, 1);
	app_push(w->app, &s->screen);
}
