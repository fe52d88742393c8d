/* Probes: the lines of ping and fping, samples on the loopback, a guest made of a socket that
 * counts, drops its connection, falls silent and comes back. */
#include "tests/support/pingbed.h"

static void
test_lines(void **state)
{
	static const struct {
		const char *line;
		bool is;
		uint64_t seq;
		int32_t rtt;
	} lines[] = {
		{ "64 bytes from 10.0.0.7: icmp_seq=5 ttl=64 time=0.045 ms", true, 5, 45 },
		{ "64 bytes from 10.0.0.7: icmp_seq=6 ttl=64 time=181 ms", true, 6, 181000 },
		{ "no answer yet for icmp_seq=7", true, 7, PING_LOST },
		{ "From 10.0.0.1 icmp_seq=8 Destination Host Unreachable", false, 0, 0 },
		{ "[1795.1] 10.0.0.7 : [0], 64 bytes, 0.051 ms (0.051 avg, 0% loss)", true, 0, 51 },
		{ "[1795.2] 10.0.0.7 : [12], timed out (0.05 avg, 8% loss)", true, 12, PING_LOST },
		{ "PING 10.0.0.7 (10.0.0.7) 56(84) bytes of data.", false, 0, 0 },
		{ "64 bytes from 10.0.0.7: icmp_seq=9 ttl=64 time=soon", false, 0, 0 },
		{ "", false, 0, 0 },
	};

	(void)state;
	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
		uint64_t seq = 0;
		int32_t rtt = 0;

		assert_int_equal(ping_line(lines[i].line, &seq, &rtt), lines[i].is);
		if (!lines[i].is)
			continue;
		assert_int_equal(seq, lines[i].seq);
		assert_int_equal(rtt, lines[i].rtt);
	}
}

/* ICMP or, where this user may not, TCP: the loopback answers either way. */
static void
test_loopback(void **state)
{
	struct ping *p = ping_begin(0, NULL);
	size_t answered = 0;

	(void)state;
	wait_for(&samples.n, 10);
	samples_in_order();
	for (size_t i = 0; i < samples.n; i++)
		answered += samples.at[i].rtt_us != PING_LOST;
	/* a machine that stops for a second answers late, but not each time */
	assert_true(answered > 0);
	assert_in_range(samples.at[9].sent_ms - samples.at[0].sent_ms, 850, PATIENCE_MS);
	p->ops->stop(p);
}

/* In a network of its own, in which nothing is up: every probe is lost, and told in time. */
static void
test_nobody(void **state)
{
	pid_t child;
	int status;

	(void)state;
	child = fork();
	if (child == 0) {
		if (unshare(CLONE_NEWUSER | CLONE_NEWNET))
			_exit(77);
		loop = loop_new();
		ping_begin(0, NULL);
		for (int i = 0; i < 1000 && samples.n < 3; i++)
			loop_turn(loop, 100);
		for (size_t i = 0; i < samples.n; i++)
			if (samples.at[i].rtt_us != PING_LOST || samples.at[i].seq != i)
				_exit(1);
		_exit(samples.n < 3 ? 1 : 0);
	}
	assert_true(child > 0);
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_true(WIFEXITED(status));
	if (WEXITSTATUS(status) == 77)
		unit_skip("a user and network namespace may not be made here");
	assert_int_equal(WEXITSTATUS(status), 0);
}

static void
test_numbers(void **state)
{
	struct ping *p;

	(void)state;
	guest_boot("aa");
	p = ping_begin(guest.port, NULL);
	wait_for(&numbers.n, 5);
	for (size_t i = 0; i < numbers.n; i++) {
		assert_true(!i || numbers.at[i].said.number > numbers.at[i - 1].said.number);
		assert_string_equal(numbers.at[i].said.nonce, "aa");
		assert_int_equal(numbers.at[i].connection, 1);
	}
	/* it dies and is started anew: another nonce, another connection, soon */
	guest_dies();
	size_t had = numbers.n;
	guest_boot("bb");
	wait_for(&numbers.n, had + 3);
	assert_string_equal(numbers.at[numbers.n - 1].said.nonce, "bb");
	assert_int_equal(numbers.at[numbers.n - 1].connection, 2);
	p->ops->stop(p);
}

/* One that is started anew and needs longer for each answer than the first attempts last. */
static void
test_slow_guest(void **state)
{
	struct ping *p;

	(void)state;
	guest_boot("aa");
	p = ping_begin(guest.port, NULL);
	wait_for(&numbers.n, 3);
	guest_dies();
	guest.late_ms = 2500;
	size_t had = numbers.n;
	guest_boot("bb");
	wait_for(&numbers.n, had + 1);
	assert_string_equal(numbers.at[numbers.n - 1].said.nonce, "bb");
	p->ops->stop(p);
}

