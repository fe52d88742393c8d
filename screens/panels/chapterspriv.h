/* What the keys of the chapters' screen (chapters.c) share with its picture (chapterspaint.c). */
#ifndef SCREENS_PANELS_CHAPTERSPRIV_H
#define SCREENS_PANELS_CHAPTERSPRIV_H

#include "engine/view/panel.h"
#include "screens/scope.h"
#include "screens/screens.h"
#include "tui/grid.h"
#include "tui/list.h"

struct chapters {
	struct screen screen;
	struct wizard *w;
	struct list list;
	struct grid grid;
	struct grid overview; /* its steps with one state for all machines, where it has no room */
	struct panel panel;   /* of this chapter */
	bool review_next;     /* when the check has ended */
	size_t chapter;
	VEC(size_t) columns; /* machines that have a task in this chapter */
	bool in_list, wide;
	bool following; /* the focus goes where the run is, until a key moves it */
	bool words; /* in the list of chapters, not their signs */
	bool numbers; /* there, without titles */
	enum view_word word_shown; /* of the run's end, told once */
	uint64_t tick, renewal; /* timers: of the running seconds, of the verdict */
	char *find; /* what was looked for last */
	struct scope scope; /* what was asked about last */
};

/* chapters.c */
bool chapters_at_drills(const struct chapters *s);
const struct view_chapter *chapters_chapter(const struct chapters *s); /* that is shown */
const struct task *chapters_task(const struct chapters *s, size_t row, size_t column); /* NULL: none there */
/* The task with the focus; with the whole row in focus, or on a machine that has none, the first of
 * the row. */
const struct task *chapters_focused(const struct chapters *s);
void chapters_go(struct chapters *s, size_t chapter);

/* chapterspaint.c */
void chapters_widgets(struct chapters *s); /* sets up the list and the matrix */
void chapters_paint(struct screen *screen, const struct area *a);

#endif
