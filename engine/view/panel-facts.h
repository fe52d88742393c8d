/* The short facts of a chapter's panel: a word or two for each machine, from its last check. */
#ifndef ENGINE_VIEW_PANEL_FACTS_H
#define ENGINE_VIEW_PANEL_FACTS_H

#include "engine/model/model.h"
#include "engine/status/status.h"
#include "engine/view/view.h"

/* The texts are clean and translated. */
struct fact_cell {
	const char *text; /* NULL = the fact is not about this machine */
	enum view_word word;
};

struct fact_row {
	const char *label;
	struct fact_cell *cells; /* by column of the view */
	bool addresses;          /* the cells are IP addresses, not states */
};

struct facts {
	VEC(struct fact_row) rows;
	const char *unfinished; /* names the steps with work that have no row; may be NULL */
	size_t unfinished_count;
	struct arena *arena;
};

/* Like view_task_word(). But a check that cannot tell before earlier work is done only waits. */
enum view_word facts_word(const struct plan *p, const struct task *t);
/* The same, if the task were in this state. */
enum view_word facts_word_in(const struct plan *p, const struct task *t, enum task_state state);
/* Why the chapter is there, in two lines of a panel; translated. */
const char *facts_purpose(const struct model *m, const struct chapter *chapter);

/* These fill an empty table. status: of the running cluster; may be NULL. */
void facts_of_chapter(struct facts *f, const struct view *v, const struct status *status,
		      const struct chapter *chapter);
/* The same, with a row for each step that no fact stands for. */
void facts_of_all_steps(struct facts *f, const struct view *v, const struct status *status,
			const struct chapter *chapter);
/* How far each LUN for this use has come. planned: the name of one that is to be added, or NULL. */
void facts_of_luns(struct facts *f, const struct view *v, enum lun_use use, const char *planned);
/* The stages of a pending Add storage or Quorum move to this LUN; "" for a file share. */
void facts_of_progress(struct facts *f, const struct view *v, enum lun_use use, const char *lun);
void facts_outdate(struct facts *f, const struct view *v); /* the settings have been edited */
void facts_done(struct facts *f);

#endif
