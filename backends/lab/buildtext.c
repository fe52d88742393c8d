/* The messages of lab/build.sh. */
#include "backends/lab/buildtext.h"

#include <string.h>
#include "base/alloc.h"
#include "base/nls.h"
#include "base/str.h"

/* Each has at most one %s. */
static const char *const messages[] = {
	N_("the demo guest: a small kernel and one program"),
	N_("packages: Debian %s, all roles"),
	N_("kernel and initrd"),
	N_("disk: %s, sparse"),
	N_("done: %s on disk"),
	N_("build.sh: %s is missing"),
	N_("install it: apt-get install %s"),
	N_("build.sh: the lab has no Debian %s"),
	N_("BASCULE_LAB_DEBIAN is 12 or 13"),
	N_("build.sh: %s has no range in /etc/subuid"),
	N_("as root: %s"),
	N_("build.sh: mmdebstrap could not put the packages together"),
	N_("all it said is in %s; most often the Debian mirror cannot be reached"),
	N_("build.sh: mke2fs could not fill the disk"),
	N_("is there room in the cache folder?"),
};

/* NULL if the line is not this message. */
static char *
message_translate(const char *message, const char *line)
{
	const char *text = _(message), *from = strstr(message, "%s"), *to = strstr(text, "%s");

	if (!from || !to)
		return strcmp(message, line) ? NULL : xstrdup(text);
	size_t before = (size_t)(from - message);

	if (strncmp(line, message, before) != 0 || !str_ends(line + before, from + 2))
		return NULL;
	return xasprintf("%.*s%.*s%s", (int)(to - text), text,
			 (int)(strlen(line + before) - strlen(from + 2)), line + before, to + 2);
}

char *
build_text_translate(const char *line)
{
	char *text = NULL;

	for (size_t i = 0; !text && i < sizeof messages / sizeof *messages; i++)
		text = message_translate(messages[i], line);
	return text ? text : xstrdup(line);
}
