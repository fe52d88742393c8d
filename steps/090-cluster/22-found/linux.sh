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
	grep -Eq '^[^#]*(ring1_addr|ringnumber: *1)' $corosync_conf || warn one-link
	grep -Eq '^[^#]*(crypto_cipher: *aes|secauth: *on)' $corosync_conf || warn clear
	found_known=$(printf %s "$resources" | cut -f2 | tr '\n' ' ')
	cib_resolve
	# Containers, and other providers' agents of that name, are not adopted.
	for found_vm in $(printf '%s\n' "$cib_rows" | awk -F '\t' '
		$2 == "agent" && $3 == "provider" { provider = $4 }
		$2 == "agent" && $3 == "type" && $4 == "VirtualDomain" && provider == "heartbeat" { vm[$1] = 1 }
		$2 == "param" && $3 == "hypervisor" && $4 ~ /^lxc/ { delete vm[$1] }
		END { for (id in vm) print id }' | sort); do
		word_in "$found_vm" "$found_known" || warn unknown-vm "$found_vm"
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
