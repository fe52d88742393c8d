/* The state of a running cluster, merged from what each node reports (docs/dev/status.md). */
#ifndef ENGINE_STATUS_H
#define ENGINE_STATUS_H

#include "engine/failover/failover.h"
#include "engine/status/load.h"
#include "engine/status/steprun.h"

/* In the order of the exit codes of Nagios. */
enum status_verdict { STATUS_OK, STATUS_WARNING, STATUS_CRITICAL, STATUS_UNKNOWN };

enum known { KNOWN_UNKNOWN, KNOWN_NO, KNOWN_YES };

enum node_reach {
	REACH_SILENT,
	REACH_ALIVE,   /* an SSH server replied, but the login or the script failed */
	REACH_ANSWERS, /* the node has reported its own view */
};

enum member_state {
	MEMBER_UNKNOWN, MEMBER_ONLINE, MEMBER_DRAINED, MEMBER_MAINTENANCE, MEMBER_JOINING,
	MEMBER_OFFLINE, MEMBER_UNCLEAN,
};

/* Linux: the cluster service does not run yet, but systemd is starting it. */
enum node_start { START_NONE, START_UNDER_WAY, START_AWAITS_SBD };

enum hypervisor_state {
	HYPERVISOR_UNKNOWN, HYPERVISOR_OK, HYPERVISOR_SILENT,
	HYPERVISOR_NONE, /* none is installed: the node only votes */
};

enum guest_state {
	GUEST_UNKNOWN, /* if it has a node, it may still be running there */
	GUEST_RUNNING, GUEST_STARTING, GUEST_STOPPING, GUEST_MIGRATING,
	GUEST_STOPPED, /* on purpose */
	GUEST_DOWN, GUEST_FAILED, GUEST_TWICE, GUEST_PAUSED, GUEST_ASLEEP,
};

enum guest_control {
	CONTROL_OUTSIDE,   /* the cluster does not have the VM, or does not know that it runs */
	CONTROL_UNMANAGED, /* a resource that the cluster neither moves nor restarts */
	CONTROL_MANAGED,
};

/* docs/dev/status.md has the meaning, the id, the node and the object of each. */
enum trouble_kind {
	/* the cluster */
	TROUBLE_ERROR, TROUBLE_NO_ANSWER, TROUBLE_NO_CLUSTER, TROUBLE_NO_QUORUM, TROUBLE_ELECTION,
	TROUBLE_SPLIT, TROUBLE_HALTED, TROUBLE_MAINTENANCE, TROUBLE_NO_FENCING,
	TROUBLE_FENCING_DISABLED, TROUBLE_NO_VOTE, TROUBLE_WITNESS_DOWN,
	/* a node */
	TROUBLE_NODE_UNCLEAN, TROUBLE_NODE_OFFLINE, TROUBLE_NODE_SILENT, TROUBLE_NODE_DRAINED,
	TROUBLE_NODE_STATE, TROUBLE_UNLISTED, TROUBLE_QUARANTINED, TROUBLE_UPDATE,
	TROUBLE_HYPERVISOR, TROUBLE_LINK, TROUBLE_CLIENTS, TROUBLE_OVERCOMMIT, TROUBLE_NO_RESERVE,
	TROUBLE_BEHIND, TROUBLE_UNPATCHED, TROUBLE_MIXED, TROUBLE_SWAPPING, TROUBLE_NETWORK,
	TROUBLE_DAEMON,
	/* storage */
	TROUBLE_LUN, TROUBLE_REDIRECTED, TROUBLE_FROZEN, TROUBLE_PATH, TROUBLE_SBD, TROUBLE_SPACE,
	TROUBLE_LUN_FILE, TROUBLE_SLOW_LUN, TROUBLE_POOL,
	/* a VM, or another resource */
	TROUBLE_GUEST_SILENT,
	TROUBLE_VM_TWICE, TROUBLE_VM_FAILED, TROUBLE_VM_DOWN, TROUBLE_VM_PAUSED, TROUBLE_VM_ASLEEP,
	TROUBLE_VM_UNKNOWN, TROUBLE_VM_MISSING, TROUBLE_UNMANAGED, TROUBLE_UNMANAGED_GUEST,
	TROUBLE_CONSTRAINT, TROUBLE_FAILED_ACTION, TROUBLE_BACKUP, TROUBLE_WRONG_DISK,
	TROUBLE_OUTDATED_DISK, TROUBLE_VM_BLOCKED, TROUBLE_RESTORE, TROUBLE_REPOSITORY,
	TROUBLE_SNAPSHOT, TROUBLE_REPLICA, TROUBLE_NO_START,
	TROUBLE_OTHER, /* any other id from a script */
	TROUBLE__COUNT
};

