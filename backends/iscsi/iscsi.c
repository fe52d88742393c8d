/* libiscsi on the loop. Always asynchronous, never reconnecting by itself: its synchronous calls
 * hang for minutes where a firewall drops packets. */
#include "backends/iscsi/iscsi.h"

#include <iscsi/iscsi.h>
#include <stdlib.h>
#include <string.h>
#include "backends/iscsi/iscsierror.h"
#include "backends/iscsi/redirect.h"
#include "base/alloc.h"
#include "base/nls.h"
#include "base/str.h"
#include "base/text.h"

enum {
	TICK_MS = 1000,   /* libiscsi looks at its own timeouts only when it is served */
	LOGOUT_MS = 500,
	TRIES = 4,        /* of one command */
	BUSY_MS = 50,
	REDIRECTS_MAX = 3,
	MOVED_FOR_GOOD = 0x0102, /* a login status */
};

struct command {
	struct command *next, **link; /* in session->commands */
	struct biscsi *session;
	unsigned lun;
	struct scsi_task *original; /* never sent: each try uses up a copy */
	void *into;
	int tries;
	uint64_t timer; /* waits to be sent again */
	biscsi_answer_fn fn;
	void *ctx;
};

struct biscsi {
	struct loop *loop;
	struct iscsi_context *iscsi;
	struct biscsi_spec spec;
	struct redirect *redirect;
	int redirects;
	char moved_to[300]; /* where the last one led, cleaned */
	bool moving;        /* between a redirect and the next connection */
	int fd; /* watched, or -1 */
	uint64_t tick, logout_timer;
	bool ready;   /* logged in, and said so */
	bool lost;    /* no further word will come */
	bool closing; /* nobody wants to hear of it */
	bool serving; /* inside iscsi_service() */
	bool dropping; /* inside iscsi_destroy_context() */
	struct command *commands;
	struct err why; /* it was lost */
	biscsi_fn fn;   /* of what is going on: login or discovery; NULL = nothing */
	void *ctx;
	biscsi_target_fn each;
	void *each_ctx;
};

static void session_watch(struct biscsi *s);
static void session_connect(struct biscsi *s, const char *portal);
static void command_send(void *ctx);

static void
library_error(struct biscsi *s, struct err *err)
{
	biscsi_session_error(s->iscsi ? iscsi_get_error(s->iscsi) : "", s->ready, err);
}

static void
session_tell(struct biscsi *s, const struct err *err)
{
	biscsi_fn fn = s->fn;

	s->fn = NULL;
	s->each = NULL;
	if (fn && !s->closing)
		fn(s->ctx, err);
}

/* --- the end of a session --- */

/* Takes the command out and calls back, unless nobody listens any more. */
static void
command_answer(struct command *c, const struct biscsi_answer *a)
{
	biscsi_answer_fn fn = c->session->closing ? NULL : c->fn;
	void *ctx = c->ctx;

	*c->link = c->next;
	if (c->next)
		c->next->link = c->link;
	scsi_free_scsi_task(c->original);
	free(c);
	if (fn)
		fn(ctx, a);
}

static void
command_lost(void *ctx)
{
	struct command *c = ctx;
	struct biscsi_answer a = { .err = c->session->why };

	loop_timer_del(c->session->loop, c->timer);
	loop_forget(c->session->loop, c);
	command_answer(c, &a);
}

/* Lets go of the library's side; it still calls back for what was in flight. */
static void
context_drop(struct biscsi *s)
{
	if (s->fd >= 0)
		loop_fd_del(s->loop, s->fd);
	s->fd = -1;
	loop_timer_del(s->loop, s->tick);
	s->tick = 0;
	s->dropping = true;
	if (s->iscsi)
		iscsi_destroy_context(s->iscsi);
	s->dropping = false;
	s->iscsi = NULL;
}

static void
session_free(void *ctx)
{
	struct biscsi *s = ctx;

	s->closing = true;
	redirect_cancel(s->redirect);
	context_drop(s);
	while (s->commands)
		command_lost(s->commands);
	loop_timer_del(s->loop, s->logout_timer);
	loop_forget(s->loop, s);
	free(s);
}

