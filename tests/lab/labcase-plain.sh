# Lab cases (see labcase.sh): backups and clones of the running VM "plain", which is defined as `add` defines any VM.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

plain_mib=40 # more than two of restic's packs

# Prints its disk. The boot sector counts in the first two words of the next sector: its boots, and the seconds.
#	xor ax,ax; mov ds,ax; mov es,ax; mov bx,7e00h; mov cx,2; mov dx,80h; mov ax,201h; int 13h; inc word [bx]
#	write: inc word [bx+2]; mov ax,301h; int 13h; mov si,18
#	tick: sti; hlt; dec si; jnz tick; jmp write
plain_image()
{
	printf '\061\300\216\330\216\300\273\000\176\271\002\000\272\200\000\270\001\002\315\023\377\007'
	printf '\377\107\002\270\001\003\315\023\276\022\000\373\364\116\165\373\353\356'
	head -c 470 /dev/zero
	printf '\125\252'
	head -c 3584 /dev/zero
	head -c $(((plain_mib << 20) - 4096)) /dev/urandom
}

# plain_word 0|1 [DISK]: the boots or the seconds
plain_word()
{
	on "$plain_at" "dd if=${2:-/vm/plain/disk.img} bs=4096 count=1 iflag=direct |
		od -An -tu2 -j $((512 + 2 * $1)) -N 2" | tr -d ' '
}

plain_has_passed() { [ "$(plain_word 1)" -gt "$1" ] 2>/dev/null; }
plain_writes() { wants "$1" 300 plain_has_passed "$(plain_word 1)"; }
plain_life() { echo "QEMU $(on "$plain_at" 'cat /run/libvirt/qemu/plain.pid'), boot $(plain_word 0)"; }
plain_has_thread() { on "$plain_at" 'grep -q "<driver .*iothread=" /run/libvirt/qemu/plain.xml'; }

plain_started()
{
	plain_at=$(guest_node plain)
	plain_writes 'the guest of plain writes'
	plain_first_life=$(plain_life)
}

plain_survived()
{
	plain_writes 'the guest of plain still writes'
	is "its QEMU and its boot are the same ($plain_first_life)" "$(plain_life)" "$plain_first_life"
}

# Adds the VM and the backups, unless an earlier case has. The demo guest's counter would slow the installation down.
plain_need()
{
	if ! grep -q '^\[vm plain]' "$file"; then
		count_stop
		plain_image >"$tmp/plain.img"
		did 'a VM is added' cluster add plain --image="admin:$tmp/plain.img" --memory=64MiB --processors=1 --yes
		did 'its definition has an I/O thread' on hv-1 'grep "iothread=" /vm/plain/plain.xml'
		backup_configure
		did 'backups are set up' cluster apply --yes --only=machines/packages,cluster/backup,cluster/repository
		count_start
	fi
	plain_started
}

# plain_backup NAME: sets $plain_before to a second that the backup has to contain.
plain_backup()
{
	plain_before=$(plain_word 1)
	did "$1" cluster backup --vm=plain --yes
	sed 's/^/# /' "$tmp/out"
}

# plain_is_copy DISK
plain_is_copy()
{
	did "$1 has the data" on "$plain_at" "cmp -i 4096 $1 /vm/plain/disk.img"
	plain_held=$(plain_word 1 "$1")
	is "and the second $plain_held, after $plain_before" \
		"$((plain_before > 0 && ${plain_held:-0} >= plain_before))" 1
}

plain_restore()
{
	did 'it is restored to a folder' cluster restore plain --to=/vm/copy --yes
	plain_is_copy /vm/copy/disk.img
	on "$plain_at" 'rm -r /vm/copy'
}

plain_clone()
{
	plain_before=$(plain_word 1) plain_clones=$((${plain_clones:-0} + 1))
	did 'it is cloned' cluster clone plain "twin$plain_clones" --yes
	plain_is_copy "/vm/twin$plain_clones/disk.img"
}

plain_read()
{
	plain_backup 'the running VM is backed up'
	plain_restore
	plain_clone
	plain_survived
}

# plain_refused NAME COMMAND…
plain_refused()
{
	plain_name=$1
	shift
	"$@" >"$tmp/out" 2>&1
	said "$plain_name" 'disks of plain would crash its QEMU.*bascule restart'
}

# The agent cannot write its copy of the definition over a folder, so the VM boots with its thread, as under 0.3.0.
plain_must_restart()
{
	for node in hv-1 hv-2; do on $node 'mkdir -p /run/bascule-backup/plain.xml'; done
	plain_need
	for node in hv-1 hv-2; do on $node 'rmdir /run/bascule-backup/plain.xml'; done
	did 'it runs with its I/O thread' plain_has_thread
	plain_refused 'its backup is refused' cluster backup --vm=plain --yes
	plain_refused 'its clone is refused' cluster clone plain twin --yes
	plain_refused "the timer's backup is refused, and recorded" on "$plain_at" \
		'touch -d "2 days ago" /etc/bascule/backup/vms/plain; bascule-backup schedule >/dev/null
		touch /etc/bascule/backup/vms/plain; cat /vm/plain/backup.last'
	plain_survived
	did 'it is powered off' cluster stop plain --force --confirm=plain
	did 'and started' cluster start plain --yes
	plain_started
}

# Give it before any other case that adds the VM, and run it again with BASCULE_LAB_DEBIAN=12.
case_read_vm()
{
	if [ "${BASCULE_LAB_DEBIAN:-13}" = 12 ]; then
		plain_must_restart
	else
		plain_need
		did 'it runs with its I/O thread' plain_has_thread
	fi
	plain_read
	unharmed
}

# A reset would lose the end of a journal, so each is copied as it grows.
plain_journals_follow()
{
	plain_followers=
	for node in hv-1 hv-2 srv-clust; do
		setsid "$BASCULE" lab ssh $node 'journalctl -q -f -n 50 -o short-precise' \
			>"$plain_logs/$node.journal" 2>&1 </dev/null 9>&- &
		plain_followers="$plain_followers $!"
	done
}

plain_logs_keep()
{
	for node in hv-1 hv-2 srv-clust; do
		cp "$XDG_STATE_HOME/bascule/lab/$node/console.log" "$plain_logs/$node.console"
	done
	for plain_follower in $plain_followers; do
		kill -TERM "-$plain_follower" 2>/dev/null
		wait "$plain_follower" 2>/dev/null
	done
	echo "# the consoles, the journals and the output of each backup are in $plain_logs"
}

# Each round empties the repository, so that all data are read and uploaded. ROUNDS=N: how many (10).
case_first_backups()
{
	plain_need
	plain_logs=$cases/first-backups-$(date +%Y%m%d-%H%M%S)
	mkdir "$plain_logs" || exit 99
	plain_journals_follow
	plain_round=0
	while [ $((plain_round += 1)) -le "${ROUNDS:-10}" ]; do
		on srv-clust 'cd /srv/backups && find data index snapshots -type f -delete'
		cluster backup --vm=plain --yes >"$tmp/out" 2>&1
		plain_code=$?
		cp "$tmp/out" "$plain_logs/backup-$plain_round"
		is "first backup $plain_round" $plain_code 0
		[ $plain_code = 0 ] || break
		said 'it has stored the whole disk' "$plain_mib MiB read, 4[0-9] MiB new"
		tell "first backup $plain_round"
	done
	unharmed
	plain_logs_keep
	plain_survived
}
