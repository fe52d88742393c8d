/* Every single failure and every pair, one line each; what a single one must not do is a failure
 * of the test. */
#include "engine/run/whatifcheck.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "engine/failover/parts.h"
#include "engine/model/backup.h"
#include "engine/model/timers.h"
#include "engine/port/services.h"

/* A node reports the size of each VM that it runs. VMs of one size are interchangeable here. */
static void
vms_locate(struct failover *f, int host, const char *sizes)
{
	struct failover_vm *v;
	uint64_t size;
	char *end;

	for (; (size = strtoull(sizes, &end, 10)) != 0; sizes = end)
		vec_each(v, &f->vms)
			if (v->memory_bytes == size && v->host == FAILOVER_NOWHERE) {
				v->host = host;
				break;
			}
}

/* A VM that is off on purpose takes no failover reserve. Every member reports the same sizes. */
static void
stopped_vms_drop(struct failover *f, const struct values *values)
{
	const char *sizes = "-";
	uint64_t size;
	char *end;

	for (size_t i = 0; i < f->n && *sizes == '-'; i++) {
		CLEANUP(freep) char *key = xasprintf("node.stopped(%s)", f->hosts[i].name);

		if (values_get(values, key))
			sizes = values_get(values, key);
	}
	for (; (size = strtoull(sizes, &end, 10)) != 0; sizes = end)
		for (size_t i = f->vms.n; i-- > 0;) {
			const struct failover_vm *v = &f->vms.at[i];

			if (v->memory_bytes == size && v->host == FAILOVER_NOWHERE) {
				vec_remove(&f->vms, i);
				break;
			}
		}
}

void
whatifcheck_memory(struct failover *f, const struct values *values)
{
	f->memory_limits = true;
	failover_vms_add(f);
	for (int i = 0; i < (int)f->n; i++) {
		struct failover_host *h = &f->hosts[i];
		char key[NAME_SIZE + 16];
		const char *text;

		snprintf(key, sizeof key, "node.memory(%s)", h->name);
		text = values_get(values, key);
		h->memory_known = text && str_to_u64(text, &h->memory_bytes) && h->memory_bytes;
		snprintf(key, sizeof key, "node.running(%s)", h->name);
		text = values_get(values, key);
		if (text)
			vms_locate(f, i, text);
	}
}

/* Machines and targets are called by their names; "quorum" alone would not be read as a disk. */
static void
part_call(const struct failover_part *p, struct str *out)
{
	if (p->kind == FAILOVER_LUN)
		str_addf(out, _("LUN %s"), p->name);
	else
		str_add(out, p->name);
}

static void
check_say(const struct native_call *call, const struct failover *f, const char *name,
	  const struct failover_loss *loss)
{
	CLEAN_STR reason = STR_INIT(512);
	CLEAN_STR line = STR_INIT(1024);

	failover_reason_add(&reason, f, loss);
	str_addf(&line, _("without %s: %s"), name, str_text(&reason));
	call->say(call->ctx, str_text(&line));
}

/* Whether the VMs would fit on the remaining nodes if all of them were placed anew. */
static bool
fits_rearranged(const struct failover *f, uint64_t lost)
{
	CLEANUP(failover_done) struct failover anew;
	struct failover_vm *v;

	failover_copy(&anew, f);
	vec_each(v, &anew.vms) {
		v->host = FAILOVER_NOWHERE;
		v->priority = 0;
	}
	return failover_place(&anew, lost) == 0;
}

/* A single store is only a warning, because the file asks for no second one. So are VMs that fit,
 * but not from where they run now, or not in every order. NULL if the verdict is no warning. */
static const char *
warning_of(const struct failover *f, struct failover_loss loss, enum failover_verdict v)
{
	if (v != FAILOVER_NO_MEMORY)
		return v == FAILOVER_NO_STORAGE ? "one-store" : NULL;
	loss.orderly = true;
	if (failover_after(f, &loss) == FAILOVER_HOLDS)
		return "tight";
	return fits_rearranged(f, loss.hosts) ? "badly-placed" : NULL;
}

