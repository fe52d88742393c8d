// One machine's Hyper-V: its settings, switches and virtual machines.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;

public static partial class Call
{
	static void AddHyperV()
	{
		acts["Get-VMHost"] = (w, a) => One(New("VMHost", ("Name", Hypervisor(w).Name), ("VirtualMachinePath", w.Me.VmPath), ("VirtualHardDiskPath", w.Me.VhdPath)));
		acts["Set-VMHost"] = (w, a) => {
			Hypervisor(w);
			(w.Me.VmPath, w.Me.VhdPath) = (a.Text("VirtualMachinePath", w.Me.VmPath), a.Text("VirtualHardDiskPath", w.Me.VhdPath));
			return nothing;
		};
		acts["Get-VMSwitch"] = (w, a) => Hypervisor(w).Switches.Where(s => !a.Has("Name") || Same(s.Name, a.Text("Name"))).Select(s => New("VMSwitch", ("Name", s.Name), ("SwitchType", s.Nic == "" ? "Internal" : "External"), ("AllowManagementOS", s.Management)));
		acts["New-VMSwitch"] = NewSwitch;
		acts["Remove-VMSwitch"] = RemoveSwitch;
		acts["New-VHD"] = (w, a) => {
			string file = Paths.Real(a.Text("Path"));
			if (File.Exists(file))
				throw Refused.From("Win32 error 80", $"The system failed to create '{a.Text("Path")}': The file exists.");
			if (a.Size("SizeBytes") < 3 << 20)
				throw Refused.Guess("The size specified is too small: a virtual hard disk has at least 3 MB.");
			using (var f = File.Create(file))
				f.SetLength(4 << 20); // a dynamic disk is small until it is used
			return One(New("VirtualHardDisk", ("Path", a.Text("Path")), ("Size", a.Size("SizeBytes"))));
		};
		acts["Get-VM"] = (w, a) => {
			var found = Hypervisor(w).Vms.Where(v => !a.Has("Name") || Same(v.Name, a.Text("Name"))).ToList();
			if (found.Count == 0 && a.Has("Name"))
				throw Refused.Guess($"Hyper-V was unable to find a virtual machine with name \"{a.Text("Name")}\".");
			return found.Select(v => New("VirtualMachine", ("Name", v.Name), ("VMId", v.Id), ("State", v.State), ("MemoryStartup", v.Memory), ("Generation", v.Generation),
				("AutomaticStartAction", v.StartAction), ("AutomaticStopAction", v.StopAction), ("Path", v.Path), ("Version", v.Version)));
		};
		acts["New-VM"] = NewVm;
		acts["Set-VM"] = (w, a) => {
			var v = FindVm(w, a.Text("Name"));
			if (v.State != "Off" && a.Has("MemoryStartupBytes"))
				throw Refused.Guess("The operation cannot be performed while the virtual machine is in its current state.");
			if (a.Has("MemoryStartupBytes"))
				v.Memory = (long)a.Size("MemoryStartupBytes");
			(v.StartAction, v.StopAction) = (a.Text("AutomaticStartAction", v.StartAction), a.Text("AutomaticStopAction", v.StopAction));
			return nothing;
		};
		acts["Remove-VM"] = (w, a) => {
			var v = FindVm(w, a.Text("Name"));
			if (v.State != "Off")
				throw Refused.Guess($"'{v.Name}' cannot be removed: it is running.");
			w.Me.Vms.Remove(v);
			return nothing;
		};
		acts["Get-VMNetworkAdapter"] = (w, a) => One(New("VMNetworkAdapter", ("VMName", a.Text("VMName")), ("SwitchName", FindVm(w, a.Text("VMName")).Switch)));
		acts["Connect-VMNetworkAdapter"] = (w, a) => { FindVm(w, a.Text("VMName")).Switch = FindSwitch(w, a.Text("SwitchName")).Name; return nothing; };
		acts["Get-VMDvdDrive"] = (w, a) => One(New("DvdDrive", ("VMName", a.Text("VMName")), ("Path", FindVm(w, a.Text("VMName")).Iso)));
		acts["Set-VMDvdDrive"] = (w, a) => { FindVm(w, a.Text("VMName")).Iso = a.Text("Path"); return nothing; };
		acts["Get-VMProcessor"] = (w, a) => One(New("VMProcessor", ("CompatibilityForMigrationEnabled", FindVm(w, a.Text("VMName")).Compatible)));
		acts["Set-VMProcessor"] = (w, a) => {
			var v = FindVm(w, a.Text("VMName"));
			if (v.State != "Off")
				throw Refused.Guess("The operation cannot be performed while the virtual machine is in its current state.");
			v.Compatible = a.Flag("CompatibilityForMigrationEnabled");
			return nothing;
		};
		acts["Start-VM"] = (w, a) => { Guests.Start(w, w.Me, FindVm(w, a.Text("Name")), true); return nothing; };
		acts["Stop-VM"] = (w, a) => { Guests.Stop(w, FindVm(w, a.Text("Name"))); return nothing; };
	}

