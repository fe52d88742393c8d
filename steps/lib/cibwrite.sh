# Writing Pacemaker's configuration (the CIB), and the gate that protects running VMs from a write.
# shellcheck shell=dash disable=SC2154

# cib_write COMMAND…
# Runs a cibadmin, crm_attribute, crm_resource or `crm_node --remove` command that changes the CIB, after trying
# it on a copy. Returns 1 without writing if it would stop or restart a running VM whose resource is not in
# $bascule_may_stop, or if that cannot be checked. The engine then asks for the VM's name and runs the task again.
# Stopping what a guest stands on counts as stopping that guest; one that is no resource goes by guest:DOMAIN.
# Otherwise returns the command's code. Do not discard its stderr, which carries the refusal.
cib_write() { gate_pass run "$@"; }

# cib_allows COMMAND…
# Like cib_write, but writes nothing. It lets a script be refused before its first change.
cib_allows() { gate_pass true "$@"; }

# gate_pass RUNNER COMMAND…
# Part of cib_write. Calls RUNNER COMMAND… if the write may be made.
gate_pass()
{
	local gate_runner="$1" gate_cib gate_vms gate_dir gate_code gate_piped=
	shift
	if [ "${bascule_may_stop:-}" = '*' ]; then
		"$gate_runner" "$@"
		return
	fi
	gate_cib=${cib_just_read:-$(cibadmin --query </dev/null)} || gate_untried cibadmin || return
	gate_vms=$(printf '%s\n' "$gate_cib" | gate_active) || gate_untried awk || return
	if [ -z "$gate_vms" ]; then
		"$gate_runner" "$@"
		return
	fi
	gate_dir=$(mktemp -d /run/bascule-cib.XXXXXX) || gate_untried mktemp || return
	case " $* " in
	*' --xml-pipe '* | *' -p '*) [ "$1" != cibadmin ] || gate_piped=yes ;;
	esac
	{ [ -z "$gate_piped" ] || cat; } >"$gate_dir/input" && gate_try "$@" && "$gate_runner" "$@" <"$gate_dir/input"
	gate_code=$?
	rm -rf "$gate_dir"
	return $gate_code
}

# gate_untried PROGRAM
# Part of cib_write. Tells the engine that a write could not be tried because PROGRAM failed. Returns 1.
gate_untried()
{
	bascule_mark untried "$1" >&2
	return 1
}

# gate_active
# Part of cib_write. Reads a CIB and prints the VMs and file systems that may be running and are not in
# $bascule_may_stop. The status section gives their agent even if they come from a template or were deleted.
gate_active()
{
	awk -v named=" ${bascule_may_stop:-} " "$xml_awk"'
		/<lrm_resource / {
			vm = is_vm(get("type")) || get("type") == "Filesystem" ? get("id") : ""
			sub(/:[0-9]+$/, "", vm)
		}
		vm != "" && /<lrm_rsc_op / && !(vm in seen) && !index(named, " " vm " ") {
			if (get("rc-code") != (get("operation") == "stop" ? 0 : 7)) {
				seen[vm]
				printf "%s ", vm
			}
		}'
}

# gate_try COMMAND…
# Part of cib_write. Makes the write on a copy of $gate_cib in $gate_dir and judges the result. Returns 0 if the
# write may be made.
gate_try()
{
	local gate_found gate_under
	printf '%s\n' "$gate_cib" >"$gate_dir/before" && printf '%s\n' "$gate_cib" >"$gate_dir/after" ||
		gate_untried printf || return
	gate_copy_write "$@" <"$gate_dir/input" >/dev/null || return
	gate_found=$(gate_caused before after) || gate_untried crm_simulate || return
	# Maintenance mode, an unmanaged resource or a lost quorum only postpones the effect. A script that has
	# unmanaged a resource itself is judged when it manages it again.
	case " $* " in
	*' is-managed --parameter-value '[Ff]*) gate_note_unmanaged "$@" ;;
	esac
	if [ -z "$gate_found" ] && gate_resume before; then
		gate_resume after
		gate_found=$(gate_caused before.resumed after.resumed) || gate_untried crm_simulate || return
	fi
	gate_under=$(gate_undermined) || return
	gate_found=$(printf '%s\n' "$gate_found" "$gate_under" |
		awk -v named=" ${bascule_may_stop:-} " 'NF && !index(named, " " $1 " ") && !seen[$1]++')
	[ -n "$gate_found" ] || return 0
	printf '%s\n' "$gate_found" | while read -r gate_vm gate_how gate_node; do
		bascule_mark stops "$gate_vm" "$gate_how" "$gate_node" >&2
	done
	return 1
}

