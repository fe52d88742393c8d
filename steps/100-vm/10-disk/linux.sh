disk_names()
{
	lun_point
	plain_name "$vm_name" 40
	disk_dom=$name
	folder=$point/$disk_dom
	image=$folder/disk.img
	taken=$folder/taken.xml
	disk_importing=$folder/importing # exists until all disks of an export are copied
}

# --- what it is made of: $parts, a line each of SOURCE, NAME in its folder, FORMAT, LABEL --------------------
# A source is a path on this node, or a number of bytes. The format "file" is copied as it is,
# "-" is found out, and "seed" is made for cloud-init. An export's disk has QEMU's "json:" name as its source, and a
# label for messages.

disk_part()
{
	parts="$parts$1$bascule_tab$2$bascule_tab$3$bascule_tab${4:-$1}
"
}

# disk_everywhere NEED: true if every node has this software (vm_software). Otherwise $disk_node lacks $software.
disk_everywhere()
{
	vm_software "$1" || return 0
	disk_test=$REPLY
	disk_node=$node_name
	eval "$disk_test" >/dev/null 2>&1 </dev/null && disk_on_peers "$disk_test"
}

# disk_on_peers COMMAND: true if it succeeds on all other nodes. Otherwise it has failed on $disk_node.
disk_on_peers()
{
	cluster_nodes
	for disk_node in $nodes_in; do
		word_in "$disk_node" "$node_name ${task_away:-}" || peer_ask "$disk_node" "$1" || return
	done
}

# Reports why disk_everywhere has returned this status.
disk_lacking()
{
	[ "$1" -ne 255 ] || fail no-peer "$vm_domain" "$disk_node" || return
	fail needs "$vm_domain" "$disk_node" "$software"
}

# disk_runs_everywhere FILE: libvirt accepts this definition, and every node has the software for it.
disk_runs_everywhere()
{
	if have virt-xml-validate && ! said=$(virt-xml-validate "$1" domain 2>&1); then
		said=$(printf '%s\n' "$said" | sed -e "s#^$1:##" -e '/fails to validate/d' | tail -n 2)
		fail schema "$vm_domain" "$node_name" "$said" || return
	fi
	for disk_need in $(vm_needs - <"$1"); do
		[ "$disk_need" = tpm:shared ] || disk_everywhere "$disk_need" || disk_lacking $? || return
	done
}

# Firmware variables and TPM state are made at the first start, so a domain that libvirt has never started has none.
# A definition in a file may come from another host, where they would stay behind.
disk_state()
{
	if [ -e "$source" ]; then
		disk_part "$source" "$own" "$format"
	elif [ "${vm_domain#/}" != "$vm_domain" ]; then
		disk_on_no_peer "$source" && fail no-state "$vm_domain" "$source" "$node_name"
	fi
}

# The domain that is taken over: $disk_xml, and $disk_known, its name where libvirt knows it here.
disk_domain()
{
	case $vm_domain in
	/*) disk_xml=$(cat "$vm_domain" 2>/dev/null) ;;
	*) disk_xml=$(virsh dumpxml --inactive --security-info --domain "$vm_domain" 2>/dev/null) ;;
	esac || disk_elsewhere "$vm_domain" || return
	vm_facts - <<-EOF
	$disk_xml
	EOF
	vm_fact name
	disk_known=$REPLY
	case $(virsh dominfo --domain "$disk_known" 2>/dev/null | tr -d ' ') in
	'') disk_known= ;;
	*State:shutoff*Managedsave:no*)
		[ -z "$(virsh -q snapshot-list --name --domain "$disk_known")" ] || fail snapshots "$disk_known" || return
		;;
	*) fail not-off "$disk_known" "$node_name" || return ;;
	esac
	said=$(printf '%s\n' "$disk_xml" | step_python replaced - "$folder") && [ -n "$said" ] &&
		warn replaced "$vm_domain" "$said"
	! vm_fact passed-through host-bound || fail tied "$vm_domain" "$REPLY" || return
	said=$(printf '%s\n' "$disk_xml" | step_python files - "$folder")
	case $? in
	0) ;;
	3) fail tied "$vm_domain" "$said" || return ;;
	*) fail no-domain "$vm_domain" "$said" || return ;;
	esac
	while IFS=$bascule_tab read -r source own format; do
		case $source in
		pool:*) source=${source#pool:} && source=$(virsh -q vol-path --pool "${source%%/*}" --vol "${source#*/}") ;;
		esac
		case $own in
		disk.nvram | disk.tpmstate) disk_state || return ;;
		*) disk_part "${source:-?}" "$own" "$format" ;;
		esac
	done <<-EOF
	$said
	EOF
	disk_copy=$(mktemp) && printf '%s\n' "$disk_xml" >"$disk_copy" || return
	disk_runs_everywhere "$disk_copy"
	set -- $?
	rm -f "$disk_copy"
	return "$1"
}

