# Lab cases (see labcase.sh): running guests are backed up over SFTP, and restored, also on a rebuilt cluster.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

# Adds [backup], with srv-clust as its server. The nodes' keys are made beforehand, which saves one apply. The lab's
# package repository lacks libguestfs.
backup_configure()
{
	! grep -q '^\[backup]' "$file" || return 0
	for node in hv-1 hv-2; do
		on $node 'mkdir -p /etc/bascule/backup && cd /etc/bascule/backup &&
			{ [ -e id_ed25519 ] || ssh-keygen -q -t ed25519 -N "" -f id_ed25519; } && cat id_ed25519.pub'
	done | lab ssh srv-clust 'mkdir -p /root/.ssh && cat >>/root/.ssh/authorized_keys2'
	printf '%s\n' '' '[backup]' 'repository = sftp:root@192.168.1.100:/srv/backups' 'single_files = no' \
		"host_key = $(on srv-clust 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key' | cut -d ' ' -f 2)" >>"$file"
	echo 'backup.password = Only.for.the.lab' >>"$cases/secrets"
}

last_number() { awk '$1 == "N" { number = $3 } END { print number + 0 }' "$tmp/numbers"; }

# Sets $backup_after to a write that was confirmed before the backup began.
backup_take()
{
	backup_configure
	did 'backups are set up' cluster apply --yes
	backup_after=$(last_number)
	did 'the writing guest is backed up' cluster backup --vm=seven --label=lab --yes
	sed 's/^/# /' "$tmp/out"
}

case_vm_backup()
{
	backup_take
	run cluster status
	said 'status shows the backup' '^seven .* [0-9][0-9]* min'
	run cluster drill restore --vm=seven --yes
	sed 's/^/# /' "$tmp/out" "$tmp/err"
	is 'the backup boots in isolation' "$code" 0
	is 'nothing is left on the LUN' "$(on "$at" 'ls /vm/seven' | grep '^backup\.\|^restore\.' | xargs)" \
		'backup.last backup.series'
	plain_need
	plain_read
	for vm in plain "twin$plain_clones"; do
		did "$vm is removed" cluster remove "$vm" --disks --yes --confirm="$vm"
	done
	guest_never_restarted
	unharmed
}

backup_repository_save() { on srv-clust 'tar -c -C /srv backups' >"$tmp/repository.tar"; }
backup_repository_load() { lab ssh srv-clust 'tar -x -C /srv' <"$tmp/repository.tar"; }

case_vm_rebuild()
{
	[ -n "${backup_after:-}" ] || backup_take
	did 'the repository is copied out of the lab' backup_repository_save
	from_bare
	lab_tutorial >"$file"
	did 'and back to the bare server' backup_repository_load
	backup_configure
	did 'the cluster is built without its VM' cluster apply --yes --through=cluster
	did 'the VM is restored' cluster restore seven --from=lab --confirm=seven
	backup_holds=$(on hv-1 'head -c 8192 /vm/seven/disk.img' | tr -d '\0' | cut -d ' ' -f 2 | sort -n | tail -n 1)
	is "its disk has write $backup_holds, and $backup_after was confirmed before the backup" \
		"$((backup_after > 0 && ${backup_holds:-0} >= backup_after))" 1
	did 'apply builds the rest' cluster apply --yes
	count_start
	counts 'the guest writes again'
	is 'it goes on from the restored disk' \
		"$(awk -v held="$backup_holds" '$1 == "N" && $3 <= held' "$tmp/numbers")" ''
}

qemu_file() { on "$(guest_node plain)" "cat /proc/\$(cat /run/libvirt/qemu/plain.pid)/$1"; }

# The bytes that QEMU has read from its files, including those for a backup.
qemu_has_read()
{
	qemu_file io | sed -n 's/^read_bytes: //p'
}

# backup_again NAME: also sets $backup_read to the bytes that QEMU has read meanwhile.
backup_again()
{
	backup_read=$(qemu_has_read)
	plain_backup "$1"
	backup_read=$(($(qemu_has_read) - backup_read))
}

# Run it by itself, and again with BASCULE_LAB_DEBIAN=12.
case_incremental()
{
	plain_need
	qemu_file attr/current >"$tmp/out"
	said 'AppArmor confines QEMU' '^libvirt-.*enforce'
	backup_again 'the first backup goes over SFTP'
	said 'it says why it has read everything' 'read in full: this node has not recorded'
	is "QEMU's counter has seen that ($backup_read bytes)" "$((backup_read >= plain_mib << 20))" 1
	backup_again 'the second backup'
	is "it has read at most a quarter ($backup_read bytes)" "$((backup_read * 4 <= plain_mib << 20))" 1
	plain_restore
	plain_clone
	plain_survived
	did 'the demo guest is backed up' cluster backup --vm=seven --yes
	did 'it boots in isolation' cluster drill restore --vm=seven --yes
	left_out "a single file, since the lab's repository lacks libguestfs" \
		'GUESTFS=1 tests/steps/repository-long.test files'
	did 'the VM migrates' cluster move plain --yes
	did 'and comes back' cluster move plain --yes
	backup_again 'the next backup'
	said 'it reads everything' 'read in full: a migration'
	did 'the repository is sound' cluster repository --check --yes
	is 'no view is left' "$(on hv-1 'grep bascule-backup /proc/mounts')$(
		on hv-2 'grep bascule-backup /proc/mounts')" ''
	unharmed
}
