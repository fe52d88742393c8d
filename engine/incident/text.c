/* Incidents in sentences. */
#include "engine/incident/incident.h"

#include <stdarg.h>
#include <stdio.h>
#include <time.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/plan/label.h"
#include "engine/status/status.h"

enum {
	TEXT_MAX = 1024 * 1024,
	TOLD_SINGLY = 3, /* of more VMs, those with the same fate share a sentence */
};

struct phrase {
	char text[64];
};

static struct phrase
local_time(int64_t ms, bool date)
{
	time_t at = (time_t)(ms / 1000);
	struct phrase p = { "" };
	struct tm tm;

	if (localtime_r(&at, &tm))
		(void)strftime(p.text, sizeof p.text, date ? "%F %T" : "%T", &tm);
	return p;
}

void
why_time_add(struct str *out, int64_t ms, bool date)
{
	str_add(out, local_time(ms, date).text);
}

static struct phrase
span(int64_t ms)
{
	CLEAN_STR text = STR_INIT(sizeof(struct phrase));
	struct phrase p = { "" };

	duration_add(&text, ms);
	str_put(p.text, sizeof p.text, str_text(&text));
	return p;
}

const char *
cause_word(enum cause cause)
{
	static const char *const words[] = {
		N_("administrator's order"), N_("VM started, stopped or moved"),
		N_("storage unreachable"), N_("node lost its storage"),
		N_("cluster service failed"), N_("node cut off"), N_("witness unreachable"),
		N_("VM failed"), N_("resource failed"), N_("fenced by the cluster"),
		N_("all nodes went down"), N_("system crash"), N_("watchdog reset"),
		N_("node went down"), N_("cluster service stalled"), N_("client network lost"),
		N_("cluster link down"), N_("cause unknown"),
	};

	return _(words[cause]);
}

/* ---- the sentences of an incident ---- */

struct telling {
	const struct why *w;
	const struct incident *in;
	struct str text;
};

/* A time, with its date if that is not the day on which the incident began. */
static struct phrase
when(const struct telling *t, int64_t ms)
{
	struct phrase full = local_time(ms, true), began = local_time(t->in->began, true);

	return strncmp(full.text, began.text, strlen("2026-03-01")) ? full : local_time(ms, false);
}

static void __attribute__((format(printf, 2, 3)))
tell(struct telling *t, const char *format, ...)
{
	CLEANUP(freep) char *sentence = NULL;
	va_list args;

	va_start(args, format);
	if (vasprintf(&sentence, format, args) < 0)
		sentence = NULL;
	va_end(args);
	str_addf(&t->text, "%s%s", t->text.len ? " " : "", sentence ? sentence : "");
}

static void
order_tell(struct telling *t, const struct clue *c)
{
	struct phrase at = when(t, c->at);
	const char *node = c->about->name;

	if (c->sign == SIGN_REBOOT)
		tell(t, _("At %s, %s was told to reboot."), at.text, node);
	else if (c->sign == SIGN_POWEROFF)
		tell(t, _("At %s, %s was told to shut down."), at.text, node);
	else if (c->sign == SIGN_LEAVE)
		tell(t, _("At %s, the cluster service on %s was told to stop."), at.text, node);
	else if (c->sign == SIGN_DRAIN)
		tell(t, _("At %s, %s was drained."), at.text, node);
	else if (c->sign == SIGN_RESUME)
		tell(t, _("At %s, %s was resumed."), at.text, node);
	else if (c->sign == SIGN_VM_ORDER && !strcmp(c->command, "undo"))
		tell(t, _("At %s, bascule began to take %s out of the cluster."), at.text, c->vm);
	else if (c->sign == SIGN_VM_ORDER)
		tell(t, _("At %s, 'bascule %s' was run for %s."), at.text,
		     strcmp(c->detail, "cancel") ? c->command : c->detail, c->vm);
	else if (c->sign == SIGN_CLUSTER_ORDER && !strcmp(c->detail, "itself"))
		tell(t, _("At %s, a node went on alone, because its peer had not come back."),
		     at.text);
	else if (c->sign == SIGN_CLUSTER_ORDER)
		tell(t, _("At %s, 'bascule %s' was run."), at.text,
		     strcmp(c->detail, "alone") ? c->detail : "resume --alone");
	else
		tell(t, _("At %s, the fencing of %s was requested."), at.text, node);
}

static void
crash_tell(struct telling *t, const struct clue *c)
{
	if (c->log_ended)
		tell(t, _("The log of %s ends at %s without a shutdown."), c->about->name,
		     when(t, c->log_ended).text);
	else
		tell(t, _("The log of %s ends without a shutdown."), c->about->name);
}

