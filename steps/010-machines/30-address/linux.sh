# A NIC that is a port of a bridge by now keeps its address on the bridge: $link has it then.
address_link()
{
	link=$1
	[ -e "/sys/class/net/$1/master" ] || return 0
	for link in /sys/class/net/*; do
		[ ! "$link" -ef "/sys/class/net/$1/master" ] || break
		link=$1
	done
	link=${link##*/}
}

# Does $link have the address, usable (past duplicate detection)?
address_there() { nic_has "$link" "$1"; }

address_file() { file=/etc/systemd/network/05-bascule-$1.network; }

# NIC USE ADDRESS GATEWAY
address_text()
{
	text_lines '# Written by bascule (machines/address).' '[Match]' "Name=$1"
	[ "$2" != heartbeat ] || text_lines '[Link]' 'RequiredForOnline=no'
	text_lines '[Network]' "Address=$3" 'DHCP=no'
	[ "$2" = enterprise ] || text_lines 'IPv6AcceptRA=no'
	case ${4:--} in
	-) ;;
	*) text_lines "Gateway=$4" ;;
	esac
}

# todo|fail NIC: there is no such card; a card may have other names, under which it cannot be set up.
address_no_nic()
{
	cards=
	for card in /sys/class/net/*; do
		[ ! -e "$card/device" ] || cards="$cards${cards:+, }${card##*/}"
	done
	card=$(ip -o link show dev "$2" 2>/dev/null)
	card=${card#*: }
	if [ -n "$card" ]; then
		hint also-named "$2" "${card%%[:@]*}"
	elif [ -n "$cards" ]; then
		hint cards "$node_name" "$cards"
	fi
	"$1" no-nic "$2" "$node_name"
}

# NIC ADDRESS: warns of an address from DHCP.
address_leased()
{
	if [ "$1" = "${address_taken:-}" ]; then
		warn becomes-static "$node_name" "$1" "$2"
	else
		warn leased "$node_name" "$link" "$2"
	fi
}

# NIC USE ADDRESS GATEWAY: one row; ends with a reason unless it holds.
address_holds()
{
	[ -e "/sys/class/net/$1" ] || address_no_nic todo "$1" || return
	address_link "$1"
	address_file "$1"
	if ! address_there "$3"; then
		# networkd takes the address off a card that has lost its signal.
		[ ! -e "$file" ] || ! first_line "/sys/class/net/$1/carrier" || [ "$line" = 1 ] || todo no-carrier "$1" || return
		todo no-address "$1" "$3"
		return
	fi
	case " $nic_flags " in
	*' dynamic '*) address_leased "$1" "$3" ;;
	esac
	[ "$link" = "$1" ] || return 0
	if [ -e "$file" ]; then
		file_matches "$file" address_text "$@" || todo changed "$1" "$3"
	else
		nic_keeper "$1" || todo not-lasting "$1" "$3"
	fi
}

# A session of the console that would be cut: its address is on the NIC and not the wanted one.
address_cuts()
{
	cuts=
	while read -r cuts_local; do
		case "$address_have" in
		*" $cuts_local/"*) [ "$cuts_local" = "${2%/*}" ] || cuts=$cuts_local ;;
		esac
	done <<-EOF
	$(ssh_doors)
	EOF
	[ -n "$cuts" ]
}

# Did this step write any of the files? What somebody else has set up stays.
address_ours()
{
	while IFS=$bascule_tab read -r nic _; do
		address_file "$nic"
		[ ! -e "$file" ] || return 0
	done <<-EOF
	$nics
	EOF
	return 7
}

