/* Bonds, VLANs and bridges of a node: "link.NAME = bond|lacp CARD CARD…", "vlan ID CARD", "bridge CARD". */
#ifndef ENGINE_NETDEV_H
#define ENGINE_NETDEV_H

#include "base/notes.h"
#include "engine/model/model.h"

/* For the field table: one line, and the bridges of a VM's cards. */
int netdev_check_item(const char *name, const char *text, struct err *err);
int netdev_check_cards(const struct model *m, const void *object, const char *text, struct err *err);
int netdev_check_vlans(const struct model *m, const void *object, const char *text,
		       struct err *err);
void netdevs_check(const struct model *m, struct notes *notes);

/* Reads a link's kind and its VLAN number (0 for other kinds). Returns the list of its NICs. */
const char *netdev_split(const char *text, char kind[PATH_SIZE], uint64_t *vlan);
/* Takes the next name off a list; false at its end. A name with spaces is in double quotes. */
bool netdev_next_name(const char **text, char name[PATH_SIZE]);
void netdev_vlans_check(const struct model *m, const struct vm *vm, struct notes *notes);
void netdev_vlans_warn(const struct model *m, const struct vm *vm, struct notes *notes);

enum { MTU_STANDARD = 1500 };

struct netdev_mtu {
	char name[NAME_SIZE];
	unsigned mtu; /* 0 = unchanged */
};
struct netdev_mtus {
	VEC(struct netdev_mtu) all;
};

/* The interfaces of a Linux node, each after those that it is built on. The caller frees `all`. */
struct netdev_mtus netdev_mtus(const struct model *m, const struct node *n);

#endif
