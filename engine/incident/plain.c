/* The answer of `why` as plain text: failures first, and then one line for each routine order. */
#include "engine/incident/incident.h"

#include "base/nls.h"
#include "base/text.h"
#include "engine/status/status.h"

enum {
	TEXT_MAX = 1024 * 1024,
	MOVES_SHOWN = 3,      /* log lines of VMs that were started, stopped or migrated */
	SUBJECTS_SHOWN = 3,   /* names in the line of an order */
	BATCH_MS = 30 * 1000, /* equal orders for several VMs share a line if they are so close */
};

/* ---- an incident in full ---- */

static void
title_add(struct str *out, const struct incident *in)
{
	bool was_fenced = in->cause == CAUSE_ORDER && incident_clue(in, SIGN_FENCED, NULL);

	why_time_add(out, in->began, true);
	str_addf(out, "  %s", was_fenced ? _("node fenced on request") : cause_word(in->cause));
	if (in->node)
		str_addf(out, " (%s)", in->node->name);
	if (in->vms.n > 1)
		str_addf(out, _(", %zu VMs affected"), in->vms.n);
}

static void
clue_add(struct str *out, const struct clue *c)
{
	why_time_add(out, c->at, false);
	str_addf(out, "  %s  %s", c->node->name, c->line);
}

static void
indented_add(void *out, const char *line)
{
	str_addf(out, "  %s\n", line);
}

static void
warnings_add(struct str *out, const struct clue_list *warnings)
{
	const struct clue **c;

	if (warnings->n)
		indented_add(out, _("Last warnings and errors, which may be unrelated:"));
	vec_each(c, warnings) {
		str_add(out, "    ");
		clue_add(out, *c);
		str_addc(out, '\n');
	}
}

static void
evidence_add(struct str *out, const struct why *w, const struct incident *in)
{
	const struct clue **c, *last = NULL;
	size_t moves = 0;

	vec_each(c, &in->evidence) {
		/* One line may have two meanings. */
		bool is_repeated = last && last->node == (*c)->node &&
				   !strcmp(last->line, (*c)->line);

		if (is_repeated || (*c != in->proof && !why_shows_vm(w, (*c)->vm)))
			continue;
		last = *c;
		if (!w->only_vm && sign_names[last->sign].role == SIGN_IS_MOVE &&
		    ++moves > MOVES_SHOWN)
			continue;
		str_add(out, "    ");
		clue_add(out, last);
		str_addc(out, '\n');
	}
	if (moves > MOVES_SHOWN)
		str_addf(out, "    %s\n", _("More lines: add the name of a VM to the command."));
}

static void
incident_add(struct str *out, const struct why *w, const struct incident *in, int columns)
{
	const char **gap;

	str_addc(out, '\n');
	title_add(out, in);
	str_addc(out, '\n');
	text_wrap(in->text, columns - 2, indented_add, out);
	vec_each(gap, &in->gaps)
		text_wrap(*gap, columns - 2, indented_add, out);
	evidence_add(out, w, in);
	warnings_add(out, &in->warnings);
}

/* ---- routine orders ---- */

/* An order that is over, and that has cost no more than it was meant to. */
static bool
is_routine(const struct incident *in)
{
	const struct clue **c;

	vec_each(c, &in->clues) {
		enum sign sign = (*c)->sign;

		if (sign == SIGN_VM_FORCED || (sign_names[sign].role == SIGN_IS_FAULT &&
					       sign != SIGN_LOST && sign != SIGN_LINK_DOWN))
			return false;
	}
	return in->cause == CAUSE_ORDER && in->ended;
}

