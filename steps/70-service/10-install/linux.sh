install_agent=/usr/local/sbin/bascule-alert

# Who shoots a node first has to miss it (token, then consensus), may have to wait its turn (of two nodes one
# does, as long as a watchdog) and then waits for the mailbox's message time. A machine that is back before
# that would join, be told that it was fenced, and restart again, for ever: $install_late seconds.
install_delay()
{
	install_late=$((cluster_token / 1000 + (cluster_token * 12 / 10 + 999) / 1000 + cluster_watchdog + cluster_msgwait))
}

# The units of what the cluster mounts: $mounts.
install_mounts()
{
	set --
	while IFS=$bascule_tab read -r lun_name _ _ install_use _; do
		[ "$install_use" != quorum ] || continue
		lun_point
		set -- "$@" "$point"
	done <<-EOF
	$luns
	EOF
	mounts=
	[ $# -eq 0 ] || mounts=$(systemd-escape -p --suffix=mount "$@" | tr '\n' ' ')
	mounts=${mounts% }
}

# UNIT: what it has to know beyond its package.
install_text()
{
	case $1 in
	open-iscsi.service)
		printf '%s\n' '# Storage that is not there at boot may come later.' '[Unit]' 'StartLimitIntervalSec=0' \
			'[Service]' 'Restart=on-failure' 'RestartSec=10'
		;;
	sbd.service)
		printf '%s\n' '# The fencing mailbox lies on iSCSI, is waited for (-s, a day), and may move while the cluster runs.' \
			'[Unit]' 'After=open-iscsi.service iscsid.service' 'RefuseManualStart=no' \
			'[Service]' 'TimeoutStartSec=infinity' \
			"ExecStartPre=/usr/bin/awk '{ left = $install_late - \$\$1; if (left > 0) system(\"sleep \" left) }' /proc/uptime" \
			'ExecStart=' \
			"ExecStart=/usr/sbin/sbd \$SBD_OPTS -s 86400 -p /run/sbd.pid watch"
		;;
	corosync.service)
		printf '%s\n' '# Who cannot be fenced is no member: its peers would wait for it.' '[Unit]' 'After=sbd.service'
		;;
	resource-agents-deps.target)
		printf '%s\n' '# What the resources need: so it starts before the cluster and stops after it. Virtual machines' \
			'# stop after virt-guest-shutdown.target, if that was ever started.' \
			'[Unit]' 'After=libvirtd.service virtlogd.service open-iscsi.service iscsid.service virt-guest-shutdown.target' \
			'Wants=libvirtd.service open-iscsi.service virt-guest-shutdown.target'
		;;
	pacemaker.service)
		printf '%s\n' '# The cluster stops while what it has mounted is still there: a file system that goes first is' \
			'# a failure to it, and the node is fenced for that. A large virtual machine may be saved meanwhile.' \
			'[Unit]' "After=remote-fs.target${mounts:+ $mounts}" 'Wants=remote-fs.target' '[Service]' 'TimeoutStopSec=130min'
		;;
	esac
}

install_units='open-iscsi.service sbd.service corosync.service resource-agents-deps.target pacemaker.service'
install_file() { file=/etc/systemd/system/$1.d/bascule.conf; }

