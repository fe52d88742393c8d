define_names()
{
	lun_point
	plain_name "$vm_name" 40
	define_dom=$name
	folder=$point/$define_dom
	file=$folder/$define_dom.xml
}

# Without cards, all NICs are on one switch, whatever networks they came from.
define_would_join() { [ -z "${vm_cards:-$hw_cards}" ] && [ "${hw_links#* }" != "$hw_links" ]; }

# Sets $hw_KEY to the recorded hardware, with the keys of the cluster file laid over it.
define_hardware()
{
	hardware_read "$folder" || return
	define_had_tpm=no
	[ -z "$hw_uuid" ] || define_had_tpm=$hw_tpm
	hardware_identity "$file"
	define_had_secure_boot=$hw_secure_boot
	define_had_state=$hw_firmware,$hw_tpm
	define_older=no
	hw_os=${vm_os:-$hw_os}
	define_bus=${vm_bus:-}
	define_bus=${define_bus#prepare-virtio}
	hw_bus=${define_bus:-$hw_bus}
	hw_vlan=${vm_vlan:-$hw_vlan}
	[ "$hw_edition" != 2 ] || hw_cards=${vm_cards:-$hw_cards}
	[ "${vm_connected:-}" != yes ] || define_would_join || hw_links=
	hw_trunk=${vm_trunk:-$hw_trunk}
	hw_panic=${vm_panic_device:-$hw_panic}
	hw_tpm=${vm_tpm:-$hw_tpm}
	hw_connected=${vm_connected:-$hw_connected}
	hw_firmware=${vm_firmware:-$hw_firmware}
	hw_processors=${vm_processors:-$hw_processors}
	case ${vm_secure_boot:-},$hw_firmware in
	off,* | ,bios) hw_secure_boot=off ;;
	windows,* | linux,*) hw_secure_boot=on hw_firmware=uefi hw_machine=q35 ;;
	esac
	define_cpu_choose
}

# The QEMU 7.2 that emulates a lab node aborts when a guest of that node's KVM writes to CR8, as OVMF does.
define_has_kvm() { [ -w /dev/kvm ] && { [ "$hw_firmware" != uefi ] || guests_run_natively; }; }

# True if an owner's definition has no bridge but the virtual switch and its VLANs.
define_is_on_switch()
{
	local facts kind what bridge
	if [ -s "$file" ]; then vm_facts "$file"; else vm_facts "$folder/taken.xml"; fi || return
	while IFS=$bascule_tab read -r kind _ what bridge; do
		[ "$kind,$what" != needs,bridge ] || [ "$bridge" = "$hypervisor_switch" ] ||
			[ "${bridge#vlan*-}" = "$(echo "$hypervisor_switch" | sha256sum | cut -c1-4)" ] || return
	done <<-EOF
	$facts
	EOF
}

# True if a line disk.NAME would attach a disk without an overlay. A revert would leave its data as they are.
define_adds_disk()
{
	local disk
	[ -d "$folder/snapshot" ] || return
	while IFS=$bascule_tab read -r disk _; do
		[ -z "$disk" ] || [ -e "$folder/snapshot/disk.$disk.raw.qcow2" ] ||
			grep -qsF "/disk.$disk.raw" "$file" || return 0
	done <<-EOF
	$vm_disks
	EOF
	return 1
}

define_possible()
{
	[ "$hw_machine,$hw_bus" != q35,ide ] || fail no-ide "$vm_name" || return
	[ "$define_had_state" = "$hw_firmware,$hw_tpm" ] || vm_admit edit "$folder" || return
	! define_adds_disk || vm_admit edit "$folder" || return
	[ -z "${vm_vlan:-}" ] || [ -n "${vm_cards:-$hw_cards}" ] || define_is_ours || define_is_on_switch ||
		fail vlan-cards "$vm_name" || return
	# Its keys are in the variables, which libvirt makes only once. An edited definition is its owner's matter.
	if [ "$hw_secure_boot" != "$define_had_secure_boot" ] && [ -e "$folder/disk.nvram" ] && define_is_ours; then
		fail secure-boot "$vm_name" "$folder/disk.nvram" || return
	fi
	if [ "$define_had_tpm,$hw_tpm" = no,yes ] && vm_runs "$define_dom"; then
		! cib_find "//primitive[@id='vm-$define_dom'][@type='VirtualDomain']" || fail old-agent "$vm_name"
	fi
}

