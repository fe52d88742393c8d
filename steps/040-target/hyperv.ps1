# What the steps of the target share.

# After a boot, SSH may answer before the task that guards the LUN files has started the target service.
function target_await {
	if (-not (proof_get 'lun-guard') -or (service_runs 'WinTarget')) {
		return
	}
	$system = Get-CimInstance -ClassName Win32_OperatingSystem
	if (($system.LocalDateTime - $system.LastBootUpTime).TotalSeconds -lt 300) {
		$null = until_true 45 { service_runs 'WinTarget' }
	}
}

# A folder that exists may have other uses, and keeps its permissions.
function target_folder_make {
	if (-not [IO.Directory]::Exists($target_path)) {
		private_folder $target_path
	}
}
