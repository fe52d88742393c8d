/* Ticks off the setup sheet of a NAS, from a probe or from the tasks of a run. */
#include <stdlib.h>
#include <string.h>

#include "base/nls.h"
#include "engine/model/field.h"
#include "engine/view/nassheet.h"

enum { FOUND_MAX = 2048 };

static void
item_set(struct nas_item *item, enum nas_state state, const char *found)
{
	item->state = state;
	free(item->found);
	item->found = found && *found ? xstrdup(found) : NULL;
}

/* ---- from a probe ---- */

static const struct probe_target *
target_find(const struct probe_result *r, const char *iqn)
{
	const struct probe_target *t;

	vec_each(t, &r->targets)
		if (!strcmp(t->iqn, iqn))
			return t;
	return NULL;
}

static const struct probe_lun *
lun_find(const struct probe_target *t, unsigned number)
{
	const struct probe_lun *l;

	vec_each(l, &t->luns)
		if (l->number == number)
			return l;
	return NULL;
}

static void
target_missing(struct nas_item *item, const struct probe_result *r)
{
	CLEAN_STR text = STR_INIT(FOUND_MAX);
	const struct probe_target *t;

	str_add(&text, r->targets.n ? _("the portal offers the admin host only:")
				    : _("the portal offers the admin host no target"));
	vec_each(t, &r->targets)
		str_addf(&text, " %s", t->iqn);
	item_set(item, NAS_WRONG, str_text(&text));
}

static void
lun_tick(struct nas_item *item, const struct probe_target *t)
{
	const struct probe_lun *l = lun_find(t, item->lun->number);
	CLEAN_STR text = STR_INIT(FOUND_MAX);

	if (l && l->size_bytes == item->lun->size && l->wwid[0]) {
		item_set(item, NAS_OK, l->wwid);
		return;
	}
	if (l && l->err.code) {
		str_add(&text, l->err.what);
	} else if (l && l->size_bytes != item->lun->size) {
		str_addf(&text, _("it has %llu bytes"), (unsigned long long)l->size_bytes);
	} else if (l) {
		str_add(&text, _("it reports no WWID"));
	} else {
		str_add(&text, t->luns.n ? _("not found; the target has:")
					 : _("the target has no LUN"));
		vec_each(l, &t->luns) {
			str_addf(&text, "%s LUN %u, ", l == t->luns.at ? "" : ";", l->number);
			size_print(l->size_bytes, &text);
		}
	}
	item_set(item, NAS_WRONG, str_text(&text));
}

static void
reservations_tick(struct nas_sheet *s, struct nas_item *item, const struct probe_target *t)
{
	enum nas_state state = NAS_OK;
	const struct nas_item *other;

	vec_each(other, &s->items) {
		const struct probe_lun *l = other->lun ? lun_find(t, other->lun->number) : NULL;

		if (l && l->pr.known && !l->pr.supported)
			state = NAS_WRONG;
		else if (other->lun && state == NAS_OK && (!l || !l->pr.known))
			state = NAS_OPEN;
	}
	item_set(item, state, NULL);
}

/* The items that only a login to the target can decide. */
static void
login_tick(struct nas_sheet *s, struct nas_item *item, const struct probe_target *t)
{
	bool chap = t->auth_needed || t->auth_failed;

	if (t->err.code) {
		if (item->kind == (chap ? NAS_CHAP : NAS_CONSOLE))
			item_set(item, NAS_WRONG, t->err.what);
	} else if (item->kind == NAS_CHAP || item->kind == NAS_CONSOLE) {
		item_set(item, NAS_OK, NULL);
	} else if (item->kind == NAS_LUN) {
		lun_tick(item, t);
	} else if (item->kind == NAS_RESERVATIONS) {
		reservations_tick(s, item, t);
	}
}

