# Lab case (see labcase.sh): the LUN files move to a data disk, and the storage server then boots without it. That disk
# is a loop device, which no boot sets up. The former files stay under its mount point, as old copies.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

datadisk_sessions() { on srv-clust 'grep -h "Session ID" /sys/kernel/config/target/iscsi/*/tpgt_1/acls/*/info'; }

datadisk_targets()
{
	on srv-clust 'cd /sys/kernel/config/target/iscsi && grep -l 1 */tpgt_1/enable' | cut -d/ -f1 | xargs
}

datadisk_serves() { [ "$(datadisk_targets)" = "$1" ]; }
datadisk_files() { on srv-clust 'find /srv/iscsi -type f -printf "%p %i %s %T@\n"' | sort; }

# The greatest number that the guest's disk has, read through this node.
datadisk_number()
{
	on "$1" 'for disk in /vm/seven/*.img; do dd if=$disk bs=4096 count=4 iflag=direct; done' | tr -d '\0' |
		sed -n 's/^bascule-guest \([0-9]*\) .*/\1/p' | sort -n | tail -n 1
}

datadisk_guard()
{
	sessions=$(datadisk_sessions)
	did 'apply gives the running server its guard' cluster apply --yes --only=target
	is 'both LUNs have a record' "$(on srv-clust 'ls /etc/bascule/luns' | xargs)" 'quorum.json vm.json'
	is 'no session was interrupted' "$(datadisk_sessions)" "${sessions:-none}"
	ours=$(datadisk_targets)
	other=iqn.2000-01.invalid.test:other
	did 'the server gets a second target' on srv-clust "printf '%s\\n' 'set global auto_add_default_portal=false' \
		'/backstores/fileio create other /root/other.img 1M write_back=false' '/iscsi create $other' \
		'/iscsi/$other/tpg1/luns create /backstores/fileio/other' '/ saveconfig' exit | targetcli"
	both=$(datadisk_targets)
}

# As docs/troubleshooting.md describes it, but with a start before the files are accepted.
datadisk_move()
{
	did 'there is a new disk' on srv-clust 'set -e; truncate -s 6G /root/disk.img; mkfs.ext4 -q /root/disk.img
		mount "$(losetup -f --show /root/disk.img)" /mnt
		uuid=$(blkid -p -s UUID -o value /root/disk.img)
		echo "UUID=$uuid /srv/iscsi ext4 nofail,x-systemd.device-timeout=10 0 2" >>/etc/fstab
		systemctl daemon-reload'
	did 'the files are copied to it' on srv-clust 'set -e; systemctl stop rtslib-fb-targetctl
		cp -a --sparse=always /srv/iscsi/*.img /mnt; umount /mnt; mount /srv/iscsi; sync
		systemctl start rtslib-fb-targetctl'
	is 'copies are not served' "$(datadisk_targets)" "$other"
	did 'they are accepted' on srv-clust 'bascule-lun-guard accept /srv/iscsi/*.img && sync'
	wants 'and then served' 120 datadisk_serves "$both"
	did 'apply allocates them' cluster apply --yes --only=target/luns
	storage_back
}

datadisk_boot_without()
{
	did "$peer writes numbered blocks to GFS2" on "$peer" 'cat >/root/writer <<-"END"
		n=0
		while [ ! -e /run/writer.stop ]; do
			printf "%-4095d\n" $n |
				dd of=/vm/blocks bs=4096 seek=$n iflag=fullblock oflag=direct conv=notrunc,fsync ||
				echo $n >>/run/writer.failed
			n=$((n + 1)) && echo $n >/run/writer.count && sleep 1
		done
		END
		systemd-run -q --unit=writer sh /root/writer'
	counts 'the guest writes to the new disk'
	wants 'and so does the node' 120 on "$peer" 'test "$(cat /run/writer.count)" -ge 3'
	lab power srv-clust off
	lab power srv-clust on
	wants 'the server has booted without its disk' 600 on srv-clust 'systemctl -q is-active bascule-lun-guard'
	before=$(counted)
	files=$(datadisk_files)
	is 'old copies are in the mount point' "$(echo "$files" | grep -c '\.img ')" 2
	is 'only the second target is served' "$(datadisk_targets)" "$other"
	cluster status >"$tmp/out" 2>&1
	sed 's/^/# /' "$tmp/out"
	said 'status names the disk' \
		'srv-clust lacks the disk /dev/loop[0-9]* (UUID=[-0-9a-f]*), which holds the LUN vm'
	is 'the old copies are untouched' "$(datadisk_files)" "$files"
	did 'the mount point is emptied, and an administrator saves the settings' on srv-clust \
		'rm /srv/iscsi/*.img && targetcli saveconfig && systemctl restart rtslib-fb-targetctl'
	run cluster apply --yes --only=target
	is 'apply fails' "$code" 1
	cat "$tmp/err" >>"$tmp/out"
	said 'with the reason' 'is not mounted at /srv/iscsi'
	is 'nothing has made a file or a target' "$(datadisk_files | grep -c '\.img ') $(datadisk_targets)" "0 $other"
	is 'the guest has waited' "$(counted)" "$before"
}

case_data_disk()
{
	count_start "$peer"
	counts "the guest counts for $peer"
	datadisk_guard
	datadisk_move
	datadisk_boot_without
	did 'the disk appears' on srv-clust 'losetup -f /root/disk.img'
	wants "$ours is served again by itself" 300 datadisk_serves "$both"
	storage_back
	confirmed=$(sed -n 's/^N [^ ]* //p' "$tmp/numbers" | tail -n 1)
	is "the guest's disk has its last confirmed number" "$(($(datadisk_number "$peer") + 0 >= confirmed))" 1
	on "$peer" 'touch /run/writer.stop'
	wants 'the node has stopped writing' 120 on "$peer" '! systemctl -q is-active writer'
	is 'none of its writes has failed' "$(on "$peer" 'cat /run/writer.failed')" ''
	is "$at reads each of its blocks" "$(on "$at" 'cat /vm/blocks' | xargs)" \
		"$(seq 0 $(($(on "$peer" 'cat /run/writer.count') - 1)) | xargs)"
	did 'nothing is left to do' cluster check --only=target
	did 'the settings are saved again' on srv-clust "grep -q $ours /etc/rtslib-fb-target/saveconfig.json"
}
