/* Bonds, VLANs and bridges: see netdev.h. */
#include "engine/model/netdev.h"

#include <stdio.h>

#include "base/nls.h"
#include "engine/model/field.h"
#include "engine/model/setting.h"

enum { LINK_NAME_MAX = 15, VLAN_MAX = 4094 };

static bool
is_quoted(const char *text)
{
	text += strspn(text, " ");
	return *text == '"' && strchr(text + 1, '"');
}

bool
netdev_next_name(const char **text, char name[PATH_SIZE])
{
	if (!is_quoted(*text))
		return setting_word(text, name);
	const char *from = strchr(*text, '"') + 1;
	int length = (int)strcspn(from, "\"");

	snprintf(name, PATH_SIZE, "%.*s", length, from);
	*text = from + length + 1;
	return *name;
}

static bool
names_have(const char *text, const char *name)
{
	char word[PATH_SIZE];

	while (netdev_next_name(&text, word))
		if (!strcmp(word, name))
			return true;
	return false;
}

/* How many there are; E_INPUT where one without quotes can't be a name for the kernel. */
static int
names_count(const char *text, struct err *err)
{
	char word[PATH_SIZE];
	int n = 0;

	for (const char *at = text; netdev_next_name(&text, word); at = text, n++)
		if (is_quoted(at))
			continue;
		else if (strchr(word, ','))
			return setting_reject(err, _("Put spaces between the names."),
					      _("'%.80s' contains a comma"),
					      word);
		else if (!setting_is_word(word) || strlen(word) > LINK_NAME_MAX)
			return setting_reject(err, _("Use at most 15 letters, digits, '-', '_' and '.'."),
					      _("'%.80s' is not the name of a NIC"), word);
	return n;
}

int
netdev_check_cards(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)object;
	if (m && m->cluster.platform == PLATFORM_HYPERV)
		return 0;
	if (strchr(text, '"'))
		return setting_reject(err, _("Remove the quotes."),
				      _("'%.80s' is not the name of a NIC"), text);
	return names_count(text, err) == E_INPUT ? E_INPUT : 0;
}

int
netdev_check_vlans(const struct model *m, const void *object, const char *text, struct err *err)
{
	char word[PATH_SIZE];
	uint64_t vlan;

	(void)m;
	(void)object;
	while (setting_word(&text, word))
		if (!str_to_u64(word, &vlan) || vlan > VLAN_MAX)
			return setting_reject(err, _("Use 1 to 4094, or 0 for no VLAN."),
					      _("'%.80s' is not a VLAN number"), word);
	return 0;
}

const char *
netdev_split(const char *text, char kind[PATH_SIZE], uint64_t *vlan)
{
	char number[PATH_SIZE];

	*vlan = 0;
	if (setting_word(&text, kind) && !strcmp(kind, "vlan") && setting_word(&text, number) &&
	    !str_to_u64(number, vlan))
		*vlan = 0;
	return text;
}

int
netdev_check_item(const char *name, const char *text, struct err *err)
{
	char kind[PATH_SIZE];
	uint64_t vlan;
	int n = names_count(netdev_split(text, kind, &vlan), err);

	if (n == E_INPUT || names_count(name, err) == E_INPUT)
		return E_INPUT;
	if (word_in("bond lacp", kind) ? n > 1 : n == 1 && (!strcmp(kind, "bridge") || (vlan && vlan <= VLAN_MAX)))
		return 0;
	return setting_reject(err, _("Write: bond eth3 eth4, lacp eth3 eth4, vlan 20 eth3, or bridge eth3."),
			      _("'%.80s' is not a bond, VLAN or bridge"), text);
}

/* A VLAN leaves its card to others; a bond or a bridge takes it. */
static bool
link_takes(const struct item *link, const char *card)
{
	char kind[PATH_SIZE];
	uint64_t vlan;
	const char *cards = netdev_split(link->text, kind, &vlan);

	return !vlan && names_have(cards, card);
}

static void
card_check(const struct node *n, size_t at, const char *card, int line, struct notes *notes)
{
	const struct item *link = &n->links.at[at];

	if (link_takes(link, card) && node_nic(n, card))
		notes_add(notes, line,
			  _("Change the interface's nic line to name the bond or bridge."),
			  _("%s belongs to %s and cannot have a network of its own"), card, link->name);
	for (size_t i = 0; i < n->links.n; i++)
		if (i >= at && !strcmp(n->links.at[i].name, card))
			notes_add(notes, line, _("Define the underlying interface first."),
				  _("%s depends on %s, which is not defined before it"),
				  link->name, card);
		else if (i < at && link_takes(link, card) && link_takes(&n->links.at[i], card))
			notes_add(notes, line, _("A NIC can belong to only one bond or bridge."),
				  _("%s already belongs to %s"), card, n->links.at[i].name);
}

void
netdevs_check(const struct model *m, struct notes *notes)
{
	const struct node *n;

	vec_each(n, &m->nodes)
		for (size_t i = 0; i < n->links.n; i++) {
			char key[NAME_SIZE + 8], word[PATH_SIZE];
			uint64_t vlan;
			const char *cards = netdev_split(n->links.at[i].text, word, &vlan);

			snprintf(key, sizeof key, "link.%s", n->links.at[i].name);
			int line = model_line(m, SECTION_NODE, n->name, key);
			if (m->cluster.platform == PLATFORM_LINUX && strchr(cards, '"'))
				notes_add(notes, line, _("Remove the quotes."),
					  _("'%.80s' is not the name of a NIC"),
					  strchr(cards, '"'));
			while (netdev_next_name(&cards, word))
				if (names_have(cards, word))
					notes_add(notes, line,
						  _("A bond needs different NICs to survive the failure of one."),
						  _("%s is named twice in %s"), word, n->links.at[i].name);
				else
					card_check(n, i, word, line, notes);
		}
}

