create_sbd=/etc/default/sbd

# The numbers that nodes have been given: by this machine's configuration, else by another's. A cluster
# that runs takes no other ones in.
create_ids_known()
{
	cluster_conf
	ids=
	[ "$conf_owner" != ours ] || ids=$conf_ids
	while IFS=$bascule_tab read -r _ id_told; do
		for id_one in $id_told; do
			case " $ids " in
			*" ${id_one%=*}="* | *"=${id_one#*=} "*) ;;
			*) [ "$id_one" = - ] || ids="$ids $id_one" ;;
			esac
		done
	done <<-EOF
	$node_ids_all
	EOF
}

# NAME ADDRESS PLACE: the number that the node has, else a free one: from its address, or its place.
create_id()
{
	case " $ids " in
	*" $1="*)
		id=" $ids"
		id=${id##*" $1="}
		id=${id%% *}
		return
		;;
	esac
	case $2 in
	*.*.*.*)
		id_low=${2##*.}
		id_rest=${2%.*}
		id=$((${id_rest##*.} * 256 + id_low))
		;;
	*) id=$3 ;;
	esac
	while :; do
		case " $ids " in
		*"=$id "*) id=$((id + 1)) ;;
		*) break ;;
		esac
	done
	ids="$ids $1=$id"
}

create_node()
{
	node_link "$1" "${link_uses%% *}" || return
	create_id "$1" "$link" "$2"
	printf '\tnode {\n\t\tname: %s\n\t\tnodeid: %s\n\t\tring0_addr: %s\n' "$1" "$id" "$link"
	if [ "${link_uses#* }" != "$link_uses" ] && node_link "$1" "${link_uses#* }"; then
		printf '\t\tring1_addr: %s\n' "$link"
	fi
	printf '\t}\n'
}

# The machine with the third vote is asked over the network of the clients, where that is possible.
create_way()
{
	for create_use in enterprise heartbeat storage; do
		! node_link "$quorum_vote" $create_use || return 0
	done
	return 1
}

# While the members agree anew the device may keep them waiting, but no longer than the watchdog would:
# else the fencing service does not believe in their quorum. Of two equal halves it chooses the one
# whose virtual machines weigh more.
create_device()
{
	create_way || return
	create_patience=$cluster_watchdog
	[ "$create_patience" -le 30 ] || create_patience=30
	printf '\tdevice {\n\t\tmodel: net\n\t\tvotes: 1\n\t\tsync_timeout: %s\n' "${create_patience}000"
	printf '\t\tnet {\n\t\t\thost: %s\n\t\t\ttls: required\n\t\t\talgorithm: ffsplit\n' "$link"
	printf '\t\t\ttie_breaker: lowest\n\t\t}\n\t\theuristics {\n\t\t\tmode: sync\n'
	printf '\t\t\texec_weight: %s\n\t\t}\n\t}\n' $vote_weight
}

# With a third vote, or with more than two nodes, the majority decides. Of two alone each counts as the
# majority, but only once both have been seen.
create_votes()
{
	if [ -n "$quorum_vote" ]; then
		create_device
	elif [ "$nodes_n" -eq 2 ]; then
		printf '\ttwo_node: 1\n\twait_for_all: 1\n'
	fi
}

# corosync.conf as the cluster file wants it.
create_text()
{
	printf '# Written by bascule (cluster/create).\n'
	printf 'totem {\n\tversion: 2\n\tcluster_name: %s\n\ttransport: knet\n' "$create_name"
	printf '\tcrypto_cipher: aes256\n\tcrypto_hash: sha256\n\ttoken: %s\n}\n' "$cluster_token"
	printf 'nodelist {\n'
	create_ids_known
	create_place=0
	for create_peer in $nodes_in; do
		create_place=$((create_place + 1))
		create_node "$create_peer" $create_place || return
	done
	printf '}\nquorum {\n\tprovider: corosync_votequorum\n'
	create_votes || return
	printf '}\nlogging {\n\tto_logfile: no\n\tto_syslog: yes\n\ttimestamp: off\n}\n'
}

create_wanted()
{
	cluster_nodes
	plain_name "$cluster_name" 32
	create_name=$name
	[ -z "$quorum_vote" ] || create_way || fail no-way "$quorum_vote" || return
	cluster_links
	create_want=$(create_text) || fail no-link "$nodes_in" "${link_uses%% *}"
}

