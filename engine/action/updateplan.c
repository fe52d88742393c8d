/* Which nodes an update takes, in which order, and when it must not go on. */
#include <string.h>
#include "base/nls.h"
#include "engine/action/conflicts.h"
#include "engine/action/update.h"

/* The fields of the rows. */
enum { UPDATE_ROW_STATE };
enum { PACKAGE_ROW_NAME, PACKAGE_ROW_OLD, PACKAGE_ROW_NEW };

static bool
is_hypervisor(const struct node *n)
{
	return n->roles & ROLE_HYPERVISOR;
}

static bool
is_rolled(const struct node *n)
{
	return is_hypervisor(n) && !(n->roles & ROLE_STORAGE);
}

int
update_check(const struct model *m, const struct update_request *r, struct err *err)
{
	for (const char *const *name = r->nodes; name && *name; name++) {
		const struct node *n = model_node(m, *name);

		if (!n || n->state != PRESENT) {
			err_set(err, E_INPUT, _("the cluster file has no node '%s'"), *name);
			err_hint(err, _("'bascule status' lists the nodes and VMs."));
			return E_INPUT;
		}
		if (!is_rolled(n) && r->nodes[1]) {
			err_set(err, E_INPUT, _("%s cannot be updated with other nodes"), *name);
			err_hint(err, _("Update it alone, with --nodes=%s."), *name);
			return E_INPUT;
		}
	}
	return 0;
}

void
update_select(struct update *u)
{
	const struct node *n;

	vec_each(n, &u->front.ws->model.nodes) {
		struct update_node one = { .node = n };

		one.selected = !u->request.nodes && is_rolled(n) && n->state == PRESENT;
		for (const char *const *name = u->request.nodes; name && *name; name++)
			one.selected |= !strcmp(*name, n->name);
		vec_push(&u->nodes, one);
	}
	u->request.nodes = NULL;
}

void
update_read(struct update *u, const struct steprun *run)
{
	static const char *const states[] = {
		"", "none", "fetched", "begun", "installed", "restarted", NULL,
	};
	const struct step_row *row;
	struct update_node *n;

	vec_each(n, &u->nodes) {
		n->state = UPDATE_UNKNOWN;
		n->packages.n = 0;
		n->cau = n->serves_storage = false;
	}
	vec_each(row, &run->rows) {
		n = &u->nodes.at[row->node - u->front.ws->model.nodes.at];
		for (int i = 0; states[i]; i++)
			if (!strcmp(row->kind, "update") &&
			    !strcmp(row->field[UPDATE_ROW_STATE], states[i]))
				n->state = (enum update_state)i;
		n->cau |= !strcmp(row->kind, "cau");
		n->serves_storage |= !strcmp(row->kind, "serves-storage");
		if (strcmp(row->kind, "package") != 0)
			continue;
		const struct update_package p = {
			arena_strdup(u->arena, row->field[PACKAGE_ROW_NAME]),
			arena_strdup(u->arena, strcmp(row->field[PACKAGE_ROW_OLD], "-")
						       ? row->field[PACKAGE_ROW_OLD]
						       : ""),
			arena_strdup(u->arena, row->field[PACKAGE_ROW_NEW]),
		};
		vec_push(&n->packages, p);
	}
}

/* ---- the order ---- */

bool
update_is_due(const struct update_node *n)
{
	return n->selected && n->packages.n && !n->finished;
}

bool
update_is_reboot(const struct update_node *n)
{
	return n->packages.n == 1 && !strcmp(n->packages.at[0].name, "(reboot)");
}

/* A node that is off with a list that it has not begun is simply down. */
static bool
is_out(const struct update *u, const struct update_node *n)
{
	const struct status_node *s = status_node(u->status, n->node->name);

	if (!n->packages.n || n->finished)
		return false;
	if (!s)
		return n->state >= UPDATE_BEGUN;
	return s->state == MEMBER_DRAINED ||
	       (n->state >= UPDATE_BEGUN && s->state != MEMBER_ONLINE);
}

struct update_node *
update_node_out(const struct update *u)
{
	struct update_node *n;

	vec_each(n, &u->nodes)
		if (is_out(u, n))
			return n;
	return NULL;
}

bool
update_is_begun(const struct update *u)
{
	const struct update_node *n;

	vec_each(n, &u->nodes)
		if (n->state >= UPDATE_BEGUN)
			return true;
	return update_node_out(u) != NULL;
}

/* The node that has come furthest: its VMs may still have to come home. */
struct update_node *
update_node_next(const struct update *u)
{
	struct update_node *n, *best = update_node_out(u);

	if (best)
		return best;
	vec_each(n, &u->nodes)
		if (update_is_due(n) && (!best || n->state > best->state))
			best = n;
	return best;
}

/* ---- may it go on? ---- */

static enum update_verdict
object(struct update *u, enum update_verdict verdict, const char *why)
{
	size_t n = strlen(why);

	err_set(&u->err, E_STEP, "%.*s", (int)(n - (n && why[n - 1] == '.')), why);
	err_hint(&u->err, _("An update or a reboot needs a healthy cluster. "
			    "See 'bascule status'."));
	return verdict;
}

/* A node that is out brings troubles of its own, and finishing its update is the way out of them.
 * node_judge() sees to it that all other nodes are online. */
struct tolerance
update_tolerance(bool out)
{
	struct tolerance t = {
		.anywhere = TROUBLE(SPACE) | TROUBLE(LUN_FILE) | TROUBLE(OVERCOMMIT) |
			    TROUBLE(VM_MISSING),
	};

	if (out) {
		t.anywhere |= TROUBLES_DEGRADED | TROUBLES_STUCK_NODE | TROUBLE(CLIENTS);
		t.repairs = TROUBLE(NODE_DRAINED) | TROUBLE(NODE_OFFLINE);
	}
	return t;
}

