/* The values and reasons that a simulated machine reports, and the words in braces in them. */
#include <stdio.h>
#include <string.h>
#include "backends/sim/simcluster.h"

/* Returns the name of the node's first NIC whose network has an MTU. */
static const char *
nic_with_mtu(const struct model *m, const struct node *n, char ret_mtu[8])
{
	for (size_t i = 0; n && i < n->nnics; i++) {
		const struct network *net = model_network(m, n->nics[i].network);

		if (net && net->mtu) {
			snprintf(ret_mtu, 8, "%u", net->mtu);
			return n->nics[i].name;
		}
	}
	return "";
}

/* Of the machine, of another one, of the storage and of the cluster; false when the word is none. */
static bool
sim_place(const struct model *m, const struct task *t, const char *word, size_t n, struct str *out)
{
	const struct target *target = t->lun ? model_target(m, t->lun->target) : t->target;
	const struct nic *nic = t->node && t->node->nnics ? &t->node->nics[0] : NULL;
	const struct node *other = &m->nodes.at[m->nodes.n > 1 && t->node == m->nodes.at];
	char own[ADDR_SIZE] = "", peer[ADDR_SIZE] = "", portal[ADDR_SIZE + 8] = "", mtu[8] = "";
	const struct {
		const char *word, *text;
	} places[] = {
		{ "nic", nic ? nic->name : "" },    { "cidr", nic ? nic->address : "" },
		{ "address", own },		    { "peer", peer },
		{ "portal", portal },		    { "target", target ? target->name : "-" },
		{ "lun", t->lun ? t->lun->name : "-" }, { "vm", t->vm ? t->vm->name : "-" },
		{ "cluster", m->cluster.address },  { "domain", m->domain.name },
		{ "wwid", t->lun ? t->lun->wwid : "" },
		{ "mtu_nic", nic_with_mtu(m, t->node, mtu) }, { "mtu", mtu },
	};

	if (t->node)
		model_node_address(t->node, own);
	if (m->nodes.n)
		model_node_address(other, peer);
	if (target)
		snprintf(portal, sizeof portal, "%s:%u", target->portal, target->port);
	for (size_t i = 0; i < sizeof places / sizeof *places; i++)
		if (strlen(places[i].word) == n && !memcmp(places[i].word, word, n)) {
			str_add(out, places[i].text);
			return true;
		}
	return false;
}

/* The file's sizes of the VMs that run on this node, as validation/memory reports them. */
static void
running_add(const struct exec *e, struct str *out)
{
	CLEANUP(simcluster_done) struct sim_cluster c;
	const struct failover_vm *v;
	size_t count = 0;

	simcluster_init(&c, e->on->sim);
	vec_each(v, &c.f.vms)
		if (v->vm && v->vm->state == PRESENT &&
		    failover_has(failover_bit(&c.f, e->on->name), v->host))
			str_addf(out, "%s%llu", count++ ? " " : "",
				 (unsigned long long)v->vm->memory);
	if (!count)
		str_addc(out, '-');
}

static void
stopped_add(const struct exec *e, struct str *out)
{
	const struct sim *s = e->on->sim;
	const struct vm *vm;
	const char *gap = "";

	vec_each(vm, &s->model->vms) {
		if (vm->state != PRESENT || !sim_world_has(&s->world, "stopped", vm->name))
			continue;
		str_addf(out, "%s%llu", gap, (unsigned long long)vm->memory);
		gap = " ";
	}
	str_add(out, *gap ? "" : "-");
}

