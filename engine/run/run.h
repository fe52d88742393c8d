/* A run of a plan: check -> apply -> verify for each task, everything that may run at once
 * does. Truth is what check says; the run only remembers it for the moment. */
#ifndef ENGINE_RUN_H
#define ENGINE_RUN_H

#include "base/loop.h"
#include "engine/plan/plan.h"
#include "engine/port/ask.h"
#include "engine/port/services.h"
#include "engine/run/event.h"

/* Exit codes of runs and verbs (worst wins: 1, then 4, then 7). */
enum {
	EXIT_DONE = 0,
	EXIT_FAILED = 1,
	EXIT_INPUT = 2,
	EXIT_STOPPED = 3,
	EXIT_UNTOLD = 4, /* something could not be told */
	EXIT_TODO = 7,   /* check found work to do */
};

/* Another command has ended this one (docs/dev/intents.md). */
enum { E_ENDED = -EIDRM };

enum run_mode { MODE_CHECK, MODE_APPLY, MODE_UNDO };

/* As run_stop(), run_abort() and run_cancel(). */
enum stop_how { STOP_FINISH, STOP_LEAVE, STOP_CANCEL };

struct values; /* engine/plan/values.h */

struct run_opts {
	enum run_mode mode;
	enum world world;
	/* Read once before the start, written at each new proven identity; NULL = none. */
	const char *pins_path;
	/* Takes a lease on every node, so that no other console changes it meanwhile. */
	bool lease;
	bool seize_lease; /* even from another admin host, whose run then stops */
	bool shares_lease; /* it acts only on VMs, so a run that has lent its lease may go on */
	/* Gives up the admin host's lock while the run only waits for jobs that yield, or takes it
	 * back: E_BUSY and -EAGAIN mean later. NULL = the run keeps that lock and its leases. */
	int (*lend_lock)(void *ctx, bool lend, struct err *err);
	void *lock_ctx;
	/* The file that this one was edited from, if it may return to earlier settings; or NULL. */
	const struct model *edited_from;
	const struct model *last_applied; /* by this admin host; or NULL */
	const char *new_vm; /* added or restored, so its section is no sign of age; or NULL */
	bool brings_disks;  /* a clone or a restore has just put that VM's disks into its folder */
	const char *replaced; /* the node of apply --replace, which is confirmed; may be NULL */
	const char *intent;   /* lines: records that each script brings along; may be NULL */
	const char *follows;  /* lines for intent_require, before each job; may be NULL */
	bool proofs_later;
	bool spares_lost; /* once the other nodes are done, a lost one is soon given up */
	/* A secret that is known without asking anybody; NULL = it is not. May be NULL. */
	const char *(*secret)(void *ctx, const char *name);
	/* Was this object's name given beforehand, as --confirm? May be NULL. */
	bool (*confirmed)(void *ctx, const char *name);
	void *given_ctx; /* of both */
	bool pins_read_only;
	bool diffs; /* checks that find work also report how their files would change */
	/* Was this change in the list that the user confirmed? NULL = all of them were. */
	bool (*announced)(void *ctx, const struct task *t);
	void *announced_ctx;
	struct values *take_processors; /* from a check that has just ended; may be NULL */
	struct link_pool *pool; /* lends connections, and takes them back; may be NULL */
};

/* Borrows everything. sinks: array of n. */
struct run *run_new(struct loop *l, struct plan *p, const struct services *sv,
		    const struct asker *asker, const struct run_opts *opts, const struct sink *sinks,
		    size_t nsinks);
struct run *run_free(struct run *r); /* returns NULL; closes all links */
/* done(ctx, exit code) once. */
void run_start(struct run *r, void (*done)(void *ctx, int code), void *ctx);
/* Finish what runs now, start nothing more. */
void run_stop(struct run *r);
/* Like run_stop(), but jobs give up what they safely can, such as a migration. */
void run_cancel(struct run *r);
/* Leave at once: remote jobs go on and are found again. */
void run_abort(struct run *r);
void run_retry(struct run *r, struct task *t); /* a failed, declined or unknown one, and what waits for it */
void run_skip(struct run *r, struct task *t);  /* optional ones only */

struct run_stats {
	size_t nodes, ok, changed, failed, declined, unknown, todo, skipped, blocked, stopped;
	size_t hands; /* of those to do: no apply can */
	uint64_t round_trips;
	int64_t wall_ms;
};
void run_stats(const struct run *r, struct run_stats *ret);
/* True if the node's SSH port has taken a connection of this run, with or without a login. */
bool run_is_accepted(const struct run *r, const struct node *node);
/* True while other commands may have its lock. */
bool run_is_lent(const struct run *r);
const struct values *run_values(const struct run *r);
struct plan *run_plan(const struct run *r);
enum run_mode run_mode(const struct run *r);
enum world run_world(const struct run *r);
/* 0 done, 1 failed, 2 the selection cannot be undone, 3 stopped, 4 could not be told, 7 work to do: worst first 1, 4, 7. */
int run_code(const struct run *r);
/* True if that node has answered from two boots. */
bool run_saw_restart(const struct run *r, const char *node);
/* Sets the error for the record with this key, of that admin host and command. Returns E_ENDED. */
int run_ended_by(struct err *err, const char *key, const char *owner, const char *command);
/* 16 hex digits, new for each run. */
const char *run_id(const struct run *r);

#endif