	static Machine Hypervisor(World w) => w.Me.Runs("vmms") ? w.Me : throw Refused.Guess("The Virtual Machine Management service is not running.");

	static VirtualSwitch FindSwitch(World w, string name) => Hypervisor(w).Switches.FirstOrDefault(s => s.Name == name) ??
		throw Refused.Guess($"Hyper-V was unable to find a virtual switch with name \"{name}\".");

	static VirtualMachine FindVm(World w, string name) => Hypervisor(w).Vms.FirstOrDefault(v => Same(v.Name, name)) ??
		throw Refused.Guess($"Hyper-V was unable to find a virtual machine with name \"{name}\".");

	// The card's addresses move to a card of Hyper-V's own making; its name servers are lost on the way.
	static IEnumerable<object> NewSwitch(World w, Args a)
	{
		string name = a.Text("Name");
		var card = Hypervisor(w).Nics.FirstOrDefault(n => n.Name == a.Text("NetAdapterName")) ?? throw Refused.Guess("No physical network adapters with the specified name were found.");

		if (w.Me.Switches.Any(s => s.Nic == card.Name))
			throw Refused.Guess("The external Ethernet adapter is already bound to the Microsoft Virtual Switch protocol.");
		w.Me.Switches.Add(new VirtualSwitch { Name = name, Nic = card.Name, Management = a.Flag("AllowManagementOS") });
		if (a.Flag("AllowManagementOS")) {
			w.Me.Nics.Add(new Nic { Name = $"vEthernet ({name})", Mac = card.Mac, Virtual = true, Addresses = card.Addresses, Gateway = card.Gateway, Dhcp = card.Dhcp, Switch = name, Network = card.Network, Use = card.Use });
			// The new card counts as public, where 2025's rule lets no SSH in.
			if (w.Year >= 2025 && !w.Me.SshAnywhere)
				card.Addresses.ForEach(x => Power.Address("del", x));
			(card.Addresses, card.Gateway, card.DnsServers) = (new(), "", new());
		}
		return One(New("VMSwitch", ("Name", name)));
	}

	static IEnumerable<object> RemoveSwitch(World w, Args a)
	{
		var s = FindSwitch(w, a.Text("Name"));
		var inner = w.Me.Nics.FirstOrDefault(n => n.Virtual && n.Switch == s.Name);

		if (w.Me.Vms.Any(v => v.Switch == s.Name && v.State != "Off"))
			throw Refused.Guess("The virtual switch is in use by a running virtual machine.");
		if (inner != null) {
			var card = w.Me.Nics.First(n => n.Name == s.Nic);
			(card.Addresses, card.Gateway, card.DnsServers) = (inner.Addresses, inner.Gateway, inner.DnsServers);
			card.Addresses.ForEach(x => Power.Address("add", x));
			w.Me.Nics.Remove(inner);
		}
		w.Me.Switches.Remove(s);
		return nothing;
	}

	static IEnumerable<object> NewVm(World w, Args a)
	{
		string vhd = a.Text("VHDPath");

		if (!File.Exists(Paths.Real(vhd)))
			throw Refused.Guess($"The system cannot find the file '{vhd}'.");
		if (a.Int("Generation") == 2 && vhd.EndsWith(".vhd", StringComparison.OrdinalIgnoreCase))
			throw Refused.Guess("Generation 2 virtual machines do not start from a .vhd file.");
		var v = new VirtualMachine { Name = a.Text("Name"), Path = a.Text("Path"), Vhd = vhd, Memory = (long)a.Size("MemoryStartupBytes"), Generation = a.Int("Generation"),
			Switch = a.Has("SwitchName") ? FindSwitch(w, a.Text("SwitchName")).Name : "", Version = w.Year >= 2025 ? "12.0" : w.Year >= 2022 ? "10.0" : w.Year >= 2019 ? "9.0" : w.Year >= 2016 ? "8.0" : "5.0" };
		Hypervisor(w).Vms.Add(v);
		return One(New("VirtualMachine", ("Name", v.Name), ("VMId", v.Id)));
	}
}
