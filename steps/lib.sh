# What every step's script may use: lines for the engine, small files, a former state, and the
# disks of LUNs. Definitions only. The engine sends a task's parameters, then this, then the
# script, then `bascule_run VERB`. Few forks: the practice machines are emulated.

bascule_tab='	'

# A script overrides the verbs it has; the others answer 3, "unknown verb".
check() { return 3; }
apply() { return 3; }
undo() { return 3; }
confirm() { return 3; }
watch() { return 3; }
audit() { return 3; }

bascule_run()
{
	set -u
	umask 022
	LC_ALL=C
	PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin${PATH:+:$PATH}
	# Or enabling a unit runs through its old init script as well, and that reloads all of systemd.
	SYSTEMCTL_SKIP_SYSV=1
	export LC_ALL PATH SYSTEMCTL_SKIP_SYSV
	case ${1:-} in
	check | apply | undo | confirm | watch | audit) "$1" ;;
	*) return 3 ;;
	esac
}

# --- lines for the engine ----------------------------------------------------------------

# One line in one write, so that nothing can come between its parts.
bascule_mark()
{
	mark_format='@%s %s'
	mark_kind=$1
	shift
	for mark_arg; do
		case $mark_arg in
		*[[:cntrl:]]*) mark_arg=$(printf %s "$mark_arg" | tr '[:cntrl:]' ' ') ;;
		esac
		mark_format="$mark_format\\t%s"
		set -- "$@" "$mark_arg"
		shift
	done
	# shellcheck disable=SC2059 # the format has one %s for each argument
	printf "$mark_format\\n" "$bascule_nonce" "$mark_kind" "$@"
}

value() { bascule_mark value "$@"; }       # NAME TEXT
progress() { bascule_mark progress "$@"; } # DONE TOTAL
reason() { bascule_mark reason "$@"; }     # ID ARG…: why the answer is what it is
warn() { bascule_mark warn "$@"; }         # ID ARG…
hint() { bascule_mark hint "$@"; }         # ID ARG…
# For `on = any` and `on = owner`: every candidate is asked, and a check that says neither of these
# is no candidate. `member quorate|no`; `owner yes|free|no`, where free means that nobody holds
# it, as this quorate member sees it.
member() { bascule_mark member "$1"; }
owner() { bascule_mark owner "$1"; }
phase() { bascule_mark phase "$@"; }       # NAME [NODE [AGE_MS]]: of a drill, reached so long ago
passed() { bascule_mark passed "$@"; }     # ID ARG…: what an audit found in order
# Once this apply has ended well, the engine restarts the machine and waits for a new boot id.
reboot() { bascule_mark reboot; }

# `todo ID ARG…; return` ends a check with "not yet"; `fail ID ARG…; return` ends anything badly.
todo()
{
	reason "$@"
	return 7
}

fail()
{
	reason "$@"
	return 1
}

# --- secrets -----------------------------------------------------------------------------

# Prints the secret NAME; 1 when it was not sent.
secret()
{
	while IFS=$bascule_tab read -r secret_name secret_data; do
		[ "$secret_name" = "$1" ] || continue
		printf '%s\n' "$secret_data"
		return
	done <"${bascule_secrets:-/dev/null}"
	return 1
}

# --- files -------------------------------------------------------------------------------

have() { command -v "$1" >/dev/null 2>&1; }

# step_python ARG…: the linux.py of the step, or of its chapter. Pacemaker brings Python along.
# shellcheck disable=SC2120 # not every step has arguments for it
step_python() { python3 -c "$bascule_python" "$@"; }

debian_is() { grep -qsx "VERSION_ID=\"$1\"" /etc/os-release; }

# word_in WORD LIST
word_in()
{
	case " $2 " in
	*" $1 "*) ;;
	*) return 1 ;;
	esac
}

# Is a person's work judged? Then a check asks whether a thing is right, not whether it was made here.
by_hand() { [ "${task_by_hand:-}" = yes ]; }

# The first line of FILE into $line, without a fork; 1 when it cannot be read or is empty.
first_line()
{
	line=
	{ read -r line <"$1"; } 2>/dev/null
	[ -n "$line" ]
}

# stdin becomes PATH, at once and only if it differs. 0 = changed, 1 = was the same, 2 = failed.
put_file()
{
	put_dir=${1%/*}
	[ -d "$put_dir" ] || mkdir -p "$put_dir" || return 2
	put_new=$1.bascule-new
	rm -f "$put_new"
	(umask 077 && cat >"$put_new") || return 2
	if cmp -s "$put_new" "$1"; then
		rm -f "$put_new"
		return 1
	fi
	if chmod "$2" "$put_new" && mv -f "$put_new" "$1"; then
		return 0
	fi
	rm -f "$put_new"
	return 2
}

# The folder that keeps the state from before this task, in $was_dir.
bascule_was()
{
	was_dir=$bascule_task
	while :; do
		case $was_dir in
		*/*) was_dir=${was_dir%%/*}+${was_dir#*/} ;;
		*) break ;;
		esac
	done
	was_dir=/var/lib/bascule/was/$was_dir
}

