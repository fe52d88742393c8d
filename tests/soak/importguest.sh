#!/busybox sh
# shellcheck shell=dash disable=SC2154 # the kernel passes $address and $system from its command line
# The init of the guests of imports.py. On port 1717 it reads a line, stores it in the TPM unless it is empty, and
# describes its hardware. With $system it boots that partition instead.

# SIZE COMMAND HANDLES PARAMETERS, in hexadecimal, with the owner's empty password
tpm()
{
	echo "8002 000000$1 00000$2 40000001 $3 00000009 40000009 0000 00 0000 $4" | xxd -r -p >/command
	{ cat /command >&3 && dd bs=4096 count=1 <&3 2>/dev/null; } 3<>/dev/tpm0
}

if [ "${1:-}" = answer ]; then
	read -r value
	if [ -n "$value" ]; then
		tpm 2d 12a '' '0000 000e 01500016 000b 02020002 0000 0010'          # NV_DefineSpace
		tpm 33 137 01500016 "0010 $(printf %-16s "$value" | xxd -p) 0000" # NV_Write
	fi >/dev/null
	[ ! -c /dev/tpm0 ] || echo "tpm=$(tpm 23 14e 01500016 '0010 0000' | tail -c +17 | head -c 16)" # NV_Read
	echo "boot=$(cat /proc/sys/kernel/random/boot_id)"
	echo "uuid=$(cat /sys/class/dmi/id/product_uuid)"
	echo "processors=$(nproc)"
	echo "mac=$(cat /sys/class/net/eth0/address)"
	echo "nic=$(basename "$(readlink /sys/class/net/eth0/device/driver)")"
	echo "controller=$(cat /sys/class/scsi_host/"$(readlink /sys/block/sda | grep -o 'host[0-9]*')"/proc_name)"
	echo "disks=$(echo /dev/sd? | wc -w)"
	echo "secure_boot=$(dmesg | grep -c 'secureboot: Secure boot enabled')"
	exit
fi

/busybox mkdir /bin /proc /sys /system
/busybox mount -t proc proc /proc
/busybox --install -s /bin
mount -t devtmpfs dev /dev
mount -t sysfs sys /sys
for module in /*.ko; do insmod "$module"; done
if [ -n "$system" ]; then
	mount -t ext4 "$system" /system && exec switch_root /system /sbin/init
fi
until [ -b /dev/sda ]; do sleep 1; done
ip address add "$address/24" dev eth0
ip link set eth0 up
nc -ll -p 1717 -e /init answer
