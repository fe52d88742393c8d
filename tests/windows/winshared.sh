# Cases of winmodel.test on etc/hyperv-csv.ini: Cluster Shared Volumes, the file share witness, the sources of VMs,
# and adopt. They share one build of that cluster.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

shared_cluster()
{
	if [ -f "$tmp/saved.shared" ]; then
		from shared
		return
	fi
	lab 2025 en "1r $top_srcdir/etc/hyperv-csv.ini
		d"
	applies "two VMs on a shared volume, and a file share witness"
	save shared
}

# Where seven and eight run, then who owns their volume.
places()
{
	asked hv-1 '"$((Get-ClusterGroup seven).OwnerNode) $((Get-ClusterGroup eight).OwnerNode)" +
		" $((Get-ClusterSharedVolume vm).OwnerNode)"'
}

case_csv()
{
	shared_cluster
	is "both VMs are on the volume, which has no drive letter" \
		"$(asked hv-1 '"$((Get-VM | Get-VMHardDiskDrive).Path) $([IO.Directory]::Exists("Z:\"))"' |
			sed 's/C:.ClusterStorage.Volume1.[a-z]*.//g')" "seven.vhdx eight.vhdx eight-data.vhdx False"
	console doctor --answers="$tmp/answers"
	is "the objects have the shapes of members.tsv" \
		"$(grep -cm1 'VolumeStateInfo.StateInfo' "$tmp/answers") $(grep ", expected '" "$tmp/out")" "1 "
	drill many:live
	is "both have migrated, and the volume has kept its owner" "$(places)" "hv-2 hv-2 hv-1"
	drill live
	is "one migrates alone" "$(places)" "hv-1 hv-2 hv-1"
	console check
	good "each is checked on its own node" 'OK. Nothing was changed'
	drill drain
	is "a drain moves the volume too" "$(places)" "hv-2 hv-2 hv-2"

	from shared
	on hv-1 'Suspend-ClusterResource -Name vm -RedirectedAccess -Force'
	console check --only=cluster/storage
	good "redirected access is a warning" 'only through another node (UserRequest)'
	on hv-1 'Resume-ClusterResource -Name vm'
	control pull hv-2 storage
	console check --only=cluster/storage
	printed 'hv-2 reaches the volume vm only through another node (NoDiskConnectivity)'
	judged "so is a node that has lost the disk"
	control plug hv-2 storage

	from shared
	control reading bare-volumes
	console check --only=cluster/storage,vm
	good "a volume without parameters is found by its name" 'OK. Nothing was changed'

	from shared
	sed -i 's/^csv = yes/letter = V/; /^\[vm eight/,$d' "$file"
	console apply --only=cluster/storage
	stops "a file without the key does not take the volume back" 'Set csv = yes'

	from shared
	console teardown --confirm=vm --confirm=seven --confirm=eight --confirm=srv-clust --confirm=cluster-1
	good "all is taken back"
}

witness() { asked hv-1 '"$((Get-ClusterQuorum).QuorumResource) $(@(Get-ClusterResource) -match "quorum|Witness")"'; }

case_witness()
{
	shared_cluster
	is "the share is the witness" "$(witness)" "File Share Witness File Share Witness"
	printf '[lun quorum]\ntarget = nas\nnumber = 1\nsize = 1 GiB\nuse = quorum\nletter = Q\n' >>"$file"
	printf '[lun own]\ntarget = nas\nnumber = 2\nsize = 2 GiB\nletter = V\n[vm nine]\nlun = own\n' >>"$file"
	sed -i 's/^share = .*/lun = quorum/' "$file"
	applies "from the share to a disk, and a VM on a drive letter"
	is "the disk is the only witness" "$(witness)" "quorum quorum"
	control letter V X
	console check --through=cluster
	good "a changed drive letter is a warning" 'own does not have the drive letter V on hv-1'
	is "for that LUN and its owner only" "$(grep -c 'does not have the drive' "$tmp/out")" 1
	console apply --only=vm/disk
	stops "and the VM gets no second disk" 'own does not have the drive letter V on hv-1, and .* uses that volume'
	control letter X V
	sed -i 's/^lun = quorum/share = \\\\nobody\\witness/' "$file"
	console apply --only=cluster/witness
	stops "a share that is not there" 'network path was not found.*CLUSTER.cluster-1\$ full control'
	is "the disk is still the witness" "$(witness)" "quorum quorum"
	sed -i 's/nobody/srv-clust/' "$file"
	applies "from the disk to the share"
	is "the disk has left the cluster" "$(witness)" "File Share Witness File Share Witness"
	impatient
	drill power:lab 'the guest was restarted'
	control pull srv-clust enterprise
	eventually answers hv-1 '(Get-ClusterQuorum).QuorumResource.State' Failed
	console check --only=cluster/witness
	stops "a witness that cannot be reached" 'cannot reach its witness'
	control plug srv-clust enterprise
}

# vm NAME LINE…: adds a VM to the cluster file
vm()
{
	printf '[vm %s]\nlun = vm\nmemory = 256 MiB\n' "$1" >>"$file"
	shift
	printf '%s\n' "$@" >>"$file"
}

# parts VM: generation, processors, Secure Boot, switches, and the names of its disks and DVD
parts()
{
	asked "$(asked hv-1 "(Get-ClusterGroup $1).OwnerNode.Name")" '$n = "'"$1"'"; $v = Get-VM $n
		$boot = if ($v.Generation -eq 2) { $f = Get-VMFirmware $n; "$($f.SecureBoot):$($f.SecureBootTemplate)" }
		$files = @(Get-VMHardDiskDrive $n) + @(Get-VMDvdDrive $n) |
			% { $_.Path -replace "^C:.ClusterStorage.*\\" }
		"$($v.Generation) $($v.ProcessorCount) $boot $((Get-VMNetworkAdapter $n).SwitchName) $files"' | xargs
}

# With the export C:\i\original, of 1 GiB.
kept_disks()
{
	act add erp --export='C:\i\original'
	good "an import keeps its memory" 'memory = 1 GiB'
	cp "$file" "$tmp/with"
	sed -i '/^\[vm erp/,$d' "$file"
	console teardown --dry-run
	stops "a teardown under a VM that the file lacks" 'its file lacks: erp'
	cp "$tmp/with" "$file"
	act remove erp
	act add erp --memory=256MiB
	stops "a new VM in the folder of a removed one" 'erp has the disks of an earlier VM'
	sed 's/^export = .*/image = C:\\i\\new.vhdx/' "$tmp/with" >"$file"
	console apply --only=vm/disk
	stops "a section with another source" 'erp would start from the disks of an earlier VM'
}

case_vms()
{
	shared_cluster
	is "processors, Secure Boot and a second disk" "$(parts eight)" \
		"2 2 On:MicrosoftUEFICertificateAuthority cluster-lan eight.vhdx eight-data.vhdx"
	on hv-1 'New-VMSwitch lab -SwitchType Internal'
	on hv-2 'New-VMSwitch lab -SwitchType Internal; New-VMSwitch gone -SwitchType Internal; mkdir C:\i
		New-VHD C:\i\old.vhd 1GB; New-VHD C:\i\new.vhdx 1GB; New-VHD C:\i\child.vhdx -ParentPath C:\i\new.vhdx
		Set-Content C:\i\system.iso CD001; Set-Content C:\i\other.vhdx KDMV
		New-VM original 1GB 2 -NewVHDPath C:\i\original.vhdx -NewVHDSizeBytes 1GB -SwitchName gone
		Export-VM original C:\i; Remove-VM original -Force; Remove-VMSwitch gone -Force'
	save sources
	vm old 'image = C:\i\old.vhd' 'disk.b = C:\i\new.vhdx' 'cards = cluster-lan lab'
	vm copy 'export = C:\i\original' 'processors = 4'
	vm fresh 'install = C:\i\system.iso' 'disk = 1 GiB' 'secure_boot = off' 'address = 192.168.1.224'
	console apply
	good "VMs from an image, an export and an ISO image" 'vmconnect hv-. fresh'
	is "a .vhd gives generation 1" "$(parts old)" "1 1 cluster-lan lab old.vhd old-b.vhdx"
	is "the import is on the cluster's switch" "$(parts copy)" \
		"2 4 On:MicrosoftWindows cluster-lan original.vhdx"
	is "and is defined once" "$(asked hv-1 '(Get-VM).Name -contains "copy"')" False
	is "the ISO image is on the volume" "$(parts fresh)" \
		"2 1 Off:MicrosoftWindows cluster-lan fresh.vhdx system.iso"
	sed -i 's/^install = .*/install = done/; /1\.224$/d' "$file"
	applies "the installation is done"
	is "and ejected while it runs" "$(parts fresh)" "2 1 Off:MicrosoftWindows cluster-lan fresh.vhdx"
	sed -i 's/^processors = 4/processors = 2/' "$file"
	console apply --only=vm/define
	good "a running VM keeps its processors for now" 'copy is running'
	sed -i 's/^export = .*/&\nstate = erased/' "$file"
	console apply --confirm=copy
	good "an imported VM is erased"
	is "with its disks, and the export stays" \
		"$(asked hv-2 '@(ls C:\ClusterStorage\Volume1\copy -Recurse).Count; Test-Path C:\i\original' |
			xargs)" "0 True"

	from sources
	kept_disks

	from sources
	vm other 'image = C:\i\other.vhdx'
	console apply
	stops "an image of another format, in chapter 1" 'SSH access.*other.vhdx on hv-2 is not a VHDX image'
	sed -i 's/other.vhdx/child.vhdx/' "$file"
	console apply --only=vm/disk
	stops "an image that has a parent" 'child.vhdx is a differencing'
	sed -i 's/child.vhdx/missing.vhdx/' "$file"
	console apply --only=vm/disk
	stops "an image that no node has" 'VM disk.*missing.vhdx was not found on hv-1, and no other node'
}

