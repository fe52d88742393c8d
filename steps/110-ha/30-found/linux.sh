# Sets $wanted to the meta attributes that the resource lacks.
found_look()
{
	wanted=
	cib_resolve "$vm_resource" || return
	cib_setting "$vm_resource" agent type || fail no-role "$vm_resource" || return
	if cib_setting "$vm_resource" param config && vm_fact_of "$text" blocker; then
		warn tied "$vm_name"
	elif ! cib_setting "$vm_resource" meta allow-migrate || ! cib_true "$text"; then
		warn not-live "$vm_name"
		wanted=allow-migrate=true
	fi
	! cib_setting "$vm_resource" meta failure-timeout || return 0
	warn banned "$vm_name"
	wanted="$wanted${wanted:+ }failure-timeout=600s"
}

# True if a group or a constraint orders the VM after something. A constraint may name its template.
found_ordered()
{
	cib_setting "$vm_resource" parent group && return
	found_template="//primitive[@id='$vm_resource']/@template"
	cib_find "/cib/configuration/constraints/rsc_order[@then='$vm_resource' or .//@id='$vm_resource']" ||
		cib_find "(//constraints/rsc_order[@then=$found_template or .//@id=$found_template])[1]"
}

check()
{
	cluster_need && found_look || return
	found_at=
	for found_item in $started; do
		[ "${found_item%@*}" != "$vm_resource" ] || found_at=${found_at:-${found_item#*@}}
	done
	if [ -z "$found_at" ]; then warn stopped "$vm_name"; else value vm.node "$found_at"; fi
	! printf '%s\n' "$cluster_xml" | grep -F "<resource id=\"$vm_resource\" " | grep -q ' managed="false"' ||
		warn unmanaged "$vm_name"
	cib_setting "$vm_resource" monitor timeout || warn unwatched "$vm_name"
	case $cib_rows in
	*"-${bascule_tab}mount$bascule_tab"*) found_ordered || warn unordered "$vm_name" ;;
	esac
	! cib_find "//rsc_location[@rsc='$vm_resource' and starts-with(@id,'cli-')]" || ! xml_get id ||
		warn pinned "$vm_name" "$text"
	[ -z "$wanted" ] || todo differs "$wanted"
}

# An inherited value is overridden on the resource, so that the resources that share it keep it.
apply()
{
	found_look >/dev/null && cib_keep || return
	for setting in $wanted; do
		cib_write crm_resource --resource "$vm_resource" --meta --force --set-parameter "${setting%=*}" \
			--parameter-value "${setting#*=}" || fail refused || return
	done
}
