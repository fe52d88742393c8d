// Cards, addresses, routes and DNS settings. Addresses are real ones of the network namespace.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

public static partial class Call
{
	static void AddNetwork()
	{
		acts["Get-NetAdapter"] = (w, a) => Cards(w, a, "Name").Where(n => !a.Flag("Physical") || !n.Virtual)
			.Select(n => New("MSFT_NetAdapter", ("Name", n.Name), ("InterfaceAlias", n.Name),
				("MacAddress", n.Mac), ("Speed", 1000000000UL),
				("InterfaceIndex", w.Me.Nics.IndexOf(n) + 2),
				("Status", n.Unplugged || w.Me.Cut.Contains(n.Network) || Trains(w.Me, n)
					? "Disconnected" : "Up"),
				("InterfaceDescription", Description(n)), ("DeviceID", DeviceId(n))));
		acts["Get-NetIPAddress"] = GetAddress;
		acts["New-NetIPAddress"] = NewAddress;
		acts["Remove-NetIPAddress"] = RemoveAddress;
		acts["Get-NetIPInterface"] = (w, a) => Cards(w, a, "InterfaceAlias").Select(n => New("MSFT_NetIPInterface", ("InterfaceAlias", n.Name), ("Dhcp", n.Dhcp ? "Enabled" : "Disabled")));
		acts["Set-NetIPInterface"] = SetInterface;
		acts["New-NetRoute"] = NewRoute;
		acts["Get-NetRoute"] = (w, a) => Routes(w, a).Select(n => New("MSFT_NetRoute", ("InterfaceAlias", n.Name), ("DestinationPrefix", "0.0.0.0/0"), ("NextHop", n.Gateway)));
		acts["Remove-NetRoute"] = (w, a) => { foreach (var n in Routes(w, a).ToList()) n.Gateway = ""; return nothing; };
		acts["Get-NetTCPConnection"] = Connections;
		acts["Get-DnsClient"] = (w, a) => Cards(w, a, "InterfaceAlias").Select(n =>
			New("MSFT_DNSClient", ("InterfaceAlias", n.Name), ("ConnectionSpecificSuffix", ""),
				("RegisterThisConnectionsAddress", n.Registers)));
		acts["Set-DnsClient"] = (w, a) => { foreach (var n in Cards(w, a, "InterfaceAlias")) n.Registers = a.Flag("RegisterThisConnectionsAddress"); return nothing; };
		acts["Set-DnsClientServerAddress"] = (w, a) => { foreach (var n in Cards(w, a, "InterfaceAlias")) n.DnsServers = a.Flag("ResetServerAddresses") ? new() : a.List("ServerAddresses"); return nothing; };
	}

	// A lease goes with DHCP, and so do its route and name servers. A NIC without a link keeps DHCP.
	static IEnumerable<object> SetInterface(World w, Args a)
	{
		foreach (var n in Cards(w, a, "InterfaceAlias")
			.Where(n => a.Has("Dhcp") && !w.Me.Cut.Contains(n.Network))) {
			n.Dhcp = a.Text("Dhcp") == "Enabled";
			if (n.Dhcp || !n.Leased)
				continue;
			n.Addresses.ForEach(x => Power.Address("del", x));
			(n.Leased, n.Addresses, n.Gateway, n.DnsServers) = (false, new(), "", new());
		}
		return nothing;
	}

	static IEnumerable<object> NewRoute(World w, Args a)
	{
		var card = Cards(w, a, "InterfaceAlias")[0];

		if (a.Text("DestinationPrefix") != "0.0.0.0/0" || card.Gateway != "")
			throw new PSNotSupportedException("the model of Windows has only a default route for each NIC");
		card.Gateway = a.Text("NextHop");
		return nothing;
	}

	// The cards that a call names, or all of them.
	static List<Nic> Cards(World w, Args a, string parameter)
	{
		if (!a.Has(parameter))
			return w.Me.Nics;
		var found = w.Me.Nics.Where(n => a.List(parameter).Contains(n.Name, StringComparer.OrdinalIgnoreCase)).ToList();
		return found.Count > 0 ? found : throw Refused.None("MSFT_NetIPInterface", parameter, a.Text(parameter));
	}

