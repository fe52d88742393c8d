# Cases of labcase.sh: the tutorial's cluster gets what servers have (etc/servers.ini).
# shellcheck shell=sh disable=SC2016,SC2086,SC2154,SC2317

bmc_sections() { sed -n '/^\[fence /,/^$/p' "$top_srcdir/etc/servers.ini"; }
bmcs_add() { bmc_sections >>"$file"; }

qemu_of() { pgrep -f "^qemu-system-x86_64 -name $1 .*$XDG_STATE_HOME/"; }

# NODE PID: a BMC switches it on again at once. A server would spend minutes in its firmware; a practice machine
# would take the processor from the node that starts the guest. So it stands still until that answers.
firmware_takes_time()
{
	while [ -e "$tmp/out" ] && ! grep -q '^ *[0-9.]* s .*responds again' "$tmp/out"; do
		sleep 2
		! starts=$(qemu_of "$1") || [ "$starts" = "$2" ] || [ "$(ps -o etimes= -p "$starts")" -lt 2 ] || kill -STOP "$starts"
	done 2>/dev/null
	! starts=$(qemu_of "$1") || kill -CONT "$starts"
}

power_drill()
{
	wants 'the guest answers steadily' 600 steady
	victim=$(runs_on | tr -d ' ')
	: >"$tmp/out"
	firmware_takes_time "$victim" "$(qemu_of "$victim")" &
	firmware=$!
	did "$1" cluster drill power:lab --node="$victim" --yes
	wait $firmware
	measured
}

# DRILL NODE: the node is reset, and the guest goes on.
reset_drill()
{
	wants 'the guest answers steadily' 600 steady
	old_boot=$(on "$2" 'cat /proc/sys/kernel/random/boot_id')
	did "drill $1 on $2" cluster drill "$1" --node="$2" --yes
	is 'the node has restarted' "$(on "$2" 'cat /proc/sys/kernel/random/boot_id' | grep -cv "$old_boot")" 1
	is 'the guest has not' "$(nonce)" "$first_nonce"
}

case_watchdog()
{
	on "$at" 'rm -f /var/lib/bascule/proof/watchdog'
	cluster apply --yes >"$tmp/out" 2>&1
	said 'apply names the drill' "watchdog --node=$at"
	unharmed
	reset_drill watchdog "$at"
	is 'the warning is gone' "$(cluster check --only=service/watchdog-test 2>&1 | grep -c "watchdog --node=$at")" 0
}

bmcs_test()
{
	for node in hv-1 hv-2; do reset_drill fence:bmc $node; done
	did 'the cluster gets the tested BMCs' cluster apply --yes
}

# A BMC that says "on" whatever it is told never gets into the cluster; one that falls silent leaves it to SBD.
case_bad_bmc()
{
	bmcs_add
	on srv-clust "sed -i.good 's/console_ask \"\$1\" off/true/' /usr/local/sbin/bascule-bmc"
	did 'the nodes get its command' cluster apply --yes
	said 'apply names the drill' 'fence:bmc'
	cluster drill fence:bmc --node="$peer" --yes >"$tmp/out" 2>&1
	said 'its drill fails' 'did not confirm'
	is 'the cluster has nothing of it' "$(on hv-1 'cibadmin --query' | grep -c 'bmc\|bascule-switched\|"standby" value="on"')" 0
	unharmed
	on srv-clust 'mv /usr/local/sbin/bascule-bmc.good /usr/local/sbin/bascule-bmc'
	wants 'the cluster is whole' 900 whole
	bmcs_test
	is 'no password is in the configuration' \
		"$(on hv-1 'cibadmin --query; cat /etc/bascule/fence/*' | grep -c Practice)" 0
	spared() { [ "$(on hv-1 'cibadmin --query -o resources' | grep -c "pcmk_delay_base.*$1:[1-9]")" = 4 ]; }
	wants 'the delay has followed the guest on both levels' 60 spared "$(runs_on | tr -d ' ')"
	on srv-clust 'systemctl stop bascule-bmc'
	power_drill 'without it a power cut is borne all the same'
	counts 'the guest counts'
}

# The longest time in ms between two numbers that a node gets while COMMAND… runs: each is a write to the LUN.
pause_of()
{
	on "$peer" 'exec bash -c "exec 3<>/dev/tcp/192.168.1.222/1717; rm -f /run/enough; until [ -e /run/enough ]; do
		echo ? >&3 && read -r line <&3 || exit; echo \$EPOCHREALTIME; sleep 0.2; done"' >"$tmp/moments" &
	asker=$!
	wants 'the guest writes without rest' 120 test -s "$tmp/moments"
	"$@"
	counts 'the guest goes on'
	on "$peer" ': >/run/enough'
	wait $asker
	awk 'NR > 1 && $1 - last > most { most = $1 - last } { last = $1 } END { printf "# its writes stood still for %d ms\n", most * 1000 }' "$tmp/moments"
}

