/* The dialog for the passwords of a previewed run. One that the run will set is typed twice. */
#include "screens/password-dialog.h"

#include <string.h>
#include "base/nls.h"
#include "engine/run/secret-text.h"
#include "tui/form.h"

enum { COLUMNS = 72, HELP_ROWS = 3, TEXT_BYTES = 1024, PASSWORD_BYTES = 4096 };

struct entry {
	char *name, *id, *label, *help;
	struct str value;
	bool repeats; /* the entry before it */
};

struct password_dialog {
	struct screen screen;
	struct wizard *w;
	VEC(struct entry) entries;
	struct form_field *fields; /* one for each entry */
	struct form form;
	void (*then)(void *ctx);
	void *ctx;
};

/* ---- the fields ---- */

static void
entry_get(const struct form_field *f, struct str *out)
{
	str_add(out, ((struct entry *)f->object)->value.len ? "*" : "");
}

static int
entry_set(const struct form_field *f, const char *text, struct err *err)
{
	struct entry *e = f->object;

	(void)err;
	str_wipe(&e->value);
	e->value = STR_INIT(PASSWORD_BYTES);
	str_add(&e->value, text);
	return 0;
}

static void
entry_add(struct password_dialog *d, const struct plan *p, const char *name)
{
	CLEAN_STR label = STR_INIT(TEXT_BYTES), help = STR_INIT(TEXT_BYTES);
	bool is_new = secret_may_be_new(p, name);
	const struct entry *e;

	vec_each(e, &d->entries)
		if (!strcmp(e->name, name))
			return;
	secret_label_add(&label, p->model, name);
	secret_help_add(&help, p->model, name, is_new);
	if (d->w->ws.world == WORLD_SIMULATED)
		str_addf(&help, " %s", _("SIMULATED: any password is accepted."));
	vec_push(&d->entries, ((struct entry){ xstrdup(name), xstrdup(name), xstrdup(label.s),
					       xstrdup(help.s), STR_INIT(PASSWORD_BYTES), false }));
	/* A key script types a new password only once. */
	if (is_new && !d->w->setup.shot)
		vec_push(&d->entries,
			 ((struct entry){ xstrdup(name), xasprintf("%s.again", name),
					  xasprintf("  %s", _("Repeat it")), xstrdup(help.s),
					  STR_INIT(PASSWORD_BYTES), true }));
}

static void
entries_find(struct password_dialog *d, const struct plan *p)
{
	CLEAN_STR name = STR_INIT(TEXT_BYTES);
	struct task *const *t;

	vec_each(t, &p->tasks) {
		const struct task *known = plan_task(d->w->ws.plan, (*t)->key);

		if ((*t)->part == PART_CONTEXT || (*t)->state == TASK_OK ||
		    (known && known->state == TASK_SKIPPED))
			continue;
		for (size_t i = 0; task_secret(p->model, *t, i, &name); i++)
			if (!passwords_has(&d->w->passwords, str_text(&name)))
				entry_add(d, p, str_text(&name));
	}
}

/* ---- keys ---- */

static bool
entry_is_right(struct password_dialog *d, size_t i)
{
	struct entry *e = &d->entries.at[i];

	if (e->value.len && (!e->repeats || !strcmp(e->value.s, str_text(&e[-1].value))))
		return true;
	form_focus_on(&d->form, e->value.len ? e[-1].id : e->id);
	if (e->value.len) {
		entry_set(&d->fields[i], "", NULL);
		entry_set(&d->fields[i - 1], "", NULL);
		form_set_mistake(&d->form, e[-1].id,
				 _("The two passwords differ. Type the password again."), NULL);
	}
	return false;
}

