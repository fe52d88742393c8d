/* From a name to a session: the name is resolved in a thread, the connection made on the loop, and
 * the login done in a thread again. A thread shares nothing with the loop but its attempt, which
 * belongs to both: forgetting it never waits. */
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>
#include "backends/ssh/sshauth.h"
#include "base/alloc.h"
#include "base/dial.h"
#include "base/nls.h"
#include "base/resolve.h"

struct question {
	enum ask_type type;
	char *id, *title, *text;
	bool again, answered;
	char *answer;
};

struct attempt {
	/* the loop's */
	struct bssh *s;         /* NULL = forgotten */
	struct resolve *resolve; /* … while its name is looked up */
	struct dial *dial;      /* … while it connects */
	uint64_t timer;
	bool domain_tried;      /* the secret domain.admin was asked for as the password */
	bool asking;            /* its question is with the front end */
	bool expired;           /* the server had hung up when the answer came */

	/* whose turn it is */
	struct login *login;
	struct addrinfo *addrs;
	unsigned calls;         /* that were refused as a penalty */
	int fd;                 /* connected, then the session's */
	ssh_session session;
	char *password;
	struct err err;
	void (*work)(struct attempt *a);
	loop_fn then;

	/* shared */
	pthread_mutex_t mutex;
	pthread_cond_t answered;
	unsigned refs;
	struct loop *loop;      /* NULL = cancelled */
	int guard_fd;           /* the same socket, to shut it down by */
	struct question *question;
};

static void
attempt_ref(struct attempt *a)
{
	pthread_mutex_lock(&a->mutex);
	a->refs++;
	pthread_mutex_unlock(&a->mutex);
}

static void
attempt_unref(struct attempt *a)
{
	unsigned left;

	pthread_mutex_lock(&a->mutex);
	left = --a->refs;
	pthread_mutex_unlock(&a->mutex);
	if (left)
		return;
	login_free(a->login);
	if (a->addrs)
		freeaddrinfo(a->addrs);
	if (a->session)
		auth_end(a->session);
	else if (a->fd >= 0)
		close(a->fd);
	if (a->guard_fd >= 0)
		close(a->guard_fd);
	secret_free(a->password);
	pthread_cond_destroy(&a->answered);
	pthread_mutex_destroy(&a->mutex);
	free(a);
}

bool
attempt_is_cancelled(struct attempt *a)
{
	bool abandoned;

	pthread_mutex_lock(&a->mutex);
	abandoned = !a->loop;
	pthread_mutex_unlock(&a->mutex);
	return abandoned;
}

/* ---- the thread ------------------------------------------------------------------------ */

/* Hands over to the loop: fn(a) runs there, unless nobody is interested any more. */
static void
attempt_post(struct attempt *a, loop_fn fn)
{
	pthread_mutex_lock(&a->mutex);
	if (a->loop)
		loop_post(a->loop, fn, a);
	pthread_mutex_unlock(&a->mutex);
}

static void *
thread_main(void *ctx)
{
	struct attempt *a = ctx;

	a->work(a);
	attempt_post(a, a->then);
	attempt_unref(a);
	return NULL;
}

/* work(a) in a thread of its own, then then(a) on the loop. Signals stay the loop's. */
static int
thread_start(struct attempt *a, void (*work)(struct attempt *a), loop_fn then)
{
	pthread_attr_t attr;
	pthread_t thread;
	sigset_t all, before;
	int code;

	a->work = work;
	a->then = then;
	attempt_ref(a);
	loop_hold(a->loop);
	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &before);
	pthread_attr_init(&attr);
	pthread_attr_setdetachstate(&attr, PTHREAD_CREATE_DETACHED);
	pthread_attr_setstacksize(&attr, 512 << 10);
	code = pthread_create(&thread, &attr, thread_main, a);
	pthread_attr_destroy(&attr);
	pthread_sigmask(SIG_SETMASK, &before, NULL);
	if (code) {
		a->work = NULL;
		loop_release(a->loop);
		attempt_unref(a);
	}
	return -code;
}

/* ---- questions ------------------------------------------------------------------------- */

static void
question_answer(struct attempt *a, const char *answer)
{
	pthread_mutex_lock(&a->mutex);
	if (a->question) {
		a->question->answer = answer ? xstrdup(answer) : NULL;
		a->question->answered = true;
		pthread_cond_broadcast(&a->answered);
	}
	pthread_mutex_unlock(&a->mutex);
}

static void watchdog_start(struct attempt *a);

/* sshd ends a login after its LoginGraceTime, two minutes by default. */
static bool
server_has_hung_up(const struct attempt *a)
{
	struct pollfd p = { .fd = a->guard_fd, .events = POLLRDHUP };

	return poll(&p, 1, 0) > 0;
}