# The mailbox named by the cluster file. Later it is cluster/quorum that moves it.
create_mailbox_text()
{
	printf '# Written by bascule.\nSBD_DEVICE="%s"\nSBD_PACEMAKER=yes\nSBD_STARTMODE=always\n' "$1"
	watchdog_device || :
	printf 'SBD_DELAY_START=no\nSBD_WATCHDOG_DEV=%s\nSBD_WATCHDOG_TIMEOUT=%s\n' "$watchdog_dev" "$cluster_watchdog"
	printf 'SBD_TIMEOUT_ACTION=flush,reboot\nSBD_MOVE_TO_ROOT_CGROUP=auto\nSBD_OPTS=%s\n' "$(sbd_options)"
}

# At rest a node takes the mailbox that the cluster file names; in a cluster that runs it is moved by
# cluster/quorum. Is there another one to be left?
create_other_mailbox()
{
	! corosync_up && quorum_named || return
	quorum_told
	[ "$boxes" != "$named" ]
}

# The others are at rest as well, or look where this node will look: they must be able to reach it.
create_mailbox_agreed()
{
	for create_peer in $nodes_in; do
		[ "$create_peer" != "$node_name" ] || continue
		for dev in $named; do
			peer_ask "$create_peer" "! pidof -s corosync || grep -q '^SBD_DEVICE=.*$dev' $create_sbd" || return
		done
	done
}

create_has_mailbox() { grep -Eqs '^SBD_DEVICE="?/dev/' $create_sbd; }

# What "systemctl enable" would make, without the run through the old init scripts that it adds.
create_links='multi-user.target.wants/corosync multi-user.target.wants/pacemaker corosync.service.requires/sbd
	pacemaker.service.requires/sbd dlm.service.requires/sbd'

create_lasting()
{
	for create_wants in $create_links; do
		[ -L "/etc/systemd/system/$create_wants.service" ] || return
	done
}

create_enable()
{
	for create_wants in $create_links; do
		mkdir -p "/etc/systemd/system/${create_wants%/*}" &&
			run ln -sfn "/lib/systemd/system/${create_wants##*/}.service" \
				"/etc/systemd/system/$create_wants.service" || return
	done
	run systemctl daemon-reload
}

create_ours()
{
	cluster_conf
	[ "$conf_owner" = ours ]
}

# A cluster of another name, or that another tool has formed: it is not changed.
create_stranger()
{
	cluster_conf
	case $conf_owner in none | example) return 0 ;; esac
	[ -z "$conf_name" ] || [ "$conf_name" = "$create_name" ] || fail other-cluster "$conf_name" || return
	[ "$conf_owner" = ours ] || fail not-ours "${conf_name:-$corosync_conf}"
}

# Nodes that the cluster knows and the cluster file has no place for: $gone, those that have stopped
# for certain, and $there, all others. After cluster_look.
create_strays()
{
	local - IFS="$bascule_newline"
	set -f
	gone=
	there=
	for line in $cluster_xml; do
		case $line in
		*'</nodes>') break ;;
		*'<node '*' online='*) xml_get name || continue ;;
		*) continue ;;
		esac
		case " $nodes_in " in
		*" $text "*) continue ;;
		esac
		case $line in
		*' online="false"'*' pending="false"'*' unclean="false"'*) gone="$gone${gone:+ }$text" ;;
		*) there="$there${there:+ }$text" ;;
		esac
	done
}

# What is left of our cluster on a node that leaves it: 7 = nothing.
create_left()
{
	[ ! -e $corosync_conf ] || create_ours || todo stopped "$node_name" || return
	[ "$create_up" = no ] && [ ! -e $corosync_conf ] && ! pidof -s corosync >/dev/null || return 0
	todo stopped "$node_name"
}

# Whether this machine is a member now, whatever else there is to do: $create_up.
create_tell()
{
	create_up=no
	! cluster_look || create_up=yes
	case $quorate$members in
	yes*" $node_name "*) value node.member yes ;;
	*) value node.member no ;;
	esac
}

# What has to be true of a cluster, however its files are worded.
create_works()
{
	[ "$create_up" = yes ] || todo stopped "$node_name" || return
	cluster_conf
	[ "$conf_name" = "$create_name" ] || todo other-cluster "$conf_name" || return
	all_online || todo alone "$node_name" "${members# }" || return
	[ "$nodes_n" -ne 2 ] || corosync-quorumtool -s | grep -Eq '^Flags:.*(2Node|Qdevice)' || todo needs-both || return
	pidof -s sbd >/dev/null || todo no-mailbox || return
	systemctl -q is-enabled pacemaker || todo not-at-boot
}

