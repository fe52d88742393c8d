# NODE FILE: returns 7 with a reason if it is no whole image. Both formats have a signature in
# sector 16, and ISO 9660 has its number of blocks there too.
# shellcheck disable=SC2016 # for that node
insert_judge()
{
	node_ask "$1" '[ -f "$1" ] || exit 1
		dd if="$1" bs=1 skip=32769 count=5 | grep -qaE "CD001|BEA01" || exit 3
		! dd if="$1" bs=1 skip=32768 count=6 | grep -qa "$(printf "\001CD001")" ||
			[ $(($(od -An -j32848 -N4 -tu4 "$1") * 2048)) -le "$(stat -L -c %s "$1")" ] || exit 4' "$2"
	case $? in
	0) ;;
	3) todo not-iso "$action_text" "$insert_node" ;;
	4) todo cut-iso "$action_text" "$insert_node" ;;
	*) todo no-iso "$action_text" ;;
	esac
}

# Sets $insert_node to a node that has the image, and $insert_bytes. A packed one is judged once it is unpacked.
# shellcheck disable=SC2016 # for that node
insert_source()
{
	for insert_node in "$node_name" $members; do
		node_ask "$insert_node" '[ -f "$1" ] && echo $(stat -L -c %s "$1") $(od -An -N8 -tx1 "$1")' \
			"$action_text" || continue
		insert_bytes=${said%% *} point=${folder%/*}
		unpack_knows "${said#* }" || insert_judge "$insert_node" "$action_text" || return
		vm_room "$insert_bytes" || return 7
		return 0
	done
	todo no-iso "$action_text"
}

# Sets $insert_target, and $insert_xml to the new definition if one is needed.
insert_drive()
{
	insert_xml=$(step_python "$folder/$domain.xml" "$folder/cd.iso")
	case $? in
	0) ;;
	3) todo installing "$vm_name" ;;
	*) todo no-drive "$vm_name" "$folder/$domain.xml" ;;
	esac || return
	insert_target=${insert_xml%%"$bascule_newline"*}
	insert_xml=${insert_xml#"$insert_target"}
	insert_xml=${insert_xml#?}
}

check()
{
	cdrom_find || return
	! { first_line "$folder/cd.iso.run" && [ "$line" = "$task_nonce" ]; } || return 0
	cdrom_drives && insert_drive || return
	upload_ask "$action_text" || insert_source || return
	todo not-inserted "$vm_name"
}

insert_read()
{
	[ "$insert_node" != "$node_name" ] || exec cat "$action_text"
	reads_quote "$action_text"
	exec ssh -n -o BatchMode=yes -o StrictHostKeyChecking=yes -o ServerAliveInterval=10 \
		"root@$insert_node" "cat $REPLY"
}

insert_copy()
{
	install -m 600 /dev/null "$folder/cd.iso.part" || return
	insert_read >"$folder/cd.iso.part" &
	while kill -0 $! 2>/dev/null; do
		progress "$(stat -c %s "$folder/cd.iso.part")" "$insert_bytes" bytes
		sleep 1
	done
	wait $! && [ "$(stat -c %s "$folder/cd.iso.part")" = "$insert_bytes" ] && sync "$folder/cd.iso.part"
}

# Replaces a packed copy with its content. The copy gets the source's name, which the messages show.
insert_unpack()
{
	local scratch="$folder/cd.iso.unpack" free
	unpack_is_needed "$folder/cd.iso.part" || return 0
	free=$(($(stat -f -c '%a * %S' "$folder") / 2))
	mkdir -m 700 "$scratch" && mv "$folder/cd.iso.part" "$scratch/${action_text##*/}" &&
		unpack_into "$scratch/${action_text##*/}" "$scratch" $((free < 1 << 41 ? free : 1 << 41)) &&
		chmod 600 "$REPLY" && mv "$REPLY" "$folder/cd.iso.part" && sync "$folder/cd.iso.part" &&
		insert_judge "$node_name" "$folder/cd.iso.part" && rm -r "$scratch" && return
	rm -rf "$scratch" "$folder/cd.iso.part"
	return 1
}

# A node's copy is replaced only if it was current, so that no edit of the user's takes effect unchecked.
# shellcheck disable=SC2016 # for the other nodes
insert_define()
{
	set -- "$folder/$domain.xml"
	insert_old=$(sha256sum <"$1")
	(umask 077 && printf '%s\n' "$insert_xml" >"$1.new") && sync "$1.new" && mv "$1.new" "$1" || return
	if [ "$(sha256sum 2>/dev/null <"$folder/applied.definition")" = "$insert_old" ]; then
		cp "$1" "$1.new" && sync "$1.new" && mv "$1.new" "$folder/applied.definition" || return
	fi
	cluster_nodes
	for insert_peer in $nodes_in; do
		node_ask "$insert_peer" '[ "$(sha256sum <"$2")" = "$3" ] && cp "$1" "$2.new" && sync "$2.new" &&
			mv "$2.new" "$2"' "$1" "/etc/bascule/vm/$domain.xml" "$insert_old" ||
			warn node-behind "$vm_name" "$insert_peer"
	done
}

insert_give_up()
{
	rm -f "$folder/cd.iso.part"
	fail not-copied "$action_text" "$folder"
}

apply()
{
	cdrom_find && rm -rf "$folder/cd.iso.part" "$folder/cd.iso.unpack" && insert_source || return 1
	insert_copy || insert_give_up || return
	insert_unpack || return
	# The VM may have moved during the copy.
	cdrom_find || insert_give_up || return
	cdrom_drives && insert_drive || return 1
	[ -z "$insert_xml" ] || insert_define || return
	! cdrom_loaded | grep -qx "$insert_target" || cdrom_change "$insert_target" --eject || return
	mv "$folder/cd.iso.part" "$folder/cd.iso" && sync "$folder" || return
	if printf '%s\n' "$drives" | grep -q "^$insert_target "; then
		cdrom_change "$insert_target" --update --source "$folder/cd.iso" || return
	elif [ "$cdrom_runs" = yes ]; then
		warn new-drive "$vm_name"
	fi
	upload_drop "$action_text" && echo "$task_nonce" >"$folder/cd.iso.run"
}