# Two nodes that lose sight of each other shoot at the same moment unless one of them waits. The
# agent gives the longer wait to whoever would shoot the node with the weightier virtual machines;
# and it notes who was fenced, so that there is evidence.
install_agent_text()
{
	cat <<-'AGENT'
	#!/bin/sh
	# Written by bascule (service/install). Called by Pacemaker when something has happened.
	PATH=/usr/sbin:/usr/bin:/sbin:/bin
	export PATH
	[ "${CRM_alert_rc:-1}" = 0 ] || exit 0

	fenced()
	{
		[ -n "$CRM_alert_node" ] || return 0
		crm_attribute --type nodes --node "$CRM_alert_node" --name bascule-fenced --update "$(date +%s)"
	}

	# For awk: an attribute of the element on this line.
	get='function get(key) {
		if (!match($0, " " key "=\"[^\"]*\""))
			return ""
		return substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 4)
	}'

	# The node with the greatest sum of weights: 1 and the priority of each VM that runs there.
	heaviest()
	{
		crm_mon -1 --output-as=xml 2>/dev/null | awk -v cib="$work" "$get"'
			BEGIN {
				while ((getline <cib) > 0) {
					if ($1 == "<primitive")
						rsc = get("id")
					else if ($1 == "<nvpair" && get("name") == "priority")
						weight[rsc] = get("value")
				}
			}
			$1 == "<resource" {
				vm = ""
				if (get("resource_agent") ~ /:(VirtualDomain|vm)$/ && get("role") == "Started")
					vm = get("id")
			}
			$1 == "<node" && vm != "" { sum[get("name")] += 1 + weight[vm] }
			END {
				for (node in sum)
					if (sum[node] > most || (sum[node] == most && node < best)) {
						most = sum[node]
						best = node
					}
				print best
			}'
	}

	# NODE: the delay of each device of ours that does not spare it yet, as a change of the configuration.
	delays()
	{
		awk -v best="$1" "$get"'
			$1 == "<primitive" { device = get("class") == "stonith" && get("id") ~ /^fencing/ ? get("id") : "" }
			$1 == "<instance_attributes" { set = get("id") }
			$1 == "<nvpair" && device != "" && get("name") == "pcmk_delay_base" {
				old = get("value")
				if (!match(old, /:[1-9][0-9]*s/))
					next
				wait = substr(old, RSTART, RLENGTH)
				new = ""
				n = split(old, part, /[:;]/)
				for (i = 1; i < n; i += 2)
					new = new (i > 1 ? ";" : "") part[i] (part[i] == best ? wait : ":0s")
				if (new != old)
					printf "<primitive id=\"%s\"><instance_attributes id=\"%s\"><nvpair id=\"%s\" value=\"%s\"/>%s",
						device, set, get("id"), new, "</instance_attributes></primitive>"
			}' "$work"
	}

	# All devices in one change: levels that spared different nodes would let both be shot.
	follow()
	{
		case $CRM_alert_rsc,$CRM_alert_task in
		vm-*,start | vm-*,migrate_from | vm-*,stop) ;;
		*) return 0 ;;
		esac
		work=$(mktemp) || return
		trap 'rm -f "$work"' EXIT
		cibadmin --query --scope resources >"$work" && best=$(heaviest) && [ -n "$best" ] || return 0
		change=$(delays "$best")
		[ -z "$change" ] || cibadmin --modify --scope resources --xml-text "<resources>$change</resources>"
	}

	case $CRM_alert_kind in
	fencing) fenced ;;
	resource) follow ;;
	esac
	AGENT
}

check()
{
	install_delay
	install_mounts
	for install_tool in corosync pacemakerd sbd dlm_controld mkfs.gfs2 cibadmin crm_mon; do
		have $install_tool || todo no-package "$install_tool" || return
	done
	[ -e /usr/lib/stonith/plugins/external/sbd ] || todo no-package cluster-glue || return
	[ -e /usr/lib/ocf/resource.d/heartbeat/VirtualDomain ] || todo no-package resource-agents || return
	for install_unit in $install_units; do
		install_file "$install_unit"
		[ "$(cat "$file" 2>/dev/null)" = "$(install_text "$install_unit")" ] || todo order "$install_unit" || return
	done
	[ -x $install_agent ] && [ "$(cat $install_agent)" = "$(install_agent_text)" ] || todo agent || return
	install_habits
}

apply()
{
	install_delay
	install_mounts
	install_changed=
	for install_unit in $install_units; do
		install_file "$install_unit"
		install_text "$install_unit" | put_file "$file" 644
		case $? in
		0) install_changed=yes ;;
		2) return 1 ;;
		esac
	done
	install_agent_text | put_file $install_agent 755
	[ $? -ne 2 ] || return 1
	install_mend_habits || return
	[ -n "$install_changed" ] || return 0
	systemctl daemon-reload
	systemctl start virt-guest-shutdown.target || :
}

undo()
{
	cluster_daemons
	[ -z "$daemons" ] || fail cluster-runs "$node_name" || return
	for install_unit in $install_units; do
		install_file "$install_unit"
		rm -f "$file"
		rmdir "${file%/*}" 2>/dev/null
	done
	rm -f $install_agent $install_panic $install_restarts
	! was_get panic >/dev/null || was_get panic >/proc/sys/kernel/panic
	# shellcheck disable=SC2046 # a list of words
	! was_get held >/dev/null || apt-mark unhold $(was_get held)
	was_drop
	systemctl daemon-reload
}