/* One {word} of a simulated text; false when it is none. */
static bool
sim_word(const struct exec *e, const struct task *t, const char *word, size_t n, struct str *out)
{
	const struct model *m = e->on->sim->model;
	char seed[HOST_SIZE + NAME_SIZE + 2], owner[NAME_SIZE];

	snprintf(seed, sizeof seed, "%s/%s", m->cluster.name, sim_object_name(t));
	if (sim_place(m, t, word, n, out))
		return true;
	if (n == 4 && !memcmp(word, "node", n))
		str_add(out, e->on->name);
	else if (n == 5 && !memcmp(word, "index", n))
		str_addf(out, "%d",
			 t->lun ? t->lun->number : t->node ? (int)(t->node - m->nodes.at) : 0);
	else if (n == 4 && !memcmp(word, "size", n))
		str_addf(out, "%llu", t->lun ? (unsigned long long)t->lun->size : 0ULL);
	else if (n == 4 && !memcmp(word, "hash", n))
		str_addf(out, "%016llx", (unsigned long long)hash64(seed, strlen(seed)));
	else if (n == 6 && !memcmp(word, "memory", n))
		str_addf(out, "%llu",
			 (unsigned long long)simcluster_node_bytes(e->on->sim, e->on->name));
	else if (n == 3 && !memcmp(word, "mib", n))
		str_addf(out, "%llu",
			 (unsigned long long)simcluster_node_bytes(e->on->sim, e->on->name) >> 20);
	else if (n == 8 && !memcmp(word, "watchdog", n))
		str_addf(out, "%u", m->cluster.watchdog_s);
	else if (n == 7 && !memcmp(word, "running", n))
		running_add(e, out);
	else if (n == 7 && !memcmp(word, "stopped", n))
		stopped_add(e, out);
	else if (n == 5 && !memcmp(word, "owner", n) && t->vm) {
		simdrill_owner(e->on->sim, t->vm->name, owner);
		str_add(out, owner);
	} else
		return false;
	return true;
}

void
sim_expand(const struct exec *e, const struct task *t, const char *text, size_t len,
	   struct str *out)
{
	for (size_t i = 0; i < len; i++) {
		const char *close = text[i] == '{' ? memchr(text + i, '}', len - i) : NULL;

		if (close && sim_word(e, t, text + i + 1, (size_t)(close - text) - i - 1, out))
			i = (size_t)(close - text);
		else
			str_addc(out, text[i]);
	}
}

/* ---- values ---- */

/* A LUN tells nothing of itself where it is not connected. */
static bool
exec_sees(const struct exec *e, const struct task *t)
{
	CLEAN_STR fact = STR_INIT(512);

	if (!t->lun || !t->node)
		return true;
	str_addf(&fact, "lun.connected(%s,%s)", t->node->name, t->lun->name);
	return sim_world_has(&e->on->sim->world, "fact", str_text(&fact));
}

void
exec_values(struct exec *e, const struct task *t, bool holds)
{
	bool seen = holds || exec_sees(e, t);
	const struct sim_value *v;

	vec_each(v, &t->step->sim_values) {
		const char *text = holds ? v->text : v->before;
		bool signature = !strcmp(v->name, "lun.signature"); /* read on a single path */
		CLEAN_STR out = STR_INIT(4096);

		if (!text || !(seen || signature))
			continue;
		if (signature && faults_fill_lun(&e->on->sim->faults, t->lun))
			str_add(&out, "ext4");
		else if (!holds && e->fault && e->fault->kind == FAULT_FOREIGN &&
		    !strcmp(v->name, "lun.content"))
			str_add(&out, "foreign:ext4 data");
		else
			sim_expand(e, t, text, strlen(text), &out);
		exec_say(e, "@%s value\t%s\t%s", e->req.nonce, v->name, str_text(&out));
	}
}

/* Why a running cluster's SBD device or disk witness has to change. NULL for other tasks. */
static char *
quorum_reason(const struct sim *s, const struct task *t)
{
	const char *was = sim_world_setting(&s->world, t->key), *lun = s->model->quorum.lun;

	if (!was || !*lun || !strcmp(was, lun))
		return NULL;
	if (task_gives(t, "quorum.joined"))
		return xasprintf("not-told %s {node}", lun);
	if (!task_gives(t, "quorum.ready"))
		return NULL;
	return t->step->on == ON_ANY ? xasprintf("other-witness %s %s", lun, was)
				     : xasprintf("others {node} %s", was);
}

/* "id argument argument": blanks part the arguments. */
void
exec_reason(struct exec *e, const struct task *t)
{
	CLEANUP(freep) char *moved = quorum_reason(e->on->sim, t);
	const char *text = moved ? moved : t->step->sim_reason ? t->step->sim_reason : "";
	CLEAN_STR out = STR_INIT(4096);

	if (e->fault && e->fault->kind == FAULT_FOREIGN)
		text = "foreign {lun} ext4";
	if (e->fault && e->fault->kind == FAULT_SAYS)
		text = e->fault->says;
	sim_expand(e, t, text, strlen(text), &out);
	for (char *c = out.s; c && *c; c++)
		if (*c == ' ')
			*c = '\t';
	if (out.len)
		exec_say(e, "@%s reason\t%s", e->req.nonce, str_text(&out));
}
