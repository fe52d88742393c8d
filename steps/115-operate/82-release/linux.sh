# RESOURCE. A VM of the cluster file may be missing in the cluster.
release_runs()
{
	release_vm=$1
	cib_element "$cluster_xml" resource "$1" || return 0
	case $line in
	*'_role="'[Ss]'topped"'*) return 0 ;;
	esac
	resource_where "$1" && ! resource_busy "$1"
}

release_over() { cluster_look && moves_each start release_runs; }

# Prints the nodes that a shutdown with autostart has put in standby, and that have not left the cluster since.
release_waiting()
{
	printf '%s\n' "$cluster_xml" | awk -v mark="$autostart_attribute" "$xml_awk"'
		$1 == "<node" { node = get("name") }
		$1 == "<attribute" && get("name") == mark { print node }'
}

check()
{
	cluster_need || return
	! halted_is && [ -z "$(release_waiting)" ] && moves_each start release_runs || todo halted
}

# RESOURCE NODE. Left to itself, the scheduler may spread the small VMs so that a large one fits nowhere.
release_pin()
{
	release_runs "$1" || resource_busy "$1" || release_pins="$release_pins$1 start - $2$bascule_newline"
}

# All nodes have to become available at once.
release_standby()
{
	[ $# -gt 0 ] || return 0
	[ "${started#*@}" != "$started" ] ||
		cib_write crm_attribute --type crm_config --name stop-all-resources --update true || return
	for release_node; do
		for release_name in standby "$autostart_attribute"; do
			cib_write crm_attribute --node "$release_node" --lifetime reboot --name "$release_name" \
				--delete || return
		done
	done
}

# ---- waves ----

# A wave gets so many seconds to start, and as many to answer. The second limit is for all waves together.
wave_seconds=120
waves_seconds=600

# Sets $waves to a line "WAVE RESOURCE ADDRESS PORT" for each VM that is to start, and $waves_last. The first wave is 0.
# Only a cluster that starts nothing by itself has waves, because a ban would stop a VM that has just started.
waves_plan()
{
	waves='' waves_last=0
	[ "${action_option:-}" = waves ] && halted_is && [ -n "$release_pins" ] || return 0
	waves=$(printf '%s\n' "$vms_starts" "$release_pins" | awk '
		$2 != "start" { known[$1] = $0; next }
		{ print ($1 in known ? known[$1] : $1 " 0 - 0") }' | sort -k 2,2nr |
		awk '{ wave += NR > 1 && $2 != priority; priority = $2; print wave, $1, $3, $4 }')
	waves_last=${waves##*"$bascule_newline"}
	waves_last=${waves_last%% *}
}

# The bans of the later waves are named like pins, so they go with those if this script is killed or this node is
# fenced. If all else fails, they expire.
waves_xml()
{
	local wave vm id seconds
	printf '%s\n' "$waves" | while read -r wave vm _; do
		[ "$wave" -gt 0 ] || continue
		id=bascule-move-${vm#vm-}.wave.$wave seconds=$((2 * wave * wave_seconds))
		[ $seconds -le $waves_seconds ] || seconds=$waves_seconds
		echo "<rsc_location id='$id.by.$node_name' rsc='$vm'><rule id='$id.rule' score='-INFINITY'>
			<date_expression id='$id.time' operation='in_range' start='$(date -u -d '-1 hour' '+%F %TZ')'
			end='$(date -u -d "$seconds seconds" '+%F %TZ')'/></rule></rsc_location>"
	done
}

waves_hold()
{
	waves_plan
	deadline_begin $waves_seconds
	[ "$waves_last" -eq 0 ] || cib_write cibadmin --modify --allow-create --scope constraints \
		--xml-text "<constraints>$(waves_xml)</constraints>"
}

# WAVE. Prints its VMs that do not answer. One without an address only has to run.
wave_silent()
{
	local wave vm address port
	cluster_look
	printf '%s\n' "$waves" | while read -r wave vm address port; do
		[ "$wave" = "$1" ] || continue
		{ release_runs "$vm" && { [ "$address" = - ] || vm_answers "$address" "$port"; }; } ||
			echo "${vm#vm-}" &
	done | sort | paste -sd , | sed 's/,/, /g'
}

wave_answers() { wave_missing=$(wave_silent "$1") && [ -z "$wave_missing" ]; }

# COMMAND…
waves_end_or() { job_is_cancelled || { deadline_left 100 0 && [ "$REPLY" -eq 0 ]; } || "$@"; }

waves_run()
{
	local wave=0 bans
	while [ $wave -lt "$waves_last" ]; do
		wave_missing=
		progress $wave $((waves_last + 1))
		until_clock $wave_seconds waves_end_or vms_at_rest
		until_clock $wave_seconds waves_end_or wave_answers $wave
		[ -z "$wave_missing" ] || job_is_cancelled || warn wave-silent "$wave_missing"
		wave=$((wave + 1))
		bans="${pins_path}[contains(@id,'.wave.$wave.by.')]"
		! cib_find "$bans" || cib_write cibadmin --delete-all --force --xpath "$bans" || return
	done
}

release_pinned()
{
	release_pins=
	moves_each start release_pin
	# shellcheck disable=SC2046 # a list of words
	pins_set "$release_pins" && waves_hold && release_standby $(release_waiting) &&
		cib_write crm_attribute --type crm_config --name stop-all-resources --delete || return
	waves_run && vms_settle || return
	# A VM may wait for something that the scheduler cannot foresee, such as the promotion of DRBD.
	until_settled 120 release_over || { vms_settle && release_over; } || fail not-started "$release_vm"
}

apply()
{
	release_vm=
	order_log startup -
	cluster_look || fail no-cluster "$node_name" || return
	pin_drop "$halt_ban" && pins_during release_pinned
}
