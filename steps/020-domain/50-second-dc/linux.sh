# True if replication works; sets $report. Samba reports a failed attempt until the next one, five minutes later, and
# the reboot of either controller causes one. So the first two are only a warning.
second_follows()
{
	report=$(samba-tool drs showrepl --summary 2>/dev/null)
	case $report in
	*'ALL GOOD'*) ;;
	*[3-9]' consecutive failure'* | *[0-9][0-9]' consecutive failure'*) return 1 ;;
	*' consecutive failure'*) warn retrying "$node_name" ;;
	*) return 1 ;;
	esac
}

# Retries the failing partitions now.
second_catch_up()
{
	local partition
	! second_follows >/dev/null || return 0
	for partition in $(printf '%s\n' "$report" | grep -Ex '(CN|DC)=[A-Za-z0-9=,_-]*' | sort -u); do
		run samba-tool drs replicate "$node_fqdn" "$dc_fqdn" "$partition" 2>&1 </dev/null
	done
	second_follows >/dev/null
}

check()
{
	have samba-tool && have ldbsearch || todo no-package || return
	[ -e $samba_private/sam.ldb ] && ! samba_half || todo no-controller "$node_name" || return
	samba_check "$cluster_forwarder" || return
	samba_listens || todo silent || return
	second_follows || todo apart "$dc_fqdn"
}

# On a member that becomes a controller, this step restores the DNS and Kerberos settings from before the join.
second_take_over()
{
	local file
	bascule_was
	for file in "${was_dir%/*}/domain+join($node_name)"/*; do
		word_in "${file##*/}" 'resolver resolver.none krb5.conf krb5.conf.none' || continue
		was "${file##*/}" <"$file" && rm "$file" || return
	done
}

second_join()
{
	second_password=$(secret domain.admin) || fail no-secret || return
	samba_nic "$node_address" || fail no-address "$node_address" || return
	samba_prepare || return
	printf '%s\n' "$second_password" | samba_tool domain join "$domain_name" DC "--server=$dc_fqdn" \
		-UAdministrator --password=@SECRET@ --dns-backend=SAMBA_INTERNAL \
		"--option=interfaces=lo $node_address" '--option=bind interfaces only=yes' 2>&1 ||
		fail refused "$dc_fqdn" || return
	was joined yes
}

apply()
{
	dc_find
	if [ ! -e $samba_private/sam.ldb ] || samba_half; then
		# While it joins, only the first controller knows the domain.
		second_take_over && resolver_put "$dc_address" || return
		second_join || return
	fi
	samba_start "$cluster_forwarder" || return
	until_true 120 samba_listens || fail silent || return
	run samba_dnsupdate 2>&1
	run samba_spnupdate 2>&1
	until_true 60 second_catch_up || fail apart "$dc_fqdn"
}

undo()
{
	was_get joined >/dev/null || samba_half || return 0
	dc_find
	if second_password=$(secret domain.admin) && systemctl -q is-active samba-ad-dc; then
		printf '%s\n' "$second_password" | samba_tool domain demote "--server=$dc_fqdn" -UAdministrator \
			--password=@SECRET@ 2>&1 || warn left "$node_name"
	else
		warn left "$node_name"
	fi
	samba_restore
}
