/* Panel 4: the iSCSI target. A NAS gets Discover, a use for each of its LUNs, and the list of what
 * to allow on it. A storage server gets the sizes of the LUNs to create. */
#include "screens/panels/page-target.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/model/edit.h"
#include "engine/model/typed.h"
#include "engine/view/panel-facts.h"
#include "wizard/lun-pins.h"
#include "wizard/nas-luns.h"

enum { ROOMY_ROWS = 30 };

static void fields_describe(struct chapters *s);

/* The checks have found that no node uses the target. One that was formatted has been in use. */
static bool
target_is_open(struct chapters *s)
{
	const struct wizard *w = s->w;
	struct logins n = logins_count(w, page_of(s)->target, NULL, NULL);
	struct task *const *t;

	vec_each(t, &w->ws.plan->tasks)
		if ((*t)->lun && !strcmp((*t)->lun->target, page_of(s)->target) &&
		    w->known.at[(*t)->index] == TASK_OK &&
		    (task_gives(*t, "lun.formatted") ||
		     (!is_nas(s) && task_gives(*t, "lun.probed"))))
			return false;
	return !n.done && !n.unasked && !w->ws.model.cluster.adopted;
}

/* ---- the target's own fields ---- */

static void
value_get(const struct form_field *f, struct str *out)
{
	if (target_of(f->object))
		field_get(field_find(f->data), target_of(f->object), out);
}

static int
value_set(const struct form_field *f, const char *text, struct err *err)
{
	int code = draft_set(f->object, f->data, page_of(f->object)->target, text, err);

	target_lines_fill(f->object);
	return code;
}

static bool
value_when(const struct form_field *f)
{
	return target_of(f->object) && target_of(f->object)->kind != TARGET_ATTACHED;
}

static void
secret_get(const struct form_field *f, struct str *out)
{
	str_add(out, chap_secret(f->object, page_of(f->object)->target) ? "*" : "");
}

static int
secret_set(const struct form_field *f, const char *text, struct err *err)
{
	struct target_page *p = page_of(f->object);

	(void)err;
	chap_secret_put(f->object, p->target, text);
	p->look = nas_look_free(p->look);
	target_lines_fill(f->object);
	return 0;
}

/* A storage server's secret is a new one, for which the build asks twice. */
static bool
secret_when(const struct form_field *f)
{
	return is_nas(f->object) && *target_of(f->object)->chap_user;
}

static void
which_get(const struct form_field *f, struct str *out)
{
	str_add(out, page_of(f->object)->target);
}

static int
which_set(const struct form_field *f, const char *name, struct err *err)
{
	struct chapters *s = f->object;

	(void)err;
	str_put(page_of(s)->target, NAME_SIZE, name);
	page_of(s)->luns_iqn[0] = '\0';
	fields_describe(s);
	form_reload(&s->form);
	form_propose(&s->form, 0);
	return 0;
}

static bool
which_when(const struct form_field *f)
{
	return page_of(f->object)->choices[0] && page_of(f->object)->choices[1];
}

static void
fields_describe(struct chapters *s)
{
	static const struct {
		const char *id, *label;
	} values[] = {
		[F_PORTAL] = { "target.portal", N_("Portal") },
		[F_IQN] = { "target.iqn", N_("Target IQN") },
		[F_USER] = { "target.chap_user", N_("CHAP user") },
	};
	struct target_page *p = page_of(s);

	for (size_t i = F_PORTAL; i <= F_USER; i++) {
		const struct field *f = field_find(values[i].id);

		snprintf(p->ids[i], sizeof p->ids[i], "%s %s", f->key, p->target);
		s->fields[i] = (struct form_field){
			.id = p->ids[i], .label = _(values[i].label), .help = _(f->help),
			.type = FORM_TEXT, .empty = _("none"), .get = value_get,
			.set = value_set, .when = value_when, .object = s, .data = values[i].id,
		};
	}
	snprintf(p->ids[F_SECRET], sizeof p->ids[F_SECRET], "secret %s", p->target);
	s->fields[F_SECRET] = chap_secret_field(s, p->ids[F_SECRET], secret_get, secret_set);
	s->fields[F_SECRET].when = secret_when;
	target_lines_describe(s);
}

static size_t
target_open(struct chapters *s)
{
	struct target_page *p = page_of(s);
	const struct model *m = &s->w->ws.model;
	size_t n = m->targets.n < TARGETS_LISTED ? m->targets.n : TARGETS_LISTED;

	chapter_settings_init(&s->settings, s->w, chapters_chapter(s)->chapter);
	for (size_t i = 0; i < n; i++) {
		str_put(p->names[i], NAME_SIZE, m->targets.at[i].name);
		p->choices[i] = p->names[i];
	}
	p->choices[n] = NULL;
	if (!target_of(s))
		str_put(p->target, sizeof p->target, n ? p->names[0] : "");
	s->fields[F_WHICH] = (struct form_field){
		.id = "target", .label = _("Target"), .type = FORM_CHOICE, .choices = p->choices,
		.help = _("Enter lists the choices; Left and Right step through them."),
		.get = which_get, .set = which_set, .when = which_when, .object = s,
	};
	fields_describe(s);
	return PANEL_FIELDS;
}

