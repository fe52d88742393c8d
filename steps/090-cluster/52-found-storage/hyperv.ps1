# A LUN of an adopted cluster has the name of its resource.
function Check {
	cluster_member
	$volume = @(named $lun_name @(Get-ClusterSharedVolume))
	$found = $volume + @(named $lun_name @(Get-ClusterResource))
	if ($found.Count -eq 0) {
		todo 'no-resource' $lun_name
	}
	if ([string]$found[0].State -ne 'Online') {
		todo 'offline' $lun_name $found[0].State
	}
	if ($volume.Count -gt 0) {
		cluster_volume_access $volume[0]
	}
}
