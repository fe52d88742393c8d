# Cases of labcase.sh: how soon a failed node is fenced. They use the helpers of labcase-servers.sh.
# shellcheck shell=sh disable=SC2154,SC2317

# One storage path, a quorum device and BMCs, with the fast timers of docs/fencing.md.
fast_file()
{
	sed -e 's/^token = .*/token = 3000/; s/^watchdog = .*/watchdog = 5/; s/^msgwait = .*/msgwait = 10/' \
		-e '/^\[domain\]$/,/^$/d; s/^roles = dc storage$/roles = storage/' \
		-e 's/^\[quorum\]$/&\nvote = srv-clust/' "$top_srcdir/etc/tutorial.ini"
	echo
	bmc_sections | sed 's/^agent = .*/&\nipmitool_timeout = 1\npower_wait = 1/'
}

token_in_use() { on "$at" 'corosync-cmapctl -g runtime.config.totem.token' | sed 's/.* = //'; }

# The guest's node freezes, and its BMC fences it. Then a plug is pulled.
# The cases after this one run with the fast timers, as in CASE='fast-timers storage-away'.
case_fast_timers()
{
	own_cluster fast-timers fast_file
	is 'the token is 3 s' "$(token_in_use)" 3000
	is 'the watchdog is 5 s' "$(on "$at" 'cat /sys/class/watchdog/watchdog0/timeout')" 5
	is 'no fencing is delayed' "$(on "$at" 'cibadmin --query -o resources' | grep -c pcmk_delay_base)" 0
	drill_on_owner reboot:freeze
	logged_times
	wants 'the cluster is whole' 900 whole
	before_case
	plug_is_pulled
}

# A drill polls, and so sees each event seconds late. The survivor's log has the times since Corosync's last token.
logged_times()
{
	on "$peer" 'journalctl -b -o short-unix -u corosync -u pacemaker' >"$tmp/journal"
	says 'the survivor has logged the fencing' "Peer $at was terminated" "$tmp/journal"
	awk -v node="$at" '
		/Token has not been received in/ { last = $1 - $(NF - 1) / 1000 }
		/A new membership .* Members left/ { left = $1 - last }
		$0 ~ "Requesting fencing .*" node { asked = $1 - last }
		$0 ~ "Peer " node " was terminated" {
			logged = sprintf("%.1f, %.1f and %.1f", left, asked, $1 - last)
		}
		END { print "# by the log: lost, fencing requested and fenced after " logged " s" }' "$tmp/journal"
}

# The plug is pulled: the BMC is asked once in vain, and SBD fences the node.
plug_is_pulled()
{
	is 'each BMC gets one try' \
		"$(on hv-1 'cibadmin --query -o resources' | grep -c 'pcmk_reboot_retries" value="1"')" 2
	export BASCULE_LAB_BMC=unplugged
	power_drill 'the guest comes back without the BMC'
	unset BASCULE_LAB_BMC
	is 'the drill predicts 30 s or more for the fencing' \
		"$(grep -Ec '^ *node fenced .* ([3-5][0-9]|min [0-9]+) s$' "$tmp/out")" 1
	logged_times
	wants 'the cluster is whole' 900 whole
	counts 'the guest counts'
}
