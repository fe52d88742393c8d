#!/bin/sh
# Written by bascule (service/agents).
# A hook of ocf:bascule:vm that keeps a VM's TPM state on its LUN. swtpm 0.7 cannot migrate with its state on shared
# storage. So it works in libvirt's local folder, and a unit copies each change to FOLDER/disk.tpmstate.
#
#	20-tpm EVENT DOMAIN FOLDER
#
# Besides the agent's events: "flush" writes the state again, after the folder has moved. The unit runs "watch", and
# "copy" when it ends.
event=$1 domain=$2 folder=$3
shared=$folder/disk.tpmstate
work=/run/bascule-tpm/$domain # "state" links to swtpm's file, and "copied" is what the LUN has received
unit=bascule-tpm-$domain
umask 077

die()
{
	logger -t bascule-vm "$domain: $*"
	echo "ocf-exit-reason:$*" >&2
	exit 1
}

uncommented() { sed -z 's/-->/\x01/g; s/<!--[^\x01]*\x01//g' "$1"; }

# Sets $state to swtpm's file for this definition. Returns 1 if it has no TPM whose state bascule keeps.
locate()
{
	grep -qs urn:bascule:tpm "$1" || return 1
	uncommented "$1" | grep -q urn:bascule:tpm && uncommented "$1" | grep -Eq '<tpm([ >]|$)' || return 1
	uuid=$(uncommented "$1" | sed -n 's#.*<uuid>\([0-9a-fA-F-]\{36\}\)</uuid>.*#\L\1#p' | head -n 1)
	[ -n "$uuid" ] || die "a VM with a TPM needs a <uuid> in $1"
	state=/var/lib/libvirt/swtpm/$uuid/tpm2/tpm2-00.permall
	! uncommented "$1" | grep -qz '<backend[^>]*version=.1\.2' ||
		state=/var/lib/libvirt/swtpm/$uuid/tpm1.2/tpm-00.permall
}

# Without its folder, libvirt silently makes a blank TPM. Only an empty file on the LUN asks for that.
restore()
{
	[ -e "$shared" ] || die "TPM state $shared is missing: restore it, or create it empty for a blank TPM"
	rm -rf "${state%/*}" || return
	[ -s "$shared" ] || return 0
	install -d -m 711 "${state%/*/*/*}" "${state%/*/*}" && install -d -m 700 -o tss -g tss "${state%/*}" &&
		install -m 600 -o tss -g tss "$shared" "$state"
}

# Only a change on this node is written, so the source of a migration never overwrites the destination's state.
# swtpm replaces its file by a rename, so cp always reads a whole one.
copy()
{
	[ -s "$work/state" ] && ! cmp -s "$work/state" "$work/copied" || return 0
	cp "$work/state" "$work/next" || return
	if ! cmp -s "$work/next" "$shared"; then
		cp "$work/next" "$shared.part" && sync "$shared.part" || return
		[ ! -s "$shared" ] || ln -f "$shared" "$shared.previous"
		mv -f "$shared.part" "$shared" && sync "$folder" || return
	fi
	mv -f "$work/next" "$work/copied"
}

# At a shutdown of the node, the unit has to outlive the VM.
begin()
{
	mkdir -p "$work" && ln -sfn "$state" "$work/state" || return
	systemctl --quiet is-active "$unit" ||
		systemd-run --quiet --collect --unit="$unit" --description="Copy the TPM state of $domain to its LUN" \
			-p DefaultDependencies=no -p Restart=always -p RestartSec=1 -p StartLimitIntervalSec=0 \
			-p TimeoutStopSec=10 -p "ExecStopPost=$0 copy $domain \"$folder\"" \
			"$0" watch "$domain" "$folder"
}

# The state holds the guest's keys, so it stays on this node only if the LUN does not have it.
end()
{
	[ -L "$work/state" ] || return 0
	state=$(readlink "$work/state")
	systemctl stop "$unit"
	if [ -s "$state" ] && ! cmp -s "$state" "$work/copied"; then
		mv -f "$state" "${state%/*}.unsaved"
		logger -t bascule-vm "$domain: its last TPM state did not reach $shared, and is in ${state%/*}.unsaved"
	fi
	rm -rf "${state%/*}" "$work"
}

case $event in
pre-start)
	end
	locate "${OCF_RESKEY_config:-}" || exit 0
	restore || die "TPM state $shared could not be copied to this node"
	;;
started | flush)
	# The running VM may be older than its definition.
	locate "/run/libvirt/qemu/$domain.xml" || exit 0
	if [ "$event" = flush ]; then
		systemctl stop "$unit"
		rm -f "$work/copied"
	fi
	begin || die "the unit $unit did not start, so changes of the TPM do not reach $shared"
	;;
migrated)
	# The destination has the state now, and may have changed it.
	[ ! -L "$work/state" ] || rm -f "$(readlink "$work/state")"
	end
	;;
stopped | absent) end ;;
watch) while copy; do sleep 1; done ;;
copy) copy ;;
esac
