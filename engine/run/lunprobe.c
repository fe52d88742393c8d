/* target/probe: the console itself looks at a LUN through its portal, so that what the nodes
 * will see can be told from anything else. One probe for each LUN. */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "engine/port/probe.h"
#include "engine/port/services.h"
#include "engine/run/lunprobe.h"

enum { PROBE_TIMEOUT_MS = 30 * 1000 };

/* Who asks about one LUN. */
struct lunprobe {
	const struct native_call *call;
	struct look *look;
	bool late; /* the login had begun before, so it may miss a LUN that is new */
};

/* One login serves all LUNs of a target that a run asks about meanwhile: a target may let in one
 * client at a time, and keep the others waiting for as long as that one is slow. */
struct look {
	const struct native_call *call; /* of who began it */
	char initiator[IQN_SIZE];
	int via_port;
	bool again;
	struct probe *probe; /* once it is under jump */
	VEC(struct lunprobe *) asking;
};

static VEC(struct look *) looks;

static void
lunprobe_tell(struct lunprobe *p, const char *kind, const char *id, const char *a, const char *b)
{
	const char *const args[] = { id, a, b };

	p->call->tell(p->call->ctx, kind, args, 3);
}

static void
lunprobe_end(struct lunprobe *p, int code, const struct err *err)
{
	const struct native_call *call = p->call;

	free(p);
	call->done(call->ctx, code, err);
}

/* "naa.6001405…" as the kernel has it; values carry NAA names without their prefix. */
static const char *
wwid_value(const char *wwid)
{
	return str_starts(wwid, "naa.") ? wwid + 4 : wwid;
}

/* The UniqueId of Get-Disk, in lower case: Windows prefers a SCSI name string, then NAA, EUI-64,
 * T10 and the vendor's own, which is the order of their numbers. It writes no prefix. */
static void
wwid_of_windows(const struct probe_lun *l, struct str *out)
{
	const struct probe_designator *best = NULL;

	for (size_t i = 0; i < l->nnames; i++)
		if (!best || l->names[i].type > best->type)
			best = &l->names[i];
	if (!best || (best->type == DESIGNATOR_NAA && str_starts(l->wwid, "naa."))) {
		str_add(out, wwid_value(l->wwid));
		return;
	}
	for (const char *c = best->text; *c; c++)
		str_addc(out, (char)tolower((unsigned char)*c));
}

static void
lunprobe_tell_wwid(struct lunprobe *p, const struct probe_lun *l)
{
	CLEAN_STR wwid = STR_INIT(sizeof l->wwid);

	if (p->call->model->cluster.platform == PLATFORM_HYPERV)
		wwid_of_windows(l, &wwid);
	else
		str_add(&wwid, wwid_value(l->wwid));
	p->call->tell(p->call->ctx, "value", (const char *[]){ "lun.wwid", str_text(&wwid) }, 2);
}

/* For the dry run: the nodes cannot read the LUN before they have connected it. */
static void
lunprobe_tell_signature(struct lunprobe *p, const struct probe_lun *l)
{
	CLEAN_STR text = STR_INIT(sizeof l->signs->kind + sizeof l->signs->label);

	if (!l->seen.head_read)
		return;
	if (l->nsigns)
		str_addf(&text, "%s%s%s", l->signs->kind, *l->signs->label ? " " : "",
			 l->signs->label);
	else if (l->verdict == LUN_EMPTY || l->verdict == LUN_UNKNOWN_DATA)
		str_add(&text, l->verdict == LUN_EMPTY ? "empty" : "unknown");
	if (text.len)
		p->call->tell(p->call->ctx, "value",
			      (const char *[]){ "lun.signature", text.s }, 2);
}

static void
lunprobe_say(struct lunprobe *p, const struct probe_lun *l)
{
	CLEAN_STR line = STR_INIT(1024);

	str_addf(&line, "LUN %u  %llu bytes  %s", l->number, (unsigned long long)l->size_bytes, l->wwid);
	p->call->say(p->call->ctx, str_text(&line));
}

