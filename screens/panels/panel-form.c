/* The form of a panel: a chapter's settings, or the fields that its page brings. */
#include "screens/panels/page.h"
#include "screens/panels/panel-host.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/fieldguide.h"
#include "tui/dialog.h"
#include "wizard/change.h"

enum { SHORT_COLUMNS = 13, NAME_COLUMNS = 24 };

/* ---- a chapter's settings ---- */

static void
setting_get(const struct form_field *f, struct str *out)
{
	chapter_setting_get(&((struct chapters *)f->object)->settings, f->data, out);
}

static int
setting_set(const struct form_field *f, const char *text, struct err *err)
{
	struct chapters *s = f->object;
	CLEAN_STR told = STR_INIT(PANEL_TEXT_BYTES);

	if (chapter_setting_set(&s->settings, f->data, text, &told, err))
		return E_INPUT;
	if (told.len)
		app_say(s->w->app, ROLE_OK, "%.*s", (int)strcspn(told.s, "\n"), told.s);
	return 0;
}

static bool
setting_when(const struct form_field *f)
{
	return chapter_setting_applies(&((struct chapters *)f->object)->settings, f->data);
}

static int
columns_of(const struct field *f)
{
	if (f->type == FIELD_SIZE || f->type == FIELD_U32 || field_among(f, "lun.letter"))
		return SHORT_COLUMNS;
	return field_among(f, "cluster.name cluster.timezone domain.netbios") ? NAME_COLUMNS : 0;
}

static const char *
empty_text(const struct chapter_setting *one)
{
	if (field_among(one->field, "lun.label"))
		return one->name;
	return field_among(one->field, "cluster.timezone domain.servers") ? _("no change") : NULL;
}

size_t
page_settings_add(struct chapters *s, size_t from)
{
	chapter_settings_init(&s->settings, s->w, chapters_chapter(s)->chapter);
	for (size_t i = 0; i < s->settings.n; i++) {
		const struct chapter_setting *one = &s->settings.at[i];
		const struct field *f = one->field;

		s->fields[from + i] = (struct form_field){
			.id = one->id,
			.label = one->label,
			.type = FORM_TEXT,
			.get = setting_get,
			.set = setting_set,
			.object = s,
			.data = one,
			.suffix = field_unit(f),
			.when = setting_when,
			.columns = columns_of(f),
			.empty = empty_text(one),
		};
	}
	return from + s->settings.n;
}

/* ---- any form ---- */

static void
form_clicked(void *ctx)
{
	struct chapters *s = ctx;

	s->focus = ON_FORM;
	s->following = false;
}

void
panel_form_drop(struct chapters *s)
{
	form_done(&s->form);
	if (s->opened && s->opened->close)
		s->opened->close(s);
	s->opened = NULL;
	chapter_settings_done(&s->settings);
}

void
panel_form_make(struct chapters *s)
{
	panel_form_drop(s);
	s->opened = page_type(s, s->page);
	form_init(&s->form, s->fields,
		  s->opened->open ? s->opened->open(s) : page_settings_add(s, 0));
	form_propose(&s->form, 0);
	s->form.compact = true;
	s->form.clicked = form_clicked;
	s->form.stored = host_field_stored;
	s->form.ctx = s;
}

/* A page's own field may point to a setting too, and is then locked with it. */
static const struct chapter_setting *
setting_of(const struct chapters *s, const struct form_field *f)
{
	for (size_t i = 0; i < s->settings.n; i++)
		if (f->data == &s->settings.at[i])
			return &s->settings.at[i];
	return NULL;
}

/* During a run nothing is said, so that the rows stay where they are. */
static void
field_lock(struct chapters *s, struct form_field *f)
{
	const struct chapter_setting *one = setting_of(s, f);
	const char *why = one ? chapter_setting_lock(&s->settings, one) : NULL;

	f->read_only = why || s->file_refusal.code || panel_is_busy(s);
	if (s->file_refusal.code)
		why = panel_is_extra(s) ? NULL : s->file_refusal.what;
	f->locked = s->w->running ? NULL : why;
	if (f->get == setting_get) {
		f->required = chapter_setting_is_required(&s->settings, one);
		f->help = chapter_setting_help(&s->settings, one);
	}
}

