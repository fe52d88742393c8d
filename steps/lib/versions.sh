# The versions of a VM, which the engine compares (docs/dev/comparison.md).
# shellcheck shell=dash disable=SC2154

# version_hardware DOMAIN VERSION FILE
# Prints the rows `settings` of a definition, or of stdin for "-". Sets $version_disks to its disks, one on each line.
version_hardware()
{
	local facts kind rest
	version_disks=
	vm_facts "$3" || return 0
	while IFS=$bascule_tab read -r kind _ rest; do
		case $kind in
		settings) printf '@%s row\tsettings\tvm-%s\t%s\t%s\n' "$bascule_nonce" "$1" "$2" "$rest" ;;
		disk) version_disks=$version_disks$rest$bascule_newline ;;
		esac
	done <<-EOF
	$facts
	EOF
}

# version_disk_rows DOMAIN VERSION
# Prints a row `settings` for each name of a disk on stdin.
version_disk_rows()
{
	local disk
	while IFS= read -r disk; do
		[ -z "$disk" ] || row settings "vm-$1" "$2" "disk:$disk="
	done
}

# version_defined DOMAIN FOLDER
# Prints the hardware and the disks of the definition in the VM's folder, and sets $version_disks.
version_defined()
{
	version_hardware "$1" defined "$2/$1.xml"
	printf %s "$version_disks" | version_disk_rows "$1" defined
}

# version_snapshot DOMAIN FOLDER
# Prints the disks of a finished snapshot, and its hardware if it has recorded that.
version_snapshot()
{
	version_hardware "$1" snapshot "$2/snapshot/definition.xml"
	sed '1d; s/^[^ ]* [^ ]* //' "$2/snapshot/ready" | version_disk_rows "$1" snapshot
}

# version_backup DOMAIN
# Prints the answer of `bascule-backup preview` in $said as rows. The backup's definition may contain a password, so
# only its facts leave the node.
version_backup()
{
	local kind rest home=''
	while IFS=$bascule_tab read -r kind rest; do
		case $kind in
		definition)
			printf %s "$rest" | base64 -d | version_hardware "$1" backup -
			version_defined "$1" "$home"
			;;
		?*) printf '@%s row\t%s\t%s\n' "$bascule_nonce" "$kind" "$rest" ;;
		esac
		[ "$kind" != folder ] || home=${rest%"$bascule_tab"*}
	done <<-EOF
	$said
	EOF
}
