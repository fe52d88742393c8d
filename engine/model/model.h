/* The cluster as the cluster file describes it: plain data, no behaviour beyond look-ups.
 * Names have fixed sizes so that forms edit them in place and assignment copies them.
 * Every member that a user sets has one row in field.c. */
#ifndef ENGINE_MODEL_H
#define ENGINE_MODEL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include "base/err.h"
#include "base/vec.h"

enum {
	NAME_SIZE = 64,     /* nodes, networks, LUNs, VMs */
	HOST_SIZE = 254,    /* RFC 1035 */
	ADDR_SIZE = 64,     /* IPv6 with prefix length and zone */
	IQN_SIZE = 224,     /* RFC 7143: 223 bytes */
	PATH_SIZE = 256,
	NODES_MAX = 64,     /* planned and tested up to here; corosync's own limit is lower */
	NICS_MAX = 12,
	PORTALS_MAX = 8,
	WWID_SIZE = 33,
	ITEMS_MAX = 24,
	MAILBOXES_MAX = 3, /* of SBD */
	NIC_NAME_MAX = 44, /* bytes: with "nic." it is a key of the cluster file */
};

enum platform { PLATFORM_LINUX, PLATFORM_HYPERV, PLATFORM__COUNT };
enum world { WORLD_REAL, WORLD_LAB, WORLD_SIMULATED, WORLD__COUNT };
/* `state = leaving`: it is let go of, its data stay; `erased`: they go as well. */
enum presence { PRESENT, LEAVING, ERASED };

enum node_role { /* bits */
	ROLE_DC = 1,
	ROLE_STORAGE = 2,
	ROLE_HYPERVISOR = 4,
	ROLE_CONSOLE = 8, /* this machine; never in the file */
};

enum net_use { NET_ENTERPRISE, NET_HEARTBEAT, NET_STORAGE };
enum nic_role { NIC_PLAIN, NIC_MANAGE, NIC_SWITCH };
enum lun_use { LUN_VM, LUN_QUORUM, LUN_DATA };
enum target_kind { TARGET_LIO, TARGET_WINDOWS, TARGET_STARWIND, TARGET_NAS, TARGET_ATTACHED };
enum login_shell { SHELL_SH, SHELL_POWERSHELL };

/* The lines "link.NAME = TEXT" of a section, and their like. */
struct item {
	char name[NIC_NAME_MAX + 1];
	char text[PATH_SIZE];
};

struct items {
	size_t n;
	struct item at[ITEMS_MAX];
};

struct cluster {
	char name[NAME_SIZE];
	char address[ADDR_SIZE]; /* the cluster's own address, without prefix length */
	enum platform platform;
	char timezone[NAME_SIZE];
	uint32_t token_ms;      /* corosync token */
	uint32_t watchdog_s;    /* SBD watchdog timeout */
	uint32_t msgwait_s;     /* SBD message wait */
	uint32_t keep_runs;     /* in the journal */
	uint64_t keep_size;     /* bytes of the journal */
	bool adopted;           /* another tool has built it: the file describes, it does not prescribe */
	bool tunnel;            /* see networks_fallback() */
	bool reservation;       /* see timers_reserve() */
	char isolate[4];        /* yes, no, or "" = on new machines only */
	char ntp[PATH_SIZE];    /* time servers with blanks between, or "" */
	char iqn_prefix[IQN_SIZE]; /* of the initiators' names; "" = that of the first target */
};

struct domain {
	char name[HOST_SIZE];         /* cluster.lan */
	char netbios[16];             /* CLUSTER */
	char forwarder[ADDR_SIZE];
	char production[HOST_SIZE];   /* the second domain of the two-domain layout, or "" */
	char logins[NAME_SIZE];       /* who may log in to the hypervisors: a group of the domain */
	char mode[12];                /* new, existing, none, or "": see domain_mode() */
	char user[NAME_SIZE];         /* the account that joins an existing domain */
	char ou[PATH_SIZE];           /* where its computer accounts go, or "" */
	char servers[PATH_SIZE];      /* its DNS servers with spaces between, or "" */
};

struct network {
	char name[NAME_SIZE];
	enum net_use use;
	char subnet[ADDR_SIZE]; /* CIDR */
	char gateway[ADDR_SIZE];
	uint16_t mtu;   /* hyperv: 0 = as the NICs have it */
	bool migration; /* hyperv: live migration prefers it */
};

struct nic {
	char name[NAME_SIZE];     /* as the system names it */
	char network[NAME_SIZE];
	char address[ADDR_SIZE];  /* with prefix length; "" = none */
	enum nic_role role;
};

struct ssh_login {
	char host[HOST_SIZE]; /* "" = the node's management address */
	uint16_t port;        /* 0 = 22 */
	char user[NAME_SIZE]; /* "" = root, or Administrator on Windows */
	char key[PATH_SIZE];
	char known_hosts[PATH_SIZE];
	char jump[NAME_SIZE]; /* another node's name, or "" */
	bool sudo;
};

