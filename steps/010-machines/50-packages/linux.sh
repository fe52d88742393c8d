# What each role is made of. Whatever the cluster starts itself must not start at boot.
# On Debian 12 nothing brings psmisc (fuser, for the agent Filesystem) and libxml2-utils (for virt-xml-validate).
packages_of()
{
	case $1 in
	dc) text_lines samba samba-ad-dc samba-ad-provision samba-dsdb-modules samba-vfs-modules attr winbind \
		krb5-user smbclient ldb-tools bind9-dnsutils bind9-host ;;
	storage) text_lines targetcli-fb python3-rtslib-fb nftables e2fsprogs ;;
	hypervisor) text_lines open-iscsi sg3-utils gfs2-utils dlm-controld corosync pacemaker pacemaker-cli-utils \
		sbd resource-agents psmisc libvirt-daemon-system libvirt-clients libvirt-daemon-driver-qemu \
		qemu-system-x86 qemu-utils libxml2-utils wireguard-tools nftables "${domain_dc:+$packages_member}"
		packages_extras ;;
	esac
}

packages_member='adcli sssd-ad sssd-tools libnss-sss libpam-sss krb5-user libsasl2-modules-gssapi-mit'
packages_asleep='corosync.service pacemaker.service sbd.service dlm.service libvirt-guests.service'

# An agent that is not there stands for its package, which only an apply looks up. None brings the program that
# the agent calls.
packages_fence()
{
	have "$1" || text_lines "$1"
	! fence_uses_ipmitool "$1" || text_lines ipmitool
	case $1 in
	fence_*_snmp | fence_emerson | fence_ibmblade | fence_intelmodular | fence_ipdu | fence_lindypdu)
		text_lines snmp
		;;
	fence_apc | fence_bladecenter | fence_cdu | fence_drac | fence_drac5 | fence_hds_cb | fence_hpblade | \
		fence_ilo_mp | fence_netio | fence_raritan | fence_rsa | fence_rsb | fence_wti) text_lines telnet ;;
	fence_ilo | fence_ilo2) text_lines gnutls-bin ;;
	fence_amt) text_lines amtterm ;;
	esac
}

# Pacemaker 3 only recommends what its way to the agent of SBD cannot do without.
packages_extras()
{
	! debian_is 13 || text_lines python3-pacemaker
	for packages_extra in ${cluster_extras:-}; do
		case $packages_extra in
		multipath) text_lines multipath-tools ;;
		uefi) text_lines ovmf ;;
		tpm) text_lines swtpm swtpm-tools ;;
		cloud-init) text_lines cloud-image-utils python3-yaml ;;
		screen) text_lines netcat-openbsd ;;
		zstd) text_lines zstd ;;
		member) text_lines "$packages_member" ;;
		backup) text_lines restic libnbd-bin ;;
		incremental) text_lines fuse3 python3-pyfuse3 python3-libnbd ;;
		single-files) text_lines python3-guestfs libguestfs-xfs fuse3 ;;
		*) packages_fence "$packages_extra" ;;
		esac
	done
}

packages_wanted()
{
	wanted="fping chrony"
	packages_roles=$node_roles,
	while [ -n "$packages_roles" ]; do
		text_of packages_of "${packages_roles%%,*}"
		wanted="$wanted $REPLY"
		packages_roles=${packages_roles#*,}
	done
	case $node_vote in
	gives) wanted="$wanted corosync-qnetd" ;;
	has) wanted="$wanted corosync-qdevice" ;;
	esac
}

# A cluster works without these, and the repository of a lab does not have them.
packages_spared() { word_in "$1" 'python3-yaml netcat-openbsd' && ! apt-cache show "$1" 2>/dev/null | grep -q .; }

packages_missing()
{
	missing=
	package_read
	for package in $wanted; do
		word_in "$package" "$package_installed" || word_in "$package" "$missing" ||
			packages_spared "$package" ||
			missing="$missing${missing:+ }$package"
	done
}