/* On Hyper-V the detail is the role's resource that failed, not an operation. */
static void
failure_tell(struct telling *t, const struct clue *c)
{
	const char *name = *c->vm ? c->vm : c->resource, *node = c->about->name;
	struct phrase at = when(t, c->at);

	if (!*c->detail || t->w->model->cluster.platform == PLATFORM_HYPERV)
		tell(t, _("At %s, the resource %s failed on %s."), at.text,
		     *c->detail ? c->detail : name, node);
	else
		tell(t, c->timed_out ? _("At %s, the %s operation of %s timed out on %s.")
				     : _("At %s, the %s operation of %s failed on %s."),
		     at.text, c->detail, name, node);
}

/* Every node logs each attempt, so only the lines of one are counted. */
static void
fence_failure_tell(struct telling *t, const struct clue *first)
{
	const struct clue **c;
	size_t n = 0;

	vec_each(c, &t->in->clues)
		n += (*c)->sign == first->sign && (*c)->about == first->about &&
		     (*c)->node == first->node;
	if (n == 1)
		tell(t, _("An attempt to fence %s failed."), first->about->name);
	else
		tell(t, _("%zu attempts to fence %s failed."), n, first->about->name);
	tell(t, _("The VMs of a lost node cannot restart until it is fenced."));
}

static void
fenced_tell(struct telling *t, const struct clue *c)
{
	int64_t missed = incident_missed_at(t->in, c->about);
	bool is_barred = incident_clue(t->in, SIGN_BARRED, c->about);

	if (*c->detail && missed && missed < c->at)
		tell(t, is_barred ? _("%s fenced %s after %s, by reservation.")
				  : _("%s fenced %s after %s."),
		     c->detail, c->about->name, span(c->at - missed).text);
	else
		tell(t, _("At %s, %s was fenced."), when(t, c->at).text, c->about->name);
}

/* The signs whose sentence needs only their own line. False for any other. */
static bool
sign_tell(struct telling *t, const struct clue *c)
{
	const char *name = *c->vm ? c->vm : c->about->name, *detail = *c->detail ? c->detail : "?";
	struct phrase time = when(t, c->at);
	const char *at = time.text;

	if (c->sign == SIGN_NIC_DOWN)
		tell(t, _("At %s, %s lost the link on its network interface %s."),
		     at, name, detail);
	else if (c->sign == SIGN_NIC_HUNG)
		tell(t, _("At %s, %s reported that its network interface %s was hanging."),
		     at, name, detail);
	else if (c->sign == SIGN_CLIENTS_LOST)
		tell(t, _("At %s, %s lost the client network."), at, name);
	else if (c->sign == SIGN_WITNESS)
		tell(t, _("At %s, %s could not reach the quorum witness."), at, name);
	else if (c->sign == SIGN_FENCE_REASON)
		tell(t, _("At %s, the cluster decided to fence %s: \"%s\"."), at, name, detail);
	else if (c->sign == SIGN_WATCHDOG)
		tell(t, _("At %s, SBD on %s warned that it could not feed the watchdog."),
		     at, name);
	else if (c->sign == SIGN_LUN_LOST)
		tell(t, _("At %s, %s lost a connection to its storage."), at, name);
	else if (c->sign == SIGN_VOLUME)
		tell(t, _("At %s, %s could not reach the shared volume %s."), at, name, detail);
	else if (c->sign == SIGN_VM_FULL)
		tell(t, _("At %s, %s was paused because its storage was full."), at, name);
	else if (c->sign == SIGN_VM_PANICKED)
		tell(t, _("At %s, the guest system of %s crashed: it reported a panic."), at, name);
	else if (c->sign == SIGN_VM_DUMPED)
		tell(t, _("At %s, the guest system of %s crashed, and began to write a crash "
			  "dump."), at, name);
	else if (c->sign == SIGN_VM_ABANDONED)
		tell(t, _("At %s, the cluster abandoned the live migration of %s."), at, name);
	else if (c->sign == SIGN_SERVICE_ENDED)
		tell(t, _("At %s, the cluster service on %s ended unexpectedly."), at, name);
	else if (c->sign == SIGN_PROCESS_ENDED)
		tell(t, _("At %s, a process on %s ended unexpectedly: %s."), at, name, detail);
	else if (c->sign == SIGN_SERVICE_STALLED)
		tell(t, _("Until %s, %s was frozen or overloaded: its cluster service "
			  "got no processor time."), at, name);
	else if (c->sign == SIGN_NO_LIBVIRT)
		tell(t, _("At %s, libvirt did not answer on %s."), at, name);
	else
		return false;
	return true;
}

