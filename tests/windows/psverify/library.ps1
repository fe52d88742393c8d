# Runs after the library (steps/lib/) in the hosted engine: what its functions say and answer.

$bascule_nonce = 'n0nce'
$bascule_task = 'luns/format(a "b" c)'
$bascule_secrets = @{ 'chap.nas' = 's3cret' }
$scratch = [IO.Path]::Combine([IO.Path]::GetTempPath(), 'psverify-' + [Diagnostics.Process]::GetCurrentProcess().Id)
$script:number = 0

function state_folder($kind) {
	$folder = [IO.Path]::Combine($scratch, $kind)
	$null = [IO.Directory]::CreateDirectory($folder)
	return $folder
}

function same($name, $got, $want) {
	$script:number++
	if ([string]$got -ceq [string]$want) {
		[Console]::Out.WriteLine('ok ' + $script:number + ' - ' + $name)
	} else {
		[Console]::Out.WriteLine('not ok ' + $script:number + ' - ' + $name + ': got <' + $got + '>, wanted <' + $want + '>')
		$script:bad = $true
	}
}

# What a block writes for the engine.
function output_of([scriptblock]$block) {
	$console = [Console]::Out
	$text = New-Object -TypeName IO.StringWriter
	[Console]::SetOut($text)
	try {
		$script:answer = & $block
	} finally {
		[Console]::SetOut($console)
	}
	return $text.ToString().Replace("`r", '').TrimEnd("`n")
}

$script:bad = $false
$tab = "`t"
same 'a value' (output_of { value 'lun.wwid' '6001405a' }) ('@n0nce value' + $tab + 'lun.wwid' + $tab + '6001405a')
same 'tabs and line ends become blanks' (output_of { warn 'id' "a`tb`nc" }) ('@n0nce warn' + $tab + 'id' + $tab + 'a b c')
same 'a reboot' (output_of { reboot }) '@n0nce reboot'
same 'progress' (output_of { progress 1 2 }) ('@n0nce progress' + $tab + '1' + $tab + '2')

same 'an unknown verb' (bascule_run 'explode') '3'
same 'a verb the script lacks' (bascule_run 'watch') '3'
function Check { 'a line of the log'; value 'x' 1 }
same 'a log line and a marker' (output_of { bascule_run 'check' }) ('a line of the log' + "`n" + '@n0nce value' + $tab + 'x' + $tab + '1')
same 'a check that holds' $script:answer '0'
function Check { todo 'empty' 'a b'; 'never here' }
same 'a check with work to do says why' (output_of { bascule_run 'check' }) ('@n0nce reason' + $tab + 'empty' + $tab + 'a b')
same 'and answers 7' $script:answer '7'
function Check { deeper }
function deeper { fail 'broken' }
$null = output_of { bascule_run 'CHECK' }
same 'a failure from a function below' $script:answer '1'
function Check { throw 'out of the blue' }
$null = output_of { bascule_run 'check' }
same 'an exception could not tell' $script:answer '1'
function Check { $undefined_thing }
$null = output_of { bascule_run 'check' }
same 'an unset variable could not tell' $script:answer '1'

same 'a secret' (secret 'chap.nas') 's3cret'
same 'a secret that was not sent' (secret 'chap.san') ''
$table = "hv-1`tdc,storage`t-`tiqn.x:1`nhv 2`thypervisor`tf`t-`n"
$got = @(rows $table)
same 'rows' $got.Count '2'
same 'an empty column' $got[0][2] ''
same 'a name with a blank' $got[1][0] 'hv 2'
same 'one row stays a row' @(rows "a`tb")[0][1] 'b'
same 'no rows' @(rows '').Count '0'

was 'key' 'first'
was 'key' 'second'
same 'the former state is kept once' (was_get 'key') 'first'
was_drop
same 'and dropped' (was_get 'key') ''
$file = [IO.Path]::Combine($scratch, 'file')
same 'a file is written' (put_file $file 'text') 'True'
same 'and left alone when it is the same' (put_file $file 'text') 'False'
same 'and replaced' (put_file $file 'other') 'True'
same 'with what was asked' ([IO.File]::ReadAllText($file)) 'other'
proof_put 'made-6001' 'uuid'
same 'a proof' (proof_get 'made-6001') 'uuid'
proof_drop 'made-6001'
same 'no proof' (proof_get 'made-6001') ''

