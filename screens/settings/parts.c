/* Adding and deleting the sections of a cluster file. */
#include "screens/settings/priv.h"

#include "base/nls.h"
#include "engine/model/edit.h"
#include "tui/dialog.h"

enum { TEXT_MAX = 16384 };

/* ---- adding ---- */

void
settings_added(struct settings *s, enum section section)
{
	settings_form(s, -1);
	s->edited = true;
	settings_parts(s);
	settings_select(s, section, section_count(&s->model, section) - 1);
}

/* The object that a new one starts from: the selected one, if it is of that kind. */
static long
index_like(const struct settings *s)
{
	const struct part *p = settings_part(s);

	return p && p->section == s->adding ? (long)p->index : -1;
}

static void
name_given(void *ctx, const struct dialog_answer *answer)
{
	struct settings *s = ctx;
	char next[NAME_SIZE];

	if (!answer->yes)
		return;
	edit_next_name(&s->model, s->adding, index_like(s), next);
	edit_add(&s->model, s->adding, index_like(s), *answer->text ? answer->text : next);
	settings_added(s, s->adding);
	s->in_form = true;
}

static int
name_check(void *ctx, const char *name, struct err *err)
{
	struct settings *s = ctx;

	return *name ? edit_name_check(&s->model, s->adding, name, err) : 0;
}

static void
name_ask(struct settings *s, enum section section)
{
	CLEAN_STR title = STR_INIT(256), label = STR_INIT(256);
	char next[NAME_SIZE];

	s->adding = section;
	edit_next_name(&s->model, section, index_like(s), next);
	str_addf(&label, _("Name (default: %s)"), next);
	str_addf(&title, _("Name of the new section [%s …]"), section_names[section]);
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_INPUT,
		.title = str_text(&title),
		.text = section == SECTION_NODE && index_like(s) >= 0
			? _("It is a copy of the selected machine, with the next free addresses.")
			: NULL,
		.label = str_text(&label),
		.go = _("Add"),
		.max_bytes = NAME_SIZE - 1,
		.check = name_check,
		.done = name_given,
		.ctx = s,
	});
}

void
settings_add(struct settings *s)
{
	const struct part *p = settings_part(s);

	if (!p || !form_commit_all(&s->form))
		return;
	if (p->section == SECTION_QUORUM && edit_can_add(&s->model, SECTION_FENCE))
		name_ask(s, SECTION_FENCE);
	else if (section_is_named(p->section))
		name_ask(s, p->section);
	else
		settings_menu(s);
}

/* ---- deleting ---- */

bool
settings_can_delete(const struct settings *s)
{
	return settings_part(s) && section_is_named(settings_part(s)->section);
}

static void
delete_answered(void *ctx, const struct dialog_answer *answer)
{
	struct settings *s = ctx;
	CLEAN_STR told = STR_INIT(TEXT_MAX);
	const struct part gone = *settings_part(s);
	size_t row = (size_t)s->shown;

	if (!answer->yes)
		return;
	settings_drop_mistakes(s);
	settings_form(s, -1);
	edit_remove(&s->model, gone.section, gone.index, &told);
	s->edited = true;
	s->in_form = false;
	settings_parts(s);
	row = row < s->parts.n ? row : s->parts.n - 1;
	settings_select(s, s->parts.at[row].section, s->parts.at[row].index);
}

void
settings_delete(struct settings *s)
{
	CLEAN_STR title = STR_INIT(256), text = STR_INIT(TEXT_MAX);
	const struct part *p = settings_part(s);

	if (!settings_can_delete(s)) {
		app_say(s->w->app, ROLE_WARN, "%s", _("Every cluster file has this section."));
		return;
	}
	str_addf(&title, _("Delete [%s %s]?"), section_names[p->section],
		 section_title(p->section, settings_object(s)));
	edit_remove_preview(&s->model, p->section, p->index, &text);
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_CONFIRM,
		.title = str_text(&title),
		.text = str_text(&text),
		.go = _("Delete"),
		.done = delete_answered,
		.ctx = s,
	});
}

/* ---- the menu of both ---- */

static size_t
kinds_count(const struct settings *s)
{
	size_t n = 0;

	while (edit_kind(&s->model, n))
		n++;
	return n;
}

static void
menu_answered(void *ctx, const struct dialog_answer *answer)
{
	struct settings *s = ctx;
	const struct edit_kind *kind = edit_kind(&s->model, answer->choice);

	if (!answer->yes)
		return;
	if (!kind)
		settings_delete(s);
	else if (kind->bmc)
		settings_bmc(s, NULL);
	else
		name_ask(s, kind->section);
}

void
settings_menu(struct settings *s)
{
	CLEAN_STR delete = STR_INIT(256);
	VEC(const char *) rows = { 0 };

	if (s->has_form && !form_commit_all(&s->form))
		return;
	for (size_t i = 0; i < kinds_count(s); i++)
		vec_push(&rows, _(edit_kind(&s->model, i)->title));
	if (settings_can_delete(s)) {
		str_addf(&delete, _("Delete [%s %s]"), section_names[settings_part(s)->section],
			 section_title(settings_part(s)->section, settings_object(s)));
		vec_push(&rows, str_text(&delete));
	}
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE,
		.title = _("Add or delete a section"),
		.choices = rows.at,
		.nchoices = rows.n,
		.done = menu_answered,
		.ctx = s,
	});
	vec_free(&rows);
}