disk_is_missing() { [ ! -s "$image" ] || [ -e "$disk_importing" ]; }

# Hardware is chosen once. A VM that has been defined keeps it, even if its disk is made again.
disk_needs_hardware() { disk_is_missing && [ -z "$hw_uuid" ] && [ ! -e "$folder/$disk_dom.xml" ]; }

disk_export()
{
	if ! disk_is_missing; then
		[ "$hw_disks" -gt 0 ] || fail has-system "$vm_name"
		return
	fi
	[ -r "$vm_export" ] || disk_elsewhere "$vm_export" || return
	said=$(import_python "$(step_file export.py)" read "$vm_export") || import_refuse "$said" || return
	import_choose "$said" || return
	parts=$(import_rows part)$bascule_newline
}

disk_parts()
{
	parts=
	hardware_read "$folder" || return
	[ -z "${vm_cloud_init:-}" ] || disk_part "$vm_cloud_init" disk.seed seed
	case $vm_origin in
	image) disk_part "$vm_image" disk.img - ;;
	export) disk_export || return ;;
	domain)
		[ -s "$taken" ] || [ -e "$taken.new" ] || [ ! -e "$image" ] || fail has-system "$vm_name" || return
		[ -s "$taken" ] || disk_domain || return
		;;
	install)
		disk_part "$vm_disk" disk.img -
		[ "$vm_install" = 'done' ] || disk_part "$vm_install" disk.iso file
		;;
	*)
		# The demo guest is in the lab's image, or else where vm/demo has sent it.
		disk_guest=/usr/local/share/bascule/guest
		[ -s $disk_guest/kernel ] && [ -s $disk_guest/initrd ] || disk_guest=/var/lib/bascule/guest
		# the demo guest would write its numbers over that system
		[ ! -e "$image" ] || [ -e "$folder/kernel" ] || by_hand || fail has-system "$vm_name" || return
		[ -e "$folder/initrd" ] || [ -r $disk_guest/initrd ] || todo no-guest "$node_name" || return
		disk_part $disk_guest/kernel kernel file
		disk_part $disk_guest/initrd initrd file
		disk_part $((vm_disk > 0 ? vm_disk : 16777216)) disk.img -
		;;
	esac
	while IFS=$bascule_tab read -r own source; do
		[ -z "$own" ] || disk_part "$source" "disk.$own.raw" -
	done <<-EOF
	$vm_disks
	EOF
}

# disk_each FUNCTION: for each part that is not there yet, with $source, $file and $format. What is there is
# never written again, but for the parts of a domain that was not taken over to the end: it may have run since.
# Likewise, an export may have been replaced since an unfinished import.
disk_each()
{
	while IFS=$bascule_tab read -r source own format disk_label; do
		file=$folder/$own
		[ -n "$own" ] || continue
		[ ! -s "$file" ] || [ -e "$taken.new" ] || { [ -e "$disk_importing" ] && [ "${own##*.}" = img ]; } ||
			continue
		"$1" </dev/null || return
	done <<-EOF
	$parts
	EOF
}

# --- is it there, and does it fit? ---------------------------------------------------------------------------

# SOURCE is not on this node. If another one has it, the work is that one's, and this returns 7.
disk_on_no_peer()
{
	cluster_nodes
	disk_quoted=\'$(printf %s "$1" | sed "s/'/'\\\\''/g")\'
	for disk_node in $nodes_in; do
		! word_in "$disk_node" "$node_name ${task_away:-}" &&
			peer_ask "$disk_node" "test -r $disk_quoted || virsh domuuid --domain $disk_quoted" || continue
		[ "${vm_there:-}" != free ] || owner no
		todo elsewhere "$1" "$disk_node" "$node_name" || return
	done
}

disk_elsewhere() { disk_on_no_peer "$1" && fail nowhere "$1"; }

