/* An operation is one run of an action, from its preview to its measured downtimes
 * (docs/dev/actions.md). */
#ifndef ENGINE_ACTION_FLOW_H
#define ENGINE_ACTION_FLOW_H

#include "engine/action/action.h"
#include "engine/action/backup.h"
#include "engine/action/dialogue.h"
#include "engine/drill/downtime.h"
#include "engine/failover/failover.h"
#include "engine/status/intent.h"

struct operation_hooks {
	/* The effects are known, and the question comes next. Called again if the cluster has
	 * changed while the question was open. May be NULL. */
	void (*whatif)(void *ctx, const struct operation *op);
	void (*on_sample)(void *ctx, const struct vm *vm, int32_t rtt_us); /* may be NULL */
	/* Once, from the loop; the operation may be freed there. The code is 0, 1 (failed), 2 (bad
	 * input), 3 (stopped), 4 (no hypervisor answers) or 7 (refused, nothing has changed). */
	void (*done)(void *ctx, int code);
	void *ctx;
};

struct operation_step {
	const char *id;     /* "operate/move" */
	const char *option; /* action.option; may be NULL */
	const char *text;   /* action.text; may be NULL */
	/* With this, the steps of `apply` run instead (all, or `only` these), for the VM as this
	 * function edits its section. Then the cluster file is written (filechange.c). */
	void (*edit)(struct vm *vm);
	const char *const *only; /* also without an edit */
	bool adds; /* likewise for op->added, which the cluster file gets first */
	bool added; /* the same, when the file has that section already */
	bool restores; /* the VM has just got its disks back from a backup */
	const char *vm; /* action.vm; NULL = the request's */
	/* With a deadline: when the step powers its guests off, from the start of the operation. */
	int64_t until_ms;
	const char *left; /* a sentence on what its failure leaves; may be NULL */
	bool optional;  /* its failure is noted, and the next step runs */
	/* For a step that only starts a job, and prints a row on the job's node. This check is
	 * repeated there, without any lock, while it returns 7. read() then gets its rows. */
	const char *follow;
	action_read_fn read;
	const char *started_on; /* the node on which an earlier run has started that job, or NULL */
	/* For a last step after which the nodes no longer answer. The cluster is read and the
	 * action verified before it, and this function may then add machines to op->away. */
	void (*finally)(struct operation *op);
};

struct operation {
	struct action_request request;
	const struct action_type *type; /* the request's variant */
	struct str objects;             /* the request's: "web, db" */
	struct status *status;          /* the latest; NULL before the first */
	struct status *before;          /* that of the preview, once there is a later one */
	struct err err;                 /* why it did not end with 0 */
	bool acted;                     /* something may have changed */
	bool file_changed;              /* the cluster file is newer than the workspace's model */
	/* In op->status, until the change: the record of the same command if that is unfinished. */
	const struct intent *earlier;
	bool cancels_job; /* operation_stop() also ends the job that is being followed */

	/* What the action proposes. */
	struct str title; /* "Drain hv-2?" */
	struct str notes; /* lines for the preview */
	VEC(struct operation_step) steps;
	VEC(struct effect) effects;
	struct str rows;         /* more lines for action.moves */
	struct failover cluster; /* as it will be after the effects */
	bool yes_is_enough;      /* for the request's own VMs, since no data is lost */
	bool needless;           /* the cluster is so already */
	int64_t deadline_ms;     /* from the start; until then, errors do not end it. 0 = none */
	struct str away;         /* machines that are not contacted, each with a blank after it */
	struct str undone;       /* lines: what has failed, or is left to do */
	struct str done;         /* lines for the result */
	struct arena *arena;     /* for the texts of its steps */
	char job_node[NAME_SIZE];      /* of the last job that was followed */
	VEC(struct vm_backup) backups; /* that it has listed, chosen or taken */
	char also_typed[PATH_SIZE];    /* a second name that has to be typed, or "" */
	struct vm added;               /* the section of a VM that it creates */
	uint64_t export_memory;        /* of that VM's export, in bytes; 0 = unknown */
	struct vm stood_for;           /* see unlisted.h; without a name, nothing stands in */
	const char *unstartable;       /* a VM that it would start, and that fits on no node */
	struct action_survey survey;   /* the next one */
	/* The rows of the last survey. `at` is NULL except in the propose() after it. */
	struct {
		const struct step_row *at;
		size_t n;
	} found;

	/* Private. */
	struct action_front front;
	struct action_dialogue dialogue;
	struct operation_hooks hooks;
	struct steprun *run;
	struct downtimes *downtimes;
	size_t step;
	struct str command, vms, moves, approved;
	char id[2 * JOURNAL_ID_BYTES + 1];
	struct vm *edited, unedited; /* during a step with `edit` */
	struct absence absence;      /* for such a step */
	char seconds[24];
	int64_t began_ms, since_ms;
	struct intent intent;
	int64_t asked_s, previewed_s; /* the dates of the preview's status, and of its end */
	int64_t shutdown_serial;      /* a higher one ends the action; -1 = not known yet */
	int64_t held_serial;          /* of its key when it was held; -1 = it was not */
	bool repeats_backup;          /* the record has chosen the backup, and not the user */
	struct {
		struct steprun *look; /* beside a run that waits for its verdict */
		struct err verdict;
		bool judged, postponed;
		int64_t judged_ms, troubled_ms; /* the second: since when; 0 = it is not */
	} rest;
	bool notes_newer_file; /* the preview says that the cluster file was read again */
	bool has_section; /* the earlier run has written that of its new VM */
	unsigned waits;
	bool stopping, leaving;
	bool following, lock_lent;
	bool repeats;       /* its step, once another command has left the leases */
	unsigned polls;     /* of the lock */
	int code;
};

