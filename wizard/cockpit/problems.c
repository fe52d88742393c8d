/* The cockpit's short account of a status: equal problems as one line, and the notes on waiting
 * updates as one for all nodes. */
#include "wizard/cockpit/cockpit.h"

#include <ctype.h>
#include <string.h>
#include "base/nls.h"
#include "engine/view/advice.h"

enum { TEXT_MAX = 4096 };

/* ---- problems ---- */

static bool
is_name_part(char c)
{
	return isalnum((unsigned char)c) || c == '-';
}

/* True if the texts differ only in that one has the name `a` where the other has `b`. */
static bool
texts_match(const char *left, const char *a, const char *right, const char *b)
{
	size_t na = strlen(a), nb = strlen(b);

	for (bool within = false; *left || *right;) {
		if (!within && str_starts(left, a) && str_starts(right, b) &&
		    !is_name_part(left[na]) && !is_name_part(right[nb])) {
			left += na;
			right += nb;
		} else if (*left++ != *right++) {
			return false;
		}
		within = is_name_part(left[-1]);
	}
	return true;
}

const char *
cockpit_outlook(const struct cockpit *c)
{
	return c->status ? c->status->outlook : "";
}

/* In an outage, the cause need not be sought for each consequence, nor for the storage. */
static bool
repair_find(const struct cockpit *c, const struct status_trouble *t, struct offer *ret)
{
	if (!cockpit_repair(c, t, ret))
		return false;
	if (ret->kind != OFFER_WHY || !*cockpit_outlook(c))
		return true;
	return t == c->status->shown.at[0] && *t->id;
}

/* One digit must repair all that its line names. */
static bool
repair_merge(const struct cockpit *c, struct cockpit_problem *p, const struct status_trouble *t)
{
	struct offer own;
	bool has_repair = repair_find(c, t, &own);

	if (!has_repair || !p->has_repair)
		return has_repair == p->has_repair;
	if (own.kind != p->repair.kind || own.request.type != p->repair.request.type)
		return false;
	if (own.kind != OFFER_OPERATION || !strcmp(own.request.object, p->repair.request.object))
		return true;
	return own.request.type->several &&
	       request_add_object(&p->repair.request, own.request.object);
}

static bool
problem_merge(const struct cockpit *c, struct cockpit_problem *p, const struct status_trouble *t)
{
	const struct status *s = c->status;
	const char *first = status_subject(s, p->trouble), *name = status_subject(s, t);

	if (t->kind != p->trouble->kind || t->level != p->trouble->level || !*first || !*name ||
	    !strcmp(first, name))
		return false;
	if (!status_are_alike(s, p->trouble, t) &&
	    !texts_match(p->trouble->text, first, t->text, name))
		return false;
	if (!repair_merge(c, p, t))
		return false;
	if (p->count < STATUS_NAMED)
		p->names[p->count] = name;
	p->count++;
	return true;
}

void
cockpit_problems(const struct cockpit *c, struct cockpit_problems *out)
{
	const struct status *s = c->status;

	out->all.n = 0;
	for (size_t k = 0; s && k < s->shown.n; k++) {
		const struct status_trouble *t = s->shown.at[k];
		size_t i = 0;

		while (i < out->all.n && !problem_merge(c, &out->all.at[i], t))
			i++;
		if (i < out->all.n)
			continue;
		struct cockpit_problem *p = vec_add(&out->all);

		*p = (struct cockpit_problem){ .trouble = t, .count = 1,
					       .names = { status_subject(c->status, t) } };
		p->has_repair = repair_find(c, t, &p->repair);
	}
}

void
cockpit_problem_add(struct str *out, const struct cockpit *c, const struct cockpit_problem *p)
{
	const struct status_trouble *t = p->trouble;
	bool forecast = t->kind == TROUBLE_NO_RESERVE;
	CLEAN_STR names = STR_INIT(TEXT_MAX);

	status_names_add(&names, p->names, p->count, STATUS_NAMED,
			 forecast && p->count <= STATUS_NAMED);
	if (p->count > 1 && (!forecast || p->count <= STATUS_NAMED) &&
	    status_plural_add(out, c->status, t, names.s))
		return;
	/* The names come first, since the end of a long line is cut off. */
	if (p->count > 1)
		str_addf(out, _("For %s alike: "), names.s);
	advice_add(out, t->text);
}

bool
cockpit_problem_repair(const struct cockpit *c, size_t i, struct offer *ret)
{
	struct cockpit_problems problems = { 0 };

	cockpit_problems(c, &problems);
	bool found = i < problems.all.n && problems.all.at[i].has_repair;

	if (found)
		*ret = problems.all.at[i].repair;
	vec_free(&problems.all);
	return found;
}

bool
cockpit_has_outlook(const struct cockpit *c, const struct cockpit_problem *p)
{
	return *cockpit_outlook(c) && p->trouble == c->status->shown.at[0];
}

/* ---- notes ---- */

void
cockpit_updates_add(struct str *out, const struct cockpit *c)
{
	const struct status_node *n;
	size_t unpatched = 0, unbooted = 0;

	vec_each(n, &c->status->nodes) {
		unpatched += n->updates.count > 0;
		unbooted += n->updates.reboot_s > 0;
	}
	if (unpatched)
		str_addf(out, P_("Security updates are waiting on %zu node.",
				 "Security updates are waiting on %zu nodes.", unpatched),
			 unpatched);
	else if (unbooted)
		str_addf(out, P_("%zu node is waiting for a reboot.",
				 "%zu nodes are waiting for a reboot.", unbooted), unbooted);
	if (unpatched || unbooted)
		str_addf(out, " %s", _("Press I to update."));
}

void
cockpit_notes_add(struct str *out, const struct cockpit *c)
{
	CLEAN_STR updates = STR_INIT(TEXT_MAX);

	cockpit_updates_add(&updates, c);
	if (updates.len)
		str_addf(out, "%s\n", updates.s);
	for (size_t i = 0; i < c->status->notes.n; i++) {
		const struct status_note *note = &c->status->notes.at[i];

		if (note->waiting && !(note->node->roles & ROLE_HYPERVISOR)) {
			str_addf(out, _("%s. F4 shows the command.\n"), note->waiting);
		} else if (!note->waiting || !updates.len) {
			advice_add(out, note->text);
			if (note->quorum_edit && c->host.edits)
				str_addf(out, " %s", _("Press Q to see it."));
			str_addc(out, '\n');
		}
	}
}