/* What one line shows, if that is worth a sentence. */
static void
clue_tell(struct telling *t, const struct clue *c)
{
	const char *node = c->about->name;
	struct phrase at = when(t, c->at);

	if (c->sign == SIGN_LUN_LOST && (t->in->cause == CAUSE_STORAGE ||
					 c != incident_clue(t->in, c->sign, c->about)))
		return;
	if (c->sign == SIGN_PROCESS_ENDED && incident_clue(t->in, SIGN_SERVICE_ENDED, c->about))
		return;
	if (sign_tell(t, c))
		return;
	if (sign_names[c->sign].role == SIGN_IS_ORDER)
		order_tell(t, c);
	else if (c->sign == SIGN_VM_FAILED)
		tell(t, _("At %s, the cluster found that %s had failed on %s."), at.text, c->vm,
		     node);
	else if (c->sign == SIGN_VM_STUCK || c->sign == SIGN_RESOURCE_FAILED)
		failure_tell(t, c);
	else if (c->sign == SIGN_FENCED)
		fenced_tell(t, c);
	else if (c->sign == SIGN_FENCE_FAILED)
		fence_failure_tell(t, c);
	else if (c->sign == SIGN_FENCE_SELF && !incident_clue(t->in, SIGN_FENCE_RECEIVED, c->about))
		tell(t, _("SBD reset %s."), node);
	else if (c->sign == SIGN_MEMORY)
		tell(t, _("%s ran out of memory and killed %s."), node, c->detail);
	else if (c->sign == SIGN_CRASHED && c->about != t->in->node)
		crash_tell(t, c);
}

static void
cut_off_tell(struct telling *t, const struct clue *c)
{
	bool quorum_kept = false;
	const struct node *n;

	vec_each(n, &t->w->model->nodes)
		quorum_kept |= (n->roles & ROLE_HYPERVISOR) &&
			       !incident_clue(t->in, SIGN_QUORUM_LOST, n);
	if (quorum_kept)
		tell(t, _("At %s, %s lost contact with the cluster and went on running: the "
			  "network between the nodes failed."), when(t, c->at).text, c->node->name);
	else
		tell(t, _("At %s, the network between the nodes failed. No node kept the quorum, "
			  "so the whole cluster stopped."), when(t, c->at).text);
}

static void
silence_tell(struct telling *t, const struct clue *c)
{
	const struct clue *lost = incident_clue(t->in, SIGN_LOST, t->in->node);
	const struct clue *crashed = incident_clue(t->in, SIGN_CRASHED, t->in->node);

	if (lost)
		tell(t, _("At %s, the cluster lost %s."), when(t, lost->at).text,
		     lost->about->name);
	if (t->in->cause == CAUSE_UNKNOWN) {
		tell(t, _("No message that bascule knows tells why."));
		if (lost && crashed && crashed->log_ended > lost->at)
			tell(t, _("%s was still running then: its log goes on until %s."),
			     crashed->about->name, when(t, crashed->log_ended).text);
	} else if (c->sign == SIGN_PANIC) {
		tell(t, _("The operating system of %s crashed."), c->about->name);
	} else if (c->sign == SIGN_WATCHDOG) {
		tell(t, _("Its watchdog has probably reset %s."), c->about->name);
	} else if (c->sign == SIGN_CRASHED) {
		crash_tell(t, c);
		tell(t, _("That means a power loss, a reset, a freeze or a kernel panic; no "
			  "message that bascule knows tells which."));
	}
}

static bool
is_silence(enum cause cause)
{
	return (cause >= CAUSE_PANIC && cause <= CAUSE_SILENT) || cause == CAUSE_UNKNOWN;
}

/* The conclusion, where it says more than the sentence of its line. */
static void
cause_tell(struct telling *t, const struct clue *c)
{
	enum cause cause = t->in->cause;
	struct phrase at = when(t, c->at);

	if (cause == CAUSE_ORDER && c->sign == SIGN_FENCE_RECEIVED)
		order_tell(t, c);
	else if (cause == CAUSE_MOVED)
		tell(t, _("The logs show neither a failure nor an order. The cluster may have "
			  "followed a placement rule, or a command of another tool."));
	else if (cause == CAUSE_STORAGE)
		tell(t, _("At %s, the hypervisors lost their storage: the storage server or its "
			  "network failed."), at.text);
	else if (cause == CAUSE_CUT_OFF)
		cut_off_tell(t, c);
	else if (cause == CAUSE_BLACKOUT)
		tell(t, _("All hypervisors went down without a shutdown, as in a power failure."));
	else if (cause == CAUSE_LINK)
		tell(t, _("At %s, %s reported that the cluster link %s was down. No node was "
			  "lost."), at.text, c->node->name, c->detail);
	else if (is_silence(cause))
		silence_tell(t, c);
}

