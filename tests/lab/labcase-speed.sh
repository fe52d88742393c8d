# Lab cases (see labcase.sh): the settings that make disks fast, through an upgrade and a failover.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

# NODE
is_lazy() { on "$1" 'findmnt -n -o OPTIONS /vm' | grep -qw lazytime; }

# After a failover with a snapshot: the guest migrates and merges with the I/O that its boot has chosen.
overlay_goes_on()
{
	wants 'the cluster is whole again' 900 whole
	before_case
	on "$at" 'virsh dumpxml seven' >"$tmp/out"
	if [ "${BASCULE_LAB_DEBIAN:-13}" = 12 ]; then
		said 'its overlay has no I/O thread, and so no native I/O' "type='qcow2' cache='none' io='threads'/>"
	else
		said 'its overlay has native I/O and an I/O thread' "type='qcow2'[^>]* io='native'[^>]* iothread='1'"
	fi
	did 'it migrates with its snapshot' cluster move seven --yes
	counts 'the guest writes there'
	did 'the snapshot is deleted' cluster snapshot seven --delete --yes
	guest_never_restarted
}

# For Debian 12. After the migration, each node may have its own modification time of the disk.
case_lazytime()
{
	did "$at has lazytime" is_lazy "$at"
	did "$peer has it too" is_lazy "$peer"
	did 'the guest migrates' cluster move seven --yes
	before_case
	did 'a snapshot is taken' cluster snapshot seven --yes
	lab power "$at" off
	wants "the guest boots on $peer" 900 booted_again
	lab power "$at" on
	wants "$at is back, with lazytime" 900 is_lazy "$at"
	overlay_goes_on
}
