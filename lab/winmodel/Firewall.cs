// Windows Firewall: its built-in rules for ping and SSH, and added ones. A rule that blocks wins over all others.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Net;
using System.Threading.Tasks;

public record AddedRule(string Name, string Profile, string Direction, string Action, string Port)
{
	public string Description = "";
	public string[] Local = ["Any"], Remote = ["Any"];
	public bool Enabled = true, Foreign;

	public bool Covers(string port, string address) => Enabled && Direction == "Inbound" &&
		Port.Split(',').Contains(port) && Local.Any(range => range == "Any" || IsWithin(address, range));

	static bool IsWithin(string address, string range)
	{
		static byte[] Bytes(string text) => IPAddress.Parse(text).GetAddressBytes();
		string[] ends = range.Split('-');
		byte[] one = Bytes(address), low = Bytes(ends[0]), high = Bytes(ends[^1]);

		return one.Length == low.Length && low.SequenceCompareTo(one) <= 0 && one.SequenceCompareTo(high) <= 0;
	}
}

public static partial class Call
{
	static void AddFirewall()
	{
		acts["Get-NetFirewallRule"] = (w, a) => Rules(w, a).Select(r => New("MSFT_NetFirewallRule",
			("Name", r.Name), ("Enabled", r.Enabled), ("Profile", r.Profile), ("Direction", r.Direction),
			("Action", r.Action), ("Description", r.Description)));
		acts["Get-NetFirewallPortFilter"] = (w, a) => AllRules(w.Me).Select(r =>
			New("MSFT_NetProtocolPortFilter", ("InstanceID", r.Name), ("LocalPort", r.Port.Split(','))));
		acts["Get-NetFirewallAddressFilter"] = (w, a) => AllRules(w.Me)
			.Where(r => r.Name.Equals(a.Property("AssociatedNetFirewallRule", "Name")))
			.Select(r => New("MSFT_NetAddressFilter", ("RemoteAddress", r.Remote)));
		acts["Get-NetFirewallProfile"] = (w, a) => new[] { "Domain", "Private", "Public" }.Select(name =>
			New("MSFT_NetFirewallProfile", ("Name", name), ("Enabled", !w.Me.FirewallIsOff)));
		acts["New-NetFirewallRule"] = NewRule;
		acts["Remove-NetFirewallRule"] = (w, a) => ChangeRules(w, a, r => w.Me.AddedRules.Remove(r));
		acts["Enable-NetFirewallRule"] = (w, a) => ChangeRules(w, a, r => Enable(w.Me, r, true));
		acts["Disable-NetFirewallRule"] = (w, a) => ChangeRules(w, a, r => Enable(w.Me, r, false));
		acts["Set-NetFirewallRule"] = (w, a) => ChangeRules(w, a, r => SetRule(w.Me, r, a));
	}

	static bool IsSsh(string builtIn) => !builtIn.StartsWith("FPS-");

	static IEnumerable<AddedRule> AllRules(Machine m) => m.Firewall
		.Select(r => IsSsh(r.Key)
			? new AddedRule(r.Key, m.SshProfile, "Inbound", "Allow", "22")
				{ Enabled = r.Value, Remote = m.SshRemote }
			: new AddedRule(r.Key, "Any", "Inbound", "Allow", "Any") { Enabled = r.Value })
		.Concat(m.AddedRules);

	public static bool Blocks(Machine m, string port, string address) =>
		!m.FirewallIsOff && m.AddedRules.Any(r => r.Action == "Block" && r.Covers(port, address));

	public static bool LetsSshIn(Machine m, string profile, string address) => m.FirewallIsOff ||
		!Blocks(m, "22", address) && AllRules(m).Any(r => r.Action == "Allow" && r.Covers("22", address) &&
			(r.Profile == "Any" || r.Profile.Contains(profile)));

	static List<AddedRule> Rules(World w, Args a)
	{
		var all = AllRules(w.Me).ToList();

		if (a.Has("AssociatedNetFirewallPortFilter"))
			return all.FindAll(r =>
				r.Name.Equals(a.Property("AssociatedNetFirewallPortFilter", "InstanceID")));
		return !a.Has("Name") ? all : [.. a.List("Name").Select(name => all.Find(r => Same(r.Name, name)) ??
			throw Refused.None("MSFT_NetFirewallRule", "InstanceID", name))];
	}

	// Blocking the management address ends SSH at once.
	static IEnumerable<object> Refilter(Machine m, Action change)
	{
		bool before = Blocks(m, "22", m.Managed);

		change();
		if (Blocks(m, "22", m.Managed) != before)
			Task.Run(() => Power.Refilter(m.Key));
		return nothing;
	}

	static IEnumerable<object> ChangeRules(World w, Args a, Action<AddedRule> change) =>
		Refilter(w.Me, () => Rules(w, a).ForEach(change));

	static void Enable(Machine m, AddedRule r, bool enabled)
	{
		if (m.Firewall.ContainsKey(r.Name))
			m.Firewall[r.Name] = enabled;
		r.Enabled = enabled;
	}

	static string Profiles(Args a) =>
		Members.Typed("MSFT_NetFirewallRule", "Profile", string.Join(",", a.List("Profile"))).ToString();

	static AddedRule Changed(AddedRule r, Args a) => r with {
		Profile = a.Has("Profile") ? Profiles(a) : r.Profile,
		Port = a.Has("LocalPort") ? string.Join(",", a.List("LocalPort")) : r.Port,
		Description = a.Text("Description", r.Description),
		Enabled = a.Has("Enabled") ? a.Flag("Enabled") : r.Enabled,
		Local = a.Has("LocalAddress") ? [.. a.List("LocalAddress")] : r.Local,
		Remote = a.Has("RemoteAddress") ? [.. a.List("RemoteAddress")] : r.Remote,
	};

	static void SetRule(Machine m, AddedRule r, Args a)
	{
		var changed = Changed(r, a);

		if (!m.Firewall.ContainsKey(r.Name))
			m.AddedRules[m.AddedRules.IndexOf(r)] = changed;
		else if (IsSsh(r.Name) && !a.Has("LocalAddress") && !a.Has("LocalPort"))
			(m.SshProfile, m.SshRemote, m.Firewall[r.Name]) =
				(changed.Profile, changed.Remote, changed.Enabled);
		else
			throw new PSNotSupportedException("the model of Windows cannot change a built-in rule so");
	}

	static IEnumerable<object> NewRule(World w, Args a)
	{
		var r = Changed(new(a.Text("Name", $"{{{Guid.NewGuid()}}}"), "Any", a.Text("Direction", "Inbound"),
			a.Text("Action", "Allow"), "Any"), a);

		if (AllRules(w.Me).Any(other => Same(other.Name, r.Name)))
			throw Refused.From("Win32 error 183", "Cannot create a file when that file already exists.");
		Refilter(w.Me, () => w.Me.AddedRules.Add(r));
		return One(New("MSFT_NetFirewallRule", ("Name", r.Name), ("Enabled", r.Enabled), ("Profile", r.Profile),
			("Direction", r.Direction), ("Action", r.Action)));
	}
}
