/* What would happen if a node failed now. */
#include <string.h>
#include "base/nls.h"
#include "engine/failover/parts.h"
#include "engine/model/fence.h"
#include "engine/status/reading.h"

enum { TEXT_MAX = 2048, NAMED_MAX = 3, MINUTE_MS = 60 * 1000 };

/* The fields of the rows. */
enum { LOSS_ROW_NODE, LOSS_ROW_ANSWER };
enum { STRANDED_NODE, STRANDED_VM };

/* ---- the input of engine/failover ---- */

/* The SBD devices or the witness that this node uses. The file may name others already. */
static void
disks_read(const struct status *s, struct failover *f, const struct status_node *n)
{
	if (!n->sbd.n && n->witness == KNOWN_UNKNOWN)
		return;
	const struct lun *witness = n->sbd.n ? NULL : status_witness_lun(s, n);

	memset(f->disk_luns, 0, sizeof f->disk_luns);
	f->disk_luns[0] = witness;
	f->share_is_witness &= !witness;
	f->disks = n->sbd.n ? 0 : 1;
	for (; f->disks < n->sbd.n && f->disks < MAILBOXES_MAX; f->disks++)
		f->disk_luns[f->disks] = model_lun(s->model, n->sbd.at[f->disks].name);
}

static unsigned
disks_lost(const struct status *s, const struct failover *f, const struct status_node *n)
{
	unsigned lost = status_has(s, TROUBLE_WITNESS_DOWN) ? 1 : 0;

	for (size_t i = 0; i < n->sbd.n && i < MAILBOXES_MAX; i++)
		if (n->sbd.at[i].reached == KNOWN_NO)
			lost |= 1u << i;
	for (size_t i = 0; !n->sbd.n && i < MAILBOXES_MAX; i++)
		if (f->disk_luns[i] && status_reaches_lun(n, f->disk_luns[i]->name) == KNOWN_NO)
			lost |= 1u << i;
	return lost;
}

static void
host_add(const struct status *s, struct failover *f, const struct status_node *n)
{
	struct failover_host *h = failover_host_add(f, n->node->name);

	if (!h)
		return;
	h->votes = n->joined || !s->expected;
	h->member = status_is_member(n);
	h->takes_vms = n->state == MEMBER_ONLINE && n->hypervisor != HYPERVISOR_SILENT &&
		       n->hypervisor != HYPERVISOR_NONE;
	h->fence_device = node_has_fence(s->model, n->node) || s->fencing_disabled ||
			  (s->model->cluster.adopted && !n->sbd.n);
	h->release = n->release;
	h->disks_lost = disks_lost(s, f, n);
	h->memory_known = n->memory != 0;
	h->memory_bytes = n->memory;
}

static bool
lacks_disk(const struct status_node *n, const struct status_vm *v)
{
	const struct status_disk *d;

	vec_each(d, &n->luns)
		if ((d->reached == KNOWN_NO || d->redirected) && status_needs_lun(v, d->name))
			return true;
	return false;
}

static void
guest_add(const struct status *s, struct failover *f, const struct status_vm *v)
{
	struct failover_vm *guest = failover_vm_add(f, v->id, v->vm);
	const struct status_lack *lack;
	struct status_node **n;

	if (status_is_active(v))
		guest->host = failover_host(f, v->node);
	if (guest->host != FAILOVER_NOWHERE)
		guest->release = f->hosts[guest->host].release;
	guest->wanted = guest->host != FAILOVER_NOWHERE && v->control == CONTROL_MANAGED;
	guest->memory_known = v->memory != 0;
	guest->memory_bytes = v->memory;
	vec_each(n, &s->members)
		if (lacks_disk(*n, v))
			guest->diskless |= failover_bit(f, (*n)->node->name);
	vec_each(lack, &s->lacks)
		if (!strcmp(lack->id, v->id))
			guest->barred |= failover_bit(f, lack->node);
}

