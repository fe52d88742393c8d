/* What the ssh*.c files share. One session is one state machine on the loop; all its channels
 * (execs, forwarded connections, shells) are stepped after every call into libssh, and never
 * from inside one. */
#ifndef BACKENDS_SSHINNER_H
#define BACKENDS_SSHINNER_H

#include <libssh/callbacks.h>
#include <libssh/libssh.h>
#include <libssh/server.h> /* ssh_send_keepalive() */
#include <netdb.h>
#include "backends/ssh/ssh.h"
#include "base/vec.h"

enum {
	BSSH_ACTIVE_MAX = 8,          /* channels with a command; sshd's own limit is 10 */
	BSSH_PIECE_MAX = 32 << 10,    /* bytes a write: more could block the thread */
	BSSH_HELD_MAX = 256 << 10,    /* bytes received and not yet passed on, per channel */
	BSSH_GRACE_MS = 200,          /* between exit status and close, at least */
	BSSH_ANSWER_MS = 20,          /* between looks for a sign of life after that */
	BSSH_TICK_MS = 1000,
	BSSH_PENALTY_MS = 5000,       /* between calls of a node that refuses everybody from here for a while */
	BSSH_PENALTY_MAX = 12,        /* such calls */
	BSSH_TRIES_MAX = 3,           /* wrong passwords */
	BSSH_RELOGINS_MAX = 5,        /* after sshd has hung up during a question */
	BSSH_REFUSALS_MAX = 10,       /* of a channel, by a node that gave us one before */
	BSSH_PAUSE_MS = 50,           /* before asking again, once more for each refusal */
};

/* A copy of struct bssh_params with the defaults filled in, and what ~/.ssh/config adds. */
struct login {
	char *name, *host, *user, *key, *known_hosts;
	int port, family, connect_ms, login_ms, silent_ms, lost_ms, shell_ms;
	enum wire_shell shell;
	bool sudo, controller;
	struct login *jump;
	uint64_t rekey_bytes; /* 0 = as the cipher needs */

	bool config;              /* it has yet to be asked: login_configure() */
	bool user_said, port_said; /* by the cluster file: it counts first */
	char *asked;              /* the host as it was first called */
	char *keys;               /* lines: key files that it names; NULL = none */
	bool only_keys;           /* … and nothing else that the agent has */
	char *certificates;       /* lines: its CertificateFile entries; NULL = none */
	char *agent;              /* its socket; "none"; NULL = as SSH_AUTH_SOCK says */
	char *user_hosts, *global_hosts; /* lines: files with known keys; NULL = the usual ones */
	char *alias;              /* the name under which its host key is known; NULL = its own */
	char *revoked;            /* a file of revoked host keys, or NULL */
	char *hosts_command;      /* prints more known keys, or NULL */
	char *algorithms;         /* of host keys that are allowed, with commas; NULL = all */
	int rsa_bits;             /* the least that an RSA key has; 0 = as libssh sees it */
	bool check_address;       /* the key known for the address counts as well */
	bool strict;              /* who is not known is refused without a question */
	char *proxy_command;      /* its ProxyCommand with the tokens replaced, or NULL */
	char *route;                /* for a person: what it has added; NULL = nothing */
	unsigned depth;           /* how many jump hosts led to it by way of the configuration */
};

void login_copy(struct login *to, const struct bssh_params *from);
struct login *login_dup(const struct login *from);
void login_done(struct login *l);
struct login *login_free(struct login *l);
int login_stalled(const struct login *l, struct err *err);

/* sshconfig.c */
/* Asks ssh what its configuration says of the host, and fills in what is not said yet. It blocks. */
int login_configure(struct login *l, struct err *err);
/* What %LETTER stands for; a list of them ends with the letter 0. */
struct config_token {
	char letter;
	const char *text;
};
/* Runs a command of ssh's configuration, without a shell. false: it failed, or has a token that is unknown. */
bool config_command_run(const struct login *l, const char *command, const struct config_token *more,
			struct str *out);
char *home_folder(void);
/* "~/x" with the home folder; to be freed. */
char *home_expand(const char *path);

