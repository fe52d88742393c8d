# What the steps of the domain share: Samba as a controller, sssd on a member, and finding an existing domain.

samba_socket=ldapi://%2Fvar%2Flib%2Fsamba%2Fprivate%2Fldap_priv%2Fldapi

# DNS, Kerberos and LDAP listen beyond loopback, and the directory answers.
samba_listens()
{
	samba_open=" $(ss -Hltn 'not src 127.0.0.0/8 and not src [::1]') "
	for samba_port in 53 88 389; do
		case $samba_open in
		*":$samba_port "*) ;;
		*) return 1 ;;
		esac
	done
	samba_ask "$samba_socket" ||
		ldbsearch -H "ldap://127.0.0.1" -b '' -s base defaultNamingContext >/dev/null 2>&1
}

# URL: sets $computers to the machine accounts of the directory, as LDIF.
samba_ask()
{
	! reads_recall "samba_ask $1" || return 0
	computers=$(ldbsearch -H "$1" '(objectClass=computer)' sAMAccountName userAccountControl dNSHostName \
		servicePrincipalName 2>/dev/null) && reads_keep "samba_ask $1" computers
}

# A running Samba answers in less than half the time that opening its database takes.
samba_computers() { samba_ask "$samba_socket" || samba_ask $samba_private/sam.ldb; }

# A provision or a join that was begun and not finished leaves files that look like a domain.
samba_half() { was_has begun && ! was_has provisioned && ! was_has joined; }

samba_clear() { run rm -rf /var/lib/samba/private /var/lib/samba/sysvol /var/lib/samba/*.tdb $samba_conf; }

# Before either: keeps what the package had brought, or clears what an earlier attempt has left.
samba_prepare()
{
	if samba_half; then
		samba_clear
	else
		file_keep smb.conf $samba_conf && file_keep krb5.conf /etc/krb5.conf || return
		tar -C /var/lib/ -cf - samba | was samba.tar || return
		was begun yes || return
		run rm -f $samba_conf
	fi
	mkdir -p $samba_private
}

samba_restore()
{
	run systemctl stop samba-ad-dc 2>&1
	run rm -f $samba_wants/samba-ad-dc.service $samba_dropin
	samba_clear
	was_get samba.tar | tar -C /var/lib/ -xf - || return
	file_back smb.conf $samba_conf 644 && file_back krb5.conf /etc/krb5.conf 644 && resolver_back || return
	for samba_unit in smbd nmbd winbind; do
		[ -z "$(was_get $samba_unit)" ] ||
			run ln -sf /lib/systemd/system/$samba_unit.service $samba_wants/$samba_unit.service
	done
	run systemctl daemon-reload
	was_drop
}

join_conf=/etc/sssd/sssd.conf
join_unit=/etc/systemd/system/sssd.service
join_wants=/etc/systemd/system/multi-user.target.wants/sssd.service

# The unit of the package, taken off the way to the cluster: as it comes, everything that asks for a
# user name at boot waits for it, and the cluster with it.
join_service()
{
	sed -e '/^Before=/d' -e '/^Wants=nss-user-lookup/d' \
		-e '/^\[Unit\]/a # Written by bascule (domain/join).' -e '/^\[Unit\]/a After=pacemaker.service' \
		/lib/systemd/system/sssd.service
	# there it gives up when its provider is not up within seconds, as on a node that is busy starting its cluster
	! debian_is 13 || printf '%s\n' '[Service]' Restart=on-failure RestartSec=30
}

# Is sssd neither on its way nor between two attempts? Beside a virtual machine that starts it may need several.
join_tried() { [ "$(systemctl is-active sssd)" != activating ]; }

# A check waits for that in the first ten minutes of a machine.
join_settled()
{
	now_hundredths
	[ "$hundredths" -ge 60000 ] || join_tried
}

join_put()
{
	join_text=$($1)
	file_keep "$2" "$3" || return
	printf '%s\n' "$join_text" | put_file "$3" "$4"
	[ $? -ne 2 ]
}

# Finds the existing domain through DNS. Sets $dc_fqdn to a controller that answers, and $dc_short to the domain's
# NetBIOS name. Returns 1 if none answers.
domain_find()
{
	local info
	info=$(timeout 60 adcli info "$domain_name" 2>/dev/null) || return 1
	dc_fqdn=$(printf '%s\n' "$info" | sed -n 's/^domain-controller = \([A-Za-z0-9][A-Za-z0-9._-]*\)$/\1/p')
	dc_short=$(printf '%s\n' "$info" | sed -n 's/^domain-short = //p')
	[ -n "$dc_fqdn" ]
}