/* The chain of events, in their order. A silent node is explained where the cluster lost it,
 * though the proof comes only with its next boot. */
static void
chain_tell(struct telling *t)
{
	const struct incident *in = t->in;
	const struct clue *lost = incident_clue(in, SIGN_LOST, in->node), **c;
	const struct clue *turn = lost && is_silence(in->cause) ? lost : in->proof;

	vec_each(c, &in->evidence) {
		bool obvious = (*c)->sign == SIGN_FENCE_REASON && lost && lost < *c;

		if (!obvious && (*c == in->proof || why_shows_vm(t->w, (*c)->vm)))
			clue_tell(t, *c);
		if (*c == turn)
			cause_tell(t, in->proof);
	}
}

static enum sign
last_sign(const struct incident_vm *vm)
{
	return vm->last ? vm->last->sign : SIGN_COUNT;
}

static void
vm_tell(struct telling *t, const struct incident_vm *vm)
{
	enum sign last = last_sign(vm);

	if (vm->forced)
		tell(t, _("%s did not shut down in time, and was powered off."), vm->name);
	if (vm->down_ms)
		tell(t, _("%s was down for at least %s, and was started on %s."), vm->name,
		     span(vm->down_ms).text, vm->start->about->name);
	else if (vm->start)
		tell(t, _("%s was started on %s."), vm->name, vm->start->about->name);
	if (last == SIGN_VM_MIGRATED && vm->via != vm->node)
		tell(t, _("%s was migrated to %s, and later to %s."), vm->name, vm->via->name,
		     vm->node->name);
	else if (last == SIGN_VM_MIGRATED)
		tell(t, _("%s was migrated to %s."), vm->name, vm->node->name);
	else if (last == SIGN_VM_KEPT && !strcmp(vm->last->detail, "failed"))
		tell(t, _("%s kept running on %s."), vm->name, vm->node->name);
	else if (last == SIGN_VM_KEPT)
		tell(t, _("The migration of %s was cancelled, and it kept running on %s."),
		     vm->name, vm->node->name);
	else if (last == SIGN_VM_STOPPED)
		tell(t, _("%s was stopped on %s."), vm->name, vm->last->node->name);
	else if (last == SIGN_VM_DUMPED)
		tell(t, _("%s was left running, to finish its dump and restart by itself."),
		     vm->name);
	else if (last != SIGN_VM_STARTED)
		tell(t, _("The logs show no restart of %s."), vm->name);
}

static bool
fate_is_shared(const struct incident_vm *a, const struct incident_vm *b)
{
	enum sign last = last_sign(a);

	if (last != last_sign(b) || !a->forced != !b->forced || !a->down_ms != !b->down_ms ||
	    !a->start != !b->start || a->node != b->node || a->via != b->via ||
	    (a->start && a->start->about != b->start->about))
		return false;
	if (last == SIGN_VM_STOPPED)
		return a->last->node == b->last->node;
	return last != SIGN_VM_KEPT && last != SIGN_VM_DUMPED;
}

/* The same for several VMs with the fate of `vm`. `down` is their downtime. */
static void
group_tell(struct telling *t, const struct incident_vm *vm, const char *names, const char *down)
{
	enum sign last = last_sign(vm);

	if (vm->forced)
		tell(t, _("%s did not shut down in time, and were powered off."), names);
	if (vm->down_ms)
		tell(t, _("%s were down for at least %s, and were started on %s."), names, down,
		     vm->start->about->name);
	else if (vm->start)
		tell(t, _("%s were started on %s."), names, vm->start->about->name);
	if (last == SIGN_VM_MIGRATED && vm->via != vm->node)
		tell(t, _("%s were migrated to %s, and later to %s."), names, vm->via->name,
		     vm->node->name);
	else if (last == SIGN_VM_MIGRATED)
		tell(t, _("%s were migrated to %s."), names, vm->node->name);
	else if (last == SIGN_VM_STOPPED)
		tell(t, _("%s were stopped on %s."), names, vm->last->node->name);
	else if (last != SIGN_VM_STARTED)
		tell(t, _("The logs show no restart of %s."), names);
}

