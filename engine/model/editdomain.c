/* A new, an existing or no domain, and the machines' roles that follow: see edit.h. */
#include "engine/model/edit.h"

#include "base/nls.h"

const struct node *
domain_controller(const struct model *m)
{
	const struct node *n;

	vec_each(n, &m->nodes)
		if (n->roles & ROLE_DC)
			return n;
	return NULL;
}

/* A machine outside the cluster suits best. */
static struct node *
controller_choose(const struct model *m)
{
	struct node *n;

	vec_each(n, &m->nodes)
		if (!(n->roles & ROLE_HYPERVISOR))
			return n;
	return m->nodes.at;
}

static void
controller_dismiss(struct model *m, size_t i, struct str *told)
{
	struct node *n = &m->nodes.at[i];

	n->roles &= ~(unsigned)ROLE_DC;
	if (n->roles)
		return;
	str_addf(told, _("%s has no role left, and is removed from the cluster file.\n"), n->name);
	edit_remove(m, SECTION_NODE, i, told);
}

static void
controller_appoint(struct model *m, const char *name, struct str *told)
{
	const struct node *first = domain_controller(m);
	struct node *n = model_node(m, name);

	if (!m->nodes.n || (first && (!n || (n->roles & ROLE_DC))))
		return;
	if (!n && !(n = controller_choose(m)))
		return;
	n->roles |= ROLE_DC;
	if (first)
		controller_dismiss(m, (size_t)(first - m->nodes.at), told);
}

static const char *
hypervisor_login(const struct model *m)
{
	const struct node *n;

	vec_each(n, &m->nodes)
		if (n->roles & ROLE_HYPERVISOR)
			return n->ssh.user;
	return "";
}

void
edit_domain_mode(struct model *m, enum domain_mode mode, const char *controller, struct str *told)
{
	struct domain *d = &m->domain;
	bool implied = !*d->mode && mode == domain_mode(m);

	if (mode == DOMAIN_NEW)
		controller_appoint(m, controller, told);
	for (size_t i = m->nodes.n; mode != DOMAIN_NEW && i-- > 0;)
		if (m->nodes.at[i].roles & ROLE_DC)
			controller_dismiss(m, i, told);
	if (mode != DOMAIN_NEW)
		*d->forwarder = '\0';
	if (mode != DOMAIN_EXISTING)
		*d->user = *d->ou = *d->servers = '\0';
	else if (!*d->user)
		domain_user_propose(m->cluster.platform, hypervisor_login(m), d->user);
	str_put(d->mode, sizeof d->mode, implied ? "" : domain_modes[mode]);
}
