/* What the files of the cockpit's screen share. */
#ifndef SCREENS_COCKPIT_SCREENPRIV_H
#define SCREENS_COCKPIT_SCREENPRIV_H

#include "screens/cockpit/screen.h"
#include "tui/list.h"

/* The rows of one kind. */
struct table {
	struct cockpitscreen *s;
	enum cockpit_kind kind;
	size_t first;           /* its place in list.shown */
	int count, top, height; /* rows: all, those scrolled away, and those in view */
	int width[COCKPIT_COLUMNS]; /* 0 = left out */
	int lead_gap, gap;          /* after each of the three shared columns, and after the rest */
	int gauge;                  /* a part of COLUMN_SIZE, or of a VM's COLUMN_CPU */
};

struct cockpitscreen {
	struct screen screen;
	struct cockpit *c; /* NULL = it is gone, and the screen is about to be closed */
	struct wizard *w;  /* may be NULL */
	struct list list;
	struct table tables[COCKPIT_KINDS];
	int indent;    /* columns for the marks */
	bool scripted; /* rows and filter are those that older key scripts expect */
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

/* cockpittable.c */
void cockpit_list_init(struct cockpitscreen *s);
/* The row with the focus; NULL = none. */
struct cockpit_row *cockpit_focused(struct cockpitscreen *s);
/* Returns the rows that the tables want, which the second function takes as `wanted`. */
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
void cockpit_paint(struct screen *screen, const struct area *a);

#endif
