# apt is never waited for: its last answer counts until it has given another.
# shellcheck disable=SC2086,SC3013 # the row's fields; dash has -nt
check()
{
	local file=/run/bascule/status/updates
	[ $file -nt /var/lib/dpkg/status ] && [ $file -nt /var/lib/apt/lists ] || (
		umask 077 && mkdir -p ${file%/*} || exit
		exec </dev/null >/dev/null 2>&1 9>>$file.lock
		! flock -n 9 || { upkeep_search $file & }
	) || return
	! first_line $file || row updates $line
}
