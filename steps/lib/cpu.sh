# The virtual processor that all nodes can offer (docs/vms.md).
# shellcheck shell=dash

# cpu_features_of MODEL [+FEATURE|-FEATURE]…
# Prints all its features on one line, or nothing if libvirt does not know the model.
cpu_features_of()
{
	echo "<cpu><arch>x86_64</arch><model>${1:-}</model></cpu>" |
		virsh -c test:///default cpu-baseline --features /dev/stdin 2>/dev/null |
		awk -F "'" -v changes="$*" '$2 == "require" { has[$4]; known = 1 }
			END {
				for (i = split(changes, word, " "); known && i > 1; i--)
					if (sub(/^[+]/, "", word[i])) has[word[i]]; else delete has[substr(word[i], 2)]
				for (name in has) if (name !~ /^vmx-/) print name
			}' | sort | paste -sd' '
}

# cpu_of_host
# Reads libvirt's domain capabilities, and prints its host model as "MODEL +FEATURE… -FEATURE…".
cpu_of_host()
{
	sed -n "/<mode name='host-model' supported='yes'/,/<.mode>/ { s/.*>\(.*\)<.model>/\1/p
		s/.*'require' name='\([^']*\).*/+\1/p; s/.*'disable' name='\([^']*\).*/-\1/p; }"
}

# cpu_common_model
# Reads $node_cpus_all. Of the models that all nodes have, prints the one that they rank highest together. Nodes of two
# vendors rank differently.
cpu_common_model()
{
	printf %s "$node_cpus_all" | awk 'NR == 1 { n = split($0, first) }
		{ for (i = 2; i <= NF; i++) { has[$i]++; rank[$i] += i } }
		END {
			for (i = 2; i <= n; i++)
				if (has[first[i]] == NR && (best == "" || rank[first[i]] < rank[best])) best = first[i]
			print best
		}'
}

# cpu_common_features
# Reads $node_cpu_features_all, and prints those that all nodes have, except for three kinds: those that updates of the
# microcode, the kernel or QEMU have taken away; nested virtualization; and those that describe the host itself.
cpu_common_features()
{
	printf %s "${node_cpu_features_all:-}" | awk 'NR == 1 { n = split($0, first) }
		{ for (i = 2; i <= NF; i++) has[$i]++ }
		END {
			out = "hle|rtm|tsx-.*|taa-no|mpx|sgx.*|pdcm|pconfig|intel-pt.*|waitpkg|arch-lbr|pks"
			out = out "|vmx|svm.*|npt|nrip-save|lbrv|tsc-scale|vmcb-clean|flushbyasid|pause-filter"
			out = out "|pfthreshold|v-vmsave-vmload|vgif|vnmi|avic|decodeassists"
			out = out "|invtsc|monitor|ht|cmp_legacy|topoext|ds|dtes64|osxsave|ospke"
			out = out "|core-capability|split-lock.*"
			if (has["sse4a"]) {
				out = out "|(rdctl|mds|pschange-mc|gds|rfds|its|bhi|fbsdp|psdp|sbdr-ssdp)-no"
				out = out "|arch-capabilities|skip-l1dfl-vmentry"
				out = out (has["vaes"] == NR ? "" : "|xsaves")
			}
			for (i = 2; i <= n; i++)
				if (has[first[i]] == NR && first[i] !~ "^(" out ")$") printf "%s ", first[i]
		}'
}

# cpu_choose
# Prints "MODEL +FEATURE… -FEATURE…", which has exactly the common features. Returns 1 if they are not known.
cpu_choose()
{
	local model common own one
	model=$(cpu_common_model) common=$(cpu_common_features)
	model=${model:-qemu64}
	own=$(cpu_features_of "$model")
	word_in lm "$common" && word_in lm "$own" || return 1
	# Releases of libvirt and QEMU disagree on which models have these.
	for one in hle rtm mpx vmx svm monitor; do
		word_in $one "$own" || own="$own $one"
	done
	printf %s "$model"
	for one in $common; do
		word_in "$one" "$own" || printf ' +%s' "$one"
	done
	for one in $own; do
		word_in "$one" "$common" || printf ' -%s' "$one"
	done
}

# cpu_xml MODEL [+FEATURE|-FEATURE]…
# Prints it for libvirt.
cpu_xml()
{
	local one
	printf '<cpu mode="custom" match="exact"><model fallback="forbid">%s</model>' "$1"
	shift
	for one; do
		case $one in
		+*) printf '\n<feature policy="require" name="%s"/>' "${one#?}" ;;
		*) printf '\n<feature policy="disable" name="%s"/>' "${one#?}" ;;
		esac
	done
	echo '</cpu>'
}

# cpu_has FEATURES WANTED…
# True if the first list has all the others.
cpu_has()
{
	local one all="$1"
	shift
	for one; do word_in "$one" "$all" || return 1; done
}

# cpu_level FEATURES
# Prints their level of the x86-64 ABI, or "?" for an empty list.
cpu_level()
{
	local level='?'
	cpu_has "$1" lm && level=1 && cpu_has "$1" cx16 lahf_lm popcnt pni sse4.1 sse4.2 ssse3 && level=2 &&
		cpu_has "$1" avx avx2 bmi1 bmi2 f16c fma abm movbe xsave && level=3 &&
		cpu_has "$1" avx512f avx512bw avx512cd avx512dq avx512vl && level=4
	echo "$level"
}