check()
{
	create_tell
	if [ "$task_undo" = yes ]; then
		obstacle_guests
		create_left
		return
	fi
	create_wanted || return
	if by_hand; then
		create_works
		return
	fi
	create_stranger || return
	[ "$conf_owner" = ours ] || todo not-member "$node_name" || return
	file_is $corosync_conf "$create_want" || todo configuration || return
	create_unvoted || todo still-asks "$node_name" || return
	create_has_mailbox || todo no-mailbox || return
	! create_other_mailbox || todo other-mailbox "$boxes" "$quorum_lun" || return
	create_lasting || todo not-at-boot || return
	[ $create_up = yes ] || todo stopped "$node_name" || return
	case $quorate$members in
	yes*" $node_name "*) ;;
	*) todo alone "$node_name" "${members# }" || return ;;
	esac
	create_strays
	[ -z "$gone$there" ] || todo remembered "$gone${gone:+${there:+ }}$there" || return
	! first_start_left || todo first-start || return
	if [ -n "$quorum_vote" ]; then vote_tell; else value cluster.vote no; fi
	create_linked || warn link-down "$node_name"
}

# A third vote that the cluster file names no longer is still asked for.
create_unvoted() { [ -n "$quorum_vote" ] || [ ! -L $vote_link ]; }

# Its service goes before the configuration forgets it: for that long two of three votes are enough.
create_unvote()
{
	create_unvoted && return
	vote_stop && vote_forget
}

# Every link to every peer is up.
create_linked()
{
	local - IFS="$bascule_newline" link_line
	set -f
	reads_get corosync-cfgtool -n 2>/dev/null
	for link_line in $REPLY; do
		case $link_line in
		*LINK:*' connected'*) ;;
		*LINK:*) return 1 ;;
		esac
	done
}

create_sbd_file()
{
	if create_has_mailbox; then
		create_other_mailbox || return 0
		create_mailbox_agreed || fail not-agreed "$create_peer" "$quorum_lun" || return
	fi
	quorum_named || fail no-quorum-lun "$mailbox" || return
	[ ! -e $create_sbd ] || was sbd <$create_sbd
	create_mailbox_text "$(printf %s "$named" | tr ' ' ';')" | put_file $create_sbd 644
	[ $? -ne 2 ]
}

# SBD gives up if its start takes longer than the watchdog time-out, and allocating a slot takes seconds. So a node
# that has never been a member gets its slots first. Only a Pacemaker that has run leaves a signature of its CIB.
create_slots()
{
	[ ! -e /var/lib/pacemaker/cib/cib.xml.sig ] || return 0
	quorum_told
	for dev in $boxes; do
		run sbd -d "$dev" allocate "$node_name" || fail no-slot "$node_name" "$dev" || return
	done
}

create_prepare()
{
	for create_module in dlm gfs2; do
		run modprobe $create_module || return
	done
	[ "$create_new" = no ] || first_start_prepare || fail not-started "$node_name" || return
	{ [ "$create_new" = no ] && create_lasting; } || create_enable
}

# sbd mostly sleeps while it allocates a slot, so the rest is prepared meanwhile.
create_start()
{
	local slots_pid prepared
	create_slots &
	slots_pid=$!
	create_prepare
	prepared=$?
	wait $slots_pid && [ $prepared -eq 0 ] || return 1
	# SBD's start never gives up.
	run timeout 600 systemctl start pacemaker || fail not-started "$node_name"
}

# A running cluster takes the new list of its nodes in when every node has it.
create_reload()
{
	corosync_up || return 0
	run corosync-cfgtool -R
}

# Writes corosync.conf, and reloads it if it has changed.
create_configure()
{
	printf '%s\n' "$create_want" | put_file $corosync_conf 644
	case $? in
	0) create_reload ;;
	2) return 1 ;;
	esac
}

create_member()
{
	cluster_look || return
	case $quorate$members in
	yes*" $node_name "*) ;;
	*) return 1 ;;
	esac
}

# Another node's cluster is at rest, or it counts on this node already. A node that it does not know
# would be heard by some of the members and not by others.
create_awaited()
{
	for create_peer in $nodes_in; do
		[ "$create_peer" != "$node_name" ] || continue
		peer_ask "$create_peer" \
			"! pidof -s corosync || corosync-cmapctl nodelist. | grep -q 'name (str) = $node_name\$'" \
			quick || return
	done
}

