/* Steps of kind action in the simulated world: what "[sim] sets" changes, the moves that they
 * carry out, and the downtime that these cause. */
#include <stdio.h>
#include <string.h>
#include "backends/sim/simcluster.h"
#include "backends/sim/simintent.h"
#include "backends/sim/simguest.h"
#include "base/wall.h"
#include "engine/model/names.h"

enum { LINE_BYTES = 1024, LIVE_MS = 1100 };

static const struct action_args no_args;

static const struct action_args *
args_of(const struct task *t)
{
	return t->action ? t->action : &no_args;
}

void
sim_vm_id(const struct sim *s, const struct vm *vm, char out[PATH_SIZE])
{
	if (s->model->cluster.platform == PLATFORM_LINUX)
		names_vm_resource(vm, out);
	else
		str_put(out, PATH_SIZE, vm->name);
}

void
sim_event(struct sim *s, int64_t at_ms, const char *node, const char *kind, const char *text)
{
	CLEAN_STR line = STR_INIT(LINE_BYTES);
	size_t at = 0;

	/* Virtual time runs ahead of the date, so it goes on from the last event. */
	if (!s->epoch_ms) {
		int64_t now = wall_now() * 1000;

		for (const char *e; (e = sim_world_next(&s->world, "event", &at));)
			now = atoll(e) + 1000 > now ? atoll(e) + 1000 : now;
		s->epoch_ms = now - at_ms;
	}
	str_addf(&line, "%013lld\t%s\t%s\t%s", (long long)(s->epoch_ms + at_ms), *node ? node : "-",
		 kind, text);
	sim_world_put(&s->world, "event", str_text(&line), true);
}

/* ---- [sim] sets ---- */

static const char *
set_word(const struct exec *e, const struct task *t, const char *word)
{
	const struct action_args *a = args_of(t);
	const char *text = word;

	if (!strcmp(word, "{node}"))
		text = a->node ? a->node : e->on->name;
	else if (!strcmp(word, "{vm}"))
		text = t->vm ? t->vm->name : a->vm;
	else if (!strcmp(word, "{text}"))
		text = a->text;
	return text ? text : "-";
}

/* True if the world was so already. */
static bool
line_set(struct sim_world *w, const char *kind, const char *name, const char *value, bool there,
	 bool change)
{
	const char *was = sim_world_get(w, kind, name);
	bool so = value ? (was && !strcmp(was, value)) == there
			: sim_world_has(w, kind, name) == there;

	if (change && !so && value)
		sim_world_set(w, kind, name, there ? value : NULL);
	else if (change && !so)
		sim_world_put(w, kind, name, there);
	return so;
}

/* "[no] KIND NAME [VALUE]", where the NAME * is every machine. True if the world was so already. */
static bool
set_one(struct exec *e, const struct task *t, char *item, bool change)
{
	struct sim_world *w = &e->on->sim->world;
	char *rest = NULL, *kind = strtok_r(item, " ", &rest);
	bool there = !kind || strcmp(kind, "no") != 0;

	kind = there ? kind : strtok_r(NULL, " ", &rest);
	const char *name = strtok_r(NULL, " ", &rest), *value = strtok_r(NULL, " ", &rest);

	if (!kind || !name)
		return true;
	value = value ? set_word(e, t, value) : NULL;
	if (strcmp(name, "*") != 0)
		return line_set(w, kind, set_word(e, t, name), value, there, change);
	const struct node *n;
	bool so = true;

	vec_each(n, &e->on->sim->model->nodes)
		so &= line_set(w, kind, n->name, value, there, change);
	return so;
}

static bool
sets_of_task(struct exec *e, const struct task *t, bool change)
{
	CLEANUP(freep) char *sets = xstrdup(t->step->sim_sets ? t->step->sim_sets : "");
	bool so = true;

	for (char *rest = sets, *item; (item = strsep(&rest, ","));)
		so &= set_one(e, t, item, change);
	return so;
}

