#!/bin/sh
# Written by bascule (service/agents).
# ocf:bascule:vm: a virtual machine whose memory is saved to the shared disk when it has to stop, and that goes on
# from there. All else is done by ocf:heartbeat:VirtualDomain. A saved state is used once: it loses its name, for
# certain, before it is read, so that no power cut brings it back to meet a disk that has changed since. And it has
# that name only once it is whole. Without a snapshot folder the VM is shut down instead.
# VirtualDomain starts dozens of programs for each action. So it is left out where one answer of libvirt is enough.
: "${OCF_ROOT:=/usr/lib/ocf}"
agent=$OCF_ROOT/resource.d/heartbeat/VirtualDomain
folder=${OCF_RESKEY_snapshot:-}
config=${OCF_RESKEY_config:-}
domain=${config##*/}
domain=${domain%.xml}
state=$folder/$domain.state
jobs=/usr/local/sbin/bascule-job
catch_up=/usr/local/sbin/bascule-catch-up
migration_path=/usr/local/lib/bascule/current/bin/migration-path.sh
hooks=/usr/local/lib/bascule/vm.d
emulator=/run/resource-agents/VirtualDomain-$domain-emu.state
# The definition for this boot, if it differs from the stored one.
boot_config=/run/bascule-backup/$domain.xml
# The definition for the next migration, after a move to another LUN (ha/moved).
moved=/run/bascule-job/$domain.xml
# The uptime until which `bascule stop` or `restart` answers for the guest, while it waits for its shutdown.
shutdown_mark=/run/bascule-job/$domain.shutdown
# Is left by a start that has not ended. A libvirt that hangs may carry it out at any later time.
start_mark=/run/bascule-job/$domain.starting
# The uptimes of the first and the last unanswered question since libvirt has last answered.
silence=/run/bascule-job/libvirt.silent
# The seconds of that silence after which a start leaves the VM to another node.
start_patience=90
seen=
abandoned=
newline='
'

# Its functions are found by the name that the cluster gave the agent.
OCF_RESOURCE_TYPE=VirtualDomain
export OCF_RESOURCE_TYPE

say() { logger -t bascule-vm "$domain: $*"; }
hypervisor() { virsh --quiet --connect "${OCF_RESKEY_hypervisor:-qemu:///system}" "$@"; }

# [SECONDS]. Sets $seen to the VM's state, to "absent" if libvirt has no such domain, or to "" if it gives no answer.
runs()
{
	seen=$(LC_ALL=C ${1:+timeout "$1"} virsh --quiet --connect "${OCF_RESKEY_hypervisor:-qemu:///system}" \
		domstate "$domain" 2>&1) || case $seen in
	"error: failed to get domain '$domain'") seen=absent ;;
	*) seen= ;;
	esac
	[ -z "$seen" ] || [ ! -e "$silence" ] || rm -f "$silence"
	case $seen in
	'' | absent | *'shut off'* | *crashed*) return 1 ;;
	esac
}

# True if the resource is as bascule makes it, with no parameter that gives VirtualDomain more to do.
is_ours()
{
	[ "${OCF_RESKEY_hypervisor:-} $config" = "qemu:///system /etc/bascule/vm/$domain.xml" ] &&
		[ -z "${OCF_RESKEY_monitor_scripts:-}${OCF_RESKEY_start_resources:-}${OCF_RESKEY_backingfile:-}" ] &&
		[ -z "${OCF_RESKEY_save_config_on_stop:-}${OCF_RESKEY_sync_config_on_stop:-}" ] &&
		grep -qsF "<name>$domain</name>" "$config"
}

# True if VirtualDomain's probe has also noted the emulator, by which it finds the VM while libvirt is down.
ordinary() { [ -s "$emulator" ] && is_ours; }

has_process() { grep -qsz "^guest=$domain," /proc/[0-9]*/cmdline; }

# True if the VM has no QEMU here, and will get none. One that is ending has no command line, but may still write.
is_gone()
{
	pid=$(cat "/run/libvirt/qemu/$domain.pid" 2>/dev/null)
	[ ! -e "$start_mark" ] && [ ! -e "/proc/${pid:-0}" ] && ! has_process
}

