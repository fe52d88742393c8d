# What the drills share: who is where, the cluster's own times, phases as a node that looks on tells
# them, and what is left over.

# Who looks on during a drill takes a tenth of a processor at most: what it takes lengthens the silence that is
# measured. On an emulated node one look at the cluster lasts half a second.
look_share=9

# $role and $dom: the virtual machine for the cluster and for libvirt; $folder: where its disk lies;
# $memory in MiB.
drill_names()
{
	node_name=$(uname -n)
	cluster_nodes
	drill_node=${drill_node:-} # only a drill that hits a node has one
	lun_name=
	memory=0
	while IFS=$bascule_tab read -r row_name row_memory row_lun _; do
		[ "$row_name" = "$drill_vm" ] || continue
		lun_name=$row_lun
		memory=$((row_memory / 1048576))
	done <<-EOF
	$vms
	EOF
	lun_point
	plain_name "$drill_vm" 40
	dom=$name
	role=vm-$name
	folder=$point/$dom
	mark=/run/bascule/drill-hit
	! drill_adopted || drill_as_found
}

drill_adopted() { [ -n "${resources:-}" ]; }

# Sets $text to a parameter or meta attribute of the VM's resource, which may be inherited. Returns 1 without one.
drill_told()
{
	cib_resolve "$role" 2>/dev/null && { cib_setting "$role" param "$1" || cib_setting "$role" meta "$1"; }
}

# An adopted cluster has names of its own. Its $fs is the first that all nodes mount; it may have none.
drill_as_found()
{
	node_name=$(crm_node --name 2>/dev/null) || node_name=$(uname -n)
	dom=$drill_vm
	role=$(printf %s "$resources" | awk -F '\t' -v vm="$drill_vm" '$1 == vm { print $2 }')
	! drill_told snapshot || folder=$text
	fs=
	line=$(cibadmin --query --xpath '(//clone//primitive[@type="Filesystem"])[1]' 2>/dev/null) && xml_get id || return 0
	fs=$text
	! cib_value "$line" directory || point=$text
}

# Where the cluster runs the virtual machine: $at, "" = nowhere, several with blanks between them.
drill_where()
{
	at=
	for where_item in $started; do
		case $where_item in
		"$role@"*) at="$at${at:+ }${where_item#*@}" ;;
		esac
	done
}

# From the answer that cluster_look got: $ready, the members that may be given work; $unclean, those of
# whom nobody knows whether they have stopped; $leaving, those that said that they stop.
drill_nodes()
{
	ready=' '
	unclean=' '
	leaving=' '
	while read -r line; do
		case $line in
		'<node '*' online='*) xml_get name || continue ;;
		*) continue ;;
		esac
		nodes_name=$text
		case $line in
		*' unclean="true"'*) unclean="$unclean$nodes_name " ;;
		*' shutdown="true"'*) leaving="$leaving$nodes_name " ;;
		*' online="false"'* | *' standby="true"'* | *' standby_onfail="true"'* | *' maintenance="true"'* | \
			*' pending="true"'*) ;;
		*) ready="$ready$nodes_name " ;;
		esac
	done <<-EOF
	$cluster_xml
	EOF
}

# What a move or a test has left in the configuration: $left, "" = nothing.
drill_left()
{
	left=
	left_cib=$(cibadmin --query --scope configuration 2>/dev/null) || return
	while read -r line; do
		case $line in
		'<rsc_location'*' id="cli-'* | '<rsc_location'*' id="bascule-move-'*) xml_get id && left=$text ;;
		'<nvpair'*" id=\"$role-allow-migrate\""*) ! xml_get value || [ "$text" != false ] || left="$role allow-migrate=false" ;;
		'<op'*" id=\"$role-monitor\""*) ! xml_get enabled || [ "$text" != false ] || left="$role monitor enabled=false" ;;
		esac
	done <<-EOF
	$left_cib
	EOF
}

drill_mounted() { [ -z "$fs" ] || word_in "$fs@$1" "$started"; }

