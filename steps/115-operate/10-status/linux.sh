# Prints the rows of docs/dev/status.md. Whatever may hang runs in status_bounded, side by side with the rest.
# A "record" is a row without its prefix: KIND and fields, separated by tabs.

status_cib=/var/lib/pacemaker/cib/cib.xml
status_conf=/etc/corosync/corosync.conf
status_folder=/run/bascule/status
status_storage_seconds=4

# status_record KIND FIELD…
status_record()
{
	local IFS="$bascule_tab"
	printf '%s\n' "$*"
}

# Prints the records on stdin as rows.
status_rows()
{
	while IFS= read -r line; do
		printf '@%s row\t%s\n' "$bascule_nonce" "$line"
	done
}

# status_split FUNCTION TEXT
# Calls the function with the lines as its arguments. `read` would make a system call for each byte.
# shellcheck disable=SC2086 # one argument for each line
status_split()
{
	local split_ifs="$IFS"
	set -f
	IFS=$bascule_newline
	set -- "$1" $2
	IFS=$split_ifs
	set +f
	"$@"
}

# status_print RECORD…
status_print()
{
	for line; do
		printf '@%s row\t%s\n' "$bascule_nonce" "$line"
	done
}

# status_begin NAME COMMAND…
# Starts the command, unless it is running already. A process that waits for a lost disk cannot be killed, so it is
# left behind with a lock, and later calls wait for it instead of starting another.
status_begin()
{
	local bounded_file="$status_folder/$1"
	shift
	(
		exec </dev/null >/dev/null 2>&1 9>>"$bounded_file"
		! flock -n 9 || { "$@" >"$bounded_file" & }
	)
}

# status_await NAME SECONDS [READER]
# Prints that command's records as rows, or calls the reader with them. Returns 1 if it has not ended in time.
status_await()
{
	{
		flock -w "$2" 0 || return
		if [ -n "${3:-}" ]; then status_split "$3" "$(cat)"; else status_rows; fi
	} <"$status_folder/$1"
}

# status_bounded NAME SECONDS COMMAND…
status_bounded()
{
	local bounded_name="$1" bounded_seconds="$2"
	shift 2
	status_begin "$bounded_name" "$@"
	status_await "$bounded_name" "$bounded_seconds"
}

# ---- this node ----

# apt is never waited for: its last answer counts until it has given another.
status_updates_begin()
{
	set -- $status_folder/updates
	[ "$1" -nt /var/lib/dpkg/status ] && [ "$1" -nt /var/lib/apt/lists ] || status_begin apt upkeep_search "$1"
}

status_libvirt_ask()
{
	if virsh -c qemu:///system uri >/dev/null; then
		status_record hypervisor ok
	else
		status_record hypervisor silent
	fi
}

status_libvirt()
{
	if have virsh; then
		status_bounded libvirt "$status_seconds" status_libvirt_ask || row hypervisor silent
	elif [ ! -e /run/libvirt/qemu ]; then
		row hypervisor none
	fi
}

# Sets $status_guests to the lines "PID<tab>FILE OF LIBVIRT WITHOUT ITS ENDING", and $status_running to their facts.
status_processes()
{
	status_guests=
	set --
	for status_file in /run/libvirt/qemu/*.pid; do
		[ "${status_file##*/}" != driver.pid ] && first_line "$status_file" && [ -e "/proc/$line" ] || continue
		status_guests=$status_guests$line$bascule_tab${status_file%.pid}$bascule_newline
		set -- "$@" "${status_file%.pid}.xml"
	done
	vm_facts "$@"
	status_running=$facts
}

# Nobody waits for the guests: their answers are for the next status.
# shellcheck disable=SC2086 # one argument for each line
status_agents_ask()
{
	local IFS="$bascule_newline"
	set -f
	step_text agents.py
	exec nice python3 -IS -X utf8 -c "$REPLY" $status_folder/answers $status_agents
}

status_order() { row order "$1" "$2" "$3" "${4##*/}"; }

status_jobs()
{
	job_orders_each status_order
	for status_file in /run/bascule/jobs/*/pid; do
		[ ! -s "${status_file%/*}/code" ] && first_line "$status_file" && [ -e "/proc/$line" ] && row busy job
	done
	for status_file in /run/bascule-job/*/kind; do
		first_line "$status_file" || continue
		status_kind=$line status_file=${status_file%/*}
		first_line "$status_file/progress"
		row job "${status_file##*/}" "$status_kind" "${line:--}" \
			"$(cut -d '' -f 5 "$status_file/clean" 2>/dev/null | grep -x scheduled || echo -)"
	done
	now_hundredths
	for status_file in /run/bascule-job/*.shutdown; do
		first_line "$status_file" && [ "$line" -gt $((hundredths / 100)) ] || continue
		status_file=${status_file##*/}
		row stopping "${status_file%.*}"
	done
	update_state
	word_in "$update_state" 'none fetched' || row local update "$node_name"
}

# A release that is a minute late keeps the peer from writing, unless that node has cleared it at its start.
status_reservations()
{
	local file when key device
	[ ! -e /run/bascule/reserved/cut ] || row local guests-cut "$node_name"
	set -- /var/lib/bascule/proof/barred-*
	[ ! -e "$1" ] || [ -d /run/bascule-reserved ] || row local no-release "$node_name"
	for file in /run/bascule/reserved/due-*; do
		{ read -r when key device <"$file"; } 2>/dev/null && [ "$key" != any ] || continue
		now_hundredths
		[ $((hundredths / 100)) -lt $((${when%.*} + 60)) ] || row local still-reserved "$node_name" "$device"
	done
}

