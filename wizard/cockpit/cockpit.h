/* The cockpit without its layout: the status that is asked again and again, its rows, the probes
 * of the VMs, and the action in progress. The screens and --linear both show it. It needs no
 * wizard, only a workspace (docs/dev/screens.md). */
#ifndef WIZARD_COCKPIT_COCKPIT_H
#define WIZARD_COCKPIT_COCKPIT_H

#include "engine/action/newvm.h"
#include "engine/action/update.h"
#include "engine/incident/incident.h"
#include "engine/view/lines.h"
#include "engine/view/view.h"
#include "tui/app.h"
#include "wizard/cockpit/trend.h"

enum { COCKPIT_SAMPLES = 24, COCKPIT_TEXT_MAX = 256 * 1024 };

/* What the owner lends. Only ws is required: it has a catalogue and an open world. */
struct cockpit_host {
	struct workspace *ws;
	struct asker asker; /* for passwords and host keys; without fn they are declined */
	unsigned speed;     /* of a simulated clock, so that looks keep their real pace */
	bool edits;         /* the owner can change the cluster file, and apply it */
	bool overlaps;      /* its lock lets an action begin while others wait */
	bool (*busy)(void *ctx); /* the owner runs something: no probes and no action now */
	/* Called before a look while nothing else uses the world, which may be opened anew. */
	void (*idle)(void *ctx);
	/* Called before an action, which an error refuses. */
	int (*acting)(void *ctx, struct err *err);
	void (*looked)(void *ctx, const struct status *s);
	void (*sample)(void *ctx, const struct vm *vm, int32_t rtt_us);
	void (*event)(void *ctx, const struct event *e);  /* of the runs that change something */
	void (*acted)(void *ctx, const struct operation *op, int code); /* op NULL: an update */
	void *ctx;
};

struct cockpit_job;

/* Who shows it. Every function may be NULL. */
struct cockpit_front {
	void (*changed)(void *ctx);
	void (*looked)(void *ctx);
	void (*step)(void *ctx, const char *text); /* the action has begun a step */
	void (*ended)(void *ctx, int code);        /* the action has ended: see `outcome` */
	void (*job_ended)(void *ctx, const struct cockpit_job *job); /* in the background */
	void (*explained)(void *ctx, const struct why *why); /* see cockpit_why() */
	void (*displayed)(void *ctx, const char *text);      /* see cockpit_display() */
	void (*gone)(void *ctx); /* the cockpit is freed, or has another front */
	struct asker asker;      /* for the question of an action; without fn the host's */
	void *ctx;
};

enum cockpit_kind { COCKPIT_CLUSTER, COCKPIT_NODE, COCKPIT_VM, COCKPIT_LUN, COCKPIT_KINDS };

enum cockpit_column {
	COLUMN_NAME, COLUMN_STATE, COLUMN_PLACE, COLUMN_CPU, COLUMN_USED, COLUMN_SIZE,
	COLUMN_DISK, COLUMN_NETWORK, COLUMN_LATENCY, COLUMN_BUSIEST, COLUMN_ADDRESS,
	COLUMN_UPTIME, COLUMN_LUN, COLUMN_BACKUP, COLUMN_PING, COLUMN_NOTE, COCKPIT_COLUMNS
};

enum cockpit_order {
	ORDER_FILE, ORDER_TROUBLE, ORDER_NAME, ORDER_NODE, ORDER_CPU, ORDER_MEMORY, ORDER_UPTIME,
	ORDER_USED, ORDER_DISK, ORDER_NETWORK, ORDER_LATENCY, COCKPIT_ORDERS
};

/* A row that a look knows nothing about keeps its last texts. */
struct cockpit_row {
	enum cockpit_kind kind;
	uint64_t id;
	char *name;
	char *state, *place, *memory, *note; /* place: the links of a node, the node of a VM */
	enum role role, note_role;
	uint64_t used, total; /* bytes: the memory of a node or a VM, the space of a LUN */
	int64_t uptime_s;              /* -1 = unknown */
	struct load load;              /* at the last look */
	struct trend trends[LOAD_FIGURES];
	enum status_verdict trouble;   /* the worst one of a VM */
	const struct status_vm *guest; /* a VM in the latest status; may be NULL */
	size_t guests;        /* VMs that would restart elsewhere if the node failed */
	const struct node *node; /* the node, or where the VM runs; may be NULL */
	const struct vm *vm;     /* may be NULL */
	bool known;   /* some look has told of it */
	bool missed;  /* the last one has not */
	int64_t seen; /* when one did, in seconds since 1970 */
	int32_t samples[COCKPIT_SAMPLES]; /* one a second, the oldest first */
	size_t nsamples;
	int64_t sampled_ms;
};

