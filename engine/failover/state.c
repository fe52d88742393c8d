/* The description of a cluster that the failover rules work on. */
#include "engine/failover/failover.h"
#include "engine/model/fence.h"

void
failover_init(struct failover *f, const struct model *m, bool leaving_too)
{
	const struct node *n;

	*f = (struct failover){
		.model = m,
		.platform = m->cluster.platform,
		.share_is_witness = *m->quorum.share != '\0',
		.fencing = true,
		.memory_limits = strcmp(m->hypervisor.overcommit, "allow") != 0,
	};
	f->disks = f->share_is_witness ? 1 : model_mailboxes(m, f->disk_luns);
	if (f->platform == PLATFORM_LINUX && model_node(m, m->quorum.vote))
		f->qdevice_votes = 1;
	vec_each(n, &m->nodes)
		if ((n->roles & ROLE_HYPERVISOR) && (leaving_too || n->state == PRESENT) &&
		    f->n < NODES_MAX)
			failover_host_add(f, n->name)->fence_device = node_has_fence(m, n);
}

void
failover_copy(struct failover *to, const struct failover *from)
{
	const struct failover_vm *v;

	*to = *from;
	memset(&to->vms, 0, sizeof to->vms);
	vec_each(v, &from->vms)
		vec_push(&to->vms, *v);
}

void
failover_done(struct failover *f)
{
	vec_free(&f->vms);
}

struct failover_host *
failover_host_add(struct failover *f, const char *name)
{
	if (f->n == NODES_MAX)
		return NULL;
	f->hosts[f->n] = (struct failover_host){
		.name = name, .votes = 1, .member = true, .takes_vms = true,
	};
	return &f->hosts[f->n++];
}

struct failover_vm *
failover_vm_add(struct failover *f, const char *name, const struct vm *vm)
{
	struct failover_vm *v = vec_add(&f->vms);

	*v = (struct failover_vm){ .name = name, .vm = vm, .host = FAILOVER_NOWHERE,
				   .wanted = true };
	if (vm) {
		v->priority = vm->priority;
		v->memory_known = true;
		v->memory_bytes = vm->memory;
	}
	return v;
}

void
failover_vms_add(struct failover *f)
{
	const struct vm *vm;

	vec_each(vm, &f->model->vms)
		if (vm->state == PRESENT)
			failover_vm_add(f, vm->name, vm);
}

int
failover_host(const struct failover *f, const char *name)
{
	for (size_t i = 0; i < f->n; i++)
		if (!strcmp(f->hosts[i].name, name))
			return (int)i;
	return FAILOVER_NOWHERE;
}

uint64_t
failover_bit(const struct failover *f, const char *name)
{
	int host = failover_host(f, name);

	return host == FAILOVER_NOWHERE ? 0 : UINT64_C(1) << host;
}

struct failover_vm *
failover_vm(const struct failover *f, const char *name)
{
	struct failover_vm *v;

	vec_each(v, &f->vms)
		if (!strcmp(v->name, name))
			return v;
	return NULL;
}

uint64_t
failover_members(const struct failover *f)
{
	uint64_t members = 0;

	for (size_t i = 0; i < f->n; i++)
		members |= (uint64_t)f->hosts[i].member << i;
	return members;
}
