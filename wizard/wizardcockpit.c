/* The wizard as the host of its cockpit: the lock, the map, and the verdict of the first screen. */
#include "wizard/wizardcockpit.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "wizard/change.h"
#include "wizard/pings.h"
#include "wizard/reread.h"
#include "wizard/vmguide.h"

/* ---- the map ---- */

static void
map_set(struct viewmap *m, enum tristate *known, bool is, int64_t *changed_ms)
{
	if (*known == (is ? TELL_YES : TELL_NO))
		return;
	*known = is ? TELL_YES : TELL_NO;
	*changed_ms = loop_now_ms(m->loop);
	m->changes++;
}

static void
map_node_feed(struct viewmap *m, const struct status *s, const struct status_node *n)
{
	struct map_node *known = viewmap_node(m, n->node->name);
	const char *word = n->state == MEMBER_UNKNOWN || n->state == MEMBER_ONLINE
				   ? NULL : member_state_word(n->state, s->model->cluster.platform);

	map_set(m, &known->reached, n->answers, &known->changed_ms);
	if (n->answers)
		known->link = LINK_UP;
	if (n->state != MEMBER_UNKNOWN)
		map_set(m, &known->member, status_is_member(n), &known->changed_ms);
	if (word != known->condition)
		known->changed_ms = loop_now_ms(m->loop);
	known->condition = word;
}

static void
map_vm_feed(struct viewmap *m, const struct status *s, const struct status_vm *v)
{
	struct map_vm *known = v->vm ? viewmap_vm(m, v->vm->name) : NULL;
	const struct node *node = status_is_active(v) ? model_node(s->model, v->node) : NULL;

	if (!known || v->state == GUEST_UNKNOWN)
		return;
	map_set(m, &known->started, status_is_running(v), &known->changed_ms);
	if (node != known->node)
		known->changed_ms = loop_now_ms(m->loop);
	known->node = node;
	known->pinged &= v->state != GUEST_STOPPED;
}

static bool
list_has(const char *list, const char *name)
{
	CLEANUP(freep) char *all = xasprintf(", %s,", list), *one = xasprintf(", %s,", name);

	return strstr(all, one) != NULL;
}

static void
map_lun_feed(struct viewmap *m, const struct status *s, const struct status_lun *l)
{
	struct map_lun *known = viewmap_lun(m, l->name);
	const struct status_space *p;
	struct map_hold *h;

	if (!known)
		return;
	vec_each(p, &s->spaces)
		if (p->kind == SPACE_LUN && !strcmp(p->name, l->name) && known->shared != TELL_NO)
			map_set(m, &known->shared, true, &known->changed_ms);
	vec_each(h, &known->holds) {
		const struct status_node *n = status_node(s, h->node->name);

		if (n && (n->answers || n->state >= MEMBER_OFFLINE))
			map_set(m, &h->logged_in,
				n->answers && !list_has(l->lost_on, h->node->name),
				&known->changed_ms);
	}
}

/* A status cannot tell a stopped cluster from reinstalled machines, but this step's check can. */
static void
doubt_check(void *wizard)
{
	static const char *const only[] = { "cluster/create", NULL };
	struct wizard *w = wizard;
	const struct status_node *n;

	if (!w->doubts_cluster || w->running)
		return;
	const struct status *s = w->cockpit->status;
	bool may_be_bare = s && !s->model->cluster.adopted && !w->change &&
			   !cockpit_acts(w->cockpit);

	w->doubts_cluster = false;
	if (!may_be_bare)
		return;
	vec_each(n, &s->nodes)
		if (!n->answers || n->service)
			return;
	w->doubts_cluster = wizard_run(w, MODE_CHECK, &(struct selection){ .only = only }, NULL);
	w->checked = false;
}

static void
looked(void *ctx, const struct status *s)
{
	struct wizard *w = ctx;
	const struct status_node *n;
	const struct status_vm *v;
	const struct status_lun *l;

	vec_each(n, &s->nodes)
		map_node_feed(w->map, s, n);
	vec_each(v, &s->vms)
		map_vm_feed(w->map, s, v);
	vec_each(l, &s->luns)
		map_lun_feed(w->map, s, l);
	if (*s->address_on)
		map_set(w->map, &w->map->address, true, &w->map->changed_ms);
	if (s->fencing)
		map_set(w->map, &w->map->fencing, true, &w->map->changed_ms);
	if (w->doubts_cluster)
		loop_defer(w->loop, doubt_check, w);
	w->cockpit->file_changed |= reread_suits_cockpit(w);
	pings_look(w);
	w->front->changed(w);
}

static void
sample(void *ctx, const struct vm *vm, int32_t rtt_us)
{
	pings_take(ctx, vm->name, rtt_us);
}

/* ---- the lock ---- */

int
wizard_home_find(struct wizard *w, struct err *err)
{
	struct workspace *ws = &w->ws;

	workspace_unrecord(ws);
	if (home_find(&ws->home, &ws->model, ws->path, ws->world, err))
		return err->code;
	ws->folder = ws->home.folder;
	ws->pins = ws->home.pins;
	return 0;
}