void
nas_sheet_probed(struct nas_sheet *s, const struct probe_result *r, const struct err *err)
{
	const struct probe_target *t = target_find(r, s->target->iqn);
	bool silent = !r->listed && !r->targets.n;
	struct nas_item *item;

	vec_each(item, &s->items) {
		if (item->state == NAS_MANUAL)
			continue;
		if (item->kind == NAS_PORTAL)
			item_set(item, silent ? NAS_WRONG : NAS_OK, silent ? err->what : NULL);
		else if (item->kind == NAS_TARGET && t)
			item_set(item, NAS_OK, NULL);
		else if (item->kind == NAS_TARGET && !silent)
			target_missing(item, r);
		else if (t)
			login_tick(s, item, t);
	}
}

bool
nas_sheet_probed_anonymously(struct nas_sheet *s, const struct probe_result *r)
{
	const struct probe_target *t = target_find(r, s->target->iqn);
	struct nas_item *item;

	vec_each(item, &s->items)
		if (item->kind == NAS_CHAP && t && !t->err.code)
			item_set(item, NAS_WRONG,
				 _("the target also accepts a login without CHAP"));
	return t && t->auth_needed;
}

static bool
target_is_missing(const struct nas_sheet *s)
{
	const struct nas_item *item;

	vec_each(item, &s->items)
		if (item->kind == NAS_TARGET)
			return item->state == NAS_WRONG;
	return false;
}

/* The nodes' names are tried from one address. A NAS that refuses it may still accept theirs. */
void
nas_sheet_offered(const struct nas_sheet *s, struct nas_item *item, const struct probe_result *r)
{
	if (target_find(r, s->target->iqn))
		item_set(item, NAS_OK,
			 _("the target is offered to this IQN; apply tests its login"));
	else if (!r->listed || target_is_missing(s))
		item_set(item, NAS_MANUAL, NULL);
	else
		item_set(item, NAS_WRONG, _("the target is not offered to this IQN"));
}

/* ---- from a run ---- */

/* Judges the item by the target's tasks that give the fact: those of its node or LUN, or all. */
static void
tasks_tick(const struct nas_sheet *s, struct nas_item *item, const struct plan *p, const char *fact)
{
	size_t all = 0, done = 0;
	struct task **each;

	vec_each(each, &p->tasks) {
		const struct task *t = *each;

		if (t->undo || !t->lun || strcmp(t->lun->target, s->target->name) ||
		    !task_gives(t, fact) || (item->node && t->node != item->node) ||
		    (item->lun && t->lun != item->lun))
			continue;
		all++;
		done += t->state == TASK_OK || t->state == TASK_CHANGED;
		if ((item->lun || item->node) &&
		    (t->state == TASK_FAILED || (item->lun && t->state == TASK_TODO))) {
			item_set(item, NAS_WRONG, t->reason ? t->reason : t->err.what);
			return;
		}
	}
	/* One inspected LUN proves the portal, the target and the login. */
	if (done && (done == all || !strcmp(fact, "lun.probed")))
		item_set(item, NAS_OK, NULL);
}

void
nas_sheet_of_task(const struct plan *p, const struct task *t, int columns, struct str *out)
{
	const struct target *target = t->lun ? model_target(p->model, t->lun->target) : NULL;
	struct nas_sheet s;
	struct nas_item *item;

	if (!target || target->kind != TARGET_NAS || strcmp(t->step->chapter->id, "target"))
		return;
	nas_sheet_init(&s, p->model, target);
	vec_each(item, &s.items) {
		if (item->kind == NAS_NODE || item->kind == NAS_SESSIONS)
			tasks_tick(&s, item, p, "lun.connected");
		else if (item->kind == NAS_RESERVATIONS)
			tasks_tick(&s, item, p, "lun.reserved");
		else if (item->state == NAS_OPEN)
			tasks_tick(&s, item, p, "lun.probed");
	}
	nas_sheet_text(&s, columns, out);
	nas_sheet_done(&s);
}
