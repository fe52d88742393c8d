/* A discovery that asks one machine for its interfaces, one portal for its targets or LUNs, or all
 * hypervisors for their attached disks. */
#include "engine/survey/discoverypriv.h"

#include <stdio.h>
#include "engine/survey/proposal.h"

static void
query_end(void *discovery)
{
	struct discovery *d = discovery;

	discovery_disconnect(d);
	findings_share_disks(&d->findings);
	d->req.done(d->req.ctx, &d->err);
}

static void
query_begin(void *discovery)
{
	struct discovery *d = discovery;

	if (d->target && d->target->kind != TARGET_ATTACHED) {
		discovery_portal(d, query_end);
		return;
	}
	for (size_t h = 0; h < d->findings.hosts.n; h++)
		discovery_call(d, h, d->target ? "survey_disks" : "survey_facts");
	discovery_then(d, query_end);
}

/* A discovery connects to the first nodes of its model. The others stay, as jump hosts. */
static void
host_take(struct discovery *d, const char *name)
{
	struct node *n = model_node(&d->model, name);

	if (!n || d->findings.hosts.n == NODES_MAX)
		return;
	struct node *place = &d->model.nodes.at[d->findings.hosts.n], other = *place;

	*place = *n;
	*n = other;
	str_put(vec_add(&d->findings.hosts)->name, NAME_SIZE, name);
}

static void
target_take(struct discovery *d, const struct discovery_query *query)
{
	struct target *t = model_target(&d->model, query->target->name);
	char prefix[IQN_SIZE];

	str_put(prefix, sizeof prefix, d->model.cluster.iqn_prefix);
	if (!*prefix)
		proposal_iqn_prefix(d->model.domain.name, d->model.cluster.name, prefix);
	if (!*t->console_iqn && !*t->iqn)
		snprintf(t->console_iqn, sizeof t->console_iqn, "%.200s:console", prefix);
	str_put(d->findings.portal, sizeof d->findings.portal, t->portal);
	d->findings.port = t->port;
	d->target = t;
	d->names_only = !query->luns;
	host_take(d, t->probe_via);
}

static void
hypervisors_take(struct discovery *d, const struct discovery_query *query)
{
	const struct node *n;

	d->target = model_target(&d->model, query->target->name);
	vec_each(n, &query->model->nodes)
		if ((n->roles & ROLE_HYPERVISOR) && n->state == PRESENT)
			host_take(d, n->name);
}

struct discovery *
discovery_query(struct loop *l, const struct services *sv, const struct discovery_request *req,
		const struct discovery_query *query, struct err *err)
{
	struct discovery *d = xcalloc(1, sizeof *d);
	enum platform platform = query->model->cluster.platform;

	*d = (struct discovery){ .loop = l, .sv = sv, .req = *req, .query = true,
				 .world_borrowed = query->world_open,
				 .findings = { .platform = platform, .world = req->world } };
	d->req.platform = platform;
	model_copy(&d->model, query->model);
	if (query->node)
		host_take(d, query->node->name);
	else if (query->target->kind == TARGET_ATTACHED)
		hypervisors_take(d, query);
	else
		target_take(d, query);
	if (discovery_connect(d, err))
		return discovery_free(d);
	loop_defer(l, query_begin, d);
	return d;
}
