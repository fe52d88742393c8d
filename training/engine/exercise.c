/* Look-ups in an exercise, and its end. */
#include "training/engine/exercise.h"

#include <string.h>
#include "base/nls.h"

const char *const exercise_kind_ids[] = { "do", "predict", "find", "decide", NULL };
const char *const exercise_kind_words[] = { N_("hands-on"), N_("predict"), N_("diagnose"),
					    N_("decide"), NULL };
const char *const exercise_place_ids[] = { "simulated", "lab", "model", NULL };
const char *const exercise_platform_ids[] = { "linux", "linux", "hyperv" };

const char *const exercise_subject_ids[] = {
	"tutorial", "basics", "network", "storage", "quorum", "vms", "failures", "maintenance",
	NULL,
};

const char *
exercise_subject_title(const struct exercise *ex)
{
	static const char *const titles[] = {
		N_("Other exercises"), N_("Build the tutorial's cluster"), N_("First failures"),
		N_("Domain and network"), N_("Shared storage"), N_("Cluster and quorum"),
		N_("VMs and migration"), N_("Failures and fencing"), N_("Maintenance"),
	};

	return _(titles[ex->subject]);
}

bool
exercise_adds_lun(const struct exercise *ex)
{
	return ex->panel && word_in("add-storage quorum", ex->panel);
}

const char *
exercise_chapter(const struct exercise *ex)
{
	if (!exercise_adds_lun(ex))
		return ex->panel;
	return strcmp(ex->panel, "quorum") ? "luns" : "cluster";
}

const char *
exercise_lab_start(const struct exercise *ex)
{
	return ex->subject == SUBJECT_TUTORIAL ? "machines/reach" : ex->start;
}

void
exercise_number_add(const struct exercise *ex, struct str *out)
{
	if (ex->part)
		str_addf(out, "%d.%d", ex->part, ex->rank);
}

void
exercise_name_add(const struct exercise *ex, struct str *out)
{
	exercise_number_add(ex, out);
	str_addf(out, "%s%s", ex->part ? " " : "", said_text(&ex->title));
}

void
exercise_full_name_add(const struct exercise *ex, struct str *out)
{
	exercise_name_add(ex, out);
	str_add(out, ex->hyperv ? " (Hyper-V)" : "");
}

const char *
said_text(const struct said *s)
{
	const char *first = strcmp(nls_lang(), "fr") ? s->plain : s->french;
	const char *other = first == s->plain ? s->french : s->plain;
	return first ? first : other ? other : "";
}

struct exercise *
exercise_free(struct exercise *ex)
{
	struct exercise_set *set;
	struct exercise_ask *ask;
	struct exercise_wrong *wrong;
	struct exercise_block *block;
	struct exercise **cause;
	if (!ex)
		return NULL;
	vec_each(cause, &ex->causes)
		exercise_free(*cause);
	vec_free(&ex->causes);
	vec_each(set, &ex->sets)
		vec_free(&set->values);
	vec_each(ask, &ex->asks)
		vec_free(&ask->choices);
	vec_each(wrong, &ex->wrongs)
		vec_free(&wrong->answers);
	vec_each(block, &ex->blocks)
		vec_free(&block->typed);
	vec_free(&ex->drills);
	vec_free(&ex->edits);
	for (size_t i = 0; i < ex->traps.n; i++)
		vec_free(&ex->traps.at[i].says);
	vec_free(&ex->traps);
	vec_free(&ex->given);
	vec_free(&ex->solve);
	vec_free(&ex->sets);
	vec_free(&ex->faults);
	vec_free(&ex->asks);
	vec_free(&ex->goals);
	vec_free(&ex->wrongs);
	vec_free(&ex->blocks);
	arena_free(ex->arena);
	free(ex);
	return NULL;
}

const struct exercise *
exercise_drawn(const struct exercise *ex, unsigned number)
{
	size_t i = number % (ex->causes.n + 1);
	return i ? ex->causes.at[i - 1] : ex;
}

bool
exercise_name_is_good(const char *name)
{
	return *name && strlen(name) < 32 &&
	       !name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-")];
}

struct exercise_ask *
exercise_ask(const struct exercise *ex, const char *id)
{
	struct exercise_ask *a;
	vec_each(a, &ex->asks)
		if (!strcmp(a->id, id))
			return a;
	return NULL;
}

struct exercise_choice *
exercise_choice(const struct exercise_ask *a, const char *id)
{
	struct exercise_choice *c;
	vec_each(c, &a->choices)
		if (!strcmp(c->id, id))
			return c;
	return NULL;
}

struct exercise_goal *
exercise_goal(const struct exercise *ex, const char *id)
{
	struct exercise_goal *g;
	vec_each(g, &ex->goals)
		if (!strcmp(g->id, id))
			return g;
	return NULL;
}

bool
block_is(const struct exercise_block *b, enum exercise_place place, const char *kind)
{
	return (b->place == PLACE_MODEL) == (place == PLACE_MODEL) && !strcmp(b->kind, kind);
}

const struct exercise_block *
exercise_block(const struct exercise *ex, enum exercise_place place, const char *kind, const char *name)
{
	const struct exercise_block *b;
	vec_each(b, &ex->blocks)
		if (block_is(b, place, kind) && (!name || !strcmp(b->name, name)))
			return b;
	return NULL;
}

enum exercise_place
exercise_recorded(const struct exercise *ex)
{
	return ex->hyperv ? PLACE_MODEL : PLACE_LAB;
}

const struct exercise_typed *
exercise_look(const struct exercise *ex, size_t i)
{
	const struct exercise_block *b;
	vec_each(b, &ex->blocks) {
		if (!block_is(b, exercise_recorded(ex), "look"))
			continue;
		if (i < b->typed.n)
			return &b->typed.at[i];
		i -= b->typed.n;
	}
	return NULL;
}
