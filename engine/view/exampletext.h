/* The example cluster files, as a user gets them to read and edit. */
#ifndef ENGINE_EXAMPLETEXT_H
#define ENGINE_EXAMPLETEXT_H

#include "base/err.h"
#include "base/str.h"

/* Reads etc/NAME.ini, or its twin with comments in the user's language. */
int example_text_read(const char *name, struct str *out, struct err *err);

#endif