# The machines without what changes by itself.
# VMs change while one node of two is down, and fail over to it as soon as it is back.
case_away()
{
	shared_cluster
	act move seven --to=hv-1
	impatient
	control off hv-1
	eventually taken_over
	sed -i 's/^size = 40 GiB/size = 60 GiB/; s/^memory = 512 MiB/memory = 768 MiB/
		s/^disk.data = 4/disk.data = 6/' "$file"
	console apply
	good "VMs and their LUN grow" 'Away: hv-1'
	act restart seven eight
	good "two VMs restart"
	act add nine --memory=256MiB --disk=1GiB
	good "a VM is added"
	act remove eight
	good "and one removed"
	control on hv-1
	eventually answers hv-1 '"$((Get-ClusterNode).State)"' 'Up Up'
	status_is "what is left" 7 'hv-1 was away'
	control off hv-2
	eventually answers hv-1 '@(Get-VM | ? State -eq Running).Count' 2
	is "the returned node runs them as they are now" \
		"$(asked hv-1 '"$(Get-VM | sort Name | % { $_.Name; $_.MemoryStartup / 1MB })"')" 'nine 256 seven 768'
	control on hv-2
	eventually answers hv-2 '"$((Get-ClusterNode).State)"' 'Up Up'
	console apply
	good "apply does the rest"
	act reboot hv-1
	good "a node reboots" 'back in service: hv-1'
}

