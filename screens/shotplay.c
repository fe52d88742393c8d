/* A script of keys instead of a person: the screens are painted into a memory, the clock stands
 * still but for the script's waits, and every script begins on the same day. */
#include "screens/screens.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "base/wall.h"
#include "screens/panels/nas-parts.h"
#include "screens/password-dialog.h"
#include "tui/shot.h"
#include "wizard/change.h"
#include "wizard/cockpit/cockpit.h"

/* 15 January 2026, 9 o'clock. */
enum { FIRST_DAY_S = 1768467600 };

const char *const wizard_script_conditions[] = { "idle", "running", "asking", NULL };

bool
wizard_script_holds(void *ctx, const char *condition)
{
	const struct wizard *w = ctx;
	if (!strcmp(condition, "asking"))
		return w->asked.n > 0 || password_dialog_is_open(w);
	if (!strcmp(condition, "idle") && discover_is_open(w))
		return false;
	if (!strcmp(condition, "idle") && w->cockpit &&
	    (cockpit_acts(w->cockpit) || w->cockpit->look || change_is_at_work(w) || w->searching))
		return false;
	return w->running == !strcmp(condition, "running");
}

static int
script_error(const struct err *err)
{
	if (err->hint[0])
		fprintf(stderr, _("bascule: %s\n  %s\n"), err->what, err->hint);
	else
		fprintf(stderr, _("bascule: %s\n"), err->what);
	return err->code == E_TIMEOUT ? EXIT_FAILED : EXIT_INPUT;
}

struct shot *
wizard_script(struct wizard *w)
{
	struct err err = { 0 };
	const struct shot_setup setup = {
		.conditions = wizard_script_conditions,
		.holds = wizard_script_holds,
		.ctx = w,
		.out = stdout,
	};
	struct shot *s = shot_read(w->setup.shot, &setup, &err);
	if (!s) {
		script_error(&err);
		return NULL;
	}
	loop_clock_virtual(w->loop, w->setup.speed);
	wall_follow(w->loop, FIRST_DAY_S);
	return s;
}

void
wizard_play(struct wizard *w, struct shot *s)
{
	struct err err = { 0 };
	int code = shot_play(s, w->app, &err) ? script_error(&err) : EXIT_DONE;
	wizard_abort(w);
	w->code = code; /* not that of a run */
	wall_follow(NULL, 0);
}
