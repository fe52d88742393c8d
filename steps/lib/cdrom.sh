# A VM's CD drive. Its definition names cd.iso in its folder as an optional source, so that file alone says what is
# inserted, on whichever node the VM starts.
# shellcheck shell=dash disable=SC2154

# cdrom_find
# Sets $domain, $folder and $cdrom_runs (yes or no) for $action_resource, and calls `owner`. Returns 7 unless the VM
# runs here, or is off and has its folder here.
cdrom_find()
{
	domain=${action_resource#vm-}
	cdrom_runs=no
	cluster_need || return
	! vm_runs "$domain" || cdrom_runs=yes
	if [ $cdrom_runs = no ] && { resource_where "$action_resource" || resource_busy "$action_resource"; }; then
		owner no
		return 7
	fi
	vm_fact_of "/etc/bascule/vm/$domain.xml" folder
	folder=$REPLY
	[ -s "$folder/$domain.xml" ] || todo no-folder "$vm_name" "$node_name" || return
	if [ $cdrom_runs = yes ]; then owner yes; else owner free; fi
	vm_admit insert "$folder" || return 7
}

# cdrom_drives
# Sets $drives to a line "TARGET SOURCE" for each CD drive of the running VM, but cloud-init's. An empty drive has
# the source "-". Returns 1 with a reason on failure.
cdrom_drives()
{
	drives=
	[ "$cdrom_runs" = yes ] || return 0
	drives=$(timeout 30 virsh --quiet domblklist --details --domain "$domain") ||
		fail libvirt-silent "$node_name" || return
	drives=$(printf '%s\n' "$drives" | awk '$2 == "cdrom" && $4 !~ /\/disk\.seed$/ { print $3, $4 }')
}

# cdrom_loaded
# Prints the targets in $drives that have a medium.
cdrom_loaded() { printf '%s\n' "$drives" | awk 'NF && $2 != "-" { print $1 }'; }

# cdrom_change TARGET OPTION…
# Runs virsh change-media. Returns 1 with a reason on failure.
cdrom_change()
{
	run timeout 90 virsh change-media --domain "$domain" --live --force --path "$@" ||
		fail no-change "$vm_name" "$node_name"
}
