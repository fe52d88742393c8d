// The parts of a virtual machine: disk images, NICs, DVD drive, processors and firmware. Export and import.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Text.Json;

[Shows("VMNetworkAdapter")]
public class AdapterView(VirtualMachine v, int index, string[] addresses)
{
	public string VMName { get; } = v.Name;
	public string SwitchName { get; } = v.Switches.ElementAt(index);
	public string[] IPAddresses { get; } = addresses;

	// A dynamic address is drawn at the first start.
	public string MacAddress => v.Macs.GetValueOrDefault(index, v.Nonce == 0 ? "000000000000" : "00155D000001");
	internal int Vlan { get => v.Vlans.GetValueOrDefault(index); set => v.Vlans[index] = value; }

	internal void SetMac(string mac) => v.Macs[index] = v.State == "Off" ? mac
		: throw Refused.Guess("set-running-vm", "The MAC address of a running VM cannot be changed.");

	internal void Connect(string name)
	{
		if (index == 0)
			v.Switch = name;
		else
			v.MoreSwitches[index - 1] = name;
	}
}

// A VM that Compare-VM has planned to import.
[Shows("VMCompatibilityReport")]
public class ImportView(VirtualMachine v, string source, string disks, Machine m)
{
	internal VirtualMachine Planned => v;
	internal string Source => source;
	public string VhdDestinationPath => disks;
	public object VM => Call.New("VirtualMachine", ("MemoryStartup", v.Memory));
	public object[] Incompatibilities => v.Switches.Select((name, index) => (name, index))
		.Where(x => x.name != "" && m.Switches.All(s => s.Name != x.name))
		.Select(x => (object)Call.New("VMCompatibilityError", ("MessageId", 33012),
			("Message", $"Could not find Ethernet switch '{x.name}'."),
			("Source", new AdapterView(v, x.index, [])))).ToArray();
}

public static partial class Call
{
	static readonly JsonSerializerOptions exported = new() { IncludeFields = true };

	static void AddDevices()
	{
		acts["Test-VHD"] = (w, a) => One(ReadVhd(a.Text("Path")) != null);
		acts["Get-VHD"] = GetVhd;
		acts["Get-VMHardDiskDrive"] = (w, a) => HardDrives(VmNamed(w, a));
		acts["Add-VMHardDiskDrive"] = AddVhd;
		acts["Get-VMNetworkAdapter"] = (w, a) => Adapters(w, VmNamed(w, a));
		acts["Add-VMNetworkAdapter"] = (w, a) => {
			VmOff(w, a).MoreSwitches.Add(FindSwitch(w, a.Text("SwitchName")).Name);
			return nothing;
		};
		acts["Connect-VMNetworkAdapter"] = (w, a) => {
			foreach (var nic in a["VMNetworkAdapter"] is AdapterView one ?
				[one] : Adapters(w, VmNamed(w, a)))
				nic.Connect(FindSwitch(w, a.Text("SwitchName")).Name);
			return nothing;
		};
		acts["Disconnect-VMNetworkAdapter"] = (w, a) => {
			((AdapterView)a["VMNetworkAdapter"]).Connect("");
			return nothing;
		};
		acts["Get-VMDvdDrive"] = (w, a) => DvdDrives(VmNamed(w, a));
		acts["Set-VMDvdDrive"] = (w, a) => { VmNamed(w, a).Iso = a.Text("Path"); return nothing; };
		acts["Add-VMDvdDrive"] = (w, a) => {
			VmNamed(w, a).Iso = WinFile.Exists(a.Text("Path")) ?
				a.Text("Path") : throw new FileNotFoundException();
			VmNamed(w, a).DvdAdded = true;
			return nothing;
		};
		acts["Get-VMProcessor"] = (w, a) =>
			One(New("VMProcessor", ("CompatibilityForMigrationEnabled", VmNamed(w, a).Compatible)));
		acts["Set-VMProcessor"] = (w, a) => {
			var v = VmOff(w, a);
			if (a.Has("Count"))
				v.Processors = a.Int("Count");
			if (a.Has("CompatibilityForMigrationEnabled"))
				v.Compatible = a.Flag("CompatibilityForMigrationEnabled");
			return nothing;
		};
		acts["Get-VMFirmware"] = (w, a) => {
			var v = Uefi(VmNamed(w, a));
			return One(w.Year < 2016 ? New("VMFirmware", ("SecureBoot", v.SecureBoot))
				: New("VMFirmware", ("SecureBoot", v.SecureBoot), ("SecureBootTemplate", v.Template)));
		};
		acts["Set-VMFirmware"] = (w, a) => {
			var v = Uefi(a.Has("BootOrder") ? VmNamed(w, a) : VmOff(w, a));
			v.SecureBoot = a.Text("EnableSecureBoot", v.SecureBoot);
			v.Template = a.Text("SecureBootTemplate", v.Template);
			return nothing;
		};
		acts["Export-VM"] = ExportVm;
		acts["Compare-VM"] = CompareVm;
		acts["Import-VM"] = ImportVm;
	}

