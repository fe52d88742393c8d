# Planned migrations. A migration is two operations, the scheduler may run between them, and it restarts the VM if it
# then prefers another node or if one of them fails. So a constraint (a pin) holds the destination until all VMs are at
# rest, and handover.sh makes a failure harmless. MOVES are lines "RESOURCE HOW FROM TO", as in $trial_moves.
# shellcheck shell=dash disable=SC2154

# moves_of PATTERN MOVES
# Prints the lines whose HOW matches, such as 'live|restart'. MOVES may also be the table $action_moves.
moves_of() { printf '%s\n' "$2" | awk -v how="^($1)\$" '$2 ~ how && $1 !~ /^guest:/ { print $1, $2, $3, $4 }'; }

# vms_at_rest
# True if no operation is running, no migration is being watched, and the scheduler has no more plans for a VM. Also
# true if Pacemaker has ended here. Sets $rest_pending to the operations that are running.
vms_at_rest()
{
	local rest_cib rest_answer
	rest_pending=
	cluster_up || return 0
	rest_cib=$(cibadmin --query) || return
	! rest_pending=$(printf '%s\n' "$rest_cib" | grep ' op-status="-1"' | grep -v ' operation="monitor"') || return
	case $rest_cib in
	*' id="bascule-guard.'*)
		now_hundredths
		[ "$hundredths" -ge "${rest_due:=$((hundredths + 1000))}" ] || return 1
		rest_due=
		handover_tend "$rest_cib"
		return 1
		;;
	esac
	rest_answer=$(printf '%s\n' "$rest_cib" | scheduler_pipe) && [ -z "$(scheduler_lines move "$rest_answer")" ]
}

# vms_settle
# Waits for vms_at_rest, and calls cluster_look. Returns 1 with a reason on failure. Reads $vms.
vms_settle()
{
	local settle_operation='' settle_due=0 rest_due=''
	until_moved vms_settle_poll || fail not-at-rest || return
	cluster_look || fail no-cluster "$node_name"
}

# vms_settle_poll
# Part of vms_settle. An action shows the progress of a migration that lasts, and spends a tenth of its time on that.
vms_settle_poll()
{
	local poll_operation poll_began poll_rest=9
	! vms_at_rest || return 0
	[ -z "$rest_pending" ] || rest_due=
	handover_cancel
	[ -n "${action_moves:-}" ] || return 1
	poll_operation=$(printf '%s\n' "$rest_pending" | grep -m 1 ' operation="migrate_to"') || return 1
	now_hundredths
	poll_began=$hundredths
	if [ "$poll_operation" != "$settle_operation" ]; then
		settle_operation=$poll_operation settle_due=$((hundredths + 200))
	elif [ "$hundredths" -ge "$settle_due" ]; then
		# libvirt has no figures until the destination is ready.
		migrate_progress "$poll_operation" || poll_rest=0
		now_hundredths
		look_last=$hundredths settle_due=$((hundredths + 100 + poll_rest * (hundredths - poll_began)))
	fi
	return 1
}

# migrate_progress OPERATION
# Part of vms_settle. Reports how much of the memory has arrived and is still unchanged. OPERATION is an lrm_rsc_op.
# Returns non-zero if that is unknown.
# shellcheck disable=SC2016,SC2046 # for the other node; two numbers
migrate_progress()
{
	local REPLY said cib_rows progress_vm
	xml_attribute "$1" operation_key && progress_vm=${REPLY%_migrate_to_0} && cib_resolve "$progress_vm" &&
		xml_attribute "$1" on_node &&
		guest_ask "$progress_vm" "$REPLY" 'timeout 10 virsh domjobinfo --rawstats --domain "$domain"' || return
	set -- $(printf '%s\n' "$said" | awk '$2 ~ /^[0-9]+$/ { bytes[$1] = $2 + 0 } END {
		total = bytes["data_total:"]; left = bytes["data_remaining:"]
		if (total && left <= total) printf "%.0f %.0f", total - left, total
	}')
	[ $# -eq 2 ] && progress "$1" "$2" bytes
}

# vm_cleanup RESOURCE
# Clears the VM's failures. If its history is erased just as its node begins to start it, Pacemaker's controller exits,
# and the node is fenced. So the cluster first recovers from a failed monitor. Returns non-zero on failure. Reads
# $cluster_xml and $vms.
vm_cleanup()
{
	case ${cluster_xml:-} in
	*"<failure op_key=\"$1_monitor_"*) vms_settle || return ;;
	esac
	gate_pass vm_cleanup_run crm_resource --cleanup --resource "$1" 2>&1
}

