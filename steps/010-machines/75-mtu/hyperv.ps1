function mtu_property($card) { found { Get-NetAdapterAdvancedProperty -Name $card -RegistryKeyword '*JumboPacket' } }

function mtu_size($card) { [int]@((mtu_property $card).RegistryValue)[0] }

function mtu_sizes($property, $mtu) {
	if ($property.ValidRegistryValues) {
		return $property.ValidRegistryValues
	}
	$least = [int]$property.NumericParameterMinValue
	$most = [int]$property.NumericParameterMaxValue
	$step = [Math]::Max(1, [int]$property.NumericParameterStepValue)
	$size = [int]($least + $step * [Math]::Ceiling(($mtu + 14 - $least) / $step))
	if ($most) { [Math]::Min($size, $most) } else { $size }
}

# A driver takes a frame size from its range or one from its list, which may or may not count the header of 14 bytes.
function mtu_wanted($card, [int]$mtu) {
	foreach ($property in @(mtu_property $card)) {
		# A larger size of the owner's carries these frames too.
		if (($mtu -gt 1500) -and ((mtu_size $card) -ge $mtu + 14) -and -not (was_get $card)) {
			return (mtu_size $card)
		}
		$sizes = [int[]]@(mtu_sizes $property $mtu)
		[Array]::Sort($sizes)
		foreach ($size in @($sizes -ge $mtu)) {
			return $size
		}
	}
	fail 'no-jumbo' $card $node_name $mtu
}

# For an undo, the changes lead back to the sizes that apply has found.
function mtu_changes {
	foreach ($row in @(rows $node_mtus | Where-Object -FilterScript { card_exists $_[0] })) {
		$size = if ($task_undo -eq 'yes') { was_get $row[0] } else { mtu_wanted $row[0] $row[1] }
		if ($size -and ((mtu_size $row[0]) -ne $size)) {
			@{ Card = $row[0]; Mtu = $row[1]; Size = $size }
		}
	}
}

function mtu_refusals {
	foreach ($vm in @(guests_active)) {
		fail 'guests' $node_name $vm.Name
	}
}

function Check {
	$changes = @(mtu_changes)
	if ($task_undo -eq 'yes') {
		if ($changes.Count -eq 0) {
			end_with 7
		}
		return
	}
	foreach ($change in $changes) {
		foretell { mtu_refusals }
		todo 'other-mtu' $change.Card $node_name $change.Mtu
	}
	foreach ($row in @(rows $node_mtus | Where-Object -FilterScript { -not (card_exists $_[0]) })) {
		todo 'other-mtu' $row[0] $node_name $row[1]
	}
	rollback_check
}

function mtu_has_link($card) { [string](Get-NetAdapter -Name $card).Status -eq 'Up' }

# Each interface is up again before the next restarts, so that a team or a second storage path carries the traffic.
function mtu_set($change) {
	$had_link = mtu_has_link $change.Card
	was $change.Card (mtu_size $change.Card)
	Set-NetAdapterAdvancedProperty -Name $change.Card -RegistryKeyword '*JumboPacket' -RegistryValue $change.Size
	if ($had_link -and -not (until_true 40 { mtu_has_link $change.Card })) {
		fail 'no-link' $change.Card $node_name
	}
}

function Apply {
	$changes = @(mtu_changes)
	if ($changes.Count -gt 0) {
		mtu_refusals
	}
	rollback_arm 240 @($changes | ForEach-Object -Process {
		"Set-NetAdapterAdvancedProperty -RegistryKeyword '*JumboPacket' -Name " + (literal $_.Card) +
			' -RegistryValue ' + (mtu_size $_.Card)
	})
	rollback_on_error {
		foreach ($change in $changes) {
			mtu_set $change
		}
	}
}

function Confirm { rollback_confirm }

function Undo {
	Apply
	was_drop
}
