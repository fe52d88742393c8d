/* Writing the forms of a cluster file, and leaving them: nothing that was typed here, and nothing that
 * another program has written meanwhile, is lost without a question. */
#include "screens/settings/priv.h"

#include <limits.h>
#include <stdlib.h>
#include "base/nls.h"
#include "tui/dialog.h"
#include "wizard/change.h"
#include "wizard/examples.h"

/* The form and the list show the model as it is now. */
static void
settings_refresh(struct settings *s, long row)
{
	s->at = s->at < s->mistakes.n ? s->at : 0;
	settings_parts(s);
	settings_form(s, row < (long)s->parts.n ? row : 0);
}

void
settings_read(struct settings *s)
{
	long row = s->shown;
	settings_form(s, -1);
	model_done(&s->model);
	model_init(&s->model);
	s->mistakes.n = 0;
	s->edited = false;
	s->w->setup.sv->inventory_read(&s->model, s->path, settings_mistake, s);
	example_vms_show(s->copy, &s->model);
	settings_refresh(s, row);
}

/* ---- the file is no more what was read ---- */

static void
settings_merge(struct settings *s)
{
	CLEAN_STR conflicts = STR_INIT(4096);
	struct err err = { 0 };
	long row = s->shown;
	settings_form(s, -1);
	s->mistakes.n = 0;
	int code = s->w->setup.sv->inventory_merge(&s->model, s->path, settings_mistake, s, &conflicts, &err);
	settings_refresh(s, row);
	if (code)
		wizard_error(s->w, &err);
	else if (conflicts.len)
		wizard_message(s->w, _("Conflicting changes"), str_text(&conflicts));
	else
		app_say(s->w->app, ROLE_HINT, "%s",
			_("Your changes were merged into the current file; w saves them."));
}

static void
stale_answered(void *ctx, const struct dialog_answer *answer)
{
	struct settings *s = ctx;
	if (!answer->yes)
		return;
	if (answer->choice)
		settings_read(s);
	else
		settings_merge(s);
}

static void
stale_ask(struct settings *s, const struct err *err)
{
	const char *const choices[] = {
		_("Merge my changes into the current file"),
		_("Reload the file and discard my changes"),
	};
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE,
		.title = err->what,
		.text = _("Nothing was saved. In both cases you can review the settings before saving."),
		.back = _("Back"),
		.choices = choices,
		.nchoices = sizeof choices / sizeof *choices,
		.done = stale_answered,
		.ctx = s,
	});
}

/* ---- writing ---- */

static bool
settings_refused(struct settings *s, const struct err *err)
{
	if (err->code == -ESTALE)
		stale_ask(s, err);
	else
		wizard_error(s->w, err);
	return false;
}

bool
settings_write(struct settings *s)
{
	struct err err = { 0 };
	if (example_is_built_in(s->path, &err))
		return settings_refused(s, &err);
	if (s->has_form && !form_commit_all(&s->form)) {
		s->in_form = true;
		return false;
	}
	/* without changes of ours there is nothing to lay over what others wrote */
	if (s->edited && example_save(s->w->setup.sv, s->copy, &s->model, s->path, &err))
		return settings_refused(s, &err);
	/* the lines are others now */
	settings_read(s);
	app_say(s->w->app, s->mistakes.n ? ROLE_WARN : ROLE_OK,
		s->mistakes.n ? _("Saved, but the file still has errors.") : _("Saved '%s'."),
		s->path);
	return true;
}

void
settings_go_on(struct settings *s)
{
	if (!settings_write(s))
		return;
	if (s->mistakes.n) {
		app_say(s->w->app, ROLE_FAIL, "%s", s->mistakes.at[0].err.what);
		settings_to_mistake(s);
		s->in_form = true;
		return;
	}
	struct wizard *w = s->w;
	enum world world = s->world;
	CLEANUP(freep) char *path = xstrdup(s->path);
	app_close(w->app, &s->screen);
	if (screen_cockpit_is_open(w) && !w->running)
		change_begin(w, "", "");
	else
		screen_cluster(w, path, world);
}

/* ---- leaving ---- */

static void
leave_answered(void *ctx, const struct dialog_answer *answer)
{
	struct settings *s = ctx;
	struct app *app = s->w->app;
	if (!answer->yes || (!answer->choice && !settings_write(s)))
		return;
	/* a run under way may still keep the program: then the forms say what the file says */
	if (answer->choice)
		settings_read(s);
	if (s->quitting)
		app_quit(app);
	else
		app_close(app, &s->screen);
}

bool
settings_may_leave(struct screen *screen, bool quit)
{
	struct settings *s = (struct settings *)screen;
	const char *const choices[] = { _("Save, then leave"), _("Leave without saving") };
	bool stored = !s->has_form || form_commit_all(&s->form);
	if (stored && !s->edited)
		return true;
	s->quitting = quit;
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE,
		.title = _("You have unsaved changes"),
		.text = s->path,
		.go = _("Quit"),
		.back = _("Stay"),
		.choices = choices,
		.nchoices = sizeof choices / sizeof *choices,
		.done = leave_answered,
		.ctx = s,
	});
	return false;
}
