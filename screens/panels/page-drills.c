/* Panel 12: a live migration under a ping, and how each of the tutorial's drills has last ended. */
#include "screens/panels/page.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/view/panel-facts.h"
#include "engine/view/wording.h"
#include "wizard/drills.h"
#include "wizard/vmdraft.h"
#include "wizard/wizardcockpit.h"

enum { GAP = 2, CHART_ROWS = 5 };

struct drills_page {
	struct vm_draft draft; /* of the VM that is measured */
	struct drill_offers offers;
	int64_t read_for; /* the end of the drill after which `offers` was read */
	bool migrated, cut; /* its button was pressed since the panel was opened */
};

extern const struct page_type page_drills;

static struct drills_page *
page_of(struct chapters *s)
{
	return page_state(s, &page_drills);
}

/* The first one that can be pinged, or else the first one. */
static const struct vm *
vm_better(const struct vm *found, const struct vm *vm)
{
	return !found || (*vm->address && !*found->address) ? vm : found;
}

/* Until the first status has come, the VMs that the build has started count as running. */
static const struct vm *
vm_measured(const struct wizard *w)
{
	const struct status *status = w->cockpit ? w->cockpit->status : NULL;
	const struct vm *found = NULL;
	const struct status_vm *v;
	struct task *const *t;

	if (status) {
		vec_each(v, &status->vms)
			if (v->vm && v->state == GUEST_RUNNING)
				found = vm_better(found, v->vm);
	} else if (w->ws.plan) {
		vec_each(t, &w->ws.plan->tasks)
			if ((*t)->vm && !(*t)->undo && task_gives(*t, "ha.started") &&
			    ((*t)->state == TASK_OK || (*t)->state == TASK_CHANGED))
				found = vm_better(found, (*t)->vm);
	}
	return found;
}

/* NULL unless the last drill of this wizard has begun to measure. */
static struct activity *
drill_shown(const struct chapters *s, struct drill_view *ret)
{
	struct activity *x = s->w->activity;

	if (!x || !x->drill)
		return NULL;
	drill_view(x->drill, ret);
	return activity_declined(x, ret) ? NULL : x;
}

/* ---- the address ---- */

static void
address_get(const struct form_field *f, struct str *out)
{
	vm_draft_get(&page_of(f->object)->draft, f->data, out);
}

static int
address_set(const struct form_field *f, const char *text, struct err *err)
{
	return vm_draft_set(&page_of(f->object)->draft, f->data, text, err);
}

/* Without an address, or after a drill that got no reply from it. */
static bool
address_when(const struct form_field *f)
{
	struct chapters *s = f->object;
	const struct vm *vm = vm_measured(s->w);
	struct drill_view v;
	const struct activity *x = drill_shown(s, &v);

	if (!vm || strcmp(vm->name, page_of(s)->draft.name) != 0)
		return false;
	return !*vm->address || (x && !x->runs && !v.deed_ms && v.nsamples && v.err->code);
}

static size_t
page_open(struct chapters *s)
{
	struct drills_page *p = page_of(s);

	chapter_settings_init(&s->settings, s->w, chapters_chapter(s)->chapter);
	vm_draft_init(&p->draft, &s->settings, NULL);
	p->read_for = -1;
	p->migrated = p->cut = false;
	s->fields[0] = (struct form_field){
		.id = "address", .label = _("Address"), .type = FORM_TEXT, .required = true,
		.help = _("The address at which the guest answers a ping."),
		.get = address_get, .set = address_set, .when = address_when, .object = s,
		.data = field_in(SECTION_VM, "address"),
	};
	return 1;
}

static void
page_close(struct chapters *s)
{
	vm_draft_done(&page_of(s)->draft);
	drill_offers_done(&page_of(s)->offers);
}

static const struct drill_offers *
offers_of(struct chapters *s)
{
	struct drills_page *p = page_of(s);
	struct drill_view v = { 0 };
	const struct activity *x = drill_shown(s, &v);
	int64_t ended = x && !x->runs ? v.ended_ms : 0;

	/* The journal has a drill that still runs as one that was interrupted. */
	if (p->read_for != ended && (p->read_for < 0 || !x || !x->runs))
		drill_offers_fill(s->w, &p->offers);
	p->read_for = ended;
	return &p->offers;
}

