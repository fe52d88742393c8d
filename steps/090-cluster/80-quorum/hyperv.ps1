# NAME and VALUE of the quorum LUN, out of the values that all LUNs have told.
function quorum_value($table) {
	foreach ($row in @(rows $table)) {
		if ($row[0] -eq $quorum_lun) {
			return $row[1]
		}
	}
	fail 'no-wwid' $quorum_lun
}

function Check {
	cluster_member
	$witness = (Get-ClusterQuorum).QuorumResource
	if ($witness -eq $null) {
		todo 'no-witness'
	}
	if ((cluster_disk_id $witness) -ne (quorum_value $lun_fsuuid_all)) {
		todo 'other-witness' $quorum_lun $witness.Name
	}
}

function Apply {
	$resource = cluster_disk_add $quorum_lun (quorum_value $lun_wwid_all) (quorum_value $lun_fsuuid_all)
	if ([string]$resource.State -ne 'Online') {
		$null = Start-ClusterResource -InputObject $resource
	}
	cluster_witness_replace { Set-ClusterQuorum -DiskWitness $quorum_lun }
}
