found_ordered()
{
	found_after=$(systemctl show --value -p After resource-agents-deps.target pacemaker.service | tr '\n' ' ')
	word_in libvirtd.service "$found_after" || return
	set -- /sys/class/iscsi_session/session*
	[ ! -e "$1" ] || word_in open-iscsi.service "$found_after"
}

# What is the same on all nodes is told by the first.
found_common()
{
	grep -q '^[^#]*ring1_addr' $corosync_conf || warn one-link
	grep -Eq '^[^#]*(crypto_cipher: *aes|secauth: *on)' $corosync_conf || warn clear
	for found_vm in $(printf '%s\n' "$cluster_xml" | sed -n 's/.*<resource id="\([^"]*\)" resource_agent="[^"]*:VirtualDomain".*/\1/p'); do
		printf %s "$resources" | cut -f2 | grep -Fqx "$found_vm" || warn unknown-vm "$found_vm"
	done
	[ "$nodes_n" -ne 2 ] || corosync-quorumtool -s | grep -Eq '^Flags:.*(2Node|Qdevice)' || warn needs-both
}

check()
{
	cluster_conf
	[ "${conf_name:-cluster}" = "$cluster_name" ] || fail other-cluster "$node_name" "$conf_name" "$cluster_name" || return
	if ! cluster_need; then
		value node.member no
		return 7
	fi
	value node.member yes
	! cluster_stranger || fail half "$stranger" || return
	[ "$node_name" != "${nodes_in%% *}" ] || found_common
	systemctl -q is-enabled pacemaker || warn not-at-boot "$node_name"
	found_ordered || warn unordered "$node_name"
}
