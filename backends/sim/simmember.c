/* The simulated cluster: which nodes are quorate members, and who holds a disk or VM. */
#include <string.h>
#include "backends/sim/simcluster.h"
#include "engine/failover/failover.h"

const char *
sim_object_name(const struct task *t)
{
	return t->vm ? t->vm->name : t->lun ? t->lun->name : t->target ? t->target->name : "-";
}

bool
sim_is_lost(const struct sim *s, const struct node *node)
{
	struct sim_node *const *n;

	vec_each(n, &s->nodes)
		if ((*n)->node == node && (*n)->down_until_ms > loop_now_ms(s->loop))
			return true;
	return faults_silence(&s->faults, node->name) ||
	       sim_world_has(&s->world, "down", node->name);
}

static bool
candidates_are_quorate(const struct sim *s, const struct task *t)
{
	const struct node *qdevice = model_node(s->model, s->model->quorum.vote);
	struct failover_loss lost = { .qdevice = qdevice && sim_is_lost(s, qdevice) };
	CLEANUP(failover_done) struct failover f;

	failover_init(&f, s->model, false);
	f.n = 0;
	for (size_t i = 0; i < t->candidates.n; i++)
		if (failover_host_add(&f, t->candidates.at[i]->name))
			lost.hosts |= (uint64_t)sim_is_lost(s, t->candidates.at[i]) << i;
	return failover_quorum(&f, &lost).quorate;
}

/* While the cluster is built, the task's candidates stand for its members. */
static bool
exec_is_quorate(const struct exec *e, const struct task *here)
{
	const struct sim *s = e->on->sim;

	if (here->step->kind == KIND_ACTION)
		return simstatus_quorate(s, e->on->node);
	return candidates_are_quorate(s, here) &&
	       (sim_is_preview(e, here) || sim_needs_hold(s, here)) &&
	       !(e->fault && e->fault->kind == FAULT_APART);
}

/* The first candidate after `from` that is there; NULL = from the beginning. */
static const struct node *
sim_next_owner(const struct sim *s, const struct task *t, const char *from)
{
	const struct node *first = NULL;
	bool passed = !from;

	for (size_t i = 0; i < t->candidates.n; i++) {
		const struct node *n = t->candidates.at[i];
		bool there = !sim_is_lost(s, n);

		if (there && passed)
			return n;
		first = first || !there ? first : n;
		passed |= from && !strcmp(n->name, from);
	}
	return first;
}

static bool
node_has_left(const struct sim *s, const struct node *n)
{
	CLEANUP(freep) char *fact = xasprintf("cluster.member(%s)", n->name);

	return n->state != PRESENT && !sim_world_has(&s->world, "fact", fact);
}

/* An object moves when its node is lost or has left, and where a fault says so. */
static const char *
exec_owner(struct exec *e, const struct task *t)
{
	struct sim *s = e->on->sim;
	const char *object = sim_object_name(t), *owner = sim_world_owner(&s->world, object);
	const struct node *now = owner ? model_node(s->model, owner) : NULL;
	bool moves = e->fault && e->fault->kind == FAULT_MOVE;

	if (!now || moves || sim_is_lost(s, now) || node_has_left(s, now)) {
		now = sim_next_owner(s, t, owner);
		if (!now)
			return "";
		if (!sim_is_preview(e, t))
			sim_world_own(&s->world, object, now->name);
	}
	return now->name;
}

static bool
is_stopped_on_linux(const struct sim *s, const struct task *t)
{
	return s->model->cluster.platform == PLATFORM_LINUX && t->vm &&
	       sim_world_has(&s->world, "stopped", t->vm->name);
}

void
sim_claims(struct exec *e, const struct task *here)
{
	bool quorate = exec_is_quorate(e, here);
	bool twice = e->fault && e->fault->kind == FAULT_TWICE;

	exec_say(e, "@%s member\t%s", e->req.nonce, quorate ? "quorate" : "no");
	if (quorate && word_in("operate/move operate/start operate/stop", here->step->id) &&
	    e->on->sim->model->cluster.platform == PLATFORM_LINUX &&
	    sim_world_has(&e->on->sim->world, "standby", e->on->name))
		exec_say(e, "@%s member\tdrained", e->req.nonce);
	if (here->step->on != ON_OWNER || !quorate)
		return;
	const struct node *owner = model_node(e->on->sim->model, exec_owner(e, here));
	/* A leaving node is not asked, so any other answers for what it still holds. */
	bool is_free = owner && owner->state != PRESENT;
	const char *other = is_free || is_stopped_on_linux(e->on->sim, here) ? "free" : "no";

	exec_say(e, "@%s owner\t%s", e->req.nonce,
		 (owner && !strcmp(owner->name, e->on->name)) || twice ? "yes" : other);
}

/* True for a line such as "done initiator/connect(NODE,vm)". */
static bool
line_is_of_node(const char *line, const char *node)
{
	size_t n = strlen(node);
	const char *key = line + strcspn(line, "\t");
	CLEANUP(freep) char *kind = xstrndup(line, (size_t)(key - line));

	if (!*key++ || !word_in("done fact setting applied", kind))
		return false;
	for (const char *c = key + strcspn(key, "(\t"); *c == '(' || *c == ',';
	     c += 1 + strcspn(c + 1, ",)"))
		if (!strncmp(c + 1, node, n) && (c[1 + n] == ',' || c[1 + n] == ')'))
			return true;
	return false;
}

/* Its VMs fail over, and then nothing is left of what was done on it. */
static void
node_reinstall(struct sim *s, const char *node)
{
	struct sim_world *w = &s->world;

	sim_world_put(w, "down", node, true);
	simcluster_recover(s);
	sim_world_put(w, "down", node, false);
	sim_world_put(w, "standby", node, false);
	for (size_t i = w->lines.n; i-- > 0;) {
		if (!line_is_of_node(w->lines.at[i], node))
			continue;
		CLEANUP(freep) char *kind = xstrdup(w->lines.at[i]);
		char *text = strchr(kind, '\t');

		*text++ = '\0';
		sim_world_put(w, kind, text, false);
	}
}

void
simmember_reinstall(struct sim *s)
{
	const struct fault *fault;

	vec_each(fault, &s->faults.all)
		if (fault->kind == FAULT_REINSTALLED && model_node(s->model, fault->where))
			node_reinstall(s, fault->where);
}