static void
session_drop(void *ctx)
{
	struct biscsi *s = ctx;

	if (s->closing) {
		session_free(s);
		return;
	}
	context_drop(s);
	while (s->commands)
		command_lost(s->commands);
}

/* Comes from inside the library as well, so that it only takes note. */
static void
session_lose(struct biscsi *s, const struct err *why)
{
	if (s->lost)
		return;
	s->lost = true;
	s->why = *why;
	if (s->redirects && !s->ready)
		err_prefix(&s->why, _("redirected to %s"), s->moved_to);
	loop_defer(s->loop, session_drop, s);
	session_tell(s, &s->why);
}

static void
on_logout_late(void *ctx)
{
	struct biscsi *s = ctx;

	s->logout_timer = 0;
	session_free(s);
}

static void
on_logged_out(struct iscsi_context *iscsi, int status, void *data, void *ctx)
{
	struct biscsi *s = ctx;

	(void)iscsi;
	(void)status;
	(void)data;
	if (!s->dropping)
		loop_defer(s->loop, session_free, s);
}

struct biscsi *
biscsi_close(struct biscsi *s)
{
	if (!s || s->closing)
		return NULL;
	s->closing = true;
	if (s->ready && !s->lost && iscsi_logout_async(s->iscsi, on_logged_out, s) == 0) {
		s->logout_timer = loop_timer_add(s->loop, LOGOUT_MS, on_logout_late, s);
		session_watch(s);
	} else {
		loop_defer(s->loop, session_free, s);
	}
	return NULL;
}

struct biscsi *
biscsi_abort(struct biscsi *s)
{
	if (s && !s->serving)
		session_free(s);
	else
		biscsi_close(s);
	return NULL;
}

/* --- serving the library --- */

static void
session_serve(struct biscsi *s, int revents)
{
	struct err err;
	int result;

	/* The library may close its descriptor in here, and somebody else may get the number. */
	if (s->fd >= 0)
		loop_fd_del(s->loop, s->fd);
	s->fd = -1;
	s->serving = true;
	result = iscsi_service(s->iscsi, revents);
	s->serving = false;
	if (result < 0 && !s->lost && !s->moving) {
		library_error(s, &err);
		session_lose(s, &err);
	}
	session_watch(s);
}

static void
on_ready_fd(void *ctx, int fd, short revents)
{
	(void)fd;
	session_serve(ctx, revents);
}

static void
session_watch(struct biscsi *s)
{
	int fd = s->lost || s->moving ? -1 : iscsi_get_fd(s->iscsi);

	if (s->serving)
		return; /* done once the library is left again */
	if (s->fd >= 0 && s->fd != fd)
		loop_fd_del(s->loop, s->fd);
	s->fd = fd;
	if (fd >= 0)
		loop_fd_set(s->loop, fd, (short)iscsi_which_events(s->iscsi), on_ready_fd, s);
}

static void
on_tick(void *ctx)
{
	struct biscsi *s = ctx;

	s->tick = loop_timer_add(s->loop, TICK_MS, on_tick, s);
	session_serve(s, 0);
}

/* --- login --- */

static void
login_error(struct biscsi *s, int status, struct err *err)
{
	if (status != SCSI_STATUS_TIMEOUT) {
		library_error(s, err);
		return;
	}
	err_set(err, E_TIMEOUT, _("the target does not respond to the login"));
	err_hint(err, _("Check the log on the storage server."));
}

static void
on_redirected(void *ctx, const char *address, const struct err *err)
{
	struct biscsi *s = ctx;

	s->redirect = NULL;
	if (s->closing)
		return;
	s->moving = false;
	if (address)
		session_connect(s, address);
	else
		session_lose(s, err);
}

static void
session_move(void *ctx)
{
	struct biscsi *s = ctx;

	if (s->closing)
		return;
	context_drop(s);
	s->redirect = redirect_start(s->loop, s->moved_to, &s->spec.route, on_redirected, s);
}

/* True when the login goes on at another portal. The library has a status only for a temporary
 * move; a permanent one is an error text. */
