# Changing a node's network without locking the admin host out, or removing what its owner has set up.
# shellcheck shell=dash

# $network_rollback_seconds
# How long a node waits for the admin host after a change: a little less than the engine tries to reconnect.
network_rollback_seconds=110

# network_boot_arm SAVED COMMAND
# A boot ends the timer, but keeps the changed files. So a unit puts the saved ones back before the network
# starts, and then runs the shell text COMMAND.
network_boot_arm()
{
	local kept=/var/lib/bascule/network-rollback unit=/etc/systemd/system/bascule-rollback.service
	rm -rf $kept && mkdir -p ${kept%/*} ${unit%/*}/sysinit.target.wants && cp -a "$1" $kept || return
	sed -n "s#$1/#$kept/#; /^networkctl reload/q; p" "$1/restore" >$kept/restore &&
		printf '%s\n' "$2" "$network_boot_disarm" >>$kept/restore &&
		printf '%s\n' '[Unit]' DefaultDependencies=no "RequiresMountsFor=$kept" \
			After=systemd-remount-fs.service Wants=network-pre.target \
			'Before=network-pre.target systemd-networkd.service' \
			'[Service]' Type=oneshot "ExecStart=/bin/sh $kept/restore" >$unit &&
		ln -sf $unit ${unit%/*}/sysinit.target.wants && sync $kept/* $unit ${unit%/*}/sysinit.target.wants
}

# $network_boot_disarm
# The shell text that removes that unit.
network_boot_disarm='cd /etc/systemd/system && rm -rf /var/lib/bascule/network-rollback bascule-rollback.service \
	sysinit.target.wants/bascule-rollback.service && sync .'

# network_arm [COMMAND [NIC]]
# Saves bascule's network files and the node's addresses and routes, and starts the timer that restores them. The
# shell text COMMAND runs once networkd has read the old files again. Before that, deleting a bridge would leave
# its port in the state "failed". NIC is an interface that is about to leave ifupdown, or to return to it.
# Returns 1 with a reason on failure.
network_arm()
{
	local saved pattern file other start='' at_boot=''
	bascule_rollback
	saved=$rollback_dir.network
	pattern='/etc/systemd/network/0?-bascule-* /etc/sysctl.d/60-bascule-arp.conf'
	pattern="$pattern /etc/sysctl.d/61-bascule-switch.conf"
	rm -rf "$saved" && mkdir -p "$saved" && ip address save >"$saved/addresses" &&
		ip route save >"$saved/routes" || fail no-rollback || return
	ip -6 route save >"$saved/routes6" 2>/dev/null
	if [ -n "${2:-}" ] && nic_keeper "$2"; then
		start=$(ifupdown_ipv6_text "$2" && ifupdown_start_text "$2")
		# udev has looked for "allow-hotplug" before the files are back.
		at_boot="systemctl --no-block start ifup@$2.service"
	fi
	{
		[ -z "${2:-}" ] || network_save_ifupdown "$2" "$saved" || return 1
		echo "rm -rf $pattern"
		for file in $pattern; do
			[ ! -e "$file" ] || { cp -a "$file" "$saved" && echo "cp -a $saved/${file##*/} $file"; } ||
				return 1
		done
		# The pause is that of network_settle.
		printf '%s\n' 'networkctl reload' "${1:-}" 'sleep 3' "$start" "ip address restore <$saved/addresses" \
			"ip route restore <$saved/routes" "ip route restore <$saved/routes6" "$network_boot_disarm"
	} >"$saved/restore" && rollback_arm $network_rollback_seconds "sh $saved/restore" &&
		echo "$network_boot_disarm" >"$rollback_dir/cancelled" && network_boot_arm "$saved" "$at_boot" ||
		fail no-rollback
}

# network_save_ifupdown NIC SAVED
# Part of network_arm. Copies the interface's files into that folder, and prints the commands that put them back.
network_save_ifupdown()
{
	local file number=0
	ifupdown_stop_text "$1"
	for file in $(ifupdown_files "$1"); do
		number=$((number + 1))
		cp -a "$file" "$2/ifupdown.$number" && echo "cp -a $2/ifupdown.$number $file && sync $file" || return 1
	done
}

# network_restore
# Rolls back at once. A failed change must end with this: nobody confirms it, and its timer could strike during the
# next run. Returns 1.
network_restore()
{
	! rollback_cancel || sh "$rollback_dir.network/restore" >/dev/null 2>&1
	return 1
}

# network_settle
# Gives networkd time to remove the addresses of an interface that it no longer manages. It does not report when it has
# done so, and a connection before that would confirm nothing.
network_settle() { sleep 3; }

# network_check
# For `check`: returns 7 with a reason if an interrupted run has left this task's timer, which would take back this
# change and all later ones. Reads $node_name and $task_undo.
network_check()
{
	set -- "${bascule_home:-/run/bascule}"/rollback/*/run
	[ "$task_undo" != yes ] && [ -e "$1" ] || return 0
	bascule_rollback
	[ ! -e "$rollback_dir/run" ] || [ -e "$rollback_dir/claim" ] || todo unconfirmed "$node_name"
}

# network_confirm
# For `confirm`: keeps the change. Returns 7 with a reason if it was rolled back. Reads $node_name.
network_confirm() { rollback_cancel || todo rolled-back "$node_name"; }

# nic_foreign NIC
# True if systemd-networkd would remove something when it takes the interface over: an address or a static route
# that is neither in $nics nor in bascule's files. Sets $foreign to their list.
nic_foreign()
{
	local ours first word value rest
	foreign=
	ours=$(cat /etc/systemd/network/0?-bascule-*.network 2>/dev/null)
	ours="$ours$bascule_newline$nics$bascule_newline"
	while read -r _ _ word value rest; do
		case "$word $rest" in ' ' | *'scope link'* | inet6*dynamic*) continue ;; esac
		case $ours in *[=[:space:]]"$value"[[:space:]]*) continue ;; esac
		foreign="$foreign${foreign:+, }$value"
	done <<-EOF
	$(ip -o address show dev "$1" scope global 2>/dev/null)
	EOF
	while read -r first word value rest; do
		case "$word $value $rest" in
		*'proto ra'*) continue ;;
		via* | 'scope link'* | 'proto static'*) ;;
		*) continue ;;
		esac
		case "$first $ours" in default*[=[:space:]]"$value"[[:space:]]*) continue ;; esac
		foreign="$foreign${foreign:+, }$first $word $value"
	done <<-EOF
	$(ip route show dev "$1" table all type unicast 2>/dev/null)
	EOF
	[ -n "$foreign" ]
}
