# A node of machine.sh on which service/install can run.
# shellcheck shell=sh disable=SC2154,SC2034

plugin=$root/usr/lib/stonith/plugins/external/sbd
units=$root/etc/systemd/system

for command in corosync pacemakerd dlm_controld crm_mon apt-mark journalctl systemd-escape sync; do
	stand_in $command </dev/null
done
mkdir -p "${plugin%/*}" "$root/usr/lib/ocf/resource.d/heartbeat"
: >"$root/usr/lib/ocf/resource.d/heartbeat/VirtualDomain"
printf '#!/bin/sh\necho "package $*"\n' >"$plugin" && chmod 755 "$plugin"
echo 0 | tee "$root/proc/sys/kernel/panic" >"$root/proc/sys/kernel/panic_on_oops"

# services VERB [PARAMETER…]
services()
{
	services_verb=$1
	shift
	verb service/install "$services_verb" node_name=hv-1 cluster_token=10000 cluster_watchdog=15 \
		cluster_msgwait=30 hypervisor_path=/vm luns= "$@"
}

called() { grep -c -e "$1" "$tmp/called"; }

# runs UNIT…: the node is a member, on which only these units have a process
runs()
{
	rm -rf "${root:?}/sys/fs/cgroup"
	mkdir -p "$units/corosync.service.requires" && ln -sf x "$units/corosync.service.requires/sbd.service"
	for unit; do
		mkdir -p "$root/sys/fs/cgroup/system.slice/$unit.service"
		echo 41 >"$root/sys/fs/cgroup/system.slice/$unit.service/cgroup.procs"
	done
}

# Prints the ids that operate/status reports for the watchers.
watchers_rows()
{
	cat "$composed/operate+status.lib" "$composed/operate+status.sh" | below_root >"$tmp/status"
	# shellcheck disable=SC2086,SC2016 # a command and its options, or nothing
	node_name=hv-1 $as_nobody sh -c '. "$0"; status_watchers' "$tmp/status" |
		awk -F "\t" '{ print $(NF > 2 ? 3 : 2) }' | xargs
}
