/* What every front end shows of a plan and its run, computed once: chapters, steps as rows and
 * machines as columns, the words in the cells, what waits for what. Front ends only draw it. */
#ifndef ENGINE_VIEW_H
#define ENGINE_VIEW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include "base/loop.h"
#include "base/str.h"
#include "engine/plan/plan.h"
#include "engine/plan/values.h"
#include "engine/run/event.h"
#include "engine/view/wording.h"

enum { VIEW_OUTPUT_BYTES = 16 * 1024, VIEW_LINES = 200 }; /* kept of one task's output */

/* One word for many tasks: the gravest that holds. */
enum view_word {
	VIEW_NONE,     /* no task here */
	VIEW_OK,
	VIEW_UNASKED,  /* nothing was asked yet */
	VIEW_STOPPED,  /* skipped, not begun, or what it needs comes first */
	VIEW_TODO,
	VIEW_DECLINED, /* a person said no */
	VIEW_RUNNING,
	VIEW_ASKING,   /* a person is waited for */
	VIEW_UNKNOWN,
	VIEW_FAILED,
	VIEW__WORDS
};
extern const char *const view_words[];     /* N_(): for _() */

struct view_counts {
	size_t total, ok, unasked, todo, running, asking, declined, failed, unknown, rest;
	enum view_word word;
};

struct view_column {
	const struct node *node; /* NULL = the console */
	enum link_state link;
	char trouble[ERR_WHAT_SIZE]; /* why the link is not up, cleaned; "" = nothing is wrong */
};

/* A step, once per object where it is done per LUN, VM or target. */
struct view_row {
	const struct step *step;
	char *object; /* "LUN vm", "" */
	/* By column; NULL = nothing to do there. A step that any one machine of several does stands in
	 * the column of each of them: view_is_shared(). */
	const struct task **cells;
};

struct view_chapter {
	const struct chapter *chapter;
	size_t first, n; /* rows */
};

struct view_note; /* what was said of one task */

struct view {
	const struct plan *plan;
	VEC(struct view_column) columns;
	VEC(struct view_row) rows;
	VEC(struct view_chapter) chapters; /* of the whole catalogue, in its order */
	struct loop *loop;
	struct view_note *notes; /* by task index */
	struct values **values;  /* likewise: what its checks have reported; NULL = nothing */
	const struct run *run;   /* NULL = none runs */
	int code;                /* of the last run */
	uint64_t changes;        /* grows with every event that changes what is shown */
};

/* Borrows the plan: a new plan needs a new view. */
struct view *view_new(struct loop *l, const struct plan *p);
struct view *view_free(struct view *v); /* returns NULL */
void view_event(void *view, const struct event *e); /* the sink */

/* chapter == NULL: of all. */
void view_count(const struct view *v, const struct chapter *chapter, struct view_counts *ret);
enum view_word view_task_word(const struct task *t);

struct view_cell {
	enum task_state state;
	const char *id;       /* "to-do": stable */
	const char *word;     /* translated */
	int64_t elapsed_ms;   /* of what runs, or what the apply took; 0 = neither */
	int64_t expected_ms;  /* 0 = not known */
	int percent;          /* -1 = not told */
	bool shared, context; /* any one of several machines; only checked */
};
void view_cell(const struct view *v, const struct task *t, struct view_cell *ret);
bool view_is_shared(const struct task *t);

/* Where a person looks. */
struct view_focus {
	size_t chapter, row, column; /* indices into the view; row counts from the view's first */
};
/* false when the view does not have the task. */
bool view_find(const struct view *v, const struct task *t, struct view_focus *ret);
/* The first task that needs attention: asking, failed, unknown, declined, to do. */
const struct task *view_trouble(const struct view *v, const struct chapter *chapter);
/* The first of `fit` columns (or rows) to show of n, with the focused one among them. */
size_t view_window(size_t n, size_t focused, size_t fit, size_t first);

enum view_scope { SCOPE_CHAPTER, SCOPE_THROUGH, SCOPE_ALL };
/* "This chapter", "through here" or "all" as a selection for plan_build(). only[] is storage that
 * has to outlive it. */
void view_selection(enum view_scope scope, const struct chapter *chapter, const char *only[2],
		    struct selection *ret);

/* What was said of a task, all cleaned and without secrets. "" = nothing. */
const char *view_reason(const struct task *t); /* its error, else its last reason */
const char *view_reason_id(const struct view *v, const struct task *t); /* of that message, or "" */
const char *view_hint(const struct view *v, const struct task *t);
/* The last value of this name ("lun.wwid") that it has reported, in any run; NULL = none. */
const char *view_value(const struct view *v, const struct task *t, const char *name);
size_t view_warns(const struct view *v, const struct task *t);
const char *view_warn(const struct view *v, const struct task *t, size_t i);
/* The last lines of its output, oldest first, at most `max` (0 = VIEW_LINES). */
void view_output(const struct view *v, const struct task *t, size_t max,
		 void (*line)(void *ctx, const char *text), void *ctx);
/* Bytes that came in all: more than is kept is told as such. */
uint64_t view_output_bytes(const struct view *v, const struct task *t);

/* One sentence for each thing it waits for, and why; nothing once all is there. */
void view_waits(const struct view *v, const struct task *t,
		void (*line)(void *ctx, const char *text), void *ctx);
/* What it builds on, and what builds on it: "Format the LUN (LUN vm) on hv-1", in the plan's order. */
void view_needs(const struct view *v, const struct task *t,
		void (*line)(void *ctx, const char *text), void *ctx);
void view_gives(const struct view *v, const struct task *t,
		void (*line)(void *ctx, const char *text), void *ctx);

#endif
