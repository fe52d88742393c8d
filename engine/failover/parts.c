/* Finds the parts that can fail in the cluster file. */
#include "engine/failover/parts.h"

#include "base/nls.h"
#include "engine/model/hyperv.h"

struct failover_loss
failover_both(const struct failover_loss *a, const struct failover_loss *b)
{
	return (struct failover_loss){
		.hosts = a->hosts | b->hosts,
		.orderly = a->orderly && b->orderly,
		.disks = a->disks | b->disks,
		.qdevice = a->qdevice || b->qdevice,
		.storage = a->storage || b->storage,
	};
}

static bool
target_has_vms(const struct model *m, const struct target *t)
{
	const struct vm *vm;

	vec_each(vm, &m->vms) {
		const struct lun *l = model_lun(m, vm->lun);

		if (l && vm->state == PRESENT && !strcmp(l->target, t->name))
			return true;
	}
	return false;
}

static struct failover_loss
target_loss(const struct failover *f, const struct target *t)
{
	struct failover_loss loss = { 0 };

	if (t->state != PRESENT)
		return loss;
	loss.storage = target_has_vms(f->model, t);
	for (size_t i = 0; i < MAILBOXES_MAX; i++)
		if (f->disk_luns[i] && !strcmp(f->disk_luns[i]->target, t->name))
			loss.disks |= 1u << i;
	return loss;
}

struct failover_loss
failover_machine_loss(const struct failover *f, const char *name)
{
	const struct model *m = f->model;
	const struct node *sharing = f->share_is_witness ? hyperv_share_node(m) : NULL;
	struct failover_loss loss = {
		.hosts = failover_bit(f, name),
		.disks = sharing && !strcmp(sharing->name, name),
		.qdevice = f->qdevice_votes && !strcmp(m->quorum.vote, name),
	};
	const struct target *t;

	vec_each(t, &m->targets)
		if (*t->node && !strcmp(t->node, name)) {
			struct failover_loss served = target_loss(f, t);

			loss = failover_both(&loss, &served);
		}
	return loss;
}

void
failover_hosts_lose(const struct failover *f, uint64_t hosts, struct failover_loss *loss)
{
	for (int i = 0; i < (int)f->n; i++)
		if (failover_has(hosts, i)) {
			struct failover_loss more = failover_machine_loss(f, f->hosts[i].name);

			more.orderly = loss->orderly;
			*loss = failover_both(loss, &more);
		}
}

/* One machine may be a host, and serve targets, the file share witness and the quorum device. */
static void
machine_add(struct failover_parts *parts, const struct failover *f, const char *name)
{
	struct failover_loss loss = failover_machine_loss(f, name);
	enum failover_kind kind = loss.hosts ? FAILOVER_NODE : FAILOVER_MACHINE;
	const struct failover_part *p;

	vec_each(p, &parts->all)
		if (p->kind == kind && !strcmp(p->name, name))
			return;
	vec_push(&parts->all, ((struct failover_part){ name, kind, loss }));
}

static void
storage_add(struct failover_parts *parts, const struct failover *f)
{
	const struct lun *disks[MAILBOXES_MAX];
	size_t count = model_mailboxes(f->model, disks);
	const struct target *t;

	for (size_t i = 0; i < count; i++)
		vec_push(&parts->all, ((struct failover_part){ disks[i]->name, FAILOVER_LUN,
							       { .disks = 1u << i } }));
	vec_each(t, &f->model->targets) {
		struct failover_part part = { t->name, FAILOVER_TARGET, target_loss(f, t) };

		if (!part.loss.disks && !part.loss.storage)
			continue;
		if (model_node(f->model, t->node))
			machine_add(parts, f, t->node);
		else
			vec_push(&parts->all, part);
	}
}

void
failover_parts_init(struct failover_parts *parts, const struct failover *f)
{
	const struct quorum *q = &f->model->quorum;
	const struct node *sharing = hyperv_share_node(f->model);

	*parts = (struct failover_parts){ 0 };
	for (size_t i = 0; i < f->n; i++)
		machine_add(parts, f, f->hosts[i].name);
	storage_add(parts, f);
	if (*q->share && sharing)
		machine_add(parts, f, sharing->name);
	else if (*q->share)
		vec_push(&parts->all,
			 ((struct failover_part){ q->share, FAILOVER_MACHINE, { .disks = 1 } }));
	if (f->qdevice_votes)
		machine_add(parts, f, q->vote);
}

void
failover_parts_done(struct failover_parts *parts)
{
	vec_free(&parts->all);
}

static enum failover_verdict
hypervisor_judge(const struct model *m, const char *name, struct str *why)
{
	CLEANUP(failover_done) struct failover f;
	CLEAN_STR reason = STR_INIT(512);

	failover_init(&f, m, false);
	struct failover_loss loss = failover_machine_loss(&f, name);
	enum failover_verdict verdict = loss.hosts ? failover_after(&f, &loss) : FAILOVER_HOLDS;

	if (why && verdict != FAILOVER_HOLDS) {
		failover_reason_add(&reason, &f, &loss);
		str_addf(why, _("without %s: %s"), name, str_text(&reason));
	}
	return verdict;
}

enum failover_verdict
failover_file_judge(const struct model *m, struct str *why)
{
	enum failover_verdict worst = FAILOVER_HOLDS;
	const struct node *n, *weakest = NULL;

	vec_each(n, &m->nodes) {
		enum failover_verdict verdict = hypervisor_judge(m, n->name, NULL);

		if (verdict > worst) {
			worst = verdict;
			weakest = n;
		}
	}
	return weakest ? hypervisor_judge(m, weakest->name, why) : worst;
}

void
failover_running_add(struct str *out, const struct model *m, const char *vm)
{
	CLEAN_STR why = STR_INIT(PATH_SIZE);

	if (failover_file_judge(m, &why) == FAILOVER_HOLDS)
		str_addf(out, _("%s is running, and the cluster protects it."), vm);
	else
		str_addf(out, _("%s is running, but a hypervisor is a single point of failure "
				"(%s)."), vm, str_text(&why));
}
