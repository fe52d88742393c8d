# Reads the output of `nft list ruleset` and of iptables-save. Prints those of the words in `bridges` on which a forward
# chain lets no new IPv4 connection pass. A rule that may accept some counts as the owner's choice.

# False if the rule is for other interfaces only.
function concerns(rule, bridge,    word, n, i, name, found) {
	n = split(rule, word, " ")
	for (i = 1; i < n; i++) {
		if (word[i] !~ /^([io]if(name)?|-[io])$/ || word[i - 1] == "!" || word[i + 1] ~ /^(!=|@|vmap|[.])/)
			continue
		found = 0
		do {
			name = word[++i]
			gsub(/[",]/, "", name)
			found += sub(/[*+]$/, "", name) ? substr(bridge, 1, length(name)) == name : name == bridge
		} while (word[i] ~ /[{,]$/)
		if (!found)
			return 0
	}
	return 1
}

# "accept", "drop", or "" if the packets reach the end of the chain.
function verdict(table, chain, bridge,    i, rule, rest, target, result) {
	for (i = 1; i <= count[table, chain]; i++) {
		rest = rule = rules[table, chain, i]
		if (rule ~ /^(drop|reject|-j (DROP|REJECT)|xt target "?REJECT)/)
			return "drop"
		if (!concerns(rule, bridge) || tolower(rule) ~ special && tolower(rule) !~ /[ ,]new/)
			continue
		if (rule ~ /(^| )(accept|ACCEPT|queue|vmap @[^ ]*)([ ,]|$)/)
			return "accept"
		while (match(rest, /(jump|goto|-[jg]) [^ ,]+/)) {
			split(substr(rest, RSTART, RLENGTH), target, " ")
			rest = substr(rest, RSTART + RLENGTH)
			result = verdict(table, target[2], bridge)
			if (result == "accept" || result == "drop" && rule ~ /^(jump|goto|-[jg]) /)
				return result
		}
		if (rule ~ /(^| )(return|RETURN)$/)
			return ""
	}
	return ""
}

function rule_add(text) {
	gsub(/^[ \t]+|counter | comment ".*/, "", text)
	rules[table, chain, ++count[table, chain]] = text
}

function drops(bridge,    key, part, result) {
	for (key in policy) {
		split(key, part, SUBSEP)
		result = verdict(part[1], part[2], bridge)
		if ((result == "" ? policy[key] : result) == "drop")
			return 1
	}
	return 0
}

BEGIN { special = "ct stat|conntrack|--state|(^| )icmp|(meta |--)mark " }
$1 == "table" { table = $2 " " $3; next }
$1 == "chain" { chain = $2; next }
$1 == "}" { chain = ""; next }
$1 == "type" && $4 == "forward" && table ~ /^(ip|inet) / { policy[table, chain] = /policy drop/ ? "drop" : "accept" }
$1 == ":FORWARD" { policy[table = "legacy", "FORWARD"] = tolower($2) }
$1 == "-A" { chain = $2; $1 = $2 = "" }
chain != "" && $1 != "type" { rule_add($0) }

END {
	total = split(bridges, all, " ")
	for (at = 1; at <= total; at++)
		if (drops(all[at]))
			printf "%s%s", named++ ? ", " : "", all[at]
}