static void
unmute(void *ctx)
{
	int *old = ctx;

	guest.mute = false;
	/* what it was asked while it stood still it answers now, as a VM does that goes on */
	char line[64];
	snprintf(line, sizeof line, "N %s %llu\n", guest.nonce, (unsigned long long)++guest.number);
	assert_true(send(*old, line, strlen(line), MSG_NOSIGNAL) > 0);
}

/* A pause of two seconds, as in a live migration: the old connection lives on and counts. */
static void
test_pause_keeps_connection(void **state)
{
	struct ping *p;
	int old;

	(void)state;
	guest_boot("aa");
	p = ping_begin(guest.port, NULL);
	wait_for(&numbers.n, 3);
	old = guest.talk;
	guest.mute = true;
	loop_timer_add(loop, 2000, unmute, &old);
	size_t had = numbers.n;
	wait_for(&numbers.n, had + 5);
	assert_int_equal(numbers.at[numbers.n - 1].connection, 1);
	for (size_t i = 1; i < numbers.n; i++)
		assert_true(numbers.at[i].said.number > numbers.at[i - 1].said.number);
	p->ops->stop(p);
}

/* For longer than a silent connection is borne: nothing is asked, and it is not given up. */
static void
test_numbers_rest(void **state)
{
	struct ping *p;

	(void)state;
	guest_boot("aa");
	p = ping_begin(guest.port, NULL);
	wait_for(&numbers.n, 2);
	resting = true;
	size_t had = numbers.n;
	wait_for(&samples.n, samples.n + 20);
	resting = false;
	assert_in_range(numbers.n, had, had + 1); /* one may have been on its way */
	wait_for(&numbers.n, had + 3);
	assert_int_equal(numbers.at[numbers.n - 1].connection, 1);
	p->ops->stop(p);
}

/* Through a machine that has ping: here, this one. */
static void
test_via(void **state)
{
	struct transport *t;
	struct ping *p;
	uint64_t timer;

	(void)state;
	real_time = true;
	t = local_new(loop);
	p = ping_begin(0, t);
	timer = loop_timer_add(loop, PATIENCE_MS, on_late, NULL);
	late = false;
	while (samples.n < 8 && !failure.code && !late)
		loop_turn(loop, -1);
	loop_timer_del(loop, timer);
	assert_false(late);
	if (!failure.code) {
		samples_in_order();
		assert_in_range(samples.at[7].sent_ms - samples.at[0].sent_ms, 600, PATIENCE_MS);
	}
	p->ops->stop(p);
	t->ops->close(t);
	/* its process is reaped */
	for (int i = 0; i < 50 && loop_turn(loop, 100); i++)
		;
	if (failure.code) {
		assert_int_equal(failure.code, E_REMOTE); /* no ping, or not permitted */
		unit_skip("%s", failure.what);
	}
}

/* ---- a node whose lines come when the test wants it ---- */

static struct {
	struct transport base;
	struct exec_req req;
	char nonce[64];
} node;

static struct exec *
node_exec(struct transport *t, const struct exec_req *req)
{
	assert_ptr_equal(t, &node.base);
	node.req = *req;
	snprintf(node.nonce, sizeof node.nonce, "%s", req->nonce);
	return (struct exec *)&node;
}

static void
node_cancel(struct transport *t, struct exec *e)
{
	struct err err = { .code = E_CANCELLED };

	(void)t;
	(void)e;
	node.req.on_done(node.req.ctx, -1, &err);
}

static const struct transport_ops node_ops = { .name = "test", .exec = node_exec, .cancel = node_cancel };

static void
node_says(const char *up, const char *line)
{
	char text[256];

	snprintf(text, sizeof text, "@%s ping\t%s\t%s\n", node.nonce, up, line);
	node.req.on_out(node.req.ctx, 1, text, strlen(text));
}

/* Lines that are late on their way, and together, say nothing of the answers they tell of. */
static void
test_late_lines(void **state)
{
	struct ping *p;

	(void)state;
	node.base.ops = &node_ops;
	p = ping_begin(0, &node.base);
	node_says("100.00", "64 bytes from 127.0.0.1: icmp_seq=1 ttl=64 time=5.0 ms");
	assert_int_equal(samples.n, 1);
	loop_timer_add(loop, 1300, on_late, NULL);
	for (late = false; !late;)
		loop_turn(loop, -1);
	node_says("100.20", "no answer yet for icmp_seq=2");
	for (int i = 0; i < 3; i++)
		loop_turn(loop, 150);
	node_says("100.25", "64 bytes from 127.0.0.1: icmp_seq=2 ttl=64 time=150 ms");
	assert_int_equal(samples.n, 2);
	assert_int_equal(samples.at[1].rtt_us, 150000);
	node_says("100.40", "no answer yet for icmp_seq=3");
	node_says("101.10", "64 bytes from 127.0.0.1: icmp_seq=4 ttl=64 time=1.0 ms");
	assert_int_equal(samples.n, 2);
	node_says("101.40", "64 bytes from 127.0.0.1: icmp_seq=5 ttl=64 time=1.0 ms");
	assert_int_equal(samples.n, 5);
	assert_int_equal(samples.at[2].rtt_us, PING_LOST);
	assert_int_equal(samples.at[3].rtt_us, 1000);
	p->ops->stop(p);
}