/* A LUN or an SBD device, as one node sees it. */
struct status_disk {
	const char *name;
	enum known reached;
	bool redirected;          /* Hyper-V: it is reached only through another node */
	unsigned paths_up, paths; /* 0 of 0 = unknown */
	const char *paths_lost;   /* their names; NULL or "" = none, or unknown */
	struct load load;
};

/* Times are in seconds since 1970; 0 = nothing waits. */
struct status_updates {
	bool reported;
	int64_t count; /* of security updates; -1 = unknown */
	int64_t since_s, reboot_s;
};

/* All texts of a status are clean, never NULL, and live as long as it does. */
struct status_node {
	const struct node *node; /* of an unlisted member: only a name, and not in the model */
	bool listed;             /* the cluster file has it */
	bool joined;             /* the cluster has it, online or not */
	bool drained;            /* also while it is offline */
	enum member_state state;
	enum node_reach reach;
	bool answers;          /* reach == REACH_ANSWERS */
	bool slow;             /* it has taken the connection, and might have answered later */
	bool service;          /* the cluster service runs there */
	enum node_start start;
	bool quorate;          /* by its own view */
	bool runs_alone;       /* as the last of two, it no longer needs its SBD devices */
	const char *error;     /* why it does not answer */
	enum hypervisor_state hypervisor;
	bool unchecked;        /* it has not said whether it has all that the VMs need */
	uint64_t memory, used; /* bytes for VMs (0 = unknown), and those of all its guests */
	unsigned links_up, links;
	struct load load;
	unsigned load_average;     /* in hundredths; on Hyper-V, the busy processors */
	unsigned processors;       /* 0 = unknown */
	int64_t uptime_s;          /* valid with processors; -1 = unknown */
	unsigned release;          /* of its system: a newer one has a higher number; 0 = unknown */
	const char *system;        /* valid with release: "Debian 13" */
	int program_level;         /* engine/status/program.h; -1 = unknown */
	struct status_updates updates;
	VEC(struct status_disk) luns, sbd;
	enum known witness;            /* Hyper-V: the witness is online */
	const char *witness_name;      /* valid unless that is unknown */
	enum known survivable;         /* all VMs would run again, safely, if the node failed now */
	enum failover_verdict if_lost; /* why they would not */
	const char *if_lost_text;      /* "" unless it is a member of a quorate cluster */
};

struct status_backup {
	bool installed;          /* a node has the backup settings of this VM */
	bool reported;           /* the other members are known */
	int64_t last_s, drill_s; /* since 1970; 0 = never. Only a drill that has passed counts */
	unsigned missed;         /* scheduled backups since the last one */
	const char *error;       /* why the last attempt failed, or "" */
	const char *unfinished;  /* the backup for which its disks were deleted, or NULL */
	uint64_t replaced_bytes; /* of the disks that restores have put aside */
};

struct status_snapshot {
	bool exists;
	bool ready;      /* one can revert to it: it is neither half taken nor half deleted */
	int64_t taken_s; /* since 1970; -1 unless it is ready */
	int64_t bytes;   /* of the changes since; -1 = unknown */
	int64_t reserve_bytes, largest_bytes; /* kept for it on the LUN, and its limit; or -1 */
	const char *label, *consistency;
};

/* A guest's process on its present node. Each number is -1 if it is unknown. */
struct status_usage {
	int64_t uptime_ms, processors;
	int64_t cpu_ms;  /* processor time so far: two statuses give a rate */
	int64_t percent; /* of its processors, where the hypervisor has a rate */
};

struct status_job {
	const char *kind, *node; /* "move", "backup" …; both are NULL if the VM has no job */
	int percent;             /* -1 = unknown */
	bool scheduled;          /* the timer has begun it, and repeats it if it is cancelled */
};

/* A drive with its target and file, or a guest's file system with its type and mount point. */
struct status_volume {
	const char *label, *path;
	int64_t size, used; /* bytes; -1 = unknown */
};

struct status_nic {
	const char *mac, *network, *model;
};

