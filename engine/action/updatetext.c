/* A rolling update in words: its question, its plan and its result. */
#include <string.h>
#include "base/nls.h"
#include "engine/action/update.h"
#include "engine/model/backup.h"
#include "engine/plan/label.h"
#include "engine/status/job.h"

enum { NAMES_MAX = 4096 };

static void
name_add(struct str *list, const struct update_node *n)
{
	str_addf(list, "%s%s", list->len ? ", " : "", n->node->name);
}

/* An unfinished update or reboot is continued as what it was. */
static bool
only_reboots(const struct update *u)
{
	const struct update_node *n;

	vec_each(n, &u->nodes)
		if (n->selected && n->packages.n && !update_is_reboot(n))
			return false;
	return true;
}

void
update_title_add(struct str *out, const struct update *u)
{
	CLEAN_STR names = STR_INIT(NAMES_MAX);
	const struct update_node *n;

	vec_each(n, &u->nodes)
		if (update_is_due(n))
			name_add(&names, n);
	str_addf(out, only_reboots(u) ? _("Reboot %s?") : _("Update and restart %s?"),
		 str_text(&names));
}

/* ---- before ---- */

static bool
packages_are_equal(const struct update_node *a, const struct update_node *b)
{
	bool equal = a->packages.n == b->packages.n;

	for (size_t i = 0; equal && i < a->packages.n; i++) {
		const struct update_package *p = &a->packages.at[i], *q = &b->packages.at[i];

		equal = !strcmp(p->name, q->name) && !strcmp(p->from, q->from) &&
			!strcmp(p->to, q->to);
	}
	return equal;
}

/* Nodes with the same list share it. */
static void
packages_add(struct str *out, const struct update *u, const struct update_node *n)
{
	CLEAN_STR names = STR_INIT(NAMES_MAX);
	const struct update_package *p;
	const struct update_node *other;

	vec_each(other, &u->nodes) {
		if (!update_is_due(other) || !packages_are_equal(n, other))
			continue;
		if (other < n)
			return;
		name_add(&names, other);
	}
	str_addf(out, P_("%zu update for %s:\n", "%zu updates for %s:\n", n->packages.n),
		 n->packages.n, str_text(&names));
	vec_each(p, &n->packages)
		str_addf(out, "  %s %s%s%s\n", p->name, p->from, *p->from ? " -> " : "", p->to);
}

static void
move_add(struct str *out, const struct update *u, const struct effect *e)
{
	CLEAN_STR time = STR_INIT(64);

	if (e->how != EFFECT_LIVE) {
		effect_preview_add(out, e, u->status);
		return;
	}
	seconds_add(&time, e->predicted_ms);
	str_addf(out, _("%s migrates live from %s to %s and back. Expected downtime: "
			"%s each time."), e->name, e->from, e->to, str_text(&time));
	str_addc(out, '\n');
}

/* QEMU's record of the changed blocks ends with a migration or a restart. */
static bool
causes_full_backups(const struct update *u)
{
	const struct model *m = u->status->model;
	const struct update_node *n;
	const struct effect *e;

	vec_each(n, &u->nodes)
		vec_each(e, &n->moves)
			if (backup_may_be_incremental(m) && update_is_due(n) &&
			    backup_covers(m, e->vm))
				return true;
	return false;
}

void
update_plan_add(struct str *out, const struct update *u)
{
	const struct update_node *n, *left = u->resumed ? update_node_out(u) : NULL;
	const struct tolerance tolerates = update_tolerance(left != NULL);
	const struct status_vm *v;
	const struct effect *e;

	admit_notes_add(out, &(struct admission){ .status = u->status, .tolerates = &tolerates });
	if (u->resumed)
		str_add(out, _("An earlier update is unfinished, and is continued.\n"));
	vec_each(n, &u->nodes)
		if (update_is_due(n) && update_is_reboot(n))
			str_addf(out, _("%s is drained, rebooted and resumed. Nothing is "
					"installed.\n"), n->node->name);
		else if (update_is_due(n))
			packages_add(out, u, n);
		else if (n->selected && n->state == UPDATE_FETCHED)
			str_addf(out, _("%s is up to date.\n"), n->node->name);
	if (left)
		str_addf(out, _("%s is out of service, and is finished first.\n"),
			 left->node->name);
	vec_each(n, &u->nodes) {
		if (!update_is_due(n))
			continue;
		vec_each(e, &n->moves)
			move_add(out, u, e);
		vec_each(v, &u->status->vms)
			if (v->job.kind && !strcmp(v->job.node, n->node->name))
				status_job_cancel_add(out, v);
		if (n->node->roles & ROLE_STORAGE)
			str_addf(out, _("%s serves the LUNs: the disks of all VMs PAUSE while it "
					"restarts.\n"), n->node->name);
	}
	if (causes_full_backups(u))
		str_add(out, _("The next backup of each of these VMs reads its disks in full.\n"));
}

/* ---- after ---- */

/* All moves of one VM, at its first. */
static void
downtimes_add_of(struct str *out, const struct update *u, const struct effect *first)
{
	CLEAN_STR times = STR_INIT(NAMES_MAX);
	const struct effect *e;

	vec_each(e, &u->measured) {
		if (strcmp(e->id, first->id) != 0)
			continue;
		if (e < first)
			return;
		str_add(&times, times.len ? "; " : "");
		if (e->measured_ms < 0)
			str_add(&times, _("not measured"));
		else
			seconds_add(&times, e->measured_ms);
	}
	str_addf(out, _("Downtime of %s: %s.\n"), first->name, str_text(&times));
}

void
update_result_add(struct str *out, const struct update *u, int code)
{
	CLEAN_STR names = STR_INIT(NAMES_MAX);
	const struct update_node *n;
	const struct effect *e;

	vec_each(e, &u->measured)
		downtimes_add_of(out, u, e);
	vec_each(n, &u->nodes)
		if (n->finished)
			name_add(&names, n);
	if (names.len)
		str_addf(out, only_reboots(u) ? _("Rebooted and back in service: %s.\n")
					      : _("Updated and restarted: %s.\n"),
			 str_text(&names));
	if (!code && u->request.dry)
		str_addf(out, "%s\n", _("Dry run. Nothing was changed."));
	else if (!code && !names.len)
		str_add(out, _("There is nothing to update.\n"));
	else if (code && !u->acted)
		str_add(out, u->request.only_reboot
				     ? _("Nothing was changed.\n")
				     : _("Nothing was installed, and no VM was moved.\n"));
	else if (code && u->current)
		str_addf(out, _("The update has stopped at %s, which may still be out of service. "
				"The same command continues there.\n"), u->current->node->name);
	else if (code)
		str_add(out, _("The update is unfinished. The same command continues it.\n"));
}
