// Virtual switches, teams, host adapters, VLANs and jumbo frames. docs/dev/winmodel.md has the sources.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Net.NetworkInformation;
using System.Threading.Tasks;

// Loopback carries frames of any size, so the model judges a large ping itself.
public class WinPing
{
	public record Reply(IPStatus Status, long RoundtripTime);

	public Reply Send(string address, int timeout) =>
		new(Power.IsPresent(address) ? IPStatus.Success : IPStatus.TimedOut, 0);

	public Task<Reply> SendPingAsync(string address, int timeout) => Task.FromResult(Send(address, timeout));

	public Reply Send(string address, int timeout, byte[] data, PingOptions options) =>
		World.Read(w => Call.Carries(w, address, data.Length + 42)) ? Send(address, timeout)
			: throw new PingException("The packet is too big.");
}

public static partial class Call
{
	static readonly string[] frameSizes = ["1514", "4088", "9014"];

	static void AddSwitches()
	{
		Act get = acts["Get-VMNetworkAdapter"], add = acts["Add-VMNetworkAdapter"];

		acts["Get-VMSwitch"] = (w, a) =>
			(a.Has("Name") ? [FindSwitch(w, a.Text("Name"))] : Hypervisor(w).Switches)
				.Select(s => ShowSwitch(w, s));
		acts["New-VMSwitch"] = NewSwitch;
		acts["Remove-VMSwitch"] = RemoveSwitch;
		acts["Rename-VMSwitch"] = RenameSwitch;
		acts["Get-VMNetworkAdapter"] = (w, a) => !a.Flag("ManagementOS") ? get(w, a)
			: Hypervisor(w).Nics.Where(n => n.Virtual).Select(n => New("VMInternalNetworkAdapter",
				("Name", n.Adapter), ("SwitchName", n.Switch), ("DeviceId", DeviceId(n))));
		acts["Add-VMNetworkAdapter"] = (w, a) => {
			if (!a.Flag("ManagementOS"))
				return add(w, a);
			AddHostAdapter(w.Me, FindSwitch(w, a.Text("SwitchName")), a.Text("Name"));
			return nothing;
		};
		acts["Remove-VMNetworkAdapter"] = (w, a) => { Drop(w.Me, HostAdapter(w, a)); return nothing; };
		acts["Set-VMNetworkAdapter"] = (w, a) => {
			((AdapterView)a["VMNetworkAdapter"]).SetMac(a.Text("StaticMacAddress"));
			return nothing;
		};
		acts["Get-VMNetworkAdapterVlan"] = (w, a) => One(New("VMNetworkAdapterVlanSetting",
			("AccessVlanId", (a["VMNetworkAdapter"] as AdapterView)?.Vlan ?? HostAdapter(w, a).Vlan)));
		acts["Set-VMNetworkAdapterVlan"] = SetVlan;
		acts["Get-NetAdapterAdvancedProperty"] = (w, a) => One(New("MSFT_NetAdapterAdvancedPropertySettingData",
			("RegistryValue", new[] { $"{JumboCard(w, a).Frame}" }), ("ValidRegistryValues", frameSizes),
			("NumericParameterMinValue", null), ("NumericParameterMaxValue", null),
			("NumericParameterStepValue", null)));
		acts["Set-NetAdapterAdvancedProperty"] = (w, a) => {
			JumboCard(w, a).Frame = frameSizes.Contains(a.Text("RegistryValue")) ? a.Int("RegistryValue")
				: throw Refused.Guess("odd-frame", "No matching keyword value found.");
			return nothing;
		};
	}

	static string Description(Nic n) =>
		n.Virtual ? "Model Virtual Adapter " + n.Adapter : "Model Adapter " + n.Mac;

	static string DeviceId(Nic n) => new Guid(Secrets.Hash(Description(n))[..32]).ToString("B");

