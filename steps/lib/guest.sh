# Guests as their node sees them, whether or not the cluster manages them. An ID is a VM's resource, or guest:DOMAIN.
# shellcheck shell=dash disable=SC2154

# node_ask NODE SCRIPT [ARG…]
# Runs the shell text with these arguments on a node of the cluster, which may be this one. Sets $said to its output
# and returns its status, or 255 if there is no connection.
node_ask()
{
	local REPLY ask_node="$1" ask_command ask_word
	reads_quote "$2"
	ask_command="LC_ALL=C LIBVIRT_DEFAULT_URI=qemu:///system sh -c $REPLY sh"
	shift 2
	for ask_word; do
		reads_quote "$ask_word"
		ask_command="$ask_command $REPLY"
	done
	if [ "$ask_node" = "${node_name:-}" ]; then
		said=$(eval "$ask_command" </dev/null 2>/dev/null)
		return
	fi
	peer_ask "$ask_node" "$ask_command" quick
	set -- $?
	[ "$1" -eq 255 ] && grep -qsFw "$ask_node$heartbeat_suffix" /etc/hosts || return "$1"
	peer_ask "$ask_node$heartbeat_suffix" "$ask_command" quick
}

# $guest_prelude
# Functions for a script of node_ask. `domain_of FILE` prints the name in a VM's definition. `alive DOMAIN` is true
# if it has a process, and sets $pid. `domains` prints all that have one. `force_off DOMAIN` ends that process.
# shellcheck disable=SC2016 # for the other node
guest_prelude='
	domain_of() {
		sed -nz "s/-->/\x01/g; s/<!--[^\x01]*\x01//g; s/<name>/\x01/; s/.*\x01\([^<]*\)<.*/\1\n/p" "$1"
	}
	alive() { pid=; read -r pid <"/run/libvirt/qemu/$1.pid"; [ -n "$pid" ] && [ -e "/proc/$pid" ]; }
	domains() {
		for file in /run/libvirt/qemu/*.xml; do
			file=${file##*/}
			! alive "${file%.xml}" || printf "%s\n" "${file%.xml}"
		done
	}
	force_off() { timeout 15 virsh destroy --domain "$1" || ! alive "$1" || kill -KILL "$pid"; }
	'

# guest_ask ID NODE SCRIPT
# Like node_ask, with $guest_prelude and the guest's name in $domain. Returns 2 if that name is unknown. Reads
# $cib_rows from cib_resolve.
# shellcheck disable=SC2016 # for the other node
guest_ask()
{
	local text cib_place
	case $1 in
	guest:*) node_ask "$2" "$guest_prelude"'domain=$1; '"$3" "${1#guest:}" ;;
	*)
		cib_setting "$1" param config
		node_ask "$2" "$guest_prelude"'domain=$(domain_of "$1"); [ -n "$domain" ] || exit 2; '"$3" "$text"
		;;
	esac
}

