/* Goals about the states that a trainee has brought about, and about failures in the sandbox. */
#include <string.h>
#include "base/nls.h"
#include "training/engine/work.h"
#include "engine/model/setting.h"

/* ---- is, was, never ---- */

static const char *
fact_next(char **rest)
{
	const char *fact = strsep(rest, ",");
	return fact ? fact + strspn(fact, " ") : NULL;
}

/* Does the state have all of these facts, or any of them? */
static bool
state_has(const char *state, const char *facts, bool all)
{
	CLEANUP(freep) char *copy = xstrdup(facts);
	const char *fact;
	for (char *rest = copy; (fact = fact_next(&rest));) {
		CLEANUP(freep) char *whole = xasprintf(",%s,", fact);
		if ((strstr(state, whole) != NULL) != all)
			return !all;
	}
	return all;
}

#define THEN "then "

/* "A, B, then C": a state had A and B, and a later one had C. */
static bool
facts_followed(const struct work *w, const char *facts)
{
	for (size_t i = 0; i < w->states.n; i++) {
		const char *then = strstr(facts, ", " THEN);
		CLEANUP(freep) char *first =
			xstrndup(facts, then ? (size_t)(then - facts) : strlen(facts));
		if (!state_has(w->states.at[i], first, true))
			continue;
		if (!then)
			return true;
		facts = then + strlen(", " THEN);
	}
	return false;
}

static bool
facts_hold(const struct work *w, enum goal_rule rule, const char *facts)
{
	bool found = false;
	if (rule == GOAL_WAS)
		return facts_followed(w, facts);
	for (size_t i = rule == GOAL_IS ? w->states.n - 1 : 0; i < w->states.n; i++)
		found |= state_has(w->states.at[i], facts, rule != GOAL_NEVER);
	return found != (rule == GOAL_NEVER);
}

static int
fact_check(struct stage *s, const char *fact, struct err *err)
{
	bool failures = s->ex->tool == TOOL_FAILURES;
	const struct model *m = &s->ws.model;
	CLEANUP(freep) char *subject = xstrndup(fact, strcspn(fact, " "));
	const char *state = fact + strlen(subject) + (fact[strlen(subject)] == ' ');
	const char *known = "";
	if (failures && strchr(fact, ':'))
		return sandbox_part(&s->work->sandbox, fact, err) < 0 ? err->code : 0;
	if (model_vm(m, subject) && str_starts(state, "on ") && model_node(m, state + 3) &&
	    !s->ex->panel)
		return 0;
	if (s->ex->panel)
		known = strcmp(subject, "data") ? "" : "erased";
	else if (model_vm(m, subject))
		known = failures ? "running down restarted" : "running stopped";
	else if (model_node(m, subject))
		known = failures ? "online fenced failed" : "online drained updated";
	else if (!strcmp(subject, "cluster"))
		known = failures ? "repaired" : "quorate down";
	if (*state && word_in(known, state) && s->ex->tool != TOOL_SETTINGS)
		return 0;
	err_set(err, E_INPUT, _("'%s' is not a fact that this exercise can observe"), fact);
	err_hint(err, _("See the list of facts in docs/write-exercises.md."));
	return E_INPUT;
}

/* ---- survives, recovers ---- */

/* "hv-1:freeze srv-clust:lun for 5": without "for", the parts stay failed. */
static int
failures_play(struct sandbox *b, const char *text, struct err *err)
{
	char word[PATH_SIZE];
	while (!err->code && setting_word(&text, word) && strcmp(word, "for") != 0) {
		CLEANUP(freep) char *fail = xasprintf("fail %s", word);
		work_sandbox_do(b, fail, NULL, err);
	}
	if (!err->code && setting_word(&text, word)) {
		CLEANUP(freep) char *wait = xasprintf("wait %s", word);
		work_sandbox_do(b, wait, NULL, err);
		for (int part = 0; part < SANDBOX_PARTS; part++)
			sandbox_set(b, part, false);
	}
	return err->code ? err->code : work_sandbox_do(b, "wait", NULL, err);
}

/* The first thing that the cluster did about it. */
static void
reaction_add(const struct sandbox *b, size_t failures, struct str *why)
{
	CLEANUP(freep) char *down = xasprintf(_("%s is unreachable"), b->scene.vm);
	for (size_t i = failures; i < b->scene.events.n; i++)
		if (strcmp(b->scene.events.at[i].text, down) != 0) {
			str_addf(why, _("after %zu s: %s"), b->scene.events.at[i].at_s + 1,
				 b->scene.events.at[i].text);
			return;
		}
}

static bool
failures_hold(struct stage *s, enum goal_rule rule, const char *text, struct str *why)
{
	struct sandbox b;
	size_t failures = 0;
	for (const char *c = text; *c; c++)
		failures += *c == ':';
	sandbox_init(&b, &s->ws.model);
	failures_play(&b, text, &(struct err){ 0 });
	bool good = scene_answers(&b.scene) && (rule == GOAL_RECOVERS || !(b.resets + b.restarts));
	if (!good && rule == GOAL_SURVIVES)
		reaction_add(&b, failures, why);
	else if (!good)
		str_addf(why, _("%s stays unreachable; %s: %s; %s: %s"), b.scene.vm,
			 b.scene.machines[0].name, b.scene.machines[0].state,
			 b.scene.machines[1].name, b.scene.machines[1].state);
	sandbox_done(&b);
	return good;
}

/* A panel's `is` is about the settings that the cluster was given, not about those in the form. */
static bool
build_holds(const struct build *b, enum goal_rule rule, const char *text)
{
	if (rule == GOAL_NEVER)
		return !b->erased;
	return b->succeeded && conditions_hold(&b->applied, text, &(struct err){ 0 });
}

bool
work_goal_is_reached(struct stage *s, const struct exercise_goal *g, struct str *why)
{
	CLEAN_STR text = STR_INIT(1024);
	stage_text(s, g->what, &text);
	if (g->rule >= GOAL_SURVIVES)
		return failures_hold(s, g->rule, str_text(&text), why);
	if (s->ex->panel ? build_holds(&s->work->build, g->rule, str_text(&text))
			 : facts_hold(s->work, g->rule, str_text(&text)))
		return true;
	if (g->rule == GOAL_NEVER)
		str_add(why, _("this cannot be undone: start over"));
	return false;
}

int
work_goal_check(struct stage *s, const struct exercise_goal *g, struct err *err)
{
	CLEANUP(freep) char *copy = xstrdup(g->what);
	const char *fact;
	struct sandbox b;
	if (s->ex->panel && g->rule == GOAL_IS) {
		CLEAN_STR dealt = STR_INIT(4096);
		stage_text(s, g->what, &dealt);
		conditions_hold(&s->ws.model, str_text(&dealt), err);
		return err->code;
	}
	if (g->rule < GOAL_SURVIVES) {
		for (char *rest = copy; !err->code && (fact = fact_next(&rest));) {
			bool then = g->rule == GOAL_WAS && str_starts(fact, THEN);
			fact_check(s, then ? fact + strlen(THEN) : fact, err);
		}
		return err->code;
	}
	sandbox_init(&b, &s->ws.model);
	failures_play(&b, g->what, err);
	sandbox_done(&b);
	return err->code;
}
