function Check {
	$feature = Get-WindowsFeature -Name Hyper-V
	if ([string]$feature.InstallState -eq 'Available') {
		todo 'no-package'
	}
	$service = @(found { Get-Service -Name vmms })
	if (([string]$feature.InstallState -ne 'Installed') -or ($service.Count -eq 0) -or ([string]$service[0].Status -ne 'Running')) {
		todo 'silent'
	}
	value 'node.hypervisor' ('Hyper-V ' + (Get-CimInstance -ClassName Win32_OperatingSystem).Version)
}

function Apply {
	if ([string](Get-WindowsFeature -Name Hyper-V).InstallState -ne 'Installed') {
		reboot
		return
	}
	Set-Service -Name vmms -StartupType Automatic
	Start-Service -Name vmms
}
