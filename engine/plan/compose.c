/* Composes scripts for both platforms. A dialect knows how one language quotes, assigns and
 * calls; the shape is the same. */
#include <stdio.h>
#include <string.h>
#include "engine/plan/compose.h"
#include "engine/plan/composememo.h"
#include "engine/plan/composeparam.h"
#include "engine/plan/library.h"
#include "engine/plan/limit.h"
#include "engine/plan/param.h"

enum { TABLE_MIN = 100 }; /* bytes from which a constant is worth a variable of its own */

static const struct manner plainly;

/* ---- the calls of a script, and what they need of the library ---- */

struct calls {
	struct str text;
	size_t scanned;            /* bytes of the text that the library has seen */
	struct library *library;   /* NULL where the whole library is sent */
	struct compose_memo *own;  /* if the caller has none */
	const char *python;        /* the text that bascule_py has now */
};

static struct calls
calls_new(const struct compose *c, bool with_job)
{
	struct calls calls = { .text = STR_INIT(SCRIPT_MAX) };

	if (compose_dialect(c)->load)
		return calls;
	if (!c->memo)
		calls.own = compose_memo_new(c->plan);
	calls.library = compose_memo_library(c->memo ? c->memo : calls.own, with_job);
	return calls;
}

static void
calls_done(struct calls *calls)
{
	str_done(&calls->text);
	compose_memo_free(calls->own);
}

#define CLEAN_CALLS CLEANUP(calls_done) struct calls

static void
calls_scan(struct calls *calls)
{
	if (calls->library)
		library_want(calls->library, str_text(&calls->text) + calls->scanned,
			     calls->text.len - calls->scanned);
	calls->scanned = calls->text.len;
}

/* What was added since calls_scan() is this text, which outlives the library. */
static void
calls_skip(struct calls *calls, const char *constant)
{
	if (calls->library)
		library_want_constant(calls->library, constant);
	calls->scanned = calls->text.len;
}

/* In the simulated world a step may lack its script: the simulation answers for it. */
static const char *
step_script(const struct step *s)
{
	return s->script ? s->script : "";
}

static void
calls_add_script(const struct compose *c, struct calls *calls, size_t number, const struct step *s)
{
	char variable[32];

	snprintf(variable, sizeof variable, "bascule_s%zu", number);
	calls_scan(calls);
	compose_assign(compose_dialect(c), variable, step_script(s), &calls->text);
	calls_skip(calls, step_script(s));
}

/* Likewise, with only what the check needs. Steps that follow each other share a Python program. */
static void
calls_add_check(const struct compose *c, struct calls *calls, size_t number, const struct step *s)
{
	struct check_text t;

	if (!calls->library)
		return calls_add_script(c, calls, number, s);
	t = compose_memo_check(c->memo ? c->memo : calls->own, s);
	calls_scan(calls);
	if (*t.python && (!calls->python || strcmp(calls->python, t.python) != 0)) {
		compose_assign(compose_dialect(c), "bascule_py", t.python, &calls->text);
		calls->python = t.python;
	}
	str_addf(&calls->text, "bascule_s%zu=%s", number, *t.python ? "$bascule_py" : "");
	str_quote_sh(&calls->text, t.code);
	if (*t.files)
		str_quote_sh(&calls->text, t.files);
	str_addc(&calls->text, '\n');
	calls_skip(calls, t.code);
}

/* ---- the head: nonce, library, lease, taken jobs ---- */

static void
compose_list_prefix(const struct plan *p, char out[JOB_NAME_SIZE])
{
	char title[HOST_SIZE];

	model_title(p->model, title);
	snprintf(out, JOB_NAME_SIZE, "bascule-%08x-", (unsigned)hash64(title, strlen(title)));
}

void
compose_job_name(const struct plan *p, const struct task *t, enum verb verb, char out[JOB_NAME_SIZE])
{
	char prefix[JOB_NAME_SIZE];
	CLEAN_STR key = STR_INIT(4096);

	str_addf(&key, "%s %s", verb_words[verb], t->key);
	/* An urgent order must not wait for an older job, nor any for that of other VMs. */
	if (t->action && t->action->option && !strcmp(t->action->option, "force"))
		str_add(&key, " force");
	if (t->action && t->action->urgent)
		str_addf(&key, " within %s", t->action->text);
	if (t->action && t->action->vms && !t->vm)
		str_addf(&key, " %llx",
			 (unsigned long long)hash64(t->action->vms, strlen(t->action->vms)));
	compose_list_prefix(p, prefix);
	snprintf(out, JOB_NAME_SIZE, "%.17s%016llx", prefix,
		 (unsigned long long)hash64(str_text(&key), key.len));
}