define_bits()
{
	bits=24
	while IFS=$bascule_tab read -r _ bits_use bits_subnet _; do
		[ "$bits_use" != enterprise ] || bits=${bits_subnet#*/}
	done <<-EOF
	$networks
	EOF
}

# An emulated machine that is moved while it runs loses what it writes meanwhile, and dies of it:
# QEMU 7.2 follows changes wrongly where memory is a whole number of 256 KiB. libvirt knows whole
# MiB only, so 8 KiB more are given past it.
# Where the node is emulated itself, as in the practice lab, one tick of the machine's timer may take as long as
# the time to the next, and it does nothing else. So there its clock counts instructions, 128 ns each, while it works.
define_emulation()
{
	define_size=$(((vm_memory + 1048575) / 1048576 * 1048576 + 8192))
	printf '\n<qemu:commandline xmlns:qemu="http://libvirt.org/schemas/domain/qemu/1.0">'
	printf '<qemu:arg value="%s"/>' -object "memory-backend-ram,id=memory,size=$define_size" \
		-machine memory-backend=memory -m "size=${define_size}b"
	[ "$(systemd-detect-virt 2>/dev/null)" != qemu ] || printf '<qemu:arg value="%s"/>' -icount shift=7,sleep=on
	printf '</qemu:commandline>'
}

# shellcheck disable=SC2046,SC2086 # lists
define_cpu_is_common() { [ -n "$hw_cpu" ] && cpu_has "$(cpu_common_features)" $(cpu_features_of $hw_cpu); }

# Sets $hw_cpu for a new VM, and with cpu = common if a node lacks a part of it. Emulation gets a plain model.
define_cpu_choose()
{
	case $vm_cpu in
	'') [ "$hw_edition" = 2 ] && [ -z "$hw_cpu" ] && [ ! -s "$file" ] || return 0 ;;
	common) ! define_cpu_is_common || return 0 ;;
	*) hw_cpu= && return ;;
	esac
	define_has_kvm || return 0
	REPLY=$(cpu_choose) || { warn cpu-unknown "$vm_name" && return; }
	hw_cpu=$REPLY
	[ -z "${task_away:-}" ] || warn cpu-away "$vm_name" "${task_away% }"
}

# A system of its own keeps the model that it was given, unless the cluster file names one.
define_model()
{
	model=${hw_cpu:-${vm_cpu%common}}
	[ -z "$model" ] && [ "$vm_origin" != demo ] || return 0
	if vm_fact_of "$file" cpu-model; then model=$REPLY; else model=$(cpu_common_model); fi
}

# One model of processor that every node can offer, or a machine could not move between them.
define_processor()
{
	define_more=
	if define_has_kvm; then
		define_type=kvm
		define_cpu='<cpu mode="custom" match="exact"><model fallback="forbid">qemu64</model></cpu>'
		grep -qw ssse3 /proc/cpuinfo && grep -qw popcnt /proc/cpuinfo &&
			define_cpu='<cpu mode="custom" match="exact"><model fallback="allow">Nehalem</model></cpu>'
	else
		define_type=qemu
		define_cpu='<cpu mode="custom" match="exact"><model fallback="forbid">qemu64</model></cpu>'
		define_more=$(define_emulation)
	fi
	define_model
	# shellcheck disable=SC2086 # with its features
	[ -z "$model" ] || define_cpu=$(cpu_xml $model)
}

