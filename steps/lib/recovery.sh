# Whether a cluster that another tool built would recover from the loss of a node.
# shellcheck shell=dash

# recovery_quorum NODE
# Returns 0 if the other nodes keep quorum without NODE, 1 if they do not, 2 if Corosync does not say. Reads
# $cluster_xml and $members from cluster_look.
recovery_quorum()
{
	local quorum_id
	quorum_id=$(printf '%s\n' "$cluster_xml" | grep -F "<node name=\"$1\" " | sed -n '1s/.* id="\([^"]*\)".*/\1/p')
	# shellcheck disable=SC2086 # counts its words
	set -- $members
	{
		corosync-quorumtool -s
		sed -n 's/^[^#]*two_node: *1.*/Flags: 2Node/p; 1s/.*/Configured/p' /etc/corosync/corosync.conf
	} 2>/dev/null | awk -v id="$quorum_id" -v online=$# '
		{ answered = 1 }
		/^Total votes:/ { total = $3 }
		/^Expected votes:/ { expected = $3 }
		/^Quorum:/ { needed = $2 }
		/^Flags:/ { flags = flags $0 }
		$1 ~ /^[1-9][0-9]*$/ && $2 ~ /^[0-9]+$/ { votes[$1] = $2; if (!lowest || $1 < lowest) lowest = $1 }
		END {
			if (!answered) exit 2
			if (!needed) exit !(online > 2 || flags ~ /2Node|Qdevice/)
			rest = total - (id in votes ? votes[id] : 1)
			exit !(rest >= needed || (flags ~ /AutoTieBreaker/ && 2 * rest == expected && id != lowest))
		}'
}

