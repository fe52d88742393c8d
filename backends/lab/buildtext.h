/* Translates the messages of lab/build.sh. The script itself has no translations, because any
 * change to it makes every built image outdated. */
#ifndef BACKENDS_BUILDTEXT_H
#define BACKENDS_BUILDTEXT_H

/* The line in the user's language, or unchanged if it is no such message. The caller frees it. */
char *build_text_translate(const char *line);

#endif
