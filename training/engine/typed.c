/* Reads durations and words, in English and French. */
#include "training/engine/typed.h"

#include <stdlib.h>
#include <string.h>
#include "base/alloc.h"
#include "base/str.h"
#include "base/text.h"
#include "engine/model/duration.h"

/* In an answer, "1:30" and "1'30" are minutes and seconds. */
long
typed_seconds(const char *text)
{
	CLEANUP(freep) char *copy = xstrdup(text);
	char *mark = strpbrk(copy, ":'");
	int64_t ms;
	if (mark && (*mark != ':' || mark[1]))
		*mark = 'm';
	if (!duration_parse(copy, DURATION_SECONDS, &ms) || ms > DURATION_WEEKS)
		return -1;
	return (long)((ms + 500) / 1000);
}

bool
typed_begins(const char *text, const char *words)
{
	size_t n = 0;
	return *words && text_find(text, words, &n) == text && strchr(" ,:;.", text[n]);
}
