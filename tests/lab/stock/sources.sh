#!/bin/sh
# sources.sh SUITE: the installer's sources.list for that suite, with this host's Debian mirrors.
set -eu

mirror()
{
	# shellcheck disable=SC2016 # apt's own variable
	apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' "Label: $1" |
		grep -m 1 '^http' && return
	echo "This host's apt has no source with the label $1. Add one, and run apt-get update." >&2
	exit 1
}

main=$(mirror Debian)
security=$(mirror Debian-Security)
printf 'deb %s %s main\n' "$main" "$1" "$main" "$1-updates" "$security" "$1-security"
