/* The cockpit's menus, and what their entries open or begin. */
#include "screens/cockpit/screenpriv.h"

#include "base/nls.h"
#include "base/text.h"
#include "engine/action/vmconsole.h"
#include "engine/view/advice.h"
#include "screens/screens.h"
#include "tui/dialog.h"

void
cockpit_say(const struct cockpitscreen *s, const char *text)
{
	app_say(s->screen.app, ROLE_HINT, "%s", text);
}

void
cockpit_message(const struct cockpitscreen *s, const char *title, const char *text)
{
	CLEAN_STR lines = STR_INIT(COCKPIT_TEXT_MAX);

	cockpit_lines_add(&lines, text);
	dialog_open(s->screen.app, &(struct dialog_spec){
		.kind = DIALOG_MESSAGE, .title = title, .text = str_text(&lines),
	});
}

void
cockpit_text_show(const struct cockpitscreen *s, const char *heading, const struct str *text)
{
	struct pager *p = text_open(s->screen.app, _("cockpit"), heading);

	pager_add(p, str_text(text), text->len, ROLE_TEXT, false);
	p->wrap = true;
	pager_home(p);
}

/* ---- what can be done with a row ---- */

static void
console_open(struct cockpitscreen *s, const struct cockpit_row *r)
{
	CLEAN_STR command = STR_INIT(COCKPIT_TEXT_MAX), heading = STR_INIT(1024);

	if (!r || !r->node || (r->kind == COCKPIT_VM && !r->vm)) {
		cockpit_say(s, _("Select a node, or a running VM."));
	} else if (r->vm && (s->c->host.ws->model.cluster.platform == PLATFORM_HYPERV ||
			     s->c->host.ws->world == WORLD_SIMULATED)) {
		vmconsole_screen_add(&command, s->c->host.ws, r->node, r->vm);
		cockpit_text_show(s, r->name, &command);
	} else if (s->c->host.ws->world == WORLD_SIMULATED) {
		cockpit_say(s, _("Simulated machines have no shell. Use the lab or real "
				 "machines."));
	} else if (!s->w) {
		cockpit_say(s, _("No console can be opened from here."));
	} else if (!r->vm) {
		screen_console(s->w, r->node, NULL);
	} else {
		str_addf(&heading, _("serial console of %s"), r->name);
		vmconsole_serial_add(&command, r->node, r->vm);
		screen_console_run(s->w, r->node, str_text(&heading), str_text(&command));
	}
}

static void
page_fill(const struct screen *cockpit, struct str *out)
{
	const struct cockpitscreen *s = (const struct cockpitscreen *)cockpit;

	for (size_t i = 0; s->c && i < s->c->rows.n; i++)
		if (s->c->rows.at[i].id == s->paged)
			cockpit_row_describe(out, s->c, &s->c->rows.at[i], true);
	str_add(out, str_text(&s->events));
}

static void
page_open(struct cockpitscreen *s, const struct cockpit_row *r)
{
	s->paged = r->id;
	str_clear(&s->events);
	cockpit_events_add(&s->events, s->c, r);
	text_open_live(&s->screen, _("cockpit"), r->name, page_fill);
}

static void
details_show(struct cockpitscreen *s, const struct cockpit_row *r)
{
	CLEAN_STR text = STR_INIT(COCKPIT_TEXT_MAX);

	if (s->outcome_shown)
		str_add(&text, str_text(&s->c->outcome));
	else if (r && r->kind == COCKPIT_CLUSTER && s->c->status)
		cockpit_status_add(&text, s->c->status);
	else if (r && s->c->status)
		page_open(s, r);
	if (text.len)
		cockpit_text_show(s, s->outcome_shown ? _("Result") : r->name, &text);
}

static void
refusal_show(const struct cockpitscreen *s, const struct err *err)
{
	CLEAN_STR text = STR_INIT(COCKPIT_TEXT_MAX);

	str_addf(&text, "%s\n%s", err->what, err->hint);
	advice_complete(&text);
	cockpit_message(s, _("The action was refused"), str_text(&text));
}

static void
value_typed(void *ctx, const struct dialog_answer *answer)
{
	struct cockpitscreen *s = ctx;
	struct action_request *request = &s->taken.request;

	if (!answer->yes)
		return;
	request_set(request, request_missing(request)->name, answer->text);
	cockpit_offer_begin(s);
}

