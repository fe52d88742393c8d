/* A small form in a dialog, with the buttons OK and Cancel. */
#ifndef TUI_FORMDIALOG_H
#define TUI_FORMDIALOG_H

#include "tui/app.h"
#include "tui/form.h"

struct form_dialog_spec {
	const char *title;               /* translated; copied */
	const struct form_field *fields; /* the table is copied, but not what it points to */
	size_t nfields;
	const char *focus;  /* id of the field to begin in; NULL = the first one */
	bool proposes;      /* typing into a value replaces it */
	const char *listed; /* id of a field that has a list on Ctrl-T; NULL = none */
	/* Opens that list. After storing a value it calls form_reload(). */
	void (*pick)(void *ctx, struct form *form);
	/* OK was pressed. 0 closes the dialog; an error is shown in it. */
	int (*accept)(void *ctx, struct err *err);
	void *take_ctx; /* freed with free() when the dialog closes */
};

void form_dialog_open(struct app *app, const struct form_dialog_spec *spec);

/* get() and set() of a field whose object is a char array of max_bytes + 1, or a bool. */
void form_chars_get(const struct form_field *f, struct str *out);
int form_chars_set(const struct form_field *f, const char *text, struct err *err);
void form_flag_get(const struct form_field *f, struct str *out);
int form_flag_set(const struct form_field *f, const char *text, struct err *err);
#define FORM_CHARS(array) \
	.get = form_chars_get, .set = form_chars_set, .object = (array), \
	.max_bytes = sizeof(array) - 1
#define FORM_FLAG(flag) \
	.type = FORM_BOOL, .get = form_flag_get, .set = form_flag_set, .object = &(flag)

#endif
