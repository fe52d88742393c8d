/* Completing the commands in a sentence with the world and the file of the open cluster. */
#include "engine/view/advice.h"

#include <limits.h>
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/action/action.h"

enum { TEXT_MAX = 4 * 1024 * 1024 };

static struct {
	char path[PATH_MAX];
	enum world world;
	bool is_current;
} cluster;

void
advice_set_cluster(const char *path, enum world world, bool is_current)
{
	str_put(cluster.path, sizeof cluster.path, path ? path : "");
	cluster.world = world;
	cluster.is_current = is_current;
}

static bool
is_completed(const char *command, bool has_placeholder)
{
	const struct action_type *action = action_find(command);

	if (action)
		return has_placeholder || action->object == OBJECT_CLUSTER;
	if (word_in("backup console reboot script", command))
		return has_placeholder;
	return word_in("apply check doctor drill history nas plan report status teardown "
		       "update why", command);
}

/* The length of " FILE" at the start of the text, or 0. A step may have no translation. */
static size_t
placeholder_length(const char *text)
{
	const char *const words[] = { "FILE", _("FILE") };

	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (*text == ' ' && str_starts(text + 1, words[i]))
			return 1 + strlen(words[i]);
	return 0;
}

/* The world comes first, so that a line that is cut off never has the file without it. */
static void
cluster_add(struct str *out, const char *command)
{
	CLEAN_STR path = STR_INIT(TEXT_MAX);

	if (cluster.is_current && strcmp(command, "doctor")) /* doctor alone checks no cluster */
		return;
	if (cluster.world != WORLD_REAL)
		str_addf(out, " --world=%s", world_id(cluster.world));
	str_add(&path, *cluster.path == '-' ? "./" : "");
	text_clean(&path, cluster.path, strlen(cluster.path), false);
	shell_word_add(out, str_text(&path));
}

bool
advice_add(struct str *out, const char *text)
{
	bool found = false;
	const char *at;

	while (*cluster.path && (at = strstr(text, "bascule "))) {
		at += strlen("bascule ");
		size_t n = strspn(at, "abcdefghijklmnopqrstuvwxyz-");
		size_t placeholder = placeholder_length(at + n);
		CLEANUP(freep) char *command = xstrndup(at, n);

		str_addn(out, text, (size_t)(at + n - text));
		text = at + n;
		if (!n || !is_completed(command, placeholder))
			continue;
		cluster_add(out, command);
		text += placeholder;
		found = true;
	}
	str_add(out, text);
	return found;
}

void
advice_complete(struct str *text)
{
	CLEANUP(freep) char *before = xstrdup(str_text(text));

	str_clear(text);
	advice_add(text, before);
}

void
advice_print(FILE *to, const char *text)
{
	CLEAN_STR whole = STR_INIT(TEXT_MAX);

	advice_add(&whole, text);
	fputs(str_text(&whole), to);
}

bool
advice_line(const char *text, void (*line)(void *ctx, const char *text), void *ctx)
{
	CLEAN_STR whole = STR_INIT(TEXT_MAX);
	bool found = advice_add(&whole, text);

	if (found)
		line(ctx, str_text(&whole));
	return found;
}

void
advice_wrap(const char *text, int columns, void (*line)(void *ctx, const char *text), void *ctx)
{
	if (!advice_line(text, line, ctx))
		text_wrap(text, columns, line, ctx);
}
