/* The part of a Linux step's script that its check needs. A request carries some sixty scripts to
 * each node, and most of their text is for apply and undo. */
#ifndef ENGINE_CHECKTEXT_H
#define ENGINE_CHECKTEXT_H

#include "engine/plan/library.h"
#include "engine/plan/step.h"

struct check_text {
	char *python; /* the assignment of bascule_python, or "" if the check runs no Python */
	char *code;   /* the assignments, and the functions that the check can reach */
	const char *files; /* the function bascule_files, or "" if the check reads no file */
};

/* The three texts, in this order, replace s->script. A function is kept if kept text names it or
 * builds a name that fits it ("try_$kind"), or if it replaces one of the library. A script with
 * anything but comments, assignments and functions at its top level stays whole. */
struct check_text check_text_make(const struct step *s, const struct library *library);
void check_text_done(struct check_text *t);

#endif
