/* A TCP connection to a machine that may still be starting: TCP repeats itself ever more slowly, and who
 * forwards a port may have taken the connection for a machine that was not there yet. So another one is begun
 * beside it now and then, and the first on which the other side says something is the one. */
#include "base/dial.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/alloc.h"

enum {
	LINES_MAX = 3,        /* at once: the oldest, for a slow machine, and the youngest */
	/* With the first one, and with each after it. Who took them for a machine that was not there may hand them all
	 * over once it is (QEMU's user network does), and each costs that machine a process. */
	PATIENCE_MS = 1500,
	/* So it doubles while they are taken: a busy machine could not keep up. */
	PATIENCE_MAX_MS = 12000,
};

struct dial {
	struct loop *loop;
	const struct addrinfo *at; /* the address tried now */
	int fds[LINES_MAX];
	size_t n;
	struct dial_how how;
	uint64_t limit, again;     /* timers */
	int patience_ms;
	bool taken;                /* somebody took a connection, and has said nothing so far */
	dial_fn done;
	void *ctx;
};

static void
hang_up(struct dial *d, size_t i)
{
	loop_fd_del(d->loop, d->fds[i]);
	close(d->fds[i]);
	memmove(d->fds + i, d->fds + i + 1, (--d->n - i) * sizeof *d->fds);
}

struct dial *
dial_free(struct dial *d)
{
	if (!d)
		return NULL;
	while (d->n)
		hang_up(d, 0);
	loop_timer_del(d->loop, d->limit);
	loop_timer_del(d->loop, d->again);
	loop_forget(d->loop, d);
	free(d);
	return NULL;
}

static void
dial_end(struct dial *d, int fd, int errnum)
{
	dial_fn done = d->done;
	void *ctx = d->ctx;

	dial_free(d);
	done(ctx, fd, errnum);
}

static void next_address(struct dial *d, int errnum);

static void
on_line(void *ctx, int fd, short revents)
{
	struct dial *d = ctx;
	socklen_t n = sizeof(int);
	int errnum = 0;
	size_t i = 0;

	while (d->fds[i] != fd)
		i++;
	getsockopt(fd, SOL_SOCKET, SO_ERROR, &errnum, &n);
	if (errnum && i == 0)
		return next_address(d, errnum);
	if (errnum)
		return hang_up(d, i);
	if (d->how.they_begin && !(revents & (POLLIN | POLLHUP))) {
		d->taken = true;
		loop_fd_set(d->loop, fd, POLLIN, on_line, d);
		return;
	}
	loop_fd_del(d->loop, fd);
	memmove(d->fds + i, d->fds + i + 1, (--d->n - i) * sizeof *d->fds);
	dial_end(d, fd, 0);
}

/* 0 or an errno. */
static int
dial_line(struct dial *d)
{
	int fd = socket(d->at->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	int errnum;

	if (fd < 0)
		return errno;
	if (connect(fd, d->at->ai_addr, d->at->ai_addrlen) < 0 && errno != EINPROGRESS) {
		errnum = errno;
		close(fd);
		return errnum;
	}
	d->fds[d->n++] = fd;
	loop_fd_set(d->loop, fd, POLLOUT, on_line, d);
	return 0;
}

static void
on_again(void *ctx)
{
	struct dial *d = ctx;

	if (d->n == LINES_MAX)
		hang_up(d, 1);
	dial_line(d);
	if (d->taken && d->patience_ms < PATIENCE_MAX_MS)
		d->patience_ms *= 2;
	d->again = loop_timer_add(d->loop, d->patience_ms, on_again, d);
}

static void
on_silence(void *ctx)
{
	struct dial *d = ctx;

	d->limit = 0;
	next_address(d, ENOMSG);
}

static void
on_limit(void *ctx)
{
	struct dial *d = ctx;

	d->limit = d->taken ? loop_timer_add(d->loop, d->how.slow_ms, on_silence, d) : 0;
	if (!d->taken)
		next_address(d, ETIMEDOUT);
}

static void
dial_address(struct dial *d)
{
	int errnum = dial_line(d);

	if (errnum)
		return next_address(d, errnum);
	d->taken = false;
	if (d->how.limit_ms && (d->at->ai_next || !d->how.last_waits))
		d->limit = loop_timer_add(d->loop, d->how.limit_ms, on_limit, d);
	d->patience_ms = PATIENCE_MS;
	d->again = loop_timer_add(d->loop, d->patience_ms, on_again, d);
}

static void
next_address(struct dial *d, int errnum)
{
	while (d->n)
		hang_up(d, 0);
	loop_timer_del(d->loop, d->limit);
	loop_timer_del(d->loop, d->again);
	d->limit = d->again = 0;
	d->at = d->at->ai_next;
	if (d->at)
		dial_address(d);
	else
		dial_end(d, -1, errnum);
}

static void
dial_begin(void *ctx)
{
	dial_address(ctx);
}

struct dial *
dial_new(struct loop *l, const struct addrinfo *addrs, const struct dial_how *how, dial_fn done, void *ctx)
{
	struct dial *d = xcalloc(1, sizeof *d);

	d->loop = l;
	d->at = addrs;
	d->how = *how;
	d->done = done;
	d->ctx = ctx;
	loop_defer(l, dial_begin, d);
	return d;
}
