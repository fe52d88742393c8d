/* One section of a cluster file as a form. Its rows come from the table of settings. */
#include "screens/settings/priv.h"

#include "base/nls.h"
#include "engine/model/edit.h"

enum { SETTING_BYTES = 16384, WORDS_MAX = 8, WORD_TABLES = 32 };

const struct part *
settings_part(const struct settings *s)
{
	return s->shown < 0 ? NULL : &s->parts.at[s->shown];
}

void *
settings_object(const struct settings *s)
{
	const struct part *part = &s->parts.at[s->shown];

	return section_at(&s->model, part->section, part->index);
}

static void *
object_of(const struct form_field *f)
{
	return settings_object(((const struct place *)f->object)->s);
}

static void
setting_get(const struct form_field *f, struct str *out)
{
	const struct place *p = f->object;
	field_show(p->field, &p->s->model, object_of(f), out);
}

static int
setting_set(const struct form_field *f, const char *text, struct err *err)
{
	const struct place *p = f->object;
	CLEAN_STR before = STR_INIT(SETTING_BYTES), after = STR_INIT(SETTING_BYTES);
	CLEAN_STR told = STR_INIT(SETTING_BYTES);
	setting_get(f, &before);
	int code = edit_set(&p->s->model, p->field, object_of(f), text, &told, err);
	if (code)
		return code;
	if (told.len)
		app_say(p->s->w->app, ROLE_OK, "%.*s", (int)strcspn(told.s, "\n"), told.s);
	setting_get(f, &after);
	p->s->edited |= strcmp(str_text(&before), str_text(&after)) != 0;
	return 0;
}

static bool
setting_when(const struct form_field *f)
{
	const struct place *p = f->object;
	const char *name = section_title(p->field->section, object_of(f));

	if (field_is_foreign(p->field, &p->s->model))
		return model_refused(&p->s->model, p->field->section, name, p->field->key);
	return !p->field->when || p->field->when(&p->s->model, object_of(f));
}

static const char *
setting_unused(const struct form_field *f)
{
	const struct place *p = f->object;
	return field_unused(p->field, &p->s->model, object_of(f));
}

static enum form_type
form_type_of(const struct field *f)
{
	static const enum form_type types[] = {
		[FIELD_U16] = FORM_NUMBER, [FIELD_U32] = FORM_NUMBER,
		[FIELD_BOOL] = FORM_BOOL, [FIELD_CHOICE] = FORM_CHOICE,
		[FIELD_ROLES] = FORM_SET, [FIELD_NICS] = FORM_LIST, [FIELD_ITEMS] = FORM_LIST,
	};
	/* those not named above are zero, which is a heading */
	bool named = f->type < sizeof types / sizeof *types && types[f->type];
	return named ? types[f->type] : FORM_TEXT;
}

/* Labels of a setting's choices, one table for each of these settings. */
static const char *const *
word_labels(const char *const *choices)
{
	static struct {
		const char *const *choices;
		const char *labels[WORDS_MAX];
	} tables[WORD_TABLES];
	size_t t = 0;
	if (!choices)
		return NULL;
	while (t < WORD_TABLES - 1 && tables[t].choices && tables[t].choices != choices)
		t++;
	tables[t].choices = choices;
	for (size_t i = 0; i < WORDS_MAX - 1 && choices[i]; i++)
		tables[t].labels[i] = word_label(choices[i]);
	return tables[t].labels;
}

static void
form_drop(struct settings *s)
{
	if (s->has_form)
		form_done(&s->form);
	vec_free(&s->fields);
	vec_free(&s->places);
	s->agent = agent_free(s->agent);
	s->has_form = false;
	s->shown = -1;
}

/* A setting that is missing has no line of its own. */
static const char *
missing_key(const struct part *part, const struct mistake *m)
{
	const struct field *f =
		m->err.flaw == FLAW_MISSING_KEY ? field_in(part->section, m->err.word) : NULL;

	return f ? f->key : NULL;
}

