/* The setup sheet of a NAS: what to set there, and which of it has been verified. */
#ifndef ENGINE_NASSHEET_H
#define ENGINE_NASSHEET_H

#include "base/str.h"
#include "engine/plan/plan.h"
#include "engine/port/probe.h"

enum nas_kind {
	NAS_PORTAL, NAS_TARGET, NAS_SESSIONS, NAS_CHAP, NAS_DIGEST, NAS_NODE, NAS_CONSOLE, NAS_LUN,
	NAS_THICK, NAS_RESERVATIONS, NAS_CACHE,
};

enum nas_state {
	NAS_OPEN,   /* not checked yet */
	NAS_OK,
	NAS_WRONG,
	NAS_MANUAL, /* a probe cannot see it */
};

/* Stable words for JSON, in the order of the enums. */
extern const char *const nas_kind_ids[], *const nas_state_ids[];

struct nas_item {
	enum nas_kind kind;
	enum nas_state state;
	const struct node *node; /* of NAS_NODE */
	const struct lun *lun;   /* of NAS_LUN */
	char *wanted;
	const char *how; /* where this make has the setting, or NULL */
	char *found;     /* or NULL */
};

/* It borrows from the model. */
struct nas_sheet {
	const struct model *model;
	const struct target *target;
	VEC(struct nas_item) items;
};

void nas_sheet_init(struct nas_sheet *s, const struct model *m, const struct target *t);
void nas_sheet_done(struct nas_sheet *s);

/* Ticks off what the admin host found. The probe must have asked for all targets of the portal, or
 * for this one. */
void nas_sheet_probed(struct nas_sheet *s, const struct probe_result *r, const struct err *err);
/* Takes the tick off CHAP if this probe, which had no secret, has logged in. True if the target has
 * asked it for one. */
bool nas_sheet_probed_anonymously(struct nas_sheet *s, const struct probe_result *r);
/* Ticks off a NAS_NODE item from a discovery under that node's IQN. */
void nas_sheet_offered(const struct nas_sheet *s, struct nas_item *item,
		       const struct probe_result *r);
/* True if nothing is wrong or still unchecked. */
bool nas_sheet_is_ready(const struct nas_sheet *s);

/* Appends the sheet, with lines of at most so many columns. */
void nas_sheet_text(const struct nas_sheet *s, int columns, struct str *out);
/* Appends the sheet that belongs to a task of the target chapter, ticked off by the states of the
 * plan's tasks. Appends nothing for other tasks, or if the target is no NAS. */
void nas_sheet_of_task(const struct plan *p, const struct task *t, int columns, struct str *out);

#endif