struct chan;
struct chan_ops {
	/* Goes as far as it can without blocking. Only place from which users are called. */
	void (*step)(struct chan *c);
	/* The session is gone, or never came. */
	void (*lost)(struct chan *c, const struct err *err);
	/* The transport is closed: ends at once. */
	void (*end)(struct chan *c);
	void (*free)(struct chan *c);
};

/* The head of everything that has a channel of its own. */
struct chan {
	const struct chan_ops *ops;
	struct bssh *s;
	ssh_channel ch;
	struct ssh_channel_callbacks_struct cb;
	struct str in[2]; /* stdout, stderr: received, not yet passed on */
	bool held[2];     /* … and libssh has more, which must come first */
	bool active;      /* counts against BSSH_ACTIVE_MAX */
	bool eof, closed, exited;
	int status;
	char signal[24];
	bool dead;        /* to be freed by the sweep */
};

struct waiter {
	void (*fn)(void *ctx, const struct err *err);
	void *ctx;
};

struct bssh {
	struct transport t; /* first */
	struct loop *loop;
	struct login login;
	struct login *named;     /* of a jump host: as those behind it call it */
	struct asker asker;
	enum link_state link;
	struct attempt *attempt; /* the connection under way */
	struct bssh *via;        /* the jump host's session, shared */
	struct pipe *jump_pipe;        /* … and our channel there while it opens */
	int jump_fd;              /* our end of it, until the session has it */
	pid_t proxy;             /* the process of its ProxyCommand; 0 = none */
	unsigned refs;           /* of a jump host */
	char *lost_with;         /* the jump host whose end was ours; NULL = none */

	ssh_session session;
	ssh_event event;
	int fd;
	struct ssh_counter_struct counter;
	uint64_t seen_bytes;
	int64_t heard_ms;
	uint64_t tick;           /* timer, due at tick_ms */
	int64_t tick_ms;
	size_t active, active_max;
	size_t room;             /* most sessions the node ever had open for us at once */
	bool login_works;        /* a shell has started on this connection */
	bool login_is_sh;        /* as the first command found */
	bool login_is_quiet;     /* … and nothing was said before it was ready */
	bool needs_fallback;     /* PowerShell has started only with POWERSHELL_PIPELINE */
	unsigned unread_inputs;  /* execs whose EOF may block Windows' sshd */

	VEC(struct chan *) chans;
	VEC(ssh_channel) orphans; /* given up before the node had answered */
	VEC(struct waiter) waiters; /* for the session to be up */
	VEC(struct listener *) listeners;
	struct sudo_ask *sudo_ask;
	char *password; /* what the user logged in with, or gave to sudo */
	bool password_is_sudo_s; /* it was typed for sudo */
	int64_t answered_ms; /* when its last question was answered; 0 = it has asked none */
	unsigned relogins;   /* since the connection was first tried */

	bool due, closed;
	unsigned busy; /* depth of calls that still need this struct */
};

/* ssh.c */
struct bssh *session_new(struct loop *l, const struct login *login, const struct asker *asker);
/* Pumps soon; connects when there is something to do. */
void session_wake(struct bssh *s);
/* Pumps now, unless a pump is under way. */
void session_pump(struct bssh *s);
/* fn(ctx, NULL) once it is up, or with the reason why not. Never from inside. */
void session_when_up(struct bssh *s, void (*fn)(void *ctx, const struct err *err), void *ctx);
/* Asks the node for a sign of life. */
void session_ask(struct bssh *s);
/* The last time at which this session or one of its jump hosts has waited for a person: now, if a
 * question is open or queued; 0 = never. */
int64_t session_prompted_ms(const struct bssh *s);
void session_link(struct bssh *s, enum link_state link, const struct err *err);
void session_notice(struct bssh *s, enum link_notice notice, const char *text);
void session_up(struct bssh *s, ssh_session session);
/* Ends everything that waits or runs; the next use connects again. */
void session_lost(struct bssh *s, const struct err *err);
void session_close(struct bssh *s);
/* Steps this one alone, outside the pump. */
void chan_step(struct chan *c);

