/* The fields of Add storage and Quorum move. Each has its own row, which only some choices show. */
#include "screens/panels/lun-change-form.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/model/target.h"
#include "engine/model/typed.h"
#include "wizard/lunlook.h"
#include "wizard/nas-luns.h"

enum { SHORT_COLUMNS = 13 };

static const char other_id[] = "other";

static void
look_drop(struct lun_page *p)
{
	p->look = nas_look_free(p->look);
	p->nfound = 0;
	p->named = NULL;
}

void
lun_form_forget(struct lun_page *p)
{
	look_drop(p);
	p->filled = p->edited = p->corrects = false;
}

static const char *
text_of(const struct lun_guide *g, const char *id)
{
	size_t i = lun_guide_index(g, id);

	return i < g->nfields ? g->texts[i] : "";
}

/* NULL for a new one. */
static const struct target *
target_in_file(const struct lun_guide *g)
{
	return model_target(&g->w->ws.model, text_of(g, "lun.target"));
}

bool
lun_form_can_discover(struct chapters *s)
{
	const struct lun_guide *g = &lun_page_of(s)->guide;
	const struct target *t = target_in_file(g);

	return !s->w->offline && (g->offers[g->chosen].new_target || (t && t->kind == TARGET_NAS));
}

const struct probe_lun *
lun_form_found(const struct lun_page *p)
{
	uint64_t size = 0;
	struct err ignored = { 0 };

	typed_size(text_of(&p->guide, "lun.size"), &size, &ignored);
	for (const struct found_choice *c = p->found; c < p->found + p->nfound; c++)
		if (!strcmp(c->id, text_of(&p->guide, "lun.number")) && c->lun->size_bytes == size)
			return c->lun;
	return NULL;
}

/* ---- the texts ---- */

static void
text_get(const struct form_field *f, struct str *out)
{
	str_add(out, text_of(&lun_page_of(f->object)->guide, f->data));
}

static int
value_set(struct lun_page *p, const char *id, const char *text, struct err *err)
{
	if (lun_guide_set(&p->guide, lun_guide_index(&p->guide, id), text, err))
		return E_INPUT;
	p->edited = true;
	return 0;
}

static int
text_set(const struct form_field *f, const char *text, struct err *err)
{
	struct lun_page *p = lun_page_of(f->object);
	bool differs = strcmp(text, text_of(&p->guide, f->data)) != 0;

	if (value_set(p, f->data, text, err))
		return E_INPUT;
	if (differs && (str_starts(f->data, "target.") || !strcmp(f->data, "lun.target")))
		look_drop(p);
	return 0;
}

/* With a new target, the LUN keeps its proposed name, and so leaves its row to the target. */
static bool
text_when(const struct form_field *f)
{
	const struct lun_page *p = lun_page_of(f->object);
	const struct lun_guide *g = &p->guide;

	if (p->brief && !*text_of(g, f->data))
		return false;
	if (word_in("lun.number lun.size", f->data) && !p->other_number && lun_form_found(p))
		return false;
	return lun_guide_index(g, f->data) < g->nfields &&
	       (strcmp(f->data, "lun.name") != 0 || !g->offers[g->chosen].new_target);
}

static struct form_field
text_field(struct chapters *s, const char *id)
{
	const struct field *f = field_find(id);

	return (struct form_field){
		.id = f->key, .label = lun_guide_label(f), .help = _(f->help), .type = FORM_TEXT,
		.get = text_get, .set = text_set, .when = text_when, .object = s, .data = id,
		.required = strcmp(id, "target.chap_user") != 0, .empty = _("none"),
		.columns = word_in("lun.number lun.size lun.letter", id) ? SHORT_COLUMNS : 0,
	};
}

static void
secret_get(const struct form_field *f, struct str *out)
{
	char target[NAME_SIZE];

	lun_guide_target(&lun_page_of(f->object)->guide, target);
	str_add(out, chap_secret(f->object, target) ? "*" : "");
}

static int
secret_set(const struct form_field *f, const char *text, struct err *err)
{
	char target[NAME_SIZE];

	(void)err;
	lun_guide_target(&lun_page_of(f->object)->guide, target);
	chap_secret_put(f->object, target, text);
	look_drop(lun_page_of(f->object));
	return 0;
}

static bool
secret_when(const struct form_field *f)
{
	const struct lun_guide *g = &lun_page_of(f->object)->guide;

	return lun_form_can_discover(f->object) && lun_page_of(f->object)->ended != ENDED_DONE &&
	       !((struct chapters *)f->object)->change &&
	       (target_in_file(g)
			? *target_in_file(g)->chap_user : *text_of(g, "target.chap_user"));
}

/* ---- the choice of the LUN ---- */

static void
offer_get(const struct form_field *f, struct str *out)
{
	const struct lun_guide *g = &lun_page_of(f->object)->guide;

	str_add(out, g->offers[g->chosen].id);
}

