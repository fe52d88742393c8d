# Starts a cluster without emulation: hv-1 and hv-2 run the real Corosync, Pacemaker 3 and journald of Debian 13, each
# in a set of namespaces. The VM and the fence device are stand-ins. Needs root and a Debian mirror.
# Read it instead of lib.sh.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317 # what is quoted is for other shells; functions are called by name
debian=${XDG_CACHE_HOME:-$HOME/.cache}/bascule/cluster13
. "$top_srcdir/tests/support/lib.sh"
. "$top_srcdir/tests/support/debian13.sh"
packages=base-files,dash,coreutils,util-linux,mount,mawk,procps,systemd,openssh-server
debian13_extract "$debian" $packages,corosync,pacemaker,pacemaker-cli-utils || exit 99
nodes=$(mktemp -d) || exit 99
chmod 755 "$tmp" "$nodes"
trap 'kill -KILL $(cat "$nodes"/*/pid "$nodes"/*/network) 2>/dev/null; wait; rm -rf "$tmp" "$nodes"' EXIT

# ---- the stand-ins ---------------------------------------------------------------------------

mkdir -p "$nodes/bin" "$debian/usr/lib/ocf/resource.d/test"
ln -s /usr/bin/mawk "$nodes/bin/awk"
install /dev/stdin "$debian/usr/lib/ocf/resource.d/test/vm" <<'END'
#!/bin/sh
case $1 in
meta-data) echo '<resource-agent name="vm"><version>1.1</version><parameters/><actions/></resource-agent>' ;;
start | migrate_from) : >/run/vm ;;
stop | migrate_to) rm -f /run/vm ;;
monitor) [ -e /run/vm ] || exit 7 ;;
esac
END
# A node has power while its file "on" exists.
install /dev/stdin "$debian/usr/sbin/fence_test" <<'END'
#!/bin/sh
while IFS== read -r key value; do
	case $key in action | nodename | nodes) eval "$key=\$value" ;; esac
done
case $action in
metadata)
	echo '<resource-agent name="fence_test"><parameters/>'
	echo '<actions><action name="reboot"/></actions></resource-agent>'
	;;
reboot | off)
	rm -f "$nodes/$nodename/on"
	flock "$nodes/$nodename/alive" true
	;;
esac
END

# ---- the nodes, with two cables between them -------------------------------------------------

wired() { wired_node=$1 && shift && nsenter --net --target "$(cat "$nodes/$wired_node/network")" "$@"; }

node_make()
{
	own=$nodes/hv-$1
	mkdir -p "$own/etc/corosync" "$own/etc/systemd" "$own/var/log/journal" "$own/var/lib/corosync"
	printf '%s\n' root:x:0:0::/:/bin/sh hacluster:x:901:901::/:/bin/sh >"$own/etc/passwd"
	printf '%s\n' root:x:0: haclient:x:901: >"$own/etc/group"
	printf '%032d\n' "$1" >"$own/etc/machine-id"
	printf '%s\n' '[Journal]' ReadKMsg=no Audit= >"$own/etc/systemd/journald.conf"
	for folder in lib/pacemaker lib/pacemaker/cib lib/pacemaker/pengine lib/pacemaker/cores log/pacemaker; do
		install -d -o 901 -g 901 "$own/var/$folder"
	done
	echo 'totem { version: 2; cluster_name: cluster-1; token: 3000; }
		system { sched_rr: no; move_to_root_cgroup: no; }
		logging { to_syslog: yes; to_stderr: no; }
		quorum { provider: corosync_votequorum; two_node: 1; }
		nodelist { node { name: hv-1; nodeid: 1; ring0_addr: 10.0.0.1; ring1_addr: 10.0.1.1; }
		node { name: hv-2; nodeid: 2; ring0_addr: 10.0.0.2; ring1_addr: 10.0.1.2; } }' |
		sed 's/[{}] */&\n/g; s/; */\n/g' >"$own/etc/corosync/corosync.conf"
	unshare --net sh -c "ip link set lo up && echo \$\$ >'$own/network' && exec sleep infinity" &
	eventually test -s "$own/network"
}

