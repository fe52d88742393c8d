/* The rows of panel 4 that give each LUN its use on a NAS, or its size on a storage server. */
#include "screens/panels/page-target.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/model/typed.h"
#include "wizard/nas-luns.h"

enum { SIZE_COLUMNS = 13 };

static const char *const uses[] = { "unused", "vm", "quorum", NULL };

static void
line_add(struct chapters *s, const struct probe_lun *found, const struct lun *section)
{
	struct target_page *p = page_of(s);
	CLEAN_STR state = STR_INIT(PANEL_TEXT_BYTES);

	if (p->nlines == ROWS_MAX)
		return;
	struct lun_line *line = &p->lines[p->nlines++];

	*line = (struct lun_line){ .found = found };
	str_put(line->section, sizeof line->section, section ? section->name : "");
	if (found)
		snprintf(line->id, sizeof line->id, "lun %u", found->number);
	else
		snprintf(line->id, sizeof line->id, "%s %s", is_nas(s) ? "use" : "size",
			 section->name);
	if (is_nas(s))
		snprintf(line->label, sizeof line->label, "LUN %u",
			 found ? found->number : section->number);
	else
		snprintf(line->label, sizeof line->label, "%s (%s)", _("Size"), section->name);
	if (found) {
		nas_lun_describe(found, &state);
	} else if (is_nas(s)) {
		str_addc(&state, '(');
		typed_size_add(&state, section->size);
		if (found_of(s))
			str_addf(&state, ", %s", _("NOT FOUND"));
		str_addc(&state, ')');
	}
	str_put(line->state, sizeof line->state, str_text(&state));
}

/* The file's LUNs come first, so that a large NAS hides none of them. */
void
target_lines_fill(struct chapters *s)
{
	struct target_page *p = page_of(s);
	const struct probe_target *found = found_of(s);
	const struct model *m = draft_shown(s);
	const struct probe_lun *one;
	const struct lun *l;
	size_t spare = m->luns.n < ROWS_MAX ? ROWS_MAX - m->luns.n : 0;

	p->nlines = 0;
	if (found)
		vec_each(one, &found->luns) {
			l = nas_lun_section(m, p->target, one);
			if (l || spare)
				line_add(s, one, l);
			spare -= !l && spare;
		}
	vec_each(l, &m->luns)
		if (!strcmp(l->target, p->target) && !nas_lun_found(found, l))
			line_add(s, NULL, l);
}

static const struct lun *
section_of(const struct form_field *f)
{
	return model_lun(draft_shown(f->object), ((const struct lun_line *)f->data)->section);
}

static bool
line_when(const struct form_field *f)
{
	struct target_page *p = page_of(f->object);

	return (size_t)((const struct lun_line *)f->data - p->lines) < p->nlines;
}

static void
size_get(const struct form_field *f, struct str *out)
{
	if (line_when(f) && section_of(f))
		typed_size_add(out, section_of(f)->size);
}

static int
size_set(const struct form_field *f, const char *text, struct err *err)
{
	return draft_set(f->object, "lun.size", ((const struct lun_line *)f->data)->section, text,
			 err);
}

static void
use_get(const struct form_field *f, struct str *out)
{
	if (section_of(f))
		field_get(field_find("lun.use"), section_of(f), out);
	else
		str_add(out, uses[0]);
}

/* ret_name: the section that it gets. With that, nothing is changed. */
static int
lun_take(struct chapters *s, const struct probe_lun *l, enum lun_use use, char *ret_name,
	 struct err *err)
{
	struct model *m = chapter_settings_copy(&s->settings, err);
	const struct lun *section =
		m ? nas_lun_take(m, page_of(s)->target, found_of(s), l, use, err) : NULL;

	if (section && !ret_name)
		return chapter_settings_offer(&s->settings, m, err);
	if (section)
		str_put(ret_name, NAME_SIZE, section->name);
	if (m)
		chapter_settings_discard(m);
	return section ? 0 : E_INPUT;
}

static void
name_answered(void *chapters, const struct dialog_answer *answer)
{
	struct target_page *p = page_of(chapters);
	struct err err = { 0 };

	if (!answer->yes)
		p->named = NULL;
	else if (lun_take(chapters, p->named, p->named_use, NULL, &err))
		wizard_error(((struct chapters *)chapters)->w, &err);
	target_lines_fill(chapters);
}

static int
use_set(const struct form_field *f, const char *text, struct err *err)
{
	const struct probe_lun *l = ((const struct lun_line *)f->data)->found;
	enum lun_use use = strcmp(text, "vm") ? LUN_QUORUM : LUN_VM;
	struct chapters *s = f->object;
	struct target_page *p = page_of(s);
	char name[NAME_SIZE];
	int code;

	if (!strcmp(text, uses[0])) {
		struct model *m = chapter_settings_copy(&s->settings, err);

		if (!m)
			return E_INPUT;
		nas_lun_release(m, p->target, found_of(s), l);
		code = chapter_settings_offer(&s->settings, m, err);
	} else if (section_of(f) && section_of(f)->use == use) {
		code = 0;
	} else if (l->verdict == LUN_EMPTY || l == p->named) {
		code = lun_take(s, l, use, NULL, err);
	} else if (!(code = lun_take(s, l, use, name, err))) {
		p->named = l;
		p->named_use = use;
		discover_data_ask(s, l, name, name_answered);
	}
	target_lines_fill(s);
	return code;
}

void
target_lines_describe(struct chapters *s)
{
	struct target_page *p = page_of(s);
	bool nas = is_nas(s);

	p->use_labels[0] = _("unused");
	p->use_labels[1] = _("VMs");
	p->use_labels[2] = _("quorum");
	target_lines_fill(s);
	for (size_t i = 0; i < ROWS_MAX; i++)
		s->fields[F_LUNS + i] = (struct form_field){
			.id = p->lines[i].id, .label = p->lines[i].label, .when = line_when,
			.help = nas ? _("Left and Right choose what the cluster keeps on this LUN.")
				    : _(field_find("lun.size")->help),
			.type = nas ? FORM_CHOICE : FORM_TEXT, .columns = SIZE_COLUMNS,
			.choices = uses, .choice_labels = p->use_labels,
			.get = nas ? use_get : size_get, .set = nas ? use_set : size_set,
			.suffix = nas ? p->lines[i].state : NULL, .object = s, .data = &p->lines[i],
		};
}
