# The versions of installed packages.
# shellcheck shell=dash

# package_versions PACKAGE…
# Sets $versions to "NAME VERSION, " for each of these packages of the cluster and the hypervisor that dpkg knows.
# The checks of one request share one call of dpkg-query.
package_versions()
{
	local REPLY package_name package_version
	versions=
	# shellcheck disable=SC2016 # dpkg's variables
	reads_get dpkg-query -W -f='${Package} ${Version}\n' corosync dlm-controld gfs2-utils libvirt-daemon \
		open-iscsi pacemaker qemu-system-x86 sbd 2>/dev/null
	while read -r package_name package_version; do
		! word_in "$package_name" "$*" || versions="$versions$package_name $package_version, "
	done <<-EOF
	$REPLY
	EOF
}
