# What the cluster is told, besides the device: NAME VALUE. A node that learns that it was fenced and yet
# lives (its mailbox was out of its reach) restarts at once: it would go on running what runs elsewhere.
fencing_settings()
{
	timeout_shutdown
	text_lines 'stonith-enabled true' "stonith-timeout ${fencing_timeout}s" 'stonith-watchdog-timeout 0' \
		'no-quorum-policy freeze' 'fence-reaction panic' 'load-threshold 1000%' 'node-action-limit 8' \
		'cluster-recheck-interval 120s' 'priority-fencing-delay 0' 'migration-limit 2' \
		"shutdown-escalation $((shutdown_minutes * 60))s"
}

# A fifth on top of the wait is the least; three times of it, since agents are slow on a busy machine. The
# node that is to lose waits as long as a watchdog does: the other one may be busy with its virtual machines.
fencing_names()
{
	cluster_nodes
	fencing_timeout=$((cluster_msgwait * 3))
	fencing_gap=$cluster_watchdog
	delay=
	[ "$nodes_n" -ne 2 ] || delay="${nodes_in%% *}:${fencing_gap}s;${nodes_in#* }:0s"
	fencing_key=pcmk_delay_base
	! fencing_arbitrated || fencing_key=bascule-favoured
}

# True if the cluster file gives two nodes a quorum device.
fencing_wants_vote()
{
	local vote_node vote_state
	[ "$nodes_n" -eq 2 ] && [ -n "${quorum_vote:-}" ] || return 1
	while IFS=$bascule_tab read -r vote_node _ _ _ _ vote_state _; do
		[ "$vote_node,$vote_state" != "$quorum_vote,leaving" ] || return 1
	done <<-EOF
	$nodes
	EOF
}

# True if a quorum device decides between two nodes. The side without quorum cannot fence, so no delay is needed.
# bascule-favoured then holds what the delay would be, and tells the device which node to prefer (cluster/vote).
fencing_arbitrated()
{
	fencing_wants_vote || return
	case $(corosync-cmapctl -g runtime.votequorum.two_node 2>/dev/null) in
	*'= 0') ;;
	*) return 1 ;;
	esac
}

# True if the CIB has a delay although a quorum device decides, or a favoured node although none does. Sets
# $fencing_surplus to that element's id, and $text to its value.
fencing_has_surplus()
{
	fencing_surplus=fencing-favoured
	[ "$fencing_key" = pcmk_delay_base ] || fencing_surplus=fencing-delay
	cib_element "$fencing_cib" nvpair $fencing_surplus && xml_get value
}

# Who can be fenced: $fencing_hosts. Also one that leaves, for it is a member until it has left.
fencing_listed()
{
	fencing_hosts=
	while IFS=$bascule_tab read -r fencing_node fencing_roles _; do
		case ,$fencing_roles, in
		*,hypervisor,*) fencing_hosts="$fencing_hosts${fencing_hosts:+ }$fencing_node" ;;
		esac
	done <<-EOF
	$nodes
	EOF
}

# Of two nodes the one with more virtual machines is to win from the start. After cluster_look.
fencing_favour()
{
	[ "$nodes_n" -eq 2 ] || return 0
	fencing_more=0
	for fencing_item in $started; do
		case $fencing_item in
		vm-*"@${nodes_in%% *}") fencing_more=$((fencing_more - 1)) ;;
		vm-*"@${nodes_in#* }") fencing_more=$((fencing_more + 1)) ;;
		esac
	done
	[ $fencing_more -le 0 ] || delay="${nodes_in%% *}:0s;${nodes_in#* }:${fencing_gap}s"
}

# Are these delays about the nodes that there are? More than two need none.
fencing_fits()
{
	[ "$nodes_n" -eq 2 ] || { [ -z "$1" ] && return; return 1; }
	case "$1" in
	"${nodes_in%% *}":*';'"${nodes_in#* }":* | "${nodes_in#* }":*';'"${nodes_in%% *}":*) ;;
	*) return 1 ;;
	esac
	case ${1#*;} in
	*';'*) return 1 ;;
	esac
	# The timers may have become shorter.
	for fencing_one in "${1%;*}" "$1"; do
		! cib_seconds "${fencing_one##*:}" || [ "$REPLY" -le "$cluster_msgwait" ] || return
	done
}