/* ---- flow.c ---- */

/* Asks through front->asker. front->sink gets the events of the runs that change something. Unless
 * the request is dry, the caller holds the lock (workspace_record). */
struct operation *operation_start(const struct action_front *front,
				  const struct action_request *request,
				  const struct operation_hooks *hooks);
/* Goes on with one whose request `holds`, after its end with 0. It reads the cluster again, asks
 * again only if its preview has changed, and ends a second time. */
void operation_resume(struct operation *op);
/* An operation that does not run, for the functions of proposal.c. */
struct operation *operation_new(const struct action_request *request);
/* False while it only waits for a job, and from the end of its last one. */
bool operation_has_lock(const struct operation *op);
/* The front end cancels its own open question. */
void operation_stop(struct operation *op, enum stop_how how);
struct operation *operation_free(struct operation *op); /* at any time; returns NULL */
/* True if it acts on a newer cluster file than the workspace's model. */
bool operation_has_newer_file(const struct operation *op);

/* ---- proposal.c: decisions and their words, without I/O ---- */

/* Both return 0, or refuse with an error in op->err. The second takes the rows of the what-if. */
int operation_propose(struct operation *op);
/* Likewise for steps and effects that it has already. */
int operation_admit(struct operation *op);
/* Likewise after a first step. The effects that have happened stay, for the result. */
int operation_propose_rest(struct operation *op);
int operation_revise(struct operation *op, const struct step_row *rows, size_t n);
/* Takes the `forced` rows of a step that has ended. */
void operation_forced_read(struct operation *op, const struct step_row *rows, size_t n);
/* Compares op->status after the change with the effects, and fills op->undone. */
void operation_verify(struct operation *op);
/* Lines: the effects and notes before the question; after an end with 0, what is true now. */
void operation_whatif_add(struct str *out, const struct operation *op);
void operation_result_add(struct str *out, const struct operation *op);
/* The two parts of that result. */
void operation_effects_add(struct str *out, const struct operation *op);
void operation_conclusion_add(struct str *out, const struct operation *op);
const char *operation_button(const struct operation *op); /* N_() */
/* If several names have to be typed, the hint of op->err gets the options for all of them. */
void operation_names_hint(struct operation *op);

/* ---- proposal.c: for the actions ---- */

/* The request's object in op->status. */
const struct status_vm *operation_vm(const struct operation *op);
/* True for each VM that the request names. */
bool operation_is_for(const struct operation *op, const struct status_vm *v);
const struct status_node *operation_node(const struct operation *op);
struct operation_step *operation_step_add(struct operation *op, const char *id);
/* The name of the VM that the current step is for. */
const char *operation_step_vm(const struct operation *op);
void operation_effect_add(struct operation *op, struct effect e);
bool operation_affects(const struct operation *op, const struct status_vm *v);
/* The best other node for the VM, where it may not fit; NULL if there is none at all. */
const char *operation_destination(const struct operation *op, const struct status_vm *v);
/* 0 if the effect's destination has the room and the devices for its VM. */
int operation_room(const struct operation *op, const struct effect *e, struct err *err);
/* Sets op->err, and returns E_STEP. */
int operation_refuse(struct operation *op, const char *hint, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));
/* Likewise for what causes_add() has collected. Returns 0 if that is nothing. */
int operation_refuse_all(struct operation *op, const struct err *causes);
/* Likewise, because of the VM's job. */
int operation_refuse_job(struct operation *op, const struct status_vm *v);
/* Each adds a sentence as a line. */
#define operation_note(op, ...) (str_addf(&(op)->notes, __VA_ARGS__), str_addc(&(op)->notes, '\n'))
#define operation_done(op, ...) (str_addf(&(op)->done, __VA_ARGS__), str_addc(&(op)->done, '\n'))
#define operation_undone(op, ...) \
	(str_addf(&(op)->undone, __VA_ARGS__), str_addc(&(op)->undone, '\n'))

/* ---- flowintent.c: for the proposal of a repeated command ---- */

/* True if the earlier run's job is not started again: it still runs, or its result stays. Its task
 * must be among these words, unless they are NULL. */
bool operation_keeps(const struct operation *op, const char *tasks);
/* True if this step, with any option after a blank, is the last that the earlier run has begun. */
bool operation_was_at(const struct operation *op, const char *step);
/* True if the request's VM was stopped by its owner, and not by an unfinished action. */
bool operation_vm_stays_off(const struct operation *op);

/* ---- node-drain.c ---- */

/* True if the cluster and its VMs go on when this drained node is powered off; else adds why. */
bool drain_allows_power_off(const struct status *s, const char *node, struct str *why);

#endif
