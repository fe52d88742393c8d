# Whom the name server asks for names of other domains: $forwarder, "" for nobody.
create_forwarder()
{
	forwarder=$domain_forwarder
	[ -z "$forwarder" ] || return 0
	while read -r create_word create_at _; do
		[ "$create_word" = nameserver ] || continue
		case $create_at in
		127.* | ::1 | "$node_address") ;;
		*) forwarder=$create_at && return ;;
		esac
	done <<-EOF
	$(was_get resolver || cat /etc/resolv.conf 2>/dev/null)
	EOF
}

# create_setting NAME: what smb.conf has for it, in $setting.
create_setting()
{
	setting=$(sed -n "s/^[[:space:]]*$1[[:space:]]*=[[:space:]]*//p" $samba_conf 2>/dev/null)
}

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
	create_setting realm
	[ "$setting" = "$realm" ] || fail other-domain "$setting" "$realm" || return
	create_forwarder
	create_setting 'dns forwarder'
	# Only bascule keeps a record of the earlier DNS server.
	! by_hand || [ -n "$domain_forwarder" ] || forwarder=$setting
	[ "$setting" = "$forwarder" ] || todo forwarder "${forwarder:--}" || return
	resolver_holds "$node_address" || todo resolver || return
	[ -L $samba_wants/samba-ad-dc.service ] || todo not-at-boot || return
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
		--dns-backend=SAMBA_INTERNAL --adminpass=@SECRET@ "--option=interfaces=lo $nic" \
		'--option=bind interfaces only=yes' 2>&1 || fail refused || return
	was provisioned yes
}

# A certificate that is there already: making its own, Samba would keep the directory shut for a
# minute or more on a slow machine.
create_certificate()
{
	create_tls=$samba_private/tls
	[ ! -e $create_tls/cert.pem ] || return 0
	mkdir -p $create_tls && chmod 700 $create_tls || return
	have openssl && (umask 077 && run openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 \
		-nodes -days 3650 -subj "/CN=$node_fqdn" -addext "subjectAltName=DNS:$node_fqdn" \
		-keyout $create_tls/key.pem -out $create_tls/cert.pem) 2>/dev/null &&
		cp $create_tls/cert.pem $create_tls/ca.pem && return
	rm -rf $create_tls
	create_set 'tls enabled' no
}

# create_set NAME VALUE: that one setting of smb.conf; "" takes it away.
create_set()
{
	create_line="/^[[:space:]]*$1[[:space:]]*=/d"
	{
		sed -e "$create_line" -e '/^\[global\]/q' $samba_conf
		[ -z "$2" ] || printf '\t%s = %s\n' "$1" "$2"
		sed -e '1,/^\[global\]/d' -e "$create_line" $samba_conf
	} | put_file $samba_conf 644
	[ $? -ne 2 ]
}

apply()
{
	realm_name
	if [ ! -e $samba_private/sam.ldb ] || samba_half; then
		create_provision || return
	fi
	create_certificate || return
	resolver_put "$node_address" || return
	create_forwarder
	create_set 'dns forwarder' "$forwarder" || return
	samba_start || return
	until_true 600 create_answers || fail silent || return
	create_named || run samba_spnupdate 2>&1
	create_named || fail no-service-name "$node_fqdn"
}

undo()
{
	was_get provisioned >/dev/null || samba_half || return 0
	samba_restore
}