# gate_undermined
# Part of cib_write. Prints "ID stop NODE" for each guest that the cluster would leave running while it stops something
# under it. Returns 1 if that is unknown.
gate_undermined()
{
	local cib_rows gate_stops gate_node gate_guests
	gate_stops=$(gate_other_stops after)
	[ -n "$gate_stops" ] || return 0
	[ -e "$gate_dir/before.answer" ] || gate_actions before >/dev/null || gate_untried crm_simulate || return
	gate_stops=$(printf '%s\n' "$gate_stops" | grep -vxFf "$gate_dir/before.answer") || return 0
	gate_unmanaged_hit "$gate_stops"
	cib_resolve || gate_untried cibadmin || return
	for gate_node in $(printf '%s\n' "$gate_stops" | cut -d ' ' -f 3 | sort -u); do
		# Before an action, the admin host has asked each node for its guests, and named a silent one.
		gate_guests=$(guests_stranded "$gate_stops$bascule_newline$(grep '^move ' "$gate_dir/after.answer")" \
			"$gate_node") || [ -n "${action_moves+set}" ] || gate_untried "ssh $gate_node" || return
		printf '%s\n' "$gate_guests" | sed "/./s/\$/ stop $gate_node/"
	done
}

# gate_other_stops FILE
# Part of cib_write. Prints the `stop` lines of the scheduler's answer for what is neither a VM nor a fence device.
gate_other_stops()
{
	awk '$1 == "before" && $4 == "other" { other[$2] } $1 == "stop" && $2 in other' "$gate_dir/$1.answer"
}

# gate_unmanaged_hit STOPS
# Part of cib_write. Prints "RESOURCE stop NODE" for each unmanaged VM that would migrate if it were managed, away from
# a node where one of STOPS takes place.
gate_unmanaged_hit()
{
	[ -e "$gate_dir/after.resumed.answer" ] || return 0
	printf '%s\n' "$1" | awk '
		FNR == 1 { file++ }
		file == 1 { nodes[$3] }
		file == 2 && $1 == "unmanaged" { unmanaged[$2] }
		file == 3 && $1 == "move" && $2 in unmanaged && $4 in nodes { print $2, "stop", $4 }
	' - "$gate_dir/after.answer" "$gate_dir/after.resumed.answer"
}

# gate_copy_write COMMAND…
# Part of cib_write. Makes the write on the file $gate_dir/after. Commands that would reach the cluster's
# daemons despite CIB_file are imitated or refused. Returns non-zero on failure.
gate_copy_write()
{
	local gate_name
	case "$* " in
	'crm_node '*'--remove '*)
		for gate_name; do :; done
		sed -i -e "/<node\(_state\)\? .*uname=\"$gate_name\".*\/>/d" \
			-e "/<node .*uname=\"$gate_name\"/,/<\/node>/d" \
			-e "/<node_state .*uname=\"$gate_name\"/,/<\/node_state>/d" "$gate_dir/after"
		;;
	'crm_resource '*'--cleanup '* | 'crm_resource '*'--refresh '*)
		gate_resource "$@"
		gate_name=${gate_name%-clone}
		sed -i "/<nvpair .*name=\"\(fail-count\|last-failure\)-${gate_name:-[^\"]*}[#\"]/d" "$gate_dir/after"
		;;
	'crm_resource '*'--restart '* | 'crm_resource '*'--force-'* | 'crm_resource '*'--fail '*) gate_untried "$1" ;;
	'cibadmin '* | 'crm_attribute '* | 'crm_resource '*) CIB_file=$gate_dir/after "$@" ;;
	*) gate_untried "$1" ;;
	esac
}