bool
connect_is_asking(const struct bssh *s)
{
	return s->attempt && s->attempt->asking;
}

static void
on_answer(void *ctx, const char *answer)
{
	struct attempt *a = ctx;
	struct question *q = a->question;

	if (a->s && q) {
		CLEANUP(freep) char *id = answer_id(a->login, q->id);

		a->asking = false;
		a->expired = answer && server_has_hung_up(a);
		a->s->answered_ms = loop_now_ms(a->loop);
		if (answer && str_starts(q->id, "secret:"))
			answer_keep(id, answer);
		question_answer(a, answer);
		watchdog_start(a);
	}
	attempt_unref(a);
}

/* One question, and one answer, for all machines at addresses of the example files. */
static VEC(struct attempt *) strangers;

static void
on_strangers_answer(void *ctx, const char *answer)
{
	(void)ctx;
	if (answer)
		stranger_agree();
	while (strangers.n) {
		struct attempt *a = strangers.at[strangers.n - 1];

		vec_remove(&strangers, strangers.n - 1);
		on_answer(a, answer);
	}
	vec_free(&strangers);
}

static void
strangers_ask(struct attempt *a, const struct ask *ask)
{
	const struct asker asker = a->s->asker;

	attempt_ref(a);
	vec_push(&strangers, a);
	if (strangers.n == 1)
		ask_put(&asker, ask, on_strangers_answer, NULL);
}

/* After a controller has refused a password, the next one to try is the domain administrator's. */
static void
ask_domain_password(struct attempt *a, struct ask *ask)
{
	if (!a->login->controller || a->domain_tried || !str_starts(ask->id, "secret:login:"))
		return;
	a->domain_tried = true;
	ask->id = "secret:domain.admin";
	ask->text = _("Wrong password. If the domain has been created, the built-in "
		      "Administrator has the password domain.admin.");
}

static void
on_question(void *ctx)
{
	struct attempt *a = ctx;
	struct question *q = a->question;
	struct ask ask = { .type = q->type, .id = q->id, .title = q->title, .text = q->text };
	bool stranger = !strcmp(q->id, stranger_id);
	CLEANUP(freep) char *id = answer_id(a->login, q->id);
	const char *kept = q->type == ASK_SECRET ? answer_find(id)
			   : stranger && !stranger_maybe(a->login) ? "yes" : NULL;

	if (q->again) {
		answer_drop(id);
		ask_domain_password(a, &ask);
	} else if (kept) {
		return question_answer(a, kept);
	}
	loop_timer_del(a->loop, a->timer);
	a->timer = 0;
	a->asking = true;
	if (stranger)
		return strangers_ask(a, &ask);
	attempt_ref(a);
	ask_put(&a->s->asker, &ask, on_answer, a);
}

char *
attempt_ask(struct attempt *a, enum ask_type type, const char *id, const char *title,
	    const char *text, bool again)
{
	struct question q = { .type = type, .again = again };

	q.id = xstrdup(id);
	q.title = xstrdup(title);
	q.text = text ? xstrdup(text) : NULL;
	pthread_mutex_lock(&a->mutex);
	a->question = &q;
	if (a->loop)
		loop_post(a->loop, on_question, a);
	while (a->loop && !q.answered)
		pthread_cond_wait(&a->answered, &a->mutex);
	a->question = NULL;
	pthread_mutex_unlock(&a->mutex);
	free(q.id);
	free(q.title);
	free(q.text);
	return q.answer;
}

/* ---- the loop's side ------------------------------------------------------------------- */

/* Ends what the loop has to do with the attempt; a thread may still hold it. */
static void
attempt_forget(struct attempt *a)
{
	struct bssh *s = a->s;
	struct loop *l = a->loop;

	loop_timer_del(l, a->timer);
	if (a->work)
		loop_release(l);
	a->resolve = resolve_cancel(a->resolve);
	a->dial = dial_free(a->dial);
	pthread_mutex_lock(&a->mutex);
	a->loop = NULL;
	if (a->guard_fd >= 0)
		shutdown(a->guard_fd, SHUT_RDWR);
	pthread_cond_broadcast(&a->answered);
	pthread_mutex_unlock(&a->mutex);
	loop_forget(l, a);
	a->s = NULL;
	s->attempt = NULL;
	attempt_unref(a);
}

void
connect_cancel(struct bssh *s)
{
	if (s->attempt)
		attempt_forget(s->attempt);
}

static void
attempt_fail(struct attempt *a, const struct err *err)
{
	struct bssh *s = a->s;
	struct err copy = *err;

	attempt_forget(a);
	session_lost(s, &copy);
}

/* A thread ended; its result is ours. */
static void
thread_over(struct attempt *a)
{
	loop_release(a->loop);
	a->work = NULL;
}

