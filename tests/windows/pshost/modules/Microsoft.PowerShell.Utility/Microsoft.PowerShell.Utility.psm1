# The cmdlets of this module that the engine package lacks and that the scripts use.
function New-Object([string]$TypeName, [object[]]$ArgumentList, [string]$ComObject) {
	if ($ComObject -eq 'Schedule.Service') {
		return New-StubTaskService
	}
	$type = [Management.Automation.LanguagePrimitives]::ConvertTo($TypeName, [type])
	$arguments = @(foreach ($one in $ArgumentList) {
		if ($one -is [psobject]) { , $one.psobject.BaseObject } else { , $one }
	})
	if ($type -eq [IO.FileStream]) {
		$arguments = $arguments[0..2] # only Windows has asynchronous handles
	}
	return , $type::new.Invoke($arguments)
}

# Host.cs has the one type that is asked for.
function Add-Type($Namespace, $Name, $MemberDefinition) { }