# was KEY [TEXT]: keeps TEXT, or stdin, unless KEY was kept by an earlier attempt.
was()
{
	bascule_was
	[ ! -e "$was_dir/$1" ] || return 0
	(umask 077 && mkdir -p "$was_dir") || return 1
	if [ $# -gt 1 ]; then
		printf '%s\n' "$2"
	else
		cat
	fi >"$was_dir/$1.new" && mv "$was_dir/$1.new" "$was_dir/$1"
}

was_get()
{
	bascule_was
	[ -e "$was_dir/$1" ] && cat "$was_dir/$1"
}

# still_ours KEY || return: for a check that is asked for an undo. What apply found as it should be, and so
# never changed, is not there to be taken back.
still_ours() { [ "$task_undo" != yes ] || was_get "$1" >/dev/null || return 7; }

was_drop()
{
	bascule_was
	rm -rf "$was_dir"
}

# file_keep KEY PATH: keeps the file, or that there was none; file_back KEY PATH MODE brings it back.
file_keep()
{
	bascule_was
	[ ! -e "$was_dir/$1.none" ] || return 0
	if [ -e "$2" ]; then was "$1" <"$2"; else was "$1.none" ''; fi
}

file_back()
{
	bascule_was
	if [ -e "$was_dir/$1" ]; then
		put_file "$2" "$3" <"$was_dir/$1"
		[ $? -ne 2 ]
	elif [ -e "$was_dir/$1.none" ]; then
		rm -f "$2"
	fi
}

# Where proofs leave their evidence, by the identity of what was proven.
proof_file() { proof=/var/lib/bascule/proof/$1; }

# --- commit-confirm ------------------------------------------------------------------------

# Where this task's rollback waits, in $rollback_dir; $rollback_unit names its timer.
bascule_rollback()
{
	rollback_unit=$(printf %s "$bascule_task" | cksum)
	rollback_unit=bascule-rollback-${rollback_unit%% *}
	rollback_dir=${bascule_home:-/run/bascule}/rollback/$rollback_unit
}

# rollback_arm SECONDS COMMAND: unless `rollback_cancel` comes first, this machine runs the shell
# text COMMAND by itself. It outlives this script and its connection. Before the first change.
rollback_arm()
{
	rollback_cancel || [ $? -eq 7 ] || return 1
	rm -rf "${rollback_dir:?}"
	(umask 077 && mkdir -p "$rollback_dir") || return 1
	printf '%s\n' "$2" >"$rollback_dir/command" || return 1
	# Who makes the folder "claim" decides: this or the one that cancels.
	cat >"$rollback_dir/run" <<-'RUN' || return 1
		cd "${0%/*}" && mkdir claim || exit 0
		sh ./command >out 2>&1
		echo $? >over
	RUN
	if [ -d /run/systemd/system ]; then
		systemd-run --quiet --collect --unit="$rollback_unit" --on-active="$1" \
			--timer-property=AccuracySec=100ms sh "$rollback_dir/run" && return 0
	fi
	# shellcheck disable=SC2016 # what is quoted is for the inner shell
	setsid sh -c 'echo $$ >"$2.pid"; sleep "$1"; exec sh "$2"' rollback "$1" "$rollback_dir/run" \
		</dev/null >/dev/null 2>&1 &
	until_true 10 [ -s "$rollback_dir/run.pid" ]
}

# 0 = it does not run any more (or was never armed); 7 = it has run: the machine is as it was.
rollback_cancel()
{
	bascule_rollback
	[ -d "$rollback_dir" ] || return 0
	if mkdir "$rollback_dir/claim" 2>/dev/null; then
		[ ! -d /run/systemd/system ] || systemctl stop "$rollback_unit.timer" 2>/dev/null
		# Its session is its own; left alone, it would end the wait of the next one.
		first_line "$rollback_dir/run.pid" && kill -TERM "-$line" 2>/dev/null
		rm -rf "${rollback_dir:?}"
		return 0
	fi
	until_true 15 [ -e "$rollback_dir/over" ] || return 1
	return 7
}

# --- waiting -----------------------------------------------------------------------------

# The machine's own clock, which nobody sets: $hundredths of a second. No process is started for it.
now_hundredths()
{
	read -r now_up _ </proc/uptime
	hundredths=$((${now_up%.*} * 100 + 1${now_up#*.} - 100))
}

# look_pause LEAST: between two looks at something, in hundredths. It is twice ($look_share) as long as the look
# took, so that looking takes a third of one processor at most and not the time of what is looked at; but half a
# minute at most, or a node that was busy once would learn of things minutes late.
look_share=2

look_pause()
{
	now_hundredths
	look_rest=$(((hundredths - ${look_last:-$hundredths}) * look_share))
	[ "$look_rest" -ge "$1" ] || look_rest=$1
	[ "$look_rest" -le 3000 ] || look_rest=3000
	sleep "$((look_rest / 100)).$((look_rest / 10 % 10))$((look_rest % 10))"
	now_hundredths
	look_last=$hundredths
}

# until_paced PAUSE SECONDS COMMAND…: asks until it is so, with such pauses; 1 when the time is over. Ten
# questions are asked in any case: a machine that answers slowly does the rest slowly too. Not to be nested.
until_paced()
{
	paced_least=$1
	now_hundredths
	look_last=$hundredths
	paced_end=$((hundredths + $2 * 100))
	paced_asked=0
	shift 2
	until "$@"; do
		now_hundredths
		paced_asked=$((paced_asked + 1))
		[ "$hundredths" -lt "$paced_end" ] || [ "$paced_asked" -lt 10 ] || return 1
		look_pause "$paced_least"
	done
}

until_true() { until_paced 20 "$@"; }

# The same for what is dear to ask, as the cluster is.
until_settled() { until_paced 200 "$@"; }

# --- names -------------------------------------------------------------------------------

# TEXT when it is a plain name of at most MAX letters, else "x" and a number made from it: $name.
plain_name()
{
	name=$1
	case $name in
	'' | -* | *[!A-Za-z0-9_-]*) ;;
	*) [ ${#name} -gt "$2" ] || return 0 ;;
	esac
	name=$(printf %s "$1" | cksum)
	name=x${name%% *}
}

# $portal = ADDRESS:PORT as the kernel and ss write it.
portal_name()
{
	case $1 in
	*:*) portal=[$1]:$2 ;;
	*) portal=$1:$2 ;;
	esac
}

# --- the domain --------------------------------------------------------------------------

# The domain's controllers of $nodes: $dc_addresses of all; $dc_fqdn and $dc_address of the first
# one. 1 when there is none.
dc_find()
{
	dc_fqdn=
	dc_address=
	dc_addresses=
	while IFS=$bascule_tab read -r _ dc_roles dc_name _ dc_at dc_state; do
		case ,$dc_roles,$dc_state in
		*,dc,*present) ;;
		*) continue ;;
		esac
		dc_addresses="$dc_addresses${dc_addresses:+ }$dc_at"
		[ -z "$dc_fqdn" ] || continue
		dc_fqdn=$dc_name
		dc_address=$dc_at
	done <<-EOF
	$nodes
	EOF
	[ -n "$dc_fqdn" ]
}