static void
target_update(struct chapters *s, bool locked)
{
	struct target_page *p = page_of(s);
	struct logins n = logins_count(s->w, p->target, NULL, NULL);
	bool open = !locked && target_is_open(s);
	bool complete = n.done == n.all || n.unasked || s->w->ws.model.cluster.adopted;

	s->fields[F_WHICH].read_only = panel_is_busy(s);
	s->fields[F_PORTAL].read_only = s->fields[F_IQN].read_only = !open;
	if (!open && !locked && !s->w->running && n.all && !n.unasked)
		s->fields[F_PORTAL].locked = _("In use. Chapters 13 and 14 add or move a LUN.");
	else if (!open && !locked && !s->w->running && n.all)
		s->fields[F_PORTAL].locked = _("Locked until every machine has answered.");
	else if (open && is_nas(s) && !found_of(s) && !s->w->running)
		s->fields[F_LUNS].locked = _("Discover lists the LUNs to choose from.");
	s->fields[F_USER].read_only = locked || complete;
	s->fields[F_SECRET].read_only = panel_is_busy(s) || (n.done == n.all && !p->look);
	for (size_t i = 0; i < p->nlines; i++)
		s->fields[F_LUNS + i].read_only = !open || (is_nas(s) && !p->lines[i].found);
}

static bool
lun_has_moved(const struct model *old, const struct model *now, const struct lun *l)
{
	const struct lun *same = model_lun(now, l->name);
	const struct target *a = model_target(old, l->target);
	const struct target *b = same ? model_target(now, same->target) : NULL;

	return !b || same->number != l->number || strcmp(a->portal, b->portal) != 0 ||
	       strcmp(a->iqn, b->iqn) != 0;
}

/* A check has pinned the disk that the admin host found under the earlier values. */
static bool
target_commit(struct chapters *s, bool whole)
{
	const struct workspace *ws = &s->w->ws;
	const struct lun *l;
	struct err err = { 0 };

	(void)whole;
	vec_each(l, &ws->model.luns)
		if (s->settings.draft && lun_has_moved(&ws->model, s->settings.draft, l) &&
		    !lun_pin_get(ws, "lun.fsuuid", l->name, NULL) &&
		    lun_pins_drop(ws, l->name, &err)) {
			wizard_error(s->w, &err);
			return false;
		}
	return true;
}

/* ---- Discover ---- */

static void discover_begin(struct chapters *s, bool picked);

static const struct lun *
lun_missing(struct chapters *s)
{
	const struct lun *l;

	vec_each(l, &draft_shown(s)->luns)
		if (found_of(s) && l->state == PRESENT && !strcmp(l->target, page_of(s)->target) &&
		    !nas_lun_found(found_of(s), l))
			return l;
	return NULL;
}

static void
target_chosen(struct chapters *s, const char *iqn)
{
	struct err err = { 0 };

	if (draft_set(s, "target.iqn", page_of(s)->target, iqn, &err)) {
		wizard_error(s->w, &err);
		return;
	}
	form_reload(&s->form);
	discover_begin(s, true);
}

/* True if the look has read the LUNs of another IQN than the one before it. */
static bool
iqn_follow(struct chapters *s, const struct nas_look *k)
{
	struct target_page *p = page_of(s);
	const struct target *saved = model_target(&s->w->ws.model, k->target->name);
	const char *before = *p->luns_iqn || !saved ? p->luns_iqn : saved->iqn;
	bool other = strcmp(before, k->target->iqn) != 0;

	str_put(p->luns_iqn, sizeof p->luns_iqn, k->target->iqn);
	return other;
}

static void
found_adopt(struct chapters *s, const struct nas_look *k)
{
	struct err err = { 0 };
	struct model *m = chapter_settings_copy(&s->settings, &err);
	struct target *t = m ? model_target(m, k->target->name) : NULL;

	if (!t) {
		if (m)
			chapter_settings_discard(m);
		return;
	}
	bool rerouted = strcmp(t->probe_via, k->target->probe_via) != 0;

	str_put(t->probe_via, sizeof t->probe_via, k->target->probe_via);
	bool proposed = nas_look_luns(k) &&
			nas_luns_propose(m, t->name, nas_look_luns(k), iqn_follow(s, k));

	if (!rerouted && !proposed)
		chapter_settings_discard(m);
	else if (chapter_settings_offer(&s->settings, m, &err))
		wizard_error(s->w, &err);
	else if (proposed)
		app_say(s->w->app, ROLE_OK, "%s",
			_("The file had none of these LUNs, so empty ones are proposed."));
}