# Every node is a member, has the shared file system, and fencing is there.
drill_nodes_whole()
{
	[ "$quorate" = yes ] || fail_later not-quorate "$node_name" || return
	drill_nodes
	for whole_node in $nodes_in; do
		case $ready in
		*" $whole_node "*) ;;
		*) fail_later not-clean "$whole_node" || return ;;
		esac
		drill_mounted "$whole_node" || fail_later not-mounted "$point" "$whole_node" || return
	done
	case $started in
	*' fencing@'*) ;;
	*) drill_adopted || fail_later no-device || return ;;
	esac
	# Without its disk a virtual machine can neither move nor stop: its node would be fenced for that.
	case $cluster_xml in
	*"<attribute name=\"bascule-$judge\" value=\"0\""*) fail_later lun-away "$lun_name" || return ;;
	esac
	[ -z "$failed" ] || fail_later trouble "$failed"
}

# Keeps why something is not so for whoever wants to say it: fail_later ID ARG…
fail_later()
{
	why_id=$1
	why_one=${2:-}
	why_two=${3:-}
	return 1
}

# Would another failure be borne? 1 = no, and $why_id tells why.
drill_whole()
{
	cluster_look || fail_later no-cluster "$node_name" || return
	drill_whole_seen
}

# The same of what cluster_look saw last.
drill_whole_seen()
{
	drill_nodes_whole || return
	drill_where
	case $at in
	'') fail_later not-running "$drill_vm" || return ;;
	*' '*) fail_later vm-moves "$drill_vm" "$at" || return ;;
	esac
	drill_left || fail_later no-cluster "$node_name" || return
	[ -z "$left" ] || fail_later constraint-left "$left"
}

# --- entry conditions ----------------------------------------------------------------------

# How often a node of this cluster was fenced and came back, as far as it was ever proven. In an adopted
# one the drill is the proof, as long as the cluster starts nothing before it has fenced.
drill_proven()
{
	if drill_adopted; then
		systemctl -q is-enabled pacemaker || warn not-at-boot "$node_name"
		case $cluster_xml in
		*' stonith-enabled="true"'*) return 0 ;;
		esac
		return 1
	fi
	proven=$(cibadmin --query --xpath '//nvpair[@name="bascule-fenced"]' 2>/dev/null | grep -c 'name="bascule-fenced"')
	[ "$proven" -ge "$nodes_n" ]
}

# Does this node have room for it, if it may come here?
drill_room()
{
	[ "$at" != "$node_name" ] || return 0
	[ -z "${drill_to:-}" ] || [ "$drill_to" = "$node_name" ] || return 0
	while read -r room_key room_kib _; do
		[ "$room_key" != MemAvailable: ] || break
	done </proc/meminfo
	[ "$room_kib" -gt $(((memory + 64) * 1024)) ] || todo no-room "$node_name" "$drill_vm" || return
	[ "${drill_to:-}" != "$node_name" ] || ! memory_read || memory_fits "$role" "$node_name" ||
		todo no-room "$node_name" "$drill_vm" || return
	drill_config || return 0
	! vm_lacks "$config" || todo lacks "$drill_vm" "$node_name" "$lacks"
}

drill_config()
{
	config=/etc/bascule/vm/$dom.xml
	! drill_adopted || { drill_told config && config=$text; }
	[ -r "$config" ]
}

# For a drill that sets allow-migrate and puts it back, or counts on it.
drill_movable()
{
	! drill_adopted || { drill_told allow-migrate && cib_true "$text"; } || todo not-live "$role"
}

# For a drill that promises that the machine goes on while it moves.
drill_live()
{
	drill_movable || return
	! drill_tied "$dom" || todo cannot-migrate "$drill_vm" "$REPLY" || return
	predict_live
}

