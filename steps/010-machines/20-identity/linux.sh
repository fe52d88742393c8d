identity_begin='# bascule: members of the cluster'
identity_end='# bascule: end'
identity_template=/etc/cloud/templates/hosts.debian.tmpl

# NAME ADDRESS: one line for /etc/hosts; what cannot be a host name has none.
identity_line()
{
	case ${2:--} in -) return ;; esac
	case $1 in *[!A-Za-z0-9.-]*) return ;; esac
	text_lines "$2 ${domain_name:+$1.$domain_name }$1"
}

# The block that belongs at the head of /etc/hosts: the first match wins there. The members, the
# cluster itself and its VMs, so that no name server is needed to find them.
identity_block()
{
	text_lines "$identity_begin"
	while IFS=$bascule_tab read -r id_name _ _ _ id_address _; do
		identity_line "$id_name" "$id_address"
		! node_link "$id_name" heartbeat || identity_line "$id_name$heartbeat_suffix" "$link"
	done <<-EOF
	$nodes
	EOF
	identity_line "$cluster_name" "$cluster_address"
	while IFS=$bascule_tab read -r id_name _ _ id_address id_state; do
		word_in "$id_state" 'leaving erased' || identity_line "$id_name" "$id_address"
	done <<-EOF
	$vms
	EOF
	text_lines "$identity_end"
}

# What /etc/hosts has outside the block.
identity_rest()
{
	sed -e "/^$identity_begin\$/,/^$identity_end\$/d" /etc/hosts
}

# A member whose own name leads to a loopback address, as installers leave it, would talk to itself.
identity_loop()
{
	while read -r loop_address loop_names; do
		case $loop_address in
		127.* | ::1) ;;
		*) continue ;;
		esac
		case " ${loop_names%%#*} " in
		*[[:space:]]"$node_name"[[:space:].]*) return 0 ;;
		esac
	done </etc/hosts
	return 1
}

# Lines without this machine's name where they are of a loopback address.
identity_unloop()
{
	awk -v me="$node_name" '
		$1 !~ /^127[.]/ && $1 != "::1" { print; next }
		{
			kept = ""
			found = 0
			for (i = 2; i <= NF && $i !~ /^#/; i++)
				if ($i == me || index($i, me ".") == 1)
					found = 1
				else
					kept = kept " " $i
			if (!found)
				print
			else if (kept != "")
				print $1 kept
		}'
}

# PATTERN. True if cloud-init's manage_etc_hosts has such a value. Sets $told to the file that says so.
identity_managed()
{
	[ -d /etc/cloud ] && [ ! -e /etc/cloud/cloud-init.disabled ] || return
	for told in /var/lib/cloud/instance/user-data.txt /var/lib/cloud/instance/cloud-config.txt /etc/cloud/cloud.cfg.d/*.cfg \
		/etc/cloud/cloud.cfg; do
		grep -Eiqs "^[[:space:]]*manage_etc_hosts:[[:space:]]*['\"]?($1)" "$told" && return 0
	done
	return 1
}

# True if cloud-init writes /etc/hosts from its template at each boot. The user data may order that, and no setting on
# the machine overrides them. So the template gets the block too.
identity_is_templated() { identity_managed 'true|template' && [ -s $identity_template ]; }

# Its first line names its syntax.
identity_template_text()
{
	sed -n '1{/^## *template:/p;}' $identity_template
	identity_block
	sed -e '1{/^## *template:/d;}' -e "/^$identity_begin\$/,/^$identity_end\$/d" \
		-e '/^127\.0\.1\.1[[:space:]].*\(fqdn\|hostname\)/d' $identity_template
}

# What hostnamectl does, without the services it starts for it: those take a minute on a busy machine.
identity_rename()
{
	printf '%s\n' "$1" | put_file /etc/hostname 644
	[ $? -ne 2 ] || return 1
	first_line /proc/sys/kernel/hostname
	[ "$line" = "$1" ] || printf '%s\n' "$1" >/proc/sys/kernel/hostname
}

check()
{
	case $node_name in
	'' | -* | *[!A-Za-z0-9-]*) fail bad-name "$node_name" || return ;;
	esac
	first_line /proc/sys/kernel/hostname
	[ "$line" = "$node_name" ] || todo name "$line" "$node_name" || return
	first_line /etc/hostname
	[ "$line" = "$node_name" ] || todo name "$line" "$node_name" || return
	file_block /etc/hosts "$identity_begin" "$identity_end"
	identity_now=$REPLY
	text_of identity_block
	[ "$identity_now" = "$REPLY" ] || todo hosts || return
	! identity_loop || todo loop "$node_name" || return
	! identity_managed localhost || warn managed "$told"
	identity_is_templated || return 0
	file_block $identity_template "$identity_begin" "$identity_end"
	[ "$REPLY" = "$identity_now" ] || todo template "$identity_template"
}

files()
{
	{ identity_block && identity_rest | identity_unloop; } | show_file /etc/hosts
	printf '%s\n' "$node_name" | show_file /etc/hostname
	! identity_is_templated || identity_template_text | show_file $identity_template
}

apply()
{
	first_line /proc/sys/kernel/hostname
	was name "$line"
	was hosts </etc/hosts
	{
		identity_block
		identity_rest | identity_unloop
	} | put_file /etc/hosts 644
	[ $? -ne 2 ] || fail hosts-write || return
	if identity_is_templated; then
		was template <$identity_template || return
		identity_template_text | put_file $identity_template 644
		[ $? -ne 2 ] || return 1
	fi
	identity_rename "$node_name" || fail name-refused "$node_name"
}

undo()
{
	if identity_name=$(was_get name); then
		identity_rename "$identity_name" || return
	fi
	if was_get hosts >/dev/null; then
		was_get hosts | put_file /etc/hosts 644
		[ $? -ne 2 ] || return 1
	fi
	if was_get template >/dev/null; then
		was_get template | put_file $identity_template 644
		[ $? -ne 2 ] || return 1
	fi
	was_drop
}
