# clients_outside NODE ROLE: is it a machine that stays and is no hypervisor? Those go down together with what they
# are asked about. Nor may it have that role.
clients_outside()
{
	while IFS=$bascule_tab read -r clients_node clients_roles _ _ _ clients_state; do
		[ "$clients_node" = "$1" ] || continue
		case ,$clients_roles,$clients_state in
		*,hypervisor,* | *",$2,"*) return 1 ;;
		*,present) return 0 ;;
		esac
	done <<-EOF
	$nodes
	EOF
	return 1
}

# Whom the nodes ask: $hosts, addresses of one family; and by which card: $by. Without an address on the
# switch of each node that cannot be the switch.
clients_find()
{
	# Without the storage machine nothing is gained by a move, so another one is asked if there is any.
	clients_ask storage
	[ -n "$hosts" ] || clients_ask hypervisor
	# The gateway tells a dead machine from a lost LAN. It may ignore pings, so is never alone.
	case $hosts,${cluster_gateway:-} in
	,* | *,) ;;
	*:*,*:* | *.*,*.*) hosts="$hosts $cluster_gateway" ;;
	esac
}

clients_ask()
{
	hosts=
	by="-I $hypervisor_switch"
	while IFS=$bascule_tab read -r clients_name _ clients_use _ clients_at clients_role; do
		[ "$clients_use" = enterprise ] || continue
		[ "$clients_role,${clients_at:--}" != switch,- ] || by=
		[ "${clients_at:--}" != - ] && clients_outside "$clients_name" "$1" || continue
		clients_at=${clients_at%/*}
		case "$hosts,$clients_at" in
		,* | *:*,*:*) ;;
		*:*,* | *,*:*) continue ;;
		esac
		hosts="$hosts${hosts:+ }$clients_at"
	done <<-EOF
	$addresses
	EOF
}

clients_told()
{
	told_hosts=
	told_by=
	told_calm=
	clients_cib=$(cibadmin --query --xpath "//primitive[@id='clients']" 2>/dev/null) || return
	while read -r line; do
		case $line in
		*' name="host_list"'*) xml_get value && told_hosts=$text ;;
		*' name="options"'*) xml_get value && told_by=$text ;;
		*' name="dampen"'*) xml_get value && told_calm=$text ;;
		esac
	done <<-EOF
	$clients_cib
	EOF
}

clients_heard()
{
	# shellcheck disable=SC2086 # lists of words
	[ -n "$(fping -a -r 2 -t 500 $by $hosts 2>/dev/null)" ]
}

# A new list restarts the pings, and VMs then migrate to the first node that has an answer again.
# So while VMs run, the gateway alone is no reason for that.
clients_keep()
{
	[ -n "${cluster_gateway:-}" ] || return 0
	case " $started" in *' vm-'*) ;; *) return 0 ;; esac
	set -- "${hosts% "$cluster_gateway"}"
	[ "$told_hosts" != "$1" ] && [ "${told_hosts% *}" != "$1" ] || hosts=$told_hosts
}

check()
{
	cluster_need || return
	clients_find
	if [ -z "$hosts" ]; then
		warn nobody
		return
	fi
	clients_told || todo no-resource || return
	clients_keep
	[ "$told_hosts,$told_by" = "$hosts,$by" ] || todo differs "$told_hosts $told_by" "$hosts $by" || return
	[ "$told_calm" = $clients_calm ] || todo hasty "$told_calm" $clients_calm || return
	clients_heard || warn lost "$node_name"
}

# Nodes that lose somebody together note it at different moments, and a virtual machine must not be moved for
# that: above all not while its disk is away.
clients_calm=60s

clients_xml()
{
	cat <<-EOF
	<resources><clone id="clients-clone"><primitive id="clients" class="ocf" provider="pacemaker" type="ping">
	<instance_attributes id="clients-attributes">
	<nvpair id="clients-name" name="name" value="$clients_attribute"/>
	<nvpair id="clients-hosts" name="host_list" value="$hosts"/>
	<nvpair id="clients-dampen" name="dampen" value="$clients_calm"/>
	<nvpair id="clients-options" name="options" value="$by"/></instance_attributes><operations>
	<op id="clients-monitor" name="monitor" interval="10s" timeout="60s"/>
	<op id="clients-start" name="start" interval="0s" timeout="60s"/>
	<op id="clients-stop" name="stop" interval="0s" timeout="60s"/></operations></primitive></clone></resources>
	<constraints>$(clients_rule cluster-ip)</constraints>
	EOF
}

apply()
{
	clients_find
	[ -n "$hosts" ] || return 0
	cib_merge "$(clients_xml)" || fail refused
}

undo()
{
	cluster_look || return 0
	cib_drop "//rsc_location[@id='cluster-ip-clients']" "//clone[@id='clients-clone']"
}