# --- the twelve relations between the times, each with its own reason -----------------------

# Of the mailbox alone.
fencing_mailbox_times()
{
	[ "$sbd_watchdog" -ge 5 ] || fail watchdog-low "$sbd_watchdog" 5 || return
	[ "$sbd_msgwait" -ge $((sbd_watchdog * 2)) ] || fail msgwait-low "$sbd_msgwait" "$sbd_watchdog" || return
	[ $((sbd_loop * 3)) -le "$sbd_watchdog" ] || fail loop-high "$sbd_loop" "$sbd_watchdog" || return
	[ "$sbd_allocate" -le "$sbd_watchdog" ] || fail allocate-high "$sbd_allocate" "$sbd_watchdog" || return
	[ "$sbd_watchdog,$sbd_msgwait" = "$cluster_watchdog,$cluster_msgwait" ] ||
		fail not-as-file "$sbd_watchdog" "$sbd_msgwait" "$cluster_watchdog" "$cluster_msgwait"
}

# Of the service on this machine: SBD_WATCHDOG_TIMEOUT, SBD_DELAY_START, systemd's patience, the
# hardware's limit (0 = not told).
fencing_service_times()
{
	[ "$1" = "$sbd_watchdog" ] || fail service-differs "$1" "$sbd_watchdog" || return
	case $2 in
	no) ;;
	yes) [ "$3" -ge "$sbd_msgwait" ] || fail start-late "$3" "$sbd_msgwait" || return ;;
	*)
		[ "$2" -ge "$sbd_msgwait" ] || fail start-early "$2" "$sbd_msgwait" || return
		[ "$3" -ge "$2" ] || fail start-late "$3" "$2" || return
		;;
	esac
	[ "$4" -eq 0 ] || [ "$4" -ge "$sbd_watchdog" ] || fail hardware-short "$4" "$sbd_watchdog"
}

# Of the cluster: stonith-timeout, stonith-watchdog-timeout, the delays, how many nodes.
fencing_cluster_times()
{
	[ $(($1 * 5)) -ge $((sbd_msgwait * 6)) ] || fail stonith-low "$1" "$sbd_msgwait" || return
	[ "$2" -eq 0 ] || [ "$2" -ge $((sbd_watchdog * 2)) ] || fail self-fencing "$2" "$sbd_watchdog" || return
	fencing_delays "$3" "$4"
}

# Only two nodes can tie. The one that is to win must have fired before the other's turn.
fencing_delays()
{
	delay_low=
	delay_high=0
	delay_rest=$1\;
	while [ -n "$delay_rest" ] && [ "$delay_rest" != ';' ]; do
		delay_one=${delay_rest%%;*}
		delay_rest=${delay_rest#*;}
		delay_one=${delay_one##*:}
		delay_one=${delay_one%s}
		[ "$delay_one" -le "$delay_high" ] || delay_high=$delay_one
		[ -n "$delay_low" ] && [ "$delay_low" -le "$delay_one" ] || delay_low=$delay_one
	done
	[ "$delay_high" -le "$sbd_msgwait" ] || fail delay-high "$delay_high" "$sbd_msgwait" || return
	[ "$2" -ne 2 ] || [ $((delay_high - ${delay_low:-0})) -ge 5 ] || fail delay "$1" 5
}

# --- gathering --------------------------------------------------------------------------------

fencing_sysconfig()
{
	sbd_devices=
	sbd_service=5
	sbd_delay=no
	while IFS='=' read -r sbd_key sbd_text; do
		sbd_text=${sbd_text#\"}
		sbd_text=${sbd_text%\"}
		case $sbd_key in
		SBD_DEVICE) sbd_devices=$sbd_text ;;
		SBD_WATCHDOG_TIMEOUT) sbd_service=$sbd_text ;;
		SBD_DELAY_START) sbd_delay=$sbd_text ;;
		esac
	done </etc/default/sbd
}

fencing_devices()
{
	device_first=
	device_rest=$sbd_devices\;
	while [ -n "$device_rest" ] && [ "$device_rest" != ';' ]; do
		dev=${device_rest%%;*}
		sbd_header || fail no-mailbox "$dev" || return
		device_rest=${device_rest#*;}
		device_times=$sbd_watchdog,$sbd_msgwait,$sbd_loop,$sbd_allocate
		[ "${device_first:=$device_times}" = "$device_times" ] || fail differ || return
	done
	[ -n "$device_first" ] || fail no-mailbox "$quorum_lun"
}

# Once the node has all SBD devices of the cluster file, any other one only waits for cluster/quorum to remove it.
# It is not read: its NAS may be away, and the read would wait for that.
fencing_drop_surplus()
{
	case $sbd_devices in
	*';'*) quorum_named && ! quorum_untold || return 0 ;;
	*) return 0 ;;
	esac
	sbd_devices=
	for dev in $named; do
		sbd_devices=$sbd_devices${sbd_devices:+;}$dev
	done
}

