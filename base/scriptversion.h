/* The version line of a key script or of piped answers. Keys that were written for other screens
 * could confirm anything, so only a script with the current line may reach machines. A process
 * plays at most one script, and the state here is that script's. */
#ifndef BASE_SCRIPTVERSION_H
#define BASE_SCRIPTVERSION_H

#include <stdbool.h>

#include "base/err.h"

/* Raise it when a key, an id or a question changes its meaning. */
enum { SCRIPT_VERSION = 5 };

/* 1 for the current version line, 0 for a line that names no version, and E_INPUT for any other.
 * `start cockpit` stood in its place in the earliest scripts. */
int script_version_parse(const char *line, struct err *err);
/* Records that a script is being played, and whether it began with the version line. */
void script_version_set(bool given);
/* Call it with each line of standard input. True if that is the version line at the start of a
 * pipe, and so no answer. Exits with 2 if it names another version. */
bool script_version_take(const char *line);
/* Call it before lab or real machines are used. Exits with 2 in a script without the line. */
void script_version_require(void);

#endif