/* An action that this cockpit has begun. Unless it is c->op, it runs in the background. */
struct cockpit_job {
	struct cockpit *c;
	struct operation *op; /* NULL once it has ended */
	int code;
	struct str command, progress, outcome;
};

struct cockpit {
	struct cockpit_host host;
	struct cockpit_front front;
	struct status *status; /* the latest; NULL before the first */
	VEC(struct cockpit_row) rows; /* by kind */
	enum cockpit_order order;     /* of the VMs */
	struct steprun *look; /* NULL = the status is not being asked now */
	struct why *why;        /* NULL = no logs are being read now */
	struct operation *op;   /* the action in progress is this one, */
	struct update *update;  /* or this one; both NULL = there is none */
	int64_t op_since_ms;
	VEC(struct cockpit_job *) jobs; /* until their outcome has been shown */
	bool file_changed;              /* by one of them, and the host has yet to open it again */
	struct str progress;  /* its current step */
	struct str outcome;   /* how the last one has ended, in sentences */
	bool declined;        /* that one was cancelled at its question */
	bool watching;

	/* Private. */
	struct downtimes *probes;
	VEC(struct display *) displays;
	struct str output;
	size_t focus;
	uint64_t timer, last_id;
	int64_t asked_ms, pause_ms;
	bool again, quiet, stopping;
};

struct cockpit *cockpit_new(const struct cockpit_host *host);
/* The host has answered its open questions. Returns NULL. */
struct cockpit *cockpit_free(struct cockpit *c);
void cockpit_attach(struct cockpit *c, const struct cockpit_front *front); /* NULL = none */
/* Asks for the status now. With `quiet`, every question of this look is declined. */
void cockpit_look(struct cockpit *c, bool quiet);
/* While it is on, the status is asked again and again, and the running VMs are probed. */
void cockpit_watch(struct cockpit *c, bool on);
/* Where not all VMs can be probed at once, those around this row are. */
void cockpit_focus(struct cockpit *c, size_t row);

/* Reads the logs of the last day: about the row's node or VM, or else about everything. r may be
 * NULL. Does nothing while logs are being read. */
void cockpit_why(struct cockpit *c, const struct cockpit_row *r);

/* 0, or err tells why it cannot begin. */
int cockpit_act(struct cockpit *c, const struct action_request *request, struct err *err);
/* Likewise a rolling update, or the reboot of a node unless that is "". */
int cockpit_update(struct cockpit *c, const char *node, struct err *err);
/* The command that does the same as the action in progress. */
void cockpit_command_add(struct str *out, const struct cockpit *c);
/* That action, or the drain or resume of an update; NULL = none. */
const struct operation *cockpit_operation(const struct cockpit *c);
/* The first call lets a change that has begun finish; the second one stops watching it. The
 * front cancels its open question. */
void cockpit_stop(struct cockpit *c);
bool cockpit_acts(const struct cockpit *c); /* c may be NULL */

/* ---- cockpitjobs.c ---- */

/* A running job, whoever has begun it, or the outcome of one of this cockpit. */
struct job_line {
	char text[512];
	char vm[NAME_SIZE];      /* whose job `cancel` would end, or "" */
	struct cockpit_job *own; /* may be NULL */
};

struct job_lines {
	VEC(struct job_line) all;
};

/* True if the action in progress only waits, so that another one may begin. */
bool cockpit_only_waits(const struct cockpit *c);
/* Moves such an action to the background. */
void cockpit_set_aside(struct cockpit *c);
/* True if a job in the background would stay unfinished without this cockpit. c may be NULL. */
bool cockpit_owes_steps(const struct cockpit *c);
/* Replaces the list; the caller frees it with vec_free(). */
void cockpit_job_lines(const struct cockpit *c, struct job_lines *out);
void cockpit_job_free(struct cockpit_job *job);

/* ---- cockpitrows.c ---- */

void cockpit_rows_init(struct cockpit *c);
void cockpit_rows_update(struct cockpit *c);
void cockpit_rows_free(struct cockpit *c);
struct cockpit_row *cockpit_row_find(const struct cockpit *c, enum cockpit_kind kind,
				     const char *name);
/* Its age in seconds if it is stale, or else -1. */
int64_t cockpit_row_age(const struct cockpit *c, const struct cockpit_row *r);
/* "42 s old", or nothing for a row that is not stale. */
void cockpit_age_add(struct str *out, const struct cockpit *c, const struct cockpit_row *r);
/* Its page, without the events of a VM. `on_screen`: with charts, and with short notes. */
void cockpit_row_describe(struct str *out, const struct cockpit *c, const struct cockpit_row *r,
			  bool on_screen);
