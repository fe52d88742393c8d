#!/bin/bash
# recipe.sh CLUSTER-FILE
# Prints a digest of all that builds the lab's cluster up to its first VM: QEMU, the image, the lab, the test, the file,
# and the steps of the chapters 10 to 90 as they are sent. Reads $top_srcdir, $top_builddir and $BASCULE.
# shellcheck disable=SC2154
set -euo pipefail
export LC_ALL=C BASCULE_DATADIR=$top_srcdir
composed=$(mktemp -d)
trap 'rm -rf "$composed"' EXIT
"$top_builddir/tests/steps/stepcompose" "$composed"

{
	qemu-system-x86_64 --version
	cat "$1"
	"$BASCULE" plan "$1" --commands --through=cluster 2>/dev/null | grep -vF "$1"
	cd "$top_srcdir"
	find lab/build.sh lab/{machines,packages}.txt lab/{guest,image} backends/lab/*.[ch] steps/lib/job.sh \
		steps/node tests/lab/{flow.test,labshared.sh} steps/0[1-9]0-*/*/step.ini -type f ! -name '*.pyc' |
		sort | xargs sha256sum
	for chapter in steps/0[1-9]0-*; do
		cat "$composed/${chapter#*-}"+*.{lib,sh}
	done
} | sha256sum | cut -c1-32
