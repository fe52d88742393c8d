check() { [ -e "$update_list" ] || todo not-fetched "$node_name"; }

fetch_packages()
{
	if [ "$action_option" = reboot ]; then
		mkdir -p "$update_list.apt" && echo '(reboot) - -' >"$update_list.apt/list"
		return
	fi
	update_resolve "$update_list.apt" || return
	if [ ! -s "$update_list.apt/list" ]; then
		update_stale >"$update_list.apt/list"
		return
	fi
	# shellcheck disable=SC2046 # a list of words
	update_apt "$update_list.apt" --download-only --no-remove --allow-change-held-packages install \
		$(sed 's/ .* /=/' "$update_list.apt/list") 2>&1 || fail no-download "$node_name"
}

apply()
{
	[ ! -e "$update_list" ] || return 0
	update_drop || return
	fetch_packages && sync -f "$update_list.apt" && mv "$update_list.apt/list" "$update_list" && return
	update_drop
	return 1
}