	static Nic JumboCard(World w, Args a) =>
		a.Text("RegistryKeyword") == "*JumboPacket" &&
			!w.Me.Denied.Contains("JumboPacket") ? Cards(w, a, "Name")[0]
		: throw Refused.None("MSFT_NetAdapterAdvancedPropertySettingData",
			"RegistryKeyword", a["RegistryKeyword"]);

	// The physical NICs by which an interface reaches its network.
	public static IEnumerable<Nic> Uplinks(Machine m, Nic n) => !n.Virtual ? [n]
		: m.Nics.Where(port => m.Switches.Find(s => s.Name == n.Switch).Ports.Contains(port.Name));

	static bool Trains(Machine m, Nic n) => Uplinks(m, n).Any(port => port.LinkFrom > World.Now);

	static Nic CardAt(Machine m, string address) =>
		m.Nics.Find(n => n.Addresses.Any(x => x.Split('/')[0] == address));

	public static bool Carries(World w, string address, int frame)
	{
		var peer = w.Machines.Find(m => CardAt(m, address) != null);

		return peer != null && new[] { w.Me, peer }.All(m => m.PortFrame >= frame && m.Nics.Any(n =>
			n.Addresses.Count > 0 && n.Network == CardAt(peer, address).Network &&
			Uplinks(m, n).Append(n).All(x => x.Frame >= frame)));
	}

	// A host adapter counts as public, where a rule for Private lets no SSH in.
	public static bool IsReachable(Machine m, Nic n) => !m.Cut.Contains(n.Network) &&
		(!n.Virtual || n.Network != "" && (n.Use != "enterprise" || LetsSshIn(m, "Public", m.Managed)));

	static void Publish(Machine m, Nic n) =>
		n.Addresses.ForEach(x => Power.Address(IsReachable(m, n) ? "add" : "del", x));

	static PSObject ShowSwitch(World w, VirtualSwitch s)
	{
		string[] ports = [.. w.Me.Nics.Where(n => s.Ports.Contains(n.Name)).Select(Description)];
		var shown = New("VMSwitch", [("Name", s.Name), ("SwitchType", s.Nic == "" ? "Internal" : "External"),
			("AllowManagementOS", s.Nic == "" || w.Me.Nics.Any(n => n.Switch == s.Name)),
			("NetAdapterInterfaceDescription",
				ports.Length > 1 ? "Teamed-Interface" : ports.FirstOrDefault()),
			.. w.Year < 2016 ? [] : new (string, object)[] { ("NetAdapterInterfaceDescriptions", ports) }]);

		shown.Members.Add(new PSMemberSet("PSStandardMembers",
			[new PSPropertySet("DefaultDisplayPropertySet", ["Name", "SwitchType", "AllowManagementOS"])]));
		return shown;
	}

	static Nic HostAdapter(World w, Args a)
	{
		string name =
			a.Text("VMNetworkAdapterName", a.Text("Name", $"{a.Property("VMNetworkAdapter", "Name")}"));

		return Hypervisor(w).Nics.Find(n => n.Virtual && Same(n.Adapter, name)) ??
			throw Refused.Guess("missing-adapter", $"No network adapter named '{name}' was found.");
	}

	// Untagged, it is in the network of its switch's ports. In a VLAN that they do not carry, it is in none.
	static void Wire(Machine m, Nic n)
	{
		var wire = n.Vlan == 0 ? Uplinks(m, n).FirstOrDefault() : m.Trunk.Find(x => x.Vlan == n.Vlan);

		(n.Network, n.Use) = (wire?.Network ?? "", wire?.Use ?? "");
		Publish(m, n);
	}

	static Nic AddHostAdapter(Machine m, VirtualSwitch s, string name)
	{
		var n = new Nic { Name = $"vEthernet ({name})", Adapter = name, Virtual = true, Switch = s.Name,
			Mac = m.Nics[0].Mac[..^2] + (m.Nics.Count + 128).ToString("X2") };

		m.Nics.Add(n);
		Wire(m, n);
		return n;
	}

