# A cluster of the model that is in use: slow answers, backup software, snapshots. Sourced by winmodel.test.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

checkpoints() { in_world '[c["Type"] for m in machines.values() for v in m["Vms"] for c in v["Checkpoints"]]'; }
is_idle() { answers "$(host_of "$1")" "\"\$((Get-VM $1).OperationalStatus)\"" Ok; }
disk_files() { find "$world/volumes" -name "$1*vhdx" | wc -l; }

# Prints the calls of a status on each node.
status_calls()
{
	rm -f "$world/costs"
	console status
	sort "$world/costs" | cut -d' ' -f1,2 | xargs
}

use_many()
{
	use_few=$(status_calls)
	on hv-1 '3..50 | % { New-VM "vm$_" 64MB -Path C:\ClusterStorage\Volume1 -SwitchName cluster-lan `
			-NewVHDPath "C:\ClusterStorage\Volume1\vm$_.vhdx" -NewVHDSizeBytes 8MB
		Add-ClusterVirtualMachineRole -VMId (Get-VM "vm$_").Id; Start-ClusterGroup "vm$_" }'
	is "50 VMs take as many calls as 2" "$(status_calls)" "$use_few"
	adopted
	control costs real
	use_began=$(date +%s)
	console status
	good "and status is right when each call takes its time" 'OK: Both nodes are online, and 50 VMs are running'
	echo "# calls: $use_few; $(($(date +%s) - use_began)) s"
}

use_faults()
{
	adopted
	did "adopt has both portals" grep -q '^portal = 10.10.20.100 10.10.21.100' "$file"
	control pull hv-2 storage-2
	control lbfo hv-1 0 1
	control pull hv-1 'Ethernet 2'
	control lbfo hv-2 0 1
	control lacp hv-2
	control s2d repairs
	control replica eight 3
	console status
	for use_fault in 'only 1 of 2 are up' 'team Team has lost a cable' 'mirror of Storage Spaces' \
		'health Critical' 'WARNING: The team Team of hv-2 is degraded' 'only the virtual disks'; do
		stops "$use_fault" "$use_fault"
	done
	act drain hv-1
	stops "no drain during a repair" 'not healthy.*Nothing was changed'
}

use_unjudged()
{
	adopted
	on hv-1 'Set-VMDvdDrive eight -Path \\files\images\a.iso'
	sed -i 's/^\[lun vm/[lun other/; s/^lun = vm/lun = other/' "$file"
	console status
	good "a share is named" 'Note: VMs have files on the SMB share ..files.images'
	good "and a disk that the file lacks" 'Note: For vm, lost storage paths'
}

use_backup()
{
	control backup eight begins
	status_is "a backup in progress" 0 '"job":"backup"'
	console doctor --answers="$tmp/answers"
	is "doctor compares a backup with the model" \
		"$(grep ", expected '" "$tmp/out"; grep -c '^\(backup-[a-z]*\|summary-each\).*True' "$tmp/answers")" 3
	act drain hv-1
	stops "a drain is refused" 'eight is busy on hv-1'
	cluster_is "before the first change" "Up Up Online hv-1"
	act remove eight --dry-run
	stops "and so is its removal" 'backup software has a checkpoint of eight'
	control backup eight merges
	act move eight
	stops "no move during a merge" 'eight is busy on hv-1 (merging'
	control later 3600
	control backup eight begins
	control backup eight fails
	status_is "the checkpoint of a failed backup" 7 '"id":"snapshot"'
	act snapshot eight
	stops "no snapshot on top of it" 'backup software has the checkpoint'
	act snapshot eight --delete
	is "and it is not ours to delete" "$code $(checkpoints)" '0 Recovery'
	cp "$file" "$tmp/before.ini"
	printf '%s\n' '[vm nine]' 'lun = vm' 'memory = 64 MiB' \
		'image = C:\ClusterStorage\Volume1\eight\eight.vhdx' >>"$file"
	console apply --only=vm/disk
	stops "its parent is no image" 'parent of a checkpoint'
	cp "$tmp/before.ini" "$file"
	act remove eight --disks --confirm=eight --confirm=cluster-1
	good "remove waits for the merge"
	is "and leaves no disk" "$(disk_files eight)" 0
	control backup seven begins
	act shutdown --deadline=90 --confirm=cluster-1
	is "the UPS shuts a locked VM down" "$code $(vm_states) $(grep -c 'turned off' "$tmp/out")" '0 seven:Off 0'
}

# As a revert leaves its VM if the admin host is lost before the start.
use_revert_cut()
{
	act stop eight
	on hv-1 'Get-Cluster | Set-ClusterParameter bascule-stopped-eight "2026-03-01 03:12|boot"'
}

