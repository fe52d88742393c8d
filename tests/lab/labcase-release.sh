# A case of labcase.sh: the last release builds a cluster on today's lab, and it is upgraded under its guest.
# shellcheck shell=sh disable=SC2034,SC2154,SC2317

# VERB OPTION…
release_cluster()
{
	(export BASCULE="$release/bascule" BASCULE_DATADIR="$release" && cluster "$@")
}

case_release()
{
	did 'the last release is built' "$top_srcdir/tests/support/release.sh"
	release=$(cat "$tmp/out") own_builder=release_cluster
	own_cluster "$lab_checkpoint-${release##*/}" lab_tutorial
	own_builder=
	did 'apply upgrades the cluster' cluster apply --yes
	said 'it had something to do' 'changed '
	sed -n 's/^changed /# &/p' "$tmp/out"
	did 'then nothing is left to do' cluster check
	guest_never_restarted
	unharmed
	write_through
	did 'the speed of the LUN is recorded' on "$at" 'grep -Ex "[0-9-]+( [0-9.]+){6}" /vm/.bascule-speed'
	sed 's/^/# /' "$tmp/out"
	did 'a snapshot is taken' cluster snapshot seven --yes
	power_cut
	overlay_goes_on
}
