# documented NAME FILE…: every line of JSON in the files is what bascule-json(7) says it is.
# shellcheck shell=sh disable=SC2154
documented()
{
	documented_name=$1
	shift
	if ! command -v python3 >/dev/null; then
		skip "$documented_name: there is no python3"
		return
	fi
	python3 - "$top_srcdir/man/bascule-json.7" "$@" >"$tmp/found" 2>&1 <<-'PYTHON'
		import json, re, sys
		groups, events, at, common = {}, {}, None, {}
		page = open(sys.argv[1], encoding="utf-8").read()
		page = page.replace("\\-", "-").replace("\\&", "").replace("...", "…")
		for level, name, tag in re.findall(r"^\.(S[HS]) (.*)|^\.TP\n(.*)", page, re.M):
		    if level == "SH":
		        at = common if name == "DESCRIPTION" else None
		    elif level == "SS":
		        at = (groups if name[0] == "…" else events).setdefault(name, {})
		    elif at is not None:
		        names, _, kind = tag.partition(" (")
		        for member, group in re.findall(r"\\fB(.+?)\\fR|(…\w+)", names):
		            at[member or group] = kind[:-1]
		kinds = { "text": str, "number": int, "boolean": bool, "list": list, "object": dict,
		          "decimal": float, "number or null": (int, type(None)) }
		seen, faults = set(), {}
		def look(where, o, members):
		    all = {}
		    for name, kind in members.items():
		        all.update(groups[name] if name[0] == "…" else { name: kind })
		    for name, value in o.items():
		        kind = all.get(name, "").replace(", optional", "")
		        if name not in all:
		            faults["%s: '%s' is not in the manual" % (where, name)] = 1
		        elif kind[0] == "…":
		            look(where + "." + name, value, groups[kind])
		        elif not isinstance(value, kinds[kind]) or (kind == "number" and isinstance(value, bool)):
		            faults["%s: '%s' is no %s" % (where, name, kind)] = 1
		    for name, kind in all.items():
		        if name not in o and ", optional" not in kind:
		            faults["%s: '%s' is missing" % (where, name)] = 1
		for path in sys.argv[2:]:
		    for line in open(path, encoding="utf-8"):
		        o = json.loads(line)
		        seen.add(o["event"])
		        if o["event"] not in events:
		            faults["event '%s' is not in the manual" % o["event"]] = 1
		            continue
		        look(o["event"], o, { **common, **events[o["event"]] })
		        if not re.fullmatch(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z", o.get("time", "")):
		            faults["%s: time is '%s'" % (o["event"], o.get("time"))] = 1
		print("\n".join(sorted(faults)), end="")
		open(sys.argv[2] + ".seen", "w").write("\n".join(sorted(seen)) + "\n")
		open(sys.argv[2] + ".listed", "w").write("\n".join(sorted(events)) + "\n")
	PYTHON
	is "$documented_name" "$(cat "$tmp/found")" ""
}
