# Whether a LUN is unused, so that it may be tested or formatted.
# shellcheck shell=dash

# lun_idle
# Returns 7 with a reason if $disk is mounted, has a DLM lockspace, or may be used by a running cluster. Reads
# $lun_name and $dev. Sets $user, $name and $daemons.
lun_idle()
{
	lun_user
	if [ -n "$user" ]; then
		first_line "/sys/block/$user/dm/uuid"
		case $line in mpath-*) hint multipathd "$lun_name" "${line#mpath-}" ;; esac
		todo in-use "$lun_name" "$user"
		return
	fi
	plain_name "$lun_name" 30
	[ ! -e "/sys/kernel/dlm/$name" ] || todo lockspace "$lun_name" "$name" || return
	cluster_daemons
	[ -z "$daemons" ] || lun_spare || todo cluster-up "$lun_name"
}

# lun_spare
# True if it is certain that the running cluster does not use the LUN; false in case of doubt. Prints which
# test failed. Reads $lun_name, $disk and $dev.
lun_spare()
{
	local spare_ask
	line=
	for spare_ask in spare_quorate lun_no_mailbox spare_resources spare_keys spare_closed; do
		$spare_ask && continue
		# for who reads the log
		printf '%s %s: %s: no: %s\n' "$lun_name" "$dev" $spare_ask "$line"
		return 1
	done
}

# spare_quorate
# True if the cluster is quorate. Sets what cluster_look sets.
spare_quorate() { cluster_look && [ "$quorate" = yes ]; }

# spare_closed
# True if lun_closed becomes true within ten seconds: udev briefly opens a disk after each write.
spare_closed() { until_true 10 lun_closed; }

# spare_others TEXT
# True if every device named in the text exists and is neither $disk nor a part or path of it.
spare_others()
{
	local - IFS="$bascule_tab$bascule_newline ,;\"'" spare_name spare_own
	set -f
	# shellcheck disable=SC2086 # split into names
	set -- $1
	set +f
	for spare_name; do
		case $spare_name in
		'') continue ;;
		/dev/*) [ -b "$spare_name" ] || return ;;
		*) return 1 ;;
		esac
		for spare_own in "/dev/$disk" "/dev/$disk"[0-9]* "/sys/block/$disk"/slaves/*; do
			[ ! "$spare_name" -ef "/dev/${spare_own##*/}" ] || return
		done
	done
}

# lun_no_mailbox
# True if $disk is not one of this node's SBD devices.
lun_no_mailbox()
{
	local REPLY
	reads_get sed -n 's/^[[:space:]]*\(export[[:space:]]*\)\{0,1\}SBD_DEVICE=//p' \
		/etc/default/sbd 2>/dev/null && spare_others "$REPLY"
}

# spare_resources
# True if no cluster resource, running or stopped, can use $disk. A resource of an unknown type may use any
# disk, and so may a VM whose definition is unreadable. Sets $line to the last XML line read.
spare_resources()
{
	local spare_cib facts
	spare_cib=$(cibadmin --query --scope resources 2>/dev/null) || return
	while read -r line; do
		case $line in
		'<bundle '*) return 1 ;;
		'<primitive '* | '<template '*)
			xml_get type || return
			case $text in
			fence_scsi | fence_mpath) return 1 ;;
			controld | external/* | fence_* | Filesystem | IPaddr2 | lun | ping | VirtualDomain | vm) ;;
			*) return 1 ;;
			esac
			;;
		'<nvpair'*' name="config"'*)
			xml_get value && vm_facts "$text" && ! vm_fact passed-through || return
			case $facts in
			*"${bascule_tab}dev$bascule_tab"* | *"${bascule_tab}volume$bascule_tab"*) return 1 ;;
			esac
			;;
		'<nvpair'*' name="'*device*) xml_get value && spare_others "$text" || return ;;
		esac
	done <<-EOF
	$spare_cib
	EOF
}

# spare_keys
# True if $dev has no reservation key but those of the reservation test, or does not support reservations.
spare_keys()
{
	spare_text=$(lun_persist --in --read-keys 2>/dev/null)
	case $? in
	0) ;;
	5 | 9) return 0 ;;
	*) return 1 ;;
	esac
	! printf '%s\n' "$spare_text" | grep -E '^[[:space:]]*0x' | grep -qv 0xba5c
}

# lun_closed
# True if no process of this node has $disk or one of its partitions open.
lun_closed()
{
	spare_text=$(find /proc/[0-9]*/fd \( -lname "/dev/$disk" -o -lname "/dev/${disk}[0-9]*" \) 2>/dev/null)
	[ $? -le 1 ] && [ -z "$spare_text" ]
}
