agent_button=/etc/systemd/logind.conf.d/bascule.conf

# agent_each FUNCTION: with $device, $agent and $plugs ("NODE:PLUG …").
agent_each()
{
	while IFS=$bascule_tab read -r device agent _ plugs; do
		[ -z "$device" ] || "$1" </dev/null || return
	done <<-EOF
	$fences
	EOF
}

agent_described=

agent_describe()
{
	! word_in "$agent" "$agent_described" || return 0
	have "$agent" || todo no-agent "$node_name" "$agent" || return
	agent_described="$agent_described $agent"
	# The admin host has the metadata of this very file already.
	agent_stamp=$(stat -L -c %s.%Y "$(command -v "$agent")")
	case $bascule_newline${agents:-} in
	*"$bascule_newline$agent$bascule_tab$agent_stamp$bascule_newline"*) return 0 ;;
	esac
	agent_json=$("$agent" -o metadata 2>/dev/null | step_python "$agent_stamp")
	case $? in
	0) bascule_mark agent "$agent" "$agent_json" ;;
	3) fail no-power "$agent" || return ;;
	*) fail no-metadata "$node_name" "$agent" || return ;;
	esac
}

agent_ask() { said=$(timeout 60 sh "$1" status "$agent_node" 2>&1); }

# Like agent_ask. Most of ipmitool's run time goes into parsing the system's list of vendor names. A status needs
# none, so it gets a temporary home folder with a list of one entry; it refuses an empty list.
agent_ask_quickly()
{
	local HOME="${HOME:-/root}" ask_folder=.local/usr/share/misc
	fence_uses_ipmitool "$agent" || { agent_ask "$1"; return; }
	export HOME="/run/bascule-ipmitool.$$"
	mkdir -p "$HOME/$ask_folder" && printf '0\n  None\n' >"$HOME/$ask_folder/enterprise-numbers.txt"
	agent_ask "$1"
	set -- $?
	rm -rf "/run/bascule-ipmitool.$$"
	return "$1"
}

# COMMAND: are the other nodes on? Many a BMC cannot be reached from its own machine. What an agent prints may
# hold a secret that this run does not know: only its complaint is kept.
agent_status()
{
	for agent_node in $plugs; do
		agent_node=${agent_node%%:*}
		[ "$agent_node" != "$node_name" ] || continue
		agent_ask_quickly "$1" || agent_ask "$1" # a BMC is busy now and then
		agent_code=$?
		case $agent_code,$said in
		0,*) continue ;;
		2,*OFF*) todo says-off "$device" "$agent_node" || return ;;
		esac
		said=$(printf '%s\n' "$said" | sed -n 's/.*ERROR: *//p' | head -n 1)
		todo silent "$node_name" "$device" "$agent_node" "${said:-$agent_code}" || return
	done
}

agent_holds()
{
	fence_installed || todo unknown "$node_name" "$device" || return
	agent_status "$fence_commands/$device"
}

# The devices here that the cluster file has no more: $left.
agent_left()
{
	left=
	for device in "$fence_commands"/*; do
		case $bascule_newline$fences in
		*"$bascule_newline${device##*/}$bascule_tab"*) ;;
		*) [ ! -e "$device" ] || left="$left ${device##*/}" ;;
		esac
	done
	[ -n "$left" ]
}

agent_forget()
{
	agent_left
	for device in $left; do
		run rm -rf "${fence_secrets:?}/fencing-$device" "${fence_commands:?}/$device" || return
	done
}

# Some BMCs switch a server off by pressing its power button. The orderly shutdown that logind would begin can
# take hours. Only a node with a fence device ignores the button.
agent_button_holds()
{
	if power_devices "$node_name" all; then [ -e $agent_button ]; else [ ! -e $agent_button ]; fi
}

agent_button_set()
{
	! agent_button_holds || return 0
	if [ -e $agent_button ]; then
		run rm -f $agent_button
		rmdir "${agent_button%/*}" 2>/dev/null
	else
		printf '%s\n' '# Written by bascule (service/fence-agents).' '[Login]' 'HandlePowerKey=ignore' |
			put_file $agent_button 644 || return
	fi
	# If logind is not running, it reads the file when it starts.
	run systemctl kill --kill-who=main --signal=HUP systemd-logind 2>/dev/null || :
}

check()
{
	if [ "$task_undo" = yes ]; then
		fences=
		agent_left || [ -e $agent_button ] || return 7
		return
	fi
	agent_each agent_describe && agent_each agent_holds || return
	! agent_left || todo left "$node_name" "${left# }" || return
	agent_button_holds || todo button "$node_name"
}

# Prints the secret $agent_key of $device. An SNMP community may stand in the cluster file.
agent_secret()
{
	agent_value=$(fence_given "$device" | sed -n "s/^$agent_key$bascule_tab//p")
	if [ "$agent_value" = ask ]; then secret "fence.$device.$agent_key"; else printf '%s\n' "$agent_value"; fi
}

agent_try()
{
	mkdir "$agent_trial/$device" || return
	for agent_key in $(fence_secret_keys); do
		agent_secret >"$agent_trial/$device/$agent_key" ||
			fail no-secret "fence.$device.$agent_key" || return
	done
	fence_command "$agent_trial/$device" >"$agent_trial/.command" && agent_status "$agent_trial/.command"
}

agent_keep()
{
	for agent_key in $(fence_secret_keys); do
		file=$fence_secrets/fencing-$device/$agent_key
		put_file "$file" 600 <"$agent_trial/$device/$agent_key"
		[ $? -ne 2 ] && tr -d '\n' <"$file" | md5sum | cut -c1-32 >"$file.sign" || return
	done
	fence_command "$fence_secrets/fencing-$device" | put_file "$fence_commands/$device" 700
	[ $? -ne 2 ]
}

# Nothing is kept unless all have answered.
apply()
{
	agent_each agent_describe || return 1
	agent_trial=$(mktemp -d /run/bascule-fence.XXXXXX) || return
	trap 'rm -rf "$agent_trial"' EXIT
	trap 'exit 143' INT TERM HUP
	agent_each agent_try || return 1
	mkdir -p "$fence_commands" && (umask 077 && agent_each agent_keep) && agent_forget && agent_button_set &&
		sync -f "$fence_commands"
}

undo()
{
	fences=
	agent_forget && agent_button_set
}
