# The case `defaults` of winmodel.test: the example as shipped, on a site that gives nothing for free.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

# admitted MACHINE PORT ADDRESS…: those on which that port is open
admitted()
{
	machine=$1 port=$2
	shift 2
	for address; do
		! sh "$top_srcdir/lab/winmodel/lab.sh" control "$world" admits "$machine" "$address" "$port" \
			>/dev/null || echo "$address"
	done | xargs
}

ssh_admitted() { admitted hv-1 22 192.168.1.100 192.168.1.101 192.168.1.103 10.10.20.101 fe80::1 2001:db8::1; }
iscsi_admitted() { admitted srv-clust 3260 10.10.20.99 10.10.20.100 192.168.1.100 192.168.1.77 fe80::215:5dff:fe00:1; }
users_rights() { asked "$(host_of seven)" "(Get-Acl -Path $1).Sddl" | grep -c ';BU)'; }
has_no_password() { ! grep -q '"User": "[^"]' "$world/world.json"; }
creates_or_ends() { grep -q '"New-Cluster"' "$world/commands" || ! kill -0 "$1"; }
target_is_disabled() { [ "$(in_world '[t["Disabled"] for t in machines["srv-clust"]["Targets"]]')" = "$1" ]; }

# On a finished cluster.
closed_by_default()
{
	is "SSH is open on the management address alone" "$(ssh_admitted)" 192.168.1.101
	is "iSCSI is open on the file's portal alone" "$(iscsi_admitted)" 10.10.20.100
	is "the owner's rule for SSH is as it was" "$(in_world '[machines["hv-1"]["SshProfile"]]')" Private
	is "ordinary users have rights on the volume, and none on the VM's folder" \
		"$(users_rights V:/) $(users_rights 'V:\seven')" '1 0'
}

# The folder is open to all, so only the model's confinement protects it.
prompt_is_confined()
{
	mkdir -m 777 "$tmp/outside"
	echo kept >"$tmp/outside/file"
	for path in /machines/written "$tmp/outside/file" "$tmp/outside/new" \
		/machines/lab.ini /machines/ssh/hv-1.conf; do
		asked hv-1 "try { \$w = [IO.StreamWriter]::new('$path')
			\$w.Write('x'); \$w.Close(); 'yes' } catch { 'no' }"
	done >"$tmp/written"
	is "the prompt writes in the model's folder, but neither outside nor root's files in it" \
		"$(xargs <"$tmp/written") $(cat "$tmp"/outside/*)" 'yes no no no no kept'
	is "the model is not root, and has no capability" \
		"$(awk '/^Uid/ { print $3 != 0 } /^(CapPrm|NoNewPrivs)/ { print $2 + 0 }' \
			"/proc/$(cat "$world/model.pid")/status" | xargs)" '1 0 1'
	rm -r "$tmp/outside"
}

defaults_build()
{
	lab 2025 en
	strict
	for reading in ipv6-portal disk-objects slow-disk-handover; do
		control reading $reading
	done
	on hv-1 'Set-NetFirewallRule OpenSSH-Server-In-TCP -RemoteAddress 192.168.1.60'
	console check --only=machines/reach
	is "module logging without CHAP is no warning" "$code $(grep -c CHAP "$tmp/out")" '0 0'
	console apply --through=domain
	good "the router's IPv6 resolver does not stop the join, and the account is tried" \
		'hv-2 Test the domain account'
	[ "$code" = 0 ] || return

	control hang hv-1 New-Cluster
	"$BASCULE" apply "$file" --world=lab --yes --secrets="$tmp/secrets" >"$tmp/out" 2>&1 </dev/null &
	patience_s=900 eventually creates_or_ends $! && kill -0 $! && [ -z "$(accidents)" ]
	judged "the validation touches no other disk"
	kill -KILL $!
	wait $! 2>/dev/null
	is "a task has the password while its job runs" "$(grep -c '"User": "[^"]' "$world/world.json")" 1
	control allow hv-1
	did "and removes itself without the admin host" eventually has_no_password

	console apply
	good "the example passes as shipped" 'seven is running, but was made with an empty disk'
	[ "$code" = 0 ] || return
	ran_as_listed
	save whole
}

defaults_closed()
{
	closed_by_default
	is "bascule's rule for SSH admits only the owner's clients" \
		"$(in_world '[a for r in machines["hv-1"]["AddedRules"]
			if r["Name"] == "bascule-ssh" for a in r["Remote"]]')" \
		'192.168.1.60 192.168.1.50'
	prompt_is_confined
	control firewall srv-clust off
	console check --only=machines/isolation,target/access
	good "a firewall that is off closes nothing" 'firewall of srv-clust is turned off.*IPv6 address fe80:'
	control firewall srv-clust on
	edit cluster isolate no
	console apply --only=machines/isolation,target/access
	good "isolate = no"
	is "removes both rules that block" \
		"$(in_world '[r["Name"] for m in machines.values() for r in m["AddedRules"]
			if r["Action"] == "Block"]')" ''
}