# What threatens the daemons. An adopted cluster lacks the watchers of service/install, as does one before its apply.
status_watchers()
{
	set -- /sys/kernel/dlm/*/
	if [ -d "$1" ] && [ -e /etc/systemd/system/bascule-dlm-guard.service ]; then
		[ -e /run/bascule-dlm-guard/watching ] || row local no-dlm-guard "$node_name"
	fi
	first_line /run/bascule-alone/state
	case ${line%% *} in
	alone) row runs-alone ;;
	waits) row local alone-soon "$node_name" "${line#* }" ;;
	peer-ran) row local peer-ran "$node_name" "${line#* }" ;;
	peer-lives) row local peer-lives "$node_name" "${line#* }" ;;
	no-record) row local no-record "$node_name" "${line#* }" ;;
	no-devices) row local no-devices "$node_name" "${line#* }" ;;
	esac
	status_reservations
	[ ! -e /run/bascule-watch-fencer/unconfigured ] || row local bare-fencer "$node_name"
	# Corosync exits if it cannot store the number of a new ring.
	[ ! -d /var/lib/corosync/ ] || [ -w /var/lib/corosync/ ] || row local read-only "$node_name"
}

# status_blocked RESOURCE
status_blocked()
{
	for status_file in /run/bascule-handover/*/order; do
		grep -qs "^$1 " "$status_file" && [ ! -e "${status_file%/*}/report" ] || continue
		! flock -n "$status_file" true || row local vm-blocked "$1" "$node_name" "${status_file%/*}/watch.py"
	done
}

# Sets $silent to the addresses of $members that do not answer on a migration network.
# shellcheck disable=SC2046 # a list
status_silent()
{
	local peer pair pairs
	for peer in ${members:-}; do
		[ -n "${cluster_migration:-}" ] && [ "$peer" != "$node_name" ] || continue
		migration_pairs "$peer"
		for pair in $pairs; do set -- "$@" "${pair#*,}"; done
	done
	[ $# -eq 0 ] || set -- $(fping -q -u -r 2 -B 1 -t 700 "$@" 2>/dev/null)
	silent=$*
}

# status_route PEER
# Names the migration network that steps/node/bin/migration-path.sh would choose. $status_preferred is its list.
status_route()
{
	local word link link_nic link_use mbit=''
	for word in ${status_preferred:-}; do
		node_in_network "$1" "${word%%,*}" && ! word_in "$link" "$silent" || continue
		node_in_network "$node_name" "${word%%,*}" || continue
		mbit_lower "/sys/class/net/$link_nic"
		row route "$1" "${word%%,*}" "${mbit:--}" "${word##*,}"
		return
	done
}

# Names the network that all other migrations take.
status_usual_route()
{
	local link node network nic address mbit=''
	migration_link "$node_name"
	while IFS=$bascule_tab read -r node network _ nic address _; do
		[ "$node,${address%/*}" = "$node_name,$link" ] || continue
		mbit_lower "/sys/class/net/$nic"
		row route - "$network" "${mbit:--}" 0
	done <<-EOF
	$addresses
	EOF
}

status_network()
{
	local peer dropped silent
	filter_tell
	! filter_drops_guests || row local guests-dropped "$node_name" "$dropped"
	status_silent
	[ -z "$silent" ] || row local migration-network "$node_name" "$silent"
	[ -n "${members:-}" ] && [ "$cluster_adopted" != yes ] || return 0
	for peer in $members; do
		[ "$peer" = "$node_name" ] || status_route "$peer"
	done
	status_usual_route
}

# ---- storage ----

# Reports what the agent ocf:bascule:lun has noted. Sets $status_slow: a read that is late then shows no loss.
status_latency()
{
	status_slow=no
	for status_file in /run/bascule/lun-*/slow; do
		first_line "$status_file" && [ $((hundredths / 100 - ${line% *})) -le 40 ] || continue
		status_slow=yes status_file=${status_file%/*}
		row local slow-lun "${status_file##*/bascule/lun-}" "$node_name" "${line#* }"
	done
}

# status_lun NAME
status_lun()
{
	local lun_wwid
	# The LUN may be new in the file. If the cluster uses it, its mount or its SBD device shows the loss.
	lun_paths "$1" || return 0
	# The session may go by another name: in an adopted cluster, or with capitals in the IQN.
	case $paths_all,${target_iqns# } in
	0, | 0,- | 0,*[A-Z]*) return ;;
	0,*) [ -z "$resources" ] || return 0 ;;
	esac
	if [ "$paths_up" -gt 0 ]; then row lun "$1" "$node_name" ok; else row lun "$1" "$node_name" lost; fi
	row paths "$1" "$paths_up" "$paths_all" ${paths_lost:+"$paths_lost"}
	[ -z "$lun_wwid" ] || status_wwids=$status_wwids$lun_wwid$bascule_tab$1$bascule_newline
}

# The quorum LUN has no resource, and a mounted LUN hides the loss of its session for a while. Sets $status_names to
# the lines "NAME IN THE CLUSTER<tab>NAME IN THE FILE", and $status_wwids to the lines "WWID<tab>NAME IN THE FILE".
status_luns()
{
	status_wwids='' paths_maps=''
	while IFS=$bascule_tab read -r status_name _ _ _ _ _ _ status_state _; do
		[ "$status_state" = present ] || continue
		plain_name "$status_name" 30
		status_names=$status_names$name$bascule_tab$status_name$bascule_newline
		status_lun "$status_name"
	done <<-EOF
	$luns
	EOF
}

# status_first_block DEVICE
status_first_block() { dd if="$1" bs=4096 count=1 iflag=direct,fullblock; }

# status_sbd_read NAME DEVICE
# SBD cannot use a device whose header has been overwritten.
status_sbd_read()
{
	case $(status_first_block "$2") in
	SBD_SBD_*) status_record sbd "$1" ok ;;
	*) status_record sbd "$1" lost ;;
	esac
}