static void
page_update(struct chapters *s, bool locked)
{
	struct vm_draft *d = &page_of(s)->draft;
	const struct vm *vm = vm_measured(s->w);

	s->fields[0].read_only = locked;
	if (!vm || d->model || !strcmp(vm->name, d->name))
		return;
	vm_draft_show(d, vm->name);
	form_reload(&s->form);
}

/* ---- the buttons ---- */

static const struct drill_offer *
offer_find(struct chapters *s, const char *id)
{
	const struct drill_offers *all = offers_of(s);

	for (size_t i = 0; i < all->tutorial; i++)
		if (!strcmp(all->at.at[i].step->id, id))
			return &all->at.at[i];
	return NULL;
}

static bool
is_passed(const struct drill_offer *o)
{
	return o && o->had && !strcmp(o->last.verdict, drill_verdict_ids[DRILL_PASSED]);
}

/* Only simulated machines need no further question. */
static bool
drill_begin(struct chapters *s, const char *id)
{
	const struct drill_offer *o = offer_find(s, id);
	const struct vm *vm = vm_measured(s->w);
	struct drill_args args = { 0 };

	if (!o || !vm)
		return false;
	str_put(args.vm, sizeof args.vm, vm->name);
	str_put(args.variant, sizeof args.variant, o->variant);
	s->w->unattended = s->w->ws.world == WORLD_SIMULATED;
	bool begun = activity_begin(s->w, o->step, &args);

	s->w->unattended &= begun;
	return begun;
}

static void
save_press(struct chapters *s)
{
	panel_save(s);
}

static void
migrate_press(struct chapters *s)
{
	page_of(s)->migrated = drill_begin(s, "drill/live");
}

static void
power_press(struct chapters *s)
{
	page_of(s)->cut = drill_begin(s, "drill/power");
}

static void
chart_press(struct chapters *s)
{
	screen_drill(s->w);
}

/* A drill that was declined, or has failed, does not hold up the way to the cockpit. */
static bool
is_next(struct chapters *s, const char *id, bool tried)
{
	const struct drill_offer *o = offer_find(s, id);

	return o && !tried && !is_passed(o) && *vm_measured(s->w)->address;
}

static bool
page_buttons(struct chapters *s, enum panel_focus which, struct page_button *ret)
{
	if (activity_runs(s->w) && which == ON_NEXT)
		*ret = (struct page_button){
			_("Details"), _("Enter shows the whole chart. Ctrl-C ends the drill."),
			chart_press,
		};
	if (ret->press || which != ON_NEXT || panel_is_busy(s) || !vm_measured(s->w))
		return ret->press;
	if (s->settings.draft)
		*ret = (struct page_button){
			_("Save"), _("Enter saves the address in the cluster file."), save_press,
		};
	else if (is_next(s, "drill/live", page_of(s)->migrated))
		*ret = (struct page_button){
			_("Migrate"), _("Enter measures a live migration with a ping."),
			migrate_press,
		};
	else if (s->w->ws.world == WORLD_SIMULATED && is_next(s, "drill/power", page_of(s)->cut))
		*ret = (struct page_button){
			_("Cut power"), _("Enter cuts the power of the VM's simulated node."),
			power_press,
		};
	return ret->press;
}

/* ---- the chart and the list ---- */

static void
list_paint_rows(const struct drill_offers *all, const struct area *a)
{
	int label = 0;

	page_section_paint(a, _("The tutorial's drills"));
	for (size_t i = 0; i < all->tutorial; i++)
		if (label < text_width(all->at.at[i].step->title) + GAP)
			label = text_width(all->at.at[i].step->title) + GAP;
	for (size_t i = 0; i < all->tutorial; i++) {
		const struct drill_offer *o = &all->at.at[i];
		CLEAN_STR past = STR_INIT(PANEL_TEXT_BYTES);

		str_add(&past, o->had ? drill_verdict_word(o->last.verdict) : _("never run"));
		if (o->had && o->last.outage_ms >= 0) {
			str_add(&past, ", ");
			duration_add(&past, o->last.outage_ms);
		}
		int x = a->w - text_width(past.s) < label ? a->w - text_width(past.s) : label;

		paint_clip(a, (int)i + 1, 0, x - 1, ROLE_TEXT, o->step->title, CLIP_END);
		paint_text(a, (int)i + 1, x,
			   is_passed(o) ? ROLE_OK : o->had ? ROLE_WARN : ROLE_DIM, past.s);
	}
}

