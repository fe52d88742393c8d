/* One refusal with several causes. */
#include "engine/model/causes.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "base/str.h"

/* False if it does not fit with `spare` bytes left over. */
static bool
text_append(char *text, size_t size, size_t spare, const char *separator, const char *more)
{
	size_t used = strlen(text);

	if (strstr(text, more))
		return true;
	if (used + strlen(separator) + strlen(more) + spare >= size)
		return false;
	snprintf(text + used, size - used, "%s%s", used ? separator : "", more);
	return true;
}

int
causes_add(struct err *all, const struct err *one)
{
	const char *separator = _("; "), *rest = _("and more");

	if (!all->code) {
		*all = *one;
	} else if (!one->code || all->flaw == FLAW_MANY) {
		return all->code;
	} else if (text_append(all->what, sizeof all->what, strlen(separator) + strlen(rest),
			       separator, one->what)) {
		text_append(all->hint, sizeof all->hint, 0, " ", one->hint);
	} else {
		text_append(all->what, sizeof all->what, 0, separator, rest);
		all->flaw = FLAW_MANY;
	}
	return all->code;
}