	static void Unbind(Nic n)
	{
		n.Addresses.ForEach(x => Power.Address("del", x));
		(n.Addresses, n.Gateway, n.DnsServers) = (new(), "", new());
	}

	static void Drop(Machine m, Nic n)
	{
		Unbind(n);
		m.Nics.Remove(n);
	}

	static void MoveAddresses(Machine m, Nic from, Nic to)
	{
		(to.Addresses, to.Gateway, to.Dhcp) = (from.Addresses, from.Gateway, from.Dhcp);
		from.Addresses = new();
		Publish(m, to);
	}

	static IEnumerable<object> SetVlan(World w, Args a)
	{
		int vlan = a.Flag("Untagged") ? 0 : a.Int("VlanId");

		if (a["VMNetworkAdapter"] is AdapterView ofVm) {
			ofVm.Vlan = vlan;
			return nothing;
		}
		HostAdapter(w, a).Vlan = vlan;
		Wire(w.Me, HostAdapter(w, a));
		return nothing;
	}

	// The NICs lose TCP/IP. A host adapter gets the addresses of the first, but not its name servers.
	static IEnumerable<object> NewSwitch(World w, Args a)
	{
		var m = Hypervisor(w);
		var ports = a.List("NetAdapterName").Select(name =>
			m.Nics.Find(n => !n.Virtual && Same(n.Name, name)) ??
			throw Refused.Guess("switch-no-card",
				"No physical network adapters with the specified name were found.")).ToList();
		var s = new VirtualSwitch { Name = a.Text("Name"), Nic = ports.FirstOrDefault()?.Name ?? "",
			MoreNics = [.. ports.Skip(1).Select(n => n.Name)] };

		if (m.Switches.Any(other => other.Ports.Intersect(s.Ports).Any()))
			throw Refused.Guess("switch-card-bound",
				"The external Ethernet adapter is already bound " +
				"to the Microsoft Virtual Switch protocol.");
		m.Switches.Add(s);
		if (ports.Count > 0 && (!a.Has("AllowManagementOS") || a.Flag("AllowManagementOS"))) {
			var adapter = AddHostAdapter(m, s, s.Name);
			adapter.Mac = ports[0].Mac;
			MoveAddresses(m, ports[0], adapter);
		}
		ports.ForEach(Unbind);
		ports.ForEach(port => port.LinkFrom = World.Now.AddSeconds(w.TakesTime ? 8 : 0));
		return One(New("VMSwitch", ("Name", s.Name)));
	}

	// Only the host adapter that came with the switch gives its addresses back.
	static IEnumerable<object> RemoveSwitch(World w, Args a)
	{
		var s = FindSwitch(w, a.Text("Name"));

		if (w.Me.Vms.Any(v => v.Switches.Contains(s.Name) && v.State != "Off"))
			throw Refused.Guess("remove-used-switch",
				"The virtual switch is in use by a running virtual machine.");
		foreach (var adapter in w.Me.Nics.FindAll(n => n.Virtual && n.Switch == s.Name)) {
			if (w.Me.Nics.Find(n => !n.Virtual && n.Mac == adapter.Mac) is Nic card) {
				card.DnsServers = adapter.DnsServers;
				MoveAddresses(w.Me, adapter, card);
			}
			Drop(w.Me, adapter);
		}
		w.Me.Switches.Remove(s);
		return nothing;
	}

	// That the host adapter of the same name follows is a guess.
	static IEnumerable<object> RenameSwitch(World w, Args a)
	{
		var s = FindSwitch(w, a.Text("Name"));
		string name = a.Text("NewName");

		foreach (var n in w.Me.Nics.Where(n => n.Switch == s.Name)) {
			if (n.Name == $"vEthernet ({s.Name})")
				(n.Name, n.Adapter) = ($"vEthernet ({name})", name);
			n.Switch = name;
		}
		foreach (var v in w.Me.Vms.Where(v => v.Switch == s.Name))
			v.Switch = name;
		s.Name = name;
		return nothing;
	}
}
