# The versions of a VM, which the engine compares (docs/dev/comparison.md). Each is a list of pairs KEY=VALUE.

# version_rows VM VERSION PAIRS
# Prints the pairs as rows `settings`. A row has at most 16 fields.
function version_rows($name, $version, $pairs) {
	for ($i = 0; $i -lt $pairs.Count; $i += 12) {
		$last = [Math]::Min($i + 11, $pairs.Count - 1)
		bascule_mark 'row' (@('settings', $name, $version) + $pairs[$i..$last])
	}
}

# section_of ITEMS
# Returns the pairs in the items of a mark. Tabs separate them, since a value may contain a bar.
function section_of($items) { ($items -join '|').Split("`t") -ne '' }

# section_get MARK
# Returns the pairs of the mark, or nothing if it is not set.
function section_get($mark) { section_of @(order_get $mark) }

# section_set MARK PAIRS
# Replaces the mark. Without pairs, it is removed.
function section_set($mark, $pairs) {
	if ($pairs.Count -eq 0) {
		order_drop $mark
		return
	}
	Set-ClusterParameter -InputObject (Get-Cluster) -Name ('bascule-' + $mark) -Value ($pairs -join "`t") `
		-Create:(-not (order_is $mark))
}