# The list of a running cluster gets shorter only by nodes that have stopped for certain: another one
# would be taken for lost, and shot.
create_shorten()
{
	there='?'
	until_settled 90 create_parted
	[ -z "$there" ] || fail still-there "$there"
}

# Who is lost will have been fenced soon; who is online stays, and waiting does not help.
create_parted()
{
	cluster_look || return
	create_strays
	for create_peer in $there; do
		case $members in
		*" $create_peer "*) return 0 ;;
		esac
	done
	[ -z "$there" ]
}

# Pacemaker keeps what it knows of a node until it is told to forget it, and may learn it anew from a
# member whose list is still the longer one.
create_forget()
{
	cluster_look || return
	create_strays
	[ -n "$gone" ] || return 0
	for create_peer in $gone; do
		cib_write crm_node --force --remove "$create_peer" 2>&1
	done
	cluster_look || return
	create_strays
	[ -z "$gone" ]
}

# The first start of a new cluster. If it is interrupted, the check finds what is left of its settings.
create_form()
{
	local look_share=1
	first_start_pings && create_start || return
	until_true 60 first_start_elected || : # the next wait decides
	until_true 240 all_online || fail alone "$node_name" "${members# }" || return
	create_configure
}

files()
{
	printf '%s\n' "$create_want" | show_file $corosync_conf
	! create_has_mailbox || create_other_mailbox || return 0
	quorum_named && create_mailbox_text "$(printf %s "$named" | tr ' ' ';')" | show_file $create_sbd
}

apply()
{
	create_wanted || return
	create_stranger && cluster_end_example || return
	create_ran=no
	if cluster_look; then
		create_ran=yes
		create_shorten || return
		[ "$nodes_n" -eq 2 ] || reservation_off || return
	fi
	# No node has a number yet, so none has ever had this cluster's configuration.
	create_ids_known
	if [ -z "$ids" ]; then create_new=yes; else create_new=no; fi
	file_keep corosync.conf $corosync_conf || return
	create_sbd_file || return
	create_unvote || return
	create_configure || return
	if [ $create_ran = yes ]; then
		create_lasting || create_enable || return
		until_settled 240 create_member || fail alone "$node_name" "${members# }" || return
		until_settled 60 create_forget || fail remembered "$gone" || return
	elif [ $create_new = yes ]; then
		create_form || return
	else
		until_settled 240 create_awaited || fail not-awaited "$create_peer" "$node_name" || return
		create_start || return
		until_settled 240 all_online || fail alone "$node_name" "${members# }" || return
	fi
	first_start_end
}

# What the cluster still runs on this node.
create_busy()
{
	busy=
	cluster_look || return 1
	for create_item in $started; do
		case $create_item in
		fencing@*) ;;
		*"@$node_name") busy="$busy${busy:+ }${create_item%@*}" ;;
		esac
	done
	[ -n "$busy" ]
}

create_idle() { ! create_busy && [ "$quorate" = yes ] && [ -z "$busy" ]; }

create_standby() { cib_write crm_attribute --node "$node_name" --name standby --lifetime reboot "$@"; }

# Who leaves while others stay hands its work over to them; nothing is taken from under it. The
# standby is one that the cluster itself forgets when the node has left.
create_drain()
{
	create_busy || return 0
	cluster_nodes
	case " $nodes_in " in
	*" $node_name "*) fail resources "$busy" || return ;;
	esac
	[ "$quorate" = yes ] && [ "$nodes_n" -gt 0 ] || fail resources "$busy" || return
	# A VM migrates live only to a node that has mounted its LUN. If that does not come, the gate asks.
	crm_resource --wait --timeout 120s >/dev/null 2>&1
	node_drain "$node_name" reboot || return
	until_moved create_idle && return
	create_standby --delete
	fail stays "$busy" "$node_name"
}

undo()
{
	create_drain || return
	for create_wants in $create_links; do
		run rm -f "/etc/systemd/system/$create_wants.service"
	done
	run systemctl stop pacemaker corosync || return
	run systemctl daemon-reload
	run rm -f $corosync_conf
	rm -f "$history_file"
	file_back corosync.conf $corosync_conf 644 || return
	(umask 077 && mkdir -p /var/lib/bascule/saved) && cp -p /var/lib/pacemaker/cib/cib.xml /var/lib/bascule/saved/ 2>/dev/null
	run rm -f /var/lib/pacemaker/cib/cib*
	if was_get sbd >/dev/null; then
		was_get sbd | put_file $create_sbd 644
		[ $? -ne 2 ] || return 1
	else
		run rm -f $create_sbd
	fi
	was_drop
}
