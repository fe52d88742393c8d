# Sets $grow_has to the size of $file that the guest sees. QEMU does not notice that a file has been extended.
grow_measure()
{
	local said path
	grow_has=$(stat -L -c %s "$file") || return
	grow_has=$(((grow_has + 511) / 512 * 512))
	vm_runs "$domain" || return 0
	said=$(virsh -c qemu:///system domstats --block "$domain") || fail no-size "$vm_name" "$node_name" || return
	path=
	while read -r line; do
		case $line in
		block.*.name=*) path= ;;
		block.*.path=*) path=${line#*=} ;;
		block.*.capacity=*) [ ! "$path" -ef "$file" ] || grow_has=${line#*=} ;;
		esac
	done <<-EOF
	$said
	EOF
}

# NAME BYTES. Adds a disk that is too small to $grow_list, and what it lacks to $grow_bytes.
grow_compare()
{
	local file="$folder/$1" wanted
	case $2 in '' | 0 | *[!0-9]*) return 0 ;; esac
	[ -e "$file" ] || file=$home/$1 # before its move
	[ -e "$file" ] || return 0
	wanted=$((($2 + 511) / 512 * 512))
	grow_measure || return
	if [ "$grow_has" -gt $wanted ]; then
		warn smaller "$vm_name" "$1" $((grow_has >> 20)) $((wanted >> 20))
	elif [ "$grow_has" -lt $wanted ]; then
		[ -n "$grow_list" ] || grow_first="$1 $((grow_has >> 20)) $((wanted >> 20))"
		grow_list="$grow_list $1=$wanted"
		# An interrupted growth has allocated some of it.
		set -- $(($(stat -L -c '%b * %B' "$file")))
		grow_bytes=$((grow_bytes + wanted - ($1 > grow_has ? $1 : grow_has)))
	fi
}

grow_find()
{
	local own source
	grow_list='' grow_bytes=0
	vm_home
	grow_compare disk.img "$vm_disk" || return
	while IFS=$bascule_tab read -r own source; do
		grow_compare "disk.$own.raw" "$source" </dev/null || return
	done <<-EOF
	$vm_disks
	EOF
	[ -n "$grow_list" ] || return 0
	vm_refusal grow "$home" || return
	if [ "${refusal%% *}" = has-memory ]; then
		warn saved "$vm_name"
		grow_list=
	elif [ -n "$refusal" ]; then
		vm_admit grow "$home"
	elif ! vm_job_allowed >/dev/null; then
		warn job-agent "$vm_name"
		grow_list=
	else
		vm_room $grow_bytes
	fi
}

check()
{
	vm_folder
	vm_owner "$domain"
	[ "$task_undo" != yes ] || return 7
	! vm_elsewhere "$domain" || return 0
	vm_mounted || return
	! by_hand && [ "$vm_disk$vm_disks" != 0 ] || return 0
	grow_find || return
	# shellcheck disable=SC2086 # three words
	[ -z "$grow_list" ] || todo to-grow "$vm_name" $grow_first
}

apply()
{
	vm_folder
	vm_mounted && grow_find || return 1
	for grow_one in $grow_list; do
		vm_job_run grow /usr/local/lib/bascule/current/python/grow.py \
			"$folder/${grow_one%=*}" "${grow_one#*=}" || return
	done
	[ -z "$grow_list" ] || hint extend "$vm_name"
}
