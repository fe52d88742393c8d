/* All tasks (steps x nodes, LUNs, VMs), tied by facts. A pure function of the model and the
 * catalogue: a prerequisite that nothing gives is found here, offline. */
#ifndef ENGINE_PLAN_H
#define ENGINE_PLAN_H

#include "base/err.h"
#include "engine/model/field.h"
#include "engine/model/model.h"
#include "engine/plan/actionargs.h"
#include "engine/plan/step.h"

enum task_state {
	TASK_PENDING,   /* nothing asked yet */
	TASK_CHECKING,
	TASK_TODO,      /* check said 7 */
	TASK_WAITING,   /* to do, but its needs or locks are not free */
	TASK_ASKING,    /* a question about it is open */
	TASK_APPLYING,
	TASK_REBOOTING, /* applied; the node's new boot id is awaited */
	TASK_VERIFYING,
	TASK_OK,        /* held already */
	TASK_CHANGED,   /* applied and verified */
	TASK_UNDONE,
	TASK_FAILED,
	TASK_DECLINED,  /* a person said no to it: it is as it was */
	TASK_UNKNOWN,   /* could not be told */
	TASK_SKIPPED,
	TASK_BLOCKED,   /* a need of it failed or was not told */
	TASK_STOPPED,   /* the run ended before it began */
	TASK__COUNT
};

enum task_part {
	PART_WANTED,  /* asked for */
	PART_NEEDED,  /* its facts are needed by a wanted one */
	PART_CONTEXT, /* checked only: outside --only, never applied */
};

struct task {
	size_t index;
	const struct step *step;
	/* Where it runs; NULL = the console. One that floats: one of its candidates, and which one is
	 * only true once it is placed. */
	const struct node *node;
	const struct lun *lun;
	const struct target *target;
	const struct vm *vm;
	const struct action_args *action; /* of the selection; may be NULL */
	char *key; /* "initiator/connect(hv-1,vm)" unique in the plan; names are quoted as they are */
	enum task_part part;
	bool precaution; /* no selected task needs it, but it may hold one back */
	bool placed; /* it floats, and the run has chosen its node */
	bool undo; /* the object is leaving (or `undo` was asked): what runs is undo */
	bool by_hand; /* a person's work is judged: the check asks whether it is right, not whose it is */
	bool pass; /* leaves, but nothing of it is taken back: only ties others; not in a finished plan */
	VEC(size_t) after;       /* tasks that give what it needs (undo: that use what it gives) */
	VEC(size_t) guards;      /* tasks checked anew right before its apply */
	VEC(size_t) leavers;     /* tasks that go first if they are to be undone */
	VEC(const struct node *) candidates; /* ON_ANY, ON_OWNER */
	VEC(char *) gives;       /* "lun.connected(hv-1,vm)" */

	/* The run's part, kept here so that views need one structure. */
	enum task_state state;
	int64_t since_ms;   /* of the state, loop clock */
	int64_t spent_ms;   /* of apply, once done */
	int takes_s;        /* of apply, as its check expects; 0 = as the step says */
	int progress_done, progress_total; /* 0,0 = none */
	bool progress_in_mib;              /* it is that of a copy */
	int64_t progress_left_ms;          /* of that copy; 0 = unknown */
	char *reason;       /* last reason, translated; owned by the run */
	bool hands;         /* that reason is one of the step's `hands` */
	bool refused;       /* or one of its `refuses` */
	bool needs_logon;   /* Windows has refused its job as SYSTEM: see task_logs_on() */
	struct err err;     /* of TASK_FAILED, TASK_DECLINED and TASK_UNKNOWN */
};

enum { ABSENCE_SIZE = 1024 };

/* Hypervisors that are known to run no VM now: names, each with a blank after it. While there is
 * one, a plan has only the steps with `away = yes`, and the checks that they depend on. */
