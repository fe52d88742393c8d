/* bascule exercise prove and prepare: what a teacher does before the class. */
#include "training/cli/exercises.h"

#include "base/nls.h"
#include "base/paths.h"
#include "base/text.h"
#include "cli/session.h"
#include "cli/verb.h"
#include "training/engine/prepare.h"
#include "training/engine/prove.h"

struct chosen {
	VEC(struct exercise *) all;
	struct deal deal;
	int code;
};

/* Those that were named, else all that have this place. */
static void
exercises_choose(struct teaching *t, bool on_machines, struct chosen *c)
{
	const struct venue v = exercise_venue(t->o);
	bool named = t->o->words.n > 1;
	bool prepares = !strcmp(t->o->words.at[0], "prepare");
	size_t n = named ? t->o->words.n - 1 : t->course.all.n;
	*c = (struct chosen){ .deal = { .place = v.machines, .waiting = v.waiting } };
	if (v.world == WORLD_SIMULATED)
		c->deal.place = PLACE_SIMULATED;
	if (!c->deal.place && on_machines)
		c->deal.place = PLACE_LAB;
	for (size_t i = 0; i < n; i++) {
		struct exercise *ex = named ? exercise_named(t, t->o->words.at[i + 1]) : t->course.all.at[i];
		if (!named && v.machines && !c->deal.place && !course_lists(&t->course, ex))
			continue;
		if (ex && (!c->deal.place || ex->places & 1u << c->deal.place ||
			   (ex->subject == SUBJECT_TUTORIAL && prepares)))
			vec_push(&c->all, ex);
		else if (ex && named)
			input_refused(_("bascule: '%s' has no 'place = %s'\n"), ex->id, exercise_place_ids[c->deal.place]);
	}
	if (named ? c->all.n < n : t->course.mistakes > 0)
		c->code = EXIT_INPUT;
	/* A folder is tested on all its platforms, unless one is asked for. */
	for (size_t i = 0; named && !v.machines && !c->deal.place && i < c->all.n; i++) {
		struct exercise *twin = c->all.at[i]->twin;
		if (twin)
			vec_push(&c->all, twin);
	}
}

int
exercise_prepare(struct teaching *t)
{
	CLEANUP(freep) char *starts = paths_starts();
	struct err err = { 0 };
	struct chosen c;
	exercises_choose(t, true, &c);
	if (!c.code && starts_prepare(t->sv, c.deal.place, c.all.at, c.all.n, &c.deal.waiting, &err) < 0)
		c.code = exercise_failed(&err);
	if (!c.code && !t->o->json)
		printf(_("The exercises are ready; their lab VMs are stored in %s\n"), starts);
	vec_free(&c.all);
	return c.code;
}

static void
proven_tell(const struct teaching *t, const struct exercise *ex, enum exercise_place place,
	    unsigned n, bool varies)
{
	if (t->o->json) {
		json_t *o = json_object();
		jsonl_text(o, "event", "exercise-proof");
		jsonl_text(o, "exercise", ex->id);
		json_object_set_new(o, "good", json_boolean(n > 0));
		json_object_set_new(o, "dealt", json_integer(ex->places & 1u << place ? n : 0));
		json_object_set_new(o, "varies", json_boolean(n > 0 && varies));
		jsonl_write(stdout, o);
		return;
	}
	CLEAN_STR line = STR_INIT(512);
	text_pad(&line, ex->id, ex->hyperv ? 18 : 12);
	str_addc(&line, ' ');
	if (!n)
		str_add(&line, _("has errors"));
	else if (place)
		str_addf(&line, P_("ok, %u variant tested in the lab",
				   "ok, %u variants tested in the lab", n), n);
	else if (ex->places & 1u << PLACE_SIMULATED)
		str_addf(&line, P_("ok, %u variant tested", "ok, %u variants tested", n), n);
	else
		str_add(&line, _("syntax ok; testing it requires --world=lab"));
	if (n && !place && !ex->tool && !ex->panel && ex->places & 1u << PLACE_SIMULATED)
		str_add(&line, varies ? _("; the answers for one seed fail for the next")
				      : _("; an exam can be passed from memory"));
	printf("%s\n", str_text(&line));
}

/* The simulation comes first: it finds a misspelt name at once. */
static int
exercise_try(const struct teaching *t, struct exercise *ex, struct deal deal, bool *varies,
	     struct err *err)
{
	int n = (int)prove_exercise(t->sv, ex, varies, exercise_mistake, NULL);
	if (!n || !deal.place)
		return n;
	if (starts_prepare(t->sv, deal.place, &ex, 1, &deal.waiting, err) < 0)
		return err->code;
	if (!deal.waiting.verbose)
		deal.waiting.say = NULL;
	return prove_on_machines(t->sv, ex, &deal, exercise_mistake, NULL, err);
}

int
exercise_prove(struct teaching *t)
{
	struct err err = { 0 };
	struct exercise **ex;
	struct chosen c;
	exercises_choose(t, t->o->world == WORLD_LAB, &c);
	vec_each(ex, &c.all) {
		bool varies = false;
		int n = exercise_try(t, *ex, c.deal, &varies, &err);
		if (n < 0) {
			c.code = exercise_failed(&err);
			break;
		}
		proven_tell(t, *ex, c.deal.place, (unsigned)n, varies);
		if (!n)
			c.code = EXIT_INPUT;
	}
	vec_free(&c.all);
	return c.code;
}
