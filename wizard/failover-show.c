/* The course of "Watch a failover", from the drill's phases, the status and probes of the VMs. */
#include "wizard/failover-show.h"

#include <string.h>
#include "base/nls.h"
#include "engine/drill/downtime.h"
#include "engine/view/wording.h"
#include "wizard/cockpit/cockpit.h"

enum {
	TICK_MS = 1000,
	COUNTDOWN_S = 4,  /* of real time */
	ISOLATED_SPEED = 4, /* times as fast: Hyper-V waits four minutes for a silent node */
	LINGER_MS = 6000, /* so that the chart ends with some replies */
};

static int64_t
now_ms(const struct failover_show *f)
{
	return loop_now_ms(f->x->w->loop);
}

/* A second of real time on the simulated clock. */
static int64_t
second_ms(const struct failover_show *f)
{
	return f->x->w->setup.speed ? f->x->w->setup.speed : 1000;
}

static bool
is_hyperv(const struct failover_show *f)
{
	return f->x->w->ws.model.cluster.platform == PLATFORM_HYPERV;
}

static int
vm_compare(const void *left, const void *right)
{
	const struct show_vm *a = left, *b = right;

	return strverscmp(a->vm->name, b->vm->name);
}

static void
vms_list(struct failover_show *f, const struct status *s, const struct drill_view *v)
{
	struct wizard *w = f->x->w;
	const struct status_vm *guest;
	struct show_vm *one;

	f->vms.n = 0;
	vec_each(guest, &s->vms) {
		const struct node *node = model_node(&w->ws.model, guest->node);

		if (!guest->vm || !node || !status_is_active(guest))
			continue;
		vec_push(&f->vms, ((struct show_vm){ .vm = guest->vm, .node = node }));
		if (!strcmp(guest->name, v->args->vm))
			f->victim = node;
	}
	if (f->vms.n)
		qsort(f->vms.at, f->vms.n, sizeof *f->vms.at, vm_compare);
	vec_each(one, &f->vms)
		if ((one->lost = one->node == f->victim))
			downtimes_add(f->probes, one->vm);
}

static bool
has_phase(const struct drill_view *v, enum drill_phase_id id)
{
	for (size_t i = 0; i < v->nphases; i++)
		if (v->phases[i].id == id)
			return true;
	return false;
}

/* True once all are back. A VM without an address is back when it runs. */
static bool
vms_follow(struct failover_show *f, const struct status *s)
{
	struct show_vm *one;
	const struct status_vm *guest;
	bool all = true;

	vec_each(one, &f->vms) {
		const struct gaps *g = downtimes_of(f->probes, one->vm);

		vec_each(guest, &s->vms) {
			const struct node *node = model_node(s->model, guest->node);

			if (guest->vm != one->vm || !node || !status_is_active(guest))
				continue;
			one->node = node;
			if (node != f->victim)
				one->back |= g ? g->tail && gaps_longest(g)
					       : guest->state == GUEST_RUNNING;
		}
		all &= !one->lost || one->back;
	}
	return all;
}

static void
stage_follow(struct failover_show *f, const struct status *s, const struct drill_view *v)
{
	const struct show_vm *one;
	bool all_back = vms_follow(f, s), was_waiting = f->stage == SHOW_DETECTED;
	struct wizard *w = f->x->w;

	f->stage = has_phase(v, PHASE_FENCE)    ? SHOW_FENCED
		   : has_phase(v, PHASE_DETECT) ? SHOW_DETECTED
						: SHOW_SILENT;
	vec_each(one, &f->vms)
		if (one->lost && one->node != f->victim)
			f->stage = SHOW_STARTING;
	if (is_hyperv(f) && !f->x->hurried && was_waiting != (f->stage == SHOW_DETECTED))
		loop_clock_virtual(w->loop, w->setup.speed * (was_waiting ? 1 : ISOLATED_SPEED));
	if (all_back && has_phase(v, PHASE_ANSWER) && !f->over_ms)
		f->over_ms = now_ms(f) + LINGER_MS;
	if (!f->over_ms || (f->x->runs && now_ms(f) < f->over_ms))
		return;
	f->stage = SHOW_OVER;
	f->downtime_ms = v->outage_ms;
	activity_hurry(w);
}

static void
tick(void *ctx)
{
	struct failover_show *f = ctx;
	struct wizard *w = f->x->w;
	const struct status *s = w->cockpit->status;
	struct drill_view v;

	f->timer = 0;
	drill_view(f->x->drill, &v);
	if (s && !v.deed_ms)
		vms_list(f, s, &v);
	else if (s)
		stage_follow(f, s, &v);
	if (!f->x->begun && (now_ms(f) >= f->cut_ms || f->x->stopping))
		f->begin(f->x);
	w->front->changed(w);
	if (!f->x->runs || f->stage == SHOW_OVER) {
		f->probes = downtimes_free(f->probes);
		return;
	}
	/* The cockpit's own pace would miss the start of the VMs. */
	if (!w->cockpit->look && (f->stage >= SHOW_FENCED || !v.deed_ms))
		cockpit_look(w->cockpit, true);
	f->timer = loop_timer_add(w->loop, TICK_MS, tick, f);
}

