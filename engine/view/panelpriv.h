/* What the rows of the panels (panelrows.c) are made with (panel.c). */
#ifndef ENGINE_PANELPRIV_H
#define ENGINE_PANELPRIV_H

#include "engine/view/panel.h"

struct panel_maker {
	struct panel *panel;
	const struct view *view;
	const struct model *model;
	const struct status *status; /* may be NULL */
	struct arena *arena;         /* of panel_text() */
	const bool *may_exist;       /* by task; only for facts */
};

/* The task that gives this fact. node == NULL: the one in the gravest state on any machine.
 * object: its LUN, target or VM; NULL = any. Returns NULL if the plan has none. */
const struct task *panel_task(const struct panel_maker *k, const char *fact,
			      const struct node *node, const void *object);
/* What the task's check has reported under this name, else the fallback. t may be NULL. */
const char *panel_value(const struct panel_maker *k, const struct task *t, const char *name,
			const char *fallback);
const char *panel_text(const struct panel_maker *k, const char *fmt, ...)
	__attribute__((format(printf, 2, 3)));
void panel_heading(struct panel_maker *k, const char *title);
void panel_add(struct panel_maker *k, const char *label, const char *wanted, const char *found,
	       enum view_word word);
/* A row that this task decides; none if t is NULL. Unless the task is OK, its reason or state
 * replaces `found`. found == NULL: the same as wanted. */
void panel_checked(struct panel_maker *k, const struct task *t, const char *label,
		   const char *wanted, const char *found);

void panel_machines(struct panel_maker *k);
void panel_domain(struct panel_maker *k);
void panel_target(struct panel_maker *k);
void panel_initiator(struct panel_maker *k);
void panel_luns(struct panel_maker *k);
void panel_cluster(struct panel_maker *k); /* with the quorum */

#endif
