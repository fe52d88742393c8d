/* Rows and fields by their ids, for key scripts. Like a click, an id reaches what the topmost
 * screen has painted. */
#ifndef TUI_SELECT_H
#define TUI_SELECT_H

#include <stdio.h>

#include "tui/app.h"
#include "tui/form.h"
#include "tui/list.h"

/* For painting: a screen begins, and it has this list or form. */
void select_reset(void);
void select_offer_list(struct list *l);
void select_offer_form(struct form *f);

/* Both move the focus, or return E_INPUT if the screen has no such id. */
int select_row(struct app *app, const char *id, struct err *e);
/* Also stores the value, unless that is NULL. */
int select_field(struct app *app, const char *id, const char *value, struct err *e);
/* Prints the ids of the rows and fields, one on each line. */
void select_ids_print(struct app *app, FILE *out);

#endif
