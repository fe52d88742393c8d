function witness_is_ours { (cluster_witness_share).TrimEnd('\') -eq $quorum_share.TrimEnd('\') }

function Check {
	cluster_member
	if (-not (witness_is_ours)) {
		todo 'no-witness' $quorum_share
	}
	if ([string](Get-ClusterQuorum).QuorumResource.State -ne 'Online') {
		todo 'witness-down' $quorum_share
	}
}

# The former witness stays if Windows refuses the share.
function Apply {
	if (witness_is_ours) {
		$null = Start-ClusterResource -InputObject (Get-ClusterQuorum).QuorumResource
		return
	}
	cluster_witness_replace {
		try {
			Set-ClusterQuorum -FileShareWitness $quorum_share
		} catch {
			fail 'refused' $quorum_share $_.Exception.Message ($domain_netbios + '\' + $cluster_name + '$')
		}
	}
}
