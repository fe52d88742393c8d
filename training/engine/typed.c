/* Reads durations and words, in English and French. */
#include "training/engine/typed.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include "base/str.h"
#include "base/text.h"

static void
blanks_skip(const char **text)
{
	while (**text == ' ' || str_starts(*text, "\u00a0"))
		*text += **text == ' ' ? 1 : strlen("\u00a0");
}

/* Takes "90" or "1,5" off the text: in thousandths, -1 where there is no number. */
static long long
number_take(const char **text)
{
	size_t n = strspn(*text, "0123456789");
	if (!n || n > 5)
		return -1;
	long long number = strtoll(*text, NULL, 10) * 1000;
	*text += n;
	if ((**text == '.' || **text == ',') && isdigit((unsigned char)(*text)[1]))
		for (int unit = 100; isdigit((unsigned char)*++*text); unit /= 10)
			number += (**text - '0') * unit;
	blanks_skip(text);
	return number;
}

/* Takes one of these words off the text; a longer word must come before its beginning. */
static bool
word_take(const char **text, const char *const *words)
{
	for (; *words; words++)
		if (!strncasecmp(*text, *words, strlen(*words))) {
			*text += strlen(*words);
			*text += **text == '.';
			blanks_skip(text);
			return true;
		}
	return false;
}

long
typed_seconds(const char *text)
{
	static const char *const minutes[] = { "minutes", "minute", "mins", "min", "mn",
					       "m",	  ":",	    "'",    NULL };
	static const char *const seconds[] = { "secondes", "seconds", "seconde", "second",
					       "secs",	   "sec",     "s",	 NULL };
	static const char *const joins[] = { "and", "et", NULL };
	long long ms = number_take(&text);
	bool colon = *text == ':';
	if (ms < 0)
		return -1;
	if (word_take(&text, minutes)) {
		bool joined = word_take(&text, joins);
		long long more = number_take(&text);
		if (more < 0 && (colon || joined || *text))
			return -1;
		ms = ms * 60 + (more < 0 ? 0 : more);
	}
	word_take(&text, seconds);
	return *text ? -1 : (long)((ms + 500) / 1000);
}

bool
typed_begins(const char *text, const char *words)
{
	size_t n = 0;
	return *words && text_find(text, words, &n) == text && strchr(" ,:;.", text[n]);
}
