# Lab case (see labcase.sh): a LUN's number is corrected between two runs, while the guest writes.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

# A target that the cluster file calls a NAS. Its LUN 1 has another server's data, and its LUN 2 is empty.
identity_target_make()
{
	on srv-clust 'set -e; cd /srv/iscsi; truncate -s 512M payroll.img spare.img; mkfs.ext4 -q -L payroll payroll.img
		box=iqn.2026-11.lan.cluster:box
		{
			echo "set global auto_add_default_portal=false auto_add_mapped_luns=true"
			echo "/iscsi create $box"
			echo "/iscsi/$box/tpg1/portals create 10.10.20.100"
			echo "/iscsi/$box/tpg1 set attribute authentication=0"
			number=1
			for store in payroll spare; do
				echo "/backstores/fileio create $store /srv/iscsi/$store.img write_back=false"
				echo "/iscsi/$box/tpg1/luns create /backstores/fileio/$store lun=$number"
				number=2
			done
			for acl in /sys/kernel/config/target/iscsi/*:nas/tpgt_1/acls/*; do
				echo "/iscsi/$box/tpg1/acls create ${acl##*/}"
			done
			echo exit
		} | targetcli
		test -d /sys/kernel/config/target/iscsi/$box/tpgt_1/lun/lun_2'
}

identity_payroll() { on srv-clust 'cksum </srv/iscsi/payroll.img'; }

# identity_apply NAME CODE OPTION…: only the steps up to the format, which keeps the case short
identity_apply()
{
	identity_name=$1 identity_code=$2
	shift 2
	cluster apply --only=target/luns,target/probe,initiator,luns/identity,luns/reservation,luns/format "$@" \
		>"$tmp/out" 2>&1
	if [ $? = "$identity_code" ]; then ok "$identity_name"; else not_ok "$identity_name" "$tmp/out"; fi
	tell "$identity_name"
}

case_wrong_lun()
{
	did 'a target has two more LUNs' identity_target_make
	payroll=$(identity_payroll)
	printf '%s\n' '' '[target box]' 'kind = nas' 'iqn = iqn.2026-11.lan.cluster:box' 'portal = 10.10.20.100' \
		'probe_via = srv-clust' '' '[lun data]' 'target = box' 'number = 1 ' 'size = 512 MiB' >>"$file"
	identity_apply 'the dry run asks for the name' 1 --dry-run
	said 'it says what is on the LUN' 'data contains foreign data: ext4 payroll'
	identity_apply 'without the name, the format is declined' 1 --yes
	said 'for the same reason' 'data contains foreign data: ext4 payroll'

	sed -i 's/^number = 1 $/number = 2/' "$file"
	identity_apply 'after the correction, the name formats nothing' 1 --yes --confirm=data
	said 'the message says how to go on' "remove the lines that contain '(data)'"
	is 'the foreign data are intact' "$(identity_payroll)" "$payroll"

	sed -i '/(data)/d' "$XDG_STATE_HOME/bascule/lab/pins"
	did 'the right LUN gets old data too' on srv-clust 'mkfs.ext4 -q -L scratch /srv/iscsi/spare.img'
	identity_apply 'without the pin, it is formatted' 0 --yes --confirm=data
	said 'the run says what it has erased' 'has been erased: ext4 scratch'
	is 'it has GFS2' "$(on srv-clust 'blkid -p -o value -s TYPE /srv/iscsi/spare.img')" gfs2
	is 'the foreign data are still intact' "$(identity_payroll)" "$payroll"

	# The guard of a format on the cluster's own target reads LIO's configuration.
	printf '%s\n' '' '[lun more]' 'target = nas' 'number = 5' 'size = 512 MiB' >>"$file"
	did "a LUN of the cluster's target is formatted" cluster apply --yes --through=luns
	guest_never_restarted
	unharmed
}
