/* What was predicted, and what is to be said of what happened. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/drill/drillpriv.h"
#include "engine/plan/label.h"

/* ---- prediction ---- */

static int64_t
predicted_ms(const struct drill *d, const char *what)
{
	CLEAN_STR name = STR_INIT(128);
	const char *text;
	uint64_t ms;

	str_addf(&name, "predict.%s", what);
	text = drill_value(d, str_text(&name));
	return text && str_to_u64(text, &ms) && ms < 86400000 ? (int64_t)ms : DRILL_PREDICTED_NONE;
}

static void
expected(const struct drill *d, const char *name, char *out, size_t size)
{
	const char *text = drill_value(d, name);

	str_put(out, size, text ? text : "");
}

void
drill_predict(struct drill *d)
{
	const char *emulated = drill_value(d, "emulated");
	struct drill_prediction *p = &d->predicted;

	p->outage_ms = predicted_ms(d, "outage");
	p->limit_ms = predicted_ms(d, "limit");
	for (int i = 0; i < PHASE_OTHER; i++)
		p->phase_ms[i] = predicted_ms(d, drill_phase_ids[i]);
	expected(d, "expect.nonce", p->nonce, sizeof p->nonce);
	expected(d, "expect.connection", p->connection, sizeof p->connection);
	p->emulated = emulated && !strcmp(emulated, "yes");
}

/* ---- judgement ---- */

struct judgement {
	struct drill *d;
	VEC(struct drill_condition) all;
};

static void __attribute__((format(printf, 4, 5)))
judgement_add(struct judgement *j, enum drill_mark mark, const char *id, const char *fmt, ...)
{
	struct drill_condition c = { .mark = mark };
	char text[512];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	c.text = xstrdup(text);
	str_put(c.id, sizeof c.id, id);
	vec_push(&j->all, c);
}

static enum drill_mark
mark_if(bool good)
{
	return good ? MARK_PASS : MARK_FAIL;
}

static void
judge_fault(struct judgement *j)
{
	const struct drill *d = j->d;

	if (d->fault_code == 0)
		judgement_add(j, MARK_PASS, "deed", _("action completed"));
	else if (d->fault_code == FAULT_VICTIM_LOST)
		judgement_add(j, MARK_PASS, "deed", _("action completed: %s stopped responding"),
			 d->opts.args.node);
	else if (d->fault_code > 0)
		judgement_add(j, MARK_FAIL, "deed", _("the action failed with code %d"),
			 d->fault_code);
	else
		judgement_add(j, MARK_UNTOLD, "deed", _("the result of the action is unknown"));
}

static const char *
seconds_text(struct str *out, int64_t ms)
{
	str_clear(out);
	seconds_add(out, ms);
	return str_text(out);
}

static void
judge_silence(struct judgement *j, bool answers)
{
	const struct drill_prediction *p = &j->d->predicted;
	int64_t outage = gaps_longest(&j->d->after);
	CLEAN_STR silent = STR_INIT(32), limit = STR_INIT(32);

	if (p->limit_ms == DRILL_PREDICTED_NONE)
		return;
	if (answers && p->emulated && outage > p->limit_ms)
		judgement_add(j, MARK_NOTE, "outage",
			 _("downtime was %s; the limit of %s does not apply because the VM or its "
			   "node is emulated"),
			 seconds_text(&silent, outage),
			 seconds_text(&limit, p->limit_ms));
	else
		judgement_add(j, mark_if(answers && outage <= p->limit_ms), "outage",
			 _("downtime was %s (limit: %s)"), seconds_text(&silent, outage),
			 seconds_text(&limit, p->limit_ms));
}

static void
judge_answers(struct judgement *j)
{
	const struct drill *d = j->d;
	const struct gaps *g = &d->after;
	bool answers = g->sent && !g->run_lost;
	CLEAN_STR silent = STR_INIT(32);

	if (d->probes == PROBES_FAILED) {
		judgement_add(j, MARK_UNTOLD, "answers",
			      _("the probes stopped early: the measurement is incomplete"));
		return;
	}
	if (answers)
		judgement_add(j, MARK_PASS, "answers", _("%s responds"), d->opts.args.vm);
	else
		judgement_add(j, MARK_FAIL, "answers", _("%s has not responded for %s"),
			      d->opts.args.vm, seconds_text(&silent, gaps_open(g)));
	judge_silence(j, answers);
}

static void
judge_nonce(struct judgement *j)
{
	const struct promises *p = &j->d->promises;
	const char *wanted = j->d->predicted.nonce;

	if (!strcmp(wanted, "same"))
		judgement_add(j, mark_if(p->nonces == 1), "nonce",
			 p->nonces == 1 ? _("the guest was not restarted")
					: _("the guest was restarted unexpectedly"));
	if (!strcmp(wanted, "new"))
		judgement_add(j, mark_if(p->nonces > 1), "nonce",
			 p->nonces > 1 ? _("the guest was restarted")
				       : _("the guest was not restarted, but should have been"));
	if (p->returned)
		judgement_add(j, MARK_FAIL, "twice", _("two guests responded alternately: two "
						       "copies of the VM were running"));
}