static void
calls_by_line(const struct dialect *d, const char *function, const char *lines, struct str *out)
{
	CLEANUP(freep) char *copy = lines ? xstrdup(lines) : NULL;

	for (char *rest = copy, *line; (line = strsep(&rest, "\n"));) {
		str_addf(out, "%s ", function);
		d->quote(out, line);
		str_addc(out, '\n');
	}
}

static void
compose_head(const struct compose *c, const struct compose_head *h, struct str *out)
{
	static const char *const lease_words[] = {
		"", "take", "renew", "drop", "seize", "lend", "share", "resume",
	};
	const struct dialect *d = compose_dialect(c);
	char prefix[JOB_NAME_SIZE];

	if (h->lease != LEASE_NONE) {
		str_addf(out, "bascule_lease %s ", lease_words[h->lease]);
		d->quote(out, c->console);
		str_addf(out, " %d\n", h->lease == LEASE_LEND ? 0 : LEASE_S);
	}
	if (h->ntaken) {
		str_add(out, "bascule_take");
		for (size_t i = 0; i < h->ntaken; i++)
			str_addf(out, " %s", h->taken[i]);
		str_addc(out, '\n');
	}
	calls_by_line(d, "intent_require", h->follows, out);
	if (h->history) {
		str_add(out, "history_keep ");
		d->quote(out, h->history);
		str_addc(out, '\n');
	}
	calls_by_line(d, "intent_keep", h->intent, out);
	if (h->settles_intents && c->plan->catalog->platform == PLATFORM_LINUX)
		str_add(out, "intents_settle\n");
	str_add(out, "bascule_boot\n");
	if (h->reboot_from) {
		str_add(out, "bascule_reboot ");
		d->quote(out, h->reboot_from);
		str_addc(out, '\n');
	}
	if (h->cancel_jobs) {
		compose_list_prefix(c->plan, prefix);
		str_addf(out, "bascule_cancel %s\n", prefix);
	}
	for (const char *name = h->cancelled; name && *name; name = strchr(name, ' ') + 1)
		str_addf(out, "bascule_cancel %.*s\n", (int)strcspn(name, " "), name);
	if (h->list_jobs) {
		compose_list_prefix(c->plan, prefix);
		str_addf(out, "bascule_list %s\n", prefix);
	}
}

/* The script that makes these calls. */
static int
compose_end(const struct compose *c, const struct compose_head *h, struct calls *calls,
	    struct str *out, struct err *err)
{
	const struct catalog *cat = c->plan->catalog;
	const struct dialect *d = compose_dialect(c);

	compose_assign(d, "bascule_nonce", h->nonce, out);
	if (calls->library) {
		calls_scan(calls);
		library_write(calls->library, out);
	} else {
		compose_assign(d, "bascule_lib", cat->lib, out);
		str_add(out, d->load);
		str_add(out, cat->job ? cat->job : "");
		str_addc(out, '\n');
	}
	str_addn(out, str_text(&calls->text), calls->text.len);
	return compose_fits(calls->text.cut ? &calls->text : out, err);
}

int
compose_head_only(const struct compose *c, const struct compose_head *h, struct str *out,
		  struct err *err)
{
	CLEAN_CALLS calls = calls_new(c, true);

	compose_head(c, h, &calls.text);
	return compose_end(c, h, &calls, out, err);
}

/* The step's script in a variable, then: bascule_one 17 20 "$bascule_s0" 'parameters' check */
static int
compose_one(const struct compose *c, const struct task *t, enum verb verb, const char *function,
	    const struct manner *how, struct calls *calls, struct err *err)
{
	int limit_s = verb == VERB_WATCH ? limit_seconds(t->step, c->plan->model) :
					   t->step->check_limit_s;
	CLEAN_STR params = STR_INIT(PARAM_MAX);
	int code = compose_params(c, t, how, &params, err);

	if (code)
		return code;
	(verb == VERB_CHECK ? calls_add_check : calls_add_script)(c, calls, 0, t->step);
	str_addf(&calls->text, "%s %zu %d \"$bascule_s0\" ", function, t->index, limit_s);
	compose_dialect(c)->quote(&calls->text, str_text(&params));
	str_addf(&calls->text, " %s\n", verb_words[verb]);
	calls->text.cut |= params.cut;
	return 0;
}

