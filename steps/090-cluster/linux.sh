# What several steps share. Of a quorum move: which mailboxes the fencing service is told, which it
# watches, and how it is started again alone. Of the third vote: whether it counts, and certificates.

quorum_file=/etc/default/sbd

# The mailboxes that the fencing service is told, one name each: $boxes; and those it watches now.
quorum_told()
{
	boxes=
	reads_get sed -n 's/^SBD_DEVICE="\{0,1\}\([^"]*\)"\{0,1\}$/\1/p' $quorum_file 2>/dev/null
	quorum_rest=$REPLY\;
	while [ -n "$quorum_rest" ] && [ "$quorum_rest" != ';' ]; do
		boxes="$boxes${boxes:+ }${quorum_rest%%;*}"
		quorum_rest=${quorum_rest#*;}
	done
}

# Sets $quorum_disks to the disks that have an SBD watcher.
quorum_watchers()
{
	local line REPLY
	! reads_recall quorum_watchers || return 0
	quorum_disks=
	sbd_inquisitor && first_line "/proc/$REPLY/task/$REPLY/children" || line=$(pidof sbd)
	for quorum_pid in $line; do
		# A watcher's title is one argument, and has no newline.
		quorum_line=
		read -r quorum_line 2>/dev/null <"/proc/$quorum_pid/cmdline"
		case $quorum_line in
		'sbd: watcher: '*) ;;
		*) continue ;;
		esac
		quorum_line=${quorum_line#'sbd: watcher: '}
		quorum_disks="$quorum_disks ${quorum_line%% *}"
	done
	reads_keep quorum_watchers quorum_disks
}

# Does a watcher of this disk run?
quorum_watched()
{
	quorum_watchers
	for quorum_disk in $quorum_disks; do
		[ "$quorum_disk" != "$1" ] && [ ! "$quorum_disk" -ef "$1" ] || return 0
	done
	return 1
}

quorum_watching()
{
	for quorum_box in $1; do
		quorum_watched "$quorum_box" || return
	done
}

# Only the fencing service starts anew, under a cluster that goes on. A message that came in the
# seconds between must not be lost: with -S 1 the service refuses to start over one, and then
# this machine does what the message says.
# shellcheck disable=SC2016 # for systemd
quorum_restart()
{
	quorum_drop=/run/systemd/system/sbd.service.d
	mkdir -p $quorum_drop &&
		printf '[Service]\nExecStop=\nExecStart=\nExecStart=/usr/sbin/sbd $SBD_OPTS -S 1 -p /run/sbd.pid watch\n' >$quorum_drop/bascule-move.conf &&
		run systemctl daemon-reload || return
	sync
	run systemctl kill --kill-who=main -s TERM sbd || return
	until_true 30 quorum_stopped || return
	run systemctl start sbd || echo b >/proc/sysrq-trigger
	run rm -f $quorum_drop/bascule-move.conf
	run systemctl daemon-reload
}

quorum_stopped() { ! systemctl -q is-active sbd && ! pidof -s sbd >/dev/null; }

# Prints $quorum_file with this list of SBD devices.
quorum_text() { sed "s#^SBD_DEVICE=.*#SBD_DEVICE=\"$(printf %s "$1" | tr ' ' ';')\"#" $quorum_file; }

# LIST [restart]: the mailboxes that shall be watched from now on. Without "restart", the service is left alone if it
# has a watcher for exactly these.
quorum_switch()
{
	was "sbd" <$quorum_file
	quorum_text "$1" | put_file $quorum_file 644
	[ $? -ne 2 ] || return 1
	[ -z "${2:-}" ] && quorum_watching "$1" &&
		[ "$(pidof sbd | wc -w)" -eq $(($(printf %s "$1" | wc -w) + 3)) ] && return 0
	quorum_restart || fail no-restart "$node_name" || return
	until_true 30 quorum_watching "$1" || fail not-watched "$node_name" "$quorum_box"
}

# The mailboxes of the cluster file by their lasting names: $named. 1 when the LUN $mailbox is not connected.
quorum_named()
{
	named=
	for mailbox in "$quorum_lun" "${quorum_lun2:-}" "${quorum_lun3:-}"; do
		[ -n "$mailbox" ] || continue
		lun_named "$mailbox" || return
		named="$named${named:+ }$dev"
	done
}

