/* Suggests ids to the author of an exercise. */
#include "training/engine/candidates.h"

#include <string.h>
#include "base/nls.h"
#include "base/str.h"

enum { LIST_BYTES = 200, DISTANCE_MAX = 32 };

/* Removes the most similar id from the list. */
static const char *
nearest_take(struct candidates *c, const char *typed)
{
	size_t best = 0;
	for (size_t i = 1; i < c->ids.n; i++)
		if (str_distance(typed, c->ids.at[i], DISTANCE_MAX) <
		    str_distance(typed, c->ids.at[best], DISTANCE_MAX))
			best = i;
	const char *id = c->ids.at[best];
	memmove(c->ids.at + best, c->ids.at + best + 1, (--c->ids.n - best) * sizeof *c->ids.at);
	return id;
}

void
candidates_hint(struct candidates *c, const char *typed, struct err *err)
{
	CLEAN_STR list = STR_INIT(sizeof err->hint);
	while (c->ids.n) {
		const char *id = nearest_take(c, typed);
		bool fits = list.len + strlen(id) < LIST_BYTES;
		str_addf(&list, "%s%s", list.len ? ", " : "", fits ? id : "…");
		if (!fits)
			break;
	}
	if (list.len)
		err_hint(err, _("Candidates, closest first: %s"), str_text(&list));
	vec_free(&c->ids);
}