/* Votes that no node accounts for are those of a quorum device. */
static void
corosync_votes_set(const struct status *s, struct failover *f)
{
	unsigned configured = 0, present = 0;

	for (size_t i = 0; i < f->n; i++) {
		configured += f->hosts[i].votes;
		present += f->hosts[i].member;
	}
	f->qdevice_votes = s->expected > configured ? s->expected - configured : 0;
	f->qdevice_lost = f->qdevice_votes && s->votes <= present;
	f->needed_known = true;
	f->needed = s->needed;
}

static unsigned
joined_count(const struct status *s)
{
	struct status_node **n;
	unsigned count = 0;

	vec_each(n, &s->members)
		count += (*n)->joined;
	return count;
}

void
status_failover(const struct status *s, struct failover *f)
{
	const struct status_vm *v;
	struct status_node **n;

	failover_init(f, s->model, false);
	f->n = 0;
	vec_each(n, &s->members)
		disks_read(s, f, *n);
	/* Windows has no witness yet if it expects only the votes of its nodes. */
	if (f->platform == PLATFORM_HYPERV && s->expected && s->viewer &&
	    status_node(s, s->viewer->name)->witness == KNOWN_UNKNOWN &&
	    s->expected == joined_count(s))
		f->disks = 0;
	vec_each(n, &s->members)
		host_add(s, f, *n);
	vec_each(v, &s->vms)
		guest_add(s, f, v);
	f->fencing = s->fencing || s->fencing_disabled;
	if (f->platform == PLATFORM_LINUX && s->expected)
		corosync_votes_set(s, f);
}

uint64_t
status_silent_members(const struct status *s, const struct failover *f)
{
	const struct status_node *n;
	uint64_t hosts = 0;

	vec_each(n, &s->nodes)
		if (status_is_member(n) && n->reach == REACH_SILENT)
			hosts |= failover_bit(f, n->node->name);
	return hosts;
}

/* ---- one node ---- */

enum answer { ANSWER_UNKNOWN, ANSWER_HOLDS, ANSWER_NO_VOTES, ANSWER_NO_FENCING, ANSWER_NOT_ASKED };

static enum answer
scheduler_answer(const struct reading *r, const char *node)
{
	static const char *const words[] = { "unknown", "holds", "no-votes", "no-fencing", NULL };
	const struct step_row *row;

	rows_each(row, r, "loss")
		if (row_is(row, LOSS_ROW_NODE, node))
			return (enum answer)row_choice(row, LOSS_ROW_ANSWER, words);
	return row_next(r, "loss", NULL, false) ? ANSWER_UNKNOWN : ANSWER_NOT_ASKED;
}

static bool
is_reported_stranded(const struct reading *r, const char *node, const struct status_vm *v)
{
	const struct step_row *row;

	rows_each(row, r, "stranded")
		if (row_is(row, STRANDED_NODE, node) && row_is(row, STRANDED_VM, v->id))
			return true;
	return false;
}

struct names {
	size_t n;
	const char *first; /* up to NAMED_MAX of them */
};

static void
name_add(struct status *s, struct names *names, const char *name)
{
	if (names->n < NAMED_MAX)
		names->first = status_join(s, names->n ? names->first : "", ", ", name);
	names->n++;
}

static const char *
names_text(struct status *s, const struct names *names)
{
	if (names->n <= NAMED_MAX)
		return names->first;
	return arena_printf(s->arena, _("%zu VMs (%s, ...)"), names->n, names->first);
}

/* What a node other than its own lacks. An unknown one comes first, since that node might do. */
static const struct status_lack *
lack_find(const struct status *s, const struct status_vm *v)
{
	const struct status_lack *lack, *found = NULL;

	vec_each(lack, &s->lacks)
		if (!strcmp(lack->id, v->id) && strcmp(lack->node, v->node) != 0 &&
		    (!found || lack->unknown))
			found = lack;
	return found;
}

