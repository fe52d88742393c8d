# Fence devices, SBD, and the fencing helper of DLM.
# shellcheck shell=dash

# $fence_commands
# This folder has a command for each fence device, which takes an action and a node (service/fence-agents).
fence_commands=/etc/bascule/fence

# fence_uses_ipmitool AGENT
# True if the agent calls ipmitool.
fence_uses_ipmitool()
{
	case $1 in
	fence_ipmilan* | fence_idrac | fence_ilo[3-5] | fence_imm) ;;
	*) return 1 ;;
	esac
}

# fence_given DEVICE
# Prints the device's parameters, one "NAME<tab>VALUE" line each. Reads $fence_params.
fence_given()
{
	local - IFS="$bascule_newline" fence_row
	set -f
	for fence_row in $fence_params; do
		[ "${fence_row%%"$bascule_tab"*}" != "$1" ] || printf '%s\n' "${fence_row#*"$bascule_tab"}"
	done
}

# $fence_secrets
# Pacemaker looks here for a parameter whose value is "lrm://", with its MD5 sum beside it.
fence_secrets=/var/lib/pacemaker/lrm/secrets

# fence_secret_keys
# Prints the names of the secret parameters of $device. Reads $fence_params.
fence_secret_keys()
{
	local fence_device fence_key fence_text
	while IFS=$bascule_tab read -r fence_device fence_key fence_text; do
		[ "$fence_device" = "$device" ] || continue
		[ "$fence_text" != ask ] && [ "$fence_key" != community ] || text_lines "$fence_key"
	done <<-EOF
	$fence_params
	EOF
}

# fence_plain
# Prints NAME=VALUE for each parameter of $device that is neither a secret nor Pacemaker's. Reads $fence_params.
fence_plain()
{
	local - IFS="$bascule_newline" fence_row
	set -f
	for fence_row in $fence_params; do
		[ "${fence_row%%"$bascule_tab"*}" = "$device" ] || continue
		fence_row=${fence_row#*"$bascule_tab"}
		case $fence_row in
		*"${bascule_tab}ask" | "community$bascule_tab"* | pcmk_*) ;;
		*) text_lines "${fence_row%%"$bascule_tab"*}=${fence_row#*"$bascule_tab"}" ;;
		esac
	done
}

# fence_command SECRETS
# Prints the command of $device for $fence_commands; it reads its secrets from the folder SECRETS. Reads $agent
# and $plugs, the device's columns in $fences.
fence_command()
{
	local fence_key REPLY
	text_lines '#!/bin/sh' "# Written by bascule (service/fence-agents): $device status|off|on|reboot NODE" '{'
	text_lines "cat <<'END'"
	fence_plain
	text_lines END "sed -n \"s/^\$2:\\(.\\)/plug=\\1/p\" <<'END'"
	case $plugs in
	*' '* | *\\*) text_lines "$(printf '%s\n' "$plugs" | sed -e 's/ /\n/g' -e 's/\\040/ /g')" ;;
	*) text_lines "$plugs" ;;
	esac
	text_lines END
	text_of fence_secret_keys
	for fence_key in $REPLY; do
		text_lines "sed 's/^/$fence_key=/' $1/$fence_key"
	done
	text_lines "echo \"action=\$1\"" "} | $agent"
}

# fence_installed
# True if this node has the command of $device as the cluster file describes it, and any SNMP community that
# stands in that file. Reads what fence_command reads.
fence_installed()
{
	local fence_text
	fence_text=
	case $fence_params in
	*community*) fence_text=$(fence_given "$device" | sed -n "s/^community$bascule_tab//p") ;;
	esac
	[ "${fence_text:-ask}" = ask ] ||
		[ "$fence_text" = "$(cat "$fence_secrets/fencing-$device/community" 2>/dev/null)" ] || return
	file_matches "$fence_commands/$device" fence_command "$fence_secrets/fencing-$device"
}

# sbd_inquisitor
# Sets $REPLY to the process id in sbd's pid file. Returns 1 unless that process is the sbd daemon. It needs no
# fork. If it is false, ask pidof: the daemon may have been started without that file.
sbd_inquisitor()
{
	local line
	first_line /run/sbd.pid && REPLY=$line && first_line "/proc/$line/cmdline" || return
	[ "${line#sbd: inquisitor}" != "$line" ]
}

