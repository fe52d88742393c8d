# Cases of winmodel.test for what no source settles: the flow must work under the less convenient reading too.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

# report_accept MACHINE: as the message of the last run says
report_accept() { on "$1" "[IO.File]::WriteAllText('$(grep -o 'C:[^ ]*\.accepted' "$tmp/out" | head -n 1)', '')"; }

unknowns_build()
{
	lab 2022 en 's/^platform = .*/&\nisolate = yes/; s/^kind = windows/&\nchap_user = cluster1/'
	console check --only=machines/reach
	is "CHAP without module logging is no warning" "$(grep -c 'module logging' "$tmp/out")" 0
	strict
	control image hv-1 'C:\images\seven.vhdx'
	edit 'vm seven' image 'C:\\images\\seven.vhdx'
	console check --only=machines/reach
	good "CHAP with module logging is a warning" 'module logging is enabled on hv-1.*CHAP secret of nas'
	for reading in ipv6-portal letter-changes set-disk-elsewhere module-race; do
		control reading $reading
	done
	console apply --through=luns
	good "a build with an IPv6 portal that cannot be disabled"
	is "the firewall closes it" "$(iscsi_admitted)" 10.10.20.100
	save luns
	console apply
	good "a drive letter that the cluster has changed is set again"
	is "the VM runs from it" "$(vm_states) $(vm_fact seven 'v["Path"][:2]')" 'seven:Running V:'
	is "only CHAP's own parameter has logged a secret" \
		"$(grep "$secret" "$world/module-log" | grep -cv -- "-ChapSecret $secret")" 0
	applies_after_failover
	save whole
}

unknowns_letter()
{
	control letter V X
	console apply --only=vm/disk
	stops "the letter is not set under a running VM" 'does not have the drive letter V.*seven uses that volume'
	act stop seven
	control letter E V
	console apply --only=vm/disk
	stops "nor if another volume has it" 'does not have the drive letter V.*another volume has it'
	control letter V E
	console apply --only=vm/disk
	good "but otherwise it is" ' 1 changed'
}

unknowns_storage()
{
	printf '[lun more]\ntarget = nas\nnumber = 2\nsize = 40 GiB\nuse = vm\nletter = M\n' >>"$file"
	edit 'vm seven' lun more
	console apply
	good "members format and read a new LUN, although Set-Disk acts elsewhere"
	is "and the VM moves to its letter" "$(vm_fact seven 'v["Path"][:2]')" M:
}

unknowns_shutdown()
{
	status_is "no two runspaces load modules at once" 0 '"seven"'
	act shutdown --deadline=120 --autostart --confirm=cluster-1
	is "the UPS shutdown stops the guest beside PowerCLI" "$code $(vm_states) $(grep -c 'turned off' "$tmp/out")" \
		'0 seven:Off 0'
	control reset hv-1
	control reset hv-2
	did "and the task at boot starts it again" eventually vms_are seven:Running
}

unknowns_report()
{
	from luns
	control reading no-icons
	control reading no-last-word
	console apply --through=validation
	stops "a report that cannot be read is named" 'Open C:.*validation.htm on hv-1'
	report_accept hv-1
	console apply --through=validation
	good "the administrator can accept it" 'which an administrator has accepted'
}

case_unknowns()
{
	unknowns_build
	parts_run whole unknowns letter storage shutdown report
}

case_refused_login()
{
	lab 2022 en
	control reading cluster-refuses-login
	applies "a cluster that refuses the SSH login is checked as SYSTEM"
	status_is "so is its status" 0 '"seven"'
	drill quick
	is "no task is left" "$(in_world '[t for m in machines.values() for t in m["Tasks"] if "check" in t]')" ''
}

# The other example files. `oldest`, `arrays` and `starwind` do the same for theirs.
case_failed_over()
{
	shared_cluster
	applies_after_failover
	site_cluster
	applies_after_failover
}
