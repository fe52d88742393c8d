/* The cluster that `bascule adopt` finds on simulated machines: somebody else has built it on the
 * machines that were typed. Each answers as steps/adopt/ would: see engine/survey/adopt.h. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include "backends/sim/siminner.h"
#include "backends/sim/simsite.h"
#include "engine/survey/adopt.h"

enum { TEXT_MAX = 32 * 1024, FIRST_HOST = 11 };
enum { LINUX = 1 << PLATFORM_LINUX, HYPERV = 1 << PLATFORM_HYPERV, BOTH = LINUX | HYPERV };

#define PORTAL "172.20.7.200"

/* ---- the description ---- */

static const struct {
	const char *use, *prefix;
	const char *nic[PLATFORM__COUNT], *role[PLATFORM__COUNT];
} wires[] = {
	{ "enterprise", "172.20.5", { "eno1", "NIC1" }, { "switch", "manage" } },
	{ "heartbeat", "172.20.6", { "eno2", "NIC2" }, { "", "" } },
	{ "storage", "172.20.7", { "eno3", "NIC3" }, { "", "" } },
};

static const struct {
	int platforms;
	const char *section, *name, *key, *value;
} settings[] = {
	{ BOTH, "cluster", "", "address", "172.20.5.10" },
	{ LINUX, "hypervisor", "", "path", "/vms" },
	{ LINUX, "hypervisor", "", "switch", "br0" },
	{ HYPERV, "hypervisor", "", "switch", "External" },
	{ BOTH, "target", "san", "kind", "nas" },
	{ BOTH, "target", "san", "iqn", "iqn.2000-01.example.corp:san" },
	{ BOTH, "target", "san", "portal", PORTAL },
	{ BOTH, "lun", "vms", "target", "san" },
	{ BOTH, "lun", "vms", "number", "1" },
	{ BOTH, "lun", "vms", "size", "500 GiB" },
	{ HYPERV, "lun", "vms", "csv", "yes" },
	{ BOTH, "lun", "quorum", "target", "san" },
	{ BOTH, "lun", "quorum", "number", "2" },
	{ BOTH, "lun", "quorum", "size", "1 GiB" },
	{ BOTH, "lun", "quorum", "use", "quorum" },
	{ BOTH, "quorum", "", "lun", "quorum" },
	{ LINUX, "vm", "web", "resource", "web" },
	{ HYPERV, "vm", "web", "resource", "Virtual Machine web" },
	{ BOTH, "vm", "web", "memory", "2 GiB" },
	{ BOTH, "vm", "web", "lun", "vms" },
	{ BOTH, "vm", "web", "address", "172.20.5.201" },
	{ LINUX, "vm", "mail", "resource", "mail" },
	{ HYPERV, "vm", "mail", "resource", "Virtual Machine mail" },
	{ BOTH, "vm", "mail", "memory", "4 GiB" },
	{ BOTH, "vm", "mail", "lun", "vms" },
	{ BOTH, "vm", "mail", "address", "172.20.5.202" },
};

/* ---- the machines ---- */

/* The only machine that is named like a storage server, or NULL. */
static const struct node *
server_find(const struct model *m)
{
	const struct node *n, *server = NULL;
	size_t count = 0;

	vec_each(n, &m->nodes)
		if (site_is_storage_name(n->ssh.host)) {
			server = n;
			count++;
		}
	return count == 1 ? server : NULL;
}

/* From 0. A machine that was typed twice is still one machine. */
static size_t
machine_number(const struct model *m, const struct node *n)
{
	size_t i = 0;

	while (strcmp(m->nodes.at[i].ssh.host, n->ssh.host) != 0)
		i++;
	return i;
}

/* A machine that was typed by name has that name. Windows tells it without the domain. */
static json_t *
name_new(const struct model *m, const struct node *n)
{
	const char *typed = n->ssh.host;
	char name[NAME_SIZE];

	if (isalpha((unsigned char)*typed) && !strchr(typed, ':'))
		return json_text(typed,
				 strcspn(typed, m->cluster.platform == PLATFORM_HYPERV ? "." : ""));
	snprintf(name, sizeof name, "node-%zu", machine_number(m, n) + 1);
	return json_string(name);
}

/* A storage server has only the portal's address. */
static json_t *
nics_new(const struct model *m, const struct node *n, bool serves)
{
	enum platform platform = m->cluster.platform;
	json_t *nics = json_array();

	for (size_t i = 0; i < sizeof wires / sizeof *wires; i++) {
		if (serves && strcmp(wires[i].use, "storage") != 0)
			continue;
		CLEANUP(freep) char *subnet = xasprintf("%s.0/24", wires[i].prefix);
		CLEANUP(freep) char *own =
			xasprintf("%s.%zu/24", wires[i].prefix, FIRST_HOST + machine_number(m, n));

		json_array_append_new(nics, json_pack("{ssssssssss}",
			"name", wires[i].nic[platform], "address", serves ? PORTAL "/24" : own,
			"subnet", subnet, "use", wires[i].use, "role", wires[i].role[platform]));
	}
	return nics;
}

static void
membership_add(json_t *told, const struct model *m, const struct node *server)
{
	json_t *members = json_array(), *rows = json_array();
	const struct node *n;

	vec_each(n, &m->nodes)
		if (n != server)
			json_array_append_new(members, name_new(m, n));
	for (size_t i = 0; i < sizeof settings / sizeof *settings; i++)
		if (settings[i].platforms & (1 << m->cluster.platform))
			json_array_append_new(rows, json_pack("[ssss]", settings[i].section,
				settings[i].name, settings[i].key, settings[i].value));
	json_object_set_new(told, "cluster", json_string("sim-cluster"));
	json_object_set_new(told, "members", members);
	json_object_set_new(told, "settings", rows);
	json_object_set_new(told, "left", json_pack("[[ss]]", "resource", "file-share"));
}

bool
simadopt_answers(struct exec *e)
{
	const struct model *m = e->on->sim->model;
	const struct node *here = e->on->node;

	if (!here || !e->req.script || strcmp(e->req.script, SURVEY_SIMULATED) != 0)
		return false;
	const struct node *server = server_find(m);
	json_t *told = json_pack("{soso}", "name", name_new(m, here), "nics",
				 nics_new(m, here, here == server));
	CLEAN_STR line = STR_INIT(TEXT_MAX);

	if (here != server)
		membership_add(told, m, server);
	json_line(&line, told);
	e->req.on_out(e->req.ctx, 1, str_text(&line), line.len);
	return true;
}