# The demo guest is started from its kernel; anything else from its disk.
define_boot()
{
	local keys='' secure=''
	[ "$hw_secure_boot" = off ] || keys=.ms secure=' secure="yes"'
	[ "$hw_firmware" != uefi ] ||
		printf '%s' "<loader readonly=\"yes\"$secure type=\"pflash\">/usr/share/OVMF/OVMF_CODE_4M$keys.fd</loader>" \
			"<nvram template=\"/usr/share/OVMF/OVMF_VARS_4M$keys.fd\">$define_folder/disk.nvram</nvram>"
	if [ "$vm_origin" != demo ]; then
		echo '<boot dev="hd"/><boot dev="cdrom"/>'
		return
	fi
	define_bits
	printf '<kernel>%s/kernel</kernel><initrd>%s/initrd</initrd><cmdline>%s</cmdline>' "$define_folder" "$define_folder" \
		"quiet console=ttyS0 tsc=reliable lpj=1000000 no_timer_check noapic pci=nomsi acpi=noirq i8042.nokbd reboot=t panic=5 bascule.address=$vm_address/$bits"
}

# Sets $define_features and $define_clock. Desktop editions of Windows use at most two sockets, so it gets cores.
define_system()
{
	define_features='<acpi/><apic/>'
	define_clock='<clock offset="utc"/>'
	[ "$hw_secure_boot" = off ] || define_features=$define_features'<smm state="on"/>'
	[ "$hw_os" = windows ] || return 0
	define_cpu="${define_cpu%</cpu>}<topology sockets=\"1\" cores=\"$hw_processors\" threads=\"1\"/></cpu>"
	define_clock='<clock offset="localtime"><timer name="rtc" tickpolicy="catchup"/>'
	if [ "$define_type" = kvm ]; then
		define_features=$define_features'<hyperv><relaxed state="on"/><vapic state="on"/>'
		define_features=$define_features'<spinlocks state="on" retries="8191"/>'
		[ "$hw_edition" != 2 ] ||
			define_features=$define_features$(printf '<%s state="on"/>' vpindex runtime synic stimer tlbflush ipi)
		define_features=$define_features'</hyperv>'
		define_clock=$define_clock'<timer name="hypervclock" present="yes"/>'
	fi
	[ "$hw_edition" != 2 ] || define_clock=$define_clock'<timer name="hpet" present="no"/>'
	define_clock=$define_clock'</clock>'
}

# BUS: sets $define_target to its next free place. Drives beyond the four of IDE go to SATA.
define_place()
{
	local bus="$1" prefix=sd letter
	[ "$bus" != ide ] || ! word_in hdd "$define_taken" || bus=sata
	case $bus in
	virtio) prefix=vd ;;
	ide) prefix=hd ;;
	sas | pvscsi) bus=scsi ;;
	esac
	! word_in ${prefix}z "$define_taken" || prefix=${prefix}a
	for letter in a b c d e f g h i j k l m n o p q r s t u v w x y z; do
		word_in $prefix$letter "$define_taken" || break
	done
	define_taken="$define_taken $prefix$letter"
	define_target="<target dev=\"$prefix$letter\" bus=\"$bus\"/>"
}

# FILE [XML]. On GFS2 a native write into a hole blocks its caller, which must not be QEMU's main loop. vm/disk marks
# the disks that have holes.
define_disk()
{
	define_io='io="native"'
	[ ! -e "$folder/$1.sparse" ] || define_io='io="threads"'
	[ "$hw_iothread,$hw_bus" != yes,virtio ] || define_io='io="native" iothread="1"'
	define_place "$hw_bus"
	# Without a WWN, the BIOS boots from a SAS disk, but Linux does not find it.
	[ "$hw_bus" != sas ] ||
		define_target="$define_target<wwn>5$(echo "$hw_uuid/$1" | sha256sum | cut -c1-15)</wwn>"
	printf '%s\n' '<disk type="file" device="disk">' \
		"<driver name=\"qemu\" type=\"raw\" cache=\"none\" $define_io/>" \
		"<source file=\"$define_folder/$1\"/>" "$define_target${2:-}"
	[ "${vm_disk_iops:-0}" = 0 ] || [ "${2:-}" = '<readonly/>' ] || printf '<iotune>%s</iotune>\n' \
		"<total_iops_sec>$vm_disk_iops</total_iops_sec><size_iops_sec>8192</size_iops_sec>"
	echo '</disk>'
}

