# For tests on the model of Windows, after lib.sh: its machines as `bascule lab up` starts them, a seat at each, and
# control of what no cmdlet reaches (lab/winmodel/Faults.cs).
# shellcheck shell=sh disable=SC2016,SC2034,SC2154

built="$XDG_CACHE_HOME/bascule/lab/windows"
world="$XDG_STATE_HOME/bascule/lab/windows"
file="$tmp/cluster.ini"
secret=Canary-$(od -An -N4 -tx4 /dev/urandom | tr -d ' ')
printf 'domain.admin = %s\nchap.nas = %s\nstarwind.nas = starwind\n' "$secret" "$secret" >"$tmp/secrets"
chmod 600 "$tmp/secrets"
# As it is, and as a job's folder has it for a moment.
printf '%s\n' "$secret" "$(printf %s "$secret" | base64)" >"$tmp/canaries"
trap '"$BASCULE" lab down >/dev/null 2>&1; "$BASCULE" exercise stop >/dev/null 2>&1; rm -rf "$tmp"' EXIT

# lab VERSION LANGUAGE [SED-SCRIPT]: bare machines for the example file, changed so
lab()
{
	sh "$top_srcdir/lab/winmodel/lab.sh" down "$world"
	rm -rf "$XDG_STATE_HOME/bascule" "$tmp"/saved.*
	sed "${3-}" "$top_srcdir/etc/hyperv.ini" >"$file"
	setting="$1, $2"
	run env WINMODEL_VERSION="$1" WINMODEL_LANGUAGE="$2" "$BASCULE" lab up "$file"
	[ "$code" = 0 ] && return
	not_ok "$setting: lab up" "$tmp/err"
	finish
}

# What prepares a case has to work, or the case would show nothing.
prepare()
{
	"$@" >"$tmp/prepared" 2>&1 </dev/null || not_ok "prepared: $*" "$tmp/prepared"
}

on() { prepare "$BASCULE" lab ssh "$@"; }
asked() { "$BASCULE" lab ssh "$@" </dev/null 2>&1 | tr -d '\r'; }
control() { prepare sh "$top_srcdir/lab/winmodel/lab.sh" control "$world" "$@"; }

# console VERB WORDS…
console()
{
	verb=$1
	shift
	case $verb in apply | teardown | drill) set -- "$@" --yes --secrets="$tmp/secrets" ;; esac
	run "$BASCULE" "$verb" "$file" --world=lab "$@"
	cat "$tmp/err" >>"$tmp/out"
}

printed() { tr -s ' \n' ' ' <"$tmp/out" | grep -q -- "$1"; }
accidents() { tr -d '\n' <"$world/world.json" | sed 's/.*"Accidents": *\[ *\([^]]*\)\].*/\1/'; }

# judged NAME: by the code of the command before it
judged()
{
	# shellcheck disable=SC2181
	[ $? != 0 ] || {
		ok "$setting: $1"
		return
	}
	{
		awk '/^[^ ]/ { shown = !/^(ok|changed|undone|warning|waiting) / && (!/^\{/ || /"error"/) } shown && NF' "$tmp/out" | head -n 24
		grep -m 3 -A 1 '^waiting ' "$tmp/out"
		echo "code $code, accidents: $(accidents)"
		grep -vx 'ready\|ok' "$world/log" | tail -n 10
	} >"$tmp/bad"
	not_ok "$setting: $1" "$tmp/bad"
}

# good NAME [WORDS]: the console has ended well, said so, and harmed nothing
good()
{
	[ "$code" = 0 ] && printed "${2-}" && [ -z "$(accidents)" ]
	judged "$1"
}

# stops NAME WORDS: it has stopped with these words, before any harm
stops()
{
	[ "$code" != 0 ] && printed "$2" && [ -z "$(accidents)" ]
	judged "stops: $1"
}

# applies NAME: and a second time there is nothing to do
applies()
{
	console apply
	good "$1"
	console apply
	good "a second apply finds nothing to do" 'Nothing was changed'
}

owners() { asked hv-1 '@(Get-ClusterGroup) + @(Get-ClusterSharedVolume) | % { $_.Name + " " + $_.OwnerNode.Name }'; }

# applies_after_failover: when every role and disk has changed its owner, there is still nothing to do
applies_after_failover()
{
	boots hv-1 hv-2 >"$tmp/boots"
	owners >"$tmp/owners"
	on hv-1 '$other = @{ "hv-1" = "hv-2"; "hv-2" = "hv-1" }
		Get-ClusterSharedVolume | % { Move-ClusterSharedVolume -Name $_.Name -Node $other[$_.OwnerNode.Name] }
		foreach ($group in @(Get-ClusterGroup)) {
			$to = $other[$group.OwnerNode.Name]
			if ($group.GroupType -ne "VirtualMachine") { Move-ClusterGroup -Name $group.Name -Node $to }
			else { Move-ClusterVirtualMachineRole -Name $group.Name -Node $to -MigrationType Quick }
		}'
	is "$setting: every owner has changed" "$(owners | grep -xFf "$tmp/owners")" ''
	console apply
	good "nothing is to do after the roles and disks have changed their owner" 'Nothing was changed'
	is "$setting: and no node has restarted" "$(boots hv-1 hv-2)" "$(grep -x '[0-9][0-9]*' "$tmp/boots")"
}

# strict [DISK-NUMBER]: the machines log every cmdlet's arguments, and have PowerCLI with its own Get-VM and
# Get-Cluster. The hypervisors have a disk, a VM, a NIC and a firewall rule of their owner's, and the router is an IPv6
# DNS server. No VM boots from the network.
strict()
{
	for strict_machine in srv-clust hv-1 hv-2; do
		control logging $strict_machine
		control powercli $strict_machine
	done
	control bystanders hv-1 "${1-1}"
	control bystanders hv-2 "${1-1}"
	control router-dns fe80::1
	control boot-server off
}

# system_install: into the empty disk of seven
system_install()
{
	control install seven
	prepare eventually nsenter "--net=/proc/$(cat "$world/pid")/ns/net" fping -q 192.168.1.222
}

# The machines, the cluster file and what the console remembers of them.
save()
{
	control save "$1"
	tar -cf "$tmp/saved.$1" -C "$tmp" --exclude=state/bascule/lab/windows state cluster.ini
}

from()
{
	control load "$1"
	find "$XDG_STATE_HOME/bascule" -mindepth 1 -maxdepth 1 ! -name lab -exec rm -rf {} +
	rm -f "$XDG_STATE_HOME/bascule/lab/pins"
	tar -xf "$tmp/saved.$1" -C "$tmp"
	BASCULE_DATADIR=$top_srcdir
}

# spoil FILE SED-SCRIPT: until the next `from` the steps have this mistake
spoil()
{
	if [ "$BASCULE_DATADIR" != "$tmp/spoilt" ]; then
		rm -rf "$tmp/spoilt"
		mkdir "$tmp/spoilt"
		cp -R "$top_srcdir/steps" "$top_srcdir/lab" "$tmp/spoilt"
		chmod -R u+w "$tmp/spoilt"
	fi
	sed -i "$2" "$tmp/spoilt/steps/$1"
	! cmp -s "$tmp/spoilt/steps/$1" "$top_srcdir/steps/$1" || not_ok "$1 can be spoilt by $2"
	BASCULE_DATADIR=$tmp/spoilt
}

# answers NODE QUESTION ANSWER
answers() { [ "$(asked "$1" "$2")" = "$3" ]; }