# vm_cleanup_run COMMAND…
# Part of vm_cleanup. The command times out (124) if a node with an old failure has just died. The others have cleaned
# up then, and the fencing erases that node's records.
vm_cleanup_run() { run "$@" || [ $? -eq 124 ]; }

# $pins_path
# The XPath of all pins.
pins_path="//rsc_location[starts-with(@id,'bascule-move-')]"

# $pins_boot
# The XPath test for a boot pin. Its guest has shut down for a restart, and migrations give way.
pins_boot="contains(@id,'.boot.by.')"

# pins_boots_are_over
# True if no guest has a boot pin, or if the user has cancelled this job.
pins_boots_are_over()
{
	local line
	job_is_cancelled || ! cib_find "${pins_path}[$pins_boot]"
}

# pins_xml MOVES
# Prints the constraints that hold each VM on its node TO. Their ids end with this node, so that the alert agent can
# remove them if it is fenced. A fifth word `ban` also bans the VM from FROM, and `boot` adds a
# boot pin.
pins_xml()
{
	local pins_vm pins_from pins_to pins_ban
	printf '<constraints>'
	while read -r pins_vm _ pins_from pins_to pins_ban; do
		[ "${pins_to:--}" = - ] || pin_xml "bascule-move-${pins_vm#vm-}.by.$node_name" "$pins_vm" "$pins_to"
		[ "$pins_ban" != ban ] || printf '<rsc_location id="%s" rsc="%s" node="%s" score="-INFINITY"/>' \
			"bascule-move-${pins_vm#vm-}.off.by.$node_name" "$pins_vm" "$pins_from"
		[ "$pins_ban" != boot ] ||
			pin_xml "bascule-move-${pins_vm#vm-}.boot.by.$node_name" "$pins_vm" \
				"$pins_to"
	done <<-EOF
	$1
	EOF
	printf '</constraints>'
}

# pins_set MOVES [RUNNER]
# Adds or changes these pins in one write. Call it under pins_during. Returns non-zero on failure.
pins_set()
{
	[ -z "$1" ] ||
		gate_pass "${2:-run}" cibadmin --modify --allow-create --scope constraints --xml-text "$(pins_xml "$1")"
}

# trial_pins MOVES
# Makes these the only pins in the copy of trial_begin. Returns 1 with a reason on failure.
trial_pins()
{
	sed -i '/<rsc_location.* id="bascule-move-.*\/>/d' "$trial_dir/cib.xml"
	[ -z "$1" ] || trial_write cibadmin --modify --allow-create --scope constraints --xml-text "$(pins_xml "$1")"
}

# pins_drop [now]
# Removes all pins, or those that pass the XPath test $pins_own. Without `now`, it first waits until
# the VMs are at rest. Returns non-zero on failure.
pins_drop()
{
	local line drop_path="$pins_path${pins_own:+[$pins_own]}"
	cibadmin --query --xpath "$drop_path | $guards_path" >/dev/null 2>&1 || return 0
	[ -n "${1:-}" ] || { vms_settle && cib_find "$drop_path"; } ||
		return $(($? != 105)) # 105: there is none
	cib_write cibadmin --delete-all --force --xpath "$drop_path"
}

# pins_during COMMAND…
# Runs a command that sets pins, may use trial_copy, and succeeds only with the VMs at rest. Removes all pins before and
# after it. If the script is killed meanwhile, a second process does that: it waits on a pipe, descriptor 7, where a
# line dismisses it. Boot pins are spared, unless they last two minutes or are those of the
# resource $pins_booting. Returns 1 on failure.
pins_during()
{
	local trial_dir pins_code=1 pins_own=
	if pins_boots_are_over || until_clock 120 pins_boots_are_over; then
		pins_own="not($pins_boot) or @rsc='${pins_booting:-}'"
	fi
	pins_drop && trial_dir=$(mktemp -d) && mkfifo "$trial_dir/pipe" || return
	(
		trap - EXIT
		trap '' INT TERM HUP
		read -r _ <"$trial_dir/pipe" || pins_drop
		rm -rf "$trial_dir"
	) </dev/null >/dev/null 2>&1 &
	exec 7>"$trial_dir/pipe"
	if "$@"; then
		pins_drop now && pins_code=0
	else
		pins_drop
	fi
	(echo >&7) 2>/dev/null # without a reader, SIGPIPE ends only the subshell
	exec 7>&-
	return $pins_code
}

