/* A run's link to a machine, row by row of its table, over a transport that only remembers what was
 * sent; then every pair of state and event that has no row. */
#include "tests/support/unit.h"

#include "engine/run/link.h"
#include "engine/run/linkpool.h"
#include "engine/run/progress.h"
#include "tests/support/tinyrun.h"

/* ---- a transport that remembers ---- */

struct exec {
	struct exec_req req;
	struct exec *next;
};

struct mute {
	struct transport base;
	struct exec *sent;
};

static int connected; /* how often */
static struct transport *newest;

static struct exec *
mute_exec(struct transport *t, const struct exec_req *req)
{
	struct mute *m = (struct mute *)t;
	struct exec *e = xcalloc(1, sizeof *e);

	e->req = *req;
	e->next = m->sent;
	m->sent = e;
	return e;
}

static void
mute_close(struct transport *t)
{
	struct mute *m = (struct mute *)t;
	struct err err = { 0 };

	err_set(&err, E_CANCELLED, "closed");
	while (m->sent) {
		struct exec *e = m->sent;

		m->sent = e->next;
		e->req.on_done(e->req.ctx, -1, &err);
		free(e);
	}
	free(m);
}

static const struct transport_ops mute_ops = { .exec = mute_exec, .close = mute_close };

static struct transport *
mute_connect(struct loop *l, const struct model *m, enum world w, const struct node *node,
	     const struct asker *asker, struct err *err)
{
	struct mute *mute = xcalloc(1, sizeof *mute);

	(void)l, (void)m, (void)w, (void)node, (void)asker, (void)err;
	mute->base.ops = &mute_ops;
	connected++;
	newest = &mute->base;
	return &mute->base;
}

/* ---- what can happen, as the run hears of it ---- */

static struct link *link_;
static struct task *anew;

static void
stop_loop(void *ctx)
{
	(void)ctx;
	loop_stop(loop);
}

static void
pass(int64_t ms)
{
	loop_timer_add(loop, ms, stop_loop, NULL);
	loop_run(loop);
}

static void
breaks(int code)
{
	struct err err = { 0 };

	err_set(&err, code, "it breaks");
	link_broke(link_, &err);
}

static void
happen(enum contact_event e)
{
	bool restarting = link_is_restarting(link_);

	switch (e) {
	case CONTACT_ANSWERS:
		pass(REBOOT_POLL_MS + 1);
		link_answered(link_, 0);
		break;
	case CONTACT_BREAKS:
		if (link_->contact == CONTACT_NEW) /* as after the note of an earlier console */
			link_->reboot_until_ms = loop_now_ms(loop) + 10 * RETRY_MS;
		breaks(E_LOST);
		break;
	case CONTACT_REFUSES:
		if (restarting)
			pass(REBOOT_PATIENCE_S * 1000 + 1);
		breaks(E_HOSTKEY);
		break;
	case CONTACT_RENEWED:
		link_renew(link_);
		break;
	case CONTACT_TRIED:
		pass(RETRY_MS + 1);
		break;
	case CONTACT_RESTARTS:
		run_progress(running, anew)->stage = STAGE_RESTARTING;
		link_reboot(link_, anew);
		break;
	case CONTACT_BOOTED:
		link_set_boot(link_, "another");
		break;
	case CONTACT_STAYS:
		pass(REBOOT_PATIENCE_S * 1000 + 1);
		link_answered(link_, 0);
		break;
	case CONTACT_RETRIED:
		link_retry(link_);
		break;
	case CONTACT_EVENT__COUNT:
		break;
	}
}

/* A new link, brought there the way that a machine would bring it there. */
static void
reach(enum contact state)
{
	static const enum contact_event ways[CONTACT__COUNT][3] = {
		[CONTACT_AWAITED] = { CONTACT_BREAKS, CONTACT_EVENT__COUNT },
		[CONTACT_READY] = { CONTACT_ANSWERS, CONTACT_EVENT__COUNT },
		[CONTACT_LOST] = { CONTACT_ANSWERS, CONTACT_BREAKS, CONTACT_EVENT__COUNT },
		[CONTACT_ORDERED] = { CONTACT_ANSWERS, CONTACT_RESTARTS, CONTACT_EVENT__COUNT },
		[CONTACT_LEAVING] = { CONTACT_ANSWERS, CONTACT_RESTARTS, CONTACT_ANSWERS },
		[CONTACT_STARTING] = { CONTACT_ANSWERS, CONTACT_RESTARTS, CONTACT_BREAKS },
		[CONTACT_GIVEN_UP] = { CONTACT_REFUSES, CONTACT_EVENT__COUNT },
	};

	for (int i = 0; state != CONTACT_NEW && i < 3 && ways[state][i] != CONTACT_EVENT__COUNT;
	     i++)
		happen(ways[state][i]);
	assert_int_equal(link_->contact, state);
}

static void
link_begin(void)
{
	static const struct run_opts opts = { .mode = MODE_APPLY, .world = WORLD_SIMULATED };
	static const struct sink sink = { on_event, NULL };

	loop = loop_new();
	loop_clock_virtual(loop, 0);
	make_plan();
	services.connect = mute_connect;
	running = run_new(loop, plan, &services, &person, &opts, &sink, 1);
	anew = plan_task(plan, "a/anew");
	link_ = link_for(running, anew->node);
	link_set_boot(link_, "this");
}