static bool
login_is_redirected(struct biscsi *s, int status)
{
	const char *address = iscsi_get_target_address(s->iscsi);
	CLEAN_STR clean = STR_INIT(sizeof s->moved_to - 1);
	struct err err = { 0 };

	if (status != SCSI_STATUS_REDIRECT &&
	    biscsi_login_status(iscsi_get_error(s->iscsi)) != MOVED_FOR_GOOD)
		return false;
	if (!address || !*address)
		return false;
	text_clean(&clean, address, strcspn(address, ","), false); /* without the portal group */
	str_put(s->moved_to, sizeof s->moved_to, str_text(&clean));
	if (s->redirects++ < REDIRECTS_MAX) {
		s->moving = true;
		loop_defer(s->loop, session_move, s);
		return true;
	}
	err_set(&err, E_REMOTE, _("the login was redirected more than %d times"), REDIRECTS_MAX);
	err_hint(&err, _("Check the target's redirect settings: they may form a loop."));
	session_lose(s, &err);
	return true;
}

static void
on_logged_in(struct iscsi_context *iscsi, int status, void *data, void *ctx)
{
	struct biscsi *s = ctx;
	struct err err = { .code = 0 };

	(void)iscsi;
	(void)data;
	if (s->closing || s->dropping || s->moving)
		return;
	if (status == SCSI_STATUS_GOOD) {
		s->ready = true;
		session_tell(s, &err);
		return;
	}
	if (login_is_redirected(s, status))
		return;
	login_error(s, status, &err);
	session_lose(s, &err);
}

static void
on_connected(struct iscsi_context *iscsi, int status, void *data, void *ctx)
{
	struct biscsi *s = ctx;
	struct err err;

	(void)data;
	if (s->closing || s->ready || s->dropping || s->moving)
		return;
	if (status == SCSI_STATUS_GOOD && iscsi_login_async(iscsi, on_logged_in, s) == 0)
		return;
	login_error(s, status, &err);
	session_lose(s, &err);
}

static bool
session_configure(struct biscsi *s, const struct biscsi_spec *spec)
{
	struct iscsi_context *i = s->iscsi;

	iscsi_set_noautoreconnect(i, 1);
	iscsi_set_timeout(i, spec->command_s);
	iscsi_set_tcp_user_timeout(i, spec->command_s * 1000);
	if (spec->user && iscsi_set_initiator_username_pwd(i, spec->user, spec->secret) < 0)
		return false;
	if (spec->target && iscsi_set_targetname(i, spec->target) < 0)
		return false;
	return iscsi_set_session_type(i, spec->target ? ISCSI_SESSION_NORMAL
						      : ISCSI_SESSION_DISCOVERY) == 0;
}

static void
on_open_failed(void *ctx)
{
	struct biscsi *s = ctx;
	struct err err;

	if (s->lost) {
		session_tell(s, &s->why);
		return;
	}
	library_error(s, &err);
	session_lose(s, &err);
}

static void
session_connect(struct biscsi *s, const char *portal)
{
	s->iscsi = iscsi_create_context(s->spec.initiator);
	if (!s->iscsi || !session_configure(s, &s->spec) ||
	    iscsi_connect_async(s->iscsi, portal, on_connected, s) < 0) {
		loop_defer(s->loop, on_open_failed, s);
		return;
	}
	s->tick = loop_timer_add(s->loop, TICK_MS, on_tick, s);
	session_watch(s);
}

struct biscsi *
biscsi_open(struct loop *l, const struct biscsi_spec *spec, biscsi_fn ready, void *ctx)
{
	struct biscsi *s = xcalloc(1, sizeof *s);

	s->loop = l;
	s->spec = *spec;
	s->fd = -1;
	s->fn = ready;
	s->ctx = ctx;
	session_connect(s, spec->portal);
	return s;
}

/* --- discovery --- */

static void
on_discovered(struct iscsi_context *iscsi, int status, void *data, void *ctx)
{
	struct biscsi *s = ctx;
	struct err err = { .code = 0 };

	(void)iscsi;
	if (s->closing || s->dropping)
		return;
	if (status != SCSI_STATUS_GOOD) {
		login_error(s, status, &err);
		session_tell(s, &err);
		return;
	}
	for (struct iscsi_discovery_address *a = data; a; a = a->next) {
		if (!a->portals)
			s->each(s->each_ctx, a->target_name, NULL);
		for (struct iscsi_target_portal *p = a->portals; p; p = p->next)
			s->each(s->each_ctx, a->target_name, p->portal);
	}
	session_tell(s, &err);
}