same 'until_true' (until_true 5 { $true }) 'True'
same 'until_true gives up' (until_true 0 { $false }) 'False'
same 'holds' (holds { 1 }) 'True'
same 'does not hold' (holds { todo 'x' }) 'False'

$size = 10485760
$disk = New-Object -TypeName IO.MemoryStream -ArgumentList $size
$disk.SetLength($size)
same 'a zeroed disk is empty' (stream_zero $disk $size 4194304) 'True'
$null = $disk.Seek(5242880, [IO.SeekOrigin]::Begin)
$disk.WriteByte(1)
same 'the middle is not looked at' (stream_zero $disk $size 4194304) 'True'
$null = $disk.Seek($size - 1, [IO.SeekOrigin]::Begin)
$disk.WriteByte(1)
same 'the last byte is' (stream_zero $disk $size 4194304) 'False'
same 'a disk smaller than the window' (stream_zero $disk 1000 4194304) 'True'

# The disk of a LUN, with a stand-in for the machine.
$script:disks = @(@{ Number = 3; UniqueId = '6001405AAAA'; Size = 1048576; PartitionStyle = 'RAW'; Guid = ''; IsOffline = $true; IsClustered = $false })
function Get-Disk { $script:disks }
function cluster_runs { $false }
function lun_zero($disk) { $script:zero }
function cim_value($disk, $name) { [Array]::IndexOf(@('RAW', 'MBR', 'GPT'), $disk.PartitionStyle) }
$script:zero = $true
$lun_name = 'vm'
$lun_state = 'present'
$lun_wwid = '6001405aaaa'
$lun_fsuuid = ''
$run_confirmed = 'no'
function Check { lun_format_check }
same 'an empty LUN is found by its identity' (output_of { bascule_run 'check' }) ('@n0nce value' + $tab + 'lun.content' + $tab + "empty`n" + '@n0nce reason' + $tab + 'empty' + $tab + 'vm')
$lun_state = 'leaving'
same 'what leaves is not made ready' (output_of { bascule_run 'check' }).Split("`n")[1] ('@n0nce reason' + $tab + 'given-up' + $tab + 'vm')
$lun_state = 'present'
$script:zero = $false
same 'data without a signature is foreign' (output_of { bascule_run 'check' }).Split("`n")[1] ('@n0nce reason' + $tab + 'foreign' + $tab + 'vm' + $tab + 'data without a partition table')
function Apply { lun_format_apply }
$null = output_of { bascule_run 'apply' }
same 'and is not overwritten' $script:answer '1'
$script:disks[0].PartitionStyle = 'GPT'
$script:disks[0].Guid = '{1234ABCD-0000-0000-0000-000000000000}'
$null = output_of { bascule_run 'apply' }
same 'nor is a strange partition table' $script:answer '1'
$lun_fsuuid = '1234abcd-0000-0000-0000-000000000000'
$null = output_of { bascule_run 'check' }
same 'the recorded one holds' $script:answer '0'
$script:disks[0].IsOffline = $false
$null = output_of { bascule_run 'apply' }
same 'a disk that is online is not touched' $script:answer '7'
$script:disks += $script:disks[0]
$null = output_of { bascule_run 'check' }
same 'one identity on two paths is refused' $script:answer '1'
$script:disks = @()
$null = output_of { bascule_run 'check' }
same 'a missing disk is work to do' $script:answer '7'

