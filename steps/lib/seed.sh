# The seed disk that gives a cloud image its user data, host name and address.
# shellcheck shell=dash

# seed_data SOURCE
# Prints the user data: this file, or a login for $vm_user with this key. Returns the exit code of userdata.py.
seed_data() { import_python "$(step_file userdata.py)" "$1" "${vm_user:-}"; }

# seed_state SOURCE
# Prints "INSTANCE SETTINGS DATA", the last two as checksums that are too short to reveal a password. DATA is "-" if
# the source cannot be read now.
seed_state()
{
	local data="${vm_seed_sum:--}"
	case $1 in
	"$folder"/*) ;;
	/*) [ ! -r "$1" ] || data=$(sha256sum <"$1") ;;
	*) data=$(echo "$1" | sha256sum) ;;
	esac
	printf '%s %.4s %.4s\n' "${vm_cloud_init_instance:-1}" \
		"$(echo "${vm_user:-} ${vm_network:-}" | sha256sum)" "$data"
}

# seed_is_due
# True if cloud_init_instance is above the one that $hw_seed has recorded.
seed_is_due()
{
	set -- "${hw_seed:-1}"
	[ "${vm_cloud_init_instance:-1}" -gt "${1%% *}" ]
}

# seed_compare SOURCE
# Warns of an edit that the guest will not get.
seed_compare()
{
	local now
	[ -n "$1" ] && [ -n "$hw_seed" ] && [ "$1" != "$folder/disk.seed" ] || return 0
	now=$(seed_state "$1")
	now=${now#* }
	case ${hw_seed#* } in
	"${now%-}"*) ;;
	*) warn seed-differs "$vm_name" $((${hw_seed%% *} + 1)) ;;
	esac
}

# seed_check SOURCE
# Fails if cloud-init would ignore the user data. They may hold passwords, and are never printed.
seed_check()
{
	local data
	data=$(seed_data "$1")
	case $? in
	0) ;;
	4) fail bad-yaml "$1" "$data" ;;
	5) fail no-ssh-key "$vm_name" ;;
	6) warn yaml-unchecked "$1" ;;
	*) fail no-user-data "$1" ;;
	esac || return
	[ -n "$vm_network" ] || [ -z "$vm_address" ] || warn seed-dhcp "$vm_name" "$vm_address"
	[ -z "$vm_network" ] || [ -n "$(seed_gateway)" ] || warn seed-no-route "$vm_name" "$node_name"
}

# seed_gateway
# Prints the gateway of $vm_network, or else the first default gateway of this node that is in the guest's subnet.
# A link-local one counts if the node reaches that subnet through the same interface.
seed_gateway()
{
	local address="${vm_network% *}" family=-4
	[ -z "${vm_network#* }" ] || { echo "${vm_network#* }" && return; }
	[ "${address#*:}" = "$address" ] || family=-6
	ip -j $family route show | import_python 'import ipaddress, json, sys
guest, routes = ipaddress.ip_interface(sys.argv[1]), json.loads(sys.stdin.read() or "[]")
links = [route.get("dev") for route in routes if route["dst"] == str(guest.network) and "gateway" not in route]
for hop in (hop for route in routes if route["dst"] == "default" for hop in route.get("nexthops", [route])):
    via = ipaddress.ip_address(hop.get("gateway", guest.ip))
    if via != guest.ip and (via in guest.network or via.version == 6 and via.is_link_local and hop["dev"] in links):
        print(via)
        break' "$address"
}

# seed_network
# Prints the guest's network configuration, from $vm_network, $hw_mac and the DNS servers of this node.
seed_network()
{
	local gateway all=0.0.0.0/0 servers mac="${hw_macs%% *}"
	[ "${mac:--}" != - ] || mac=52:54:00:$hw_mac
	printf 'version: 2\nethernets:\n  eth0:\n    match: {macaddress: "%s"}\n    set-name: eth0\n' "$mac"
	if [ -z "$vm_network" ]; then
		echo '    dhcp4: true'
		# Only a clone has this file. It keeps the machine ID, the default source of its DHCP identity.
		[ "${vm_cloud_init:-}" != "${folder:-}/user-data" ] || echo '    dhcp-identifier: mac'
		return
	fi
	printf '    addresses: ["%s"]\n' "${vm_network% *}"
	gateway=$(seed_gateway)
	[ "${gateway#*:}" = "$gateway" ] || all=::/0
	[ -z "$gateway" ] || printf '    routes: [{to: "%s", via: "%s"}]\n' $all "$gateway"
	servers=$(cat /run/systemd/resolve/resolv.conf /etc/resolv.conf 2>/dev/null |
		awk '$1 == "nameserver" && $2 !~ /^(127[.]|::1$)|%/ && !seen[$2]++ { printf "\"%s\", ", $2 }')
	[ -z "$servers" ] || printf '    nameservers: {addresses: [%s]}\n' "${servers%, }"
}

# seed_write FILE SOURCE HOST-NAME
# Writes the seed disk, which only root can read. Call hardware_identity first.
seed_write()
{
	local scratch instance="$hw_uuid"
	[ "${vm_cloud_init_instance:-1}" = 1 ] || instance=$instance-$vm_cloud_init_instance
	scratch=$(mktemp -d) || return
	seed_data "$2" >"$scratch/user-data"
	word_in $? '0 6' &&
		printf 'instance-id: %s\nlocal-hostname: "%s"\n' "$instance" "$3" >"$scratch/meta-data" &&
		seed_network >"$scratch/network" &&
		(umask 077 && run cloud-localds -N "$scratch/network" "$1" "$scratch/user-data" "$scratch/meta-data")
	set -- $?
	rm -rf "$scratch"
	return "$1"
}
