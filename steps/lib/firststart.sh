# The first start of a new cluster. It skips the waits that only a cluster with a history needs.
# shellcheck shell=dash disable=SC2154

# first_start_prepare
# Call it before the first daemon-reload of a node, and only if no node has a Corosync configuration yet. Does
# nothing if this node has a CIB. Returns 1 on failure.
#
# SBD normally waits after a boot until any fencing of this node has ended. Nobody can be fencing it now, so a
# drop-in under /run removes that wait for this boot. Pacemaker normally waits 20 s for an existing designated
# controller. There is none, so it waits 2 s.
first_start_prepare()
{
	local first_cib first_set first_text
	first_cib=/var/lib/pacemaker/cib/cib.xml
	[ ! -e $first_cib ] || return 0
	printf '%s\n' '[Service]' 'ExecStartPre=' | put_file /run/systemd/system/sbd.service.d/bascule.first.conf 644
	[ $? -ne 2 ] || return 1
	first_text=$(cibadmin --empty) || return 1
	case $first_text in
	*'<crm_config/>'*) ;;
	*) return 0 ;;
	esac
	first_set='<cluster_property_set id="bascule-first-start">'
	first_set="$first_set<nvpair id=\"bascule-dc-deadtime\" name=\"dc-deadtime\" value=\"2s\"/>"
	# Pacemaker refuses to start with a CIB that it cannot write, so the file gets its name last.
	printf '%s<crm_config>%s</cluster_property_set></crm_config>%s\n' "${first_text%%<crm_config/>*}" \
		"$first_set" "${first_text#*<crm_config/>}" | put_file $first_cib.first 600
	[ $? -ne 2 ] && run chown hacluster:haclient $first_cib.first && run mv $first_cib.first $first_cib
}

# first_start_pings
# Adds frequent pings for each link to corosync.conf; the caller writes that file again once the cluster runs. At the
# default interval, a link comes up only after 3/4 of the token time-out. The links' own time-out keeps its default.
# Reads $cluster_token. Returns non-zero on failure.
first_start_pings()
{
	local first_link first_conf first_timers
	first_conf=/etc/corosync/corosync.conf
	first_timers="knet_ping_interval: 200\\nknet_ping_timeout: $((cluster_token / 2))"
	for first_link in 0 1; do
		grep -q "ring${first_link}_addr:" $first_conf || continue
		run sed -i "/token:/a interface {\\nlinknumber: $first_link\\n$first_timers\\n}" $first_conf || return
	done
}

# first_start_elected
# True once the first designated controller has written its version into the CIB. crm_mon would hang while the
# daemons start, and slow them down.
first_start_elected() { grep -qs 'name="dc-version"' /var/lib/pacemaker/cib/cib.xml; }

# first_start_left
# True if the running cluster still has the short wait of first_start_prepare.
first_start_left()
{
	cib_read || return 1
	case $cib_xml in
	*'<cluster_property_set id="bascule-first-start"'*) ;;
	*) return 1 ;;
	esac
}

# first_start_end
# Restores Pacemaker's default wait. Several nodes may call it at once. Returns non-zero on failure.
first_start_end()
{
	! first_start_left ||
		cib_write cibadmin --delete --force --xpath "//cluster_property_set[@id='bascule-first-start']"
}