power_on()
{
	rm -rf "${nodes:?}/$1/run"
	mkdir -p "$nodes/$1/run/systemd/journal"
	: >"$nodes/$1/on"
	: >"$nodes/$1/run/systemd/journal/flushed"
	cat /proc/sys/kernel/random/uuid >"$nodes/$1/run/boot_id"
	nsenter --net --target "$(cat "$nodes/$1/network")" unshare --mount --uts --ipc --pid --kill-child \
		flock "$nodes/$1/alive" sh -ec "$debian13_node" node "$debian" "$tmp" "$1" "$nodes" sh -c '
		ln -s /run/systemd/journal/dev-log /dev/log
		ln -sfn /run /var/run
		mount --bind /run/boot_id /proc/sys/kernel/random/boot_id
		mount -t cgroup2 -o ro none /sys/fs/cgroup
		/usr/lib/systemd/systemd-journald &
		until [ -S /dev/log ]; do sleep 0.1; done
		corosync && pacemakerd &
		while [ -e "$1/on" ]; do sleep 0.1; done' init "$nodes/$1" >>"$nodes/$1/log" 2>&1 &
	echo $! >"$nodes/$1/pid"
}

# on NODE SCRIPT
on()
{
	nsenter --all --root --wd --target "$(pgrep -o -P "$(pgrep -P "$(cat "$nodes/$1/pid")")")" \
		/usr/bin/env PATH="$nodes/bin:/usr/sbin:/usr/bin" sh -c "$2"
}

shows() { on hv-1 'crm_mon -1' 2>/dev/null | tr -s ' \t\n' ' ' | grep -q "$1"; }

awaits()
{
	eventually shows "$1" && return
	on hv-1 'crm_mon -1; journalctl --no-pager -n 25' >>"$nodes/hv-1/log" 2>&1
	not_ok "the cluster shows: $1" "$nodes/hv-1/log"
	finish
}

whole() { awaits 'Online: . hv-1 hv-2 .' && on hv-1 'crm_resource --wait'; }
cable() { wired hv-1 ip link set "cable$1" "$2"; }
links() { [ "$(on hv-1 'corosync-cfgtool -s' | grep -cw connected)" = "$1" ]; }

node_make 1
node_make 2
for link in 0 1; do
	wired hv-1 ip link add cable$link type veth peer name cable$link netns "$(cat "$nodes/hv-2/network")"
	for n in 1 2; do
		wired hv-$n sh -c "ip address add 10.0.$link.$n/24 dev cable$link && ip link set cable$link up"
	done
done
power_on hv-1
power_on hv-2
awaits 'hv-2'
# The delay makes hv-2 lose a fencing race.
on hv-1 "cibadmin --create --scope resources --xml-text '<resources>
	<primitive id=\"fencing\" class=\"stonith\" type=\"fence_test\"><instance_attributes id=\"f\">
		<nvpair id=\"f1\" name=\"nodes\" value=\"$nodes\"/>
		<nvpair id=\"f2\" name=\"pcmk_host_list\" value=\"hv-1 hv-2\"/>
		<nvpair id=\"f3\" name=\"pcmk_delay_base\" value=\"hv-1:20s;hv-2:2s\"/>
	</instance_attributes></primitive>
	<primitive id=\"vm-seven\" class=\"ocf\" provider=\"test\" type=\"vm\">
		<meta_attributes id=\"m\"><nvpair id=\"m1\" name=\"allow-migrate\" value=\"true\"/>
		<nvpair id=\"m2\" name=\"resource-stickiness\" value=\"100\"/></meta_attributes>
		<operations><op id=\"o\" name=\"monitor\" interval=\"2s\"/></operations></primitive></resources>'"
