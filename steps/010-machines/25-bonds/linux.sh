bonds_folder=/etc/systemd/network
bonds_mark='# Written by bascule (machines/bonds).'

# bonds_each FUNCTION: with $name, $kind, $cards, and the number $vlan; $as is its line.
bonds_each()
{
	while IFS=$bascule_tab read -r name as; do
		[ -n "$name" ] || continue
		# shellcheck disable=SC2086 # its words
		bonds_words $as
		"$1" </dev/null || return
	done <<-EOF
	$node_links
	EOF
}

bonds_words()
{
	kind=$1
	vlan=$2
	[ "$kind" != vlan ] || shift
	shift
	cards=$*
	netdev=$bonds_folder/03-bascule-$name.netdev
}

# A bond that was found may have any mode.
bonds_is_kind()
{
	case $kind in
	bond) [ -d "/sys/class/net/$name/bonding" ] ;;
	lacp) first_line "/sys/class/net/$name/bonding/mode" && [ "${line%% *}" = 802.3ad ] ;;
	bridge) [ -d "/sys/class/net/$name/bridge" ] ;;
	vlan) [ -f /proc/net/vlan/config ] && bonds_is_vlan </proc/net/vlan/config ;;
	esac
}

bonds_is_vlan()
{
	while IFS=' |' read -r bonds_name bonds_vlan bonds_card; do
		[ "$bonds_name,$bonds_vlan,$bonds_card" != "$name,$vlan,$cards" ] || return 0
	done
	return 1
}

bonds_holds()
{
	[ -e "/sys/class/net/$name" ] || todo missing "$node_name" "$name" || return
	bonds_is_kind || fail differs "$name" "$as" || return
	for card in $cards; do
		[ -e "/sys/class/net/$name/lower_$card" ] || todo no-member "$card" "$name" || return
		first_line "/sys/class/net/$card/carrier"
		[ "$line" = 1 ] || warn no-carrier "$card" "$name"
	done
	[ -e "$netdev" ] || nic_keeper "$name" || nic_keeper "$card" || todo not-lasting "$name"
}

check()
{
	if [ "$task_undo" = yes ]; then
		grep -rqsxF "$bonds_mark" $bonds_folder || return 7
		return
	fi
	bonds_each bonds_holds && network_check
	set -- $?
	# The dry run shows what apply would refuse.
	bonds_new=
	[ "$1" != 7 ] || bonds_each bonds_may
	return "$1"
}

# CARD is about to lose its addresses.
bonds_unused()
{
	bonds_has=$(ip -o address show dev "$1" scope global 2>/dev/null)
	[ -n "$bonds_has" ] || return 0
	for door in $(ssh_doors); do
		case $bonds_has in
		*" $door/"*) fail would-cut "$1" "$name" || return ;;
		esac
	done
	cluster_daemons
	[ -z "$daemons" ] || fail cluster-runs "$1" "$node_name"
}

# CARD is about to get a file of this step. The parent of a VLAN keeps one that it has.
bonds_takes()
{
	local master
	[ "$kind" != vlan ] || ! grep -qsxF "Name=$1" "$bonds_folder"/0?-bascule-*.network || return 0
	if [ -e "/sys/class/net/$1/master" ] && [ ! -e "$bonds_folder/03-bascule-$1.network" ]; then
		master=$(readlink "/sys/class/net/$1/master")
		[ "${master##*/}" = "$name" ] || fail enslaved "$1" "${master##*/}" || return
	fi
	bonds_unused "$1" || return
	! nic_foreign "$1" || fail nic-foreign "$node_name" "$1" "$foreign"
}

bonds_may()
{
	! bonds_holds >/dev/null || return 0
	for card in $cards; do
		[ -e "/sys/class/net/$card" ] || word_in "$card" "$bonds_new" || fail no-nic "$card" "$node_name" || return
		! nic_keeper "$card" || fail other-manager "$card" "$other" "$name" || return
		bonds_takes "$card" || return
	done
	! nic_keeper "$name" || fail other-manager "$name" "$other" "$name" || return
	bonds_new="$bonds_new $name"
}

