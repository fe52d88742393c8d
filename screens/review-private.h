/* What review.c, which has the keys of the preview, shares with its rows and its painting. */
#ifndef SCREENS_REVIEW_PRIVATE_H
#define SCREENS_REVIEW_PRIVATE_H

#include "engine/view/offline.h"
#include "screens/screens.h"
#include "tui/list.h"

enum review_focus { ON_LIST, ON_BACK, ON_SAVE /* only offline */, ON_GO, FOCUS__COUNT };
enum review_column { COLUMN_STEP, COLUMN_PLACES, COLUMN_EFFECT, COLUMN_TIME, COLUMN__COUNT };

struct review_row {
	const struct chapter *chapter;
	const struct review_entry *entry; /* of a step, or of the whole chapter */
	size_t step;                      /* its number, from 1; 0 = this is the chapter's row */
};

struct review_note {
	enum role role;
	const char *text; /* in words */
};

struct review {
	struct screen screen;
	struct wizard *w;
	enum run_mode mode;
	struct selection sel;
	VEC(char *) words; /* what sel and notes point to, ours */
	VEC(const char *) only;
	struct plan *plan;
	struct forecast *forecast;
	struct review_summary summary;
	VEC(struct review_note) notes;
	bool offline; /* the dry run: no machine was asked, and nothing can be applied */
	struct offline *dry; /* of the dry run; else NULL */
	char *unedited;      /* the text of the cluster file, while a panel's edit is not saved */
	bool brief;   /* the routine tasks of an edit are left out */
	bool all;     /* unchanged tasks and tests are listed too */
	bool folds;   /* the list is long, so that only one chapter shows its steps */
	bool filtered;
	const struct chapter *open; /* that chapter, or NULL */
	struct review_entries entries, chapters;
	VEC(struct review_row) rows;
	struct list list;
	int places_width; /* of that column, as last painted */
	size_t task;      /* whose commands are shown, among the tasks of the selected row */
	enum review_focus focus;
	char to_go[64]; /* the key bar's label of F12 */
};

/* review-rows.c */
extern const struct list_ops review_row_ops;
void review_rows_fill(struct review *s); /* after a change of `brief` or `all` */
void review_row_select(struct review *s, const struct chapter *c, size_t step);
void review_step_next(struct review *s);
void review_chapter_turn(struct review *s, bool forward);
void review_filter_follow(struct review *s);
void review_row_hit(void *review, int y, int x);
const struct review_row *review_row_selected(struct review *s); /* NULL if there is none */
const struct task *review_task_selected(struct review *s);      /* NULL on a chapter's row */

/* review.c */
const char *review_back_label(const struct review *s);
const char *review_go_label(const struct review *s);
void review_back_hit(void *review, int y, int x);
void review_go_hit(void *review, int y, int x);
void review_open_offline(struct wizard *w, struct offline *take);
void review_empty(struct review *s); /* frees all that depends on the open file */
void review_refill_offline(struct review *s, struct offline *take);

/* review-offline.c */
bool review_offline_key(struct review *s, const struct key *k);
/* After the last step: true if the first screen's dry run goes on with a change. */
bool review_tour_next(struct review *s);
void review_save(struct review *s);
void review_save_hit(void *review, int y, int x);

/* review-paint.c */
void review_cell(void *review, size_t row, int column, struct str *out, enum role *role);
void review_paint(struct screen *screen, const struct area *a);

#endif
