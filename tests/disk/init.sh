#!/busybox sh
# The first program of the test machine. It runs each line that arrives on its second serial port.
# shellcheck shell=sh
[ $$ = 1 ] || exit 1
/busybox mkdir -p /system /proc
/busybox mount -t proc proc /proc
mount -t devtmpfs dev /dev
while read -r module; do
	insmod "/modules/$module.ko"
done </modules/order
exec </dev/ttyS1 >/dev/ttyS1 2>&1
stty raw -echo
# shellcheck disable=SC3045 # busybox has it
until read -r -t 1 _; do echo 'no disk is mounted yet'; done
mount -t ext4 -o noatime,noinit_itable /dev/vda /system
mount -t devtmpfs dev /system/dev
mount -t proc proc /system/proc
mount -t sysfs sys /system/sys
mount -t configfs config /system/sys/kernel/config
mount -t tmpfs run /system/run
mkdir -p /system/run/lock/iscsi
cp -R /test /system/run/
ip link set lo up
exec chroot /system /bin/sh /run/test/guest.sh
