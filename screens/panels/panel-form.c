/* The form of a panel: a chapter's settings, or the fields that its page brings. */
#include "screens/panels/page.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/fieldguide.h"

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
			.help = _(f->help),
			.type = FORM_TEXT,
			.get = setting_get,
			.set = setting_set,
			.object = s,
			.data = one,
			.suffix = field_unit(f),
			.max_bytes =
				f->type == FIELD_SIZE || f->type == FIELD_U32 ? 12 : f->size - 1,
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
	s->form.ctx = s;
}

bool
panel_form_update(struct chapters *s)
{
	bool held = s->file_refusal.code || panel_is_busy(s), locked = held, any = false;

	locked |= panel_word(s, s->page) <= VIEW_OK && !s->settings.draft;
	for (size_t i = 0; i < s->form.nfields; i++) {
		struct form_field *f = &s->fields[i];

		if (f->get == setting_get)
			f->read_only = locked || !chapter_setting_is_open(&s->settings, f->data);
		else
			f->read_only = held;
	}
	if (s->opened && s->opened->update)
		s->opened->update(s, held);
	for (size_t i = 0; i < s->form.nfields; i++)
		any |= !s->fields[i].read_only && s->fields[i].type != FORM_HEADING &&
		       (!s->fields[i].when || s->fields[i].when(&s->fields[i]));
	if (!any && s->focus == ON_FORM)
		s->focus = ON_NEXT;
	return any;
}

bool
panel_form_commit(struct chapters *s, bool whole)
{
	bool good = form_commit_all(&s->form);

	if (good && s->opened && s->opened->commit)
		good = s->opened->commit(s, whole);
	if (!good)
		s->focus = ON_FORM;
	return good;
}