/* A task for several VMs has none of its own. */
static bool
sets_each(struct exec *e, const struct task *t, bool change)
{
	struct task one = *t;
	bool so = true;

	if (t->vm || t->step->per != FOR_VM)
		return sets_of_task(e, t, change);
	vec_each(one.vm, &e->on->sim->model->vms) {
		CLEANUP(freep) char *column = xasprintf("\t%s\n", one.vm->name);

		if (strstr(args_of(t)->vms, column))
			so &= sets_of_task(e, &one, change);
	}
	return so;
}

/* ---- action.moves ---- */

struct move {
	char vm[NAME_SIZE]; /* "" = a guest outside the cluster */
	const char *id, *how, *from, *to;
	bool was_awaited; /* it has booted in an earlier wave */
};

/* Cuts the next line off the table. */
static bool
move_next(const struct sim *s, const struct sim_cluster *c, char **table, struct move *m)
{
	char *line = strsep(table, "\n"), id[PATH_SIZE];
	const struct failover_vm *v;

	*m = (struct move){ .id = strsep(&line, "\t") };
	m->how = strsep(&line, "\t");
	m->from = strsep(&line, "\t");
	m->to = strsep(&line, "\t");
	if (!m->to)
		return false;
	vec_each(v, &c->f.vms) {
		simcluster_vm_id(s, v->name, id);
		if (!strcmp(id, m->id))
			str_put(m->vm, sizeof m->vm, v->name);
	}
	return true;
}

/* The name of the guest outside the cluster that the line stops; NULL if none runs. */
static const char *
move_guest(const struct sim *s, const struct move *m)
{
	const char *name = str_starts(m->id, "guest:") ? m->id + strlen("guest:") : m->id;

	return !*m->vm && sim_world_get(&s->world, "guest", name) ? name : NULL;
}

static bool
move_is_reboot(const struct move *m)
{
	return !strcmp(m->how, "restart") && !strcmp(m->from, m->to);
}

static bool
was_rebooted(const struct sim *s, const char *vm)
{
	for (size_t i = 0; i < s->rebooted.n; i++)
		if (s->rebooted.at[i] == hash64(vm, strlen(vm)))
			return true;
	return false;
}

static bool
move_is_pending(const struct sim *s, const struct move *m)
{
	char owner[NAME_SIZE];

	if (!*m->vm)
		return move_guest(s, m);
	if (move_is_reboot(m))
		return !was_rebooted(s, m->vm);
	if (!strcmp(m->how, "start") && sim_world_get(&s->world, "paused", m->vm))
		return true;
	simdrill_owner(s, m->vm, owner);
	return strcmp(m->to, "-") && strcmp(m->to, owner);
}

/* Prints the what-if. True if a VM is not where it should go. */
static bool
moves_pending(struct exec *e, const struct task *t)
{
	const struct action_args *a = args_of(t);
	CLEANUP(freep) char *table = xstrdup(a->moves ? a->moves : "");
	bool cold = e->fault && e->fault->kind == FAULT_STOPS, pending = false;
	struct sim *s = e->on->sim;
	struct move m;

	if (!*table && !a->whatif)
		return false;
	CLEANUP(simcluster_done) struct sim_cluster c;

	simcluster_init(&c, s);
	if (a->whatif)
		s->rebooted.n = 0;
	for (char *rest = table; move_next(s, &c, &rest, &m);) {
		pending |= move_is_pending(s, &m);
		if (a->whatif)
			exec_say(e, "@%s row\twhatif\t%s\t%s\t%s\t%s", e->req.nonce, m.id,
				 cold && !strcmp(m.how, "live") ? "restart" : m.how, m.from, m.to);
	}
	return pending;
}

