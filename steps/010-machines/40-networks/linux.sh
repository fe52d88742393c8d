networks_file=/etc/sysctl.d/60-bascule-arp.conf

# The NICs of this machine that share a subnet with another of its NICs: $twins.
networks_twins()
{
	twins=
	twin_seen=' '
	while IFS=$bascule_tab read -r twin_nic twin_network _ twin_address _; do
		case ${twin_address:--} in
		-) continue ;;
		esac
		case $twin_seen in
		*" $twin_network="*)
			twin_first=${twin_seen#* "$twin_network"=}
			twin_first=${twin_first%% *}
			case " $twins " in
			*" $twin_first "*) ;;
			*) twins="$twins $twin_first" ;;
			esac
			twins="$twins $twin_nic"
			;;
		*) twin_seen="$twin_seen$twin_network=$twin_nic " ;;
		esac
	done <<-EOF
	$nics
	EOF
	twins=${twins# }
}

# One line for each setting: the NIC answers for its own addresses alone.
networks_lines()
{
	for twin in $twins; do
		nic_arp_lines "$twin"
	done
}

networks_advice()
{
	advice_uses=' '
	while IFS=$bascule_tab read -r advice_name advice_use _; do
		[ -n "$advice_name" ] || continue
		advice_uses="$advice_uses$advice_use "
	done <<-EOF
	$networks
	EOF
	case $advice_uses in *' enterprise '*) ;; *) warn no-enterprise ;; esac
	case $advice_uses in *' heartbeat '*) ;; *) warn no-heartbeat ;; esac
	case $advice_uses in *' storage '*) ;; *) warn no-storage ;; esac
}

check()
{
	[ "$task_undo" != yes ] || [ -e "$networks_file" ] || return 7
	networks_twins
	networks_advice
	[ -n "$twins" ] || return 0
	file_matches "$networks_file" networks_lines || todo arp "$twins" || return
	for twin in $twins; do
		first_line "/proc/sys/net/ipv4/conf/$twin/arp_ignore"
		[ "$line" = 1 ] || todo arp "$twin" || return
		first_line "/proc/sys/net/ipv4/conf/$twin/arp_announce"
		[ "$line" = 2 ] || todo arp "$twin" || return
	done
	network_check
}

files() { networks_lines | show_file "$networks_file"; }

# Prints the commands that restore the present settings.
networks_back()
{
	for twin in $twins; do
		for file in "/proc/sys/net/ipv4/conf/$twin/arp_ignore" "/proc/sys/net/ipv4/conf/$twin/arp_announce"; do
			! first_line "$file" || echo "echo $line >$file"
		done
	done
}

networks_write()
{
	networks_lines | put_file "$networks_file" 644
	[ $? -ne 2 ] || return 1
	for twin in $twins; do
		echo 1 >"/proc/sys/net/ipv4/conf/$twin/arp_ignore" || return
		echo 2 >"/proc/sys/net/ipv4/conf/$twin/arp_announce" || return
	done
}

apply()
{
	networks_twins
	[ -n "$twins" ] || return 0
	# The admin host's ARP cache would hide this loss until after the confirmation.
	for twin in $twins; do
		first_line "/sys/class/net/$twin/carrier" || continue
		[ "$line" = 1 ] || fail unplugged "$node_name" "$twin" || return
	done
	network_arm "$(networks_back)" || return
	networks_write || network_restore
}

confirm() { network_confirm; }

undo()
{
	networks_twins
	run rm -f "$networks_file"
	for twin in $twins; do
		echo 0 >"/proc/sys/net/ipv4/conf/$twin/arp_ignore"
		echo 0 >"/proc/sys/net/ipv4/conf/$twin/arp_announce"
	done
}
