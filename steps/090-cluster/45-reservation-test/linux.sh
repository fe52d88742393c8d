barred_proofs=/var/lib/bascule/proof/barred-

# A LUN that the cluster may mount here at any moment needs a drill.
barred_is_in_use()
{
	[ "$1" != "$quorum_lun" ] && cib_read || return
	case $cib_xml in
	*" value=\"$dev\""*) ;;
	*) return 1 ;;
	esac
}

barred_has_all_paths()
{
	for barred_path in "/sys/block/$disk"/slaves/*; do
		! first_line "$barred_path/device/state" || [ "$line" = running ] || return
	done
}

# Sets $barred_all to the devices, $barred_due to those that apply tests, with $barred_lun as the first one's name, and
# $barred_why to "RESULT LUN" of the first that it cannot make pass.
barred_survey()
{
	barred_all='' barred_due='' barred_lun='' barred_why=''
	reservation_luns
	for barred_name in $reserved_luns; do
		lun_named "$barred_name" || todo no-lun "$barred_name" || return
		barred_all=$barred_all${barred_all:+ }$dev
		reservation_result
		[ "$result" != passed ] || continue
		if [ "$result" != untested ] || barred_is_in_use "$barred_name"; then
			[ -n "$barred_why" ] && [ "${barred_why% *}" != untested ] || barred_why="$result $barred_name"
			# Nothing is gained by testing the rest.
			[ "$result" = untested ] || barred_verdict=yes
		elif ! barred_has_all_paths; then
			barred_why=${barred_why:-path-down $barred_name}
		else
			barred_due=$barred_due${barred_due:+ }$dev barred_lun=${barred_lun:-$barred_name}
		fi
	done
	[ -z "${barred_verdict:-}" ] || barred_due=
}

# Sets $barred_surplus to the records of other LUNs. Those would be cleared of keys at each start.
barred_find_surplus()
{
	barred_surplus=
	for barred_file in "$barred_proofs"*; do
		case " $barred_all " in
		*"/${barred_file#"$barred_proofs"} "*) ;;
		*) [ ! -e "$barred_file" ] || barred_surplus="$barred_surplus $barred_file" ;;
		esac
	done
	[ -n "$barred_surplus" ]
}

check()
{
	if [ "$task_undo" = yes ]; then
		barred_all=
		barred_find_surplus || return 7
		return 0
	fi
	value node.barred no
	! by_hand || return 0
	cluster_need && barred_survey || return
	[ -z "$barred_due" ] || todo untested "$node_name" "$barred_lun" || return
	! barred_find_surplus || todo surplus "$node_name" || return
	if [ -n "$barred_why" ]; then
		reservation_explain "${barred_why% *}" "$node_name" "${barred_why#* }"
	else
		value node.barred "$barred_all"
	fi
}

# shellcheck disable=SC2086 # lists of paths without blanks
apply()
{
	barred_survey || return
	! barred_find_surplus || run rm -f $barred_surplus || return
	[ -n "$barred_due" ] || return 0
	cluster_nodes
	for barred_peer in $nodes_in; do
		[ "$barred_peer" = "$node_name" ] || break
	done
	ran bascule-test-reservation prove "$barred_peer" $barred_due
	barred_said=$(/usr/local/sbin/bascule-test-reservation prove "$barred_peer" $barred_due) ||
		fail unfinished "$node_name" "${barred_said##*"$bascule_newline"}"
}

undo() { run rm -f "$barred_proofs"*; }
