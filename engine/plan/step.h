/* A step of the procedure as data: what step.ini and its scripts say, for one platform
 * and one language. Built by backends/file/catalog.c, never changed afterwards. */
#ifndef ENGINE_STEP_H
#define ENGINE_STEP_H

#include <stdbool.h>
#include <stddef.h>
#include "base/alloc.h"
#include "base/vec.h"
#include "engine/model/model.h"
#include "engine/port/transport.h"

struct str;
struct text_line; /* commandtext.h */

enum step_kind { KIND_STATE, KIND_PROOF, KIND_DRILL, KIND_ACTION };
enum step_on {
	ON_DC, ON_STORAGE, ON_HYPERVISOR, ON_ALL, ON_CONSOLE,
	ON_FIRST, /* the first hypervisor; only before the cluster exists */
	ON_ANY,   /* a quorate member, found at run time */
	ON_OWNER, /* the node that holds the disk or VM now */
};
enum step_for { FOR_NONE, FOR_LUN, FOR_VM, FOR_TARGET };
enum step_adopted { ADOPTED_NO, ADOPTED_TOO, ADOPTED_ONLY }; /* is it for clusters that others built? */
enum step_run { RUN_SCRIPT, RUN_NATIVE, RUN_MANUAL };
/* A validation test, and of what kind; the report shows those that are none of CATEGORY_NONE. */
enum step_category {
	CATEGORY_NONE,
	CATEGORY_INVENTORY,
	CATEGORY_NETWORK,
	CATEGORY_STORAGE,
	CATEGORY_SYSTEM,
	CATEGORY_HYPERVISOR,
	CATEGORY_CLUSTER,
	CATEGORY__COUNT
};
/* Is the node restarted after apply? MAYBE: only if the script calls `reboot`. */
enum step_reboots { REBOOTS_NO, REBOOTS_YES, REBOOTS_MAYBE };
enum risk { RISK_READ_ONLY, RISK_REVERSIBLE, RISK_DISRUPTIVE, RISK_DESTRUCTIVE };
enum lock { LOCK_LUN, LOCK_PKG, LOCK_NET, LOCK_CLUSTER, LOCK_NODE, LOCK_ADDRESS, LOCK__COUNT };
/* The locks that exist once for the whole cluster, once for each LUN, and once for each node. */
enum {
	LOCKS_OF_CLUSTER = 1 << LOCK_CLUSTER | 1 << LOCK_ADDRESS,
	LOCKS_OF_LUN = 1 << LOCK_LUN,
	LOCKS_OF_NODE = 1 << LOCK_PKG | 1 << LOCK_NET | 1 << LOCK_NODE,
};
enum fact_arg { ARG_NODE, ARG_LUN, ARG_VM, ARG_TARGET, ARG_ANY /* "*" */, ARG_FIRST };

/* "lun.connected(node,lun)"; "joined@all" has every argument open. */
struct fact_ref {
	char *name;
	enum fact_arg args[4];
	size_t nargs;
	bool all;
};

/* lun.use = vm, lun.use != quorum: compared with the field's text in the cluster file. */
struct condition {
	char *field;
	char *value;
	bool negated;
};

struct message {
	int rank; /* of several texts for one id, the highest is kept */
	char *id;   /* "foreign" */
	char *text; /* with {1} {2}, in the language of the catalogue */
};

/* A parameter of the script: a setting or a proven value. */
struct use {
	char *id;
	bool optional; /* "lun.fsuuid?": empty while it is not known */
	bool all;      /* "node.root_key@all": a line for each node, its name and the value */
};

/* "chap.{target}:target.chap_user": wanted only where that setting is not empty. */
struct secret_ref {
	char *name;
	char *field; /* NULL = always wanted */
};

struct sim_value {
	char *name;
	char *before; /* while the step does not hold; NULL = not told then */
	char *text;   /* once it holds; both with {node} {lun} {vm} {target} {index} {hash} {size} */
};

struct chapter {
	char *id; /* "luns" */
	char *title;
	char *summary; /* may be empty */
	char *now; /* what is true once it is done, in a sentence; may be empty */
	int number; /* 1..12, place in the flow */
};

/* What a simulated check does about a value that has changed, from the worst to the mildest. */
enum sim_change { SIM_UNSURE, SIM_GROWS, SIM_COMPARES, SIM__CHANGES };

struct sim_compare {
	char *name; /* "vm.memory", or "vms:address" for a column of a table */
	char *id;   /* without the column */
	bool by_column;
	int column;
	enum sim_change kind;
};

