/* The one place where a trouble of the cluster refuses an action. */
#include "engine/action/admit.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/causes.h"

/* For the other troubles, the text itself or `bascule status` says what to do. */
static const struct {
	trouble_set troubles;
	const char *text;
} ways_out[] = {
	{ TROUBLE(NO_ANSWER) | TROUBLE(NODE_SILENT), N_("'bascule doctor' tests the SSH access.") },
	{ TROUBLE(NO_CLUSTER) | TROUBLE(NO_QUORUM),
	  N_("Start the other nodes, then run 'bascule startup'. If they are off for good, see "
	     "'bascule resume FILE NODE --alone'.") },
	{ TROUBLE(ELECTION), N_("Wait until that has ended, then run the command again.") },
	{ TROUBLE(SPLIT), N_("Repair the cluster network, or power off one of the two parts.") },
	{ TROUBLE(HALTED), N_("Run 'bascule startup' first.") },
	{ TROUBLE(MAINTENANCE), N_("End the maintenance mode first.") },
	{ TROUBLE(NODE_UNCLEAN), N_("Wait until it is fenced, then run the command again.") },
	{ TROUBLE(NODE_OFFLINE),
	  N_("Power it on and wait until it has joined. 'bascule startup' starts its cluster "
	     "service.") },
	{ TROUBLE(UNLISTED), N_("Use the current cluster file, or add that node to this one.") },
	{ TROUBLE(HYPERVISOR), N_("Start libvirtd on that node first (on Hyper-V: vmms).") },
	{ TROUBLE(LINK), N_("Repair the cluster network first.") },
	{ TROUBLE(FROZEN), N_("If the cluster has a fallback tunnel, try again in 30 s.") },
	{ TROUBLE(LUN) | TROUBLE(REDIRECTED) | TROUBLE(PATH) | TROUBLE(SBD),
	  N_("Wait until the LUN is back, or repair the storage first.") },
	{ TROUBLE(VM_TWICE),
	  N_("Power off one copy on its node at once, with virsh destroy or Stop-VM -TurnOff.") },
	{ TROUBLE(VM_MISSING),
	  N_("Run 'bascule apply' first. If its disks are lost, restore its backup instead.") },
	{ TROUBLE(UNMANAGED),
	  N_("Let the cluster manage it again: remove its is-managed or maintenance attribute.") },
};

static bool
is_among(const struct status_trouble *t, trouble_set troubles)
{
	return troubles >> t->kind & 1;
}

static bool
is_of_other_lun(const struct status_trouble *t, const struct status_vm *v)
{
	return is_among(t, TROUBLE(LUN) | TROUBLE(REDIRECTED)) && !status_needs_lun(v, t->object);
}

bool
admit_bars_node(const struct status_trouble *t, const struct status_vm *v)
{
	return is_among(t, TROUBLES_UNFIT_NODE | TROUBLES_STUCK_NODE) && !is_of_other_lun(t, v);
}

static bool
effect_meets(const struct status *s, const struct effect *e, const struct status_trouble *t)
{
	const struct status_vm *v = status_vm(s, e->id);

	if (is_among(t, TROUBLES_IDLE_VM | TROUBLES_UNMANAGED_VM | TROUBLE(VM_TWICE) |
				TROUBLE(WRONG_DISK)))
		return !strcmp(t->object, e->id);
	if (v && is_of_other_lun(t, v))
		return false;
	return !*t->node || !strcmp(t->node, e->from) || !strcmp(t->node, e->to);
}

static bool
is_touched(const struct admission *a, const struct status_trouble *t)
{
	if (a->node && (*t->node ? !strcmp(t->node, a->node) : t->kind == TROUBLE_LUN))
		return true;
	for (size_t i = 0; i < a->neffects; i++)
		if (effect_meets(a->status, &a->effects[i], t))
			return true;
	return false;
}

static bool
is_at_destination(const struct admission *a, const struct status_trouble *t)
{
	for (size_t i = 0; i < a->neffects; i++)
		if (!strcmp(t->node, a->effects[i].to) &&
		    effect_meets(a->status, &a->effects[i], t))
			return true;
	return false;
}

static bool
is_tolerated(const struct admission *a, const struct status_trouble *t)
{
	if (is_among(t, TROUBLES_REMARKS | a->tolerates->anywhere | a->tolerates->repairs))
		return true;
	if (is_among(t, a->tolerates->except_destination))
		return !is_at_destination(a, t);
	return is_among(t, a->tolerates->elsewhere) && !is_touched(a, t);
}

