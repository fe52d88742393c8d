# The rolling update from a local package source, and a node's reboot. Read by labcase.sh.
# shellcheck shell=sh disable=SC2154,SC2016

# rolling_offer NODE: the node has a test package that bascule holds, and its only source offers a newer one
rolling_offer()
{
	on "$1" 'set -e
		mkdir -p /root/rolling/new/DEBIAN /root/rolling/repo /var/lib/bascule/was/service+rolling
		cd /root/rolling
		build() {
			printf "%s\n" "Package: rolling" "Version: $1" "Architecture: all" \
				"Maintainer: test <test@localhost>" "Description: test" >new/DEBIAN/control
			dpkg-deb -Znone --build new repo/rolling.deb >/dev/null
		}
		build 1
		dpkg -i repo/rolling.deb >/dev/null
		apt-mark hold rolling >/dev/null
		echo rolling >/var/lib/bascule/was/service+rolling/held
		build 2
		{ cat new/DEBIAN/control; echo "Filename: ./rolling.deb"; echo "Size: $(stat -c %s repo/rolling.deb)"
		  echo "SHA256: $(sha256sum repo/rolling.deb | cut -c 1-64)"; } >repo/Packages
		echo "deb [trusted=yes] copy:/root/rolling/repo ./" >sources.list
		printf "%s\n" "Dir::Etc::SourceList \"/root/rolling/sources.list\";" \
			"Dir::Etc::SourceParts \"/dev/null\";" >/etc/apt/apt.conf.d/99rolling'
}

rolling_state() { on "$1" 'dpkg-query -W -f="\${Version} \${db:Status-Want}" rolling'; }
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
	rolling_offer hv-1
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