# FILE [ATTRIBUTE]
define_cd()
{
	if [ "$hw_machine" = q35 ]; then define_place sata; else define_place ide; fi
	printf '%s\n' '<disk type="file" device="cdrom">' "<source file=\"$define_folder/$1\"${2:+ $2}/>" \
		"$define_target<readonly/>" '</disk>'
}

define_prepares() { [ "${vm_bus:-}" = prepare-virtio ]; }

define_disks()
{
	define_taken=
	[ "$hw_bus" != sas ] || echo '<controller type="scsi" index="0" model="lsisas1068"/>'
	[ "$hw_bus" != pvscsi ] || echo '<controller type="scsi" index="0" model="vmpvscsi"/>'
	define_disk disk.img
	define_number=1
	while [ $((define_number += 1)) -le "$hw_disks" ]; do
		define_disk "disk.$define_number.img"
	done
	while IFS=$bascule_tab read -r define_name _; do
		[ -z "$define_name" ] || define_disk "disk.$define_name.raw" "<serial>$define_name</serial>"
	done <<-EOF
	$vm_disks
	EOF
	if [ "${vm_install:-done}" != 'done' ]; then
		define_cd disk.iso
		# For the drivers, with `bascule insert`.
		[ "$hw_os,$hw_edition" != windows,2 ] || define_cd cd.iso 'startupPolicy="optional"'
	elif [ "$hw_cd" = yes ]; then
		define_cd cd.iso 'startupPolicy="optional"'
	fi
	# The kernel of a cloud image may have no driver for a CD drive.
	set -- "${vm_cloud_init:-}${vm_user:-}"
	case ${1:+$hw_bus} in
	virtio) define_disk disk.seed '<readonly/>' ;;
	?*) define_cd disk.seed ;;
	esac
	# Windows loads a disk driver at boot only after it has seen a device for it.
	! define_prepares || define_virtio_disk
}

define_virtio_disk()
{
	local hw_bus=virtio
	define_disk disk.virtio '<readonly/>'
}