/* Returns the rows that it has taken. */
static int
chart_paint(struct activity *x, const struct area *a)
{
	CLEANUP(freep) char *title = xasprintf(_("Replies from %s"), x->args.vm);
	struct area chart = area_rows(a, 1, CHART_ROWS - 2);
	struct strip view = x->strip;
	int64_t end = 0;
	const struct strip_sample *one;

	/* The whole downtime fits, with some replies on both sides. */
	vec_each(one, &view.samples)
		end = one->rtt_us < 0 || !end ? one->at_ms : end;
	int64_t span = (end - view.zero_ms) * 5 / 4;

	if (view.zero_ms && span > (int64_t)view.per_column_ms * a->w)
		view.per_column_ms = (int)(span / a->w) + 1;
	view.left_ms = view.zero_ms - view.per_column_ms * (int64_t)(a->w / 10);
	view.tied = view.zero_ms != 0;
	view.bare = true;
	view.fitting = false;
	view.follow = !view.tied;
	page_section_paint(a, title);
	strip_paint(&view, &chart, false);
	return CHART_ROWS;
}

static void
page_paint(struct chapters *s, const struct area *a)
{
	struct drill_view v;
	struct activity *x = drill_shown(s, &v);
	int form = form_rows(&s->form, a->w), y = 0;
	struct area part;

	if (x && x->strip.samples.n)
		y = chart_paint(x, a);
	else if (a->h >= form + (int)offers_of(s)->tutorial + CHART_ROWS)
		y = paint_wrap(a, 0, ROLE_TEXT,
			       facts_purpose(&s->w->ws.model, chapters_chapter(s)->chapter)) + 1;
	part = area_rows(a, y, form);
	form_paint(&s->form, &part, s->focus == ON_FORM);
	part = area_rows(a, y + form + (form > 0), -1);
	list_paint_rows(offers_of(s), &part);
}

/* ---- the summary ---- */

static void
result_say(struct page_lines *out, const struct activity *x, const struct drill_view *v)
{
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES), measured = STR_INIT(64),
		  predicted = STR_INIT(64);
	bool passed = v->verdict == DRILL_PASSED;

	str_addf(&text, _("%s: %s"), v->task->step->title,
		 v->stage == DRILL_ENDED ? activity_verdict(x, v) : _(drill_stage_words[v->stage]));
	str_add(&text, ". ");
	duration_add(&measured, v->outage_ms);
	duration_add(&predicted, v->predicted.outage_ms);
	if (v->deed_ms && v->predicted.outage_ms >= 0 && !x->lines.unpredicted)
		str_addf(&text, _("Downtime %s, predicted %s."), measured.s, predicted.s);
	page_say(out, passed ? ROLE_OK : x->runs ? ROLE_BUSY : ROLE_WARN, str_text(&text));
	if (v->err->code)
		page_say(out, ROLE_TEXT, v->err->what);
	for (size_t i = 0; !passed && !v->err->code && i < v->nconditions; i++)
		if (v->conditions[i].mark == MARK_FAIL)
			page_say(out, ROLE_TEXT, v->conditions[i].text);
}

static bool
page_summary(struct chapters *s, struct page_lines *out)
{
	const struct drill_offer *power = offer_find(s, "drill/power");
	const struct vm *vm = vm_measured(s->w);
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES);
	struct drill_view v;
	const struct activity *x = drill_shown(s, &v);

	if (x)
		result_say(out, x, &v);
	if (!vm) {
		page_say(out, ROLE_TEXT, _("A drill needs a VM that the cluster runs."));
		return true;
	}
	if (s->w->setup.host)
		return true;
	if (!*vm->address)
		str_addf(&text, _("A drill pings the VM. Up enters the address of %s."), vm->name);
	else if (is_next(s, "drill/live", page_of(s)->migrated))
		str_addf(&text, _("Migrate moves %s to another node while it runs."), vm->name);
	else if (s->w->ws.world == WORLD_SIMULATED && is_next(s, "drill/power", page_of(s)->cut))
		str_addf(&text, _("Cut power crashes the node of %s. The other nodes take over."),
			 vm->name);
	else if (power && !is_passed(power))
		str_addf(&text, _("No failover has passed yet. Run \"%s\" before production."),
			 power->step->title);
	page_say(out, ROLE_TEXT, str_text(&text));
	return true;
}

const struct page_type page_drills = {
	.id = "drill",
	.size = sizeof(struct drills_page),
	.open = page_open,
	.close = page_close,
	.update = page_update,
	.paint = page_paint,
	.button = page_buttons,
	.say = page_summary,
};
