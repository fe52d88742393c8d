# Lab cases (see labcase.sh): fencing tells the truth, and a node outlives its peer. They need no domain.
# shellcheck shell=sh disable=SC2154,SC2317,SC2016

# A checkpoint of an earlier release gets the programs here, under the running guest.
survivor_apply()
{
	did 'service/install is applied' cluster apply --yes --only=service/install
	unharmed
}

# The real stonith and sbd, on loop devices with a slot for a node that does not exist.
case_sbd_message()
{
	did "$peer has the package's plugin" on "$peer" 'p=/usr/lib/stonith/plugins/external/sbd
		[ ! -e $p.distrib ] || { mv $p.distrib $p && dpkg-divert --local --no-rename --remove $p; }'
	survivor_apply
	is 'dpkg knows of the diversion' "$(on "$peer" 'dpkg-divert --list' | grep -c 'external/sbd.distrib')" 1
	lab ssh "$peer" 'cat >/root/sbd-message && sh /root/sbd-message </dev/null' >"$tmp/out" 2>&1 <<-'EOF'
	mkdir -p /run/sbd-message && cd /run/sbd-message && truncate -s 8M a b c || exit
	a=$(losetup -f --show a) && b=$(losetup -f --show b) && c=$(losetup -f --show c) || exit
	away=/dev/mapper/sbd-message
	dmsetup create sbd-message --table "0 16384 linear $c 0" || exit
	fresh()
	{
		sbd -d "$a" -d "$b" -d $away -1 2 -2 1 -4 4 create && sbd -d "$a" -d "$b" -d $away allocate ghost
	} >/dev/null 2>&1
	# try NAME PLUGIN DEVICES SECONDS
	try()
	{
		timeout "$4" stonith -t "external/$2" "sbd_device=$3" crashdump=no timeout_bypass=no -T reset ghost \
			>"$1.log" 2>&1
		case $? in 0) result=fenced ;; 124) result=hangs ;; *) result=fails ;; esac
		echo "$1: $result," $(sbd -d "$a" list | cut -f 3,4)
		sed 's/^/    /' "$1.log"
	}
	fresh
	blockdev --setro "$a"
	try read-only-control sbd.distrib "$a" 90
	try read-only sbd "$a" 90
	blockdev --setrw "$a"
	udevadm settle
	dmsetup suspend sbd-message
	try away-control sbd.distrib "$away;$a;$b" 30
	try away sbd "$away;$a;$b" 90
	dmsetup resume sbd-message
	udevadm settle
	dmsetup remove --deferred sbd-message
	losetup -d "$a" "$b" "$c"
	rm -r /run/sbd-message
	EOF
	sed 's/^/# /' "$tmp/out"
	said "the package's plugin reports a failed write as a fencing" 'read-only-control: fenced, clear'
	said 'ours does not' 'read-only: fails, clear'
	said "the package's plugin hangs while one device of three is away" 'away-control: hangs, clear'
	said "ours fences, and sbd reads its message" "away: fenced, reset $peer"
	did 'its status is good' on "$peer" \
		'. /etc/default/sbd; stonith -t external/sbd "sbd_device=$SBD_DEVICE" crashdump=no timeout_bypass=no -S'
	counts 'the guest goes on'
	unharmed
}