machines_sum() { grep -v '"Started"\|"Result"' "$world/world.json" | cksum; }

case_adopt()
{
	shared_cluster
	on hv-1 'Remove-ClusterGroup eight -RemoveResources -Force
		Add-ClusterVirtualMachineRole -VMId (Get-VM eight).Id -Name "Web server"
		Start-ClusterGroup "Web server"; New-VM loose'
	before=$(machines_sum)
	run "$BASCULE" adopt --platform=hyperv --world=lab --to="$tmp/half.ini" hv-1
	cat "$tmp/err" >>"$tmp/out"
	stops "adopt needs all nodes" 'also has the node hv-2'
	built_from=$file file=$tmp/adopted.ini
	rm -f "$file"
	run "$BASCULE" adopt --platform=hyperv --world=lab --to="$file" hv-1 hv-2
	cat "$tmp/err" >>"$tmp/out"
	good "adopt" 'Nodes: 2. VMs: 2. LUNs: 1. Networks: 3.*loose: this VM is not managed'
	is "the file has the volume, the witness and the role" \
		"$(grep -c '^csv = yes\|^share = ..srv-clust.witness\|^\[vm Web server\]\|^address = 192.168.1.223' \
			"$file")" 4
	is "and the LAN" "$(grep -c '^nic.Ethernet = enterprise .* manage' "$file")" 2
	is "no machine has changed" "$(machines_sum)" "$before"
	console check
	good "check"
	console report
	good "report"
	console drill live --vm='Web server'
	good "a drill on a role whose VM has another name" 'runs on one node only'
	on hv-1 'Suspend-ClusterResource -Name vm -RedirectedAccess -Force; Set-ClusterQuorum -NoWitness'
	console check
	printed 'only through another node' && printed 'has no witness'
	judged "check finds redirected access and a missing witness"
	file=$built_from
}
