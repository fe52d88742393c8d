/* Drills: phases, verdicts, stopping, the journal; on a virtual clock, in a simulated cluster made
 * of texts. */
#include "tests/support/unit.h"

#include "backends/sim/sim.h"
#include "base/loop.h"
#include "base/redact.h"
#include "engine/drill/drill.h"
#include "engine/drill/drillpriv.h"
#include "engine/drill/measure.h"
#include "engine/journal/journaldrill.h"
#include "engine/view/drilltable.h"
#include "engine/view/wording.h"
#include "tests/support/tiny.h"

#define DRILL                                                                                     \
	"[step]\ntitle = Cut\nkind = drill\non = hypervisor\nvariants = quick slow nested\n"           \
	"uses = drill.variant drill.node\nrisk = disruptive\nlimit = 100\n"                       \
	"[sim]\nverbs = check apply undo watch audit\ntakes = 1\n"                                \
	"value.predict.outage = {token} + 2 * 1000\nvalue.predict.limit = 20000\n"                \
	"value.predict.limit@slow = 2000\nvalue.expect.nonce = new\n"                             \
	"value.predict.limit@nested = 2000\nvalue.emulated = no\n"                                \
	"value.emulated@nested = yes\n"                                                           \
	"phase.detect = 3000\nphase.start = 5000 @ {dest}\nphase.settled = 6000\n"                \
	"phase.redundant = {undo} + 7000\nsilence.from = 1000\nsilence.until = 9000\n"            \
	"guest.nonce = new\nguest.connection = lost\nguest.moves = yes\n"

static struct loop *loop;
static struct sim *sim;
static struct drill *drill;
static int code, error_code, samples, stages;
static bool stop_once_silent, abort_once_silent, stop_at_once;

/* ---- a program that prints a secret while the drill looks on ---- */

static bool leaking;
static struct exec *(*real_exec)(struct transport *t, const struct exec_req *req);

/* The network cuts it in two; one more stands in a sentence. */
static void
leak(void *ctx)
{
	static const char *const pieces[] = { "by mistake hunt", "er2000 and hunter2000\nthe end hunter", "2000\n" };
	const struct exec_req *req = ctx;
	CLEAN_STR warning = STR_INIT(256);

	for (int stream = 1; stream <= 2; stream++)
		for (size_t i = 0; i < sizeof pieces / sizeof *pieces; i++)
			req->on_out(req->ctx, stream, pieces[i], strlen(pieces[i]));
	str_addf(&warning, "@%s warn\tleft\thunter2000\033[2J\n", req->nonce);
	req->on_out(req->ctx, 1, str_text(&warning), warning.len);
}

static struct exec *
leaking_exec(struct transport *t, const struct exec_req *req)
{
	static struct exec_req kept;

	if (req->verb == VERB_WATCH) {
		kept = *req;
		loop_defer(loop, leak, &kept);
	}
	return real_exec(t, req);
}

/* ---- a login shell that turns every exit status but 0 into 1, on a node that is busy ---- */

static bool flattening;
static struct exec_req flattened;

static void
flattened_done(void *ctx, int status, const struct err *err)
{
	CLEAN_STR busy = STR_INIT(256);

	(void)status;
	str_addf(&busy, "@%s busy\tother:1:a\t60\n", flattened.nonce);
	flattened.on_out(ctx, 1, str_text(&busy), busy.len);
	flattened.on_done(ctx, 1, err);
}

static struct exec *
flattening_exec(struct transport *t, const struct exec_req *req)
{
	struct exec_req changed = *req;

	if (req->verb == VERB_CHECK && !flattened.on_done) {
		flattened = *req;
		changed.on_done = flattened_done;
	}
	/* cppcheck-suppress returnDanglingLifetime ; the request is copied */
	return real_exec(t, &changed);
}

static struct transport *
connect_altered(struct transport *t)
{
	static struct transport_ops ops;

	real_exec = t->ops->exec;
	ops = *t->ops;
	ops.exec = leaking ? leaking_exec : flattening_exec;
	t->ops = &ops;
	return t;
}

