# Failover when a node loses the LAN.
# shellcheck shell=dash

# $clients_attribute
# The node attribute that counts the addresses which answer on the LAN (cluster/clients).
clients_attribute=bascule-clients

# clients_rule RESOURCE
# Prints a location constraint that prefers nodes which reach the LAN. It gives a bonus, because
# a negative score would stop the resource when no node does. Pacemaker 3 allows only one rule here.
# A node without an answer gets none: while nobody answers, it would attract every VM as it joins.
clients_rule()
{
	cat <<-EOF
	<rsc_location id="$1-clients" rsc="$1"><rule id="$1-clients-bonus" score="1000" boolean-op="or">
	<expression id="$1-clients-heard" attribute="$clients_attribute" operation="gt" value="0" type="number"/>
	</rule></rsc_location>
	EOF
}
