# The first line of /proc/cpuinfo that has this label.
parity_cpu()
{
	while IFS= read -r parity_text; do
		case $parity_text in
		"$1"[[:space:]]*:* | "$1":*) break ;;
		esac
	done </proc/cpuinfo
	parity_text=${parity_text#*: }
}

parity_nics()
{
	parity_names=
	for parity_nic in /sys/class/net/*; do
		[ ! -e "$parity_nic/device" ] || parity_names="$parity_names${parity_names:+ }${parity_nic##*/}"
	done
}

# Corosync spins at real-time priority while a node joins. On a single processor, that starves the network and with it
# SBD, unless real-time processes are limited as in the lab.
parity_may_starve()
{
	first_line /sys/devices/system/cpu/online && [ "$line" = 0 ] || return
	first_line /proc/sys/kernel/sched_rt_period_us && parity_period=$line &&
		first_line /proc/sys/kernel/sched_rt_runtime_us || return 0
	[ "$line" -lt 0 ] || [ $((line * 100)) -gt $((parity_period * 70)) ]
}

check()
{
	while IFS='=' read -r parity_key parity_text; do
		[ "$parity_key" != PRETTY_NAME ] || parity_system=$parity_text
	done </etc/os-release
	parity_system=${parity_system#\"}
	value node.distribution "${parity_system%\"}"
	first_line /proc/sys/kernel/osrelease
	value node.kernel "$line"
	# The whole ID is confidential. Its first half tells machines apart.
	! first_line /etc/machine-id || value node.machine_id "${line%????????????????}"
	parity_cpu vendor_id
	value node.cpu_vendor "$parity_text"
	parity_cpu 'model name'
	value node.cpu_model "$parity_text"
	parity_cpu flags
	value node.cpu_flags "$parity_text"
	! parity_may_starve || warn one-processor "$node_name"
	# A VM that AppArmor confines cannot migrate to a node without it.
	first_line /sys/module/apparmor/parameters/enabled
	if [ "$line" = Y ]; then value node.apparmor enabled; else value node.apparmor disabled; fi
	parity_nics
	value node.nics "$parity_names"
	package_versions corosync dlm-controld gfs2-utils open-iscsi pacemaker qemu-system-x86 sbd
	value node.versions "$versions"
}