static struct transport *
connect_sim(struct loop *l, const struct model *m, enum world w, const struct node *node,
	    const struct asker *asker, struct err *err)
{
	(void)l;
	(void)m;
	(void)w;
	(void)asker;
	(void)err;
	if (leaking || flattening)
		return connect_altered(sim_connect(sim, node));
	return sim_connect(sim, node);
}

static struct ping_spec measured;
static int mumbles; /* so many probes are lost once the audit has begun */
static int64_t first_write_ms; /* the guest confirms no write before this time, or its restart */

static void
on_probe(void *ctx, const struct ping_sample *s)
{
	struct ping_sample answers = *s;
	struct drill_view v;

	(void)ctx;
	drill_view(drill, &v);
	if (s->rtt_us == PING_LOST)
		first_write_ms = 0;
	if (v.stage == DRILL_AUDITING && mumbles > 0) {
		mumbles--;
		answers.rtt_us = PING_LOST;
	}
	measured.on_sample(measured.ctx, &answers);
}

static void
on_write(void *ctx, const struct ping_number *n)
{
	if (n->at_ms >= first_write_ms)
		measured.on_number(ctx, n);
}

static struct ping *
ping_sim(struct loop *l, const struct ping_spec *spec, struct err *err)
{
	struct ping_spec heard = *spec;

	(void)l;
	(void)err;
	measured = *spec;
	heard.on_sample = on_probe;
	heard.on_number = on_write;
	return sim_ping_start(sim, &heard);
}

static struct ping *
ping_stop(struct ping *p)
{
	return p->ops->stop(p);
}

static const struct ping_ops pings = { ping_sim, ping_stop };
static const struct services services = { .connect = connect_sim, .ping = &pings };
static const char *answer = "yes";
static struct str heard = STR_INIT(1 << 20); /* all texts of events */

static void
on_ask(void *front, const struct ask *q, ask_answer_fn fn, void *ctx)
{
	(void)front;
	assert_int_equal(q->class, ASK_DISRUPTIVE);
	fn(ctx, answer);
}

static void
on_event(void *ctx, const struct drill_event *e)
{
	(void)ctx;
	if (e->text)
		str_addn(&heard, e->text, e->len);
	if (e->err)
		error_code = e->err->code;
	samples += e->type == DRILL_EV_SAMPLE;
	stages += e->type == DRILL_EV_STAGE;
	if (stop_at_once && e->type == DRILL_EV_SAMPLE)
		drill_stop(drill);
	if (e->type == DRILL_EV_SILENCE && stop_once_silent)
		drill_stop(drill);
	if (e->type == DRILL_EV_SILENCE && abort_once_silent)
		drill_abort(drill);
}

static void
on_done(void *ctx, int drill_code)
{
	(void)ctx;
	code = drill_code;
	loop_stop(loop);
}

static void
drill_run(const char *variant, const char *node, struct journal *journal)
{
	struct asker asker = { .fn = on_ask, .front = NULL };
	struct drill_opts opts = { .world = WORLD_SIMULATED };
	struct drill_journal *kept = journal ? drill_journal_new(journal) : NULL;
	struct drill_sink sinks[] = { { on_event, NULL }, { drill_journal_event, kept } };
	struct err err = { 0 };

	code = -1;
	error_code = samples = stages = 0;
	str_clear(&heard);
	snprintf(opts.args.variant, sizeof opts.args.variant, "%s", variant);
	snprintf(opts.args.node, sizeof opts.args.node, "%s", node ? node : "");
	drill = drill_new(loop, plan, drill_task(plan, "cut", NULL, node), &services, &asker, &opts,
			  sinks, journal ? 2 : 1, &err);
	assert_non_null(drill);
	drill_start(drill, on_done, NULL);
	loop_run(loop);
	drill_journal_free(kept);
}

/* -1 = nothing was said of it. */
static int
mark_of(const struct drill_view *v, const char *id)
{
	for (size_t i = 0; i < v->nconditions; i++)
		if (!strcmp(v->conditions[i].id, id))
			return (int)v->conditions[i].mark;
	return -1;
}