void
netdev_vlans_check(const struct model *m, const struct vm *vm, struct notes *notes)
{
	const char *vlans = vm->vlan, *cards = *vm->cards ? vm->cards : "switch";
	char word[PATH_SIZE];

	while (setting_word(&cards, word))
		setting_word(&vlans, word);
	if (setting_word(&vlans, word))
		notes_add(notes, model_line(m, SECTION_VM, vm->name, "vlan"),
			  _("Name the virtual switch of each NIC in cards."),
			  _("VM '%s' has more VLANs than NICs"), vm->name);
}

static bool
is_uplink(const struct model *m, const struct node *n, const char *bridge, const char *card)
{
	const struct nic *nic = node_nic(n, card);
	const struct item *link;

	vec_each(link, &n->links)
		if (!strcmp(link->name, bridge))
			return link_takes(link, card);
	return nic && nic->role == NIC_SWITCH && !strcmp(bridge, m->hypervisor.switch_name);
}

/* Returns a hypervisor that has this VLAN itself, on the bridge's uplink. */
static const struct node *
vlan_user(const struct model *m, const char *bridge, uint64_t wanted)
{
	const struct item *link;
	const struct node *n;

	vec_each(n, &m->nodes) {
		if (!(n->roles & ROLE_HYPERVISOR) || n->state != PRESENT)
			continue;
		vec_each(link, &n->links) {
			char word[PATH_SIZE];
			uint64_t vlan;
			const char *cards = netdev_split(link->text, word, &vlan);

			if (vlan == wanted && netdev_next_name(&cards, word) &&
			    is_uplink(m, n, bridge, word))
				return n;
		}
	}
	return NULL;
}

void
netdev_vlans_warn(const struct model *m, const struct vm *vm, struct notes *notes)
{
	const char *vlans = vm->vlan, *cards = *vm->cards ? vm->cards : m->hypervisor.switch_name;
	char bridge[PATH_SIZE], number[PATH_SIZE];
	const struct node *n;
	uint64_t vlan;

	if (m->cluster.platform != PLATFORM_LINUX || vm->state != PRESENT)
		return;
	while (setting_word(&cards, bridge) && setting_word(&vlans, number))
		if (str_to_u64(number, &vlan) && vlan && (n = vlan_user(m, bridge, vlan)))
			notes_add(notes, model_line(m, SECTION_VM, vm->name, "vlan"),
				  _("Give that VLAN a bridge, and name it in cards with vlan = 0."),
				  _("VM '%s' cannot get VLAN %.8s, which %s uses on the same NIC"),
				  vm->name, number, n->name);
}

/* Adds the interface if the list lacks it. The result is valid until the next call. */
static unsigned *
mtu_of(struct netdev_mtus *list, const char *name)
{
	struct netdev_mtu *one, added = { .mtu = 0 };

	str_put(added.name, sizeof added.name, name);
	vec_each(one, &list->all)
		if (!strcmp(one->name, added.name))
			return &one->mtu;
	vec_push(&list->all, added);
	return &list->all.at[list->all.n - 1].mtu;
}

static void
mtu_raise(struct netdev_mtus *list, const char *name, unsigned least)
{
	unsigned *mtu = mtu_of(list, name);

	if (*mtu < least)
		*mtu = least;
}

/* The NICs of a link carry its largest frames. */
static void
mtu_pass_down(struct netdev_mtus *list, const struct item *link)
{
	char word[PATH_SIZE];
	uint64_t vlan;
	const char *cards = netdev_split(link->text, word, &vlan);

	while (netdev_next_name(&cards, word))
		mtu_raise(list, word, *mtu_of(list, link->name));
}

/* A bridge follows its port. So would a VLAN at the next boot, unless it has an MTU of its own. */
static void
mtu_pass_up(struct netdev_mtus *list, const struct item *link)
{
	char word[PATH_SIZE];
	uint64_t vlan;
	const char *cards = netdev_split(link->text, word, &vlan);
	unsigned below = 0;

	while (netdev_next_name(&cards, word))
		below = *mtu_of(list, word);
	mtu_raise(list, link->name, below && vlan ? MTU_STANDARD : below);
}

struct netdev_mtus
netdev_mtus(const struct model *m, const struct node *n)
{
	struct netdev_mtus list = { 0 };

	/* This first pass only puts the names in order. */
	for (size_t i = 0; i < n->links.n; i++)
		mtu_pass_up(&list, &n->links.at[i]);
	for (size_t i = 0; i < n->nnics; i++) {
		const struct network *net = model_network(m, n->nics[i].network);

		mtu_raise(&list, n->nics[i].name, net ? net->mtu : 0);
	}
	for (size_t i = n->links.n; i-- > 0;)
		mtu_pass_down(&list, &n->links.at[i]);
	for (size_t i = 0; i < n->links.n; i++)
		mtu_pass_up(&list, &n->links.at[i]);
	return list;
}