# LIST: sets $REPLY to its word for the NIC $define_number, or to "-".
define_word()
{
	# shellcheck disable=SC2086 # a list
	set -- $1
	REPLY=-
	[ $# -le "$define_number" ] || { shift "$define_number" && REPLY=$1; }
}

# BRIDGE MODEL. The hook 10-vlan drops tagged frames on the ports whose name begins with bvm.
define_card()
{
	echo '<interface type="bridge">'
	define_word "$hw_macs"
	[ "$REPLY" != - ] || REPLY=$(printf 52:54:%02x:%s "$define_number" "$hw_mac")
	printf '<mac address="%s"/>\n' "$REPLY"
	[ "$hw_trunk" != no ] || printf '<target dev="bvm%.10s%02x"/>\n' "$(echo "$define_dom" | sha256sum)" "$define_number"
	define_word "$hw_links"
	[ "$hw_connected" = yes ] && [ "$REPLY" != down ] || echo '<link state="down"/>'
	define_word "$hw_vlan"
	REPLY=${REPLY#"${REPLY%%[1-9]*}"}
	[ -z "$REPLY" ] || set -- "vlan$REPLY-$(echo "$1" | sha256sum | cut -c1-4)" "$2" # as the hook 10-vlan
	define_word "$hw_models"
	[ "$REPLY" = - ] || [ "$hw_bus" = virtio ] || set -- "$1" "$REPLY"
	printf '%s\n' "<source bridge=\"$1\"/>" "<model type=\"$2\"/>" '<rom enabled="no"/>' '</interface>'
}

define_cards()
{
	local bridges='' model=e1000
	[ "$hw_machine" != q35 ] || model=e1000e
	[ "$hw_bus" != virtio ] || model=virtio
	for _ in ${hw_macs:--}; do bridges="$bridges $hypervisor_switch"; done
	define_number=0
	for define_bridge in ${vm_cards:-${hw_cards:-$bridges}}; do
		define_card "$define_bridge" $model
		define_number=$((define_number + 1))
	done
}

# Sets $define_devices to the serial port and the TPM. $define_metadata asks the hook 20-tpm to keep the TPM's state.
define_ports()
{
	local log="/var/log/libvirt/qemu/$define_title-console.log"
	define_devices="<serial type=\"pty\"><log file=\"$log\" append=\"on\"/></serial>"
	[ "$define_older" = no ] ||
		define_devices="<serial type=\"file\"><source path=\"$log\"/></serial>"
	define_metadata=
	[ "$hw_tpm" = yes ] || return 0
	define_metadata=$bascule_newline'<metadata><bascule:tpm xmlns:bascule="urn:bascule:tpm"/></metadata>'
	define_devices=$define_devices$bascule_newline'<tpm model="tpm-crb">'
	define_devices=$define_devices'<backend type="emulator" version="2.0" persistent_state="yes"/></tpm>'
}

# A screen that only its node reaches, and the line to a guest agent, which libvirt asks before the power button.
define_console()
{
	if [ "$vm_origin" = demo ]; then
		echo '<controller type="usb" model="none"/>'
		return
	fi
	printf '%s\n' '<graphics type="vnc"><listen type="socket"/></graphics>' '<video><model type="vga"/></video>' \
		'<input type="tablet" bus="usb"/>' '<channel type="unix"><target type="virtio" name="org.qemu.guest_agent.0"/></channel>' \
		'<rng model="virtio"><backend model="random">/dev/urandom</backend></rng>'
}

# Adds the devices by which a guest reports a crash and its use of memory. The panic model hyperv would stop Windows
# before it has written its dump. The balloon is never inflated.
define_reporting()
{
	local balloon='<memballoon model="none"/>'
	[ "$hw_balloon" != yes ] || balloon='<memballoon model="virtio"><stats period="10"/></memballoon>'
	[ "$hw_panic" != yes ] || define_devices=$define_devices$bascule_newline'<panic model="isa"/>'
	define_devices=$define_devices$bascule_newline$balloon
}

define_text()
{
	define_processor
	define_system
	xml_text "$define_dom"
	define_title=$xml
	xml_text "$folder"
	define_folder=$xml
	define_ports
	define_reporting
	define_threads=
	[ "$hw_iothread" != yes ] || define_threads=$bascule_newline'<iothreads>1</iothreads>'
	cat <<-EOF
	<domain type="$define_type">
	<name>$define_title</name>
	<uuid>$hw_uuid</uuid>${hw_genid:+$bascule_newline<genid>$hw_genid</genid>}$define_metadata
	<memory unit="b">$vm_memory</memory>
	<vcpu>$hw_processors</vcpu>$define_threads
	<os><type arch="x86_64" machine="pc-$hw_machine-7.2">hvm</type>$(define_boot)</os>
	<features>$define_features</features>
	$define_cpu
	$define_clock
	<on_poweroff>destroy</on_poweroff>
	<on_reboot>restart</on_reboot>
	<on_crash>destroy</on_crash>
	<pm><suspend-to-mem enabled="no"/><suspend-to-disk enabled="no"/></pm>
	<devices>
	<emulator>/usr/bin/qemu-system-x86_64</emulator>
	$(define_disks)
	$(define_console)
	$(define_cards)
	$define_devices
	</devices>$define_more
	</domain>
	EOF
}

# Is the file as this step has written it? Otherwise somebody has edited it, and it is theirs.
define_unedited() { [ -s "$file.sum" ] && [ "$(sha256sum <"$file")" = "$(cat "$file.sum")" ]; }

define_is_ours() { define_unedited || { [ ! -s "$file" ] && [ "$vm_origin" != domain ]; }; }

# MODE [FILE]: lays what the cluster file decides over a definition that is its owner's (../linux.py).
define_edited()
{
	local sleep=sleep
	! by_hand || sleep=
	define_text | step_python "$1" "${2:-$file}" "$folder" "$hypervisor_path" ${vm_processors:+processors} ${vm_cpu:+cpu} \
		${vm_firmware:+firmware} ${vm_cards:+cards} $sleep ${vm_os:+os} ${define_bus:+bus} ${vm_tpm:+tpm} \
		${vm_secure_boot:+secure_boot} ${vm_connected:+connected} ${hw_vlan:+cards} ${hw_trunk:+trunk} \
		${vm_panic_device:+panic}
}

# ties|as-is: prints what binds an edited definition to one node. A trainee's VM (as-is) is judged only by its disks
# and passed-through devices.
define_ties()
{
	local files
	files=$(define_edited "$1") || { set -- $? && printf '%s\n' "$files" && return "$1"; }
	if [ "$1" = as-is ]; then
		vm_fact_of "$file" passed-through
	else
		vm_fact_of - passed-through host-bound <<-EOF
		$(define_edited merge)
		EOF
	fi
	printf '%s\n' "$REPLY${REPLY:+${files:+, }}$files"
}

# STATUS FILE REASON: reports why define_edited has failed.
define_refused()
{
	[ "$1" -ne 4 ] || fail by-xml "$vm_name" "$2" "$3" || return
	fail unreadable "$2" "$3"
}

# An empty state file allows the first start with a blank TPM. It is made only once, so that a loss is noticed.
define_record()
{
	if grep -q urn:bascule:tpm "$file.new"; then
		hw_tpm=yes
		[ "$define_had_tpm" = yes ] || : >>"$folder/disk.tpmstate" || return
	fi
	hardware_write "$folder/hardware"
}

define_valid() { ! have virt-xml-validate || virt-xml-validate "$1" domain; }

define_autostart() { [ -e "/etc/libvirt/qemu/autostart/$define_dom.xml" ]; }

define_has_tsx()
{
	local facts
	vm_facts "$file" && vm_fact type && [ "$REPLY" = kvm ] || return
	vm_fact cpu-without
	[ "${REPLY#*rtm}" = "$REPLY" ] && vm_fact cpu-model || return
	case $REPLY in
	*well* | *lake* | *Rapids*) word_in rtm "$(cpu_features_of "$REPLY")" ;;
	*) return 1 ;;
	esac
}

