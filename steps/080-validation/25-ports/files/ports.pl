# Tests ports between two nodes. A PATH is PROTOCOL,PORT,FROM,TO.
#
#   ssh PEER perl - listen SECONDS IN-USE PATH... | perl ports.pl send
#
# A port is open only if the listener has heard the sender, so a firewall that rejects cannot pass.
#
# A free TCP port gets a real listener and a real connection. A port that the cluster may use must be neither
# bound nor connected to: DLM would drop its connection to that node, and QEMU would take ours for the migration.
# There the listener uses a raw socket, which gets a copy of what the firewall has let in, and the sender sends
# only a SYN. The handshake is never completed, so the service sees nothing. UDP is always heard in this way.
use strict;

# Only the compiled part of Socket is needed. `use Socket` would make Perl start several times as slowly.
package Socket;
BEGIN { require XSLoader; XSLoader::load('Socket') }

my $SO_ATTACH_FILTER = 26;
my $MARK = '@ports';
$| = 1;

sub address {
	my ($host, $port) = @_;
	my ($error, $found) = getaddrinfo($host, $port, {flags => AI_NUMERICHOST, socktype => SOCK_STREAM});
	die "$host: $error\n" if $error;
	return $found->{addr};
}

sub bound {
	my ($host, $port, $type, $protocol) = @_;
	my $address = address($host, $port);
	socket(my $socket, sockaddr_family($address), $type | SOCK_NONBLOCK, $protocol) or die "socket: $!\n";
	setsockopt($socket, SOL_SOCKET, SO_REUSEADDR, 1);
	return $socket if bind($socket, $address);
	return if $port;
	die "$host: $!\n";
}

sub listener {
	my (undef, $port, undef, $to) = @_;
	my $socket = bound($to, $port, SOCK_STREAM, 0);
	return $socket && listen($socket, 8) ? $socket : undef;
}

# The kernel filters the packets: those of a running migration would crowd out the one that matters.
sub watcher {
	my ($protocol, $port, $from, $to) = @_;
	my $tcp = $protocol eq 'tcp';
	my $socket = bound($to, 0, SOCK_RAW, $tcp ? IPPROTO_TCP : IPPROTO_UDP);
	my @filter = (
		[$to =~ /:/ ? 0x01 : 0xb1, 0, 0, 0],                    # X = length of the IP header; IPv6 shows none
		[0x48, 0, 0, 2], [0x15, 0, $tcp ? 4 : 1, $port],        # the destination port
		$tcp ? ([0x50, 0, 0, 13], [0x54, 0, 0, 0x12], [0x15, 0, 1, 0x02]) : (),    # SYN without ACK
		[0x06, 0, 0, 64], [0x06, 0, 0, 0]);                     # keep, drop
	my $code = join '', map { pack 'S C C L', @$_ } @filter;
	setsockopt($socket, SOL_SOCKET, $SO_ATTACH_FILTER, pack('S x![P] P', scalar @filter, $code))
		and connect($socket, address($from, 0)) or die "raw socket: $!\n";
	1 while defined recv($socket, my $unfiltered, 1, MSG_DONTWAIT);
	return $socket;
}

sub run_listener {
	my ($seconds, $in_use, @paths) = @_;
	my (%waiting, @orders);
	for my $path (@paths) {
		my @path = split /,/, $path;
		my $socket = $path[0] eq 'tcp' && !$in_use && listener(@path);
		push @orders, "$MARK " . ($socket ? 'connect' : 'knock') . " $path\n";
		$waiting{$path} = $socket || watcher(@path);
	}
	print "\n", @orders;
	while (%waiting) {
		my $ready = '';
		vec($ready, fileno $_, 1) = 1 for values %waiting;
		last if select($ready, undef, undef, $seconds) <= 0;
		for my $path (grep { vec($ready, fileno $waiting{$_}, 1) } keys %waiting) {
			delete $waiting{$path};
			print "$MARK heard $path\n";
		}
	}
	print "$MARK end -\n";
}

sub unpacked { return sockaddr_family($_[0]) == AF_INET6 ? unpack_sockaddr_in6($_[0]) : unpack_sockaddr_in($_[0]) }

# The bound socket reserves a source port. The kernel answers the peer's SYN-ACK with a reset.
sub send_syn {
	my ($socket, $port, $from, $to) = @_;
	my ($source_port, $source) = unpacked(getsockname $socket);
	my (undef, $target) = unpacked(address($to, 0));
	my $header = pack 'n n N N C C n n n', $source_port, $port, int rand 2**32, 0, 5 << 4, 0x02, 1024, 0, 0;
	my $sum = unpack '%32n*', $source . $target . pack('n n', IPPROTO_TCP, length $header) . $header;
	$sum = ($sum & 0xffff) + ($sum >> 16) while $sum >> 16;
	substr($header, 16, 2) = pack 'n', ~$sum & 0xffff;
	send(bound($from, 0, SOCK_RAW, IPPROTO_TCP), $header, 0, address($to, 0));
}

# Returns the socket, which has to stay open.
sub probe {
	my ($how, $protocol, $port, $from, $to) = @_;
	my $socket = bound($from, 0, $protocol eq 'tcp' ? SOCK_STREAM : SOCK_DGRAM, 0);
	if ($protocol eq 'udp') {
		send($socket, 'bascule port test', 0, address($to, $port));
	} elsif ($how eq 'connect') {
		connect($socket, address($to, $port));
	} else {
		send_syn($socket, $port, $from, $to);
	}
	return $socket;
}

# Prints "closed PROTOCOL PORT FROM TO" for each path that was not heard, or dies with the peer's last words.
sub run_sender {
	my (%waiting, %tried, @sockets, $ended);
	my ($input, $last) = ('', 'no answer');
	until ($ended) {
		vec(my $ready = '', fileno STDIN, 1) = 1;
		if (select($ready, undef, undef, 0.5) > 0) {
			sysread(STDIN, $input, 4096, length $input) or die "$last\n";
		} else {
			%tried = ();
		}
		while ($input =~ s/^(.*?)\r?\n//) {
			my $line = $1;
			my ($word, $path) = $line =~ /^\Q$MARK\E (\w+) (\S+)$/;
			if (!$word) { $last = $line if length $line }
			elsif ($word eq 'end') { $ended = 1 }
			elsif ($word eq 'heard') { delete $waiting{$path} }
			else { $waiting{$path} = $word }
		}
		push @sockets, probe($waiting{$_}, split /,/) for grep { !$tried{$_}++ } keys %waiting;
	}
	print 'closed ', tr/,/ /r, "\n" for sort keys %waiting;
}

shift eq 'listen' ? run_listener(@ARGV) : run_sender();
