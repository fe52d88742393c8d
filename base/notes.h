/* Mistakes in a text that a person wrote, told one after the other to whoever reads it for them. */
#ifndef BASE_NOTES_H
#define BASE_NOTES_H

#include <stddef.h>

#include "base/err.h"

/* line 0: none, or the sentence has it already. */
typedef void (*note_fn)(void *ctx, int line, const struct err *err);

struct notes {
	note_fn fn; /* NULL = they are only counted */
	void *ctx;
	int code; /* of each; 0 = E_INPUT */
	const char
		*path; /* stands before each sentence, with its line; NULL = fn() knows the file */
	size_t n;      /* so far */
};

/* hint: what to write instead; may be NULL. */
void notes_add(struct notes *notes, int line, const char *hint, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));
/* Likewise for an error that is filled in already. It keeps its flaw. */
void notes_put(struct notes *notes, int line, const struct err *mistake);
/* A note_fn that keeps the first error in a struct err. */
void note_keep_first(void *err, int line, const struct err *why);

#endif
