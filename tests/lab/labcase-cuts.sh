# A case of labcase.sh: the everyday actions while the guest's node has lost one network. It needs two storage
# paths: CASE='two-paths cut-paths', or after `servers`.
# shellcheck shell=sh disable=SC2034,SC2154,SC2317

# works_or_is_refused ACTION OBJECT: true if it worked
works_or_is_refused()
{
	cut_before=$(runs_on)
	cluster "$@" --yes --confirm=seven >"$tmp/out" 2>&1
	cut_code=$?
	tell "$* ends with $cut_code"
	if [ $cut_code = 0 ]; then
		is "$* has done its job" "$([ "$(runs_on)" != "$cut_before" ] && echo yes)" yes
		return 0
	fi
	said "$* is refused" 'Nothing was changed'
	sed 's/^/# /' "$tmp/out"
	is 'and the guest is where it was' "$(runs_on)" "$cut_before"
	return 1
}

# actions_without NETWORK PATTERN-OF-STATUS. The guest is saved when it stops, so it never boots.
actions_without()
{
	cut_node=$(runs_on | xargs)
	lab cut "$cut_node" "$1" off
	wants "status reports that $cut_node has lost $1" 180 operate_says "$2"
	works_or_is_refused move seven
	! works_or_is_refused stop seven || works_or_is_refused start seven
	cut_drained=$(runs_on | xargs)
	works_or_is_refused drain "$cut_drained" || cut_drained=
	lab cut "$cut_node" "$1" on
	[ -z "$cut_drained" ] || did "$cut_drained is resumed" cluster resume "$cut_drained" --stay --yes
	guest_never_restarted
	unharmed
}

# With a token of 3 s, which is changed under the guest.
case_cut_paths()
{
	sed -i 's/^\[cluster\]$/&\ntoken = 3000/' "$file"
	did 'the token is changed' cluster apply --yes
	is 'it is 3 s' "$(token_in_use)" 3000
	for network in storage storage-2; do
		actions_without $network 'Storage paths from .* only 1 of 2'
		at=$cut_node
		wants 'all paths are up' 300 paths_up 8
	done
	actions_without enterprise '1 of the 2 cluster links'
}