static void
link_end(void)
{
	run_free(running);
	loop = loop_free(loop);
}

static int
link_setup(void **state)
{
	begin(state);
	tiny_step("10-a/10-anew", "[step]\ntitle = Anew\non = first\nreboots = yes\n",
		  "check apply");
	return 0;
}

/* ---- the table ---- */

static void
test_each_row(void **state)
{
	(void)state;
	for (size_t i = 0; i < link_rows_n; i++) {
		const struct link_row *row = &link_rows[i];

		link_begin();
		reach(row->from);
		bool restarting = link_is_restarting(link_);
		happen(row->on);
		if (link_->contact != row->to)
			fail_msg("row %zu: from %d by %d came %d, not %d", i, row->from, row->on,
				 link_->contact, row->to);
		/* who wanted the restart hears how it went */
		if (restarting && row->to == CONTACT_READY)
			assert_int_equal(anew->state,
					 row->on == CONTACT_BOOTED ? TASK_VERIFYING : TASK_FAILED);
		if (restarting && row->to == CONTACT_GIVEN_UP)
			assert_int_equal(anew->state, TASK_FAILED);
		link_end();
	}
}

static bool
has_row(enum contact from, enum contact_event on)
{
	for (size_t i = 0; i < link_rows_n; i++)
		if (link_rows[i].from == from && link_rows[i].on == on)
			return true;
	return false;
}

static void
test_no_other_pair(void **state)
{
	struct link l = { 0 };

	(void)state;
	for (int from = 0; from < CONTACT__COUNT; from++)
		for (int on = 0; on < CONTACT_EVENT__COUNT; on++) {
			l.contact = (enum contact)from;
			if (has_row(l.contact, (enum contact_event)on))
				continue;
			assert_false(link_turn(&l, (enum contact_event)on));
			assert_int_equal(l.contact, from);
		}
}

/* Its jobs are lost with the old connection, and found again over the new one, at once. */
static void
test_a_new_connection(void **state)
{
	(void)state;
	link_begin();
	reach(CONTACT_READY);
	connected = 0;
	happen(CONTACT_RENEWED);
	happen(CONTACT_RENEWED);
	assert_false(link_is_ready(link_));
	pass(1);
	assert_true(link_is_ready(link_));
	assert_int_equal(connected, 1);
	link_end();
}

static void
test_a_first_contact_is_final(void **state)
{
	(void)state;
	link_begin();
	breaks(E_LOST);
	assert_true(link_is_given_up(link_));
	link_end();

	link_begin();
	reach(CONTACT_AWAITED);
	pass(10 * RETRY_MS);
	breaks(E_LOST);
	assert_true(link_is_given_up(link_));
	link_end();
}

static void
hear_warning(void *ctx, const struct event *e)
{
	(void)ctx;
	if (e->type == EV_WARN && e->task->node == e->node)
		hear("warn %s %s\n", e->name, e->text);
}

static void
test_notices_become_events(void **state)
{
	(void)state;
	link_begin();
	also_heard = hear_warning;
	heard[0] = '\0';
	struct transport *t = link_->transport;
	t->on_notice(t->link_ctx, NOTICE_FORWARD_REFUSED, "refused");
	t->on_notice(t->link_ctx, NOTICE_LOGIN_OUTPUT, "dropped");
	assert_non_null(strstr(heard, "warn forward-refused refused\nout 2 dropped\n"));
	link_end();
}

/* Replaces the run. True if the new one has had to connect. */
static bool
next_run_connects(struct link_pool *pool)
{
	const struct run_opts opts = { .world = WORLD_SIMULATED, .pool = pool };
	const struct sink sink = { on_event, NULL };
	int before = connected;

	run_free(running);
	running = run_new(loop, plan, &services, &person, &opts, &sink, 1);
	link_ = link_for(running, anew->node);
	newest->on_link(newest->link_ctx, LINK_UP, NULL);
	return connected > before;
}

static void
keep_code(void *ctx, int status, const struct err *err)
{
	(void)status;
	*(int *)ctx = err->code;
}

static void
test_a_pool_lends_only_sound_connections(void **state)
{
	struct link_pool *pool = link_pool_new();
	int code = 0;
	const struct exec_req unfinished = { .on_done = keep_code, .ctx = &code };

	(void)state;
	link_begin();
	assert_true(next_run_connects(pool));
	assert_false(next_run_connects(pool));

	running = run_free(running);
	newest->on_link(newest->link_ctx, LINK_SILENT, NULL);
	assert_true(next_run_connects(pool));

	link_->transport->ops->exec(link_->transport, &unfinished);
	assert_true(next_run_connects(pool));
	assert_int_equal(code, E_CANCELLED);

	link_renew(link_);
	assert_true(next_run_connects(pool));
	running = run_free(running);
	link_pool_free(pool);
	link_end();
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_each_row, link_setup, end),
		cmocka_unit_test(test_no_other_pair),
		cmocka_unit_test_setup_teardown(test_a_new_connection, link_setup, end),
		cmocka_unit_test_setup_teardown(test_a_first_contact_is_final, link_setup, end),
		cmocka_unit_test_setup_teardown(test_notices_become_events, link_setup, end),
		cmocka_unit_test_setup_teardown(test_a_pool_lends_only_sound_connections,
						link_setup, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
