# A case of labcase.sh: the last release builds a cluster on today's lab, and it is upgraded under its guest.
# shellcheck shell=sh disable=SC2154,SC2317

case_release()
{
	did 'the last release is built' "$top_srcdir/tests/support/release.sh"
	release=$(cat "$tmp/out")
	from_bare
	lab_tutorial >"$file"
	did 'it builds the cluster' env BASCULE_DATADIR="$release" \
		"$release/bascule" apply "$file" --yes --world=lab --secrets="$cases/secrets"
	wants 'the cluster is whole' 900 whole
	before_case
	did 'apply upgrades the cluster' cluster apply --yes
	said 'it had something to do' 'changed '
	sed -n 's/^changed /# &/p' "$tmp/out"
	did 'then nothing is left to do' cluster check
	guest_never_restarted
	unharmed
}