# migrate_routes MOVES
# Prints "FROM TO LOCAL-URI REMOTE-URI HOST" once for each way that the live migrations take, as VirtualDomain derives
# it from the resource. HOST receives the memory on libvirt's own ports, or is "-". Reads $cib_rows.
migrate_routes()
{
	printf '%s\n' "$cib_rows" "$1" | awk '
		function param(key) { return params[$1, key] }
		$2 == "param" { split($0, column, "\t"); params[$1, $3] = column[4] }
		$2 == "live" && $3 != "-" {
			host = $4
			here = param("hypervisor") == "" ? "qemu:///system" : param("hypervisor")
			if ((uri = param("remoteuri")) == "") {
				sub(/^[^.]+/, "&" param("migration_network_suffix"), host)
				via = param("migration_transport") == "" ? "" : "+" param("migration_transport")
				user = param("migration_user") == "" ? "" : param("migration_user") "@"
				uri = here
				sub(/:\/\/[^\/:]*/, via "://" user "%n", uri)
			}
			gsub(/%n/, host, uri)
			route = $3 " " $4 " " here " " uri " " (param("migrateuri") == "tcp://%n" ? host : "-")
			if (!seen[route]++) print route
		}'
}

# migrate_route FROM TO LOCAL-URI REMOTE-URI HOST
# Part of migrate_paths. Tries one route. Nothing listens on the last of libvirt's ports, so a refusal is the answer.
# shellcheck disable=SC2016 # for the other node
migrate_route()
{
	local said conf_owner conf_name conf_ids route_script='
		timeout 120 virsh --connect "$1" uri >/dev/null || exit 3
		timeout 120 virsh --connect "$2" uri 2>&1 || exit 4
		[ "$3" = - ] || error=$(timeout 10 bash -c ": <>/dev/tcp/\$0/49215" "$3" 2>&1) ||
			[ "${error#*refused}" != "$error" ] || exit 5'
	node_ask "$1" "$route_script" "$3" "$4" "$5"
	case $? in
	0) ;;
	3) todo libvirt-silent "$1" ;;
	5) todo no-migration-path "$1" "$2" "$5" 'TCP 49152-49215' ;;
	255)
		# The nodes of an adopted cluster may migrate without trusting each other's root.
		cluster_conf
		[ "$conf_owner" != ours ] || todo no-login "$node_name" "$1" || return
		warn path-not-tried "$1" "$2" "$node_name"
		;;
	*)
		said=${said##*error: }
		todo no-migration-path "$1" "$2" "$4" "${said:-timeout}"
		;;
	esac
}

# migrate_is_restart RESOURCE
# True if the preview has announced a restart of this VM. The scheduler does not know that it cannot migrate.
migrate_is_restart()
{
	case $bascule_newline${action_moves:-} in
	*"$bascule_newline$1${bascule_tab}restart$bascule_tab"*) ;;
	*) return 1 ;;
	esac
}

# migrate_guest RESOURCE TO
# Returns 7 with a reason if the VM, as it runs in $facts, would not arrive on that node. Reads $cib_rows.
# shellcheck disable=SC2016 # for the other node
migrate_guest()
{
	local said hazard_kind hazard_what hazard_name
	cib_setting "$1" param config || return 0
	while IFS=$bascule_tab read -r hazard_kind hazard_what hazard_name; do
		[ "$hazard_kind" != overlay ] || todo on-overlay "${1#vm-}" "$hazard_what" || return
		! migrate_is_restart "$1" || continue
		case $hazard_kind in
		# In a preview, the engine makes a restart of it.
		blocker) [ "${action_whatif:-}" = yes ] || todo cannot-migrate "${1#vm-}" "$hazard_what" ;;
		needs)
			recovery_mount "$hazard_what" || node_ask "$2" '[ -e "$1" ]' "$hazard_what" </dev/null ||
				[ $? -ne 1 ] || todo guest-needs "${1#vm-}" "$2" "$hazard_name"
			;;
		esac || return
	done <<-EOF
	$(guest_hazards "$text")
	EOF
}