static void
test_no_address(void **state)
{
	struct vm nowhere = { .name = "x" };
	struct ping_spec spec = { .vm = &nowhere };
	struct err err = { 0 };

	(void)state;
	assert_null(ping_net_start(loop, &spec, &err));
	assert_int_equal(err.code, E_INPUT);
}

/* ---- a watched port ---- */

static VEC(int) callers;

static void
on_service_call(void *ctx, int fd, short revents)
{
	(void)ctx;
	(void)revents;
	vec_push(&callers, accept4(fd, NULL, NULL, SOCK_CLOEXEC));
}

static void
service_listen(void)
{
	guest_boot("-");
	loop_fd_set(loop, guest.listener, POLLIN, on_service_call, NULL);
	vm.watch_port = guest.port;
}

/* With a reset, as a guest that has restarted answers a keepalive; or else in good order. */
static void
service_hang_up(bool reset)
{
	const struct linger now = { .l_onoff = reset };
	int *fd;

	vec_each(fd, &callers) {
		setsockopt(*fd, SOL_SOCKET, SO_LINGER, &now, sizeof now);
		close(*fd);
	}
	vec_free(&callers);
}

static void
wait_held(enum held_state wanted)
{
	while (held != wanted && held != HELD_LOST)
		wait_for(&held_changes, held_changes + 1);
	assert_int_equal(held, wanted);
}

/* The port refuses for a moment, while the connections that it has stay. */
static void
service_pause(void)
{
	/* Closing the listener would reset a connection that it has not handed over yet. */
	for (int fd; (fd = accept4(guest.listener, NULL, NULL, SOCK_CLOEXEC)) >= 0;)
		vec_push(&callers, fd);
	guest_dies();
	wait_held(HELD_UNSURE);
	service_listen();
}

static void
test_port_survives(void **state)
{
	(void)state;
	service_listen();
	struct ping *p = ping_begin(0, NULL);

	wait_held(HELD_OPEN);
	wait_for(&samples.n, 3);
	assert_int_not_equal(samples.at[2].rtt_us, PING_LOST);
	service_pause();
	wait_held(HELD_OPEN);
	/* A service that ends idle connections has lost none. */
	for (int reset = 0; reset < 2; reset++) {
		service_hang_up(reset);
		wait_held(HELD_UNSURE);
		wait_held(HELD_OPEN);
		wait_for(&samples.n, samples.n + 3);
	}
	guest_dies();
	service_hang_up(false);
	wait_held(HELD_LOST);
	p->ops->stop(p);
}

static void
port_loses(struct transport *via)
{
	service_listen();
	struct ping *p = ping_begin(0, via);

	wait_held(HELD_OPEN);
	wait_for(&samples.n, 1);
	assert_int_not_equal(samples.at[0].rtt_us, PING_LOST);
	service_pause();
	service_hang_up(true);
	wait_held(HELD_LOST);
	for (size_t i = 0; i < samples.n; i++)
		assert_int_equal(samples.at[i].seq, samples.at[0].seq + i);
	p->ops->stop(p);
	service_hang_up(false);
}

static void
test_port_loses(void **state)
{
	(void)state;
	port_loses(NULL);
}

static void
test_port_via(void **state)
{
	struct transport *t = local_new(loop);

	(void)state;
	real_time = true;
	port_loses(t);
	t->ops->close(t);
	for (int i = 0; i < 50 && loop_turn(loop, 100); i++)
		;
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_lines),
		cmocka_unit_test_setup_teardown(test_loopback, each_setup, each_teardown),
		cmocka_unit_test_setup_teardown(test_nobody, each_setup, each_teardown),
		cmocka_unit_test_setup_teardown(test_numbers, each_setup, each_teardown),
		cmocka_unit_test_setup_teardown(test_slow_guest, each_setup, each_teardown),
		cmocka_unit_test_setup_teardown(test_numbers_rest, each_setup, each_teardown),
		cmocka_unit_test_setup_teardown(test_pause_keeps_connection, each_setup, each_teardown),
		cmocka_unit_test_setup_teardown(test_via, each_setup, each_teardown),
		cmocka_unit_test_setup_teardown(test_late_lines, each_setup, each_teardown),
		cmocka_unit_test_setup_teardown(test_port_survives, each_setup, each_teardown),
		cmocka_unit_test_setup_teardown(test_port_loses, each_setup, each_teardown),
		cmocka_unit_test_setup_teardown(test_port_via, each_setup, each_teardown),
		cmocka_unit_test_setup_teardown(test_no_address, each_setup, each_teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
