/* Splits the arguments of an action on several VMs. */
#include "engine/plan/actionargs.h"

#include <string.h>
#include "base/str.h"

/* The first line of the table that begins and ends with these texts, or NULL. */
static char *
line_find(struct arena *arena, const char *table, const char *start, const char *end)
{
	CLEANUP(freep) char *copy = xstrdup(table ? table : "");

	for (char *rest = copy, *line; (line = strsep(&rest, "\n"));)
		if (str_starts(line, start) && str_ends(line, end))
			return arena_strdup(arena, line);
	return NULL;
}

const struct action_args *
action_args_of_vm(struct arena *arena, const struct action_args *all, const char *name)
{
	const char *row = line_find(arena, all->vms, "", arena_printf(arena, "\t%s", name));

	if (!row)
		return NULL;
	const char *id = arena_printf(arena, "%.*s\t", (int)strcspn(row, "\t"), row);
	const char *move = line_find(arena, all->moves, id, "");
	struct action_args *own = arena_alloc(arena, sizeof *own);

	*own = *all;
	own->vm = name;
	own->vms = arena_printf(arena, "%s\n", row);
	own->moves = move ? arena_printf(arena, "%s\n", move) : "";
	own->to = move ? strrchr(move, '\t') + 1 : all->to;
	return own;
}
