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

/* The task that gives the fact sets the secret. All others only log in with it. */
static const struct {
	const char *secret, *fact;
} setters[] = {
	{ "domain.admin", "domain.created" },
	{ "chap.", "target.access" },
	{ "backup.password", "backup.ready" },
};

static bool
task_sets_secret(const struct run *r, const struct task *t, const char *secret)
{
	CLEAN_STR name = STR_INIT(256);
	bool sets = false;

	for (size_t i = 0; i < sizeof setters / sizeof *setters; i++)
		sets |= str_starts(secret, setters[i].secret) && task_gives(t, setters[i].fact);
	for (size_t i = 0; sets && !t->undo && task_secret(r->plan->model, t, i, &name); i++)
		if (!strcmp(str_text(&name), secret))
			return true;
	return false;
}

/* A typing error in it would go unnoticed. A check hands its secrets on to the apply after it. */
static bool
secret_may_be_new(const struct question *q)
{
	struct task **t;
	bool is_new = false;

	if (q->task->action)
		return !strcmp(q->secret, "backup.new_password");
	vec_each(t, &q->run->plan->tasks) {
		if (!task_sets_secret(q->run, *t, q->secret))
			continue;
		if (task_state_is_good((*t)->state))
			return false;
		is_new |= (*t)->part != PART_CONTEXT;
	}
	return is_new;
}

static void secret_answered(void *ctx, const char *answer);

static void
secret_put(struct question *q, const char *text)
{
	CLEANUP(freep) char *id = xasprintf("secret:%s", q->secret);
	const char *title = strcmp(q->secret, "domain.admin") ? q->task->step->title
							      : _("Domain password");
	const struct ask ask = { .type = ASK_SECRET, .id = id, .title = title,
				 .text = text, .repeats = q->first_answer };

	ask_put(&q->run->asker, &ask, secret_answered, q);
}

/* True if it has asked again. */
static bool
secret_repeat(struct question *q, const char *answer)
{
	if (q->first_answer ? !strcmp(answer, q->first_answer) : !secret_may_be_new(q))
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
		err_set(&e, E_INPUT, _("the secret '%s' was not provided"), q->secret);
		if (q->run->asker.again)
			err_hint(&e, "%s", _(q->run->asker.again));
		else
			err_hint(&e, _("Run again and type it. In a script, use --secrets=FILE "
				       "with a line '%s = …'."),
				 q->secret);
		task_fail(q->run, q->task,
			  q->stage == STAGE_UNASKED ? TASK_UNKNOWN : TASK_DECLINED, &e);
	}
	question_free(q);
}

/* Whose password it is, and what becomes of it. */
static void
secret_tell(const struct run *r, const char *name, bool is_new, struct str *out)
{
	const struct domain *d = &r->plan->model->domain;

	if (!strcmp(name, "domain.admin") && d->user[0])
		str_addf(out,
			 _("Password of %s, the account that joins the machines to the domain %s (%s)."),
			 d->user, d->name, name);
	else if (!strcmp(name, "domain.admin") && !is_new)
		str_addf(out, _("Password of the Administrator of the domain %s (%s)."), d->name,
			 name);
	else if (!strcmp(name, "domain.admin"))
		str_addf(out, _("Password of the domain Administrator (%s). Creating the domain "
				"sets this password, and machines join the domain with it."),
			 name);
	else if (str_starts(name, "chap."))
		str_addf(out, _("CHAP password that the nodes use to log in to the iSCSI target %s "
				"(%s). For a new target, this sets the password."),
			 name + 5, name);
	else if (str_starts(name, "backup."))
		str_addf(out, _("Password that encrypts the backups (%s). Keep a copy outside the "
				"cluster: no backup can be read without it."),
			 name);
	else
		str_addf(out, _("Password for '%s'."), name);
	str_add(out, "\n\n");
	if (str_starts(name, "fence."))
		str_add(out, _("It is stored on the nodes for fencing, readable only by root, and "
			       "is never logged."));
	else if (str_starts(name, "backup."))
		str_add(out, _("It is stored on the nodes, readable only by root."));
	else
		str_add(out, _("It is not written to any file or log."));
	if (r->opts.world == WORLD_SIMULATED)
		str_addf(out, " %s", _("SIMULATED: any password is accepted."));
}

static void
secret_ask(struct run *r, struct task *t, const char *name)
{
	struct question *q = question_new(r, t);
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	q->secret = xstrdup(name);
	secret_tell(r, name, secret_may_be_new(q), &text);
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
		err_set(&e, E_INPUT, _("the secret '%s' was not provided"), str_text(&name));
		err_hint(&e, "%s", _(r->asker.again));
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
