/* Applies the procedure bit by bit, and keeps the machines wherever an exercise starts. */
#include "training/engine/prepare.h"

#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "training/engine/stagepriv.h"
#include "engine/view/lines.h"

struct builder {
	struct stage *stage;
	struct exercise plain; /* no settings, no faults; its start moves on */
	const char *base;      /* the last step whose state is there; NULL = none */
	bool running;          /* the machines are in that state */
	int built;
};

char *
start_name(enum exercise_place place, const char *step)
{
	char *name = xasprintf("%s-%s", exercise_platform_ids[place], step ? step : "whole");
	for (char *c = name; (c = strchr(c, '/'));)
		*c = '-';
	return name;
}

bool
start_is_there(enum exercise_place place, const char *step)
{
	CLEANUP(freep) char *starts = paths_starts();
	CLEANUP(freep) char *name = start_name(place, step);
	CLEANUP(freep) char *folder = xasprintf("%s/%s", starts, name);
	return !access(folder, F_OK);
}

static int
machines_begin(struct builder *b, struct err *err)
{
	struct practice *p = &b->stage->practice;
	CLEANUP(freep) char *base = start_name(p->place, b->base);
	if (stage_stop(b->stage, err))
		return err->code;
	if (b->base)
		return practice_order(p, LAB_RESUME, base, err);
	if (practice_order(p, LAB_RESET, NULL, err) ||
	    (p->place == PLACE_LAB && practice_order(p, LAB_BUILD, NULL, err)))
		return err->code;
	return practice_order(p, LAB_UP, NULL, err);
}

static void
line_say(void *practice, const char *text)
{
	practice_say(practice, text);
}

static int
steps_apply(struct stage *s, struct err *err)
{
	const struct lines_out out = { .line = line_say, .columns = 80, .ctx = &s->practice };
	if (stage_reach(s, MODE_APPLY, stage_begins_with, err))
		return err->code;
	struct lines *lines = lines_new(s->ws.loop, s->ws.plan, MODE_APPLY, false, &out);
	int code = stage_run(s, MODE_APPLY, "", &(struct sink){ lines_event, lines }, err);
	lines_free(lines);
	if (code > 0) {
		err_set(err, E_STEP, _("the starting state of the exercises could not be built"));
		err_hint(err, _("Completed work is kept. Run 'bascule exercise prepare' again."));
	}
	return err->code;
}

static bool
start_is_wanted(enum exercise_place place, const char *step, struct exercise *const *all, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		const char *start = exercise_lab_start(all[i]);
		if ((all[i]->places & 1u << place || all[i]->subject == SUBJECT_TUTORIAL) &&
		    !strcmp(start ? start : "", step ? step : ""))
			return true;
	}
	return false;
}

static void
start_build(struct builder *b, const char *step, struct err *err)
{
	struct practice *p = &b->stage->practice;
	CLEANUP(freep) char *name = start_name(p->place, step);
	CLEANUP(freep) char *text = xasprintf(_("Building the starting state '%s'"), name);
	practice_say(p, text);
	b->plain.start = step;
	if ((b->running || !machines_begin(b, err)) && !steps_apply(b->stage, err))
		practice_order(p, LAB_KEEP, name, err);
	b->running = true;
	b->built++;
}

int
starts_prepare(const struct services *sv, enum exercise_place place, struct exercise *const *all,
	       size_t n, const struct waiting *waiting, struct err *err)
{
	struct builder b = { .plain = { .dir = "", .id = "" } };
	struct deal deal = { .place = place, .waiting = *waiting };
	deal.waiting.verbose = true;
	b.stage = stage_new(sv, &b.plain, &deal, note_keep_first, err);
	if (!b.stage)
		return err->code;
	const struct catalog *c = b.stage->ws.catalog;
	for (size_t i = 0; i <= c->steps.n && !err->code; i++) {
		const char *step = i < c->steps.n ? c->steps.at[i]->id : NULL;
		if (start_is_there(place, step)) {
			b.base = step;
			b.running = false;
		} else if (start_is_wanted(place, step, all, n)) {
			start_build(&b, step, err);
		}
	}
	if (b.built)
		stage_stop(b.stage, &(struct err){ 0 });
	stage_free(b.stage);
	return err->code ? err->code : b.built;
}
