/* What the parts of the chapters' screen share. It shows a chapter's panel beside the rail
 * (panel-*.c), or the matrix of its tasks (chapters.c, chapterspaint.c). */
#ifndef SCREENS_PANELS_CHAPTERSPRIV_H
#define SCREENS_PANELS_CHAPTERSPRIV_H

#include "engine/view/panel.h"
#include "screens/scope.h"
#include "screens/screens.h"
#include "tui/form.h"
#include "tui/grid.h"
#include "tui/list.h"
#include "wizard/chapter-settings.h"

/* The panels that follow the chapters of the catalogue. */
enum { EXTRA_STORAGE, EXTRA_QUORUM, EXTRA__COUNT };
enum { PANEL_FIELDS = 64, PANEL_TEXT_BYTES = 4096 };

enum panel_focus { ON_RAIL, ON_FORM, ON_BACK, ON_MIDDLE, ON_NEXT };

/* What a button does. */
enum press {
	PRESS_NOTHING,
	PRESS_PREVIEW, PRESS_TASKS, PRESS_DRILLS,
	PRESS_APPLY, PRESS_BUILD, PRESS_RETRY, PRESS_CHECK, PRESS_NEXT, PRESS_COCKPIT,
	PRESS_OWN_MIDDLE, PRESS_OWN_RIGHT, /* see page_type.button */
	PRESS__COUNT
};

/* How the last apply ended. */
struct outcome {
	bool known;
	size_t page;
	int code;
	int64_t wall_ms;
	struct str text; /* what no task says by itself */
};

/* What Apply would do. It takes a plan, and is therefore kept until the view changes. */
struct prospect {
	bool known;
	uint64_t changes;
	enum press press; /* of the right button */
	struct str text, erases;
};

struct chapters {
	struct screen screen;
	struct wizard *w;
	struct grid grid;
	size_t chapter;
	VEC(size_t) columns; /* machines that have a task in this chapter */
	bool in_list;        /* the panel is shown, and not the matrix */
	bool following; /* the focus goes where the run is, until a key moves it */
	enum view_word word_shown; /* of the run's end, told once */
	uint64_t tick, renewal; /* timers: of the running seconds, of the verdict */
	char *find; /* what was looked for last */
	struct scope scope; /* what was asked about last */

	size_t page; /* a chapter's index; the extras follow the last one */
	enum panel_focus focus;
	struct list rail;
	VEC(long) rail_rows; /* pages; -1 = a blank row */
	struct chapter_settings settings;
	const struct page_type *opened; /* whose fields the form has */
	void **page_states;
	struct form form;
	struct form_field fields[PANEL_FIELDS];
	struct err file_refusal; /* why the cluster file cannot be edited; code 0 = it can */
	enum press queued; /* until the check has ended */
	enum press change; /* the button that began w->change; PRESS_NOTHING = none of ours */
	enum { RAN_NOTHING, RAN_PART, RAN_BUILD } ran; /* the last apply */
	bool stale;        /* an apply has run since the last check */
	struct outcome outcome;
	struct prospect prospect;
};

/* chapters.c */
void chapters_init(struct chapters *s, struct wizard *w, size_t page); /* s is zeroed */
bool chapters_at_drills(const struct chapters *s);
const struct view_chapter *chapters_chapter(const struct chapters *s); /* that is shown */
const struct task *chapters_task(const struct chapters *s, size_t row, size_t column); /* NULL: none there */
/* The task with the focus; with the whole row in focus, or on a machine that has none, the first of
 * the row. */
const struct task *chapters_focused(const struct chapters *s);
void chapters_go(struct chapters *s, size_t chapter);
void chapters_matrix_go(struct chapters *s, size_t chapter); /* it leaves the panel alone */
/* Opens the matrix on this task; does nothing for NULL. */
void chapters_go_task(struct chapters *s, const struct task *t);

