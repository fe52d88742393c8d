/* Plays an exercise through on practice machines: its start, then each solution and each known mistake
 * from that start. */
#include <string.h>
#include "base/nls.h"
#include "base/paths.h"
#include "training/engine/goal.h"
#include "training/engine/prove.h"
#include "training/engine/stagepriv.h"

/* A cluster goes on working after the last command: it is asked again, so often at most. */
enum { CHECKS_MAX = 3, TEXT_MAX = 64 * 1024 };

struct trial {
	struct stage *stage;
	struct notes ini, typed; /* about exercise.ini, and about linux.txt or hyperv.txt */
	struct err err;
	unsigned played;
};

static void
outcomes_say(const struct stage *s)
{
	for (size_t i = 0; s->practice.waiting.verbose && i < s->ex->goals.n; i++) {
		CLEANUP(freep) char *line = xasprintf("[goal %s] %s %s", s->ex->goals.at[i].id,
						      _(outcome_words[s->outcomes[i].state]), s->outcomes[i].found);
		practice_say(&s->practice, line);
	}
}

static void
start_prove(struct trial *t)
{
	const struct stage *s = t->stage;
	const struct exercise_wrong *w = goals_mistake(s);
	const struct exercise_goal *g;
	outcomes_say(s);
	vec_each(g, &s->ex->goals) {
		const struct outcome *o = &s->outcomes[g - s->ex->goals.at];
		if (o->state == OUTCOME_GREEN && !goal_is_guard(g))
			notes_add(&t->ini, g->rule_line,
				  _("Make it fail in the '== fault' block, or remove the goal."),
				  _("the goal '%s' is already reached at the start"), g->id);
	}
	if (w)
		notes_add(&t->ini, w->red_line, _("Name a message that only this error causes: "
						  "red = GOAL MESSAGE."),
			  _("the error '%s' is already reported at the start"), w->id);
}

/* ---- evidence ---- */

static bool
block_is_bare(const struct exercise_block *b)
{
	const struct exercise_typed *typed;
	vec_each(typed, &b->typed)
		if (*typed->output)
			return false;
	return true;
}

/* A block "look" of commands alone gets the machines' answers written under them. */
static int
look_record(struct trial *t)
{
	struct stage *s = t->stage;
	const struct exercise_block *b = exercise_block(s->ex, s->deal.place, "look", "");
	CLEAN_STR before = STR_INIT(TEXT_MAX);
	CLEAN_STR after = STR_INIT(TEXT_MAX);
	CLEAN_STR output = STR_INIT(TEXT_MAX);
	size_t next = 0;
	if (!b || !block_is_bare(b) || file_read_text(t->typed.path, &before, &t->err))
		return t->err.code;
	char *rest = before.s;
	for (int number = 1; rest && *rest; number++) {
		str_addf(&after, "%s\n", strsep(&rest, "\n"));
		if (next == b->typed.n || b->typed.at[next].last_line != number)
			continue;
		if (practice_type(&s->practice, &b->typed.at[next++], &output, &t->err))
			return t->err.code;
		str_addf(&after, "%s%s", str_text(&output), output.len ? "\n" : "");
	}
	if (after.cut)
		return err_sys(&t->err, EFBIG, _("cannot write '%s'"), t->typed.path);
	return file_write(t->typed.path, str_text(&after), after.len, 0644, &t->err);
}

/* ---- solutions and mistakes ---- */

static bool
block_did_it(const struct stage *s, const struct exercise_block *b)
{
	const struct exercise_wrong *w = goals_mistake(s);
	return strcmp(b->kind, "solve") ? w && !strcmp(w->id, b->name) : goals_are_green(s);
}

static void
block_blame(struct trial *t, const struct exercise_block *b)
{
	const struct stage *s = t->stage;
	const char *hint = _("Use --verbose to see the machines' output.");
	if (!strcmp(b->kind, "wrong")) {
		notes_add(&t->typed, b->line, hint,
			  goals_are_green(s) ? _("the known error '%s' would be accepted")
					     : _("the feedback for '%s' is never shown"),
			  b->name);
		return;
	}
	for (size_t i = 0; i < s->ex->goals.n; i++)
		if (s->outcomes[i].state == OUTCOME_RED)
			notes_add(&t->typed, b->line, hint,
				  _("the goal '%s' is still not reached after the solution: %s"),
				  s->ex->goals.at[i].id, s->outcomes[i].found);
}

static void
block_prove(struct trial *t, const struct exercise_block *b)
{
	struct stage *s = t->stage;
	if ((t->played++ && stage_rewind(s, &t->err)) || stage_type(s, b, &t->err))
		return;
	for (int i = 0; i < CHECKS_MAX; i++) {
		if (goals_check(s, &t->err))
			return;
		outcomes_say(s);
		if (block_did_it(s, b))
			return;
	}
	block_blame(t, b);
}

int
prove_on_machines(const struct services *sv, const struct exercise *ex, const struct deal *deal,
		  note_fn note, void *ctx, struct err *err)
{
	CLEANUP(freep) char *ini = xasprintf("%s/exercise.ini", ex->dir);
	CLEANUP(freep) char *typed = xasprintf("%s/%s.txt", ex->dir, exercise_platform_ids[deal->place]);
	struct trial t = { .stage = stage_new(sv, ex, deal, note, ctx),
			   .ini = { .fn = note, .ctx = ctx, .path = ini },
			   .typed = { .fn = note, .ctx = ctx, .path = typed } };
	const struct exercise_block *b;
	if (!t.stage)
		return 0;
	if (!stage_set(t.stage, &t.err) && !look_record(&t))
		start_prove(&t);
	vec_each(b, &ex->blocks)
		if (!t.err.code && (block_is(b, deal->place, "solve") || block_is(b, deal->place, "wrong")))
			block_prove(&t, b);
	stage_stop(t.stage, &(struct err){ 0 });
	stage_free(t.stage);
	*err = t.err;
	return err->code ? err->code : t.ini.n || t.typed.n ? 0 : (int)t.played;
}
