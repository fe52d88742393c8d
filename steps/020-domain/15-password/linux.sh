# The flag DONT_EXPIRE_PASSWORD of userAccountControl.
password_lasting=65536

password_domain_is_ours()
{
	local bascule_task="domain/create($node_name)"
	was_has provisioned || samba_half
}

# URL
password_account() { ldbsearch -H "$1" '(sAMAccountName=Administrator)' userAccountControl 2>/dev/null; }

check()
{
	local account flags
	[ -e "$samba_private/sam.ldb" ] || todo no-domain "$domain_name" || return
	! by_hand && password_domain_is_ours || return 0
	account=$(password_account "$samba_socket" || password_account "$samba_private/sam.ldb") ||
		fail unreadable "$node_name" || return
	flags=${account#*userAccountControl: }
	[ "$flags" != "$account" ] || return 0 # its owner has renamed the account
	[ $((${flags%%[!0-9]*} & password_lasting)) -ne 0 ] || todo expires "$domain_name"
}

apply() { ! password_domain_is_ours || run samba-tool user setexpiry Administrator --noexpiry 2>&1; }
