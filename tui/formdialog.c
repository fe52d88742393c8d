/* A small form in a dialog: see formdialog.h. */
#include "tui/formdialog.h"

#include "base/nls.h"

enum { COLUMNS = 64, ROWS_BESIDES = 8 }; /* frame, gaps, an error and the help */

struct form_dialog {
	struct screen screen;
	struct form_dialog_spec spec;
	char *title;
	VEC(struct form_field) fields;
	struct form form;
};

void
form_chars_get(const struct form_field *f, struct str *out)
{
	str_add(out, f->object);
}

int
form_chars_set(const struct form_field *f, const char *text, struct err *err)
{
	size_t n = strlen(text += strspn(text, " "));

	(void)err;
	while (n && text[n - 1] == ' ')
		n--;
	str_put(f->object, (n < f->max_bytes ? n : f->max_bytes) + 1, text);
	return 0;
}

void
form_flag_get(const struct form_field *f, struct str *out)
{
	str_add(out, *(bool *)f->object ? "yes" : "no");
}

int
form_flag_set(const struct form_field *f, const char *text, struct err *err)
{
	(void)err;
	*(bool *)f->object = !strcmp(text, "yes");
	return 0;
}

static void
dialog_accept(struct form_dialog *d)
{
	struct err err = { 0 };

	if (!form_commit_all(&d->form))
		return;
	if (!d->spec.accept(d->spec.take_ctx, &err)) {
		app_close(d->screen.app, &d->screen);
		return;
	}
	form_set_mistake(&d->form, "ok", err.what, err.hint);
	form_focus_on(&d->form, "ok");
}

static bool
focus_is(const struct form_dialog *d, const char *id)
{
	return id && !d->form.open && !strcmp(d->fields.at[d->form.focus].id, id);
}

static bool
dialog_key(struct screen *screen, const struct key *k)
{
	struct form_dialog *d = (struct form_dialog *)screen;
	bool pressed = k->action == ACTION_ENTER || k->action == ACTION_MARK;
	bool sideways = k->action == ACTION_LEFT || k->action == ACTION_RIGHT;

	form_set_mistake(&d->form, "ok", NULL, NULL);
	if (k->action == ACTION_NEXT || (pressed && focus_is(d, "ok")))
		dialog_accept(d);
	else if (sideways && (focus_is(d, "ok") || focus_is(d, "cancel")))
		form_focus_on(&d->form, focus_is(d, "ok") ? "cancel" : "ok");
	else if (k->action == ACTION_LUNS && focus_is(d, d->spec.listed))
		d->spec.pick(d->spec.take_ctx, &d->form);
	else if ((k->action == ACTION_CANCEL && !d->form.open) ||
		 (pressed && focus_is(d, "cancel")))
		app_close(screen->app, screen);
	else
		return form_key(&d->form, k);
	return true;
}

static void
dialog_paint(struct screen *screen, const struct area *a)
{
	struct form_dialog *d = (struct form_dialog *)screen;
	struct area in = paint_box(a, ROLE_BORDER, d->title), padded = area_cols(&in, 1, -1);

	form_paint(&d->form, &padded, true);
}

static void
dialog_size(struct screen *screen, int *h, int *w)
{
	int rows = (int)((struct form_dialog *)screen)->spec.nfields + ROWS_BESIDES;

	*h = rows < *h ? rows : *h;
	*w = COLUMNS < *w ? COLUMNS : *w;
}

static const char *
dialog_hint(struct screen *screen)
{
	(void)screen;
	return _("Up, Down: select a field. F12 confirms, Esc cancels.");
}

static void
dialog_actions(struct screen *screen, struct action_set *set)
{
	struct form_dialog *d = (struct form_dialog *)screen;

	action_add_as(set, ACTION_NEXT, _("OK"));
	if (focus_is(d, d->spec.listed))
		action_add_as(set, ACTION_LUNS, _("List"));
}

static bool
dialog_editing(struct screen *screen)
{
	return form_editing(&((struct form_dialog *)screen)->form);
}

static void
dialog_close(struct screen *screen)
{
	struct form_dialog *d = (struct form_dialog *)screen;

	form_done(&d->form);
	vec_free(&d->fields);
	free(d->spec.take_ctx);
	free(d->title);
	free(d);
}

static const struct screen_ops dialog_ops = {
	.paint = dialog_paint,
	.key = dialog_key,
	.actions = dialog_actions,
	.hint = dialog_hint,
	.editing = dialog_editing,
	.size = dialog_size,
	.close = dialog_close,
};

void
form_dialog_open(struct app *app, const struct form_dialog_spec *spec)
{
	struct form_dialog *d = xcalloc(1, sizeof *d);

	d->screen.ops = &dialog_ops;
	d->spec = *spec;
	d->title = xstrdup(spec->title);
	for (size_t i = 0; i < spec->nfields; i++)
		vec_push(&d->fields, spec->fields[i]);
	vec_push(&d->fields, ((struct form_field){ "ok", _("OK"), .type = FORM_BUTTON }));
	vec_push(&d->fields, ((struct form_field){ "cancel", _("Cancel"), .type = FORM_BUTTON }));
	form_init(&d->form, d->fields.at, d->fields.n);
	d->form.mirrored = true;
	if (spec->proposes)
		form_propose(&d->form, 0);
	if (spec->focus)
		form_focus_on(&d->form, spec->focus);
	app_push(app, &d->screen);
}
