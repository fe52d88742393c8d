# Returns the rows for a folder and DEPTH levels below it. On a shared volume, disks and configurations may be those of
# another node's VM, so only ISO images count there.
function sources_find($folder, $depth, $used) {
	try {
		$files = @([IO.Directory]::GetFiles($folder))
		$folders = @([IO.Directory]::GetDirectories($folder))
	} catch {
		return # absent, or closed to administrators
	}
	$free = ($folder -notlike '?:\ClusterStorage\*') -and
		-not @($used | Where-Object -FilterScript { path_is_below $_ $folder })
	if (@($folders -match '\\Virtual (Machines|Hard Disks)$').Count -eq 2) {
		if ($free) {
			, @('export', $folder, @(files_below $folder))
		}
		return
	}
	foreach ($path in $files) {
		if (($path -like '*.iso') -and -not (iso_is_inserted $path)) {
			, @('install', $path, $path)
		} elseif (($path -match '^(?!.:\\ClusterStorage\\).*\.vhdx?$') -and ($used -notcontains $path)) {
			, @('image', $path, $path)
		}
	}
	foreach ($below in @(if ($depth -gt 0) { $folders })) {
		sources_find $below ($depth - 1) $used
	}
}

# The wizard searches before the build, when a node may lack the Hyper-V role.
function sources_used {
	try {
		Get-VM | ForEach-Object -Process { guest_files $_ }
	} catch [Management.Automation.CommandNotFoundException] {
		return
	}
}

function Check {
	$used = @(sources_used) -replace '_[0-9a-f-]{36}\.a(vhdx?)$', '.$1'
	$roots = @(@('C:\images', 'C:\iso', 'C:\exports') -ne $hypervisor_path) + $hypervisor_path
	if (node_is_member) {
		$roots += @(Get-ClusterSharedVolume | Where-Object -FilterScript { $_.State -eq 'Online' } |
			ForEach-Object -Process { cluster_volume_path $_ })
	}
	$sources = @(foreach ($root in $roots) { sources_find $root 2 $used })
	for ($i = 0; $i -lt [Math]::Min(200, $sources.Count); $i++) {
		$kind, $path, $files = $sources[$i]
		row 'source' $kind $path (mebibytes (file_bytes $files))
	}
}
