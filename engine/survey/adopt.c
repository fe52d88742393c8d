/* The model of a cluster that is there: see adopt.h. */
#include "engine/survey/adopt.h"

#include "base/nls.h"
#include "base/text.h"
#include "engine/model/address.h"
#include "engine/model/setting.h"
#include "engine/model/target.h"
#include "engine/model/twin.h"

enum { LINE_BYTES = 512, SECTIONS_MAX = 1024 };

struct adoption {
	struct model *m;
	struct str *left;
	json_t *placed; /* the keys of what any node has understood */
	json_t *said; /* "[section name] key": the value that the first node told; and the lines of `left` */
};

static const char *
text_at(const json_t *array, size_t i)
{
	const char *text = json_string_value(json_array_get(array, i));

	return text ? text : "";
}

/* ---- what is left out ---- */

static const char *const left_kinds[][2] = {
	{ "resource", N_("this type of resource is not checked") },
	{ "constraint", N_("a constraint that the cluster file does not describe") },
	{ "definition", N_("a node cannot read this VM's definition") },
	{ "domain", N_("this VM is not managed by the cluster") },
	{ "storage", N_("not on a single iSCSI LUN, so its storage is not checked") },
	{ "portal", N_("a ninth portal, whose loss may go unnoticed") },
	{ "workgroup", N_("a cluster without a domain is not supported: live migration may fail") },
	{ "login", N_("a domain account cannot log in over SSH while no domain controller "
		      "responds: set ssh.user to a local administrator") },
	{ "network", N_("a network that the cluster does not seem to use") },
};

/* Once, though every node tells it. */
static void
leave(struct adoption *a, const char *what, const char *why)
{
	CLEAN_STR raw = STR_INIT(LINE_BYTES), line = STR_INIT(4 * LINE_BYTES);

	str_addf(&raw, _("%s: %s"), what, why);
	text_clean(&line, str_text(&raw), raw.len, false);
	str_addc(&line, '\n');
	if (!json_object_get(a->said, line.s) && !json_object_set_new(a->said, line.s, json_true()))
		str_add(a->left, line.s);
}

static void
leave_kind(struct adoption *a, const char *kind, const char *what)
{
	const char *why = _("the cluster file cannot describe this");

	for (size_t i = 0; i < sizeof left_kinds / sizeof *left_kinds; i++)
		if (!strcmp(left_kinds[i][0], kind))
			why = _(left_kinds[i][1]);
	leave(a, what, why);
}

/* ---- settings ---- */

static void *
object_for(struct model *m, enum section s, const char *name, struct err *err)
{
	union named_object scratch = { 0 };
	void *object = field_object(m, s, name);

	if (object || field_set(field_in(s, "name"), m, &scratch, name, err))
		return object;
	if (section_count(m, s) < SECTIONS_MAX)
		return section_add(m, s, name);
	err_set(err, E_INPUT, _("more than %d sections of one kind"), SECTIONS_MAX);
	return NULL;
}

static bool
may_be_told(const struct field *f)
{
	return f && !str_starts(f->key, "ssh.") && !str_starts(f->key, "keep.") &&
	       !word_in("name adopted platform state roles", f->key);
}

static void
setting_take(struct adoption *a, const char *node, const json_t *row)
{
	const char *section = text_at(row, 0), *key = text_at(row, 2), *text = text_at(row, 3);
	const char *name = strcmp(section, "node") ? text_at(row, 1) : node;
	CLEANUP(freep) char *id = xasprintf("%s.%s", section, key);
	CLEANUP(freep) char *place = xasprintf("[%s%s%s] %s", section, *name ? " " : "", name, key);
	const struct field *f = field_find(id);
	bool is_use = !strcmp(id, "lun.use");
	struct err err = { 0 };
	void *object;

	if (!may_be_told(f) || (f->prefix && !str_starts(key, f->prefix)))
		return leave_kind(a, "", place);
	/* A node that cannot see what is on a LUN says "data", and any other node knows better. */
	if (is_use && !strcmp(json_get_text(a->said, place), "data"))
		json_object_del(a->said, place);
	if (json_object_get(a->said, place)) {
		if (strcmp(json_get_text(a->said, place), text) != 0 &&
		    (!is_use || strcmp(text, "data") != 0))
			leave(a, place, _("the nodes differ; the first node's value is used"));
		return;
	}
	json_object_set_new(a->said, place, json_string(text));
	object = object_for(a->m, f->section, name, &err);
	if (!object || (f->prefix ? field_item_set(f, object, key + strlen(f->prefix), text, &err)
				  : field_set(f, a->m, object, text, &err)))
		leave(a, place, err.what);
}

/* ---- machines ---- */

/* By its subnet; a new one is named after its use. NULL: it has none. */
static const struct network *
network_for(struct model *m, const json_t *nic)
{
	const char *use = json_get_text(nic, "use"), *subnet = json_get_text(nic, "subnet");
	const struct network *net;
	struct network made = { 0 };

	vec_each(net, &m->networks)
		if (!strcmp(net->subnet, subnet))
			return net;
	if (m->networks.n == NODES_MAX || field_set(field_find("network.use"), m, &made, use, NULL) ||
	    field_set(field_find("network.subnet"), m, &made, subnet, NULL))
		return NULL;
	str_put(made.name, sizeof made.name, use);
	if (model_network(m, use))
		name_next(m, SECTION_NETWORK, use, made.name);
	vec_push(&m->networks, made);
	return &m->networks.at[m->networks.n - 1];
}

