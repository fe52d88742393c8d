#!/bin/sh
# release.sh [COMMIT]
# Builds a release (default: the last one) from the git history, and prints its folder. It is not optimised unless
# EARLIER_CFLAGS says so. The build stays in the cache. Exits with 77 if this tree has no such commit.
set -eu
commit=${1:-7917597}
top=$(cd "$(dirname "$0")/../.." && pwd)
folder=${XDG_CACHE_HOME:-$HOME/.cache}/bascule/releases/$commit
flags=${EARLIER_CFLAGS:--O0}
[ "$flags" = -O0 ] || folder=$folder-$(echo "$flags" | cksum | cut -d ' ' -f 1)
unset MAKEFLAGS MFLAGS MAKELEVEL top_srcdir top_builddir BASCULE BASCULE_DATADIR

# The clone may belong to another user than the tests.
repository() { git -c safe.directory="$top" -C "$top" "$@"; }

build()
{
	rm -rf "$folder" && mkdir "$folder" && cd "$folder" && repository archive "$commit" | tar -x &&
		autoreconf --install && ./configure --disable-dependency-tracking --disable-hardening CFLAGS="$flags" &&
		make -s -j"${JOBS:-$(nproc)}" && : >built
}

mkdir -p "${folder%/*}"
exec 9>"$folder.lock"
flock 9
if [ ! -e "$folder/built" ]; then
	if ! repository cat-file -e "$commit^{commit}" 2>/dev/null; then
		echo "the git history with the release $commit is missing" >&2
		exit 77
	fi
	build >"$folder.log" 2>&1 || { tail -n 20 "$folder.log" >&2 && exit 1; }
fi
echo "$folder"
