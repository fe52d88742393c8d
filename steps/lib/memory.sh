# The memory of nodes and VMs, and where Pacemaker's scheduler would place the VMs.
# shellcheck shell=dash

# $memory_attribute
# The utilization attribute, in MiB, of each node (cluster/capacity) and each VM (ha/role).
memory_attribute=bascule-memory

# memory_here
# Sets $memory_kib to what this node has for VMs: its memory less a quarter, and at most 2 GiB less.
memory_here()
{
	local memory_kept
	read -r _ memory_kib _ </proc/meminfo || return
	memory_kept=$((memory_kib / 4))
	[ $memory_kept -le 2097152 ] || memory_kept=2097152
	memory_kib=$((memory_kib - memory_kept))
}

# memory_share
# Reads $vms and $nodes. Sets $share_mib to the memory of the VMs that a node runs once another has failed, and
# $overhead_mib to what they need beside it: up to 256 MiB for each QEMU, and its page tables.
memory_share()
{
	local share_one share_state nodes_in nodes_n
	share_mib=0 overhead_mib=0
	while IFS=$bascule_tab read -r _ share_one _ _ share_state _; do
		[ "$share_state" = present ] || continue
		share_one=$((share_one >> 20))
		share_mib=$((share_mib + share_one))
		overhead_mib=$((overhead_mib + (share_one < 2048 ? share_one / 8 : 256) + share_one / 512))
	done <<-EOF
	${vms:-}
	EOF
	[ $share_mib -gt 0 ] && [ -n "${nodes:-}" ] && cluster_nodes && [ "$nodes_n" -gt 2 ] || return 0
	share_mib=$((share_mib / (nodes_n - 1))) overhead_mib=$((overhead_mib / (nodes_n - 1)))
}

# memory_read
# Reads the CIB. Sets $memory_strategy to Pacemaker's placement-strategy, and $memory_sizes to the words NODE=MIB
# and RESOURCE@=MIB. Returns 1 if the CIB cannot be read.
memory_read()
{
	cib_read || return 1
	memory_parse
}

# memory_parse
# Like memory_read, for the $cib_xml that cib_read has set.
memory_parse()
{
	local - IFS="$IFS" memory_of memory_line
	memory_strategy=default
	memory_sizes=' '
	memory_of=
	set -f
	IFS=$bascule_newline
	for memory_line in $cib_xml; do
		case $memory_line in
		*'<node '*) xml_attribute "$memory_line" uname && memory_of=$REPLY ;;
		*'<primitive '*) xml_attribute "$memory_line" id && memory_of=$REPLY@ ;;
		*' name="placement-strategy"'*) xml_attribute "$memory_line" value && memory_strategy=$REPLY ;;
		*" name=\"$memory_attribute\""*)
			xml_attribute "$memory_line" value && memory_sizes="$memory_sizes$memory_of=$REPLY "
			;;
		esac
	done
	return 0
}

# memory_size NODE|RESOURCE@
# Sets $memory_mib to that figure of $memory_sizes. Returns 1 and sets 0 if there is none.
memory_size()
{
	memory_mib=${memory_sizes#*" $1="}
	memory_mib=${memory_mib%% *}
	case $memory_mib in
	'' | 0?* | *[!0-9]*) memory_mib=0 && return 1 ;;
	esac
}

# memory_used NODE
# Sets $memory_taken to the MiB of the VMs that run on the node. Reads $started and $memory_sizes.
memory_used()
{
	local memory_item
	memory_taken=0
	for memory_item in $started; do
		[ "${memory_item#*@}" = "$1" ] || continue
		memory_size "${memory_item%@*}@" || continue
		memory_taken=$((memory_taken + memory_mib))
	done
}

# memory_fits RESOURCE NODE
# True unless Pacemaker enforces the memory and the node has too little left for the VM. Call cluster_look and
# memory_read first.
memory_fits()
{
	[ "$memory_strategy" != default ] && memory_size "$1@" || return 0
	set -- "$memory_mib" "$2"
	memory_used "$2"
	memory_size "$2"
	[ $((memory_taken + $1)) -le "$memory_mib" ]
}

# placement_simulate OPTION…
# Runs Pacemaker's scheduler on the CIB from stdin, with these options of crm_simulate. Nothing is changed. Prints
# a line "ACTION RESOURCE" for each planned action (Migrate, Move, Stop and so on), then "Started RESOURCE NODE"
# for each VM that runs afterwards. Returns 1 if the scheduler fails.
# shellcheck disable=SC2120 # its arguments are optional
placement_simulate()
{
	local placement_answer
	placement_answer=$(scheduler_pipe "$@") || return 1
	printf '%s\n' "$placement_answer" | awk '
		$1 == "plan" { print toupper(substr($2, 1, 1)) substr($2, 2), $3 }
		$1 == "after" && $4 == "vm" { print "Started", $2, $3 }'
}
