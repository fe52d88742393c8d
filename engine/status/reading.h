/* What the files of this folder share while they build a status. */
#ifndef ENGINE_STATUS_READING_H
#define ENGINE_STATUS_READING_H

#include "engine/status/row-fields.h"
#include "engine/status/status.h"

struct reading {
	struct status *s;
	const struct step *step; /* has the messages; may be NULL */
	const struct step_row *rows;
	size_t n;
	const struct step_row **by_kind; /* the rows of each kind together, in their order */
	size_t *places;                  /* of each row in by_kind */
};

/* Fills by_kind and places, which the caller frees. */
void rows_index(struct reading *r);

/* Over the rows of one kind: from all nodes, or from the viewer alone. */
#define rows_each(row, r, kind) for (row = NULL; (row = row_next(r, kind, row, false));)
#define view_each(row, r, kind) for (row = NULL; (row = row_next(r, kind, row, true));)

/* rows.c. Texts are in the arena of the status. */
const struct step_row *row_next(const struct reading *r, const char *kind,
				const struct step_row *after, bool viewer_only);
bool row_is(const struct step_row *row, size_t i, const char *word);
const char *row_text(const struct reading *r, const struct step_row *row, size_t i);
int64_t row_count(const struct step_row *row, size_t i); /* -1 = unknown */
/* These give 0, which stands for "unknown", if the field is anything else. */
unsigned row_number(const struct step_row *row, size_t i);
uint64_t row_bytes(const struct step_row *row, size_t i); /* of a field in MiB */
int row_choice(const struct step_row *row, size_t i, const char *const *words);
/* The step's message whose id is in this field, with the later fields as its arguments. */
const char *row_message(const struct reading *r, const struct step_row *row, size_t i);
const char *status_join(struct status *s, const char *list, const char *separator,
			const char *item);
const char *status_size(struct status *s, uint64_t bytes);
/* guests.c. The VM on the row's node whose name in the hypervisor is in this field, or NULL. */
struct status_vm *row_guest(const struct reading *r, const struct step_row *row, size_t i);

/* storage.c. The LUN of the file that is the node's witness, or NULL. */
const struct lun *status_witness_lun(const struct status *s, const struct status_node *n);

/* The stages, in their order. */
void status_nodes_read(const struct reading *r);
void status_guests_read(const struct reading *r);
void status_releases_read(const struct reading *r);
void status_programs_read(const struct reading *r);
void status_routes_read(const struct reading *r);
void status_fit_read(const struct reading *r);
void status_troubles_read(const struct reading *r);
void status_cluster_judge(struct status *s);
void status_lun_files_judge(const struct reading *r);
void status_storage_judge(const struct reading *r);
void status_disks_judge(const struct reading *r);
void status_pending_judge(const struct reading *r);
void status_objects_judge(struct status *s);
void status_devices_read(const struct reading *r);
void status_load_read(const struct reading *r);
void status_backups_judge(const struct reading *r);
void status_snapshots_judge(const struct reading *r);
void status_starts_judge(struct status *s);
void status_absence_judge(const struct reading *r);
void status_releases_judge(struct status *s);
void status_updates_judge(const struct reading *r);
void status_intents_judge(const struct reading *r);
void status_losses_judge(const struct reading *r);
void status_verdict_set(struct status *s);
void status_cause_find(const struct reading *r);
/* For s->shown.at[0]. With `storage`, that is a target which the nodes have lost. */
void status_outlook_set(const struct reading *r, bool storage);

/* Adds a trouble with the usual level of its kind, unless the status has the same one already.
 * Borrows node and object. The result is valid until the next call. */
struct status_trouble *status_trouble_add(struct status *s, enum trouble_kind kind,
					  const char *node, const char *object, const char *fmt,
					  ...) __attribute__((format(printf, 5, 6)));
/* Adds a sentence to the notes of the whole status, and borrows it. The result is valid until the
 * next call. */
struct status_note *status_remark(struct status *s, const char *text);
/* Appends to the note beside a VM. */
void status_note_add(struct status *s, struct status_vm *v, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));

/* backups.c: adds nothing unless the last attempt has failed. */
void status_backup_failure_add(struct str *out, const struct status_vm *v);

#endif
