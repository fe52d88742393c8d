/* Who a LUN is, asked of its target: what comes of the answers, and that one login serves all who ask. */
#include "tests/support/unit.h"

#include <stdio.h>
#include "base/str.h"
#include "engine/port/probe.h"
#include "engine/port/services.h"
#include "engine/run/lunprobe.h"

enum { LUNS = 3 };

static struct loop *loop;
static struct model model;
static struct target target = { .name = "nas", .iqn = "iqn.2026-11.lan.c:nas", .portal = "10.2.0.1" };
static struct lun luns[LUNS] = {
	{ .name = "a", .number = 0, .size = 4096 },
	{ .name = "b", .number = 1, .size = 4096 },
	{ .name = "c", .number = 2, .size = 4096 },
};
static struct task tasks[LUNS];
static struct native_call calls[LUNS];
static void *works[LUNS];
static int codes[LUNS];       /* -9 = not told yet */
static char told[LUNS][256];  /* the last value or reason */

/* ---- a target that is asked, and answers when the test says so ---- */

struct probe {
	struct probe_request req;
};

static struct probe asked;
static int logins, cancelled;
static bool thin;
static const struct probe_lun *content; /* what is read on the LUNs; NULL = nothing */
static enum probe_trial trial; /* what comes of LUN 0, where it is asked for */

static struct probe *
start(struct loop *l, const struct probe_request *req, struct err *err)
{
	(void)l;
	(void)err;
	asked.req = *req;
	logins++;
	return &asked;
}

static void
cancel(struct probe *p)
{
	assert_ptr_equal(p, &asked);
	cancelled++;
}

static const struct probe_ops probe_ops = { start, cancel };
static const struct services services = { .probe = &probe_ops };

/* It has LUN 0 as wanted, LUN 1 of another size, and no LUN 2. */
static void
answer(void)
{
	struct probe_result *result = probe_result_new();
	struct probe_target t = { 0 };
	struct probe_lun l = { .size_bytes = 4096, .wwid = "naa.6001405aa", .thin = thin };

	str_put(t.iqn, sizeof t.iqn, target.iqn);
	if (content) {
		l.seen.head_read = true;
		l.verdict = content->verdict;
		l.nsigns = content->nsigns;
		*l.signs = *content->signs;
	}
	l.pr.trial = asked.req.trial[0] ? trial : TRIAL_NONE;
	vec_push(&t.luns, l);
	l.number = 1;
	l.size_bytes = 8192;
	vec_push(&t.luns, l);
	vec_push(&result->targets, t);
	asked.req.on_done(asked.req.ctx, result, &(struct err){ 0 });
}

static void
fail_with(int code)
{
	struct err err = { 0 };

	err_set(&err, code, "no answer");
	asked.req.on_done(asked.req.ctx, probe_result_new(), &err);
}

/* ---- who asks ---- */

static void
tell(void *ctx, const char *kind, const char *const *args, size_t nargs)
{
	(void)nargs;
	snprintf(told[(int *)ctx - codes], sizeof told[0], "%s %s %s", kind, args[0], args[1]);
}

static void
say(void *ctx, const char *text)
{
	(void)ctx;
	(void)text;
}

static void
done(void *ctx, int code, const struct err *err)
{
	(void)err;
	*(int *)ctx = code;
}

static void
ask(int i)
{
	tasks[i] = (struct task){ .target = &target, .lun = &luns[i] };
	calls[i] = (struct native_call){ .loop = loop, .sv = &services, .model = &model, .task = &tasks[i],
					 .tell = tell, .say = say, .done = done, .ctx = &codes[i] };
	codes[i] = -9;
	works[i] = lunprobe_check(&calls[i]);
}

static void
stop(void *ctx)
{
	loop_stop(ctx);
}

static void
settle(void)
{
	loop_defer(loop, stop, loop);
	loop_run(loop);
}

static int
begin(void **state)
{
	(void)state;
	loop = loop_new();
	logins = cancelled = 0;
	thin = false;
	return 0;
}

static int
end(void **state)
{
	(void)state;
	loop = loop_free(loop);
	return 0;
}

/* ---- tests ---- */

static void
test_thin_is_advice(void **state)
{
	(void)state;
	thin = true;
	ask(0);
	settle();
	answer();
	settle();
	assert_int_equal(codes[0], 0);
	assert_string_equal(told[0], "hint thin a");
}