static void
on_watchdog(void *ctx)
{
	struct attempt *a = ctx;
	struct err err = { 0 };

	a->timer = 0;
	login_stalled(a->login, &err);
	attempt_fail(a, &err);
}

/* Runs while the node is waited for, and not while the user is. Each wait within the thread has
 * its own limit; this one is for a node that trickles. */
static void
watchdog_start(struct attempt *a)
{
	loop_timer_del(a->loop, a->timer);
	a->timer = loop_timer_add(a->loop, 2 * (int64_t)a->login->login_ms, on_watchdog, a);
}

static void
auth_work(struct attempt *a)
{
	int fd = a->fd;

	a->fd = -1;
	a->session = auth_run(a, a->login, fd, &a->password, &a->err);
}

/* What was answered did not open the door: it must not be tried silently again. */
static void
drop_answers(const struct login *login)
{
	CLEANUP(freep) char *question = xasprintf("secret:login:%s", login->name);
	CLEANUP(freep) char *password = answer_id(login, question);
	CLEANUP(freep) char *key = login->key ? xasprintf("secret:key:%s", login->key) : NULL;

	answer_drop(password);
	if (key)
		answer_drop(key);
}

static void dial(struct attempt *a);

static void
call_again(void *ctx)
{
	struct attempt *a = ctx;

	a->timer = 0;
	dial(a);
}

/* The node will let us in later: it is called again now and then. False: it was called often enough. */
static bool
penalty_wait(struct attempt *a)
{
	if (a->err.code != -EBUSY || !a->addrs || ++a->calls > BSSH_PENALTY_MAX)
		return false;
	loop_timer_del(a->loop, a->timer);
	a->timer = loop_timer_add(a->loop, BSSH_PENALTY_MS, call_again, a);
	close(a->guard_fd);
	a->guard_fd = -1;
	a->err = (struct err){ 0 };
	return true;
}

static void connect_go(struct bssh *s);

/* The new login needs no question again: the host key is stored, and secrets are kept. */
static void
login_repeat(struct attempt *a)
{
	struct bssh *s = a->s;

	s->relogins++;
	attempt_forget(a);
	jump_release(s);
	proxy_end(s);
	connect_go(s);
}

static void
auth_over(void *ctx)
{
	struct attempt *a = ctx;
	struct bssh *s = a->s;
	ssh_session session = a->session;

	thread_over(a);
	if (!session && penalty_wait(a))
		return;
	if (!session && a->expired && a->err.code != E_HOSTKEY && s->relogins < BSSH_RELOGINS_MAX)
		return login_repeat(a);
	if (!session) {
		if (jump_is_lost(s, &a->err))
			a->err.code = -EHOSTUNREACH;
		if (a->err.code == -EPROTO && a->login->proxy_command)
			err_hint(&a->err, _("Its ProxyCommand runs without a terminal. "
					    "To see why it fails, run 'ssh %s'."), a->login->asked);
		if (a->err.code == E_AUTH)
			drop_answers(a->login);
		return attempt_fail(a, &a->err);
	}
	a->session = NULL;
	if (a->password) {
		secret_free(s->password);
		s->password = a->password;
		s->password_is_sudo_s = false;
		a->password = NULL;
	}
	/* the guard would shut down what is now the session's */
	close(a->guard_fd);
	a->guard_fd = -1;
	attempt_forget(a);
	session_up(s, session);
}

static void
auth_start(struct attempt *a)
{
	struct err err = { 0 };
	int code;

	a->guard_fd = fcntl(a->fd, F_DUPFD_CLOEXEC, 3);
	code = thread_start(a, auth_work, auth_over);
	if (code < 0) {
		err_sys(&err, -code, _("cannot start a thread"));
		return attempt_fail(a, &err);
	}
	watchdog_start(a);
	session_notice(a->s, NOTICE_ACCEPTED, "");
}

/* Small packets at once; a peer that vanished is noticed by the kernel as well. libssh wants a
 * blocking descriptor. */
static void
set_options(const struct login *login, int fd)
{
	const int on = 1, idle_s = 5, interval_s = 5;
	const unsigned limit_ms = (unsigned)login->lost_ms;

	setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
	setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
	setsockopt(fd, IPPROTO_TCP, TCP_KEEPIDLE, &idle_s, sizeof idle_s);
	setsockopt(fd, IPPROTO_TCP, TCP_KEEPINTVL, &interval_s, sizeof interval_s);
	setsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &limit_ms, sizeof limit_ms);
	fcntl(fd, F_SETFL, fcntl(fd, F_GETFL) & ~O_NONBLOCK);
}

