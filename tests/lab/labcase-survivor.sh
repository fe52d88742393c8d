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

# The node may panic at any moment.
window_read() { timeout 30 "$BASCULE" lab ssh "$at" "cat $1" </dev/null; }
window_says() { window_read /run/dlm-window.log >"$tmp/out" 2>&1 && grep -q "^$1" "$tmp/out"; }

window_has_rebooted()
{
	window_boot=$(window_read /proc/sys/kernel/random/boot_id 2>/dev/null) &&
		[ -n "$window_boot" ] && [ "${first_boots#*"$window_boot"}" = "$first_boots" ]
}

window_has_ended() { window_says end || window_has_rebooted; }

# window_hold guarded|bare: cuts the power of $peer, while dlmwindow.py runs on $at. Its log is in $tmp/out.
window_hold()
{
	window_folder=/vm/.dlm-window-$(now)
	did "$peer makes some files" on "$peer" "mkdir $window_folder && cd $window_folder &&
		for n in 1 2 3 4 5 6 7 8 9; do echo x >cached-\$n && echo x >fresh-\$n; done && sync -f ."
	lab ssh "$at" 'cat >/root/dlmwindow.py' <"$top_srcdir/tests/lab/dlmwindow.py"
	did 'the window is prepared' on "$at" "rm -f /run/dlm-window.log; systemd-run --collect \
		-p StandardOutput=file:/run/dlm-window.log python3 /root/dlmwindow.py $window_folder $1"
	wants 'and ready' 60 window_says ready
	lab power "$peer" off
	tell "the power of $peer is cut"
	wants 'the window has been open' 400 window_has_ended
	sed 's/^/# /' "$tmp/out"
}

window_end()
{
	lab power "$peer" on
	wants 'the cluster is whole again' 900 whole
	counts 'the guest counts'
	on "$at" "rm -rf $window_folder"
}

guard_watches() { on "$at" 'test -e /run/bascule-dlm-guard/watching'; }
dlm_runs() { on "$at" '! grep -q "^State:.T" /proc/$(cat /run/dlm_controld/dlm_controld.pid)/status'; }

case_dlm_window()
{
	survivor_apply
	wants 'the guard is watching' 60 guard_watches
	did 'it is killed while dlm_controld is paused' on "$at" \
		'kill -STOP $(cat /run/dlm_controld/dlm_controld.pid) &&
		systemctl kill --kill-whom=main -s KILL bascule-dlm-guard'
	wants 'dlm_controld is resumed' 20 dlm_runs
	wants 'the guard is back' 60 guard_watches
	window_hold guarded
	said 'the daemon was held in the window' 'daemon: T'
	said 'a request to the lost node waited' 'waiting: \(statfs \)\?io'
	said 'no request has failed' 'failed: \[\] end: 0 lock errors'
	on "$at" 'journalctl -q -b -o short-precise -u bascule-dlm-guard' >"$tmp/out"
	sed 's/^/# /' "$tmp/out"
	said 'the guard had suspended locking' 'locking is suspended in vm'
	is "$at has not restarted" "$(window_has_rebooted && echo restarted)" ''
	counts 'the guest goes on'
	is 'it was not restarted' "$(nonce)" "$first_nonce"
	window_end
}

# The same without the guard. If this ever passes unharmed, dlm_controld has been corrected, or the window is not held.
case_dlm_control()
{
	survivor_apply
	pair_save
	did 'the guard is stopped' on "$at" 'systemctl stop bascule-dlm-guard'
	window_hold bare
	if grep -Eq '^end: [1-9][0-9]* lock errors|^failed: \[[a-z]' "$tmp/out" || window_has_rebooted; then
		ok 'without the guard, a request fails or hangs, or the node panics'
	else
		not_ok 'without the guard, a request fails or hangs, or the node panics' "$tmp/out"
	fi
	grep -ah 'lm_lock ret\|BUG\|Kernel panic' "$XDG_STATE_HOME/bascule/lab/$at/console.log" | sed -n '1,5s/^/# /p'
	if [ -n "${REWIND:-}" ]; then
		pair_restore
		return
	fi
	# Only a reboot ends a request that hangs.
	lab power "$at" off
	lab power "$at" on
	window_end
}

