# Prints the copies of the command whose record has the id $action_text.
discard_list() { leftovers_list | awk -F '\t' -v id="$action_text" '$1 == "leftover" && $4 == id "" { print $3 }'; }

# A drained node is a member, but has no LUNs.
check()
{
	cluster_need || return
	! drained_here || { member no && todo not-quorate "$node_name"; } || return
	discard_left=$(discard_list)
	[ -z "$discard_left" ] || todo left "$discard_left"
}

# A copy stops counting as complete before it loses a file, and its receipt goes last.
apply()
{
	discard_list | while IFS= read -r discard_path; do
		if [ "${discard_path%.part}" = "$discard_path" ]; then
			run mv -T "$discard_path" "$discard_path.clone.part" || exit
			discard_path=$discard_path.clone.part
		fi
		run rm -rf "$discard_path/.complete" "$discard_path/.verified" &&
			run rm -rf "${discard_path:?}"/* "$discard_path" || exit
		[ "${discard_path##*/}" != restore.part ] || rmdir --ignore-fail-on-non-empty "${discard_path%/*}"
	done
}
