/* What a failover asks of a LUN, in the order of a table: one session reserves it, the other is
 * refused and then takes it over. A reservation stops everybody's writes, so the LUN must begin with
 * zeroes and have no keys but those of a trial that was cut off. */
#include "backends/iscsi/prtrial.h"

#include <stdlib.h>
#include "backends/iscsi/scsi.h"
#include "backends/iscsi/signature.h"
#include "base/alloc.h"

enum { BLANK = 1 << 20, CHUNK = 64 << 10, ANSWER = 24, SENSE_DATA_PROTECT = 7 };

/* Service actions of PERSISTENT RESERVE OUT; HOLDS asks who has the reservation instead. */
enum action { RESERVE = 1, CLEAR = 3, PREEMPT = 4, REGISTER = 6, HOLDS };

/* "bascule" and the session's number. */
static const uint64_t keys[2] = { 0x62617363756c6531, 0x62617363756c6532 };

static const struct stage {
	int session;
	enum action action;
	bool conflict;              /* the answer that is right */
	enum probe_trial otherwise; /* TRIAL_NONE: it tidies up, whatever went before */
} stages[] = {
	{ 0, REGISTER, false, TRIAL_NO_REGISTER },
	{ 0, CLEAR, false, TRIAL_NO_REGISTER },
	{ 0, REGISTER, false, TRIAL_NO_REGISTER },
	{ 1, REGISTER, false, TRIAL_NO_REGISTER },
	{ 0, RESERVE, false, TRIAL_NO_RESERVE },
	{ 0, HOLDS, false, TRIAL_NO_RESERVE },
	{ 1, RESERVE, true, TRIAL_NO_RESERVE },
	{ 1, PREEMPT, false, TRIAL_NO_PREEMPT },
	{ 1, HOLDS, false, TRIAL_NO_PREEMPT },
	{ 0, REGISTER, false, TRIAL_NONE },
	{ 0, CLEAR, false, TRIAL_NONE },
};

struct prtrial {
	struct loop *loop;
	struct biscsi *sessions[2];
	struct biscsi_spec second;
	struct probe_lun *lun;
	size_t blank, stage; /* bytes found to be zero; index in stages */
	enum probe_trial result;
	void (*done)(void *ctx);
	void *ctx;
};

static void stage_next(struct prtrial *t);
static void blank_next(struct prtrial *t);

struct prtrial *
prtrial_cancel(struct prtrial *t)
{
	if (!t)
		return NULL;
	biscsi_abort(t->sessions[1]);
	loop_forget(t->loop, t);
	free(t);
	return NULL;
}

static void
on_end(void *ctx)
{
	struct prtrial *t = ctx;

	t->lun->pr.trial = t->result;
	biscsi_close(t->sessions[1]);
	t->done(t->ctx);
	free(t);
}

static void
trial_end(struct prtrial *t, enum probe_trial result)
{
	t->result = result;
	loop_defer(t->loop, on_end, t);
}

static bool
stage_passed(const struct stage *m, const struct biscsi_answer *a)
{
	struct probe_pr pr = { 0 };

	if (m->action != HOLDS)
		return m->conflict ? a->conflict : a->ok;
	return a->ok && scsi_pr_holder_parse(&pr, a->task) && pr.holder == keys[m->session];
}

static void
on_stage(void *ctx, const struct biscsi_answer *a)
{
	struct prtrial *t = ctx;
	const struct stage *m = &stages[t->stage++];

	if (t->result == TRIAL_KEPT && !stage_passed(m, a)) {
		t->result = a->sense == SENSE_DATA_PROTECT    ? TRIAL_NO_ACCESS
			    : a->ok || a->sense || a->conflict ? m->otherwise
							       : TRIAL_NONE;
		while (m->otherwise && stages[t->stage].otherwise)
			t->stage++;
	}
	if (t->stage < sizeof stages / sizeof *stages)
		stage_next(t);
	else
		trial_end(t, t->result);
}

static void
stage_next(struct prtrial *t)
{
	const struct stage *m = &stages[t->stage];
	struct scsi_persistent_reserve_out_basic list = {
		.reservation_key = keys[m->session],
		.service_action_reservation_key = keys[m->session ^ (m->action == PREEMPT)],
	};
	struct scsi_task *task = m->action == HOLDS
		? scsi_cdb_persistent_reserve_in(SCSI_PERSISTENT_RESERVE_READ_RESERVATION, ANSWER)
		: scsi_cdb_persistent_reserve_out((int)m->action, SCSI_PERSISTENT_RESERVE_SCOPE_LU,
			SCSI_PERSISTENT_RESERVE_TYPE_WRITE_EXCLUSIVE_REGISTRANTS_ONLY, &list);

	biscsi_command(t->sessions[m->session], t->lun->number, task, NULL, on_stage, t);
}

static void
on_second(void *ctx, const struct err *err)
{
	if (err->code)
		trial_end(ctx, TRIAL_NO_ACCESS);
	else
		stage_next(ctx);
}

static void
on_chunk(void *ctx, const struct biscsi_answer *a)
{
	struct prtrial *t = ctx;

	t->blank += CHUNK;
	if (!a->ok || a->n != CHUNK)
		trial_end(t, a->conflict ? TRIAL_IN_USE : a->sense ? TRIAL_NO_ACCESS : TRIAL_NONE);
	else if (bytes_first_nonzero(a->data, a->n) != a->n)
		trial_end(t, TRIAL_IN_USE);
	else if (t->blank < BLANK)
		blank_next(t);
	else
		t->sessions[1] = biscsi_open(t->loop, &t->second, on_second, t);
}

static void
blank_next(struct prtrial *t)
{
	biscsi_command(t->sessions[0], t->lun->number, scsi_read_task(t->lun, t->blank, CHUNK),
		       NULL, on_chunk, t);
}

static bool
has_foreign_keys(const struct probe_pr *pr)
{
	for (size_t i = 0; i < pr->nkeys; i++)
		if (pr->keys[i] != keys[0] && pr->keys[i] != keys[1])
			return true;
	return pr->total > pr->nkeys || (pr->reserved && !pr->total);
}

struct prtrial *
prtrial_start(struct loop *l, struct biscsi *first, const struct biscsi_spec *second,
	      struct probe_lun *lun, void (*done)(void *ctx), void *ctx)
{
	struct prtrial *t = xcalloc(1, sizeof *t);

	*t = (struct prtrial){ .loop = l, .sessions = { first }, .second = *second, .lun = lun,
			       .result = TRIAL_KEPT, .done = done, .ctx = ctx };
	if (has_foreign_keys(&lun->pr))
		trial_end(t, TRIAL_IN_USE);
	else if (!lun->pr.known || !lun->block_size)
		trial_end(t, TRIAL_NO_ACCESS);
	else
		blank_next(t);
	return t;
}