struct fates {
	struct names restarted, stranded, outside;
	bool unknown, loses_data;
};

static void
homeless_add(struct status *s, struct fates *fates, const struct status_vm *v)
{
	const struct status_lack *lack = lack_find(s, v);

	if (!lack)
		name_add(s, &fates->stranded, v->name);
	else if (lack->unknown)
		fates->unknown = true;
	else
		name_add(s, &fates->stranded, arena_printf(s->arena, _("%s (%s lacks %s)"), v->name,
							   lack->node, lack->what));
}

static void
restarted_add(struct status *s, struct fates *fates, const struct status_vm *v, int host)
{
	const struct status_node *from = status_member(s, v->node);
	const char *name = v->name;

	if (!v->disk_unknown && status_vm_trouble(s, v, TROUBLE_WRONG_DISK)) {
		name = arena_printf(s->arena, _("%s (on an outdated disk)"), name);
		fates->loses_data = true;
	}
	name_add(s, &fates->restarted, name);
	fates->unknown |= s->members.at[host]->unchecked || (from && from->unchecked);
}

static struct fates
fates_find(const struct reading *r, const struct failover *f, const char *node)
{
	CLEANUP(failover_done) struct failover after;
	struct status *s = r->s;
	struct fates fates = { 0 };

	failover_copy(&after, f);
	failover_place(&after, failover_bit(f, node));
	for (size_t i = 0; i < s->vms.n; i++) {
		const struct status_vm *v = &s->vms.at[i];

		if (is_reported_stranded(r, node, v))
			name_add(s, &fates.stranded, v->name);
		else if (!status_is_active(v) || strcmp(v->node, node))
			continue;
		else if (v->control == CONTROL_OUTSIDE)
			name_add(s, &fates.outside, v->name);
		else if (v->control == CONTROL_UNMANAGED || status_has(s, TROUBLE_MAINTENANCE) ||
			 status_vm_trouble(s, v, TROUBLE_NO_START))
			name_add(s, &fates.stranded, v->name);
		else if (after.vms.at[i].host == FAILOVER_NOWHERE)
			homeless_add(s, &fates, v);
		else
			restarted_add(s, &fates, v, after.vms.at[i].host);
	}
	return fates;
}

static void
recovery_add(struct str *out, struct status *s, const struct node *node, const struct fates *fates)
{
	const struct cluster *c = &s->model->cluster;
	const char *vms = names_text(s, &fates->restarted);
	int64_t ms = failover_times_as(s->model, node, s->reserves).restart_ms;

	if (!fates->restarted.n)
		str_add(out, fates->outside.n ? _("no VM of the cluster is affected")
					      : _("no VM is affected"));
	else if (c->platform != PLATFORM_LINUX || c->adopted)
		str_addf(out, _("%s would restart elsewhere"), vms);
	else
		str_addf(out, _("%s would restart elsewhere in about %d min"), vms,
			 (int)((ms + MINUTE_MS - 1) / MINUTE_MS));
}

static bool
others_take_vms(const struct failover *f, uint64_t lost)
{
	for (int i = 0; i < (int)f->n; i++)
		if (f->hosts[i].takes_vms && !failover_has(lost, i))
			return true;
	return false;
}