/* ---- many checks ----
 * Each text stands in the script once: a table in bascule_tN, a step's script in bascule_sN, and
 * the parameters of its first task in bascule_pN. A check adds those in which it differs. In sh,
 * later tasks of a step pass these as arguments to the function `ask`. */

struct batch_step {
	const struct step *step;
	char **texts; /* of the first task, by use; NULL for a table */
};

struct batch {
	const struct compose *c;
	struct calls *calls;
	VEC(const char *) tables;
	VEC(struct batch_step) steps;
	struct str ask; /* the last definition of `ask` */
};

static void
batch_done(struct batch *b)
{
	struct batch_step *s;

	vec_each(s, &b->steps) {
		for (size_t i = 0; i < s->step->uses.n; i++)
			free(s->texts[i]);
		free(s->texts);
	}
	vec_free(&b->steps);
	vec_free(&b->tables);
	str_done(&b->ask);
}

/* One word: the contents of the variables, then the text. */
static void
join_add(const struct dialect *d, const char *variables, const struct str *text, struct str *out)
{
	str_addf(out, "%s\"%s\"%s", d->join[0], variables, d->join[1]);
	d->quote(out, str_text(text));
	str_add(out, d->join[2]);
	out->cut |= text->cut;
}

/* If the parameter is a table, names the variable that assigns it. Defines that if it is new. */
static bool
batch_table(struct batch *b, const struct use *u, struct str *variables)
{
	const char *text = b->c->memo ? compose_memo_use(b->c->memo, u)->constant : NULL;
	CLEAN_STR assignment = STR_INIT(PARAM_MAX);
	char variable[32];
	size_t i = 0;

	if (!text || strnlen(text, TABLE_MIN) < TABLE_MIN)
		return false;
	while (i < b->tables.n && b->tables.at[i] != text)
		i++;
	snprintf(variable, sizeof variable, "bascule_t%zu", i);
	str_addf(variables, "$%s", variable);
	if (i < b->tables.n)
		return true;
	vec_push(&b->tables, text);
	compose_assign_use(compose_dialect(b->c), u, text, &assignment);
	calls_scan(b->calls);
	compose_assign(compose_dialect(b->c), variable, str_text(&assignment), &b->calls->text);
	calls_skip(b->calls, text);
	b->calls->text.cut |= assignment.cut;
	return true;
}

/* Defines bascule_sN and bascule_pN for the first task of a step. */
static int
batch_step_add(struct batch *b, const struct task *t, const struct manner *how, struct err *err)
{
	const struct dialect *d = compose_dialect(b->c);
	CLEAN_STR variables = STR_INIT(PARAM_MAX), params = STR_INIT(PARAM_MAX);
	char **texts = xcalloc(t->step->uses.n + 1, sizeof *texts);
	size_t number = b->steps.n;

	vec_push(&b->steps, ((struct batch_step){ t->step, texts }));
	for (size_t i = 0; i < t->step->uses.n; i++) {
		const struct use *u = &t->step->uses.at[i];
		CLEAN_STR text = STR_INIT(PARAM_MAX);

		if (batch_table(b, u, &variables))
			continue;
		int code = compose_param_sent(b->c, t, u, how, &text, err);

		if (code)
			return code;
		compose_assign_use(d, u, str_text(&text), &params);
		texts[i] = str_steal(&text);
	}
	calls_add_check(b->c, b->calls, number, t->step);
	str_addf(&b->calls->text, "%sbascule_p%zu%s", d->sigil, number, d->equals);
	join_add(d, str_text(&variables), &params, &b->calls->text);
	str_addc(&b->calls->text, '\n');
	return 0;
}

/* The assignments in which the task differs from the first of its step. With `args`, the texts go
 * there and are assigned from the arguments of bascule_one, the eighth and later ones. */
static int
batch_differences(struct batch *b, const struct task *t, const struct manner *how,
		  char *const *first, struct str *out, struct str *args, struct err *err)
{
	static const struct dialect unquoted = { .quote = str_add, .sigil = "", .equals = "=" };
	CLEAN_STR text = STR_INIT(PARAM_MAX);
	char argument[32];
	int position = 8;

	for (size_t i = 0; i < t->step->uses.n; i++) {
		const struct use *u = &t->step->uses.at[i];
		int code = first[i] ? compose_param_sent(b->c, t, u, how, &text, err) : 0;

		if (code)
			return code;
		bool differs = first[i] && strcmp(first[i], str_text(&text)) != 0;

		if (differs && args) {
			snprintf(argument, sizeof argument, "${%d}", position++);
			compose_assign_use(&unquoted, u, argument, out);
			str_addc(args, ' ');
			str_quote_sh(args, str_text(&text));
		} else if (differs) {
			compose_assign_use(compose_dialect(b->c), u, str_text(&text), out);
		}
		str_clear(&text);
	}
	return 0;
}