static void
dialog_accept(struct password_dialog *d)
{
	void (*then)(void *ctx) = d->then;
	void *ctx = d->ctx;
	const struct entry *e;

	if (!form_commit_all(&d->form))
		return;
	for (size_t i = 0; i < d->entries.n; i++)
		if (!entry_is_right(d, i))
			return;
	vec_each(e, &d->entries)
		passwords_set(&d->w->passwords, e->name, e->value.s);
	app_close(d->w->app, &d->screen);
	then(ctx);
}

static bool
dialog_key(struct screen *screen, const struct key *k)
{
	struct password_dialog *d = (struct password_dialog *)screen;

	if (k->action == ACTION_NEXT ||
	    (k->action == ACTION_ENTER && d->form.focus + 1 == d->entries.n))
		dialog_accept(d);
	else if (k->action == ACTION_CANCEL)
		app_close(screen->app, screen);
	else
		return form_key(&d->form, k);
	return true;
}

/* ---- the screen ---- */

static void
dialog_paint(struct screen *screen, const struct area *a)
{
	struct password_dialog *d = (struct password_dialog *)screen;
	struct area box = paint_box(a, ROLE_BORDER, _("Passwords"));
	struct area in = area_cols(&box, 1, box.w - 2);
	int rows = in.h >= HELP_ROWS + 2 ? in.h - HELP_ROWS - 1 : in.h;
	struct area above = area_rows(&in, 0, rows);

	paint_wrap(&in, rows + 1, ROLE_TEXT, d->entries.at[d->form.focus].help);
	form_paint(&d->form, &above, true);
}

static void
dialog_size(struct screen *screen, int *h, int *w)
{
	struct password_dialog *d = (struct password_dialog *)screen;

	*w = COLUMNS < *w ? COLUMNS : *w;
	int rows = form_rows(&d->form, *w - 4) + HELP_ROWS + 3;

	*h = rows < *h ? rows : *h;
}

static const char *
dialog_hint(struct screen *screen)
{
	const struct password_dialog *d = (struct password_dialog *)screen;

	if (d->form.focus + 1 == d->entries.n)
		return _("Enter starts the run. Esc goes back.");
	return _("Enter goes to the next field. Esc goes back.");
}

static bool
dialog_editing(struct screen *screen)
{
	(void)screen;
	return true;
}

static void
dialog_close(struct screen *screen)
{
	struct password_dialog *d = (struct password_dialog *)screen;
	struct entry *e;

	if (d->fields)
		form_done(&d->form);
	vec_each(e, &d->entries) {
		str_wipe(&e->value);
		free(e->name);
		free(e->id);
		free(e->label);
		free(e->help);
	}
	vec_free(&d->entries);
	free(d->fields);
	free(d);
}

static const struct screen_ops dialog_ops = {
	.paint = dialog_paint,
	.key = dialog_key,
	.hint = dialog_hint,
	.editing = dialog_editing,
	.size = dialog_size,
	.close = dialog_close,
};

bool
password_dialog_is_open(const struct wizard *w)
{
	return app_depth(w->app) && app_top(w->app)->ops == &dialog_ops;
}

void
password_dialog_open(struct wizard *w, const struct forecast *f, void (*then)(void *ctx), void *ctx)
{
	struct password_dialog *d = xcalloc(1, sizeof *d);

	*d = (struct password_dialog){
		.screen.ops = &dialog_ops, .w = w, .then = then, .ctx = ctx,
	};
	entries_find(d, f->plan);
	if (!d->entries.n) {
		dialog_close(&d->screen);
		then(ctx);
		return;
	}
	d->fields = xcalloc(d->entries.n, sizeof *d->fields);
	for (size_t i = 0; i < d->entries.n; i++)
		d->fields[i] = (struct form_field){
			.id = d->entries.at[i].id, .label = d->entries.at[i].label,
			.type = FORM_SECRET, .max_bytes = PASSWORD_BYTES, .required = true,
			.get = entry_get, .set = entry_set, .object = &d->entries.at[i],
		};
	form_init(&d->form, d->fields, d->entries.n);
	d->form.compact = true;
	app_push(w->app, &d->screen);
}
