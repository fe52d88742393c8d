defaults_mark='# bascule (machines/defaults)'
defaults_online=systemd-networkd-wait-online.service
defaults_limit=/etc/systemd/system/$defaults_online.d/60-bascule.conf
defaults_networks='/etc/systemd/network/*.network /run/systemd/network/*.network'
defaults_dhclient=/etc/dhcp/dhclient-enter-hooks.d/zz-bascule
defaults_dhcpcd=/etc/dhcpcd.enter-hook
defaults_sssd=/etc/systemd/system/sssd.service.wants
defaults_sockets='sssd-nss.socket sssd-pac.socket sssd-pam.socket sssd-pam-priv.socket'
defaults_sleep=/etc/systemd/sleep.conf.d/zz-bascule.conf
defaults_sudo=/etc/sssd/conf.d/60-bascule.conf

defaults_in_domain() { [ -n "$domain_dc" ] || [ "${domain_mode:-}" = existing ]; }

defaults_has_sssd()
{
	case ,$node_roles, in
	*,hypervisor,*) defaults_in_domain ;;
	*) return 1 ;;
	esac
}

# defaults_each FUNCTION: calls it with each FILE, the LINE that this machine needs there, and any MODE but 644.
# The DHCP clients read their hooks at each renewal. The hooks act only while resolv.conf is the domain's.
defaults_each()
{
	if [ -e /lib/systemd/system/$defaults_online ] && [ ! -L /etc/systemd/system/$defaults_online ]; then
		"$1" $defaults_limit "[Service]
ExecCondition=sh -c 'grep -LsxF RequiredForOnline=no $defaults_networks | grep -q .'
ExecStartPre=-timeout 25 udevadm settle
TimeoutStartSec=30" || return
	fi
	by_hand || "$1" $defaults_sleep '[Sleep]
AllowSuspend=no
AllowHibernation=no
AllowHybridSleep=no
AllowSuspendThenHibernate=no' || return
	if ! by_hand && defaults_has_sssd; then
		"$1" $defaults_sudo "[domain/$domain_name]
sudo_provider = none" 600 || return
	fi
	defaults_in_domain || return 0
	defaults_if="if grep -qs '^# Written by bascule' /etc/resolv.conf; then"
	! have dhclient || "$1" $defaults_dhclient "$defaults_if make_resolv_conf() { :; }; fi $defaults_mark" || return
	! have dhcpcd || "$1" $defaults_dhcpcd "$defaults_if skip_hooks=\"\$skip_hooks resolv.conf\"; fi $defaults_mark"
}

# FILE: prints the administrator's own lines. Only dhcpcd's hook is shared.
defaults_rest() { [ "$1" != $defaults_dhcpcd ] || grep -svF "$defaults_mark" "$1"; }

defaults_has()
{
	case $(cat "$1" 2>/dev/null) in
	*"$2"*) ;;
	*) todo file "$node_name" "$1" ;;
	esac
}

defaults_put()
{
	! defaults_has "$@" >/dev/null || return 0
	{
		defaults_rest "$1"
		printf '%s\n' "$2"
	} | put_file "$1" "${3:-644}"
	[ $? -ne 2 ]
}

# Sets $sockets to those that are enabled although sssd, as domain/join sets it up, starts these services itself.
# They would fail at every boot.
defaults_find_sockets()
{
	sockets=
	defaults_has_sssd || return 0
	for socket in $defaults_sockets; do
		[ ! -L "$defaults_sssd/$socket" ] || sockets="$sockets${sockets:+ }$socket"
	done
}

check()
{
	still_ours applied || return
	[ "$task_undo" != yes ] || return 0
	defaults_each defaults_has || return
	defaults_find_sockets
	[ -z "$sockets" ] || todo sockets "$node_name" "$sockets"
}

apply()
{
	was applied yes && defaults_each defaults_put || return
	defaults_find_sockets
	[ -n "$sockets" ] || return 0
	# An earlier apply may have disabled some already, and undo enables all of them.
	was sockets '' && echo " $sockets" >>"$was_dir/sockets" || return
	for socket in $sockets; do
		run rm "$defaults_sssd/$socket" || return
	done
	# shellcheck disable=SC2086 # a list of units
	run systemctl reset-failed $sockets 2>/dev/null || :
}

undo()
{
	run rm -f $defaults_limit $defaults_dhclient $defaults_sleep $defaults_sudo
	if defaults_left=$(defaults_rest $defaults_dhcpcd); then
		printf '%s\n' "$defaults_left" | put_file $defaults_dhcpcd 644
		[ $? -ne 2 ] || return 1
	else
		run rm -f $defaults_dhcpcd
	fi
	for socket in $(was_get sockets); do
		run ln -sf "/lib/systemd/system/$socket" "$defaults_sssd/$socket"
	done
	was_drop
}