bool
panel_form_update(struct chapters *s)
{
	bool held = s->file_refusal.code || panel_is_busy(s), any = false;

	for (size_t i = 0; i < s->form.nfields; i++)
		field_lock(s, &s->fields[i]);
	if (s->opened && s->opened->update)
		s->opened->update(s, held);
	host_fields_update(s);
	for (size_t i = 0; i < s->form.nfields; i++)
		any |= !s->fields[i].read_only && s->fields[i].type != FORM_HEADING &&
		       (!s->fields[i].when || s->fields[i].when(&s->fields[i]));
	if (!any && s->focus == ON_FORM)
		s->focus = ON_NEXT;
	return any;
}

/* A choice, such as that of a domain to join, may have left a value to be filled in. */
static bool
draft_is_whole(struct chapters *s)
{
	struct err err = { 0 };

	if (!s->settings.draft || !model_validate(s->settings.draft, change_first_error, &err))
		return true;
	for (const struct form_field *f = s->fields; f < s->fields + s->form.nfields; f++) {
		CLEAN_STR value = STR_INIT(PANEL_TEXT_BYTES);

		if (f->get != setting_get || !setting_when(f) ||
		    !chapter_setting_is_required(&s->settings, f->data))
			continue;
		setting_get(f, &value);
		if (value.len)
			continue;
		form_set_mistake(&s->form, f->id, _("a value is missing"), NULL);
		form_focus_on(&s->form, f->id);
		return false;
	}
	form_set_mistake(&s->form, s->fields[s->form.focus].id, err.what, err.hint);
	return false;
}

bool
panel_form_commit(struct chapters *s, bool whole)
{
	bool good = form_commit_all(&s->form) && draft_is_whole(s);

	if (good && s->opened && s->opened->commit)
		good = s->opened->commit(s, whole);
	if (!good)
		s->focus = ON_FORM;
	return good;
}

/* ---- keeping what was typed ---- */

struct model *
panel_form_lift(struct chapters *s)
{
	form_commit_all(&s->form);
	struct model *draft = s->settings.draft;

	s->settings.draft = NULL;
	return draft;
}

void
panel_form_resume(struct chapters *s, struct model *take_draft)
{
	struct err err = { 0 };

	chapter_settings_keep(&s->settings, take_draft);
	if (take_draft && chapter_settings_merge(&s->settings, &err))
		wizard_error(s->w, &err);
}

static void
loss_answered(struct chapters *s, const struct dialog_answer *answer, bool quit)
{
	if (!answer->yes)
		return;
	panel_form_make(s);
	if (quit)
		app_quit(s->w->app);
	else
		app_back(s->w->app);
}

static void
quit_answered(void *ctx, const struct dialog_answer *answer)
{
	loss_answered(ctx, answer, true);
}

static void
back_answered(void *ctx, const struct dialog_answer *answer)
{
	loss_answered(ctx, answer, false);
}

bool
panel_form_may_leave(struct chapters *s, bool quit)
{
	bool good = form_commit_all(&s->form) && draft_is_whole(s);
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES);
	struct err err = { 0 };

	if (good && (!s->settings.draft || !chapter_settings_save(&s->settings, &err)))
		return true;
	if (good) {
		str_addf(&text, "%s\n%s", err.what, err.hint);
	} else {
		str_addf(&text, _("The value of '%s' is wrong or missing."),
			 s->fields[s->form.focus].label);
		s->focus = ON_FORM;
	}
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_CONFIRM, .title = _("You have unsaved changes"), .text = text.s,
		.go = _("Leave without saving"), .back = _("Stay"),
		.done = quit ? quit_answered : back_answered, .ctx = s,
	});
	return false;
}