/* ask 834 'vm/disk(web)' 'web' */
static int
batch_ask(struct batch *b, const struct task *t, const struct manner *how, size_t step,
	  struct err *err)
{
	CLEAN_STR ask = STR_INIT(PARAM_MAX), args = STR_INIT(PARAM_MAX);
	struct str *out = &b->calls->text;
	int code;

	str_addf(&ask, "ask() { bascule_one \"$1\" %d \"$bascule_s%zu\" \"$bascule_p%zu\"'",
		 t->step->check_limit_s, step, step);
	str_add(&ask, "bascule_task=$7\n");
	str_quote_sh(&args, t->key);
	code = batch_differences(b, t, how, b->steps.at[step].texts, &ask, &args, err);
	str_add(&ask, "' check \"$@\"; }\n");
	if (strcmp(str_text(&ask), str_text(&b->ask)) != 0) {
		str_add(out, str_text(&ask));
		str_clear(&b->ask);
		str_add(&b->ask, str_text(&ask));
	}
	str_addf(out, "ask %zu %s\n", t->index, str_text(&args));
	out->cut |= args.cut;
	return code;
}

static int
batch_add(struct batch *b, const struct task *t, const struct manner *how, struct err *err)
{
	CLEAN_STR own = STR_INIT(PARAM_MAX);
	struct str *out = &b->calls->text;
	char variable[32];
	size_t i = 0;
	int code;

	while (i < b->steps.n && b->steps.at[i].step != t->step)
		i++;
	if (i < b->steps.n && b->calls->library && !b->c->may_stop && t->step->kind != KIND_DRILL)
		return batch_ask(b, t, how, i, err);
	compose_task(b->c, t, &own);
	code = i < b->steps.n ? batch_differences(b, t, how, b->steps.at[i].texts, &own, NULL, err)
			      : batch_step_add(b, t, how, err);
	if (code)
		return code;
	snprintf(variable, sizeof variable, "$bascule_p%zu", i);
	str_addf(out, "bascule_one %zu %d \"$bascule_s%zu\" ", t->index, t->step->check_limit_s, i);
	join_add(compose_dialect(b->c), variable, &own, out);
	str_add(out, " check\n");
	return 0;
}

/* Each tick of the node's clock starts a process, so it is as coarse as the time-outs allow. */
static int
batch_tick_s(struct task *const *tasks, size_t n)
{
	enum { TICK_MAX_S = 15, TICKS_PER_LIMIT = 6 };
	int tick_s = TICK_MAX_S;

	for (size_t i = 0; i < n; i++)
		if (tasks[i]->step->check_limit_s < tick_s * TICKS_PER_LIMIT)
			tick_s = tasks[i]->step->check_limit_s / TICKS_PER_LIMIT;
	return tick_s > 1 ? tick_s : 1;
}

int
compose_checks(const struct compose *c, const struct compose_head *h, struct task *const *tasks,
	       const bool *as_guard, size_t n, struct str *out, struct err *err)
{
	CLEAN_CALLS calls = calls_new(c, true);
	CLEANUP(batch_done) struct batch b = {
		.c = c, .calls = &calls, .ask = STR_INIT(PARAM_MAX),
	};
	int code = 0;

	compose_head(c, h, &calls.text);
	if (c->diffs && c->plan->catalog->platform == PLATFORM_LINUX)
		str_add(&calls.text, "bascule_look=yes\n");
	if (h->share_reads && calls.library)
		str_add(&calls.text, "reads_share\n");
	if (calls.library)
		str_addf(&calls.text, "bascule_clock_start %d\n", batch_tick_s(tasks, n));
	else
		str_add(&calls.text, "bascule_clock_start\n");
	for (size_t i = 0; i < n && !code; i++)
		code = batch_add(&b, tasks[i], &(struct manner){ .guard = as_guard && as_guard[i] },
				 err);
	str_add(&calls.text, "bascule_clock_stop\n");
	return code ? code : compose_end(c, h, &calls, out, err);
}

/* ---- one verb, and jobs ---- */

int
compose_verb(const struct compose *c, const struct compose_head *h, const struct task *t,
	     enum verb verb, struct str *out, struct err *err)
{
	CLEAN_CALLS calls = calls_new(c, true);
	int code;

