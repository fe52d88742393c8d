/* Writes Markdown in which names, paths and other texts of users stay text. */
#ifndef ENGINE_VIEW_MARKDOWN_H
#define ENGINE_VIEW_MARKDOWN_H

#include <stdio.h>

/* As part of one line that has begun. */
void markdown_text(FILE *to, const char *text);
/* A list item for each line. */
void markdown_list(FILE *to, const char *lines);
/* A code block, whose fence is longer than any in the text. The text ends with a newline. */
void markdown_block(FILE *to, const char *language, const char *text);

#endif
