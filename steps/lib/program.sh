# The level of the program that service/agents installs from steps/node (docs/dev/node.md).
# shellcheck shell=dash disable=SC2154

# $program_attribute
# The node attribute in which cluster/capacity records the level, for the time when the node is away.
program_attribute=bascule-level

# $program_probe
# Commands that set $level to the level of the node that runs them: 0 unless its program is whole. They do not fork.
# shellcheck disable=SC2016 # for eval, or for another node
program_probe='
	probe_home=/usr/local/lib/bascule/current
	probe_files() {
		while read -r probe_file; do
			[ -s "$probe_home/$probe_file" ] || return
		done <$probe_home/FILES
	} 2>/dev/null
	probe_links() {
		[ -x /etc/libvirt/hooks/qemu.d/bascule ] || return
		while read -r probe_file probe_path; do
			[ "$probe_path" -ef "$probe_home/$probe_file" ] || return
		done <$probe_home/LINKS
	}
	probe_files && probe_links && read -r level <$probe_home/LEVEL || level=0
	'

# program_level
# Sets $level to the level of this node.
program_level() { eval "$program_probe"; }

# program_is_on NODE
# True if that node answers, and has a whole program.
program_is_on()
{
	local said
	node_ask "$1" "$program_probe [ \$level -gt 0 ]"
}

# program_recorded NODE LEVEL
# True if the CIB has at least this level for that node, which may be away.
program_recorded()
{
	local node_xml text line
	cib_node_value "$1" $program_attribute && [ "$text" -ge "$2" ] 2>/dev/null
}
