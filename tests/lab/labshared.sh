# What flow.test and the named lab cases share. Read after lib.sh; $images is the user's cache folder.
# shellcheck shell=sh disable=SC2034,SC2154

# Where the finished cluster is kept, running, as a start state of the exercises.
lab_variant=${BASCULE_LAB_DEBIAN:-13}${BASCULE_LAB_KVM:+-kvm-$BASCULE_LAB_KVM}${EARLIER:+-earlier}
lab_cases=${BASCULE_CASES:-$images/bascule/cases$lab_variant}
lab_checkpoint=linux-whole
[ "${DOMAIN:-}" != none ] || lab_checkpoint=linux-no-domain

# Prints the tutorial's cluster file, without its domain if DOMAIN=none.
lab_tutorial()
{
	if [ "${DOMAIN:-}" = none ]; then
		sed -e '/^\[domain\]/,/^$/c [domain]\nmode = none\n' -e 's/^roles = dc /roles = /' \
			"$top_srcdir/etc/tutorial.ini"
	else
		cat "$top_srcdir/etc/tutorial.ini"
	fi
}

# guest_is_confined NODE DOMAIN. A host that has KVM need not offer it to the nodes.
guest_is_confined()
{
	lab ssh "$1" "virsh 'dominfo $2; qemu-monitor-command $2 --hmp info kvm'" </dev/null >"$tmp/guest" 2>&1
	says "AppArmor confines $2" '(enforcing)' "$tmp/guest"
	if [ "${BASCULE_LAB_KVM:-on}" = on ] && lab status | grep -qw tcg; then
		says "$2 runs under KVM" 'kvm support: enabled' "$tmp/guest"
	fi
}

# The kernel's log covers the time since each machine's last boot.
nothing_denied()
{
	for denied_on in srv-clust hv-1 hv-2; do
		lab ssh $denied_on dmesg </dev/null 2>/dev/null | sed -n "s/.*apparmor=.DENIED./$denied_on:/p"
	done >"$tmp/denied"
	none 'AppArmor has denied nothing' "$tmp/denied"
}

lab_case_names()
{
	sed -n 's/^case_\([a-z_]*\)().*/\1/p' "$top_srcdir"/tests/lab/labcase*.sh | tr '_\n' '- '
}

# lab_secrets FILE: the passwords of the exercises, so that a checkpoint made by either fits both
lab_secrets()
{
	(umask 077 && printf '%s = Practice.2026\n' domain.admin fence.bmc-1.password fence.bmc-2.password >"$1")
}

# drilled DRILL NODE [OPTION]: runs the drill and judges its exit code. Emulation excuses one condition, the
# limit of the downtime: emulated nodes that share two processors are slower than any prediction.
drilled()
{
	drilled_from=$(date +%s)
	drilled_code=0
	cluster drill "$1" --yes --node="$2" ${3:+"$3"} >"$tmp/out" 2>&1 || drilled_code=$?
	echo "# the drill $1: code $drilled_code, $(($(date +%s) - drilled_from)) s"
	grep '^FAILED ' "$tmp/out" >"$tmp/failed"
	sed 's/^/# /' "$tmp/failed"
	sed -n '/ measured /,/ probes lost/s/^/# /p' "$tmp/out"
	if [ $drilled_code = 0 ]; then
		ok "the drill $1 passes"
	elif [ $drilled_code = 1 ] && [ -s "$tmp/failed" ] && ! grep -qv 'downtime was .*(limit: ' "$tmp/failed" &&
		lab status | grep -qw tcg; then
		ok "the drill $1 passes, except for the limit of its downtime (emulation)"
	else
		not_ok "the drill $1 passes" "$tmp/out"
	fi
	grep '^ok ' "$tmp/out" >"$tmp/passed"
	says "the drill $1 loses no confirmed write" 'confirmed writes, none lost' "$tmp/passed"
	says 'the VM runs on one node only' 'runs on one node only' "$tmp/passed"
}
