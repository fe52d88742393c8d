key_file=/root/.ssh/id_ed25519

# The machine's own identity, by which the others know it again: $host_key.
key_host()
{
	host_key=
	for key_kind in ed25519 ecdsa rsa; do
		first_line "/etc/ssh/ssh_host_${key_kind}_key.pub" || continue
		host_key=$line
		break
	done
	# Type and key, without the comment behind it.
	case $host_key in
	*' '*' '*) host_key=${host_key%" ${host_key#* * }"} ;;
	esac
	[ -n "$host_key" ]
}

# The port on which this machine's SSH server answers: the one by which we came, else the one it listens on.
key_port()
{
	# shellcheck disable=SC2086 # CLIENT PORT SERVER PORT
	set -- ${SSH_CONNECTION:-}
	port=${4:-}
	[ -z "$port" ] || return 0
	port=22
	while read -r _ _ _ key_local _ key_who; do
		case $key_local,$key_who in
		127.* | '[::1]'*) ;; # a forwarded port of some login
		*'"sshd"'*)
			port=${key_local##*:}
			return
			;;
		esac
	done <<-EOF
	$(ss -Hltnp)
	EOF
}

check()
{
	still_ours made || return
	have ssh-keygen || todo no-package || return
	[ -s $key_file ] && first_line $key_file.pub || todo no-key "$node_name" || return
	case $line in
	*' '*' '*) line=${line%" ${line#* * }"} ;;
	esac
	value node.root_key "$line"
	key_host || fail no-host-key "$node_name" || return
	value node.host_key "$host_key"
	key_port
	value node.ssh_port "$port"
}

apply()
{
	[ -d /root/.ssh ] || mkdir -m 700 /root/.ssh || return
	if [ ! -s $key_file ]; then
		was made yes
		run rm -f $key_file
		run ssh-keygen -q -t ed25519 -N '' -C "root@$node_name" -f $key_file || return
	fi
	[ -s $key_file.pub ] || ssh-keygen -y -f $key_file </dev/null >$key_file.pub
}

# A key that was there before stays.
undo()
{
	was_get made >/dev/null || return 0
	run rm -f $key_file $key_file.pub
	was_drop
}