# disk_is_image [links]: judges $source by its content, or the files that it names (files/image.py).
disk_is_image()
{
	said=$(import_python "$(step_file image.py)" "$source" "$format" "$@" 2>&1)
	case $said in
	'') ;;
	export) fail is-export "$source" ;;
	vma) fail vma "$source" ;;
	archive) fail archive "$source" ;;
	differencing) fail differencing "$source" ;;
	truncated) fail truncated "$source" ;;
	'foreign '*) fail foreign-link "$source" "${said#* }" ;;
	'linked '*) warn linked "$source" "${said#* }" ;;
	iso) fail iso "$source" ;;
	unknown) fail no-format "$source" ;;
	*) fail damaged "$source" "${said##*: }" ;;
	esac
}

# $bytes that the part will have, added to $disk_all.
disk_measure()
{
	bytes=$source
	case $format,$source in
	seed,*)
		[ -r "$source" ] || disk_elsewhere "$source" || return
		seed_check "$source" || return
		bytes=$(($(wc -c <"$source") + 1048576))
		;;
	*,*[!0-9]*)
		[ "$source" != "$disk_label" ] || [ -r "$source" ] || disk_elsewhere "$source" || return
		case $format in
		-) set -- ;;
		file) set -- -f raw ;;
		*) set -- -f "$format" ;;
		esac
		said=$(qemu-img info "$@" -- "$source" 2>&1) || fail damaged "$disk_label" "${said##*: }" || return
		bytes=$(printf '%s\n' "$said" | sed -n 's/^virtual size: .*(\([0-9]*\) bytes)$/\1/p' | head -n 1)
		[ "$format" != - ] || format=$(printf '%s\n' "$said" | sed -n 's/^file format: //p')
		# A disk that its domain calls raw holds whatever the guest wrote, and export.py has judged its own.
		[ "${2:-}" = raw ] || [ "$source" != "$disk_label" ] || disk_is_image || return
		[ "$vm_origin,${1:-}" = domain,-f ] || [ "$source" != "$disk_label" ] ||
			! word_in "$format" 'qcow qcow2 qed vmdk' || disk_is_image links || return
		;;
	esac
	if [ "$file" = "$image" ] && [ "$vm_disk" -gt 0 ]; then
		[ "$vm_disk" -ge "$bytes" ] || fail too-small "$bytes" "$vm_name" "$vm_disk" || return
		bytes=$vm_disk
	fi
	# With direct I/O, QEMU may refuse a disk that ends inside a block of 4 KiB, as a VHD often does.
	bytes=$(((bytes + 4095) / 4096 * 4096))
	disk_all=$((disk_all + bytes))
}

# Sets $disk_free to the room on the LUN that is not reserved. The holes of disks are reserved, and so is the memory
# of each VM that saves it here ($disk_saved). What an unfinished copy left behind is free.
disk_room()
{
	disk_free=$(($(stat -f -c '%a * %S' "$point") - 67108864))
	for file in "$point"/*/disk.*; do
		[ -f "$file" ] || continue
		if [ "${file%/*}" = "$folder" ] && { [ "${file##*.}" = part ] || [ -e "$taken.new" ]; }; then
			disk_free=$((disk_free + $(stat -c '%b * %B' "$file")))
		else
			bytes=$(($(stat -c '%s - %b * %B' "$file")))
			disk_free=$((disk_free - (bytes > 0 ? bytes : 0)))
		fi
	done
	disk_saved=0
	while IFS=$bascule_tab read -r own bytes; do
		[ -n "$own" ] || continue
		disk_saved=$((disk_saved + bytes))
		plain_name "$own" 40
		file=$point/$name/$name.state
		[ ! -e "$file" ] || disk_free=$((disk_free + $(stat -c '%b * %B' "$file")))
	done <<-EOF
	${lun_saved:-}
	EOF
	disk_free=$((disk_free - disk_saved))
}

# New disks must fit. A VM that has its disks already is only warned if its memory could not be saved.
disk_fits()
{
	disk_all=0
	import_keys=
	disk_parts && disk_each disk_measure || return
	! disk_needs_hardware || import_hardware || return
	[ $disk_all -gt 0 ] || [ "${vm_offline_action:-}" = save ] || return 0
	disk_room
	[ $disk_free -lt $disk_all ] || return 0
	if [ $disk_all -eq 0 ]; then
		warn no-room-to-save "$vm_name" "$point" $(((1048575 - disk_free) >> 20))
	elif [ $((disk_free + disk_saved)) -ge $disk_all ]; then
		fail no-room-saved "$vm_name" $((disk_all >> 20)) "$point" $((disk_saved >> 20))
	else
		fail no-room "$vm_name" $((disk_all >> 20)) "$point" $((disk_free > 0 ? disk_free >> 20 : 0))
	fi
}

# A VM that has left the cluster has no resource that would tell of its LUN, but its disk is still there.
disk_is_new()
{
	local other
	[ ! -e "$folder/restore.unfinished" ] && [ ! -d "$folder/restore.ready" ] || fail restoring "$vm_name" || return
	[ ! -e "$image" ] || return 0
	for other in "$hypervisor_path/$disk_dom" "$hypervisor_path"-*/"$disk_dom"; do
		[ ! -e "$other/disk.img" ] || [ "$other/disk.img" = "$vm_image" ] ||
			fail other-lun "$vm_name" "$other" "$lun_name" || return
	done
}