/* The commands and drills keep their names in every language. */
static void
order_add(struct str *out, const struct clue *c)
{
	const char *node = c->about->name;

	if (c->sign == SIGN_VM_ORDER && !strcmp(c->command, "undo"))
		str_add(out, "remove");
	else if (c->sign == SIGN_VM_ORDER)
		str_add(out, strcmp(c->detail, "cancel") ? c->command : c->detail);
	else if (c->sign == SIGN_CLUSTER_ORDER && !strcmp(c->detail, "itself"))
		str_add(out, _("a node went on alone"));
	else if (c->sign == SIGN_CLUSTER_ORDER)
		str_add(out, clue_forces_quorum(c) ? "resume --alone" : c->detail);
	else if (c->sign == SIGN_LEAVE)
		str_addf(out, _("cluster service stopped on %s"), node);
	else
		str_addf(out, "%s %s", sign_names[c->sign].what, node);
}

/* A node's service stops as a part of most other orders. */
static void
orders_add(struct str *out, const struct incident *in)
{
	const struct clue **c;

	vec_each(c, &in->clues) {
		CLEAN_STR order = STR_INIT(TEXT_MAX);

		if (sign_names[(*c)->sign].role != SIGN_IS_ORDER ||
		    ((*c)->sign == SIGN_LEAVE && out->len) ||
		    *c != incident_clue(in, (*c)->sign,
					(*c)->sign == SIGN_CLUSTER_ORDER ? NULL : (*c)->about))
			continue;
		order_add(&order, *c);
		str_addf(out, "%s%s", out->len ? ", " : "", order.s);
	}
}

enum fate { FATE_MIGRATED, FATE_RESTARTED, FATE_STARTED, FATE_STOPPED, FATE_KEPT, FATES };

static enum fate
fate_of(const struct incident_vm *vm)
{
	enum sign last = vm->last ? vm->last->sign : SIGN_COUNT;

	if (last == SIGN_VM_STOPPED)
		return FATE_STOPPED;
	if (vm->start)
		return vm->down_ms ? FATE_RESTARTED : FATE_STARTED;
	return last == SIGN_VM_MIGRATED ? FATE_MIGRATED : FATE_KEPT;
}

static void
fate_add(struct str *out, const struct incident_vm *vm)
{
	const struct node *on = vm->node ? vm->node : vm->last ? vm->last->about : NULL;
	const char *node = on ? on->name : "?";

	switch (fate_of(vm)) {
	case FATE_MIGRATED: str_addf(out, _("%s migrated to %s"), vm->name, node); break;
	case FATE_RESTARTED: str_addf(out, _("%s restarted on %s"), vm->name, node); break;
	case FATE_STARTED: str_addf(out, _("%s started on %s"), vm->name, node); break;
	case FATE_STOPPED: str_addf(out, _("%s stopped on %s"), vm->name, node); break;
	default: str_addf(out, _("%s left on %s"), vm->name, node);
	}
}

static void
count_add(struct str *out, enum fate fate, size_t n)
{
	str_add(out, out->len ? ", " : "");
	if (fate == FATE_MIGRATED)
		str_addf(out, P_("%zu VM migrated", "%zu VMs migrated", n), n);
	else if (fate == FATE_RESTARTED)
		str_addf(out, P_("%zu VM restarted", "%zu VMs restarted", n), n);
	else if (fate == FATE_STARTED)
		str_addf(out, P_("%zu VM started", "%zu VMs started", n), n);
	else if (fate == FATE_STOPPED)
		str_addf(out, P_("%zu VM stopped", "%zu VMs stopped", n), n);
	else
		str_addf(out, P_("%zu VM left running", "%zu VMs left running", n), n);
}

/* What became of the VMs of the incidents from `first` to `last`. */
static void
results_add(struct str *out, const struct why *w, const struct incident *first,
	    const struct incident *last)
{
	const struct incident_vm *vm, *one = NULL;
	size_t counts[FATES] = { 0 }, total = 0;

	for (const struct incident *in = first; in <= last; in++)
		vec_each(vm, &in->vms)
			if (why_shows_vm(w, vm->name)) {
				counts[fate_of(one = vm)]++;
				total++;
			}
	if (total == 1)
		fate_add(out, one);
	for (enum fate f = 0; total > 1 && f < FATES; f++)
		if (counts[f])
			count_add(out, f, counts[f]);
}