# sbd_watching
# Sets $daemons to the process id of the sbd daemon, or to "". An sbd that runs as a one-off command does not
# count.
sbd_watching()
{
	local daemon_pid REPLY
	sbd_inquisitor && daemons=$REPLY && return
	! reads_recall sbd_watching || return 0
	daemons=
	for daemon_pid in $(pidof sbd); do
		case $(tr '\0' ' ' 2>/dev/null <"/proc/$daemon_pid/cmdline") in
		'sbd: '* | *' watch '*) daemons=$daemon_pid && break ;;
		esac
	done
	reads_keep sbd_watching daemons
}

# sbd_header
# Reads the SBD header of $dev. Sets $sbd_uuid and the time-outs $sbd_watchdog, $sbd_allocate, $sbd_loop and
# $sbd_msgwait. Returns 1 if there is none.
sbd_header()
{
	! reads_recall "sbd_header $dev" || return 0
	! sbd_header_read || ! sbd_header_decode || return 0
	sbd_uuid=
	sbd_watchdog=
	sbd_allocate=
	sbd_loop=
	sbd_msgwait=
	lun_probe=$(sbd -d "$dev" dump 2>/dev/null) || return 1
	while IFS=: read -r lun_key lun_text; do
		lun_text=${lun_text# }
		case $lun_key in
		UUID*) sbd_uuid=$lun_text ;;
		*\(watchdog\)*) sbd_watchdog=$lun_text ;;
		*\(allocate\)*) sbd_allocate=$lun_text ;;
		*\(loop\)*) sbd_loop=$lun_text ;;
		*\(msgwait\)*) sbd_msgwait=$lun_text ;;
		esac
	done <<-EOF
	$lun_probe
	EOF
	[ -n "$sbd_uuid" ] && reads_keep "sbd_header $dev" sbd_uuid sbd_watchdog sbd_allocate sbd_loop sbd_msgwait
}

# sbd_header_read
# Sets $lun_probe to the first 52 bytes of $dev in hexadecimal. Returns 1 unless they start with SBD's signature.
sbd_header_read()
{
	lun_probe=$(dd if="$dev" bs=4096 count=1 iflag=direct 2>/dev/null | od -An -v -tx1 -w52 -N52)
	case $lun_probe in
	' 53 42 44 5f 53 42 44 5f '*) ;; # SBD_SBD_
	*) return 1 ;;
	esac
}

# sbd_header_decode
# Sets what sbd_header sets, from the bytes of sbd_header_read. `sbd dump` opens the disk for writing, and udev then
# examines all its paths. Returns 1 for anything but a header of version 2.1 with the disk's sector size.
sbd_header_decode()
{
	local IFS=' ' line
	# shellcheck disable=SC2086 # one word for each byte
	set -- $lun_probe
	[ $# -eq 52 ] && [ "$9${33}" = 0201 ] || return 1
	{ [ "$dev" -ef "/dev/${disk:-}" ] && first_line "/sys/block/$disk/queue/logical_block_size"; } ||
		line=$(blockdev --getss "$dev" 2>/dev/null)
	[ "$line" = $((0x${13}${14}${15}${16})) ] || return 1
	shift 16
	sbd_watchdog=$((0x$1$2$3$4))
	sbd_allocate=$((0x$5$6$7$8))
	shift 8
	sbd_loop=$((0x$1$2$3$4))
	sbd_msgwait=$((0x$5$6$7$8))
	shift 9
	sbd_uuid=$1$2$3$4-$5$6-$7$8-$9${10}-${11}${12}${13}${14}${15}${16}
	reads_keep "sbd_header $dev" sbd_uuid sbd_watchdog sbd_allocate sbd_loop sbd_msgwait
}

# dlm_stonith_library_missing
# True if the libstonithd version that dlm_stonith loads with dlopen() is not installed (ldd does not show
# it). DLM then never learns that a node was fenced. Sets $dlm_library.
dlm_stonith_library_missing()
{
	local dlm_file
	dlm_library=$(grep -aom 1 'libstonithd\.so\.[0-9]*' /usr/sbin/dlm_stonith 2>/dev/null) || return
	for dlm_file in /usr/lib/*/"$dlm_library"; do
		[ ! -e "$dlm_file" ] || return 1
	done
}
