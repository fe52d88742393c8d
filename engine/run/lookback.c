/* What a run that has ended knows beyond the states of its tasks. */
#include "engine/run/lookback.h"

#include <string.h>
#include "engine/run/confirm.h"
#include "engine/run/consent.h"
#include "engine/run/erasure.h"
#include "engine/run/hold.h"
#include "engine/run/link.h"
#include "engine/run/restart.h"
#include "engine/run/undo.h"

const struct err *
run_unreachable(const struct run *r, const struct node *node)
{
	struct link *const *l;

	vec_each(l, &r->links)
		if (node && (*l)->node == node && link_is_given_up(*l))
			return &(*l)->err;
	return NULL;
}

bool
run_counts_task(const struct run *r, const struct task *t)
{
	if (!t->precaution || t->part != PART_CONTEXT)
		return true;
	return task_gives(t, "reach") && t->state != TASK_OK && !run_unreachable(r, t->node);
}

const struct err *
run_fatal_error(const struct run *r)
{
	return r->fatal.code ? &r->fatal : NULL;
}

void
run_objection(struct run *r, struct task *t, struct str *out)
{
	consent_objection(r, t, out);
}

void
run_holds_find(struct run *r, const bool *fails, const struct task **ret)
{
	holds_assume(r, fails);
	for (size_t i = 0; i < r->plan->tasks.n; i++)
		hold_find(r, r->plan->tasks.at[i], &ret[i]);
	r->holds.assumed = NULL;
}

bool
run_confirmed(const struct run *r, const struct task *t)
{
	return confirm_is_given(r, confirm_object(r, t));
}

bool
run_found_data(const struct run *r, const struct task *t)
{
	return erasure_finds_data(r, t);
}

const char *
run_found_disks(const struct run *r, const char *vm)
{
	const struct obstacle *o;

	vec_each(o, &r->obstacles)
		if (word_in("disks other-disks", o->kind) && !strcmp(o->name, vm))
			return o->detail;
	return NULL;
}

void
run_describe_erasure(struct run *r, struct task *t)
{
	erasure_describe(r, t);
}

bool
run_found_member(const struct run *r, const struct node *n)
{
	return node_is_member(r, n);
}

void
run_refuse_undo(struct run *r)
{
	undo_refuse(r);
}

static void
processor_keep(void *kept, const char *key, const char *text)
{
	if (str_starts(key, "node.cpu"))
		values_set(kept, key, text);
}

struct values *
run_processors(const struct run *r)
{
	struct values *kept = values_new();

	values_each(r->values, processor_keep, kept);
	return kept;
}

void
run_inherit_secrets(struct run *r, const struct run *earlier)
{
	const struct secret_value *s;

	vec_each(s, &earlier->secrets) {
		struct secret_value copy = { xstrdup(s->name), xstrdup(s->value) };

		vec_push(&r->secrets, copy);
	}
}