static int
offer_set(const struct form_field *f, const char *id, struct err *err)
{
	struct chapters *s = f->object;
	struct lun_page *p = lun_page_of(s);
	struct lun_guide *g = &p->guide;
	size_t i = 0;

	while (i < g->noffers && strcmp(g->offers[i].id, id) != 0)
		i++;
	if (i == g->noffers)
		return err_set(err, E_INPUT, _("cannot select '%s' on this screen"), id);
	if (i == g->chosen)
		return 0;
	p->edited = true;
	look_drop(p);
	lun_guide_choose(g, i);
	form_reload(&s->form);
	form_propose(&s->form, 0);
	return 0;
}

static bool
offer_when(const struct form_field *f)
{
	const struct lun_page *p = lun_page_of(f->object);

	return !p->brief || !lun_guide_adds(&p->guide);
}

static void
offers_describe(struct lun_page *p)
{
	const struct lun_guide *g = &p->guide;

	for (size_t i = 0; i <= g->noffers; i++) {
		p->offer_ids[i] = i < g->noffers ? g->offers[i].id : NULL;
		p->offer_labels[i] = i < g->noffers ? g->offers[i].label : NULL;
	}
}

static void
disks_looked(void *chapters)
{
	struct chapters *s = chapters;
	struct lun_page *p = lun_page_of(s);

	if (!p->disks || lunlook_runs(p->disks))
		return;
	lun_guide_found(&p->guide, lunlook_rows(p->disks));
	offers_describe(p);
	app_refresh(s->w->app);
}

/* ---- the LUNs that Discover has found ---- */

/* The size goes first: a refused one must not stand beside another LUN's number. */
static int
found_take(struct chapters *s, const struct probe_lun *l, struct err *err)
{
	struct lun_page *p = lun_page_of(s);
	CLEANUP(freep) char *number = xasprintf("%u", l->number);
	CLEAN_STR size = STR_INIT(64);

	typed_size_add(&size, l->size_bytes);
	if (value_set(p, "lun.size", str_text(&size), err) ||
	    value_set(p, "lun.number", number, err))
		return E_INPUT;
	p->other_number = false;
	return 0;
}

static void
name_answered(void *chapters, const struct dialog_answer *answer)
{
	struct chapters *s = chapters;
	struct err err = { 0 };

	if (!answer->yes)
		lun_page_of(s)->named = NULL;
	else if (found_take(s, lun_page_of(s)->named, &err))
		wizard_error(s->w, &err);
}

static void
found_get(const struct form_field *f, struct str *out)
{
	const struct lun_page *p = lun_page_of(f->object);

	str_add(out, !p->other_number && lun_form_found(p) ? text_of(&p->guide, "lun.number")
							   : other_id);
}

static int
found_set(const struct form_field *f, const char *id, struct err *err)
{
	struct lun_page *p = lun_page_of(f->object);

	for (const struct found_choice *c = p->found; c < p->found + p->nfound; c++) {
		if (strcmp(c->id, id) != 0)
			continue;
		if (c->lun->verdict == LUN_EMPTY || c->lun == p->named)
			return found_take(f->object, c->lun, err);
		p->named = c->lun;
		discover_data_ask(f->object, c->lun, lun_guide_name(&p->guide), name_answered);
		return 0;
	}
	p->other_number = true;
	return 0;
}

static bool
found_when(const struct form_field *f)
{
	return lun_page_of(f->object)->nfound;
}

static bool
number_is_taken(const struct lun_page *p, unsigned number)
{
	const struct lun *l;

	vec_each(l, &p->look->model.luns)
		if (l->number == number && !strcmp(l->target, p->look->target->name) &&
		    strcmp(l->name, lun_guide_name(&p->guide)) != 0)
			return true;
	return false;
}

static void
found_list(struct lun_page *p)
{
	const struct probe_target *t = nas_look_luns(p->look);
	const struct probe_lun *l;

	if (t)
		vec_each(l, &t->luns) {
			struct found_choice *c = &p->found[p->nfound];
			CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES);

			if (p->nfound == FOUND_LISTED || number_is_taken(p, l->number))
				continue;
			nas_lun_describe(l, &text);
			c->lun = l;
			snprintf(c->id, sizeof c->id, "%u", l->number);
			snprintf(c->label, sizeof c->label, "%u%s%s", l->number, _(": "), text.s);
			p->found_ids[p->nfound] = c->id;
			p->found_labels[p->nfound++] = c->label;
		}
	p->found_ids[p->nfound] = other_id;
	p->found_labels[p->nfound] = _("one that I will create");
	p->found_ids[p->nfound + 1] = p->found_labels[p->nfound + 1] = NULL;
}

