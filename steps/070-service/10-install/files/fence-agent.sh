#!/bin/sh
# Written by bascule (service/install).
# The fence agent of the level "reservation". It switches no node off, so it leaves that action to the next level.
set -f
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
	# shellcheck disable=SC2086 # a list of devices
	exec /usr/local/sbin/bascule-fence-lun fence "$victim" "$arbiter" $luns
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
