# The settings and the service of Samba, on every domain controller.
# shellcheck shell=dash

# $samba_conf
# Its configuration.
samba_conf=/etc/samba/smb.conf

# $samba_private
# The folder of its databases and keys.
samba_private=/var/lib/samba/private

# $samba_wants
# The folder of the units that start at boot.
samba_wants=/etc/systemd/system/multi-user.target.wants

# $samba_dropin
# The file of samba_service.
samba_dropin=/etc/systemd/system/samba-ad-dc.service.d/60-bascule.conf

# samba_nic ADDRESS
# Sets $nic to the NIC that has it in the cluster file.
samba_nic()
{
	while IFS=$bascule_tab read -r nic _ _ samba_at _; do
		[ "${samba_at%/*}" != "$1" ] || return 0
	done <<-EOF
	$nics
	EOF
	return 1
}

# samba_get NAME
# Sets $setting to its value in smb.conf.
samba_get()
{
	local name value
	setting=
	[ -r $samba_conf ] || return 0
	while IFS='=' read -r name value; do
		name=${name#"${name%%[![:space:]]*}"}
		[ "${name%"${name##*[![:space:]]}"}" != "$1" ] || setting=${value#"${value%%[![:space:]]*}"}
	done <$samba_conf
}

# samba_set NAME VALUE
# Writes it into smb.conf. An empty value removes the setting.
samba_set()
{
	local drop="/^[[:space:]]*$1[[:space:]]*=/d"
	samba_get "$1"
	[ "$setting" != "$2" ] || return 0
	{
		sed -e "$drop" -e '/^\[global\]/q' $samba_conf
		[ -z "$2" ] || printf '\t%s = %s\n' "$1" "$2"
		sed -e '0,/^\[global\]/d' -e "$drop" $samba_conf
	} | put_file $samba_conf 644
	[ $? -ne 2 ]
}

# samba_has NAME VALUE
# Returns 7 with a reason if smb.conf has another value.
samba_has()
{
	samba_get "$1"
	[ "$setting" = "$2" ] || todo samba-setting "$node_name" "$1" "${setting:--}" "${2:--}"
}

# samba_forwarder [FORWARDER]
# Sets $forwarder to the DNS server for other domains, or to nothing. It is that of the cluster file, the first
# controller's, this node's earlier DNS server, or the present one. Two controllers must not forward to each other.
samba_forwarder()
{
	local earlier
	forwarder=$domain_forwarder
	[ -z "$forwarder" ] || return 0
	samba_get 'dns forwarder'
	bascule_was
	earlier=$(sed -sn '/^# Written by bascule/,$d; s/^nameserver[[:space:]]*\([^[:space:]]*\).*/\1/p' \
		"$was_dir/resolver" /run/systemd/resolve/resolv.conf 2>/dev/null)
	for forwarder in ${1:-} $earlier $setting; do
		case $forwarder in 127.* | ::1 | *[!0-9A-Fa-f.:]*) continue ;; esac
		word_in "$forwarder" "$servers" || return 0
	done
	forwarder=
}

# samba_settings samba_has|samba_set [FORWARDER]
# Checks or writes the settings of any controller.
# On a hypervisor, the address moves from the NIC to the bridge, and the cluster's address comes and goes beside it.
# Elsewhere the NIC's name will do. Other interfaces that the owner has added stay.
samba_settings()
{
	samba_get interfaces
	word_in "$node_address" "$setting" ||
		{ [ "${node_roles#*hypervisor}" = "$node_roles" ] && samba_nic "$node_address" &&
			word_in "$nic" "$setting"; } ||
		"$1" interfaces "lo $node_address" || return
	samba_get 'bind interfaces only'
	word_in "$setting" 'yes Yes' || "$1" 'bind interfaces only' yes || return
	samba_forwarder "${2:-}"
	"$1" 'dns forwarder' "$forwarder"
}

# samba_servers
# Sets $servers to a controller's DNS servers: itself, then the others. Its cloud guests get the same.
samba_servers()
{
	local address
	dc_find
	servers=$node_address
	for address in $dc_addresses; do
		[ "$address" = "$node_address" ] || servers="$servers $address"
	done
}

# samba_check [FORWARDER]
# Checks what samba_start sets up.
samba_check()
{
	samba_servers
	forwarder=$domain_forwarder
	if by_hand; then
		[ -z "$forwarder" ] || samba_has 'dns forwarder' "$forwarder" || return
	else
		samba_settings samba_has "$@" || return
		[ -n "$forwarder" ] || warn no-forwarder "$node_name" "$domain_name"
	fi
	# shellcheck disable=SC2086 # a list of addresses
	resolver_holds $servers || todo samba-resolver "$node_name" "$servers" || return
	[ -L $samba_wants/samba-ad-dc.service ] || todo samba-disabled
}

# samba_certificate
# A certificate that is there already: making its own, Samba would keep the directory shut for a
# minute or more on a slow machine.
samba_certificate()
{
	samba_tls=$samba_private/tls
	[ ! -e $samba_tls/cert.pem ] || return 0
	mkdir -p $samba_tls && chmod 700 $samba_tls || return
	have openssl && (umask 077 && run openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 \
		-nodes -days 3650 -subj "/CN=$node_fqdn" -addext "subjectAltName=DNS:$node_fqdn" \
		-keyout $samba_tls/key.pem -out $samba_tls/cert.pem) 2>/dev/null &&
		cp $samba_tls/cert.pem $samba_tls/ca.pem && return
	rm -rf $samba_tls
	samba_set 'tls enabled' no
}

# samba_service
# Prints the drop-in that delays Samba until the node has its address.
# Samba looks for its address only once. After a power failure, the LAN's switch may come up later than this node.
samba_service()
{
	text_lines '# Written by bascule.' '[Service]' \
		"ExecStartPre=/bin/sh -c 'ip -o address show to $node_address -tentative | grep -q .'" \
		Restart=on-failure RestartSec=10
}

# samba_start [FORWARDER]
# Configures the controller, which takes the place of the file server's daemons.
samba_start()
{
	samba_servers
	# shellcheck disable=SC2086 # a list of addresses
	resolver_put $servers && samba_certificate && samba_settings samba_set "$@" || return
	samba_service | put_file $samba_dropin 644
	[ $? -ne 2 ] || return 1
	put_file /etc/krb5.conf 644 <$samba_private/krb5.conf
	[ $? -ne 2 ] || return 1
	for samba_unit in smbd nmbd winbind; do
		[ ! -L $samba_wants/$samba_unit.service ] || was "$samba_unit" yes
		run rm -f $samba_wants/$samba_unit.service
	done
	run systemctl stop smbd nmbd winbind 2>/dev/null
	[ "$(readlink /etc/systemd/system/samba-ad-dc.service)" != /dev/null ] ||
		run rm -f /etc/systemd/system/samba-ad-dc.service
	run ln -sf /lib/systemd/system/samba-ad-dc.service $samba_wants/samba-ad-dc.service || return
	run systemctl daemon-reload
	run systemctl restart samba-ad-dc
}