# RESOURCE: true if it is a VM. Sets $guest to its name.
drill_is_vm()
{
	guest=${1#vm-}
	drill_adopted || { [ "$guest" != "$1" ] && return; return 1; }
	guest=$(printf %s "$resources" | awk -F '\t' -v role="$1" '$2 == role { print $1 }')
	[ -n "$guest" ]
}

# DOMAIN. Only the VM's own node can tell. Sets $REPLY to what prevents its migration.
drill_tied() { vm_fact_of "/run/libvirt/qemu/$1.xml" blocker unreadable; }

# Any drill may get this node's VMs booted, and so from the disks that their definitions name.
drill_no_overlay()
{
	local cib_rows guest
	vm_facts /run/libvirt/qemu/*.xml
	vm_fact backing && cib_resolve || return 0
	for overlay_vm in $started; do
		drill_is_vm "${overlay_vm%@*}" && cib_setting "${overlay_vm%@*}" param config || continue
		vm_facts_on "$node_name" "$text"
		overlay_file=$(guest_hazards "$text" | awk -F '\t' '$1 == "overlay" && !n++ { print $2 }')
		[ -z "$overlay_file" ] || todo on-overlay "$guest" "$overlay_file" || return
	done
}

# NODE: for a drill that empties it. Asks the scheduler what would happen to each of its VMs. Returns 7 and names
# those that would be restarted or stopped. Only that node answers.
drill_all_live()
{
	[ "$1" = "$node_name" ] || return 0
	local cib_rows
	trial_begin && node_drain_trial "$1" '' && cib_resolve || return
	live_hit=$(guests_stranded "$trial_answer" "$1" |
		awk '{ sub(/^guest:/, ""); printf "%s%s", n++ ? ", " : "", $0 }')
	while read -r live_role live_how _; do
		drill_is_vm "$live_role" || guest=$live_role
		case $live_how in
		live) drill_tied "$guest" || continue ;;
		restart | stop) ;;
		*) continue ;;
		esac
		live_hit="$live_hit${live_hit:+, }$guest"
	done <<-EOF
	$trial_moves
	EOF
	[ -z "$live_hit" ] || todo would-restart "$node_name" "$live_hit" || return
	migrate_paths "$trial_moves"
}

drill_entry()
{
	drill_names
	mkdir -p /run/bascule
	rm -f "$mark"
	watch_from_now
	cluster_need || return
	! drill_adopted || ! cluster_stranger || todo half "$stranger" || return
	guests_run_natively || value emulated yes
	drill_whole || todo "$why_id" "$why_one" "$why_two" || return
	drill_proven || todo no-fencing || return
	drill_no_overlay || return
	! drill_adopted || recovery_drill "$role" "${drill_node:-}" || return
	[ -z "$fs" ] || ! dlm_stonith_library_missing || todo deaf "$node_name" || return
	owner_word=no
	[ "$at" != "$node_name" ] || owner_word=yes
	owner $owner_word
	drill_room
}

# --- times -----------------------------------------------------------------------------------

# In ms, as the running cluster has them: $token, $consensus, $msgwait, $watchdog; $delay before the
# node NAME may be shot, $shot until it counts as fenced, $late at worst; $start, how long the cluster last took to start the machine; $boot, what a guest
# may need until it answers.
drill_times()
{
	token=0
	consensus=0
	while read -r times_key _ _ times_value; do
		case $times_key in
		runtime.config.totem.token) token=$times_value ;;
		runtime.config.totem.consensus) consensus=$times_value ;;
		esac
	done <<-EOF
	$(corosync-cmapctl runtime.config.totem. 2>/dev/null)
	EOF
	drill_mailbox
	drill_fence "$1"
	start=8000
	boot=10000
	guests_run_natively || boot=30000
	slack=60000
	# A whole system, not the demo guest. It may check its disks while a dozen others boot.
	! drill_config || vm_fact_of "$config" demo || boot=$((boot * 6)) slack=300000
	line=$(cibadmin --query --xpath "//lrm_resource[@id='$role']/lrm_rsc_op[@operation='start']" 2>/dev/null | grep -m 1 exec-time)
	! xml_get exec-time || [ "$text" -lt 500 ] || start=$text
}

drill_mailbox()
{
	dev=
	msgwait=0
	watchdog=0
	sbd_find || return
	dev=${sbd_devices%% *}
	sbd_header || return
	msgwait=$((sbd_msgwait * 1000))
	watchdog=$((sbd_watchdog * 1000))
}

# The devices that can fence NODE. The fencer knows only those that this node may use, and nobody uses their own
# BMC: so the configuration is asked too.
drill_devices()
{
	devices_name="contains(concat(' ',translate(@value,',;:=','    '),' '),' $1 ')"
	cibadmin --query --xpath "//primitive[.//nvpair[starts-with(@name,'pcmk_host_') and $devices_name]]" 2>/dev/null |
		sed -n 's/.*<primitive.* id="\([^"]*\)".*/\1/p'
	stonith_admin --list "$1" --quiet 2>/dev/null
}

drill_powerless='external/sbd fence_sbd fence_scsi fence_mpath fence_kdump fence_watchdog fence_bascule'

# The device that would switch the power of NODE: $agent. SBD only asks a node to end itself.
drill_power()
{
	for agent in $(drill_devices "$1"); do
		line=$(cibadmin --query --xpath "//primitive[@id='$agent']" 2>/dev/null) && xml_get type || continue
		word_in "$text" "$drill_powerless" || return 0
	done
	agent=
	return 1
}

# NODE [DEVICE]: "10s", or one for each node.
drill_delay()
{
	delay=0
	line=$(cibadmin --query --xpath "${2:+//primitive[@id=\"$2\"]}//nvpair[@name='pcmk_delay_base']" 2>/dev/null)
	xml_get value || return 0
	text=";$text"
	text=${text#*";$1:"}
	text=${text#;}
	text=${text%%;*}
	case ${text%s} in
	'' | *[!0-9]*) ;;
	*) delay=$((${text%s} * 1000)) ;;
	esac
}

# A reservation comes first. It leaves a node that is to be switched off to the fence devices.
drill_fence()
{
	drill_fence_by_reset "$1"
	[ "${switched_off:-}" != yes ] && cib_find "//fencing-level[@devices='fencing.reservation']" || return 0
	shot=4000
	late=$((late + 12000))
}

# A device takes seconds. One that has lost its power with its node is waited for in vain, and then it is SBD's turn.
drill_fence_by_reset()
{
	drill_delay "$1"
	shot=$((delay + msgwait + 5000))
	late=$((delay + msgwait))
	drill_power "$1" || return 0
	drill_delay "$1" "$agent"
	shot=$((delay + 10000))
	late=$((late + delay + 90000))
	[ "${unplugged:-}" != yes ] || drill_without_bmc "$1"
}

# Sets $shot for a NODE whose plug is pulled. Its BMC, a device without a plug map, is asked in vain: fence_ipmilan
# gives up after 29 seconds, or 21 with ipmitool_timeout=1. Then come its outlets, or else SBD.
drill_without_bmc()
{
	local device xml try tries vain rest
	vain=0
	drill_delay "$1"
	rest=$((delay + msgwait + 5000))
	for device in $(drill_devices "$1" | sort -u); do
		xml=$(cibadmin --query --xpath "//primitive[@id='$device']" 2>/dev/null) || continue
		line=$xml
		xml_get type || continue
		! word_in "$text" "$drill_powerless" || continue
		drill_delay "$1" "$device"
		if cib_value "$xml" pcmk_host_map; then
			rest=$((delay + 10000))
			continue
		fi
		try=29000 tries=2
		! cib_value "$xml" ipmitool_timeout || [ "$text" != 1 ] || try=21000
		! cib_value "$xml" pcmk_reboot_retries || [ "$text" != 1 ] || tries=1
		vain=$((vain + delay + tries * try))
	done
	shot=$((vain + rest))
}

# What is to be expected when the node NAME falls silent: noticed, which takes MS or as long as its peers wait for
# a word of it, shot, the machine started anew.
predict_lost()
{
	drill_times "$1"
	noticed=${2:-$((token + consensus))}
	value predict.detect "$noticed"
	value predict.fence $shot
	if [ "$at" != "$1" ]; then
		predict_nothing
		return
	fi
	value predict.start $((start + 5000))
	value predict.answer $boot
	value predict.outage $((noticed + shot + start + 5000 + boot))
	value predict.limit $((noticed + late + start + boot + slack))
	value expect.nonce new
}

# Clients are to notice nothing.
predict_nothing()
{
	value predict.outage 0
	value predict.limit 3000
	value expect.nonce same
	value expect.connection kept
}

# It moves while it runs. The last part, when it stands still, is bounded; then its new place has to
# become known to the network.
predict_live()
{
	pause=$(virsh migrate-getmaxdowntime "$dom" 2>/dev/null)
	case $pause in
	'' | *[!0-9]*) pause=300 ;;
	esac
	value predict.outage $((pause + 1000))
	value predict.limit $((pause + 8000))
	value expect.nonce same
	value expect.connection kept
}

