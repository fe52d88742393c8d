function start_installs { @('', 'done') -notcontains $vm_install }

# Its disk was made empty. The owner may have installed a system since.
function start_is_blank { ($vm_origin -eq 'demo') -and -not (by_hand) }

function start_by_port { @('', '0') -notcontains $vm_watch_port }

function start_answers { ($vm_address -eq '') -or (guest_answers $vm_address $vm_watch_port) }

# The guest of the exercises answers a line with "N NONCE NUMBER", and draws its nonce at each boot.
function start_boot {
	$client = New-Object -TypeName Net.Sockets.TcpClient
	try {
		$client.ReceiveTimeout = 15000
		$client.Connect($vm_address, 1717)
		$client.GetStream().WriteByte(10)
		$reader = New-Object -TypeName IO.StreamReader -ArgumentList $client.GetStream()
		value 'vm.boot' $reader.ReadLine().Split(' ')[1]
	} catch {
		todo 'no-number' $vm_name
	} finally {
		$client.Close()
	}
}

# A role that has run is offline by somebody's order, in the cluster or in its guest.
function start_is_held($role) {
	return (role_is_off $role) -and -not (order_is ('unstarted-' + $vm_name)) -and -not (by_hand) -and
		($task_undo -ne 'yes')
}

function Check {
	cluster_member
	$group = @(named $vm_name @(Get-ClusterGroup))
	if (($group.Count -gt 0) -and (stopped_on_purpose $group[0]) -and -not (by_hand)) {
		if ($vm_state -eq 'present') {
			warn 'stopped-on-purpose' $vm_name
		}
		return
	}
	if (($group.Count -gt 0) -and (start_is_held $group[0])) {
		warn 'left-off' $vm_name
		return
	}
	if (($group.Count -eq 0) -or (@('Offline', 'PartialOnline', 'Pending') -contains [string]$group[0].State)) {
		todo 'stopped' $vm_name
	}
	if ([string]$group[0].State -ne 'Online') {
		fail 'trouble' $vm_name
	}
	if (start_installs) {
		warn 'console' $vm_name $group[0].OwnerNode.Name
	} elseif (-not (start_answers)) {
		if (start_is_blank) {
			warn 'blank' $vm_name $vm_address
		} elseif (start_by_port) {
			todo 'port-closed' $vm_name $vm_address $vm_watch_port
		} else {
			todo 'no-ping' $vm_name $vm_address
		}
	}
	value 'vm.node' ([string]$group[0].OwnerNode.Name)
	if ((by_hand) -and ($vm_origin -eq 'demo') -and ($vm_address -ne '')) {
		start_boot
	}
}

function Apply {
	if ($vm_stays_off -eq 'yes') {
		stopped_mark $vm_name @()
		return
	}
	$null = until_true 300 { [string](Get-ClusterGroup -Name $vm_name).State -ne 'Pending' }
	if (start_is_held (Get-ClusterGroup -Name $vm_name)) {
		return
	}
	$null = Start-ClusterGroup -Name $vm_name
	order_drop ('unstarted-' + $vm_name)
	$null = until_true @(300, 10)[[int](start_is_blank)] { (start_installs) -or (start_answers) }
}

function Undo {
	foreach ($role in @(named $vm_name @(Get-ClusterGroup))) {
		order_add ('unstarted-' + $vm_name) @()
		role_shut_down $role
	}
}
