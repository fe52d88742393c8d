#!/bin/sh
# Written by bascule (service/agents).
# On Debian 12's kernel, each new time stamp of a file on GFS2 waits for all its writes in flight. The option lazytime
# avoids that. It is no parameter of the cluster's resource, because a change would restart the mount and its VMs.
#
#	lazytime.sh check FOLDER   ends with 7 if there is work to do
#	lazytime.sh set FOLDER
read -r kernel </proc/sys/kernel/osrelease || exit 1
case $kernel in 6.[0-5].*) ;; *) exit 0 ;; esac
options=$(findmnt -n -t gfs2 -o OPTIONS -M "$2") || exit 0
case ,$options, in *,lazytime,*) exit 0 ;; esac
[ "$1" = set ] || exit 7
mount -o remount,lazytime "$2"
