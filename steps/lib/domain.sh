# The domain controllers, the DNS resolver and Samba.
# shellcheck shell=dash

# dc_find
# Reads $nodes. Sets $dc_addresses to the addresses of all domain controllers, and $dc_fqdn and $dc_address to
# those of the first. Returns 1 if there is none.
dc_find()
{
	local dc_roles dc_name dc_at dc_state
	dc_fqdn=
	dc_address=
	dc_addresses=
	while IFS=$bascule_tab read -r _ dc_roles dc_name _ dc_at dc_state; do
		case ,$dc_roles,$dc_state in
		*,dc,*present) ;;
		*) continue ;;
		esac
		dc_addresses="$dc_addresses${dc_addresses:+ }$dc_at"
		[ -z "$dc_fqdn" ] || continue
		dc_fqdn=$dc_name
		dc_address=$dc_at
	done <<-EOF
	$nodes
	EOF
	[ -n "$dc_fqdn" ]
}

# realm_name
# Sets $realm to the Kerberos realm. Reads $domain_name.
realm_name()
{
	local REPLY
	upper_case "$domain_name"
	realm=$REPLY
}

# resolver_file
# Sets $resolver to the file that configures this node's name servers.
resolver_file()
{
	resolver=/etc/resolv.conf
	[ -L $resolver ] || return 0
	case $(readlink $resolver) in
	*systemd/resolve/*) resolver=/etc/systemd/resolved.conf.d/60-bascule.conf ;;
	esac
}

# resolver_text ADDRESS…
# Prints a configuration with only these name servers. Reads $resolver and $domain_name.
resolver_text()
{
	local resolver_server
	case $resolver in
	*/resolved.conf.d/*)
		text_lines '[Resolve]' "DNS=$*" "Domains=$domain_name"
		return
		;;
	esac
	text_lines '# Written by bascule.' "search $domain_name"
	for resolver_server in "${@:-}"; do
		text_lines "nameserver $resolver_server"
	done
	text_lines 'options timeout:2 attempts:2'
}

# resolver_holds ADDRESS…
# True if the node is configured with exactly these name servers. Sets $resolver.
resolver_holds()
{
	resolver_file
	file_matches "$resolver" resolver_text "$@"
}

# resolver_reload
# Restarts systemd-resolved if $resolver belongs to it, and returns that status.
resolver_reload()
{
	case $resolver in
	*/resolved.conf.d/*) run systemctl restart systemd-resolved ;;
	esac
}

# resolver_rivals FUNCTION
# Calls it for each installed program that would rewrite resolv.conf, with a FILE of its settings, the LINES that stop
# it, and the arguments of systemctl that put them into effect. machines/defaults deals with the DHCP clients.
resolver_rivals()
{
	if have NetworkManager; then
		"$1" /etc/NetworkManager/conf.d/zz-bascule.conf "[main]${bascule_newline}dns=none" \
			reload NetworkManager || return
	fi
	if have rdnssd; then
		"$1" /etc/systemd/system/rdnssd.service.d/60-bascule.conf \
			"[Service]${bascule_newline}ExecCondition=false" stop rdnssd || return
	fi
	[ ! -e /etc/resolvconf.conf ] || "$1" /etc/resolvconf.conf 'resolvconf=NO # bascule'
}

# resolver_stop_rival FILE LINES [VERB UNIT]
# Part of resolver_guard. Returns non-zero on failure.
resolver_stop_rival()
{
	! file_has "$1" "${2##*"$bascule_newline"}" || return 0
	{
		[ ! -e "$1" ] || awk 1 "$1"
		printf '%s\n' "$2"
	} | put_file "$1" 644
	[ $? -ne 2 ] || return 1
	[ $# -lt 4 ] || ! systemctl -q is-active "$4" || run systemctl "$3" "$4"
}

# resolver_free_rival FILE LINES [VERB UNIT]
# Undoes resolver_stop_rival. Only a file without a unit has lines of its owner. Returns non-zero on failure.
resolver_free_rival()
{
	file_has "$1" "${2##*"$bascule_newline"}" || return 0
	if [ $# -lt 4 ]; then
		grep -vxF "$2" "$1" | put_file "$1" 644
		[ $? -ne 2 ]
		return
	fi
	rm -f "$1" || return
	[ "$3" != reload ] || ! systemctl -q is-active "$4" || run systemctl reload "$4"
}

# resolver_guard
# Keeps other programs from rewriting $resolver. Returns non-zero on failure.
resolver_guard() { [ "$resolver" != /etc/resolv.conf ] || resolver_rivals resolver_stop_rival; }

# resolver_put ADDRESS…
# Saves the resolver's configuration, then replaces it. Sets $resolver. Returns non-zero on failure.
resolver_put()
{
	resolver_file
	file_keep resolver "$resolver" && resolver_guard || return
	resolver_text "$@" | put_file "$resolver" 644
	case $? in
	0) resolver_reload ;;
	1) ;;
	*) return 1 ;;
	esac
}

# resolver_back
# Restores what resolver_put saved. Sets $resolver. Returns non-zero on failure.
resolver_back()
{
	resolver_file
	file_back resolver "$resolver" 644 && resolver_reload || return
	file_has /etc/resolv.conf '# Written by bascule.' || resolver_rivals resolver_free_rival
}

# samba_tool ARG…
# Runs samba-tool and returns its status. Each @SECRET@ in the arguments is replaced by the first line of
# stdin, so that the secret does not appear in the process list.
samba_tool()
{
	ran samba-tool "$@"
	python3 -c 'import runpy, shutil, sys
word = sys.stdin.readline().rstrip("\n")
sys.argv = ["samba-tool"] + [arg.replace("@SECRET@", word) for arg in sys.argv[1:]]
runpy.run_path(shutil.which("samba-tool"), run_name="__main__")' "$@"
}
