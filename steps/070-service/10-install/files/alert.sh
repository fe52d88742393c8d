#!/bin/sh
# Written by bascule (service/install). Called by Pacemaker when something has happened.
PATH=/usr/sbin:/usr/bin:/sbin:/bin
export PATH
[ "${CRM_alert_rc:-1}" = 0 ] || exit 0

# After a change of the configuration, no further VM starts until the slowest of those that have begun is running.
await_starts() { crm_resource --wait --timeout 20s >/dev/null 2>&1; }

fenced()
{
	[ -n "$CRM_alert_node" ] || return 0
	renice -n 19 $$ >/dev/null # Pacemaker is about to restart the VMs
	# The job of a move may have died with this node. Its constraint would pull the VM there when the node returns.
	pins="//rsc_location[starts-with(@id,'bascule-move-') and @node='$CRM_alert_node']"
	cibadmin --delete-all --force --xpath "$pins"
	# So has the watcher of its migrations.
	guards="//*[starts-with(@id,'bascule-guard.') and substring-after(@id,'.by.')='$CRM_alert_node']"
	cibadmin --delete-all --force --xpath "$guards"
	when=$(date +%s)
	await_starts
	crm_attribute --type nodes --node "$CRM_alert_node" --name bascule-fenced --update "$when"
	# Its constraints for other nodes must stay until the migrations have ended, or the VMs would be restarted.
	pins="//rsc_location[starts-with(@id,'bascule-move-') and substring-after(@id,'.by.')='$CRM_alert_node']"
	cibadmin --query --xpath "$pins" >/dev/null 2>&1 && crm_resource --wait --timeout 150s || return 0
	cibadmin --delete-all --force --xpath "$pins"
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
# With a quorum device, bascule-favoured names that node in the same form, and delays nothing.
delays()
{
	awk -v best="$1" "$get"'
		$1 == "<primitive" { device = get("class") == "stonith" && get("id") ~ /^fencing/ ? get("id") : "" }
		$1 == "<instance_attributes" || $1 == "<meta_attributes" { tag = substr($1, 2); set = get("id") }
		$1 == "<nvpair" && device != "" && get("name") ~ /^(pcmk_delay_base|bascule-favoured)$/ {
			old = get("value")
			if (!match(old, /:[1-9][0-9]*s/))
				next
			wait = substr(old, RSTART, RLENGTH)
			new = ""
			n = split(old, part, /[:;]/)
			for (i = 1; i < n; i += 2)
				new = new (i > 1 ? ";" : "") part[i] (part[i] == best ? wait : ":0s")
			if (new != old)
				printf "<primitive id=\"%s\"><%s id=\"%s\"><nvpair id=\"%s\" value=\"%s\"/>%s",
					device, tag, set, get("id"), new, "</" tag "></primitive>"
		}' "$work"
}

# PREDICATE. True if such an operation is running on any node.
pending() { cibadmin --query --xpath "//lrm_rsc_op[@op-status='-1']$1" 2>/dev/null | grep -q '<lrm_rsc_op'; }

others_starting()
{
	pending "[@operation='start'][starts-with(@id,'vm-')][@operation_key!='${CRM_alert_rsc}_start_0']"
}

# A change of the configuration would interrupt the transition between the two halves of a migration. Each migration
# ends with a stop, which calls this agent again.
migrating() { pending "[starts-with(@operation,'migrate_')]"; }

# All devices in one change: levels that spared different nodes would let both be shot.
follow()
{
	case $CRM_alert_rsc,$CRM_alert_task in
	# One alert waits for all. It reads the cluster only after it has released the lock, so it misses no start.
	vm-*,start) { flock -n 9 || return 0; ! others_starting || await_starts; } 9</var/lib/pacemaker ;;
	vm-*,stop) ! migrating || return 0 ;;
	*) return 0 ;;
	esac
	work=$(mktemp) || return
	trap 'rm -f "$work"' EXIT
	cibadmin --query --scope resources >"$work" || return 0
	grep -Eq 'name="(pcmk_delay_base|bascule-favoured)"' "$work" || return 0
	# The spared node has only become heavier.
	[ "$CRM_alert_task" = stop ] || [ -n "$(delays "$CRM_alert_node")" ] || return 0
	best=$(heaviest) && [ -n "$best" ] || return 0
	change=$(delays "$best")
	[ -z "$change" ] || migrating ||
		cibadmin --modify --scope resources --xml-text "<resources>$change</resources>"
}

case $CRM_alert_kind in
fencing) fenced ;;
resource)
	# A node's first answer from the LAN must not wait for the dampening: until then, the VMs avoid that node.
	[ "$CRM_alert_rsc,$CRM_alert_task" != clients,start ] || attrd_updater --refresh
	follow
	;;
esac
