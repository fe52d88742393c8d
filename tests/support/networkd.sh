# Runs the test again in namespaces of its own, with the real systemd-networkd and the NICs lan0 and san0.
# $needed may name further programs.
# shellcheck shell=sh disable=SC2154,SC2034
networkd=/lib/systemd/systemd-networkd
if [ -z "${NETCHANGE_INSIDE-}" ]; then
	for program in $networkd dbus-daemon ip ${needed-}; do
		command -v "$program" >/dev/null || skip_all "there is no $program"
	done
	if [ "$(id -u)" != 0 ] ||
		! unshare --net --mount --pid --fork ip link add name trial type veth 2>/dev/null; then
		skip_all 'it needs root and network namespaces'
	fi
	# All that the test starts ends with its process namespace.
	NETCHANGE_INSIDE=yes unshare --net --mount --pid --fork --kill-child --mount-proc "$0"
	exit
fi
mkdir "$tmp/steps" && BASCULE_DATADIR=$top_srcdir "$top_builddir/tests/steps/stepcompose" "$tmp/steps" || exit 99
for folder in /run /var/lib /etc/systemd /etc/sysctl.d; do
	mount -t tmpfs -o mode=755 none $folder || exit 99
done
# With a read-only /sys, networkd does not wait for udev.
mount -t sysfs -o ro none /sys || exit 99
umask 022
mkdir -p /run/dbus /run/systemd /etc/systemd/network
if [ ! -s /etc/machine-id ]; then
	echo 0123456789abcdef0123456789abcdef >/run/id
	mount --bind /run/id /etc/machine-id || skip_all 'there is no machine id'
fi
for nic in lan0 san0; do
	ip link add name $nic up type veth peer name $nic-peer && ip link set $nic-peer up
done
dbus-daemon --system --fork --nopidfile || exit 99
$networkd 2>"$tmp/log" &
eventually networkctl reload 2>/dev/null || exit 99

# step STEP VERB [FOR-AN-UNDO]
step()
{
	run env nics="$nics" node_links="$links" sh -c "$(cat "$tmp/steps/$1.lib" "$tmp/steps/$1.sh")
		bascule_nonce=N bascule_task=$1 task_undo=${3:-} node_name=hv-1 hypervisor_switch=br0 networks=
		systemctl() { :; }
		bascule_run $2"
}
ended() { echo "$code $(sed -n 's/^@N reason	//p' "$tmp/out" | tail -n 1 | tr '\t' ' ')"; }