void
cockpit_offer_begin(struct cockpitscreen *s)
{
	const struct offer *o = &s->taken;
	struct err err = { 0 };

	if (o->kind == OFFER_OPERATION && request_missing(&o->request))
		dialog_open(s->screen.app, &(struct dialog_spec){
			.kind = DIALOG_INPUT, .title = o->label, .go = _("Next"),
			.text = _(request_missing(&o->request)->help),
			.done = value_typed, .ctx = s,
		});
	else if (o->kind == OFFER_UPDATE ? cockpit_update(s->c, o->request.object, &err)
					 : cockpit_act(s->c, &o->request, &err))
		refusal_show(s, &err);
}

static void
edit_begin(struct cockpitscreen *s, const struct offer *o, const struct cockpit_row *r)
{
	struct err err = { 0 };

	if (wizard_offer_begin(s->w, o, &err))
		refusal_show(s, &err);
	else if (o->kind == OFFER_VM)
		screen_vm_guide(s->w);
	else if (o->kind == OFFER_SETTINGS)
		screen_settings_at(s->w, cockpit_section(r), r->name);
	else if (o->kind != OFFER_APPLY && o->kind != OFFER_REVERT)
		screen_lun_change(s->w, o->kind == OFFER_QUORUM ? LUN_QUORUM : LUN_VM);
}

static void
offer_take(struct cockpitscreen *s, const struct offer *o, const struct cockpit_row *r)
{
	CLEAN_STR text = STR_INIT(COCKPIT_TEXT_MAX);

	s->outcome_shown = false;
	if (o->kind == OFFER_OPERATION || o->kind == OFFER_UPDATE) {
		s->taken = *o;
		cockpit_offer_begin(s);
	} else if (o->kind >= OFFER_VM) {
		edit_begin(s, o, r);
	} else if (o->kind == OFFER_WHY) {
		cockpit_why(s->c, r);
	} else if (o->kind == OFFER_DETAILS) {
		details_show(s, r);
	} else if (o->kind == OFFER_SCREEN && cockpit_forwards(s->c)) {
		cockpit_display(s->c, r->vm);
	} else if (o->kind == OFFER_SCREEN && r->node) {
		vmconsole_screen_add(&text, s->c->host.ws, r->node, r->vm);
		cockpit_text_show(s, r->name, &text);
	} else {
		console_open(s, r);
	}
}

void
screen_cockpit_offer(struct wizard *w, const char *vm, const char *id)
{
	const struct cockpit_row *r = cockpit_row_find(w->cockpit, COCKPIT_VM, vm);
	const struct offer *o;

	screen_cockpit(w);
	if (!r || !screen_cockpit_is_open(w))
		return;
	struct cockpitscreen *s = w->cockpit->front.ctx;

	list_set_focus(&s->list, (size_t)(r - s->c->rows.at));
	cockpit_offers(s->c, r, &s->offers);
	vec_each(o, &s->offers.all)
		if (!strcmp(o->id, id)) {
			offer_take(s, o, r);
			return;
		}
}

/* ---- menus ---- */

static void
offer_chosen(void *ctx, const struct dialog_answer *answer)
{
	struct cockpitscreen *s = ctx;
	const struct cockpit_row *r;

	if (answer->yes)
		vec_each(r, &s->c->rows)
			if (r->id == s->offered) {
				offer_take(s, &s->offers.all.at[answer->choice], r);
				return;
			}
}

/* Those of the marked VMs, if the focus is among the VMs. Returns the menu's title. */
static const char *
offers_find(struct cockpitscreen *s, const struct cockpit_row *r)
{
	VEC(size_t) marked = { 0 };

	if (r->kind != COCKPIT_VM || !list_marked(&s->list)) {
		cockpit_offers(s->c, r, &s->offers);
		return r->name;
	}
	for (size_t i = 0; i < s->c->rows.n; i++)
		if (list_is_marked(&s->list, i))
			vec_push(&marked, i);
	cockpit_offers_several(s->c, marked.at, marked.n, &s->offers);
	vec_free(&marked);
	return _("Marked VMs");
}

/* "Operation  r  Restart the VM" */
static const char *
menu_line(struct arena *arena, const struct offers *menu, const struct offer *o)
{
	CLEAN_STR line = STR_INIT(1024);
	const struct offer *other;
	int width = 0;

	vec_each(other, &menu->all)
		if (other->group && text_width(other->group) > width)
			width = text_width(other->group);
	text_pad(&line, o->group ? o->group : "", width);
	str_addf(&line, "  %c  %s", o->key ? o->key : ' ', o->label);
	return arena_strdup(arena, str_text(&line));
}

