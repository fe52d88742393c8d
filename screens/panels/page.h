/* What one panel has of its own: page-NAME.c, with a row in pages.def. Any member may be NULL;
 * the panel then shows its chapter's settings, facts and summary, and has the usual buttons. */
#ifndef SCREENS_PANELS_PAGE_H
#define SCREENS_PANELS_PAGE_H

#include "screens/panels/chapterspriv.h"

struct facts;

/* Lines of a summary. An area without rows only measures. */
struct page_lines {
	const struct area *a;
	int y;
};

struct page_button {
	const char *label, *hint; /* translated */
	void (*press)(struct chapters *s);
};

struct page_type {
	const char *id; /* of its chapter, or "add-storage", "quorum" */
	size_t size;    /* of page_state() */
	void (*forget)(void *state); /* the screen is closing */

	/* Fills s->fields, and returns their number. Runs again when the cluster is reopened. */
	size_t (*open)(struct chapters *s);
	void (*close)(struct chapters *s);
	/* Sets read_only of its fields. locked: nothing can be edited now. */
	void (*update)(struct chapters *s, bool locked);
	/* After the form's texts are stored. whole: a run follows. False keeps the focus there. */
	bool (*commit)(struct chapters *s, bool whole);
	bool (*key)(struct chapters *s, const struct key *k); /* is asked first */

	const char *(*purpose)(struct chapters *s);
	/* Its own layout of the form. */
	int (*fields_rows)(struct chapters *s, int w);
	void (*fields_paint)(struct chapters *s, const struct area *a);
	/* The table below the form, in place of the chapter's facts; -1 rows = those facts. */
	int (*table_rows)(struct chapters *s, int w);
	void (*table_paint)(struct chapters *s, const struct area *a);
	void (*facts)(struct chapters *s, struct facts *f); /* amends the chapter's */
	/* Or all above the summary, the form included. */
	void (*paint)(struct chapters *s, const struct area *a);
	bool shows_warnings; /* in paint(); else the chapter's stand above the summary */

	/* These return false or NULL for the usual one. No run is in progress in say(). */
	bool (*say)(struct chapters *s, struct page_lines *out);
	bool (*button)(struct chapters *s, enum panel_focus which, struct page_button *ret);
	const char *(*hint)(struct chapters *s);

	/* The mark of an extra in the rail. Asked on any page. */
	enum view_word (*word)(struct chapters *s);
	void (*checked)(struct chapters *s); /* a check has ended on this page */
	/* The change that this page has begun is over; s->outcome says how. */
	void (*change_over)(struct chapters *s);

	/* What the file lacks before a build can pass this panel, or NULL. Asked on any page. */
	const char *(*lacks)(struct chapters *s);
};

const char *page_id(const struct chapters *s, size_t page);
const struct page_type *page_type(const struct chapters *s, size_t page); /* never NULL */
/* Zeroed at first. It lasts as long as the screen, so it holds no pointer into plan or model. */
void *page_state(struct chapters *s, const struct page_type *type);
void page_states_free(struct chapters *s);
bool page_button(struct chapters *s, enum panel_focus which, struct page_button *ret);
/* offline-panel.c: the buttons in the dry run. */
bool offline_panel_button(enum panel_focus which, struct page_button *ret);

void page_say(struct page_lines *out, enum role role, const char *text);
void page_section_paint(const struct area *a, const char *title); /* a rule with a heading */

/* panel-form.c: puts the chapter's settings into s->fields from this index on; returns the end. */
size_t page_settings_add(struct chapters *s, size_t from);
/* page-warnings.c: what the survey and the file's reader have against this panel's values. */
size_t page_warnings_add(const struct chapters *s, struct str *out); /* one a line; how many */
size_t page_warnings_count(const struct chapters *s, size_t page);
struct form_field page_warnings_button(struct chapters *s); /* is there if there are any */
bool page_warnings_say(struct chapters *s, struct page_lines *out); /* the first; returns false */
/* panel-run.c: writes s->settings.draft, opens the cluster again and checks it. False if a value
 * is refused, or the screen is gone. */
bool panel_save(struct chapters *s);
/* panel-paint.c: the table "Now". */
int page_facts_rows(const struct facts *f, int w); /* with the heading */
void page_facts_paint(const struct view *v, const struct facts *f, const struct area *a);

#endif
