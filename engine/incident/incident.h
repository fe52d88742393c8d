/* Incidents and their causes, from the merged logs of all machines (docs/dev/incidents.md). */
#ifndef ENGINE_INCIDENT_INCIDENT_H
#define ENGINE_INCIDENT_INCIDENT_H

#include "engine/status/steprun.h"

/* What a log line means. Lines of the same millisecond are sorted in this order. */
enum sign {
	SIGN_BOOTED, SIGN_CRASHED, SIGN_PANIC,
	SIGN_REBOOT, SIGN_POWEROFF, SIGN_LEAVE, SIGN_FENCE_ORDER, SIGN_DRAIN, SIGN_RESUME,
	SIGN_VM_ORDER, SIGN_CLUSTER_ORDER,
	SIGN_NIC_DOWN, SIGN_NIC_HUNG, SIGN_LINK_DOWN, SIGN_LINK_UP, SIGN_CLIENTS_LOST,
	SIGN_CLIENTS_BACK,
	SIGN_TOKEN, SIGN_LOST, SIGN_JOINED,
	SIGN_QUORUM_LOST, SIGN_QUORUM_BACK, SIGN_WITNESS,
	SIGN_FENCE_REASON, SIGN_FENCE_RECEIVED, SIGN_WATCHDOG, SIGN_FENCE_SELF, SIGN_BARRED,
	SIGN_FENCE_FAILED, SIGN_FENCED,
	SIGN_LUN_LOST, SIGN_VOLUME, SIGN_PATHS, SIGN_LUN_BACK,
	SIGN_VM_EXITED, SIGN_VM_FULL, SIGN_VM_PANICKED, SIGN_VM_DUMPED, SIGN_VM_FAILED,
	SIGN_VM_STUCK, SIGN_VM_ABANDONED,
	SIGN_VM_STOPPED, SIGN_VM_MIGRATED, SIGN_VM_STARTED, SIGN_VM_KEPT, SIGN_VM_FORCED,
	SIGN_VM_SENT, SIGN_VM_MONITORED, /* only while the rows are read */
	SIGN_MEMORY,
	SIGN_SERVICE_ENDED, SIGN_PROCESS_ENDED, SIGN_SERVICE_STALLED, SIGN_NO_LIBVIRT,
	SIGN_RESOURCE_FAILED, SIGN_RESOURCE_BACK,
	SIGN_WARNING, /* any other warning or error; only in the lists called `warnings` */
	SIGN_COUNT,
};

enum sign_role {
	SIGN_IS_NOTE,     /* evidence only */
	SIGN_IS_ORDER,
	SIGN_IS_FAULT,
	SIGN_IS_RECOVERY, /* it ends a fault, and begins no incident */
	SIGN_IS_MOVE,     /* a VM was started, stopped or migrated */
};

extern const struct sign_name {
	const char *kind, *what; /* as in the rows; the kind is also for JSON */
	enum sign_role role;
} sign_names[SIGN_COUNT];

/* Times are milliseconds since 1970 on the admin host's clock. All texts are clean, never NULL,
 * and live as long as the struct why does. */
struct clue {
	int64_t at;
	enum sign sign;
	const struct node *node;  /* whose log has it */
	const struct node *about; /* the node that it concerns; by default that same one */
	const char *vm, *detail, *line;
	const char *command;      /* SIGN_VM_ORDER: the command that has given the order `detail` */
	const char *resource;     /* a resource or role that is no VM of the cluster file */
	bool timed_out;           /* of a failed operation, whose name is the detail */
	int64_t log_ended;        /* SIGN_CRASHED: the last line before the boot; 0 = unknown */
};

/* In the order in which they are tried. */
enum cause {
	CAUSE_ORDER, CAUSE_MOVED, CAUSE_STORAGE, CAUSE_LUN, CAUSE_SERVICE, CAUSE_CUT_OFF,
	CAUSE_WITNESS, CAUSE_VM, CAUSE_RESOURCE, CAUSE_FENCED, CAUSE_BLACKOUT, CAUSE_PANIC,
	CAUSE_WATCHDOG, CAUSE_SILENT, CAUSE_STALL, CAUSE_CLIENTS, CAUSE_LINK, CAUSE_UNKNOWN,
};
extern const char *const cause_ids[];
const char *cause_word(enum cause cause); /* a translated label */

struct incident_vm {
	const char *name;
	const struct node *node; /* where it was started or migrated to; NULL = nowhere */
	const struct node *via;  /* where its first migration after any start went, or NULL */
	int64_t down_ms;         /* at least so long; 0 = not down, or not known */
	const struct clue *forced; /* it was powered off in place of a shutdown; may be NULL */
	const struct clue *start, *last; /* its last start, and its last line; each may be NULL */
};

/* A drill or a change that this admin host has run. */
struct own_run {
	int64_t began, ended;
	bool is_drill;
	const char *name;
};