/* chapterspaint.c */
void chapters_widgets(struct chapters *s); /* sets up the matrix */
void chapters_paint(struct screen *screen, const struct area *a);
enum role view_word_role(enum view_word word);
const char *chapters_mark(enum view_word word);
const char *chapters_empty_text(const struct chapters *s); /* for a chapter without tasks */
/* On the lowest line of the area. False if there is no running cluster. */
bool chapters_verdict_paint(struct chapters *s, const struct area *a);

/* panel-state.c */
size_t panel_pages(const struct chapters *s);
int panel_number(const struct chapters *s, size_t page);
const char *panel_title(const struct chapters *s, size_t page);
bool panel_is_extra(const struct chapters *s); /* the page is no chapter */
enum view_word panel_word(const struct chapters *s, size_t page);
/* The first chapter with work, or the number of chapters. */
size_t panel_first_unfinished(const struct chapters *s);
/* The cluster and its VMs are complete, even if an earlier test was declined. */
bool panel_has_cluster(const struct chapters *s);
bool panel_has_work(const struct chapters *s); /* on this page */
/* Build has work. An adopted cluster is changed one step at a time instead. */
bool panel_can_build(const struct chapters *s);
/* The first page up to `last` that lacks something for a run, and what; else NULL. */
const char *panel_lacks(struct chapters *s, size_t last, size_t *ret_page);
size_t panel_warnings(const struct chapters *s, size_t page);
bool panel_is_busy(const struct chapters *s); /* machines are being changed */
/* The task that holds this page up and needs a person, or NULL. */
const struct task *panel_trouble(const struct chapters *s);
enum press panel_middle(struct chapters *s);
enum press panel_right(struct chapters *s);
const char *panel_press_label(struct chapters *s, enum press press);
/* Whether this press applies all chapters. */
bool panel_press_builds(struct chapters *s, enum press press);
/* What Apply takes on this page. only: see view_selection(). */
void panel_selection(struct chapters *s, const char *only[2], struct selection *ret);
const char *panel_hint(struct chapters *s);
void panel_actions(struct chapters *s, struct action_set *set);

/* panel-form.c */
void panel_form_make(struct chapters *s);
void panel_form_drop(struct chapters *s);
/* Locks the fields that cannot be edited now. Returns whether any can. */
bool panel_form_update(struct chapters *s);
/* Stores what was typed. False if a value is refused or missing; the focus is then on it. */
bool panel_form_commit(struct chapters *s, bool whole);
/* Take the draft out while the file is read again, and lay it over the new one. It may be NULL. */
struct model *panel_form_lift(struct chapters *s);
void panel_form_resume(struct chapters *s, struct model *take_draft);
/* Saves the draft. If it cannot, it asks whether to leave all the same, and returns false. */
bool panel_form_may_leave(struct chapters *s, bool quit);

/* panel-keys.c */
bool panel_key(struct chapters *s, const struct key *k);
bool panel_may_leave(struct screen *screen, bool quit);

/* panel-run.c */
void panel_init(struct chapters *s, size_t page);
void panel_free(struct chapters *s);
/* Saves the settings of the page that is left. False if they are refused. */
bool panel_go(struct chapters *s, size_t page);
void panel_press(struct chapters *s, enum press press);
void panel_back(struct chapters *s);
bool panel_form_enter(struct chapters *s, bool last); /* false if no field can be edited */
void panel_began(struct chapters *s); /* an apply or an undo */
void panel_follow(struct chapters *s);
void panel_looked(struct chapters *s);

/* panel-summary.c: what Apply will do, is doing or has done. Returns the rows that it takes; an
 * area without rows only measures. */
int panel_summary_paint(struct chapters *s, const struct area *a);
/* The chapter's warnings in at most `room` rows, likewise. */
int panel_warnings_paint(struct chapters *s, const struct area *a, int room);

/* panel-paint.c */
void panel_rail_init(struct chapters *s);
void panel_paint(struct chapters *s, const struct area *a);

#endif
