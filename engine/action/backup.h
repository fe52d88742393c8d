/* What backup, restore and the restore drill share (docs/dev/backups.md). */
#ifndef ENGINE_ACTION_BACKUP_H
#define ENGINE_ACTION_BACKUP_H

#include "engine/action/action.h"

/* A job on a VM's disks needs only that VM's node and storage. */
#define TOLERANCE_BACKUP(repaired) \
	{ .anywhere = TROUBLES_DEGRADED | TROUBLES_UNFIT_NODE | TROUBLES_IDLE_VM | TROUBLE(OTHER), \
	  .elsewhere = TROUBLES_LOCAL | TROUBLE(VM_TWICE), .repairs = (repaired), .motion = true }

/* For reading the repository. */
#define TOLERANCE_LIST \
	{ .anywhere = ~(TROUBLE(ERROR) | TROUBLE(NO_ANSWER) | TROUBLE(NO_CLUSTER) | \
			TROUBLE(NO_QUORUM)), \
	  .motion = true }

struct vm_backup {
	char vm[NAME_SIZE], id[NAME_SIZE], label[PATH_SIZE];
	char consistency[NAME_SIZE]; /* frozen, crash or stopped */
	char state[NAME_SIZE];       /* sound, incomplete or unknown */
	char origin[NAME_SIZE];      /* of another cluster with this name, or "" */
	int64_t at_s;
	uint64_t bytes, memory_bytes;
	bool drilled;
	int64_t restore_ms, boot_ms; /* of the drill that has just passed, or 0 */
	char file[2 * PATH_SIZE], node[NAME_SIZE]; /* where --file has put its result, or "" */
};

struct operation_step;

extern const struct action_type action_backup, action_backup_all, action_restore_drill;
extern const struct action_type action_restore;
/* The variants of action_restore. */
extern const struct action_type restore_list, restore_export, restore_file, restore_new,
	restore_put_back, restore_delete_replaced;

/* For `validate`: the platform and the cluster file allow backups. */
int backup_validate(const struct model *m, const struct action_request *r, struct err *err);
/* Likewise, for an action that writes to the repository. */
int backup_validate_writing(const struct model *m, const struct action_request *r, struct err *err);
/* True if the VM of the menu's row can be backed up. */
bool backup_is_offered(const struct action_menu *menu);

/* Adds the backups in the rows to op->backups. Returns 0. */
int backups_read(struct operation *op, const struct step_row *rows, size_t n);
/* For `survey`: leaves the backup that --from names, or the newest, in op->backups, or refuses. */
int backup_choose(struct operation *op, const struct step_row *rows, size_t n);
/* Likewise, and then op->found gets the rows of backup/preview for it. */
int backup_preview(struct operation *op, const struct step_row *rows, size_t n);
void backup_preview_ask(struct operation *op); /* of the backup that is chosen already */
/* The first row of this kind in op->found, or NULL. */
const struct step_row *backup_found(const struct operation *op, const char *kind);
/* Notes on the origin of the chosen backup, its empty disks, and damage. */
void backup_notes_add(struct operation *op);
/* That backup; an empty one before the survey. */
const struct vm_backup *backup_chosen(const struct operation *op);
/* "20261230-020000 (30 h old, crash-consistent, 4.0 GiB)". It lives as long as the operation. */
const char *backup_describe(struct operation *op, const struct vm_backup *b);
/* The same, with its label and whether it has passed a drill. */
const char *backup_line(struct operation *op, const struct vm_backup *b);
/* Among those of its VM in op->backups. */
bool backup_is_newest(const struct operation *op, const struct vm_backup *b);
/* Neither the cluster nor its file has its VM. */
bool backup_is_of_removed(const struct operation *op, const struct vm_backup *b);
/* True if it has asked which backup of the survey to take or, for a request without a VM, which
 * removed VM. chosen() gets its index in op->backups, or -1. */
bool backup_ask(struct operation *op, ask_chosen_fn chosen);
const char *backup_consistency_word(const struct vm_backup *b);
uint64_t backup_number(const char *text); /* 0 if it is none */

/* Adds a step that runs a task of the nodes' program on the VM's node. Arguments may be NULL. */
struct operation_step *backup_job_add(struct operation *op, const char *task, const char *first,
				      const char *second);
/* A step that gets a token as its option. */
struct operation_step *backup_step_add(struct operation *op, const char *id);
/* A job on any node. The text has the folder of a new VM or "-", the task and its arguments. */
struct operation_step *backup_launch_add(struct operation *op, const char *fmt, ...)
	__attribute__((format(printf, 2, 3)));
/* Adds the step that stops the VM for that boot. */
struct operation_step *backup_stop_add(struct operation *op);
/* Adds the step that boots the VM from its new disks, unless it was off on purpose. */
void backup_start_add(struct operation *op);
/* Adds the steps that stop the VM, run the task that replaces its disks, and start it again. */
void backup_swap_add(struct operation *op, const char *task, const char *id, action_read_fn read);
/* The row "ok FIELD…" of a job. Otherwise NULL, with the reason and the way out in op->err. */
const struct step_row *backup_job_result(struct operation *op, const struct step_row *rows,
					 size_t n);

#endif
