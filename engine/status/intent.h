/* The record that an action of several steps keeps on the hypervisors (docs/dev/intents.md). */
#ifndef ENGINE_STATUS_INTENT_H
#define ENGINE_STATUS_INTENT_H

#include "engine/status/status.h"

enum { INTENT_ID_BYTES = 6 };

/* No text is NULL. Those from a status live as long as it does. */
struct intent {
	const char *key; /* a VM's id, "cluster", "repository", "backup", "update" or "shutdown" */
	int64_t serial;  /* of one key, the highest counts. Roughly milliseconds since 1970 */
	bool open;
	const char *command; /* "snapshot FILE web --revert" */
	const char *owner;   /* the admin host's name */
	const char *id;      /* stays the same when the command is repeated */
	const char *run;     /* is new for each repeat; "" in the record of an older release */
	int64_t since;       /* no other run may have written a higher serial; -1 = any may */
	const char *step;    /* the last one that was begun */
	const char *job, *token; /* the last job on the disks: "commit web", and its request */
	bool job_done;
	bool stopped; /* the action has stopped a VM that was meant to run */
	bool creates; /* it adds a section to the cluster file */
	/* What the first run has chosen; "" or 0 for nothing. */
	const char *backup, *lun;
	uint64_t memory_bytes, disk_bytes;

	/* What the nodes say about it. This is not stored. */
	bool attended;         /* its command is still connected */
	bool booted;           /* the guest has started since the record was written */
	const char *job_node;  /* has the job's result, or runs it; "" = no node does */
	const char *leftovers; /* paths, with commas */
	struct intent *next;
};

#define intent_job_runs(i) (*(i)->job_node && !(i)->job_done)

/* The newest record with this key, open or not; NULL if there is none. */
const struct intent *status_intent(const struct status *s, const char *key);
/* The serial above which a record is newer than this status, which was asked for at asked_s. */
int64_t intent_horizon(const struct status *s, const char *key, int64_t asked_s);
/* 0, or E_ENDED if another run has written this key's record after that serial. */
int intent_require(const struct status *s, const char *key, const char *run, int64_t since,
		   struct err *err);
/* The same for the nodes, as a line of action_front.follows. NULL as for intent_line(). */
const char *intent_requirement(struct arena *arena, const struct status *s, const char *key,
			       const char *run, int64_t since);
/* True if its job has replaced the disks of a VM, so that at most the start is left. */
bool intent_has_replaced_disks(const struct intent *i);
/* True if the command can only be given up. */
bool intent_has_lost_vm(const struct status *s, const struct intent *i);
/* An open record with a new id. Borrows the key and the command. */
struct intent intent_new(struct arena *arena, const char *key, const char *command);
/* Raises its serial above all that the status has, and returns its line for action_front.intent.
 * Returns NULL on Hyper-V, unless its key is "shutdown". */
const char *intent_line(struct arena *arena, struct intent *i, const struct status *s);

#endif