status_sbd()
{
	[ -r /etc/default/sbd ] || [ -r /etc/sysconfig/sbd ] || return 0
	sbd_find || return 0
	for status_device in $sbd_devices; do
		status_name=$status_device
		while IFS=$bascule_tab read -r status_wwid line; do
			case $status_device in
			*"${status_wwid:-no WWID}") status_name=$line ;;
			esac
		done <<-EOF
		$status_wwids
		EOF
		status_bounded "sbd-${status_device##*/}" $status_storage_seconds \
			status_sbd_read "$status_name" "$status_device" || [ "$status_slow" = yes ] ||
			row sbd "$status_name" lost &
	done
	wait
}

# Says whether systemd is starting Pacemaker, and whether SBD lacks the majority of its devices.
status_queued()
{
	systemctl list-jobs --no-legend pacemaker.service 2>/dev/null | grep -q ' start ' ||
		return 0
	status_wwids=''
	if status_sbd | awk '{ n[$NF]++ } END { exit !NR || n["ok"] > n["lost"] }'; then
		row starting sbd
	else
		row starting
	fi
}

# Why the cluster has not started on this node since its boot.
status_start()
{
	if ! sbd_start_state; then
		[ "$status_bare" = yes ] || status_queued &
	elif [ "$sbd_start" = waiting ]; then
		first_line /run/bascule/connect/state
		row local sbd-waits "$node_name" "$sbd_readable" "$sbd_needed" "${line:--}"
		row starting sbd
	else
		row local sbd-fails "$node_name"
		row starting
	fi
}

# status_space KIND NAME FOLDER
status_space() { space_read "$3" && status_record space "$1" "$2" "$space_free_mib" "$space_size_mib"; }

# status_device_works MAJOR:MINOR
# GFS2 reports its free space from memory, even after it has lost its disk or has withdrawn from the cluster.
status_device_works()
{
	for status_file in /sys/fs/gfs2/*; do
		first_line "$status_file/id" && [ "$line" = "$1" ] || continue
		! first_line "$status_file/withdraw" || [ "$line" = 0 ] || return
	done
	# Only an adopted cluster lacks the agent ocf:bascule:lun, which reads the disk.
	[ -z "$resources" ] || [ ! -e "/dev/block/$1" ] || status_first_block "/dev/block/$1" >/dev/null
}

# status_mount_read LUN MAJOR:MINOR FOLDER
status_mount_read()
{
	status_device_works "$2" && status_space lun "$1" "$3" && return
	status_record lun "$1" "$node_name" lost
}

# ---- the VMs' definitions, and what they need ----

# Reads $status_files, the lines "RESOURCE<tab>DEFINITION<tab>FOLDER OF SAVED MEMORY". A definition may be on shared
# storage.
status_definitions()
{
	status_configs='' cib_rows='' status_kvm=0
	set --
	while IFS=$bascule_tab read -r status_id text status_point; do
		# The parameter may come from a template or a group.
		if [ "$text" = - ]; then
			[ -n "$cib_rows" ] || cib_resolve </dev/null
			cib_setting "$status_id" param config || continue
		fi
		[ -n "$text" ] || continue
		set -- "$@" "$text"
		status_configs=${status_configs}config$bascule_tab$status_id$bascule_tab$text
		status_configs=$status_configs$bascule_tab$status_point$bascule_newline
	done <<-EOF
	$status_files
	EOF
	vm_facts "$@"
	[ ! -w /dev/kvm ] || status_kvm=1
	step_text vms.awk
	export status_shared status_idle
	exec awk -F '\t' -v OFS='\t' -v kvm=$status_kvm "$vm_needs_awk$REPLY" <<-EOF
	$status_configs$facts
	$status_running
	EOF
}

# Prints these records of status_definitions as rows, and notes what they ask for.
status_vms_follow()
{
	status_wanted='' status_software=''
	for line; do
		case $line in
		.software*) status_software=$status_software${line#*"$bascule_tab"}$bascule_newline ;;
		.*) status_wanted=$status_wanted$line$bascule_newline ;;
		*) printf '@%s row\t%s\n' "$bascule_nonce" "$line" ;;
		esac
	done
}

# Notes what those of these records ask for that are about the file system $status_point.
status_disks_select()
{
	status_images='' status_needs='' status_drives=''
	for line; do
		status_rest=${line#*"$bascule_tab"}
		[ "${status_rest%%"$bascule_tab"*}" = "$status_point" ] || continue
		status_rest=${status_rest#*"$bascule_tab"}$bascule_newline
		case $line in
		.image*) status_images=$status_images$status_rest ;;
		.drive*) status_drives=$status_drives$status_rest ;;
		.needs*) status_needs=$status_needs$status_rest ;;
		esac
	done
}

# Says that a read in $status_point has failed. Nothing may then be concluded from it.
status_unread() { status_record unchecked files "$status_point"; }

# status_is_absent PATH
# True if the file is known not to exist. Otherwise it should have been readable, so that is reported.
status_is_absent()
{
	! file_is_absent "$1" || return 0
	status_unread
	return 1
}

# PATH. True if it is on a file system that the cluster would mount here first. It may have done so meanwhile.
status_is_unmounted()
{
	local IFS="$bascule_newline" unmounted_real unmounted_point
	unmounted_real=$(realpath -m -- "$1")
	for unmounted_point in $status_shared; do
		case $bascule_tab$1/$bascule_tab$unmounted_real/ in
		*"$bascule_tab$unmounted_point"/*) mountpoint -q "$unmounted_point" || return 0 ;;
		esac
	done
	[ -e "$1" ]
}

# status_has KIND NAME
# False only if it is known to be missing.
status_has()
{
	case $1 in
	nic) [ -e "/sys/class/net/$2" ] ;;
	network) [ -e "/run/libvirt/network/$2.xml" ] ;;
	file) [ -e "$2" ] || ! status_is_absent "$2" || status_is_unmounted "$2" ;;
	disk)
		# Only the folder is read. On GFS2, a stat would take the disk's lock from the node that writes to it.
		for status_file in "${2%?}"?; do
			[ "$status_file" != "$2" ] || return 0
		done
		# A start completes a restore that was cut off between two renames.
		status_file=${2%/*}/restore.ready/${2##*/}
		status_has file "$2" || [ -e "$status_file" ] || ! status_is_absent "$status_file"
		;;
	esac
}

