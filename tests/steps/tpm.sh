#!/bin/sh
# A guest keeps a key and a counter in its TPM. It is imported, then stopped, migrated and failed over between two
# real libvirt daemons of Debian 13, with the definition that vm/define writes. Each "node" is a set of namespaces,
# and a shared folder stands for the LUN. Needs root, a Debian mirror, and swtpm 0.8 or later:
# usage: SWTPM=PREFIX tpm.sh
# shellcheck disable=SC2016,SC2154,SC2317 # what is quoted is for other shells; functions are called by name
debian=${XDG_CACHE_HOME:-$HOME/.cache}/bascule/tpm
. "${top_srcdir:=$(cd "$(dirname "$0")/../.." && pwd)}/tests/support/lib.sh"
. "$top_srcdir/tests/support/debian13.sh"
. "$top_srcdir/tests/support/machine.sh"
if [ ! -x "${SWTPM:-}/bin/swtpm" ]; then
	echo 'usage: make check-tpm SWTPM=PREFIX, where swtpm 0.8 or later is installed' >&2
	exit 2
fi
packages=base-files,dash,bash,coreutils,util-linux,busybox-static,linux-image-cloud-amd64,qemu-system-x86
debian13_extract "$debian" $packages,libvirt-daemon,libvirt-daemon-driver-qemu,libvirt-clients,swtpm-tools || exit 99

export LC_ALL=C
folder=$tmp/vm/office
mkdir -p "$folder" "$tmp/guest" "$tmp/initrd/dev" "$tmp/initrd/proc"
nodes=$(mktemp -d) || exit 99 # not in $tmp, whose owner `verb` changes
chmod 755 "$tmp" "$nodes"
mkdir "$tmp/swtpm" && cp "$SWTPM/bin/swtpm" "$tmp/swtpm"
trap 'for pid in $(cat "$nodes"/*/pid) $network; do kill -KILL $pid; done 2>/dev/null
	wait; rm -rf "$tmp" "$nodes"' EXIT

# ---- the guest: prints "tpm KEY+COUNT BOOT" after each write ---------------------------------

cp "$debian"/boot/vmlinuz-* "$tmp/guest/kernel"
truncate -s 1M "$tmp/guest/disk"
cp "$debian/usr/bin/busybox" "$tmp/initrd"
cat >"$tmp/initrd/init" <<'END'
#!/busybox sh
/busybox mount -t proc proc /proc
/busybox mount -t devtmpfs dev /dev
/busybox mkdir /bin && /busybox --install -s /bin
[ -c /dev/tpm0 ] || { dmesg | grep -i tpm; reboot -f; } # on a busy host the driver's probe may time out
exec 3<>/dev/tpm0
boot=$(cut -c 1-8 /proc/sys/kernel/random/boot_id)
# SIZE COMMAND HANDLES PARAMETERS, in hexadecimal, with the owner's empty password
tpm()
{
	echo "8002 000000$1 00000$2 40000001 $3 00000009 40000009 0000 00 0000 $4" | xxd -r -p >/command
	cat /command >&3 && dd bs=4096 count=1 <&3 2>/dev/null
}
fetch() { tpm 23 14e 01500016 '0010 0000' | tail -c +17 | head -c 16; } # NV_Read
store() { tpm 33 137 01500016 "0010 $(printf %s "$1" | xxd -p) 0000" >/dev/null; } # NV_Write
# NV_DefineSpace succeeds only in a TPM that does not have the key yet.
tpm 2d 12a '' '0000 000e 01500016 000b 00020002 0000 0010' | xxd -p | grep -q '^8002' && store "${boot}10000000"
while sleep 1; do
	old=$(fetch)
	[ -n "$old" ] || continue # a TPM may ask for a command to be repeated
	store "${old:0:8}$((${old:8} + 1))"
	echo "tpm $(fetch) $boot"
done
END
chmod 755 "$tmp/initrd/init"
(cd "$tmp/initrd" && find . | ./busybox cpio -o -H newc >"$tmp/guest/initrd" 2>/dev/null)

uuid=0b5c1a52-7d3e-4c58-9a51-3f2f6f0d7c11
cat >"$tmp/office.xml" <<END
<domain type='qemu'><name>office</name><uuid>$uuid</uuid><memory unit='MiB'>256</memory>
<os><type arch='x86_64' machine='q35'>hvm</type><kernel>$tmp/guest/kernel</kernel><initrd>$tmp/guest/initrd</initrd>
<cmdline>console=ttyS0 quiet</cmdline></os><features><acpi/></features><devices>
<disk type='file'><source file='$tmp/guest/disk'/><target dev='vda'/></disk>
<serial type='file'><source path='/var/log/console' append='on'/></serial>
<tpm model='tpm-tis'><backend type='emulator' version='2.0'/></tpm></devices></domain>
END

# ---- the nodes, in a network namespace that has only loopback --------------------------------

unshare --net sh -c "ip link set lo up && : >'$tmp/network' && exec sleep infinity" &
network=$!
eventually test -e "$tmp/network"

