/* The structures that the files of engine/run share. Each file declares its functions in a header
 * of its own; docs/dev/run.md gives the order in which they may call each other. */
#ifndef ENGINE_RUNPRIV_H
#define ENGINE_RUNPRIV_H

#include "engine/plan/compose.h"
#include "engine/plan/console.h"
#include "engine/plan/history.h"
#include "engine/plan/marker.h"
#include "engine/plan/values.h"
#include "engine/run/agenda.h"
#include "engine/run/native.h"
#include "engine/run/refusal.h"
#include "engine/run/remote.h"
#include "engine/run/run.h"

enum {
	RETRY_MS = 2000,       /* between two attempts to reach a node again */
	REBOOT_POLL_MS = 1000, /* the same for one that restarts … */
	DOWN_POLL_MS = 200,    /* … once it is gone */
	SHUTDOWN_ANSWER_MS = 3000,   /* for its answer while it goes */
	ANSWER_MS = 20 * 1000, /* for the shortest of scripts */
	LOST_PATIENCE_MS = 120 * 1000, /* how long a lost link is tried again */
	SPARED_PATIENCE_MS = 15 * 1000,
	ROLLBACK_PATIENCE_MS = 330 * 1000, /* longer than the rollback timers on Windows */
	REBOOT_PATIENCE_S = 420,
	GUARD_CUTS_MAX = 5,    /* how often guards are asked again after a lost link */
	MOVES_MAX = 8,         /* how often another node may be chosen for one task */
};

/* One question right before an apply: `task` is asked because `owner` is due; they are the same
 * for the owner's own check. */
struct guard {
	struct task *owner, *task;
	bool answered;
};

/* What one candidate said of a task that floats. */
enum claim {
	CLAIM_QUORATE = 1, CLAIM_APART = 2, CLAIM_OWNER = 4, CLAIM_FREE = 8, CLAIM_DRAINED = 16,
};

struct held_event {
	enum event_type type; /* EV_VALUE, EV_REASON, EV_WARN, EV_HINT, EV_OUTPUT */
	char *args[MARKER_ARGS_MAX];
	size_t nargs;
};

/* One node's answer to one check. */
struct answer {
	const struct task *task;
	const struct node *node;
	bool queued;        /* include this check in the node's next script */
	bool reserve;       /* not asked, unless the sole candidate's answer does not count */
	bool answered;
	enum check_result code;
	unsigned claims;    /* enum claim */
	char exit_text[16]; /* exit status as received: "0", "7", "timeout" */
	VEC(struct held_event) buffered; /* emitted only if this node is chosen */
	size_t buffered_bytes;
};

/* How a link is; what happens to it; what it is then. The table is in link.c. */
enum contact {
	CONTACT_NEW,      /* its first script is still to be answered: the lease, jobs that were left */
	CONTACT_AWAITED,  /* … and will be sent again: an earlier console has restarted the machine */
	CONTACT_READY,
	CONTACT_LOST,     /* it will be tried again */
	CONTACT_ORDERED,  /* the order to restart is on its way */
	CONTACT_LEAVING,  /* … has arrived, and the old boot answers still */
	CONTACT_STARTING, /* … and it does not any more */
	CONTACT_GIVEN_UP, /* err tells why */
	CONTACT__COUNT,
};

enum contact_event {
	CONTACT_ANSWERS,  /* a script has ended */
	CONTACT_BREAKS,   /* … or was cut off: perhaps for a moment */
	CONTACT_REFUSES,  /* for good, or for too long */
	CONTACT_RENEWED,  /* a new connection takes the place of this one */
	CONTACT_TRIED,    /* the time between two attempts is over */
	CONTACT_RESTARTS, /* a task wants it */
	CONTACT_BOOTED,   /* another boot id was heard */
	CONTACT_STAYS,    /* its time to restart is over, and it answers in the old boot */
	CONTACT_RETRIED,  /* a person has asked for it */
	CONTACT_EVENT__COUNT,
};

struct link_row {
	enum contact from;
	enum contact_event on;
	enum contact to;
};
extern const struct link_row link_rows[];
extern const size_t link_rows_n;

/* A link's state as far as waiting tasks care. */
enum reach { REACH_READY, REACH_LATER, REACH_GIVEN_UP };