# A guest that booted before trunk = no, and a port that its owner has named, have no filter.
define_is_filtered()
{
	local facts
	vm_facts "$file" "/run/libvirt/qemu/$define_dom.xml"
	! printf '%s\n' "$facts" | grep "^port$bascule_tab" | grep -qv "${bascule_tab}bvm[0-9a-f]*\$"
}

# Sets $define_stale to the running guest's disks that have another limit than the cluster file.
define_limit_differs()
{
	local facts live="/run/libvirt/qemu/$define_dom.xml"
	[ -n "${vm_disk_iops:-}" ] || grep -qs size_iops_sec "$live" || return
	vm_runs "$define_dom" && vm_facts "$live" || return
	define_stale=$(printf '%s\n' "$facts" |
		awk -F '\t' -v wanted="${vm_disk_iops:-0}" '$1 == "limit" && $4 != wanted { print $3 }')
	[ -n "$define_stale" ]
}

define_limit_live()
{
	local disk iops="${vm_disk_iops:-0}"
	define_limit_differs || return 0
	for disk in $define_stale; do
		run virsh blkdeviotune "$define_dom" "$disk" --live --total-iops-sec "$iops" \
			--size-iops-sec $((iops ? 8192 : 0)) || fail not-limited "$vm_name" "$node_name" "$disk" ||
			return
	done
}

# FILE. Prints what only a start can change.
define_cold() { tr -d ' \t\n' <"$1" | sed -E 's#<(total|size)_iops_sec>[^>]*>|</?iotune>##g' | tr "'" '"'; }

