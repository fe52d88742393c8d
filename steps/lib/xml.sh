# Attributes in Pacemaker's XML, which has one element on each line. For more, use --xpath or step_python.
# shellcheck shell=dash

# xml_attribute ELEMENT NAME
# Sets $REPLY to the attribute's value. Returns 1 if ELEMENT has no such attribute.
xml_attribute()
{
	case $1 in
	*" $2=\""*) ;;
	*) return 1 ;;
	esac
	REPLY=${1#*" $2=\""}
	REPLY=${REPLY%%\"*}
}

# xml_get NAME
# xml_attribute for a loop over lines: reads the element from $line, and sets $text.
xml_get() { xml_attribute "$line" "$1" && text=$REPLY; }

# xml_text TEXT
# Sets $xml to the text, escaped for use as an attribute's value.
xml_text()
{
	xml=$1
	case $xml in
	*[\&\<\>\"]*)
		xml=$(printf %s "$xml" | sed -e 's/&/\&amp;/g' -e 's/</\&lt;/g' -e 's/>/\&gt;/g' -e 's/"/\&quot;/g')
		;;
	esac
}

# $xml_awk
# Functions to put before an awk program. attribute(ELEMENT, NAME) gives an attribute's decoded value, or "", and
# get(NAME) does so for the current line. is_vm(AGENT) is true for the agent of a VM, as TYPE or CLASS:PROVIDER:TYPE.
# shellcheck disable=SC2016 # for awk
xml_awk='
	function utf8(hex,    code, i, room, tail) {
		for (i = 1; i <= length(hex); i++) code = code * 16 + index("123456789ABCDEF", substr(hex, i, 1))
		if (code < 128) return code < 32 ? " " : sprintf("%c", code)
		for (room = 64; code >= room; room /= 2) {
			tail = sprintf("%c", 128 + code % 64) tail
			code = int(code / 64)
		}
		return sprintf("%c", 256 - 2 * room + code) tail
	}
	function attribute(element, key,    s) {
		if (!(s = index(element, " " key "=\""))) return ""
		s = substr(element, s + length(key) + 3)
		s = substr(s, 1, index(s, "\"") - 1)
		if (index(s, "&")) {
			gsub(/&lt;/, "<", s); gsub(/&gt;/, ">", s); gsub(/&quot;/, "\"", s); gsub(/&apos;/, "\047", s)
			while (match(s, /&#x[0-9A-F]+;/))
				s = substr(s, 1, RSTART - 1) utf8(substr(s, RSTART + 3, RLENGTH - 4)) \
					substr(s, RSTART + RLENGTH)
			gsub(/&#(9|10|13);/, " ", s); gsub(/&amp;/, "\\&", s)
		}
		return s
	}
	function get(key) { return attribute($0, key) }
	function is_vm(agent) { return agent ~ /(^|:)(VirtualDomain|vm|Xen)$/ }
	'
