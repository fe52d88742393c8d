# ADDRESS: would sshd refuse root's key from there? Sets $setting. Another SSH server is left to hypervisors/way.
root_refused()
{
	local - IFS="$bascule_newline" root_line
	set -f
	setting=
	for root_line in $(sshd -T -C "user=root,host=$1,addr=$1" 2>/dev/null); do
		case $root_line in
		'permitrootlogin '*) setting=${root_line#* } && break ;;
		esac
	done
	word_in "${setting:-unknown}" 'no forced-commands-only'
}

# One other hypervisor is asked about, since sshd is slow to start on an emulated node.
check()
{
	cluster_nodes
	for root_peer in $nodes_in; do
		[ "$root_peer" != "$node_name" ] || continue
		migration_link "$root_peer"
		! root_refused "$link" || fail refused "$node_name" "$setting" "$root_peer"
		return
	done
}
