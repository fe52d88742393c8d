#!/bin/sh
# Written by bascule (service/install).
# The fence agent of the level "reservation". The service bascule-reserved does the work. It switches no node off, so
# that action is left to the next level.
action='' victim='' arbiter='' luns=''
while IFS='=' read -r key text || [ -n "$key" ]; do
	case $key in
	action) action=$text ;;
	nodename) victim=$text ;;
	arbiter) arbiter=$text ;;
	luns) luns=$text ;;
	esac
done
case $action in
reboot)
	pipes=/run/bascule-reserved
	if [ ! -p $pipes/reply ] || [ -z "$victim" ] || [ -z "$arbiter" ]; then
		echo 'the service bascule-reserved is not running, or a parameter is missing' >&2
		exit 1
	fi
	exec 3<$pipes/reply && echo "$$ $victim $arbiter $luns" >$pipes/request || exit
	while read -r asker status text <&3; do
		[ "$asker" != $$ ] || { printf '%s\n' "$text" && exit "$status"; }
	done
	exit 1
	;;
monitor | validate-all) [ -n "$arbiter" ] && [ -n "$luns" ] ;;
metadata)
	cat <<-'EOF'
	<?xml version="1.0"?>
	<resource-agent name="fence_bascule" shortdesc="Short reservation of the LUNs">
	<longdesc>Bars one of two nodes from the LUNs until SBD has reset it.</longdesc>
	<parameters>
	<parameter name="arbiter" required="1"><content type="string"/>
	<shortdesc lang="en">The SBD device whose reservation decides a split</shortdesc></parameter>
	<parameter name="luns" required="1"><content type="string"/>
	<shortdesc lang="en">The LUNs that have passed their test on both nodes</shortdesc></parameter>
	</parameters>
	<actions><action name="reboot"/><action name="off"/><action name="monitor"/><action name="validate-all"/>
	<action name="metadata"/></actions>
	</resource-agent>
	EOF
	;;
*) exit 1 ;;
esac