# The domain's name as Kerberos writes it: $realm.
realm_name() { realm=$(printf %s "$domain_name" | tr '[:lower:]' '[:upper:]'); }

# Where this machine is told its name servers: $resolver.
resolver_file()
{
	resolver=/etc/resolv.conf
	case $(readlink $resolver) in
	*systemd/resolve/*) resolver=/etc/systemd/resolved.conf.d/60-bascule.conf ;;
	esac
}

# The addresses given and nobody else: who asks two worlds gets two answers.
resolver_text()
{
	case $resolver in
	*/resolved.conf.d/*)
		printf '%s\n' '[Resolve]' "DNS=$*" "Domains=$domain_name"
		return
		;;
	esac
	printf '%s\n' '# Written by bascule.' "search $domain_name"
	printf 'nameserver %s\n' "$@"
	printf '%s\n' 'options timeout:2 attempts:2'
}

resolver_holds()
{
	resolver_file
	[ "$(cat "$resolver" 2>/dev/null)" = "$(resolver_text "$@")" ]
}

resolver_reload()
{
	case $resolver in
	*/resolved.conf.d/*) systemctl restart systemd-resolved ;;
	esac
}

resolver_put()
{
	resolver_file
	file_keep resolver "$resolver" || return
	resolver_text "$@" | put_file "$resolver" 644
	case $? in
	0) resolver_reload ;;
	1) ;;
	*) return 1 ;;
	esac
}

resolver_back()
{
	resolver_file
	file_back resolver "$resolver" 644 && resolver_reload
}

# samba-tool with each @SECRET@ of its arguments replaced by the first line of stdin, out of sight
# of who lists the processes.
samba_tool()
{
	python3 -c 'import runpy, shutil, sys
word = sys.stdin.readline().rstrip("\n")
sys.argv = ["samba-tool"] + [arg.replace("@SECRET@", word) for arg in sys.argv[1:]]
runpy.run_path(shutil.which("samba-tool"), run_name="__main__")' "$@"
}

# --- network cards -----------------------------------------------------------------------------

# Who else looks after this card, in $other: fighting over it would end badly.
nic_keeper()
{
	other=
	first_line "/sys/class/net/$1/address"
	nic_mac=$line
	if grep -Eqs "^[[:space:]]*iface[[:space:]]+$1[[:space:]]" /etc/network/interfaces /etc/network/interfaces.d/*; then
		other=ifupdown
	elif grep -iqsxF -e "interface-name=$1" -e "mac-address=${nic_mac:-none}" /etc/NetworkManager/system-connections/* \
		/run/NetworkManager/system-connections/*; then
		other=NetworkManager
	else
		nic_networkd "$1"
	fi
	[ -n "$other" ]
}

# systemd-networkd tells which file it has taken for the card. One for all cards alike looks after those
# that have an address by it: their routes and name servers would go with it.
nic_networkd()
{
	first_line "/sys/class/net/$1/ifindex" && [ -r "/run/systemd/netif/links/$line" ] || return
	nic_file=
	while IFS='=' read -r nic_key nic_text; do
		[ "$nic_key" != NETWORK_FILE ] || nic_file=$nic_text
	done <"/run/systemd/netif/links/$line"
	grep -qx ADDRESS_STATE=routable "/run/systemd/netif/links/$line" ||
		grep -Eiqs "^(Name|MACAddress|PermanentMACAddress)=(.*[[:space:]])?($1|${nic_mac:-none})([[:space:]]|\$)" "$nic_file" || return
	case ${nic_file##*/} in
	*-bascule-*) ;;
	*-netplan-*) other=netplan ;;
	*cloud-init*) other=cloud-init ;;
	*) other=$nic_file ;;
	esac
}

networkd_reload()
{
	systemctl -q is-enabled systemd-networkd || systemctl --no-reload enable systemd-networkd 2>&1
	systemctl -q is-active systemd-networkd || systemctl start systemd-networkd || return
	networkctl reload
}

