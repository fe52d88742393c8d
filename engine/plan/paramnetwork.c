/* Bridges, MTUs and migration networks as parameters: see paramnetwork.h. */
#include "engine/plan/paramnetwork.h"

#include <string.h>

#include "engine/model/netdev.h"
#include "engine/plan/paramhyperv.h"

static void
bridges_add(struct str *list, const char *names)
{
	char name[PATH_SIZE];

	while (netdev_next_name(&names, name))
		if (!word_in(str_text(list), name))
			str_addf(list, "%s ", name);
}

void
paramnetwork_bridges(const struct scope *sc, struct str *out)
{
	CLEAN_STR list = STR_INIT(65536);
	char word[PATH_SIZE];
	const struct vm *vm;

	if (sc->m->cluster.platform != PLATFORM_LINUX || !(sc->node->roles & ROLE_HYPERVISOR))
		return;
	bridges_add(&list, sc->m->hypervisor.switch_name);
	for (size_t i = 0; i < sc->node->links.n; i++)
		if (str_starts(sc->node->links.at[i].text, "bridge"))
			bridges_add(&list, sc->node->links.at[i].name);
	vec_each(vm, &sc->m->vms)
		bridges_add(&list, vm->cards);
	for (const char *rest = str_text(&list); netdev_next_name(&rest, word);) {
		bool is_switch = !strcmp(word, sc->m->hypervisor.switch_name);
		const struct nic *nic = node_nic(sc->node, word);

		for (size_t i = 0; is_switch && i < sc->node->nnics; i++)
			if (sc->node->nics[i].role == NIC_SWITCH)
				nic = &sc->node->nics[i];
		str_addf(out, "%s\t%s\n", word, nic && *nic->address ? nic->address : "-");
	}
}

void
paramnetwork_mtus(const struct scope *sc, struct str *out)
{
	if (sc->m->cluster.platform == PLATFORM_HYPERV) {
		paramhyperv_mtus(sc, out);
		return;
	}
	struct netdev_mtus list = netdev_mtus(sc->m, sc->node);
	const struct netdev_mtu *one;

	vec_each(one, &list.all) {
		const struct nic *nic = node_nic(sc->node, one->name);

		if (one->mtu)
			str_addf(out, "%s\t%u\t%s\n", one->name, one->mtu,
				 nic && *nic->address ? nic->network : "-");
	}
	vec_free(&list.all);
}

void
paramnetwork_migration(const struct scope *sc, struct str *out)
{
	const struct network *net;

	vec_each(net, &sc->m->networks)
		if (net->migration)
			str_addf(out, "%s\t%s\n", net->name, net->subnet);
}
