# The commands of the machine of late.py. The servers a, b and c have an SBD device each, and d has
# the VMs' LUN behind two portals. No server starts by itself.
# shellcheck shell=sh disable=SC2016,SC2317,SC2034
export PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LC_ALL=C
iqn=iqn.2000-01.invalid.test
lio=/sys/kernel/config/target
row() { (IFS='	' && echo "$*"); }

export bascule_nonce=N bascule_task=test task_undo='' cluster_name=late node_name=hv-1 \
	node_iqn=$iqn:hv-1 hypervisor_path=/vm cluster_token=3000 cluster_watchdog=40 \
	cluster_msgwait=80 target_port=3260 target_chap_user='' lun_number=0 lun_size=0 \
	nodes luns node_paths
nodes=$(row hv-1 hypervisor - "$node_iqn" 127.0.0.1 present)
luns=$(for server in a b c; do row q-$server $server 0 quorum 1 - - present; done
	row vm d 0 vm 1 - - present)
node_paths=$(for path in a1 b2 c3 d4 d5; do
	row "${path%?}" "$iqn:${path%?}" "127.0.0.${path#?}" 3260 - -
done)

# STEP COMMAND PARAMETER=VALUE…
step()
{
	script=/test/${1%/*}+${1#*/} command=$2
	shift 2
	env "$@" sh -c '. "$0.lib"; . "$0.sh"; eval "$1"' "$script" "$command"
}

# ---- the servers

luns_make() { truncate -s 8M /srv/q-a /srv/q-b /srv/q-c && truncate -s 256M /srv/vm; }

# SERVER LAST-NUMBER-OF-ITS-ADDRESS
target_start()
{
	tpg=$lio/iscsi/$iqn:$1/tpgt_1
	modprobe -a iscsi_target_mod target_core_file &&
		mkdir -p "$tpg/np/127.0.0.$2:3260" || return
	for setting in authentication=0 generate_node_acls=1 demo_mode_write_protect=0; do
		echo "${setting#*=}" >"$tpg/attrib/${setting%=*}" || return
	done
	echo 1 >"$tpg/enable"
}

serial() { echo "$1" | md5sum | cut -c 1-25; }
device() { echo "/dev/disk/by-id/wwn-0x6001405$(serial "$1")"; }

# SERVER LUN
lun_serve()
{
	store=$lio/core/fileio_0/$2 lun=$lio/iscsi/$iqn:$1/tpgt_1/lun/lun_0
	mkdir -p "$store" "$lun" &&
		echo "fd_dev_name=/srv/$2,fd_dev_size=$(stat -c %s "/srv/$2")" >"$store/control" &&
		serial "$2" >"$store/wwn/vpd_unit_serial" && echo 1 >"$store/enable" &&
		ln -s "$store" "$lun/store"
}

server_start() { target_start "$1" "$(echo "$1" | tr abc 123)" && lun_serve "$1" "q-$1"; }

proxy_start()
{
	systemd-run -q python3 /test/sick.py || return
	until ss -Hltn src 127.0.0.5 | grep -q .; do sleep 1; done
}

storage_start()
{
	server_start a && server_start b && server_start c && target_start d 4 && lun_serve d vm &&
		proxy_start
}

# ---- the node

initiator_apply() { step initiator/service 'bascule_run apply' >/dev/null; }

# LUN SERVER MULTIPATH
lun_connect()
{
	step initiator/connect 'bascule_run apply' lun_name="$1" target_name="$2" \
		target_multipath="$3" target_portal=first target_portals=several
}

luns_connect()
{
	DEBIAN_FRONTEND=noninteractive apt-get -qq -y install multipath-tools || return
	initiator_apply || return
	for server in a b c; do
		lun_connect q-$server $server no || return
	done
	# The target does not know of its second portal.
	iscsiadm -m node -T $iqn:d -p 127.0.0.5:3260,1 -o new && lun_connect vm d yes
}

# The cluster first starts at the next boot.
cluster_configure()
{
	set -- "$(device q-a)" "$(device q-b)" "$(device q-c)"
	sbd -d "$1" -d "$2" -d "$3" -1 $cluster_watchdog -4 $cluster_msgwait create &&
		sbd -d "$1" -d "$2" -d "$3" allocate hv-1 &&
		mkfs.gfs2 -q -O -K -p lock_dlm -t late:vm -J 8 "$(device vm)" &&
		step service/agents 'bascule_run apply' &&
		step service/install 'bascule_run apply' &&
		step cluster/create \
			"create_mailbox_text '$1;$2;$3' >/etc/default/sbd; create_enable" || return
	sed -i -e 's/node1/hv-1/' -e 's/cluster_name: .*/cluster_name: late/' \
		/etc/corosync/corosync.conf
	export CIB_file=/var/lib/pacemaker/cib/cib.xml
	cibadmin --empty >$CIB_file &&
		cib_add cluster/fencing 'fencing_names; fencing_listed; fencing_xml' &&
		cib_add cluster/storage \
			"lun_name=vm point=/vm dev=$(device vm); lun_resources; storage_xml" &&
		rm -f $CIB_file.sig && chown hacluster:haclient $CIB_file
}

# STEP COMMAND
cib_add()
{
	cibadmin --modify --allow-create --scope configuration \
		--xml-text "<configuration>$(step "$@")</configuration>"
}

# ---- what the test looks at

# LUN…
tries_files()
{
	for lun; do
		grep -l "$(serial "$lun")" /sys/block/sd*/device/wwid | while read -r file; do
			[ "$lun" != vm ] || [ -n "$(ls "${file%/device/*}/holders")" ] || continue
			echo "${file%/*}"/scsi_disk/*/max_retries
		done
	done
}

tries() { tries_files "$@" | xargs -r cat | xargs; }
tries_set() { for file in $(tries_files "$1"); do echo "$2" >"$file"; done; }
path_failed() { dmsetup status --noflush | grep -Eq ':[0-9]+ F '; }
failures() { dmsetup status --noflush | grep -Eo ':[0-9]+ [AF] [0-9]+' | cut -d ' ' -f 3; }

# Writes until the sick path has been tried. A write is held if it has been aborted a hundred times.
write_while_sick()
{
	while path_failed; do sleep 1; done
	before=$(failures)
	rm -f /run/written && : >/run/sick
	{
		until [ -s /run/sick ] || [ ! -e /run/sick ]; do
			dd if=/dev/zero of="$(device vm)" bs=4096 count=8 oflag=direct \
				status=none || exit
		done
		: >/run/written
	} &
	until [ -e /run/written ] || [ "$(wc -c </run/sick)" -ge 100 ]; do sleep 1; done
	if [ -e /run/written ]; then printf written; else printf held; fi
	[ "$(failures)" = "$before" ] || printf ', path failed'
	rm /run/sick
	wait $!
}

units() { systemctl is-active "$@" | xargs; }
waits() { step operate/status status_start | grep '	local	' | cut -f 3,5,6 | xargs; }
watchers() { pgrep -cf '^sbd: watcher: /dev.* slot' || :; }
sessions() { cat /sys/class/iscsi_session/*/targetname | grep -c ":$1\$" || :; }
mounted() { findmnt -no FSTYPE /vm || :; }
mount_failures() { attrd_updater -Q -n 'fail-count-fs-vm#start_0' 2>&1 | cut -d '"' -f 6; }

stty raw -echo
echo '@end 0'
while read -r command; do
	(eval "$command") </dev/null
	printf '\n@end %s\n' $?
done
