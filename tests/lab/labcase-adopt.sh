# A case of labcase.sh: pcs makes a cluster of its own around the guest's disk, and it is adopted.
# shellcheck shell=sh disable=SC2016,SC2086,SC2154,SC2317

# PACKAGE…: all that bascule made of a cluster goes; addresses, LUNs and the guest's files stay.
others_install()
{
	mailbox=$(on hv-1 '. /etc/default/sbd; echo $SBD_DEVICE')
	disk=$(on hv-1 'crm_resource --resource fs-vm --get-parameter device')
	on "$peer" 'systemctl stop pacemaker'
	installs=
	for node in hv-1 hv-2; do
		on $node 'systemctl stop pacemaker corosync; cd /etc/systemd/system; echo 0 >/proc/sys/kernel/panic
			rm -rf ./*.d/bascule.conf ./*/corosync.service ./*/pacemaker.service ./*/sbd.service /var/lib/pacemaker/cib/* \
				/etc/corosync/corosync.conf /etc/corosync/authkey /etc/bascule /var/lib/bascule /etc/sysctl.d/*bascule-panic*
			sed -i /SBD_DEVICE/d /etc/default/sbd; apt-mark unhold $(apt-mark showhold)
			DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io install '"$*"' 2>&1
			systemctl daemon-reload' >"$tmp/install.$node" &
		installs="$installs $!"
	done
	wait $installs
	tell "$* installed"
}

# NODE, the commands on stdin
typed() { lab ssh "$1" 'cat >/root/typed && sh -ex /root/typed </dev/null'; }

configuration() { for node in hv-1 hv-2; do on $node 'cibadmin --query -o configuration; find /etc -type f -printf "%p %T@\n" | sort'; done | cksum; }

adopted()
{
	counts 'the guest counts in that cluster'
	on hv-1 'rm -f /vm/seven/seven.state; fping -q 192.168.1.222'
	was=$(configuration)
	file=$tmp/adopted.ini
	"$BASCULE" adopt hv-1 --world=lab --to="$file" >"$tmp/out" 2>&1
	said 'half of it is not adopted' 'also has the node hv-2'
	did 'all of it is' "$BASCULE" adopt hv-1 hv-2 srv-clust --world=lab --to="$file"
	sed 's/^/# /' "$file"
	cluster check >"$tmp/out" 2>&1
	is 'a check finds something to do' $? 7
	grep -v '^ok ' "$tmp/out" | sed 's/^/# /'
	said 'and says why it matters' 'without errors=panic: a node'
	"$BASCULE" report "$file" --world=lab >"$tmp/out" 2>&1
	said 'so does the report' 'without errors=panic'
	cluster apply --yes >"$tmp/out" 2>&1
	is 'to mend all at once is refused' $? 2
	is 'nothing has changed' "$(configuration)" "$was"
	for step in ha/found cluster/settings service/habits service/lock-fencing; do
		did "$step is mended when it is named" cluster apply --yes --only=$step
	done
	wants 'the guest answers steadily' 600 steady
	did 'the drill live' cluster drill live --yes
	measured
	power_drill 'the drill power'
	counts 'the guest counts'
}

# Time-outs and thresholds are those that an emulated machine needs.
patient='op start timeout=300s interval=0 op stop timeout=300s interval=0 op monitor timeout=120s interval=60s'
guest_params='config=/vm/seven/seven.xml hypervisor=qemu:///system migration_transport=ssh'
guest_params="$guest_params $(printf 'autoset_utilization_%s=false ' cpu host_memory hv_memory)"
guest_moves='op migrate_to timeout=600s interval=0 op migrate_from timeout=180s interval=0'
at_boot='SYSTEMCTL_SKIP_SYSV=1 systemctl enable sbd corosync pacemaker'
both_online="until crm_mon -1 | grep 'Online.*hv-1 hv-2'; do sleep 10; done"
unthrottled='load-threshold=1000% node-action-limit=8'

# Without pcsd, whose every answer takes an emulated node minutes: what it would copy and start is done by hand.
case_adopt_pcs()
{
	others_install pcs
	did 'pcs makes a cluster' typed hv-1 <<-END
	pcs cluster setup cluster-1 hv-1 addr=10.10.10.101 hv-2 addr=10.10.10.102 totem token=10000 --corosync_conf /etc/corosync/corosync.conf
	corosync-keygen
	echo 'SBD_DEVICE="$mailbox"' >>/etc/default/sbd
	tar -C /etc -c corosync default/sbd | ssh hv-2 'tar -C /etc -x'
	ssh hv-2 '$at_boot && systemctl start pacemaker' &
	$at_boot && systemctl start pacemaker
	$both_online
	pcs property set stonith-timeout=90s $unthrottled
	pcs stonith create poison fence_sbd devices=$mailbox power_timeout=40 $patient
	pcs resource create locks ocf:pacemaker:controld $patient --disabled
	pcs resource create volume Filesystem device=$disk directory=/vm fstype=gfs2 $patient --disabled
	pcs resource group add shared locks volume
	pcs resource clone shared interleave=true
	pcs resource create admin IPaddr2 ip=192.168.1.109 $patient
	pcs resource create Guest7 VirtualDomain $guest_params $patient $guest_moves --disabled
	pcs resource create reports ocf:pacemaker:Dummy $patient
	pcs constraint order shared-clone then Guest7
	pcs constraint colocation add Guest7 with shared-clone
	pcs constraint location reports prefers hv-2
	pcs resource enable locks volume Guest7
	END
	adopted
	wants 'both nodes are online again' 900 on hv-1 "crm_mon -1 | grep -q 'Online.*hv-1 hv-2'"
	operate_adopted
}