# status_is_blank FILE
# For a file that has given no line: true if it has none, or does not exist.
status_is_blank()
{
	if [ -e "$1" ] && cat -- "$1" >/dev/null; then return 0; fi
	status_is_absent "$1"
}

# status_snapshot FOLDER BYTES
status_snapshot()
{
	local state=ready taken consistency label reserve largest
	if ! read -r _ taken consistency label <"$1/snapshot/ready"; then
		status_is_blank "$1/snapshot/ready" || return
		state=unfinished taken=- consistency=- label=
	fi
	if ! read -r reserve largest <"$1/snapshot/reserve"; then
		status_is_blank "$1/snapshot/reserve" || set -- "$1" -
		reserve=0 largest=0
	fi
	status_record checkpoint "vm-${1##*/}" $state "$taken" "$2" "$reserve" "$largest" "$consistency" "$label"
}

# status_refusals FOLDER RUNNING
# Prints what the table of folder.py forbids. It is asked again when a mark, or a disk beneath a snapshot, has changed.
status_refusals()
{
	local folder="$1" running="$2" name facts
	# The table only looks for this mark, and would advise a restore whose backup is unknown.
	if ! first_line "$1/restore.unfinished" && ! status_is_blank "$1/restore.unfinished"; then
		[ ! -e "$1/restore.unfinished" ] || status_record unfinished "vm-${1##*/}" -
		return
	fi
	set -- "$1" "$1/snapshot" "$1/snapshot/ready" "$1/restore.part" "$1/applied.definition"
	while read -r _ _ name; do
		set -- "$@" "$folder/$name"
	done <"$3"
	facts_cached "folder-${folder##*/}" "$(stat -L -c '%i %s %.9Y' -- "$@" 2>&1)" "$folder_py" \
		status "$folder" "$running" || facts=$(status_unread)
	[ -z "$facts" ] || printf '%s\n' "$facts"
}

# status_may_be_active RESOURCE
status_may_be_active()
{
	[ "${status_cluster#unknown}" = "$status_cluster" ] || return 0
	printf '%s\n' "$cluster_xml" | grep -q "<resource id=\"$1\" .* active=\"true\""
}

# Only the VM's own node looks at the disks of a running guest, because a stat would take their locks on GFS2.
status_folders()
{
	local IFS=' ' folder running bytes
	for folder in "$status_point"/*; do
		if [ ! -d "$folder" ]; then
			if [ "$folder" = "$status_point/*" ]; then
				ls -f -- "$status_point" >/dev/null || status_is_absent "$status_point"
			elif [ ! -e "$folder" ]; then
				status_is_absent "$folder"
			fi
			continue
		fi
		first_line "$folder/applied.section" || status_is_blank "$folder/applied.section"
		! vm_is_plain "$folder" || continue
		running=no bytes=-
		[ ! -e "/run/libvirt/qemu/${folder##*/}.pid" ] || running=yes
		if [ $running = yes ] || ! status_may_be_active "vm-${folder##*/}"; then
			bytes=$(snapshot_bytes "$folder") || bytes=-
			status_refusals "$folder" $running
		fi
		if vm_has_snapshot "$folder"; then
			status_snapshot "$folder" "$bytes"
		else
			status_is_absent "$folder/snapshot"
		fi
	done
}

# Reads $status_needs.
status_needs_look()
{
	while IFS=$bascule_tab read -r status_id status_kind status_name; do
		if [ "$status_kind" != memory ]; then
			status_has "$status_kind" "$status_name" || status_record lacks "$status_id" "$status_name"
		elif [ -e "$status_name" ]; then
			status_record saved "$status_id"
		else
			status_is_absent "$status_name"
		fi
	done <<-EOF
	$status_needs
	EOF
}