/* What a running job of a node is at work on (docs/dev/jobs.md). */
struct status_order {
	const char *action, *object; /* the id of a VM, a node, or "" */
	const char *node, *job;      /* the orders of one job have both in common */
	int64_t seconds;             /* so far; -1 = unknown */
};

struct status_vm {
	const struct vm *vm; /* NULL = it is not in the cluster file */
	const char *name;
	const char *id;     /* "NAME@NODE" for a guest that neither the file nor the cluster has */
	const char *domain; /* its name in the hypervisor; "" = not reported */
	enum guest_control control;
	enum guest_state state;
	const char *reason; /* why it is paused: "ioerror", "user" …, or "" */
	bool awaited;       /* it is stopping, and the cluster has no operation for that yet */
	bool held;          /* backup software has a recent checkpoint of it */
	bool saved;         /* it is off, and would continue from its saved memory */
	bool boot_due;      /* Hyper-V: a revert has stopped it, and has yet to start it */
	const char *node;   /* "" = none; several, with commas, if it runs twice */
	const char *home;   /* the drained node that it has left */
	const char *failed_nodes; /* those that it ran on when they failed, with blanks; or NULL */
	const char *note;
	const char *address; /* that its node has seen; "" = none */
	VEC(const char *) addresses; /* that one, and all others */
	VEC(struct status_nic) nics;
	VEC(struct status_volume) drives, filesystems;
	const struct vm_setting *hardware; /* as it runs, or as defined while it is off; or NULL */
	enum known agent;                  /* its guest agent, or its heartbeat, answers */
	struct status_usage usage;
	struct load load;
	uint64_t memory; /* bytes, by its hypervisor, the cluster or the file; 0 = unknown */
	enum known on_shared;   /* of a guest outside the cluster: it uses the cluster's storage */
	VEC(const char *) luns; /* those that it needs; none = unknown */
	struct status_backup backup;
	struct status_snapshot snapshot;
	struct status_job job;
	const struct vm *applied; /* its section as the cluster has recorded it; NULL = unknown */
	/* From that to the file, and from the guest to its definition (comparison.h); or NULL. */
	const struct vm_difference *not_applied, *restart_needed;
	const struct status_refusal *refusals; /* for status_refusal() of program.h */
	bool disk_unknown; /* a failed read hides whether it would boot the file that it uses */
	const char *tied; /* what prevents its live migration, perhaps ""; NULL = nothing */
};

struct status_lun {
	const char *name;
	size_t reached, asked; /* nodes */
	const char *lost_on;   /* the others, with commas */
	struct load load;      /* the figures of all nodes together */
};

enum space_kind { SPACE_LUN, SPACE_ROOT, SPACE_BACKING };

struct status_space {
	enum space_kind kind;
	const char *node, *name; /* node is "" for a LUN */
	uint64_t free, size;     /* bytes */
	uint64_t promised;       /* bytes by which the sparse files there can still grow */
};

struct status_trouble {
	enum status_verdict level;
	enum trouble_kind kind;
	const char *id, *text;
	const char *command; /* the unfinished one that the text names; may be NULL */
	const char *remedy; /* the end of the text, which says what to do; may be NULL */
	const char *node;   /* "" = the whole cluster, or no node */
	const char *object; /* the id of a VM, the name of a LUN or device, or "" */
};

struct status_note {
	const char *text;
	/* Of a note on updates, else NULL: the text without its command, and the machine. */
	const char *waiting;
	const struct node *node;
	bool quorum_edit; /* it says that a change of the quorum is not applied */
};

struct status_lack {
	const char *id, *node, *what; /* the VM cannot run on that node, for want of this */
	bool unknown;                 /* instead, its definition is unreadable for this reason */
};

/* The network on which a node would send a live migration. */
struct status_route {
	const char *from, *network;
	const char *to;       /* "" = every node for which it has no other route */
	unsigned mbit;        /* of the link; 0 = unknown */
	unsigned shared_mbit; /* the speed of which a migration gets only a share; 0 = no limit */
};

