/* Fields to fill in, made from a table: what each one is called, what it holds, how it is read and
 * stored. A value is stored when the focus leaves its field; one that is refused stays as it was
 * typed, with the mistake beside it. */
#ifndef TUI_FORM_H
#define TUI_FORM_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"
#include "base/vec.h"
#include "tui/editor.h"
#include "tui/key.h"
#include "tui/paint.h"

enum form_type {
	FORM_HEADING, /* only its label, never focused */
	FORM_TEXT,
	FORM_NUMBER, /* a short text, which `validate` or `set` parses */
	FORM_SECRET, /* get() appends anything when there is one, never the secret itself */
	FORM_BOOL,   /* "yes" or "no" */
	FORM_CHOICE, /* one of the choices */
	FORM_SET,    /* any of them, a blank between */
	FORM_LIST,   /* texts, one a line: get() and set() see all lines */
	FORM_BUTTON, /* set() is called when it is pressed */
};

struct form_field {
	const char *id;    /* for form_set_mistake() and form_focus_on() */
	const char *label; /* translated */
	const char *help;  /* translated sentence; may be NULL */
	enum form_type type;
	const char *const *choices;       /* words as they are stored, NULL-terminated */
	const char *const *choice_labels; /* translated, as they are shown; NULL = the words */
	size_t max_bytes;  /* a longer text is refused; 0 = 4095 */
	bool required;
	bool read_only;
	bool blank; /* it is shown empty, whatever get() has */
	void (*get)(const struct form_field *f, struct str *out);
	/* 0, or an error whose sentence and hint are shown; then nothing is stored. */
	int (*set)(const struct form_field *f, const char *text, struct err *e);
	/* Asked before set(); NULL = set() knows. Stores nothing. */
	int (*validate)(const struct form_field *f, const char *text, struct err *e);
	bool (*when)(const struct form_field *f); /* false: not there now; NULL = always there */
	void *object;      /* both for get, set and the others */
	const void *data;
	const char *suffix; /* stands after the value: its unit, or the key that opens a list */
	/* Why the field has no effect now; it is dimmed and says so. May be or return NULL. */
	const char *(*unused)(const struct form_field *f);
	const char *locked; /* why it is read-only: a sentence below a compact form. May be NULL. */
	const char *empty;  /* what no value means, in a compact form; NULL = "optional" */
	const char *enter;  /* what Enter does, where the owner takes that key; may be NULL */
	int columns;        /* of a text; 0 = by max_bytes */
	/* Replaces a label that the closed field would cut. May be or return NULL. */
	const char *(*brief)(const struct form_field *f);
	bool onward;        /* a choice from the open list moves the focus to the next field */
	bool radio;         /* a few choices, side by side where they fit */
};

struct form_state; /* of one field */

struct form {
	const struct form_field *fields;
	size_t nfields;
	struct form_state *state;
	size_t focus; /* field */
	int item;     /* row in a list or a set */
	int top;      /* first row seen */
	int page, width;
	void (*clicked)(void *ctx); /* a field has the focus by a click: the form has it too; may be NULL */
	void (*stored)(void *ctx, const struct form_field *f, const char *text); /* may be NULL */
	void *ctx;
	int pick;     /* choice pointed at while they are open */
	bool open;    /* the choices of the focused field */
	bool mirrored; /* of two buttons side by side, the first one stands on the right */
	/* For a few fields within a larger picture: they stand in brackets, read-only ones
	 * are plain text and take no focus, and the owner shows form_help(). */
	bool compact;
	bool unsaved; /* something was stored since the owner last cleared this */
	const char *note; /* stands where a field's help does, instead of it; NULL = the help */
};

/* The table is borrowed and lives as long as the form. */
void form_init(struct form *f, const struct form_field *fields, size_t nfields);
void form_done(struct form *f); /* wipes secrets that were typed */
/* True when the key was for the form. Tab and arrows at its ends are not. */
bool form_key(struct form *f, const struct key *k);
void form_paint(struct form *f, const struct area *a, bool focused);
int form_rows(struct form *f, int w); /* that its fields and their errors take */
/* For an owner that lays a compact form out by itself. The first paints one value with its
 * brackets, or a button, and returns the columns. The others return their rows, and only measure
 * in an area without any: the field's error, and why fields are locked. */
int form_paint_value(struct form *f, size_t i, const struct area *row, bool focused);
int form_paint_mistake(const struct form *f, size_t i, const struct area *a, int y);
int form_paint_locks(const struct form *f, const struct area *a, int y);
/* What to do about the error of the focused field, or else what that field is for. */
const char *form_help(const struct form *f);
const char *form_enter_label(const struct form *f); /* for the key bar */
bool form_editing(const struct form *f); /* keys are text now */

/* Whether the focused field has text that was neither stored nor refused yet. */
bool form_is_typed(const struct form *f);
/* Stores what was typed into the focused field; false when it is refused. */
bool form_commit(struct form *f);
/* Stores what was typed anywhere; false when some of it is refused, and the focus is there. */
bool form_commit_all(struct form *f);
/* A mistake that somebody else found. what == NULL takes it away. False: no such field. */
bool form_set_mistake(struct form *f, const char *id, const char *what, const char *hint);
/* In a list, the mistake is about the line "NAME = …" of that name: it is shown below it. */
void form_mistake_at(struct form *f, const char *id, const char *name);
/* From this field on, typing into a text replaces it, unless an editing key came first. */
void form_propose(struct form *f, size_t from);
bool form_focus_on(struct form *f, const char *id);
void form_focus_end(struct form *f, bool last); /* when Tab comes in from another part */
void form_reload(struct form *f); /* all values anew; what was typed and not stored is gone */

#endif
