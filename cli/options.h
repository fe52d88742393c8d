/* Command-line options. Each command lists its own: parsing, --help and shell completion
 * come from that list. */
#ifndef CLI_OPTIONS_H
#define CLI_OPTIONS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include "base/nls.h"
#include "base/vec.h"
#include "engine/action/action.h"
#include "engine/model/model.h"

/* A VEC of borrowed texts with a name, so that the table can point at one. */
struct words {
	const char **at;
	size_t n, cap;
};

/* What the command line said. Texts are borrowed from argv, lists are split copies. */
struct options {
	struct words words; /* what is no option: FILE first */
	bool understood;    /* options_parse() has accepted it */
	int world;               /* enum world */
	bool world_given;
	bool file_swallowed; /* as in "--html my.ini": the value may have been meant as FILE */
	struct {
		const char *sentence; /* that names it; NULL = FILE was typed */
		bool secrets;         /* `secrets` comes from it */
		bool lasts;           /* the next command without FILE gets the same one */
	} current; /* the current cluster, where it stands in for FILE */
	bool forget; /* of `use` */
	int last;    /* of `history`; -1 = not given */
	bool dry;
	bool abandon;
	bool commands; /* of `plan` */
	bool by_hand;  /* of `check` */
	const char *record;
	const char *windows; /* of `doctor`, as the next */
	bool with_job;
	const char *account, *peer;
	const char *through;
	/* After options_parse() a list ends with a NULL that is not counted; `at` is NULL when
	 * the option was not given. */
	struct words only, nodes, confirm;
	VEC(char *) owned; /* the copies the lists point into */
	bool proofs_later, yes, json, verbose, quiet;
	const char *secrets;
	const char *target, *chap_user, *initiator, *via; /* of `probe` */
	bool install_key;                                 /* of `new` */
	const char *portal;                               /* of `new` */
	int timeout_s;                                    /* of `probe`, `health`; 0 = its own */
	bool probe, wait;                                 /* of `nas` */
	const char *faults;
	int speed; /* virtual ms per real second; 0 = at once; -1 = by the terminal */
	bool nagios;            /* of `check`, as the next */
	const char *prometheus; /* file; "-" = stdout */
	const char *html; /* of `report` */
	int diff;         /* likewise: a run of the journal, 0 = none */
	int verb;     /* enum verb, of `script` */
	int platform; /* enum platform; -1 = the cluster file's */
	const char *lab_nodes, *to; /* of `lab`: how many hypervisors, the checkpoint */
	bool now, force, between;
	const char *from; /* of `exercise`: a folder with more of them */
	int seed, minutes; /* likewise, of an exam; 0 = not given */
	bool csv;
	bool load;          /* of `status` */
	bool watch;         /* of `status`, as the next */
	const char *save;   /* the file for `health` */
	const char *notify; /* a shell command */
	const char *since, *until; /* of `why`; the first also of `plan` and the dry run */
	const struct action_type *action; /* that the command runs, or NULL */
	struct {
		bool flag;
		const char *text;
	} given[ACTION_OPTIONS_MAX]; /* for each of its options */
	const char *vm, *node; /* of `drill`; its destination is `to` */
	bool all_vms;          /* of `backup` */
	int color; /* enum theme_color, of the wizard */
	bool demo, linear, ascii, mouse;
	const char *shot;
};

enum option_type {
	OPTION_FLAG, OPTION_TEXT, OPTION_LIST, OPTION_NUMBER, OPTION_CHOICE,
	OPTION_SECONDS, OPTION_MINUTES, /* a duration, stored as an int of that unit */
	OPTION_FACTOR,                  /* stored as an int of thousandths */
};

struct option_row {
	const char *name; /* "through" */
	char letter;      /* 'v', or 0 */
	const char *arg;  /* N_() "CHAPTER"; NULL = takes none */
	enum option_type type;
	size_t offset;    /* OPTION_AT(member) */
	const char *help; /* N_() one line */
	const char *const *choices;
};

#define OPTION_AT(member) offsetof(struct options, member)

extern const struct option_row options_none[];
extern const char *const option_worlds[], *const option_colors[], *const option_platforms[];

/* Rows that several commands share. An option of one command is written in that command's file. */
#define OPT_WORLD \
	{ "world", 0, N_("WORLD"), OPTION_CHOICE, OPTION_AT(world), \
	  N_("real (default), lab or simulated"), option_worlds }
#define OPT_THROUGH \
	{ "through", 0, N_("CHAPTER"), OPTION_TEXT, OPTION_AT(through), \
	  N_("up to this chapter, with its dependencies"), NULL }
#define OPT_ONLY \
	{ "only", 0, N_("STEP,…"), OPTION_LIST, OPTION_AT(only), \
	  N_("only these steps or chapters"), NULL }
