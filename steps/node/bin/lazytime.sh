#!/bin/sh
# Written by bascule (service/agents).
# On Debian 12's kernel, each new time stamp of a file on GFS2 waits for all its writes in flight. The option lazytime
# avoids that. It is no parameter of the cluster's resource, because a change would restart the mount and its VMs.
#
#	lazytime.sh check FOLDER   ends with 7 if there is work to do
#	lazytime.sh set FOLDER
#
# Both end with 3 while a node has an older program, whose guards trust modification times (docs/dev/disks.md).
read -r kernel </proc/sys/kernel/osrelease || exit 1
case $kernel in 6.[0-5].*) ;; *) exit 0 ;; esac
options=$(findmnt -n -t gfs2 -o OPTIONS -M "$2") || exit 0
case ,$options, in *,lazytime,*) exit 0 ;; esac

cibadmin --query --xpath "//nodes/node[not(.//nvpair[@name='bascule-level'][@value>=3])]" >/dev/null 2>&1
case $?,$1 in
0,*) exit 3 ;;
105,check) exit 7 ;;
105,set) mount -o remount,lazytime "$2" || exit 1 ;;
*) exit 1 ;;
esac
