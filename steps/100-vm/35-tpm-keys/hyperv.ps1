function keys_missing {
	$own = @(tpm_certificates | ForEach-Object -Process { $_.Thumbprint })
	order_get ('tpm-' + $vm_name) | Where-Object -FilterScript { $own -notcontains $_ }
}

function Check {
	if (-not (cluster_runs) -or -not (order_is ('tpm-' + $vm_name)) -or (keys_missing)) {
		todo 'no-keys' $vm_name $node_name
	}
}

# Returns the missing certificates that the other node has, each as a PFX in base64.
function keys_fetch($node, $password) {
	$list = (modules_command) + "`n" + (function_command 'tpm_certificates' @())
	$arguments = $list, (@(keys_missing) -join ' '), $password
	Invoke-Command -ComputerName $node -ArgumentList $arguments -ScriptBlock {
		param($list, $wanted, $password)
		& ([scriptblock]::Create($list)) | Where-Object -FilterScript { $wanted.Contains($_.Thumbprint) } |
			ForEach-Object -Process { [Convert]::ToBase64String($_.Export('Pfx', $password)) }
	}
}

# The key stays exportable, so that a later node can get it from this one.
function keys_store($pfx, $password) {
	$flags = [Security.Cryptography.X509Certificates.X509KeyStorageFlags]'MachineKeySet, PersistKeySet, Exportable'
	$certificate = New-Object -TypeName Security.Cryptography.X509Certificates.X509Certificate2 `
		-ArgumentList ([Convert]::FromBase64String($pfx)), $password, $flags
	$store = New-Object -TypeName Security.Cryptography.X509Certificates.X509Store `
		-ArgumentList 'Shielded VM Local Certificates', 'LocalMachine'
	$store.Open('ReadWrite')
	$store.Add($certificate)
	$store.Close()
}

function Apply {
	$password = ([Net.NetworkCredential]@{ Password = [Guid]::NewGuid().ToString() }).SecurePassword
	$errors = @()
	foreach ($node in @(@(Get-ClusterNode | ForEach-Object -Process { $_.Name }) -ne $node_name)) {
		try {
			foreach ($pfx in @(if (keys_missing) { keys_fetch $node $password })) {
				keys_store $pfx $password
			}
		} catch {
			$errors += $node + ': ' + $_.Exception.Message
		}
	}
	if (keys_missing) {
		fail 'not-fetched' $vm_name $node_name (($errors + @(keys_missing)) -join ' ')
	}
}
