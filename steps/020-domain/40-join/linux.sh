# A controller has its account, DNS servers and Kerberos settings already, and only needs sssd for logins.
# Joining it, or letting sssd renew its password, would lock Samba out of its own account.
join_is_controller() { [ "$node_dc" != none ]; }

# A controller that was slow once is asked again after seconds: by itself sssd waits a minute and more,
# longer than apply waits for the administrator. Who may log in is a group: otherwise every account of the domain could.
join_sssd()
{
	local servers="_srv_, $dc_fqdn"
	! join_is_controller || servers="$node_fqdn, _srv_"
	text_lines '# Written by bascule (domain/join).' '[sssd]' "domains = $domain_name" 'services = nss, pam' \
		"[domain/$domain_name]" 'id_provider = ad' 'offline_timeout = 10' \
		'access_provider = simple' "simple_allow_groups = $domain_logins" \
		"ad_server = $servers" "ad_hostname = $node_fqdn" 'dyndns_update = false' \
		'use_fully_qualified_names = false' \
		'fallback_homedir = /home/%u' 'default_shell = /bin/bash' 'cache_credentials = true'
	! join_is_controller ||
		text_lines "krb5_keytab = $samba_private/secrets.keytab" 'ad_maximum_machine_account_password_age = 0'
}

join_krb5()
{
	text_lines '# Written by bascule (domain/join).' '[libdefaults]' "	default_realm = $realm" \
		'	dns_lookup_realm = false' '	dns_lookup_kdc = true'
}

join_files()
{
	# shellcheck disable=SC2086 # a list of addresses
	join_is_controller || { resolver_holds $dc_addresses && file_matches /etc/krb5.conf join_krb5; } || return
	file_matches $join_conf join_sssd && file_is $join_unit "$(join_service)"
}

join_valid() { [ -e /etc/krb5.keytab ] && adcli testjoin -D "$domain_name" -S "$dc_fqdn" >/dev/null 2>&1; }

# The administrator as this machine knows him: the same number on all of them, or files on a shared
# disk would belong to different people.
join_known()
{
	join_person=$(getent passwd administrator) || return
	join_person=${join_person#*:*:}
	join_person=${join_person%%:*}
}

# fail|warn: reports the ports of the first controller that this node cannot reach.
join_ports()
{
	ports_closed 10 "$dc_address" udp/53 tcp/53 tcp/88 udp/389 tcp/389 tcp/464 tcp/3268 || return 0
	# shellcheck disable=SC2086 # a list of ports
	ports_rule $closed
	if [ "$1" = fail ]; then
		fail closed "$node_name" "$dc_fqdn" "$closed" "$rule"
	else
		warn closed "$node_name" "$dc_fqdn" "$closed" "$rule"
	fi
}

check()
{
	have adcli && [ -e /lib/systemd/system/sssd.service ] || todo no-package || return
	realm_name
	dc_find
	join_is_controller || [ ! -e $samba_private/sam.ldb ] || fail is-controller "$node_name" || return
	join_files || todo settings || return
	join_is_controller || join_ports warn
	if ! join_is_controller && ! join_valid; then
		adcli info -S "$dc_fqdn" >/dev/null 2>&1 || fail no-controller "$dc_fqdn" || return
		todo no-member "$node_name" "$domain_name" || return
	fi
	[ -L $join_wants ] || todo not-at-boot || return
	join_known || { until_settled 180 join_settled && join_known; } || todo nobody || return
	value node.administrator "$join_person"
}

join_member()
{
	join_password=$(secret domain.admin) || fail no-secret || return
	# A controller that has just started may still be opening its ports.
	join_ports fail >/dev/null || join_ports fail >/dev/null || join_ports fail || return
	# shellcheck disable=SC2086 # a list of addresses
	resolver_put $dc_addresses || return
	join_put join_krb5 krb5.conf /etc/krb5.conf 644 || return
	if ! join_valid; then
		file_keep krb5.keytab /etc/krb5.keytab || return
		run rm -f /etc/krb5.keytab
		printf %s "$join_password" | run adcli join -D "$domain_name" -S "$dc_fqdn" -U Administrator \
			--stdin-password --host-fqdn "$node_fqdn" 2>&1 || fail refused "$node_name" || return
	fi
}

apply()
{
	realm_name
	dc_find
	join_is_controller || join_member || return
	join_put join_sssd sssd.conf $join_conf 600 || return
	join_put join_service sssd.service $join_unit 644 || return
	run ln -sf $join_unit $join_wants || return
	run systemctl daemon-reload
	run systemctl restart sssd || until_settled 480 join_tried
	systemctl -q is-active sssd || fail no-service || return
	until_true 180 join_known || fail nobody
}

# Without the controller the account stays there, disabled by nobody: that is told, and no reason to
# leave this machine half a member.
undo()
{
	bascule_was
	[ -d "$was_dir" ] || return 0
	dc_find
	if ! join_is_controller; then
		join_password=$(secret domain.admin) && printf %s "$join_password" |
			run adcli delete-computer -D "$domain_name" -S "$dc_fqdn" \
				-U Administrator --stdin-password "$node_name" 2>&1 || warn account-left "$node_name"
	fi
	run systemctl stop sssd 2>&1
	run rm -f $join_wants /var/lib/sss/db/* /var/lib/sss/mc/*
	file_back sssd.conf $join_conf 600 && file_back sssd.service $join_unit 644 &&
		file_back krb5.keytab /etc/krb5.keytab 600 && file_back krb5.conf /etc/krb5.conf 644 &&
		resolver_back || return
	run systemctl daemon-reload
	was_drop
}
