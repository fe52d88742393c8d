/* The form of a hands-on exercise. It offers only the settings that the exercise names: unlike the
 * wizard's forms, it leads to no file and no shell. */
#include "training/screens/screens.h"

#include <string.h>
#include "base/nls.h"
#include "training/engine/work.h"
#include "engine/model/fieldguide.h"
#include "tui/form.h"

/* The settings that the open exercise offers. Each change becomes a command. */
struct exercise_form {
	struct exercise_session *t;
	VEC(struct form_field) fields;
	struct arena *labels;
	struct form form;
};

struct settingsform {
	struct screen screen;
	struct exercise_form settings;
};

static void
setting_get(const struct form_field *f, struct str *out)
{
	const struct exercise_form *s = f->object;
	void *object;
	const struct field *field =
		work_field(s->t->tutor.stage, (size_t)(f - s->fields.at), &object);
	field_get(field, object, out);
}

static int
setting_set(const struct form_field *f, const char *text, struct err *err)
{
	const struct exercise_form *s = f->object;
	CLEANUP(freep) char *command = xasprintf("set %s %s", f->id, text);
	CLEAN_STR before = STR_INIT(1024);
	setting_get(f, &before);
	return strcmp(str_text(&before), text) ? tutor_do(&s->t->tutor, command, err) : 0;
}

static void
exercise_form_init(struct exercise_form *s, struct exercise_session *t)
{
	const struct field *f;
	void *object;
	*s = (struct exercise_form){ .t = t, .labels = arena_new() };
	for (size_t i = 0; (f = work_field(t->tutor.stage, i, &object)); i++) {
		const char *id = t->tutor.ex->edits.at[i];
		CLEANUP(freep) char *label = xasprintf(strchr(id, '(') ? "%s (%s)" : "%s",
						       _(f->label),
						       section_title(f->section, object));
		vec_push(&s->fields, ((struct form_field){
			.id = id, .label = arena_strdup(s->labels, label), .help = _(f->help),
			.type = f->type == FIELD_U32 || f->type == FIELD_U16 ? FORM_NUMBER
									     : FORM_TEXT,
			.get = setting_get, .set = setting_set, .object = s,
			.suffix = field_unit(f),
		}));
	}
	form_init(&s->form, s->fields.at, s->fields.n);
}

static void
exercise_form_done(struct exercise_form *s)
{
	form_done(&s->form);
	vec_free(&s->fields);
	arena_free(s->labels);
}

/* Esc stores what was typed, and closes the screen. */
static bool
exercise_form_key(struct exercise_form *s, const struct key *k)
{
	if (k->action != ACTION_CANCEL)
		return form_key(&s->form, k);
	if (form_commit_all(&s->form) || !form_key(&s->form, k))
		app_pop(s->t->app);
	return true;
}

static const char *
form_title(struct screen *screen)
{
	(void)screen;
	return _("Change the settings");
}

static const char *
form_hint(struct screen *screen)
{
	if (tutor_solved(&((struct settingsform *)screen)->settings.t->tutor))
		return _("Solved. Esc goes back to the exercise.");
	return _("Tab goes to the next field. Esc saves and shows the goals.");
}

static void
settings_paint(struct screen *screen, const struct area *a)
{
	form_paint(&((struct settingsform *)screen)->settings.form, a, true);
}

static bool
settings_key(struct screen *screen, const struct key *k)
{
	return exercise_form_key(&((struct settingsform *)screen)->settings, k);
}

static void
settings_actions(struct screen *screen, struct action_set *set)
{
	(void)screen;
	action_add(set, ACTION_TAB);
	action_add(set, ACTION_BACK);
}

static bool
settings_editing(struct screen *screen)
{
	return form_editing(&((struct settingsform *)screen)->settings.form);
}

static bool
settings_leave(struct screen *screen, bool quit)
{
	return form_commit_all(&((struct settingsform *)screen)->settings.form) || quit;
}

static void
settings_close(struct screen *screen)
{
	struct settingsform *s = (struct settingsform *)screen;
	exercise_form_done(&s->settings);
	free(s);
}

static const struct screen_ops settings_ops = {
	.title = form_title,
	.hint = form_hint,
	.paint = settings_paint,
	.key = settings_key,
	.actions = settings_actions,
	.editing = settings_editing,
	.may_leave = settings_leave,
	.close = settings_close,
};

void
screen_exercise_settings(struct exercise_session *t)
{
	struct settingsform *s = xcalloc(1, sizeof *s);
	s->screen.ops = &settings_ops;
	exercise_form_init(&s->settings, t);
	app_push(t->app, &s->screen);
}
