# What may keep an apply from changing the cluster. The scripts only report it; the engine decides.
# shellcheck shell=dash disable=SC2154

# obstacles_tell
# Reports the applied cluster files, and all that the functions below find. Reads $nodes and $vms.
obstacles_tell()
{
	history_tell
	obstacle_members
	obstacle_luns
	obstacle_vms
	obstacle_holders
	obstacle_guests
}

# obstacle_members
# Reports each node of corosync.conf that is not in $nodes, and whether it is online.
obstacle_members()
{
	local one state
	cluster_conf
	[ "$conf_owner" = ours ] || return 0
	for one in $conf_ids; do
		case $bascule_newline$nodes in
		*"$bascule_newline${one%=*}$bascule_tab"*) continue ;;
		esac
		state=unknown
		! cluster_look || ! word_in "${one%=*}" "$members" || state=online
		bascule_mark obstacle member "${one%=*}" $state
	done
}

# obstacle_luns
# Reports each VM that the saved CIB starts from another LUN than $vms says.
obstacle_luns()
{
	local orders vm lun order name
	orders=$(grep -os ' id="vm-[^"]*-after-fs-[^"]*"' /var/lib/pacemaker/cib/cib.xml) || return 0
	while IFS=$bascule_tab read -r vm _ lun _; do
		[ -n "$vm" ] || continue
		plain_name "$vm" 40
		order=\"vm-$name-after-fs-
		plain_name "$lun" 30
		case $orders in
		*"$order$name\""*) ;;
		*"$order"*)
			lun=${orders#*"$order"}
			bascule_mark obstacle lun "$vm" "${lun%%\"*}"
			;;
		esac
	done <<-EOF
	$vms
	EOF
}

# obstacle_listed
# Sets $listed to the names that the VMs of $vms have in libvirt.
obstacle_listed()
{
	local vm name
	listed=''
	while IFS=$bascule_tab read -r vm _; do
		[ -z "$vm" ] || { plain_name "$vm" 40 && listed="$listed $name"; }
	done <<-EOF
	$vms
	EOF
}

# obstacle_holders
# Reports the LUNs of each VM that is not in $vms: those of the saved CIB, and those on which it has a file open here.
obstacle_holders()
{
	local - IFS="$bascule_newline" cib=/var/lib/pacemaker/cib/cib.xml listed orders folders one guest vm_guests
	obstacle_listed
	vm_processes
	set -f
	orders=$(sed -n 's/.* id="vm-\([^"]*\)-after-fs-\([^"]*\)".*/\1 \2/p' $cib 2>/dev/null)
	for one in $orders; do
		word_in "${one% *}" "$listed" || bascule_mark obstacle holder "${one% *}" "${one#* }"
	done
	for guest in $vm_guests; do
		guest=${guest#guest=}
		guest=${guest%%,*}
		! word_in "$guest" "$listed" || continue
		folders=$(sed -n 's/.* id="fs-\([^"]*\)-directory".* value="\([^"]*\)".*/\1 \2/p' $cib 2>/dev/null)
		for one in $folders; do
			! obstacle_has_open "$guest" "${one#* }" || bascule_mark obstacle holder "$guest" "${one%% *}"
		done
	done
}

# obstacle_has_open GUEST FOLDER
# True if the guest's process has a file below that folder open. It only reads links, so lost storage cannot hang it.
obstacle_has_open()
{
	local - process
	set +f
	# shellcheck disable=SC2013 # the paths have no blanks
	for process in $(grep -lsaF -- "guest=$1," /proc/[0-9]*/cmdline); do
		[ -z "$(find "${process%/*}/fd" -lname "$2/*" 2>/dev/null)" ] || return 0
	done
	return 1
}

# obstacle_vms
# Reports each VM of the saved CIB that bascule has defined and that is not in $vms: its section may have been renamed.
# Only the definition of a demo guest has its address.
obstacle_vms()
{
	local name file listed
	obstacle_listed
	for file in /etc/bascule/vm/*.xml; do
		name=${file##*/}
		name=${name%.xml}
		[ -e "$file" ] && ! word_in "$name" "$listed" &&
			grep -qsF " id=\"vm-$name\"" /var/lib/pacemaker/cib/cib.xml || continue
		vm_fact_of "$file" demo
		bascule_mark obstacle vm "$name" "$REPLY"
	done
}

# obstacle_guests
# Reports each guest that runs on this node and whose definition no resource of the saved CIB names.
obstacle_guests()
{
	local - IFS="$bascule_newline" vm_guests guest configs
	vm_processes
	[ -n "$vm_guests" ] || return 0
	configs=$(grep -s '<nvpair .*name="config"' /var/lib/pacemaker/cib/cib.xml)
	set -f
	for guest in $vm_guests; do
		guest=${guest#guest=}
		case $configs in
		*"/${guest%%,*}.xml\""*) ;;
		*) bascule_mark obstacle guest "${guest%%,*}" ;;
		esac
	done
}

# obstacle_backups DOMAIN
# For a VM that would be created: reports whose backups it has, and warns of them. Reads $vm_name and
# $backup_repository.
obstacle_backups()
{
	local listed whose=unknown
	[ -n "${backup_repository:-}" ] || return 0
	if [ -s /etc/bascule/backup/password ] &&
		file_has /etc/bascule/backup/settings "repository = $backup_repository" &&
		listed=$(timeout 90 bascule-backup list "$1" 2>/dev/null); then
		whose=$(printf %s "$listed" |
			awk -F '\t' '$9 == "own" { own = 1 } END { print own ? "own" : NR ? "foreign" : "none" }')
	fi
	[ "$whose" != own ] || warn has-backups "$vm_name"
	bascule_mark obstacle backups "$vm_name" "$whose"
}

# obstacle_halted
# On a node without a running cluster: reports that its saved CIB is that of a cluster that was shut down.
obstacle_halted()
{
	! grep -qs 'name="stop-all-resources" value="true"' /var/lib/pacemaker/cib/cib.xml ||
		bascule_mark obstacle halted saved
}

# $history_file
# The cluster files that were applied, one line each, as the engine has sent them.
history_file=/var/lib/bascule/applied

# history_tell
# Reports the lines of $history_file.
history_tell()
{
	local entry
	[ -f $history_file ] || return 0
	while read -r entry; do
		bascule_mark applied "$entry"
	done <$history_file
}

# history_keep TEXT
# Called by the engine. Replaces $history_file.
history_keep()
{
	mkdir -p "${history_file%/*}" && printf %s "$1" >$history_file.new && sync $history_file.new &&
		mv $history_file.new $history_file
}