fencing_relations()
{
	fencing_sysconfig
	fencing_drop_surplus
	fencing_devices || return
	fencing_mailbox_times || return
	fencing_patience=90
	watchdog_find || :
	fencing_service_times "$sbd_service" "$sbd_delay" $fencing_patience "$watchdog_max" || return
	if [ "$fencing_key" = pcmk_delay_base ]; then
		cib_value "$fencing_cib" pcmk_delay_base
		fencing_cluster_times "$fencing_timeout" 0 "$text" "$nodes_n"
	else
		fencing_cluster_times "$fencing_timeout" 0 '' 3
	fi
}

# Without a failure-timeout, one failed mount would bar its node until somebody cleans up. The owner may choose another.
fencing_expires()
{
	case $fencing_cib in
	*'<rsc_defaults>'*' name="failure-timeout"'*'</rsc_defaults>'*) ;;
	*) return 1 ;;
	esac
}

check()
{
	cluster_need || return
	fencing_names
	cib_read || return
	fencing_cib=$cib_xml
	cib_element "$fencing_cib" primitive fencing || todo no-device || return
	text_of fencing_settings
	while read -r fencing_name fencing_want; do
		cib_value "$fencing_cib" "$fencing_name"
		[ "$text" = "$fencing_want" ] || todo setting "$fencing_name" "$text" "$fencing_want" || return
	done <<-EOF
	$REPLY
	EOF
	cib_value "$fencing_cib" $fencing_key
	fencing_fits "$text" || todo setting $fencing_key "$text" "$delay" || return
	! fencing_has_surplus || todo setting $fencing_surplus "$text" '' || return
	# The delay has to go as soon as cluster/create has added the quorum device.
	[ "$task_undo" = yes ] || by_hand || ! fencing_wants_vote || vote_told ||
		todo setting bascule-favoured '' "$delay" || return
	cib_element "$fencing_cib" alert bascule || todo setting alert '' /usr/local/sbin/bascule-alert || return
	! cib_element "$fencing_cib" op fencing-monitor || todo reads || return
	fencing_listed
	cib_value "$fencing_cib" pcmk_host_list
	[ "$text" = "$fencing_hosts" ] || todo setting pcmk_host_list "$text" "$fencing_hosts" || return
	case $started in
	*' fencing@'*) ;;
	*) todo not-started || return ;;
	esac
	[ "$task_undo" = yes ] || by_hand || fencing_expires || todo setting failure-timeout '' 600s || return
	fencing_relations
}

