# Our own mark, made before a cluster's key or memory comes to a machine.
reach_marked() { grep -qs '^# bascule: members of the cluster$' /etc/hosts; }

# What another cluster has left or runs here, though corosync.conf does not say so: $sign.
reach_sign()
{
	for sign in /etc/corosync/authkey /etc/cluster/cluster.conf /etc/ha.d/ha.cf /etc/ocfs2/cluster.conf /etc/pve/corosync.conf; do
		[ ! -s "$sign" ] || return 0
	done
	sign=/var/lib/pacemaker/cib/cib.xml
	if [ -s $sign ] && { grep -Eq '<(primitive|template|bundle) ' $sign || [ "$(grep -c '<node .*uname=' $sign)" -gt 1 ]; }; then
		return 0
	fi
	sign=/etc/default/sbd
	! grep -Eqs '^[[:space:]]*SBD_DEVICE="?/' $sign || return 0
	[ "$conf_owner" = none ] || return 1
	for sign in corosync pacemakerd; do
		! pidof -s $sign >/dev/null || return 0
	done
	return 1
}

# The clusters that pcsd knows, one each line: is this machine in one of another name?
reach_pcsd()
{
	sign=/var/lib/pcsd/pcs_settings.conf
	[ -s $sign ] || return 1
	first_line /proc/sys/kernel/hostname
	tr -d '\n' <$sign | tr '{' '\n' | grep -E "\"nodes\"[^]]*\"${line%%.*}[\".]" | grep -Fvq "\"$reach_name\""
}

# File systems and locks that another cluster has in use.
reach_locks()
{
	for sign in /sys/fs/gfs2/*:*; do
		[ -e "$sign" ] || continue
		reach_table=${sign##*/}
		[ "${reach_table%%:*}" = "$reach_name" ] || return 0
	done
	sign=/sys/kernel/config/dlm/cluster/cluster_name
	first_line $sign && [ "$line" != "$reach_name" ]
}

# Does this machine belong to another cluster? Who works on it would take it apart.
reach_taken()
{
	plain_name "$cluster_name" 32
	reach_name=$name
	cluster_conf
	sign="/etc/corosync/corosync.conf${conf_name:+: $conf_name}"
	case $conf_owner in
	ours) [ "$conf_name" = "$reach_name" ] || return 0 ;;
	other) [ "$conf_name" = "$reach_name" ] && reach_marked || return 0 ;;
	*) reach_marked || ! reach_sign || return 0 ;;
	esac
	reach_pcsd || reach_locks
}

# A machine that was built upon already is only warned of: its cluster must remain within reach.
reach_system()
{
	reach_name=unknown
	reach_id=
	reach_version=
	while IFS='=' read -r reach_key reach_text; do
		reach_text=${reach_text#\"}
		case $reach_key in
		PRETTY_NAME) reach_name=${reach_text%\"} ;;
		ID) reach_id=${reach_text%\"} ;;
		VERSION_ID) reach_version=${reach_text%\"} ;;
		esac
	done </etc/os-release
	# Proxmox VE has Debian's os-release, but apt would remove its hypervisor to install Debian's QEMU.
	! have pveversion || reach_name='Proxmox VE' reach_id=proxmox
	value node.system "$reach_name"
	! word_in "$reach_id-$reach_version" 'debian-12 debian-13' || return 0
	if [ "${cluster_adopted:-}" = yes ] || [ -d /var/lib/bascule/was ]; then
		warn untested-system "$node_name" "$reach_name"
	else
		fail other-system "$node_name" "$reach_name"
	fi
}

check()
{
	[ "$(id -u)" = 0 ] || fail not-root "$node_name" || return
	if [ "${cluster_adopted:-}" != yes ] && reach_taken; then
		hint other-cluster-hint "$node_name" "$sign"
		fail other-cluster "$node_name" "$sign"
		return
	fi
	[ -d /run/systemd/system ] || fail no-systemd "$node_name" || return
	first_line /proc/sys/kernel/random/boot_id && value node.boot "$line"
	reach_system || return
	drained_tell
	[ "${cluster_adopted:-}" != yes ] || return 0
	obstacles_tell
	for reach_tool in blkid cmp dpkg-query ip networkctl ss; do
		have "$reach_tool" || fail no-tool "$node_name" "$reach_tool" || return
	done
}
