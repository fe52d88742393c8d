/* The words around a form's fields: an error, why fields are locked, and what Enter does. */
#include "tui/formpriv.h"

#include <string.h>

#include "base/nls.h"

int
form_paint_mistake(const struct form *f, size_t i, const struct area *a, int y)
{
	const struct err *mistake = &f->state[i].mistake;

	return mistake->code ? paint_wrap(a, y, ROLE_FAIL, mistake->what) : 0;
}

static const char *
lock_of(const struct form *f, size_t i)
{
	return f->fields[i].read_only && form_is_there(f, i) ? f->fields[i].locked : NULL;
}

/* Fields with the same reason share its sentence. */
int
form_paint_locks(const struct form *f, const struct area *a, int y)
{
	int rows = 0;

	for (size_t i = 0; f->compact && i < f->nfields; i++) {
		const char *why = lock_of(f, i);

		for (size_t k = 0; why && k < i; k++)
			if (lock_of(f, k) && !strcmp(lock_of(f, k), why))
				why = NULL;
		if (why)
			rows += paint_wrap(a, y + rows, ROLE_DIM, why);
	}
	return rows;
}

const char *
form_enter_label(const struct form *f)
{
	const struct form_field *ff = &f->fields[f->focus];

	if (ff->enter)
		return ff->enter;
	if (ff->type == FORM_BUTTON)
		return ff->label;
	return ff->type == FORM_CHOICE && !ff->radio ? _("Choose") : _("Next field");
}
