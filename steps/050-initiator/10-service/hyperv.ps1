# StartMode instead of StartType: the oldest servers do not have the latter.
function service_state {
	return Get-CimInstance -ClassName Win32_Service -Filter "Name='MSiSCSI'"
}

# The initiator's name, which is the machine's until somebody sets another.
function service_name {
	$names = @(found { Get-CimInstance -Namespace 'root/wmi' -ClassName MSiSCSIInitiator_MethodClass })
	if ($names.Count -eq 0) {
		return ''
	}
	return [string]$names[0].iSCSINodeName
}

function service_lacks_mpio {
	if (($cluster_multipath -eq '') -or ($cluster_adopted -eq 'yes') -or ($cluster_attached_only -eq 'yes')) {
		return $false
	}
	return -not ((have 'Get-MSDSMAutomaticClaimSettings') -and (Get-MSDSMAutomaticClaimSettings)['iSCSI'])
}

# MPIO takes over the disks of an open session only at the next boot.
function service_restart_due { ($cluster_multipath -ne '') -and ((proof_get 'mpio') -eq (boot_name)) }

# One path holds requests for 60 s. MPIO instead removes the disk, by default 20 s after its last path has failed.
function service_is_impatient {
	$key = 'HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Services\mpio\Parameters'
	($cluster_multipath -ne '') -and ([int][Microsoft.Win32.Registry]::GetValue($key, 'PDORemovePeriod', 20) -lt 60)
}

function service_check_initiator {
	$state = service_state
	if ([string]$state.StartMode -ne 'Auto') {
		todo 'not-at-boot'
	}
	if ([string]$state.State -ne 'Running') {
		todo 'stopped'
	}
	if ((service_name) -ne $node_iqn) {
		if (@(iscsi_sessions).Count -gt 0) {
			fail 'alias' (service_name) $node_iqn
		}
		todo 'name' $node_iqn
	}
}

function Check {
	# An adopted cluster may have other storage than iSCSI.
	if ($targets -eq '') {
		return
	}
	if ($cluster_attached_only -ne 'yes') {
		service_check_initiator
	} elseif ($task_undo -eq 'yes') {
		todo 'stopped'
	}
	if ((service_lacks_mpio) -or (service_restart_due)) {
		todo 'no-mpio' $node_name
	}
	if ((service_is_impatient) -and ($cluster_adopted -ne 'yes')) {
		todo 'mpio-timer' $node_name
	} elseif (service_is_impatient) {
		warn 'mpio-timer' $node_name
	} elseif ($cluster_multipath -and ((proof_get 'mpio-timer') -eq (boot_name)) -and (cluster_runs)) {
		warn 'mpio-next-boot' $node_name
	}
}

function service_start {
	was 'startmode' ([string](service_state).StartMode)
	Set-Service -Name MSiSCSI -StartupType Automatic
	Start-Service -Name MSiSCSI
	$name = service_name
	# Even the right name is set: the default one changes when the machine joins a domain.
	if (@(iscsi_sessions).Count -eq 0) {
		was 'name' $name
		run_program { & iscsicli.exe NodeName $node_iqn }
	} elseif ($name -ne $node_iqn) {
		fail 'alias' $name $node_iqn
	}
}

function Apply {
	if ($cluster_attached_only -ne 'yes') {
		service_start
	}
	if (service_lacks_mpio) {
		if (@(iscsi_sessions).Count -gt 0) {
			proof_put 'mpio' (boot_name)
		}
		$null = Enable-MSDSMAutomaticClaim -BusType 'iSCSI' -Confirm:$false
	}
	if (service_is_impatient) {
		$null = Set-MPIOSetting -NewPDORemovePeriod 60
		proof_put 'mpio-timer' (boot_name)
		# It counts from the next boot, which is cheap before the cluster exists.
		if (-not (cluster_runs)) {
			proof_put 'mpio' (boot_name)
		}
	}
	if (service_restart_due) {
		reboot
	}
}

function Undo {
	if (@(iscsi_sessions).Count -gt 0) {
		fail 'sessions' $node_name
	}
	$name = ([string](was_get 'name')).Trim()
	if ($name -ne '') {
		run_program { & iscsicli.exe NodeName $name }
	}
	if (([string](was_get 'startmode')).Trim() -ne 'Auto') {
		Stop-Service -Name MSiSCSI -Force
		Set-Service -Name MSiSCSI -StartupType Manual
	}
	was_drop
}
