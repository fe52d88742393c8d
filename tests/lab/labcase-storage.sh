# Lab cases (see labcase.sh): LUNs are added and grown while the guest writes.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

# gfs2_mounts NODE: prints the node's GFS2 mount points on one line
gfs2_mounts() { on "$1" 'findmnt -n -t gfs2 -o TARGET' | LC_ALL=C sort | paste -sd' '; }

lun_add_above()
{
	sed -i 's/^\[lun vm\]$/[lun data]\ntarget = nas\nnumber = 5\nsize = 1 GiB\nuse = vm\n\n&/' "$file"
	did 'a dry run for one more LUN ends with 0' cluster apply --dry-run
	is 'it has made no backing file' "$(on srv-clust 'ls /srv/iscsi' | grep -c data)" 0
	applies_as_forecast 'a LUN is added above the first'
	says 'its format was announced' 'luns/format(data)' "$tmp/announced"
	is 'no LUN or VM in use was named' "$(grep '[(,]\(vm\|quorum\|seven\))' "$tmp/announced")" ''
	for node in hv-1 hv-2; do
		is "$node has both mounted" "$(gfs2_mounts $node)" '/vm /vm-data'
	done
	is 'the VM is still in /vm' "$(on hv-1 'ls -d /vm*/seven')" /vm/seven
}

case_grow()
{
	lun_add_above
	sed -i 's/^size = 4 GiB$/size = 5 GiB/' "$file"
	did 'the LUN is grown' cluster apply --yes
	grown() { [ "$(on "$1" 'stat -f -c %b /vm')" -gt 1300000 ]; }
	for node in hv-1 hv-2; do
		wants "$node sees 5 GiB in /vm" 120 grown $node
	done
	is 'the target has saved the new size' \
		"$(on srv-clust 'grep -c 5368709120 /etc/rtslib-fb-target/saveconfig.json')" 1
	sed -i 's/^size = 5 GiB$/size = 4 GiB/' "$file"
	run cluster apply --yes --confirm=cluster-1
	is 'shrinking is refused' "$code $(on srv-clust 'stat -c %s /srv/iscsi/vm.img')" '1 5368709120'
	said 'with its reason' 'cannot be shrunk'
	sed -i 's/^size = 4 GiB$/size = 5 GiB/' "$file"
	did 'nothing is left to do' cluster check
	did 'the LUN is filled' on "$at" 'fallocate -l $(($(stat -f -c "%a * %S" /vm-data) - 50000000)) /vm-data/filler'
	wants 'status warns of it' 120 operate_says 'LUN data is nearly full'
	on "$at" 'rm /vm-data/filler'
	wants 'status is OK again' 180 operate_well
	guest_never_restarted
	unharmed
}

# One node of two is fenced. The LUN grows and the VM changes, and the VM fails over as soon as that node is back.
case_grow_away()
{
	did 'the nodes have this release' cluster apply --yes
	lab power "$peer" off
	is_offline() { on "$at" 'crm_mon -1' | grep -q "OFFLINE: . $peer"; }
	wants "$peer is fenced" 600 is_offline
	counts 'the guest goes on'
	sed -i 's/^size = [45] GiB$/size = 6 GiB/; s/^memory = 64 MiB/memory = 80 MiB/' "$file"
	did 'the LUN and the VM grow without it' cluster apply --yes
	said 'which is said' "Away: $peer"
	is "$at sees 6 GiB" "$(($(on "$at" 'stat -f -c %b /vm') > 1550000))" 1
	guest_never_restarted
	lab power "$peer" on
	wants "$peer is back" 900 whole
	lab power "$at" off
	wants "the VM runs on $peer" 900 moved_to "$peer"
	on "$peer" 'virsh dominfo seven' >"$tmp/out"
	said 'with its new memory' 'Max memory: 81920 KiB'
	is "$peer sees 6 GiB" "$(($(on "$peer" 'stat -f -c %b /vm') > 1550000))" 1
	counts 'the guest counts there'
	lab power "$at" on
	wants "$at is back" 900 whole
	did 'apply does the rest' cluster apply --yes
}