struct clue_list {
	const struct clue **at;
	size_t n, cap;
};

struct incident {
	int64_t began, ended; /* ended = 0: the logs do not show that redundancy is back */
	enum cause cause;
	const struct node *node; /* the node that failed or got the order, or NULL */
	const char *text;        /* a few sentences */
	const struct clue *proof;  /* the line that shows the cause */
	const struct own_run *own; /* what this admin host was running when it began, or NULL */
	size_t count;              /* how often it happened */
	VEC(struct incident_vm) vms;
	VEC(const struct clue *) clues;    /* all of them, the oldest first */
	VEC(const struct clue *) evidence; /* the same without repetitions, and not too many */
	struct clue_list warnings;         /* the last ones of the affected nodes */
	VEC(const char *) gaps;            /* a sentence for each log that lacks this time */
};

struct log_source {
	const struct node *node;
	bool answered;
	bool is_volatile;  /* its log does not survive a reboot */
	int64_t from;      /* its log is complete since then */
	int64_t offset_ms; /* its clock is so much ahead; its times have been corrected */
	const char *error; /* why it has not answered */
	uint64_t dropped;  /* lines that were left out because they were too many */
};

struct why {
	const struct model *model;
	enum world world;
	int64_t since, until; /* until = 0: now */
	int code;       /* the exit code of `bascule why` */
	struct err err; /* if that is EXIT_INPUT */
	VEC(struct incident) incidents; /* the oldest first */
	VEC(struct log_source) sources;
	VEC(const char *) remarks; /* sentences on missing logs and wrong clocks */
	struct clue_list unexplained; /* if there is no incident: each machine's last warnings */
	VEC(struct clue) clues, warnings;
	VEC(struct own_run) own_runs;
	const char *only_vm; /* the texts keep to this VM; NULL = all */
	struct arena *arena;

	/* Private. */
	const char *about;
	struct steprun *run;
	struct sink sink;
	void (*done)(void *ctx, struct why *w);
	void *ctx;
};

enum { WHY_DEFAULT_S = 24 * 3600 };

/* Reads the logs of the last `seconds` from every machine. Takes no lock. `about` is NULL, or the
 * name of a VM or node whose incidents alone are wanted. done() comes once, from the loop. */
struct why *why_ask(const struct action_front *front, int64_t seconds, const char *about,
		    void (*done)(void *ctx, struct why *w), void *ctx);
/* The same for the incidents that began at least `until_seconds` ago. */
struct why *why_ask_until(const struct action_front *front, int64_t seconds, int64_t until_seconds,
			  const char *about, void (*done)(void *ctx, struct why *w), void *ctx);
struct why *why_free(struct why *w); /* at any time, also in done(); returns NULL */
/* "90m", "24h", "7d", "03:00" or "2026-03-01 03:00" as seconds before now. False if it is none. */
bool why_seconds_parse(const char *text, int64_t *ret_seconds);
/* True if the node has answered, and its log reaches back to this time. */
bool why_covers(const struct why *w, const struct node *node, int64_t at);
/* False for another VM than the one that was asked about. "" is no VM. */
bool why_shows_vm(const struct why *w, const char *vm);

/* group.c: divides the sorted clues into incidents. */
void incidents_group(struct why *w);
/* own.c: fills w->own_runs from the journal. Without a readable journal there are none. */
void own_runs_read(struct why *w, const struct workspace *ws);
const struct own_run *own_run_at(const struct why *w, int64_t at); /* or NULL */

/* cause.c: sets the cause, its proof and the node, and calls incident_collect(). */
void incident_judge(const struct why *w, struct incident *in);
/* The first clue with this sign about that node (NULL = any), or NULL. */
const struct clue *incident_clue(const struct incident *in, enum sign sign,
				 const struct node *about);
/* It is `resume --alone`, or a node has done that by itself. It then fences the others. */
bool clue_forces_quorum(const struct clue *c);

/* facts.c: sets the VMs, the evidence and the warnings. `victim` is the node that dropped
 * out, or NULL. */
void incident_collect(const struct why *w, struct incident *in, const struct node *victim);
/* When the cluster first missed the node or decided to fence it; 0 if no line shows that. */
int64_t incident_missed_at(const struct incident *in, const struct node *node);
/* Appends the last warnings that the node logged between these times. */
void warnings_collect(const struct why *w, struct clue_list *out, const struct node *node,
		      int64_t from, int64_t to);

/* text.c */
/* Sets the text and the gaps; sets the remarks. */
void incident_describe(const struct why *w, struct incident *in);
void why_describe(struct why *w);
void why_time_add(struct str *out, int64_t ms, bool date);

/* plain.c */
/* All of it as lines of plain text: the failures, and then one line for each routine order.
 * Sentences are wrapped at `columns`; log lines are not. */
void why_text_add(struct str *out, const struct why *w, int columns);

#endif