# Its memory is written to the shared disk and read again, and four times the cluster has to be told.
predict_saved()
{
	pace=10
	overhead=5000
	guests_run_natively || {
		pace=50
		overhead=15000
	}
	value predict.outage $((memory * pace + overhead))
	value predict.limit $((memory * pace * 3 + overhead * 3))
	value expect.nonce same
}

# --- deeds -------------------------------------------------------------------------------------

# Where it is to go: $dest.
drill_dest()
{
	dest=${drill_to:-}
	[ -z "$dest" ] || return 0
	for dest in $nodes_in; do
		[ "$dest" = "$at" ] || return 0
	done
	return 1
}

drill_migrates()
{
	cib_write crm_resource --resource "$role" --meta --set-parameter allow-migrate --parameter-value "$1" >/dev/null
}

# For a drill that stops Pacemaker in order. Its own handover would restart a VM whose migration fails.
drill_hand_over()
{
	drill_names
	node_drain "$drill_node" reboot
}

# Has it arrived, and left where it was?
drill_arrived()
{
	# The cluster is asked only once the machine has left this node.
	[ "$dest" = "$node_name" ] || ! vm_runs "$dom" || return
	cluster_look || return
	drill_where
	[ "$at" = "$dest" ]
}

# COMMAND: runs it when the script ends, also by a signal.
drill_finally() { at_exit "$1"; }