static void
test_content_is_reported(void **state)
{
	static const struct {
		struct probe_lun lun;
		const char *told;
	} cases[] = {
		{ { .verdict = LUN_EMPTY }, "value lun.signature empty" },
		{ { .verdict = LUN_UNKNOWN_DATA }, "value lun.signature unknown" },
		{ { .verdict = LUN_UNREADABLE }, "value lun.wwid 6001405aa" },
		{ { .verdict = LUN_SIGNED, .nsigns = 1, .signs = { { "ext4", .label = "pay" } } },
		  "value lun.signature ext4 pay" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		content = &cases[i].lun;
		ask(0);
		settle();
		answer();
		assert_string_equal(told[0], cases[i].told);
	}
	content = NULL;
}

static void
test_one_login_for_all(void **state)
{
	(void)state;
	for (int i = 0; i < LUNS; i++)
		ask(i);
	settle();
	assert_int_equal(logins, 1);
	assert_string_equal(asked.req.target, target.iqn);
	answer();
	assert_int_equal(codes[0], 0);
	assert_string_equal(told[0], "value lun.wwid 6001405aa");
	assert_int_equal(codes[1], 7);
	assert_string_equal(told[1], "reason size b");
	assert_int_equal(codes[2], 7);
	assert_string_equal(told[2], "reason absent c");
}

static void
test_a_refused_secret_is_no_absent_lun(void **state)
{
	struct probe_result *result = probe_result_new();
	struct probe_target *t = vec_add(&result->targets);

	(void)state;
	str_put(t->iqn, sizeof t->iqn, target.iqn);
	err_set(&t->err, E_AUTH, "the target refused the CHAP login");
	ask(0);
	settle();
	asked.req.on_done(asked.req.ctx, result, &(struct err){ 0 });
	assert_int_equal(codes[0], -1);
}

/* What was told is old for whoever asks after it. */
static void
test_a_later_question_is_asked_anew(void **state)
{
	(void)state;
	ask(0);
	settle();
	answer();
	ask(0);
	settle();
	assert_int_equal(logins, 2);
	answer();
	assert_int_equal(codes[0], 0);
}

/* The LUN may have been created after the login began. */
static void
test_a_latecomer_looks_again(void **state)
{
	(void)state;
	ask(0);
	settle();
	ask(2);
	answer();
	assert_int_equal(codes[0], 0);
	assert_int_equal(codes[2], -9);
	settle();
	assert_int_equal(logins, 2);
	answer();
	assert_string_equal(told[2], "reason absent c");
}

static void
test_a_busy_target_is_asked_once_more(void **state)
{
	(void)state;
	ask(0);
	ask(1);
	settle();
	fail_with(E_TIMEOUT);
	assert_int_equal(logins, 2);
	assert_int_equal(codes[0], -9);
	fail_with(E_TIMEOUT);
	assert_int_equal(logins, 2);
	assert_int_equal(codes[0], -1);
	assert_int_equal(codes[1], -1);
}

/* The one that began it may leave: the others are still told. The last one ends the login. */
static void
test_who_leaves(void **state)
{
	(void)state;
	ask(0);
	ask(1);
	settle();
	lunprobe_cancel(works[0]);
	memset(&calls[0], 0xa5, sizeof calls[0]);
	assert_int_equal(cancelled, 0);
	fail_with(E_TIMEOUT);
	answer();
	assert_int_equal(codes[0], -9);
	assert_int_equal(codes[1], 7);
	ask(2);
	settle();
	lunprobe_cancel(works[2]);
	assert_int_equal(cancelled, 1);
	assert_int_equal(codes[2], -9);
}

static int
code_with(enum platform platform, bool applying, enum probe_trial result)
{
	model.cluster.platform = platform;
	trial = result;
	ask(0);
	calls[0].applying = applying;
	settle();
	answer();
	return codes[0];
}

static void
test_only_an_apply_tries_reservations(void **state)
{
	(void)state;
	target.kind = TARGET_NAS;
	vec_push(&model.luns, ((struct lun){ .target = "nas" }));
	assert_int_equal(code_with(PLATFORM_HYPERV, false, TRIAL_NO_PREEMPT), 0);
	assert_int_equal(code_with(PLATFORM_HYPERV, true, TRIAL_KEPT), 0);
	assert_false(asked.req.trial[1]);
	assert_int_equal(code_with(PLATFORM_HYPERV, true, TRIAL_NO_PREEMPT), 7);
	assert_string_equal(told[0], "reason no-reservations a");
	assert_int_equal(code_with(PLATFORM_LINUX, true, TRIAL_NO_PREEMPT), 0);
	assert_string_equal(told[0], "warn no-reservations a");
	vec_free(&model.luns);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_one_login_for_all, begin, end),
		cmocka_unit_test_setup_teardown(test_a_refused_secret_is_no_absent_lun, begin, end),
		cmocka_unit_test_setup_teardown(test_content_is_reported, begin, end),
		cmocka_unit_test_setup_teardown(test_thin_is_advice, begin, end),
		cmocka_unit_test_setup_teardown(test_a_later_question_is_asked_anew, begin, end),
		cmocka_unit_test_setup_teardown(test_a_latecomer_looks_again, begin, end),
		cmocka_unit_test_setup_teardown(test_a_busy_target_is_asked_once_more, begin, end),
		cmocka_unit_test_setup_teardown(test_who_leaves, begin, end),
		cmocka_unit_test_setup_teardown(test_only_an_apply_tries_reservations, begin, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