# Each address of this machine by which somebody has come in over SSH, whatever its port.
ssh_doors()
{
	# shellcheck disable=SC2086 # CLIENT PORT SERVER PORT
	set -- ${SSH_CONNECTION:-}
	[ $# -lt 4 ] || printf '%s\n' "${3#::ffff:}"
	ss -Htnp state established | while read -r _ _ door _ door_who; do
		case $door_who in
		*'"sshd'* | *'"dropbear'*) ;;
		*) continue ;;
		esac
		door=${door%:*}
		door=${door#[}
		door=${door%]}
		door=${door#::ffff:}
		printf '%s\n' "${door%%%*}"
	done
}

# KEY of the card as a file of /etc/sysctl.d wants it: with dots in its name a dot parts nothing.
nic_sysctl()
{
	case $1 in
	*.*) printf '%s\n' "net/ipv4/conf/$1/$2" ;;
	*) printf '%s\n' "net.ipv4.conf.$1.$2" ;;
	esac
}

# --- other nodes ---------------------------------------------------------------------------

# peer_ask ADDRESS COMMAND: the command's own output there in $said, its code as ours; 255 = there is no way,
# and $said is why. Only what stands between two marks is the command's: a banner, a greeting of root's start
# files, a warning of ssh come before it.
peer_ask()
{
	peer_mark=@bascule-$$-
	peer_line=$(printf '\nx')
	peer_line=${peer_line%x}
	said=$(ssh -n -o BatchMode=yes -o StrictHostKeyChecking=yes -o ConnectTimeout=20 -o ServerAliveInterval=10 \
		-o ServerAliveCountMax=2 "root@$1" \
		"echo; echo ${peer_mark}begin; { $2$peer_line} 2>/dev/null; echo ${peer_mark}end \$?" 2>&1)
	case $said in
	*"${peer_mark}begin"*"${peer_mark}end "*) ;;
	*) return 255 ;;
	esac
	said=${said#*"${peer_mark}begin"}
	peer_code=${said##*"${peer_mark}end "}
	said=${said%"${peer_mark}end "*}
	# the line breaks of the two marks
	said=${said#?}
	said=${said%"$peer_line"}
	peer_code=${peer_code%%[!0-9]*}
	return "${peer_code:-255}"
}

# --- the disk of a LUN ---------------------------------------------------------------------

# A LUN with two paths has a file here, "bascule-WWID.conf" (initiator/connect).
multipath_folder=/etc/multipath/conf.d

# The multipath map that holds the disk of $lun_dir: $lun_map, "" = none.
lun_mapped()
{
	for lun_map in "$lun_dir"/holders/dm-*; do
		lun_map=${lun_map##*/}
		first_line "/sys/block/$lun_map/dm/uuid"
		[ "${line#mpath-}" = "$line" ] || return 0
	done
	lun_map=
}

# Finds the disk by WWID and nothing else: $disk (sdb, or dm-0 where multipath joins all its paths), $dev (its
# lasting name), $paths (how many disks that are not so joined have that WWID). 1 when there is none.
lun_find()
{
	disk=
	dev=
	paths=0
	lun_maps=
	for lun_dir in /sys/block/sd*; do
		first_line "$lun_dir/device/wwid" || continue
		case $line in
		"naa.$1" | "$1") ;;
		*) continue ;;
		esac
		disk=${lun_dir##*/}
		paths=$((paths + 1))
		lun_mapped
		[ "${lun_maps:=${lun_map:--}}" = "$lun_map" ] || lun_maps=-
	done
	[ -n "$disk" ] || return 1
	if [ "$lun_maps" != - ] && { [ $paths -gt 1 ] || [ -e "$multipath_folder/bascule-$1.conf" ]; }; then
		disk=$lun_maps
		paths=1
	fi
	for dev in "/dev/disk/by-id/wwn-0x$1" "/dev/disk/by-id/scsi-3$1" "/dev/disk/by-id/scsi-2${1#eui.}" \
		/dev/disk/by-id/scsi-[01]* "/dev/$disk"; do
		[ -b "$dev" ] && [ "$(readlink -f "$dev")" = "/dev/$disk" ] && return 0
	done
	return 1
}

# lun_find and the refusals that every step on a LUN shares; ends a check or an apply.
lun_need()
{
	[ -n "$lun_wwid" ] || fail no-wwid "$lun_name" || return
	lun_find "$lun_wwid" || todo absent "$lun_name" "$lun_wwid" || return
	[ $paths -eq 1 ] || fail two-paths "$lun_name" "$paths"
}

# What uses $disk on this machine, in $user: a mount point, a device above it, or "".
lun_user()
{
	user=
	lun_majors=' '
	for lun_part in "/sys/block/$disk" "/sys/block/$disk/$disk"*; do
		first_line "$lun_part/dev" && lun_majors="$lun_majors$line "
		for lun_holder in "$lun_part"/holders/*; do
			[ ! -e "$lun_holder" ] || user=${lun_holder##*/}
		done
	done
	while read -r _ _ lun_major _ lun_point _; do
		case $lun_majors in
		*" $lun_major "*) user=$lun_point ;;
		esac
	done </proc/self/mountinfo
}