/* Whether the cluster itself would continue. If not, this sets if_lost and adds the reason. */
static bool
cluster_survives(struct status_node *n, struct failover f, enum answer answer, struct str *why)
{
	const struct failover_loss loss = failover_machine_loss(&f, n->node->name);

	/* The node's own answer covers weighted votes and tie breakers. */
	if (answer == ANSWER_HOLDS)
		f.needed = 0;
	n->if_lost = failover_after(&f, &loss);
	/* Drained nodes run no fence resource, but what matters then is that they take no VM. */
	if (answer == ANSWER_NO_FENCING && n->if_lost < FAILOVER_NO_FENCING &&
	    others_take_vms(&f, loss.hosts))
		n->if_lost = FAILOVER_NO_FENCING;
	if (loss.storage && n->if_lost <= FAILOVER_NO_FENCING && answer != ANSWER_NO_VOTES) {
		str_add(why, _("the VMs lose their disks"));
	} else if (answer == ANSWER_NO_VOTES && n->if_lost < FAILOVER_NO_VOTES) {
		n->if_lost = FAILOVER_NO_VOTES;
		str_add(why, _("the other nodes would have no quorum"));
	} else if (n->if_lost == FAILOVER_NO_FENCING) {
		str_add(why, _("it could not be fenced, so no VM would restart"));
	} else if (n->if_lost > FAILOVER_NO_MEMORY) {
		failover_reason_add(why, &f, &loss);
	}
	return n->if_lost <= FAILOVER_NO_MEMORY;
}

static bool
depends_on_silent_member(const struct status *s, const struct failover *f, const char *node)
{
	struct failover_loss loss = failover_machine_loss(f, node);

	failover_hosts_lose(f, status_silent_members(s, f), &loss);
	return loss.hosts != failover_bit(f, node) && failover_after(f, &loss) != FAILOVER_HOLDS;
}

static enum known
loss_judge(const struct reading *r, struct status_node *n, const struct failover *f,
	   struct str *text)
{
	struct status *s = r->s;
	const uint64_t lost = failover_bit(f, n->node->name);
	const enum answer answer = scheduler_answer(r, n->node->name);
	const struct fates fates = fates_find(r, f, n->node->name);
	const bool estimated = answer == ANSWER_NOT_ASKED && fates.restarted.n;

	if (!cluster_survives(n, *f, answer, text))
		return KNOWN_NO;
	n->if_lost = FAILOVER_NO_MEMORY;
	if (fates.stranded.n) {
		str_addf(text, _("the other nodes could not take over %s"),
			 names_text(s, &fates.stranded));
	} else if (answer == ANSWER_UNKNOWN || fates.unknown ||
		   (estimated && !failover_memory_is_known(f, lost))) {
		str_add(text, _("the result could not be checked"));
		return KNOWN_UNKNOWN;
	} else if (depends_on_silent_member(s, f, n->node->name)) {
		str_add(text, _("the result depends on a node that does not answer"));
		return KNOWN_UNKNOWN;
	} else if (estimated && !failover_is_certain(f, lost)) {
		str_add(text, _("memory is tight, and a VM may find no node with room"));
	} else if (s->fencing_disabled && fates.restarted.n) {
		n->if_lost = FAILOVER_NO_FENCING;
		str_addf(text, _("%s would restart without fencing, and could run twice"),
			 names_text(s, &fates.restarted));
	} else {
		n->if_lost = FAILOVER_HOLDS;
		recovery_add(text, s, n->node, &fates);
		return fates.loses_data ? KNOWN_NO : KNOWN_YES;
	}
	return KNOWN_NO;
}

void
status_losses_judge(const struct reading *r)
{
	CLEANUP(failover_done) struct failover f;
	struct status *s = r->s;

	status_failover(s, &f);
	if (f.qdevice_lost)
		status_trouble_add(s, TROUBLE_NO_VOTE, "", "",
				   _("The quorum device gives no vote."));
	for (size_t i = 0; i < f.n; i++) {
		struct status_node *n = s->members.at[i];
		CLEAN_STR text = STR_INIT(TEXT_MAX);

		if (!status_is_member(n))
			continue;
		n->survivable = loss_judge(r, n, &f, &text);
		n->if_lost_text = arena_strdup(s->arena, str_text(&text));
		if (n->survivable != KNOWN_YES)
			status_trouble_add(s, TROUBLE_NO_RESERVE, n->node->name, "",
					   _("If %s failed now: %s."), n->node->name,
					   n->if_lost_text);
	}
}
