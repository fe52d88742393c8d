# The fencing level of two nodes that reserves the LUNs, and its test (docs/dev/reservation.md).
# shellcheck shell=dash

# reservation_luns
# Sets $reserved_luns to the names of the LUNs that the level reserves: first the SBD device that arbitrates, then all
# that the cluster mounts. Reads $luns and $quorum_lun.
reservation_luns()
{
	local luns_name luns_use luns_state
	reserved_luns=$quorum_lun
	while IFS=$bascule_tab read -r luns_name _ _ luns_use _ _ _ luns_state; do
		[ "$luns_state" != present ] || [ "$luns_use" = quorum ] || reserved_luns="$reserved_luns $luns_name"
	done <<-EOF
	$luns
	EOF
}

# reservation_result
# Sets $result to what the test of $dev has found on this node, or to "untested". Reads $disk.
reservation_result()
{
	local result_paths
	result=untested
	proof_file "barred-${dev##*/}"
	[ ! -s "$proof" ] || read -r result result_paths _ <"$proof"
	set -- "/sys/block/$disk"/slaves/*
	[ "$result" != changed ] && [ "${result_paths:-}" = $# ] || result=untested
}

# reservation_explain RESULT NODE LUN
# Warns that the level stays off, and why.
reservation_explain()
{
	case $1 in
	untested | mounted) warn bar-untested "$2" "$3" ;;
	unsupported) warn bar-unsupported "$2" "$3" ;;
	no-reset) warn bar-no-reset "$2" "$3" ;;
	foreign | not-ours) warn bar-foreign "$2" "$3" ;;
	path-down | silent | no-peer) warn bar-silent "$2" "$3" ;;
	*) warn bar-broken "$2" "$3" "$1" ;;
	esac
}

# reservation_obstacle DEVICE…
# True if a reservation of these LUNs would leave something unprotected. Sets $obstacle to the resource's name, or to
# "-" if the cluster does not have two nodes.
reservation_obstacle()
{
	obstacle=$(/usr/local/sbin/bascule-reserved obstacle "$@") || obstacle=-
	obstacle=${obstacle#* }
	[ -n "$obstacle" ]
}

# reservation_off
# Takes the level out of a running cluster, before a LUN, path or node is added. cluster/power restores it.
reservation_off()
{
	local off_levels="//fencing-level[@devices='fencing.reservation']"
	! cluster_up || ! cib_find "$off_levels" || cib_write cibadmin --delete-all --force --xpath "$off_levels" ||
		! cib_find "$off_levels"
}

# reservation_end
# Calls reservation_off, and waits until this node has released what it has reserved: a new path would have no key.
reservation_end() { reservation_off && { until_true 150 reservation_released || fail bar-standing "$node_name"; }; }

# reservation_released
# True unless this node still has to release a key of its own.
reservation_released()
{
	local released_file released_key
	[ -d /run/bascule-reserved ] || return 0
	for released_file in /run/bascule/reserved/due-*; do
		{ read -r _ released_key _ <"$released_file"; } 2>/dev/null || continue
		[ "$released_key" = any ] || return
	done
}
