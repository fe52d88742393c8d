#!/bin/sh
# Written by bascule (service/install).
# Takes the place of the package's plugin, which dpkg-divert keeps as sbd.distrib. That one reports a message as
# delivered when its write has failed, and it hangs while any one device is away.
# shellcheck disable=SC1091,SC2154 # parameters of the fence resource come in the environment

[ -n "$sbd_device" ] || [ ! -f /etc/default/sbd ] || . /etc/default/sbd
devices=${sbd_device:-$SBD_DEVICE}
case $1 in
off | reset)
	case $crashdump in
	yes | true | 1 | YES | TRUE | ja | on | ON) set -- crashdump "$2" ;;
	esac
	exec /usr/local/sbin/bascule-fence-sbd "$1" "$2" "$devices"
	;;
# A start that fails would ban the resource, although its devices may be back when a node must be fenced.
status) [ -n "$devices" ] ;;
*) exec /usr/lib/stonith/plugins/external/sbd.distrib "$@" ;;
esac
