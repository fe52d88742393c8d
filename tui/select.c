/* Rows and fields by their ids: see select.h. */
#include "tui/select.h"

#include <string.h>

#include "base/nls.h"
#include "base/text.h"
#include "tui/formpriv.h"
#include "tui/listpriv.h"

enum { ID_BYTES = 4096 };

/* Valid only right after widgets_find(). */
static struct list *list;
static struct form *form;

void
select_reset(void)
{
	list = NULL;
	form = NULL;
}

void
select_offer_list(struct list *l)
{
	list = l;
}

void
select_offer_form(struct form *f)
{
	form = f;
}

static void
widgets_find(struct app *app)
{
	select_reset();
	app_refresh(app);
	app_frame(app);
	app_refresh(app); /* for what the caller changes */
}

static int
id_refuse(const char *id, struct err *e)
{
	err_set(e, E_INPUT, _("cannot select '%s' on this screen"), id);
	err_hint(e, _("Put the line 'ids' before this one, to list the entries and fields."));
	return E_INPUT;
}

int
select_row(struct app *app, const char *id, struct err *e)
{
	widgets_find(app);
	for (size_t i = 0; list && i < list->shown.n; i++) {
		CLEAN_STR name = STR_INIT(ID_BYTES);
		size_t row = list->shown.at[i];

		if (!list_is_heading(list, row))
			list_name_add(&name, list, row);
		if (strcmp(str_text(&name), id) != 0)
			continue;
		list->filtering = false;
		list_set_focus(list, row);
		if (list->ops->clicked)
			list->ops->clicked(list->ctx);
		/* A form with a refused value keeps the focus. */
		return list_focus(list) == (long)row ? 0 : id_refuse(id, e);
	}
	return id_refuse(id, e);
}

int
select_field(struct app *app, const char *id, const char *value, struct err *e)
{
	widgets_find(app);
	if (!form || !form_focus_on(form, id))
		return id_refuse(id, e);
	if (form->clicked)
		form->clicked(form->ctx);
	if (!value)
		return 0;
	const struct form_field *f = &form->fields[form->focus];
	const struct err *mistake = &form->state[form->focus].mistake;

	if (f->read_only || f->type == FORM_BUTTON)
		return err_set(e, E_INPUT, _("the field '%s' takes no value"), id);
	if (!form_store(form, form->focus, value)) {
		err_set(e, E_INPUT, "%s", mistake->what);
		err_hint(e, "%s", mistake->hint);
		return E_INPUT;
	}
	form->state[form->focus].typed = false;
	return 0;
}

void
select_ids_print(struct app *app, FILE *out)
{
	widgets_find(app);
	fputs("-- ids\n", out);
	for (size_t i = 0; list && i < list->shown.n; i++) {
		CLEAN_STR name = STR_INIT(ID_BYTES), clean = STR_INIT(ID_BYTES);

		if (list_is_heading(list, list->shown.at[i]))
			continue;
		list_name_add(&name, list, list->shown.at[i]);
		text_clean(&clean, str_text(&name), name.len, false);
		fprintf(out, "select %s\n", str_text(&clean));
	}
	for (size_t i = 0; form && i < form->nfields; i++)
		if (form->fields[i].id && form->fields[i].type != FORM_HEADING &&
		    form_is_there(form, i))
			fprintf(out, "field %s\n", form->fields[i].id);
}
