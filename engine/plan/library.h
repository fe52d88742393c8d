/* The shell library travels in parts: a script gets the definitions that it names, directly or through one
 * another. A busy machine reads every line that is sent to it, and most scripts need few of them. */
#ifndef ENGINE_LIBRARY_H
#define ENGINE_LIBRARY_H

#include <stdbool.h>
#include <stddef.h>
#include "base/str.h"

/* Adds what the script needs of the libraries, in their order. A definition begins its line, as `name()` or
 * `name=`; a function ends with a line `}` or on its first one, anything else with an empty line. What is no
 * definition always comes. A name counts wherever it stands, in a string too: `$1` may call it. */
void library_link(const char *const *libraries, size_t n, const char *script, struct str *out);
/* The same for a reader, and for PowerShell (`function name`) too: what the script and bascule_run
 * need, each after an empty line and with its comment. What the script redefines is left out. */
void library_excerpt(const char *library, bool powershell, const char *script, struct str *out);

/* library_link() in steps, for many scripts: each text is scanned once. The libraries and the
 * constant texts must outlive it. */
struct library;
struct library *library_new(const char *const *libraries, size_t n);
struct library *library_free(struct library *l); /* returns NULL */
bool library_defines(const struct library *l, const char *name, size_t len);
void library_want(struct library *l, const char *text, size_t n);
void library_want_constant(struct library *l, const char *text);
/* Adds what was wanted since the last call. */
void library_write(struct library *l, struct str *out);

#endif
