# The values that Pacemaker really uses, wherever in the CIB they are written.
# shellcheck shell=dash

# cib_resolve [RESOURCE]
# Reads the live configuration and follows templates, id-ref, groups, clones and defaults. Sets $cib_rows,
# whose columns are OWNER, KIND, NAME, VALUE and PLACE. A primitive (only RESOURCE, if given) owns the kinds
# agent (class, provider, type), param, meta, monitor and stop (timeout) and parent (group, clone). "-" owns property,
# default, level (NAME is the node, or ~PATTERN) and mount (NAME is a directory, VALUE its resource).
# PLACE is "SET NVPAIR", or empty if the value is borrowed by id-ref or has a rule. Returns non-zero on failure.
# shellcheck disable=SC2120 # its arguments are optional
cib_resolve()
{
	cib_rows=$(cibadmin --query --scope configuration) || return
	cib_rows=$(printf '%s\n' "$cib_rows" | awk -v only="${1:-}" "$xml_awk"'
	function of(e, key) { return attribute(xml[e], key) }
	function target(e,    id) { return (id = of(e, "id-ref")) == "" ? e : by_id[tag[e], id] }
	function row(kind, key, text, place) {
		if ((kind, key) in taken) return
		taken[kind, key] = text
		if (only == "" || who == only || who == "-") print who "\t" kind "\t" key "\t" text "\t" place
	}
	# 1: the set applies, 0: it does not, -1: that depends on the time or the node
	function applies(set,    i, k, rule, e, all, one, hit) {
		for (i = 1; i <= kids[set]; i++) if (tag[kid[set, i]] == "rule") rule = target(kid[set, i])
		if (!rule) return 1
		all = 1
		for (k = 1; k <= kids[rule]; k++) {
			if (tag[e = kid[rule, k]] == "op_expression") hit = of(e, "name") == "stop"
			else if (tag[e] != "rsc_expression") return -1
			else hit = fits(e, "class") && fits(e, "provider") && fits(e, "type")
			all = all && hit
			one = one || hit
		}
		return of(rule, "boolean-op") == "or" ? one : all
	}
	function fits(e, key) {
		return of(e, key) == "" || (("agent", key) in taken && of(e, key) == taken["agent", key])
	}
	function rank(e,    set, s) {
		if (of(set = target(e), "id") == "cib-bootstrap-options") return 2e6
		if (applies(set) < 0) return -2e6
		return (s = of(set, "score")) ~ /INFINITY/ ? (s ~ /^-/ ? -1e6 : 1e6) : s + 0
	}
	function pairs(e, kind,    set, i, p, own) {
		if (!(own = applies(set = target(e)))) return
		for (i = 1; i <= kids[set]; i++) {
			if (tag[p = kid[set, i]] != "nvpair" || of(target(p), "value") == "#default") continue
			row(kind, of(p, "name") != "" ? of(p, "name") : of(target(p), "name"),
				of(target(p), "value"),
				own > 0 && set == e && p == target(p) ? of(set, "id") " " of(p, "id") : "")
		}
	}
	# the highest score first, and the last of equals
	function sets(e, name, kind,    i, best, done) {
		do {
			best = 0
			for (i = 1; i <= kids[e]; i++)
				if (tag[kid[e, i]] == name && !(i in done) &&
					(!best || rank(kid[e, i]) >= rank(kid[e, best]))) best = i
			if (best) { done[best] = 1; pairs(kid[e, best], kind) }
		} while (best)
	}
	function monitors(e,    i, k, list, op) {
		for (i = 1; i <= kids[e]; i++) if (tag[kid[e, i]] == "operations") list = target(kid[e, i])
		for (k = 1; k <= kids[list]; k++)
			if (of(op = kid[list, k], "name") == "monitor" && of(op, "interval") ~ /[1-9]/ &&
				of(op, "role") != "Stopped" && tolower(of(op, "enabled")) !~ /^(false|no|n|off|0)$/) {
				row("monitor", "timeout", of(op, "timeout"))
				if (of(op, "on-fail") != "") row("monitor", "on-fail", of(op, "on-fail"))
			}
	}
	# the attribute of an operation wins over its sets
	function stop(e,    i, k, list, op) {
		for (i = 1; i <= kids[e]; i++) if (tag[kid[e, i]] == "operations") list = target(kid[e, i])
		for (k = 1; k <= kids[list]; k++) {
			if (of(op = kid[list, k], "name") != "stop") continue
			if (of(op, "timeout") != "") row("stop", "timeout", of(op, "timeout"))
			sets(op, "meta_attributes", "stop"); sets(op, "instance_attributes", "stop")
			return 1
		}
	}
	function primitive(e,    base, from, p) {
		split("", taken)
		who = of(e, "id")
		from = (base = by_id["template", of(e, "template")]) ? base : e
		if (only != "" && who != only && of(from, "type") != "Filesystem") return
		row("agent", "class", of(from, "class")); row("agent", "provider", of(from, "provider"))
		row("agent", "type", of(from, "type"))
		sets(e, "instance_attributes", "param"); sets(base, "instance_attributes", "param")
		sets(e, "meta_attributes", "meta"); sets(base, "meta_attributes", "meta")
		monitors(e); monitors(base)
		if (!stop(e)) stop(base)
		sets(last["op_defaults"], "meta_attributes", "stop")
		for (p = up[e]; tag[p] ~ /^(group|clone|master|bundle)$/; p = up[p]) {
			row("parent", tag[p] == "master" ? "clone" : tag[p], of(p, "id"))
			sets(p, "instance_attributes", "param"); sets(p, "meta_attributes", "meta")
		}
		sets(last["rsc_defaults"], "meta_attributes", "meta")
		if (of(from, "type") == "Filesystem" && ("param", "directory") in taken) {
			p = taken["param", "directory"]
			sub(/\/+$/, "", p)
			print "-\tmount\t" p "\t" who "\t"
		}
	}
	$1 ~ /^<\// { depth--; next }
	$1 ~ /^<[a-z]/ {
		xml[++n] = $0
		tag[n] = substr($1, 2)
		sub(/[\/>].*/, "", tag[n])
		by_id[tag[n], of(n, "id")] = last[tag[n]] = n
		up[n] = open[depth + 0]
		kid[up[n], ++kids[up[n]]] = n
		if ($0 !~ /(\/>|<\/[a-z_-]*>)$/) open[++depth] = n
	}
	END {
		delete kids[""]
		who = "-"
		sets(last["crm_config"], "cluster_property_set", "property")
		sets(last["rsc_defaults"], "meta_attributes", "default")
		for (at = 1; at <= n; at++) {
			if (tag[at] == "primitive") primitive(at)
			if (tag[at] == "fencing-level")
				print "-\tlevel\t" \
					(of(at, "target") != "" ? of(at, "target") : "~" of(at, "target-pattern")) \
					"\t" of(at, "devices") "\t" of(at, "index")
		}
	}')
}

# cib_setting OWNER KIND NAME
# Sets $text and $cib_place to that row of $cib_rows (see cib_resolve). Returns 1 if there is none.
cib_setting()
{
	text=$(printf '%s\n' "$cib_rows" | cib_key="$1$bascule_tab$2$bascule_tab$3$bascule_tab" \
		awk -F '\t' 'index($0, ENVIRON["cib_key"]) == 1 && !n++ { print $4 "\t" $5 }')
	cib_place=${text#*"$bascule_tab"}
	[ -n "$text" ] || return 1
	text=${text%%"$bascule_tab"*}
}

# cib_true TEXT
# True if Pacemaker reads the text as true.
cib_true()
{
	case $1 in
	[Tt][Rr][Uu][Ee] | [Yy][Ee][Ss] | [Yy] | [Oo][Nn] | 1) ;;
	*) return 1 ;;
	esac
}

# cib_seconds TEXT
# Sets $REPLY to a duration such as 90, 2min or 500ms, in whole seconds. Returns 1 for any other form.
cib_seconds()
{
	local seconds_unit
	REPLY=${1%%[!0-9]*}
	seconds_unit=${1#"$REPLY"}
	case $REPLY in
	'' | 0?*) return 1 ;;
	esac
	case ${seconds_unit# } in
	'' | s | sec) ;;
	ms | msec) REPLY=$((REPLY / 1000)) ;;
	m | min) REPLY=$((REPLY * 60)) ;;
	h | hr) REPLY=$((REPLY * 3600)) ;;
	*) return 1 ;;
	esac
}