/* A cockpit that only watches shows what other commands have done to a simulated cluster. */
static void
idle(void *ctx)
{
	struct wizard *w = ctx;
	struct err err = { 0 };

	if (w->ws.world == WORLD_SIMULATED) {
		w->setup.sv->world_close();
		wizard_world_enter(w, &err);
	}
	if (!err.code)
		return;
	fprintf(stderr, _("bascule: %s\n"), err.what);
	w->code = EXIT_FAILED;
	loop_stop(w->loop);
}

bool
wizard_change_only_waits(const struct wizard *w)
{
	return w->change && w->running && run_is_lent(w->run);
}

static int
acting(void *ctx, struct err *err)
{
	struct wizard *w = ctx;

	if (w->change && !wizard_change_only_waits(w))
		return err_set(err, E_BUSY, "%s", _("A run is in progress; Ctrl-C stops it."));
	if (wizard_checking(w))
		wizard_abort(w);
	if (w->ws.lock >= 0 && w->cockpit->jobs.n)
		return err_set(err, E_BUSY, "%s",
			       _("A job is changing the cluster. Try again in a moment."));
	if (w->ws.journal)
		return workspace_lock(&w->ws, err);
	int code = workspace_record(&w->ws, err);

	if (code)
		workspace_unlock(&w->ws);
	return code;
}

static void
acted(void *ctx, const struct operation *op, int code)
{
	struct wizard *w = ctx;

	if (!op || operation_has_lock(op))
		workspace_unlock(&w->ws);
	if (!op || !(op->file_changed || operation_has_newer_file(op)))
		return;
	if (op != w->cockpit->op || w->change || cockpit_owes_steps(w->cockpit))
		w->cockpit->file_changed = true;
	else
		change_reload(w, op->request.object, code);
}

/* A check changes nothing, and gives way to an action. */
static bool
busy(void *ctx)
{
	const struct wizard *w = ctx;

	return w->running && !wizard_checking(w) && !wizard_change_only_waits(w);
}

struct cockpit *
wizard_cockpit_new(struct wizard *w)
{
	return cockpit_new(&(struct cockpit_host){
		.ws = &w->ws,
		.asker = w->asker,
		.speed = w->setup.speed,
		.edits = !w->setup.cockpit && !w->ws.model.cluster.adopted,
		.overlaps = true,
		.busy = busy,
		.idle = w->setup.cockpit ? idle : NULL,
		.acting = acting,
		.acted = acted,
		.looked = looked,
		.sample = sample,
		.ctx = w,
	});
}

bool
wizard_cockpit_forbids(struct wizard *w)
{
	bool acts = cockpit_acts(w->cockpit) || cockpit_owes_steps(w->cockpit) || w->change;

	if (w->setup.cockpit)
		w->front->note(w, _("Only the wizard does this: run 'bascule FILE'."));
	else if (acts)
		w->front->note(w, _("An action is in progress; Ctrl-C stops it."));
	return w->setup.cockpit || acts;
}

int
wizard_offer_begin(struct wizard *w, const struct offer *o, struct err *err)
{
	if (change_prepare(w, err))
		return err->code;
	if (o->kind == OFFER_VM)
		return vm_guide_open(w, w->cockpit->status, o->purpose, o->request.object, err);
	if (o->kind == OFFER_REVERT)
		return change_revert(w, err);
	if (o->kind == OFFER_APPLY)
		change_begin(w, o->request.object, "");
	return 0;
}

/* ---- the first screen ---- */

struct evidence {
	const struct plan *plan;
	bool built;
};

static int
task_weigh(void *ctx, const struct journal_task *last)
{
	struct evidence *e = ctx;
	const struct task *t = word_in("ok changed", last->state) ? plan_task(e->plan, last->key)
								  : NULL;

	e->built |= t && task_gives(t, "cluster.storage");
	return e->built;
}

bool
wizard_opens_in_cockpit(const struct wizard *w)
{
	struct evidence e = { w->ws.plan, w->ws.model.cluster.adopted };

	if (w->anew)
		return false;
	if (w->ws.journal)
		journal_latest(w->ws.journal, 0, task_weigh, &e, NULL);
	return e.built;
}

/* ---- the verdict ---- */

/* While a hypervisor is down, the check may not get as far as the cluster. */
static bool
cluster_is_likely(const struct wizard *w)
{
	const struct map_node *n;
	bool reached = false, missed = false;

	vec_each(n, &w->map->nodes) {
		if (n->member == TELL_YES)
			return true;
		reached |= (n->node->roles & ROLE_HYPERVISOR) && n->reached == TELL_YES;
		missed |= n->reached != TELL_YES;
	}
	return w->ws.model.cluster.adopted || (reached && missed);
}

bool
wizard_verdict_look(struct wizard *w)
{
	if (!w->cockpit || w->leaving || (!cluster_is_likely(w) && !w->cockpit->status))
		return false;
	cockpit_look(w->cockpit, !w->cockpit->watching);
	return true;
}

const struct status *
wizard_verdict(const struct wizard *w)
{
	const struct status *s = w->cockpit ? w->cockpit->status : NULL;

	if (!s || (w->running && !wizard_checking(w)))
		return NULL;
	return s->expected || status_trouble(s, "halted") || w->map->address == TELL_YES ? s : NULL;
}
