/* An exercise on practice machines: its start state, its fault typed there, and a note of how things
 * were then. The machines outlive the program, and so does the note. */
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "training/engine/goal.h"
#include "training/engine/prepare.h"
#include "training/engine/stagepriv.h"

/* ---- the note: "exercise", "place", and stage->before ---- */

static char *
note_path(void)
{
	CLEANUP(freep) char *state = paths_state_name();
	return xasprintf("%s/exercises/lab/exercise", state ? state : "");
}

enum exercise_place
stage_noted(struct str *id)
{
	CLEANUP(freep) char *path = note_path();
	struct values *v = values_new();
	enum exercise_place place = PLACE_SIMULATED;
	values_load_pins(v, path, &(struct err){ 0 });
	if (values_get(v, "exercise") && values_get(v, "place")) {
		str_add(id, values_get(v, "exercise"));
		place = strcmp(values_get(v, "place"), "model") ? PLACE_LAB : PLACE_MODEL;
	}
	values_free(v);
	return place;
}

static int
note_write(struct stage *s, struct err *err)
{
	CLEANUP(freep) char *path = note_path();
	values_pin(s->before, "exercise", s->ex->id, NULL);
	values_pin(s->before, "place", exercise_place_ids[s->deal.place], NULL);
	return values_save_pins(s->before, path, err);
}

bool
stage_is_set(struct stage *s)
{
	CLEANUP(freep) char *path = note_path();
	CLEAN_STR id = STR_INIT(64);
	const struct node *n;
	if (!s->deal.place || stage_noted(&id) != s->deal.place || strcmp(str_text(&id), s->ex->id) != 0)
		return false;
	values_free(s->before);
	s->before = values_new();
	values_load_pins(s->before, path, &(struct err){ 0 });
	vec_each(n, &s->ws.model.nodes)
		if (practice_is_on(&s->practice, n->name))
			return true;
	return false;
}

/* ---- the machines ---- */

int
stage_stop(struct stage *s, struct err *err)
{
	CLEANUP(freep) char *path = note_path();
	unlink(path);
	return practice_order(&s->practice, LAB_DOWN, NULL, err);
}

int
stage_type(struct stage *s, const struct exercise_block *b, struct err *err)
{
	CLEAN_STR out = STR_INIT(16384);
	const struct exercise_typed *typed;
	vec_each(typed, &b->typed)
		if (practice_type(&s->practice, typed, &out, err))
			break;
	return err->code;
}

static bool
silence_counts(const struct exercise *ex)
{
	const struct exercise_goal *g;
	vec_each(g, &ex->goals)
		if (g->a.of == QUANTITY_SILENCE)
			return true;
	return false;
}

int
stage_rewind(struct stage *s, struct err *err)
{
	enum exercise_place place = s->deal.place;
	CLEANUP(freep) char *name = start_name(place, s->ex->start);
	const struct exercise_block *b;
	if (!start_is_there(place, s->ex->start)) {
		err_set(err, -ENOENT, _("the machines of '%s' are not prepared on this computer"), s->ex->id);
		err_hint(err, _("Prepare them once for all accounts: sudo bascule exercise "
				"prepare%s"),
			 place == PLACE_MODEL ? " --platform=hyperv" : "");
		return err->code;
	}
	practice_say(&s->practice, _("Starting the machines…"));
	if (stage_stop(s, err) || practice_order(&s->practice, LAB_RESUME, name, err))
		return err->code;
	practice_say(&s->practice, _("Setting up the exercise…"));
	vec_each(b, &s->ex->blocks)
		if (block_is(b, place, "fault") && stage_type(s, b, err))
			return err->code;
	return silence_counts(s->ex) ? practice_client(&s->practice, s->ws.model.vms.at[0].address, err) : 0;
}

int
stage_set(struct stage *s, struct err *err)
{
	s->before = values_free(s->before);
	if (!stage_rewind(s, err) && !goals_check(s, err))
		return note_write(s, err);
	/* half set up, they belong to no exercise, and nobody would switch them off */
	if (start_is_there(s->deal.place, s->ex->start))
		stage_stop(s, &(struct err){ 0 });
	return err->code;
}

bool
stage_is_emulated(struct stage *s)
{
	struct practice *p = &s->practice;
	return s->deal.place == PLACE_LAB && !practice_order(p, LAB_STATUS, NULL, &(struct err){ 0 }) &&
	       !strcmp(p->sv->lab->status(p->lab)->machines[0].accel, "tcg");
}

int
stage_set_plain(struct stage *s, struct err *err)
{
	if (stage_rewind(s, err))
		return err->code;
	values_free(s->before);
	s->before = values_new();
	return note_write(s, err);
}