# disk_sources FUNCTION: calls it with each source in the cluster file, and the file that is made of it.
disk_sources()
{
	"$1" "${vm_image:-}${vm_export:-}" "$image"
	"$1" "${vm_install:-}" "$folder/disk.iso"
	"$1" "${vm_cloud_init:-}" "$folder/disk.seed"
	while IFS=$bascule_tab read -r own source; do
		"$1" "$source" "$folder/disk.$own.raw"
	done <<-EOF
	$vm_disks
	EOF
}

disk_upload_ask()
{
	[ ! -s "$2" ] || [ -e "$disk_importing" ] || return 0
	! upload_ask "$1" || disk_uploads=yes
}

# A source on the admin host arrives right before apply, and cannot be inspected until then.
disk_is_on_nodes()
{
	disk_uploads=no
	disk_sources disk_upload_ask
	[ $disk_uploads = no ] || todo not-uploaded "$vm_name"
}

check()
{
	disk_names
	vm_owner "$disk_dom"
	! vm_elsewhere "$disk_dom" || return 0
	vm_mounted || return
	if [ "$task_undo" = yes ]; then
		[ -e "$image" ] || [ -e "$image.part" ] || [ -e "$folder/hardware" ] ||
			[ -e "$folder/restore.unfinished" ] || todo no-disk "$vm_name"
		return
	fi
	[ -e "$image" ] && [ ! -e "$folder/moving" ] || vm_arrived "$disk_dom" || return
	disk_is_new && disk_is_on_nodes && disk_fits || return
	[ "$disk_all" -eq 0 ] || [ ! -e "$image.part" ] || todo half "$vm_name" || return
	[ -z "$import_keys" ] || todo to-import "$vm_name" "$import_keys" || return
	[ "$disk_all" -eq 0 ] || todo no-disk "$vm_name" || return
	value vm.image "$image"
}

# --- making it -----------------------------------------------------------------------------------------------

# qemu-img WORD…, with its "(12.34/100%)" as progress.
disk_tool()
{
	{
		run qemu-img "$@" 2>&1
		printf '\rdisk_code:%s\r' $?
	} | stdbuf -oL tr '\r' '\n' | {
		disk_code=1
		disk_last=
		while read -r line; do
			case $line in
			disk_code:*) disk_code=${line#*:} ;;
			'('*/100%')')
				line=${line#(}
				[ "$disk_last" = "${line%%.*}" ] ||
					progress $((bytes * ${line%%.*} / 100)) "$bytes" bytes
				disk_last=${line%%.*}
				;;
			?*) printf '%s\n' "$line" ;;
			esac
		done
		return "$disk_code"
	}
}

# qemu-img check: 3 = only room is wasted, 63 = the format has nothing to check.
disk_sound()
{
	disk_measure || return
	! word_in "$format" '- file seed raw' || return 0
	said=$(qemu-img check -f "$format" -- "$source" 2>&1)
	word_in $? '0 3 63' || fail damaged "$disk_label" "$(printf '%s\n' "$said" | head -n 1)"
}

# disk_fill FILE FROM: allocates it up to $bytes. GFS2 zeroes each block and heeds no signal meanwhile, so each call
# is short. A first write into a hole is slow there: where holes have to stay, a mark tells vm/define.
disk_fill()
{
	local at="$2" piece shown=0
	rm -f "$file.sparse"
	run fallocate -l 4096 "$1" || { : >"$file.sparse" && return; } || return
	while [ "$at" -lt "$bytes" ]; do
		! job_is_cancelled || return 1
		piece=$((bytes - at < 268435456 ? bytes - at : 268435456))
		fallocate -o "$at" -l $piece "$1" || return # too many for the list of commands
		at=$((at + piece))
		now_hundredths
		[ $((hundredths - shown)) -lt 100 ] || { shown=$hundredths && progress "$at" "$bytes" bytes; }
	done
}

