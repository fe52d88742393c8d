# Virtual machines under libvirt.
# shellcheck shell=dash

# vm_owner NAME
# Calls `owner`: yes if the VM runs here, free if it runs on no node that stays and this quorate node has $point
# mounted, otherwise no. Sets $vm_there to that word. Calls cluster_look and vm_mounted.
vm_owner()
{
	vm_there=no
	if vm_runs "$1"; then
		vm_there=yes
	elif cluster_look && [ $quorate = yes ] && ! vm_elsewhere "$1" && vm_mounted >/dev/null; then
		vm_there=free
	fi
	# Only the node that runs the job of a stopped VM can name it, or cancel it and wait for its end.
	if [ $vm_there = free ] && [ -d "/run/bascule-job/$1" ]; then owner yes; else owner $vm_there; fi
}

# vm_elsewhere NAME
# True if the cluster has started the VM and it does not run here. This node's answer then does not count, so a
# check with `on = owner` can end at once. A node that $nodes calls leaving is not asked, so for its VMs this is
# false. Call vm_owner first.
vm_elsewhere()
{
	local row
	[ "$vm_there" = no ] && [ "$quorate" = yes ] || return
	case $started in
	*" vm-$1@"*) row=${started#*" vm-$1@"} ;;
	*) return 1 ;;
	esac
	! node_leaves "${row%% *}"
}

# vm_runs NAME
# True if this node has a QEMU process for the VM.
vm_runs()
{
	local vm_guests
	vm_processes
	case $vm_guests in
	*"guest=$1,"*) ;;
	*) return 1 ;;
	esac
}

# vm_answers ADDRESS PORT
# True if the guest accepts a connection on that TCP port. The port 0 stands for ping.
vm_answers()
{
	if [ "$2" = 0 ]; then
		fping -q -r 3 -t 700 "$1" >/dev/null 2>&1
	else
		# shellcheck disable=SC2016 # bash's own
		timeout 3 bash -c ': 3<>"/dev/tcp/$1/$2"' bash "$1" "$2" 2>/dev/null
	fi
}

# vm_processes
# Sets $vm_guests to a line "guest=NAME,…" for each QEMU on this node. grep is several times as fast as pgrep.
vm_processes()
{
	! reads_recall vm_processes || return 0
	vm_guests=$(grep -ahosP '^[^\0 ]*qemu[^\0 ]*\0.*?\Kguest=[^\0]*' /proc/[0-9]*/cmdline)
	reads_keep vm_processes vm_guests
}

# guests_run_natively
# True if this node has KVM, and is not itself emulated as in the lab.
guests_run_natively()
{
	[ -w /dev/kvm ] && { [ ! -e /sys/firmware/qemu_fw_cfg ] || [ "$(systemd-detect-virt 2>/dev/null)" != qemu ]; }
}

# cpu_models
# Prints the CPU models that this node can offer, one on each line.
cpu_models()
{
	reads_once virsh -c qemu:///system domcapabilities 2>/dev/null |
		sed -n "s#.*<model usable='yes'[^>]*>\([^<]*\)</model>#\1#p"
}

# vm_needs FILE
# Prints what the VM's definition needs of a node, as words KIND:NAME.
vm_needs()
{
	local facts
	vm_facts "$1"
	printf '%s\n' "$facts" | awk -F '\t' "$vm_needs_awk"'need() != "" { print need() }'
}

# vm_software NEED
# For a word of vm_needs, sets $REPLY to a command that succeeds on a node that has the software, and $software
# to its name and package. Returns 1 if the word is not about software.
vm_software()
{
	software=${1#*:}
	case $1 in
	file:*)
		REPLY="test -e '$software'" # vm_needs leaves no quote in it
		[ "${1#*OVMF}" = "$1" ] || software="$software (ovmf)"
		;;
	firmware:efi)
		REPLY='grep -qs uefi /usr/share/qemu/firmware/*.json /etc/qemu/firmware/*.json'
		software='UEFI (ovmf)'
		;;
	machine:*)
		REPLY="! command -v qemu-system-x86_64 || qemu-system-x86_64 -machine help | grep -q '^$software '"
		;;
	device:*)
		REPLY="virsh -c qemu:///system domcapabilities | grep -q '<value>$software</value>'"
		software="$software (qemu-system-modules-spice)"
		;;
	tpm:emulator)
		REPLY='command -v swtpm && command -v swtpm_setup'
		software='TPM (swtpm swtpm-tools)'
		;;
	tpm:shared)
		# Older ones cannot hand over the lock on shared state in a migration, or be told where the state is.
		REPLY="swtpm socket --print-capabilities | grep -q cmdarg-migration &&
			virsh --version | awk -F. '{ new = \$1 * 100 + \$2 >= 1010 } END { exit !new }'"
		software='swtpm >= 0.8 + libvirt >= 10.10'
		;;
	*) return 1 ;;
	esac
}

# vm_lacks FILE
# Sets $lacks to the bridges, CPU model and software (vm_software) that the VM's definition needs and this node
# does not have. Returns 1 if nothing is missing. What it has found is noted in $lacks_not, and not asked again.
# shellcheck disable=SC2046 # a list
vm_lacks() { vm_lacks_among "$1" $(vm_needs "$1"); }

# vm_lacks_among FILE NEED…
# Like vm_lacks, for these words of vm_needs.
vm_lacks_among()
{
	local lacks_file="$1" lacks_one software REPLY
	lacks=
	shift
	for lacks_one; do
		! word_in "$lacks_one" "${lacks_not:-}" || continue
		software=${lacks_one#*:}
		case $lacks_one in
		bridge:*) [ -e "/sys/class/net/$software" ] ;;
		cpu:qemu64) ;;
		cpu:*/*)
			software=${software%/*}
			virsh -c qemu:///system hypervisor-cpu-compare --error "$lacks_file" >/dev/null 2>&1
			;;
		cpu:*)
			# The comparison holds for this VM alone.
			cpu_models | grep -Fqx "$software" || {
				virsh -c qemu:///system hypervisor-cpu-compare --error "$lacks_file" >/dev/null 2>&1 &&
					continue
			}
			;;
		*) ! vm_software "$lacks_one" || eval "$REPLY" >/dev/null 2>&1 ;;
		esac && lacks_not="${lacks_not:-} $lacks_one" || lacks="$lacks${lacks:+, }$software"
	done
	[ -n "$lacks" ]
}

# vm_away_catch_up NAME
# Returns 1 with a reason unless each node in $task_away would fetch the VM's new definition before it starts it.
vm_away_catch_up()
{
	local away_node line
	for away_node in ${task_away:-}; do
		program_recorded "$away_node" 1 && ! cib_find "//primitive[@id='vm-$1'][@type='VirtualDomain']" ||
			fail no-catch-up "$away_node" "$1" || return
	done
}