# guests_on NODE [FOLDERS]
# Sets $said to the IDs of the node's guests, one on each line. With FOLDERS, also one on each line and ending in a
# slash, only those that have a file open there. Returns non-zero if the node does not answer. Reads $cib_rows.
# shellcheck disable=SC2016 # for the other node
guests_on()
{
	node_ask "$1" "$guest_prelude"'
		known=$(printf "%s\n" "$1" | while read -r id file; do echo "$id/$(domain_of "$file")"; done)
		domains | while read -r domain; do
			alive "$domain" || continue
			[ -z "$2" ] || readlink "/proc/$pid/fd/"* | sed "s/^/>/" | grep -qF "$2" || continue
			id=guest:$domain
			IFS=$3
			for one in $known; do [ "${one#*/}" != "$domain" ] || id=${one%%/*}; done
			printf "%s\n" "$id"
		done' "$(printf '%s\n' "$cib_rows" | awk -F '\t' '$2 == "param" && $3 == "config" { print $1, $4 }')" \
		"$(printf %s "${2:-}" | sed 's/^/>/')" "$bascule_newline"
}

# guests_stranded ANSWER NODE
# Prints the IDs of the guests that would still run on the node when it unmounts their file system, in an answer of
# scheduler_ask. The Filesystem agent kills those. Returns non-zero if the node does not answer. Reads $cib_rows.
guests_stranded()
{
	local said stranded_folders
	stranded_folders=$(printf '%s\n' "$1" "$cib_rows" | awk -v node="$2" '
		$1 == "stop" && $3 == node { stops[$2] }
		split($0, column, "\t") > 3 && column[2] == "mount" && column[4] in stops { print column[3] "/" }')
	[ -n "$stranded_folders" ] || return 0
	guests_on "$2" "$stranded_folders" || return
	printf '%s\n' "$1" -- "$said" | awk -v node="$2" '
		guests && NF && !($0 in leaves) { gsub(/[ \t*]/, "_"); print }
		$1 == "move" && $4 == node { leaves[$2] }
		$0 == "--" { guests = 1 }'
}

# guest_is_managed ID
# True if the cluster would stop this guest by itself. Reads $cluster_xml.
guest_is_managed()
{
	local line
	cib_element "${cluster_xml:-}" resource "$1" && [ "${line#*' managed="true"'}" != "$line" ]
}

# guest_can_stop RESOURCE NODE
# Returns 7 with a reason if libvirt or the VM's disks do not answer on its node: the stop would fail, and the node
# would be fenced. A node that allows no login from here is not judged. Reads $cib_rows.
# shellcheck disable=SC2016 # for the other node
guest_can_stop()
{
	local said
	guest_ask "$1" "$2" '
		timeout 30 virsh uri >/dev/null || exit 3
		timeout 30 virsh --quiet domblklist --domain "$domain" | while read -r _ disk; do
			timeout -s KILL 20 dd if="$disk" bs=4096 count=1 iflag=direct >/dev/null 2>&1
			[ $? -lt 124 ] || { printf "%s\n" "$disk"; exit 4; }
		done'
	case $? in
	3) todo libvirt-silent "$2" ;;
	4) todo disk-hangs "$said" "$2" ;;
	esac
}

# guests_local NODE
# Prints the names of the node's guests that need nothing of the cluster, according to $action_moves. The cluster may
# need them: one can be its domain controller, its storage or the admin host.
guests_local()
{
	printf '%s\n' "$action_moves" | awk -F '\t' -v node="$1" '$3 == node && sub(/^local:/, "", $1) { print $1 }'
}

# node_was_slow NODE
# True if its status came too late for a shutdown, so that $action_moves lacks its guests.
node_was_slow() { [ "${action_moves#*"slow:$1$bascule_tab"}" != "$action_moves" ]; }

# moves_complete NODE
# Adds the lines for the guests of such a node that are outside the cluster to $action_moves. Reads $cib_rows.
moves_complete()
{
	local said complete_all complete_folders
	node_was_slow "$1" && guests_on "$1" || return 0
	complete_all=$said
	complete_folders=$(printf '%s\n' "$cib_rows" | awk -F '\t' '$2 == "mount" { print $3 "/" }')
	guests_on "$1" "$complete_folders" || return 0
	action_moves=$action_moves$bascule_newline$(printf '%s\n' "$said" -- "$complete_all" | awk -v node="$1" '
		$0 == "--" { all = 1 }
		!all { shared[$0] }
		!all || !/^guest:/ { next }
		{ printf "%s\t%s\t-\n", ($0 in shared ? $0 "\tstop" : "local" substr($0, 6) "\tlocal"), node }')
}

# moves_not_local MOVES
# Prints a table like $action_moves without the lines of those guests.
moves_not_local()
{
	printf '%s\n' "$action_moves" -- "$1" | awk -F '\t' '
		table && !(($1, $3) in spared)
		$0 == "--" { table = 1 }
		sub(/^local:/, "guest:", $1) { spared[$1, $3] }'
}

# guests_force_off NODE
# Powers off all guests of the node but guests_local at once, with a warning for each. Returns non-zero if the node
# does not answer.
# shellcheck disable=SC2016 # for the other node
guests_force_off()
{
	local said off_name
	node_ask "$1" "$guest_prelude"'
		domains | grep -vxF -e "$1" | while read -r domain; do
			force_off "$domain" >/dev/null && printf "%s\n" "$domain" &
		done | cat' "$(guests_local "$1")" || return
	while read -r off_name; do
		[ -z "$off_name" ] || warn forced-off "$off_name" "$1"
	done <<-EOF
	$said
	EOF
}
