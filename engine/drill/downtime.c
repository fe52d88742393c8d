/* One ping for each VM, and the gaps between its answers. */
#include "engine/drill/downtime.h"

struct probed {
	struct downtimes *all;
	const struct vm *vm;
	struct ping *ping;
	struct gaps gaps;
	bool failed;
};

struct downtimes {
	struct downtimes_spec spec;
	struct asker nobody;
	struct transport *via; /* NULL = the admin host */
	bool routed, unroutable;
	VEC(struct probed *) vms;
};

static void
decline(void *front, const struct ask *question, ask_answer_fn answer, void *ctx)
{
	(void)front;
	(void)question;
	answer(ctx, NULL);
}

static void
on_sample(void *ctx, const struct ping_sample *s)
{
	struct probed *p = ctx;

	gaps_add(&p->gaps, s);
	if (p->all->spec.on_sample)
		p->all->spec.on_sample(p->all->spec.ctx, p->vm, s->rtt_us);
}

static void
on_number(void *ctx, const struct ping_number *n)
{
	(void)ctx;
	(void)n;
}

static void
on_fail(void *ctx, const struct err *err)
{
	(void)err;
	((struct probed *)ctx)->failed = true;
}

/* A hypervisor would reach its own VMs too easily. */
static void
route_find(struct downtimes *d)
{
	const struct downtimes_spec *s = &d->spec;
	const struct node *n;
	struct err err = { 0 };

	d->routed = true;
	vec_each(n, &s->model->nodes) {
		if ((n->roles & ROLE_HYPERVISOR) || n->state != PRESENT)
			continue;
		d->via = s->sv->connect(s->loop, s->model, s->world, n, &d->nobody, &err);
		d->unroutable = !d->via;
		return;
	}
}

static struct probed *
probed_find(const struct downtimes *d, const struct vm *vm)
{
	struct probed **p;

	vec_each(p, &d->vms)
		if ((*p)->vm == vm)
			return *p;
	return NULL;
}

struct downtimes *
downtimes_new(const struct downtimes_spec *spec)
{
	struct downtimes *d = xcalloc(1, sizeof *d);

	d->spec = *spec;
	d->nobody = (struct asker){ .fn = decline };
	return d;
}

void
downtimes_add(struct downtimes *d, const struct vm *vm)
{
	struct err err = { 0 };

	if (!*vm->address || probed_find(d, vm))
		return;
	if (!d->routed && !d->spec.direct)
		route_find(d);
	if (d->unroutable)
		return;
	struct probed *p = xcalloc(1, sizeof *p);
	const struct ping_spec spec = {
		.world = d->spec.world, .via = d->via, .vm = vm, .emulated = d->spec.emulated,
		.powershell = d->spec.model->cluster.platform == PLATFORM_HYPERV,
		.on_sample = on_sample, .on_number = on_number, .on_fail = on_fail, .ctx = p,
	};

	*p = (struct probed){ .all = d, .vm = vm };
	gaps_init(&p->gaps);
	p->ping = d->spec.sv->ping->start(d->spec.loop, &spec, &err);
	p->failed = !p->ping;
	vec_push(&d->vms, p);
}

void
downtimes_drop(struct downtimes *d, const struct vm *vm)
{
	for (size_t i = 0; i < d->vms.n; i++)
		if (d->vms.at[i]->vm == vm) {
			d->spec.sv->ping->stop(d->vms.at[i]->ping);
			free(d->vms.at[i]);
			vec_remove(&d->vms, i);
			return;
		}
}

const struct gaps *
downtimes_of(const struct downtimes *d, const struct vm *vm)
{
	const struct probed *p = d ? probed_find(d, vm) : NULL;

	return p && !p->failed ? &p->gaps : NULL;
}

struct downtimes *
downtimes_free(struct downtimes *d)
{
	struct probed **p;

	if (!d)
		return NULL;
	vec_each(p, &d->vms) {
		d->spec.sv->ping->stop((*p)->ping);
		free(*p);
	}
	if (d->via)
		d->via->ops->close(d->via);
	vec_free(&d->vms);
	free(d);
	return NULL;
}
