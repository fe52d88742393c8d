# Pacemaker begins no stop while any operation runs, and at most eight on a node. So each node asks its guests itself.
press_done=/run/bascule/pressed

check() { { first_line $press_done && [ "$line" = "$task_nonce" ]; } || todo not-pressed "$node_name"; }

# Keeps the cluster from restarting a guest that is off. stop-all-resources would also unmount the LUNs under the
# guests outside the cluster. The ban expires, in case the power fails before operate/halt has replaced it.
press_ban()
{
	press_vms=$(printf '%s\n' "$cib_rows" | awk -F '\t' "$xml_awk"'
		$2 == "agent" && $3 == "type" && is_vm($4) {
			gsub(/[.]/, "[.]", $1)
			printf "%s%s", n++ ? "|" : "", $1
		}')
	press_end=$(date -u -d "$((action_text + 120)) seconds" '+%F %TZ')
	[ -z "$press_vms" ] || timeout 5 cibadmin --modify --allow-create --scope constraints --xml-text "<constraints>
		<rsc_location id='$halt_ban' rsc-pattern='^($press_vms)\$'><rule id='$halt_ban-rule' score='-INFINITY'>
		<date_expression id='$halt_ban-end' operation='lt' end='$press_end'/>
		</rule></rsc_location></constraints>"
}

# RESOURCE. A VM that is to be saved has half the time for that, if the cluster begins at once.
press_await_save()
{
	[ "${action_moves#*"save:$1$bascule_tab"}" != "$action_moves" ] && cib_setting "$1" param snapshot || return 0
	until_clock 8 cib_find "//*[@uname='$node_name']//*[@operation_key='$1_stop_0']" || return 0
	deadline_left 50 0
	# shellcheck disable=SC2016 # for the guest's script
	until_clock "$REPLY" guest_ask "$1" "$node_name" '! alive "$domain"'
}

# RESOURCE. A migration or a save would keep the guest from hearing the button. The agents shut it down after that.
# shellcheck disable=SC2016 # for the guest's script
press_guest()
{
	guest_ask "$1" "$node_name" '! timeout 10 virsh domjobinfo --domain "$domain" | grep -q "Outgoing migration" ||
		timeout 10 virsh domjobabort --domain "$domain"'
	# Its monitor could find it off before its stop begins.
	! { cib_setting "$1" monitor on-fail && [ "$text" = fence ]; } || return 0
	press_await_save "$1"
	deadline_left 100 0
	guest_ask "$1" "$node_name" "seconds=$REPLY$guest_button"'
		alive "$domain" && clock && end=$((now + seconds)) || exit
		while [ -e "/proc/$pid" ] && clock && [ $now -le $end ]; do
			[ ! -d /run/bascule-job ] || echo $((now + 60)) >"/run/bascule-job/$domain.shutdown"
			timeout 10 virsh domjobabort --domain "$domain"
			press
			sleep 5
		done'
}

apply()
{
	deadline_begin "$action_text"
	order_log shutdown -
	if cib_resolve 2>/dev/null; then
		press_ban
		guards_drop &
		guests_on "$node_name"
		for press_id in $(printf '%s\n' "$said" | grep -v '^guest:'); do
			press_guest "$press_id" </dev/null >/dev/null 2>&1 &
		done
	fi
	mkdir -p "${press_done%/*}" && echo "$task_nonce" >$press_done
}
