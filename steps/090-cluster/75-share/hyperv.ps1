function share_name { $quorum_share.Split('\')[3] }

function share_account { $domain_netbios + '\' + $cluster_name + '$' }

function share_here { named (share_name) @(Get-SmbShare) }

function Check {
	if (@(share_here).Count -eq 0) {
		todo 'no-share' $node_name (share_name)
	}
	# Full and Allow are both 0, should they come as numbers.
	$rights = @(Get-SmbShareAccess -Name (share_name) | Where-Object -FilterScript {
		([string]$_.AccountName -eq (share_account)) -and (@('Full', '0') -contains [string]$_.AccessRight) -and
		(@('Allow', '0') -contains [string]$_.AccessControlType)
	})
	if ($rights.Count -eq 0) {
		todo 'no-right' (share_account) (share_name)
	}
}

function share_create {
	$folder = 'C:\Witness\' + (share_name)
	$group = New-Object -TypeName Security.Principal.SecurityIdentifier -ArgumentList 'S-1-5-32-544'
	$null = [IO.Directory]::CreateDirectory($folder)
	proof_put ('share-' + (share_name)) $folder
	$null = New-SmbShare -Name (share_name) -Path $folder `
		-FullAccess $group.Translate([Security.Principal.NTAccount]).Value
}

# The right on the share comes last, since it is the one that the check reads.
function Apply {
	if (-not (Get-CimInstance -ClassName Win32_ComputerSystem).PartOfDomain) {
		fail 'no-domain' $node_name
	}
	if (@(share_here).Count -eq 0) {
		share_create
	}
	$folder = [string]@(share_here)[0].Path
	$right = (share_account) + ':(OI)(CI)F'
	$null = run_program { & icacls.exe $folder '/grant' $right }
	$null = Grant-SmbShareAccess -Name (share_name) -AccountName (share_account) -AccessRight Full -Force
}

# The folder stays, and so does a share that was there before.
function Undo {
	if ((proof_get ('share-' + (share_name))) -eq '') {
		$null = Revoke-SmbShareAccess -Name (share_name) -AccountName (share_account) -Force
		return
	}
	Remove-SmbShare -Name (share_name) -Force
	proof_drop ('share-' + (share_name))
}
