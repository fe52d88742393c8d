/* Finds the cause of an outage among the troubles, or behind them, and shows it first. */
#include <string.h>
#include "base/nls.h"
#include "engine/status/reading.h"

enum { UNSERVED_TARGET };

/* ---- the storage ---- */

/* What the nodes say of the LUNs of a target, or of a storage server. */
struct reach {
	bool reached; /* a node reaches one */
	bool lost;    /* all members have lost one */
	bool paths;   /* a path to one is up */
};

static void
reach_add(struct reach *reach, const struct status *s, const struct lun *l)
{
	bool reported = false, unknown = false;
	struct status_node **n;

	vec_each(n, &s->members) {
		const struct status_disk *d = status_node_lun(*n, l->name);

		reach->reached |= d && d->reached == KNOWN_YES;
		reach->paths |= d && d->paths_up;
		if (d && d->reached == KNOWN_NO)
			reported = true;
		else
			unknown |= status_is_member(*n);
	}
	reach->lost |= reported && !unknown;
}

static struct reach
reach_of(const struct status *s, const struct target *t, bool whole_server)
{
	struct reach reach = { 0 };
	const struct lun *l;

	vec_each(l, &s->model->luns) {
		const struct target *own = model_target(s->model, l->target);

		if (own == t || (whole_server && own && !strcmp(own->node, t->node)))
			reach_add(&reach, s, l);
	}
	return reach;
}

/* The row of that kind from the target's storage server, or NULL. */
static const struct step_row *
server_row(const struct reading *r, const struct target *t, const char *kind)
{
	const struct step_row *row;

	rows_each(row, r, kind)
		if (!strcmp(row->node->name, t->node))
			return row;
	return NULL;
}

/* Silence alone may be that of its SSH server, so the nodes must lack its LUNs too. */
static bool
server_is_down(const struct reading *r, const struct target *t)
{
	const struct step_row *row = server_row(r, t, "unreached");
	struct reach reach = reach_of(r->s, t, true);

	return row && row_is(row, UNREACHED_REACH, "silent") &&
	       !row_is(row, UNREACHED_SLOW, "slow") && !reach.reached &&
	       !(row->node->roles & ROLE_HYPERVISOR) &&
	       (reach.lost || !r->s->quorate || status_trouble(r->s, "storage-unknown"));
}

/* The nodes do not say which SBD devices they lack, so this target must have them all. */
static bool
is_awaited(const struct status *s, const struct target *t)
{
	const struct lun *devices[MAILBOXES_MAX];
	size_t count = model_mailboxes(s->model, devices);
	const struct status_node *n;
	bool waits = false;

	for (size_t i = 0; i < count; i++)
		if (strcmp(devices[i]->target, t->name) != 0)
			return false;
	vec_each(n, &s->nodes) {
		if (n->answers && n->start != START_AWAITS_SBD)
			return false;
		waits |= n->answers;
	}
	return count && waits;
}

static bool
target_is_stopped(const struct reading *r, const struct target *t)
{
	const struct step_row *row;

	rows_each(row, r, "unserved")
		if (row_is(row, UNSERVED_TARGET, t->name))
			return true;
	return false;
}

static const char *
unreached_text(const struct reading *r, const struct target *t)
{
	struct arena *a = r->s->arena;

	if (t->kind == TARGET_ATTACHED)
		return arena_printf(a, _("No node reaches the storage array %s."), t->name);
	if (!*t->node)
		return arena_printf(a, _("No node reaches the NAS %s (%s)."), t->name, t->portal);
	if (target_is_stopped(r, t))
		return arena_printf(a, _("%s, the storage server, is up, but does not serve the "
					 "target %s."), t->node, t->name);
	if (server_row(r, t, "space"))
		return arena_printf(a, _("%s, the storage server, is up, but no node reaches its "
					 "target %s. Check the iSCSI service and the storage "
					 "network."), t->node, t->name);
	return arena_printf(a, _("No node reaches the target %s on %s, the storage server."),
			    t->name, t->node);
}

static const char *
awaited_text(const struct reading *r, const struct target *t)
{
	const struct lun *devices[MAILBOXES_MAX];

	if (target_is_stopped(r, t))
		return unreached_text(r, t);
	if (model_mailboxes(r->s->model, devices) > 1)
		return arena_printf(r->s->arena, _("No node can read enough of the SBD devices on "
						   "%s."), *t->node ? t->node : t->name);
	if (*t->node)
		return arena_printf(r->s->arena, _("No node can read the SBD device on %s, the "
						   "storage server."), t->node);
	return arena_printf(r->s->arena, _("No node can read the SBD device on the storage %s."),
			    t->name);
}

static const struct status_trouble *
lun_file_trouble(const struct status *s, const char *server)
{
	const struct status_trouble *t;

	vec_each(t, &s->troubles)
		if (t->kind == TROUBLE_LUN && !strcmp(t->id, trouble_id(TROUBLE_LUN_FILE)) &&
		    !strcmp(t->node, server))
			return t;
	return NULL;
}