paths_up() { [ "$(on "$at" 'multipathd show paths raw format %t' | grep -c active)" -eq "$1" ]; }

path_pull()
{
	lab cut "$at" "$1" off
	wants "the path over $1 is given up" 120 paths_up 4
}

# Each storage path and each cable of the bond is pulled in turn.
cables_pull()
{
	is 'three mailboxes are watched' "$(on "$at" 'pgrep -fc "^sbd: watcher: /dev"')" 3
	for network in storage storage-2; do
		pause_of path_pull $network
		cluster check --only=initiator/connect >"$tmp/out" 2>&1
		said 'a check tells it' 'has lost paths to'
		operate_ends 'status warns' 7 status
		said 'of that path' "Storage paths from $at to the LUN vm: only 1 of 2"
		lab cut "$at" $network on
		wants 'it is back' 300 paths_up 8
	done
	for card in eth3 eth6; do
		lab cut "$at" $card off
		wants "the bond carries without $card" 30 on "$at" 'fping -q 10.10.10.101 10.10.10.102'
		lab cut "$at" $card on
	done
	unharmed
	is 'the guest was not restarted' "$(nonce)" "$first_nonce"
}

# A bond, VLANs, a second path and two more mailboxes come to the stopped cluster; then each cable is pulled.
case_two_paths()
{
	servers_file | sed '/^\[fence /,/^$/d' >"$file"
	[ "${DOMAIN:-}" != none ] ||
		sed -i -e '/^\[domain\]/,/^$/c [domain]\nmode = none\n' -e 's/^roles = dc /roles = /' "$file"
	cluster apply --yes --only=machines/bonds >"$tmp/out" 2>&1
	said 'a card in use goes into no bond' 'eth3 is in use'
	for node in $peer $at; do on $node 'systemctl stop pacemaker corosync'; done
	did 'all of it is made' cluster apply --yes
	wants 'the cluster is whole' 900 whole
	before_case
	cables_pull
}

servers_file() { sed '/^token = /d' "$top_srcdir/etc/servers.ini"; }

# The example in one apply, with the token of emulated machines.
case_servers()
{
	own_cluster servers servers_file
	# A resumed QEMU has lost its NICs' VLAN filters, and drops tagged frames.
	on srv-clust 'ip link set eth3 promisc on'
	for node in hv-1 hv-2; do on $node 'ip link set eth5 promisc on'; done
	wants 'all paths are up' 300 paths_up 8
	did 'a check finds nothing to do' cluster check
}

# NODE DEVICE: judges the node's last fencing in the logs
fenced_by()
{
	for node in hv-1 hv-2; do on $node 'journalctl -o short-unix -t pacemaker-fenced'; done |
		sort -n >"$tmp/fencings"
	grep "Operation '\(reboot\|off\)' .*targeting $1 using .* returned 0" "$tmp/fencings" | tail -n 1 >"$tmp/last"
	if grep -q "using [^ ]*$2" "$tmp/last"; then
		ok "$2 has fenced $1"
	else
		not_ok "$2 has fenced $1" "$tmp/fencings"
	fi
}

# After `servers`: each cable is pulled, and each node loses its power while it runs the guest.
case_servers_failures()
{
	cables_pull
	for round in 1 2; do
		power_drill "power cut $round"
		fenced_by "$victim" bmc
	done
	wants 'all paths are up again' 300 paths_up 8
	counts 'the guest counts'
}

# NODE: does what the drill asks of a person.
plug_by_hand()
{
	until_so 300 grep -q 'drill started' "$tmp/out" || return
	BASCULE_LAB_BMC=unplugged "$BASCULE" lab power "$1" off
	until_so 900 grep -q 'restoring normal operation' "$tmp/out"
	lab power "$1" on
}

# After `servers`: the BMC loses its power with its node, which leaves the fencing to SBD.
case_power_hand()
{
	wants 'the guest answers steadily' 600 steady
	: >"$tmp/out"
	plug_by_hand "$at" &
	person=$!
	drilled power:hand "$at" --confirm="$at"
	wait $person
	fenced_by "$at" fencing
	counts 'the guest counts'
}