# Whose cluster corosync.conf describes: $conf_owner is none, example, ours or other; $conf_name its name;
# $conf_ids its nodes as NAME=NUMBER. Debian's package brings an example, and starts it where it is
# installed by hand: one machine, at an address that no other one reaches.
cluster_conf()
{
	conf_owner=none
	conf_name=
	conf_ids=
	conf_far=
	[ -s /etc/corosync/corosync.conf ] || return 0
	conf_owner=other
	while IFS=": $bascule_tab" read -r conf_key conf_text; do
		case $conf_key,$conf_text in
		'#,Written by bascule'*) conf_owner=ours ;;
		cluster_name,*) conf_name=$conf_text ;;
		node,*)
			conf_node=
			conf_id=
			;;
		name,*) conf_node=$conf_text ;;
		nodeid,*) conf_id=$conf_text ;;
		ring0_addr,127.*) conf_far=${conf_far:-no} ;;
		ring0_addr,*) conf_far=yes ;;
		'},'*)
			[ -z "${conf_node:-}" ] || [ -z "$conf_id" ] || conf_ids="$conf_ids${conf_ids:+ }$conf_node=$conf_id"
			conf_node=
			;;
		esac
	done </etc/corosync/corosync.conf
	[ "$conf_far" != no ] || conf_owner=example
}

cluster_end_example()
{
	cluster_conf
	[ $conf_owner = example ] || return 0
	systemctl stop pacemaker corosync || return
	rm -f /var/lib/pacemaker/cib/cib*
}

# The cluster's processes that run on this machine, in $daemons.
cluster_daemons()
{
	daemons=$(pidof -s dlm_controld corosync pacemakerd)
	[ -n "$daemons" ] || sbd_watching
}

# The same of sbd alone, which is a tool as well: only the one that watches belongs to the cluster.
sbd_watching()
{
	daemons=
	for daemon_pid in $(pidof sbd); do
		case $(tr '\0' ' ' 2>/dev/null <"/proc/$daemon_pid/cmdline") in
		'sbd: '* | *' watch '*) daemons=$daemon_pid ;;
		esac
	done
}

# Does the lock manager's way to Pacemaker lack its library, $dlm_library? It is loaded by name, so ldd does not tell.
dlm_deaf()
{
	dlm_library=$(grep -aom 1 'libstonithd\.so\.[0-9]*' /usr/sbin/dlm_stonith 2>/dev/null) || return
	for dlm_file in /usr/lib/*/"$dlm_library"; do
		[ ! -e "$dlm_file" ] || return 1
	done
}

# Ends with a reason unless this machine leaves the LUN alone: no mount, no lockspace, no cluster.
lun_idle()
{
	lun_user
	if [ -n "$user" ]; then
		first_line "/sys/block/$user/dm/uuid"
		case $line in mpath-*) hint multipathd "$lun_name" "${line#mpath-}" ;; esac
		todo in-use "$lun_name" "$user"
		return
	fi
	plain_name "$lun_name" 30
	[ ! -e "/sys/kernel/dlm/$name" ] || todo lockspace "$lun_name" "$name" || return
	cluster_daemons
	[ -z "$daemons" ] || lun_spare || todo cluster-up "$lun_name"
}

# The cluster runs here: may this LUN be made ready beside it? Only if it is certain that the cluster
# has nothing to do with it. Every other node is asked the same. Who cannot tell says no.
lun_spare()
{
	line=
	for spare_ask in spare_quorate lun_no_mailbox spare_resources spare_keys spare_closed; do
		$spare_ask && continue
		# for who reads the log
		printf '%s %s: %s: no: %s\n' "$lun_name" "$dev" $spare_ask "$line"
		return 1
	done
}

spare_quorate() { cluster_look && [ "$quorate" = yes ]; }

# After each write to a disk udev looks into it for a moment.
spare_closed() { until_true 10 lun_closed; }

# Is each device named in this text another than the LUN? A name that leads nowhere may mean it.
spare_others()
{
	while read -r spare_name; do
		case $spare_name in
		'') continue ;;
		/dev/*) [ -b "$spare_name" ] || return ;;
		*) return 1 ;;
		esac
		spare_name=$(readlink -f "$spare_name")
		case $spare_name in
		'' | "/dev/$disk" | "/dev/$disk"[0-9]*) return 1 ;;
		esac
		[ ! -e "/sys/block/$disk/slaves/${spare_name##*/}" ] || return
	done <<-EOF
	$(printf %s "$1" | tr "\t ,;\"'" '\n')
	EOF
}

# The fencing service of this node is told other mailboxes.
lun_no_mailbox()
{
	spare_text=$(sed -n 's/^[[:space:]]*\(export[[:space:]]*\)\{0,1\}SBD_DEVICE=//p' /etc/default/sbd 2>/dev/null) &&
		spare_others "$spare_text"
}

# The cluster's resources use other disks, also those that are stopped. A kind that is not known
# here may use any, and so may a virtual machine whose definition is not within reach.
spare_resources()
{
	spare_cib=$(cibadmin --query --scope resources 2>/dev/null) || return
	while read -r line; do
		case $line in
		'<bundle '*) return 1 ;;
		'<primitive '* | '<template '*)
			xml_get type || return
			case $text in
			fence_scsi | fence_mpath) return 1 ;;
			controld | external/* | fence_* | Filesystem | IPaddr2 | lun | ping | VirtualDomain | vm) ;;
			*) return 1 ;;
			esac
			;;
		'<nvpair'*' name="config"'*)
			xml_get value || return
			grep -Eq '<hostdev|<source [^>]*(dev|pool)=' "$text" 2>/dev/null
			[ $? -eq 1 ] || return
			;;
		'<nvpair'*' name="'*device*) xml_get value && spare_others "$text" || return ;;
		esac
	done <<-EOF
	$spare_cib
	EOF
}

# sg_persist WORD… on $dev. When another machine has changed the reservations, a disk says so once
# instead of doing what it is asked (a "unit attention", 6 in sg3_utils(8)): then it is asked again.
# A key belongs to the path that it came by, and a map takes its paths in turns: so one of them is asked.
lun_persist()
{
	persist_dev=$dev
	for persist_path in "/sys/block/$disk"/slaves/*; do
		! first_line "$persist_path/device/state" || [ "$line" != running ] || persist_dev=/dev/${persist_path##*/}
	done
	for persist_try in 1 2 3 4; do
		sg_persist "$@" --no-inquiry "$persist_dev"
		persist_code=$?
		[ $persist_code -eq 6 ] || break
	done
	return "$persist_code"
}

