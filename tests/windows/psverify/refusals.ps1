# Refusals of single steps, with stand-ins for what they ask the machine. Runs after the library (steps/lib/).
# Prints the reason of each refusal, or the error of a step that went on.

function fail { throw ($args -join ' ') }
function until_true($seconds, [scriptblock]$question) { & $question }
function was { }

function refusal($step, [scriptblock]$attempt) {
	. ([scriptblock]::Create([IO.File]::ReadAllText("$env:STEPS_DIR/$step/hyperv.ps1")))
	try {
		& $attempt
		'not refused'
	} catch {
		$_.Exception.Message
	}
}

$node_name = 'hv-1'
$vm_name = 'seven'
$hypervisor_switch = 'lan'
function Get-VM { @{ Name = 'local'; NetworkAdapters = @(@{ SwitchName = 'lan' }) } }

refusal '010-machines/25-bonds' {
	function service_runs { $false }
	Apply
}

refusal '010-machines/25-bonds' {
	function bonds_own_switches { @{ Name = 'lan' } }
	Undo
}

refusal '030-hypervisors/30-switch' {
	function was_get { 'Ethernet' }
	function switch_named { $true }
	Undo
}

refusal '010-machines/75-mtu' {
	$adapter = @{ Status = 'Up' }
	function Get-NetAdapter { $adapter }
	function Set-NetAdapterAdvancedProperty { $adapter.Status = 'Disconnected' }
	function mtu_size { 1514 }
	mtu_set @{ Card = 'Ethernet'; Size = 9014 }
}

refusal '100-vm/10-disk' {
	function vm_disks { 'V:\lost.vhdx' }
	function vm_on_lun { $true }
	disk_check_attached
}

$lun_name = 'new'
$lun_csv = 'no'
$lun_fsuuid = 'guid'

refusal '100-vm/08-move' {
	function cluster_disk { @{ Name = 'new'; ResourceType = ''; OwnerGroup = 'eight'; OwnerNode = ''; State = '' } }
	function group_type { 'VirtualMachine' }
	move_new_disk
}

refusal '100-vm/08-move' {
	function cluster_vm { 'seven' }
	function role_must_be_free { }
	function storage_moves { 'a job' }
	Apply
}

refusal '100-vm/08-move' {
	function cluster_vm { 'seven' }
	function guest_await { }
	function Get-VMSnapshot { @{ Name = 'nightly'; SnapshotType = 'Recovery'; CreationTime = [DateTime]::Now } }
	Apply
}

refusal '100-vm/25-grow' {
	function named { 'seven' }
	function grow_wanted { @{ Drive = @{ Path = 'a.avhdx' }; Bytes = 2 } }
	function Get-VHD { @{ Path = 'V:\a.avhdx'; Size = 1; ParentPath = 'a.vhdx' } }
	function vm_disk_name { 'a' }
	function Get-VMSnapshot { @{ Name = 'bascule: before' } }
	grow_due
}

refusal '100-vm/20-define' {
	$vm_tpm = 'yes'
	function have { $false }
	Apply
}

refusal '090-cluster/50-storage' {
	$vms = "seven`t512`tother"
	function storage_volume { @{ Id = 'a1' } }
	function Get-ClusterGroup { @{ Name = 'seven'; GroupType = 'VirtualMachine' } }
	function role_resources { 'configuration' }
	function Get-ClusterParameter { @{ Name = 'DependsOnSharedVolumes'; Value = 'b2', 'A1' } }
	Undo
}

refusal '090-cluster/20-create' {
	$nodes = "hv-0`thypervisor`t-`t-`t-`tpresent`nhv-1`thypervisor`t-`t-`t-`tpresent"
	$cluster_name = 'one'
	function cluster_runs { $false }
	function create_stopped { $false }
	function Get-Cluster { throw 'no answer' }
	Apply
}

# The rule names 10.0.0.1, and the NIC by now 10.0.0.2.
function with_name_rule([scriptblock]$verb) {
	. ([scriptblock]::Create([IO.File]::ReadAllText("$env:STEPS_DIR/020-domain/hyperv.ps1")))
	$domain_name, $domain_servers, $task_undo, $script:rule = 'corp.lan', '', 'no', '10.0.0.1'
	function todo { throw ($args -join ' ') }
	function fail { throw "$args, through $script:rule" }
	function was_get { }
	function dns_controllers { }
	function domain_card { }
	function domain_resolvers { '10.0.0.2' }
	function domain_rules { if ($script:rule) { @{ Name = 'ours'; NameServers = $script:rule } } }
	function Remove-DnsClientNrptRule { $script:rule = '' }
	function Add-DnsClientNrptRule($Namespace, $NameServers, $Comment) { $script:rule = $NameServers }
	& $verb
}

refusal '020-domain/60-find' { with_name_rule { Check } }
refusal '020-domain/60-find' { with_name_rule { Apply } }

refusal '010-machines/90-isolation' {
	firewall_block 'all' @() @('192.168.1.101')
}
