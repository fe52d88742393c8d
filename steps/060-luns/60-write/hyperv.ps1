function Check {
	$held = [bool](lun_disk).IsClustered
	value 'lun.held' @('no', 'yes')[[int]$held]
	$nonce = proof_get (write_proof $lun_wwid $lun_fsuuid)
	if ($nonce -ne '') {
		value 'lun.nonce' $nonce
	} elseif (-not $held) {
		todo 'unwritten' $lun_name
	}
}

# Online here alone: the disk is offline on every other machine, or it would be lost.
function Apply {
	$disk = lun_disk
	lun_idle $disk
	$look = lun_look $disk
	if ($look.Found -ne 'wanted') {
		fail 'other' $lun_name $look.Text
	}
	lun_online $disk
	try {
		$root = $lun_letter + ':\'
		if (-not (until_true 20 { [IO.Directory]::Exists($root) })) {
			fail 'mount' $lun_name
		}
		[IO.File]::WriteAllText(($root + 'bascule-proof.txt'), $task_nonce)
		Write-VolumeCache -DriveLetter $lun_letter
	} finally {
		lun_offline $disk
	}
	proof_put (write_proof $lun_wwid $lun_fsuuid) $task_nonce
	value 'lun.nonce' $task_nonce
}

function Undo {
	proof_drop (write_proof $lun_wwid $lun_fsuuid)
}