#define OPT_NODES \
	{ "nodes", 0, N_("NODE,…"), OPTION_LIST, OPTION_AT(nodes), \
	  N_("only these nodes"), NULL }
#define OPT_PROOFS \
	{ "proofs", 0, "later", OPTION_FLAG, OPTION_AT(proofs_later), \
	  N_("run tests last if no task depends on them"), NULL }
#define OPT_YES \
	{ "yes", 'y', NULL, OPTION_FLAG, OPTION_AT(yes), \
	  N_("run reversible and disruptive tasks without asking"), NULL }
#define OPT_CONFIRM \
	{ "confirm", 0, N_("NAME"), OPTION_LIST, OPTION_AT(confirm), \
	  N_("allow stopping or erasing this object (repeatable)"), NULL }
#define OPT_SECRETS \
	{ "secrets", 0, N_("FILE|fd:N"), OPTION_TEXT, OPTION_AT(secrets), \
	  N_("read passwords from NAME=VALUE lines"), NULL }
#define OPT_SPEED \
	{ "speed", 0, N_("N"), OPTION_FACTOR, OPTION_AT(speed), \
	  N_("simulation speed factor; 0 = as fast as possible"), NULL }
#define OPT_DRY_RUN \
	{ "dry-run", 'n', NULL, OPTION_FLAG, OPTION_AT(dry), \
	  N_("check the machines and list what would change"), NULL }
#define OPT_SINCE \
	{ "since", 0, N_("OLD.ini"), OPTION_TEXT, OPTION_AT(since), \
	  N_("compare with this file, not the last apply; none: a first build"), NULL }
#define OPT_ABANDON \
	{ "abandon", 0, NULL, OPTION_FLAG, OPTION_AT(abandon), \
	  N_("give up this command, if status calls it unfinished"), NULL }
#define OPT_RECORD \
	{ "record", 0, N_("DIR"), OPTION_TEXT, OPTION_AT(record), \
	  N_("write a transcript of each node to this directory"), NULL }
#define OPT_FAULTS \
	{ "faults", 0, N_("FILE"), OPTION_TEXT, OPTION_AT(faults), \
	  N_("faults to inject into the simulation"), NULL }
#define OPT_PLATFORM \
	{ "platform", 0, N_("NAME"), OPTION_CHOICE, OPTION_AT(platform), \
	  N_("linux or hyperv (default: the cluster's platform)"), option_platforms }
#define OPT_HTML \
	{ "html", 0, N_("FILE"), OPTION_TEXT, OPTION_AT(html), \
	  N_("write the report as one HTML file"), NULL }
#define OPT_JSON \
	{ "json", 0, NULL, OPTION_FLAG, OPTION_AT(json), \
	  N_("one JSON object per line"), NULL }
#define OPT_QUIET \
	{ "quiet", 'q', NULL, OPTION_FLAG, OPTION_AT(quiet), \
	  N_("print errors only"), NULL }
#define OPT_VERBOSE \
	{ "verbose", 'v', NULL, OPTION_FLAG, OPTION_AT(verbose), \
	  N_("also show reasons, dependencies and task output"), NULL }
#define OPT_LINEAR \
	{ "linear", 0, NULL, OPTION_FLAG, OPTION_AT(linear), \
	  N_("line-by-line prompts instead of full screens"), NULL }
#define OPT_COLOR \
	{ "color", 0, N_("WHEN"), OPTION_CHOICE, OPTION_AT(color), \
	  N_("auto, always or never (auto respects NO_COLOR)"), option_colors }
#define OPT_ASCII \
	{ "ascii", 0, NULL, OPTION_FLAG, OPTION_AT(ascii), \
	  N_("draw with ASCII characters only"), NULL }
#define OPT_MOUSE \
	{ "mouse", 0, NULL, OPTION_FLAG, OPTION_AT(mouse), \
	  N_("enable the mouse: wheel, rows, key bar"), NULL }
#define OPT_SHOT \
	{ "shot", 0, N_("FILE"), OPTION_TEXT, OPTION_AT(shot), \
	  N_("run this key script and print the screens"), NULL }

struct services;
struct verb_entry;

/* Reads argv[1..], with the current cluster for a FILE that is left out. Returns false after a
 * message on stderr. Call options_done() in both cases. */
bool options_parse(struct options *o, const struct verb_entry *v, const struct services *sv,
		   int argc, char **argv);
void options_done(struct options *o);
/* The command's option with this name of n bytes, or NULL. */
const struct option_row *option_find(const struct verb_entry *v, const char *name, size_t n);
/* A name and its explanation in two columns, wrapped at 80. */
void help_row_print(FILE *to, const char *name, const char *text);
/* The lines "  --through=CHAPTER  …" of this command. */
void options_print(FILE *to, const struct verb_entry *v);
/* Was this flag typed? For those that also say how a refused command line is told. */
bool options_have(int argc, char **argv, const char *flag);

#endif
