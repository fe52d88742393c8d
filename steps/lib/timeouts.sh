# Time-outs that follow the memory of the VMs and the speed of the links.
# shellcheck shell=dash

# $link_attribute
# The node attribute with the speed in Mbit/s of the node's slowest migration or storage link (cluster/capacity).
link_attribute=bascule-link

# timeout_link
# Sets $link_speed to the lowest speed that any node has stored in the CIB, so every node gets the same result.
# It is 1000 if no interface reports a speed, and always between 100 and 10000.
timeout_link()
{
	local - IFS="$bascule_newline" timeout_line
	link_speed=
	cib_read || cib_xml=
	set -f
	for timeout_line in $cib_xml; do
		case $timeout_line in
		*'</nodes>') break ;;
		*" name=\"$link_attribute\""*) xml_attribute "$timeout_line" value || continue ;;
		*) continue ;;
		esac
		case $REPLY in
		'' | 0* | *[!0-9]* | ????????*) continue ;;
		esac
		[ "$REPLY" -ge "${link_speed:-10000000}" ] || link_speed=$REPLY
	done
	link_speed=${link_speed:-1000}
	[ "$link_speed" -ge 100 ] || link_speed=100
	[ "$link_speed" -le 10000 ] || link_speed=10000
}

# timeout_copy MIB SPEED
# Sets $pass_seconds to the time of one pass over that much memory, on a link of SPEED Mbit/s that two migrations
# share. Sets $save_seconds to the time to save or restore it, at no more than 10 MiB/s because the disk may be busy.
timeout_copy()
{
	pass_seconds=$(($1 * 20 / $2))
	save_seconds=$(($1 / 10))
	# Pacemaker counts milliseconds in 32 bits.
	[ "$pass_seconds" -le 200000 ] || pass_seconds=200000
	[ "$save_seconds" -le 200000 ] || save_seconds=200000
	[ "$save_seconds" -ge "$pass_seconds" ] || save_seconds=$pass_seconds
}

# timeout_move SPEED
# Reads $vms. Sets $move_seconds to the time in which all VMs can migrate, or be saved and restored.
timeout_move()
{
	local timeout_bytes timeout_mib timeout_count
	timeout_mib=0
	timeout_count=0
	while IFS=$bascule_tab read -r _ timeout_bytes _; do
		[ -n "$timeout_bytes" ] || continue
		timeout_mib=$((timeout_mib + timeout_bytes / 1048576))
		timeout_count=$((timeout_count + 1))
	done <<-EOF
	${vms:-}
	EOF
	timeout_copy $timeout_mib "$1"
	move_seconds=$((3 * pass_seconds))
	[ $move_seconds -ge $((2 * save_seconds)) ] || move_seconds=$((2 * save_seconds))
	move_seconds=$((840 + 60 * timeout_count + move_seconds))
}

# timeout_stops
# Raises $move_seconds to the time in which all resources of $cib_xml can stop, eight at a time.
timeout_stops()
{
	local - IFS="$bascule_newline" REPLY stops_line stops_sum=0 stops_longest=0
	set -f
	for stops_line in $cib_xml; do
		case $stops_line in
		*'<op'*' name="stop"'*) xml_attribute "$stops_line" timeout && cib_seconds "$REPLY" || continue ;;
		*) continue ;;
		esac
		stops_sum=$((stops_sum + REPLY))
		[ "$REPLY" -le $stops_longest ] || stops_longest=$REPLY
	done
	stops_sum=$((180 + stops_longest + (stops_sum - stops_longest) / 8))
	[ $stops_sum -le "$move_seconds" ] || move_seconds=$stops_sum
}

# until_moved COMMAND…
# Like until_settled, for as long as the VMs may need to move, stop or start. Reads $vms. The step needs
# "moves = yes", and 840 seconds of its limit for this wait. Returns 1 on time-out. It polls more often at first.
until_moved()
{
	# shellcheck disable=SC2034 # for until_paced
	local paced_eager=yes
	timeout_link
	timeout_move "$link_speed"
	timeout_stops
	until_settled "$move_seconds" "$@"
}

# timeout_shutdown
# Reads $vms. Sets $shutdown_minutes to the time that a node gets to hand over its VMs when it shuts down: at least
# two hours. It assumes the slowest link, because it is needed before the cluster exists.
timeout_shutdown()
{
	timeout_move 100
	shutdown_minutes=$(((move_seconds + 59) / 60))
	[ $shutdown_minutes -ge 120 ] || shutdown_minutes=120
}
