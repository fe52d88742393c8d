# The fencing levels of a node, and the test of each level alone.
# shellcheck shell=dash

# power_devices NODE LEVEL
# Sets $devices to the fence devices that switch the node on a level: bmc (those without a plug), outlets
# (those with one) or all. Reads $fences. Returns 1 if there is none.
power_devices()
{
	local power_name power_plugs
	devices=
	while IFS=$bascule_tab read -r power_name _ _ power_plugs; do
		case "$2, $power_plugs " in
		all,*" $1:"* | bmc,*" $1: "* | outlets,*" $1:"[!\ ]*) devices="$devices${devices:+ }$power_name" ;;
		esac
	done <<-EOF
	$fences
	EOF
	[ -n "$devices" ]
}

# power_level NODE LEVEL
# Calls power_devices and returns its status. Sets $power_sum to a checksum of these devices' settings, and
# $power_note to the node attribute that records their test as SUM/BOOT.
power_level()
{
	local power_name
	power_devices "$1" "$2" || return
	power_note=bascule-switched-$2
	! reads_recall "power_level $1 $devices" || return 0
	power_sum=$(for power_name in $devices; do
		power_words "$power_name" "$1"
		fence_given "$power_name" | sort
	done | cksum)
	power_sum=${power_sum%% *}
	reads_keep "power_level $1 $devices" power_sum
}

# power_words DEVICE NODE
# Part of power_level. Prints the device's agent and its plug for the node, one on each line. Reads $fences.
power_words()
{
	local - IFS="$bascule_newline" power_row power_word
	set -f
	for power_row in $fences; do
		[ "${power_row%%"$bascule_tab"*}" = "$1" ] || continue
		IFS=" $bascule_tab"
		for power_word in $power_row; do
			case $power_word in
			fence_* | "$2:"*) printf '%s\n' "$power_word" ;;
			esac
		done
	done
}

# power_idle NODE
# True if the cluster runs nothing on the node. A file system that is mounted on a lost node blocks on all
# other nodes until that node is fenced.
power_idle()
{
	cluster_look || return
	case $started in
	*"@$1 "*) return 1 ;;
	esac
}

# power_in_service
# True if the cluster runs a VM. Reads what cluster_look has set.
power_in_service()
{
	case $started in
	*' vm-'*) return 0 ;;
	esac
	case $cluster_xml in
	*':VirtualDomain" role="Started"'*) ;;
	*) return 1 ;;
	esac
}

# power_first_run NONCE
# True if the run with this task.nonce has built the cluster. With --proofs=later, its tests come after its VMs
# have started.
power_first_run() { cib_find "//nvpair[@id='fencing-built']" && xml_attribute "$line" value && [ "$REPLY" = "$1" ]; }
