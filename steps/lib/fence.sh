# Fence devices, SBD, and the fencing helper of DLM.
# shellcheck shell=dash

# $fence_commands
# This folder has a command for each fence device, which takes an action and a node (service/fence-agents).
fence_commands=/etc/bascule/fence

# fence_given DEVICE
# Prints the device's parameters, one "NAME<tab>VALUE" line each. Reads $fence_params.
fence_given() { printf %s "$fence_params" | awk -F '\t' -v device="$1" '$1 == device { print $2 "\t" $3 }'; }

# $fence_secrets
# Pacemaker looks here for a parameter whose value is "lrm://", with its MD5 sum beside it.
fence_secrets=/var/lib/pacemaker/lrm/secrets

# fence_secret_keys
# Prints the names of the secret parameters of $device. Reads $fence_params.
fence_secret_keys() { fence_given "$device" | awk -F '\t' '$2 == "ask" || $1 == "community" { print $1 }'; }

# fence_command SECRETS
# Prints the command of $device for $fence_commands; it reads its secrets from the folder SECRETS. Reads $agent
# and $plugs, the device's columns in $fences.
fence_command()
{
	local fence_key
	printf '%s\n' '#!/bin/sh' "# Written by bascule (service/fence-agents): $device status|off|on|reboot NODE" '{'
	printf '%s\n' "cat <<'END'"
	fence_given "$device" |
		sed -e "/${bascule_tab}ask\$/d" -e "/^community$bascule_tab/d" -e '/^pcmk_/d' -e "s/$bascule_tab/=/"
	printf '%s\n' END "sed -n \"s/^\$2:\\(.\\)/plug=\\1/p\" <<'END'"
	printf '%s\n' "$plugs" | tr ' ' '\n' | sed 's/\\040/ /g'
	echo END
	for fence_key in $(fence_secret_keys); do
		printf '%s\n' "sed 's/^/$fence_key=/' $1/$fence_key"
	done
	printf '%s\n' "echo \"action=\$1\"" "} | $agent"
}

# fence_installed
# True if this node has the command of $device as the cluster file describes it, and any SNMP community that
# stands in that file. Reads what fence_command reads.
fence_installed()
{
	local fence_text
	fence_text=$(fence_given "$device" | sed -n "s/^community$bascule_tab//p")
	[ "${fence_text:-ask}" = ask ] ||
		[ "$fence_text" = "$(cat "$fence_secrets/fencing-$device/community" 2>/dev/null)" ] || return
	[ "$(cat "$fence_commands/$device" 2>/dev/null)" = "$(fence_command "$fence_secrets/fencing-$device")" ]
}

# sbd_watching
# Sets $daemons to the process id of the sbd daemon, or to "". An sbd that runs as a one-off command does not
# count.
sbd_watching()
{
	local daemon_pid
	! reads_recall sbd_watching || return 0
	daemons=
	for daemon_pid in $(pidof sbd); do
		case $(tr '\0' ' ' 2>/dev/null <"/proc/$daemon_pid/cmdline") in
		'sbd: '* | *' watch '*) daemons=$daemon_pid ;;
		esac
	done
	reads_keep sbd_watching daemons
}

# sbd_header
# Reads the SBD header of $dev. Sets $sbd_uuid, $sbd_watchdog and $sbd_msgwait. Returns 1 if there is none.
sbd_header()
{
	! reads_recall "sbd_header $dev" || return 0
	sbd_uuid=
	sbd_watchdog=
	sbd_msgwait=
	lun_probe=$(sbd -d "$dev" dump 2>/dev/null) || return 1
	while IFS=: read -r lun_key lun_text; do
		lun_text=${lun_text# }
		case $lun_key in
		UUID*) sbd_uuid=$lun_text ;;
		*\(watchdog\)*) sbd_watchdog=$lun_text ;;
		*\(msgwait\)*) sbd_msgwait=$lun_text ;;
		esac
	done <<-EOF
	$lun_probe
	EOF
	[ -n "$sbd_uuid" ] && reads_keep "sbd_header $dev" sbd_uuid sbd_watchdog sbd_msgwait lun_probe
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