# The keys of the reservation test end here, whichever machine left the last one.
lun_drop_keys()
{
	have sg_persist || return 0
	persist_key=0xba5c00000000f0f0
	lun_persist --in --read-keys 2>/dev/null | grep -q 0xba5c || return 0
	lun_persist --out --register-ignore --param-sark=$persist_key >/dev/null &&
		lun_persist --out --clear --param-rk=$persist_key >/dev/null
}

# Nobody has registered a key on it but the reservation test. What knows no reservations has none.
spare_keys()
{
	spare_text=$(lun_persist --in --read-keys 2>/dev/null)
	case $? in
	0) ;;
	5 | 9) return 0 ;;
	*) return 1 ;;
	esac
	! printf '%s\n' "$spare_text" | grep -E '^[[:space:]]*0x' | grep -qv 0xba5c
}

# No process of this machine has it open: none that watches it, none that is a virtual machine.
lun_closed()
{
	spare_text=$(find /proc/[0-9]*/fd \( -lname "/dev/$disk" -o -lname "/dev/${disk}[0-9]*" \) 2>/dev/null)
	[ $? -le 1 ] && [ -z "$spare_text" ]
}

# What is on $dev, in $content: "empty", "unknown" (something that has no signature), or TYPE
# LABEL; $content_type and $content_uuid with it. 1 when the disk cannot be read.
lun_content()
{
	content_type=
	content_uuid=
	content_label=
	lun_probe=$(blkid -p -o export "$dev" 2>&1)
	case $? in
	0 | 8) ;;
	2) lun_probe= ;;
	*) return 1 ;;
	esac
	while IFS='=' read -r lun_key lun_text; do
		case $lun_key in
		TYPE | PTTYPE) content_type=${content_type:-$lun_text} ;;
		UUID) content_uuid=$lun_text ;;
		LABEL) content_label=$lun_text ;;
		esac
	done <<-EOF
	$lun_probe
	EOF
	content="$content_type${content_label:+ $content_label}"
	[ -z "$content" ] && ! lun_sbd || return 0
	lun_zero
	case $? in
	0) content=empty ;;
	1) content=unknown ;;
	*) return 1 ;;
	esac
}

# An SBD header has no signature that blkid knows. It is asked for first: whether all is zero takes longer.
lun_sbd()
{
	lun_probe=$(dd if="$dev" bs=4096 count=1 iflag=direct 2>/dev/null | tr -d '\0')
	case $lun_probe in
	SBD_SBD_*) ;;
	*) return 1 ;;
	esac
	content_type=sbd
	content=sbd
}

# Are the first and the last 4 MiB of $dev zeroes? 1 = no, 2 = could not be read.
lun_zero()
{
	first_line "/sys/block/$disk/size" || return 2
	lun_bytes=$((line * 512))
	lun_window=4194304
	[ $lun_window -le $lun_bytes ] || lun_window=$lun_bytes
	lun_zero_at 0 && lun_zero_at $((lun_bytes - lun_window))
}

lun_zero_at()
{
	lun_read "$1" | cmp -s -n "$lun_window" - /dev/zero && return
	lun_read "$1" >/dev/null || return 2
	return 1
}

# Past the page cache: another machine may have written since this one last looked.
lun_read() { dd if="$dev" bs=1M skip="$1" count=4 iflag=direct,skip_bytes 2>/dev/null; }

# The header of an SBD device: $sbd_uuid $sbd_watchdog $sbd_msgwait; 1 when there is none.
sbd_header()
{
	sbd_uuid=
	sbd_watchdog=
	sbd_msgwait=
	lun_probe=$(sbd -d "$dev" dump 2>/dev/null) || return 1
	while IFS=: read -r lun_key lun_text; do
		lun_text=${lun_text# }
		case $lun_key in
		UUID*) sbd_uuid=$lun_text ;;
		*\(watchdog\)*) sbd_watchdog=$lun_text ;;
		*\(msgwait\)*) sbd_msgwait=$lun_text ;;
		esac
	done <<-EOF
	$lun_probe
	EOF
	[ -n "$sbd_uuid" ]
}

# --- the cluster ---------------------------------------------------------------------------

