# Sets $halt_left to the resources that still run. Fence devices may, and so may what the cluster does not manage.
halt_over()
{
	halt_left=
	while read -r line; do
		case $line in
		'<resource '*' resource_agent="stonith:'* | '<resource '*' managed="false"'*) ;;
		'<resource '*' active="true"'*) ! xml_get id || halt_left="$halt_left${halt_left:+ }$text" ;;
		esac
	done <<-EOF
	$cluster_xml
	EOF
	[ -z "$halt_left" ]
}

halt_look() { cluster_look && halt_over; }

halt_look_plainly() { job_is_replaced || halt_look; }

# A plain shutdown must not set its lasting mark again, nor go on to its next step.
halt_give_way() { [ -n "$action_text" ] || ! job_is_replaced || job_give_up order-replaced; }

halt_all_standby()
{
	cluster_look || return
	for halt_node in $members; do
		standby_is "$halt_node" || return
	done
}

halt_marked() { if [ "$action_option" = autostart ]; then ! halted_is && halt_all_standby; else halted_is; fi; }

check()
{
	cluster_need || return
	halt_marked && halt_over || todo running
}

# Replaces the lasting mark by a standby, which the cluster forgets when a node leaves.
halt_until_boot()
{
	for halt_node in $members; do
		for halt_name in "$autostart_attribute" standby; do
			cib_write crm_attribute --node "$halt_node" --lifetime reboot --name "$halt_name" --update on ||
				return
		done
	done
	until_true 30 halt_all_standby || fail no-autostart "$halt_node" || return
	cib_write crm_attribute --type crm_config --name stop-all-resources --delete
}

# With a deadline, the guests get all of $action_text. The engine allows for the unmounts after that.
halt_wait()
{
	if [ -z "$action_text" ]; then
		until_moved halt_look_plainly
		return
	fi
	deadline_left 100 0
	until_clock "$REPLY" halt_look && return
	for halt_node in $halt_nodes; do
		guests_force_off "$halt_node" &
	done
	wait
	until_clock 120 halt_look
}

# The guests that the cluster does not manage go first. It then stops the VMs, their file systems and DLM, while it
# still has quorum. Nothing migrates.
apply()
{
	deadline_begin "$action_text"
	order_log shutdown -
	job_order shutdown -
	cluster_look && cib_resolve || fail no-cluster "$node_name" || return
	halt_left='' halt_nodes=$members halt_code=0
	for halt_node in $halt_nodes; do
		moves_complete "$halt_node"
	done
	deadline_left 100 "$guest_seconds"
	guests_shut_down "$(moves_not_local "$action_moves")" "$REPLY" force || halt_code=1
	halt_give_way || return
	if [ $halt_code -ne 0 ] && { [ -z "$action_text" ] || job_is_cancelled; }; then
		pin_drop "$halt_ban"
		return 1
	fi
	guards_drop
	cib_write crm_attribute --type crm_config --name stop-all-resources --update true && pin_drop "$halt_ban" ||
		return
	[ "$action_option" != autostart ] || halt_until_boot || halt_code=1
	halt_wait || fail does-not-stop "$halt_left" || return
	halt_give_way && stops_clean "$halt_nodes" && return $halt_code
}
