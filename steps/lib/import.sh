# For vm/disk: reads an export and chooses the hardware of a new VM, with the programs in its files/.
# shellcheck shell=dash

# import_python PROGRAM ARG…
# Runs this Python text with UTF-8 file names in any locale, and returns its status.
import_python() { python3 -I -X utf8 -c "$@"; }

# import_refuse ROWS
# Reports the refusal at the end of the output of export.py or choose.py, and returns 1.
import_refuse()
{
	local kind detail what="${vm_export:-${vm_image:-$vm_name}}"
	IFS=$bascule_tab read -r _ kind detail <<-EOF
	${1##*"$bascule_newline"}
	EOF
	case $kind in
	missing) fail export-missing "$what" "$detail" ;;
	cut) fail export-cut "$what" "$detail" ;;
	sum) fail export-sum "$what" "$detail" ;;
	outside) fail export-outside "$what" "$detail" ;;
	several) fail export-several "$what" "$detail" ;;
	checkpoints) fail export-checkpoints "$what" "$detail" ;;
	encrypted) fail export-encrypted "$what" "$detail" ;;
	tpm) fail export-tpm "$what" "$detail" ;;
	packed) fail export-packed "$what" "$detail" ;;
	limit) fail export-limit "$what" "$detail" ;;
	arch) fail export-arch "${vm_install:-$what}" "$detail" ;;
	networks) fail networks "$vm_name" "$detail" ;;
	boot) fail export-boot "$what" "$detail" ;;
	proxmox) fail proxmox "$what" "$detail" ;;
	vma) fail vma "$what" ;;
	unknown) fail export-unknown "$what" ;;
	*) fail export-invalid "$what" "${detail:-python3}" ;;
	esac
}

# import_note KIND DETAIL
# Reports a note of choose.py.
import_note()
{
	case $1 in
	dropped) warn import-dropped "$vm_name" "$2" ;;
	memory) [ "$2" -le $((vm_memory >> 20)) ] || warn less-memory "$vm_name" $((vm_memory >> 20)) "$2" ;;
	disks-only) warn disks-only "$vm_name" ;;
	controller) warn import-controller "$vm_name" "$2" "$hw_bus" ;;
	firmware) warn import-firmware "$vm_name" "$2" ;;
	bitlocker) warn bitlocker "$vm_name" "$2" ;;
	uuid) warn new-uuid "$vm_name" "$2" ;;
	down) [ -n "${vm_connected:-}" ] || warn nics-down "$vm_name" "$2" ;;
	model) warn nic-model "$vm_name" "$2" ;;
	properties) warn properties "$vm_name" "$2" ;;
	mac) warn new-mac "$vm_name" "$2" ;;
	esac
}

# import_choose ROWS
# Gives the rows to choose.py, and sets $import_choice to its output. Reads $folder and the keys of the VM.
import_choose()
{
	local used iso='' bus="${vm_bus:-}"
	[ "$bus" != prepare-virtio ] || bus=
	[ "${vm_install:-done}" = 'done' ] || [ ! -r "$vm_install" ] || iso=$vm_install
	used=$(grep -sHEio '([0-9a-f]{2}:){5}[0-9a-f]{2}|[0-9a-f-]{36}' \
		/etc/bascule/vm/*.xml "$hypervisor_path"*/*/hardware |
		grep -vF -e "$folder/" -e "/${folder##*/}.xml:" | cut -d: -f2-)
	import_choice=$(printf %s "$1" | import_python "$(step_file choose.py)" "os=${vm_os:-}" "bus=$bus" \
		"cards=${vm_cards:-}" \
		"iso=$iso" "firmware=${vm_firmware:-}" "secure_boot=${vm_secure_boot:-}" "used=$used") ||
		import_refuse "$import_choice"
}

# import_rows KIND
# Prints the rows of this kind in $import_choice, without their first field.
import_rows() { printf '%s\n' "$import_choice" | sed -n "s/^$1$bascule_tab//p"; }

# import_verify
# Compares the checksums of $vm_export, with progress. It reads all of the export, so it is not for a check.
import_verify()
{
	{ import_python "$(step_file export.py)" verify "$vm_export" && echo verified; } | {
		while IFS=$bascule_tab read -r import_row import_done import_total && [ "$import_row" = progress ]; do
			progress "$import_done" "$import_total" bytes
		done
		[ "$import_row" = verified ] ||
			import_refuse "$import_row$bascule_tab$import_done$bascule_tab$import_total"
	}
}

# import_hardware
# Sets $hw_KEY for a new VM, and $import_keys to that choice in the words of the cluster file. Reports what is
# dropped or doubtful. For an export, call import_choose first.
import_hardware()
{
	case $vm_origin in
	export) ;;
	image) import_choose "$(printf 'disk\t%s\t-\t%s\t-' "$vm_image" "${vm_image##*/}")" || return ;;
	install) import_choose "$(printf 'disk\t%s\t-\tdisk\t-' "$vm_disk")" || return ;;
	domain) hardware_parse </dev/null && hw_edition=2 && return ;;
	*) hardware_parse </dev/null && return ;;
	esac
	hardware_parse <<-EOF
	$(import_rows record)
	cd=yes
	edition=2
	trunk=no
	panic=yes
	balloon=yes
	iothread=yes
	EOF
	[ "$vm_origin" != export ] || hw_disks=$(import_rows part | cut -f2 | grep -c img)
	import_keys="os = $hw_os, firmware = $hw_firmware, bus = $hw_bus, processors = ${vm_processors:-$hw_processors}"
	[ "$hw_secure_boot" = off ] || import_keys="$import_keys, secure_boot = ${vm_secure_boot:-$hw_os}"
	if [ "${vm_tpm:-$hw_tpm},$vm_origin,$hw_os" = yes,install,windows ]; then
		import_keys="$import_keys, tpm = yes"
		[ $((vm_memory >> 30 >= 4 && vm_disk >> 30 >= 64 && ${vm_processors:-2} >= 2)) = 1 ] ||
			warn windows-11 "$vm_name"
	fi
	import_rows note | while IFS=$bascule_tab read -r import_row import_detail; do
		import_note "$import_row" "$import_detail"
	done
	set -- "$(echo "$hw_macs" | wc -w)" "$(echo "${vm_cards:-}" | wc -w)"
	[ "$2" -gt 0 ] || [ "${hw_links#*up*up}" = "$hw_links" ] || warn one-switch "$vm_name" "$1"
	[ "$2" -eq 0 ] || [ "$1" -le "$2" ] || warn fewer-nics "$vm_name" "$1" "$2"
}
