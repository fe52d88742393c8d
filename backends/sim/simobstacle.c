/* The simulated counterpart of steps/lib/obstacles.*. It keeps these "setting" lines in the world:
 * "lun(VM) LUN", "source(VM) LINE", "slot(TARGET:NUMBER) LUN" and "applied(N) ENTRY". */
#include <string.h>
#include "backends/sim/simcluster.h"
#include "backends/sim/simintent.h"
#include "engine/model/timers.h"
#include "engine/model/upload.h"
#include "engine/plan/param.h"

enum { EXPORT_MIB = 2048 };

static bool
has_fact(const struct sim *s, const char *fact, const char *object)
{
	CLEANUP(freep) char *text = xasprintf("%s(%s)", fact, object);

	return sim_world_has(&s->world, "fact", text);
}

/* The next member that the cluster file lacks. *at begins as 0. */
static bool
unlisted_next(const struct sim *s, size_t *at, char name[NAME_SIZE])
{
	static const char start[] = "cluster.member(";

	for (const char *fact; (fact = sim_world_next_fact(&s->world, start, at));) {
		str_put(name, NAME_SIZE, fact + strlen(start));
		name[strcspn(name, ")")] = '\0';
		if (!model_node(s->model, name))
			return true;
	}
	return false;
}

static void
members_tell(struct exec *e)
{
	const struct sim_world *w = &e->on->sim->world;
	char name[NAME_SIZE];

	for (size_t at = 0; unlisted_next(e->on->sim, &at, name);) {
		bool off = sim_world_has(w, "down", name) || sim_world_has(w, "outside", name);

		exec_say(e, "@%s obstacle\tmember\t%s\t%s", e->req.nonce, name,
			 off ? "offline" : "online");
	}
}

static void
luns_tell(struct exec *e)
{
	const struct sim *s = e->on->sim;
	const struct vm *vm;

	vec_each(vm, &s->model->vms) {
		const char *lun = simdisks_lun(s, vm);

		if (strcmp(lun, vm->lun) != 0)
			exec_say(e, "@%s obstacle\tlun\t%s\t%s", e->req.nonce, vm->name, lun);
	}
}

/* Without a LUN, it is on the first one for VMs. */
static void
holder_tell(struct exec *e, const char *name, const char *lun)
{
	const struct lun *l;

	vec_each(l, &e->on->sim->model->luns)
		lun = !lun && l->use == LUN_VM ? l->name : lun;
	if (lun)
		exec_say(e, "@%s obstacle\tholder\t%s\t%s", e->req.nonce, name, lun);
}

static void
unlisted_vms_tell(struct exec *e)
{
	static const char start[] = "ha.role(";
	const struct sim *s = e->on->sim;
	size_t at = 0;

	for (const char *fact; (fact = sim_world_next_fact(&s->world, start, &at));) {
		fact += strlen(start);
		CLEANUP(freep) char *name = xstrndup(fact, strlen(fact) - 1);
		CLEANUP(freep) char *key = xasprintf("vm/define(%s)", name);
		const char *address = simvalues_applied(s, key, "vm.address");

		CLEANUP(freep) char *lun_key = xasprintf("lun(%s)", name);
		const char *lun = sim_world_setting(&s->world, lun_key);

		if (model_vm(s->model, name))
			continue;
		exec_say(e, "@%s obstacle\tvm\t%s\t%s", e->req.nonce, name, address ? address : "");
		holder_tell(e, name, lun);
	}
}

static void
source_record(struct sim *s, const struct task *t)
{
	CLEANUP(freep) char *key = xasprintf("source(%s)", t->vm->name);
	CLEAN_STR source = STR_INIT(2 * PATH_SIZE);

	param_text(s->model, t->node, t->lun, t->target, t->vm, "vm.source", &source, NULL);
	sim_world_set(&s->world, "setting", key, source.len ? source.s : NULL);
}

