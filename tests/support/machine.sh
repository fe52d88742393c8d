# A machine made of stand-ins: steps' scripts run on it for real, below a folder of their own.
# shellcheck shell=sh disable=SC2016,SC2154,SC2034

steps=$top_srcdir/steps

# compose_steps: writes what the engine makes of each step of $steps to $composed (tests/steps/stepcompose.c)
composed=$tmp/composed
compose_steps()
{
	[ -d "$composed" ] && return
	mkdir "$composed" && BASCULE_DATADIR=${steps%/*} "$top_builddir/tests/steps/stepcompose" "$composed" || exit 99
}

# step_call STEP COMMAND: runs a function of the step that only prints, such as `step_file NAME`
step_call()
{
	compose_steps
	sent=$composed/${1%/*}+${1#*/}
	{ cat "$sent.lib" "$sent.sh" && printf '\n%s\n' "$2"; } | sh
}

# The scripts' absolute folders move below $root; commands come from $tmp/bin and are noted. What
# would still name a folder of this machine is not run at all, and nothing runs as root.
root=$tmp/root
as_nobody=
if [ "$(id -u)" = 0 ]; then
	command -v setpriv >/dev/null || skip_all "there is no setpriv to step down from root with"
	as_nobody='setpriv --reuid=65534 --regid=65534 --clear-groups'
fi
mkdir -p "$tmp/bin" "$root/etc" "$root/dev" "$root/var/lib" "$root/sys/block" "$root/run/systemd/system" \
	"$root/proc/self" "$root/proc/sys/kernel/random" "$root/usr/sbin" || exit 99
ln -s /dev/null "$root/dev/null"
ln -s /dev/zero "$root/dev/zero"
mkdir -p "$root/usr/bin" && ln -s /usr/bin/python3 "$root/usr/bin/"
: >"$root/proc/self/mountinfo"
ln -s /proc/uptime "$root/proc/uptime"
echo 11111111-2222-3333-4444-555555555555 >"$root/proc/sys/kernel/random/boot_id"
echo 99999999-8888-7777-6666-555555555555 >"$root/proc/sys/kernel/random/uuid"

# stand_in COMMAND: what it does is read from stdin
stand_in()
{
	{
		printf '#!/bin/sh\nprintf "%%s\\n" "%s $*" >>%s\n' "$1" "$tmp/called"
		cat
	} >"$tmp/bin/$1"
	chmod 755 "$tmp/bin/$1"
}

for command in apt-get blockdev date hostnamectl hwclock mkfs.gfs2 mount networkctl targetcli tunegfs2 umount \
	wipefs udevadm sg_persist systemctl iscsiadm sbd blkid pidof fping ss ip dpkg-query reboot cibadmin \
	systemd-run dpkg-divert; do
	stand_in $command </dev/null
done
echo 'exit 1' | stand_in pidof
echo 'exit 2' | stand_in blkid

# peer_says CODE [TEXT]: what ssh brings back from every other node
peer_says()
{
	stand_in ssh <<-END
	for last; do :; done
	mark=\${last#*echo @}
	mark=@\${mark%%begin*}
	printf '%s\n' "\${mark}begin" ${2:+"'$2'"} "\${mark}end $1"
	END
}

# below_root: moves the absolute folders of the script on stdin, and shortens its waits.
# Files stand for disks, and not every file system has direct I/O.
below_root()
{
	folders='boot|srv|etc|sys|proc|dev|var/cache|var/lib|var/log|run|lib/systemd'
	folders="$folders|usr/sbin|usr/bin|usr/lib|usr/share|usr/local"
	LC_ALL=C sed -E -e "s#(^|[^A-Za-z0-9_.}])/($folders)/#\1$root/\2/#g" \
		-e "s#^(	?PATH=).*#\1$tmp/bin:/usr/sbin:/usr/bin:/sbin:/bin#" \
		-e 's#\[ -b "#[ -e "#g' \
		-e 's#until_(true|settled) ([0-9]+|"[$]move_seconds"|[$]fence_mount_wait)#until_paced 1 0#' \
		-e 's#iflag=direct,#iflag=#'
}

# verb STEP VERB [PARAMETER…]: runs it on that machine; $code, $tmp/out, $tmp/called
# The order is the engine's: the linked part of the library, the parameters, the script, the call.
verb()
{
	step=$1
	verb=$2
	shift 2
	compose_steps
	sent=$composed/${step%/*}+${step#*/}
	sent_part='sh'
	[ "$verb" != check ] || sent_part=check
	[ -e "$sent.lib.moved" ] || below_root <"$sent.lib" >"$sent.lib.moved"
	[ -e "$sent.$sent_part.moved" ] || below_root <"$sent.$sent_part" >"$sent.$sent_part.moved"
	{
		printf '%s\n' 'bascule_nonce=N' "bascule_task='$step'" "task_undo=''" 'cluster_name=cluster-1'
		# As in `bascule teardown` and `bascule drill`.
		case $verb:$step in undo:* | *:drill/*) echo "bascule_may_stop='*'" ;; esac
		for parameter; do
			parameter_text=${parameter#*=}
			case $parameter_text in
			*\'*) parameter_text=$(printf %s "$parameter_text" | sed "s/'/'\\\\''/g") ;;
			esac
			printf "%s='%s'\n" "${parameter%%=*}" "$parameter_text"
		done
	} >"$tmp/parameters"
	cat "$sent.lib.moved" "$tmp/parameters" "$sent.$sent_part.moved" >"$tmp/script"
	LC_ALL=C sed -E -e 's/^[[:space:]]*#.*//' -e "s#${tmp}[a-z/]*##g" -e '/^	?PATH=/d' \
		-e '\#(^|[^A-Za-z0-9_.}])/(etc|sys|proc|dev|var|run|usr|srv)/#!d' "$tmp/script" >"$tmp/left"
	if [ -s "$tmp/left" ]; then
		not_ok "$step: a folder of this machine is named" "$tmp/left"
		code=99
		return
	fi
	printf '\nbascule_run %s\n' "$verb" >>"$tmp/script"
	: >"$tmp/called"
	[ -z "$as_nobody" ] || chown -hR 65534:65534 "$tmp"
	# shellcheck disable=SC2086 # a command and its options, or nothing
	run $as_nobody sh "$tmp/script"
}

# What $root looks like, to see whether anything changed.
picture()
{
	(cd "${root:?}" && find . -type f -exec cksum {} + && find . ! -type f) | sort
}

reasons()
{
	sed -n 's/^@N reason	//p' "$tmp/out"
}

values()
{
	sed -n 's/^@N value	//p' "$tmp/out"
}

# disk NAME WWID BYTES MINOR
disk()
{
	mkdir -p "$root/sys/block/$1/device" "$root/sys/block/$1/holders"
	echo "naa.$2" >"$root/sys/block/$1/device/wwid"
	echo "$(($3 / 512))" >"$root/sys/block/$1/size"
	echo 0 >"$root/sys/block/$1/ro"
	echo "8:$4" >"$root/sys/block/$1/dev"
	truncate -s "$3" "${root:?}/dev/$1"
}
