# Each old form NAME has two functions. found_NAME is true while this node has it, and sets $where.
# convert_NAME may run twice. No other step knows these forms.
upgrade_forms='udev_rule lan_rule repository_pin'

# 0.2.0 to 0.2.4 had another name for the rule for iSCSI disks. initiator/service renews its text.
found_udev_rule() { where=/etc/udev/rules.d/60-bascule-iscsi.rules && [ -e $where ]; }

convert_udev_rule()
{
	local rule=/etc/udev/rules.d/99-bascule-iscsi.rules
	if [ -e $rule ]; then run rm -f "$where"; else run mv "$where" $rule; fi && run udevadm control --reload
}

# In 0.2.0 and 0.2.1, the rule for the loss of the LAN also preferred a node that had not tested the LAN yet.
# A change without quorum could be lost, so it waits for an apply that finds the cluster running.
upgrade_untold="//expression[@attribute='bascule-clients' and @operation='not_defined' and contains(@id,'-untold')]"

found_lan_rule() { where=CIB && cluster_look && [ "$quorate" = yes ] && cib_find "$upgrade_untold"; }

convert_lan_rule() { cib_write cibadmin --delete-all --force --xpath "$upgrade_untold"; }

# 0.2.2 noted that it had opened the backup repository, but not its id. "-" stands for any id.
found_repository_pin() { where=/etc/bascule/backup/verified && [ -s $where ] && [ ! -s /etc/bascule/backup/pinned ]; }

convert_repository_pin()
{
	first_line "$where" || return
	printf '%s\n' "- ${line% *}" | put_file /etc/bascule/backup/pinned 600
	[ $? -ne 2 ]
}

check()
{
	for form in $upgrade_forms; do
		! "found_$form" || todo old-form "$node_name" "$where" || return
	done
}

apply()
{
	for form in $upgrade_forms; do
		! "found_$form" || "convert_$form" || return 1
	done
}