static void
show(struct status *s, const struct status_trouble *t)
{
	for (size_t i = 0; i < s->shown.n; i++)
		if (s->shown.at[i] == t)
			return;
	vec_push(&s->shown, t);
}

/* Such a cause is only shown: programs get the troubles that it has led to. */
static void
cause_show(struct status *s, enum trouble_kind kind, const char *server, const char *text)
{
	for (size_t i = 0; i < s->shown.n; i++)
		if (!strcmp(s->shown.at[i]->text, text))
			return;
	struct status_trouble *t = arena_alloc(s->arena, sizeof *t);

	*t = (struct status_trouble){ .level = s->verdict, .kind = kind, .id = "",
				      .text = text, .node = server, .object = "" };
	show(s, t);
}

/* A LUN that is lost while its paths are up has another cause, such as its file system. */
static void
target_show(const struct reading *r, const struct target *t)
{
	struct status *s = r->s;
	const struct status_trouble *file = lun_file_trouble(s, t->node);
	struct reach reach = reach_of(s, t, false);

	if (file)
		show(s, file);
	else if (server_is_down(r, t))
		cause_show(s, TROUBLE_LUN, t->node,
			   arena_printf(s->arena, _("%s, the storage server, does not answer."),
					t->node));
	else if (!reach.reached && reach.lost && !reach.paths)
		cause_show(s, TROUBLE_LUN, t->node, unreached_text(r, t));
	else if (is_awaited(s, t))
		cause_show(s, TROUBLE_LUN, t->node, awaited_text(r, t));
}

/* ---- the order ---- */

static bool
has_no_route(const struct reading *r)
{
	const struct step_row *row;
	size_t count = 0;

	rows_each(row, r, "unreached")
		count += row_is(row, UNREACHED_NO_ROUTE, "no-route") &&
			 status_node(r->s, row->node->name);
	return count && count >= r->s->nodes.n && !r->s->viewer;
}

/* The first trouble of the worst level that has one of these kinds, tried in their order. */
static const struct status_trouble *
first_of(const struct status *s, const enum trouble_kind *kinds, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		const struct status_trouble *t = status_has(s, kinds[i]);

		if (t && t->level == s->verdict)
			return t;
	}
	return NULL;
}

static const struct status_trouble *
waiting_node(const struct status *s)
{
	const struct status_trouble *t;

	vec_each(t, &s->troubles) {
		const struct status_node *n = status_node(s, t->node);

		if (t->kind == TROUBLE_NODE_OFFLINE && n && n->start && !s->quorate)
			return t;
	}
	return NULL;
}

/* A cause in the storage has said that its server does not answer, or that nodes wait for it. */
static bool
is_restated(const struct status *s, const struct status_trouble *t)
{
	if (!strcmp(t->id, "sbd-waits"))
		return s->shown.n && !*s->shown.at[0]->id && !s->quorate;
	if ((t->kind != TROUBLE_SPACE && t->kind != TROUBLE_LUN_FILE) || *t->object)
		return false;
	for (size_t i = 0; i < s->shown.n; i++)
		if (!*s->shown.at[i]->id && !strcmp(s->shown.at[i]->node, t->node))
			return true;
	return false;
}

void
status_cause_find(const struct reading *r)
{
	/* These matter more than any cause, or leave none to be known. */
	static const enum trouble_kind foremost[] = {
		TROUBLE_ERROR, TROUBLE_NO_ANSWER, TROUBLE_SPLIT, TROUBLE_VM_TWICE, TROUBLE_HALTED,
	};
	static const enum trouble_kind causes[] = {
		TROUBLE_NO_CLUSTER, TROUBLE_NO_QUORUM, TROUBLE_NODE_UNCLEAN, TROUBLE_FROZEN,
		TROUBLE_LUN, TROUBLE_NODE_OFFLINE, TROUBLE_LINK, TROUBLE_NODE_SILENT,
	};
	struct status *s = r->s;
	const struct status_trouble *t = first_of(s, foremost, sizeof foremost / sizeof *foremost);
	const struct target *target;

	if (!s->troubles.n)
		return;
	if (has_no_route(r))
		cause_show(s, TROUBLE_NO_ANSWER, "",
			   _("This admin host has no route to the hypervisors."));
	if (t)
		show(s, t);
	vec_each(target, &s->model->targets)
		if (s->verdict == STATUS_CRITICAL && target->state == PRESENT)
			target_show(r, target);
	bool storage = t ? t->kind == TROUBLE_HALTED && s->shown.n > 1 : s->shown.n > 0;

	if ((t = waiting_node(s)))
		show(s, t);
	if ((t = first_of(s, causes, sizeof causes / sizeof *causes)) && !s->shown.n)
		show(s, t);
	vec_each(t, &s->troubles)
		if (!is_restated(s, t))
			show(s, t);
	CLEAN_STR line = STR_INIT(4096);

	status_line_add(&line, s, 0);
	s->headline = arena_strdup(s->arena, str_text(&line));
	status_outlook_set(r, storage);
}