static int
world_setup(void **state)
{
	struct selection sel = { .drills = true };
	struct err err = { 0 };

	(void)state;
	tiny_begin();
	tiny_file("20-b/10-cut/step.ini", DRILL);
	tiny_file("20-b/20-pull/step.ini", "[step]\ntitle = Pull\nkind = drill\non = hypervisor\n"
					   "variants = agent simulated\nrisk = disruptive\nlimit = 100\n"
					   "[sim]\nverbs = check\ntakes = 1\n");
	catalog = tiny_catalog(PLATFORM_LINUX);
	assert_non_null(catalog);
	tiny_model(&model, TINY_HEAD TINY_N2 "[vm m]\nlun = v\naddress = 10.0.0.7\nmemory = 64 MiB\n");
	plan = plan_build(&model, catalog, &sel, tiny_note, NULL);
	assert_non_null(plan);
	loop = loop_new();
	loop_clock_virtual(loop, 0);
	sim = sim_new(loop, &model, NULL, NULL, &err);
	stop_once_silent = abort_once_silent = stop_at_once = false;
	first_write_ms = 0;
	answer = "yes";
	return 0;
}

static int
world_teardown(void **state)
{
	(void)state;
	drill = drill_free(drill);
	str_done(&heard);
	sim = sim_free(sim);
	loop = loop_free(loop);
	tiny_end();
	return 0;
}

static void
test_drill_passes(void **state)
{
	static const char *const order[] = { "detect", "start", "settled", "answer", "redundant" };
	struct drill_view v;
	int64_t sum = 0;

	(void)state;
	drill_run("", "n1", NULL);
	drill_view(drill, &v);
	assert_int_equal(code, 0);
	assert_int_equal(v.verdict, DRILL_PASSED);
	assert_string_equal(v.args->variant, "quick");
	assert_int_equal(v.predicted.outage_ms, model.cluster.token_ms + 2000);
	/* 8 s, give or take what makes one drill another, and one probe at each end */
	assert_in_range(v.outage_ms, 8000 * 95 / 100, 8000 * 105 / 100 + 200);
	assert_int_equal(v.nphases, 5);
	for (size_t i = 0; i < v.nphases; i++)
		assert_string_equal(v.phases[i].name, order[i]);
	assert_string_equal(v.phases[1].node, "n2");
	for (size_t i = 0; i < 3; i++)
		sum += v.phases[i].took_ms;
	assert_int_equal(sum, v.phases[2].at_ms - v.deed_ms);
	assert_int_equal(v.nsamples, samples);
	assert_true(v.promises->answers > 0);
	assert_int_equal(v.promises->nonces, 2);
	assert_false(drill_at_risk(drill));
}

static void
test_phase_reported_late(void **state)
{
	struct drill d = { .loop = loop, .fault = FAULT_BEGUN, .fault_ms = 1000 };

	(void)state;
	drill_phase_add(&d, "fence", "n1", 13000);
	drill_phase_add(&d, "answer", "", 45000);
	drill_phase_add(&d, "start", "n2", 40000);
	assert_int_equal(d.phases.n, 3);
	assert_string_equal(d.phases.at[1].name, "start");
	assert_int_equal(d.phases.at[1].took_ms, 27000);
	assert_int_equal(d.phases.at[2].took_ms, 5000);
	vec_free(&d.phases);
}

static void
keep_phase_row(void *ctx, bool head, const char *text)
{
	(void)head;
	for (const char *c = text; strstr(text, "VM") && *c; c++)
		if (*c != ' ' || c[1] != ' ')
			str_addf(ctx, "%c", *c);
}

static void
assert_phase_rows(const char *nonce, int64_t start_ms, int64_t answer_ms, const char *expected)
{
	struct step step = { 0 };
	struct task task = { .step = &step };
	struct drill d = { .loop = loop, .task = &task, .fault = FAULT_BEGUN };
	struct drill_view v;
	CLEAN_STR rows = STR_INIT(256);

	str_put(d.predicted.nonce, sizeof d.predicted.nonce, nonce);
	d.predicted.phase_ms[PHASE_START] = 20000;
	d.predicted.phase_ms[PHASE_ANSWER] = 10000;
	drill_phase_add(&d, "start", "n2", start_ms);
	drill_phase_add(&d, "answer", "", answer_ms);
	drill_view(&d, &v);
	drill_table(&v, NULL, true, keep_phase_row, &rows);
	assert_string_equal(str_text(&rows), expected);
	vec_free(&d.phases);
}