# The constraint has the id that crm_resource --move would give it, which drill_left looks for.
drill_clear() { pin_drop "cli-prefer-$role"; }

# Moves a VM that may not migrate, and waits for it. The caller removes the constraint with
# drill_finally and drill_clear.
drill_move()
{
	pin_set "cli-prefer-$role" "$role" "$dest" || fail refused "$drill_vm" "$dest" || return
	until_moved drill_arrived || fail not-there "$drill_vm" "$dest"
}

# --- looking on ----------------------------------------------------------------------------------

# A watch that was begun anew knows by a note that the deed has had its effect.
watch_hit() { [ -e "$mark" ] || : >"$mark"; }

# Log lines from before the entry check belong to an earlier drill.
watch_from_now() { date +%s >"$mark-since"; }

# logged_age NODE PATTERN
# Sets $age to the milliseconds since the first line of this drill that matches in that node's journal. The node
# compares the line with its own clock, so clocks need not agree. Returns 1 if there is no such line.
logged_age()
{
	local ask said
	ask="read -r since <$mark-since || since=0
		line=\$(journalctl -q -b -o short-unix --since=@\$since -t pacemaker-controld -t pacemaker-fenced \
			-t pacemaker-attrd -t corosync | grep -Ei -m 1 '$2') && line=\${line%% *} &&
		echo \$(((\$(date +%s%6N) - \${line%.*}\${line#*.}) / 1000))"
	if [ "$1" = "$node_name" ]; then
		said=$(eval "$ask" 2>/dev/null)
	else
		peer_ask "$1" "$ask" quick || return 1
	fi
	case $said in '' | *[!0-9]*) return 1 ;; esac
	age=$said
}

# phase_age NAME NODE
# Sets $age from the line in which the cluster logged this phase. Returns 1 if it logs none.
phase_age()
{
	local success="operation for $role on [^ ]+: (0 .)?ok"
	case $role$2 in *[!A-Za-z0-9_.-]*) return 1 ;; esac
	case $1 in
	detect)
		logged_age "$node_name" 'state is now lost|Requesting fencing|Setting shutdown.* -> [1-9]' ||
			logged_age "$node_name" 'link: [0-9]+ is down'
		;;
	fence) logged_age "$node_name" "Peer $2 was terminated|targeting $2 (by|on) .*: OK" ;;
	left) logged_age "$node_name" "Node $2 state is now lost" ;;
	start) logged_age "$2" "Result of (start|migrate_from) $success" ;;
	stopped | saved) logged_age "$2" "Result of stop $success" ;;
	*) return 1 ;;
	esac
}

