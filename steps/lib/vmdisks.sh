# A VM's folder on a LUN: its room, its move to another LUN, and long jobs on it (docs/dev/vm-jobs.md).
# shellcheck shell=dash disable=SC2154

# vm_folder
# Calls lun_point. Sets $domain to the VM's name in libvirt, and $folder to its place on the LUN of the cluster file.
vm_folder()
{
	lun_point
	plain_name "$vm_name" 40
	domain=$name
	folder=$point/$domain
}

# vm_home
# Sets $home to the folder that this node would start the VM from, or to $folder if it has no definition. A path that
# XML would escape counts as none, so vm/disk refuses its move. Call vm_folder first.
vm_home()
{
	vm_fact_of "/etc/bascule/vm/$domain.xml" folder
	case $REPLY in
	'' | *[\<\>\&\'\"]*) home=$folder ;;
	*) home=$REPLY ;;
	esac
}

# vm_arrived DOMAIN
# Returns 7 with a reason if vm/move has yet to bring the VM to $folder.
vm_arrived()
{
	local domain="$1" home
	vm_home
	[ ! -e "$home" ] || [ "$home" -ef "$folder" ] || todo moves-first "$vm_name"
}

# vm_moving FOLDER
# Sets $moving_from and $moving_to to the folders of an unfinished move. Returns 1 if FOLDER has no such mark.
vm_moving()
{
	! vm_has_snapshot "$1" && [ -s "$1/moving" ] && { read -r moving_from && read -r moving_to; } <"$1/moving"
}

# vm_has_snapshot FOLDER
# True also for an unfinished one. Its link keeps older releases away (docs/dev/snapshots.md).
vm_has_snapshot() { [ -L "$1/moving" ] || [ -d "$1/snapshot" ]; }

# snapshot_bytes FOLDER
# Prints the size of the VM's overlays.
snapshot_bytes() { echo $(($(stat --printf '%s + ' "$1"/snapshot/*.qcow2 2>/dev/null; echo 0))); }

# snapshots_reserve
# Prints the bytes by which the snapshots in $point may still grow.
snapshots_reserve()
{
	local file bytes sum=0
	for file in "$point"/*/snapshot/reserve; do
		[ -f "$file" ] && read -r bytes _ <"$file" || continue
		bytes=$((bytes - $(snapshot_bytes "${file%/*/*}")))
		sum=$((sum + (bytes > 0 ? bytes : 0)))
	done
	echo $sum
}

# vm_release_luns
# Removes the constraints that tie $domain to other file systems than $fs. Returns non-zero on failure.
vm_release_luns()
{
	set -- "//rsc_order[@then='vm-$domain'][starts-with(@id,'vm-$domain-after-fs-')][@first!='$fs-clone']" \
		"//rsc_colocation[@rsc='vm-$domain'][starts-with(@id,'vm-$domain-with-fs-')][@with-rsc!='$fs-clone']"
	cib_find "$1 | $2"
	[ $? -eq 105 ] || cib_write cibadmin --delete-all --force --xpath "$1 | $2" # 105: there is none
}

# vm_room BYTES
# Returns 1 with a reason unless $point has that much room beside what is reserved: the holes of disks, the memory of
# the VMs in $lun_saved, the growth of snapshots, and 64 MiB.
vm_room()
{
	local name file bytes free
	[ "$1" -gt 0 ] || return 0
	free=$(($(stat -f -c '%a * %S' "$point") - 67108864 - $(snapshots_reserve)))
	for file in "$point"/*/disk.*; do
		[ -f "$file" ] && [ ! -L "${file%/*}" ] || continue
		bytes=$(($(stat -c '%s - %b * %B' "$file")))
		free=$((free - (bytes > 0 ? bytes : 0)))
	done
	while IFS=$bascule_tab read -r name bytes; do
		[ -n "$name" ] || continue
		plain_name "$name" 40
		[ -e "$point/$name/$name.state" ] || free=$((free - bytes))
	done <<-EOF
	$lun_saved
	EOF
	[ $free -ge "$1" ] || fail lun-full "$vm_name" $((($1 + 1048575) >> 20)) "$point" $((free > 0 ? free >> 20 : 0))
}

# vm_job_allowed
# Returns 1 with a reason if the resource of $domain has an agent that would not cancel a job.
vm_job_allowed() { ! cib_find "//primitive[@id='vm-$domain'][@type='VirtualDomain']" || fail job-agent "$vm_name"; }

# vm_job KIND ARG…
# Installs the program on stdin, and runs it as the job of $domain. Its lines "progress DONE TOTAL"
# count bytes. Returns 1 with a reason on failure.
vm_job()
{
	local kind="$1" program="/usr/local/lib/bascule/jobs/$1"
	put_file "$program" 755
	[ $? -ne 2 ] || return 1
	shift
	bascule_mark yields yes
	{
		run bascule-job run "$domain" "$kind" "$program" "$@" 2>&1 </dev/null
		echo "exit $?"
	} | vm_job_follow || return
	bascule_mark yields no
}

# vm_job_follow
# Part of vm_job. The program's last line says why it has failed.
vm_job_follow()
{
	local word rest last=-
	while read -r word rest; do
		case "$word $rest" in
		'progress '*) progress "${rest% *}" "${rest#* }" bytes ;;
		'exit 0') return 0 ;;
		'exit 75') fail job-busy "$vm_name" || return ;;
		'exit 76') fail job-cancelled "$vm_name" "$node_name" || return ;;
		'exit 77') fail job-agent "$vm_name" || return ;;
		'exit '* | ' ') ;;
		*) last="$word $rest" && printf '%s\n' "$last" ;;
		esac
	done
	fail job-failed "$vm_name" "$node_name" "$last"
}