function report_with($icon) {
	@(cluster_report_rows ('<table><TR><td><img name="ErrorImg"> a legend</td></TR>' +
		'<tr><td><a href="#a">One</a></td><td><IMG name=SuccessImg></td></tr>' +
		'<tr><td><a href="#b">Two</a></td><td><img name="' + $icon + 'Img"></td></tr></table>'))
}
$clean = 'HadUnselectedTests, ClusterSkippedTestsCompleted'
$doubtful = 'HadUnselectedTests, ClusterConditionallyApproved'
same 'validation: rows that pass' (cluster_verdict (report_with 'Success') '' @()) 'passed'
same 'validation: a warning' (cluster_verdict (report_with 'Warning') $doubtful @('x')) 'warnings'
same 'validation: a failed row wins' (cluster_verdict (report_with 'Error') 'ClusterApproved' @()) 'failed'
same 'validation: an unknown icon' (cluster_verdict (report_with 'Odd') $doubtful @('x')) 'unknown'
same 'validation: cancelled' (cluster_verdict (report_with 'Success') 'HadCanceledTests' @()) 'unknown'
same 'validation: no rows, a clean run' (cluster_verdict @() $clean @()) 'passed'
same 'validation: no rows, a failure' (cluster_verdict @() $doubtful @('The test reported failure')) 'failed'
same 'validation: no rows, a translated remark' (cluster_verdict @() $doubtful @('un souci')) 'unknown'
same 'validation: nothing to read' (cluster_verdict @() '' @()) 'unknown'

$all_v6 = '::2-feff:ffff:ffff:ffff:ffff:ffff:ffff:ffff'
same 'all but one address' (addresses_other_than @('10.0.0.255')) "1.0.0.0-10.0.0.254 10.0.1.0-223.255.255.255 $all_v6"
same 'neighbours leave no range between them' (addresses_other_than @('10.0.1.1', '9.0.0.1', '10.0.1.0', '10.0.1.1')) `
	"1.0.0.0-9.0.0.0 9.0.0.2-10.0.0.255 10.0.1.2-223.255.255.255 $all_v6"
same 'all but an IPv6 address' (addresses_other_than @('2001:db8::', '::1')) ('1.0.0.0-223.255.255.255 ' +
	'::2-2001:db7:ffff:ffff:ffff:ffff:ffff:ffff 2001:db8::1-feff:ffff:ffff:ffff:ffff:ffff:ffff:ffff')

same 'a port that a session forwards is no port of SSH' (& {
	function ssh_sockets {
		@{ LocalAddress = '::'; LocalPort = 22 }, @{ LocalAddress = '127.0.0.1'; LocalPort = 8080 },
			@{ LocalAddress = '::1'; LocalPort = 8080 }
	}
	ssh_ports
}) '22'

same 'the task at boot releases a target, although the service does not answer at first' (output_of {
	function Start-Service { }
	function Remove-NetFirewallRule { }
	function Get-IscsiServerTarget {
		if ($script:asked++ -eq 0) { throw 'stopped' }
		@{ TargetName = 'nas' }
	}
	function Set-IscsiServerTarget($TargetName, $Enable) { [Console]::Out.WriteLine("$TargetName $Enable") }
	$script:asked = 0
	[IO.File]::WriteAllText([IO.Path]::Combine((state_folder 'held'), 'nas'), 'nas')
	lunfile_guard (lunfile_folder)
}) "stopped`nnas True"

# Returns the permissions that private_folder gives a folder which has these, or nothing if it leaves them.
function closed($sddl) {
	function Get-Acl {
		$acl = [pscustomobject]@{ Sddl = $sddl }
		$acl.psobject.Methods.Add([psscriptmethod]::new('SetSecurityDescriptorSddlForm',
			{ $this.Sddl = $args[0] }))
		$acl
	}
	function Set-Acl($Path, $AclObject) { $AclObject.Sddl -replace '\(A;OICI;FA;;;SY\).*' }
	private_folder (state_folder 'vm')
}
same "a folder keeps its VM's own right" (closed 'O:BAD:AI(A;;FA;;;S-1-5-83-1-2)(A;OICIID;FR;;;BU)(A;ID;FA;;;BA)') `
	'O:BAD:PAI(A;;FA;;;S-1-5-83-1-2)'
same "a right that the owner has given users stays" (closed 'O:BAD:PAI(A;OICI;FR;;;BU)(A;OICI;FA;;;BA)') ''

[IO.Directory]::Delete($scratch, $true)
[Console]::Out.WriteLine('1..' + $script:number)
if ($script:bad) {
	throw 'some of them failed'
}
