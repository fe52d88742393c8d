/* What the parts of the drill engine share. */
#ifndef ENGINE_DRILLPRIV_H
#define ENGINE_DRILLPRIV_H

#include "engine/drill/drill.h"
#include "engine/plan/console.h"
#include "engine/plan/limit.h"
#include "engine/plan/values.h"
#include "engine/run/remote.h"

enum {
	STEADY_MS = 2000,    /* probes before the fault */
	STEADY_LIMIT_MS = 15000, /* for ten answers in a row before the fault */
	FIRST_WRITE_MS = 60000, /* for the demo guest's first confirmed write before the fault */
	SETTLED_PROBES = 20, /* answered in a row: it answers again */
	LAST_WORD_MS = 15000, /* the longest silence after the audit that may still end */
	WATCH_AGAIN_MS = 2000,
	WATCH_BEGINS_MS = 10 * 1000,
	LOOK_MS = 200,
	ATTACH_MAX = 30,
};

/* The way to one node. */
struct drill_link {
	struct drill *drill;
	const struct node *node;
	struct transport *transport;
	bool leased;
	struct joblist ended; /* jobs whose folders may go */
};

struct drill_request;
/* Called once when the script ends. With err->code 0 the node answered, and req->code is valid. */
typedef void (*drill_reply_fn)(struct drill_request *req, const struct err *err);

/* One script on its way to one node and back. */
struct drill_request {
	struct drill *drill;
	struct drill_link *link;
	enum verb verb;
	struct remote remote;
	bool begun; /* its verb runs on the node */
	bool busy;  /* another admin host holds the node's lease */
	int code;   /* the verb's; -1 = not told */
	drill_reply_fn done; /* NULL = the reply is ignored */
};

struct drill_value {
	char *name, *text;
};

/* How far the injection of the fault has come. */
enum fault_state {
	FAULT_PENDING,   /* nothing was done yet */
	FAULT_ORDERED,   /* the operator has its orders and has not confirmed the first one */
	FAULT_BEGUN,     /* the cluster may be affected, since fault_ms */
	FAULT_FOLLOW_UP, /* begun, and the user was asked about the second part (deed.then) */
};

/* In fault_code: the victim ran the script and became unreachable, which counts as success. */
enum { FAULT_VICTIM_LOST = -2 };

/* The result of the repair. While the repair runs, the stage is DRILL_RESTORING. */
enum repair_state { REPAIR_PENDING, REPAIR_DONE, REPAIR_FAILED };

/* What the probes of the VM show since the fault began. */
enum probe_state {
	PROBES_ANSWERED, /* the last probe was answered, or none was sent yet */
	PROBES_LOST,     /* the last probe was lost */
	PROBES_FAILED,   /* no more probes can be sent */
};

struct drill {
	struct loop *loop;
	struct plan *plan;
	struct task *task;
	const struct services *sv;
	struct asker asker;
	struct drill_opts opts;
	char *pins_path;
	struct drill_sink *sinks;
	size_t nsinks;
	void (*done)(void *ctx, int code);
	void *done_ctx;
	char id[17], run_nonce[17], console[CONSOLE_SIZE];
	struct values *values;
	VEC(struct drill_value) reported; /* by the drill's own check and audit */
	VEC(struct drill_link *) links;
	VEC(struct drill_request *) requests;

	enum drill_stage stage;
	enum fault_state fault;
	enum repair_state repair;
	enum drill_verdict verdict;
	struct drill_prediction predicted;
	int64_t began_ms, stage_ms, fault_ms, ended_ms;
	struct err err;
	bool node_open; /* the user chose no node: the victim is the one that runs the VM */
	bool stopping;  /* the user asked to stop: repair, audit, and do not wait for redundancy */
	bool cancelling; /* drill_cancel_job() */
	bool wait_over; /* DRILL_WATCHING no longer waits for the cluster to recover */
	size_t replies_left;     /* scripts that DRILL_CHECKING or DRILL_AUDITING still waits for */
	enum check_result entry; /* CHECK_TODO once any node fails an entry condition */
	int fault_code;          /* exit status of the injection, -1 = unknown, FAULT_VICTIM_LOST */
	int audit_code;          /* exit status of the audit, -1 = unknown */
	struct drill_request *watch;
	struct operator *operator, *operator_back;
	uint64_t promised; /* acknowledged before the audit */
	unsigned attempt, attach_tries;

	struct ping *ping;
	enum probe_state probes;
	VEC(struct ping_sample) samples;
	struct gaps before, after;
	struct promises promises;
	enum held_state held; /* of the connection to the VM's watch_port */
	bool held_in_time;    /* it was open before the fault */
	bool wrote_in_time;   /* the guest confirmed a write before the fault */
	bool number_due; /* a guest that counts has given none since it last fell silent */
	VEC(struct drill_phase) phases;
	VEC(struct drill_condition) conditions;
	int progress_done, progress_total;
	struct virt *virt; /* follows the VM while it is moved; NULL = nobody does */
	int64_t virt_downtime_ms;
	uint64_t look_timer, watch_timer, lease_timer, attach_timer;
};