int
admit_refuse(const struct status *s, const struct status_trouble *t, struct err *err)
{
	int length = t->remedy ? (int)(t->remedy - t->text) - (int)strlen(". ")
			       : (int)strlen(t->text) - str_ends(t->text, ".");
	const struct status_vm *v = status_vm(s, t->object);
	const char *vm = v ? v->name : t->object;

	if (t->kind == TROUBLE_NO_ANSWER && s->nodes.n && !s->nodes.at[0].answers)
		err_set(err, E_STEP, "%.*s (%s)", length, t->text, s->nodes.at[0].error);
	else
		err_set(err, E_STEP, "%.*s", length, t->text);
	err_hint(err, _("Repair that first. 'bascule status' and 'bascule check' tell more."));
	for (size_t i = 0; i < sizeof ways_out / sizeof *ways_out; i++)
		if (is_among(t, ways_out[i].troubles))
			err_hint(err, "%s", _(ways_out[i].text));
	if (t->remedy && strlen(t->remedy) < sizeof err->hint)
		err_hint(err, "%s", t->remedy);
	else if (t->kind == TROUBLE_NODE_DRAINED)
		err_hint(err, _("'bascule resume FILE %s' puts that node back in service."),
			 t->node);
	else if (t->kind == TROUBLE_UNMANAGED_GUEST)
		err_hint(err, _("Shut it down on that node, then run 'bascule start FILE %s'."),
			 vm);
	else if (is_among(t, TROUBLES_IDLE_VM))
		err_hint(err, _("Run 'bascule start FILE %s' or 'bascule stop FILE %s' first."), vm,
			 vm);
	return E_STEP;
}

static bool
touches_vm(const struct admission *a, const struct status_vm *v)
{
	for (size_t i = 0; i < a->neffects; i++)
		if (!strcmp(a->effects[i].id, v->id))
			return true;
	return a->node && !strcmp(a->node, v->node);
}

static void
motion_refuse(const struct status_vm *v, struct err *err)
{
	err_set(err, E_STEP, _("the cluster is still starting, stopping or moving %s"), v->name);
	err_hint(err, _("Wait until that has ended, then run the command again."));
	if (v->awaited)
		err_hint(err, _("Wait for it, or end it with 'bascule cancel FILE %s' or "
				"'bascule stop FILE %s --force'."), v->name, v->name);
}

/* A trouble of the whole cluster explains those after it, and is named alone. */
int
admit(const struct admission *a, struct err *err)
{
	const trouble_set fundamental = TROUBLE(ERROR) | TROUBLE(NO_ANSWER) | TROUBLE(NO_CLUSTER) |
					TROUBLE(NO_QUORUM) | TROUBLE(HALTED);
	struct err all = { 0 }, one = { 0 };
	const struct status_trouble *t;
	const struct status_vm *v;

	vec_each(t, &a->status->troubles) {
		if (is_tolerated(a, t))
			continue;
		if (!all.code && is_among(t, fundamental))
			return admit_refuse(a->status, t, err);
		admit_refuse(a->status, t, &one);
		causes_add(&all, &one);
	}
	vec_each(v, &a->status->vms) {
		if (a->tolerates->motion || !status_is_moving(v) ||
		    (v->awaited && !touches_vm(a, v)))
			continue;
		motion_refuse(v, &one);
		causes_add(&all, &one);
	}
	if (all.code && err)
		*err = all;
	return all.code;
}

/* Whether other VMs are in motion is a question for the whole action. */
int
admit_migration(const struct status *s, const struct effect *e, struct err *err)
{
	struct tolerance tolerates = TOLERANCE_MIGRATION;

	tolerates.motion = true;
	tolerates.repairs = TROUBLE(NODE_DRAINED);
	return admit(&(struct admission){ s, &tolerates, NULL, e, 1 }, err);
}

void
admit_notes_add(struct str *out, const struct admission *a)
{
	const struct status_trouble *t;

	vec_each(t, &a->status->troubles)
		if (is_among(t, TROUBLE(OUTDATED_DISK) | TROUBLE(MIXED) | TROUBLE(NO_START)) ||
		    !is_among(t, TROUBLES_REMARKS | a->tolerates->repairs))
			str_addf(out, _("Note: %s\n"), t->text);
}
