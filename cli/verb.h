/* A command of the command line: one entry in its own file, and one row in cli/verbs.c. */
#ifndef CLI_VERB_H
#define CLI_VERB_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include "cli/names.h"
#include "cli/session.h"
#include "engine/run/run.h"

struct verb_entry {
	const char *name;
	const char *args;          /* N_() "FILE [OPTIONS]" */
	const char *help;          /* N_() one sentence */
	size_t min_args, max_args; /* arguments that are not options, FILE included */
	unsigned names[2];         /* NAMES_ bits: what the arguments after FILE can be */
	const struct option_row *options; /* ends with { 0 }; options_none if it has none */
	enum opening opens;        /* what the dispatcher loads before run() */
	/* Returns an exit code. The dispatcher closes the session afterwards. */
	int (*run)(struct session *s, const struct options *o);
	/* Optional. Called instead of run() after bad input was reported; returns the exit code. */
	int (*refused)(const struct options *o, int code);
	/* Optional. If the first argument is raw_word, run_raw() gets the command line unparsed. */
	const char *raw_word;
	int (*run_raw)(const struct services *sv, int argc, char **argv);
	/* Global options (--lang, --help) are read up to this many words; the rest belongs to
	 * another program. 0 = no limit. */
	int own_words;
	const struct action_type *action; /* that the command runs, or NULL */
};

const struct verb_entry *const *verbs(void); /* ends with NULL */
/* `exercise` is defined in training/, which nothing but bascule.c may call. */
void verbs_supply_exercise(const struct verb_entry *v);
/* The options of `bascule [FILE]`. It is not in verbs() and has no run(): bascule.c starts it. */
extern const struct verb_entry verb_wizard;

/* NULL when there is none. */
const struct verb_entry *verb_find(const char *name);
/* Parses argv (argv[0] is the command), opens the session, runs the command and closes the
 * session. Returns the exit code. */
int verb_run(const struct verb_entry *v, const struct services *sv, int argc, char **argv);
/* True if some command reads the next argument as the value of this option ("--name"). */
bool option_takes_value(const char *arg);
/* The index of the command, even a misspelt one, when options precede it. 0 = there is none. */
int options_verb(int argc, char **argv);
/* Reports that there is no such command, with a suggestion. Returns EXIT_INPUT. */
int verb_unknown(const char *name);
void verbs_usage(FILE *to);
void verb_usage(FILE *to, const struct verb_entry *v);

#endif
