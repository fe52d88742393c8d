# All features of a machine in one pass: each reboot saved is minutes saved.
function packages_wanted {
	foreach ($role in $node_roles.Split(',')) {
		switch ($role) {
			'dc' { @('AD-Domain-Services', 'DNS') }
			'storage' { packages_target }
			'hypervisor' { @('Hyper-V', 'Hyper-V-PowerShell', 'Failover-Clustering', 'RSAT-Clustering-PowerShell') }
		}
		if (($role -eq 'hypervisor') -and ($cluster_multipath -ne '')) {
			'Multipath-IO'
		}
	}
}

# StarWind listens on the port that Windows' own target would take.
function packages_target {
	if (@(rows $targets | Where-Object -FilterScript { ($_[4] -eq $node_name) -and ($_[5] -eq 'windows') }).Count -gt 0) {
		'FS-iSCSITarget-Server'
	}
}

function packages_state {
	if (@(packages_wanted).Count -gt 0) {
		Get-WindowsFeature -Name @(packages_wanted)
	}
}

function Check {
	$missing = @()
	foreach ($feature in packages_state) {
		switch ([string]$feature.InstallState) {
			'Installed' { }
			'InstallPending' { todo 'reboot-due' }
			default { $missing += $feature.Name }
		}
	}
	if ($missing.Count -gt 0) {
		todo 'missing' ($missing -join ' ')
	}
}

function Apply {
	$state = @(packages_state)
	$missing = @($state | Where-Object -FilterScript { [string]$_.InstallState -notmatch '^Installed$|Pending$' } |
		ForEach-Object -Process { $_.Name })
	if ((cluster_runs) -and (@($missing -ne 'Multipath-IO').Count -gt 0)) {
		fail 'refused' 'ClusSvc'
	}
	ssh_keep_open
	$due = @($state | Where-Object -FilterScript { [string]$_.InstallState -like '*Pending' }).Count -gt 0
	if ($missing.Count -gt 0) {
		was 'installed' ($missing -join ' ')
		try {
			$result = Install-WindowsFeature -Name $missing -IncludeManagementTools
		} catch {
			[Console]::Out.WriteLine($_.Exception.Message)
			$removed = @($state | Where-Object -FilterScript { [string]$_.InstallState -eq 'Removed' })
			foreach ($feature in $removed) {
				fail 'removed' $feature.Name $node_name
			}
			throw
		}
		if (-not $result.Success) {
			fail 'refused' ($missing -join ' ')
		}
		$due = $due -or ([string]$result.RestartNeeded -ne 'No')
	}
	if ($due) {
		reboot
	}
}

function Undo {
	$ours = [string](was_get 'installed')
	if ($ours.Trim() -eq '') {
		return
	}
	if (cluster_runs) {
		fail 'refused' 'ClusSvc'
	}
	$result = Uninstall-WindowsFeature -Name @($ours.Trim().Split(' '))
	was_drop
	if ([string]$result.RestartNeeded -ne 'No') {
		reboot
	}
}
