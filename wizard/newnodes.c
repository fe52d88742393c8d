/* Adds surveyed machines to a cluster file: see newnodes.h. */
#include "wizard/newnodes.h"

#include <unistd.h>

#include "base/nls.h"
#include "base/paths.h"
#include "engine/model/edit.h"

/* The proposal is only a part of a cluster file, so the reader's errors do not count. */
static int
proposal_read(const struct services *sv, const struct proposal *p, const char *beside,
	      struct model *ret, struct err *err)
{
	CLEANUP(freep) char *draft = xasprintf("%s.%ld.new", beside, (long)getpid());

	if (file_write(draft, p->text.s, p->text.len, 0600, err))
		return err->code;
	sv->inventory_read(ret, draft, note_keep_first, &(struct err){ 0 });
	unlink(draft);
	return 0;
}

/* The file's network on the same cable: the one that a member's NIC has there. */
static const char *
network_in_file(const struct model *m, const struct model *proposed, const char *network)
{
	const struct node *n;

	vec_each(n, &proposed->nodes) {
		const struct node *member = model_node(m, n->name);

		for (size_t i = 0; member && i < n->nnics; i++) {
			const struct nic *own = node_nic(member, n->nics[i].name);

			if (own && !strcmp(n->nics[i].network, network))
				return own->network;
		}
	}
	return NULL;
}

static bool
has_address(const struct found_host *host, const struct nic *nic)
{
	for (size_t i = 0; i < host->nnics; i++)
		if (!strcmp(host->nics[i].address, nic->address))
			return true;
	return false;
}

/* An address that the machine has stays. Any other is the next free one of the file's network. */
static void
node_add(struct model *m, const struct model *proposed, const struct found_host *host)
{
	const struct node *from = model_node(proposed, host->name);
	struct node added = *from;

	added.nnics = 0;
	added.line = 0;
	for (size_t i = 0; i < from->nnics; i++) {
		const char *network = network_in_file(m, proposed, from->nics[i].network);
		struct nic *nic = &added.nics[added.nnics];

		if (!network)
			continue;
		*nic = from->nics[i];
		str_put(nic->network, sizeof nic->network, network);
		added.nnics++;
	}
	vec_push(&m->nodes, added);
	struct node *n = &m->nodes.at[m->nodes.n - 1];

	for (struct nic *nic = n->nics; nic < n->nics + n->nnics; nic++)
		if (*nic->address && !has_address(host, nic)) {
			*nic->address = '\0';
			nic_address_propose(m, n, nic);
		}
}

/* The first survey may have proposed the address of a machine that it did not see. */
static int
cluster_address_check(const struct model *m, const struct found_host *host, struct err *err)
{
	CLEANUP(freep) char *prefix = xasprintf("%s/", m->cluster.address);

	for (size_t i = 0; *m->cluster.address && i < host->nnics; i++) {
		if (!str_starts(host->nics[i].address, prefix))
			continue;
		err_set(err, E_INPUT, _("%s has %s, which is the cluster's own address"),
			host->name, m->cluster.address);
		err_hint(err, _("Go back and change the cluster's address in chapter 9, or give "
				"the machine another one. Then add it again."));
		return E_INPUT;
	}
	return 0;
}

int
new_nodes_write(const struct services *sv, const struct discovery *d, const char *path,
		struct err *err)
{
	const struct findings *f = discovery_findings(d);
	CLEANUP(model_done) struct model m = { 0 };
	CLEANUP(model_done) struct model proposed = { 0 };
	const struct fence *fence;

	model_init(&m);
	model_init(&proposed);
	if (sv->inventory_read(&m, path, note_keep_first, err) ||
	    proposal_read(sv, discovery_proposal(d), path, &proposed, err))
		return err->code;
	bool fenced = m.fences.n;

	for (size_t h = f->members; h < f->hosts.n; h++) {
		const char *name = f->hosts.at[h].name;

		if (model_node(&m, name) || !model_node(&proposed, name)) {
			err_set(err, E_INPUT, _("the name '%s' is taken"), name);
			err_hint(err, _("Give the machine another one, as NAME=ADDRESS."));
			return E_INPUT;
		}
		if (cluster_address_check(&m, &f->hosts.at[h], err))
			return E_INPUT;
		node_add(&m, &proposed, &f->hosts.at[h]);
		vec_each(fence, &proposed.fences)
			if (fenced && !strcmp(fence->node, name))
				vec_push(&m.fences, *fence);
	}
	return sv->inventory_write(&m, path, err);
}
