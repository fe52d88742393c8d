# DNS servers that find the domain are left alone, unless this step set them and the cluster file now names others.
# shellcheck disable=SC2086 # a list of addresses
find_outdated() { [ -n "$domain_servers" ] && was_get applied >/dev/null && ! resolver_holds $domain_servers; }

check()
{
	still_ours applied || return
	[ "$task_undo" != yes ] || return 0
	have adcli || todo no-package || return
	! find_outdated || todo servers "$node_name" "$domain_servers" || return
	if ! domain_find; then
		[ -z "$domain_servers" ] || was_get applied >/dev/null ||
			todo servers "$node_name" "$domain_servers" || return
		todo not-found "$node_name" "$domain_name"
		return
	fi
	value node.controller "$dc_fqdn"
	! ports_closed 10 "$dc_fqdn" tcp/88 tcp/389 tcp/464 || warn closed "$node_name" "$dc_fqdn" "$closed"
}

apply()
{
	find_outdated || ! domain_find || return 0
	[ -n "$domain_servers" ] || fail not-found "$node_name" "$domain_name" || return
	resolver_file
	find_before=$(cat "$resolver" 2>/dev/null)
	find_again=$(was_get applied)
	# shellcheck disable=SC2086 # a list of addresses
	was applied yes && resolver_put $domain_servers || return
	! domain_find || return 0
	# Wrong servers must not leave the node without DNS.
	if [ -n "$find_again" ]; then
		printf '%s\n' "$find_before" | put_file "$resolver" 644 && resolver_reload
	else
		undo
	fi
	fail wrong-servers "$node_name" "$domain_name" "$domain_servers"
}

undo() { resolver_back && was_drop; }