/* A line for each node, with the chart of its CPU. */
void cockpit_charts_add(struct str *out, const struct cockpit *c);
/* Those events. It reads the journal. */
void cockpit_events_add(struct str *out, const struct cockpit *c, const struct cockpit_row *r);
enum role cockpit_verdict_role(enum status_verdict verdict);
/* "WARNING: hv-1 is drained." */
void cockpit_verdict_add(struct str *out, const struct status *s);
/* All that `bascule status` prints. */
void cockpit_status_add(struct str *out, const struct status *s);

/* ---- cockpitcells.c ---- */

extern const char *const cockpit_order_words[COCKPIT_ORDERS]; /* N_() */

enum section cockpit_section(const struct cockpit_row *r); /* in the cluster file */
/* For scripts: "cluster", "vm web". */
void cockpit_row_id_add(struct str *out, const struct cockpit_row *r);
const char *cockpit_column_title(enum cockpit_kind kind, enum cockpit_column column);
/* Adds nothing for COLUMN_PING, and for what is unknown. */
enum role cockpit_cell_add(struct str *out, const struct cockpit *c, const struct cockpit_row *r,
			   enum cockpit_column column);
/* The column that shows what the rows are sorted by. */
enum cockpit_column cockpit_order_column(enum cockpit_order order);
void cockpit_sort(struct cockpit *c, enum cockpit_order order);

/* ---- cockpitoffers.c ---- */

enum offer_kind {
	OFFER_OPERATION, OFFER_UPDATE, OFFER_DETAILS, OFFER_SHELL, OFFER_SERIAL, OFFER_SCREEN,
	OFFER_WHY,
	/* These need host.edits. */
	OFFER_VM, OFFER_APPLY, OFFER_SETTINGS, OFFER_STORAGE, OFFER_QUORUM, OFFER_REVERT,
};

struct offer {
	enum offer_kind kind;
	char id[256]; /* for scripts: "edit", "stop/force", "move/to=hv-2" */
	char label[256];
	struct action_request request; /* of other kinds only the object: a VM, a node or "" */
	enum vm_purpose purpose;       /* of OFFER_VM */
	size_t count;                  /* of its VMs, in an offer for several */
	const char *group;             /* its title, if this is its first entry; or NULL */
	char key;                      /* 0 = none */
};

struct offers {
	VEC(struct offer) all;
};

/* What can be done with the row now. Replaces the list; the caller frees it with vec_free(). */
void cockpit_offers(const struct cockpit *c, const struct cockpit_row *r, struct offers *out);
/* Likewise for several VMs: each action takes those of the rows that it can. */
void cockpit_offers_several(const struct cockpit *c, const size_t *rows, size_t n,
			    struct offers *out);
/* What repairs the trouble, or finds its cause. False if the cockpit has nothing for it. */
bool cockpit_repair(const struct cockpit *c, const struct status_trouble *t, struct offer *ret);

/* ---- problems.c ---- */

/* A trouble, and those that say the same of other VMs, nodes or LUNs. It borrows the status. */
struct cockpit_problem {
	const struct status_trouble *trouble;
	size_t count;
	const char *names[STATUS_NAMED]; /* of the first ones */
	bool has_repair;
	struct offer repair; /* for all of them */
};

struct cockpit_problems {
	VEC(struct cockpit_problem) all;
};

/* The cause first. Replaces the list; the caller frees
 * it with vec_free(). */
void cockpit_problems(const struct cockpit *c, struct cockpit_problems *out);
/* Its sentence, without its level. */
void cockpit_problem_add(struct str *out, const struct cockpit *c, const struct cockpit_problem *p);
/* The repair of the problem with this index. False if there is none. */
bool cockpit_problem_repair(const struct cockpit *c, size_t i, struct offer *ret);
/* That of the status; "" while there is none. */
const char *cockpit_outlook(const struct cockpit *c);
/* It belongs after this problem. */
bool cockpit_has_outlook(const struct cockpit *c, const struct cockpit_problem *p);
/* Both need a status. One sentence on the nodes' waiting updates, or nothing; and all notes. */
void cockpit_updates_add(struct str *out, const struct cockpit *c);
void cockpit_notes_add(struct str *out, const struct cockpit *c);

/* ---- cockpitdisplay.c ---- */

/* False where only a command for a VM's screen can be shown. */
bool cockpit_forwards(const struct cockpit *c);
void cockpit_display(struct cockpit *c, const struct vm *vm);
void cockpit_displays_free(struct cockpit *c);

/* ---- cockpitgroups.c ---- */

/* Sorts a menu, gives the entries their ids and keys, and drops those that the version lacks. */
void cockpit_offers_arrange(struct offers *menu);

#endif
