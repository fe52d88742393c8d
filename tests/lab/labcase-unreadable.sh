# Lab cases (see labcase.sh): what status says while no node can read a VM's folder.
# shellcheck shell=sh disable=SC2154,SC2317

# The guest writes to the overlay of its snapshot when the storage server goes off. Reads of the folder come from the
# cache of GFS2 at first, and then hang.
case_unreadable()
{
	count_start "$peer"
	did 'a snapshot is taken' cluster snapshot seven --yes
	counts 'the guest writes to its overlay'
	lab power srv-clust off
	off_at=$(now)
	tell 'the storage server is off'
	: >"$tmp/outage"
	asked=0
	while [ $asked -lt 3 ] || [ $((asked_at - off_at)) -le 60 ]; do
		asked=$((asked + 1)) asked_at=$(now)
		cluster status >"$tmp/out" 2>&1
		tell "status $asked has ended with $?, after $(($(now) - asked_at)) s"
		tr -s ' \n' ' ' <"$tmp/out" >>"$tmp/outage"
	done
	sed 's/^/# /' "$tmp/out"
	said 'status reports both LUNs' 'The LUNs vm and quorum are not available'
	said 'and that the files are unknown' 'Files in /vm could not be read'
	grep -Eo 'virsh|qemu-img|--delete|--revert|outdated|unfinished|lacks|restart needed' "$tmp/outage" >"$tmp/drawn"
	none 'no status has drawn a conclusion from them' "$tmp/drawn"
	lab power srv-clust on
	tell 'the storage server is on'
	storage_back
	wants 'status shows the snapshot again' 300 status_tells 'snapshot: '
	is 'and nothing is wrong with its disk' "$(grep -Ec 'outdated|could not be read' "$tmp/out")" 0
}