# The text between quotes after KEY= in $line: $text; 1 when it is not there.
xml_get()
{
	case $line in
	*" $1=\""*) ;;
	*) return 1 ;;
	esac
	text=${line#*" $1=\""}
	text=${text%%\"*}
}

# Whether Pacemaker runs here; its service is asked first, for that takes no process.
cluster_up()
{
	first_line /sys/fs/cgroup/system.slice/pacemaker.service/cgroup.procs || pidof -s pacemakerd >/dev/null
}

# The cluster as this machine sees it, by one question: $quorate (yes, no), $members (those online),
# $started (RESOURCE@NODE …), $failed (resources in trouble). 1 when it does not run here.
cluster_look()
{
	quorate=no
	members=' '
	started=' '
	failed=
	cluster_up || return 1
	cluster_xml=$(crm_mon -1 --output-as=xml 2>/dev/null) || return 1
	cluster_item=
	while read -r line; do
		case $line in
		'<current_dc '*' with_quorum="true"'*) quorate=yes ;;
		'<node '*' online="true"'*' pending="false"'*) xml_get name && members="$members$text " ;;
		'<resource '*)
			cluster_item=
			xml_get id && cluster_id=$text
			case $line in
			*' failed="true"'* | *' blocked="true"'*) failed="$failed${failed:+ }$cluster_id" ;;
			# what stops or migrates has not left yet
			*' role="Started"'* | *' role="Stopping"'* | *' role="Migrating"'*) cluster_item=$cluster_id ;;
			esac
			;;
		# nodes are named after the resources too, for other reasons
		'</resource'*) cluster_item= ;;
		'<node '*' online='*) ;;
		'<node '*) [ -z "$cluster_item" ] || ! xml_get name || started="$started$cluster_item@$text " ;;
		esac
	done <<-EOF
	$cluster_xml
	EOF
	[ -n "$cluster_xml" ]
}

# Ends a check with a reason unless this machine is a member of a quorate cluster, and says which.
cluster_need()
{
	if ! cluster_look; then
		member no
		todo no-cluster "$node_name"
		return
	fi
	case $quorate$members in
	yes*" $node_name "*) member quorate ;;
	*)
		member no
		todo not-quorate "$node_name"
		;;
	esac
}

# The hypervisors of the cluster file that are to stay: $nodes_in, in its order, and $nodes_n.
cluster_nodes()
{
	nodes_in=
	nodes_n=0
	while IFS=$bascule_tab read -r in_name in_roles _ _ _ in_state _; do
		case ,$in_roles,:$in_state in
		*,hypervisor,*:present) ;;
		*) continue ;;
		esac
		nodes_in="$nodes_in${nodes_in:+ }$in_name"
		nodes_n=$((nodes_n + 1))
	done <<-EOF
	$nodes
	EOF
}

# A node that the cluster has and its file does not: $stranger; 1 when there is none. After cluster_look.
cluster_stranger()
{
	cluster_nodes
	for stranger in $(printf '%s\n' "$cluster_xml" | sed -n 's/.*<node name="\([^"]*\)".* type="member".*/\1/p'); do
		word_in "$stranger" "$nodes_in" || return 0
	done
	return 1
}

# Merges configuration into the cluster's, by the ids in it; the one from before is kept. What is refused
# would be printed whole, over the reason.
cib_merge()
{
	cib_keep || return
	cibadmin --modify --allow-create --scope configuration --xml-text "<configuration>$1</configuration>" >/dev/null
}

cib_keep()
{
	cib_kept=/var/lib/bascule/saved
	(umask 077 && mkdir -p $cib_kept) || return
	cibadmin --query >$cib_kept/cib.new && mv $cib_kept/cib.new "$cib_kept/cib-$(date +%s)-${bascule_task%%/*}.xml"
}

# cib_value XML NAME: the value that the configuration has under a name: $text, and 1 when it has none. Elements are
# known by their attributes in whatever order these come.
cib_value()
{
	text=
	while read -r line; do
		case $line in
		*'<nvpair'*" name=\"$2\""*) xml_get value && return ;;
		esac
	done <<-EOF
	$1
	EOF
	return 1
}

# cib_element XML KIND ID: the line that begins this element, in $line; 1 when it is not there.
cib_element()
{
	while read -r line; do
		case $line in
		*"<$2 "*) ;;
		*) continue ;;
		esac
		case $line in
		*" id=\"$3\""*) return 0 ;;
		esac
	done <<-EOF
	$1
	EOF
	return 1
}

# cib_find XPATH: what the configuration has there, in $line; 1 when there is nothing.
cib_find() { line=$(cibadmin --query --xpath "$1" 2>/dev/null); }

# cib_patience XML OP TIMEOUT: does the operation of that id have this time-out?
cib_patience() { cib_element "$1" op "$2" && xml_get timeout && [ "$text" = "$3" ]; }

# Takes elements out of the configuration, if they are there: XPATH…
cib_drop()
{
	cib_keep || return
	for cib_path; do
		cibadmin --query --xpath "$cib_path" >/dev/null 2>&1 || continue
		cibadmin --delete --force --xpath "$cib_path" || return
	done
}

# Here each fence device is a command of its name, which takes an action and a node (service/fence-agents).
fence_commands=/etc/bascule/fence

# The parameters of the device NAME, a line each: its name, a tab, its value.
fence_given() { printf %s "$fence_params" | awk -F '\t' -v device="$1" '$1 == device { print $2 "\t" $3 }'; }

# The devices that switch NODE: $devices; 1 when there is none.
fence_devices()
{
	devices=
	while IFS=$bascule_tab read -r devices_name _ _ devices_plugs; do
		case " $devices_plugs" in
		*" $1:"*) devices="$devices${devices:+ }$devices_name" ;;
		esac
	done <<-EOF
	$fences
	EOF
	[ -n "$devices" ]
}