# Sets $address_taken to the interface that hypervisors/switch will take over from ifupdown. With any other manager,
# the bridge has to be made there. That is reported now, before the packages and the domain.
address_switch()
{
	case ,${node_roles:-}, in *,hypervisor,*) ;; *) return 0 ;; esac
	while IFS=$bascule_tab read -r nic _ _ address role gateway; do
		[ "$role" = switch ] || continue
		[ ! -e "/sys/class/net/$hypervisor_switch/brif/$nic" ] || continue
		nic_keeper "$nic" || continue
		[ "$other" = ifupdown ] || fail make-bridge "$node_name" "$nic" "$other" "$hypervisor_switch" || return
		if ifupdown_is_plain "$nic"; then
			address_taken=$nic
			continue
		fi
		case $address in
		-) stanza='inet manual' ;;
		*:*) stanza="inet6 static; address $address" ;;
		*) stanza="inet static; address $address" ;;
		esac
		[ "${gateway:--}" = - ] || stanza="$stanza; gateway $gateway"
		stanza="iface $nic inet manual; auto $hypervisor_switch; iface $hypervisor_switch $stanza"
		stanza="$stanza; bridge_ports $nic; bridge_hw $nic; bridge_stp off; bridge_fd 0"
		fail ifupdown-bridge "$node_name" "$nic" "$hypervisor_switch" "$stanza" || return
	done <<-EOF
	$nics
	EOF
}

# NIC ADDRESS: fails if the interface is not bascule's to change. Reads $link and $file.
address_may()
{
	[ "$link" = "$1" ] || fail bridged "$1" "$link" "$2" || return
	! nic_keeper "$1" || fail other-manager "$1" "$other" "$2" || return
	address_have=$(ip -o address show dev "$1")
	! address_cuts "$1" "$2" || fail would-cut "$1" "$cuts" "$2" || return
	nic_foreign "$1" || return 0
	[ -e "$file" ] || fail nic-foreign "$node_name" "$1" "$foreign" || return
	warn would-remove "$node_name" "$1" "$foreign"
}

# all|existing: sets $address_new to those interfaces that need a change. Fails if one of them may not be changed.
address_plan()
{
	address_new=
	while IFS=$bascule_tab read -r nic _ use address _ gateway; do
		[ "${address:--}" != - ] || continue
		! address_holds "$nic" "$use" "$address" "$gateway" >/dev/null || continue
		[ -e "/sys/class/net/$nic" ] || [ "$1" = all ] || continue
		[ -e "/sys/class/net/$nic" ] || address_no_nic fail "$nic" || return
		address_may "$nic" "$address" || return
		address_new="$address_new $nic"
	done <<-EOF
	$nics
	EOF
}

address_all_hold()
{
	while IFS=$bascule_tab read -r nic _ use address _ gateway; do
		[ "${address:--}" = - ] || address_holds "$nic" "$use" "$address" "$gateway" || return
	done <<-EOF
	$nics
	EOF
}

check()
{
	if [ "$task_undo" = yes ]; then
		address_ours && address_all_hold
		return
	fi
	by_hand || address_switch || return
	if address_all_hold; then
		network_check
		return
	fi
	# The dry run shows what apply would refuse or remove. A bond or VLAN may still be to come.
	by_hand || address_plan existing
	return 7
}

files()
{
	while IFS=$bascule_tab read -r nic _ use address _ gateway; do
		[ "${address:--}" != - ] && ! address_holds "$nic" "$use" "$address" "$gateway" >/dev/null || continue
		address_file "$nic"
		address_text "$nic" "$use" "$address" "$gateway" | show_file "$file"
	done <<-EOF
	$nics
	EOF
}

address_write()
{
	while IFS=$bascule_tab read -r nic _ use address _ gateway; do
		word_in "${nic:--}" "$address_new" || continue
		address_file "$nic"
		if [ -e "$file" ]; then was "$nic.network" <"$file"; fi
		address_text "$nic" "$use" "$address" "$gateway" | put_file "$file" 644
		[ $? -ne 2 ] || return 1
	done <<-EOF
	$nics
	EOF
	networkd_reload || return
	until_true 20 address_all_hold >/dev/null && return
	for nic in $address_new; do
		first_line "/sys/class/net/$nic/carrier"
		[ "$line" = 1 ] || fail no-carrier "$nic" || return
	done
	address_all_hold
}

apply()
{
	address_plan all || return
	[ -n "$address_new" ] || return 0
	network_arm || return
	address_write || network_restore
}

confirm() { network_confirm; }

undo()
{
	network_arm || return
	while IFS=$bascule_tab read -r nic _; do
		address_file "$nic"
		[ -e "$file" ] || continue
		if was_get "$nic.network" >/dev/null; then
			was_get "$nic.network" | put_file "$file" 644
		else
			run rm -f "$file"
		fi
	done <<-EOF
	$nics
	EOF
	run networkctl reload || network_restore || return
	network_settle
	was_drop
}
