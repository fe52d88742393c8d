@{
	RootModule = 'Microsoft.PowerShell.Utility.psm1'
	ModuleVersion = '3.1.0.0'
	FunctionsToExport = @('Add-Type', 'New-Object')
	CmdletsToExport = @()
	AliasesToExport = @()
}
