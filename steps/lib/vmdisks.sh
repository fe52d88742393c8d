# A VM's folder on a LUN: its room, its move to another LUN, and long jobs on it (docs/dev/node.md).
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
# True also for an unfinished one. Some snapshots have the link "moving" (docs/dev/snapshots.md).
vm_has_snapshot() { [ -L "$1/moving" ] || [ -d "$1/snapshot" ]; }

# snapshot_bytes FOLDER
# Prints the size of the VM's overlays, without what is allocated ahead. Returns 1 if it has
# none, or if they cannot be read.
snapshot_bytes() { [ -d "$1/snapshot" ] && folder_ask changed "$1"/snapshot/*.qcow2 2>/dev/null; }

# file_is_absent PATH
# True if the file is known not to exist, whereas `[ ! -e ]` is also true after an I/O error. It starts no process
# if the folder's list shows that.
file_is_absent()
{
	local entry
	[ ! -e "$1" ] || return 1
	for entry in "${1%/*}"/*; do
		[ "$entry" != "$1" ] || break
	done
	case $entry:${1##*/} in
	"$1":* | *'/*':* | *:.*) ;; # it is listed, the folder could not be listed, or such names are not listed
	*) return 0 ;;
	esac
	case $(LC_ALL=C stat -L -c %i -- "$1" 2>&1) in
	*': No such file or directory' | *': Not a directory') ;;
	*) return 1 ;;
	esac
}

# folder_ask ARG…
# Runs folder.py of steps/node, which travels with the script: the node may have an older program.
folder_ask() { python3 -IS -X utf8 -c "$folder_py" "$@" </dev/null; }

# vm_is_plain FOLDER
# True if no rule of folder.py can apply, apart from those on jobs and saved memory. False if the folder cannot be
# read. It starts no process for a folder that has files.
vm_is_plain()
{
	local entry
	for entry in "$1"/*; do
		case ${entry##*/} in
		moving | snapshot | restore.part | restore.ready | restore.unfinished) return 1 ;;
		'*') file_is_absent "$1" || return ;;
		esac
	done
}

# vm_refusal TASK FOLDER
# Sets $refusal to "MESSAGE FILE" if the table of folder.py forbids the task, or else to "". Returns 1 on failure.
vm_refusal()
{
	local job="/run/bascule-job/${2##*/}" running=no
	refusal=
	if vm_is_plain "$2" && [ ! -d "$job" ] && [ ! -e "$2/${2##*/}.state" ]; then return 0; fi
	! vm_runs "${2##*/}" || running=yes
	refusal=$(folder_ask admit "$2" $running "$job" "$1")
}

# vm_admit TASK FOLDER
# Returns 1 with a reason unless that table admits the task.
vm_admit()
{
	local refusal
	vm_refusal "$@" || return 1
	[ -z "$refusal" ] || fail "${refusal%% *}" "$vm_name" "${refusal#* }"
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

# vm_free
# Sets $free to the bytes of $point that are not reserved for the holes of disks, the growth of snapshots or saved
# memory, less 64 MiB. Sets $free_saved to the memory of the VMs in $lun_saved. Returns 1 on failure.
vm_free()
{
	local name bytes
	free_saved=0
	set --
	while IFS=$bascule_tab read -r name bytes; do
		[ -n "$name" ] || continue
		plain_name "$name" 40
		set -- "$@" "$name" "$bytes"
		free_saved=$((free_saved + bytes))
	done <<-EOF
	${lun_saved:-}
	EOF
	bytes=$(folder_ask reserved "$point" "$@") || return 1
	free=$(($(stat -f -c '%a * %S' "$point") - 67108864 - bytes))
}

# vm_room BYTES
# Returns 1 with a reason unless $point has that much room beside what is reserved: the holes of disks, the memory of
# the VMs in $lun_saved, the growth of snapshots, and 64 MiB.
vm_room()
{
	local free free_saved
	[ "$1" -gt 0 ] || return 0
	vm_free || return
	[ "$free" -ge "$1" ] ||
		fail lun-full "$vm_name" $((($1 + 1048575) >> 20)) "$point" $((free > 0 ? free >> 20 : 0))
}

# vm_job_allowed
# Returns 1 with a reason if the resource of $domain has an agent that would not cancel a job.
vm_job_allowed() { ! cib_find "//primitive[@id='vm-$domain'][@type='VirtualDomain']" || fail job-agent "$vm_name"; }

# vm_job_run KIND PROGRAM ARG…
# Runs the program as the job of $domain. Its lines "progress DONE TOTAL" count bytes. Returns 1 with a reason on
# failure.
vm_job_run()
{
	bascule_mark yields yes
	{
		run bascule-job run "$domain" "$@" 2>&1 </dev/null
		echo "exit $?"
	} | vm_job_follow || return
	bascule_mark yields no
}

# vm_job_follow
# Part of vm_job_run. The program's last line says why it has failed.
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
