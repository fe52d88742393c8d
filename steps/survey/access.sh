# The login of "Add machines" on Linux. The admin host calls one function, as root.
# shellcheck shell=dash

# Exits with 77 unless the caller is root.
access_require_root() { [ "$(id -u)" = 0 ] || exit 77; }

# access_describe NONCE
# Prints the machine's name and system.
access_describe()
{
	access_require_root
	# shellcheck disable=SC1091 # the machine's file
	[ ! -r /etc/os-release ] || . /etc/os-release
	echo "@$1 $(uname -n), ${NAME%% *} ${VERSION_ID-}"
}

# access_authorize LINE
# Appends a public key to root's authorized_keys, unless that line is there. A line with the same key may have options
# that forbid a login, as in cloud images, so it does not count.
access_authorize()
{
	local folder
	access_require_root
	exec </dev/null
	umask 077
	folder=~root/.ssh
	mkdir -p "$folder" || exit
	! grep -qsxF -e "$1" "$folder/authorized_keys" || exit 0
	[ -z "$(tail -c 1 "$folder/authorized_keys" 2>/dev/null)" ] || echo >>"$folder/authorized_keys"
	printf '%s\n' "$1" >>"$folder/authorized_keys"
}