static void
move_do(struct sim *s, const struct move *m)
{
	struct sim_pause pause = { model_vm(s->model, m->vm), loop_now_ms(s->loop) };
	bool live = !strcmp(m->how, "live");

	if (move_guest(s, m))
		sim_world_set(&s->world, "guest", move_guest(s, m), NULL);
	if (!*m->vm)
		return;
	if (live) {
		pause.until_ms += LIVE_MS + (int64_t)(hash64(m->id, strlen(m->id)) % 400);
	} else if (!strcmp(m->how, "start") && sim_world_get(&s->world, "paused", m->vm)) {
		sim_world_set(&s->world, "paused", m->vm, NULL);
	} else {
		pause.until_ms += m->was_awaited ? 0 : SIM_GUEST_BOOT_MS;
		/* A VM that is saved and restored keeps its memory. */
		if (move_is_reboot(m) || !pause.vm || strcmp(pause.vm->offline_action, "save") != 0)
			simcluster_vm_end(s, m->vm);
	}
	if (move_is_reboot(m))
		vec_push(&s->rebooted, hash64(m->vm, strlen(m->vm)));
	if (pause.vm)
		vec_push(&s->pauses, pause);
	if (strcmp(m->to, "-") != 0)
		sim_world_own(&s->world, m->vm, m->to);
	simcluster_had(s, m->from, m->vm, false);
	if (live && sim_world_has(&s->world, "standby", m->from))
		sim_world_set(&s->world, "home", m->vm, m->from);
}

/* If the destination of a migration dies, Pacemaker restarts the VM on its source. Hyper-V lets it
 * run there. */
static void
move_abort(struct sim *s, struct move *m)
{
	sim_world_put(&s->world, "down", m->to, true);
	m->how = "restart";
	m->to = m->from;
	if (s->model->cluster.platform == PLATFORM_LINUX)
		move_do(s, m);
}

/* A node that is resumed forgets the VMs that had left it. */
static void
homes_forget(struct sim *s, const struct sim_cluster *c)
{
	const struct failover_vm *vm;

	vec_each(vm, &c->f.vms) {
		const char *home = sim_world_get(&s->world, "home", vm->name);

		if (home && !sim_world_has(&s->world, "standby", home))
			sim_world_set(&s->world, "home", vm->name, NULL);
	}
}

/* ---- verbs ---- */

/* Only Hyper-V marks a VM that is stopped for a revert. */
static bool
marks_boot(const struct sim *s, const struct task *t)
{
	return s->model->cluster.platform == PLATFORM_HYPERV && args_of(t)->text &&
	       !strcmp(args_of(t)->text, "boot");
}

bool
simaction_check(struct exec *e, const struct task *t)
{
	bool pending = moves_pending(e, t);

	if (!strcmp(t->step->chapter->id, "backup"))
		return simvmbackup_check(e, t);
	if (simupdate_has(t))
		return simupdate_check(e, t);
	if (t->step->sim_rows && word_in("status updates", t->step->sim_rows))
		simupdate_status(e);
	if (t->step->sim_rows && word_in(t->step->sim_rows, "status")) {
		simintent_status(e);
		simobstacle_status(e);
		simjobs_status(e);
		simvmbackup_status(e);
		simsnapshot_status(e);
	}
	if (t->step->sim_rows && word_in(t->step->sim_rows, "backup"))
		simbackup_rows(e);
	if (t->step->sim_rows)
		simstatus_rows(e, t);
	if (!strcmp(t->step->id, "operate/stop") && t->vm && !marks_boot(e->on->sim, t))
		pending |= sim_world_has(&e->on->sim->world, "bootdue", t->vm->name);
	return sets_each(e, t, false) && !pending;
}

/* The object's name ends with its line. */
static void
order_log(struct exec *e, const char *object)
{
	struct sim *s = e->on->sim;
	CLEANUP(freep) char *name = xstrndup(object, strcspn(object, "\n"));
	CLEAN_STR order = STR_INIT(2 * PATH_SIZE);
	char id[PATH_SIZE];

	simcluster_vm_id(s, name, id);
	str_addf(&order, "%s %s", e->req.tasks[0]->step->name, name);
	simintent_verb_add(&order, e, strcmp(e->req.tasks[0]->step->name, "join") ? id : "cluster");
	sim_event(s, loop_now_ms(s->loop), e->on->name, "order", order.s);
}

