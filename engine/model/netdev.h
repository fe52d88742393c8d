/* Bonds, VLANs and bridges of a node: "link.NAME = bond|lacp CARD CARD…", "vlan ID CARD", "bridge CARD". */
#ifndef ENGINE_NETDEV_H
#define ENGINE_NETDEV_H

#include "base/notes.h"
#include "engine/model/model.h"

/* For the field table: one line, and the bridges of a VM's cards. */
int netdev_check_item(const char *name, const char *text, struct err *err);
int netdev_check_cards(const struct model *m, const void *object, const char *text, struct err *err);
void netdevs_check(const struct model *m, struct notes *notes);

#endif
