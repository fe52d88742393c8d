# The type of a VMFS partition, as GPT stores it.
$unclaimed_vmfs = '2A-E0-31-AA-0F-40-DB-11-95-90-00-0C-29-11-D1-B8'

# Windows cannot list reservations, and a disk that another cluster has reserved may refuse to be read. So may our own
# on a node that has yet to join, which is why only a guard objects.
function Check {
	$disk = lun_disk
	if ($disk.IsClustered -or ($disk.Number -eq $null)) {
		return
	}
	try {
		$head = disk_bytes $disk 0 32768
	} catch {
		if ($task_guard -eq 'yes') {
			fail 'no-answer' $node_name $lun_name
		}
		warn 'no-answer' $node_name $lun_name
		return
	}
	$in_mbr = ((disk_style $disk) -eq 'MBR') -and ($head[450, 466, 482, 498] -contains 251)
	if ($in_mbr -or [BitConverter]::ToString($head).Contains($unclaimed_vmfs)) {
		fail 'vmfs' $node_name $lun_name
	}
}