# True if the VM's QEMU is the destination of a migration, and has never run the guest. libvirt
# records the phase "finish3" before it resumes the guest, and QEMU locks byte 101 of each writable
# disk before the guest runs. Sets $pid.
is_incoming()
{
	record=/run/libvirt/qemu/$domain.xml
	grep -Eqs "<job .* async='migration in' phase='(prepare|finish3)'" "$record" &&
		pid=$(sed -n "s/^<domstatus state='paused' .* pid='\([0-9]*\)'.*/\1/p" "$record") &&
		grep -qsz "^guest=$domain," "/proc/${pid:-0}/cmdline" &&
		! grep -Eqs '^lock:.*OFDLCK.* 10[01] 10[1-9]$' "/proc/$pid"/fdinfo/*
}

# Kills such a QEMU, whose migration the cluster has given up. A libvirt that hangs would not end
# it, and might resume it later.
incoming_end()
{
	is_ours && is_incoming && kill -KILL "$pid" || return 0
	say 'its migration to this node has not finished: the incoming QEMU is killed'
	abandoned=yes
	# shellcheck disable=SC2016 # for the inner shell
	timeout 30 sh -c 'while [ -e "/proc/$1" ]; do sleep 0.1; done' sh "$pid"
}

# Sets $since to the uptime at which libvirt has fallen silent, or to that of this action.
silence_read()
{
	[ -s "$silence" ] && read -r since last <"$silence" &&
		[ $((began - ${last:-0})) -le 120 ] || since=$began
}

# A libvirt that has also left an incoming QEMU behind has had its time.
silence_note()
{
	silence_read
	[ -z "$abandoned" ] || since=$((began - start_patience))
	[ ! -d "${silence%/*}" ] || echo "$since $began" >"$silence"
}

# Like runs, but the process table answers for a silent libvirt. A time-out would cost all guests of this node, and
# hold up every failover.
look()
{
	silence_read
	runs $((began - since < start_patience ? 10 : 2))
	[ -z "$seen" ] || return 0
	silence_note
	if has_process; then
		seen=unreachable
	elif is_gone; then
		seen=gone
	fi
}

# Like runs. Exits if libvirt stays silent, so that the cluster tries another node and need not fence this one.
runs_before_start()
{
	[ -z "$abandoned" ] || silence_note
	silence_read
	while is_ours && is_gone; do
		runs $((began - since < start_patience ? 30 : 10)) && return
		[ -z "$seen" ] || return 1
		read -r now _ </proc/uptime
		if [ $((${now%.*} - since)) -ge $start_patience ] ||
			[ $((${now%.*} - began)) -ge $((limit_ms / 2000)) ]; then
			echo 'ocf-exit-reason:libvirt does not answer' >&2
			exit 1
		fi
		sleep 1
	done
	runs
}

# Exits if the answer needs no VirtualDomain.
monitor()
{
	is_ours || return 0
	if [ "${OCF_RESKEY_CRM_meta_interval:-0}" = 0 ]; then
		ordinary && is_gone && exit 7
		look
	else
		look
		[ "$seen" = running ] && [ -s "$emulator" ] && exit 0
		if [ "$seen" = unreachable ] && is_incoming; then
			echo 'ocf-exit-reason:its migration to this node has not finished' >&2
			exit 1
		fi
	fi
	case $seen in
	unreachable) exit 0 ;;
	gone) exit 7 ;;
	esac
}

# At a shutdown of the node, systemd leaves the VMs to the cluster only if this target is active (service/install).
order_shutdown() { systemctl start virt-guest-shutdown.target || :; }

# DOMINFO. True if the CIB has this size of the VM. VirtualDomain records it, and ha/role reads it.
size_recorded()
{
	cpus=${1#*'CPU(s):'} kib=${1#*'Max memory:'}
	cpus="utilization/nvpair[@name='cpu']/@value = ${cpus%%"$newline"*}"
	memory="utilization/nvpair[@name='hv_memory']/@value = floor(${kib%%KiB*} div 1024)"
	cibadmin --query --xpath "//primitive[@id='${OCF_RESOURCE_INSTANCE:-}'][$cpus][$memory]" >/dev/null 2>&1
}

boot()
{
	order_shutdown
	if ! info=$(LC_ALL=C hypervisor "create $OCF_RESKEY_config; dominfo $domain"); then
		echo "ocf-exit-reason:Failed to start virtual domain $domain." >&2
		return 1
	fi
	[ "${info#*State:*running}" != "$info" ] && size_recorded "$info" || "$agent" monitor
}

# True if VirtualDomain would only run `virsh migrate`. Sets $peer to the destination's host name.
ordinary_migration()
{
	peer=${OCF_RESKEY_CRM_meta_migrate_target:-.}
	case "$peer,${OCF_RESKEY_migrate_options:-}" in
	*.*,* | *--migrateuri*) return 1 ;;
	esac
	peer=$peer${OCF_RESKEY_migration_network_suffix:-}
	[ "${OCF_RESKEY_migration_transport:-} ${OCF_RESKEY_migrateuri:-}" = 'ssh tcp://%n' ] &&
		[ -z "${OCF_RESKEY_remoteuri:-}${OCF_RESKEY_migration_user:-}" ] &&
		[ -z "${OCF_RESKEY_migration_speed:-}${OCF_RESKEY_migration_downtime:-}" ]
}

# HOST OPTION…: sends the memory to that host. Sets $error.
# Never add --parallel, which compression needs: when such a migration fails, QEMU 10.0 can crash on the source.
transfer()
{
	case $1 in *:*) host=[$1] ;; *) host=$1 ;; esac
	shift
	# shellcheck disable=SC2086 # several options
	error=$(LC_ALL=C hypervisor migrate --live $options "$@" "$domain" "qemu+ssh://$peer/system" "tcp://$host" 2>&1)
}

# The guest must be paused as early as on the first try, or the operation would time out.
timeout_shorten()
{
	rest=${options#*--timeout }
	[ "$rest" != "$options" ] || return 0
	read -r now _ </proc/uptime
	left=$((${rest%% *} - (${now%.*} - began)))
	options="${options%%--timeout *}--timeout $((left > 1 ? left : 1))${rest#"${rest%% *}"}"
}

# ADDRESS MIB-PER-SECOND. Only the loss of that network earns a second try: a cancelled migration must stay so.
transfer_preferred()
{
	lost_mark=/run/bascule-$domain.path-lost
	rm -f "$lost_mark"
	$migration_path watch "$1" "$peer" "$domain" "$lost_mark" </dev/null >/dev/null 2>&1 &
	transfer "$1" --listen-address "$1" --bandwidth "$2"
	code=$?
	kill $! 2>/dev/null
	[ $code != 0 ] || return 0
	{ rm "$lost_mark" 2>/dev/null || $migration_path lost "$1" "$peer"; } && runs && [ "$seen" = running ] || return
	say "the migration network has failed: trying again through $peer"
	timeout_shorten
	transfer "$peer"
}

migrate()
{
	ordinary_migration || { "$agent" migrate_to; return; }
	options=${OCF_RESKEY_migrate_options:-}
	if path=$($migration_path choose "${OCF_RESKEY_CRM_meta_migrate_source:-}" \
		"$OCF_RESKEY_CRM_meta_migrate_target"); then
		transfer_preferred "${path% *}" "${path#* }"
	else
		transfer "$peer"
	fi && return
	error=$(printf %s "${error#*error: }" | tr '\n' ' ')
	printf 'ocf-exit-reason:%s\n' "${error:-virsh was ended during the live migration to $peer}" >&2
	return 1
}

# ACTION. Reads $seen.
carry_out()
{
	[ "$seen" = gone ] || [ "$seen" = unreachable ] || ordinary || seen=
	case $1,$seen in
	start,absent) boot ;;
	migrate_to,running) migrate ;;
	migrate_from,running | migrate_from,unreachable) order_shutdown ;;
	stop,absent | stop,gone) ;;
	*) "$agent" "$1" ;;
	esac
}

has_agent() { hypervisor dumpxml "$domain" | grep -q "guest_agent.0' state='connected'"; }

# Its file systems are clean: rather a new start than a machine that stays frozen.
thaw()
{
	[ -e "$state.frozen" ] || return 0
	for try in 1 2 3 4 5 6 7 8 9 10; do
		if hypervisor domfsthaw "$domain"; then
			hypervisor domtime "$domain" --now
			return 0
		fi
		sleep $try
	done
	say 'its agent does not thaw its file systems: it is switched off'
	hypervisor destroy "$domain"
}

# Where a guest agent listens, the disks are made whole first: the state may never be used. Only an agent that
# can thaw is asked, and a freeze that was not answered may have happened all the same.
freeze()
{
	rm -f "$state.frozen"
	has_agent && timeout 20 virsh --connect qemu:///system domfsthaw "$domain" >/dev/null &&
		touch "$state.frozen" || return 0
	timeout 40 virsh --connect qemu:///system domfsfreeze "$domain" && say 'its file systems are frozen'
}

# VirtualDomain takes a sleeping guest for a failed one, and destroys it. Returns 1 if it was not asleep.
wake()
{
	grep -qs "<domstatus state='pmsuspended'" "/run/libvirt/qemu/$domain.xml" && runs || return 1
	say 'the guest is asleep: waking it up'
	hypervisor dompmwakeup "$domain"
	for try in 1 2 3 4 5; do
		[ "$(LC_ALL=C hypervisor domstate "$domain")" = pmsuspended ] || break
		sleep 1
	done
}

# A paused guest would ignore the power button, or be restored paused. A job may have paused it to protect its disks.
unpause()
{
	grep -qs "<domstatus state='paused' reason='user'" "/run/libvirt/qemu/$domain.xml" || return 0
	[ ! -e "$home/snapshot/paused" ] && { [ ! -e "$home/moving" ] || [ -L "$home/moving" ]; } || return 0
	say 'the guest is paused: resuming it'
	hypervisor resume "$domain"
}

# libvirt drops a panic that comes during a backup or while it restarts, and the guest would stay paused for good.
panic_finish()
{
	grep -Eqs "<domstatus state='paused' reason='(unknown|panicked)'" "/run/libvirt/qemu/$domain.xml" &&
		grep -qs '<on_crash>destroy<' "/run/libvirt/qemu/$domain.xml" || return 0
	timeout 20 virsh --connect qemu:///system qemu-monitor-command "$domain" '{"execute":"query-status"}' |
		grep -q guest-panicked || return 0
	logger -t bascule "panicked ${OCF_RESOURCE_INSTANCE:-}"
	hypervisor destroy "$domain"
}

# Reads file names. Prints the inode, size, modification time and name of each, which are the same on every node.
identify() { LC_ALL=C xargs -r -d '\n' stat -L -c '%i %s %.9Y %n' --; }

# Reads file names. With lazytime, each node may have its own modification time. Setting it makes all agree.
times_settle() { xargs -r -d '\n' sh -c 'for disk; do touch -c -m -r "$disk" "$disk" && sync "$disk"; done' sh || :; }

# The guest has cached parts of its file systems, which would damage any other version of its disks. A state that an
# earlier agent has saved has no record. A guest may leave the times alone, so record-boot.sh spoils the record.
disks_unchanged()
{
	if [ -e "$state.disks" ]; then
		cut -d ' ' -f 4- "$state.disks" | identify | cmp -s - "$state.disks"
	else
		[ -z "$(find "$folder" -maxdepth 1 -name '*.img' -newer "$state.used")" ]
	fi
}

go_on()
{
	seen=
	mv -f "$state" "$state.used" && sync "$folder" || return
	if [ "$(head -c 16 "$state.used")" != LibvirtQemudSave ]; then
		say 'its state was not saved to the end: it starts anew'
	elif ! disks_unchanged; then
		say 'a disk has changed since its memory was saved: it boots instead'
	elif ! hypervisor restore "$state.used"; then
		say 'its saved state cannot be used: it starts anew'
	else
		thaw
	fi
	rm -f "$state.used" "$state.frozen" "$state.disks"
}

# A stop that times out fences the node with all its VMs. So saving and shutting down end 60 seconds early, which
# leaves libvirt the time to destroy the VM. Prints the seconds that are left until then, at least 1. An argument
# replaces those 60 seconds.
time_left()
{
	read -r now _ </proc/uptime
	left=$((limit_ms / 1000 - ${1:-60} - (${now%.*} - began)))
	echo $((left > 1 ? left : 1))
}

# A job is shutting the guest down, which may end at any moment of a monitor.
is_awaited() { [ -s "$shutdown_mark" ] && read -r expiry <"$shutdown_mark" && [ "$began" -lt "$expiry" ]; }

# VirtualDomain presses the button only once, which a guest may miss, and does not tell if it had to cut the power.
shut_down()
{
	pid=$(cat "/run/libvirt/qemu/$domain.pid" 2>/dev/null) && [ -n "$pid" ] || return 0
	pressed=
	while [ -e "/proc/$pid" ]; do
		left=$(time_left)
		if [ "$left" -le 1 ]; then
			logger -t bascule "forced ${OCF_RESOURCE_INSTANCE:-}"
			export OCF_RESKEY_force_stop=true
			return
		fi
		if [ -z "$pressed" ] || [ $((pressed - left)) -ge 10 ]; then
			pressed=$left
			timeout 10 virsh --quiet --connect qemu:///system shutdown "$domain"
		fi
		sleep 0.5
	done
	runs
}

# A save that fails or is late leaves the guest its time to shut down.
save()
{
	disks=$(LC_ALL=C.UTF-8 hypervisor domblklist --details "$domain" | sed -n 's/^ *file  *disk  *[^ ]*  *//p')
	[ ! -x "$hooks/15-snapshot" ] || timeout 25 "$hooks/15-snapshot" saving "$domain"
	freeze
	seconds=$(time_left $((60 + ${OCF_RESKEY_shutdown_timeout:-0})))
	timeout "$seconds" virsh --quiet --connect "${OCF_RESKEY_hypervisor:-qemu:///system}" \
		save "$domain" "$state.part" && printf %s "$disks" | times_settle &&
		printf %s "$disks" | identify >"$state.disks" &&
		sync "$state.part" "$state.disks" && mv -f "$state.part" "$state" && sync "$folder" && return
	say 'its state could not be saved: it is shut down'
	hypervisor domjobabort "$domain" 2>/dev/null
	rm -f "$state.part"
	! runs || [ "$(time_left)" -le 60 ] || thaw
}