static void
test_predictions_follow_the_order(void **state)
{
	(void)state;
	assert_phase_rows("new", 21000, 33000, " VM running 21 s 20 s VM responds again 12 s 10 s");
	assert_phase_rows("new", 45000, 33000, " VM responds again 33 s 30 s VM running 12 s -");
	assert_phase_rows("same", 45000, 33000,
			  " VM responds again 33 s 10 s VM running 12 s 20 s");
}

static void
test_drill_too_long(void **state)
{
	struct drill_view v;

	(void)state;
	drill_run("slow", "n1", NULL);
	drill_view(drill, &v);
	assert_int_equal(code, 1);
	assert_int_equal(v.verdict, DRILL_FAILED);
	assert_int_equal(mark_of(&v, "outage"), MARK_FAIL);
	assert_int_equal(mark_of(&v, "answers"), MARK_PASS);
}

/* The same silence of a VM that is emulated is told and not judged. */
static void
test_drill_emulated(void **state)
{
	CLEAN_STR text = STR_INIT(512);
	struct drill_view v;

	(void)state;
	drill_run("nested", "n1", NULL);
	drill_view(drill, &v);
	assert_int_equal(code, 0);
	assert_int_equal(mark_of(&v, "outage"), MARK_NOTE);
	drill_prediction_add(&text, &v);
	assert_non_null(strstr(str_text(&text), "emulated"));
}

/* A slow machine misses a few probes while it is looked at, and answers again: that is an answer. */
static void
test_drill_last_word(void **state)
{
	struct drill_view v;

	(void)state;
	mumbles = 40;
	drill_run("", "n1", NULL);
	drill_view(drill, &v);
	assert_int_equal(mumbles, 0);
	assert_int_equal(mark_of(&v, "answers"), MARK_PASS);
	assert_int_equal(v.verdict, DRILL_PASSED);
	drill = drill_free(drill);
	mumbles = 1000;
	drill_run("", "n2", NULL);
	drill_view(drill, &v);
	assert_int_equal(mark_of(&v, "answers"), MARK_FAIL);
	mumbles = 0;
}

static void
test_drill_waits_for_first_write(void **state)
{
	struct drill_view v;

	(void)state;
	first_write_ms = 30000;
	drill_run("", "n1", NULL);
	drill_view(drill, &v);
	assert_int_equal(mark_of(&v, "nonce"), MARK_PASS);
	assert_int_equal(v.verdict, DRILL_PASSED);
}

static void
test_drill_first_write_too_late(void **state)
{
	struct drill_view v;

	(void)state;
	first_write_ms = INT64_MAX;
	drill_run("", "n1", NULL);
	drill_view(drill, &v);
	assert_true(v.promises->answers > 0);
	assert_int_equal(mark_of(&v, "nonce"), -1);
	assert_int_equal(mark_of(&v, "numbers"), MARK_UNTOLD);
}

static void
test_real_hyperv_has_no_demo_guest(void **state)
{
	(void)state;
	drill_run("", "n1", NULL);
	struct model m = *plan->model;
	struct plan p = *plan;
	struct drill d = { .plan = &p, .opts = drill->opts };

	p.model = &m;
	d.opts.world = WORLD_REAL;
	assert_true(drill_guest_counts(&d));
	m.cluster.platform = PLATFORM_HYPERV;
	assert_false(drill_guest_counts(&d));
	d.opts.world = WORLD_LAB;
	assert_true(drill_guest_counts(&d));
}

/* Nobody said which node: it happens to the one that runs the VM, which has moved before. */
static void
test_drill_follows_the_vm(void **state)
{
	struct drill_view v;

	(void)state;
	drill_run("", NULL, NULL);
	drill_view(drill, &v);
	assert_string_equal(v.args->node, "n1");
	drill = drill_free(drill);
	drill_run("", NULL, NULL);
	drill_view(drill, &v);
	assert_string_equal(v.args->node, "n2");
	assert_string_equal(v.task->node->name, "n2");
	assert_int_equal(v.verdict, DRILL_PASSED);
	assert_in_range(v.outage_ms, 7000, 9000);
	assert_int_equal(v.promises->nonces, 2);
}