/* The VM whose disks are in the folder of that name, or NULL. The caller frees it. */
static char *
disks_owner(const struct sim *s, const char *vm)
{
	static const char start[] = "vm.disk(";
	const char *fact;

	for (size_t at = 0; (fact = sim_world_next_fact(&s->world, start, &at));) {
		char *name = xstrndup(fact + strlen(start), strcspn(fact + strlen(start), ")"));

		if (simintent_is_same_name(s, name, vm))
			return name;
		free(name);
	}
	return NULL;
}

static void
folder_tell(struct exec *e, const struct task *t)
{
	const struct sim *s = e->on->sim;
	const char *vm = t->vm->name;

	if (has_fact(s, "ha.role", vm))
		return;
	CLEANUP(freep) char *owner = disks_owner(s, vm);
	CLEANUP(freep) char *key = xasprintf("source(%s)", owner ? owner : vm);
	CLEANUP(freep) char *folder = simintent_folder(s, vm);
	CLEANUP(freep) char *copy = simintent_copy_find(s, folder);
	CLEAN_STR source = STR_INIT(2 * PATH_SIZE);
	const char *was = sim_world_setting(&s->world, key);

	if (!copy && !owner)
		return;
	param_text(s->model, t->node, t->lun, t->target, t->vm, "vm.source", &source, NULL);
	bool is_own = !source.len || copy || (was && !strcmp(was, source.s));

	exec_say(e, "@%s obstacle\t%s\t%s\t%s", e->req.nonce, is_own ? "disks" : "other-disks", vm,
		 folder);
}

static void
export_tell(struct exec *e, const struct vm *vm)
{
	const char *mib = sim_world_get(&e->on->sim->world, "export", vm->export);

	if (*vm->export && !upload_is_named(vm->export) &&
	    !has_fact(e->on->sim, "vm.disk", vm->name))
		exec_say(e, "@%s value\tvm.export_memory\t%llu", e->req.nonce,
			 (mib ? strtoull(mib, NULL, 10) : EXPORT_MIB) << 20);
}

static char *
slot_key(const struct lun *l)
{
	return xasprintf("slot(%s:%u)", l->target, l->number);
}

/* A LUN whose section was only deleted is still served under its number. */
static void
slot_tell(struct exec *e, const struct task *t)
{
	const struct sim *s = e->on->sim;
	CLEANUP(freep) char *key = slot_key(t->lun);
	const char *earlier = sim_world_setting(&s->world, key);
	CLEAN_STR wwid = STR_INIT(WWID_SIZE);
	struct task other = *t;
	struct lun lun = *t->lun;

	if (!earlier || model_lun(s->model, earlier))
		return;
	str_put(lun.name, sizeof lun.name, earlier);
	other.lun = &lun;
	sim_expand(e, &other, "6001405{hash}", strlen("6001405{hash}"), &wwid);
	exec_say(e, "@%s value\tlun.wwid\t%s", e->req.nonce, wwid.s);
}

static void
upload_ask(struct exec *e, const struct task *t, const char *source)
{
	CLEAN_STR path = STR_INIT(2 * PATH_SIZE);

	if (!source || !upload_is_named(source))
		return;
	upload_path_add(&path, e->on->sim->model, t->vm, source);
	exec_say(e, "@%s upload\t%s", e->req.nonce, str_text(&path));
}

static void
uploads_ask(struct exec *e, const struct task *t)
{
	if (t->action)
		upload_ask(e, t, t->action->text);
	else if (task_gives(t, "vm.disk") && !has_fact(e->on->sim, "vm.disk", t->vm->name))
		for (size_t i = 0; upload_source(t->vm, i); i++)
			upload_ask(e, t, upload_source(t->vm, i));
}

static void
guests_tell(struct exec *e)
{
	size_t at = 0;

	for (const char *line; (line = sim_world_next(&e->on->sim->world, "guest", &at));) {
		CLEANUP(freep) char *copy = xstrdup(line);
		char *rest = copy;
		const char *name = strsep(&rest, "\t"), *node = strsep(&rest, "\t");

		if (!node || strcmp(node, e->on->name) != 0 ||
		    has_fact(e->on->sim, "ha.role", name))
			continue;
		exec_say(e, "@%s obstacle\tguest\t%s", e->req.nonce, name);
		if (!rest || !str_ends(rest, "\tno"))
			holder_tell(e, name, NULL);
	}
}

