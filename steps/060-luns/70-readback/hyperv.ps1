function readback_proof {
	return 'readback-' + $lun_wwid + '-' + $lun_fsuuid
}

# A person's proof: each node has left a file with its name, and has let go.
function readback_marks($disk) {
	lun_idle $disk
	if (-not (ntfs_has $disk 'bascule-proof.txt')) {
		todo 'emptied' $lun_name
	}
	foreach ($row in @(rows $nodes | Where-Object -FilterScript { $_[1].Split(',') -contains 'hypervisor' })) {
		if (-not (ntfs_has $disk $row[0])) {
			todo 'no-mark' $lun_name $node_name $row[0]
		}
	}
}

# Only the disk's owner can tell, so every node looks. Other steps report a cluster that does not answer.
function readback_letter_warn {
	if (($lun_use -ne 'quorum') -and -not (by_hand) -and (cluster_runs) -and (holds { Get-ClusterNode }) -and
		(cluster_disk_lost_letter $lun_fsuuid $lun_letter)) {
		warn 'other-letter' $lun_name $lun_letter $node_name
	}
}

# What a cluster holds may not go online here: a node that comes later reads the GUID of its partition table instead.
function Check {
	$disk = lun_disk
	if ((by_hand) -and ($lun_use -ne 'quorum') -and -not (cluster_runs)) {
		readback_marks $disk
		return
	}
	if (($disk.IsClustered -or ($lun_held -eq 'yes')) -and ($task_undo -ne 'yes') -and ((disk_id $disk) -eq $lun_fsuuid)) {
		readback_letter_warn
		return
	}
	$read = proof_get (readback_proof)
	# The nonce is not known yet where the writer is asked at the same time.
	if (($read -eq '') -or ((@('', $read) -notcontains $lun_nonce) -and ($task_undo -ne 'yes'))) {
		todo 'unread' $lun_name $node_name
	}
}

# Partitions for data, by the type that GPT gives them.
function readback_parts($disk) {
	return @(found { Get-Partition -DiskNumber $disk.Number } |
		Where-Object -FilterScript { [string]$_.GptType -eq '{ebd0a0a2-b9e5-4433-87c0-68b6b72699c7}' })
}

# The same letter on every node, as the tutorial insists.
function readback_letter($disk) {
	# Partitions show a moment after their disk is online.
	if (-not (until_true 20 { @(readback_parts $disk).Count -eq 1 })) {
		fail 'other' $lun_name ('' + @(readback_parts $disk).Count)
	}
	$part = @(readback_parts $disk)
	if (([string]$part[0].DriveLetter) -ne $lun_letter) {
		Set-Partition -DiskNumber $disk.Number -PartitionNumber $part[0].PartitionNumber -NewDriveLetter $lun_letter
	}
}

function Apply {
	Update-HostStorageCache
	$disk = lun_disk
	lun_idle $disk
	$read = ''
	lun_online $disk
	try {
		readback_letter $disk
		$file = $lun_letter + ':\bascule-proof.txt'
		if (-not (until_true 20 { [IO.File]::Exists($file) })) {
			fail 'mount' $lun_name
		}
		$read = [IO.File]::ReadAllText($file).Trim()
	} finally {
		lun_offline $disk
	}
	if ($read -cne $lun_nonce) {
		fail 'differs' $lun_name $read $lun_nonce
	}
	proof_put (readback_proof) $read
}

function Undo {
	proof_drop (readback_proof)
}