bool
simaction_role_log(struct exec *e, const struct vm *vm, const char *action)
{
	struct sim *s = e->on->sim;
	CLEAN_STR verb = STR_INIT(PATH_SIZE);
	char id[PATH_SIZE];

	sim_vm_id(s, vm, id);
	simintent_verb_add(&verb, e, id);
	CLEANUP(freep) char *order = xasprintf("%s %s%s", action, vm->name, str_text(&verb));

	if (verb.len)
		sim_event(s, loop_now_ms(s->loop), e->on->name, "order", order);
	return verb.len > 0;
}

void
simaction_apply(struct exec *e)
{
	struct sim *s = e->on->sim;
	const struct task *t = e->req.tasks[0];
	const struct action_args *a = args_of(t);
	CLEANUP(freep) char *table = xstrdup(a->moves ? a->moves : "");
	CLEANUP(simcluster_done) struct sim_cluster c;
	struct move m;

	simcluster_init(&c, s);
	if (!strcmp(t->step->chapter->id, "backup")) {
		simvmbackup_apply(e, t);
		return;
	}
	if (simupdate_has(t))
		simupdate_apply(e, t);
	sets_each(e, t, true);
	if (word_in("operate/stop operate/start", t->step->id) && t->vm)
		sim_world_put(&s->world, "bootdue", t->vm->name, marks_boot(s, t));
	for (char *rest = table; move_next(s, &c, &rest, &m);) {
		bool forced = a->option && !strcmp(a->option, "force") && *m.vm;

		if (!strcmp(t->step->name, "start"))
			simintent_boot(s, m.id);
		m.was_awaited = simguest_is_awaited(s, t, model_vm(s->model, m.vm));
		sim_world_put(&s->world, SIM_FORCED_OFF, m.vm, forced);
		if (forced)
			simcluster_vm_end(s, m.vm);
		if (!strcmp(m.how, "live") && sim_world_has(&s->world, "dies", m.to))
			move_abort(s, &m);
		else
			move_do(s, &m);
	}
	homes_forget(s, &c);
	simguest_waves_warn(e, t);
	if (a->vm || !a->vms)
		order_log(e, a->vm ? a->vm : a->node ? a->node : e->on->name);
	else
		for (const char *at = a->vms; (at = strchr(at, '\t')); at++)
			order_log(e, at + 1);
}

void
simaction_remarks(struct exec *e, const struct task *t)
{
	const struct sim_world *w = &e->on->sim->world;
	const char *node;
	size_t at = 0;

	if (t->vm && t->vm->state == PRESENT && task_gives(t, "ha.started") &&
	    sim_world_has(w, "stopped", t->vm->name))
		exec_say(e, "@%s warn\tstopped-on-purpose\t%s", e->req.nonce, t->vm->name);
	if (task_gives(t, "backup.ready") && !t->undo)
		simrestore_advise(e);
	if (task_gives(t, "cluster.storage") && sim_world_has(w, "halted", "cluster"))
		exec_say(e, "@%s halted", e->req.nonce);
	while ((node = sim_world_next(w, "standby", &at))) {
		if (task_gives(t, "reach") || task_gives(t, "cluster.storage"))
			exec_say(e, "@%s drained\t%s", e->req.nonce, node);
		if (task_gives(t, "cluster.storage"))
			exec_say(e, "@%s warn\tdrained\t%s", e->req.nonce, node);
	}
}

bool
simaction_silences(const struct sim *s, const struct vm *vm)
{
	const struct sim_pause *p;

	vec_each(p, &s->pauses)
		if (!strcmp(p->vm->name, vm->name) && loop_now_ms(s->loop) < p->until_ms)
			return true;
	return sim_world_has(&s->world, "stopped", vm->name) || simguest_is_mute(s, vm) ||
	       sim_world_get(&s->world, "paused", vm->name) ||
	       sim_world_has(&s->world, "halted", "cluster");
}