/* What a node's restart causes may pass by itself, and is waited for. */
static enum update_verdict
troubles_judge(struct update *u, bool out)
{
	struct tolerance t = update_tolerance(out);
	const struct admission a = { .status = u->status, .tolerates = &t };

	if (!admit(&a, &u->err))
		return UPDATE_GO;
	t.anywhere |= TROUBLES_DEGRADED | TROUBLES_STUCK_NODE | TROUBLE(NODE_OFFLINE) |
		      TROUBLE(ELECTION) | TROUBLE(CLIENTS) | TROUBLE(REDIRECTED) | TROUBLE(FROZEN);
	t.motion = true;
	return admit(&a, &u->err) ? UPDATE_REFUSE : UPDATE_WAIT;
}

static enum update_verdict
node_judge(struct update *u, const struct update_node *n, const struct update_node *out)
{
	const struct status_node *s = status_node(u->status, n->node->name);
	CLEAN_STR why = STR_INIT(1024);

	if (n->serves_storage) {
		err_set(&u->err, E_STEP, _("%s serves the cluster's own storage (Storage Spaces "
					   "Direct or an iSCSI target)"), n->node->name);
		err_hint(&u->err, _("Update it with the tools of that storage, or after "
				    "'bascule shutdown'."));
		return UPDATE_REFUSE;
	}
	if (n->cau) {
		err_set(&u->err, E_STEP, _("Cluster-Aware Updating is set up or running, and might "
					   "take another node out at the same time"));
		err_hint(&u->err, _("Update with Invoke-CauRun, or end it with Stop-CauRun and "
				    "Remove-CauClusterRole."));
		return UPDATE_REFUSE;
	}
	if (n == out && !n->selected) {
		err_set(&u->err, E_STEP, _("the update of %s is unfinished"), n->node->name);
		err_hint(&u->err, _("Finish it first, with --nodes=%s."), n->node->name);
		return UPDATE_REFUSE;
	}
	if ((s || n->selected) && n->state == UPDATE_UNKNOWN) {
		str_addf(&why, _("%s does not answer"), n->node->name);
		return object(u, UPDATE_WAIT, str_text(&why));
	}
	if (!s || n == out || s->state == MEMBER_ONLINE)
		return UPDATE_GO;
	str_addf(&why, _("The state of %s is: %s."), n->node->name,
		 member_state_word(s->state, u->status->model->cluster.platform));
	return object(u, s->state == MEMBER_JOINING ? UPDATE_WAIT : UPDATE_REFUSE, str_text(&why));
}

/* Nothing would start such a guest again, and the next node may run its only partner. */
static enum update_verdict
guests_judge(struct update *u, const struct node *n)
{
	const struct status_vm *v;

	if (conflicts_admit_migration(u->status, &u->err))
		return UPDATE_REFUSE;
	vec_each(v, &u->status->vms) {
		if (v->control != CONTROL_OUTSIDE || strcmp(v->node, n->name) != 0)
			continue;
		err_set(&u->err, E_STEP,
			_("%s runs on %s outside the cluster, and the node's restart would stop it"),
			v->name, n->name);
		err_hint(&u->err, _("Shut it down first. --nodes=%s updates that node alone."),
			 n->name);
		return UPDATE_REFUSE;
	}
	return UPDATE_GO;
}

/* A drained node still votes: it is its restart that may cost the quorum. */
static enum update_verdict
quorum_judge(struct update *u, const struct node *n)
{
	CLEAN_STR why = STR_INIT(1024), text = STR_INIT(2048);

	if (drain_allows_power_off(u->status, n->name, &why))
		return UPDATE_GO;
	str_addf(&text, _("%s cannot be restarted now: %s"), n->name, str_text(&why));
	return object(u, UPDATE_REFUSE, str_text(&text));
}

/* Only in a Linux cluster that bascule has built are VMs known to wait for their storage. */
static enum update_verdict
storage_judge(struct update *u, const struct node *n)
{
	const struct cluster *c = &u->status->model->cluster;

	if (!(n->roles & ROLE_STORAGE) || (c->platform == PLATFORM_LINUX && !c->adopted))
		return UPDATE_GO;
	err_set(&u->err, E_STEP, _("the VMs might not survive a restart of the storage server %s"),
		n->name);
	err_hint(&u->err, _("Run 'bascule shutdown' first."));
	return UPDATE_REFUSE;
}

/* A machine outside the cluster may be updated while the cluster is shut down. */
static bool
cluster_is_idle(const struct update *u)
{
	const struct update_node *n;

	vec_each(n, &u->nodes)
		if (n->selected && (is_hypervisor(n->node) || n->state == UPDATE_UNKNOWN))
			return false;
	return status_has(u->status, TROUBLE_HALTED) && !u->status->quorate;
}

enum update_verdict
update_judge(struct update *u)
{
	const struct update_node *n, *out = update_node_out(u);
	enum update_verdict verdict;

	if (cluster_is_idle(u))
		return UPDATE_GO;
	verdict = troubles_judge(u, out != NULL);
	vec_each(n, &u->nodes)
		verdict = verdict ? verdict : node_judge(u, n, out);
	vec_each(n, &u->nodes) {
		if (verdict || !n->selected || (out && n != out))
			continue;
		verdict = storage_judge(u, n->node);
		if (verdict || !is_hypervisor(n->node) || n->state == UPDATE_RESTARTED)
			continue;
		verdict = guests_judge(u, n->node);
		verdict = verdict ? verdict : quorum_judge(u, n->node);
	}
	return verdict;
}
