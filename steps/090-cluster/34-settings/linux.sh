# KIND NAME WANTED PATTERN: returns 1 unless the value in force matches. The change is added to $wanted, and to
# $settings_property or $settings_default as XML that replaces the very nvpair that was read.
settings_fit()
{
	if cib_setting - "$1" "$2"; then
		! printf '%s\n' "$text" | grep -Eiqx "$4" || return 0
		# A value that has a rule, or that belongs to something else, is only reported.
		[ -n "$cib_place" ] || return 1
	elif [ "$1" = property ]; then
		cib_place="cib-bootstrap-options cib-bootstrap-options-$2"
	else
		cib_place="bascule-defaults bascule-defaults-$2"
	fi
	wanted="$wanted${wanted:+ }$2=$3"
	settings_pair="id=\"${cib_place% *}\"><nvpair id=\"${cib_place#* }\" name=\"$2\" value=\"$3\"/>"
	if [ "$1" = property ]; then
		settings_property="$settings_property<cluster_property_set $settings_pair</cluster_property_set>"
	else
		settings_default="<rsc_defaults><meta_attributes $settings_pair</meta_attributes></rsc_defaults>"
	fi
	return 1
}

# With freeze, a survivor without quorum would recover nothing.
settings_freeze()
{
	printf '%s\n' "$cib_rows" | cut -f 2-4 | grep -Fqx "param${bascule_tab}fstype${bascule_tab}gfs2" || return 0
	cib_setting - property no-quorum-policy
	settings_policy=$text
	! word_in "$settings_policy" 'freeze fence suicide' || return 0
	for settings_node in $members; do
		recovery_quorum "$settings_node"
		case $?,$settings_policy in
		1,* | 2,ignore)
			warn freeze-later "$settings_node"
			return 0
			;;
		esac
	done
	settings_fit property no-quorum-policy freeze freeze || warn freeze
}

settings_look()
{
	wanted=
	settings_property=
	settings_default=
	cib_resolve || return
	settings_freeze
	settings_fit property fence-reaction panic panic || warn reaction
	settings_fit property migration-limit 2 '[0-9]+' || warn crowd
	settings_fit default resource-stickiness 100 '\+?(0*[1-9][0-9]*|INFINITY)' || warn restless
}

check()
{
	cluster_need && settings_look || return
	[ -z "$wanted" ] || todo differs "$wanted"
}

apply()
{
	cluster_look || fail no-cluster "$node_name" || return
	settings_look >/dev/null || return
	[ -z "$wanted" ] || cib_merge "<crm_config>$settings_property</crm_config>$settings_default" || fail refused
}