struct step {
	char *id;   /* "luns/format" */
	char *name; /* "format" */
	char *dir;
	const struct chapter *chapter;
	char *title;
	char *why;
	enum step_kind kind;
	enum step_on on;
	enum step_for per;
	enum step_run run;
	enum step_adopted adopted;
	enum step_category category;
	enum risk risk, undo_risk;
	unsigned locks; /* bits 1 << LOCK_… */
	VEC(struct condition) when;
	VEC(struct fact_ref) needs;
	VEC(struct fact_ref) gives;
	VEC(struct fact_ref) guard;
	VEC(struct fact_ref) leavers; /* who gives these and is being taken back goes first */
	VEC(struct use) uses;
	VEC(char *) distinct; /* values that no two nodes should share */
	VEC(char *) same;    /* values compared between nodes */
	VEC(char *) pins;    /* values kept beside the cluster file: proven identities */
	VEC(char *) variants, others;
	VEC(char *) hands;   /* ids of reasons that no apply removes: a cable that is out */
	VEC(char *) refuses; /* ids of reasons that say why a setting cannot work */
	VEC(struct secret_ref) secrets;
	VEC(struct message) messages;
	int takes_s;
	int limit_s;       /* of apply and undo */
	int check_limit_s; /* of a check: 120 unless the step says more */
	enum step_reboots reboots;
	bool optional, net;
	bool net_retry; /* a job that reports `denied` runs again as with `net` */
	bool away;      /* it may be applied while a hypervisor is away */
	bool allocates; /* its estimate grows with the disks of its VM */
	bool moves; /* it waits for VMs: its limit grows with their memory (limit.h) */
	bool follows; /* it copies what its needs make: a check from before they were done is void */
	bool data; /* it makes data: they stay where a thing leaves (so does what a destructive undo would take) */
	bool sim_only; /* the platform has no script for it: only the simulated world carries it out */
	char *script;       /* sh or PowerShell; NULL unless run == RUN_SCRIPT and the platform has it */
	const char *code;   /* the script without linux.py and files/, which travel in it */
	const struct text_line *commands; /* linux.txt or hyperv.txt; NULL if there is none */
	unsigned verbs;     /* bits 1 << VERB_…: functions the script defines; of a drill without one, what is simulated */
	int sim_takes_ms;
	char *sim_output;   /* may be NULL */
	char *sim_reason;   /* "id argument …" while it does not hold; may be NULL */
	char *sim_with;     /* the step whose apply does this one as well; may be NULL */
	char *sim_setting;  /* it is to do again once this setting has changed; may be NULL */
	char *sim_sets;     /* of an action: the lines of the world that it sets; may be NULL */
	char *sim_rows;     /* of an action: the rows that its check prints; may be NULL */
	VEC(struct sim_value) sim_values;
	VEC(struct sim_compare) sim_compares;
};

struct catalog {
	struct arena *arena; /* owns every string */
	enum platform platform;
	char *lib;           /* the library: the files of steps/lib/, joined */
	char *job;           /* steps/lib/job.sh or job.ps1 */
	const struct text_line *lookups; /* steps/lib/linux.txt or hyperv.txt; may be NULL */
	VEC(struct chapter *) chapters;
	VEC(struct step *) steps; /* in the flow's order */
};

void step_done(struct step *s); /* its lists; the rest is the catalogue's */
struct catalog *catalog_free(struct catalog *c); /* returns NULL */
const struct step *catalog_step(const struct catalog *c, const char *id);
const struct chapter *catalog_chapter(const struct catalog *c, const char *id);
/* Does the step pin this value, as the one that proves or makes the object? */
bool step_pins(const struct step *s, const char *name);
bool step_says(const struct step *s, const char *id); /* it has this message */
/* The message's sentence with its arguments put in; the id and the arguments where the step
 * has no such message. */
void step_message(const struct step *s, const char *id, const char *const *args, size_t nargs,
		  struct str *out);

/* Words of the ini file, in the order of the enums; NULL-terminated. */
extern const char *const step_kind_words[];
extern const char *const step_on_words[];
extern const char *const step_for_words[];
extern const char *const step_run_words[];
extern const char *const step_adopted_words[];
extern const char *const step_category_words[];
extern const char *const step_reboots_words[];
extern const char *const risk_words[];
extern const char *const lock_words[];
extern const char *const fact_arg_words[];
extern const char *const verb_words[];
/* A check or apply of the step gives this value. */
bool step_proves(const struct step *s, const char *id);

#endif