# FILE LINE…
bonds_put()
{
	file=$bonds_folder/$1
	shift
	printf '%s\n' "$bonds_mark" "$@" | put_file "$file" 644
	[ $? -ne 2 ]
}

# RANK CARD [LINE]: up, without an address. Of a card's files the first counts: 03 makes it a member, 04 is the
# virtual switch's, 05 gives it an address, 06 is for when there is no other.
bonds_card()
{
	bonds_put "$1-bascule-$2.network" '[Match]' "Name=$2" '[Link]' RequiredForOnline=no '[Network]' \
		LinkLocalAddressing=no IPv6AcceptRA=no ${3:+"$3"}
}

# A VLAN is named in its card's file, whichever of them that is or will be.
bonds_tag()
{
	for bonds_file in "03-bascule-$cards" "05-bascule-$cards" "06-bascule-$cards" \
		$(printf %s "$nics" | awk -F '\t' -v card="$cards" '$1 == card && $5 == "switch" { print "04-bascule-port" }'); do
		bonds_put "$bonds_file.network.d/$name.conf" '[Network]' "VLAN=$name" || return
	done
	bonds_card 06 "$cards"
}

bonds_make()
{
	word_in "$name" "$bonds_new" || return 0
	case $kind in
	bond) set -- Kind=bond '[Bond]' Mode=active-backup MIIMonitorSec=100ms ;;
	lacp) set -- Kind=bond '[Bond]' Mode=802.3ad MIIMonitorSec=100ms LACPTransmitRate=fast ;;
	bridge) set -- Kind=bridge '[Bridge]' STP=no ForwardDelaySec=0 MulticastSnooping=no ;;
	vlan) set -- Kind=vlan '[VLAN]' "Id=$vlan" ;;
	esac
	bonds_put "${netdev##*/}" '[NetDev]' "Name=$name" "$@" && bonds_card 06 "$name" || return
	for card in $cards; do
		case $kind in
		vlan) bonds_tag ;;
		bridge) bonds_card 03 "$card" "Bridge=$name" ;;
		*) bonds_card 03 "$card" "Bond=$name" ;;
		esac || return
		[ "$kind" = vlan ] || run rm -f "$bonds_folder/05-bascule-$card.network"
	done
}

# A member loses the file with its address.
bonds_removals()
{
	for card in $cards; do
		[ "$kind" = vlan ] || show_file "$bonds_folder/05-bascule-$card.network"
	done
}

files() { bonds_each bonds_removals; }

# Prints the commands that take the new interface, or the new members, away again.
bonds_back()
{
	[ -e "/sys/class/net/$name" ] || echo "ip link delete $name"
	for card in $cards; do
		[ "$kind" != vlan ] && [ ! -e "/sys/class/net/$card/master" ] || continue
		text_lines "ip link set dev $card nomaster" "ip link set dev $card up" "networkctl reconfigure $card"
	done
}

apply()
{
	bonds_new=
	bonds_each bonds_may && network_arm "$(bonds_each bonds_back)" || return
	bonds_each bonds_make && networkd_reload || network_restore || return
	until_true 30 bonds_each bonds_holds >/dev/null || bonds_each bonds_holds || network_restore
}

confirm() { network_confirm; }

bonds_spare() { [ ! -e "$netdev" ] || bonds_unused "$name"; }

bonds_delete() { [ ! -e "$netdev" ] || [ ! -e "/sys/class/net/$name" ] || run ip link delete "$name"; }

bonds_rejoin() { echo "networkctl reconfigure $cards"; }

undo()
{
	bonds_each bonds_spare && network_arm "$(bonds_each bonds_rejoin)" || return
	bonds_each bonds_delete || network_restore || return
	grep -rlZxF "$bonds_mark" $bonds_folder | xargs -0 rm -f && run networkctl reload || network_restore
}
