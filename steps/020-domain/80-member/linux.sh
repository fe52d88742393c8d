# Without dyndns_update = false, sssd would write the node's addresses into the domain's DNS.
member_sssd()
{
	printf '%s\n' '# Written by bascule (domain/member).' '[sssd]' "domains = $domain_name" 'services = nss, pam' \
		"[domain/$domain_name]" 'id_provider = ad' 'offline_timeout = 10' \
		'access_provider = simple' "simple_allow_groups = $domain_logins" "ad_hostname = $node_fqdn" \
		'dyndns_update = false' 'use_fully_qualified_names = false' \
		'fallback_homedir = /home/%u' 'default_shell = /bin/bash' 'cache_credentials = true'
}

# The site's reverse zones may be missing or wrong.
member_krb5()
{
	printf '%s\n' '# Written by bascule (domain/member).' '[libdefaults]' "	default_realm = $realm" \
		'	dns_lookup_realm = false' '	dns_lookup_kdc = true' '	rdns = false'
}

member_files()
{
	file_is /etc/krb5.conf "$(member_krb5)" && file_is $join_conf "$(member_sssd)" &&
		file_is $join_unit "$(join_service)"
}

# A new account may not have reached every controller yet, so the one that created it is asked too.
member_valid()
{
	[ -e /etc/krb5.keytab ] || return 1
	adcli testjoin -D "$domain_name" -S "$dc_fqdn" >/dev/null 2>&1 && return
	member_first=$(was_get controller) && adcli testjoin -D "$domain_name" -S "$member_first" >/dev/null 2>&1
}

member_group() { getent -s sss group "$domain_logins" >/dev/null; }

member_elsewhere()
{
	other=$(sed -n 's/^domains *= *//p' $join_conf 2>/dev/null | tr '[:upper:],' '[:lower:] ')
	[ -n "$other" ] && ! word_in "$(printf %s "$domain_name" | tr '[:upper:]' '[:lower:]')" "$other"
}

check()
{
	still_ours applied || return
	[ "$task_undo" != yes ] || return 0
	have adcli && [ -e /lib/systemd/system/sssd.service ] || todo no-package || return
	! member_elsewhere || fail other-domain "$node_name" "$other" "$domain_name" || return
	realm_name
	[ -e /etc/krb5.keytab ] || todo no-member "$node_name" "$domain_name" || return
	domain_find || fail not-found "$node_name" "$domain_name" || return
	member_valid || todo no-member "$node_name" "$domain_name" || return
	member_files || todo settings || return
	[ -L $join_wants ] || todo not-at-boot || return
	member_group || { until_settled 180 join_settled && member_group; } ||
		todo no-group "$node_name" "$domain_logins"
}

# COMMAND ARG…: adcli as the join account
member_adcli()
{
	printf %s "$member_password" |
		adcli "$@" -D "$domain_name" -S "$dc_fqdn" -U "$domain_user" --stdin-password 2>&1
}

# Sets $account to none, ours or foreign. An account is ours if its description is the mark that this node saved
# before it joined. Returns 1 if the domain could not be searched.
member_account()
{
	if member_shown=$(member_adcli show-computer "$node_name"); then
		account=foreign
		member_mark=$(was_get mark) || return 0
		case $member_shown in *"$member_mark"*) account=ours ;; esac
		return 0
	fi
	account=none
	case $member_shown in *'No computer account for '*' exists'*) return 0 ;; esac
	printf '%s\n' "$member_shown"
	return 1
}

member_join()
{
	member_password=$(secret domain.admin) || fail no-secret || return
	member_account || fail no-login "$node_name" "$domain_name" "$domain_user" || return
	proof_file domain-account
	[ $account != foreign ] || [ -e "$proof" ] || fail taken "$node_name" "$domain_name" || return
	first_line /proc/sys/kernel/random/uuid && was mark "Created by bascule ($line)" || return
	was controller "$dc_fqdn" && file_keep krb5.keytab /etc/krb5.keytab || return
	run rm -f /etc/krb5.keytab
	member_adcli join --login-type=user --host-fqdn="$node_fqdn" --description="$(was_get mark)" \
		${domain_ou:+--domain-ou="$domain_ou"} ||
		fail refused "$node_name" "$domain_name" "$domain_user" || return
	run rm -f "$proof"
}

apply()
{
	realm_name
	domain_find || fail not-found "$node_name" "$domain_name" || return
	was applied yes && join_put member_krb5 krb5.conf /etc/krb5.conf 644 || return
	member_valid || member_join || return
	if [ -L $join_wants ] && [ ! -e $join_unit ] && [ -e $join_conf ]; then
		was enabled "$(readlink $join_wants)" || return
	fi
	join_put member_sssd sssd.conf $join_conf 600 && join_put join_service sssd.service $join_unit 644 || return
	run ln -sf $join_unit $join_wants || return
	run systemctl daemon-reload
	run systemctl restart sssd || until_settled 480 join_tried
	systemctl -q is-active sssd || fail no-service || return
	# On a busy node SSSD may start offline, and finds no group until it has reached a controller.
	until_true 240 member_group || fail no-group "$node_name" "$domain_logins"
}

member_delete()
{
	member_password=$(secret domain.admin) && domain_find && member_account || return
	case $account in
	ours) member_adcli delete-computer "$node_name" ;;
	foreign) return 1 ;;
	esac
}

# A node that was a member before keeps its account, its keytab and its own sssd.
undo()
{
	was_get applied >/dev/null || return 0
	! was_get mark >/dev/null || member_delete || warn account-left "$node_name"
	if was_get sssd.conf >/dev/null || was_get sssd.conf.none >/dev/null; then
		run systemctl stop sssd 2>&1
		run rm -f $join_wants /var/lib/sss/db/* /var/lib/sss/mc/*
	fi
	file_back sssd.conf $join_conf 600 && file_back sssd.service $join_unit 644 &&
		file_back krb5.keytab /etc/krb5.keytab 600 && file_back krb5.conf /etc/krb5.conf 644 || return
	run systemctl daemon-reload
	if member_unit=$(was_get enabled); then
		run ln -sf "$member_unit" $join_wants && run systemctl start sssd 2>&1 || return
	fi
	was_drop
}
