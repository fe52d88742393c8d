/* What `bascule new` has found on the machines and on a portal: plain data.
 *
 * The survey scripts (steps/survey/) print rows, whose fields are separated by tabs:
 *   host KEY VALUE                      a member of struct found_host
 *   nic NAME ADDRESS dhcp|static KEEPER BRIDGE MEMBERS
 *   address NIC ADDRESS dhcp|static     each IPv4 and IPv6 address, also of unlisted interfaces
 *   lower NIC PORTS                     the hardware under a VLAN, a bond or a host adapter
 *   yields NIC                          the virtual switch can take it over from its keeper
 *   route SUBNET GATEWAY
 *   link NIC up|none|unknown MBPS
 *   beacon NIC ADDRESS                  its link-local address during the cabling test
 *   hears NIC ADDRESS                   a beacon, or the portal, answers on this interface
 *   seen ADDRESS                        another machine has this address
 *   disk WWID BYTES empty|CONTENT       a SCSI disk that does not come over iSCSI
 * No row is trusted: a value that does not have the expected form is dropped. */
#ifndef ENGINE_FINDINGS_H
#define ENGINE_FINDINGS_H

#include "base/str.h"
#include "engine/model/model.h"

enum { FOUND_NICS_MAX = 24, FOUND_ADDRESSES_MAX = 8, FOUND_TEXT_SIZE = 96 };

enum carrier { CARRIER_UNKNOWN, CARRIER_NONE, CARRIER_UP };

struct found_address {
	uint32_t address;
	int prefix;
	bool dhcp;
};

struct found_nic {
	char name[NIC_NAME_MAX + 1];
	char address[ADDR_SIZE]; /* IPv4 with prefix length, or "": the one for the cluster file */
	bool dhcp;
	struct found_address all[FOUND_ADDRESSES_MAX];
	size_t nall;
	bool is_entry;                 /* SSH arrived at one of its addresses */
	char ports[FOUND_TEXT_SIZE];   /* the hardware under it, or "" */
	char keeper[FOUND_TEXT_SIZE];  /* the tool that configures it, or "" */
	bool yields;                   /* to the virtual switch */
	char bridge[NAME_SIZE];        /* of which it is a port, or "" */
	char members[FOUND_TEXT_SIZE]; /* of a bond, or "" */
	enum carrier carrier;
	uint64_t mbps;
	char beacon[ADDR_SIZE];
	bool hears_portal;
};

struct found_host {
	char name[NAME_SIZE]; /* in the cluster file; given by the user, or by findings_name() */
	struct ssh_login ssh; /* as the user typed it */
	char hostname[FOUND_TEXT_SIZE], system[FOUND_TEXT_SIZE], vendor[FOUND_TEXT_SIZE];
	char watchdog[FOUND_TEXT_SIZE];
	char cluster[FOUND_TEXT_SIZE]; /* of which it is a member already */
	char entry[ADDR_SIZE];         /* the address at which SSH arrived */
	char vswitch[FOUND_TEXT_SIZE]; /* Hyper-V: an external switch without a host adapter */
	char gateway[ADDR_SIZE], bmc_address[ADDR_SIZE];
	char dns[FOUND_TEXT_SIZE], domain[FOUND_TEXT_SIZE];
	bool directory; /* that domain is an Active Directory */
	bool virtualization, guest, bmc;
	uint64_t memory, disk_free; /* bytes; 0 = unknown */
	struct found_nic nics[FOUND_NICS_MAX];
	size_t nnics;
};

/* Two interfaces that hear each other, each as host * FOUND_NICS_MAX + nic. */
struct found_link {
	int from, to;
};

struct found_lun {
	unsigned number;
	uint64_t size;
	bool empty; /* proven so */
	char content[FOUND_TEXT_SIZE];
	char wwid[WWID_SIZE]; /* of an attached LUN, which has no number */
};

struct found_disk {
	struct found_lun lun;
	bool seen_by[NODES_MAX];
};

struct found_target {
	char iqn[IQN_SIZE]; /* "" = the attached disks that all hosts see */
	bool needs_chap;
	VEC(struct found_lun) luns;
};

struct findings {
	enum platform platform;
	enum world world;
	char name[NAME_SIZE]; /* that the user has given to the cluster, or "" */
	size_t members;       /* so many of the first hosts are in a cluster file already */
	int server;           /* the member that serves the LUNs, or -1 */
	VEC(struct found_host) hosts;
	VEC(struct found_link) links;
	VEC(uint32_t) seen;     /* IPv4 addresses that are in use */
	VEC(struct found_address) subnets; /* that a machine has an address in, or a route to */
	char portal[ADDR_SIZE]; /* "" = none was given */
	int port;
	bool portal_direct; /* the admin host reached it, and the first machine did not */
	bool portal_unread; /* nobody reached it */
	VEC(struct found_target) targets;
	VEC(struct found_disk) disks;
};

void findings_done(struct findings *f);
/* Takes one row of this host. The row is cut up in place. */
void findings_row(struct findings *f, size_t host, char *row);
/* Copies remote text, made harmless and cut between characters. */
void found_text_put(char *to, size_t size, const char *text);
/* Adds a target and returns it; NULL if that is no IQN. */
struct found_target *findings_target(struct findings *f, const char *iqn);
/* Takes the fields of a row "disk". A disk is empty only if all hosts say so. */
void findings_disk(struct findings *f, size_t host, const char *wwid, const char *bytes,
		   const char *content);
/* Adds a target with the disks that all hosts have reported, if there are any. */
void findings_share_disks(struct findings *f);
/* Chooses the address of each interface that has several. Call it when all hosts have reported. */
void findings_choose_addresses(struct findings *f);
/* True if one of the interface's subnets contains the address. */
bool found_nic_reaches(const struct found_nic *nic, const char *address);
/* True if two interfaces of one host use the same cable. Either may be NULL. */
bool found_nics_share_port(const struct found_nic *a, const struct found_nic *b);
/* Names each host that the user has not named. */
void findings_name(struct findings *f);
/* Appends what was found, as lines for a person. */
void findings_describe(const struct findings *f, struct str *out);
/* "64 GiB", rounded. */
void size_print_rounded(uint64_t bytes, struct str *out);

/* An IPv4 address as a number, and its prefix length (-1 = none; may be NULL). 0 = not one. */
uint32_t ipv4_parse(const char *text, int *ret_prefix);
/* A prefix below 0 is left out. */
void ipv4_print(uint32_t address, int prefix, char out[ADDR_SIZE]);
bool ipv4_same_subnet(uint32_t a, uint32_t b, int prefix);

#endif
