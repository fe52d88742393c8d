# Reading Pacemaker's configuration (the CIB).
# shellcheck shell=dash

# cib_value XML NAME
# Sets $text to the value of the first nvpair of that name. Returns 1 if there is none.
cib_value()
{
	local - IFS="$bascule_newline"
	set -f
	text=
	for line in $1; do
		case $line in
		*'<nvpair'*" name=\"$2\""*) xml_get value && return ;;
		esac
	done
	return 1
}

# cib_element XML KIND ID
# Sets $line to the line that opens this element. Returns 1 if there is none.
cib_element()
{
	local - IFS="$bascule_newline"
	set -f
	for line in $1; do
		case $line in
		*"<$2 "*) ;;
		*) continue ;;
		esac
		case $line in
		*" id=\"$3\""*) line="<${line#*<}" && return ;;
		esac
	done
	return 1
}

# cib_read
# Sets $cib_xml to the configuration section of the live CIB. Returns non-zero if Pacemaker does not answer.
cib_read()
{
	! reads_recall cib_read || return 0
	cib_xml=$(reads_run cibadmin --query --scope configuration 2>/dev/null) && reads_keep cib_read cib_xml
}

# cib_node NODE
# Sets $node_xml to the node's element in the live CIB. Returns 1 if there is none, or if Pacemaker does not answer.
cib_node()
{
	local - IFS="$bascule_newline" node_line
	node_xml=
	cib_read || return 1
	set -f
	for node_line in $cib_xml; do
		case ${node_xml:+in},$node_line in
		,*'<node '*" uname=\"$1\""*'/>') node_xml=$node_line && return ;;
		,*'<node '*" uname=\"$1\""*) node_xml=$node_line ;;
		in,*'</node>') return 0 ;;
		in,*) node_xml=$node_xml$bascule_newline$node_line ;;
		,*'</nodes>') break ;;
		esac
	done
	return 1
}

# cib_node_value NODE NAME
# Sets $text to a permanent attribute of the node. Returns 1 if it has none of that name.
cib_node_value() { text= && cib_node "$1" && cib_value "$node_xml" "$2"; }

# cib_find XPATH
# Sets $line to the part of the live CIB that matches. Returns non-zero if nothing does.
# The daemon of Pacemaker 2.1.5 finds nothing for an XPath with a line break, although a CIB_file does.
cib_find() { line=$(cibadmin --query --xpath "$1" 2>/dev/null); }

# cib_patience XML ID TIMEOUT
# True if the operation with that id has this time-out. Sets $line and $text.
cib_patience() { cib_element "$1" op "$2" && xml_get timeout && [ "$text" = "$3" ]; }
