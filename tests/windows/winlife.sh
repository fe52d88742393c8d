# Cases of winmodel.test on the life cycle of VMs. Sourced after winsite.sh.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

# edit SECTION KEY VALUE
edit() { sed -i "/^\[$1\]/,/^\[/{ /^$2 = /d; }; /^\[$1\]/a $2 = $3" "$file"; }

# lun NAME TARGET NUMBER LINE…: adds a LUN to the cluster file
lun()
{
	printf '[lun %s]\ntarget = %s\nnumber = %s\nsize = 40 GiB\n' "$1" "$2" "$3" >>"$file"
	shift 3
	printf '%s\n' "$@" >>"$file"
}

# vm_fact VM EXPRESSION: its value in Python, where `v` is the VM of the model and `m` its machine
vm_fact() { in_world "[($2) for m in machines.values() for v in m['Vms'] if v['Name'] == '$1']"; }
host_of() { vm_fact "$1" 'm["Key"]'; }
boot_nonces() { vm_fact seven 'v["Nonce"], v["State"]' && vm_fact eight 'v["Nonce"], v["State"]'; }
is_moving() { [ "$(vm_fact "$1" 'v["Moving"]')" = True ]; }
runs_on() { [ "$(vm_fact "$1" 'm["Key"] + v["State"]')" = "${2}Running" ]; }
volume_of() { asked hv-1 "(Get-ClusterSharedVolume $1).SharedVolumeInfo.FriendlyVolumeName"; }
files_of() { find "$world/volumes" -type f -path "*/$1/*" -printf '%f\n' | LC_ALL=C sort | xargs; }
sizes_of() { asked "$(host_of "$1")" "(Get-VM $1).HardDrives | % { (Get-VHD \$_.Path).Size / 1GB }" | xargs; }

# The tutorial's cluster with its target on a machine of its own, and a second VM on a shared volume.
# Then a NAS is added.
two_targets()
{
	[ ! -f "$tmp/saved.targets" ] || return 0
	lab 2025 en 's/dc storage/dc/; /storage 10.10.20.100/d
		s/^node = .*/node = old/; s/^probe_via = .*/probe_via = old/
		$a [node old]\nroles = storage\nnic.Ethernet = enterprise 192.168.1.99/24 manage
		$a nic.Ethernet 2 = storage 10.10.20.100/24
		$a [vm eight]\nlun = pool\naddress = 192.168.1.223\nmemory = 512 MiB\ndisk = 2 GiB\ndisk.data = 1 GiB
		$a [lun pool]\ntarget = nas\nnumber = 2\nsize = 40 GiB\ncsv = yes'
	console apply
	good "two VMs and the quorum on one target"
	boot_nonces >"$tmp/nonces"
	iqn=iqn.2026-11.lan.cluster:nas2
	printf '[target nas2]\nkind = nas\niqn = %s\nportal = 10.10.20.50\n' $iqn >>"$file"
	for number in 0 1 2; do
		control box nas2 10.10.20.50 $iqn $number $((40 << 30))
	done
	lun vm2 nas2 0 'letter = W'
	lun quorum2 nas2 1 'letter = R' 'use = quorum'
	lun pool2 nas2 2 'csv = yes'
	console apply
	good "a second target" 'hv-1 has not restarted since it logged in to nas2'
	save targets
}

# The tutorial's last chapter.
case_nas()
{
	two_targets
	from targets
	act move seven --to=hv-2
	edit 'vm seven' lun vm2
	edit 'vm eight' lun pool2
	edit quorum lun quorum2
	applies_as_forecast "the running VMs and the quorum move to the second target"
	edit 'target nas' state leaving
	console apply
	good "the first target is removed"
	is "no node is logged in to it" \
		"$(in_world '{l["Portal"] for m in machines.values() for l in m["Logins"]}')" 10.10.20.50
	control off old
	awk '/^\[/ { gone = /^\[(node old|target nas|lun (vm|quorum|pool))\]/ } !gone' "$file" >"$tmp/rest"
	cp "$tmp/rest" "$file"
	console apply
	good "and switched off"
	control later 2000
	status_is "all is well" 0 ''
	is "the witness is on the second target" "$(witness)" 'quorum2 quorum2'
	act drain hv-2
	good "the VMs still migrate"
	is "no guest has restarted" "$(boot_nonces)" "$(grep Running "$tmp/nonces")"
}

