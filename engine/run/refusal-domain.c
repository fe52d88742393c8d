/* Refuses another domain name for a cluster that runs. The domain's own steps would fail, but the
 * others would give the nodes host names and DNS servers of a domain that they are not in. */
#include "engine/run/refusal-domain.h"

#include <strings.h>
#include "base/nls.h"
#include "engine/model/domain.h"
#include "engine/run/confirm.h"
#include "engine/run/progress.h"
#include "engine/run/restart.h"

/* Until a node is a member, a mistyped name can be corrected. */
static bool
has_members(const struct run *r)
{
	const struct node *n;

	vec_each(n, &r->plan->model->nodes)
		if (node_is_member(r, n))
			return true;
	return false;
}

void
refuse_renamed_domain(struct run *r, struct refusal *ret)
{
	const struct model *last = r->opts.last_applied, *m = r->plan->model;
	bool joins = domain_mode(m) == DOMAIN_EXISTING;

	if (!last || m->cluster.adopted || domain_mode(last) == DOMAIN_NONE ||
	    domain_mode(m) == DOMAIN_NONE || !strcasecmp(last->domain.name, m->domain.name) ||
	    !has_members(r))
		return;
	if (joins && confirm_claim(r, (struct object){ NAMED_CLUSTER, m->cluster.name }))
		return;
	err_set(&ret->err, joins ? E_CANCELLED : E_STEP,
		_("the cluster was built in the domain %s, but the cluster file says %s"),
		last->domain.name, m->domain.name);
	if (!joins) {
		err_hint(&ret->err,
			 _("A domain cannot be renamed. Restore name = %s in [domain], or tear "
			   "down the cluster with its earlier file first."), last->domain.name);
		return;
	}
	ret->name = m->cluster.name;
	ret->kind = NAMED_CLUSTER;
	err_hint(&ret->err, _("Restore name = %s in [domain]. If the nodes have left that domain "
			      "on purpose, use --confirm=%s."), last->domain.name, ret->name);
}