/* Windows holds its disks by reservations; Linux fences with SBD, and is only warned. */
static bool
reservations_suffice(struct lunprobe *p, const struct probe_lun *l)
{
	bool needed = p->call->model->cluster.platform == PLATFORM_HYPERV;
	const char *failed = l->pr.trial == TRIAL_NO_REGISTER  ? "REGISTER"
			     : l->pr.trial == TRIAL_NO_RESERVE ? "RESERVE"
			     : l->pr.trial == TRIAL_NO_PREEMPT ? "PREEMPT"
							       : NULL;

	if (failed)
		lunprobe_tell(p, needed ? "reason" : "warn", "no-reservations",
			      p->call->task->lun->name, failed);
	return !failed || !needed;
}

static void
lunprobe_judge(struct lunprobe *p, const struct probe_lun *l)
{
	const struct lun *wanted = p->call->task->lun;
	char is[32], should[32];

	lunprobe_say(p, l);
	if (!*l->wwid) {
		lunprobe_tell(p, "reason", "no-wwid", wanted->name, "");
		lunprobe_end(p, 1, NULL);
		return;
	}
	lunprobe_tell_wwid(p, l);
	lunprobe_tell_signature(p, l);
	if (l->size_bytes != wanted->size) {
		snprintf(is, sizeof is, "%llu", (unsigned long long)l->size_bytes);
		snprintf(should, sizeof should, "%llu", (unsigned long long)wanted->size);
		p->call->tell(p->call->ctx, "reason",
			      (const char *[]){ "size", wanted->name, is, should }, 4);
		lunprobe_end(p, 7, NULL);
		return;
	}
	if (l->thin && wanted->use != LUN_QUORUM)
		lunprobe_tell(p, "hint", "thin", wanted->name, "");
	lunprobe_end(p, reservations_suffice(p, l) ? 0 : 7, NULL);
}

static void lunprobe_ask(struct lunprobe *p);

static void
lunprobe_answer(struct lunprobe *p, const struct probe_result *result, const struct err *err)
{
	const struct task *t = p->call->task;
	const struct probe_target *target;
	const struct probe_lun *l, *found = NULL;

	vec_each(target, &result->targets) {
		if (strcmp(target->iqn, t->target->iqn) != 0)
			continue;
		/* A refused CHAP login says nothing about the LUNs. */
		if (target->err.code == E_AUTH)
			err = &target->err;
		vec_each(l, &target->luns)
			if (l->number == t->lun->number)
				found = l;
	}
	if (found) {
		lunprobe_judge(p, found);
	} else if (err->code) {
		lunprobe_end(p, -1, err);
	} else if (p->late) {
		lunprobe_ask(p);
	} else {
		lunprobe_tell(p, "reason", "absent", t->lun->name, t->target->iqn);
		lunprobe_end(p, 7, NULL);
	}
}

static void
look_free(struct look *k)
{
	vec_free(&k->asking);
	free(k);
}

/* Whoever asks from now on begins anew: what this one tells may be old by then. */
static void
look_close(struct look *k)
{
	for (size_t i = 0; i < looks.n; i++)
		if (looks.at[i] == k)
			vec_remove(&looks, i);
	if (!looks.n)
		vec_free(&looks);
}

static void
look_end(struct look *k, const struct probe_result *result, const struct err *err)
{
	struct lunprobe **p;

	look_close(k);
	vec_each(p, &k->asking)
		lunprobe_answer(*p, result, err);
	look_free(k);
}

static void
look_fail(struct look *k, const struct err *err)
{
	look_end(k, &(struct probe_result){ 0 }, err);
}

static void look_go(struct look *k);

static void
look_done(void *ctx, struct probe_result *take_result, const struct err *err)
{
	struct look *k = ctx;

	k->probe = NULL;
	if (err->code == E_TIMEOUT && !k->again) {
		k->again = true;
		look_go(k);
	} else {
		look_end(k, take_result, err);
	}
	probe_result_free(take_result);
}

/* All LUNs of the target that stay, since their tasks may join this login later. On LIO the
 * console may only read: there the nodes try, before the format too. */
static void
trials_choose(const struct native_call *call, struct probe_request *req)
{
	const struct target *target = call->task->target;
	const struct lun *lun;

	if (!call->applying || target->kind == TARGET_LIO)
		return;
	vec_each(lun, &call->model->luns)
		if (!strcmp(lun->target, target->name) && lun->state == PRESENT &&
		    lun->number < PROBE_TRIALS)
			req->trial[lun->number] = true;
}