# migrate_guests MOVES
# Calls migrate_guest for each live migration. A source that does not answer is left to migrate_route.
migrate_guests()
{
	local facts guests_vm guests_from guests_to guests_asked='' guests_moves
	guests_moves=$(moves_of live "$1" | sort -k 3)
	set --
	for guests_vm in $(printf '%s\n' "$guests_moves" | cut -d ' ' -f 1); do
		! cib_setting "$guests_vm" param config || set -- "$@" "$text"
	done
	[ $# -gt 0 ] || return 0
	while read -r guests_vm _ guests_from guests_to; do
		[ "$guests_from" = "$guests_asked" ] || vm_facts_on "$guests_from" "$@" </dev/null || facts=
		guests_asked=$guests_from
		migrate_guest "$guests_vm" "$guests_to" || return
	done <<-EOF
	$guests_moves
	EOF
}

# migrate_paths MOVES
# Lets the source of each live migration open the connections that its agent will use, and looks for what the running
# guest needs on its destination. Changes nothing. Returns 7 with a reason if a migration would fail: a step lists
# no-migration-path, libvirt-silent, no-login, guest-needs and on-overlay in `hands`.
migrate_paths()
{
	local cib_rows paths_from paths_to paths_here paths_uri paths_host paths_guests paths_code=0
	[ "${1#*' live '}" != "$1" ] || return 0
	cib_resolve || fail no-cluster "$node_name" || return
	! grep -qs ' - gfs2 .*localflocks' /proc/self/mountinfo || warn local-locks "$node_name"
	migrate_guests "$1" &
	paths_guests=$!
	while [ $paths_code = 0 ] && read -r paths_from paths_to paths_here paths_uri paths_host; do
		[ -n "$paths_from" ] || continue
		migrate_route "$paths_from" "$paths_to" "$paths_here" "$paths_uri" "$paths_host" || paths_code=$?
	done <<-EOF
	$(migrate_routes "$1")
	EOF
	wait $paths_guests && return $paths_code
}

# migrate_prepare MOVES
# Part of migrate_vms. An old failure would be taken for that of this move, and may keep the VM off the node.
# Sets $migrate_cleaned if it has erased one.
migrate_prepare()
{
	local prepare_vm
	cluster_look || fail no-cluster "$node_name" || return
	for prepare_vm in $(printf '%s\n' "$1" | cut -d ' ' -f 1); do
		resource_failed "$prepare_vm" || continue
		migrate_cleaned=yes
		cib_write crm_resource --cleanup --resource "$prepare_vm" 2>&1 &&
			until_settled 60 move_ready "$prepare_vm" || return
	done
}

# migrate_verify MOVES
# Returns 1 with a reason unless each VM runs on its node TO, and has not been restarted if it was to migrate. Reads
# what cluster_look sets.
migrate_verify()
{
	local where verify_vm verify_how verify_to verify_starts
	verify_starts=$(cibadmin --query --xpath "//lrm_rsc_op[@operation='start']" 2>/dev/null)
	while read -r verify_vm verify_how _ verify_to _; do
		[ -n "$verify_vm" ] || continue
		! migrate_is_restart "$verify_vm" || verify_how=restart
		[ "$verify_how" != live ] || ! resource_failed "$verify_vm" || fail not-migrated "$verify_vm" || return
		resource_where "$verify_vm"
		[ "$where" = "$verify_to" ] || fail not-arrived "$verify_vm" "$verify_to" || return
		case $verify_how,$verify_starts in
		live,*" id=\"${verify_vm}_last_0\""*) moved_live "$verify_vm" </dev/null || return ;;
		esac
	done <<-EOF
	$1
	EOF
}

# migrate_sources MOVES
# Part of migrate_vms. Prints the lines with the nodes FROM of now. Reads $started.
migrate_sources()
{
	local where sources_vm sources_how sources_from sources_to
	while read -r sources_vm sources_how sources_from sources_to; do
		! resource_where "$sources_vm" || [ "$where" != "${where% *}" ] ||
			[ "$where" = "${sources_to%% *}" ] || sources_from=$where
		[ -z "$sources_vm" ] || echo "$sources_vm $sources_how $sources_from $sources_to"
	done <<-EOF
	$1
	EOF
}

