# The virtual hardware and identity of a VM, which the file `hardware` in its folder keeps as lines KEY=VALUE.
# shellcheck shell=dash

# $hardware_keys
# The keys of that file. "macs" has a word for each NIC of an export, "-" if it had no usable address; "disks" counts
# the export's disks; "cd" is yes if the VM always has a CD drive; "mac" ends the MAC addresses that bascule assigns.
# "models" and "links" (up or down) go with "macs", and "given_uuid" is the export's. "edition" is 2 for a VM that gets
# the newer defaults. "cpu" is as cpu_choose prints it, and "seed" as seed_state does.
hardware_keys='os firmware secure_boot machine bus tpm processors macs disks cd uuid mac connected'

# $hardware_later_keys
# More of them, which are left out while they are empty.
hardware_later_keys='edition models links given_uuid genid cpu cards vlan seed trunk panic balloon iothread'

# hardware_parse
# Reads such lines from stdin, and sets $hw_KEY for each key. The defaults describe a VM that has no such file.
hardware_parse()
{
	local key value
	hw_os=linux hw_firmware=bios hw_secure_boot=off hw_machine=i440fx hw_bus=virtio hw_tpm=no hw_processors=1
	hw_macs='' hw_disks=0 hw_cd=no hw_uuid='' hw_mac='' hw_connected=yes hw_trunk='' hw_panic='' hw_balloon=''
	hw_edition='' hw_models='' hw_links='' hw_given_uuid='' hw_genid='' hw_cpu='' hw_cards='' hw_vlan='' hw_seed=''
	hw_iothread=''
	while IFS='=' read -r key value; do
		case $key in *[!a-z_]*) continue ;; esac
		case $value in *[!A-Za-z0-9:._+\ -]*) continue ;; esac
		! word_in "$key" "$hardware_keys $hardware_later_keys" || eval "hw_$key=\$value"
	done
}

# hardware_read FOLDER
# Calls hardware_parse on the folder's file. Fails if that exists and cannot be read.
hardware_read()
{
	if [ -e "$1/hardware" ]; then
		hardware_parse <"$1/hardware"
	else
		hardware_parse </dev/null
	fi
}

# hardware_write FILE
# Replaces the file atomically with the values of $hw_KEY.
hardware_write()
{
	local key
	for key in $hardware_keys $hardware_later_keys; do
		word_in "$key" "$hardware_keys" || eval "[ -n \"\$hw_$key\" ]" || continue
		eval "echo \"$key=\$hw_$key\""
	done >"$1.part" && sync "$1.part" && mv "$1.part" "$1"
}

# hardware_identity DEFINITION
# Sets $hw_uuid and $hw_mac, unless they are known. They are derived from $lun_wwid and $vm_name, but a VM that was
# defined on another LUN keeps those in its definition. Reads $vm_origin.
hardware_identity()
{
	local found facts REPLY
	[ -z "$hw_uuid" ] || return 0
	found=$(printf '%s' "$lun_wwid/$vm_name" | sha256sum |
		sed -E 's/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).{8}(..)(..)(..).*/\1-\2-4\3-8\4-\5 \6:\7:\8/')
	hw_uuid=${hw_given_uuid:-${found% *}}
	hw_mac=${found#* }
	[ -s "$1" ] && [ "$vm_origin" != domain ] || return 0
	vm_facts "$1" && vm_fact uuid && [ "$REPLY" != "$hw_uuid" ] || return 0
	hw_uuid=$REPLY
	vm_fact mac
	found=${REPLY%%,*}
	[ "${found#52:54:00:}" = "$found" ] || hw_mac=${found#52:54:00:}
}