const char *
settings_mistake_key(const struct settings *s, const struct part *part, const struct mistake *m)
{
	const void *object = section_at(&s->model, part->section, part->index);
	const char *name = section_title(part->section, object);
	const struct mention *mention;
	vec_each(mention, &s->model.mentions)
		if (mention->line == m->line && *mention->key &&
		    mention->section == (int)part->section && !strcmp(mention->name, name))
			return mention->key;
	if (m->line == model_line(&s->model, part->section, name, ""))
		return missing_key(part, m);
	return NULL;
}

/* Each mistake of the file beside the setting it is about, the focus on the first. */
static void
form_mistakes(struct settings *s)
{
	for (size_t i = s->mistakes.n; i-- > 0;) {
		const struct mistake *m = &s->mistakes.at[i];
		const char *key = settings_mistake_key(s, settings_part(s), m);
		enum section section = s->parts.at[s->shown].section;
		const struct field *f = key && !s->agent ? field_in(section, key) : NULL;
		const char *id = f ? f->key : key;
		if (!id || !form_set_mistake(&s->form, id, m->err.what, m->err.hint))
			continue;
		form_focus_on(&s->form, id);
		if (f && f->prefix && str_starts(key, f->prefix))
			form_mistake_at(&s->form, id, key + strlen(f->prefix));
	}
}

static void
form_clicked(void *ctx)
{
	struct settings *s = ctx;

	s->in_form = true;
}

void
settings_form(struct settings *s, long row)
{
	form_drop(s);
	if (row < 0)
		return;
	enum section section = s->parts.at[row].section;
	s->shown = row;
	for (const struct field *f = fields; f < fields + nfields; f++)
		if (f->section == section)
			vec_push(&s->places, ((struct place){ s, f }));
	for (size_t i = 0; i < s->places.n; i++) {
		const struct field *f = s->places.at[i].field;
		if (settings_agent(s, &s->places.at[i]))
			continue;
		vec_push(&s->fields, ((struct form_field){
			.id = f->key, .label = _(f->label), .help = _(f->help),
			.type = form_type_of(f), .choices = f->choices,
			.choice_labels = word_labels(f->choices),
			.required = field_is_required(f, &s->model, NULL) && !f->unless_attached,
			.get = setting_get, .set = setting_set, .when = setting_when,
			.object = &s->places.at[i], .unused = setting_unused,
			.suffix = settings_has_list(s, f) && form_type_of(f) != FORM_CHOICE
				? _("^T list") : field_unit(f),
		}));
	}
	form_init(&s->form, s->fields.at, s->fields.n);
	form_propose(&s->form, 0);
	s->form.clicked = form_clicked;
	s->form.ctx = s;
	form_mistakes(s);
	s->has_form = true;
}

const struct field *
settings_focused(const struct settings *s)
{
	return ((const struct place *)s->fields.at[s->form.focus].object)->field;
}

void
settings_take(struct settings *s, const char *text)
{
	struct err err = { 0 };

	if (setting_set(&s->fields.at[s->form.focus], text, &err))
		wizard_error(s->w, &err);
	form_reload(&s->form);
	s->form.unsaved = true;
}

/* ---- the guide ---- */

static int
guide_rows(const struct form_field *f, int w)
{
	return f->help && (!f->when || f->when(f)) ? paint_wrap_rows(w, f->help) : 0;
}

void
settings_guide_paint(const struct settings *s, const struct area *a)
{
	struct area box = paint_box(a, ROLE_BORDER, _("What the settings mean"));
	struct area labels = area_cols(&box, 0, box.w / 4), texts = area_cols(&box, box.w / 4, -1);
	size_t first = s->in_form ? s->form.focus : 0;
	int y = 0;

	for (int rows = guide_rows(&s->fields.at[first], texts.w); first; first--)
		if ((rows += guide_rows(&s->fields.at[first - 1], texts.w)) > box.h)
			break;
	for (size_t i = first; i < s->fields.n; i++) {
		const struct form_field *f = &s->fields.at[i];
		int rows = guide_rows(f, texts.w);
		enum role role = s->in_form && i == s->form.focus ? ROLE_TEXT : ROLE_DIM;

		if (y + rows > box.h)
			return;
		if (!rows)
			continue;
		paint_clip(&labels, y, 0, labels.w - 1, role, f->label, CLIP_END);
		y += paint_wrap(&texts, y, role, f->help);
	}
}