/* sshchan.c */
void chan_init(struct chan *c, struct bssh *s, const struct chan_ops *ops);
/* A fresh libssh channel with callbacks that fill c->in. False: session trouble. */
bool chan_create(struct chan *c);
/* A session channel was opened: learns from it how many the node allows at least. */
void chan_count(struct bssh *s);
/* n bytes of in[stream] are passed on. There may be more there when this returns. */
void chan_take(struct chan *c, int stream, size_t n);
/* At most one piece; bytes taken, 0 = not now, -1 = broken. */
int chan_write(struct chan *c, const char *data, size_t n);
/* libssh's side alone: closed towards the node, and it calls us no more. */
void chan_release(struct chan *c);
/* Closes what was given up too early for that, once the node has answered. */
void chan_close_orphans(struct bssh *s);
/* Closes it towards the node and leaves it to the sweep. */
void chan_drop(struct chan *c);

/* sshconnect.c */
void connect_start(struct bssh *s);
/* Shuts down and forgets; nobody waits for the thread. */
void connect_cancel(struct bssh *s);
void connect_with_fd(struct bssh *s, int take_fd);
bool connect_is_asking(const struct bssh *s);

/* sshproxy.c: starts the login's ProxyCommand. Returns our end of its socket, or a code and err. */
int proxy_start(struct bssh *s, struct err *err);
void proxy_end(struct bssh *s);

/* sshjump.c: the way to the address through another node, ending in connect_with_fd(). */
void jump_start(struct bssh *s);
/* Is the connection gone because the host in between is? Then err says so. */
bool jump_is_lost(struct bssh *s, struct err *err);
void jump_release(struct bssh *s);

/* sshforward.c */
typedef void (*pipe_open_fn)(void *ctx, const struct err *err);
/* Connects take_fd with host:port (or a socket path) as seen from the node. opened() may be NULL. */
struct pipe *pipe_new(struct bssh *s, const char *host, int port, int take_fd,
		      pipe_open_fn opened, void *ctx);
void forward_carry(struct transport *t, const char *host, int port, int take_fd,
		   pipe_open_fn opened, void *ctx);
void forward_start(struct transport *t, const char *host, int port,
		   void (*done)(void *ctx, int local_port, const struct err *err), void *ctx);
void forward_end(struct bssh *s);

/* Without a call of opened(). */
void pipe_close(struct pipe *p);

/* sshexec.c */
struct exec *exec_start(struct transport *t, const struct exec_req *req);
void exec_feed(struct transport *t, struct exec *e, const char *data, size_t n);
void exec_cancel(struct transport *t, struct exec *e);

/* sshstartup.c: why a login started no shell, from what it printed instead. */
struct startup {
	const struct wire_gate *gate; /* its stdout */
	const struct str *errors;     /* the end of its stderr */
	bool sudo, upload;
};
void startup_ended(const struct login *l, const struct startup *st, struct err *err);
void startup_late(const struct login *l, const struct startup *st, int64_t waited_ms,
		  struct err *err);
/* The text of the warning that PowerShell is started in the second way. */
void startup_fallback_add(struct str *out, const struct startup *st);

/* sshshell.c */
struct shell *shell_start(struct transport *t, const char *command, int columns, int rows,
			  const struct shell_ops *ops, void *ctx);
void shell_write(struct shell *sh, const char *data, size_t n);
void shell_resize(struct shell *sh, int columns, int rows);
void shell_close(struct shell *sh);

/* sudo.c: the password for sudo; asked once however many execs want it. */
enum sudo_answer { SUDO_WAIT, SUDO_HAVE, SUDO_REUSED, SUDO_DECLINED };
enum sudo_answer sudo_password(struct bssh *s, const char **ret_password);
bool sudo_is_asking(const struct bssh *s);
/* reused: the refused one was the login's. The next sudo_password() then asks. */
void sudo_password_wrong(struct bssh *s, bool reused);
void sudo_forget(struct bssh *s);

/* sshask.c: answers kept for the life of the program; loop thread only. */
/* The id under which the answer to this question is kept; to be freed. A password is one user's. */
char *answer_id(const struct login *l, const char *question);
const char *answer_find(const char *id);
void answer_keep(const char *id, const char *value);
void answer_drop(const char *id);
char *secret_free(char *s); /* wipes; always NULL */

#endif
