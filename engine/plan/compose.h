/* Composes what is sent to a node: parameters, library, step script and the call of a verb;
 * many checks in one script; an apply or undo as a job that outlives its console. */
#ifndef ENGINE_COMPOSE_H
#define ENGINE_COMPOSE_H

#include <stdbool.h>
#include "base/err.h"
#include "base/str.h"
#include "engine/plan/plan.h"
#include "engine/plan/values.h"

enum { SCRIPT_MAX = 4 * 1024 * 1024, JOB_NAME_SIZE = 40 };

struct compose_memo;

struct compose {
	const struct plan *plan;
	const struct values *values;
	struct compose_memo *memo; /* saves time over many scripts (composememo.h); may be NULL */
	const char *run_nonce; /* task.nonce: the same on all nodes of one run */
	int64_t now_s;         /* the console's clock, seconds since 1970: task.now */
	const char *console;   /* who holds the lease: "host:pid:id" without blanks */
	/* Values that are nobody else's (a drill's "drill.variant"); NULL when it is none. May be NULL. */
	const char *(*extra)(void *ctx, const char *id);
	void *extra_ctx;
	/* For a job: the VM resources that it may stop (steps/lib/cibwrite.sh). May be NULL. */
	const char *may_stop;
	/* For a job: a script that runs instead of the step's. May be NULL. */
	const char *instead;
	bool diffs; /* checks that find work also report their files (steps/lib/ran.sh) */
};

/* A renewal costs a node an SSH command, and with sudo some lines in its log. */
enum { LEASE_S = 60, LEASE_RENEW_MS = LEASE_S * 1000 / 4 };

/* How the lease of the node is treated at the head of a script. See steps/lib/job.sh. */
enum lease {
	LEASE_NONE, LEASE_TAKE, LEASE_RENEW, LEASE_DROP, LEASE_SEIZE, LEASE_LEND, LEASE_SHARE,
	LEASE_RESUME,
};

struct compose_head {
	const char *nonce;
	enum lease lease;
	const char *const *taken; /* jobs whose result this console has: their folders go */
	size_t ntaken;
	const char *reboot_from; /* restart the node if this is still its boot id; NULL = no */
	const char *history; /* the applied cluster files, for the node to keep; may be NULL */
	const char *intent;  /* likewise lines with records (engine/status/intent.h) */
	const char *follows; /* lines; the script ends if one of these records has been replaced */
	bool settles_intents; /* the whole file is applied, which ends the actions that edit it */
	bool share_reads; /* the checks may share answers of Pacemaker (steps/lib/reads.sh) */
	bool cancel_jobs; /* the running jobs of this cluster give up what they safely can */
	const char *cancelled; /* likewise only these, each with a blank after it; may be NULL */
	bool list_jobs; /* tell which jobs of this cluster are there */
};

/* All values that the task's parameters need are known? Otherwise `missing` gets the first
 * name: the task waits, and a preview says which step gives it. */
bool compose_ready(const struct compose *c, const struct task *t, const char **missing);
/* Does it go without an optional value that is not known yet? */
bool compose_guesses(const struct compose *c, const struct task *t);
/* Many checks of one node in one script, each in its own subshell with its own deadline.
 * as_guard: which are asked because another task is about to change things; NULL = none.
 * -E2BIG: the script is larger than SCRIPT_MAX. */
int compose_checks(const struct compose *c, const struct compose_head *h,
		   struct task *const *tasks, const bool *as_guard, size_t n, struct str *out,
		   struct err *err);
/* One verb that is asked (confirm, watch, audit) in its subshell with its own deadline, told as it goes. */
int compose_verb(const struct compose *c, const struct compose_head *h, const struct task *t,
		 enum verb verb, struct str *out, struct err *err);
/* An apply or undo as a job, followed to its end, then (verify) the check again. attempt counts from 1. */
int compose_job(const struct compose *c, const struct compose_head *h, const struct task *t,
		enum verb verb, unsigned attempt, bool confirmed, bool verify, struct str *out,
		struct err *err);
/* Follows a job that is already there; output from byte `offset` on. */
int compose_attach(const struct compose *c, const struct compose_head *h, const struct task *t,
		   enum verb verb, uint64_t offset, struct str *out, struct err *err);
/* Only the head: to renew or drop a lease and to clear taken jobs. */
int compose_head_only(const struct compose *c, const struct compose_head *h, struct str *out,
		      struct err *err);
/* What a reader is shown of one task's verb: parameters (with <known after …> for unknown
 * values and <secret …> for secrets), compose_step_text(), the call. No nonce in it. */
int compose_preview(const struct compose *c, const struct task *t, enum verb verb, struct str *out,
		    struct err *err);
/* The script of a step that has one, then each definition of the library that it reaches. */
void compose_step_text(const struct catalog *cat, const struct step *s, struct str *out);

/* "bascule-0123456789abcdef": the same for the same cluster, task and verb. */
void compose_job_name(const struct plan *p, const struct task *t, enum verb verb,
		      char out[JOB_NAME_SIZE]);
/* The step (id) that gives this value, for "known after"; NULL if none says so. */
const char *compose_giver(const struct compose *c, const char *value);

#endif
