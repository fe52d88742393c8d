# The network card that carries the switch, as the cluster file says: $nic $use $address $gateway.
switch_find()
{
	while IFS=$bascule_tab read -r nic _ use address role gateway; do
		[ "$role" != switch ] || break
	done <<-EOF
	$nics
	EOF
	[ "$role" = switch ] || fail no-card "$node_name" || return
	case $address in -) address= ;; esac
	case ${gateway:--} in -) gateway= ;; esac
	case $hypervisor_switch in
	'' | *[!A-Za-z0-9_.-]* | ????????????????*) fail bad-name "$hypervisor_switch" || return ;;
	esac
	switch_net=/sys/class/net/$hypervisor_switch
	switch_netdev=/etc/systemd/network/04-bascule-switch.netdev
	switch_network=/etc/systemd/network/04-bascule-switch.network
	switch_port=/etc/systemd/network/04-bascule-port.network
	switch_sysctl=/etc/sysctl.d/61-bascule-switch.conf
}

# The bridge has the card's own hardware address: the network around it notices nothing. It forwards
# at once, since nothing behind it can make a loop.
switch_netdev_text()
{
	first_line "/sys/class/net/$nic/address"
	text_lines '# Written by bascule (hypervisors/switch).' '[NetDev]' "Name=$hypervisor_switch" \
		'Kind=bridge' "MACAddress=$line" '[Bridge]' 'STP=no' 'ForwardDelaySec=0' 'MulticastSnooping=no'
}

# A bridge without an address would wait for a router advertisement, and the boot with it. It would
# also give the node an address in the guests' network.
switch_network_text()
{
	text_lines '# Written by bascule (hypervisors/switch).' '[Match]' "Name=$hypervisor_switch" '[Network]' \
		'DHCP=no' ${address:+"Address=$address"} ${gateway:+"Gateway=$gateway"}
	[ "$use" = enterprise ] && [ -n "$address" ] || text_lines 'IPv6AcceptRA=no'
	[ -z "$address" ] || return 0
	text_lines 'LinkLocalAddressing=no' '[Link]' 'RequiredForOnline=no'
}

switch_port_text()
{
	text_lines '# Written by bascule (hypervisors/switch).' '[Match]' "Name=$nic" '[Network]' \
		"Bridge=$hypervisor_switch" 'DHCP=no' 'LinkLocalAddressing=no' 'IPv6AcceptRA=no'
}

# Where another card is in the same subnet, each has to answer for itself alone.
switch_sysctl_text() { nic_arp_lines "$hypervisor_switch"; }

# Another manager that looks after the card; the bridge is to be made there, then.
switch_other() { nic_keeper "$nic" || nic_keeper "$hypervisor_switch"; }

# The address, on LINK, and usable?
switch_address_on() { nic_has "$1" "$address"; }

# The bridge as it is now.
switch_now()
{
	[ -d "$switch_net/bridge" ] || todo no-switch "$hypervisor_switch" || return
	[ -e "$switch_net/brif/$nic" ] || todo no-port "$nic" "$hypervisor_switch" || return
	[ -z "$address" ] || switch_address_on "$hypervisor_switch" ||
		todo no-address "$address" "$hypervisor_switch" || return
	first_line "$switch_net/bridge/stp_state"
	[ "$line" = 0 ] || todo settings "$hypervisor_switch"
}