struct failover_show *
failover_show_new(struct activity *x)
{
	struct failover_show *f = xcalloc(1, sizeof *f);
	struct wizard *w = x->w;

	f->x = x;
	f->probes = downtimes_new(&(struct downtimes_spec){
		.loop = w->loop, .sv = w->ws.sv, .model = &w->ws.model, .world = w->ws.world,
		.emulated = true,
	});
	return f;
}

void
show_count_down(struct failover_show *f, void (*begin)(void *ctx))
{
	f->begin = begin;
	f->cut_ms = now_ms(f) + COUNTDOWN_S * second_ms(f);
	f->timer = loop_timer_add(f->x->w->loop, 0, tick, f);
}

struct failover_show *
failover_show_free(struct failover_show *f)
{
	if (!f)
		return NULL;
	loop_timer_del(f->x->w->loop, f->timer);
	downtimes_free(f->probes);
	vec_free(&f->vms);
	free(f);
	return NULL;
}

/* ---- words ---- */

static void
result_add(struct str *out, const struct failover_show *f, size_t lost)
{
	CLEAN_STR time = STR_INIT(64);

	duration_add(&time, f->downtime_ms);
	str_addf(out, P_("%zu VM restarted on another node.",
			 "%zu VMs restarted on the other nodes.", lost), lost);
	str_addc(out, ' ');
	str_addf(out, _("%s was down for %s."), f->x->args.vm, str_text(&time));
}

enum role
show_headline_add(struct str *out, const struct failover_show *f)
{
	int64_t left_s = (f->cut_ms - now_ms(f) + second_ms(f) - 1) / second_ms(f);
	const struct show_vm *one;
	size_t lost = 0;

	if (!f->victim) {
		str_add(out, _("Asking the hypervisors."));
		return ROLE_BUSY;
	}
	const char *node = f->victim->name;

	vec_each(one, &f->vms)
		lost += one->lost;
	switch (f->stage) {
	case SHOW_COUNTDOWN:
		str_addf(out, _("%s loses power in %d s."), node, left_s > 1 ? (int)left_s : 1);
		return ROLE_WARN;
	case SHOW_SILENT:
		str_addf(out, _("%s has lost power, and is silent."), node);
		return ROLE_FAIL;
	case SHOW_DETECTED:
		str_addf(out, is_hyperv(f) ? _("The cluster has isolated %s.")
					   : _("The cluster is fencing %s."), node);
		return ROLE_WARN;
	case SHOW_FENCED:
		str_addf(out, is_hyperv(f) ? _("%s is declared down.") : _("%s is fenced."), node);
		return ROLE_WARN;
	case SHOW_STARTING:
		str_addf(out, P_("%zu VM is starting on another node.",
				 "%zu VMs are starting on the other nodes.", lost), lost);
		return ROLE_BUSY;
	default:
		result_add(out, f, lost);
		return ROLE_CHANGED;
	}
}

const char *
show_explanation(const struct failover_show *f)
{
	switch (f->stage) {
	case SHOW_COUNTDOWN: return _("Its VMs will crash, and nobody will touch anything.");
	case SHOW_SILENT: return _("The other nodes wait for its heartbeat until a time-out.");
	case SHOW_DETECTED:
		return is_hyperv(f) ? _("It may only have a network failure, so the cluster waits.")
				    : _("It must be off for certain, or a VM could run twice.");
	case SHOW_FENCED: return _("Its VMs can now start elsewhere.");
	case SHOW_STARTING: return _("They boot from the shared storage, as after a power cut.");
	default:
		if (f->x->runs)
			return _("The node is being powered on again.");
		return _("This shows the end of the failover. The node is on again now.");
	}
}

const char *
show_node_word(const struct failover_show *f, const struct node *n, enum role *ret_role)
{
	bool online = n != f->victim || f->stage == SHOW_COUNTDOWN;

	*ret_role = online ? ROLE_OK : ROLE_FAIL;
	if (online)
		return _("online");
	if (f->stage == SHOW_SILENT)
		return _("OFF");
	if (f->stage == SHOW_DETECTED)
		return is_hyperv(f) ? _("OFF, isolated") : _("OFF, unclean");
	return is_hyperv(f) ? _("OFF, down") : _("OFF, fenced");
}