# Cancels the VM's job on this node, and sets $home to the VM's folder.
job_cancel()
{
	home=$folder
	[ -x "$jobs" ] || return 0
	"$jobs" cancel "$domain" $$ || say 'its job has not ended in time'
	home=$("$jobs" folder "$domain")
}

# The VM may have been changed or created while this node was away.
definition_renew()
{
	[ -x $catch_up ] && [ "$config" = "/etc/bascule/vm/$domain.xml" ] || return 0
	[ ! -e "$config" ] || ! cmp -s "$home/applied.definition" "$config.taken" || return 0
	$catch_up vm "$domain" "$home" || { say 'its new definition could not be copied to this node'; return 1; }
	home=$("$jobs" folder "$domain")
}

# Cancels a job on any node. Without its link, a move of the stopped VM can no longer take effect.
job_revoke()
{
	[ -n "$home" ] || return 0
	[ ! -e "$home/job" ] || rm -f "$home/job" || return
	[ ! -L "$home.moved" ] || rm -f "$home.moved" || [ ! -L "$home.moved" ]
}

# A VM with a snapshot boots from its overlays. The two folders are tested in the order in which they come to exist.
overlays_use()
{
	[ -n "$home" ] && { [ -d "$home/snapshot.part" ] || [ -d "$home/snapshot" ]; } || return 0
	if ! error=$(/usr/local/sbin/bascule-backup boot "$domain" "$home" "$config" 2>&1); then
		error=${error##*"$newline"}
		echo "ocf-exit-reason:${error#other?}" >&2
		return 1
	fi
	export OCF_RESKEY_config="$boot_config"
}

# A backup would crash a QEMU before 9.0 whose disk has an I/O thread. If the VM keeps one, it gets no live backup.
threads_drop()
{
	grep -qs 'iothread=' "$OCF_RESKEY_config" && qemu-system-x86_64 --version | grep -q 'version [0-8]\.' || return 0
	if python3 -IS /usr/local/lib/bascule/current/python/iothreads.py "$OCF_RESKEY_config" "$boot_config"; then
		export OCF_RESKEY_config="$boot_config"
	else
		say 'its I/O thread could not be removed'
	fi
}

# `status` compares the copy with the original. Saved memory continues with the hardware that it had.
hardware_keep()
{
	[ -z "$home" ] || [ -e "$state" ] || [ ! -e "$home/hardware" ] || cp "$home/hardware" "$home/booted.hardware"
}

# EVENT. Only pre-start may fail, or take long. The others must not let the operation time out.
hooks_run()
{
	for hook in "$hooks"/*; do
		[ -x "$hook" ] || continue
		[ "${hook%.bascule-new}" = "$hook" ] || continue
		seconds=$(time_left 10)
		[ "$1" = pre-start ] || [ "$seconds" -le 15 ] || seconds=15
		timeout -s KILL "$seconds" "$hook" "$1" "$domain" "$home" && continue
		say "the hook ${hook##*/} has failed at $1"
		[ "$1" != pre-start ] || return 1
	done
}

