# What `status` says of a node's software: its release, and the updates that wait.
# shellcheck shell=dash

# upkeep_release CIB
# Prints the rows `release` and `level`. Once a Pacemaker 3 has led the cluster, that of Debian 12 cannot join it.
upkeep_release()
{
	local release
	file_has /etc/os-release ID=debian || return 0
	for release in 12 13; do
		! debian_is $release || row release $release "Debian $release"
	done
	first_line "$1"
	case $line in *' crm_feature_set="3.2'[0-9]*) row level 13 ;; esac
}

# upkeep_waiting NOW
# Prints the number of security updates, held ones too, and when the oldest was first seen. Fails if apt does.
upkeep_waiting()
{
	local seen=/var/cache/bascule/updates plan
	plan=$(nice -n 19 apt-get --simulate --ignore-hold -o Dir::Log::Planner= dist-upgrade) &&
		mkdir -p ${seen%/*} && : >>$seen || return
	printf '%s\n' "$plan" | awk -v now="$1" 'NF == 2 { since[$1] = $2 }
		/^Inst [^ ]* \[.*\(.*-security/ { print $2 $3, ($2 $3) in since ? since[$2 $3] : now }' \
		$seen - >$seen.new &&
		mv $seen.new $seen && awk 'NR == 1 || $2 < first { first = $2 } END { print NR, NR ? first : 0 }' $seen
}

# upkeep_search FILE
# Writes the fields of the row `updates`. A package list has the date of its publication.
upkeep_search()
{
	local waiting='- -' lists reboot
	lists=$(stat -c %Y /var/lib/apt/lists/*-security_*Release | sort -n | tail -n 1)
	[ -z "$lists" ] || waiting=$(upkeep_waiting "$(date +%s)") || waiting='- -'
	reboot=$(find /boot/vmlinuz-* /run/reboot-required -newerct "@$(sed -n 's/^btime //p' /proc/stat)" \
		-printf '%Cs\n' | sort -n | head -n 1)
	echo "$waiting ${reboot:-0} ${lists:--}" >"$1.new" && mv "$1.new" "$1"
}