# migrate_vms MOVES [COMMAND…]
# Tries the paths, pins the VMs, waits for them, and verifies the result. COMMAND replaces the pinning, to do it in
# stages. Call it under pins_during. Returns 1 with a reason on failure. Reads $vms.
migrate_vms()
{
	local migrate_vm migrate_cleaned='' migrate_moves="$1"
	shift
	# An action has just tried the paths for its preview.
	{ [ -n "${action_moves:-}" ] || migrate_paths "$migrate_moves"; } && migrate_prepare "$migrate_moves" ||
		return 1
	# A job that was lost with its node runs again, after the failover. If that has ended on the
	# source, its only trace is the start that failed on the destination.
	if [ -n "$migrate_cleaned" ] || [ "$(handover_stayed "$migrate_moves")" != "$migrate_moves" ]; then
		vms_settle && migrate_moves=$(migrate_sources "$migrate_moves") &&
			migrate_paths "$(handover_stayed "$migrate_moves")" || return 1
	fi
	if [ $# -gt 0 ]; then "$@" && vms_settle; else handover_run "$migrate_moves" "$migrate_moves"; fi &&
		migrate_verify "$migrate_moves" || return 1
	# Pacemaker restarts a VM that cannot migrate by trying it. That failure was announced.
	for migrate_vm in $(moves_of restart "${action_moves:-}" | cut -d ' ' -f 1); do
		! resource_failed "$migrate_vm" || { migrate_prepare "$migrate_vm"; vms_settle; } || return
	done
}

# move_vm RESOURCE NODE
# Moves a VM with migrate_vms, and with it those that have to follow. Returns 1 with a reason on failure. Reads $vms.
move_vm() { pins_during migrate_toward "$1 - - $2" && migrate_verify "$1 - - $2"; }

# migrate_toward MOVES
# Part of move_vm. Carries out all that follows from these pins.
migrate_toward()
{
	migrate_prepare "$1" && trial_copy && trial_pins "$1" && trial_run &&
		migrate_vms "$(moves_of 'live|restart' "$trial_moves")"
}

# node_drain_trial NODE MOVES
# Tries the node's standby with these pins on the copy of trial_begin, and sets what trial_run sets. Returns 7 with a
# reason if a VM would stay on the node.
node_drain_trial()
{
	local drain_stay
	trial_pins "$2" && trial_write crm_attribute --type nodes --node "$1" --name standby --update on &&
		trial_run || return
	drain_stay=$(printf '%s\n' "$trial_answer" |
		awk -v node="$1" '$1 == "after" && $3 == node && $4 == "vm" { printf "%s%s", n++ ? ", " : "", $2 }')
	[ -z "$drain_stay" ] || todo would-stay "$1" "$drain_stay"
}

# node_drain NODE forever|reboot [MOVES]
# Moves the node's VMs away with migrate_vms, and then sets a standby of that lifetime. The scheduler chooses for a VM
# that is not in MOVES. The caller waits until the node is empty. Returns 1 with a reason on failure. Reads $vms.
node_drain() { pins_during node_drain_pinned "$1" "$2" "${3:-}"; }

# node_drain_pinned NODE LIFETIME MOVES
# Part of node_drain. The gate is asked before the first VM moves.
node_drain_pinned()
{
	local drain_moves drain_gate
	cib_allows crm_attribute --node "$1" --name standby --lifetime "$2" --update on 2>"$trial_dir/refusal" &
	drain_gate=$!
	trial_copy && node_drain_trial "$1" "$3" || { wait $drain_gate; return 1; }
	drain_moves=$(moves_of 'live|restart' "$trial_moves")
	wait $drain_gate || { cat "$trial_dir/refusal" >&2; return 1; }
	migrate_vms "$drain_moves" node_drain_stages "$1" "$2" "$drain_moves"
}

# node_drain_stages NODE LIFETIME MOVES
# Part of node_drain. The standby comes last, because it would unmount the LUN under a guest whose migration fails.
node_drain_stages()
{
	[ -z "$3" ] || node_drain_stage "$3" "$3" || return
	cib_write crm_attribute --node "$1" --name standby --lifetime "$2" --update on
}

# node_drain_stage SOME MOVES
# Part of node_drain. Moves SOME of MOVES, and those that follow them. Any other VM that would give way is held in
# place. A VM that its owner's constraint holds on the node is banned from it.
node_drain_stage()
{
	local stage_vm stage_how stage_from stage_to stage_pins stage_due=''
	trial_copy && trial_pins "$1" && trial_run || return
	stage_pins=$(printf '%s\n' "$trial_moves" -- "$1" |
		awk 'pins { print $0 ($1 in moves ? "" : " ban") } $0 == "--" { pins = 1 } !pins { moves[$1] }')
	[ "$stage_pins" = "$1" ] || { trial_copy && trial_pins "$stage_pins" && trial_run; } || return
	while read -r stage_vm stage_how stage_from stage_to; do
		[ -n "$stage_vm" ] || continue
		if printf '%s\n' "$2" | grep -qxF "$stage_vm $stage_how $stage_from $stage_to"; then
			stage_due="$stage_due$stage_vm $stage_how $stage_from $stage_to$bascule_newline"
		else
			stage_to=$stage_from
		fi
		stage_pins="$stage_pins$bascule_newline$stage_vm $stage_how $stage_from $stage_to"
	done <<-EOF
	$trial_moves
	EOF
	handover_run "$(printf '%s\n' "$stage_pins" | awk '!seen[$1]++')" "$stage_due" && migrate_verify "$stage_due" ||
		return
	# If a destination has been lost meanwhile, its VMs would leave without a pin.
	while read -r stage_vm _ _ stage_to; do
		word_in "$stage_to" "$members" || fail not-arrived "$stage_vm" "$stage_to" || return
	done <<-EOF
	$2
	EOF
}
