/* The platform's own commands for the everyday actions, as an administrator would type them. */
#include <string.h>
#include "training/engine/lesson.h"

#define TARGET_ROLE "crm_resource -r {vm} --meta -p target-role -v "
#define STOP_ALL "crm_attribute --name stop-all-resources "

static const struct {
	const char *action, *commands[PLATFORM__COUNT];
} natives[] = {
	{ "move",
	  { "crm_resource -r {vm} --move --node {node}\ncrm_resource --wait\n"
	    "crm_resource -r {vm} --clear",
	    "Move-ClusterVirtualMachineRole '{vm}' -Node {node} -MigrationType Live" } },
	{ "start", { TARGET_ROLE "Started", "Start-ClusterGroup '{vm}'" } },
	{ "stop", { TARGET_ROLE "Stopped", "Stop-ClusterGroup '{vm}'" } },
	{ "restart", { "crm_resource -r {vm} --restart", "Stop-VM '{vm}'; Start-VM '{vm}'" } },
	{ "drain", { "crm_standby -N {node} -v on", "Suspend-ClusterNode {node} -Drain -Wait" } },
	{ "resume", { "crm_standby -N {node} -v off", "Resume-ClusterNode {node}" } },
	{ "install",
	  { "ssh {node} 'apt-get update && apt-get upgrade --with-new-pkgs && reboot'",
	    "SConfig   # {node}, option 6\nRestart-Computer {node} -Wait" } },
	{ "shutdown",
	  { STOP_ALL "--update true\ncrm_resource --wait\n"
	    "for n in {nodes}; do ssh $n systemctl stop pacemaker corosync; done",
	    "Get-ClusterGroup | ? GroupType -eq VirtualMachine | Stop-ClusterGroup\n"
	    "Stop-Cluster" } },
	{ "startup",
	  { "for n in {nodes}; do ssh $n systemctl start --no-block pacemaker; done\n"
	    STOP_ALL "--delete",
	    "Start-Cluster\n"
	    "Get-ClusterGroup | ? GroupType -eq VirtualMachine | Start-ClusterGroup" } },
	{ "why",
	  { "journalctl -u corosync -u pacemaker -u sbd --since -24h",
	    "Get-ClusterLog -TimeSpan 1440 -UseLocalTime" } },
};

static void
nodes_add(struct str *out, const struct model *m)
{
	const struct node *n;
	size_t count = 0;

	vec_each(n, &m->nodes)
		if (n->roles & ROLE_HYPERVISOR)
			str_addf(out, "%s%s", count++ ? " " : "", n->name);
}

static void
commands_expand(struct str *out, const char *text, const struct model *m, const char *vm,
		const char *node)
{
	for (const char *open; (open = strchr(text, '{')); text = strchr(open, '}') + 1) {
		str_addn(out, text, (size_t)(open - text));
		if (str_starts(open, "{nodes}"))
			nodes_add(out, m);
		else
			str_add(out, str_starts(open, "{vm}") ? vm : node);
	}
	str_addf(out, "%s\n", text);
}

void
native_add(struct str *out, const struct model *m, const char *action, const char *vm,
	   const char *node)
{
	for (size_t i = 0; i < sizeof natives / sizeof *natives; i++)
		if (!strcmp(natives[i].action, action))
			commands_expand(out, natives[i].commands[m->cluster.platform], m, vm, node);
}

/* The native resume brings no VM back. */
void
native_operation_add(struct str *out, const struct operation *op)
{
	const struct effect *e;

	if (!op->acted)
		return;
	const struct model *m = op->status->model;

	if (op->type->object != OBJECT_VM)
		native_add(out, m, op->type->name, "", op->request.object);
	vec_each(e, &op->effects)
		if (op->type->object == OBJECT_VM)
			native_add(out, m, op->type->name, e->id, e->to);
		else if (op->type == &action_resume && e->how == EFFECT_LIVE)
			native_add(out, m, "move", e->id, e->to);
}
