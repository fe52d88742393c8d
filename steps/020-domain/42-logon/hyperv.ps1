# A member runs well under this policy: it only matters again with the next change.
function Check {
	if ((by_hand) -and -not (Test-ComputerSecureChannel)) {
		todo 'no-trust' $node_name
	}
	$lsa = 'HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Control\Lsa'
	if ([int][Microsoft.Win32.Registry]::GetValue($lsa, 'DisableDomainCreds', 0) -eq 0) {
		return
	}
	if (cluster_runs) {
		warn 'no-credentials' $node_name
	} else {
		todo 'no-credentials' $node_name
	}
}