/* One node's connection, or the console's. */
struct link {
	struct run *run;
	const struct node *node; /* NULL = console */
	struct transport *transport;
	char boot[64];       /* boot id as last heard */
	bool has_restarted;  /* that has changed during this run */
	char old_boot[64];   /* while rebooting: the one that must change */
	struct task *rebooting; /* who wanted the restart */
	int64_t reboot_until_ms;
	char *restart_note;  /* the file that tells the next console of a restart; NULL = there is none */
	enum contact contact;
	enum reach noticed;  /* by the last pass of the scheduler */
	bool leased, lent;
	bool was_away;           /* a list of applied files says so */
	bool stays_behind;       /* this run does not cover all that it has missed */
	uint64_t history_serial; /* of the newest applied file that the node knows; 0 = none */
	int64_t sent_ms;     /* when the last script went there; each renews the lease */
	bool accepted;       /* its SSH port has taken a connection */
	bool silent;         /* nothing has come from there for some seconds */
	uint64_t timer;      /* it is tried, or looked at, again then; 0 = none */
	bool renewed;        /* … over a new connection */
	bool reboot_due;     /* schedule() is to send the reboot script, which reads the boot id */
	size_t requests;        /* in flight */
	bool restart_next;   /* a task that ends in a restart begins as soon as no check is under way */
	int64_t lost_since_ms; /* 0 = not lost */
	struct joblist ended; /* jobs whose folders may go */
	VEC(struct guard) guards; /* to be asked with the next script of guards */
	bool guarding;       /* such a script is on its way: one at a time */
	struct err err;
};

enum request_kind {
	REQUEST_CHECK, /* many checks */
	REQUEST_GUARD, /* own checks and guards of whatever is about to be applied */
	REQUEST_JOB,
	REQUEST_ATTACH,
	REQUEST_CONFIRM, /* over a new connection, after an apply that may have cut the old one */
	REQUEST_HEAD,  /* lease and clean-up only */
	REQUEST_REBOOT, /* restarts the node, unless it was already */
};

enum job_end { JOB_NONE = -1, JOB_DIED = -2, JOB_MISSING = -3 };

/* One script on its way to one node and back. */
struct request {
	struct str cancelled; /* for its head */
	struct link *link;
	enum request_kind kind;
	enum verb verb;
	VEC(struct task *) tasks;
	VEC(bool) as_guard;   /* by position in tasks: asked for another task's sake */
	VEC(struct guard) guards; /* REQUEST_GUARD: who waits for which answer */
	size_t begun;         /* of tasks, which are asked in their order */
	struct task *current; /* whose output this is */
	struct answer *buffer; /* what is told of it is kept there; NULL = told at once */
	struct answer own_answer;  /* of a check of a task that floats, when it is not polled */
	size_t answered;
	int64_t login_ms;     /* when it was sent, if it is still waiting for the login; else 0 */
	bool held_up;         /* the login has taken so long that its task.now is out of date */
	int job_code;         /* of the job, or enum job_end */
	uint64_t job_from;    /* in all that came: where the job's output begins */
	struct remote remote;
	struct request *next;    /* all requests in flight */
};

/* What is awaited of a task; what happens to it; what is awaited then, and what is shown of it. The table is in
 * life.c. */
enum stage {
	STAGE_UNASKED,     /* that it can be asked: its values are known, its machine is there */
	STAGE_CHECKING,    /* the answer of its check */
	STAGE_EARLY,       /* what it needs: it was asked before that was there, and is asked again then */
	STAGE_DUE,         /* its turn: what it needs, its machine, its locks */
	STAGE_GUARDED,     /* under its locks, once more its check, and its guards */
	STAGE_CLEARED,     /* nothing: they have said yes, and the change begins now or they are asked again */
	STAGE_ASKING,      /* a person */
	STAGE_APPLYING,    /* the end of its job */
	STAGE_REATTACHING, /* likewise, of a job that was lost or left: it is to be followed again */
	STAGE_RESTARTING,  /* the machine, in another boot */
	STAGE_CONFIRMING,  /* that the node has heard of it over a new connection */
	STAGE_VERIFYING,   /* its check, after the change */
	STAGE_OVER,        /* nothing: the task's state tells how it has ended */
	STAGE__COUNT,
};

enum turn {
	TURN_ASKED,    /* the request of this stage is on its way */
	TURN_CUT,      /* no answer came: it is asked for again */
	TURN_AGAIN,    /* from the beginning: what was heard is no answer any more */
	TURN_EARLY,    /* the answer cannot count before what it needs is there */
	TURN_TODO,     /* its check: there is something to do */
	TURN_WAITS,    /* for its turn */
	TURN_GUARDS,   /* its turn has come: its guards first */
	TURN_YES,      /* … have said yes */
	TURN_QUESTION, /* a person must answer first */
	TURN_BEGUN,    /* the job is sent */
	TURN_FOUND,    /* an earlier console's job runs there */
	TURN_ENDED,    /* well: the check tells the rest */
	TURN_RESTARTS, /* the job has ended well, and the machine must restart */
	TURN_CONFIRMS, /* … or the change be confirmed */
	TURN_HELD,     /* the job has ended, and the next one needs a name or a confirmation */
	TURN__COUNT,
};