static void
offers_show(struct cockpitscreen *s, const struct cockpit_row *r)
{
	const char *title = offers_find(s, r);
	struct arena *arena = arena_new();
	VEC(const char *) labels = { 0 }, ids = { 0 };
	CLEAN_STR keys = STR_INIT(1024);
	const struct offer *o;

	s->outcome_shown = false;
	s->offered = r->id;
	vec_each(o, &s->offers.all) {
		vec_push(&labels, menu_line(arena, &s->offers, o));
		vec_push(&ids, o->id);
		str_addf(&keys, "%c", o->key ? o->key : ' ');
	}
	if (labels.n)
		dialog_open(s->screen.app, &(struct dialog_spec){
			.kind = DIALOG_CHOICE,
			.title = title,
			.choices = labels.at,
			.ids = ids.at,
			.keys = keys.s,
			.nchoices = labels.n,
			.done = offer_chosen,
			.ctx = s,
		});
	else
		cockpit_say(s, _("There is no action for this row now."));
	vec_free(&labels);
	vec_free(&ids);
	arena_free(arena);
}

static void
order_chosen(void *ctx, const struct dialog_answer *answer)
{
	if (answer->yes)
		cockpit_sort(((struct cockpitscreen *)ctx)->c, (enum cockpit_order)answer->choice);
}

static void
orders_show(struct cockpitscreen *s)
{
	static const char *const ids[COCKPIT_ORDERS] = {
		"file", "trouble", "name", "node", "cpu", "memory", "uptime",
		"memory-use", "disk", "network", "latency",
	};
	const char *labels[COCKPIT_ORDERS];

	for (size_t i = 0; i < COCKPIT_ORDERS; i++)
		labels[i] = _(cockpit_order_words[i]);
	dialog_open(s->screen.app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE, .title = _("Sort the VMs"), .choices = labels,
		.ids = ids,
		.nchoices = COCKPIT_ORDERS, .choice = s->c->order, .done = order_chosen, .ctx = s,
	});
}

/* ---- keys ---- */

/* The entry of a menu that has this key of its own. */
static bool
shortcut_find(const struct cockpitscreen *s, const struct key *k, const struct cockpit_row *r,
	      struct offer *ret)
{
	*ret = (struct offer){ .kind = OFFER_VM };
	switch (k->action) {
	case ACTION_NODE:
		return cockpit_problem_repair(s->c, k->code - '1', ret);
	case ACTION_UPDATE:
		ret->kind = OFFER_UPDATE;
		return true;
	case ACTION_EDIT:
		ret->kind = r->vm ? OFFER_VM : OFFER_SETTINGS;
		ret->purpose = VM_EDIT;
		str_put(ret->request.object, sizeof ret->request.object, r->name);
		break;
	case ACTION_ZOOM_IN: ret->purpose = VM_NEW; break;
	case ACTION_ADD: ret->kind = OFFER_STORAGE; break;
	case ACTION_QUORUM: ret->kind = OFFER_QUORUM; break;
	case ACTION_APPLY: ret->kind = OFFER_APPLY; break;
	case ACTION_UNDO: ret->kind = OFFER_REVERT; break;
	default: return false;
	}
	return s->w != NULL;
}

bool
cockpit_menu_key(struct cockpitscreen *s, const struct key *k, const struct cockpit_row *r)
{
	const struct cockpit_row *cluster = &s->c->rows.at[0];
	struct offer o;

	if (k->action == ACTION_EXPLAIN) {
		details_show(s, r);
	} else if (k->action == ACTION_PROBLEMS) {
		offer_take(s, &(struct offer){ .kind = OFFER_DETAILS }, cluster);
	} else if (k->action == ACTION_CONSOLE) {
		console_open(s, r);
	} else if (k->action == ACTION_DISPLAY && r && r->vm) {
		offer_take(s, &(struct offer){ .kind = OFFER_SCREEN }, r);
	} else if (k->action == ACTION_SKIP) {
		orders_show(s);
	} else if (k->action == ACTION_ENTER && cockpit_is_blocked(s)) {
		cockpit_say(s, _("An action is in progress; Ctrl-C stops it."));
	} else if (k->action == ACTION_ENTER && r) {
		offers_show(s, r);
	} else if (s->c->status && shortcut_find(s, k, r ? r : cluster, &o)) {
		offer_take(s, &o, r && k->action == ACTION_EDIT ? r : cluster);
	} else {
		return false;
	}
	return true;
}