/* The VM runs elsewhere: it must notice nothing. */
static void
test_drill_other_node(void **state)
{
	struct drill_view v;

	(void)state;
	drill_run("", "n2", NULL);
	drill_view(drill, &v);
	assert_int_equal(v.outage_ms, 0);
	assert_int_equal(v.after->lost, 0);
	assert_int_equal(mark_of(&v, "nonce"), MARK_PASS);
	assert_int_equal(code, 0);
}

static void
test_drill_stopped_midway(void **state)
{
	struct drill_view v;

	(void)state;
	stop_once_silent = true;
	drill_run("", "n1", NULL);
	drill_view(drill, &v);
	assert_int_equal(code, 3);
	assert_int_equal(v.verdict, DRILL_STOPPED);
	assert_int_equal(mark_of(&v, "restored"), MARK_PASS);
	assert_int_equal(mark_of(&v, "audit"), MARK_PASS);
	assert_false(drill_at_risk(drill));
}

static void
test_drill_left_at_once(void **state)
{
	(void)state;
	abort_once_silent = true;
	drill_run("", "n1", NULL);
	assert_int_equal(code, 3);
	assert_true(drill_at_risk(drill));
}

static void
test_drill_stopped_before(void **state)
{
	struct drill_view v;

	(void)state;
	stop_at_once = true;
	drill_run("", "n1", NULL);
	drill_view(drill, &v);
	assert_int_equal(code, 3);
	assert_int_equal(v.deed_ms, 0);
	assert_int_equal(v.nconditions, 0);
	assert_false(drill_at_risk(drill));
}

static void
test_drill_declined(void **state)
{
	struct drill_view v;

	(void)state;
	answer = NULL;
	drill_run("", "n1", NULL);
	drill_view(drill, &v);
	assert_int_equal(code, 3);
	assert_int_equal(v.nsamples, 0);
}

static void
test_drill_bad_input(void **state)
{
	struct asker asker = { .fn = on_ask, .front = NULL };
	struct drill_opts opts = { .world = WORLD_REAL };
	struct task *t = drill_task(plan, "cut", NULL, NULL);
	struct err err = { 0 };

	(void)state;
	assert_null(drill_new(loop, plan, t, &services, &asker, &opts, NULL, 0, &err));
	assert_int_equal(err.code, E_STEP);
	opts.world = WORLD_SIMULATED;
	snprintf(opts.args.variant, sizeof opts.args.variant, "none");
	assert_null(drill_new(loop, plan, t, &services, &asker, &opts, NULL, 0, &err));
	assert_int_equal(err.code, E_INPUT);
	assert_null(drill_task(plan, "cot", NULL, NULL));
	assert_null(drill_task(plan, "cut", NULL, "srv"));
}

/* What is left open is done in the world's own way, where the step has one. */
static void
test_drill_usual_variant(void **state)
{
	struct asker asker = { .fn = on_ask, .front = NULL };
	struct drill_opts opts = { .world = WORLD_SIMULATED };
	struct drill_view v;
	struct err err = { 0 };

	(void)state;
	drill = drill_new(loop, plan, drill_task(plan, "pull", NULL, "n1"), &services, &asker, &opts, NULL, 0,
			  &err);
	if (!drill)
		fail_msg("%s", err.what);
	drill_view(drill, &v);
	assert_string_equal(v.args->variant, "simulated");
}

/* ---- the journal ---- */

struct found {
	struct drill_record r[4];
	size_t n;
};

static int
found_add(void *ctx, const struct drill_record *r)
{
	struct found *f = ctx;

	f->r[f->n++] = *r;
	return f->n == 4;
}

struct stream {
	struct gaps g;
	uint64_t next;
	int64_t first_ms;
};

static int
stream_add(void *ctx, const struct ping_sample *s)
{
	struct stream *st = ctx;

	assert_int_equal(s->seq, st->next++);
	if (!s->seq)
		st->first_ms = s->sent_ms;
	if (s->sent_ms >= 0)
		gaps_add(&st->g, s);
	return 0;
}

