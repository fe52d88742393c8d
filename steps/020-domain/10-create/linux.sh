# Asks the directory by its protocol, and Kerberos for a ticket of the machine itself.
create_answers()
{
	samba_listens || return
	upper_case "$node_name"
	KRB5CCNAME=MEMORY: kinit -k -t $samba_private/secrets.keytab "$REPLY\$@$realm" 2>/dev/null
}

# Without a service name for LDAP in the directory no machine can join. Samba registers it by
# itself, but gives up after 20 seconds, which is too soon for a slow machine.
create_named()
{
	samba_computers && printf '%s\n' "$computers" | awk -v RS= -v name="$node_name" -v fqdn="$node_fqdn" '
		{ record = tolower($0) "\n"; gsub(/\n /, "", record) }
		index(record, "\nsamaccountname: " tolower(name) "$\n") &&
			index(record, "\nserviceprincipalname: ldap/" tolower(fqdn) "\n") { found = 1 }
		END { exit !found }'
}

check()
{
	have samba-tool && have ldbsearch || todo no-package || return
	realm_name
	[ -e $samba_private/sam.ldb ] && ! samba_half || todo no-domain "$domain_name" || return
	samba_get realm
	[ "$setting" = "$realm" ] || fail other-domain "$setting" "$realm" || return
	samba_check '' || return
	value cluster.forwarder "${forwarder:--}"
	create_answers || todo silent || return
	create_named || todo no-service-name "$node_fqdn"
}

# Fails if another controller of the cluster file runs already: this node would create a second domain of that name.
create_alone()
{
	dc_find
	for create_other in $dc_addresses; do
		[ "$create_other" != "$node_address" ] || continue
		ports_closed 3 "$create_other" tcp/389 || fail exists "$create_other" "$node_name" || return
	done
}

create_provision()
{
	create_alone || return
	create_password=$(secret domain.admin) || fail no-secret || return
	samba_nic "$node_address" || fail no-address "$node_address" || return
	samba_prepare || return
	create_ip=--host-ip
	case $node_address in *:*) create_ip=--host-ip6 ;; esac
	# minutes of a processor, and disks that this machine serves do not wait for it
	renice -n 10 -p $$ >/dev/null
	printf '%s\n' "$create_password" | samba_tool domain provision --use-rfc2307 "--realm=$realm" \
		"--domain=$domain_netbios" "--host-name=$node_name" "$create_ip=$node_address" --server-role=dc \
		--dns-backend=SAMBA_INTERNAL --adminpass=@SECRET@ "--option=interfaces=lo $node_address" \
		'--option=bind interfaces only=yes' 2>&1 || fail refused || return
	was provisioned yes
}

apply()
{
	realm_name
	if [ ! -e $samba_private/sam.ldb ] || samba_half; then
		create_provision || return
	fi
	samba_start '' || return
	until_true 600 create_answers || fail silent || return
	create_named || run samba_spnupdate 2>&1
	create_named || fail no-service-name "$node_fqdn"
}

undo()
{
	# This may be the second controller, after the first has died.
	was_has begun || local bascule_task="domain/second-dc($node_name)"
	was_has provisioned || was_has joined || samba_half || return 0
	samba_restore
}