struct node {
	char name[NAME_SIZE]; /* short host name */
	unsigned roles;
	struct nic nics[NICS_MAX];
	size_t nnics;
	struct items links; /* netdev.h */
	char iqn[IQN_SIZE]; /* "" = made from the target's name and the node's */
	struct ssh_login ssh;
	enum presence state;
	int line; /* in the cluster file; 0 = made by the program */
};

struct target {
	char name[NAME_SIZE];
	enum target_kind kind;
	char node[NAME_SIZE]; /* the storage node that serves it; "" for a NAS */
	/* Two lists, read with target_portals(). The admin host uses the first entry of each. */
	union {
		char iqns[PORTALS_MAX][IQN_SIZE], iqn[IQN_SIZE];
	};
	union {
		char portals[PORTALS_MAX][ADDR_SIZE], portal[ADDR_SIZE]; /* without the port */
	};
	uint16_t port;          /* 3260 */
	char path[PATH_SIZE];   /* folder of the backing stores */
	char chap_user[NAME_SIZE]; /* "" = no CHAP; the secret is asked as chap.<name> */
	char probe_via[NAME_SIZE]; /* node through which the console reaches the portal */
	char console_iqn[IQN_SIZE];
	char cache[8]; /* of a NAS: unknown, safe */
	char make[12]; /* of a NAS: other, synology, qnap, truenas */
	enum presence state;
	int line;
};

struct lun {
	char name[NAME_SIZE];
	char target[NAME_SIZE];
	uint16_t number;
	uint64_t size; /* bytes */
	enum lun_use use;
	char letter[4];  /* hyperv: V, Q */
	bool csv;        /* hyperv: a Cluster Shared Volume */
	char label[NAME_SIZE];
	char wwid[WWID_SIZE];   /* of an attached LUN, as wwid_parse() leaves it; else "" */
	char serial[NAME_SIZE]; /* unit serial number; made from cluster and name when empty */
	enum presence state;
	int line;
};

struct vm {
	char name[NAME_SIZE];
	uint64_t memory;   /* bytes */
	uint64_t disk;     /* bytes */
	char lun[NAME_SIZE];
	char address[ADDR_SIZE];
	char image[PATH_SIZE], domain[PATH_SIZE], install[PATH_SIZE]; /* one at most: vm_origin() */
	char export[PATH_SIZE];   /* one more source */
	char secure_boot[8];      /* windows, linux, off, or "" */
	char os[8], bus[16], tpm[4]; /* "" = unchanged, or as chosen at the import */
	char cloud_init[PATH_SIZE], user[NAME_SIZE], ssh_key[PATH_SIZE];
	uint32_t cloud_init_instance;
	char vlan[NAME_SIZE];     /* one number for each NIC, or "" */
	char processors[8], cpu[NAME_SIZE], firmware[8], cards[PATH_SIZE]; /* "" = as its definition has it */
	struct items disks;       /* beside the first: a size or an image */
	char resource[PATH_SIZE]; /* its name in an adopted cluster */
	uint16_t watch_port; /* a TCP port that is probed in place of ping; 0 = none */
	char prefer[NAME_SIZE], apart[NAME_SIZE], together[NAME_SIZE]; /* wish.h */
	uint32_t priority;
	bool backup; /* it is in the scheduled backups, if there are any */
	bool backup_freeze, backup_drill;
	char backup_days[NAME_SIZE];    /* "mon thu"; "" = every day */
	char backup_exclude[PATH_SIZE]; /* names of disks */
	char trunk[4];                  /* yes, no, or "" = unchanged */
	char connected[4];              /* yes, no, or "" = unchanged */
	char panic_device[4];           /* likewise */
	char disk_limit[24];            /* a size, for each disk and second; "" = none */
	char offline_action[16]; /* save, shutdown, forced, off */
	char shutdown_timeout[8]; /* seconds; "" = the default (stops.h) */
	bool stays_off; /* not a key: the action that creates the VM marks it as stopped */
	enum presence state;
	int line;
};

struct fence {
	char name[NAME_SIZE];
	char agent[NAME_SIZE];
	char node[NAME_SIZE];
	char plug[PATH_SIZE]; /* of that node; without one "hv-1:1 hv-2:2" */
	uint32_t delay_s;
	struct items params;
	enum presence state;
};

union named_object {
	struct network network;
	struct node node;
	struct target target;
	struct lun lun;
	struct vm vm;
	struct fence fence;
};

struct hypervisor {
	char path[PATH_SIZE];        /* /vm, C:\vm */
	char switch_name[NAME_SIZE]; /* cluster-lan */
	char overcommit[8];          /* auto, refuse, allow */
};

struct quorum {
	char lun[NAME_SIZE]; /* the disk of the fencing mailbox or the witness */
	char lun2[NAME_SIZE], lun3[NAME_SIZE]; /* more mailboxes, or "" */
	char vote[NAME_SIZE]; /* node for the optional third vote, or "" */
	char share[PATH_SIZE]; /* hyperv: the file share witness, or "" */
};

