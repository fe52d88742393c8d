# A case of labcase.sh: the checkpoint's cluster is upgraded under its guest. To have the last release build that
# cluster, run a case in that release's folder with the same BASCULE_CASES first.
# shellcheck shell=sh disable=SC2154,SC2317

case_release()
{
	did 'apply upgrades the cluster' cluster apply --yes
	said 'it had something to do' 'changed '
	sed -n 's/^changed /# &/p' "$tmp/out"
	did 'then nothing is left to do' cluster check
	guest_never_restarted
	unharmed
}
