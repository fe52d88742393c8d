/* The form of a panel: a chapter's settings, or the LUN of "Add storage" and "Quorum move". */
#include "screens/panels/page.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/fieldguide.h"
#include "wizard/lunlook.h"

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

/* ---- the LUN of an extra ---- */

static struct lun_guide *
guide_of(const struct form_field *f)
{
	return &panel_extra(f->object)->guide;
}

/* The first row of the form is the choice of the LUN. */
static size_t
guide_index(const struct form_field *f)
{
	return (size_t)(f - ((struct chapters *)f->object)->fields) - 1;
}

static void
text_get(const struct form_field *f, struct str *out)
{
	str_add(out, guide_of(f)->texts[guide_index(f)]);
}

static int
text_set(const struct form_field *f, const char *text, struct err *err)
{
	panel_extra(f->object)->edited = true;
	return lun_guide_set(guide_of(f), guide_index(f), text, err);
}

/* With a new target, the LUN keeps its proposed name, and so leaves its row to the target. */
static bool
text_when(const struct form_field *f)
{
	const struct lun_guide *g = guide_of(f);

	return lun_guide_adds(g) && guide_index(f) < g->nfields &&
	       (guide_index(f) || !g->offers[g->chosen].new_target);
}

static void
texts_describe(struct chapters *s)
{
	const struct lun_guide *g = &panel_extra(s)->guide;

	for (size_t i = 0; i < LUN_GUIDE_FIELDS; i++) {
		const struct field *f = g->fields[i < g->nfields ? i : 0];

		s->fields[i + 1] = (struct form_field){
			.id = i < g->nfields ? f->key : NULL, .label = lun_guide_label(f),
			.help = _(f->help), .type = FORM_TEXT, .get = text_get, .set = text_set,
			.when = text_when, .object = s, .required = true,
			.max_bytes = field_among(f, "lun.number lun.size lun.letter") ? 12 : 0,
		};
	}
}

static void
offer_get(const struct form_field *f, struct str *out)
{
	str_add(out, guide_of(f)->offers[guide_of(f)->chosen].id);
}

static int
offer_set(const struct form_field *f, const char *id, struct err *err)
{
	struct chapters *s = f->object;
	struct lun_guide *g = guide_of(f);
	size_t i = 0;

	while (i < g->noffers && strcmp(g->offers[i].id, id) != 0)
		i++;
	if (i == g->noffers)
		return err_set(err, E_INPUT, _("cannot select '%s' on this screen"), id);
	if (i == g->chosen)
		return 0;
	panel_extra(s)->edited = true;
	lun_guide_choose(g, i);
	texts_describe(s);
	form_reload(&s->form);
	form_propose(&s->form, 0);
	return 0;
}

static void
offers_describe(struct chapters *s)
{
	const struct lun_guide *g = &panel_extra(s)->guide;

	for (size_t i = 0; i <= g->noffers; i++) {
		s->offer_ids[i] = i < g->noffers ? g->offers[i].id : NULL;
		s->offer_labels[i] = i < g->noffers ? g->offers[i].label : NULL;
	}
}

/* As in the tutorial, the simulated quorum moves to another NAS. */
static size_t
guide_add(struct chapters *s, struct extra *x)
{
	bool quorum = x == &s->extras[EXTRA_QUORUM];

	if (!x->edited && !x->saved) {
		lun_guide_fill(&x->guide, s->w, quorum ? LUN_QUORUM : LUN_VM);
		lun_guide_found(&x->guide, &(struct lun_rows){ 0 });
		if (quorum && s->w->ws.world == WORLD_SIMULATED &&
		    x->guide.offers[x->guide.noffers - 1].new_target)
			lun_guide_choose(&x->guide, x->guide.noffers - 1);
	}
	offers_describe(s);
	s->fields[0] = (struct form_field){
		.id = "lun", .label = quorum ? _("Move to") : _("Add"), .type = FORM_CHOICE,
		.help = _("Enter lists the choices; Left and Right step through them."),
		.choices = s->offer_ids, .choice_labels = s->offer_labels,
		.get = offer_get, .set = offer_set, .object = s,
	};
	texts_describe(s);
	return LUN_GUIDE_FIELDS + 1;
}

static void
looked(void *ctx)
{
	struct chapters *s = ctx;

	if (!s->look || lunlook_runs(s->look))
		return;
	lun_guide_found(&panel_extra(s)->guide, lunlook_rows(s->look));
	offers_describe(s);
	app_refresh(s->w->app);
}

void
panel_form_look(struct chapters *s, bool wanted)
{
	wanted = wanted && panel_extra(s) && !s->w->running;
	if (s->look && !wanted)
		s->look = lunlook_free(s->look);
	if (s->look || !wanted)
		return;
	s->look = lunlook_new(s->w, looked, s);
	looked(s);
}

/* ---- both ---- */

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
	if (s->look)
		s->look = lunlook_free(s->look);
	form_done(&s->form);
	if (s->opened && s->opened->close)
		s->opened->close(s);
	s->opened = NULL;
	chapter_settings_done(&s->settings);
}

void
panel_form_make(struct chapters *s)
{
	struct extra *x = panel_extra(s);

	panel_form_drop(s);
	s->opened = page_type(s, s->page);
	form_init(&s->form, s->fields,
		  s->opened->open ? s->opened->open(s)
		  : x             ? guide_add(s, x)
				  : page_settings_add(s, 0));
	form_propose(&s->form, 0);
	s->form.compact = true;
	s->form.clicked = form_clicked;
	s->form.ctx = s;
}

bool
panel_form_update(struct chapters *s)
{
	const struct extra *x = panel_extra(s);
	bool held = s->file_refusal.code || panel_is_busy(s), locked = held, any = false;

	if (x)
		locked |= x->saved || !panel_has_cluster(s);
	else
		locked |= panel_word(s, s->page) <= VIEW_OK && !s->settings.draft;
	for (size_t i = 0; i < s->form.nfields; i++) {
		struct form_field *f = &s->fields[i];

		if (f->get == setting_get)
			f->read_only = locked || !chapter_setting_is_open(&s->settings, f->data);
		else
			f->read_only = x ? locked : held;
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
	const struct extra *x = panel_extra(s);
	bool good = form_commit_all(&s->form);
	size_t missing = x ? lun_guide_missing(&x->guide) : 0;

	if (good && whole && x && missing < x->guide.nfields) {
		form_set_mistake(&s->form, s->fields[missing + 1].id, _("a value is missing"),
				 NULL);
		form_focus_on(&s->form, s->fields[missing + 1].id);
		good = false;
	}
	if (good && s->opened && s->opened->commit)
		good = s->opened->commit(s, whole);
	if (!good)
		s->focus = ON_FORM;
	return good;
}