void
biscsi_discover(struct biscsi *s, biscsi_target_fn each, biscsi_fn done, void *ctx)
{
	s->fn = done;
	s->ctx = ctx;
	s->each = each;
	s->each_ctx = ctx;
	if (s->lost || iscsi_discovery_async(s->iscsi, on_discovered, s) < 0)
		loop_defer(s->loop, on_open_failed, s);
	else
		session_watch(s);
}

/* --- commands --- */

static void
answer_read(struct biscsi_answer *a, const struct command *c, struct scsi_task *task)
{
	size_t room = (size_t)task->expxferlen;
	size_t missing = task->residual_status == SCSI_RESIDUAL_UNDERFLOW ? task->residual : 0;

	a->ok = true;
	a->task = task;
	a->data = c->into ? NULL : task->datain.data;
	a->n = c->into ? (missing < room ? room - missing : 0)
		       : (task->datain.size > 0 ? (size_t)task->datain.size : 0);
}

static bool
command_again(struct command *c, int status, const struct biscsi_answer *a)
{
	bool busy = status == SCSI_STATUS_BUSY || status == SCSI_STATUS_TASK_SET_FULL;

	if ((!busy && a->sense != SCSI_SENSE_UNIT_ATTENTION) || ++c->tries >= TRIES ||
	    c->session->closing)
		return false;
	c->timer = loop_timer_add(c->session->loop, busy ? BUSY_MS * c->tries : 0, command_send, c);
	return true;
}

static void
on_command(struct iscsi_context *iscsi, int status, void *data, void *ctx)
{
	struct command *c = ctx;
	struct biscsi *s = c->session;
	struct scsi_task *task = data;
	struct biscsi_answer a = { .ok = false };
	struct err why;

	if (s->dropping) {
		/* its owner is told by who drops the session */
	} else if (status == SCSI_STATUS_CANCELLED) {
		library_error(s, &why);
		session_lose(s, &why);
	} else if (status == SCSI_STATUS_GOOD && task) {
		answer_read(&a, c, task);
		command_answer(c, &a);
	} else {
		if (status == SCSI_STATUS_CHECK_CONDITION && task) {
			a.sense = task->sense.key;
			a.asc = task->sense.ascq;
			biscsi_sense_error(&a);
		} else {
			a.conflict = status == SCSI_STATUS_RESERVATION_CONFLICT;
			biscsi_status_error(&a, status);
		}
		if (!command_again(c, status, &a))
			command_answer(c, &a);
	}
	(void)iscsi;
	if (task)
		scsi_free_scsi_task(task);
}

static void
command_send(void *ctx)
{
	struct command *c = ctx;
	struct biscsi *s = c->session;
	struct scsi_task *task = NULL, *o = c->original;

	c->timer = 0;
	if (o && !s->lost)
		task = scsi_create_task(o->cdb_size, o->cdb, o->xfer_dir, o->expxferlen);
	if (task && c->into)
		scsi_task_add_data_in_buffer(task, o->expxferlen, c->into);
	if (task && o->xfer_dir == SCSI_XFER_WRITE)
		scsi_task_set_iov_out(task, o->iovector_out.iov, o->iovector_out.niov);
	if (!task || iscsi_scsi_command_async(s->iscsi, (int)c->lun, task, on_command, NULL, c) < 0) {
		if (task)
			scsi_free_scsi_task(task);
		if (!s->lost)
			library_error(s, &s->why);
		loop_defer(s->loop, command_lost, c);
		return;
	}
	session_watch(s);
}

void
biscsi_command(struct biscsi *s, unsigned lun, struct scsi_task *take_task, void *into,
	       biscsi_answer_fn fn, void *ctx)
{
	struct command *c = xcalloc(1, sizeof *c);

	*c = (struct command){ .next = s->commands, .link = &s->commands, .session = s, .lun = lun,
			       .original = take_task, .into = into, .fn = fn, .ctx = ctx };
	if (c->next)
		c->next->link = &c->next;
	s->commands = c;
	command_send(c);
}