static const char *
entry_get(const struct exec *e, unsigned i)
{
	CLEANUP(freep) char *key = xasprintf("applied(%u)", i);

	return sim_world_setting(&e->on->sim->world, key);
}

/* The index of this node's newest entry. The world has one list, whose newest entry the nodes in
 * its lines "away NODE" have missed. */
static unsigned
entry_first(const struct exec *e, struct str *away)
{
	unsigned i = 0;

	for (const char *entry; (entry = entry_get(e, i)) && str_starts(entry, "away "); i++)
		str_addf(away, "%s ", entry + strlen("away "));
	return i + word_in(str_text(away), e->on->name);
}

static void
history_tell(struct exec *e)
{
	CLEAN_STR away = STR_INIT(ABSENCE_SIZE);
	unsigned first = entry_first(e, &away);

	for (unsigned i = 0; entry_get(e, i); i++)
		if (i >= first || str_starts(entry_get(e, i), "away "))
			exec_say(e, "@%s applied\t%s", e->req.nonce, entry_get(e, i));
}

void
simobstacle_status(struct exec *e)
{
	CLEAN_STR away = STR_INIT(ABSENCE_SIZE);
	const char *entry = entry_get(e, entry_first(e, &away));

	if (entry && away.len)
		exec_say(e, "@%s row\tapplied\t%d\t%s", e->req.nonce,
			 (int)strtol(entry, NULL, 10), away.s);
}

static void
outside_use_tell(struct exec *e, const struct task *t)
{
	CLEANUP(freep) char *kind = xasprintf("uses\t%s", e->on->name);
	const char *user = sim_world_get(&e->on->sim->world, kind, t->lun->name);

	if (user)
		exec_say(e, "@%s obstacle\tused\t%s\t%s", e->req.nonce, t->lun->name, user);
}

void
simobstacle_tell(struct exec *e, const struct task *t)
{
	const struct sim *s = e->on->sim;

	if (t->vm)
		uploads_ask(e, t);
	if (t->vm && !t->undo && !t->by_hand && task_gives(t, "vm.disk")) {
		folder_tell(e, t);
		export_tell(e, t->vm);
	}
	if (!t->undo && (task_gives(t, "target.lun") || task_gives(t, "lun.connected")))
		slot_tell(e, t);
	if (!t->undo && task_gives(t, "lun.connected") && !s->model->cluster.adopted)
		outside_use_tell(e, t);
	if (t->vm && !t->undo && task_gives(t, "vm.disk") && !has_fact(s, "vm.disk", t->vm->name) &&
	    has_fact(s, "cluster.storage", t->vm->lun))
		simvmbackup_obstacle(e, t->vm->name);
	if (s->model->cluster.adopted || !task_gives(t, t->undo ? "cluster.member" : "reach"))
		return;
	guests_tell(e);
	if (t->undo || !has_fact(s, "cluster.member", e->on->name))
		return;
	history_tell(e);
	if (s->model->cluster.platform == PLATFORM_HYPERV &&
	    sim_world_has(&s->world, "outside", e->on->name)) {
		exec_say(e, "@%s obstacle\tstopped\t%s", e->req.nonce, e->on->name);
		return;
	}
	members_tell(e);
	luns_tell(e);
	unlisted_vms_tell(e);
}

void
simobstacle_keep_history(struct exec *e)
{
	static const char call[] = "\nhistory_keep '";
	const char *at = strstr(e->req.script, call);

	if (!at)
		return;
	at += strlen(call);
	CLEANUP(freep) char *text = xstrndup(at, strcspn(at, "'"));
	char *rest = text;

	/* The empty line at the end removes its entry, which ends the list. */
	for (unsigned i = 0; rest; i++) {
		CLEANUP(freep) char *key = xasprintf("applied(%u)", i);
		const char *entry = strsep(&rest, "\n");

		sim_world_set(&e->on->sim->world, "setting", key, *entry ? entry : NULL);
	}
}

