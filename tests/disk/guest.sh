# The commands of the test machine, which is its own storage server. It has neither systemd nor Pacemaker.
# shellcheck shell=sh disable=SC2016,SC2317
export PATH=/run/test:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LC_ALL=C
export PYTHONPATH=/run/python
# targetcli asks D-Bus for stores in user space. There is neither.
mkdir -p $PYTHONPATH/gi && : >$PYTHONPATH/gi/__init__.py
printf '%s\n' 'from types import SimpleNamespace as Object' \
	'Gio = Object(BusType=Object(SYSTEM=1), bus_get_sync=lambda *_: None)' >$PYTHONPATH/gi/repository.py
iqn=iqn.2000-01.invalid.test
tpg=/sys/kernel/config/target/iscsi/$iqn:target/tpgt_1

# STEP VERB PARAMETER=VALUE…
step()
{
	script=/run/test/${1%/*}+${1#*/} verb=$2
	shift 2
	env bascule_nonce=N task_undo= node_name=test "$@" sh -c '. "$0.lib"; . "$0.sh"
		systemctl() { :; }
		bascule_run "$1"' "$script" "$verb"
}

# VERB NUMBER FOLDER USE MIB
lun_step()
{
	mkdir -p /etc/systemd/system/multi-user.target.wants
	ln -sf /lib/systemd/system/rtslib-fb-targetctl.service /etc/systemd/system/multi-user.target.wants/
	step target/luns "$1" lun_name="lun$2" lun_number="$2" target_path="$3" lun_use="$4" lun_size=$(($5 << 20)) \
		lun_serial="abcdef0$2" target_name=test target_iqn=$iqn:target target_console_iqn=$iqn:console
}

target_open()
{
	step target/access apply target_iqn=$iqn:target target_console_iqn=$iqn:console target_portals=127.0.0.1 \
		target_port=3260 target_chap_user= nodes="$(printf 'test\thypervisor\t-\t%s\t-\tpresent' $iqn:node)"
}

# The commands of the target's unit, in systemd's order.
target_start()
{
	cat /etc/systemd/system/rtslib-fb-targetctl.service.d/*.conf /lib/systemd/system/rtslib-fb-targetctl.service |
		sed -En 's/^ExecStart(Pre)?=//p' | sh -e
}

# NUMBER
lun_device()
{
	set -- /sys/class/scsi_device/*:"$1"/device/block/*
	[ -b "/dev/${1##*/}" ] && echo "/dev/${1##*/}"
}

log_in()
{
	iscsistart -i $iqn:node -t $iqn:target -g 1 -a 127.0.0.1 || return
	for lun in "$tpg"/lun/lun_*; do
		until lun_device "${lun##*_}"; do sleep 0.1; done
	done
}

# DEVICE
gfs2_make() { mkfs.gfs2 -q -O -K -p lock_nolock -J 8 "$1"; }

# DEVICE FOLDER
gfs2_mount() { mkdir -p "$2" && mount -t gfs2 -o "$(cat /run/test/mount-options)" "$1" "$2"; }

# FOLDER. No node has an older program.
gfs2_tune() { sh /run/test/lazytime.sh set "$1"; }

# NUMBER…: serves each LUN from the page cache, as a NAS does. Only FUA or a flush makes a write durable.
nas_start()
{
	for number; do
		echo "/backstores/fileio create lun$number /srv/lun$number.img write_back=true"
		[ "$number" != "$1" ] ||
			printf '%s\n' "/iscsi create $iqn:target" "/iscsi/$iqn:target/tpg1/acls create $iqn:node"
		echo "/iscsi/$iqn:target/tpg1/luns create /backstores/fileio/lun$number $number"
	done | targetcli >/dev/null
}

# FILE FORMAT CACHE IO FIRST: a VM that prints the number of each batch that it has written and flushed
guest_start()
{
	qemu-system-x86_64 -nodefaults -display none -no-reboot -m 32 -serial stdio -icount shift=7,sleep=on \
		-kernel /run/test/guest-kernel -initrd /run/test/guest-initrd \
		-append "quiet console=ttyS0 tsc=reliable lpj=1000000 no_timer_check noapic pci=nomsi acpi=noirq \
			panic=-1 rdinit=/load -- guest /dev/vda $5" \
		-drive "file=$1,format=$2,cache=$3,aio=$4,if=virtio"
}

echo '@end 0'
while read -r command; do
	(eval "$command") </dev/null
	printf '\n@end %s\n' $?
done
