#!/bin/sh
# Runs the tests that use the real Pacemaker tools with those of Debian 13, which has Pacemaker 3. It downloads them
# once into the cache folder, and puts them in the place of this host's tools in a mount namespace, as root.
# usage: pacemaker3.sh [TEST…]
set -eu
top_srcdir=$(cd "$(dirname "$0")/../.." && pwd)
export top_srcdir
debian=${XDG_CACHE_HOME:-$HOME/.cache}/bascule/pacemaker3

. "$top_srcdir/tests/support/debian13.sh"
debian13_extract "$debian" pacemaker-cli-utils
[ -n "${PACEMAKER3_INSIDE:-}" ] || PACEMAKER3_INSIDE=yes exec unshare --mount "$0" "$@"

# The steps run as another user, who may not be able to enter the cache folder.
wrappers=$(mktemp -d)
trap 'umount "$debian" && rm -rf "$wrappers"' EXIT
chmod 755 "$wrappers"
mkdir "$wrappers/debian"
mount --bind "$debian" "$wrappers/debian"
debian=$wrappers/debian
libraries=$(echo "$debian"/usr/lib/*-linux-gnu)
for tool in cibadmin crm_attribute crm_mon crm_resource crm_simulate crm_verify; do
	cat >"$wrappers/$tool" <<-END
	#!/bin/sh
	PCMK_schema_directory='$debian/usr/share/pacemaker' exec '$libraries'/ld-linux-*.so.? \\
		--library-path '$libraries' '$debian/usr/sbin/$tool' "\$@"
	END
	chmod 755 "$wrappers/$tool"
	mount --bind "$wrappers/$tool" "/usr/sbin/$tool"
done
/usr/sbin/crm_simulate --version | grep '^Pacemaker 3'

# shellcheck disable=SC2046 # the names have no blanks
[ $# -gt 0 ] || set -- $(grep -l support/pacemaker.sh "$top_srcdir"/tests/steps/*.test)
for test; do
	"$test" || echo "not ok - $test ended with $?"
done | awk '/^ok / { passed++; next } /^not ok / { failed++ } { print }
	END { print passed + 0 " passed, " failed + 0 " failed"; exit failed || !passed }'
