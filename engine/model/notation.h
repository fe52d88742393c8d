/* Other ways to write a value, and the one way in which the model keeps it. */
#ifndef ENGINE_MODEL_NOTATION_H
#define ENGINE_MODEL_NOTATION_H

#include "base/str.h"
#include "engine/model/duration.h"
#include "engine/model/field.h"

/* Appends this value of the field in its usual form, or else as it is. E_INPUT if ambiguous. */
int notation_add(struct str *out, const struct field *f, const char *text, struct err *err);
/* The unit and limits of a setting that is a duration. The unit of another is DURATION_NONE. */
struct duration_range notation_duration(const struct field *f);
/* "yes" for on, true, oui and the like, "no" for their opposites, and otherwise the text. */
const char *notation_yes_or_no(const char *text);
/* The text between a pair of quotes around it, which the caller frees; NULL if it has none. */
char *notation_unquote(const char *text);
/* Drops the quotes around the name of a LUN or the like, unless its section has them too. */
void notation_references_unquote(struct model *m);
/* Whether the answer to a question is yes, in English or in the user's language. */
bool notation_agrees(const char *answer);
/* The first character of a path that cannot be seen, or that looks like '-'; 0 if it has none. */
unsigned notation_odd_character(const char *path);

#endif
