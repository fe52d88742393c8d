/* The list of known secrets, and their replacement by "***" in text that is shown or stored. */
#ifndef BASE_REDACT_H
#define BASE_REDACT_H

#include <stdbool.h>
#include <stddef.h>

/* Secrets of at least 4 bytes are remembered (zeroed at exit) for redact_add(). */
void redact_register(const char *value);
void redact_unregister(const char *value); /* wipes its copy */
void redact_forget(void);
struct str;
/* Appends text with every known secret replaced. */
void redact_add(struct str *out, const char *text, size_t n);
/* Of text that goes on later: a secret that its end may be the beginning of is kept back. How many
 * bytes were taken; the caller keeps the rest and puts what comes next behind it. */
size_t redact_add_part(struct str *out, const char *text, size_t n);
/* True when the text holds a known secret. */
bool redact_finds(const char *text, size_t n);

#endif
