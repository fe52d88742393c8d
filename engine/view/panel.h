/* The panels: what the cluster file wants, beside what the checks have found. A value counts as
 * found if a check has reported it, or has compared it with the machine and passed. */
#ifndef ENGINE_PANEL_H
#define ENGINE_PANEL_H

#include "engine/model/field.h"
#include "engine/status/status.h"
#include "engine/view/view.h"

/* The texts are clean and translated. */
struct panel_row {
	char *label;
	char *wanted, *found; /* both NULL in a heading */
	enum view_word word;
	const struct chapter *chapter; /* of a chapter's heading; else NULL */
};

struct panel {
	VEC(struct panel_row) rows;
};

/* Replaces the rows with those of this chapter; some chapters have none. chapter == NULL: those of
 * all chapters, under headings. status: of the running cluster; may be NULL. */
void panel_fill(struct panel *p, const struct view *v, const struct status *status,
		const struct chapter *chapter);
void panel_done(struct panel *p);
/* A row as one sentence. */
void panel_row_add(struct str *out, const struct panel_row *row);
/* The section of the cluster file that has the settings of this chapter, or of this task in it
 * (may be NULL). *ret_name: of the object; NULL = the first one. */
enum section panel_section(const struct chapter *chapter, const struct task *t,
			   const char **ret_name);

#endif
