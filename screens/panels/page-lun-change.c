/* Panels 13 and 14: Add storage and Quorum move. */
#include "screens/panels/page.h"

#include <string.h>
#include "base/nls.h"
#include "engine/view/panel-facts.h"
#include "screens/cockpit/screen.h"
#include "wizard/change.h"
#include "wizard/lunguide.h"

struct extra {
	struct lun_guide guide;
	bool edited; /* the guide has the user's values */
	bool saved;  /* its change is in the cluster file */
	const char *offer_ids[LUN_GUIDE_OFFERS + 1], *offer_labels[LUN_GUIDE_OFFERS + 1];
};

extern const struct page_type page_add_storage, page_quorum;

static bool
is_quorum(const struct chapters *s)
{
	return page_type(s, s->page) == &page_quorum;
}

static struct extra *
extra_of(struct chapters *s)
{
	return page_state(s, page_type(s, s->page));
}

static struct lun_guide *
guide_of(const struct form_field *f)
{
	return &extra_of(f->object)->guide;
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
	extra_of(f->object)->edited = true;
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
	const struct lun_guide *g = &extra_of(s)->guide;

	for (size_t i = 0; i < LUN_GUIDE_FIELDS; i++) {
		const struct field *f = g->fields[i < g->nfields ? i : 0];

		s->fields[i + 1] = (struct form_field){
			.id = i < g->nfields ? f->key : NULL, .label = lun_guide_label(f),
			.help = _(f->help), .type = FORM_TEXT, .get = text_get, .set = text_set,
			.when = text_when, .object = s, .required = true,
			.max_bytes = word_in("number size letter", f->key) ? 12 : 0,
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
	extra_of(s)->edited = true;
	lun_guide_choose(g, i);
	texts_describe(s);
	form_reload(&s->form);
	form_propose(&s->form, 0);
	return 0;
}

static void
offers_describe(struct chapters *s)
{
	const struct lun_guide *g = &extra_of(s)->guide;

	for (size_t i = 0; i <= g->noffers; i++) {
		extra_of(s)->offer_ids[i] = i < g->noffers ? g->offers[i].id : NULL;
		extra_of(s)->offer_labels[i] = i < g->noffers ? g->offers[i].label : NULL;
	}
}

/* As in the tutorial, the simulated quorum moves to another NAS. */
static size_t
guide_add(struct chapters *s)
{
	struct extra *x = extra_of(s);
	bool quorum = is_quorum(s);

	if (!s->file_refusal.code)
		lun_guide_refusal(s->w, quorum ? LUN_QUORUM : LUN_VM, &s->file_refusal);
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
		.choices = extra_of(s)->offer_ids, .choice_labels = extra_of(s)->offer_labels,
		.get = offer_get, .set = offer_set, .object = s,
	};
	texts_describe(s);
	return LUN_GUIDE_FIELDS + 1;
}

static void
extra_say(struct page_lines *out, const struct lun_guide *g)
{
	const char *name = lun_guide_name(g);
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES);

	if (g->offers[g->chosen].share) {
		page_say(out, ROLE_TEXT, _("Apply makes the file share the witness."));
		return;
	}
	str_addf(&text, g->use == LUN_QUORUM
		 ? _("Apply moves the quorum to %s. The VMs keep running, and the old LUN keeps "
		     "its data.")
		 : _("Apply connects %s to every node, and adds it to the cluster."), name);
	if (lun_guide_is_manual(g) && g->w->ws.world != WORLD_SIMULATED)
		str_addf(&text, " %s", _("You create the LUN on the NAS."));
	page_say(out, ROLE_TEXT, str_text(&text));
	str_clear(&text);
	str_addf(&text, _("ERASES LUN %s; asks if it holds data."), name);
	page_say(out, ROLE_FAIL, str_text(&text));
}

static void
update(struct chapters *s, bool locked)
{
	for (size_t i = 0; i < s->form.nfields; i++)
		s->fields[i].read_only = locked || extra_of(s)->saved || !panel_has_cluster(s);
}

static bool
commit(struct chapters *s, bool whole)
{
	const struct lun_guide *g = &extra_of(s)->guide;
	size_t missing = lun_guide_missing(g);

	if (!whole || missing >= g->nfields)
		return true;
	form_set_mistake(&s->form, s->fields[missing + 1].id, _("a value is missing"), NULL);
	form_focus_on(&s->form, s->fields[missing + 1].id);
	return false;
}

static void
begin(struct chapters *s, enum press press)
{
	struct extra *x = extra_of(s);
	struct err err = { 0 };

	if (!panel_form_commit(s, true))
		return;
	if (wizard_checking(s->w)) {
		s->queued = press == PRESS_APPLY ? PRESS_OWN_RIGHT : PRESS_OWN_MIDDLE;
	} else if (change_prepare(s->w, &err) || lun_guide_try(&x->guide, &err)) {
		wizard_error(s->w, &err);
	} else {
		x->saved = x->edited = true;
		s->change = press;
		s->outcome.known = false;
		s->outcome.page = s->page;
	}
}

static void
apply_press(struct chapters *s)
{
	begin(s, PRESS_APPLY);
}