quorum_find()
{
	quorum_named || fail no-lun "$mailbox" || return
	for dev in $named; do
		sbd_header || fail no-header "$dev" || return
	done
}

# Those of them that the fencing service is not told: $untold. 1 when there is none.
quorum_untold()
{
	quorum_told
	untold=
	for dev in $named; do
		word_in "$dev" "$boxes" || untold="$untold${untold:+ }$dev"
	done
	[ -n "$untold" ]
}

# --- the third vote ------------------------------------------------------------------------

corosync_conf=/etc/corosync/corosync.conf
vote_store=/etc/corosync/qdevice/net/nssdb
vote_authority=/etc/corosync/qdevice/net/qnetd.crt
vote_weight=/usr/local/sbin/bascule-vote
vote_link=/etc/systemd/system/multi-user.target.wants/corosync-qdevice.service

# Is it cast for this node? Corosync is asked, not the service that says so.
vote_counts() { corosync-quorumtool -s 2>/dev/null | grep -Eq ' A,V,.*[(]local[)]'; }

vote_told() { file_has $corosync_conf "${bascule_tab}device {"; }

# One that the others are counted with, but that is not cast, is as good as a vote against.
vote_tell()
{
	if vote_counts; then
		value cluster.vote yes
	elif vote_told; then
		value cluster.vote lost
	else
		value cluster.vote no
	fi
}

# STORE NAME: that certificate as one word, $cert; 1 when it is not there.
vote_cert()
{
	cert=$(certutil -L -d "$1" -n "$2" -r 2>/dev/null | base64 -w0)
	[ -n "$cert" ]
}

vote_stop()
{
	run systemctl stop corosync-qdevice || return
	run rm -f $vote_link $vote_weight
}

# This node's key, and whom it trusts.
vote_forget() { run rm -rf "${vote_store:?}" $vote_authority; }

# Is every node of the cluster file online here?
all_online()
{
	cluster_look && [ $quorate = yes ] || return
	for fence_node in $nodes_in; do
		case $members in
		*" $fence_node "*) ;;
		*) return 1 ;;
		esac
	done
}

# --- a node is fenced on purpose -----------------------------------------------------------

# What virtual machines run on this node: $fence_busy. 1 when there is none.
fence_runs()
{
	cluster_look || return
	fence_busy=
	for fence_item in $started; do
		case $fence_item in
		vm-*"@$node_name") fence_busy="$fence_busy${fence_busy:+ }${fence_item%@*}" ;;
		esac
	done
	[ -n "$fence_busy" ]
}

fence_empty() { ! fence_runs && [ -z "$fence_busy" ]; }

# True if every member has mounted the cluster's file systems; otherwise $fence_node is one that has not. A VM can
# only migrate to such a node.
fence_mounted()
{
	cluster_look || return
	for fence_item in $started; do
		case $fence_item in
		fs-*) ;;
		*) continue ;;
		esac
		for fence_node in $members; do
			case $started in
			*" ${fence_item%@*}@$fence_node "*) ;;
			*) return 1 ;;
			esac
		done
	done
}

# Nothing that clients need may run where a node is reset on purpose: its virtual machines are moved
# away. The standby is one that the cluster itself forgets when the node leaves.
fence_standby() { cib_write crm_attribute --node "$node_name" --name standby --lifetime reboot "$@"; }

# A node that has just rejoined mounts within a minute. If the result of a probe is lost during the join, Pacemaker
# first waits for that probe's time-out and cluster-delay, three minutes in all.
fence_mount_wait=600

fence_drain()
{
	fence_runs || return 0
	if ! until_settled $fence_mount_wait fence_mounted; then
		crm_mon -1 --inactive --failcounts 2>&1
		fail peer-not-mounted "$node_name" "$fence_busy" "${fence_node:-?}"
		return
	fi
	node_drain "$node_name" reboot || return
	until_moved fence_empty && return
	fence_standby --delete
	fail busy "$node_name" "$fence_busy"
}