/* In an apply, the nodes read a LUN right before its format. */
static bool
contents_matter(const struct native_call *call)
{
	const struct lun *lun;

	if (call->applying || !call->values)
		return false;
	vec_each(lun, &call->model->luns) {
		CLEANUP(freep) char *key = xasprintf("lun.fsuuid(%s)", lun->name);

		if (!strcmp(lun->target, call->task->target->name) && lun->state == PRESENT &&
		    !call->model->cluster.adopted && !values_get(call->values, key))
			return true;
	}
	return false;
}

static struct transport *
look_via(void *ctx)
{
	const struct native_call *call = ((struct look *)ctx)->call;
	const struct node *via = model_node(call->model, call->task->target->probe_via);

	return via ? call->link(call->ctx, via, NULL) : NULL;
}

static void
look_go(struct look *k)
{
	const struct target *target = k->call->task->target;
	CLEAN_STR name = STR_INIT(256);
	struct err err = { 0 };
	struct probe_request req = {
		.host = target->portal,
		.port = target->port ? target->port : PROBE_PORT,
		.via_host = k->via_port ? "127.0.0.1" : NULL,
		.via_port = k->via_port,
		.via = look_via,
		.initiator = k->initiator,
		.target = target->iqn,
		.timeout_ms = PROBE_TIMEOUT_MS,
		.identity_only = !contents_matter(k->call),
		.on_done = look_done,
		.ctx = k,
	};

	trials_choose(k->call, &req);
	str_addf(&name, "chap.%s", target->name);
	if (*target->chap_user && k->call->secret) {
		req.chap_user = target->chap_user;
		req.chap_secret = k->call->secret(k->call->ctx, str_text(&name));
	}
	k->probe = k->call->sv->probe->start(k->call->loop, &req, &err);
	if (!k->probe)
		look_fail(k, &err);
}

static void
look_forwarded(void *ctx, int local_port, const struct err *err)
{
	struct look *k = ctx;

	if (!local_port) {
		look_fail(k, err);
		return;
	}
	k->via_port = local_port;
	look_go(k);
}

/* The console may have no jump to the storage network: then a node lends one. */
static void
look_begin(void *ctx)
{
	struct look *k = ctx;
	const struct native_call *call = k->call;
	const struct target *target = call->task->target;
	const struct node *via = *target->probe_via ? model_node(call->model, target->probe_via) : NULL;
	struct err err = { 0 };
	struct transport *jump;

	model_console_iqn(target, k->initiator);
	if (!via) {
		look_go(k);
		return;
	}
	jump = call->link(call->ctx, via, &err);
	if (jump && jump->ops->forward)
		jump->ops->forward(jump, target->portal, target->port ? target->port : PROBE_PORT,
				  look_forwarded, k);
	else
		look_fail(k, &err);
}

static struct look *
look_for(const struct native_call *call)
{
	struct look **have, *k;

	vec_each(have, &looks)
		if ((*have)->call->values == call->values &&
		    (*have)->call->task->target == call->task->target)
			return *have;
	k = xcalloc(1, sizeof *k);
	k->call = call;
	vec_push(&looks, k);
	loop_defer(call->loop, look_begin, k);
	return k;
}

static void
lunprobe_ask(struct lunprobe *p)
{
	p->look = look_for(p->call);
	p->late = p->look->probe != NULL;
	vec_push(&p->look->asking, p);
}

void *
lunprobe_check(const struct native_call *call)
{
	struct lunprobe *p = xcalloc(1, sizeof *p);

	p->call = call;
	lunprobe_ask(p);
	return p;
}

void
lunprobe_cancel(void *work)
{
	struct lunprobe *p = work;
	struct look *k = p->look;

	for (size_t i = 0; i < k->asking.n; i++)
		if (k->asking.at[i] == p)
			vec_remove(&k->asking, i);
	if (k->asking.n) {
		k->call = k->asking.at[0]->call;
	} else {
		loop_forget(p->call->loop, k);
		if (k->probe)
			p->call->sv->probe->cancel(k->probe);
		look_close(k);
		look_free(k);
	}
	free(p);
}
