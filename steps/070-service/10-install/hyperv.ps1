# The role comes with the other packages. Windows starts the service once there is a cluster.
function Check {
	if ([string](Get-WindowsFeature -Name Failover-Clustering).InstallState -ne 'Installed') {
		todo 'no-package' 'Failover-Clustering'
	}
}

function Apply {
	$null = Install-WindowsFeature -Name Failover-Clustering -IncludeManagementTools
}
