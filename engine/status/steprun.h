/* One run of one step of kind action, with the rows that it prints (docs/dev/actions.md). */
#ifndef ENGINE_STEPRUN_H
#define ENGINE_STEPRUN_H

#include "engine/journal/workspace.h"
#include "engine/plan/marker.h"
#include "engine/run/run.h"

/* "row KIND FIELD…". The texts are clean: they hold no secret and no control character. */
struct step_row {
	const struct node *node; /* that has printed it */
	char *kind;
	char *field[MARKER_ARGS_MAX]; /* "" from n on */
	size_t n;
};

/* What a front end lends to actions. Its world is open, and ws has a catalogue. */
struct action_front {
	struct workspace *ws;
	struct asker asker;
	struct sink sink; /* gets the events of each run; fn may be NULL */
	/* As in struct run_opts; each may be NULL. */
	const char *(*secret)(void *ctx, const char *name);
	bool (*confirmed)(void *ctx, const char *name);
	void *given_ctx;
	struct link_pool *pool;
	const char *intent, *follows;
	struct model *model; /* a newer cluster file than the workspace's; may be NULL */
};

#define front_model(front) ((front)->model ? (front)->model : &(front)->ws->model)

struct steprun;

struct steprun_spec {
	const char *step; /* "operate/status" */
	const char *also[2]; /* steps that run beside it, up to the first NULL */
	struct action_args args;
	bool ordinary;           /* the steps of `apply` for args.vm run instead */
	const struct absence *absence; /* for those; may be NULL */
	const char *const *only; /* of those, as in struct selection */
	enum run_mode mode; /* anything but a check takes the lease and is kept in the journal */
	const char *action_id, *command; /* for journal_action(); both may be NULL */
	bool seize_lease, spares_lost; /* as in struct run_opts */
	const char *new_vm;            /* likewise */
	bool brings_disks;             /* likewise */
	bool with_needs;               /* as in struct selection */
	/* A check is cut off after silent_ms if only nodes without a connection are left, and after
	 * limit_ms in any case. The time of a question does not count. 0 = no limits. */
	int64_t silent_ms, limit_ms;
	/* Optional. For a node that has accepted the connection to log in, or to end a silence. */
	int64_t login_ms;
	/* Optional. A node for which this is true counts as one without a connection. */
	bool (*given_up)(const struct steprun *a, const struct node *node);
	/* Optional. Before a run that has lent its lock makes another change: 0, -EAGAIN while
	 * that is undecided, or the error that ends the run. */
	int (*readmit)(void *ctx, struct err *err);
	/* Once, from the loop, with the run's exit code. The steprun may be freed there. */
	void (*done)(void *ctx, int code);
	void *ctx;
};

struct steprun {
	struct plan *plan; /* its tasks tell how each node has answered */
	VEC(struct step_row) rows;
	struct err err; /* why it did not end with 0 */
	bool lock_lent; /* it has given up the lock of the workspace, also after its end */
	bool has_lent;  /* at any time */
	bool refused;   /* the reason of a check is one of its step's `hands` */
	bool *lost;     /* by the node's index in the model: it no longer answered at the end */

	/* Private. */
	struct action_front front;
	struct steprun_spec spec;
	struct run *run;
	struct recorder recorder;
	struct arena *arena;
	struct asker asker;
	bool *connected; /* by the node's index in the model */
	int64_t *heard_ms; /* likewise: the waited_ms until which it has shown signs of life */
	VEC(struct action_question *) questions; /* those without an answer yet */
	int64_t waited_ms;
	uint64_t timer;
	int code;
};

/* The texts of spec->args are borrowed until the end. A step that cannot be planned, such as one
 * without a script for the platform, ends with EXIT_INPUT. */
struct steprun *steprun_start(const struct action_front *front,
				  const struct steprun_spec *spec);
/* Lowers its limit_ms, unless that is 0. */
void steprun_hurry(struct steprun *a, int64_t limit_ms);
/* For a node without a result: true if it has taken the connection, and was not given up. */
bool steprun_is_slow(const struct steprun *a, const struct node *node);
void steprun_stop(struct steprun *a, enum stop_how how);
bool steprun_saw_restart(const struct steprun *a, const char *node);
struct steprun *steprun_free(struct steprun *a); /* at any time; returns NULL */

/* What scripts call the VM: its Pacemaker resource on Linux, its name on Hyper-V. */
void action_vm_id(const struct model *m, const struct vm *vm, char out[PATH_SIZE]);
/* The reverse; NULL for a VM that is not in the cluster file. */
const struct vm *action_vm_find(const struct model *m, const char *id);

#endif