switch_lasting()
{
	if by_hand; then
		grep -qsxF "Name=$hypervisor_switch" /etc/systemd/network/*.netdev &&
			grep -qsxF "Name=$hypervisor_switch" /etc/systemd/network/*.network &&
			grep -qsxF "Bridge=$hypervisor_switch" /etc/systemd/network/*.network
		return
	fi
	file_matches "$switch_netdev" switch_netdev_text &&
		{ [ "$task_undo" = yes ] || file_matches "$switch_network" switch_network_text; } &&
		file_matches "$switch_port" switch_port_text &&
		file_matches "$switch_sysctl" switch_sysctl_text
}

# Fails if the interface or the bridge is not bascule's to change. Sets $switch_taken to the interface if it has to be
# taken over from ifupdown.
switch_may()
{
	switch_taken=
	if ! nic_keeper "$hypervisor_switch" && ifupdown_yields "$nic"; then
		switch_taken=$nic
	elif switch_other; then
		fail other-manager "$nic" "$other" "$hypervisor_switch"
		return
	fi
	[ ! -e "$switch_net" ] || [ -d "$switch_net/bridge" ] || fail taken "$hypervisor_switch" || return
	if [ -e "/sys/class/net/$nic/master" ] && [ ! -e "$switch_net/brif/$nic" ]; then
		fail bound "$nic" "$(basename "$(readlink "/sys/class/net/$nic/master")")" || return
	fi
	! nic_foreign "$nic" || fail nic-foreign "$node_name" "$nic" "$foreign" || return
	[ -e "$switch_net" ] && [ ! -e "$switch_network" ] || return 0
	! nic_foreign "$hypervisor_switch" || fail nic-foreign "$node_name" "$hypervisor_switch" "$foreign"
}

check()
{
	# A bridge that was there before stays.
	[ "$task_undo" != yes ] || { bascule_was && [ -d "$was_dir" ]; } || return 7
	switch_find || return
	[ -e "/sys/class/net/$nic" ] || fail no-nic "$nic" || return
	if ! switch_now || ! { switch_lasting || switch_other || todo not-lasting "$hypervisor_switch"; }; then
		# The dry run shows what apply would refuse.
		if ! by_hand && switch_may && [ -n "$switch_taken" ]; then
			reason from-ifupdown "$nic" "$hypervisor_switch"
		fi
		return 7
	fi
	network_check || return
	first_line "$switch_net/mtu"
	value node.switch "$hypervisor_switch, MTU $line"
}

# Prints the commands that restore what the first apply found.
switch_back_text()
{
	bascule_was
	for switch_file in netdev network port sysctl; do
		eval "switch_path=\$switch_$switch_file"
		if [ -e "$was_dir/$switch_file" ]; then
			printf '%s\n' "cp $was_dir/$switch_file $switch_path"
		else
			printf '%s\n' "rm -f $switch_path"
		fi
	done
	[ -n "$(was_get bridge)" ] || printf '%s\n' "ip link delete $hypervisor_switch"
	printf '%s\n' 'networkctl reload' "networkctl reconfigure $nic"
}

switch_write()
{
	file_keep "$1" "$2" || return
	printf '%s\n' "$3" | put_file "$2" 644
	[ $? -ne 2 ]
}

files()
{
	switch_netdev_text | show_file "$switch_netdev"
	switch_network_text | show_file "$switch_network"
	switch_port_text | show_file "$switch_port"
	switch_sysctl_text | show_file "$switch_sysctl"
	ifupdown_yields "$nic" || return 0
	for switch_file in $(ifupdown_files "$nic"); do
		ifupdown_without "$nic" "$switch_file" | show_file "$switch_file"
	done
}

# The address leaves the interface before networkd adds it to the bridge, so that the old routes hide no new one.
switch_take()
{
	[ -n "$switch_taken" ] || return 0
	sync "$switch_netdev" "$switch_network" "$switch_port" && was ipv6 "$(ifupdown_ipv6_text "$nic")" &&
		ifupdown_edit ifupdown_without "$nic" && sh -c "$(ifupdown_stop_text "$nic")" 2>&1
}

# A DHCP server may offer another address by now. The bridge then has to stay.
switch_give_back()
{
	network_settle
	ifupdown_edit ifupdown_with "$nic" || return
	sh -c "$(was_get ipv6; ifupdown_start_text "$nic")" 2>&1
	[ -z "$address" ] || until_true 30 switch_address_on "$nic" ||
		fail not-back "$node_name" "$nic" "$address"
}

apply()
{
	switch_find || return
	[ -e "/sys/class/net/$nic" ] || fail no-nic "$nic" || return
	switch_may || return
	switch_undo="ip link delete $hypervisor_switch"
	if [ -e "$switch_net" ]; then
		[ -e "$switch_netdev" ] || was bridge yes
		switch_undo=:
		[ -e "$switch_net/brif/$nic" ] || switch_undo="ip link set dev $nic nomaster"
	fi
	# The texts come first: they are made from the card as it is.
	switch_a=$(switch_netdev_text)
	switch_b=$(switch_network_text)
	switch_c=$(switch_port_text)
	file_keep netdev "$switch_netdev" && file_keep network "$switch_network" &&
		file_keep port "$switch_port" && file_keep sysctl "$switch_sysctl" || return
	network_arm "$(text_lines "$switch_undo" "networkctl reconfigure $nic")" "$switch_taken" || return
	switch_write sysctl "$switch_sysctl" "$(switch_sysctl_text)" &&
		switch_write netdev "$switch_netdev" "$switch_a" &&
		switch_write network "$switch_network" "$switch_b" &&
		switch_write port "$switch_port" "$switch_c" && switch_take && networkd_reload ||
		network_restore || return
	until_true 15 switch_now >/dev/null || { switch_now; network_restore; } || return
	! have sysctl || run sysctl -q -p "$switch_sysctl" 2>&1 || network_restore
}

confirm() { network_confirm; }

undo()
{
	bascule_was
	[ -d "$was_dir" ] || return 0
	switch_find || return
	for switch_guest in "$switch_net"/brif/*; do
		switch_guest=${switch_guest##*/}
		case $switch_guest in
		'*' | "$nic") ;;
		*) fail in-use "$hypervisor_switch" "$switch_guest" || return ;;
		esac
	done
	switch_taken=
	! ifupdown_was_taken "$nic" || switch_taken=$nic
	network_arm "networkctl reconfigure $nic" "$switch_taken" || return
	sh -c "$(switch_back_text)" 2>&1
	[ -z "$switch_taken" ] || switch_give_back || network_restore || return
	until_true 15 switch_gone || fail still-there "$hypervisor_switch" || network_restore || return
	was_drop
}

switch_gone()
{
	[ -z "$(was_get bridge)" ] || return 0
	[ ! -e "$switch_net" ] || return
	[ -z "$address" ] || switch_address_on "$nic"
}