define_needs_start() { [ ! -s "$file" ] || [ "$(define_cold "$file")" != "$(define_cold "$file.new")" ]; }

# check|set: has fua.py judge or settle the files that the VM writes to, or will after a merge.
define_fua_files()
{
	local - facts IFS="$bascule_newline"
	set -f
	vm_facts "$file" "/run/libvirt/qemu/$define_dom.xml"
	# shellcheck disable=SC2046 # one argument for each line
	fua_ask "$1" $(printf '%s\n' "$facts" |
		awk -F '\t' '$1 == "drive" && $4 == "file" && $6 == "writable" { print $5 }')
}

# The nodes learn of cache = safe from a mark on the LUN. A VM that is off gets its attributes when it starts.
define_fua_check()
{
	local is_safe=no is_marked=no code=0
	! by_hand && fua_is_offered "$point" || return 0
	! lun_cache_is "$lun_name" safe || is_safe=yes
	[ ! -e "$point/.cache-safe" ] || is_marked=yes
	if [ $is_safe != $is_marked ]; then
		code=7
	elif vm_runs "$define_dom"; then
		define_fua_files check || code=$?
	fi
	case $code,$is_safe in
	0,*) ;;
	7,yes) todo cache-safe "$vm_name" "$lun_name" ;;
	7,no) todo lacks-fua "$vm_name" "$lun_name" ;;
	*) fail no-attribute "$vm_name" "$node_name" ;;
	esac
}

define_fua_set()
{
	fua_is_offered "$point" || return 0
	if lun_cache_is "$lun_name" safe; then touch "$point/.cache-safe"; else rm -f "$point/.cache-safe"; fi &&
		define_fua_files set || fail no-attribute "$vm_name" "$node_name"
}

