# The level of the program that service/agents installs from steps/node (docs/dev/node.md).
# shellcheck shell=dash disable=SC2154

# $program_attribute
# The node attribute in which cluster/capacity records the level, for the time when the node is away.
program_attribute=bascule-level

# $program_probe
# Commands that set $level to the level of the node that runs them. The last release without a number is known by its
# checksums: level 1 is its bascule-backup, and level 2 its agent too. They fork only on such a node.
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
	probe_has() {
		if [ "$1" -ef "$probe_home/$2" ]; then probe_files; else [ -x "$1" ] && [ "$(cksum <"$1")" = "$3" ]; fi
	}
	if probe_files && probe_links; then
		read -r level <$probe_home/LEVEL
	elif ! probe_has /usr/local/sbin/bascule-backup python/main.py "1541705510 4301"; then
		level=0
	elif ! probe_has /usr/lib/ocf/resource.d/bascule/vm agents/vm.sh "4022820737 12715"; then
		level=1
	else
		level=2
	fi
	'

# program_level
# Sets $level to the level of this node.
program_level() { eval "$program_probe"; }

# program_suffices NODE LEVEL
# True if that node answers, and has at least this level. docs/dev/node.md lists what each level brings.
program_suffices()
{
	local said
	node_ask "$1" "$program_probe [ \$level -ge $2 ]"
}