struct stage_row {
	enum stage from;
	enum turn on;
	enum stage to;
	enum task_state shown; /* TASK__COUNT: as before */
	bool open;             /* what is awaited then is on its way */
};
extern const struct stage_row stage_rows[];
extern const size_t stage_rows_n;

/* What a task needs: some of it may still come, all is there, or some of it never will be. */
enum needs { NEEDS_OPEN, NEEDS_MET, NEEDS_LOST };

/* What guards say before a change. Of several, the last one in this list decides. */
enum guard_verdict {
	GUARD_YES,
	GUARD_CUT,     /* the link broke before all had answered */
	GUARD_MOVED,   /* its node is not the one it was, or is lost */
	GUARD_NO,
	GUARD_OTHER_OBJECT, /* somebody sees another object than the one that was meant */
};

struct round {
	size_t left;      /* answers that are still to come */
	enum check_result own; /* result of the task's own check */
	enum guard_verdict verdict;
	struct err err;   /* of the first that did not say yes */
	VEC(struct answer) floating; /* of guards that float: one of them counts */
	unsigned cuts;    /* rounds that were cut off, one after the other */
};

/* What a task's last check had to do without. Its answer may not count then: it is asked again
 * once that is there. */
enum missing {
	MISSING_NEEDS = 1,     /* some task that it needs; also before it is asked at all */
	MISSING_VALUE = 2,     /* an optional value that another check may be about to give */
	MISSING_NODE = 4,      /* a machine that it looks at, which was restarting */
	MISSING_CANDIDATE = 8, /* the node whose answer would count, which will be back */
};

/* A task's own check. */
struct check {
	unsigned missing;       /* enum missing */
	unsigned restarts;      /* of machines, that were over when it was sent */
	bool deferred;          /* not sent with the first ones: something below it is to do */
	bool retried;           /* the link broke under it once */
	bool answered;          /* with 0 or 7, and that counts */
	bool objected;          /* its last answer was not 0 */
	bool alike;             /* a copy was like its original, whose task had not ended */
	bool proven_empty;      /* it found nothing on its LUN */
	bool identity_differs;  /* a pinned value came back as another one */
	struct answer warnings; /* held back while it misses its needs */
};

/* The check of a task that floats, while all its candidates are asked (place.c). */
struct placing {
	VEC(struct answer) answers;
	size_t left;    /* answers that are still to come */
	unsigned moves; /* how often its node was no longer the right one */
};

/* Its apply or undo, detached on the node. */
struct job {
	unsigned attempt; /* from 1; 0 = none was begun */
	uint64_t bytes;   /* of its output received, in whole lines */
	bool inherited;   /* begun by an earlier console: how it ends proves nothing */
	bool vanished;    /* begun by this run, and gone with a restart: what holds afterwards is its work */
	bool reboots;     /* it said that the machine must restart */
	bool member;      /* … and that the machine is a cluster member */
	bool serves;      /* … or serves LUNs that are in use */
	bool restarted;   /* its check follows a restart of the machine */
	bool repeated;    /* this is its second run, after that restart */
	bool refused;     /* the gate refused it a CIB write, because of a VM that was not named */
	char untried[32]; /* the program without which the gate could not try a write; "" = none */
	bool yields;      /* it only waits for a guest or a copy */
	bool cancelled;   /* it has given up its work, as the user asked */
	bool rolled_back; /* the node took it back, for want of a confirm */
};

/* A running VM that a write of the task would stop (gate.c). */
struct vm_stop {
	char resource[PATH_SIZE];
	char how[16]; /* "stop", "restart" or "move" */
	char node[NAME_SIZE];
	bool named;
};

/* The restart of a machine that a running cluster depends on (restart.c). */
enum restart { RESTART_NONE, RESTART_DUE, RESTART_DRAINING, RESTART_DRAINED, RESTART_RESUMING };

enum consent { CONSENT_NONE, CONSENT_YES, CONSENT_BY_NAME };

/* A source on the admin host that a node's check has asked for (uploadrun.c). */
struct upload_wish {
	const struct node *node;
	const char *source; /* "admin:PATH", borrowed from the model or the action */
	bool started;
};

