# The installed packages and their versions.
# shellcheck shell=dash

# $package_held
# An update of these source packages restarts the cluster under its VMs, on all nodes at the same hour, or mixes
# the versions of a daemon and its libraries.
package_held='corosync corosync-qdevice dlm kronosnet pacemaker sbd'

# $package_compared
# The packages of the cluster and the hypervisor whose versions are compared between nodes.
package_compared='corosync dlm-controld gfs2-utils libvirt-daemon open-iscsi pacemaker qemu-system-x86 sbd'

# package_read
# Sets three lists of words: $package_installed (all installed packages), $package_loose (those of them that are
# built from $package_held and not held) and $package_numbers (NAME=VERSION for those of $package_compared). The
# checks of one request share one call of dpkg-query.
package_read()
{
	! reads_recall package_read || return 0
	local - IFS="$bascule_newline"
	set -f
	# shellcheck disable=SC2016,SC2046 # dpkg's variables; three lines
	set -- $(dpkg-query -W -f='${Package}=${db:Status-Want}=${db:Status-Status}=${source:Package}=${Version}\n' \
		2>/dev/null | awk -F= -v held=" $package_held " -v compared=" $package_compared " '
		$3 != "installed" { next }
		{ installed = installed " " $1 }
		$2 != "hold" && (index(held, " " $1 " ") || index(held, " " $4 " ")) { loose = loose " " $1 }
		index(compared, " " $1 " ") { numbers = numbers " " $1 "=" $5 }
		END { print " " substr(installed, 2) "\n " substr(loose, 2) "\n " substr(numbers, 2) }')
	package_installed=${1# }
	package_loose=${2# }
	package_numbers=${3# }
	reads_keep package_read package_installed package_loose package_numbers
}

# package_versions PACKAGE…
# Sets $versions to "NAME VERSION, " for each of these packages of $package_compared that is installed.
package_versions()
{
	local package_item
	versions=
	package_read
	for package_item in $package_numbers; do
		! word_in "${package_item%%=*}" "$*" || versions="$versions${package_item%%=*} ${package_item#*=}, "
	done
}