/* drill.c */
static inline int
drill_limit_s(const struct drill *d)
{
	return limit_seconds(d->task->step, d->plan->model);
}

bool drill_has(const struct drill *d, enum verb v);
bool drill_fault_begun(const struct drill *d);
/* True if the fault takes something away that the drill must put back. */
bool drill_needs_restore(const struct drill *d);
bool drill_answers(const struct drill *d); /* the VM, and steadily; or nobody can tell */
/* Records that the fault begins now, unless it has begun already. */
void drill_fault_mark(struct drill *d);
/* If the second part of the fault waits for this phase (deed.then), asks the user for it, once. */
void drill_confirm_follow_up(struct drill *d, const char *phase);
/* Stops all timers and probes. */
void drill_stop_monitoring(struct drill *d);
void drill_watch_begun(struct drill *d);
void drill_stage_set(struct drill *d, enum drill_stage s);
void drill_error(struct drill *d, const char *node, const struct err *err);
void drill_over(struct drill *d, enum drill_verdict verdict); /* unless there is a verdict already */
void drill_end(struct drill *d);
bool drill_asks_node(const struct node *n);
const struct node *drill_injector(const struct drill *d);
const struct node *drill_watcher(const struct drill *d);
/* NULL when it could not be sent, which has been told. */
struct drill_request *drill_send(struct drill *d, const struct node *node, enum verb verb,
				 drill_reply_fn done);
void drill_steady(struct drill *d); /* the probes begin, then the fault */
void drill_operator_done(struct drill *d, const struct err *err);

/* drillafter.c */
void drill_restore(struct drill *d); /* puts back what the fault took away, once */
void drill_look_audited(struct drill *d); /* nothing is left to do but to hear the VM once more */
void drill_look_after(struct drill *d); /* from time to time: is it to be put back, is all well again? */

/* drillentry.c */
void drill_check(struct drill *d);

/* drillstate.c */
void drill_emit(struct drill *d, struct drill_event *e);
const struct drill_phase *drill_phase(const struct drill *d, enum drill_phase_id id); /* NULL = not yet */
bool drill_phase_add(struct drill *d, const char *name, const char *node, int64_t at_ms);
const char *drill_value(const struct drill *d, const char *name); /* NULL = not */
void drill_value_put(struct drill *d, const char *name, const char *text);
void drill_forget(struct drill *d); /* all that was told so far */
/* A script's own condition: "passed" and, in an audit, "reason". */
void drill_condition(struct drill *d, enum drill_mark mark, const char *id, const char *text);

/* drillrequest.c */
struct drill_link *drill_link_for(struct drill *d, const struct node *node, struct err *err);
struct drill_link *drill_link_free(struct drill *d, struct drill_link *link);
/* NULL and err when it cannot be composed. Never calls done() before it returns. */
struct drill_request *drill_request_send(struct drill *d, struct drill_link *link, enum verb verb,
					 drill_reply_fn done, struct err *err);
/* Follows the apply that a lost link left behind. */
struct drill_request *drill_request_attach(struct drill *d, struct drill_link *link,
					   drill_reply_fn done, struct err *err);
void drill_request_lease(struct drill *d, struct drill_link *link, enum lease lease);
void drill_request_cancel(struct drill_request *req);

/* drilloperator.c: what the check's values deed.orders and deed.back want done from outside */
bool operator_wanted(const struct drill *d, const char *which);
/* True if the lab cuts the power of a BMC together with that of its node. */
bool operator_unplugs(const struct drill *d);
/* Only the demo guest counts its writes. On real Hyper-V, such a VM has its owner's system. */
static inline bool
drill_guest_counts(const struct drill *d)
{
	const struct model *m = d->plan->model;

	return vm_is_demo(model_vm(m, d->opts.args.vm)) &&
	       (m->cluster.platform == PLATFORM_LINUX || d->opts.world != WORLD_REAL);
}

/* NULL and err when they are no orders, or this world has not the hands that they want. */
struct operator *operator_new(struct drill *d, const char *which,
			void (*done)(struct drill *d, const struct err *err), struct err *err);
void operator_begin(struct operator *op); /* done() once, possibly before it returns */
struct operator *operator_free(struct operator *op); /* returns NULL */

/* drillvirt.c */
void drill_follow(struct drill *d);   /* from the fault on, where the check named a node for it */
void drill_unfollow(struct drill *d); /* at the latest before its ways are closed */

/* drillverdict.c */
void drill_judge(struct drill *d);
void drill_predict(struct drill *d);
int drill_code(const struct drill *d);

#endif
