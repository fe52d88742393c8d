# The record of the last shutdown, which ends every older command (docs/dev/intents.md). Hyper-V keeps no other.

# intent_file KEY
# Returns the path of the record, which is one line.
function intent_file($key) { [IO.Path]::Combine((state_folder 'intents'), (plain_file $key)) }

# intent_fields KEY
# Returns the fields of the record, or nothing.
function intent_fields($key) {
	if ([IO.File]::Exists((intent_file $key))) {
		[IO.File]::ReadAllText((intent_file $key)).Split("`t")
	}
}

# intent_keep LINE
# Called by the engine. Stores the record, unless the node has a newer one. A failure stops no shutdown.
function intent_keep($line) {
	$key, $serial = $line.Split("`t")[0, 1]
	$null = holds {
		$stored = @(intent_fields $key)
		if (($stored.Count -lt 2) -or ([long]$stored[1] -lt [long]$serial)) {
			put_file (intent_file $key) $line
		}
	}
}

# intent_tell
# Reports the record to `status`.
function intent_tell {
	$stored = @(intent_fields 'shutdown')
	if ($stored.Count -gt 0) {
		bascule_mark 'row' (@('intent') + $stored)
	}
}