# once NAME [NODE [AGE_MS]]: the phase is told the first time only.
watched=' '
once()
{
	case $watched in
	*" $1@${2:-} "*) return ;;
	esac
	watched="$watched$1@${2:-} "
	watch_hit
	[ "$1" != settled ] || echo settled >"$mark"
	[ $# -gt 2 ] || ! phase_age "$1" "${2:-}" || set -- "$1" "${2:-}" "$age"
	phase "$@"
}

# Where the machine runs now, if that is another place than before.
watch_start()
{
	drill_where
	case $at in
	'' | *' '* | "${drill_owner:-}") return 1 ;;
	esac
	once start "$at"
}

# All is well again: the last phase. Only once something has happened.
watch_redundant()
{
	[ -e "$mark" ] && drill_whole_seen || return
	phase redundant
}

# What becomes of a node that falls silent, or stops, and of the machine that ran there.
watch_node()
{
	if cluster_look; then
		drill_nodes
		watch_lost "$1"
		watch_start || :
		watch_settled "$1"
	fi
}

# Whom the cluster has missed was fenced; who stops in order only leaves. A watch that was begun anew may not
# have seen that it was missed: then the deed decides ($in_order = yes).
watch_lost()
{
	case $unclean in
	*" $1 "*) missed=yes ;;
	esac
	case $unclean$leaving in
	*" $1 "*) once detect ;;
	esac
	case $members in
	*" $1 "*) return ;;
	esac
	once detect
	gone=yes
	case $unclean,${missed:-no},${in_order:-no} in
	*" $1 "*) ;;
	*,no,yes) once left "$1" ;;
	*) once fence "$1" ;;
	esac
}

# The cluster has done what it can: the node is off its list, the machine runs.
watch_settled()
{
	[ "${gone:-no}" = yes ] || return
	case $unclean in
	*" $1 "*) return ;;
	esac
	drill_where
	case $at in
	'' | *' '* | "$1") return ;;
	esac
	once settled
}

# --- what is left over -----------------------------------------------------------------------------

# Says what is not as it should be.
audit_fails()
{
	audit_bad=7
	reason "$@"
}

# The fencing device follows a virtual machine that has moved, and is away for some seconds then. After a failed
# action, a node that has just left its standby has yet to mount its LUN.
audit_settled()
{
	cluster_look && { drill_nodes_whole || ! word_in "$why_id" 'no-device not-mounted'; }
}

audit_nodes()
{
	until_settled 60 audit_settled
	if drill_nodes_whole; then
		passed nodes-back
	elif [ "$why_id" = not-clean ]; then
		audit_fails node-missing "$why_one"
	else
		audit_fails "$why_id" "$why_one" "$why_two"
	fi
}