# What each node notes of the clients' network: how many answer it there (cluster/clients).
clients_attribute=bascule-clients

# clients_rule RESOURCE: it goes where the clients' network is heard, if it is so anywhere. Below zero no node
# may have it at all: so who hears nobody only goes without the others' bonus. Pacemaker 3 takes one rule, no more.
clients_rule()
{
	cat <<-EOF
	<rsc_location id="$1-clients" rsc="$1"><rule id="$1-clients-bonus" score="1000" boolean-op="or">
	<expression id="$1-clients-untold" attribute="$clients_attribute" operation="not_defined"/>
	<expression id="$1-clients-heard" attribute="$clients_attribute" operation="gt" value="0" type="number"/></rule></rsc_location>
	EOF
}

# A node's name has this behind it where its address on the heartbeat network is meant.
heartbeat_suffix=-heartbeat

# node_link NODE USE: its address on the network for that, without the prefix: $link; 1 when it has none.
# Of several the one that manages it.
node_link()
{
	link=
	while IFS=$bascule_tab read -r link_node _ link_use _ link_address link_role; do
		[ "$link_node,$link_use" = "$1,$2" ] || continue
		case ${link_address:--} in
		-) continue ;;
		esac
		[ -z "$link" ] || [ "$link_role" = manage ] || continue
		link=${link_address%/*}
	done <<-EOF
	$addresses
	EOF
	[ -n "$link" ]
}

# Text as an attribute of XML: $xml.
xml_text()
{
	xml=$1
	case $xml in
	*[\&\<\>\"]*) xml=$(printf %s "$xml" | sed -e 's/&/\&amp;/g' -e 's/</\&lt;/g' -e 's/>/\&gt;/g' -e 's/"/\&quot;/g') ;;
	esac
}

# Finds the disk of a LUN by its name, through its target's session and its number: $disk, $dev and
# $lun_wwid. 1 when it is not connected.
lun_named()
{
	lun_wwid=
	while IFS=$bascule_tab read -r named_lun named_target named_number _; do
		[ "$named_lun" = "$1" ] || continue
		while IFS=$bascule_tab read -r named_name named_iqn _; do
			[ "$named_name" = "$named_target" ] || continue
			for named_dir in /sys/class/iscsi_session/session*; do
				first_line "$named_dir/targetname" && [ "$line" = "$named_iqn" ] || continue
				for named_disk in "$named_dir"/device/target*/*:*:*:"$named_number"/block/*; do
					first_line "$named_disk/device/wwid" && lun_wwid=${line#naa.}
				done
			done
		done <<-EOF
		$targets
		EOF
	done <<-EOF
	$luns
	EOF
	[ -n "$lun_wwid" ] && lun_find "$lun_wwid"
}

# Where the cluster mounts the LUN: $point, and the names made of its own: $fs, and $judge of the agent that looks
# whether it is there.
lun_point()
{
	plain_name "$lun_name" 30
	fs=fs-$name
	judge=lun-$name
	point=$hypervisor_path-$name
	while IFS=$bascule_tab read -r point_lun _ _ point_use _; do
		[ "$point_use" = vm ] || continue
		[ "$point_lun" != "$lun_name" ] || point=$hypervisor_path
		break
	done <<-EOF
	$luns
	EOF
}

# Who is to be asked about a virtual machine: the node where it runs; while it runs nowhere, any that
# has its file system ($point) mounted. NAME
vm_owner()
{
	vm_there=no
	if vm_runs "$1"; then
		vm_there=yes
	elif cluster_look && [ $quorate = yes ]; then
		case $started in
		*" vm-$1@"*) ;;
		*) ! vm_mounted >/dev/null || vm_there=free ;;
		esac
	fi
	owner $vm_there
}

vm_runs() { pgrep -f -- "^[^ ]*qemu[^ ]* .*guest=$1," >/dev/null; }

# Files below the path would land on this machine's own disk if the LUN were not mounted there.
vm_mounted()
{
	lun_need || return
	lun_user
	[ "$user" = "$point" ] || todo not-mounted "$point" "$lun_name"
}

# The CPU models that this node can offer, a line each.
cpu_models()
{
	virsh -c qemu:///system domcapabilities 2>/dev/null | sed -n "s#.*<model usable='yes'[^>]*>\([^<]*\)</model>#\1#p"
}

# What the definition FILE asks for and this node does not have: $lacks. 1 when there is nothing.
vm_lacks()
{
	lacks=
	for lacks_one in $(tr "\n'<" ' "\n' <"$1" | sed -n -e '/^!--.*-->/d' -e '/^!--/,/-->/d' \
		-e 's/^source .*bridge="\([^"]*\)".*/bridge:\1/p' \
		-e 's/^\(loader\|emulator\)[^>]*>\([^ ]\)/file:\2/p' -e '/^model fallback="allow"/d' -e 's/^model[^>]*>\([^ ]\)/cpu:\1/p'); do
		case $lacks_one in
		bridge:*) [ -e "/sys/class/net/${lacks_one#*:}" ] ;;
		file:*) [ -e "${lacks_one#*:}" ] ;;
		cpu:qemu64) ;;
		cpu:*) cpu_models | grep -Fqx "${lacks_one#*:}" || virsh -c qemu:///system hypervisor-cpu-compare --error "$1" >/dev/null 2>&1 ;;
		esac || lacks="$lacks${lacks:+, }${lacks_one#*:}"
	done
	[ -n "$lacks" ]
}
