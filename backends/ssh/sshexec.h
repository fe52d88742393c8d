/* What sshexec.c and sshwindows.c share: one command on a node. */
#ifndef BACKENDS_SSHEXEC_H
#define BACKENDS_SSHEXEC_H

#include "backends/ssh/clixml.h"
#include "backends/ssh/powershell.h"
#include "backends/ssh/sshinner.h"

enum exec_state {
	EXEC_QUEUED,
	EXEC_OPENING,
	EXEC_REQUESTING,
	EXEC_GATE, /* until "ready" */
	EXEC_SENDING,
	EXEC_RUNNING,
	EXEC_DONE,
};

struct exec {
	struct chan c; /* first */
	enum exec_state state;
	struct exec_req req;
	struct err refused;       /* the request itself cannot be sent */
	char nonce[WIRE_NONCE_SIZE], prompt[WIRE_NONCE_SIZE];
	struct wire_gate gate;
	struct str stderr_before; /* … the gate opened: sudo speaks there */
	bool sudo, password_sent, cancelled, late, grace_over, cut;
	bool password_reused;     /* the one that was sent is the login's */
	bool hurried;             /* the frames go out right behind the request */
	bool all_sent;
	unsigned life_asked;      /* times, since the exit status */
	uint64_t heard_bytes;     /* from the node, when it was last asked for a sign of life */
	struct str frames;
	size_t sent;
	uint64_t passed;          /* bytes of output */
	unsigned refusals;        /* of its channel, with no other command of ours there */
	bool awaited, shell_late; /* the ready line, since asked_ms */
	int64_t asked_ms;
	uint64_t deadline, grace, pause, shell_timer; /* timers */

	/* Of PowerShell only. */
	struct powershell_output output;
	struct clixml errors;
	bool fallback;            /* it reads by POWERSHELL_PIPELINE */
	bool unread;              /* it counts in the session's unread_inputs */
	struct str warning;       /* why it fell back */
};

/* sshwindows.c */
bool exec_is_powershell(const struct exec *e);
/* PowerShell is ready, and has not confirmed the last frame. */
bool exec_is_unconfirmed(const struct exec *e);
/* Appends what has come on stream 1 or 2, without PowerShell's wrapping. It stays in c.in. */
void exec_output_add(struct str *out, struct exec *e, int stream);
void exec_set_unread(struct exec *e, bool unread);
/* After an end before "ready": prepares the second way, or returns false if there is none. */
bool exec_fall_back(struct exec *e, const struct startup *st);
/* After "ready": if that took the fallback, the connection keeps it, with one warning. */
void exec_keep_fallback(struct exec *e);
/* Says which of PowerShell's reports is missing. late: its time is up; else it has ended. */
void exec_missing_report(const struct exec *e, bool late, struct err *err);

#endif