static void
preview_press(struct chapters *s)
{
	begin(s, PRESS_PREVIEW);
}

static void
again_press(struct chapters *s)
{
	*extra_of(s) = (struct extra){ 0 };
	s->outcome.known = false;
	s->focus = ON_NEXT;
	panel_form_make(s);
}

static bool
button(struct chapters *s, enum panel_focus which, struct page_button *ret)
{
	if (panel_is_busy(s) || !panel_has_cluster(s) || s->file_refusal.code)
		return false;
	if (extra_of(s)->saved && which == ON_MIDDLE)
		*ret = (struct page_button){ _("Again"), _("Enter proposes another LUN."),
					     again_press };
	else if (!extra_of(s)->saved)
		*ret = (struct page_button){
			which == ON_NEXT ? _("Apply") : _("Preview"),
			_("Enter lists the changes before any is made."),
			which == ON_NEXT ? apply_press : preview_press,
		};
	return ret->press;
}

static bool
key(struct chapters *s, const struct key *k)
{
	struct page_button own;

	if (k->action != ACTION_NEXT || !button(s, ON_NEXT, &own))
		return false;
	preview_press(s);
	return true;
}

static bool
say(struct chapters *s, struct page_lines *out)
{
	const struct extra *x = extra_of(s);
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES);

	if (!panel_has_cluster(s) ||
	    (s->outcome.known && s->outcome.page == s->page && s->outcome.text.len))
		return false;
	if (x->saved) {
		str_addf(&text, is_quorum(s) ? _("The quorum is now on %s.")
					     : _("Every node can now run VMs on %s."),
			 lun_guide_name(&x->guide));
		page_say(out, ROLE_OK, str_text(&text));
	} else if (s->file_refusal.code) {
		page_say(out, ROLE_WARN, s->file_refusal.what);
		page_say(out, ROLE_TEXT, s->file_refusal.hint);
	} else {
		extra_say(out, &x->guide);
	}
	return true;
}

static const char *
purpose(struct chapters *s)
{
	return is_quorum(s) ? _("Moves the quorum to another disk or another NAS.")
			    : _("Gives the running cluster another LUN for VMs.");
}

static void
facts_fill(struct chapters *s, struct facts *f)
{
	const struct lun_guide *g = &extra_of(s)->guide;

	facts_of_luns(f, s->w->view, g->use, g->offers[g->chosen].share ? NULL : lun_guide_name(g));
}

static int
table_rows(struct chapters *s, int w)
{
	struct facts f = { 0 };

	(void)w;
	facts_fill(s, &f);
	int rows = (int)f.rows.n + 1;

	facts_done(&f);
	return rows;
}

static void
table_paint(struct chapters *s, const struct area *a)
{
	struct facts f = { 0 };

	facts_fill(s, &f);
	page_facts_paint(s->w->view, &f, a);
	facts_done(&f);
}

static void
checked(struct chapters *s)
{
	if (!extra_of(s)->edited && s->focus != ON_FORM)
		panel_form_make(s);
}

static void
change_over(struct chapters *s)
{
	((struct extra *)page_state(s, page_type(s, s->outcome.page)))->saved = s->w->checked;
}

static enum view_word
word_of(struct chapters *s, const struct page_type *type)
{
	bool last = page_type(s, s->outcome.page) == type;

	if (!((struct extra *)page_state(s, type))->saved)
		return VIEW_NONE;
	if (s->change && last)
		return VIEW_RUNNING;
	if (!last || panel_has_cluster(s))
		return VIEW_OK;
	return s->outcome.code == EXIT_FAILED ? VIEW_FAILED : VIEW_TODO;
}

static enum view_word
storage_word(struct chapters *s)
{
	return word_of(s, &page_add_storage);
}

static enum view_word
quorum_word(struct chapters *s)
{
	return word_of(s, &page_quorum);
}

#define LUN_CHANGE_PAGE \
	.size = sizeof(struct extra), .open = guide_add, .update = update, .commit = commit, \
	.key = key, .purpose = purpose, .table_rows = table_rows, .table_paint = table_paint, \
	.say = say, .button = button, .checked = checked, .change_over = change_over

const struct page_type page_add_storage = { "add-storage", LUN_CHANGE_PAGE, .word = storage_word };
const struct page_type page_quorum = { "quorum", LUN_CHANGE_PAGE, .word = quorum_word };

/* The cockpit keeps its user, and has dialogs for these two. */
bool
chapters_show_extra(struct wizard *w, enum lun_use use)
{
	struct chapters *s = (struct chapters *)w->chapters;

	if (!s || !app_has(w->app, w->chapters) || screen_cockpit_is_open(w))
		return false;
	while (app_top(w->app) != &s->screen)
		app_pop(w->app);
	s->in_list = true;
	if (!panel_go(s, w->view->chapters.n + (use == LUN_QUORUM ? EXTRA_QUORUM : EXTRA_STORAGE)))
		return true;
	s->focus = ON_NEXT;
	if (extra_of(s)->saved && panel_has_cluster(s) && !panel_is_busy(s))
		again_press(s);
	return true;
}