/* Tells of the VM and of all that share its fate, unless an earlier one of them has done so. */
static void
fate_tell(struct telling *t, const struct incident_vm *vm)
{
	CLEAN_STR list = STR_INIT(TEXT_MAX), down = STR_INIT(TEXT_MAX);
	int64_t least = vm->down_ms, most = least;
	const struct incident_vm *other;
	VEC(const char *) names = { 0 };

	for (other = t->in->vms.at; other < vm; other++)
		if (fate_is_shared(other, vm))
			return;
	for (; other < t->in->vms.at + t->in->vms.n; other++) {
		if (other != vm && !fate_is_shared(other, vm))
			continue;
		vec_push(&names, other->name);
		least = other->down_ms < least ? other->down_ms : least;
		most = other->down_ms > most ? other->down_ms : most;
	}
	status_names_add(&list, names.at, names.n, names.n, false);
	if (strcmp(span(least).text, span(most).text) != 0)
		str_addf(&down, _("%s to %s"), span(least).text, span(most).text);
	else
		str_add(&down, span(least).text);
	if (names.n > 1)
		group_tell(t, vm, list.s, down.s);
	else
		vm_tell(t, vm);
	vec_free(&names);
}

static void
vms_tell(struct telling *t)
{
	const struct incident_vm *vm;

	vec_each(vm, &t->in->vms)
		if (!t->w->only_vm && t->in->vms.n > TOLD_SINGLY)
			fate_tell(t, vm);
		else if (why_shows_vm(t->w, vm->name))
			vm_tell(t, vm);
}

static void
end_tell(struct telling *t)
{
	const struct incident *in = t->in;
	const struct clue **c;
	bool recovered = false;

	vec_each(c, &in->clues)
		recovered |= sign_names[(*c)->sign].role >= SIGN_IS_RECOVERY;
	if (in->count > 1)
		tell(t, _("This happened at least %zu times."), in->count);
	if (!in->ended)
		tell(t, _("The logs do not show a full recovery."));
	else if (recovered && in->cause != CAUSE_ORDER && in->cause != CAUSE_MOVED)
		tell(t, _("The cluster had recovered at %s."), when(t, in->ended).text);
}

/* The sentence that says that this log lacks the time `at`, or NULL. */
static const char *
gap_text(const struct why *w, const struct log_source *s, int64_t at)
{
	if (!s->answered)
		return arena_printf(w->arena, _("The log of %s is missing: %s"), s->node->name,
				    s->error);
	if (s->from > at)
		return arena_printf(w->arena, _("The log of %s begins only at %s."), s->node->name,
				    local_time(s->from, true).text);
	return NULL;
}

void
incident_describe(const struct why *w, struct incident *in)
{
	struct telling t = { w, in, STR_INIT(TEXT_MAX) };
	const struct log_source *s;

	if (in->own)
		tell(&t, in->own->is_drill ? _("At %s, this admin host began the drill '%s'.")
					   : _("At %s, this admin host began to run '%s'."),
		     when(&t, in->own->began).text, in->own->name);
	chain_tell(&t);
	vms_tell(&t);
	end_tell(&t);
	in->text = arena_strdup(w->arena, str_text(&t.text));
	str_done(&t.text);
	vec_each(s, &w->sources) {
		const char *gap = gap_text(w, s, in->began);

		if (gap)
			vec_push(&in->gaps, gap);
	}
}

static const char *
clock_text(const struct why *w, const struct log_source *s)
{
	return arena_printf(w->arena, s->offset_ms > 0
			    ? _("The clock of %s is %s ahead; its times have been corrected.")
			    : _("The clock of %s is %s behind; its times have been corrected."),
			    s->node->name, span(llabs(s->offset_ms)).text);
}

void
why_describe(struct why *w)
{
	const struct log_source *s;

	vec_each(s, &w->sources) {
		const char *gap = gap_text(w, s, w->since), *name = s->node->name;

		if (gap)
			vec_push(&w->remarks, gap);
		if (s->is_volatile)
			vec_push(&w->remarks, arena_printf(w->arena,
				 _("The log of %s does not survive a reboot."), name));
		if (s->dropped)
			vec_push(&w->remarks, arena_printf(w->arena,
				 _("Frequent lines were left out of the log of %s (at least %llu). "
				   "--since and --until select a shorter period."), name,
				 (unsigned long long)s->dropped));
		if (s->offset_ms)
			vec_push(&w->remarks, clock_text(w, s));
	}
}