/* The look has the LUNs of one target only. Who has just chosen it is not asked again. */
static void
targets_offer(struct chapters *s, const struct nas_look *k)
{
	if (discover_target_ask(s, k, target_chosen) || page_of(s)->picked || !lun_missing(s) ||
	    k->listed->targets.n < 2)
		return;
	CLEANUP(freep) char *why =
		xasprintf(_("%s lacks a LUN that the cluster needs. Another target may have it."),
			  k->target->iqn);

	discover_targets_list(s, k, why, target_chosen);
}

/* On real machines, Discover has found all that the file needs. */
static bool
all_is_found(struct chapters *s)
{
	return s->w->ws.world != WORLD_SIMULATED && found_of(s) &&
	       !nas_look_obstacle(look_of(s)) && !lun_missing(s);
}

/* Nothing but an earlier inspection of the LUNs holds this panel up. */
static bool
inspection_is_stale(struct chapters *s)
{
	const struct task *trouble = panel_trouble(s);

	if (trouble)
		return all_is_found(s) && task_gives(trouble, "lun.probed") &&
		       !strcmp(trouble->lun->target, page_of(s)->target);
	return all_is_found(s) && panel_has_work(s);
}

/* An edited file is checked when it is saved. */
static void
inspection_renew(struct chapters *s)
{
	if (s->settings.draft || s->w->running || !inspection_is_stale(s))
		return;
	s->following = false;
	wizard_check(s->w);
}

static void
found(struct chapters *s, struct nas_look *take_look)
{
	struct target_page *p = page_of(s);
	bool open = !s->file_refusal.code && target_is_open(s);

	nas_look_free(p->look);
	p->look = take_look;
	p->named = NULL;
	if (open)
		found_adopt(s, take_look);
	target_lines_fill(s);
	form_reload(&s->form);
	s->focus = ON_NEXT;
	if (open)
		targets_offer(s, take_look);
	inspection_renew(s);
}

static bool
lacks_secret(struct chapters *s)
{
	return s->w->ws.world != WORLD_SIMULATED && secret_when(&s->fields[F_SECRET]) &&
	       !s->fields[F_SECRET].read_only && !chap_secret(s, page_of(s)->target);
}

/* The simulated portal knows only the saved file. */
static void
discover_begin(struct chapters *s, bool picked)
{
	page_of(s)->picked = picked;
	if (!(s->w->ws.world == WORLD_SIMULATED ? panel_save(s) : panel_form_commit(s, false)))
		return;
	if (lacks_secret(s) && form_focus_on(&s->form, s->fields[F_SECRET].id))
		s->focus = ON_FORM;
	else
		discover_open(s, draft_shown(s), page_of(s)->target, found);
}

static void
discover_press(struct chapters *s)
{
	discover_begin(s, false);
}

/* The storage network has no addresses before chapter 1. */
static bool
lacks_route(struct chapters *s)
{
	const struct nas_look *look = look_of(s);
	const struct nas_item *obstacle = look ? nas_look_obstacle(look) : NULL;

	return obstacle && obstacle->kind == NAS_PORTAL && look->err.code != E_AUTH &&
	       !panel_first_unfinished(s);
}

static void
machines_press(struct chapters *s)
{
	if (panel_go(s, 0))
		panel_press(s, PRESS_APPLY);
}

static void
apply_press(struct chapters *s)
{
	panel_press(s, PRESS_APPLY);
}

static void
next_press(struct chapters *s)
{
	panel_press(s, PRESS_NEXT);
}

/* The check has failed on values that Discover has since replaced. */
static bool
trouble_is_past(struct chapters *s)
{
	return s->settings.draft && panel_trouble(s) && inspection_is_stale(s);
}

static bool
wants_discover(struct chapters *s)
{
	if (look_of(s))
		return nas_look_obstacle(look_of(s)) || lun_missing(s);
	return panel_word(s, s->page) > VIEW_OK || s->settings.draft || target_is_open(s);
}

static bool
target_button(struct chapters *s, enum panel_focus which, struct page_button *ret)
{
	const struct page_button discover = {
		_("Discover"), _("Enter asks the NAS for its targets and LUNs. It only reads."),
		discover_press,
	};

	if (!is_nas(s) || panel_is_busy(s) || s->w->offline)
		return false;
	if (which == ON_NEXT && lacks_route(s))
		*ret = (struct page_button){
			_("Apply"), _("Enter goes to chapter 1, and applies it."), machines_press };
	else if (which == ON_NEXT && trouble_is_past(s))
		*ret = (struct page_button){
			_("Next"), _("Enter shows the next chapter, and changes nothing."),
			next_press };
	else if (which == ON_NEXT ? wants_discover(s)
				  : lacks_route(s) || !(wants_discover(s) || panel_has_work(s) ||
							s->settings.draft))
		*ret = discover;
	else if (which == ON_MIDDLE && wants_discover(s))
		*ret = (struct page_button){
			_("Apply"),
			_("Enter applies the chapters up to this one, without Discover."),
			apply_press };
	return ret->press;
}