# What an earlier release has left.
defaults_earlier()
{
	on hv-1 'Set-NetFirewallRule OpenSSH-Server-In-TCP -Profile Any
		Remove-NetFirewallRule bascule-ssh, bascule-ssh-elsewhere'
	on srv-clust 'Remove-NetFirewallRule bascule-iscsi
		Unregister-ScheduledTask -TaskName lun-guard -TaskPath \bascule\ -Confirm:$false
		Remove-Item C:\ProgramData\bascule\identity, C:\ProgramData\bascule\proof\lun-guard -Recurse'
	python3 -c 'import os, sys; os.removexattr(sys.argv[1], "user.sddl")' "$world"/volumes/*/seven
	is "is open" "$(ssh_admitted | wc -w) $(iscsi_admitted | wc -w) $(users_rights 'V:\seven')" '6 4 1'
	boots srv-clust hv-1 hv-2 >"$tmp/boots"
	applies "apply closes it"
	is "on every address, and for ordinary users" "$(ssh_admitted) $(iscsi_admitted) $(users_rights 'V:\seven')" \
		'192.168.1.101 10.10.20.100 0'
	is "records the LUN files" "$(cd "$world/disks/srv-clust/programdata/bascule/identity" && echo *)" 'quorum vm'
	is "and restarts nothing" "$(boots srv-clust hv-1 hv-2)" "$(cat "$tmp/boots")"
}

defaults_lockout()
{
	on hv-1 'Remove-NetFirewallRule bascule-ssh-elsewhere'
	spoil lib/firewall.ps1 "s/@(ssh_addresses 'bascule-ssh-elsewhere')/@('192.168.1.9')/"
	spoil 010-machines/90-isolation/hyperv.ps1 's/rollback_arm 120/rollback_arm 10/'
	console apply --only=machines/isolation --nodes=hv-1
	stops "a rule that locks the admin host out is taken back" 'rolled back automatically'
}

defaults_copy()
{
	vhdx=$world/disks/srv-clust/iscsi/vm.vhdx
	control off srv-clust
	mv "$vhdx" "$tmp/vm.vhdx"
	cp --preserve=ownership "$tmp/vm.vhdx" "$vhdx"
	control on srv-clust
	did "a target whose file is a copy is disabled at boot" eventually target_is_disabled True
	console status
	stops "status names the file" 'vm.vhdx is not the file of the LUN vm.*nas is not served'
	console apply --only=target/luns
	stops "apply does not adopt it" 'create the file C:.iSCSI.vm.vhdx.accepted'
	on srv-clust 'New-Item C:\iSCSI\vm.vhdx.accepted'
	did "once accepted, it is served" eventually target_is_disabled False
	console check --only=target
	good "and recorded"
	echo text >"$vhdx"
	console status
	stops "a few bytes of text in its place" 'vm.vhdx is not the file of the LUN vm'
}

# The record of a LUN that was removed in Server Manager stays.
defaults_removed()
{
	records=$world/disks/srv-clust/programdata/bascule
	on srv-clust '[IO.File]::WriteAllText("C:\ProgramData\bascule\served\gone", "nas`ngone`nC:\iSCSI\gone.vhdx")'
	control off srv-clust
	control on srv-clust
	prepare eventually answers srv-clust '"$((Get-Service WinTarget).Status)"' Running
	prepare eventually answers srv-clust '@(Get-NetFirewallRule | ? Name -eq bascule-iscsi-boot).Count' 0
	target_is_disabled False && [ -z "$(ls "$records/held")" ]
	judged "a LUN that was removed by hand does not disable its target at boot"
}

defaults_move()
{
	lun more nas 2 'use = vm' 'letter = M'
	edit 'vm seven' lun more
	console apply --only=machines,target,initiator,luns,validation,cluster,vm/move
	good "a VM moves to another LUN"
	is "into a closed folder" "$(users_rights M:/) $(users_rights 'M:\seven')" '1 0'
}

defaults_drill()
{
	console drill live
	stops "a drill on a VM without a system" 'does not respond reliably'
	system_install
	drill live
	good "a disk with a drive letter gets the time to change its owner" 'downtime was 1[0-9]'
}

defaults_shutdown()
{
	system_install
	# Another admin host gets its question before the shutdown, and answers after the startup.
	mkdir -p "$tmp/other/bascule"
	ln -s "$XDG_STATE_HOME/bascule/lab" "$tmp/other/bascule"
	screen new-session -d -x 120 -y 40 sh -c '"$@"; echo "code $?"; exec cat' sh \
		env XDG_STATE_HOME="$tmp/other" "$BASCULE" stop "$file" seven --world=lab
	eventually shows 'yes or no'
	act shutdown --confirm=cluster-1
	good "shutdown"
	console apply --dry-run
	stops "a dry run foretells the refusal" 'cluster is shut down'
	for node in hv-1 hv-2; do
		on $node 'Remove-Item C:\ProgramData\bascule\proof\shut-down'
	done
	console apply
	stops "apply is refused, also after a shutdown by release 0.3.0" 'cluster is shut down'
	is "and has started no cluster service" \
		"$(in_world '[machines[n]["Services"]["ClusSvc"]["State"] for n in ("hv-1", "hv-2")]')" \
		'Stopped Stopped'
	act startup
	good "startup"
	screen send-keys yes Enter
	eventually shows '^code'
	printed 'a shutdown from .* has ended this command.*Nothing was changed. code 7' && vms_are seven:Running
	judged "a command from before the shutdown is ended"
	screen kill-server
	act stop seven
	good "a later one is not"
}

case_defaults()
{
	defaults_build || return
	parts_run whole defaults closed earlier lockout copy removed move drill shutdown
}
