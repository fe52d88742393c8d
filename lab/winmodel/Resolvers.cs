// Which DNS server a machine asks for the domain's names: that of a rule in its Name Resolution Policy Table, else
// an IPv6 one that a router has announced, else those of its NICs.
using System;
using System.Collections.Generic;
using System.Linq;

public record NameRule(string Name, string[] Namespaces, string[] Servers, string Comment);

public static partial class Call
{
	// What Windows lists for a NIC that has no IPv6 server.
	static readonly string[] siteLocalServers = ["fec0:0:0:ffff::1", "fec0:0:0:ffff::2", "fec0:0:0:ffff::3"];

	static void AddResolvers()
	{
		acts["Get-DnsClientServerAddress"] = (w, a) =>
			from card in Cards(w, a, "InterfaceAlias")
			from family in a.List("AddressFamily") is { Count: > 0 } asked ? asked : ["IPv4", "IPv6"]
			select New("MSFT_DNSClientServerAddress", ("InterfaceAlias", card.Name), ("ServerAddresses",
				family == "IPv4" ? card.DnsServers.ToArray()
				: card.Use == "enterprise" && w.RouterDns != "" ? [w.RouterDns] : siteLocalServers));
		acts["Get-DnsClientNrptRule"] = (w, a) => w.Me.NameRules.Select(r => New("DnsClientNrptRule",
			("Name", r.Name), ("NameServers", r.Servers), ("Comment", r.Comment)));
		acts["Add-DnsClientNrptRule"] = (w, a) => {
			w.Me.NameRules.Add(new($"{{{Guid.NewGuid()}}}", [.. a.List("Namespace")],
				[.. a.List("NameServers")], a.Text("Comment")));
			return nothing;
		};
		acts["Remove-DnsClientNrptRule"] = (w, a) => {
			w.Me.NameRules.RemoveAll(r => r.Name == a.Text("Name"));
			return nothing;
		};
	}

	// A controller asks itself over IPv6.
	static IEnumerable<string> AskedServers(World w) =>
		w.Me.NameRules.Find(r => r.Namespaces.Any(x => Same(x, "." + w.Domain)))?.Servers ??
		(w.RouterDns != "" && !w.Me.Controller ? [w.RouterDns] : w.Me.Nics.SelectMany(n => n.DnsServers));

	static bool Resolves(World w) => AskedServers(w).Intersect(Controllers(w).SelectMany(c => c.Nics)
		.SelectMany(n => n.Addresses).Select(x => x.Split('/')[0])).Any();
}