/* What the run knows of one task beyond struct task. */
struct progress {
	enum stage stage;
	bool open;        /* the request of this stage is on its way */
	bool work_below;  /* something that it needs, however far down, is known to be to do */
	bool means_work;  /* that, or it is to do itself: as the tasks that need it last saw it */
	enum needs above; /* of an undo that found nothing: is all that stood on it undone too? */
	const struct task *held_by; /* the guard that has blocked it, or NULL */
	enum consent consent;
	bool announced;   /* it was not in the confirmed list, and the user has allowed it since */
	struct check check;
	struct placing placing;
	struct round round; /* of its guards */
	struct job job;
	VEC(struct vm_stop) stops;
	VEC(struct upload_wish) uploads;
	enum restart restart;
	int64_t copy_began_ms; /* when its current copy first reported, and how far that was */
	int copy_began_mib;
};

/* What a node has reported that may refuse an apply (refusal.c). */
struct obstacle {
	const struct node *node;
	char *kind, *name, *detail;
};

/* What holds changes back (hold.c). */
struct holds {
	bool built;            /* the first checks have found a cluster: this is no first build */
	enum needs *below;     /* by task index: the worst result of the guards below it */
	enum needs *passed_on; /* likewise, with its own result */
	struct task_list access, sizing, validation; /* guards that count without a dependency */
	const bool *assumed;   /* borrowed from a forecast, instead of the tasks' states; or NULL */
};

/* How the identity that a task has reported last compares with the pinned one. */
enum sighting { SIGHTING_NONE, SIGHTING_SAME, SIGHTING_OTHER };

/* Whether each LUN is the pinned disk (identity.c). */
struct identities {
	struct task_list *naming; /* by LUN: the tasks that export it, or pin a value of it */
	size_t luns;
	enum sighting *sightings; /* by task index */
};

/* What a name confirms (confirm.c). */
struct object {
	enum named_kind kind;
	const char *name;
};

struct objects {
	struct object *at;
	size_t n, cap;
};

struct lending {
	enum {
		LENDING_NONE,
		LENDING_LENT,    /* another command may take the lock and the leases */
		LENDING_ASKED,   /* the run has the lock again, and has asked for the leases */
		LENDING_REFUSED, /* one of them is taken */
	} state;
	bool change_due, announced;
	uint64_t timer;
};

struct run {
	struct loop *loop;
	struct plan *plan;
	const struct services *sv;
	struct asker asker;
	struct run_opts opts;
	struct sink *sinks;
	size_t nsinks;
	unsigned restarts;   /* of machines, begun in this run */
	const struct task *restart_turn; /* the last to take the turn of restart.c; may be NULL */
	struct values *values;
	struct compose compose;
	struct progress *progress; /* by task index */
	struct agenda *agenda;
	struct holds holds;
	struct identities identities;
	struct task_list context; /* the tasks that are only checked */
	VEC(struct link *) links;
	VEC(struct task *) holders; /* of locks */
	VEC(struct secret_value) secrets; /* owned copies */
	VEC(char *) refused;  /* names of secrets that nobody gave before the first change */
	bool prepared;        /* all secrets that the changes need are known: they may begin */
	VEC(struct obstacle) obstacles;
	struct objects typed;  /* their names were typed to lift refusals */
	struct objects claims; /* they need a name that --confirm gives without a kind */
	struct refusal asking;   /* its name is being asked for, unless that is NULL */
	bool admitted;           /* the first checks have refused nothing */
	bool judged;             /* … and neither has what came since */
	bool applied;            /* at its close: it has succeeded, or changed something */
	bool applied_all; /* while closing: the cluster is as its whole file says */
	struct history history;
	struct str history_text; /* for the members to keep; empty = nothing */
	struct request *requests;
	char id[17];
	char console[CONSOLE_SIZE];
	void (*done)(void *ctx, int code);
	void *done_ctx;
	int64_t began_ms, ended_ms;
	bool started, stopping, closing, ended;
	bool cancelling;     /* run_cancel() */
	loop_fn advance;     /* runs the scheduler; called through schedule_later() */
	bool schedule_due;   /* a call of advance is pending */
	bool job_found;      /* an earlier run's job was running: a mere check sees changes too */
	bool ask_all_candidates; /* a sole candidate could not answer for the cluster (place.c) */
	bool *nodes_used;   /* by index in the model */
	uint64_t round_trips; /* scripts sent, but those that only renew a lease */
	VEC(struct native_run *) natives; /* in flight */
	VEC(struct upload *) uploads;     /* likewise */
	uint64_t lease_timer;
	struct lending lending;
	int64_t awake_s; /* the date at which the run last had a turn */
	struct err fatal; /* what ended the whole run */
};

#endif