# The first of the cluster's services that runs or would start on its own; none once there is a cluster.
packages_awake()
{
	awake=corosync.service
	cluster_conf
	[ "$conf_owner" != example ] || ! pidof -s corosync >/dev/null || return 0
	awake=
	[ ! -e /etc/corosync/authkey ] || return 1
	for package_unit in $packages_asleep; do
		for package_link in /etc/systemd/system/*.wants/"$package_unit" /etc/systemd/system/*.requires/"$package_unit"; do
			[ ! -L "$package_link" ] || awake=$package_unit
		done
	done
	[ -n "$awake" ]
}

# This file tells the packages' scripts to start nothing. The time daemon that chrony replaces may stop: it would run
# on without its package, or end as a failed unit.
packages_policy=/usr/sbin/policy-rc.d
packages_rule='case $* in *systemd-time*stop* | *ntp*stop*) exit 0 ;; esac'

# Ours is left if a reset has cut off an installation.
packages_has_policy() { [ -e $packages_policy ] && grep -qxF "$packages_rule" $packages_policy; }

# The time for each package includes that of the many that it brings.
packages_foresee()
{
	# shellcheck disable=SC2086,SC2090 # a list of words
	set -- $missing
	apply_takes $((20 + 12 * $#))
	if apt_has_mirror; then
		apt_probe
	elif apt_has_disc; then
		warn only-disc "$node_name"
	else
		warn no-source "$node_name"
	fi
}

check()
{
	still_ours installed || return
	packages_wanted
	packages_missing
	if [ -n "$missing" ]; then
		[ "$task_undo" = yes ] || packages_foresee
		todo missing "$missing"
		return
	fi
	! packages_has_policy || todo interrupted || return
	! packages_awake || todo awake "$awake"
}

apt_lock_seconds=600

# apt_get ARG…
# Runs apt-get with its progress as ours, and returns its status. apt itself waits only for dpkg's lock, so this tries
# again while any lock is held. Sets $apt_said to apt's errors and warnings, and $apt_lock to the
# error of a lock that was never released.
apt_get()
{
	local apt_dir apt_code apt_end apt_log=run
	apt_dir=$(mktemp -d) || return
	# After an installation from a DVD, apt would ask for the disc even if a mirror has the packages.
	if apt_has_disc; then
		grep -v '^deb.*cdrom:' /etc/apt/sources.list >"$apt_dir/sources.list"
		set -- -o Dir::Etc::SourceList="$apt_dir/sources.list" -o APT::Get::List-Cleanup=false "$@"
	fi
	now_hundredths
	apt_end=$((hundredths + apt_lock_seconds * 100))
	until apt_try "$@" || { now_hundredths && [ "$hundredths" -ge $apt_end ]; }; do
		apt_log=
		sleep 1
	done
	rm -rf "$apt_dir"
	return "$apt_code"
}

# apt_try ARG…
# Part of apt_get. Sets $apt_code. Returns 1 if a lock was held. The packages' scripts find the status descriptor
# closed, so it is not stdout.
apt_try()
{
	: >"$apt_dir/said"
	{
		$apt_log env DEBIAN_FRONTEND=noninteractive apt-get -y -q -o APT::Status-Fd=3 -o Acquire::Retries=3 \
			-o DPkg::Lock::Timeout=120 -o Dpkg::Options::=--force-confdef \
			-o Dpkg::Options::=--force-confold -o Dpkg::Use-Pty=0 "$@" 2>&1 3>&1
		echo $? >"$apt_dir/code"
	} | apt_relay
	read -r apt_code <"$apt_dir/code" || apt_code=1
	apt_said=$(cat "$apt_dir/said")
	! apt_lock=$(apt_first '^E: Could not get lock')
}

# apt_relay
# Part of apt_try. Passes on apt's output, but not the same complaint about a lock at each attempt.
apt_relay()
{
	local line
	while IFS= read -r line; do
		case $line in [EW]:\ *) printf '%s\n' "$line" >>"$apt_dir/said" ;; esac
		case $apt_log,$line in
		*,dlstatus:* | *,pmstatus:*)
			line=${line#*:*:}
			progress "${line%%.*}" 100
			;;
		,[ENW]:*lock* | ,Reading\ * | ,Building\ *) ;;
		*) printf '%s\n' "$line" ;;
		esac
	done
}

# apt_first PATTERN
# Prints the first line of $apt_said that matches, without its "E: ". Returns 1 if there is none.
apt_first() { printf '%s\n' "$apt_said" | grep -Em 1 "$1" | cut -c 4- | apt_hide_logins | grep .; }

# apt_hide_logins
# Copies stdin without the user and password of any URL.
apt_hide_logins() { sed 's#://[^/ ]*@#://#g'; }

# apt_mirrors
# Prints a line "URL SUITE-URL" for each source that may have all of Debian: no disc, and no security archive.
apt_mirrors()
{
	# shellcheck disable=SC2016 # apt's own variables
	apt-get indextargets --no-release-info --format '$(REPO_URI) $(BASE_URI)' 'Created-By: Packages' 2>/dev/null |
		awk '!/^cdrom:|[-\/.]security/ && !seen[$1]++'
}

apt_has_mirror() { apt_mirrors | grep -q .; }

apt_has_disc() { grep -qs '^deb.*cdrom:' /etc/apt/sources.list; }

# apt_probe
# For `check`: warns of the first mirror that does not answer. It asks through apt, which knows the proxy. A mirror
# that lacks the file has answered. Reads $node_name.
apt_probe()
{
	local scratch url suite apt_said
	scratch=$(mktemp -d) || return 0
	apt_mirrors | head -n 4 | while read -r url suite; do
		case $url in http* | mirror*) ;; *) continue ;; esac
		apt_said=$(timeout 20 /usr/lib/apt/apt-helper -o Acquire::Retries=0 -o Acquire::http::Timeout=6 \
			-o APT::Sandbox::User=root download-file "${suite}InRelease" "$scratch/file" 2>&1) && continue
		case $apt_said in *' 404 '*) continue ;; esac
		warn no-mirror "$node_name" "$(apt_first '^E: Failed to fetch' || echo "$url" | apt_hide_logins)"
		break
	done
	rm -rf "$scratch"
}

# apt refuses all work after an interrupted installation. What this cannot repair, apt reports later.
packages_resume()
{
	set -- /var/lib/dpkg/updates/[0-9]*
	[ -e "$1" ] || dpkg --audit 2>/dev/null | grep -q . || return 0
	run env DEBIAN_FRONTEND=noninteractive dpkg --force-confdef --force-confold --configure --pending 2>&1
	apt_get --fix-broken --no-remove --no-install-recommends install
}

packages_policy_drop() { ! packages_has_policy || rm -f $packages_policy; }

# apt-get without starting anything. A policy of the owner's stays as it is.
packages_quietly()
{
	trap packages_policy_drop EXIT
	trap 'exit 143' INT TERM HUP
	if [ ! -s $packages_policy ]; then
		printf '%s\n' '#!/bin/sh' "$packages_rule" 'exit 101' >$packages_policy
		chmod 755 $packages_policy
	fi
	packages_resume
	apt_get "$@"
	packages_code=$?
	packages_policy_drop
	return $packages_code
}

# PACKAGES: fails with the cause of apt's failure. Reads what apt_get sets, and $packages_unfetched.
packages_explain()
{
	[ -z "$apt_lock" ] || fail locked "$node_name" "$apt_lock" || return
	if packages_cause=$(apt_first '^E: Failed to fetch'); then
		fail no-mirror "$node_name" "$packages_cause"
		return
	fi
	if apt_first 'Unable to locate package|has no installation candidate' >/dev/null; then
		if ! apt_has_mirror; then
			! apt_has_disc || fail only-disc "$node_name" || return
			fail no-source "$node_name"
			return
		fi
		[ -z "${packages_unfetched:-}" ] || fail no-mirror "$node_name" "$packages_unfetched" || return
	fi
	packages_cause=$(apt_first '^E: ') || fail refused "$1" || return
	fail apt-failed "$node_name" "$packages_cause"
}

packages_update()
{
	apt_get update
	[ -z "$apt_lock" ] || fail locked "$node_name" "$apt_lock" || return
	! packages_unfetched=$(apt_first '^E: |^W: Failed to fetch') || warn no-update "$packages_unfetched"
}

# AGENT: $package has it. Debian 12 has one for all agents, Debian 13 one for each family, most under the agent's name;
# those that are not installed are opened first, so that a misspelt agent changes nothing.
packages_bringing()
{
	package=fence-agents-$(printf %s "${1#fence_}" | tr _ -)
	! apt-cache show "$package" 2>/dev/null | grep -q . || return 0
	packages_opened=$(mktemp -d) || return
	package=$(
		cd "$packages_opened" || exit
		# shellcheck disable=SC2030 # only for this call
		wanted=$(apt-cache pkgnames fence-agents)
		packages_missing
		# shellcheck disable=SC2086,SC2090 # a list of words
		[ -z "$missing" ] || apt-get -qq download $missing >/dev/null 2>&1
		for file in *.deb; do
			! dpkg-deb -c "$file" 2>/dev/null | grep -q "/sbin/$1\( \|\$\)" || echo "${file%%_*}"
		done | head -n 1
	)
	rm -rf "$packages_opened"
	[ -n "$package" ]
}

packages_resolve()
{
	packages_named=$missing
	missing=
	for package in $packages_named; do
		packages_agent=$package
		case $package in
		fence_*) packages_bringing "$package" || fail no-agent "$node_name" "$packages_agent" || return ;;
		esac
		word_in "$package" "$missing" || missing="$missing${missing:+ }$package"
	done
}

apply()
{
	packages_wanted
	packages_missing
	if [ -n "$missing" ]; then
		packages_update || return
		packages_missing
		packages_resolve || return
		was installed "$missing"
		# shellcheck disable=SC2086,SC2090 # a list of words
		packages_quietly install --no-install-recommends $missing || packages_explain "$missing" || return
	elif packages_has_policy; then
		# shellcheck disable=SC2031 # from packages_wanted
		packages_quietly check || packages_explain "$wanted" || return
	fi
	packages_awake || return 0
	# shellcheck disable=SC2086 # a list of words
	run systemctl --no-reload disable $packages_asleep 2>&1 || :
	cluster_end_example
}

undo()
{
	packages_ours=$(was_get installed) || return 0
	# shellcheck disable=SC2086 # a list of words
	packages_quietly remove $packages_ours || packages_explain "$packages_ours" || return
	was_drop
}
