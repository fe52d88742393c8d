# Lab cases (see labcase.sh): the writing guest is backed up over SFTP, and restored on a rebuilt cluster.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

# Adds [backup], with srv-clust as its server. The nodes' keys are made beforehand, which saves one apply.
backup_configure()
{
	for node in hv-1 hv-2; do
		on $node 'mkdir -p /etc/bascule/backup && cd /etc/bascule/backup &&
			{ [ -e id_ed25519 ] || ssh-keygen -q -t ed25519 -N "" -f id_ed25519; } && cat id_ed25519.pub'
	done | lab ssh srv-clust 'mkdir -p /root/.ssh && cat >>/root/.ssh/authorized_keys2'
	printf '%s\n' '' '[backup]' 'repository = sftp:root@192.168.1.100:/srv/backups' \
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
	said 'status shows the backup' 'Last backup of seven: [0-9]'
	run cluster drill restore --vm=seven --yes
	sed 's/^/# /' "$tmp/out" "$tmp/err"
	is 'the backup boots in isolation' "$code" 0
	is 'nothing is left on the LUN' "$(on "$at" 'ls /vm/seven' | grep '^backup\.\|^restore\.' | xargs)" \
		'backup.last backup.series'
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

qemu_file() { on "$(guest_node seven)" "cat /proc/\$(cat /run/libvirt/qemu/seven.pid)/$1"; }

# The bytes that QEMU has read from its files, including those for a backup.
qemu_has_read()
{
	qemu_file io | sed -n 's/^read_bytes: //p'
}

# backup_again NAME: also sets $backup_read to the bytes that QEMU has read meanwhile.
backup_again()
{
	backup_read=$(qemu_has_read) backup_after=$(last_number)
	did "$1" cluster backup --vm=seven --yes
	sed 's/^/# /' "$tmp/out"
	backup_read=$(($(qemu_has_read) - backup_read))
}

# The demo guest has no file system, so one is put on its second disk.
incremental_prepare()
{
	sed -i 's/^\[vm seven\]$/&\ndisk.data = 256 MiB/' "$file"
	backup_configure
	echo 'incremental = yes' >>"$file"
	! on hv-1 'apt-cache show python3-guestfs' | grep -q . ||
		echo 'single_files = yes' >>"$file"
	did 'apply installs FUSE, and switches incremental backups on' cluster apply --yes
	did 'a node gets mke2fs' on hv-1 'DEBIAN_FRONTEND=noninteractive apt-get -qq -y install e2fsprogs 2>&1'
	did 'the guest is stopped' cluster stop seven --force --confirm=seven
	did 'its second disk gets a file' on hv-1 'cd /vm/seven &&
		mkdir -p /tmp/files && echo in-pieces >/tmp/files/note &&
		dd if=/dev/urandom of=disk.data.raw bs=4M count=64 conv=notrunc iflag=fullblock &&
		mke2fs -qF -t ext4 -E nodiscard -d /tmp/files disk.data.raw'
	did 'the guest starts' cluster start seven --yes
	counts 'the guest writes'
}

# Run it by itself, and again with BASCULE_LAB_DEBIAN=12.
case_incremental()
{
	incremental_prepare
	qemu_file attr/current >"$tmp/out"
	said 'AppArmor confines QEMU' '^libvirt-.*enforce'
	backup_again 'the first backup goes over SFTP'
	said 'it says why it has read everything' 'read in full: this node has not recorded'
	is "QEMU's counter has seen that ($backup_read bytes)" "$((backup_read >= 256 << 20))" 1
	counts 'the guest writes more'
	backup_again 'the second backup'
	is "it has read at most 10 % ($backup_read bytes)" "$((backup_read * 10 <= 272 << 20))" 1
	did 'it is restored to a folder' cluster restore seven --to=/vm/copy --yes
	backup_holds=$(on "$(guest_node seven)" 'head -c 8192 /vm/copy/disk.img' | tr -d '\0' |
		cut -d ' ' -f 2 | sort -n | tail -n 1)
	is "its disk has write $backup_holds, and $backup_after was confirmed before the backup" \
		"$((backup_after > 0 && ${backup_holds:-0} >= backup_after))" 1
	did 'its other disk is right' on "$(guest_node seven)" \
		'cmp /vm/copy/disk.data.raw /vm/seven/disk.data.raw && rm -r /vm/copy'
	did 'it boots in isolation' cluster drill restore --vm=seven --yes
	if grep -q '^single_files' "$file"; then
		did 'a file is restored' \
			cluster restore seven --file=/dev/sdb:/note --to=/vm/file --yes
		is 'with its content' "$(on hv-1 'cat /vm/file/note && rm -r /vm/file')" in-pieces
	else
		left_out "a single file, since the lab's repository lacks libguestfs" \
			'GUESTFS=1 tests/steps/repository-long.test files'
	fi
	did 'the guest migrates' cluster move seven --yes
	did 'and comes back' cluster move seven --yes
	backup_again 'the next backup'
	said 'it reads everything' 'read in full: a migration'
	did 'the repository is sound' cluster repository --check --yes
	is 'no view is left' "$(on hv-1 'grep bascule-backup /proc/mounts')$(
		on hv-2 'grep bascule-backup /proc/mounts')" ''
	unharmed
}