static bool
is_same_batch(const struct incident *a, const struct incident *b)
{
	return is_routine(a) && a->proof->sign == SIGN_VM_ORDER &&
	       b->proof->sign == SIGN_VM_ORDER && !strcmp(a->proof->command, b->proof->command) &&
	       !strcmp(a->proof->detail, b->proof->detail) &&
	       strcmp(a->proof->vm, b->proof->vm) != 0 && b->began - a->ended < BATCH_MS;
}

static void
subjects_add(struct str *out, const struct incident *first, const struct incident *last)
{
	VEC(const char *) names = { 0 };

	for (const struct incident *in = first; in <= last; in++)
		vec_push(&names, in->proof->vm);
	str_addc(out, ' ');
	status_names_add(out, names.at, names.n, SUBJECTS_SHOWN, false);
	vec_free(&names);
}

/* "2026-03-01 03:12:07  drain hv-1: 13 VMs migrated" */
static void
routine_add(struct str *out, const struct why *w, const struct incident *first,
	    const struct incident *last)
{
	CLEAN_STR what = STR_INIT(TEXT_MAX), results = STR_INIT(TEXT_MAX);
	const struct own_run *own = last->own;

	if (own && own->is_drill)
		str_addf(&what, "drill %s", own->name);
	else
		orders_add(&what, last);
	if (own && !what.len)
		str_add(&what, own->name);
	else if (last->proof->sign == SIGN_VM_ORDER)
		subjects_add(&what, first, last);
	results_add(&results, w, first, last);
	why_time_add(out, first->began, true);
	str_addf(out, "  %s%s%s\n", str_text(&what), results.len ? _(": ") : "",
		 str_text(&results));
}

static void
routines_add(struct str *out, const struct why *w)
{
	bool has_heading = false;

	for (size_t i = w->incidents.n; i-- > 0;) {
		const struct incident *last = &w->incidents.at[i];

		if (!is_routine(last))
			continue;
		while (i && is_same_batch(&w->incidents.at[i - 1], &w->incidents.at[i]))
			i--;
		if (!has_heading)
			str_addf(out, "\n%s\n", _("Routine orders, the newest first:"));
		has_heading = true;
		routine_add(out, w, &w->incidents.at[i], last);
	}
}

/* ---- all of it ---- */

static void
heading_add(struct str *out, const struct why *w)
{
	CLEAN_STR since = STR_INIT(TEXT_MAX), until = STR_INIT(TEXT_MAX);
	const struct incident *in;
	size_t n = 0;

	vec_each(in, &w->incidents)
		n += !is_routine(in);
	why_time_add(&since, w->since, true);
	why_time_add(&until, w->until, true);
	if (w->until)
		str_addf(out, _("Incidents from %s to %s: %zu"), since.s, until.s, n);
	else if (n)
		str_addf(out, _("Incidents since %s: %zu"), since.s, n);
	else
		str_addf(out, _("The available logs show no incident since %s."), since.s);
	str_addc(out, '\n');
}

void
why_text_add(struct str *out, const struct why *w, int columns)
{
	const char **remark;

	heading_add(out, w);
	vec_each(remark, &w->remarks)
		text_wrap(*remark, columns - 2, indented_add, out);
	warnings_add(out, &w->unexplained);
	for (size_t i = w->incidents.n; i-- > 0;)
		if (w->incidents.at[i].cause != CAUSE_MOVED && !is_routine(&w->incidents.at[i]))
			incident_add(out, w, &w->incidents.at[i], columns);
	for (size_t i = w->incidents.n; i-- > 0;)
		if (w->incidents.at[i].cause == CAUSE_MOVED)
			incident_add(out, w, &w->incidents.at[i], columns);
	routines_add(out, w);
}
