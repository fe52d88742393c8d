/* Panels 13 and 14: Add storage and Quorum move. A change that is pending shows its own values,
 * and can be resumed, corrected or cancelled. A correction cancels it, and begins anew. */
#include "screens/panels/lun-change-form.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/view/panel-facts.h"
#include "screens/cockpit/screen.h"
#include "wizard/change.h"

extern const struct page_type page_add_storage, page_quorum;

struct lun_page *
lun_page_of(struct chapters *s)
{
	return page_state(s, page_type(s, s->page));
}

static enum lun_use
use_of(const struct page_type *type)
{
	return type == &page_quorum ? LUN_QUORUM : LUN_VM;
}

static size_t
page_for(const struct chapters *s, enum lun_use use)
{
	return s->w->view->chapters.n + (use == LUN_QUORUM ? EXTRA_QUORUM : EXTRA_STORAGE);
}

/* ---- the state ---- */

/* The change of either panel, or NULL. The rail asks at each paint, so the files are read once. */
static const struct lun_change *
pending_any(struct chapters *s, struct lun_page *p)
{
	const struct model *m = &s->w->ws.model;
	uint64_t text = hash64(m->source, m->source_len);

	if (p->change_of != text)
		lun_change_find(s->w, &p->change);
	p->change_of = text;
	return lun_change_is_pending(s->w, &p->change) ? &p->change : NULL;
}

static const struct lun_change *
pending(struct chapters *s)
{
	const struct lun_change *c = pending_any(s, lun_page_of(s));

	return c && c->use == use_of(page_type(s, s->page)) ? c : NULL;
}

/* Until a check has shown otherwise, the fields can be filled in. */
static bool
is_built(const struct chapters *s)
{
	const struct wizard *w = s->w;
	struct task *const *t;

	if (w->offline || !w->checked || wizard_checking(w))
		return true;
	vec_each(t, &w->ws.plan->tasks) {
		enum task_state state = w->known.at[(*t)->index];

		if (task_gives(*t, "quorum.ready") &&
		    (state == TASK_OK || state == TASK_PENDING || state == TASK_STOPPED))
			return true;
	}
	return panel_has_cluster(s);
}

static bool
can_begin(struct chapters *s)
{
	struct lun_page *p = lun_page_of(s);

	return !pending_any(s, p) && p->ended != ENDED_DONE && is_built(s) && !s->file_refusal.code;
}

static void
guide_fill(struct chapters *s)
{
	struct lun_page *p = lun_page_of(s);
	struct lun_guide *g = &p->guide;
	enum lun_use use = use_of(page_type(s, s->page));

	lun_form_forget(p);
	p->filled = true;
	if (pending(s)) {
		lun_guide_load(g, s->w, pending(s));
		return;
	}
	lun_guide_fill(g, s->w, use);
	lun_guide_found(g, &(struct lun_rows){ 0 });
	/* As in the tutorial, the simulated quorum moves to another NAS. */
	if (use == LUN_QUORUM && s->w->ws.world == WORLD_SIMULATED && !s->w->offline)
		lun_guide_choose(g, g->noffers - 1);
}

static size_t
change_open(struct chapters *s)
{
	struct lun_page *p = lun_page_of(s);

	p->change_of = 0;
	if (!s->file_refusal.code && !pending(s))
		lun_guide_refusal(s->w, use_of(page_type(s, s->page)), &s->file_refusal);
	if (!s->change && pending(s))
		p->ended = ENDED_NOT;
	if (!s->change && p->ended != ENDED_DONE && !p->corrects &&
	    !pending(s) != !p->guide.pending.state)
		p->filled = false;
	if (!p->filled || (!s->change && !p->edited && p->ended != ENDED_DONE))
		guide_fill(s);
	return lun_form_open(s);
}

static void
change_update(struct chapters *s, bool locked)
{
	const struct lun_change *c = pending(s);
	const char *why = NULL;

	if (c && c->state == LUN_CHANGE_BEGUN &&
	    (lun_change_has_formatted(s->w, c) || lun_change_has_released(s->w, c)))
		why = _("Locked: the LUN is formatted already.");
	lun_page_of(s)->brief = why || (c && c->state == LUN_CHANGE_CANCELLING);
	locked |= c ? lun_page_of(s)->brief : !can_begin(s);
	for (struct form_field *f = s->fields; f < s->fields + s->form.nfields; f++) {
		f->read_only = c && f->type == FORM_SECRET ? panel_is_busy(s) : locked;
		f->locked = s->w->running || !f->read_only ? NULL : why;
	}
}

/* The offers follow from the check. It may also find that a correction has come too late. */
static void
change_checked(struct chapters *s)
{
	struct lun_page *p = lun_page_of(s);
	bool late = !s->change && pending(s) && lun_change_has_released(s->w, pending(s));

	if (late)
		lun_form_forget(p);
	if (late || (!p->edited && s->focus != ON_FORM))
		panel_form_make(s);
}