life_growth()
{
	edit 'vm eight' disk '3 GiB'
	edit 'vm eight' disk.data '5 GiB'
	console apply --only=vm/grow
	good "disks grow" 'partition'
	is "while the VM runs" "$(sizes_of eight) $(boot_nonces)" "3 5 $(cat "$tmp/nonces")"
	edit 'vm eight' disk '1 GiB'
	console apply --only=vm/grow
	good "none shrinks" 'eight.vhdx.* 3072 MiB.*Nothing was changed'
	on "$(host_of eight)" 'Checkpoint-VM eight'
	edit 'vm eight' disk '4 GiB'
	console apply --only=vm/grow
	good "nor grows under a checkpoint" 'checkpoint.*Nothing was changed'
	on hv-1 'New-VHD C:\old.vhdx 1GB -Fixed'
	printf '%s\n' '[vm nine]' 'lun = pool2' 'memory = 64 MiB' 'image = C:\old.vhdx' 'firmware = bios' \
		'disk = 2 GiB' >>"$file"
	console apply --only=vm,ha
	is "an image grows before its first start" "$code $(sizes_of nine)" '0 2'
	edit 'vm nine' disk '20 GiB'
	console apply --only=vm/grow
	good "a disk on IDE waits" 'only while nine is off'
	act stop nine --confirm=nine
	control fill pool2 9999
	console apply --only=vm/grow
	stops "a fixed disk needs its room" 'nine needs 18688 MiB'
}

life_refusals()
{
	new="$(volume_of pool2)\\eight"
	edit 'vm eight' lun pool2
	control fill pool2 300
	console apply --only=vm/move
	stops "a move without room" 'eight needs 768 MiB'
	control fill pool2 9999
	on hv-1 "mkdir $new; New-VHD $new\\eight.vhdx 1GB"
	console apply --only=vm/move
	stops "or into the folder of another VM" 'Volume2.eight'
	edit 'vm eight' lun pool
	control reading stale-dependencies
	edit 'vm seven' lun vm2
	console apply --only=vm/move
	stops "a disk that the role depends on stays there" 'still depends on vm'
	is "no guest has restarted" "$(boot_nonces)" "$(cat "$tmp/nonces")"
	on hv-1 'Remove-ClusterGroup seven -RemoveResources -Force'
	edit 'vm seven' lun vm
	console apply --only=vm --confirm=cluster-1
	stops "a VM without a role gets no new disk" 'VM seven in W:.seven, outside'
}

# Starts an apply whose storage move of eight does not end.
move_held()
{
	control copies held
	"$BASCULE" apply "$file" --world=lab --only=vm/move --yes --json >"$tmp/moving" 2>&1 </dev/null &
	moving=$!
	did "a move is under way" eventually is_moving eight
}

life_interrupted()
{
	impatient
	act move eight --to=hv-2
	on hv-2 'Checkpoint-VM eight'
	edit 'vm eight' lun pool2
	move_held
	did "with its progress" eventually grep -q '"event":"progress"' "$tmp/moving"
	console status
	good "status shows it" 'eight.* 40 *%'
	act drain hv-2
	good "it gives way to a drain"
	control copies free
	wait $moving
	is "with no guest restarted" "$(boot_nonces)" "$(cat "$tmp/nonces")"
	act resume hv-2
	move_held
	control off hv-2
	kill -KILL $moving
	control copies free
	did "after a power cut the VM runs from the old LUN" eventually runs_on eight hv-1
	control on hv-2
	eventually answers hv-1 '"$((Get-ClusterNode).State)"' 'Up Up'
	console apply --only=vm
	good "the same command finishes the move"
	is "with the checkpoints, and no other file" "$(vm_fact eight 'v["Path"]') $(files_of eight | wc -w)" \
		"$(volume_of pool2)\\eight 4"
}

life_deadline()
{
	edit 'vm eight' lun pool2
	move_held
	act shutdown --deadline=300 --confirm=cluster-1
	good "a move gives way to a UPS shutdown"
	control copies free
	wait $moving
	is "it is off, and not moved" "$(vm_fact eight 'v["State"] + v["Path"]')" 'OffC:\ClusterStorage\Volume1\eight'
}

life_power()
{
	act move seven eight --to=hv-2
	is "several VMs move" "$code $(host_of seven) $(host_of eight)" '0 hv-2 hv-2'
	console console eight
	good "console" "vmconnect.exe hv-2 'eight'"
	control guest seven hung
	control guest eight locked
	act stop seven eight --force --confirm=seven --confirm=eight
	is "guests that would not shut down are turned off" "$code $(vm_states)" '0 eight:Off seven:Off'
	act start seven eight
	is "and start again" "$code $(vm_states)" '0 eight:Running seven:Running'
	sed -i 's/^\[vm eight/[vm huit/' "$file"
	console apply
	stops "a renamed section" 'eight'
	is "makes no second VM" "$(files_of huit)" ''
}

