/* How the nodes reach a target: its portals, and each node's iSCSI paths. An attached target
 * (SAS, Fibre Channel) has neither, and its LUNs go by their WWID. */
#ifndef ENGINE_TARGET_H
#define ENGINE_TARGET_H

#include "engine/model/field.h"

/* The texts are borrowed from the model. */
struct portal {
	const char *address, *iqn;
};

struct portals {
	size_t n;
	struct portal at[PORTALS_MAX];
};

struct node_path {
	struct portal portal;
	const struct nic *nic; /* NULL = through a router */
	bool bound;            /* other NICs share its subnet, so the session must name this one */
};

struct node_paths {
	size_t n;
	struct node_path at[PORTALS_MAX * NICS_MAX];
};

struct portals target_portals(const struct target *t);
/* The IQN behind this address, or NULL if it is no portal of the target. */
const char *target_iqn_at(const struct target *t, const char *address);
/* One path for each storage NIC and portal that share a subnet. A portal in the subnet of other
 * hypervisors only is their direct cable, and is left out unless the node would have no path. */
void target_paths(const struct model *m, const struct target *t, const struct node *n,
		  struct node_paths *ret);
/* True if the nodes use multipath for it. Then all do, also one that has a single path. */
bool target_is_multipath(const struct model *m, const struct target *t);
/* False for NULL. */
bool lun_is_attached(const struct model *m, const struct lun *l);
/* The IQN of the first iSCSI target, or "". */
const char *targets_first_iqn(const struct model *m);
/* NULL if there is none. */
const struct target *targets_first_attached(const struct model *m);
/* Makes bare lower-case digits of a WWID as an array, udev or multipath prints it. */
bool wwid_parse(const char *text, char ret[WWID_SIZE]);

/* targetcheck.c */
/* The settings of a target that an attached one cannot have. */
#define TARGET_ISCSI_KEYS "node iqn portal chap_user probe_via console_iqn"
/* Refuses a known kind of storage that bascule lacks or calls otherwise, and says what to do. */
int target_check_kind(const struct model *m, const void *object, const char *text, struct err *err);
/* Errors in the portals, IQNs and WWIDs. */
void targets_check(const struct model *m, struct notes *notes);
/* Portals that a node may not reach. */
void targets_warn(const struct model *m, struct notes *notes);

#endif
