# The identity of each LUN of the cluster file, and this node's paths to it. Nothing here opens a disk, so nothing
# hangs. These functions read $luns, $luns_attached and $node_paths.
# shellcheck shell=dash

# path_each TARGET COMMAND…
# Runs the command for each of this node's iSCSI paths, until it fails. It gets $path_iqn, $path_address, $path_nic
# ("-" if routed), $path_name for messages, and $path_iface: the open-iscsi interface of a bound path, else "". A step
# that does not use node.paths gets the first portal from $targets. $path_port is the portal's port.
path_each()
{
	local each_target="$1" each_rest each_name each_source
	shift
	each_rest=${node_paths-${targets:-}}$bascule_newline
	while [ -n "$each_rest" ]; do
		IFS=$bascule_tab read -r each_name path_iqn path_address path_port path_nic \
			each_source _ <<-EOF
		${each_rest%%"$bascule_newline"*}
		EOF
		each_rest=${each_rest#*"$bascule_newline"}
		[ "$each_name" = "$each_target" ] || continue
		[ -n "${node_paths:-}" ] || path_nic=- each_source=-
		path_name=$path_address path_iface=
		[ "$path_nic" = - ] || path_name="$path_address ($path_nic)"
		[ "$each_source" = - ] || path_iface=bascule-$path_nic
		"$@" || return
	done
}

# path_has_session SESSION
# True if the session with this sysfs folder belongs to the current path. The persistent address is that of the
# portal, also if the target has redirected the login.
path_has_session()
{
	first_line "$1/targetname" && [ "$line" = "$path_iqn" ] || return
	first_line "/sys/class/iscsi_connection/connection${1##*session}:0/persistent_address"
	[ "$line" = "$path_address" ] || return
	[ -z "$path_iface" ] || { first_line "$1/ifacename" && [ "$line" = "$path_iface" ]; }
}

# target_iqn_add
# Part of target_sessions.
target_iqn_add() { target_iqns="$target_iqns $path_iqn"; }

# target_sessions TARGET
# Sets $target_iqns, and $target_sessions to the sysfs folders of all sessions with them, in any state.
target_sessions()
{
	local sessions_dir path_iqn path_address path_port path_nic path_name path_iface
	target_iqns='' target_sessions=''
	path_each "$1" target_iqn_add
	for sessions_dir in /sys/class/iscsi_session/session*; do
		first_line "$sessions_dir/targetname" && word_in "$line" "$target_iqns" || continue
		target_sessions="$target_sessions $sessions_dir"
	done
}

# lun_identify NAME
# Sets $lun_wwid: from the cluster file for an attached LUN, else from the iSCSI sessions, or to "". Sets $lun_on to
# the iSCSI target or to "", $lun_at to the LUN's number, and what target_sessions sets.
lun_identify()
{
	local identify_name identify_session identify_disk
	lun_on='' target_iqns='' target_sessions=''
	while IFS=$bascule_tab read -r identify_name lun_wwid _; do
		[ "$identify_name" != "$1" ] || return 0
	done <<-EOF
	${luns_attached:-}
	EOF
	while IFS=$bascule_tab read -r identify_name lun_on lun_at _; do
		[ "$identify_name" != "$1" ] || break
	done <<-EOF
	$luns
	EOF
	target_sessions "$lun_on"
	for identify_session in $target_sessions; do
		for identify_disk in "$identify_session"/device/target*/*:*:*:"$lun_at"/block/*; do
			! first_line "$identify_disk/device/wwid" || lun_wwid=${line#naa.}
		done
	done
}

# path_works DEVICE
# True if the SCSI device with this sysfs folder is in use. Multipath also gives up a path whose link is fine, but
# whose commands fail. Its answer is kept in $paths_maps, which a caller that polls must empty.
path_works()
{
	first_line "$1/state" && [ "$line" = running ] || return
	set -- "$1"/block/*/holders/dm-*
	[ -e "$1" ] && first_line "${1%/holders/*}/dev" || return 0
	[ -n "${paths_maps:-}" ] || paths_maps=$(dmsetup status --noflush --target multipath 2>/dev/null)
	[ "${paths_maps#*" $line F "}" = "$paths_maps" ]
}

# path_count_lost NAME
# Part of lun_paths.
path_count_lost()
{
	paths_all=$((paths_all + 1))
	paths_lost=$paths_lost${paths_lost:+, }$1
}

# path_is_other SESSION
# Stops path_each at the path of this session.
path_is_other() { ! path_has_session "$1"; }

# path_count_session SESSION
# Part of lun_paths. A session that the cluster file does not ask for is a path too.
path_count_session()
{
	set -- "$1" "$1"/device/target*/*:*:*:"$lun_at"
	if first_line "$1/state" && [ "$line" = LOGGED_IN ] && path_works "$2"; then
		paths_up=$((paths_up + 1)) paths_all=$((paths_all + 1))
	elif path_each "$lun_on" path_is_other "$1"; then
		first_line "/sys/class/iscsi_connection/connection${1##*session}:0/persistent_address"
		path_count_lost "${line:-${1##*/}}"
	else
		path_count_lost "$path_name"
	fi
}

