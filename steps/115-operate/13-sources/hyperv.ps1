function Check {
	foreach ($folder in 'C:\images', 'C:\iso') {
		if (-not [IO.Directory]::Exists($folder)) {
			continue
		}
		foreach ($file in @(Get-ChildItem -LiteralPath $folder)) {
			if ($file.Name -match '\.iso$') {
				row 'source' 'install' $file.FullName (mebibytes $file.Length)
			} elseif ($file.Name -match '\.vhdx?$') {
				row 'source' 'image' $file.FullName (mebibytes $file.Length)
			}
		}
	}
}