# alone_is NODE STATE: of bascule-alone
alone_is() { [ "$(on "$1" 'cut -d " " -f 1 /run/bascule-alone/state')" = "$2" ]; }
alone_log() { on "$1" 'journalctl -q -b -o short-precise -u bascule-alone' | sed 's/^/# /'; }

both_paired()
{
	wants 'both have recorded that they are paired' 120 alone_is hv-1 paired
	wants 'the other too' 120 alone_is hv-2 paired
}

# on|off
lone_cables() { for cable in enterprise heartbeat storage; do lab cut "$at" $cable "$1"; done; }

# The last node loses all its cables, and its peer boots meanwhile. It may neither reset nor be taken for dead.
case_lone_cut()
{
	survivor_apply
	both_paired
	lone_boot=$(on "$at" 'cat /proc/sys/kernel/random/boot_id')
	lab power "$peer" off
	wants "$at has fenced $peer, and recorded that it runs alone" 400 alone_is "$at" alone
	counts 'the guest counts'
	lone_cables off
	tell "$at is cut off from everything"
	lab power "$peer" on
	wants "$peer has booted, and found the record" 600 alone_is "$peer" peer-ran
	lone_end=$(($(now) + ${AWAY:-345}))
	cluster status >"$tmp/out" 2>&1
	sed 's/^/# /' "$tmp/out"
	said 'status says why it waits' "$peer does not go on alone: $at was the last"
	on "$peer" ". /etc/default/sbd; bascule-fence-sbd reset $at \"\$SBD_DEVICE\"
		echo \"ends with \$?\"" >"$tmp/out"
	said "SBD refuses to fence $at" 'runs alone.*ends with 1'
	lone_is_over() { [ "$(now)" -ge "$lone_end" ] || ! alone_is "$peer" peer-ran; }
	until_so 900 lone_is_over
	is "after five minutes, $peer has neither quorum nor a LUN" \
		"$(on "$peer" 'corosync-quorumtool -s | grep -c "^Quorate: *No"
			grep -c gfs2 /proc/mounts' | xargs)" '1 0'
	lone_cables on
	tell "$at has its cables again"
	counts 'the guest goes on'
	is 'it was not restarted' "$(nonce)" "$first_nonce"
	wants 'the cluster is whole again' 900 whole
	is "$at has not restarted" "$(on "$at" 'cat /proc/sys/kernel/random/boot_id')" "$lone_boot"
	both_paired
	alone_log "$at"
}

# Both nodes lose power, and only the one without the guest comes back.
case_boot_alone()
{
	survivor_apply
	both_paired
	lab power "$at" off
	lab power "$peer" off
	lab power "$peer" on
	wants "$peer waits" 600 alone_is "$peer" waits
	cluster status >"$tmp/out" 2>&1
	sed 's/^/# /' "$tmp/out"
	said 'status says for how long' "$peer waits five minutes for $at"
	wants "$peer has fenced $at, and runs alone" 900 alone_is "$peer" alone
	counts "the guest counts on $peer"
	alone_log "$peer"
	lab power "$at" on
	wants 'the cluster is whole again' 900 whole
	both_paired
	cluster why >"$tmp/out" 2>&1
	sed 's/^/# /' "$tmp/out"
	said 'why tells it' 'went on alone'
}

case_plain_reboot()
{
	survivor_apply
	on "$at" 'systemctl reboot'
	wants "it runs on $peer" 600 moved_to "$peer"
	plain_is_back() { on "$at" "! echo $first_boots | grep -qF \$(cat /proc/sys/kernel/random/boot_id)"; }
	wants "$at has restarted" 600 plain_is_back
	on "$at" 'journalctl -q -b -1 -o short-precise -t bascule-drain -t bascule' >"$tmp/out"
	sed 's/^/# /' "$tmp/out"
	said 'bascule-drain has moved the guest' 'vm-seven left'
	wants 'the node is back in service' 900 whole
	counts 'the guest goes on'
	is 'it was not restarted' "$(nonce)" "$first_nonce"
	is 'nobody was fenced' "$(fenced)" "$first_fenced"
	is 'no pin, guard or standby is left' \
		"$(on "$peer" 'cibadmin --query' | grep -c -E 'bascule-(move|guard|leaving)|"standby"')" 0
}