	static VirtualMachine VmNamed(World w, Args a) => a.Has("VM") ? VmGiven(w, a)
		: FindVm(w, a.Text("VMName", (string)a.Property("VMDvdDrive", "VMName")));

	static VirtualMachine VmOff(World w, Args a) => VmNamed(w, a) is { State: "Off" } v ? v
		: throw Refused.Guess("set-running-vm",
			"The operation cannot be performed while the virtual machine is in its current state.");

	static VirtualMachine Uefi(VirtualMachine v) => v.Generation == 2 ? v
		: throw Refused.From("page of Get-VMFirmware",
			"This is supported only on generation 2 virtual machines.");

	static bool HasDvd(VirtualMachine v) => v.Generation == 1 || v.DvdAdded || v.Iso != "";

	// A running guest reports its address for the first NIC.
	static List<AdapterView> Adapters(World w, VirtualMachine v) => v.Switches.Select((_, i) =>
		new AdapterView(v, i,
		i == 0 && v is { State: "Running", Empty: false } && w.Guests.TryGetValue(v.Name, out string ip)
			? [ip] : [])).ToList();

	// --- images: the signature of the format, then the size, the parent and the type as lines of text ---

	static string Signature(string path) =>
		path.EndsWith(".vhd", StringComparison.OrdinalIgnoreCase) ? "conectix" : "vhdxfile";

	static PSObject NewVhd(string path, ulong size, string parent = "", bool isFixed = false)
	{
		string file = Paths.Real(path), type = isFixed ? "Fixed" : "";

		if (File.Exists(file))
			throw Refused.From("Win32 error 80", $"The system failed to create '{path}': The file exists.");
		if (size < 3 << 20)
			throw Refused.Guess("small-vhd",
				"The size specified is too small: a virtual hard disk has at least 3 MB.");
		File.WriteAllText(file, $"{Signature(path)}\n{size}\n{parent}\n{type}\n".PadRight(512));
		return New("VirtualHardDisk", ("Path", path), ("Size", size));
	}

	static string[] ReadVhd(string path) =>
		File.ReadLines(Paths.Real(path)).Take(3).ToArray() is [var mark, _, _] lines &&
			mark == Signature(path) ? lines
		: throw Refused.From("Win32 error 1392", "The file or directory is corrupted and unreadable.");