struct status {
	const struct model *model;
	enum world world;
	int64_t at; /* seconds since 1970 */
	enum status_verdict verdict;
	int code;             /* the exit code of `bascule status` */
	const char *headline; /* the verdict in one sentence; in an outage, its cause */
	const char *outlook;  /* what waits for that, and whether it goes on by itself; or "" */
	const struct node *viewer; /* whose view of the cluster this is; NULL = nobody has one */
	bool quorate, fencing, fencing_disabled, emulated;
	bool reserves; /* its first fencing level is a reservation of the LUNs */
	unsigned votes, needed, expected;
	unsigned level; /* the oldest release that can join; 0 = any */
	const char *address, *address_on;    /* the cluster's address, and the node that has it */
	const char *fenced_node, *fenced_at; /* the last fencing that the cluster remembers */
	int64_t repository_checked_s;        /* when a check has last passed; 0 = never */
	VEC(struct status_node) nodes;       /* the hypervisors, in the file's order */
	VEC(struct status_node) unlisted;    /* members that the file lacks; they are not asked */
	VEC(struct status_node *) members;   /* both of these */
	VEC(struct status_vm) vms;           /* the file's, the cluster's, then all other guests */
	VEC(struct status_lun) luns;
	VEC(struct status_space) spaces;
	VEC(struct status_trouble) troubles; /* the worst first */
	/* For people: the cause first. One that is not among the troubles has the id "". */
	VEC(const struct status_trouble *) shown;
	VEC(struct status_lack) lacks;
	VEC(struct status_route) routes;
	struct intent *intents;  /* a list (intent.h) */
	VEC(struct status_order) orders;
	VEC(struct status_note) notes; /* sentences that change no verdict */
	struct arena *arena;
};

enum status_depth {
	STATUS_BRIEF, /* what a node's failure would do may stay unknown */
	STATUS_FULL,
	STATUS_FIT, /* before VMs are placed: it waits longer, and asks about software again */
};

/* Asks every hypervisor once. Takes no lock. In done(), call status_of() and steprun_free(). */
struct steprun *status_ask(const struct action_front *front, enum status_depth depth,
			     void (*done)(void *ctx, int code), void *ctx);
struct status *status_of(const struct steprun *a);
/* The same without a run. Borrows the model. Without a step, a message is its id and arguments. */
struct status *status_from_rows(const struct model *m, const struct step *step,
				const struct step_row *rows, size_t n);
/* The status "unknown" of a cluster that could not be asked. */
struct status *status_from_error(const struct model *m, const char *why);
struct status *status_free(struct status *s); /* returns NULL */
/* Adds the figures that are rates since an earlier status, which may be NULL. */
void status_rates_set(struct status *s, const struct status *before);

/* The hypervisors that a change of VMs can do without. Returns one whose state forbids that, and
 * then finds none; otherwise NULL. */
const struct status_node *status_absence(const struct status *s, struct absence *ret);
/* Lines on what remains to be done for them. */
void absence_add(struct str *out, const struct absence *a);

/* Each returns 0, or refuses with E_STEP: a drill or an edit while the releases are mixed; and a
 * node whose release cannot join. */
int status_releases_admit(const struct status *s, struct err *err);
int status_newcomer_admit(const struct status *s, const struct status_node *n, struct err *err);
bool status_is_older(const struct status *s, const char *node, const char *than);

/* NULL when there is none. status_member() also finds an unlisted one. */
struct status_node *status_node(const struct status *s, const char *name);
struct status_node *status_member(const struct status *s, const char *name);
struct status_vm *status_vm(const struct status *s, const char *id);
struct status_disk *status_node_lun(const struct status_node *n, const char *lun);
/* The VM on this LUN that reads and writes most, unless all are nearly idle. */
const struct status_vm *status_busiest(const struct status *s, const char *lun);
/* The cluster's VM with this name, if the cluster file has no section for it. */
const struct status_vm *status_vm_unlisted(const struct status *s, const char *name);
const struct status_trouble *status_trouble(const struct status *s, const char *id);
const struct status_trouble *status_has(const struct status *s, enum trouble_kind kind);
const struct status_trouble *status_vm_trouble(const struct status *s, const struct status_vm *v,
					       enum trouble_kind kind);
/* A node was still at work on its answer when the time was over. */
bool status_is_partial(const struct status *s);
/* Some node has read the VMs' files on all LUNs, so what no node has reported there is absent. */
bool status_files_are_read(const struct status *s);
/* It has a vote in the cluster now. */
bool status_is_member(const struct status_node *n);
/* It has a process on some node, is about to, or may still have one. */
bool status_is_active(const struct status_vm *v);
/* It is active, and neither paused, asleep nor unknown. */
bool status_is_running(const struct status_vm *v);
/* It is starting, stopping or migrating. That is no trouble. */
bool status_is_moving(const struct status_vm *v);
/* Also true if the VM's LUNs are unknown, unless it is known to be on local storage. */
bool status_needs_lun(const struct status_vm *v, const char *lun);
enum known status_reaches_lun(const struct status_node *n, const char *lun);
/* The cluster as it is now. Hosts are in the order of s->members, and VMs in that of s->vms, under
 * their ids. The caller calls failover_done(). */