# An empty disk grows under a name of its own, so that the next apply can go on where this one was stopped.
disk_blank()
{
	local blank="$file.zeros.part"
	truncate -s "<$bytes" "$blank" && chmod 600 "$blank" || return
	[ "$bytes" -le 1073741824 ] || bascule_mark yields yes
	disk_fill "$blank" "$(stat -c %s "$blank")" && mv -T "$blank" "$file.part" && bascule_mark yields no
}

# Of the demo guest's disk every block is there: a write must not run out of room.
disk_write()
{
	case $format,$vm_origin in
	file,install)
		disk_tool convert -p -t none -S 0 -f raw -O raw -- "$source" "$file.part"
		return
		;;
	file,*)
		run cp -- "$source" "$file.part"
		return
		;;
	seed,*)
		hardware_identity "$folder/$disk_dom.xml"
		seed_write "$file.part" "$source" "$disk_dom"
		return
		;;
	-,demo) run dd if=/dev/zero of="$file.part" bs=1M count=$((bytes >> 20)) status=none ;;
	-,*) disk_blank ;;
	*)
		disk_tool convert -p -t none -f "$format" -O raw -- "$source" "$file.part" &&
			disk_tool compare -p -f "$format" -F raw -- "$source" "$file.part"
		;;
	esac && run truncate -s ">$bytes" "$file.part" && chmod 600 "$file.part" || return
	[ "$format" = - ] || disk_fill "$file.part" 0
}

disk_make()
{
	disk_measure || return
	disk_write && sync "$file.part" && mv -T "$file.part" "$file" && sync "$folder" && return
	rm -rf "$file.part" "$file.sparse"
	! job_is_cancelled || job_give_up half "$vm_name" || return
	fail copy "$vm_name"
}

# libvirt forgets the domain, or it could run beside its copy. Its disks, state and definition are kept.
disk_take()
{
	(umask 077 && mkdir -p /var/lib/bascule/saved && cp "$taken.new" "/var/lib/bascule/saved/$disk_dom.xml") || return
	[ ! -e "$folder/disk.tpmstate" ] ||
		install -m 600 "$folder/disk.tpmstate" "/var/lib/bascule/saved/$disk_dom.tpmstate" || return
	[ -z "$disk_known" ] || run virsh undefine --keep-nvram --keep-tpm --domain "$disk_known" || return
	mv "$taken.new" "$taken" && sync "$taken" "$folder"
}

apply()
{
	disk_names
	vm_mounted || return
	[ -e "$image" ] || [ "$vm_origin" = domain ] || ! vm_runs "$disk_dom" || fail runs "$vm_name" || return
	disk_xml=
	disk_is_new && disk_fits || return 1
	[ "$vm_origin" != export ] || ! disk_is_missing || import_verify || return
	disk_each disk_sound && mkdir -p "$folder" || return 1
	if disk_needs_hardware; then
		[ "$vm_origin" != export ] || : >"$disk_importing" || return
		hardware_write "$folder/hardware" || return
	fi
	[ -z "$disk_xml" ] || (umask 077 && printf '%s\n' "$disk_xml" >"$taken.new") || return
	disk_each disk_make || return
	[ ! -e "$disk_importing" ] || { rm "$disk_importing" && sync "$folder"; } || return
	disk_sources upload_drop
	[ -z "$import_keys" ] || hint chosen "$vm_name" "$import_keys"
	[ -z "$disk_xml" ] || disk_take
}

undo()
{
	disk_names
	vm_mounted || return
	! vm_runs "$disk_dom" || fail runs "$vm_name" || return
	run rm -f "$image" "$folder"/disk.*.img "$folder"/disk.*.raw "$folder/disk.iso" "$folder/disk.nvram" \
		"$folder/disk.kernel" "$folder/disk.initrd" "$taken" "$taken.new" "$folder/kernel" "$folder/initrd" "$folder/$disk_dom.xml.kept"
	rm -rf "$folder/disk.tpm" "$folder"/disk.*.part "$folder"/disk.*.sparse "$folder/disk.dtb" "$folder"/disk.acpi*
	rm -f "$folder"/disk.tpmstate* "$folder/disk.seed" "$folder"/cd.iso* "$folder"/hardware* "$disk_importing"
	rm -f "$folder/$disk_dom".state*
	rm -rf "$folder"/*.before "$folder"/*.before.[0-9]* "$folder"/backup.last "$folder"/backup.series \
		"$folder"/backup.scratch "$folder"/restore.part "$folder"/restore.ready "$folder"/restore.drill \
		"$folder"/restore.unfinished "$folder/applied.definition"
	rmdir "$folder" 2>/dev/null || :
}