static void
dial_failed(struct attempt *a, int errnum)
{
	struct login *l = a->login;

	if (errnum == ENOMSG) {
		err_set(&a->err, E_TIMEOUT,
			_("'%s' (%s port %d) accepts the connection but does not respond"),
			l->name, l->host, l->port);
		err_hint(&a->err, _("Check whether the machine is still booting or overloaded."));
		return attempt_fail(a, &a->err);
	}
	err_sys(&a->err, errnum, _("cannot connect to '%s' (%s port %d)"), l->name, l->host,
		l->port);
	if (errnum == ECONNREFUSED)
		err_hint(&a->err,
			 _("The machine is reachable, but sshd is not listening on that port."));
	else
		err_hint(&a->err, _("Check that the machine is on, then check the address, "
				    "route and firewall."));
	attempt_fail(a, &a->err);
}

static void
on_dialled(void *ctx, int take_fd, int errnum)
{
	struct attempt *a = ctx;

	a->dial = NULL;
	if (errnum)
		return dial_failed(a, errnum);
	a->fd = take_fd;
	set_options(a->login, take_fd);
	auth_start(a);
}

static void
dial(struct attempt *a)
{
	const struct dial_how how = { .limit_ms = a->login->connect_ms, .they_begin = true,
				      .slow_ms = a->login->login_ms };

	a->dial = dial_new(a->loop, a->addrs, &how, on_dialled, a);
}

static void
on_resolved(void *ctx, struct addrinfo *take_list, int answer)
{
	struct attempt *a = ctx;

	a->resolve = NULL;
	a->addrs = take_list;
	loop_timer_del(a->loop, a->timer);
	a->timer = 0;
	if (!answer)
		return dial(a);
	err_set(&a->err, -EHOSTUNREACH, _("cannot resolve the address of '%s' (%s): %s"),
		a->login->name, a->login->host, resolve_text(answer));
	err_hint(&a->err, _("Check the spelling and DNS, or use the IP address."));
	attempt_fail(a, &a->err);
}

static void
look_up(struct attempt *a)
{
	if (a->login->proxy_command) {
		a->fd = proxy_start(a->s, &a->err);
		return a->fd < 0 ? attempt_fail(a, &a->err) : auth_start(a);
	}
	a->resolve = resolve_start(a->loop, a->login->host, a->login->port, a->login->family, on_resolved, a);
	watchdog_start(a);
}

static void
stranger_work(struct attempt *a)
{
	stranger_ask(a, a->login, &a->err);
}

static void
stranger_over(void *ctx)
{
	struct attempt *a = ctx;

	thread_over(a);
	if (a->err.code)
		return attempt_fail(a, &a->err);
	look_up(a);
}

static struct attempt *
attempt_new(struct bssh *s)
{
	struct attempt *a = xcalloc(1, sizeof *a);

	a->s = s;
	a->loop = s->loop;
	a->login = login_dup(&s->login);
	a->fd = a->guard_fd = -1;
	a->refs = 1;
	pthread_mutex_init(&a->mutex, NULL);
	pthread_cond_init(&a->answered, NULL);
	s->attempt = a;
	return a;
}

void
connect_with_fd(struct bssh *s, int take_fd)
{
	struct attempt *a = attempt_new(s);

	a->fd = take_fd;
	auth_start(a);
}

static void
connect_go(struct bssh *s)
{
	struct attempt *a;
	struct err err = { 0 };
	int code;

	if (s->login.jump)
		return jump_start(s);
	a = attempt_new(s);
	if (!stranger_maybe(&s->login))
		return look_up(a);
	code = thread_start(a, stranger_work, stranger_over);
	if (code < 0) {
		err_sys(&err, -code, _("cannot start a thread"));
		return attempt_fail(a, &err);
	}
	watchdog_start(a);
}

/* ---- ~/.ssh/config, once for each session -------------------------------------------------- */

static void
configure_work(struct attempt *a)
{
	login_configure(a->login, &a->err);
}

static void
configured(void *ctx)
{
	struct attempt *a = ctx;
	struct bssh *s = a->s;
	struct login before = s->login;

	thread_over(a);
	if (a->err.code)
		return attempt_fail(a, &a->err);
	s->login = *a->login;
	*a->login = before;
	s->t.route = s->login.route;
	attempt_forget(a);
	connect_go(s);
}

void
connect_start(struct bssh *s)
{
	struct attempt *a;
	struct err err = { 0 };
	int code;

	s->relogins = 0;
	session_link(s, LINK_CONNECTING, NULL);
	if (s->closed)
		return;
	if (!s->login.config)
		return connect_go(s);
	a = attempt_new(s);
	code = thread_start(a, configure_work, configured);
	if (code < 0) {
		err_sys(&err, -code, _("cannot start a thread"));
		attempt_fail(a, &err);
	}
}