fencing_xml()
{
	printf '<crm_config><cluster_property_set id="cib-bootstrap-options">'
	fencing_settings | while read -r fencing_name fencing_want; do
		printf '<nvpair id="bascule-%s" name="%s" value="%s"/>' "$fencing_name" "$fencing_name" "$fencing_want"
	done
	printf '</cluster_property_set></crm_config>'
	# Told whom it can fence, the device need not be asked for that while seconds count.
	printf '<resources><primitive id="fencing" class="stonith" type="external/sbd"><instance_attributes id="fencing-attributes">'
	printf '<nvpair id="fencing-host-check" name="pcmk_host_check" value="static-list"/>'
	printf '<nvpair id="fencing-host-list" name="pcmk_host_list" value="%s"/>' "$fencing_hosts"
	# A delay that has begun to follow the virtual machines stays as it is.
	cib_value "$fencing_cib" pcmk_delay_base
	if [ "$fencing_key" = pcmk_delay_base ] && [ -n "$delay" ] && ! fencing_fits "$text"; then
		printf '<nvpair id="fencing-delay" name="pcmk_delay_base" value="%s"/>' "$delay"
	fi
	# No monitor: it would read the mailbox, and fail while the storage machine is away.
	printf '</instance_attributes><operations><op id="fencing-start" name="start" interval="0s" timeout="120s"/>'
	printf '</operations>'
	cib_value "$fencing_cib" bascule-favoured
	if [ "$fencing_key" = bascule-favoured ] && ! fencing_fits "$text"; then
		printf '<meta_attributes id="fencing-favour">'
		printf '<nvpair id="fencing-favoured" name="bascule-favoured" value="%s"/></meta_attributes>' "$delay"
	fi
	if ! cib_element "$fencing_cib" primitive fencing; then # for power_first_run
		printf '<meta_attributes id="fencing-meta">'
		printf '<nvpair id="fencing-built" name="bascule-run" value="%s"/></meta_attributes>' "${task_nonce:-none}"
	fi
	printf '</primitive></resources>'
	# It is called when the node is busiest, right after it has taken over.
	printf '<alerts><alert id="bascule" path="/usr/local/sbin/bascule-alert"><meta_attributes id="bascule-alert-meta">'
	printf '<nvpair id="bascule-alert-timeout" name="timeout" value="180s"/></meta_attributes></alert></alerts>'
	printf '<rsc_defaults><meta_attributes id="rsc-defaults">'
	printf '<nvpair id="rsc-stickiness" name="resource-stickiness" value="100"/>'
	fencing_expires || printf '<nvpair id="rsc-failure-timeout" name="failure-timeout" value="600s"/>'
	printf '</meta_attributes></rsc_defaults>'
}

fencing_up()
{
	cluster_look || return
	case $started in
	*' fencing@'*) ;;
	*) return 1 ;;
	esac
}

apply()
{
	fencing_names
	cluster_look || fail no-cluster "$node_name" || return
	fencing_cib=$(cibadmin --query --scope configuration) || return
	fencing_favour
	fencing_listed
	[ -n "$delay" ] || cib_drop "//primitive[@id='fencing']//nvpair[@name='pcmk_delay_base']" || return
	! cib_element "$fencing_cib" op fencing-monitor || cib_drop "//op[@id='fencing-monitor']" || return
	cib_merge "$(fencing_xml)" || fail refused || return
	! fencing_has_surplus || cib_drop "//nvpair[@id='$fencing_surplus']" || return
	case $cluster_xml in
	*'op_key="fencing_start'*) cib_write crm_resource --cleanup --resource fencing 2>&1 ;;
	esac
	cluster_settle fencing@
	until_true 120 fencing_up || fail not-started
}

# The device goes only when nothing is left that it protects; that the cluster wants fencing stays.
undo()
{
	cluster_look || return 0
	fencing_busy=
	for fencing_item in $started; do
		case $fencing_item in
		fencing@*) ;;
		*) fencing_busy="$fencing_busy ${fencing_item%@*}" ;;
		esac
	done
	[ -z "$fencing_busy" ] || fail resources "${fencing_busy# }" || return
	cib_drop '//alert[@id="bascule"]' '//primitive[@id="fencing"]'
}