# status_images_look NAME
# Reads $status_images. The search for overlays is repeated when a disk's folder has changed. So is that for the
# sizes of $status_drives, and every five minutes. NAME is for their caches.
# shellcheck disable=SC2086 # one argument for each line
status_images_look()
{
	local IFS="$bascule_newline" cache="$1"
	[ -n "$resources" ] || { step_text sections.awk && printf %s "$status_images" | awk "$REPLY"; } || status_unread
	set -f --
	for status_file in $status_images; do
		status_file=${status_file#* }
		set -- "$@" "${status_file%/*}/"
	done
	status_key=$(stat -c '%d %i %.9Y' -- "$@" 2>&1)
	facts_cached "overlays-$cache" "$status_key" "$outdated_py" "$status_point" $status_images ||
		facts=$(status_unread)
	[ -z "$facts" ] || printf '%s\n' "$facts"
	[ -z "$action_option" ] && [ -n "$status_drives" ] || return 0
	step_text sizes.py
	status_key="$status_key $((hundredths / 30000))"
	! facts_cached "sizes-$cache" "$status_key" "$REPLY" $status_drives || printf '%s\n' "$facts"
}

# Sets $status_cached to the name of the LUN at $status_point if it is on a NAS or an array, or else to "".
status_cached_lun()
{
	local name point
	while IFS=$bascule_tab read -r status_cached _ && [ -n "$status_cached" ]; do
		plain_name "$status_cached" 30
		! point_mounted || [ "$point" != "$status_point" ] || return 0
	done <<-EOF
	${luns_caches:-}
	EOF
	status_cached=
}

# status_fua_lacking NAME
# Sets $facts to the files of $status_drives that lack the attribute for FUA. NAME is for the cache.
status_fua_lacking()
{
	local - IFS="$bascule_newline"
	set -f
	# shellcheck disable=SC2046 # one argument for each line
	facts_cached "fua-$1" $((hundredths / 30000)) "$fua_py" lacking $(printf %s "$status_drives" | cut -f 4)
}

# status_fua NAME
# Names the guests of this node whose flushed writes a crash of the storage could lose. Reads $status_drives.
status_fua()
{
	local vm path guests='' facts=all
	status_cached_lun
	if ! lun_loses_flushes "$status_cached" "$status_point"; then
		! lun_cache_is "$status_cached" safe && fua_is_offered "$status_point" || return 0
		status_fua_lacking "$1" || { status_unread && return; }
	fi
	while IFS=$bascule_tab read -r vm _ _ path; do
		[ -e "/run/libvirt/qemu/${vm#vm-}.pid" ] && [ "${guests##*, }" != "${vm#vm-}" ] || continue
		case $bascule_newline$facts$bascule_newline in
		?all? | *"$bascule_newline$path$bascule_newline"*) guests=$guests${guests:+, }${vm#vm-} ;;
		esac
	done <<-EOF
	$status_drives
	EOF
	[ -n "$guests" ] || return 0
	if [ "$facts" = all ]; then
		status_record remark no-fua-lun "$guests" "$status_cached"
	else
		status_record remark lacks-fua "$guests" "${status_cached:-$status_point}"
	fi
}

# status_disks NAME
# Looks at the VMs' files in $status_point. Its last record shows that it has not been cut short.
status_disks()
{
	status_split status_disks_select "$status_wanted"
	status_needs_look
	if [ -z "$resources" ] && [ "$status_point" != - ]; then
		leftovers_list "$status_point"
		status_folders
		[ -n "$action_option" ] || [ -z "$status_drives" ] || status_fua "$1"
	fi
	[ -z "$status_images" ] || status_images_look "$1"
	status_record .end
}

# status_disks_print RECORD…
status_disks_print()
{
	for line; do
		[ "$line" != .end ] || return 0
		printf '@%s row\t%s\n' "$bascule_nonce" "$line"
	done
	row unchecked files "$status_point"
}

# Reads $status_software, the lines "RESOURCE<tab>DEFINITION<tab>WORDS OF vm_needs". Asking libvirt and QEMU is slow,
# so a good answer counts until the needs or the packages change. Files are looked for each time.
# shellcheck disable=SC2086 # a list
status_software_ask()
{
	while IFS=$bascule_tab read -r status_id status_file status_words; do
		[ -n "$status_id" ] || continue
		status_mark=$status_folder/fits-$status_id status_asked=
		if [ "$action_option" != fit ] && [ "$status_mark" -nt /var/lib/dpkg/status ] &&
			first_line "$status_mark" && [ "$line" = "$status_words" ]; then
			for status_word in $status_words; do
				[ "${status_word%%:*}" != file ] || status_asked="$status_asked $status_word"
			done
		else
			status_asked=$status_words
		fi
		if vm_lacks_among "$status_file" $status_asked </dev/null; then
			if virsh -c qemu:///system uri >/dev/null </dev/null; then
				status_record lacks "$status_id" "$lacks"
			else
				status_record unchecked
			fi
			status_words=
		fi
		printf '%s\n' "$status_words" >"$status_mark"
	done <<-EOF
	$status_software
	EOF
}

status_device_read() { status_first_block "/dev/block/$1" >/dev/null; }

# status_await_storage NAME READER [RESOURCE]
# While that file system and its disk answer, or else all of them, it is only the node that is slow, and it gets more
# time. GFS2 answers statfs from memory, so a late read has the disk read too.
status_await_storage()
{
	local half=$((status_storage_seconds / 2)) id device asked=''
	! status_await "$1" $half "$2" || return 0
	while IFS=$bascule_tab read -r id _ device _; do
		[ -n "$id" ] && [ "$id" = "${3:-$id}" ] || continue
		status_begin "device-$id" status_device_read "$device"
		asked="$asked mount-$id device-$id"
	done <<-EOF
	$status_mounts
	EOF
	! status_await "$1" $half "$2" || return 0
	for id in $asked; do
		flock -n "$status_folder/$id" true || return
	done
	status_await "$1" $((${status_seconds%.*} > 5 ? status_seconds - 4 : 1)) "$2"
}

# Each shared file system is read by a process of its own, so that one that hangs hides nothing on the others. A
# further one, with the folder "-", looks at all that is elsewhere.
status_vms()
{
	for status_file in /sys/class/net/*; do
		[ -e "$status_file/tun_flags" ] || row has "${status_file##*/}"
	done
	status_begin definitions status_definitions
	if ! status_await_storage definitions status_vms_follow; then
		row unchecked definitions
		return
	fi
	if [ -n "$status_software" ]; then
		status_begin software status_software_ask
		status_await_storage software '' || row unchecked &
	fi
	while IFS=$bascule_tab read -r status_id status_point; do
		status_begin "disks-$status_id" status_disks "$status_id"
		status_await_storage "disks-$status_id" status_disks_print "${status_id#-}" ||
			row unchecked files "$status_point" &
	done <<-EOF
	$status_points-$bascule_tab-
	EOF
	wait
}