static enum view_word
word_of(struct chapters *s, const struct page_type *type)
{
	struct lun_page *p = page_state(s, type);
	const struct lun_change *c = pending_any(s, p);
	bool last = page_type(s, s->outcome.page) == type;

	if (s->change && last)
		return VIEW_RUNNING;
	if (!c || c->use != use_of(type))
		return p->ended == ENDED_DONE ? VIEW_OK : VIEW_NONE;
	return last && s->outcome.known && s->outcome.code == EXIT_FAILED ? VIEW_FAILED : VIEW_TODO;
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

/* ---- beginning and ending ---- */

/* A press waits for the check. */
static bool
must_wait(struct chapters *s, enum panel_focus button)
{
	if (wizard_checking(s->w))
		s->queued = button == ON_NEXT ? PRESS_OWN_RIGHT : PRESS_OWN_MIDDLE;
	return wizard_checking(s->w);
}

static void
began(struct chapters *s, enum press press, int code, struct err *err)
{
	struct lun_page *p = lun_page_of(s);

	if (code) {
		wizard_error(s->w, err);
		return;
	}
	p->edited = true;
	p->ended = ENDED_NOT;
	p->cancels = s->w->change->way_back;
	s->change = p->press = press;
	s->outcome.known = false;
	s->outcome.page = s->page;
}

static void
go(struct chapters *s, enum press press)
{
	struct lun_page *p = lun_page_of(s);
	const struct lun_change *c = pending(s);
	struct err err = { 0 };
	int code;

	if (!panel_form_commit(s, true) ||
	    must_wait(s, press == PRESS_APPLY || c ? ON_NEXT : ON_MIDDLE))
		return;
	p->corrects |= c && lun_guide_corrects(&p->guide);
	if (c && p->corrects)
		code = lun_change_cancel(s->w, c, &err);
	else if (c)
		code = lun_change_resume(s->w, c, &err);
	else
		code = change_prepare(s->w, &err) || lun_guide_try(&p->guide, &err);
	began(s, press, code, &err);
}

static void
apply_press(struct chapters *s)
{
	go(s, PRESS_APPLY);
}

static void
preview_press(struct chapters *s)
{
	go(s, PRESS_PREVIEW);
}

static void
cancel_press(struct chapters *s)
{
	struct err err = { 0 };

	if (must_wait(s, ON_MIDDLE))
		return;
	lun_page_of(s)->corrects = false;
	began(s, PRESS_PREVIEW, lun_change_cancel(s->w, pending(s), &err), &err);
}

static void
again_press(struct chapters *s)
{
	lun_form_forget(lun_page_of(s));
	lun_page_of(s)->ended = ENDED_NOT;
	s->outcome.known = false;
	s->focus = ON_NEXT;
	panel_form_make(s);
}

static void
cockpit_press(struct chapters *s)
{
	screen_cockpit(s->w);
}

static void
other_press(struct chapters *s)
{
	panel_go(s, page_for(s, lun_page_of(s)->change.use));
}

/* The user may have gone to another panel meanwhile. */
static void
change_over(struct chapters *s)
{
	struct lun_page *p = page_state(s, page_type(s, s->outcome.page));
	bool succeeded = !s->outcome.code, goes_on = succeeded && p->corrects;
	struct err err = { 0 };

	p->change_of = 0;
	if (succeeded) {
		p->ended = p->cancels ? ENDED_CANCELLED : ENDED_DONE;
		p->guide.pending = (struct lun_change){ 0 };
		p->corrects = false;
		str_clear(&s->outcome.text);
	}
	if (s->page != s->outcome.page)
		return;
	s->focus = ON_NEXT;
	if (goes_on)
		began(s, p->press, change_prepare(s->w, &err) || lun_guide_try(&p->guide, &err),
		      &err);
	else if (!succeeded && p->guide.pending.state && !lun_guide_corrects(&p->guide))
		p->corrects = false;
	if (!goes_on)
		panel_form_make(s);
}

/* ---- the buttons ---- */

/* Its proposal is right for the simulated NAS. */
static bool
wants_discover(struct chapters *s)
{
	const struct lun_page *p = lun_page_of(s);

	if (s->w->setup.host) /* its simulated NAS shows what it holds only to a run */
		return false;
	if (!lun_form_can_discover(s) || (pending(s) && !lun_guide_corrects(&p->guide)))
		return false;
	if (p->look)
		return nas_look_obstacle(p->look) || !lun_form_found(p);
	return s->w->ws.world != WORLD_SIMULATED || p->edited;
}

static struct page_button
right_button(struct chapters *s)
{
	const struct lun_page *p = lun_page_of(s);
	const struct lun_change *c = pending(s);
	const char *lists = _("Enter lists the changes before any is made.");
	bool direct = s->w->ws.world == WORLD_SIMULATED || s->w->setup.host;

	if (!c && pending_any(s, lun_page_of(s)))
		return (struct page_button){ _("Go there"), _("Enter shows the unfinished change."),
					     other_press };
	if (!c && p->to_cockpit && p->ended == ENDED_DONE)
		return (struct page_button){
			_("Cockpit"), _("Enter opens the cockpit, where you run the cluster."),
			cockpit_press };
	if (!c && !can_begin(s))
		return (struct page_button){ 0 };
	if (wants_discover(s) && (!c || c->state == LUN_CHANGE_BEGUN))
		return (struct page_button){
			_("Discover"),
			_("Enter asks the NAS for its targets and LUNs. It only reads."),
			lun_form_discover };
	if (c)
		return (struct page_button){
			c->use == LUN_QUORUM ? _("Resume move") : _("Resume change"),
			direct ? _("Enter does what is left of the change.") : lists,
			apply_press };
	return (struct page_button){
		_("Apply"),
		direct ? _("Enter applies this change. Up edits the settings.") : lists,
		apply_press };
}

static struct page_button
middle_button(struct chapters *s)
{
	const struct lun_change *c = pending(s);

	if (c && c->state == LUN_CHANGE_BEGUN && !lun_change_has_released(s->w, c))
		return (struct page_button){
			c->use == LUN_QUORUM ? _("Cancel move") : _("Cancel change"),
			_("Enter lists what takes the change back. Nothing is erased."),
			cancel_press };
	if (!c && lun_page_of(s)->ended == ENDED_DONE)
		return (struct page_button){ _("Again"), _("Enter proposes another LUN."),
					     again_press };
	if (!c && can_begin(s))
		return (struct page_button){
			_("Preview"), _("Enter lists the changes before any is made."),
			preview_press };
	return (struct page_button){ 0 };
}

/* A machine that does not answer comes first. */
static bool
change_button(struct chapters *s, enum panel_focus which, struct page_button *ret)
{
	const struct task *trouble = panel_trouble(s);

	if (panel_is_busy(s) || (trouble && task_gives(trouble, "reach")))
		return false;
	*ret = which == ON_NEXT ? right_button(s) : middle_button(s);
	return ret->press;
}

static bool
change_key(struct chapters *s, const struct key *k)
{
	struct page_button own;

	if (k->action != ACTION_NEXT || !change_button(s, ON_NEXT, &own) ||
	    !(pending(s) || can_begin(s)))
		return false;
	preview_press(s);
	return true;
}

/* ---- the summary ---- */

static bool __attribute__((format(printf, 3, 4)))
sayf(struct page_lines *out, enum role role, const char *format, ...)
{
	CLEANUP(freep) char *text = NULL;
	va_list ap;

	va_start(ap, format);
	if (vasprintf(&text, format, ap) < 0)
		text = NULL;
	va_end(ap);
	page_say(out, role, text ? text : "");
	return true;
}

static bool
discover_say(struct chapters *s, struct page_lines *out)
{
	const struct lun_page *p = lun_page_of(s);

	if (discover_obstacle_say(p->look, out))
		return true;
	if (!p->look || lun_form_found(p))
		return false;
	page_say(out, ROLE_WARN,
		 _("The NAS has no LUN of this number and size. Create it there, or choose "
		   "another."));
	return true;
}

static void
proposal_say(struct chapters *s, struct page_lines *out)
{
	const struct lun_guide *g = &lun_page_of(s)->guide;
	const struct probe_lun *found = lun_form_found(lun_page_of(s));
	const char *name = lun_guide_name(g);

	if (g->offers[g->chosen].share) {
		page_say(out, ROLE_TEXT, _("Apply makes the file share the witness."));
		return;
	}
	sayf(out, ROLE_TEXT, g->use == LUN_QUORUM
	     ? _("Apply moves the quorum to %s. The VMs keep running, and the old LUN keeps its "
		 "data.")
	     : _("Apply connects %s to every node, and adds it to the cluster."), name);
	if (found && found->verdict == LUN_EMPTY)
		sayf(out, ROLE_WARN, _("Formats LUN %s, which is empty."), name);
	else
		sayf(out, ROLE_FAIL, _("ERASES LUN %s; asks if it holds data."), name);
}

static bool
has_outcome(const struct chapters *s)
{
	return s->outcome.known && s->outcome.page == s->page && s->outcome.text.len;
}

/* The frame adds a failure after these lines. */
static bool
pending_say(struct chapters *s, const struct lun_change *c, struct page_lines *out)
{
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES);

	if (discover_say(s, out))
		return true;
	if (lun_guide_corrects(&lun_page_of(s)->guide))
		return sayf(out, ROLE_TEXT,
			    _("Resume first takes back the earlier values, and then applies "
			      "these."));
	bool failed = has_outcome(s) || panel_trouble(s);

	if (!failed) {
		lun_change_describe(c, &text);
		str_addc(&text, ' ');
	}
	lun_change_witness_add(s->w, c, &text);
	page_say(out, ROLE_WARN, str_text(&text));
	return !failed;
}

