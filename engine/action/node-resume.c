/* resume NODE: puts a node back in service, with the VMs that a drain or a failover took away. */
#include <string.h>
#include "base/nls.h"
#include "engine/action/flow.h"

extern const struct action_type action_alone;

enum { NAMES_MAX = 4096 };

static bool
can_return(const struct status_vm *v, const char *node)
{
	return v->state == GUEST_RUNNING && !v->tied && strcmp(v->node, node) != 0;
}

static bool
can_fail_back(const struct status_vm *v, const char *node)
{
	return can_return(v, node) && v->failed_nodes && word_in(v->failed_nodes, node);
}

/* Adds the names of those VMs. False if there is none. */
static bool
failbacks_add(struct str *names, const struct status *s, const char *node)
{
	const struct status_vm *v;

	vec_each(v, &s->vms)
		if (can_fail_back(v, node))
			str_addf(names, "%s%s", names->len ? ", " : "", v->name);
	return names->len;
}

static void
return_propose(struct operation *op, const struct status_vm *v)
{
	struct failover_vm *placed = failover_vm(&op->cluster, v->id);
	const struct effect e = effect_of(v, EFFECT_LIVE, op->request.object);
	int now = placed->host;
	struct err why;

	placed->host = failover_host(&op->cluster, e.to);
	if (admit_migration(op->status, &e, &why) || operation_room(op, &e, &why)) {
		placed->host = now;
		operation_note(op, _("%s stays on %s: %s."), v->name, v->node, why.what);
	} else {
		operation_effect_add(op, e);
	}
}

/* A resume retries a failed mount, but that needs a path to the LUN. */
static const char *
unmountable_lun(const struct status *s, const struct status_node *n)
{
	const struct status_disk *d;
	const struct status_vm *v;

	if (s->model->cluster.platform != PLATFORM_LINUX || n->state != MEMBER_DRAINED)
		return NULL;
	vec_each(d, &n->luns)
		vec_each(v, &s->vms)
			if (d->paths && !d->paths_up && v->luns.n && status_needs_lun(v, d->name))
				return d->name;
	return NULL;
}

static int
resume_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	(void)m;
	if (!*request_get(r, "failback") || (!*request_get(r, "stay") && !*request_get(r, "alone")))
		return 0;
	err_set(err, E_INPUT, _("--failback cannot be combined with --stay or --alone"));
	err_hint(err, _("Leave one of them out."));
	return E_INPUT;
}

static int
resume_propose(struct operation *op)
{
	const char *name = op->request.object;
	const char *lun = unmountable_lun(op->status, operation_node(op));
	bool fails_back = *request_get(&op->request, "failback");
	const struct status_vm *v;

	if (!status_is_member(operation_node(op)))
		return operation_refuse(op, _("Power it on and wait until it has joined. 'bascule "
					      "startup' starts its cluster service."),
					_("%s is not a member of the cluster now"), name);
	if (lun)
		return operation_refuse(op, _("Repair the storage server or its network first."),
					_("%s has no path to the LUN %s"), name, lun);
	str_addf(&op->title, fails_back ? _("Bring the VMs back to %s?") : _("Resume %s?"), name);
	operation_step_add(op, "operate/resume");
	if (*request_get(&op->request, "stay"))
		return 0;
	vec_each(v, &op->status->vms)
		if ((can_return(v, name) && !strcmp(v->home, name)) ||
		    (fails_back && can_fail_back(v, name)))
			return_propose(op, v);
	return 0;
}

static void
resume_verify(struct operation *op)
{
	const struct status_node *n = operation_node(op);

	if (!n || !status_is_member(n))
		operation_undone(op, _("%s has left the cluster meanwhile. See 'bascule why'."),
				 op->request.object);
}

static void
resume_result_add(struct str *out, const struct operation *op)
{
	const struct action_request *r = &op->request;
	CLEAN_STR names = STR_INIT(NAMES_MAX), command = STR_INIT(NAMES_MAX);
	struct action_request offered = *r;

	str_add(out, str_text(&op->notes));
	str_addf(out, op->needless ? _("%s is in service.") : _("%s is back in service."),
		 r->object);
	if (*request_get(r, "failback") || *request_get(r, "stay") ||
	    !failbacks_add(&names, op->status, r->object))
		return;
	request_set(&offered, "failback", "yes");
	request_command_add(&command, &offered, op->front.ws);
	str_addc(out, '\n');
	str_addf(out, _("When %s failed, it had these VMs: %s. To bring them back: %s"), r->object,
		 names.s, command.s);
}

static void
resume_offer(struct action_menu *menu)
{
	CLEAN_STR names = STR_INIT(NAMES_MAX);

	if (menu->status->quorate && menu->node->state == MEMBER_ONLINE &&
	    failbacks_add(&names, menu->status, menu->node->node->name))
		action_offer_with(menu, "failback", _("Bring back the VMs that failed over"));
	if (menu->status->quorate && menu->node->state == MEMBER_DRAINED) {
		action_offer(menu, _("Resume, and bring its VMs back"));
		request_set(action_offer(menu, _("Resume, and leave the VMs in place")),
			    "stay", "yes");
	}
	if (!menu->status->quorate && menu->node->reach == REACH_ANSWERS)
		request_set(action_offer(menu, _("Go on without the other nodes")), "alone",
			    "yes");
}

/* The node mounts its LUNs, which hangs while GFS2 is frozen or a node waits to be fenced. */
const struct action_type action_resume = {
	.name = "resume",
	.help = N_("put a drained node back in service"),
	.button = N_("Resume"),
	.object = OBJECT_NODE,
	.options = {
		{ .name = "stay", .help = N_("leave the VMs where they are") },
		{ .name = "alone", .variant = &action_alone,
		  .help = N_("after a blackout: go on without the other nodes") },
		{ .name = "failback", .help = N_("bring back the VMs that it had when it failed") },
	},
	.tolerates = {
		.anywhere = TROUBLES_DEGRADED | (TROUBLES_LOCAL & ~TROUBLE(NODE_SILENT)) |
			    TROUBLE(VM_TWICE) | TROUBLE(OTHER),
		.elsewhere = TROUBLE(NODE_SILENT),
		.repairs = TROUBLE(NODE_DRAINED),
		.motion = true,
	},
	.places_vms = true,
	.whatif = true,
	.validate = resume_validate,
	.propose = resume_propose,
	.verify = resume_verify,
	.result_add = resume_result_add,
	.offer = resume_offer,
};
