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