read -r began _ </proc/uptime
began=${began%.*} limit_ms=${OCF_RESKEY_CRM_meta_timeout:-180000}
unset OCF_RESKEY_snapshot
case ${1:-} in
meta-data)
	"$agent" meta-data | sed 's/<resource-agent name="VirtualDomain"/<resource-agent name="vm"/'
	exit
	;;
monitor | status)
	[ "${OCF_RESKEY_CRM_meta_interval:-0}" = 0 ] || trap '! is_awaited || exit 0' EXIT
	monitor
	panic_finish
	! wake || exit 0 # it may be asleep again by now
	"$agent" "$@"
	exit
	;;
migrate_to)
	event=migrated
	job_cancel
	wake
	[ ! -s "$moved" ] || export OCF_RESKEY_migrate_options="${OCF_RESKEY_migrate_options:-} --xml $moved"
	runs
	;;
migrate_from)
	event=started
	job_cancel
	[ -e "$config" ] || definition_renew
	! is_ours || look
	;;
start)
	event=started
	job_cancel
	incoming_end
	wake
	if ! runs_before_start; then
		definition_renew && job_revoke && overlays_use && hooks_run pre-start || exit 1
		threads_drop
		hardware_keep
		[ ! -d "${start_mark%/*}" ] || touch "$start_mark" || exit 1
		[ -z "$folder" ] || [ ! -e "$state" ] || go_on || exit 1
	fi
	[ -z "$folder" ] || [ ! -e "$state.used" ] || rm -f "$state.used"
	;;
stop)
	event=absent
	job_cancel
	[ ! -e "$moved" ] || rm -f "$moved"
	incoming_end
	! is_ours || ! is_gone || look
	if [ "$seen" != gone ] && [ "$seen" != absent ] && { wake; runs; }; then
		event=stopped
		[ "${OCF_RESKEY_force_stop:-}" = true ] || unpause
		[ -z "$folder" ] || save
		[ "${OCF_RESKEY_force_stop:-}" = true ] || ! ordinary || shut_down
	fi
	OCF_RESKEY_CRM_meta_timeout=$(time_left)000
	export OCF_RESKEY_CRM_meta_timeout
	;;
*) exec "$agent" "$@" ;;
esac
[ ! -e "$shutdown_mark" ] || rm -f "$shutdown_mark"
carry_out "$1" || exit
[ ! -e "$start_mark" ] || rm -f "$start_mark"
# A job may have begun before the cluster showed this start.
[ "$1" != start ] || job_revoke
hooks_run "$event"