static bool
change_say(struct chapters *s, struct page_lines *out)
{
	struct lun_page *p = lun_page_of(s);
	const struct lun_change *c = pending_any(s, p);
	const struct task *trouble = panel_trouble(s);

	if (trouble && task_gives(trouble, "reach"))
		return false;
	if (pending(s))
		return pending_say(s, c, out);
	if (c)
		return sayf(out, ROLE_WARN,
			    _("Chapter %d is not finished. Resume or cancel it first."),
			    panel_number(s, page_for(s, c->use)));
	if (p->ended == ENDED_DONE)
		return sayf(out, ROLE_OK, p->guide.use == LUN_QUORUM
			    ? _("The quorum is now on %s.")
			    : _("Every node can now run VMs on %s."),
			    lun_guide_name(&p->guide));
	if (has_outcome(s) || !is_built(s))
		return false;
	if (s->file_refusal.code) {
		page_say(out, ROLE_WARN, s->file_refusal.what);
		page_say(out, ROLE_TEXT, s->file_refusal.hint);
	} else if (p->ended == ENDED_CANCELLED && !p->look) {
		page_say(out, ROLE_OK,
			 _("The change is cancelled, and taken out of the cluster file."));
	} else if (!p->look && s->w->ws.world != WORLD_SIMULATED && wants_discover(s)) {
		page_say(out, ROLE_TEXT,
			 _("Discover checks these values on the NAS, and lists its LUNs."));
	} else if (!discover_say(s, out)) {
		proposal_say(s, out);
	}
	return true;
}