static void
test_drill_journal(void **state)
{
	CLEANUP(freep) char *path = xasprintf("%s/journal.db", tiny_dir);
	struct err err = { 0 };
	struct journal *j = journal_open(loop, path, &err);
	struct found f = { 0 };
	struct stream st = { 0 };
	struct drill_view v;
	size_t n;

	(void)state;
	assert_non_null(j);
	assert_int_equal(journal_drills(j, NULL, NULL, found_add, &f, &err), 0);
	assert_int_equal(f.n, 0);
	drill_run("", "n1", j);
	drill_free(drill);
	drill_run("slow", "n2", j);
	drill_free(drill);
	drill_run("", "n2", j);
	drill_view(drill, &v);
	assert_int_equal(journal_drills(j, "b/cut", "quick", found_add, &f, &err), 0);
	assert_int_equal(f.n, 2);
	assert_string_equal(f.r[0].drill_id, drill_id(drill));
	assert_string_equal(f.r[0].verdict, "passed");
	assert_string_equal(f.r[0].node, "n2");
	assert_int_equal(f.r[0].outage_ms, v.outage_ms);
	assert_true(f.r[1].id < f.r[0].id);
	assert_int_equal(journal_drill_median(j, "b/cut", "quick", 5, &n),
			 (f.r[0].outage_ms + f.r[1].outage_ms) / 2);
	assert_int_equal(n, 2);
	gaps_init(&st.g);
	assert_int_equal(journal_drill_samples(j, f.r[0].id, stream_add, &st, &err), 0);
	assert_int_equal(st.next, v.nsamples);
	assert_int_equal(st.g.lost, v.after->lost);
	assert_int_equal(gaps_longest(&st.g), v.outage_ms);
	assert_true(st.first_ms < 0);
	assert_int_equal(journal_error(j, &err), 0);
	journal_close(j);
}

static void
test_drill_tells_no_secret(void **state)
{
	CLEANUP(freep) char *path = xasprintf("%s/journal.db", tiny_dir);
	struct err err = { 0 };
	struct journal *j = journal_open(loop, path, &err);
	CLEAN_STR kept = STR_INIT(16 << 20);

	(void)state;
	assert_non_null(j);
	redact_register("hunter2000");
	leaking = true;
	drill_run("", "n1", j);
	leaking = false;
	journal_close(j);
	redact_forget();
	assert_int_equal(code, 0);
	assert_non_null(strstr(str_text(&heard), "by mistake *** and ***\n"));
	assert_non_null(strstr(str_text(&heard), "the end ***\n"));
	assert_null(strstr(str_text(&heard), "hunter"));
	assert_null(strstr(str_text(&heard), "er2000"));
	assert_null(strchr(str_text(&heard), '\033'));
	assert_int_equal(file_read(path, &kept, &err), 0);
	assert_non_null(memmem(kept.s, kept.len, "***", 3)); /* the warning */
	assert_null(memmem(kept.s, kept.len, "hunter2000", 10));
}

static void
test_drill_busy_by_line(void **state)
{
	(void)state;
	flattening = true;
	drill_run("", "n1", NULL);
	flattening = false;
	assert_int_not_equal(code, 0);
	assert_int_equal(error_code, E_BUSY);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_drill_passes, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_predictions_follow_the_order, world_setup,
						world_teardown),
		cmocka_unit_test_setup_teardown(test_phase_reported_late, world_setup,
						world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_too_long, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_emulated, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_last_word, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_waits_for_first_write, world_setup,
						world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_first_write_too_late, world_setup,
						world_teardown),
		cmocka_unit_test_setup_teardown(test_real_hyperv_has_no_demo_guest, world_setup,
						world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_follows_the_vm, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_other_node, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_stopped_midway, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_left_at_once, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_stopped_before, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_declined, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_bad_input, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_usual_variant, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_journal, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_tells_no_secret, world_setup, world_teardown),
		cmocka_unit_test_setup_teardown(test_drill_busy_by_line, world_setup,
						world_teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
