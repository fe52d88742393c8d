/* The table of actions, and a request for one. The command line, the cockpits and the exercises
 * know actions only through this table (docs/dev/actions.md). */
#ifndef ENGINE_ACTION_H
#define ENGINE_ACTION_H

#include "engine/action/admit.h"

enum { ACTION_OPTIONS_MAX = 16, ACTION_OBJECTS_SIZE = 4096 };

enum action_object { OBJECT_CLUSTER, OBJECT_NODE, OBJECT_VM };
enum action_value { VALUE_NONE, VALUE_NODE, VALUE_SECONDS, VALUE_TEXT };

struct action_type;
struct operation;

/* Takes the rows of a step. Returns 0, or an error that it has put in op->err. */
typedef int (*action_read_fn)(struct operation *op, const struct step_row *rows, size_t n);

struct action_survey {
	const char *step;
	action_read_fn read; /* may set op->survey to another one, which runs next */
	const char *text;    /* action.text; may be NULL */
	bool optional;       /* if it fails, the proposal stays as it is */
};

struct action_option {
	const char *name; /* NULL ends the list */
	enum action_value value;
	const char *help; /* N_() */
	const char *arg;  /* N_(): the help's word for a VALUE_TEXT, such as "DIR" */
	bool required;
	bool positional;  /* the value may follow the object without the option's name */
	const struct action_type *variant; /* runs instead if the option is given; may be NULL */
};

struct action_request {
	const struct action_type *type;
	char object[NAME_SIZE];                     /* the VM or the node; "" for the cluster */
	char others[ACTION_OBJECTS_SIZE];           /* more VMs, each with a newline after it */
	char values[ACTION_OPTIONS_MAX][PATH_SIZE]; /* of type->options; "" = not given */
	bool dry;                                   /* end after the preview */
	bool asks_backup; /* without --from, the user chooses among several backups */
	const char *asks; /* an option that a cockpit has to ask for; may be NULL */
	bool asks_names;  /* even where a yes is enough: --confirm */
	bool abandons; /* give up the same request, which is unfinished */
	bool holds;  /* end after the question, until operation_resume() */
	bool agreed; /* the caller has asked already; names are still asked for */
};

/* An entry of a cockpit's menu. wizard/cockpit/groups.c gives it its place. */
struct action_offer {
	struct action_request request;
	char label[256];
};

struct action_menu {
	const struct status *status;
	const struct status_node *node; /* the row: a node, a VM, or else the cluster */
	const struct status_vm *vm;
	const struct action_type *type; /* whose offers are being added */
	VEC(struct action_offer) offers;
};

struct action_type {
	const char *name;   /* the command */
	const char *help;   /* N_() */
	/* For an action whose command is written by hand, and takes --vm=VM: "drill restore". */
	const char *command;
	const char *button; /* N_() */
	enum action_object object;
	struct action_option options[ACTION_OPTIONS_MAX + 1];
	struct tolerance tolerates;
	/* Optional. The VM need not be in the cluster file, and then this variant runs. */
	const struct action_type *absent;

	bool several;    /* it takes several VMs */
	bool in_turn;    /* its command does, and runs one operation for each (request_split) */
	bool places_vms; /* the nodes are asked what each VM needs */
	bool whatif;     /* the check of its first step tells what the cluster would do */
	bool typed;      /* the object's name has to be typed. The cluster's covers every guest */
	bool only_reads; /* it ends after propose(), and needs neither a question nor the lock */
	bool borrows_section; /* for a VM that the file lacks, the one that was applied last */
	bool takes_unlisted; /* a VM that the file lacks must be in the cluster (unlisted.h) */
	bool urgent;     /* faults of the admin host's own files do not stop it */

	/* Optional. Before any machine is contacted: 0 or E_INPUT. */
	int (*validate)(const struct model *m, const struct action_request *r, struct err *err);
	/* Optional. A check that runs after propose(), which is then called again. */
	struct action_survey survey;
	/* Sets the title, the steps and the effects from op->status. 0, or operation_refuse(). */
	int (*propose)(struct operation *op);
	/* Optional. Judges a check of vm/disk for op->added. Returns as propose(). */
	int (*examine)(struct operation *op, const struct run *check);
	/* The rest is optional. After the what-if; returns likewise. */
	int (*judge)(struct operation *op);
	/* After the last step, with a new op->status: calls operation_undone() for what is left. */
	void (*verify)(struct operation *op);
	/* The last sentence of the result. */
	void (*result_add)(struct str *out, const struct operation *op);
	/* Calls action_offer() for each use that the menu's row has now. */
	void (*offer)(struct action_menu *menu);
};

/* ---- table.c ---- */

extern const struct action_type *const action_types[]; /* ends with NULL */
/* `update` is made of the first two. The third is a part of `apply`, and not in the table. */
extern const struct action_type action_drain, action_resume, action_replace;

const struct action_type *action_find(const char *name); /* NULL = there is none */
#define action_takes_several(type) ((type)->several || (type)->in_turn)
/* Fills menu->offers, which the caller frees. */
void action_menu_fill(struct action_menu *menu);
struct action_request *action_offer(struct action_menu *menu, const char *label);
/* An entry with this option. One that has a value is asked for. */
struct action_request *action_offer_with(struct action_menu *menu, const char *option,
					 const char *label);
/* "move VM [NODE], start VM, …" */
void action_usage_add(struct str *out);

/* ---- request.c ---- */

/* The option's value, "yes" for one without a value, or "" if it is not given. */
const char *request_get(const struct action_request *r, const char *option);
/* False if the action has no such option, or the value is too long. */
bool request_set(struct action_request *r, const char *option, const char *value);
/* Adds a VM or node, unless it is there already. False if there is no room for it. */
bool request_add_object(struct action_request *r, const char *name);
bool request_has_object(const struct action_request *r, const char *name);
/* One valid request for each VM, by falling priority and then as given. The caller frees them. */
struct action_request *request_split(const struct model *m, const struct action_request *r,
				     size_t *n);
/* The VM that it creates, or else its object. */
const char *request_subject(const struct action_request *r);
/* It creates a VM that the file has. That is an error unless the cluster has its record. */
bool request_name_is_taken(const struct model *m, const struct action_request *r);
/* "web, db" */
void request_objects_add(struct str *out, const struct action_request *r);
/* The action's positional option, or NULL. */
const struct action_option *request_positional(const struct action_type *type);
/* A required option that is not given, or NULL. */
const struct action_option *request_missing(const struct action_request *r);
/* r->type, or the variant that an option chooses. */
const struct action_type *request_variant(const struct action_request *r);
/* 0, or E_INPUT if the cluster file has no such VM. */
int request_vm_check(const struct model *m, const char *name, struct err *err);
/* 0, or E_INPUT for a bad value, or a VM or node that the cluster file does not have. */
int request_validate(const struct model *m, const struct action_request *r, struct err *err);
/* "move web hv-2", "resume hv-1 --stay": the form that exercises use. False for other text. */
bool request_parse(struct action_request *ret, const char *text);
void request_text_add(struct str *out, const struct action_request *r);
/* "bascule drain my.ini hv-2 --world=lab", quoted for a shell. Without ws, the path is FILE. */
void request_command_add(struct str *out, const struct action_request *r,
			 const struct workspace *ws);

#endif