life_media()
{
	act insert eight 'C:\none.iso'
	stops "an ISO image that is not there" 'none.iso was not found'
	on "$(host_of eight)" 'Set-Content C:\text.iso words'
	act insert eight 'C:\text.iso'
	stops "a file that is no ISO image" 'neither an ISO 9660'
	{ printf '%32774s' CD001 && seq 2500000; } >"$tmp/tools.iso"
	act insert eight "admin:$tmp/tools.iso"
	good "an ISO image from the admin host"
	did "is on the VM's volume" cmp "$tmp/tools.iso" "$world"/volumes/*/eight/bascule-cd-*.iso
	edit 'vm eight' install 'done'
	edit 'vm eight' lun pool2
	console apply --only=vm
	is "and moves with the VM" "$code $(vm_fact eight 'v["Iso"].split("-")[0]')" \
		"0 $(volume_of pool2)\\eight\\bascule"
	act eject eight
	is "eject deletes the copy" "$code $(vm_fact eight 'v["Iso"]')$(files_of eight)" '0 eight-data.vhdx eight.vhdx'
	printf 'vhdxfile\n1073741824\n\n' >"$tmp/nine.vhdx"
	printf '[vm nine]\nlun = pool\nmemory = 64 MiB\nimage = admin:%s\n' "$tmp/nine.vhdx" >>"$file"
	console apply --only=vm,ha
	good "a VM from an image on the admin host"
	is "no upload is left" "$(sizes_of nine) $(find "$world/disks" -path '*/upload/*')" '1 '
	act remove nine --confirm=nine
	is "remove keeps the disks" "$code $(files_of nine)" '0 nine.vhdx'
	control guest eight locked
	act remove eight --disks --confirm=eight
	good "a moved VM with a locked guest is removed"
	is "with its disks" "$(files_of eight)$(host_of eight)" ''
}

life_tpm()
{
	edit 'vm eight' tpm yes
	console apply --only=vm
	stops "a running VM gets no TPM" 'eight is running'
	act stop eight --confirm=eight
	control deny hv-2 Invoke-Command
	console apply --only=vm
	stops "a node that cannot fetch the certificates" 'hv-2 could not get.*Access is denied'
	control allow hv-2
	for wish in no yes; do
		edit 'vm eight' tpm $wish
		console apply --only=vm --confirm=cluster-1
		good "tpm = $wish keeps the key protector" 'changed.*VM definition'
	done
	act start eight
	act move eight --to=hv-2
	is "it migrates with its TPM" "$code $(asked hv-2 '(Get-VMSecurity -VM (Get-VM eight)).TpmEnabled')" '0 True'
}

life_export()
{
	on hv-1 'New-VM first -NewVHDPath C:\first.vhdx -NewVHDSizeBytes 1GB -SwitchName cluster-lan
		Export-VM first C:\e; Remove-VM first -Force'
	printf '%s\n' '[vm nine]' 'lun = pool' 'memory = 1 GiB' 'export = C:\e\first' >>"$file"
	console apply --only=vm,ha
	good "a VM is imported"
	edit 'vm nine' lun vm2
	console apply --only=vm
	is "and moves from a shared volume to a drive letter" "$code $(vm_fact nine 'v["Path"]')" '0 W:\nine'
	act remove nine --disks --confirm=nine
	is "its record has followed, so its disk is erased" "$code $(files_of nine)" '0 '
}

rows_of()
{
	"$BASCULE" script "$file" "operate/$1" hv-1 --verb=check >"$world/disks/hv-1/step.ps1"
	asked hv-1 '$bascule_nonce = 1; . ([scriptblock]::Create([IO.File]::ReadAllText("C:\step.ps1")))' |
		sed -n 's/\t/ /g; s/^@[^ ]* row //p'
}

life_cockpit()
{
	on hv-1 'mkdir C:\images\more; Set-Content C:\images\more\a.iso x; New-VHD C:\images\b.vhdx 1GB
		New-VM local -NewVHDPath C:\images\used.vhdx -NewVHDSizeBytes 1GB; Export-VM local C:\exports'
	is "the sources of new VMs, without disks in use" "$(rows_of sources | cut -c8- | tr '\n' ,)" \
		'image C:\images\b.vhdx 0,install C:\images\more\a.iso 0,export C:\exports\local 0,'
	is "load, processor use and address" \
		"$(rows_of status | grep -c '^load 40 8 \|^usage seven [0-9]* 1 - 16$\|^ip seven 192.168.1.222')" 3
}

case_life()
{
	two_targets
	parts_run targets life growth refusals interrupted deadline power media tpm export cockpit
}
