/* The commands that reach a VM's console. */
#include "engine/action/vmconsole.h"

#include <string.h>
#include "base/nls.h"
#include "engine/action/action.h"
#include "engine/model/names.h"

enum { COMMAND_MAX = 8192 };

const char *
vmconsole_domain(const struct vm *vm, char resource[PATH_SIZE])
{
	names_vm_resource(vm, resource);
	return *vm->resource ? vm->name : resource + strlen("vm-");
}

/* The end of the log shows the prompt that the guest has printed already. --force takes over from
 * a session that has lost its connection. A port that goes to a file can only be read. The first
 * line makes the front ends hand over the keyboard, even if the guest is silent. */
void
vmconsole_serial_add(struct str *out, const struct node *node, const struct vm *vm)
{
	static const char script[] =
		"echo; export LIBVIRT_DEFAULT_URI=qemu:///system; "
		"log=/var/log/libvirt/qemu/$1-console.log; "
		"case $(virsh ttyconsole \"$1\") in /dev/*) tail -n 20 \"$log\" 2>/dev/null; "
		"exec virsh --quiet console --force \"$1\";; esac; "
		"test -e \"$log\" || exec virsh console \"$1\"; echo \"$2\"; "
		"exec tail -n 20 --pid=\"$(cat \"/run/libvirt/qemu/$1.pid\")\" -F \"$log\"";
	char resource[PATH_SIZE];

	str_add(out, node->ssh.sudo ? "sudo sh -c" : "sh -c");
	shell_word_add(out, script);
	shell_word_add(out, "sh");
	shell_word_add(out, vmconsole_domain(vm, resource));
	shell_word_add(out, _("Read-only: this serial port writes to a file. For a keyboard, set "
			      "os in the VM's section, apply, and restart the VM."));
}

static void
viewer_add(struct str *out, const struct node *n, const struct vm *vm)
{
	char address[ADDR_SIZE], resource[PATH_SIZE];
	CLEAN_STR uri = STR_INIT(COMMAND_MAX);

	model_node_address(n, address);
	const char *host = *n->ssh.host ? n->ssh.host : address;

	str_addf(&uri, strchr(host, ':') ? "qemu+ssh://%s@[%s]" : "qemu+ssh://%s@%s",
		 *n->ssh.user ? n->ssh.user : "root", host);
	if (n->ssh.port && n->ssh.port != 22)
		str_addf(&uri, ":%d", n->ssh.port);
	str_add(&uri, "/system");
	str_add(out, "virt-viewer -c");
	shell_word_add(out, str_text(&uri));
	shell_word_add(out, vmconsole_domain(vm, resource));
}

void
vmconsole_screen_add(struct str *out, const struct workspace *ws, const struct node *node,
		     const struct vm *vm)
{
	if (ws->model.cluster.platform == PLATFORM_HYPERV) {
		str_addf(out, "%s\n\nvmconnect.exe %s ",
			 _("Run this in PowerShell on a computer with the Hyper-V tools:"),
			 node->name);
		str_quote_ps(out, vm->name);
	} else {
		str_addf(out, "%s\n\n", _("Run this on a computer with a graphical desktop:"));
		viewer_add(out, node, vm);
		if (vm_is_demo(vm) && !ws->model.cluster.adopted)
			str_addf(out, "\n\n%s",
				 _("The demo guest has no screen, only a serial console."));
	}
	if (ws->world == WORLD_SIMULATED)
		str_addf(out, "\n\n%s", _("This cluster is simulated, so the VM does not exist."));
}