# The lines "away NODE" come first, so that the long entries after the newest need not be read.
status_applied()
{
	local first second away=''
	[ -f "$history_file" ] || return 0
	while read -r first second _ && [ "$first" = away ]; do
		away="$away$second "
	done <"$history_file"
	row applied "$first" "$away"
}

# ---- backups ----

# status_missed_count SECTION-FILE SINCE
# Sets $status_missed. A backup that was missed on one of the VM's backup_days is due on each day after it too.
status_missed_count()
{
	local key text days='' today
	status_missed=$(((status_slot - $2 + 86399) / 86400))
	[ $status_missed -gt 0 ] || return 0
	while read -r key _ text; do
		[ "$key" != backup_days ] || days=$text
	done <"$1"
	[ -n "$days" ] || return 0
	today=$(date -d "@$status_slot" +%w)
	while [ $status_missed -gt 0 ]; do
		set -- sun mon tue wed thu fri sat
		shift $(((today + 7 - (status_missed - 1) % 7) % 7))
		[ "${days#*"$1"}" = "$days" ] || break
		status_missed=$((status_missed - 1))
	done
}

# status_backups_read SECTION-FILE…
# Reads the records on the LUN $status_point. A backup counts as missed an hour after it was to begin. A VM without any
# counts from when it got its settings.
status_backups_read()
{
	local folder
	status_slot=$(date -d "$backup_at" +%s) && status_now=$(date +%s) || return
	while [ $((status_slot + 3600)) -gt "$status_now" ]; do
		status_slot=$((status_slot - 86400))
	done
	for status_file; do
		status_id=${status_file##*/}
		folder=$status_point/$status_id
		[ -d "$folder" ] || continue
		status_restores_read "vm-$status_id" "$folder"
		if ! read -r status_last status_drill line <"$folder/backup.last"; then
			status_is_blank "$folder/backup.last" || continue
			status_last=0 status_drill=0 line=
		fi
		status_since=$status_last
		[ "$status_last" != 0 ] || status_since=$(stat -c %Y "$status_file")
		status_missed_count "$status_file" "$status_since"
		status_record backup "vm-$status_id" "$status_last" "$status_drill" "$status_missed" "$line"
	done
	read -r status_pin _ </etc/bascule/backup/pinned || status_pin=-
	for status_file in "$status_point"/.backup/*; do
		[ -f "$status_file" ] &&
			read -r status_id status_last status_state status_since _ line <"$status_file" &&
			{ [ "$status_pin" = - ] || word_in "$status_id" "- $status_pin"; } || continue
		status_record outcome "${status_file##*/}" "$status_last" "$status_state" "$status_since" "$line"
	done
}

# status_restores_read RESOURCE FOLDER
status_restores_read()
{
	local file size bytes=0
	! first_line "$2/restore.unfinished" || status_record unfinished "$1" "$line"
	for file in "$2"/disk*.before "$2"/disk*.before.[0-9]*; do
		[ -f "$file" ] || continue
		size=$(wc -c <"$file") || return
		bytes=$((bytes + size))
	done
	[ $bytes = 0 ] || status_record replaced "$1" $bytes
}

# Reports the guests that a backup or clone would crash, by the rule of take.require_readable(). An older node program
# lacks that rule, so it is not asked. Most guests share one program, which is read once.
status_threads()
{
	local file program='' major=''
	set -- /run/libvirt/qemu/*.xml
	[ -e "$1" ] || return 0
	grep -l "<driver [^>]*iothread=" "$@" 2>/dev/null | while IFS= read -r file; do
		first_line "${file%.xml}.pid" && [ -e "/proc/$line" ] || continue
		# shellcheck disable=SC3013 # dash has it
		if ! [ "/proc/$line/exe" -ef "$program" ]; then
			program=/proc/$line/exe
			major=$(LC_ALL=C grep -aosm 1 'QEMU emulator version [0-9][0-9]*' "$program")
		fi
		file=${file##*/}
		! [ "${major##* }" -ge 9 ] 2>/dev/null || continue
		row refuses "vm-${file%.xml}" 'backup clone' must-restart -
		[ "$cluster_adopted" = yes ] || row remark awaits-restart "${file%.xml}"
	done
}