struct backup_policy {
	char repository[PATH_SIZE]; /* as restic writes it; "" = no backups */
	char at[8];                 /* HH:MM */
	char keep[NAME_SIZE];       /* "7 daily 4 weekly"; "" = all */
	char host_key[NAME_SIZE];   /* the SFTP server's fingerprint, or "" */
	uint64_t rate_limit;        /* bytes a second on each node; 0 = none */
	uint32_t check_days, drill_days;
	char incremental[4];        /* yes, no, or "" = the nodes follow the repository */
	char single_files[4];       /* yes, no, or "" = yes */
	bool read_only;
};

/* Where the cluster file says something: for mistakes that only the whole shows. */
struct mention {
	int section;          /* enum section */
	char name[NAME_SIZE]; /* of the object; "" in sections that occur once */
	char key[NAME_SIZE + 8]; /* "" = the section's header */
	int line;
};

/* A value that the cluster file has and the model could not take: it stands there until another one
 * takes its place. */
struct refused {
	int section;
	char name[NAME_SIZE];
	char key[NAME_SIZE + 8]; /* "nic.eth1" */
	char text[PATH_SIZE];
};

/* Taken as it stands, but perhaps meant otherwise. */
struct remark {
	int line;
	struct err err;
};

struct model {
	char path[PATH_SIZE * 4]; /* of the cluster file */
	bool hides_lines; /* the user has no file, so no error cites a line of it */
	bool overlaid; /* ssh settings are the lab's: they are never written back */
	struct cluster cluster;
	struct domain domain;
	struct hypervisor hypervisor;
	struct quorum quorum;
	struct backup_policy backup;
	VEC(struct network) networks;
	VEC(struct node) nodes; /* in the file's order */
	VEC(struct target) targets;
	VEC(struct lun) luns;
	VEC(struct vm) vms;
	VEC(struct fence) fences;
	VEC(struct mention) mentions;
	VEC(struct refused) refused;
	VEC(struct remark) remarks; /* as the file was read */
	char *source;      /* the file's text as it was read: what is written anew begins there */
	size_t source_len;
};

/* "real", "lab", "simulated": never translated. */
const char *world_id(enum world w);
/* "real machines", "SIMULATED: no real machine is touched": translated. */
const char *world_sentence(enum world w);

/* Empty, with the defaults of the sections that occur once. */
void model_init(struct model *m);
void model_done(struct model *m);
/* A deep copy into a model that holds nothing. */
void model_copy(struct model *to, const struct model *from);
/* Keeps a copy of the text that the model was read from. */
void model_set_source(struct model *m, const char *text, size_t n);

/* Look-ups borrow; NULL when there is no such name. */
struct node *model_node(const struct model *m, const char *name);
struct network *model_network(const struct model *m, const char *name);
struct target *model_target(const struct model *m, const char *name);
struct lun *model_lun(const struct model *m, const char *name);
struct vm *model_vm(const struct model *m, const char *name);
/* NULL when there is no such line. */
const char *items_text(const struct items *all, const char *name);
/* The quorum LUNs that are named and there. Returns how many. */
size_t model_mailboxes(const struct model *m, const struct lun *ret[MAILBOXES_MAX]);
/* Where its system comes from: "image", "domain", "export", "install", "adopted", or "demo", the
 * guest that counts. */
const char *vm_origin(const struct vm *vm);
bool vm_is_demo(const struct vm *vm);
/* True if it is no demo guest, and its section in the file has no key memory. */
bool vm_lacks_memory(const struct model *m, const struct vm *vm);
/* It leaves by itself or with its target. */
bool model_lun_leaves(const struct model *m, const struct lun *l);

/* The node's address without prefix length, "" if none: that of the NIC marked "manage", else of
 * the one marked "switch" (one NIC for both), else the first one has. */
void model_node_address(const struct node *n, char out[ADDR_SIZE]);
/* name + "." + domain, or the bare name without a domain. */
void model_node_fqdn(const struct model *m, const struct node *n, char out[HOST_SIZE]);
/* The node's IQN: its own, or made from the cluster's IQN prefix, else from the first target's;
 * "" when there is neither. */
void model_node_iqn(const struct model *m, const struct node *n, char out[IQN_SIZE]);
/* The IQN under which the console looks at a target: its own, or the target's prefix and
 * ":console". "" without an IQN of the target. */
void model_console_iqn(const struct target *t, char out[IQN_SIZE]);
/* The LUN's serial: its own, or 16 hex digits from cluster and LUN name (stable). */
void model_lun_serial(const struct model *m, const struct lun *l, char out[NAME_SIZE]);
/* "cluster-1" or "cluster-1.cluster.lan": for the title and the state folder's name. */
void model_title(const struct model *m, char out[HOST_SIZE]);
size_t model_count_role(const struct model *m, unsigned roles);

#endif