	static IEnumerable<object> GetVhd(World w, Args a)
	{
		string path = Paths.Full(a.Text("Path"));
		string[] lines = ReadVhd(path);

		if (SharedVolumeOf(w, path) != null && w.Machines.Where(m => m != w.Me).SelectMany(m => m.Vms)
			.Any(v => v.Active && v.Vhds.Any(x => Same(x, path))))
			throw Refused.From("page of Get-VHD", "The object is in use on another node.");
		return One(New("VirtualHardDisk", ("Path", path), ("Size", lines[1]), ("ParentPath", lines[2]),
			("VhdType", lines[2] != "" ? "Differencing"
				: File.ReadLines(Paths.Real(path)).Take(4).Contains("Fixed") ? "Fixed" : "Dynamic"),
			("FileSize", new FileInfo(Paths.Real(path)).Length),
			("Attached", w.Me.Vms.Any(v => v.State == "Running" && v.Vhds.Any(x => Same(x, path))))));
	}

	static IEnumerable<object> AddVhd(World w, Args a)
	{
		var v = VmNamed(w, a);

		if (v.Vhd == "")
			return AttachVhd(w, a);
		if (v.Generation == 2 && Signature(a.Text("Path")) == "conectix")
			throw Refused.Guess("old-vhd-new-firmware",
				"Generation 2 virtual machines cannot use a .vhd file.");
		v.MoreVhds.Add(WinFile.Exists(a.Text("Path")) ?
			Paths.Full(a.Text("Path")) : throw new FileNotFoundException());
		return nothing;
	}

	// --- export and import ---

	static IEnumerable<object> ExportVm(World w, Args a)
	{
		var v = a.Has("VM") ? VmGiven(w, a) : FindVm(w, a.Text("Name"));
		string folder = WinPath.Combine(a.Text("Path"), v.Name), type = w.Year < 2016 ? ".xml" : ".vmcx";

		WinDirectory.CreateDirectory(folder + @"\Virtual Machines");
		WinDirectory.CreateDirectory(folder + @"\Virtual Hard Disks");
		WinFile.WriteAllText(folder + @"\Virtual Machines\" + v.Id + type, JsonSerializer.Serialize(v,
			exported));
		foreach (string disk in v.Vhds.SelectMany(Chain))
			WinFile.Copy(disk, folder + @"\Virtual Hard Disks\" + WinPath.GetFileName(disk), false);
		return nothing;
	}

	static IEnumerable<object> CompareVm(World w, Args a)
	{
		var v = JsonSerializer.Deserialize<VirtualMachine>(WinFile.ReadAllText(a.Text("Path")), exported);
		string folder = WinPath.GetDirectoryName(WinPath.GetDirectoryName(a.Text("Path")));

		if (a.Flag("GenerateNewId"))
			v.Id = Guid.NewGuid().ToString();
		(v.Path, v.State) = (a.Text("VirtualMachinePath", w.Me.VmPath), v.Active ? "Saved" : v.State);
		return One(new ImportView(v, folder + @"\Virtual Hard Disks", a.Text("VhdDestinationPath",
			w.Me.VhdPath),
			Hypervisor(w)));
	}

	static IEnumerable<object> ImportVm(World w, Args a)
	{
		var report = (ImportView)a["CompatibilityReport"];
		var v = report.Planned;

		if (report.Incompatibilities.Length > 0)
			throw Refused.From("page of Compare-VM",
				"Unable to import virtual machine due to configuration errors.");
		WinDirectory.CreateDirectory(report.VhdDestinationPath);
		(v.Vhd, v.MoreVhds) = (Copied(v.Vhd), v.MoreVhds.Select(Copied).ToList());
		v.Checkpoints.ForEach(c => c.Vhds = [.. c.Vhds.Select(Placed)]);
		w.Me.Vms.Add(v);
		return One(ShowVm(w, v));

		string Placed(string path) => report.VhdDestinationPath + "\\" + WinPath.GetFileName(path);

		string Copied(string path)
		{
			WinFile.Copy(report.Source + "\\" + WinPath.GetFileName(path), Placed(path), false);
			if (ReadVhd(Placed(path))[2] is var parent and not "")
				Rewrite(Placed(path), 2, Copied(parent));
			return Placed(path);
		}
	}
}
