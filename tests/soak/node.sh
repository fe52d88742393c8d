#!/bin/sh
# Installs a node: its identity, and the stand-ins for iSCSI, SBD, DLM and GFS2. power.py runs it inside the bed.
#
#	node.sh NUMBER
set -eu
live=/run/bed node=hv-$1 units=etc/systemd/system agents=usr/lib/ocf/resource.d

put() { install -D -m "${2:-644}" /dev/stdin "$1"; }
lines() { printf '%s\n' "$@"; }

cd $live
mkdir -p "$node" && cd "$node"
mkdir -p upper root disk/by-id class/net
echo 0 | tee panic >panic_on_oops

# What sysfs shows of an iSCSI session with three LUNs. Their devices are plain files.
session=class/iscsi_session/session1
echo iqn.2026-11.test.bed:nas | put $session/targetname
echo LOGGED_IN | put $session/state
echo 203.0.113.1 | put class/iscsi_connection/connection1:0/persistent_address
echo 3260 | put class/iscsi_connection/connection1:0/persistent_port
lun=0
for disk in sda sdb sdc; do
	truncate -s 1M disk/by-id/wwn-0x600140500000000$lun
	echo naa.600140500000000$lun | put block/$disk/device/wwid
	echo running | put block/$disk/device/state
	echo $((lun == 1 ? 131072 : 8388608)) | put block/$disk/size
	mkdir -p $session/device/target0:0:0/0:0:0:$lun/block
	ln -s /sys/block/$disk $session/device/target0:0:0/0:0:0:$lun/block/
	ln -s /sys/block/$disk/device/state /sys/block/$disk/device/wwid $session/device/target0:0:0/0:0:0:$lun/
	lun=$((lun + 1))
done
printf SBD_SBD_ 1<>disk/by-id/wwn-0x6001405000000001

cd upper
echo "$node" | put etc/hostname
echo '127.0.0.1 localhost' | put etc/hosts
put etc/resolv.conf </dev/null
printf 'bed%029d\n' "$1" | put etc/machine-id
echo 'deb [trusted=yes] file:/bed/packages ./' | put etc/apt/sources.list
put root/.ssh/authorized_keys <$live/key.pub
lines 'HostKey /etc/ssh/ssh_host_ed25519_key' 'PerSourcePenalties no' | put etc/ssh/sshd_config.d/bed.conf
ssh-keygen -q -t ed25519 -N '' -f etc/ssh/ssh_host_ed25519_key
echo "192.0.2.10$1 $(cat etc/ssh/ssh_host_ed25519_key.pub)" >>$live/known_hosts

# With /proc/sys read-only, the LAN's bridge has to exist beforehand.
lines '[NetDev]' Name=cluster-lan Kind=bridge | put etc/systemd/network/10-lan.netdev
lines '[Match]' Name=eth1 '[Network]' Bridge=cluster-lan | put etc/systemd/network/10-port.network
lines '[Match]' Name=cluster-lan '[Network]' "Address=192.0.2.10$1/24" | put etc/systemd/network/10-lan.network
mkdir -p $units/multi-user.target.wants $units/poweroff.target.wants
ln -s /usr/lib/systemd/system/systemd-networkd.service $units/multi-user.target.wants/

# Each login would otherwise run the scripts for the message of the day.
grep -v pam_motd $live/base/etc/pam.d/sshd | put etc/pam.d/sshd

lines '[Journal]' ReadKMsg=no Audit= | put etc/systemd/journald.conf.d/bed.conf
for unit in timers.target getty.target user@.service systemd-sysctl.service systemd-binfmt.service modprobe@.service \
	systemd-modules-load.service systemd-udevd.service systemd-pstore.service systemd-random-seed.service \
	systemd-journald-audit.socket proc-sys-fs-binfmt_misc.automount sys-kernel-debug.mount \
	sys-kernel-tracing.mount sys-fs-fuse-connections.mount dev-hugepages.mount e2scrub_reap.service; do
	ln -s /dev/null $units/$unit
done
# Corosync would leave its cgroup, which is the node's power switch.
lines '[Service]' ProtectControlGroups=yes RestrictRealtime=yes | put $units/corosync.service.d/bed.conf
mkdir -p vm vm-second # libvirt ignores a shared folder that is missing at its start
lines 'cgroup_controllers = []' 'namespaces = []' 'shared_filesystems = ["/vm", "/vm-second"]' |
	put etc/libvirt/qemu.conf
echo 'host_uuid_source = "machine-id"' | put etc/libvirt/libvirtd.conf

# The host's kernel may have no WireGuard.
lines '[Service]' 'ExecCondition=systemd-run -q -p Type=forking wireguard-go bascule-hb' |
	put $units/bascule-tunnel.service.d/bed.conf

# A container ends in the same way for a reboot and a power-off.
lines '[Unit]' DefaultDependencies=no Before=shutdown.target '[Service]' Type=oneshot \
	"ExecStart=touch /bed/power/$node.off" | put $units/stay-off.service
ln -s ../stay-off.service $units/poweroff.target.wants/

# SBD waits for its device. Its start delay is left out, since power.py delays only the boots that follow a reset.
lines '[Unit]' PartOf=corosync.service '[Service]' 'ExecStart=/usr/sbin/sbd watch' |
	put usr/lib/systemd/system/sbd.service
lines '[Service]' ExecStartPre= "ExecStartPre=sh -c 'until [ -e /dev/sdb ]; do sleep 1; done'" |
	put $units/sbd.service.d/bed.conf
put usr/sbin/sbd 755 <<'END'
#!/bin/bash
case " $* " in
*' watch '*) exec -a sbd sleep infinity ;;
*' dump '*) [ -e "$2" ] && echo 'UUID: bed' && printf 'Timeout (%s): %s\n' watchdog 5 allocate 2 loop 1 msgwait 10 ;;
esac
END
put usr/lib/stonith/plugins/external/sbd 755 <<'END'
#!/bin/sh
case $1 in
reset | off)
	[ -e /dev/sdb ] || exit 1
	echo "$2" >>/bed/power/fenced
	: >"/bed/power/$2.reset"
	while [ -e "/bed/power/$2.reset" ]; do sleep 0.2; done
	;;
gethosts) echo hv-1 hv-2 hv-3 hv-4 hv-5 ;;
getinfo-xml) echo '<parameters/>' ;;
getinfo-*) echo container ;;
esac
END

for tool in dlm_controld mkfs.gfs2 modprobe; do echo '#!/bin/sh' | put usr/sbin/$tool 755; done
sed 's/"Dummy"/"controld"/' $live/base/$agents/pacemaker/Dummy | put $agents/pacemaker/controld 755
# Like the real agent, this one kills the processes that keep the file system busy.
put $agents/heartbeat/Filesystem 755 <<'END'
#!/bin/sh
at=$OCF_RESKEY_directory share=/bed/share
[ "$at" != /vm-second ] || { share=/bed/share/.second && mkdir -p $share; }
case $1 in
meta-data) echo '<resource-agent name="Filesystem"><version>1.1</version><parameters/><actions/></resource-agent>' ;;
start) mountpoint -q "$at" || { [ -e "$OCF_RESKEY_device" ] && mount --bind $share "$at"; } || exit 1 ;;
stop)
	for _ in 1 2 3 4 5 6 7 8 9 10; do
		mountpoint -q "$at" && ! umount "$at" || exit 0
		fuser -k "$at"/*/disk.img
		sleep 1
	done
	exit 1
	;;
monitor) mountpoint -q "$at" || exit 7 ;;
esac
END