# gate_resource ARG…
# Part of cib_write. Sets $gate_name to the argument of --resource, or to "".
gate_resource()
{
	while [ $# -gt 0 ] && [ "$1" != --resource ]; do shift; done
	gate_name=${2:-}
}

# gate_note_unmanaged ARG…
# Part of cib_write. Adds the argument of --resource to $gate_unmanaged.
gate_note_unmanaged()
{
	local gate_name
	gate_resource "$@"
	gate_unmanaged="${gate_unmanaged:-} $gate_name"
}

# gate_resume FILE
# Part of cib_write. Writes FILE.resumed in $gate_dir: the same CIB with quorum, out of maintenance, and with all
# resources managed except those in $gate_unmanaged. Returns 1 if that changes nothing.
gate_resume()
{
	awk -v own="${gate_unmanaged:-} " '
		/<(primitive|group|clone|master) / {
			match($0, / id="[^"]*"/)
			kept = index(own, " " substr($0, RSTART + 5, RLENGTH - 6) " ")
		}
		/<\/(primitive|group|clone|master)>/ { kept = 0 }
		/<cib / { n += sub(/ have-quorum="(0|false)"/, " have-quorum=\"1\"") }
		/<nvpair .*name="maintenance(-mode)?"/ && !/ value="false"/ {
			n += sub(/ value="[^"]*"/, " value=\"false\"")
		}
		/<nvpair .*name="is-managed(-default)?"/ && !/ value="true"/ && !kept {
			n += sub(/ value="[^"]*"/, " value=\"true\"")
		}
		{ print }
		END { exit !n }' "$gate_dir/$1" >"$gate_dir/$1.resumed"
}

# gate_caused BEFORE AFTER
# Part of cib_write. Prints the lines of gate_actions for the file AFTER, without what is pending in BEFORE
# anyway. A pending restart does not excuse a stop. Returns non-zero on failure.
gate_caused()
{
	local gate_after gate_before gate_vm gate_how gate_node gate_pending
	gate_after=$(gate_actions "$2") || return
	[ -n "$gate_after" ] || return 0
	gate_before=$(gate_actions "$1") || return
	printf '%s\n' "$gate_after" | while read -r gate_vm gate_how gate_node; do
		gate_pending='[a-z]*'
		[ "$gate_how" != stop ] || gate_pending=stop
		printf '%s\n' "$gate_before" | grep -qx "$gate_vm $gate_pending $gate_node" ||
			echo "$gate_vm $gate_how $gate_node"
	done
}

# gate_actions FILE
# Part of cib_write. Runs the scheduler on a CIB in $gate_dir. Prints "RESOURCE stop|restart|move NODE" for each
# of $gate_vms that it would stop on NODE other than by a live migration. Returns non-zero on failure.
gate_actions()
{
	scheduler_ask "$gate_dir/$1" >"$gate_dir/$1.answer" || return
	awk -v vms=" $gate_vms" '$1 == "move" && index(vms, " " $2 " ") {
		if ($3 == "stop") print $2, "stop", $4
		if ($3 == "restart") print $2, ($4 == $5 ? "restart" : "move"), $4
	}' "$gate_dir/$1.answer"
}

# cib_merge XML
# Saves the CIB, then merges XML into its configuration by element id. Returns non-zero on failure. The output
# of cibadmin is dropped: it repeats all rejected XML, which would hide the error.
cib_merge()
{
	local cib_just_read # cib_keep and cib_write use this answer
	cib_just_read=$(cibadmin --query </dev/null) && cib_keep || return
	cib_write cibadmin --modify --allow-create --scope configuration \
		--xml-text "<configuration>$1</configuration>" >/dev/null
}

# cib_keep
# Saves a copy of the CIB in /var/lib/bascule/saved. Reads $bascule_task. Returns non-zero on failure.
cib_keep()
{
	local cib_kept
	cib_kept=/var/lib/bascule/saved
	[ -d $cib_kept ] || (umask 077 && mkdir -p $cib_kept) || return
	# Two jobs may do this at once on one node.
	if [ -n "${cib_just_read:-}" ]; then printf '%s\n' "$cib_just_read"; else cibadmin --query; fi \
		>$cib_kept/cib.$$ &&
		mv $cib_kept/cib.$$ "$cib_kept/cib-$(date +%s)-${bascule_task%%/*}.xml" && return
	rm -f $cib_kept/cib.$$
	return 1
}

# cib_drop XPATH…
# Saves the CIB, then deletes each of these elements that exists. Returns non-zero on failure.
cib_drop()
{
	local cib_path
	cib_keep || return
	for cib_path; do
		cibadmin --query --xpath "$cib_path" >/dev/null 2>&1 || continue
		cib_write cibadmin --delete --force --xpath "$cib_path" || return
	done
}
