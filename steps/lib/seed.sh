# The seed disk that gives a cloud image its user data, host name and address.
# shellcheck shell=dash

# seed_check USER-DATA
# Fails if cloud-init would ignore this file. It may hold passwords, and is never printed.
seed_check()
{
	head -n 1 "$1" | grep -Eqi '^(#cloud-|#!|#include|## *template:|Content-Type:|MIME-)' ||
		fail no-user-data "$1" || return
	[ -n "$vm_network" ] || [ -z "$vm_address" ] || warn seed-dhcp "$vm_name" "$vm_address"
}

# seed_network
# Prints the guest's network configuration, from $vm_network, $hw_mac and the DNS servers of this node.
seed_network()
{
	local gateway="${vm_network#* }" all=0.0.0.0/0 servers
	printf 'version: 2\nethernets:\n  eth0:\n    match: {macaddress: "52:54:00:%s"}\n    set-name: eth0\n' "$hw_mac"
	if [ -z "$vm_network" ]; then
		echo '    dhcp4: true'
		return
	fi
	printf '    addresses: ["%s"]\n' "${vm_network% *}"
	[ "${gateway#*:}" = "$gateway" ] || all=::/0
	[ -z "$gateway" ] || printf '    routes: [{to: "%s", via: "%s"}]\n' $all "$gateway"
	servers=$(cat /run/systemd/resolve/resolv.conf /etc/resolv.conf 2>/dev/null |
		awk '$1 == "nameserver" && $2 !~ /^(127[.]|::1$)|%/ && !seen[$2]++ { printf "\"%s\", ", $2 }')
	[ -z "$servers" ] || printf '    nameservers: {addresses: [%s]}\n' "${servers%, }"
}

# seed_write FILE USER-DATA HOST-NAME
# Writes the seed disk, which only root can read. Call hardware_identity first.
seed_write()
{
	local scratch
	scratch=$(mktemp -d) || return
	printf 'instance-id: %s\nlocal-hostname: "%s"\n' "$hw_uuid" "$3" >"$scratch/meta-data" &&
		seed_network >"$scratch/network" &&
		(umask 077 && run cloud-localds -N "$scratch/network" "$1" "$2" "$scratch/meta-data")
	set -- $?
	rm -rf "$scratch"
	return "$1"
}