static void
nic_take(struct adoption *a, struct node *n, const json_t *nic)
{
	const struct network *net = network_for(a->m, nic);
	CLEAN_STR text = STR_INIT(LINE_BYTES);
	struct err err = { 0 };

	if (!net)
		return leave_kind(a, "network", json_get_text(nic, "subnet"));
	str_addf(&text, "%s %s %s", net->name, json_get_text(nic, "address"), json_get_text(nic, "role"));
	if (field_set_nic(n, json_get_text(nic, "name"), str_text(&text), &err))
		leave(a, n->name, err.what);
}

static int
targets_serve(struct model *m, const struct node *n, struct err *err)
{
	char address[ADDR_SIZE];
	struct target *t;
	bool serves = false;

	vec_each(t, &m->targets)
		for (size_t i = 0; i < n->nnics; i++) {
			addr_bare(address, sizeof address, n->nics[i].address);
			if (target_iqn_at(t, address))
				serves = str_put(t->node, sizeof t->node, n->name) &&
					 str_put(t->probe_via, sizeof t->probe_via, n->name);
		}
	if (serves)
		return 0;
	return setting_reject(err, _("Remove it from the list of machines."),
			      _("%s is not a member of %s and serves none of its LUNs"),
			      n->name,
			      m->cluster.name);
}

static bool
is_member(const struct survey *s)
{
	return *json_get_text(s->told, "cluster");
}

static int
machine_take(struct adoption *a, const struct survey *s, struct err *err)
{
	const char *name = json_get_text(s->told, "name");
	const json_t *row;
	struct node *n;
	size_t i;

	if (model_node(a->m, name))
		return setting_reject(err, _("Name each machine once."),
				      _("two of the given machines are named %s"),
				      name);
	if (!(n = object_for(a->m, SECTION_NODE, name, err)))
		return E_INPUT;
	n->roles = is_member(s) ? ROLE_HYPERVISOR : ROLE_STORAGE;
	n->ssh = s->ssh;
	json_array_foreach(json_object_get(s->told, "nics"), i, row) {
		network_for(a->m, row); /* one card may tell the use of another's network */
	}
	json_array_foreach(json_object_get(s->told, "nics"), i, row) {
		nic_take(a, n, row);
	}
	json_array_foreach(json_object_get(s->told, "settings"), i, row) {
		setting_take(a, name, row);
	}
	json_array_foreach(json_object_get(s->told, "left"), i, row) {
		if (!json_object_get(a->placed, text_at(row, 2)))
			leave_kind(a, text_at(row, 0), text_at(row, 1));
	}
	return is_member(s) ? 0 : targets_serve(a->m, n, err);
}

/* ---- the cluster ---- */

/* A drill that knows half of the nodes would judge by half of the truth. */
static int
members_check(const struct model *m, const struct survey *s, struct err *err)
{
	const json_t *members = json_object_get(s->told, "members");

	for (size_t i = 0; i < json_array_size(members); i++)
		if (!model_node(m, text_at(members, i)))
			return setting_reject(err, _("List all nodes of the cluster to adopt it."),
					      _("cluster %s also has the node %s"),
					      json_get_text(s->told, "cluster"),
					      text_at(members, i));
	if (strcmp(json_get_text(s->told, "cluster"), m->cluster.name) != 0 || json_array_size(members) != m->nodes.n)
		return setting_reject(err, _("Adopt one cluster at a time."),
				      _("%s is not in the same cluster as the other machines"),
				      json_get_text(s->told, "name"));
	return 0;
}

static int
machines_take(struct adoption *a, const struct survey *surveys, size_t n, struct err *err)
{
	struct model *m = a->m;

	for (const struct survey *s = surveys; s < surveys + n; s++)
		if (is_member(s) && (machine_take(a, s, err) || field_set(field_find("cluster.name"), m, &m->cluster,
									  json_get_text(s->told, "cluster"), err)))
			return E_INPUT;
	if (!m->nodes.n)
		return setting_reject(err, _("To build one, begin with 'bascule example'."),
				      m->cluster.platform == PLATFORM_HYPERV
				      ? _("none of these machines is in a running failover cluster")
				      : _("none of these machines is in a Corosync cluster"));
	for (const struct survey *s = surveys; s < surveys + n; s++)
		if (is_member(s) && members_check(m, s, err))
			return E_INPUT;
	for (const struct survey *s = surveys; s < surveys + n; s++)
		if (!is_member(s) && machine_take(a, s, err))
			return E_INPUT;
	return 0;
}

static void
placed_collect(struct adoption *a, const struct survey *surveys, size_t n)
{
	for (const struct survey *s = surveys; s < surveys + n; s++) {
		const json_t *keys = json_object_get(s->told, "placed");

		for (size_t i = 0; i < json_array_size(keys); i++)
			if (*text_at(keys, i))
				json_object_set_new(a->placed, text_at(keys, i), json_true());
	}
}

int
model_adopt(struct model *m, const struct survey *surveys, size_t n, struct str *left, struct err *err)
{
	struct adoption a = { m, left, json_object(), json_object() };
	const struct vm *vm;
	int code;

	m->cluster.adopted = true;
	placed_collect(&a, surveys, n);
	code = machines_take(&a, surveys, n, err);
	vec_each(vm, &m->vms)
		if (!*vm->address)
			leave(&a, vm->name,
			      _("its address is unknown; drills need it, so add it to the VM's section"));
	json_decref(a.said);
	json_decref(a.placed);
	return code;
}