	compose_head(c, h, &calls.text);
	str_add(&calls.text, "bascule_clock_start\n");
	code = compose_one(c, t, verb, "bascule_one", &plainly, &calls, err);
	str_add(&calls.text, "bascule_clock_stop\n");
	return code ? code : compose_end(c, h, &calls, out, err);
}

/* The job's own script: it runs alone in its folder, with a library of its own. */
static int
compose_job_text(const struct compose *c, const struct compose_head *h, const struct task *t,
		 enum verb verb, bool confirmed, struct str *out, struct err *err)
{
	const char *script = c->instead ? c->instead : step_script(t->step);
	CLEAN_CALLS calls = calls_new(c, false);
	const struct manner how = { .confirmed = confirmed };
	int code = compose_params(c, t, &how, &calls.text, err);

	if (code)
		return code;
	if (c->instead)
		compose_assign(compose_dialect(c), "node.name", t->node->name, &calls.text);
	calls_scan(&calls);
	str_add(&calls.text, script);
	if (!c->instead)
		calls_skip(&calls, script);
	str_addf(&calls.text, "\nbascule_run %s\n", verb_words[verb]);
	calls_scan(&calls);
	compose_assign(compose_dialect(c), "bascule_nonce", h->nonce, out);
	if (calls.library) {
		library_write(calls.library, out);
	} else {
		str_add(out, c->plan->catalog->lib);
		str_addc(out, '\n');
	}
	str_addn(out, str_text(&calls.text), calls.text.len);
	return compose_fits(calls.text.cut ? &calls.text : out, err);
}

static void
compose_follow(const char *name, uint64_t offset, struct str *out)
{
	str_addf(out, "bascule_follow %s %llu\n", name, (unsigned long long)offset);
}

/* Whose job it is: the domain's administrator or join account, where it reaches for other machines
 * (only Windows asks for that). The password came as a secret; the job itself does not get it. */
static int
compose_identity(const struct compose *c, const struct task *t, struct str *out, struct err *err)
{
	const struct domain *d = &c->plan->model->domain;
	CLEAN_STR domain = STR_INIT(256);
	CLEAN_STR user = STR_INIT(256);
	int code;

	if (!task_logs_on(t))
		return 0;
	code = param_text(c->plan->model, NULL, NULL, NULL, NULL, "domain.netbios", &domain, err);
	if (code)
		return code;
	if (d->user[0])
		str_addf(&user, "%s@%s", d->user, d->name);
	else
		str_addf(&user, "%s\\Administrator", str_text(&domain));
	str_add(out, "$bascule_secrets['task.user'] = ");
	compose_dialect(c)->quote(out, str_text(&user));
	str_add(out, "\n$bascule_secrets['task.password'] = $bascule_secrets['domain.admin']\n"
		     "$bascule_secrets.Remove('domain.admin')\n");
	return 0;
}

int
compose_job(const struct compose *c, const struct compose_head *h, const struct task *t,
	    enum verb verb, unsigned attempt, bool confirmed, bool verify, struct str *out,
	    struct err *err)
{
	const struct dialect *d = compose_dialect(c);
	CLEAN_STR text = STR_INIT(SCRIPT_MAX);
	CLEAN_CALLS calls = calls_new(c, true);
	char name[JOB_NAME_SIZE];
	int code = compose_job_text(c, h, t, verb, confirmed, &text, err);

	if (code)
		return code;
	compose_job_name(c->plan, t, verb, name);
	/* not among the calls: it brings what it needs itself */
	compose_assign(d, "bascule_text", str_text(&text), out);
	compose_head(c, h, &calls.text);
	compose_assign(d, "bascule_task", t->key, &calls.text);
	code = compose_identity(c, t, &calls.text, err);
	str_addf(&calls.text, "bascule_job %s %u %d\n", name, attempt,
		 limit_seconds(t->step, c->plan->model));
	compose_follow(name, 0, &calls.text);
	if (!code && verify)
		code = compose_one(c, t, VERB_CHECK, "bascule_verify",
				   &(struct manner){ .verify = true }, &calls, err);
	str_add(&calls.text, "bascule_clock_stop\n");
	return code ? code : compose_end(c, h, &calls, out, err);
}

int
compose_attach(const struct compose *c, const struct compose_head *h, const struct task *t,
	       enum verb verb, uint64_t offset, struct str *out, struct err *err)
{
	CLEAN_CALLS calls = calls_new(c, true);
	char name[JOB_NAME_SIZE];

	compose_job_name(c->plan, t, verb, name);
	compose_head(c, h, &calls.text);
	compose_follow(name, offset, &calls.text);
	return compose_end(c, h, &calls, out, err);
}