	static IEnumerable<(Nic Card, string Address)> Addresses(World w, Args a) => Cards(w, a, "InterfaceAlias")
		.SelectMany(n => n.Addresses.Select(x => (n, x))).Where(x => !a.Has("IPAddress") || x.x.Split('/')[0] == a.Text("IPAddress"));

	static IEnumerable<object> GetAddress(World w, Args a)
	{
		var found = Addresses(w, a).ToList();
		if (found.Count == 0)
			throw Refused.None("MSFT_NetIPAddress", "IPAddress", a.Text("IPAddress"));
		return found.Select(x => New("MSFT_NetIPAddress", ("InterfaceAlias", x.Card.Name), ("IPAddress", x.Address.Split('/')[0]),
			("PrefixLength", byte.Parse(x.Address.Split('/')[1])), ("AddressState", "Preferred"),
			("PrefixOrigin", x.Card.Leased ? "Dhcp" : "Manual"),
			("AddressFamily", x.Address.Contains(':') ? "IPv6" : "IPv4")));
	}

	static IEnumerable<object> NewAddress(World w, Args a)
	{
		var card = Cards(w, a, "InterfaceAlias")[0];
		string address = a.Text("IPAddress");

		if (w.Me.Nics.Any(n => n.Addresses.Any(x => x.Split('/')[0] == address)))
			throw Refused.Guess("address-twice", "The object already exists.");
		if (w.Me.Switches.Any(s => s.Ports.Contains(card.Name)))
			throw Refused.Guess("address-on-port", "Element not found.");
		if (card.Dhcp && w.Me.Cut.Contains(card.Network) || Trains(w.Me, card))
			throw Refused.From("Win32 error 87",
				"Inconsistent parameters PolicyStore PersistentStore and Dhcp Enabled");
		if (a.Has("DefaultGateway") && card.Gateway != "")
			throw Refused.From("public transcript of New-NetIPAddress", "Instance DefaultGateway already exists");
		if (w.Machines.Any(m => m.Up && m.Nics.Any(n => n.Addresses.Any(x => x.Split('/')[0] == address))))
			w.Accident($"{address} is on two machines");
		card.Addresses.Add(address + "/" + a.Int("PrefixLength"));
		card.Gateway = a.Text("DefaultGateway", card.Gateway);
		Publish(w.Me, card);
		return One(New("MSFT_NetIPAddress", ("IPAddress", address)));
	}

	// The default route stays behind, as on Windows.
	static IEnumerable<object> RemoveAddress(World w, Args a)
	{
		foreach (var (card, address) in Addresses(w, a).ToList()) {
			card.Addresses.Remove(address);
			Power.Address("del", address);
			if (Session.Now.Connection.Split(' ') is { Length: > 2 } c && c[2] == address.Split('/')[0])
				w.Accident($"{w.Me.Name} cut the connection that it was asked over");
		}
		return nothing;
	}

	static IEnumerable<Nic> Routes(World w, Args a) => (a.Has("InterfaceAlias") ? Cards(w, a, "InterfaceAlias") : w.Me.Nics).Where(n => n.Gateway != "");

	static IEnumerable<object> Connections(World w, Args a)
	{
		int port = a.Has("LocalPort") ? a.Int("LocalPort") : 22;

		if (a.Text("State") == "Listen" && port == 22)
			return One(New("MSFT_NetTCPConnection", ("LocalAddress", "0.0.0.0"), ("LocalPort", port),
				("State", "Listen"), ("OwningProcess", SshProcess)));
		if (a.Text("State") == "Listen")
			return port == 3260 && w.Me.Runs("WinTarget") ? One(New("MSFT_NetTCPConnection", ("LocalAddress", "0.0.0.0"), ("LocalPort", port))) : throw Refused.None("MSFT_NetTCPConnection", "LocalPort", port);
		if (port != 22)
			return w.Machines.SelectMany(m => m.Logins)
				.Where(l => l.Connected &&
					w.Me.Nics.Any(n => n.Addresses.Any(x => x.StartsWith(l.Portal + "/"))))
				.Select(l => New("MSFT_NetTCPConnection", ("LocalAddress", l.Portal),
					("LocalPort", port)));
		return Session.AddressesOf(w.Me.Key).Select(x => New("MSFT_NetTCPConnection", ("LocalAddress", x),
			("RemoteAddress", x), ("LocalPort", port),
			("State", "Established"), ("OwningProcess", SshProcess)));
	}
}
