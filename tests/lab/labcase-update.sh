# The rolling update from a local package source, and the backup. Read by labcase.sh.
# shellcheck shell=sh disable=SC2154,SC2016

# rolling_offer NODE [POSTINST]: the node has a test package that bascule holds, and its only source offers a newer one
rolling_offer()
{
	on "$1" 'set -e
		mkdir -p /root/rolling/new/DEBIAN /root/rolling/repo /var/lib/bascule/was/service+rolling
		cd /root/rolling
		build() {
			printf "%s\n" "Package: rolling" "Version: $1" "Architecture: all" \
				"Maintainer: test <test@localhost>" "Description: test" >new/DEBIAN/control
			printf "%s\n" "#!/bin/sh" "$2" >new/DEBIAN/postinst
			chmod 755 new/DEBIAN/postinst
			dpkg-deb -Znone --build new repo/rolling.deb >/dev/null
		}
		build 1 :
		dpkg -i repo/rolling.deb >/dev/null
		apt-mark hold rolling >/dev/null
		echo rolling >/var/lib/bascule/was/service+rolling/held
		build 2 "'"${2:-:}"'"
		{ cat new/DEBIAN/control; echo "Filename: ./rolling.deb"; echo "Size: $(stat -c %s repo/rolling.deb)"
		  echo "SHA256: $(sha256sum repo/rolling.deb | cut -c 1-64)"; } >repo/Packages
		echo "deb [trusted=yes] copy:/root/rolling/repo ./" >sources.list
		printf "%s\n" "Dir::Etc::SourceList \"/root/rolling/sources.list\";" \
			"Dir::Etc::SourceParts \"/dev/null\";" >/etc/apt/apt.conf.d/99rolling'
}

rolling_state() { on "$1" 'dpkg-query -W -f="\${Version} \${db:Status-Want}" rolling'; }
rolling_installed() { on "$1" 'grep -q -- - /var/lib/bascule/update.boot' 2>/dev/null; }

rolling_ends()
{
	counts 'the guest counts'
	is 'it is home, in the same boot' "$(runs_on)$(nonce)" "$at $boot"
	is 'both nodes have the new version, on hold' "$(rolling_state hv-1), $(rolling_state hv-2)" '2 hold, 2 hold'
	did 'status ends with 0' cluster status
	for node in hv-1 hv-2; do on $node 'rm /etc/apt/apt.conf.d/99rolling'; done
}

rolling_begins()
{
	at=$(runs_on | tr -d ' ')
	boot=$(nonce)
	rolling_offer hv-1 "$@"
	rolling_offer hv-2
}

# Prints each guest's downtime.
case_rolling()
{
	rolling_begins
	did 'the update ends with 0' cluster update --yes
	sed 's/^/# /' "$tmp/out"
	rolling_ends
}

case_reboot()
{
	old_boot=$(on "$at" 'cat /proc/sys/kernel/random/boot_id')
	did "the guest's node is rebooted" cluster reboot "$at" --yes
	sed 's/^/# /' "$tmp/out"
	is 'it has restarted' "$(on "$at" 'cat /proc/sys/kernel/random/boot_id' | grep -cv "$old_boot")" 1
	is 'nobody was fenced' "$(fenced)" "$first_fenced"
	guest_never_restarted
	did 'status ends with 0' cluster status
}

# Another admin host has a state folder of its own. It has to wait until the lease of the killed run has ended.
rolling_elsewhere()
{
	mkdir -p "$tmp/elsewhere/bascule"
	ln -sfn "$XDG_STATE_HOME/bascule/lab" "$tmp/elsewhere/bascule/lab"
	XDG_STATE_HOME=$tmp/elsewhere "$BASCULE" update "$file" --yes --world=lab >"$tmp/updated" 2>&1
	rolling_code=$?
	! grep -q 'another bascule session' "$tmp/updated"
}

# A package fails on the first node. After its repair the update is killed, and finished from another admin host.
case_rolling_interrupted()
{
	rolling_begins 'test -e /root/rolling/repaired'
	operate_ends 'a failing package ends the update with 1' 1 update --yes
	sed 's/^/# /' "$tmp/out"
	counts 'the guest counts'
	is 'on hv-2, which is untouched' "$(runs_on)$(rolling_state hv-2)" 'hv-2 1 hold'
	on hv-1 ': >/root/rolling/repaired'
	"$BASCULE" update "$file" --yes --world=lab >"$tmp/updated" 2>&1 &
	updater=$!
	wants 'hv-1 has installed its updates' 900 rolling_installed hv-1
	operate_quick 'during an update' 7 'update is unfinished on hv-2'
	kill -KILL "$updater"
	wait "$updater"
	wants 'another admin host takes over' 300 rolling_elsewhere
	sed 's/^/# /' "$tmp/updated"
	is 'and finishes the update' "$rolling_code" 0
	rolling_ends
}

case_backup()
{
	did 'a backup is made' cluster backup --to="$tmp/backup-1"
	did 'and another' cluster backup --to="$tmp/backup-2"
	did 'they are identical' diff -r "$tmp/backup-1" "$tmp/backup-2"
	did "it has the VM's definition" grep -q '<domain' "$tmp/backup-1/nodes/hv-1/vms/vm-seven.xml"
	did 'and the target' grep -q storage_objects "$tmp/backup-1/nodes/srv-clust/target.json"
}
