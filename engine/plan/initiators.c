/* The prefix of the initiator names: see initiators.h. */
#include "engine/plan/initiators.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include "base/alloc.h"
#include "engine/model/target.h"

static const char key[] = "cluster.iqn_prefix";

static bool
same_prefix(const char *a, const char *b)
{
	size_t n = strcspn(a, ":");

	return n == strcspn(b, ":") && strncasecmp(a, b, n) == 0;
}

/* A new target has no pinned LUN yet, wherever it stands in the file. */
static const char *
first_known_target(const struct values *v, const struct model *m)
{
	const struct target *t;
	const struct lun *l;

	vec_each(t, &m->targets)
		vec_each(l, &m->luns) {
			CLEANUP(freep) char *wwid = xasprintf("lun.wwid(%s)", l->name);

			if (*t->iqn && !strcmp(l->target, t->name) && values_is_pinned(v, wwid))
				return t->iqn;
		}
	return NULL;
}

void
initiators_recall(struct model *m, const char *pins_path)
{
	if (*m->cluster.iqn_prefix || !m->targets.n)
		return;
	struct values *v = values_new();

	values_load_pins(v, pins_path, &(struct err){ 0 });
	const char *kept = values_get(v, key);

	if (!kept)
		kept = first_known_target(v, m);
	if (kept && !same_prefix(kept, targets_first_iqn(m))) {
		CLEANUP(freep) char *prefix = xstrndup(kept, strcspn(kept, ":"));

		str_put(m->cluster.iqn_prefix, sizeof m->cluster.iqn_prefix, prefix);
	}
	values_free(v);
}

bool
initiators_pin(struct values *v, const struct model *m)
{
	const char *used = m->cluster.iqn_prefix, *kept = values_get(v, key);
	const struct target *t;
	bool needed = kept != NULL;

	if (!*used)
		used = targets_first_iqn(m);
	vec_each(t, &m->targets)
		needed |= *t->iqn && !same_prefix(t->iqn, targets_first_iqn(m));
	if (!needed || !*used || (kept && same_prefix(kept, used)))
		return false;
	CLEANUP(freep) char *prefix = xstrndup(used, strcspn(used, ":"));

	values_unpin(v, key);
	return !values_pin(v, key, prefix, &(struct err){ 0 });
}
