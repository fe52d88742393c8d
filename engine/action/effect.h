/* What an action does to one VM, and the sentences for it. */
#ifndef ENGINE_EFFECT_H
#define ENGINE_EFFECT_H

#include "engine/status/status.h"

enum effect_how { EFFECT_LIVE, EFFECT_RESTART, EFFECT_STOP, EFFECT_START };

struct effect {
	const struct vm *vm; /* NULL = it is not in the cluster file */
	char name[PATH_SIZE];
	char id[PATH_SIZE]; /* as in the status */
	bool outside;       /* the cluster does not run this guest */
	enum effect_how how;
	char from[NAME_SIZE], to[NAME_SIZE]; /* "" = nowhere, or not known */
	int64_t predicted_ms, measured_ms;   /* of its downtime; -1 = unknown */
	bool to_older;    /* it migrates to an older release of the system */
	bool learned;     /* the prediction comes from this VM's last migrations */
	bool forced;      /* it did not shut down in time, and was powered off */
	bool unreachable; /* it has not answered again */
};

extern const char *const effect_how_ids[]; /* for scripts and JSON; ends with NULL */

/* A VM that is tied to its node is restarted instead of migrated. */
struct effect effect_of(const struct status_vm *v, enum effect_how how, const char *to);
/* From a `whatif` row. False for any other row. */
bool effect_read(struct effect *ret, const struct status *s, const struct step_row *row);
/* True if scripts call its guest by this id. */
bool effect_has_id(const struct effect *e, const struct status *s, const char *id);
bool effect_needs_name(const struct effect *e);
/* True if the status after the change shows that the effect has not taken place. */
bool effect_has_failed(const struct effect *e, const struct status *after);

/* Each adds one line: of the table action.moves, of the preview, and of the result. */
void effect_row_add(struct str *out, const struct effect *e, const struct status *s);
void effect_preview_add(struct str *out, const struct effect *e, const struct status *s);
void effect_outcome_add(struct str *out, const struct effect *e, const struct status *s);
/* The whole preview. Many live migrations take one line for each route, after the other effects. */
void effects_preview_add(struct str *out, const struct effect *all, size_t n,
			 const struct status *s);
/* Before the result of many live migrations: the worst of them. */
void effects_summary_add(struct str *out, const struct effect *all, size_t n);

#endif