/* On the disk: the highest number that the audit found there, if it could look. */
static void
judge_numbers(struct judgement *j)
{
	const struct promises *p = &j->d->promises;
	const char *text = drill_value(j->d, "guest.disk");
	uint64_t disk, lost = p->lost;

	if (text && str_to_u64(text, &disk) && disk < j->d->promised && j->d->promised - disk > lost)
		lost = j->d->promised - disk;
	if (lost)
		judgement_add(j, MARK_FAIL, "numbers",
			 P_("%llu confirmed write was lost", "%llu confirmed writes were lost",
			    lost), (unsigned long long)lost);
	else
		judgement_add(j, MARK_PASS, "numbers",
			 P_("%llu confirmed write, none lost",
			    "%llu confirmed writes, none lost", p->answers),
			 (unsigned long long)p->answers);
}

/* Where the drill does not promise that a connection survives, its fate is only noted. */
static void
judge_held(struct judgement *j, unsigned port)
{
	const struct drill *d = j->d;
	bool promised = !strcmp(d->predicted.connection, "kept");

	if (!d->held_in_time || d->held == HELD_UNSURE)
		judgement_add(j, promised ? MARK_UNTOLD : MARK_NOTE, "connection",
			      _("it is unknown whether a connection to port %u survived"), port);
	else
		judgement_add(j, promised ? mark_if(d->held == HELD_OPEN) : MARK_NOTE, "connection",
			      d->held == HELD_OPEN ? _("an open connection to port %u survived")
						   : _("an open connection to port %u was lost"),
			      port);
}

/* A guest that does not count (or was never reached) proves nothing of this. */
static void
judge_guest(struct judgement *j)
{
	const struct drill *d = j->d;
	const struct vm *vm = model_vm(d->plan->model, d->opts.args.vm);

	if (vm->watch_port)
		judge_held(j, vm->watch_port);
	if (!d->promises.answers) {
		if (drill_guest_counts(d))
			judgement_add(j, MARK_UNTOLD, "numbers",
				      _("the guest confirmed no writes"));
		return;
	}
	if (!d->wrote_in_time) {
		judgement_add(j, MARK_UNTOLD, "numbers",
			      _("the guest confirmed no write before the fault: a restart or a "
				"lost write would not show"));
		return;
	}
	judge_nonce(j);
	if (!vm->watch_port && !strcmp(d->predicted.connection, "kept"))
		judgement_add(j, mark_if(d->promises.connections == 1), "connection",
			 d->promises.connections == 1 ? _("an open connection survived")
						      : _("an open connection was lost"));
	judge_numbers(j);
}

static void
judge_cluster(struct judgement *j)
{
	const struct drill *d = j->d;
	const struct drill_phase *back = drill_phase(d, PHASE_REDUNDANT);
	bool restored = d->repair == REPAIR_DONE;
	CLEAN_STR after = STR_INIT(32);

	if (drill_needs_restore(d))
		judgement_add(j, mark_if(restored), "restored",
			      restored ? _("the affected component is back in service")
				       : _("the affected component could not be restored"));
	if (!drill_has(d, VERB_WATCH) || d->stopping)
		return;
	if (back)
		judgement_add(j, MARK_PASS, "redundant", _("redundancy was restored after %s"),
			 seconds_text(&after, back->at_ms - d->fault_ms));
	else if (d->fault_code <= 0) /* after a failed action, the drill may not have waited */
		judgement_add(j, MARK_FAIL, "redundant",
			      _("redundancy was not restored within %d s"), drill_limit_s(d));
}

static void
judge_audit(struct judgement *j)
{
	const struct drill *d = j->d;

	if (!drill_has(d, VERB_AUDIT))
		return;
	if (d->audit_code == CHECK_HOLDS)
		judgement_add(j, MARK_PASS, "audit", _("the final audit found no problems"));
	else if (d->audit_code == CHECK_TODO)
		judgement_add(j, MARK_FAIL, "audit", _("the final audit found problems"));
	else
		judgement_add(j, MARK_UNTOLD, "audit", _("the final audit could not be completed"));
}

static void
judgement_end(struct judgement *j)
{
	const struct drill_condition *c;
	enum drill_verdict v = DRILL_PASSED;

	vec_each(c, &j->all) {
		if (c->mark == MARK_FAIL)
			v = DRILL_FAILED;
		if (c->mark == MARK_UNTOLD && v == DRILL_PASSED)
			v = DRILL_UNTOLD;
	}
	if (!j->d->verdict)
		j->d->verdict = v;
}

/* The engine's own conditions first, then what the audit said. */
void
drill_judge(struct drill *d)
{
	struct judgement j = { .d = d };
	const struct drill_condition *c;

	if (!drill_fault_begun(d))
		return;
	judge_fault(&j);
	judge_answers(&j);
	judge_guest(&j);
	judge_cluster(&j);
	judge_audit(&j);
	vec_each(c, &d->conditions)
		vec_push(&j.all, *c);
	judgement_end(&j);
	vec_free(&d->conditions);
	d->conditions.at = j.all.at;
	d->conditions.n = j.all.n;
	d->conditions.cap = j.all.cap;
}

int
drill_code(const struct drill *d)
{
	static const int codes[] = {
		[DRILL_NO_VERDICT] = 1, [DRILL_PASSED] = 0, [DRILL_FAILED] = 1,
		[DRILL_REFUSED] = 7,	[DRILL_UNTOLD] = 4, [DRILL_STOPPED] = 3,
	};

	return codes[d->verdict];
}
