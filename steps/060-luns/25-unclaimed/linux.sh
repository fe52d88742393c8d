# ESXi locks its datastores without reservations, so nothing else shows that one is in use.
unclaimed_is_vmfs()
{
	case $content_type in
	VMFS*) ;;
	gpt | dos) partx -g -o TYPE "$dev" | grep -Eiqw 'aa31e02a-400f-11db-9590-000c2911d1b8|0xfb' ;;
	*) return 1 ;;
	esac
}

check()
{
	lun_need || return
	lun_content || fail no-answer "$node_name" "$lun_name" || return
	! unclaimed_is_vmfs || fail vmfs "$node_name" "$lun_name" || return
	spare_keys && return
	unclaimed_key=$(printf '%s\n' "$spare_text" | sed -n '/0xba5c/d; /^ *0x/ { s/ //gp; q; }')
	# A running cluster must remain repairable. Before a format, this is asked again as a guard.
	cluster_daemons
	if [ -n "$daemons" ] && [ "$task_guard" != yes ]; then
		[ -z "$unclaimed_key" ] || warn reserved "$node_name" "$lun_name" "$unclaimed_key"
		[ -n "$unclaimed_key" ] || warn no-answer "$node_name" "$lun_name"
	elif [ -n "$unclaimed_key" ]; then
		fail reserved "$node_name" "$lun_name" "$unclaimed_key"
	else
		fail no-answer "$node_name" "$lun_name"
	fi
}