bool
simobstacle_evicts(const struct sim *s, const struct task *t)
{
	char name[NAME_SIZE];

	return !t->undo && !s->model->cluster.adopted && task_gives(t, "cluster.member") &&
	       unlisted_next(s, &(size_t){ 0 }, name);
}

bool
simobstacle_guest_refuses(struct exec *e, const struct task *t)
{
	const struct failover_vm *v;
	char *const *reason;
	bool minds = false;

	vec_each(reason, &t->step->hands)
		minds |= !strcmp(*reason, "guests");
	if (!minds)
		return false;
	CLEANUP(simcluster_done) struct sim_cluster c;

	simcluster_init(&c, e->on->sim);
	vec_each(v, &c.f.vms)
		if (v->host != FAILOVER_NOWHERE && !strcmp(c.f.hosts[v->host].name, e->on->name)) {
			exec_say(e, "@%s reason\tguests\t%s\t%s", e->req.nonce, e->on->name,
				 v->name);
			return true;
		}
	return false;
}

void
simobstacle_begun(struct sim *s, const struct task *t)
{
	char name[NAME_SIZE];

	if (t->vm && task_gives(t, "vm.disk")) {
		CLEANUP(freep) char *key = xasprintf("lun(%s)", t->vm->name);

		sim_world_set(&s->world, "setting", key, t->vm->lun);
		if (!has_fact(s, "vm.disk", t->vm->name))
			source_record(s, t);
	}
	if (t->vm && task_gives(t, "vm.defined") && !strcmp(t->vm->install, "done"))
		source_record(s, t);
	if (task_gives(t, "lun.connected") && !*t->lun->wwid) {
		CLEANUP(freep) char *key = slot_key(t->lun);

		sim_world_set(&s->world, "setting", key, t->lun->name);
	}
	for (size_t at = 0; task_gives(t, "cluster.member") && unlisted_next(s, &at, name);) {
		CLEANUP(freep) char *fact = xasprintf("cluster.member(%s)", name);
		CLEANUP(freep) char *key = xasprintf("%s(%s)", t->step->id, name);

		if (!sim_world_has(&s->world, "fact", fact))
			continue;
		sim_world_put(&s->world, "fact", fact, false);
		sim_world_put(&s->world, "done", key, false);
		sim_world_put(&s->world, "standby", name, false);
		at = 0;
	}
}

void
simobstacle_undone(struct sim *s, const struct task *t)
{
	if (t->vm && task_gives(t, "vm.disk")) {
		CLEANUP(freep) char *key = xasprintf("lun(%s)", t->vm->name);

		sim_world_set(&s->world, "setting", key, NULL);
	}
	if (task_gives(t, "lun.connected") && (!t->node || t->node->state == PRESENT)) {
		CLEANUP(freep) char *key = slot_key(t->lun);

		sim_world_set(&s->world, "setting", key, NULL);
	}
}

const char *
simobstacle_drill_lacks(const struct exec *e, const struct task *t)
{
	const struct model *m = e->on->sim->model;
	const char *variant = e->req.drill ? e->req.drill->variant : "";
	bool needs_heartbeat = !strcmp(variant, "heartbeat") ||
			       m->cluster.platform == PLATFORM_HYPERV;
	const struct network *n;

	if (!strcmp(variant, "reservation") && !timers_reserve(m))
		return "no-reservation";
	if (strcmp(t->step->name, "partition") != 0 ||
	    (!needs_heartbeat && strcmp(variant, "storage") != 0))
		return NULL;
	vec_each(n, &m->networks)
		if (n->use == (needs_heartbeat ? NET_HEARTBEAT : NET_STORAGE))
			return NULL;
	return "no-network";
}
