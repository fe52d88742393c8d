# Case of winmodel.test: only the disk that the cluster file names is erased.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154

case_erasing()
{
	lab 2025 en
	console apply --only=machines,domain,target
	console apply --only=initiator/service,initiator/connect
	good "the LUNs are connected"
	echo data | dd of="$world/disks/srv-clust/iscsi/vm.vhdx" conv=notrunc 2>/dev/null

	# The job alone gets another LUN number, so that no earlier check can notice.
	spoil lib/format.ps1 's/-eq \[int\]$lun_number/-eq 1/'
	console apply --only=luns/format --confirm=vm
	stops "a job whose number leads to another disk" 'the cluster file leads to another disk'
	BASCULE_DATADIR=$top_srcdir
	console apply --only=luns/format --confirm=vm
	good "a run says what it has erased" 'has been erased: data without a partition table'

	on hv-2 'Set-Disk -Number 2 -IsOffline $false; Set-Disk -Number 2 -IsReadOnly $false; Initialize-Disk -Number 2'
	console apply --only=luns/quorum --confirm=quorum
	stops "a LUN that a node uses" 'hv-2 uses the LUN quorum outside this cluster: disk 2'
}
