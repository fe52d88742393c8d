# ADDRESS…: true if one of them is a VM's. Adds that VM's name to $inside.
domains_is_vm()
{
	while IFS=$bascule_tab read -r domains_vm _ _ domains_at domains_state; do
		[ "$domains_state" = present ] && word_in "$domains_at" "$*" || continue
		word_in "$domains_vm" "$inside" || inside="$inside${inside:+ }$domains_vm"
		return 0
	done <<-EOF
	$vms
	EOF
	return 1
}

# LINES: true if there are machines, one a line with its addresses, and all are VMs. Sets $inside to their names.
domains_all_vms()
{
	inside=
	while read -r domains_machine; do
		domains_is_vm "$domains_machine" || return
	done <<-EOF
	$1
	EOF
}

# NAME: true if it is in the production domain. The cluster's domain may be a subdomain of that.
domains_is_production()
{
	domains_name=.$(printf %s "${1%.}" | tr '[:upper:]' '[:lower:]')
	case $domains_own in
	*"$domains_other") case $domains_name in *"$domains_own") return 1 ;; esac ;;
	esac
	case $domains_name in *"$domains_other") ;; *) return 1 ;; esac
}

domains_resolvers()
{
	domains_file=/etc/resolv.conf
	case $(readlink $domains_file) in *systemd/resolve/*) domains_file=/run/systemd/resolve/resolv.conf ;; esac
	sed -n 's/^nameserver[[:space:]]*//p' $domains_file
}

domains_time()
{
	[ -n "$cluster_ntp" ] || return 0
	for domains_server in $cluster_ntp; do
		domains_is_production "$domains_server" || domains_is_vm "$domains_server" || return 0
	done
	warn needs-time "$cluster_ntp"
}

domains_fences()
{
	while IFS=$bascule_tab read -r domains_device domains_key domains_value; do
		case $domains_key in ip | ipaddr) ;; *) continue ;; esac
		! domains_is_production "$domains_value" || warn needs-fence "$domains_device" "$domains_value"
	done <<-EOF
	$fence_params
	EOF
}

check()
{
	domains_own=.$(printf %s "$domain_name" | tr '[:upper:]' '[:lower:]')
	domains_other=.$(printf %s "$domain_production" | tr '[:upper:]' '[:lower:]')
	domains_found=$(step_python "$domain_production")
	if [ -z "$domains_found" ]; then
		warn unresolved "$node_name" "$domain_production"
	elif domains_all_vms "$domains_found"; then
		warn all-vms "$domain_production" "$inside"
	fi
	! domains_all_vms "$(domains_resolvers)" || warn needs-dns "$node_name" "$inside"
	! grep -qisF "[domain/$domain_production]" /etc/sssd/sssd.conf ||
		warn needs-member "$node_name" "$domain_production"
	domains_time
	domains_fences
}