# The machine itself, on every node, and not only what the cluster believes of it.
audit_vm()
{
	drill_where
	runs=
	untold=
	for audit_node in $nodes_in; do
		if [ "$audit_node" = "$node_name" ]; then
			! vm_runs "$dom" || runs="$runs${runs:+ }$audit_node"
			continue
		fi
		peer_ask "$audit_node" "pgrep -f -- '^[^ ]*qemu[^ ]* .*guest=$dom,' >/dev/null && echo runs || echo rests"
		case $said in
		runs) runs="$runs${runs:+ }$audit_node" ;;
		rests) ;;
		*) untold=$audit_node ;;
		esac
	done
	if [ -n "$untold" ] && drill_adopted; then
		warn no-answer "$untold" # its nodes need not trust each other
	elif [ -n "$untold" ]; then
		audit_fails no-answer "$untold"
	elif [ -z "$runs" ] || [ -z "$at" ]; then
		audit_fails not-running "$drill_vm"
	elif [ "$runs" != "$at" ]; then
		audit_fails vm-twice "$drill_vm" "$runs" "$at"
	else
		passed vm-once "$drill_vm"
	fi
}

# A file system that has found a fault in itself withdraws.
audit_files()
{
	[ -n "$fs" ] || return 0
	audit_code=0
	for audit_file in /sys/fs/gfs2/*/withdraw; do
		[ ! -e "$audit_file" ] || { first_line "$audit_file" && [ "$line" = 0 ]; } || audit_code=1
	done
	case $(timeout 30 stat -f -c %T "$point" 2>/dev/null) in
	gfs2 | gfs/gfs2) ;;
	'') audit_code=1 ;;
	*) drill_adopted || audit_code=1 ;;
	esac
	if [ $audit_code -eq 0 ]; then
		passed files-good "$point"
	else
		audit_fails files-bad "$point"
	fi
	[ ! -e "$folder/$dom.state" ] || audit_fails state-left "$drill_vm"
}

# The demo guest keeps its number in two places in turn, each with a checksum: the greater one counts.
audit_disk()
{
	disk_number=
	disk_slots "$folder/disk.img" iflag=direct
	[ ! -e "$folder/snapshot/disk.img.qcow2" ] || disk_overlay "$folder/snapshot/disk.img.qcow2" || return 0
	[ -z "$disk_number" ] || value guest.disk "$disk_number"
}

# FILE [OPTION OF DD]
disk_slots()
{
	for disk_slot in 0 1; do
		disk_line "$(timeout 30 dd if="$1" bs=4096 count=1 skip=$disk_slot ${2:+"$2"} 2>/dev/null |
			head -n 1 | tr -d '\0')"
	done
}

# FILE. Since a snapshot, the writes are in its overlay. If that cannot be read, the disk's own number says nothing.
disk_overlay()
{
	local copy code
	copy=$(mktemp) || return
	timeout 60 qemu-img dd -U -f qcow2 -O raw bs=4096 count=2 if="$1" of="$copy" >/dev/null 2>&1
	code=$?
	disk_slots "$copy"
	rm -f "$copy"
	return $code
}

disk_line()
{
	# shellcheck disable=SC2086 # its words
	set -- $1
	[ "${1:-}" = bascule-guest ] && [ $# -eq 4 ] || return 0
	case $2$3 in
	*[!0-9]*) return 0 ;;
	esac
	[ "$(disk_sum "$2" "$3")" = "$4" ] || return 0
	[ -n "$disk_number" ] && [ "$disk_number" -ge "$2" ] || disk_number=$2
}

# FNV-1a over both numbers, eight bytes each, the lowest first.
disk_sum()
{
	sum=-3750763034362895579
	for sum_number; do
		for _ in 1 2 3 4 5 6 7 8; do
			sum=$(((sum ^ (sum_number & 255)) * 1099511628211))
			sum_number=$((sum_number >> 8))
		done
	done
	printf '%016x' "$sum"
}

# What only one of the drills looks at.
audit_own() { :; }

audit()
{
	drill_names
	audit_bad=0
	audit_disk
	if ! cluster_look; then
		reason no-cluster "$node_name"
		return 7
	fi
	audit_vm
	audit_nodes
	audit_files
	audit_own
	drill_left || left='?'
	if [ -z "$left" ]; then
		passed no-constraint
	else
		audit_fails constraint-left "$left"
	fi
	rm -f "$mark"
	return $audit_bad
}