struct absence {
	char gone[ABSENCE_SIZE]; /* off or fenced, and not contacted */
	char idle[ABSENCE_SIZE]; /* drained or outside the cluster, but they answer */
};

static inline bool
absence_exists(const struct absence *a)
{
	return *a->gone || *a->idle;
}

static inline bool
absence_has(const struct absence *a, const char *node)
{
	return word_in(a->gone, node) || word_in(a->idle, node);
}

struct selection {
	const char *through;       /* chapter id, or NULL = everything */
	bool with_earlier;         /* all chapters before `through`, and not only what it needs */
	const char *const *only;   /* step or chapter ids, NULL-terminated; NULL = all */
	const char *const *nodes;  /* node names to keep, NULL-terminated; NULL = all */
	const char *vm;            /* only the tasks of this VM, and those for all VMs; or NULL */
	bool with_needs;           /* what those tasks need is applied too, and not only checked */
	bool undo;                 /* plan the undo of the selected tasks, in reverse fact order */
	bool proofs_later;
	bool lean;                 /* for a check: a task needs only those that prove its values */
	bool drills;               /* drills are left out unless asked for */
	const struct action_args *action; /* plan only actions, with these; borrowed by the plan */
	bool simulated;            /* steps that only the simulated world carries out as well */
	/* With `vm`: a check that has just ended. What it found OK beside the VM is left out. */
	const struct plan *checked;
	struct absence absence;
};

struct plan {
	struct arena *arena;
	const struct model *model;
	const struct catalog *catalog;
	VEC(struct task *) tasks; /* in display order; a topological order is in `order` */
	VEC(size_t) order;
	struct task **by_key;     /* the tasks, sorted for plan_task() */
	VEC(const struct chapter *) whole; /* chapters of which nothing was left out */
	bool simulated;                    /* it is for the simulated world */
	unsigned slower_percent;           /* its machines take so much longer than steps say */
	struct absence absence;
	bool partial;                      /* the selection leaves a part of the file out */
	bool one_step;                     /* it was asked for by its name, alone */
};

/* NULL when something is wrong; every mistake goes to note(). model and catalogue must outlive it. */
struct plan *plan_build(const struct model *m, const struct catalog *c, const struct selection *sel,
			note_fn note, void *ctx);
struct plan *plan_free(struct plan *p); /* returns NULL */
/* E_INPUT where it may only be checked: an adopted cluster is changed one step at a time, and never taken apart. */
int plan_may_change(const struct plan *p, struct err *err);
struct task *plan_task(const struct plan *p, const char *key);
/* "lun.connected(hv-1,vm)" for this task, in the arena; NULL when the task has no such object.
 * Open arguments stay "*". */
char *task_fact(struct arena *a, const struct fact_ref *f, const struct task *t);
/* out becomes the name of the i-th secret that this task needs, "chap.nas"; false after the last. */
bool task_secret(const struct model *m, const struct task *t, size_t i, struct str *out);
/* True if its job runs with the domain's password on Windows, instead of as SYSTEM. */
bool task_logs_on(const struct task *t);
/* A read-only test of the validation, up to the chapter of that name. */
bool task_validates(const struct plan *p, const struct task *t);
/* The node of this task is found at run time, among its candidates. */
bool task_floats(const struct task *t);
bool task_gives(const struct task *t, const char *fact); /* by its name, for whatever object */
/* Does the machine restart at the end of this task? A proof that is taken back has changed nothing. */
bool task_restarts(const struct task *t);
bool task_may_run_on(const struct task *t, const struct node *node);
/* "hv-1", "console", or "any member" and "the owner" until the run has chosen. */
void task_where(const struct task *t, struct str *out);
/* "LUN vm" or "" for steps without an object. */
void task_object(const struct task *t, struct str *out);

extern const char *const task_state_words[]; /* N_(): "ok", "to do", … in the order of the enum */
extern const char *const task_state_ids[];   /* "ok", "todo": for JSON, never translated */

#endif