# path_count_missing
# Part of lun_paths: a path that was down at boot has no session. An unbound session stands for all paths to its
# portal, since apply may not have opened the bound ones yet.
path_count_missing()
{
	local missing_session missing_iface="$path_iface"
	for path_iface in "$missing_iface" default; do
		for missing_session in $target_sessions; do
			! path_has_session "$missing_session" || return 0
		done
	done
	path_count_lost "$path_name"
}

# path_id DISK
# Sets $line to the name that this path has in /dev/disk/by-path, else to its SCSI address.
path_id()
{
	local id_file
	first_line "/sys/block/$1/dev"
	id_file=/run/udev/data/b$line
	[ ! -r "$id_file" ] || while read -r line; do
		case $line in E:ID_PATH=*) line=${line#*=} && return ;; esac
	done <"$id_file"
	set -- "/sys/block/$1/device/scsi_disk"/*
	line=${1##*/}
}

# attached_paths
# Does the work of lun_paths for the attached LUN $lun_wwid, and sets $paths_names to the working paths. The kernel
# forgets a lost path, so they are compared with those that initiator/attach has recorded in the file $proof.
attached_paths()
{
	local attached_path attached_known attached_down='' attached_count=0 disk dev
	paths_up=0 paths_all=0 paths_lost='' paths_names=''
	! attached_map "$lun_wwid" || for attached_path in "/sys/block/$disk"/slaves/*; do
		[ -e "$attached_path" ] || continue
		attached_count=$((attached_count + 1))
		path_id "${attached_path##*/}"
		set -- "$line"
		if path_works "/sys/block/${attached_path##*/}/device"; then
			paths_up=$((paths_up + 1)) paths_names=$paths_names${paths_names:+ }$1
		else
			attached_down="$attached_down $1"
		fi
	done
	proof_file "paths-$lun_wwid"
	first_line "$proof"
	attached_known=$line
	# shellcheck disable=SC2086 # a list of names
	set -- $attached_known
	# With as many paths as ever, other names only mean other cabling.
	[ $# -gt $attached_count ] || attached_known=$attached_down
	for attached_path in $attached_known; do
		word_in "$attached_path" "$paths_names" || path_count_lost "$attached_path"
	done
	paths_all=$(($# > attached_count ? $# : attached_count))
}

# lun_paths NAME
# Sets $paths_up and $paths_all to the numbers of this node's paths to the LUN, $paths_lost to the names of those that
# do not work, and what lun_identify sets. Returns 1 if the LUN is new here: its target has sessions without it, or it
# has never been attached.
lun_paths()
{
	local paths_session paths_found=no proof
	lun_identify "$1"
	if [ -z "$lun_on" ]; then
		attached_paths
		[ "$paths_all" -gt 0 ]
		return
	fi
	paths_up=0 paths_all=0 paths_lost=
	[ -n "$target_sessions" ] || return 0
	for paths_session in $target_sessions; do
		path_count_session "$paths_session"
		set -- "$paths_session"/device/target*/*:*:*:"$lun_at"
		[ ! -e "$1" ] || paths_found=yes
	done
	[ ! -e "$multipath_folder/bascule-$lun_wwid.conf" ] || path_each "$lun_on" path_count_missing
	[ $paths_found = yes ]
}