status_backups()
{
	set -- /etc/bascule/backup/vms/*
	[ -e "$1" ] || set --
	[ -s /etc/bascule/backup/password ] || return 0
	# The records are about the repository that was applied last.
	! first_line /etc/bascule/backup/verified || [ "${line% *}" = "${backup_repository:-${line% *}}" ] || return 0
	for status_file; do
		row backup "vm-${status_file##*/}"
	done
	for status_point in "$hypervisor_path" "$hypervisor_path"-*; do
		[ "$status_point" != "$hypervisor_path-*" ] || continue
		status_bounded "backups-${status_point##*/}" $status_storage_seconds status_backups_read "$@" &
	done
}

# ---- the scheduler ----

# Reads $status_gaps, the lines "RESOURCE<tab>LUN" of shared file systems that this node has not mounted. Such a LUN
# is lost only if the scheduler wants it here.
status_gaps_judge()
{
	[ -n "$status_gaps" ] || return 0
	status_plan=$(cibadmin --query | scheduler_pipe) || return
	while IFS=$bascule_tab read -r status_id status_name; do
		case $status_plan in
		*"after $status_id $node_name "*) status_record lun "$status_name" "$node_name" unmounted ;;
		esac
	done <<-EOF
	$status_gaps
	EOF
}

# The tunnel is left as soon as link 0 works again, which may be while it is being tested.
status_link_is_back()
{
	corosync-cfgtool -n 2>/dev/null | awk '/LINK: 0 / { all++; up += / connected/ } END { exit !all || up < all }'
}

# DEVICE. A fence device restarts when it moves or its delay changes. Pacemaker can use it meanwhile.
status_will_start() { cibadmin --query | scheduler_pipe | grep -q "^after $1 "; }

# Each node asks about its own failure, so the time does not grow with the number of nodes.
status_loss_judge()
{
	status_quorum=true
	[ "$status_spare" = yes ] || recovery_quorum "$node_name" || [ $? -eq 2 ] || status_quorum=false
	recovery_simulate "$node_name" $status_quorum && cib_resolve || return
	for status_id in $recovery_lost; do
		status_record stranded "$node_name" "$status_id"
	done
	if [ $status_quorum = false ] && [ "$recovery_fenced" = no ]; then
		status_record loss "$node_name" no-votes
	elif [ "$status_fencing" != disabled ] && ! recovery_device "$node_name"; then
		status_record loss "$node_name" no-fencing
	else
		status_record loss "$node_name" holds
	fi
}

status_scheduler_ask()
{
	if { status_record asked "$status_key" && status_gaps_judge && status_loss_judge; } >$status_folder/new; then
		mv $status_folder/new $status_folder/kept && cat $status_folder/kept
	else
		status_record loss "$node_name" unknown
	fi
}

# The answer is kept until the configuration, the state or the votes change. Only a rule with a date and a failure that
# expires depend on the time; with one of those, it is kept for ten minutes at most.
status_scheduler()
{
	if [ "$action_option" = brief ] && [ -z "$status_gaps" ]; then
		row loss "$node_name" unknown
		return
	fi
	read -r status_age _ </proc/uptime
	status_timed="/<date_expression \\|<failure \\| fail-count=/a $((${status_age%.*} / 600))"
	status_key=$(sed -e '/<last_update /d; /<pacemakerd /d' -e "$status_timed" $status_cib - <<-EOF | cksum
	$node_name $status_cluster $status_gaps
	$cluster_xml
	EOF
	)
	if first_line $status_folder/kept && [ "$line" = "asked$bascule_tab$status_key" ]; then
		status_rows <$status_folder/kept
	else
		status_bounded scheduler "$status_seconds" status_scheduler_ask || row loss "$node_name" unknown
	fi
}

# ---- the view of this node ----

# Sets $status_devices to the lines "DISK<tab>WWID". The read fails for a disk without one, which would end mawk.
status_devices_list()
{
	local disk
	status_devices=
	for disk in /sys/block/sd*; do
		first_line "$disk/device/wwid" || continue
		status_devices=$status_devices${disk##*/}$bascule_tab${line#naa.}$bascule_newline
	done
}

status_view()
{
	status_devices_list
	memory_here || memory_kib=0
	status_speed=emulated
	! guests_run_natively || status_speed=-
	first_line /sys/kernel/config/dlm/cluster/protocol
	step_text guests.awk && status_program=$xml_awk$REPLY$bascule_newline
	step_text load.awk && status_program=$status_program$REPLY$bascule_newline
	step_text view.awk && status_program=$status_program$REPLY
	export status_names status_guests status_wwids status_devices
	exec awk -v cib=$status_cib -v conf=$status_conf -v self="$node_name" -v runs="$status_runs" \
		-v memory=$((memory_kib / 1024)) -v speed=$status_speed -v protocol="$line" \
		-v own_address="${cluster_address:-}" -v stopped="$stopped_attribute" -v drained="$drained_attribute" \
		-v clients="$clients_attribute" -v memory_name="$memory_attribute" \
		-v level_name="$program_attribute" \
		-v state_folder=$status_folder -v depth="$action_option" \
		"$status_program" $status_cib $status_conf /proc/self/mountinfo - <<-EOF
	$status_running
	$status_links
	$cluster_xml
	EOF
}

# status_mount "RESOURCE<tab>LUN<tab>MAJOR:MINOR<tab>FOLDER"
status_mount()
{
	IFS=$bascule_tab read -r status_id status_name status_device status_point <<-EOF
	$1
	EOF
	status_bounded "mount-$status_id" $status_storage_seconds \
		status_mount_read "$status_name" "$status_device" "$status_point" || [ "$status_slow" = yes ] ||
		row lun "$status_name" "$node_name" lost
}

# libvirt logs each end of a guest, also after a migration. So a log without an end shows a guest that this node had
# when it failed.
status_had()
{
	set --
	for status_log in /var/log/libvirt/qemu/*.log; do
		status_name=${status_log##*/}
		case $status_name in *-console.log) continue ;; esac
		[ -e "/run/libvirt/qemu/${status_name%.log}.pid" ] || [ ! -s "$status_log" ] ||
			set -- "$@" "$status_log"
	done
	[ $# -eq 0 ] || tail -v -n 8 "$@" | awk -v row="@$bascule_nonce row\thad\t$node_name\t" '
		/^==> .* <==$/ { gsub(/.*\/|[.]log <==$/, ""); unended[name = $0] }
		/: shutting down/ { delete unended[name] }
		END { for (name in unended) print row name }'
}

