/* Probes of a guest that is made of a socket, on a clock that skips idle time. It replaces
 * functions of the C library, so a test program includes it once. */
#ifndef TESTS_PINGBED_H
#define TESTS_PINGBED_H

#include "tests/support/unit.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>
#include "backends/local.h"
#include "backends/watch/pingnet.h"
#include "base/str.h"
#include "base/vec.h"

/* ---- a clock that skips idle time ---- */

/* The loop's virtual clock does not run ahead of open sockets. Here both ends of each socket are in
 * this process, so once nothing is ready nothing will be until the next timer. These two functions
 * replace those of the C library and skip that wait. */
enum { MS = 1000000, SECOND = 1000 * MS, SETTLE_NS = 5 * MS };

static int64_t skipped_ns;
static bool real_time; /* another process takes part */

int
clock_gettime(clockid_t id, struct timespec *t)
{
	int code = (int)syscall(SYS_clock_gettime, id, t);

	if (!code && id == CLOCK_MONOTONIC) {
		int64_t ns = t->tv_nsec + skipped_ns;

		t->tv_sec += ns / SECOND;
		t->tv_nsec = ns % SECOND;
	}
	return code;
}

int
ppoll(struct pollfd *fds, nfds_t n, const struct timespec *limit, const sigset_t *mask)
{
	struct timespec left = limit ? *limit : (struct timespec){ 0 };
	int64_t skip = real_time ? 0 : (int64_t)left.tv_sec * SECOND + left.tv_nsec - SETTLE_NS;
	int ready;

	if (skip > 0)
		left = (struct timespec){ .tv_nsec = SETTLE_NS };
	ready = (int)syscall(SYS_ppoll, fds, n, limit ? &left : NULL, mask, _NSIG / 8);
	if (!ready && skip > 0)
		skipped_ns += skip;
	return ready;
}

/* ---- a guest ---- */

static struct loop *loop;
static struct vm vm = { .name = "m", .address = "127.0.0.1" };
static VEC(struct ping_sample) samples;
static VEC(struct ping_number) numbers;
static struct err failure;

enum { TALKS = 64 }; /* by their descriptors */

static struct {
	int listener;
	int talk; /* who asked last; probes by TCP never ask */
	uint16_t port;
	uint64_t number;
	const char *nonce;
	bool mute;   /* listens, but says nothing */
	int late_ms; /* after a question */
	uint64_t answer_timer[TALKS];
} guest;

static void
guest_says(void *ctx)
{
	char line[96];

	snprintf(line, sizeof line, "N %s %llu\n", guest.nonce, (unsigned long long)++guest.number);
	assert_int_equal(send((int)(intptr_t)ctx, line, strlen(line), MSG_NOSIGNAL), strlen(line));
}

static void
on_guest_talk(void *ctx, int fd, short revents)
{
	char data[64];
	ssize_t n = recv(fd, data, sizeof data, MSG_DONTWAIT);

	(void)ctx;
	(void)revents;
	if (n <= 0) {
		if (n == 0 || errno != EAGAIN) {
			guest.talk = guest.talk == fd ? -1 : guest.talk;
			loop_timer_del(loop, guest.answer_timer[fd]);
			loop_fd_del(loop, fd);
			close(fd);
		}
		return;
	}
	guest.talk = fd;
	for (ssize_t i = 0; i < n; i++) {
		if (data[i] != '\n' || guest.mute)
			continue;
		if (guest.late_ms)
			guest.answer_timer[fd] = loop_timer_add(loop, guest.late_ms, guest_says,
								(void *)(intptr_t)fd);
		else
			guest_says((void *)(intptr_t)fd);
	}
}

static void
on_guest_call(void *ctx, int fd, short revents)
{
	(void)ctx;
	(void)revents;
	int talk = accept4(fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);

	assert_in_range(talk, 0, TALKS - 1);
	loop_fd_set(loop, talk, POLLIN, on_guest_talk, NULL);
}

static void
guest_boot(const char *nonce)
{
	struct sockaddr_in at = { .sin_family = AF_INET, .sin_port = htons(guest.port),
				  .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	socklen_t len = sizeof at;
	int one = 1;

	guest.nonce = nonce;
	guest.listener = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	setsockopt(guest.listener, SOL_SOCKET, SO_REUSEADDR, &one, sizeof one);
	assert_int_equal(bind(guest.listener, (struct sockaddr *)&at, len), 0);
	assert_int_equal(listen(guest.listener, 8), 0);
	assert_int_equal(getsockname(guest.listener, (struct sockaddr *)&at, &len), 0);
	guest.port = ntohs(at.sin_port);
	loop_fd_set(loop, guest.listener, POLLIN, on_guest_call, NULL);
}

static void
guest_dies(void)
{
	loop_fd_del(loop, guest.listener);
	close(guest.listener);
	if (guest.talk >= 0) {
		loop_fd_del(loop, guest.talk);
		close(guest.talk);
	}
	guest.listener = guest.talk = -1;
}

static void
on_sample(void *ctx, const struct ping_sample *s)
{
	(void)ctx;
	vec_push(&samples, *s);
}

static void
on_number(void *ctx, const struct ping_number *n)
{
	(void)ctx;
	vec_push(&numbers, *n);
}

static void
on_fail(void *ctx, const struct err *err)
{
	(void)ctx;
	failure = *err;
}

static enum held_state held;
static size_t held_changes;

static void
on_held(void *ctx, enum held_state state)
{
	(void)ctx;
	held = state;
	held_changes++;
}

static bool resting;

static bool
numbers_rest(void *ctx)
{
	(void)ctx;
	return resting;
}

static struct ping *
ping_begin(uint16_t port, struct transport *via)
{
	struct ping_spec spec = { .world = WORLD_REAL, .via = via, .vm = &vm, .port = port,
				  .on_sample = on_sample, .on_number = on_number,
				  .on_fail = on_fail, .numbers_rest = numbers_rest,
				  .on_held = on_held };
	struct err err = { 0 };
	struct ping *p = ping_net_start(loop, &spec, &err);

	assert_non_null(p);
	return p;
}

static bool late;
enum { PATIENCE_MS = 60000 };

static void
on_late(void *ctx)
{
	(void)ctx;
	late = true;
}

/* Turns the loop until so many are there; a hang fails. */
static void
wait_for(const size_t *n, size_t wanted)
{
	uint64_t timer = loop_timer_add(loop, PATIENCE_MS, on_late, NULL);

	late = false;
	while (*n < wanted && !late)
		loop_turn(loop, -1);
	loop_timer_del(loop, timer);
	assert_false(late);
}

static int
each_setup(void **state)
{
	(void)state;
	real_time = false;
	vm.watch_port = 0;
	held = HELD_NONE;
	held_changes = 0;
	loop = loop_new();
	memset(&guest, 0, sizeof guest);
	memset(&failure, 0, sizeof failure);
	guest.listener = guest.talk = -1;
	return 0;
}

static int
each_teardown(void **state)
{
	(void)state;
	if (guest.listener >= 0)
		guest_dies();
	vec_free(&samples);
	vec_free(&numbers);
	loop = loop_free(loop);
	return 0;
}

static void
samples_in_order(void)
{
	for (size_t i = 0; i < samples.n; i++) {
		assert_int_equal(samples.at[i].seq, samples.at[0].seq + i);
		assert_true(!i || samples.at[i].sent_ms > samples.at[i - 1].sent_ms);
	}
}

#endif