use_revert_overruled()
{
	use_revert_cut
	act stop eight
	act snapshot eight --revert --confirm=eight
	good "a stop overrules the start of an interrupted revert" 'It stays off'
	use_revert_cut
	act snapshot eight --revert --confirm=eight
	is "without one, the repeat starts the VM" "$code $(vm_states)" '0 eight:Running seven:Running'
}

use_snapshot()
{
	control guest eight hung
	act snapshot eight
	is "no standard checkpoint stands in" "$code $(checkpoints)$(vm_fact eight 'v["CheckpointType"]')" \
		'1 Production'
	control guest eight fine
	echo 5 >"$world/numbers.eight"
	act snapshot eight --label='before SP1'
	good "a snapshot" 'Snapshot of eight: .*before SP1'
	act move eight
	good "the VM migrates with it"
	echo 9000 >"$world/numbers.eight"
	act snapshot eight --revert --confirm=eight
	is "it reverts, and runs" "$code $(($(cat "$world/numbers.eight") < 9000)) $(vm_states)" \
		'0 1 eight:Running seven:Running'
	use_revert_overruled
	act clone eight twin
	good "a clone" 'twin is a clone of eight'
	is "is disconnected, and has no checkpoint" \
		"$(vm_fact twin 'v["Switch"] + v["MoreSwitches"][0]')$(checkpoints)" Standard
	is "all MAC addresses differ" \
		"$(in_world '[len({a for m in machines.values() for v in m["Vms"] for a in v["Macs"].values()})]')" 5
	act snapshot eight --delete
	is "the merge is waited for" "$code $(is_idle eight && echo idle) $(disk_files eight)" '0 idle 4'
	console apply --only=vm,ha
	good "apply finds nothing to do" 'Nothing was changed'
}

use_differences()
{
	use_name=--confirm=$(sed -n '/^name = /{s///p;q}' "$file")
	act snapshot seven
	sed -i '/^\[vm seven\]/a processors = 3\ndisk.late = 8 MiB' "$file"
	console status
	good "an edit" 'not applied: processors, disk.late'
	console apply --only=vm,ha
	console status
	good "only the size waits for a restart" 'MiB restart needed: processors; snapshot'
	act restart seven
	act snapshot seven --revert --confirm=seven
	good "a revert names what goes" 'seven-late.vhdx is not in the snapshot.*processors: 1 in the snapshot, 3 now'
	console status
	good "and takes the edit back" 'not applied: processors, disk.late'
	console apply --only=vm,ha
	stops "the newer disk stays detached" 'seven has a snapshot'
	sed -i '/^\[vm seven\]/,/^$/d' "$file"
	act add seven --existing "$use_name"
	good "a deleted section comes back" 'seven is in the cluster file again'
	sed -i '/^\[vm seven\]/,/^$/d' "$file"
	act remove seven --disks --confirm=seven "$use_name"
	good "or its VM is removed" 'Its snapshot is deleted too.*seven is removed'
}

# LINES: prints how many shells the upload of so many numbers starts.
upload_shells()
{
	{ printf '%32774s' CD001 && seq "$1"; } >"$tmp/tools.iso"
	rm -rf "$tmp/record" && mkdir "$tmp/record"
	act insert eight "admin:$tmp/tools.iso" --record="$tmp/record"
	[ "$code" = 0 ] || cat "$tmp/out" "$tmp/err"
	cmp "$tmp/tools.iso" "$world"/volumes/*/eight/bascule-cd-*.iso &&
		cat "$tmp/record"/* | grep -c '^[^#a-z]*upload_serve$'
}

use_upload()
{
	is "an upload of three pieces starts one PowerShell" "$(upload_shells 2500000)" 1
	use_began() { [ -n "$(find "$world/disks" -path '*/upload/*.iso')" ]; }
	(until use_began; do sleep 0.05; done && control hangup hv-1) &
	is "and another after a lost connection" "$(upload_shells 9000000)" 2
	kill $! 2>/dev/null
}

use_outage()
{
	storage_cables pull srv-clust
	eventually answers hv-1 '"$((Get-ClusterSharedVolumeState)[0].StateInfo)"' Paused
	control later 45
	status_is "with two paths, a volume outlasts 45 s" 1 ''
	did "and has not failed" answers hv-1 '"$((Get-ClusterSharedVolume).State)"' Online
}

use_upkeep()
{
	control offer hv-2 5000001 fine
	on hv-2 'Start-ScheduledTask -TaskName updates -TaskPath \bascule\ '
	use_waits() { console status && grep -q 'security update is' "$tmp/out"; }
	eventually use_waits
	good "a waiting update is a note" 'Note: 1 security update is waiting on hv-2'
	control version hv-2 10.0.20348
	status_is "mixed releases" 7 '"id":"mixed"'
	act drain hv-1
	stops "a VM is too new for the other node" 'lacks VM version 12'
	console drill live
	stops "no drill meanwhile" 'different releases'
}

case_use()
{
	site_cluster
	parts_run site use many faults unjudged backup snapshot differences upload outage upkeep
}