void status_failover(const struct status *s, struct failover *f);
/* The hosts of f that do not answer, and may have failed before the cluster has noticed. */
uint64_t status_silent_members(const struct status *s, const struct failover *f);

/* The ids are for JSON, NULL-terminated; the words are translated. */
extern const char *const status_verdict_ids[], *const member_state_ids[], *const guest_state_ids[];
extern const char *const hypervisor_state_ids[], *const space_kind_ids[];
const char *trouble_id(enum trouble_kind kind);
const char *member_state_word(enum member_state state, enum platform platform);
const char *guest_state_word(enum guest_state state);
const char *status_vm_word(const struct status_vm *v); /* also "saved" */
/* "Quorum: 3 of 3 votes, 2 needed. Fencing is ready. 192.168.1.109 is on hv-1." */
void status_summary_add(struct str *out, const struct status *s);
/* "1.5 GiB", "24.0/30.0 GiB", "2/2", "LUN vm: available on 3 of 3 nodes.", "Free: 12.0 of
 * 40.0 GiB.", "Last node failure: hv-2, …", or nothing. */
void status_size_add(struct str *out, uint64_t bytes);
void status_memory_add(struct str *out, const struct status_node *n);
void status_links_add(struct str *out, const struct status_node *n);
void status_lun_add(struct str *out, const struct status_lun *l);
void status_free_add(struct str *out, const struct status *s, const struct status_lun *l);
void status_fenced_add(struct str *out, const struct status *s);
/* "1.2/4.0 GiB", or only the size if the use is unknown. */
void status_vm_memory_add(struct str *out, const struct status_vm *v);
/* Why it does not answer, without its name. */
const char *status_node_error(const struct status_node *n);
/* "5 min", "30 h", "3 days". */
void status_age_add(struct str *out, int64_t seconds);
void status_amount_add(struct str *out, uint64_t bytes); /* "64 MiB", "1.5 GiB" */
/* The cause of a failed job, translated in the buffer; an unknown one is returned as it is. */
const char *status_backup_cause(struct str *buffer, const char *text);
/* The age of the last backup, "never" or "unknown"; the same and the last drill as sentences. Both
 * add nothing for a VM without backups. */
void status_backup_age_add(struct str *out, const struct status *s, const struct status_vm *v);
void status_backup_add(struct str *out, const struct status *s, const struct status_vm *v);
/* Sentences on the disks that restores have put aside, and on the repository's last check. */
void status_replaced_add(struct str *out, const struct status_vm *v);
void status_repository_add(struct str *out, const struct status *s);
void status_notes_add(struct str *out, const struct status *s); /* lines */
/* Lines on the changes of the VM that wait for a restart or an apply, or nothing. */
void status_pending_add(struct str *out, const struct status_vm *v);
/* A sentence on the VM's snapshot, or nothing. */
void status_snapshot_add(struct str *out, const struct status *s, const struct status_vm *v);
/* All of it as lines of plain text. */
void status_text_add(struct str *out, const struct status *s);
/* The troubles, and the figures of all nodes, VMs and LUNs. */
void status_load_add(struct str *out, const struct status *s);
/* The headline and the outlook. */
void status_verdict_add(struct str *out, const struct status *s);

enum { STATUS_NAMED = 3 };

/* "web", "web and files", "web, files and db", or beyond `most`, "web, files and 3 more". */
void status_names_add(struct str *out, const char *const *names, size_t n, size_t most,
		      bool either);
/* The name of the VM, LUN or node that the trouble is about, or "". */
const char *status_subject(const struct status *s, const struct status_trouble *t);
/* The trouble's sentence for these subjects. False if it has none for several. */
bool status_plural_add(struct str *out, const struct status *s, const struct status_trouble *t,
		       const char *names);
/* Both have the same such sentence. */
bool status_are_alike(const struct status *s, const struct status_trouble *a,
		      const struct status_trouble *b);
/* The text for s->shown.at[i] and all that are alike; nothing if an earlier one is. */
void status_line_add(struct str *out, const struct status *s, size_t i);
/* "WARNING: TEXT" */
void status_level_add(struct str *out, enum status_verdict level, const char *text);

#endif
