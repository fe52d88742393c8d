# The floor of bench-cluster.sh, which reads this file: what Corosync, SBD, Pacemaker, DLM and GFS2 take by themselves.
# The key, all files and a complete CIB are on the nodes before the clock starts, and nothing is checked. The first
# start skips the same waits as bascule's (steps/lib/firststart.sh).
# shellcheck shell=bash disable=SC2154

floor_corosync()
{
	local node id=0
	printf 'totem {\nversion: 2\ncluster_name: %s\ntransport: knet\n' "$name"
	printf 'crypto_cipher: aes256\ncrypto_hash: sha256\ntoken: %s\n' "$token"
	printf 'interface {\nlinknumber: 0\nknet_ping_interval: 200\nknet_ping_timeout: %s\n}\n' $((token / 2))
	printf '}\nnodelist {\n'
	for node in $nodes; do
		printf 'node {\nname: %s\nnodeid: %s\nring0_addr: %s\nring1_addr: %s\n}\n' "$node" $((++id)) \
			"$(address "$node" heartbeat)" "$(address "$node" enterprise)"
	done
	printf '}\nquorum {\nprovider: corosync_votequorum\ntwo_node: 1\n}\nlogging {\nto_syslog: yes\n}\n'
}

# floor_pairs ID NAME=VALUE…
floor_pairs()
{
	local pair
	for pair in "${@:2}"; do
		printf '<nvpair id="%s-%s" name="%s" value="%s"/>' "$1" "${pair%%=*}" "${pair%%=*}" "${pair#*=}"
	done
}

# floor_primitive ID AGENT-ATTRIBUTES NAME=VALUE…
floor_primitive()
{
	printf '<primitive id="%s" %s><instance_attributes id="%s-set">%s</instance_attributes></primitive>' \
		"$1" "$2" "$1" "$(floor_pairs "$1" "${@:3}")"
}

# floor_clone ID AGENT-ATTRIBUTES NAME=VALUE…
floor_clone()
{
	printf '<clone id="%s-clone"><meta_attributes id="%s-meta">%s</meta_attributes>%s</clone>' \
		"$1" "$1" "$(floor_pairs "$1" interleave=true)" "$(floor_primitive "$@")"
}

floor_cib()
{
	# shellcheck disable=SC2086 # a list of properties
	cat <<-S
	<cib validate-with="pacemaker-3.5" epoch="1" num_updates="0" admin_epoch="0"><configuration>
	<crm_config><cluster_property_set id="options">
	$(floor_pairs option $properties dc-deadtime=2s)
	</cluster_property_set></crm_config><nodes/><resources>
	$(floor_primitive fencing 'class="stonith" type="external/sbd"' \
		pcmk_host_check=static-list "pcmk_host_list=$nodes")
	$(floor_clone dlm 'class="ocf" provider="pacemaker" type="controld"')
	$(floor_clone fs 'class="ocf" provider="heartbeat" type="Filesystem"' \
		"device=$vm_disk" directory=/vm fstype=gfs2)
	$(floor_primitive ip 'class="ocf" provider="heartbeat" type="IPaddr2"' "ip=$cluster_address" cidr_netmask=24)
	</resources><constraints><rsc_order id="order" first="dlm-clone" then="fs-clone"/></constraints>
	<op_defaults><meta_attributes id="defaults">$(floor_pairs default timeout=120s)</meta_attributes></op_defaults>
	</configuration><status/></cib>
	S
}

# floor_files KEY: the commands that prepare one node
floor_files()
{
	cat <<-S
	set -e
	rm -f /var/lib/pacemaker/cib/cib*
	printf %s $1 | install -m 400 /dev/stdin /etc/corosync/authkey
	echo '$(floor_corosync)' >/etc/corosync/corosync.conf
	echo '$(floor_cib)' | install -m 600 -o hacluster -g haclient /dev/stdin /var/lib/pacemaker/cib/cib.xml
	printf '%s\n' SBD_DEVICE=$quorum_disk SBD_PACEMAKER=yes SBD_STARTMODE=always SBD_DELAY_START=no \
		SBD_WATCHDOG_DEV=/dev/watchdog SBD_WATCHDOG_TIMEOUT=$watchdog >/etc/default/sbd
	mkdir -p /run/systemd/system/sbd.service.d
	printf '[Service]\nExecStartPre=\n' >/run/systemd/system/sbd.service.d/first.conf
	systemctl -q enable sbd
	modprobe -a dlm gfs2
	S
}

# floor_everywhere COMMANDS: on all nodes at once
floor_everywhere()
{
	local node pids=
	for node in $nodes; do
		on "$node" sh -s <<<"$1" &
		pids="$pids $!"
	done
	# shellcheck disable=SC2086 # a list of numbers
	prepared floor $pids
}

bench_floor()
{
	restore
	disks
	floor_everywhere "$(floor_files "$(od -An -N128 -tx1 /dev/urandom | tr -d ' \n')")" || return
	measure floor floor_everywhere 'systemctl start pacemaker'
	finish floor
}
