/* What the files of the cockpit's screen share. */
#ifndef SCREENS_COCKPIT_SCREENPRIV_H
#define SCREENS_COCKPIT_SCREENPRIV_H

#include "screens/cockpit/screen.h"
#include "tui/glyph.h"
#include "tui/list.h"

/* The rows of one kind. */
struct table {
	struct cockpitscreen *s;
	enum cockpit_kind kind;
	size_t first;           /* its place in list.shown */
	int count, top, height; /* rows: all, those scrolled away, and those in view */
	int width[COCKPIT_COLUMNS]; /* 0 = left out */
	int gap;                    /* after each column that the tables do not share */
	int unit;                   /* of COLUMN_SIZE, as a shift: 30 is GiB */
	bool used_tenths, total_tenths;
};

struct cockpitscreen {
	struct screen screen;
	struct cockpit *c; /* NULL = it is gone, and the screen is about to be closed */
	struct wizard *w;  /* may be NULL */
	struct list list;
	struct table tables[COCKPIT_KINDS];
	int gap, gauge;              /* after each shared column; the width of a bar, or 0 */
	int used_width, total_width; /* of the two numbers in COLUMN_SIZE */
	size_t problems_shown;       /* at most, in the last frame */
	int indent;    /* columns for the marks */
	struct offers offers; /* of the open menu */
	uint64_t offered;     /* the id of its row */
	struct offer taken;   /* while its missing value is typed */
	struct job_lines jobs; /* of the open list */
	struct screen *question; /* the dialog of an action; NULL = none */
	ask_answer_fn answer;
	void *answer_ctx;
	char *expect;
	bool outcome_shown; /* in place of the row's details, until the focus moves */
	bool leaving;       /* the program ends with the action */
	uint64_t paged;     /* the id of the row whose page is open, */
	struct str events;  /* and the end of that page */
	char hint[1024];
	uint64_t tick;
};

static inline int
larger(int a, int b)
{
	return a > b ? a : b;
}

static inline int
smaller(int a, int b)
{
	return a < b ? a : b;
}

/* columns.c */
void cockpit_columns_fit(struct cockpitscreen *s, int w);
/* The text of a cell, without its bar. */
enum role cockpit_text_add(struct str *out, const struct cockpitscreen *s,
			   const struct cockpit_row *r, enum cockpit_column column);
/* `over` replaces every role, unless it is ROLE_TEXT. */
void cockpit_cells_paint(const struct table *t, const struct area *line,
			 const struct cockpit_row *r, enum role over);
void cockpit_heading_paint(const struct table *t, const struct area *line); /* over a rule */

/* table.c */
void cockpit_list_init(struct cockpitscreen *s);
/* The row with the focus; NULL = none. */
struct cockpit_row *cockpit_focused(struct cockpitscreen *s);
/* Returns the rows that the tables want, which the second function takes as `wanted`. Its area
 * includes the sides of the frame. The cluster's row is the first line of the verdict. */
int cockpit_tables_measure(struct cockpitscreen *s, int w);
void cockpit_tables_paint(struct cockpitscreen *s, const struct area *a, int wanted);

/* cockpitmenu.c */
void cockpit_say(const struct cockpitscreen *s, const char *text);
void cockpit_message(const struct cockpitscreen *s, const char *title, const char *text);
void cockpit_text_show(const struct cockpitscreen *s, const char *heading, const struct str *text);
/* The keys that open a menu, a panel or a console. r has the focus, and may be NULL. */
bool cockpit_menu_key(struct cockpitscreen *s, const struct key *k, const struct cockpit_row *r);

/* Begins the action or update s->taken. */
void cockpit_offer_begin(struct cockpitscreen *s);

/* cockpitjobs.c */
void cockpit_jobs_show(struct cockpitscreen *s);
void cockpit_job_ended(void *screen, const struct cockpit_job *job);
/* Opens the cluster file again if a job has changed it. */
void cockpit_reload_if_due(struct cockpitscreen *s);

/* cockpitpaint.c */
bool cockpit_is_busy(const struct cockpitscreen *s); /* with an action or a change */
bool cockpit_is_blocked(const struct cockpitscreen *s); /* by one that does more than wait */
/* Indents each line, so that wrapping keeps the lines apart. */
void cockpit_lines_add(struct str *out, const char *text);
/* True if a problem on the screen has a digit for its repair. */
bool cockpit_shows_digits(const struct cockpitscreen *s);
void cockpit_paint(struct screen *screen, const struct area *a);

#endif
