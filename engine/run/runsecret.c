/* The secrets of a run: asked for before the first change, kept in memory, wiped at the end. */
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "base/redact.h"
#include "engine/plan/param.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/progress.h"
#include "engine/run/question.h"
#include "engine/run/runsecret.h"
#include "engine/run/secret-text.h"

enum { TEXT_MAX = 4096 };

static void
secret_keep(struct run *r, const char *name, const char *value)
{
	redact_register(value);
	vec_push(&r->secrets, ((struct secret_value){ xstrdup(name), xstrdup(value) }));
}

const char *
runsecret_find(struct run *r, const char *name)
{
	const struct secret_value *s;
	const char *given;

	vec_each(s, &r->secrets)
		if (!strcmp(s->name, name))
			return s->value;
	given = r->opts.secret ? r->opts.secret(r->opts.given_ctx, name) : NULL;
	if (given)
		secret_keep(r, name, given);
	return given;
}

static bool
secret_is_refused(const struct run *r, const char *name)
{
	char **refused;

	vec_each(refused, &r->refused)
		if (!strcmp(*refused, name))
			return true;
	return false;
}

/* A check hands its secrets on to the apply after it. */
static bool
question_may_set(const struct question *q)
{
	if (q->task->action)
		return !strcmp(q->secret, "backup.new_password");
	return secret_may_be_new(q->run->plan, q->secret);
}

/* The wizard's user knows a password by its label, and a script's author by its key. */
static void
missing_describe(const struct run *r, const char *name, struct err *e)
{
	CLEAN_STR label = STR_INIT(TEXT_MAX);

	if (r->asker.again) {
		secret_label_add(&label, r->plan->model, name);
		err_set(e, E_INPUT, _("a password is missing: %s"), str_text(&label));
		err_hint(e, "%s", _(r->asker.again));
		return;
	}
	err_set(e, E_INPUT, _("the secret '%s' was not provided"), name);
	err_hint(e, _("Run again and type it. In a script, use --secrets=FILE with a line "
		      "'%s = …'."), name);
}

static void secret_answered(void *ctx, const char *answer);

static void
secret_put(struct question *q, const char *text)
{
	CLEANUP(freep) char *id = xasprintf("secret:%s", q->secret);
	CLEAN_STR title = STR_INIT(TEXT_MAX);

	secret_label_add(&title, q->run->plan->model, q->secret);
	const struct ask ask = { .type = ASK_SECRET, .id = id, .title = str_text(&title),
				 .text = text, .repeats = q->first_answer };

	ask_put(&q->run->asker, &ask, secret_answered, q);
}

/* True if it has asked again. */
static bool
secret_repeat(struct question *q, const char *answer)
{
	if (q->first_answer ? !strcmp(answer, q->first_answer) : !question_may_set(q))
		return false;
	if (q->first_answer) {
		question_forget_answer(q);
		secret_put(q, _("The two passwords differ. Type the password again."));
	} else {
		q->first_answer = xstrdup(answer);
		secret_put(q, _("Repeat the password."));
	}
	return true;
}

static void
secret_answered(void *ctx, const char *answer)
{
	struct question *q = ctx;
	struct err e = { 0 };

	if (question_is_stale(q) || question_is_dropped(q, answer)) {
		question_free(q);
		return;
	}
	if (answer && secret_repeat(q, answer))
		return;
	if (answer) {
		secret_keep(q->run, q->secret, answer);
		question_return(q);
	} else if (!q->run->prepared && q->run->opts.mode != MODE_CHECK) {
		/* All refused secrets are reported together, before any change. */
		vec_push(&q->run->refused, xstrdup(q->secret));
		question_return(q);
	} else {
		missing_describe(q->run, q->secret, &e);
		task_fail(q->run, q->task,
			  q->stage == STAGE_UNASKED ? TASK_UNKNOWN : TASK_DECLINED, &e);
	}
	question_free(q);
}

static void
secret_ask(struct run *r, struct task *t, const char *name)
{
	struct question *q = question_new(r, t);
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	q->secret = xstrdup(name);
	secret_help_add(&text, r->plan->model, name, question_may_set(q));
	if (r->opts.world == WORLD_SIMULATED)
		str_addf(&text, " %s", _("SIMULATED: any password is accepted."));
	if (!r->asker.again)
		str_addf(&text, _(" Its key in a secrets file is %s."), name);
	secret_put(q, str_text(&text));
}

