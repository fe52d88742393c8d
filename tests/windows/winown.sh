# The case "own" of winmodel.test: from the wizard's first screen to a live migration, on French servers that know no
# key of the user's and join a domain that exists. bascule takes them for real machines.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

# beside COMMAND…: in the machines' network
beside() { nsenter "--net=/proc/$(cat "$world/pid")/ns/net" "$@"; }

# The site before bascule comes: a controller of corp.example, and three servers with leases, one with a VHDX.
# The model has no neighbour discovery, so the cables follow the order of the NICs' names.
own_site()
{
	lab 2022 fr 's/192\.168\.1\.100/172.20.9.23/; s/192\.168\.1\.10\([12]\)/172.20.9.2\1/
		s/192\.168\.1\./172.20.9./; s/9\.222/9.50/
		/ switch$/d; /^nic.Ethernet 3/{ h; d; }; /^nic.Ethernet 4/{ s/4/2/; G; }
		s/dc storage/storage/; s/^\[vm seven/[vm shop/
		$a [node dc-1]\nroles = dc\nnic.Ethernet = enterprise 172.20.9.10/24 manage'
	on dc-1 'Install-WindowsFeature AD-Domain-Services, DNS -IncludeManagementTools'
	on dc-1 "([ADSI]'WinNT://./Administrateur,user').SetPassword('$secret')"'
		Set-DnsClientServerAddress -InterfaceAlias Ethernet -ServerAddresses 172.20.9.10
		$restore = [Net.NetworkCredential]::new("", "Restore.2026").SecurePassword
		Install-ADDSForest -DomainName corp.example -DomainNetbiosName CORP -InstallDns -Force `
			-SafeModeAdministratorPassword $restore -NoRebootOnCompletion -Confirm:$false'
	control reset dc-1
	for machine in hv-1 hv-2 srv-clust; do
		control lease $machine 172.20.9.1 172.20.9.10
		control logging $machine
	done
	control boot-server off
	control image hv-1 'C:\ISO\shop.vhdx'
}

# keys KEY…: these count. typed TEXT: a value, which does not.
keys() { pressed=$((pressed + $#)) && screen send-keys "$@"; }
typed() { screen send-keys -l "$1"; }

# sees WORDS: waits for them
sees() { eventually shows "$1" || { not_ok "$setting: the wizard shows '$1'" "$tmp/out" && return 1; }; }

# by_key ADDRESS: as the user would, with the key that the wizard has made
by_key()
{
	beside ssh -F none -i "$HOME/.ssh/bascule_ed25519" -o IdentitiesOnly=yes -o BatchMode=yes -o LogLevel=ERROR \
		-o "UserKnownHostsFile=$world/ssh/known" "Administrateur@$1" '6 * 7' </dev/null 2>&1 |
		grep -o '^42\|Permission denied'
}

own_machines()
{
	sees 'New cluster from my machines' && keys Right End Up Up Up Up Enter && sees 'SSH addresses' || return
	typed atlas && keys Enter && typed '172.20.9.21 172.20.9.22 172.20.9.23' && keys Enter Enter
	sees 'Trust these keys' && eventually is_gone connecting || return
	keys Space Enter && typed Administrateur && keys Enter && typed "$(sh "$top_srcdir/lab/winmodel/password.sh")"
	keys F12
	eventually shows 'Chapters\|FAILED'
	wizard_shows "a password leads to the panels" '1 · Machines' || return
	is "$setting: the new key logs in" "$(for n in 21 22 23; do by_key 172.20.9.$n; done | xargs)" '42 42 42'
	lacks "$setting: panel 1 cuts no login and no NIC" 'Admin[a-z]*…|Ether[a-z]*…'
}

# The wizard has not touched the controller, so its file of keys is free for this.
own_key_file()
{
	set -- 'C:\ProgramData\ssh\administrators_authorized_keys'
	on dc-1 "Set-Content -Path $1 -Value '$(cat "$HOME/.ssh/bascule_ed25519.pub")'"
	by_key 172.20.9.10 >"$tmp/logins"
	on dc-1 "icacls.exe $1 /inheritance:r /grant '*S-1-5-32-544:F' /grant '*S-1-5-18:F'"
	by_key 172.20.9.10 >>"$tmp/logins"
	on dc-1 "icacls.exe $1 /grant '*S-1-5-32-545:W'"
	by_key 172.20.9.10 >>"$tmp/logins"
	is "$setting: sshd ignores a file of keys that others can write to" "$(xargs <"$tmp/logins")" \
		'Permission denied 42 Permission denied'
}

is_checked() { shows ' of [0-9]* ─' && ! printed 'Checking the machines\|not checked ─┐'; }

own_panels()
{
	eventually is_checked
	keys Enter Up Right Enter && typed corp.example && keys Enter Enter && typed Administrateur
	keys Enter Enter Enter Enter && sees '3 · Hyper-V role' && eventually is_checked || return
	keys Enter Enter Enter Enter Enter Enter Enter && sees 'No VM yet' && keys Up Enter || return
	sees 'Disk image on [a-z0-9-]*: C:.iso.shop' || return
	ok "$setting: the VHDX is found on a server without the Hyper-V role"
	keys Down Enter && typed shop && keys Down Down Down Down && typed 172.20.9.50 && keys F12
	sees 'Go to \[Apply\]' || return
	wizard_shows "one preview has the whole build" \
		'atlas.corp.example.*Planned changes: all chapters.*10 Virtual machines'
}

# Its rows without the list of chapters.
panel_text() { shows . && LC_ALL=C.UTF-8 sed -n 's/^│.\{26\}[│>] \(.*\)│$/\1/p' "$tmp/out"; }
panel_differs() { [ "$(panel_text)" != "$1" ]; }

own_warnings()
{
	keys PPage PPage PPage && sees '8 · Validation' || return
	: >"$tmp/shown"
	while page=$(panel_text) && echo "$page" >>"$tmp/shown" && shows 'Down shows more'; do
		keys Down && eventually panel_differs "$page" || return
	done
	beside "$BASCULE" check "$tmp/here/atlas.ini" --only=validation --json >"$tmp/checked" 2>&1 </dev/null
	is "$setting: Validation shows every warning in full" "$(python3 -c 'import json, sys
shown = " ".join(open(sys.argv[1], encoding="utf-8").read().lower().split())
warnings = [e["text"] for e in map(json.loads, open(sys.argv[2], encoding="utf-8"))
            if e["event"] == "warn" and e["step"].startswith("validation/")]
print([text for text in warnings if text.lower() not in shown] if warnings else "no warning")' \
		"$tmp/shown" "$tmp/checked")" '[]'
}

own_build()
{
	keys F12 Enter && sees '┌ Passwords' || return
	# Module logging records the CHAP secret, as a warning says. So only the domain's password is a canary.
	for password in "$secret" Chap.Secret.26 Chap.Secret.26; do typed "$password" && keys Enter; done
	patience_s=1800 eventually shows 'Done in \|FAILED\|\[ Retry\|\[ Proceed\|F12 Continue'
	wizard_shows "the build needs no key" 'Done in .*The cluster manages shop' || return
	is "$setting: the key still logs in" "$(for n in 21 22 23; do by_key 172.20.9.$n; done | xargs)" '42 42 42'
	own_warnings || not_ok "$setting: Validation can be read" "$tmp/out"
	keys NPage NPage NPage NPage && sees '\[ Migrate' && keys Enter && sees 'Go to \[Proceed' || return
	keys F12 Enter && sees 'Live migration: [A-Za-z ]*\. ' || return
	wizard_shows "shop migrates under a ping" 'Live migration: [Pp][Aa][Ss][Ss][Ee][Dd]\. Downtime'
	did "$setting: by the cluster's cmdlet" grep -q ' Move-ClusterVirtualMachineRole ' "$world/module-log"
	is "$setting: the walk takes at most 60 keys: $pressed" "$((pressed <= 60))" 1
	canaries
}

# PARTS=preview ends before the build.
case_own()
{
	command -v tmux >/dev/null || {
		skip "own machines in the wizard: there is no tmux"
		return
	}
	own_site
	pressed=0
	mkdir "$tmp/here"
	screen -u new-session -d -x 80 -y 24 -c "$tmp/here" env LC_ALL=C.UTF-8 \
		nsenter "--net=/proc/$(cat "$world/pid")/ns/net" "$BASCULE" --lang=en
	if own_machines && own_key_file && own_panels; then
		[ "${PARTS-}" = preview ] || own_build
	else
		not_ok "$setting: the walk reaches the preview" "$tmp/out"
	fi
	screen kill-server
}
