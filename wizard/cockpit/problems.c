/* The cockpit's short account of a status: equal problems as one line, and the notes on waiting
 * updates as one for all nodes. */
#include "wizard/cockpit/cockpit.h"

#include <ctype.h>
#include <string.h>
#include "base/nls.h"
#include "engine/view/advice.h"

enum { TEXT_MAX = 4096 };

/* ---- problems ---- */

/* The name of the VM, LUN or node that the trouble is about, or "". */
static const char *
subject_of(const struct status *s, const struct status_trouble *t)
{
	const struct status_vm *v = *t->object ? status_vm(s, t->object) : NULL;

	return v ? v->name : *t->node ? t->node : t->object;
}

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

/* One digit must repair all that its line names. */
static bool
repair_merge(const struct cockpit *c, struct cockpit_problem *p, const struct status_trouble *t)
{
	struct offer own;
	bool has_repair = cockpit_repair(c, t, &own);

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
	const char *first = subject_of(c->status, p->trouble), *name = subject_of(c->status, t);

	if (t->kind != p->trouble->kind || t->level != p->trouble->level || !*first || !*name ||
	    !strcmp(first, name) || !texts_match(p->trouble->text, first, t->text, name) ||
	    !repair_merge(c, p, t))
		return false;
	if (p->count < COCKPIT_NAMED)
		p->names[p->count] = name;
	p->count++;
	return true;
}

void
cockpit_problems(const struct cockpit *c, struct cockpit_problems *out)
{
	const struct status_trouble *t;

	out->all.n = 0;
	if (!c->status)
		return;
	vec_each(t, &c->status->troubles) {
		size_t i = script_has(c->host.script, TRAIT_PANELS) ? 0 : out->all.n;

		while (i < out->all.n && !problem_merge(c, &out->all.at[i], t))
			i++;
		if (i < out->all.n)
			continue;
		struct cockpit_problem *p = vec_add(&out->all);

		*p = (struct cockpit_problem){ .trouble = t, .count = 1,
					       .names = { subject_of(c->status, t) } };
		p->has_repair = cockpit_repair(c, t, &p->repair);
	}
}

/* "web", "web and files", "web, files and db", or "web, files and 3 more". */
static void
names_add(struct str *out, const char *const *names, size_t n, bool either)
{
	size_t shown = n <= COCKPIT_NAMED ? n : COCKPIT_NAMED - 1;

	for (size_t i = 0; i < shown; i++)
		str_addf(out, !i ? "%s" : i + 1 < n ? ", %s" : either ? _(" or %s") : _(" and %s"),
			 names[i]);
	if (shown < n)
		str_addf(out, P_(" and %zu more", " and %zu more", n - shown), n - shown);
}

void
cockpit_problem_add(struct str *out, const struct cockpit *c, const struct cockpit_problem *p)
{
	const struct status_trouble *t = p->trouble;
	const struct status_node *n = status_member(c->status, t->node);
	bool forecast = t->kind == TROUBLE_NO_RESERVE && n && *n->if_lost_text &&
			p->count <= COCKPIT_NAMED;
	CLEAN_STR names = STR_INIT(TEXT_MAX);

	names_add(&names, p->names, p->count, forecast);
	if (p->count > 1 && t->kind == TROUBLE_VM_DOWN) {
		str_addf(out, _("%s are down."), names.s);
	} else if (p->count > 1 && forecast) {
		str_addf(out, _("If %s failed now: %s."), names.s, n->if_lost_text);
	} else {
		/* The names come first, since the end of a long line is cut off. */
		if (p->count > 1)
			str_addf(out, _("For %s alike: "), names.s);
		advice_add(out, t->text);
	}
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
	if ((unpatched || unbooted) && script_has(c->host.script, TRAIT_PANELS))
		str_addf(out, " %s", _("Press I to update."));
}

/* The length of the sentences before the one that has the command. */
static int
length_before(const char *note, const char *command)
{
	while (command > note && !str_starts(command, ". "))
		command--;
	return (int)(command - note);
}

void
cockpit_notes_add(struct str *out, const struct cockpit *c)
{
	CLEAN_STR updates = STR_INIT(TEXT_MAX);

	cockpit_updates_add(&updates, c);
	if (updates.len)
		str_addf(out, "%s\n", updates.s);
	for (size_t i = 0; i < c->status->notes.n; i++) {
		const char *note = c->status->notes.at[i];
		const char *command = strstr(note, "bascule update ");

		if (command && strstr(command, "--nodes=")) {
			str_addf(out, _("%.*s. F4 shows the command.\n"),
				 length_before(note, command), note);
		} else if (!command || !updates.len) {
			advice_add(out, note);
			str_addc(out, '\n');
		}
	}
}
