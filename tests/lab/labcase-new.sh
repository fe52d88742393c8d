# A case of labcase.sh: from bare machines to a cluster by `new` and `apply`, without an edit.
# shellcheck shell=sh disable=SC2154,SC2317

new_interfaces() { for node in srv-clust hv-1 hv-2; do on $node 'ip -br link; ip -br address; ip route'; done; }

case_new()
{
	from_bare
	new_before=$(new_interfaces)
	file=$tmp/new.ini
	did 'new proposes a file' "$BASCULE" new srv-clust hv-1 hv-2 --world=lab --yes --to="$file"
	sed 's/^/# /' "$file"
	is 'all interfaces are as they were' "$(new_interfaces)" "$new_before"
	is 'it has found the three networks' "$(grep -c '^\[network' "$file")" 3
	is 'by testing the cables' "$(grep -c 'was not tested\|Crossed' "$file")" 0
	says 'the LUN fits the storage server' 'Half of the free disk space' "$file"
	echo 'chap.nas = Practice.2026' >>"$cases/secrets"
	did 'apply builds the cluster' cluster apply --yes
	for node in hv-1 hv-2; do
		is "$node has logged in with CHAP" "$(on $node 'cat /sys/class/iscsi_session/*/username')" cluster-1
	done
	did 'and a check finds nothing to do' cluster check
}