static bool
check_single(const struct native_call *call, const struct failover *f,
	     const struct failover_part *p)
{
	enum failover_verdict v = failover_after(f, &p->loss);
	const char *warning = warning_of(f, p->loss, v);
	CLEAN_STR name = STR_INIT(256);

	if (v == FAILOVER_NO_STORAGE && backup_covers_all(call->model))
		warning = "only-backups";
	else if (v == FAILOVER_NO_STORAGE && *call->model->backup.repository)
		warning = "some-backups";
	part_call(p, &name);
	const char *args[] = { warning ? warning : failover_verdict_ids[v], str_text(&name) };

	check_say(call, f, str_text(&name), &p->loss);
	/* Only the loss of a node takes memory away. */
	if (v == FAILOVER_HOLDS || (v == FAILOVER_NO_MEMORY && !p->loss.hosts))
		return true;
	call->tell(call->ctx, warning ? "warn" : "reason", args, 2);
	return warning;
}

static size_t
check_pairs(const struct native_call *call, const struct failover *f,
	    const struct failover_parts *parts, size_t *borne)
{
	size_t all = 0;

	for (size_t i = 0; i < parts->all.n; i++)
		for (size_t k = i + 1; k < parts->all.n; k++) {
			const struct failover_part *a = &parts->all.at[i], *b = &parts->all.at[k];
			struct failover_loss both = failover_both(&a->loss, &b->loss);
			CLEAN_STR first = STR_INIT(256), second = STR_INIT(256);
			CLEAN_STR names = STR_INIT(512);

			part_call(a, &first);
			part_call(b, &second);
			str_addf(&names, _("%s and %s"), str_text(&first), str_text(&second));
			check_say(call, f, str_text(&names), &both);
			all++;
			*borne += failover_after(f, &both) == FAILOVER_HOLDS;
		}
	return all;
}

struct checking {
	const struct native_call *call;
	int code;
};

static void
check_end(void *ctx)
{
	struct checking *c = ctx;
	const struct native_call *call = c->call;
	int code = c->code;

	free(c);
	call->done(call->ctx, code, NULL);
}

void
whatifcheck_cancel(void *work)
{
	struct checking *c = work;

	loop_forget(c->call->loop, c);
	free(c);
}

static void
pair_timers_check(const struct native_call *call)
{
	const struct model *m = call->model;
	const struct lun *lun = model_lun(m, m->quorum.lun);
	const struct target *t = lun ? model_target(m, lun->target) : NULL;
	unsigned wanted_s =
		timers_watchdog_s(false, t && (t->kind == TARGET_NAS ||
					       t->kind == TARGET_ATTACHED));

	if (m->cluster.adopted || m->cluster.watchdog_s >= wanted_s)
		return;
	CLEANUP(freep) char *stall = xasprintf("%u", timers_stall_s(m->cluster.watchdog_s));
	CLEANUP(freep) char *watchdog = xasprintf("%u", wanted_s);
	CLEANUP(freep) char *msgwait = xasprintf("%u", 2 * wanted_s);

	call->tell(call->ctx, "warn", (const char *[]){ "stall", stall, watchdog, msgwait }, 4);
}

void *
whatifcheck(const struct native_call *call)
{
	struct checking *c = xcalloc(1, sizeof *c);
	const struct failover_part *p;
	size_t borne = 0, all;
	struct failover_parts parts;
	struct failover f;
	char text[48];

	*c = (struct checking){ .call = call };
	failover_init(&f, call->model, false);
	whatifcheck_memory(&f, call->values);
	stopped_vms_drop(&f, call->values);
	failover_parts_init(&parts, &f);
	vec_each(p, &parts.all)
		if (!check_single(call, &f, p))
			c->code = 7;
	all = check_pairs(call, &f, &parts, &borne);
	snprintf(text, sizeof text, "%zu/%zu", borne, all);
	call->tell(call->ctx, "value", (const char *[]){ "cluster.pairs_borne", text }, 2);
	if (f.platform == PLATFORM_LINUX && f.n > 2 && f.n % 2 == 0 && !f.qdevice_votes)
		call->tell(call->ctx, "warn", (const char *[]){ "even" }, 1);
	if (failover_is_pair(&f)) {
		call->tell(call->ctx, "warn", (const char *[]){ "pair" }, 1);
		pair_timers_check(call);
	}
	failover_parts_done(&parts);
	failover_done(&f);
	loop_defer(call->loop, check_end, c);
	return c;
}