# node_start NAME NUMBER. libvirt knows GFS2 as a shared file system; this folder has to be named.
node_start()
{
	rm -rf "${nodes:?}/$1"
	mkdir -p "$nodes/$1/etc/libvirt" "$nodes/$1/run" "$nodes/$1/var/log" "$nodes/$1/var/lib"
	printf '%s\n' root:x:0:0::/:/bin/sh tss:x:901:901::/:/bin/sh libvirt-qemu:x:902:902::/:/bin/sh \
		>"$nodes/$1/etc/passwd"
	cp "$debian"/etc/swtpm* "$nodes/$1/etc"
	install -d -o 901 "$nodes/$1/var/lib/swtpm-localca"
	printf '%s\n' root:x:0: tss:x:901: libvirt-qemu:x:902: >"$nodes/$1/etc/group"
	printf '%s\n' "host_uuid = \"${uuid%?}$2\"" 'auth_unix_ro = "none"' 'auth_unix_rw = "none"' \
		>"$nodes/$1/etc/libvirt/libvirtd.conf"
	printf '%s\n' 'cgroup_controllers = []' 'namespaces = []' 'stdio_handler = "file"' \
		"shared_filesystems = [\"$tmp/vm\"]" >"$nodes/$1/etc/libvirt/qemu.conf"
	nsenter --net --target "$network" unshare --mount --uts --pid --kill-child sh -ec "$debian13_node" node \
		"$debian" "$tmp" "$1" "$nodes" /usr/bin/env PATH="$tmp/swtpm:/usr/sbin:/usr/bin" bash -c 'libvirtd; :' \
		>"$nodes/$1/log" 2>&1 &
	echo $! >"$nodes/$1/pid"
	eventually test -S "$nodes/$1/run/libvirt/libvirt-sock"
}

uri() { echo "qemu+unix:///system?socket=$nodes/$1/run/libvirt/libvirt-sock"; }

# on NODE WORD…: virsh
on()
{
	on_node=$1
	shift
	nsenter --all --root --target "$(pgrep -P "$(cat "$nodes/$on_node/pid")")" \
		/usr/bin/virsh -c "$(uri "$on_node")" "$@"
}

lines() { grep -acs '^tpm [0-9a-f]\{16\} ' "$nodes/$1/var/log/console"; }
has_more() { [ "$(lines "$1")" -gt "$2" ] 2>/dev/null; }

# writes NODE: waits for two more writes there. Sets $key, $count and $boot.
writes()
{
	seen=$(lines "$1")
	if ! eventually has_more "$1" $((${seen:-0} + 1)); then
		tail -n 20 "$nodes/$1/log" "$nodes/$1/var/log/console" \
			"$nodes/$1"/var/log/swtpm/libvirt/qemu/* >"$tmp/out" 2>&1
		not_ok "the guest writes to its TPM on $1" "$tmp/out"
		finish
	fi
	# shellcheck disable=SC2046 # three words
	set -- $(grep -a '^tpm [0-9a-f]\{16\} .\{8\}' "$nodes/$1/var/log/console" | tail -n 1 | tr -d '\r')
	key=${2%????????} count=${2#????????} boot=$3
}

# kept NAME NODE same|new: the guest has its key there, has lost no write, and is in that boot
kept()
{
	kept_count=$count kept_boot=$boot
	writes "$2"
	[ "$boot" = "$kept_boot" ] && kept_boot=same || kept_boot=new
	is "$1" "$key $((count >= kept_count + 2)) $kept_boot" "$first_key 1 $3"
}

# ---- the test --------------------------------------------------------------------------------

node_start hv-1 2
node_start hv-2 3
did 'the guest is defined on one node' on hv-1 define "$tmp/office.xml"
did 'and started' on hv-1 start office
writes hv-1
first_key=$key
on hv-1 destroy office >/dev/null

# As earlier versions of vm/disk did it. tests/soak/imports.py tests the present form.
on hv-1 dumpxml --inactive office >"$folder/taken.xml"
cp -a "$nodes/hv-1/var/lib/libvirt/swtpm/$uuid/tpm2" "$nodes/state"
cp "$tmp/guest/disk" "$folder/disk.img"
cp "$tmp/guest/kernel" "$folder/disk.kernel"
cp "$tmp/guest/initrd" "$folder/disk.initrd"
did 'libvirt forgets it' on hv-1 undefine --keep-nvram --keep-tpm --domain office
did 'and keeps its state' diff -r "$nodes/state" "$nodes/hv-1/var/lib/libvirt/swtpm/$uuid/tpm2"

disk sda 6001405aa 1048576 0
echo "25 1 8:0 / $tmp/vm rw shared:1 - gfs2 /dev/sda rw" >"$root/proc/self/mountinfo"
stand_in virt-xml-validate </dev/null
mkdir "$folder/disk.tpm"
verb vm/define apply node_name=hv-1 luns="$(row vm nas 0 vm 1)" networks= lun_name=vm lun_wwid=6001405aa \
	hypervisor_path="$tmp/vm" hypervisor_switch=lan vm_name=office vm_memory=268435456 \
	vm_address= vm_origin=domain vm_install= vm_processors= vm_cpu= vm_firmware= vm_cards= vm_disks= node_cpus_all=
is 'vm/define writes its definition' "$code $(reasons)" '0 '
chown -R root: "$tmp/vm"
mv -T "$nodes/state" "$folder/disk.tpm"

did 'it starts on the other node' on hv-2 create "$folder/office.xml"
kept 'the TPM has survived the import' hv-2 new
did 'it migrates' on hv-2 migrate --live --auto-converge office "$(uri hv-1)" tcp://127.0.0.1
kept 'the TPM has survived the migration' hv-1 same
did 'it is saved' on hv-1 save office "$folder/office.state"
did 'and restored' on hv-2 restore "$folder/office.state"
kept 'the TPM has survived that' hv-2 same
did 'it is stopped' on hv-2 destroy office
did 'and started' on hv-1 create "$folder/office.xml"
kept 'the TPM has survived the stop' hv-1 new
victim=$(pgrep -P "$(cat "$nodes/hv-1/pid")")
kill -KILL "$victim"
eventually test ! -e "/proc/$victim"
did 'its node is killed, and it starts on the other' on hv-2 create "$folder/office.xml"
kept 'the TPM has survived the failover' hv-2 new
finish