# On GFS2, threads write one request at a time. They come from an edited definition, or from a boot on a snapshot.
# On Debian 12, the agent chooses them at each boot for a disk that has to allocate (iothreads.py).
define_advise_io()
{
	local live="/run/libvirt/qemu/$define_dom.xml"
	! by_hand && [ ! -e "$folder/disk.img.sparse" ] || return 0
	set -- "$folder"/*.sparse
	if debian_is 12 && { [ -e "$1" ] || vm_has_snapshot "$folder"; }; then
		return 0
	fi
	if [ "$define_is_edited" = yes ] && vm_fact_of "$file" threaded; then
		warn threads "$vm_name" "$REPLY" "$file"
	elif grep -qs "io='threads'" "$live" && vm_runs "$define_dom" && vm_fact_of "$live" threaded; then
		warn threads-running "$vm_name" "$REPLY"
	fi
}

define_advise()
{
	local variables="$folder/disk.nvram" authority=Microsoft
	[ "$hw_bus" = virtio ] || [ -n "${vm_bus:-}" ] || warn slow-bus "$vm_name" "$hw_bus"
	[ "$vm_origin" = demo ] || [ -n "$vm_cpu" ] || ! define_has_tsx || warn tsx "$vm_name"
	[ "$vm_origin" = demo ] || [ -n "$hw_trunk" ] || warn any-vlan "$vm_name"
	[ "$vm_origin" = demo ] || [ "$hw_trunk" != no ] || define_is_filtered || warn unfiltered "$vm_name"
	[ "${vm_connected:-}" != yes ] || ! word_in down "$hw_links" || warn stay-down "$vm_name"
	[ -e "$variables" ] || variables=/usr/share/OVMF/OVMF_VARS_4M.ms.fd
	[ "$hw_os" != windows ] || authority=Windows
	! grep -Eq '<loader[^>]*secure=.yes' "$file" || grep -aqs "$authority UEFI CA 2023" "$variables" ||
		warn old-keys "$vm_name"
}

# A definition that would not start fails here, before the next step gives it to the nodes.
check()
{
	define_names
	vm_owner "$define_dom"
	! vm_elsewhere "$define_dom" || return 0
	vm_mounted || return
	[ -s "$file" ] && [ ! -e "$folder/moving" ] || vm_arrived "$define_dom" || return
	[ -s "$file" ] || todo no-definition "$vm_name" || return
	[ "$task_undo" != yes ] || return 0
	define_hardware && define_possible || return
	define_said=$(cat "$file")
	# An older VM's serial port has no keyboard. It gets one with its next change, or with the key os.
	case $define_said in
	*'<serial type="file">'*) [ -n "${vm_os:-}" ] || define_older=yes ;;
	esac
	define_is_edited=no
	if [ "$define_said" != "$(define_text)" ]; then
		define_is_edited=yes
		! define_unedited || vm_away_catch_up "$define_dom" || return
		! define_unedited || todo differs "$vm_name" || return
		define_said=$(define_ties ties) || define_refused $? "$file" "$define_said" || return
		define_valid "$file" || fail invalid "$vm_name" || return
		if by_hand; then
			define_said=$(define_ties as-is)
			[ -z "$define_said" ] || todo tied "$vm_name" "$define_said" || return
		fi
		[ -z "$define_said" ] || warn tied "$vm_name" "$define_said"
		define_edited merge >/dev/null || todo differs "$vm_name" || return
	fi
	define_advise
	define_advise_io
	! define_limit_differs || todo limit "$vm_name" || return
	define_fua_check || return
	! define_autostart || todo autostart "$vm_name" "$node_name"
}

apply()
{
	define_names
	vm_mounted || return
	vm_away_catch_up "$define_dom" || return
	[ -s "$file" ] || [ ! -s "$file.kept" ] || mv "$file.kept" "$file" || return
	define_hardware && define_possible || return
	define_is_new=yes
	[ ! -s "$file" ] || define_is_new=no
	umask 077 # it may hold the password of a screen
	if [ ! -s "$file" ] && [ "$vm_origin" = domain ]; then
		define_edited take "$folder/taken.xml" >"$file.new"
		set -- $?
		word_in "$1" '0 7' || define_refused "$1" "$folder/taken.xml" "$(cat "$file.new" && rm "$file.new")" || return
	elif [ ! -s "$file" ] || define_unedited; then
		define_text >"$file.new" && sha256sum <"$file.new" >"$file.sum" || return
	else
		define_edited merge >"$file.new"
		case $? in
		0) cp "$file" "$file.new" || return ;;
		7) ;;
		*) define_refused $? "$file" "$(cat "$file.new" && rm "$file.new")" || return ;;
		esac
	fi
	if ! define_valid "$file.new"; then
		rm -f "$file.new"
		fail invalid "$vm_name" || return
	fi
	! define_prepares || truncate -s 1M "$folder/disk.virtio" || return
	! vm_runs "$define_dom" || ! define_needs_start || warn next-start "$vm_name"
	define_record && sync "$file.new" && mv "$file.new" "$file" && define_limit_live || return
	define_fua_set || return
	define_model
	[ "$vm_origin" != domain ] || ! vm_fact_of "$file" cpu-model || [ "$REPLY" = "${model%% *}" ] || model=$REPLY
	# shellcheck disable=SC2086 # with its features
	[ -z "$model" ] || [ "$define_is_new${vm_cpu:+yes}" = no ] ||
		hint model "$vm_name" "${model%% *}" "$(cpu_level "$(cpu_features_of $model)")"
	! define_autostart || run virsh autostart --disable "$define_dom"
}

# An edited definition waits beside the disk for the next apply, and so does the VM's identity.
undo()
{
	define_names
	vm_mounted || return
	! vm_runs "$define_dom" || fail runs "$vm_name" || return
	if [ -s "$file" ] && [ ! -e "$folder/hardware" ]; then
		hardware_read "$folder" && hardware_identity "$file" && hardware_write "$folder/hardware" || return
	fi
	[ ! -s "$file" ] || define_unedited || mv "$file" "$file.kept" || return
	rm -f "$folder/applied.definition"
	run rm -f "$file" "$file.sum"
}