/* The smallest empty LUN for the quorum, and the largest for VMs. What was typed stays. */
static void
found_propose(struct chapters *s)
{
	struct lun_page *p = lun_page_of(s);
	const struct lun_guide *g = &p->guide;
	const struct probe_lun *best = NULL;

	p->other_number = false;
	if (lun_guide_is_typed(g, "lun.size"))
		return;
	for (const struct found_choice *c = p->found; c < p->found + p->nfound; c++)
		if (c->lun->verdict == LUN_EMPTY &&
		    (!lun_guide_is_typed(g, "lun.number") ||
		     !strcmp(c->id, text_of(g, "lun.number"))) &&
		    (!best || (g->use == LUN_QUORUM ? c->lun->size_bytes < best->size_bytes
						    : c->lun->size_bytes > best->size_bytes)))
			best = c->lun;
	if (best)
		found_take(s, best, &(struct err){ 0 });
}

static void
target_chosen(struct chapters *s, const char *iqn)
{
	struct err err = { 0 };

	if (value_set(lun_page_of(s), "target.iqn", iqn, &err)) {
		wizard_error(s->w, &err);
		return;
	}
	look_drop(lun_page_of(s));
	form_reload(&s->form);
	lun_form_discover(s);
}

static void
discovered(struct chapters *s, struct nas_look *take_look)
{
	struct lun_page *p = lun_page_of(s);
	struct lun_guide *g = &p->guide;
	struct err err = { 0 };

	look_drop(p);
	p->look = take_look;
	p->edited = true;
	s->focus = ON_NEXT;
	s->outcome.known = false;
	if (!target_in_file(g))
		str_put(g->probe_via, sizeof g->probe_via, take_look->target->probe_via);
	if (!target_in_file(g) && !*text_of(g, "target.iqn") && *take_look->target->iqn &&
	    value_set(p, "target.iqn", take_look->target->iqn, &err)) {
		wizard_error(s->w, &err);
		look_drop(p);
		return;
	}
	found_list(p);
	found_propose(s);
	form_reload(&s->form);
	if (!target_in_file(g))
		discover_target_ask(s, take_look, target_chosen);
}

static bool
value_require(struct chapters *s, const char *key)
{
	form_set_mistake(&s->form, key, _("a value is missing"), NULL);
	form_focus_on(&s->form, key);
	s->focus = ON_FORM;
	return false;
}

void
lun_form_discover(struct chapters *s)
{
	const struct lun_guide *g = &lun_page_of(s)->guide;
	CLEANUP(model_done) struct model m = { 0 };
	char target[NAME_SIZE];
	struct err err = { 0 };

	if (!panel_form_commit(s, false))
		return;
	model_init(&m);
	lun_guide_target(g, target);
	if (!target_in_file(g) && !*text_of(g, "target.portal"))
		value_require(s, "portal");
	else if (lun_guide_model(g, &m, &err))
		wizard_error(s->w, &err);
	else
		discover_open(s, &m, target, discovered);
}

/* ---- the form ---- */

size_t
lun_form_open(struct chapters *s)
{
	struct lun_page *p = lun_page_of(s);
	const char *choosing = _("Enter lists the choices; Left and Right step through them.");
	size_t n = 0;

	offers_describe(p);
	s->fields[n++] = (struct form_field){
		.id = "lun", .label = p->guide.use == LUN_QUORUM ? _("Move to") : _("Add"),
		.type = FORM_CHOICE, .help = choosing, .get = offer_get, .set = offer_set,
		.choices = p->offer_ids, .choice_labels = p->offer_labels, .object = s,
		.when = offer_when,
	};
	s->fields[n++] = text_field(s, "quorum.share");
	s->fields[n++] = text_field(s, "lun.name");
	s->fields[n++] = text_field(s, "lun.target");
	s->fields[n++] = text_field(s, "target.portal");
	s->fields[n++] = text_field(s, "target.iqn");
	s->fields[n++] = text_field(s, "target.chap_user");
	s->fields[n] = chap_secret_field(s, "secret", secret_get, secret_set);
	s->fields[n++].when = secret_when;
	s->fields[n++] = (struct form_field){
		.id = "found", .label = "LUN", .type = FORM_CHOICE, .help = choosing,
		.get = found_get, .set = found_set, .when = found_when, .object = s,
		.choices = p->found_ids, .choice_labels = p->found_labels,
	};
	s->fields[n++] = text_field(s, "lun.number");
	s->fields[n++] = text_field(s, "lun.wwid");
	s->fields[n++] = text_field(s, "lun.size");
	s->fields[n++] = text_field(s, "lun.letter");
	if (targets_first_attached(&s->w->ws.model) && !s->w->offline && !s->w->change &&
	    !p->guide.pending.state && p->ended != ENDED_DONE) {
		p->disks = lunlook_new(s->w, disks_looked, s);
		disks_looked(s);
	}
	return n;
}

void
lun_form_close(struct chapters *s)
{
	struct lun_page *p = page_state(s, s->opened);

	if (p->disks)
		p->disks = lunlook_free(p->disks);
}

bool
lun_form_commit(struct chapters *s, bool whole)
{
	const struct lun_guide *g = &lun_page_of(s)->guide;
	size_t missing = lun_guide_missing(g);

	return !whole || missing >= g->nfields || value_require(s, g->fields[missing]->key);
}
