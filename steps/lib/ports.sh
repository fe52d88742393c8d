# Testing that a firewall lets a node reach a service.
# shellcheck shell=dash

# ports_closed SECONDS ADDRESS PROTOCOL/PORT…
# Connects to services that run at the address, all at once. Sets $closed to those that did not answer within
# SECONDS, and returns 0 if there is one. Over UDP it can ask DNS (53), NTP (123) and LDAP (389).
ports_closed()
{
	# Only the compiled part of Socket is loaded, which is much faster.
	# shellcheck disable=SC2016 # Perl's variables
	closed=$(perl -e 'use strict; package Socket; BEGIN { require XSLoader; XSLoader::load("Socket") }
		my ($seconds, $host, @left) = @ARGV;
		my %query = (53 => pack("n6 x n2", 1, 0, 1, 0, 0, 0, 2, 1), 123 => pack("C x39 N2", 0x23, 1, 1),
			389 => pack("H*", "3025020101632004000a01000a0100020100020100010100870b")
				. "objectClass0\0");
		my %tries;
		for (1 .. $seconds * 10) {
			my $round = $_;
			@left = grep {
				my ($protocol, $port) = split "/";
				my $tcp = $protocol eq "tcp";
				my (undef, $to) = getaddrinfo($host, $port, {socktype => SOCK_STREAM});
				if ($to && $round % 5 == 1) {
					my $type = ($tcp ? SOCK_STREAM : SOCK_DGRAM) | SOCK_NONBLOCK;
					socket(my $socket, $to->{family}, $type, 0) or die "socket: $!\n";
					connect($socket, $to->{addr});
					send($socket, $query{$port}, 0) unless $tcp;
					push @{$tries{$_}}, $socket;
				}
				!grep { $tcp ? getpeername($_) : defined recv($_, my $answer, 1, 0) } @{$tries{$_}};
			} @left or last;
			select(undef, undef, undef, 0.1);
		}
		print "@left";' "$@")
	[ -n "$closed" ]
}

# ports_rule PROTOCOL/PORT…
# Sets $rule to the nft commands that open these ports in the table of Debian's /etc/nftables.conf.
ports_rule()
{
	local rule_port
	rule=
	for rule_port; do
		rule="$rule${rule:+; }nft insert rule inet filter input ${rule_port%/*} dport ${rule_port#*/} accept"
	done
}