/* ---- what is shown ---- */

static void
data_say(struct chapters *s, struct page_lines *out)
{
	const struct target_page *p = page_of(s);

	for (const struct lun_line *l = p->lines; l < p->lines + p->nlines; l++) {
		if (!l->found || !*l->section || l->found->verdict == LUN_EMPTY ||
		    !target_is_open(s))
			continue;
		CLEANUP(freep) char *text = xasprintf(
			_("LUN %u is not empty. The build asks for its name, %s, and ERASES it."),
			l->found->number, l->section);

		page_say(out, ROLE_FAIL, text);
	}
}

static void
found_say(struct chapters *s, struct page_lines *out)
{
	const struct target_page *p = page_of(s);
	CLEAN_STR luns = STR_INIT(PANEL_TEXT_BYTES);

	for (const struct lun_line *l = p->lines; l < p->lines + p->nlines; l++)
		if (l->found && *l->section)
			str_addf(&luns, "%s%s (%s)", luns.len ? ", " : "", l->label, l->section);
	CLEANUP(freep) char *text = xasprintf(_("Discover has found %s."), str_text(&luns));

	if (luns.len)
		page_say(out, ROLE_OK, text);
}

static bool
target_say(struct chapters *s, struct page_lines *out)
{
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES), size = STR_INIT(64);
	const struct lun *missing = lun_missing(s);

	if (!is_nas(s))
		return false;
	if (lacks_route(s)) {
		str_addf(&text, _("No machine reaches %s yet. If that address is right, apply "
				  "chapter 1, which gives the nodes their addresses."),
			 target_of(s)->portal);
		page_say(out, ROLE_WARN, str_text(&text));
		return true;
	}
	if (discover_obstacle_say(look_of(s), out))
		return true;
	if (missing) {
		typed_size_add(&size, missing->size);
		str_addf(&text,
			 _("The NAS has no LUN %u of %s. Create it there, or give its use to "
			   "another LUN."),
			 missing->number, str_text(&size));
		page_say(out, ROLE_FAIL, str_text(&text));
		return true;
	}
	data_say(s, out);
	if (all_is_found(s) && (!panel_trouble(s) || trouble_is_past(s)) &&
	    !(s->outcome.known && s->outcome.page == s->page)) {
		found_say(s, out);
		return true;
	}
	if (!wants_discover(s) || panel_trouble(s))
		return false;
	page_say(out, ROLE_TEXT,
		 lacks_secret(s)
			 ? _("Enter the CHAP secret, then press Discover.")
			 : _("Discover checks these values on the NAS, and lists its LUNs."));
	return true;
}

/* A small screen needs those rows for the list of IQNs. */
static const char *
target_purpose(struct chapters *s)
{
	if (!is_nas(s))
		return facts_purpose(&s->w->ws.model, chapters_chapter(s)->chapter);
	return paint_screen().h < ROOMY_ROWS
		       ? "" : _("The NAS exports disks (LUNs) for the VMs and for the quorum.");
}

static const char *
target_lacks(struct chapters *s)
{
	const struct model *m = draft_shown(s);
	const struct nas_look *k = page_of(s)->look;
	const struct target *t;

	vec_each(t, &m->targets)
		if (nas_target_is_missing(s->w, m, t) &&
		    !(k && nas_look_is_of(k, m, t) && nas_look_luns(k)))
			return _("The target has not been found on the NAS yet. Create it there, "
				 "and press Discover.");
	return NULL;
}

static int
table_rows(struct chapters *s, int w)
{
	const struct area none = { .w = w };

	return is_nas(s) ? access_paint(s, draft_shown(s), target_of(s), look_of(s), &none) : -1;
}

static void
table_paint(struct chapters *s, const struct area *a)
{
	access_paint(s, draft_shown(s), target_of(s), look_of(s), a);
}

static void
target_forget(void *state)
{
	nas_look_free(((struct target_page *)state)->look);
}

const struct page_type page_target = {
	.id = "target",
	.size = sizeof(struct target_page),
	.forget = target_forget,
	.open = target_open,
	.update = target_update,
	.commit = target_commit,
	.purpose = target_purpose,
	.table_rows = table_rows,
	.table_paint = table_paint,
	.say = target_say,
	.button = target_button,
	.lacks = target_lacks,
};
