check()
{
	proof_file domain-account
	[ -e "$proof" ] || todo not-heir "$node_name"
}

apply()
{
	proof_file domain-account
	echo inherited | put_file "$proof" 644
}