# status_is_test WHEN
# True if cluster/fence-test has asked for the fencing of this node that ended at that time.
status_is_test()
{
	proof_file fence-asked
	[ -n "$(find "$proof" -newermt "$1 180 seconds ago" 2>/dev/null)" ]
}

# True if this node's pings get no answer, but the gateway answers: the pinged machines are off.
status_lan_works()
{
	[ -n "${cluster_gateway:-}" ] || return
	case $status_records in
	*"${bascule_tab}clients$bascule_tab$node_name$bascule_newline"*)
		fping -q -r 1 -t 300 "$cluster_gateway" 2>/dev/null ;;
	*) return 1 ;;
	esac
}

# Prints these records of status_view as rows, and notes or starts what they ask for.
status_follow()
{
	status_files='' status_shared='' status_points='' status_gaps='' status_spare=no status_fencing=''
	status_agents='' status_mounts='' status_idle=$bascule_tab
	for line; do
		status_rest=${line#*"$bascule_tab"}
		case $line in
		.mount*)
			status_mounts=$status_mounts$status_rest$bascule_newline
			status_mount "$status_rest" &
			;;
		.files*) status_files=$status_files$status_rest$bascule_newline ;;
		.ask*) status_agents=$status_agents$status_rest$bascule_newline ;;
		.off*) status_idle=$status_idle$status_rest$bascule_tab ;;
		.shared*)
			status_points=$status_points$status_rest$bascule_newline
			status_shared=$status_shared${status_rest#*"$bascule_tab"}$bascule_newline
			;;
		.gap*) status_gaps=$status_gaps$status_rest$bascule_newline ;;
		.fenced*) status_is_test "$status_rest" || row fenced "$node_name" "$status_rest" ;;
		.frozen) { tunnel_carries || status_link_is_back; } </dev/null || row local frozen & ;;
		.blocked*) status_blocked "$status_rest" ;;
		trouble?clients*) status_lan_works || status_print "$line" ;;
		.spare) status_spare=yes ;;
		.members*) members=$status_rest ;;
		.preferred*) status_preferred=$status_rest ;;
		.cluster*) status_cluster=$status_rest ;;
		.idle*) ! status_will_start "$status_rest" </dev/null || status_fencing=ready ;;
		fencing*) status_fencing=${status_fencing:-$status_rest} && row fencing "$status_fencing" ;;
		*) printf '@%s row\t%s\n' "$bascule_nonce" "$line" ;;
		esac
	done
}

check()
{
	status_seconds=${action_text:-5}
	status_names='' status_links='' status_runs=0 cluster_xml=''
	[ -r $status_cib ] || status_cib=/dev/null
	[ -r $status_conf ] || status_conf=/dev/null
	# Debian's package starts a cluster of its own on a new machine, and that one has quorum.
	cluster_conf
	status_bare=no
	[ "$conf_owner $conf_name" != 'example debian' ] || status_bare=yes status_cib=/dev/null status_conf=/dev/null
	umask 077
	[ -d $status_folder ] || mkdir -p $status_folder
	echo >$status_folder/writable || return
	status_libvirt &
	status_updates_begin
	upkeep_release $status_cib
	program_level
	row program "$level"
	status_jobs
	intents_each intent_tell
	status_latency
	status_applied
	status_backups
	status_threads
	if [ $status_bare = no ] && cluster_up; then
		status_runs=1
		status_watchers
		status_luns
		status_sbd &
		status_had &
		status_links=$(corosync-cfgtool -s 2>/dev/null)
		if ! cluster_xml=$(crm_mon -1 --output-as=xml 2>/dev/null); then
			cluster_xml=
			cluster_up || status_runs=0 # it has stopped meanwhile
		fi
	fi
	[ $status_runs = 1 ] || status_start
	status_processes
	status_records=$(status_view) || return
	status_split status_follow "$status_records" </dev/null
	[ -z "$status_agents" ] || status_begin agents status_agents_ask
	status_network &
	[ -z "$status_files" ] || status_vms &
	case $status_cluster in
	quorate*) status_scheduler & ;;
	esac
	! space_read / || row space root / "$space_free_mib" "$space_size_mib"
	wait
	# shellcheck disable=SC2086 # its four fields
	! first_line $status_folder/updates || row updates $line
	# shellcheck disable=SC2086 # likewise
	row cluster $status_cluster
}
