/* A rolling update, for every front end: each node in turn is drained, updated, restarted and
 * resumed. The nodes hold all state (docs/dev/update.md). */
#ifndef ENGINE_UPDATE_H
#define ENGINE_UPDATE_H

#include "engine/action/flow.h"

struct update_request {
	const char *const *nodes; /* ends with NULL; borrowed until the start. NULL = hypervisors */
	bool dry;                 /* end after the plan; nothing is downloaded */
	bool only_reboot;         /* its list has the one entry "(reboot)" */
	bool agreed;              /* the caller has asked already; names are still asked for */
};

enum update_state {
	UPDATE_UNKNOWN, UPDATE_NONE, UPDATE_FETCHED, UPDATE_BEGUN, UPDATE_INSTALLED,
	UPDATE_RESTARTED,
};

struct update_package {
	const char *name, *from, *to; /* clean texts; `from` is "" for a new package */
};

struct update_node {
	const struct node *node;
	bool selected;
	enum update_state state;
	VEC(struct update_package) packages;
	VEC(struct effect) moves; /* what its drain would do; empty if that was not asked */
	bool cau;                 /* it sees Cluster-Aware Updating set up or running */
	bool serves_storage;      /* its restart would take the cluster's disks away */
	bool finished;            /* this run has seen it back in service */
};

struct update;

/* All but `done` may be NULL. */
struct update_hooks {
	/* The packages and moves are known, and the question comes next. */
	void (*plan)(void *ctx, const struct update *u);
	/* One sentence: whose turn it is, or what is being waited for. */
	void (*note)(void *ctx, const char *text);
	/* A drain or a resume has ended, and its effects are measured. */
	void (*moved)(void *ctx, const struct operation *op);
	void (*on_sample)(void *ctx, const struct vm *vm, int32_t rtt_us);
	/* Once, from the loop; the update may be freed there. The codes of an operation. */
	void (*done)(void *ctx, int code);
	void *ctx;
};

struct update {
	struct update_request request;
	struct status *status;         /* the latest; NULL before the first */
	VEC(struct update_node) nodes; /* all machines, in the file's order */
	struct update_node *current;   /* whose turn it is, or where it has failed; may be NULL */
	VEC(struct effect) measured;   /* every move that was made */
	struct err err;                /* why it did not end with 0 */
	bool resumed;                  /* an earlier run had begun this update */
	bool acted;                    /* more than downloads may have changed */

	/* Private. */
	struct action_front front;
	struct action_dialogue dialogue;
	struct update_hooks hooks;
	struct steprun *run;
	struct operation *op;
	struct arena *arena;
	struct str away;
	struct intent intent;
	void (*then)(struct update *u);
	size_t at; /* the node of a what-if, or the stage of the current node */
	int64_t waiting_since_ms;
	bool waiting, reread, approved, stopping;
	int code;
};

/* 0, or E_INPUT for a list of nodes that cannot be updated. */
int update_check(const struct model *m, const struct update_request *r, struct err *err);
/* As operation_start(). Its question has the id "update". */
struct update *update_start(const struct action_front *front, const struct update_request *request,
			    const struct update_hooks *hooks);
/* The step that has begun is finished, unless at_once. The front end cancels its open question. */
void update_stop(struct update *u, enum stop_how how);
struct update *update_free(struct update *u); /* at any time; returns NULL */

/* updateplan.c */
void update_select(struct update *u);
/* Takes the rows of operate/updates. */
void update_read(struct update *u, const struct steprun *run);
/* An update has gone beyond its downloads. */
bool update_is_begun(const struct update *u);
/* It has packages, and this run has not finished it. */
bool update_is_due(const struct update_node *n);
bool update_is_reboot(const struct update_node *n);
/* The node that an update has left out of service, or NULL. */
struct update_node *update_node_out(const struct update *u);
/* The node whose turn is next, or NULL. */
struct update_node *update_node_next(const struct update *u);
enum update_verdict { UPDATE_GO, UPDATE_WAIT, UPDATE_REFUSE };
/* The troubles that an update goes on with; `out` if one of its nodes is out of service. */
struct tolerance update_tolerance(bool out);
/* May the next node be taken out now? If not, u->err says why. */
enum update_verdict update_judge(struct update *u);

/* updatetext.c. Sentences end with a line break. */
void update_title_add(struct str *out, const struct update *u);
/* The packages and the moves. */
void update_plan_add(struct str *out, const struct update *u);
/* After the end: the downtimes and what is true now, or after a failure how to go on. */
void update_result_add(struct str *out, const struct update *u, int code);

#endif
