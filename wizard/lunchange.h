/* An Add storage or Quorum move that has begun and is not finished. It follows from the cluster
 * file and from that of the last completed apply, so it outlasts the program.
 *
 * Cancel gives the new LUN and target "state = leaving", names the old witness again, and applies
 * that. Only then does the file get its old text back. */
#ifndef WIZARD_LUNCHANGE_H
#define WIZARD_LUNCHANGE_H

#include "wizard/wizard.h"

struct lun_change {
	enum { LUN_CHANGE_NONE, LUN_CHANGE_BEGUN, LUN_CHANGE_CANCELLING } state;
	enum lun_use use;       /* LUN_QUORUM: the quorum moves */
	char lun[NAME_SIZE];    /* "" = the witness becomes a file share */
	bool adds_lun;          /* otherwise it was in the file before */
	char target[NAME_SIZE]; /* that was added for it, or "" */
	char old_lun[NAME_SIZE], old_share[PATH_SIZE]; /* the witness before */
	int64_t since;          /* 0 = no machine has been changed */
};

/* From the files alone. */
void lun_change_find(const struct wizard *w, struct lun_change *ret);
/* These go by the last check. A change that this admin host has begun is pending while any task is
 * left. Any other may have been made from another admin host, and only its result counts. */
bool lun_change_is_pending(const struct wizard *w, const struct lun_change *c);
bool lun_change_has_formatted(const struct wizard *w, const struct lun_change *c);
bool lun_change_has_released(const struct wizard *w, const struct lun_change *c);
/* What has begun, and when; and where the quorum is meanwhile. */
void lun_change_describe(const struct lun_change *c, struct str *out);
void lun_change_witness_add(const struct wizard *w, const struct lun_change *c, struct str *out);
/* Takes the change out of a model of the cluster file. */
void lun_change_strip(const struct lun_change *c, struct model *m);

/* Call it before the file is edited for a new change. */
void lun_change_note(const struct wizard *w, const struct str *before);
/* Both begin a change (change.h), which previews its work. */
int lun_change_resume(struct wizard *w, const struct lun_change *c, struct err *err);
int lun_change_cancel(struct wizard *w, const struct lun_change *c, struct err *err);

/* For change.c: after the file was opened again; after the check of a way back, which it may
 * refuse; when the file has got its old text back; and when the change is applied. */
struct change;
void lun_change_opened(struct change *c);
void lun_change_refusal_add(const struct change *c, struct str *out);
void lun_change_withdrawn(const struct change *c);
int lun_change_applied(struct change *c, struct err *err);

#endif