# recovery_simulate NODE QUORUM
# Asks Pacemaker's scheduler what it would do if NODE failed now; QUORUM is true or false. Sets $recovery_fenced
# (yes or no), $recovery_lost to the VMs' resources that run now and would not run afterwards, and
# $recovery_alive to the fence devices that would be available. Reads $cluster_xml from cluster_look. Returns
# non-zero if the scheduler fails.
recovery_simulate()
{
	local simulate_answer
	simulate_answer=$(cibadmin --query | scheduler_pipe --node-fail "$1" --quorum "$2") || return
	simulate_answer=$(printf '%s\n' "$cluster_xml" "$simulate_answer" | awk -v lost="$1" "$xml_awk"'
		$1 == "<resource" && is_vm(get("resource_agent")) && / active="true"/ &&
			tolower($0) !~ / target_role="stopped"/ {
			vm[++vms] = get("id")
			sub(/:[0-9]+$/, "", vm[vms])
		}
		$1 == "fence" && $2 == lost { fenced = 1 }
		# the fencer uses a device that the scheduler does not manage
		$1 == "unmanaged" && $3 == "fence" { alive = alive " " $2 }
		$1 == "move" && $5 != "-" && $5 != lost { runs[$2] = 1 } # a guest node stays marked as failed
		$1 == "after" && $3 != lost { runs[$2] = 1; if ($4 == "fence") alive = alive " " $2 }
		END {
			for (i = 1; i <= vms; i++) if (!(vm[i] in runs)) down = down (down == "" ? "" : " ") vm[i]
			print (fenced ? "yes" : "no") "|" down "|" alive
		}') || return
	IFS='|' read -r recovery_fenced recovery_lost recovery_alive <<-EOF
	$simulate_answer
	EOF
}

# recovery_device NODE
# True if the other nodes could fence NODE even when it does not respond. Sets $recovery_delay to the fixed
# delay before that, in seconds. Reads $cib_rows from cib_resolve and $recovery_alive from recovery_simulate.
recovery_device()
{
	recovery_delay=$(printf '%s\n' "$cib_rows" | awk -F '\t' -v node="$1" -v alive=" $recovery_alive " \
		-v listed=" $(stonith_admin --list "$1" --quiet 2>/dev/null | tr '\n' ' ') " '
		function names(list) {
			gsub(/[,;]/, " ", list)
			return index(" " tolower(list) " ", " " tolower(node) " ")
		}
		function covers(d,    map) {
			if (param[d, "pcmk_host_check"] == "none") return 1
			map = param[d, "pcmk_host_map"]
			gsub(/\\./, "_", map)
			gsub(/[:=][^; ]*/, "", map)
			if ((map = map " " param[d, "pcmk_host_list"]) != " ") return names(map)
			return type[d] ~ /^(fence_sbd|external\/sbd|fence_watchdog)$/ || index(listed, " " d " ") ||
				names(param[d, "hostname"] " " param[d, "hostlist"])
		}
		function works(d) {
			if (d == "watchdog" && !(d in type)) return watchdog
			return index(alive, " " d " ") && !stopped[d] && type[d] != "fence_kdump" && covers(d) &&
				param[d, "pcmk_" action "_action"] ~ /^(|reboot|off|poweroff|reset|cycle)$/
		}
		function seconds(s) { return s ~ /ms/ ? s / 1000 : s ~ /m/ ? s * 60 : s + 0 }
		function delay(d,    s, i) {
			if ((s = param[d, "pcmk_delay_base"]) ~ /:/) {
				gsub(/ /, ";", s)
				s = (i = index(";" s, ";" node ":")) ? substr(s, i + length(node) + 1) : 0
				sub(/;.*/, "", s)
			}
			return seconds(s) + param[d, "delay"]
		}
		BEGIN { action = "reboot" }
		$2 == "property" && $3 == "stonith-action" && $4 ~ /off/ { action = "off" }
		$2 == "property" && $3 == "stonith-watchdog-timeout" { watchdog = $4 + 0 != 0 }
		$2 == "agent" && $3 == "class" && $4 == "stonith" { device[++devices] = $1 }
		$2 == "agent" && $3 == "type" { type[$1] = $4; if ($4 == "fence_watchdog") watchdog_listed = 1 }
		$2 == "param" { param[$1, $3] = $4 }
		$2 == "meta" && $3 == "target-role" { stopped[$1] = tolower($4) == "stopped" }
		$2 == "level" && $3 != "~" && ($3 ~ /^~/ ? node ~ substr($3, 2) : $3 == node) {
			level[$5] = $4
			levels = 1
		}
		END {
			# With a topology only its levels count, and every device of a level has to succeed.
			for (i = 1; i <= 9; i++) {
				n = i in level ? split(level[i], part, ",") : 0
				for (k = 1; k <= n && works(part[k]); k++) continue
				if (n && k > n) { print delay(part[1]); exit }
			}
			for (i = 1; i <= devices && !levels; i++) if (works(device[i])) { print delay(device[i]); exit }
			print 0
			exit levels || !watchdog || watchdog_listed
		}')
}

# recovery_check [RESOURCE [NODE]]
# Returns 7 with a reason unless each online node could be fenced and every running VM would then run on the
# others. With RESOURCE, other VMs count only for the loss of NODE. Sets $recovery_delays to each node's fencing
# delay. Call cluster_look first; calls cib_resolve.
recovery_check()
{
	local check_node check_quorum
	recovery_delays=
	cib_resolve || fail no-scheduler "$node_name" || return
	if cib_setting - property maintenance-mode && cib_true "$text"; then
		todo in-maintenance
		return
	fi
	cluster_nodes
	for check_node in $nodes_in; do
		word_in "$check_node" "$members" || continue
		check_quorum=true
		recovery_quorum "$check_node" || [ $? -eq 2 ] || check_quorum=false
		recovery_simulate "$check_node" $check_quorum || fail no-scheduler "$node_name" || return
		[ $check_quorum = true ] || [ "$recovery_fenced" = yes ] || todo quorum-lost "$check_node" || return
		if [ -n "${1:-}" ] && [ "$check_node" != "${2:-}" ]; then
			if word_in "$1" "$recovery_lost"; then recovery_lost=$1; else recovery_lost=; fi
		fi
		[ -z "$recovery_lost" ] || todo not-recovered "$check_node" "$recovery_lost" || return
		recovery_device "$check_node" || todo cannot-fence "$check_node" || return
		recovery_delays="$recovery_delays${recovery_delays:+ }$recovery_delay"
	done
}

# recovery_stays_off
# True if a fenced node is switched off instead of restarted. Reads $cib_rows.
recovery_stays_off() { cib_setting - property stonith-action && [ "$text" != reboot ]; }

# recovery_mount PATH
# True if PATH lies on a file system that the cluster mounts. Sets $REPLY to its directory. Reads $cib_rows.
recovery_mount()
{
	REPLY=$(printf '%s\n' "$cib_rows" | mount_path="$1" mount_real="$(realpath -m -- "$1")" awk -F '\t' '
		$2 == "mount" && (index(ENVIRON["mount_path"], $3 "/") == 1 ||
			index(ENVIRON["mount_real"], $3 "/") == 1) &&
			length($3) > length(best) { best = $3 }
		END { print best }')
	[ -n "$REPLY" ]
}

# recovery_disks FILE
# Reads every drive of a VM's definition. Sets $disks_local to the writable disks that are not on shared storage,
# and $disks_missing to the drives that this node would need and does not have. Reads $cib_rows.
recovery_disks()
{
	local disks_kind disks_use disks_path
	disks_local=
	disks_missing=
	while read -r disks_kind disks_use disks_path; do
		if [ "$disks_kind" = dev ]; then
			# The cluster may activate a device only where the VM runs.
			[ -e "$disks_path" ] || continue
			! lsblk -nslo TRAN,KNAME "$disks_path" |
				grep -Eqw 'iscsi|fc|fcoe|sas|tcp|rdma|(drbd|rbd)[0-9]+' || continue
		elif [ -z "$disks_kind" ] || { recovery_mount "$disks_path" && ! mountpoint -q "$REPLY"; }; then
			continue
		else
			[ -e "$disks_path" ] || [ "$disks_use" = optional ] ||
				disks_missing="$disks_missing${disks_missing:+, }$disks_path"
			[ -z "$REPLY" ] || continue
			! word_in "$(findmnt -n -o FSTYPE -T "$disks_path" | tail -n 1)" \
				'gfs2 ocfs2 nfs nfs4 cifs ceph fuse.glusterfs' || continue
		fi
		[ "$disks_use" != writable ] || disks_local="$disks_local${disks_local:+, }$disks_path"
	done <<-EOF
	$(recovery_drives "$1")
	EOF
}

# recovery_drives [FILE]
# Reads a VM's definition, by default from stdin. Prints "file|dev writable|readonly|optional PATH" for each
# local drive.
recovery_drives()
{
	local facts
	vm_facts "${1:--}"
	printf '%s\n' "$facts" | awk -F '\t' '$1 == "drive" && $4 ~ /^(file|dev)$/ {
		print $4, ($7 == "optional" ? $7 : $6 == "readonly" ? $6 : "writable"), $5
	}'
}

# recovery_drill RESOURCE NODE
# The entry condition of a drill on an adopted cluster. NODE is the node that the drill hits, or "". Returns 7
# with a reason if the cluster would not recover. Call cluster_look first.
recovery_drill()
{
	recovery_check "$1" "$2" || return
	[ -z "$2" ] || ! recovery_stays_off || todo stays-off || return
	cib_setting "$1" param config && [ -r "$text" ] || return 0
	recovery_disks "$text"
	[ -z "$disks_local$disks_missing" ] || todo disk-not-shared "$1" "${disks_local:-$disks_missing}"
}
