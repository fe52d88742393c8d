/* The names in a cluster file that a command line can hold. No machine is asked. */
#ifndef CLI_NAMES_H
#define CLI_NAMES_H

#include "cli/options.h"
#include "engine/journal/workspace.h"

enum {
	NAMES_VM = 1, NAMES_NODE = 2, NAMES_TARGET = 4, NAMES_DRILL = 8, NAMES_STEP = 16,
	NAMES_LUN = 32,
};

/* Reads the cluster file into ws and appends its names of these kinds, which are borrowed from ws.
 * Prints nothing. False if the file has errors. */
bool names_read(struct words *names, struct workspace *ws, const char *path, unsigned kinds);
/* The kinds of names that are values of this option; 0 = none. */
unsigned names_of_option(const struct option_row *r);
/* `bascule completion names -- WORD…`: prints the names that fit in place of the last word. */
int names_complete(const struct services *sv, int argc, char **argv);
/* Sets the error for a word that is none of these names, with the nearest one. */
void names_refuse(struct err *err, const struct services *sv, const char *path, unsigned kinds,
		  const char *typed);

#endif