/* ---- the table ---- */

static const char *
change_purpose(struct chapters *s)
{
	if (pending(s) && !panel_is_busy(s))
		return "";
	return page_type(s, s->page) == &page_quorum
		       ? _("Moves the quorum to another disk or another NAS.")
		       : _("Gives the running cluster another LUN for VMs.");
}

static int
table(struct chapters *s, const struct area *a)
{
	const struct lun_page *p = lun_page_of(s);
	const struct lun_guide *g = &p->guide;
	const struct lun_change *c = pending(s);
	struct facts f = { 0 };

	if (p->look && nas_look_obstacle(p->look))
		return access_paint(s, &p->look->model, p->look->target, p->look, a);
	if (c && c->state == LUN_CHANGE_BEGUN)
		facts_of_progress(&f, s->w->view, c->use, c->lun);
	else
		facts_of_luns(&f, s->w->view, g->use,
			      c || g->offers[g->chosen].share ? NULL : lun_guide_name(g));
	int rows = page_facts_rows(&f, a->w);

	if (a->h)
		page_facts_paint(s->w->view, &f, a);
	facts_done(&f);
	return rows;
}

static int
table_rows(struct chapters *s, int w)
{
	return table(s, &(struct area){ .w = w });
}

static void
table_paint(struct chapters *s, const struct area *a)
{
	table(s, a);
}

static void
change_forget(void *state)
{
	lun_form_forget(state);
}

#define LUN_CHANGE_PAGE                                                                           \
	.size = sizeof(struct lun_page), .forget = change_forget, .open = change_open,            \
	.close = lun_form_close, .update = change_update, .commit = lun_form_commit,              \
	.key = change_key, .purpose = change_purpose, .table_rows = table_rows,                   \
	.table_paint = table_paint, .say = change_say, .button = change_button,                   \
	.checked = change_checked, .change_over = change_over

const struct page_type page_add_storage = { "add-storage", LUN_CHANGE_PAGE, .word = storage_word };
const struct page_type page_quorum = { "quorum", LUN_CHANGE_PAGE, .word = quorum_word };

void
screen_lun_change(struct wizard *w, enum lun_use use)
{
	struct chapters *s = (struct chapters *)w->chapters;
	bool from_cockpit = screen_cockpit_is_open(w);

	if (!s || !app_has(w->app, w->chapters))
		return;
	while (app_top(w->app) != &s->screen)
		app_pop(w->app);
	s->in_list = true;
	if (!panel_go(s, page_for(s, use)))
		return;
	s->following = w->seeks_cockpit = false;
	s->focus = ON_NEXT;
	lun_page_of(s)->to_cockpit = from_cockpit;
	if (lun_page_of(s)->ended == ENDED_DONE && !panel_is_busy(s))
		again_press(s);
}