/* Finds an unknown secret of the task and puts it in `name`. unasked: ignore refused secrets. */
static bool
secret_is_missing(struct run *r, const struct task *t, bool unasked, struct str *name)
{
	for (size_t i = 0; task_secret(r->plan->model, t, i, name); i++)
		if (!runsecret_find(r, str_text(name)) &&
		    !(unasked && secret_is_refused(r, str_text(name))))
			return true;
	return false;
}

bool
runsecret_obtain(struct run *r, struct task *t)
{
	CLEAN_STR name = STR_INIT(256);

	if (secret_is_missing(r, t, true, &name))
		secret_ask(r, t, str_text(&name));
	else
		return !secret_is_missing(r, t, false, &name);
	return false;
}

bool
runsecret_skips_check(struct run *r, const struct task *t)
{
	CLEAN_STR name = STR_INIT(256);
	char **pin;

	vec_each(pin, &t->step->pins) {
		CLEAN_STR key = STR_INIT(512);

		values_key(*pin, t, &key);
		if (!values_is_pinned(r->values, str_text(&key)))
			return false;
	}
	return native_for(r, t) && t->step->pins.n && secret_is_missing(r, t, false, &name);
}

/* Nothing is being asked of a machine, and none is waited for. */
static bool
look_is_over(const struct run *r)
{
	struct link *const *l;

	vec_each(l, &r->links)
		if (!link_is_given_up(*l) && !link_is_ready(*l))
			return false;
	return !r->requests && !r->natives.n;
}

/* Who was asked on a screen sees there what was declined, and can be asked again. */
static void
secrets_decline(struct run *r)
{
	CLEAN_STR name = STR_INIT(256);
	struct task **t;

	vec_each(t, &r->plan->tasks) {
		struct err e = { 0 };

		if ((*t)->part == PART_CONTEXT || task_state_is_final((*t)->state) ||
		    !secret_is_missing(r, *t, false, &name))
			continue;
		missing_describe(r, str_text(&name), &e);
		task_fail(r, *t, TASK_DECLINED, &e);
	}
}

/* Names them all at once: whoever adds a line finds no other one missing minutes later. */
static void
secrets_refuse(struct run *r)
{
	CLEAN_STR names = STR_INIT(WHY_MAX);
	CLEAN_STR lines = STR_INIT(WHY_MAX);
	struct err e = { 0 };
	char **name;

	vec_each(name, &r->refused) {
		str_addf(&names, "%s%s", names.len ? ", " : "", *name);
		str_addf(&lines, "%s%s = …", lines.len ? "; " : "", *name);
	}
	err_set(&e, E_INPUT, _("the remaining tasks need secrets that were not provided: %s"),
		str_text(&names));
	err_hint(&e, _("Nothing was changed. Type them when asked, or put them in the --secrets "
		       "file, one per line: %s"),
		 str_text(&lines));
	if (r->asker.again) {
		secrets_decline(r);
		missing_describe(r, r->refused.at[0], &e);
		err_hint(&e, "%s", _("Nothing was changed."));
	}
	run_fatal(r, &e);
}

/* It is still to do, as far as the first look could tell, and needs a secret that is not known. */
static bool
task_lacks_secret(struct run *r, const struct task *t, bool unasked, struct str *name)
{
	return t->part != PART_CONTEXT && !task_state_is_final(t->state) &&
	       secret_is_missing(r, t, unasked, name) && !runsecret_skips_check(r, t);
}

bool
runsecret_prepare(struct run *r)
{
	CLEAN_STR name = STR_INIT(256);
	struct task **t;

	if (r->prepared || r->stopping)
		return r->prepared;
	bool looking = !look_is_over(r);

	vec_each(t, &r->plan->tasks) {
		if (run_progress(r, *t)->stage == STAGE_ASKING)
			return false;
		if (looking && task_lacks_secret(r, *t, false, &name))
			return false;
	}
	vec_each(t, &r->plan->tasks)
		while (task_lacks_secret(r, *t, true, &name)) {
			secret_ask(r, *t, str_text(&name));
			if (run_progress(r, *t)->stage == STAGE_ASKING)
				return false;
		}
	if (r->refused.n)
		secrets_refuse(r);
	else
		r->prepared = true;
	return r->prepared;
}

void
runsecret_forget(struct run *r)
{
	struct secret_value *s;

	vec_each(s, &r->secrets) {
		explicit_bzero((char *)s->value, strlen(s->value));
		free((char *)s->value);
		free((char *)s->name);
	}
	vec_free(&r->secrets);
	for (size_t i = 0; i < r->refused.n; i++)
		free(r->refused.at[i]);
	vec_free(&r->refused);
}
