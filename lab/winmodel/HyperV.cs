// One machine's Hyper-V: its settings and virtual machines.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;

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
		acts["New-VHD"] = (w, a) => One(NewVhd(a.Text("Path"),
			a.Has("ParentPath") ? 4 << 20 : a.Size("SizeBytes"), a.Text("ParentPath"), a.Flag("Fixed")));
		acts["Set-VMHardDiskDrive"] = (w, a) => a.Has("VMHardDiskDrive") ? LimitVhd(w, a) : AttachVhd(w, a);
		acts["Get-VM"] = (w, a) => {
			var found = a.Has("Name") ? [FindVm(w, a.Text("Name"))] : Hypervisor(w).Vms;
			return found.Where(v => !IsHidden(w, v)).Select(v => ShowVm(w, v));
		};
		acts["New-VM"] = NewVm;
		acts["Set-VM"] = (w, a) => {
			var v = a.Has("VM") ? w.Me.Vms.First(x => x.Id == a.Property("VM", "Id").ToString())
				: FindVm(w, a.Text("Name"));
			v.Name = a.Text("NewVMName", v.Name);
			v.CheckpointType = a.Text("CheckpointType", v.CheckpointType);
			if (v.State != "Off" && a.Has("MemoryStartupBytes"))
				throw Refused.Guess("set-running-vm", "The operation cannot be performed while the virtual machine is in its current state.");
			if (a.Has("MemoryStartupBytes"))
				v.Memory = (long)a.Size("MemoryStartupBytes");
			(v.StartAction, v.StopAction) = (a.Text("AutomaticStartAction", v.StartAction), a.Text("AutomaticStopAction", v.StopAction));
			return nothing;
		};
		acts["Remove-VM"] = (w, a) => {
			var v = FindVm(w, a.Text("Name"));
			if (v.Active)
				throw Refused.Guess("remove-running-vm", $"'{v.Name}' cannot be removed: it is running.");
			if (v.Checkpoints.Count > 0 || v.Merges)
				w.Accident($"the disks of {v.Name} are still being merged after its removal");
			w.Me.Vms.Remove(v);
			return nothing;
		};
	}

	static PSObject ShowVm(World w, VirtualMachine v) =>
		New("VirtualMachine", [("Name", v.Name), ("VMName", v.Name), ("Id", v.Id), ("VMId", v.Id),
			("IsClustered", RoleOf(w, v) != null), ("State", v.State), ("MemoryStartup", v.Memory),
			("ProcessorCount", v.Processors), ("Generation", v.Generation), ("Path", v.Path),
			("AutomaticStartAction", v.StartAction), ("AutomaticStopAction", v.StopAction),
			("Version", v.Version), ("MemoryAssigned", v.Active ? v.Memory : 0),
			("OperationalStatus", OperationalStatus(v)),
			("CPUUsage", CpuUsage(v)), ("Uptime", v.Active ? DateTime.UtcNow - v.Booted : TimeSpan.Zero),
			("NetworkAdapters", Adapters(w, v)),
			("HardDrives", HardDrives(v)), ("DVDDrives", DvdDrives(v)),
			.. w.Year < 2016 ? [] : new (string, object)[] { ("CheckpointType", v.CheckpointType) }]);

	const int LogicalProcessors = 8;

	// In percent of the node.
	static int CpuUsage(VirtualMachine v) => v.State == "Running" ? 2 * v.Processors : 0;

	static object[] HardDrives(VirtualMachine v) => [.. v.Vhds.Select((path, number) => New("HardDiskDrive",
		("MaximumIOPS", v.MaximumIops.GetValueOrDefault(number)),
		("VMName", v.Name), ("Path", path), ("ControllerType", OnIde(v, path) ? "IDE" : "SCSI")))];

	static object[] DvdDrives(VirtualMachine v) =>
		HasDvd(v) ? [New("DvdDrive", ("VMName", v.Name), ("Path", v.Iso))] : nothing;

	static bool IsHidden(World w, VirtualMachine v) => w.Reads("hidden-vms") && w.Cluster.Resources.Any(r =>
		r.Vm == v.Id && r.Type == "Virtual Machine Configuration" && r.State == "Offline");

	static void StartVm(World w, Machine m, VirtualMachine v)
	{
		if (v.Vhd != "" && !File.Exists(Paths.Real(m, v.Vhd)))
			throw Refused.From("Win32 error 3", $"'{v.Name}' failed to start: {v.Vhd} was not found.");
		if (RoleOf(w, v) is ClusterGroup g)
			Bring(w, g);
		else if (v.State != "Running")
			Guests.Start(w, m, v);
	}

	// At a boot, those that the cluster knows nothing of.
	public static void AutoStart(World w, Machine m)
	{
		foreach (var v in m.Vms.Where(v => v.StartAction == "Start" && RoleOf(w, v) == null))
			try {
				StartVm(w, m, v);
			} catch (Refused e) {
				m.Events.Add(e.Message);
			}
	}

	static IEnumerable<object> LimitVhd(World w, Args a)
	{
		var v = FindVm(w, $"{a.Property("VMHardDiskDrive", "VMName")}");
		int number = v.Vhds.ToList().IndexOf($"{a.Property("VMHardDiskDrive", "Path")}");

		v.MaximumIops[number] = (ulong)a.Size("MaximumIOPS");
		return nothing;
	}

	static IEnumerable<object> AttachVhd(World w, Args a)
	{
		FindVm(w, a.Text("VMName")).Vhd = a.Flag("AllowUnverifiedPaths") || WinFile.Exists(a.Text("Path")) ? Paths.Full(a.Text("Path")) : throw new FileNotFoundException();
		return nothing;
	}

	static Machine Hypervisor(World w) => w.Me.Runs("vmms") ? w.Me : throw Refused.Guess("hyperv-stopped", "The Virtual Machine Management service is not running.");

	static VirtualSwitch FindSwitch(World w, string name) => Hypervisor(w).Switches.FirstOrDefault(s => Same(s.Name, name)) ??
		throw Refused.Guess("missing-switch", $"Hyper-V was unable to find a virtual switch with name \"{name}\".");

	static VirtualMachine FindVm(World w, string name) => Hypervisor(w).Vms.FirstOrDefault(v => Same(v.Name, name)) ??
		throw Refused.Guess("missing-vm", $"Hyper-V was unable to find a virtual machine with name \"{name}\".");

	static IEnumerable<object> NewVm(World w, Args a)
	{
		string vhd = a.Text("VHDPath", a.Text("NewVHDPath"));
		int generation = a.Has("Generation") ? a.Int("Generation") : 1;

		if (a.Has("NewVHDPath"))
			NewVhd(vhd, a.Size("NewVHDSizeBytes"));
		if (vhd != "" && !File.Exists(Paths.Real(vhd)))
			throw Refused.Guess("vm-no-vhd", $"The system cannot find the file '{vhd}'.");
		if (generation == 2 && vhd.EndsWith(".vhd", StringComparison.OrdinalIgnoreCase))
			throw Refused.Guess("old-vhd-new-firmware", "Generation 2 virtual machines do not start from a .vhd file.");
		var v = new VirtualMachine { Name = a.Text("Name"), Path = Paths.Full(a.Text("Path", w.Me.VmPath)), Vhd = vhd == "" ? "" : Paths.Full(vhd),
			Memory = a.Has("MemoryStartupBytes") ? (long)a.Size("MemoryStartupBytes") : 1 << 30, Generation = generation,
			Switch = a.Has("SwitchName") ? FindSwitch(w, a.Text("SwitchName")).Name : "", Version = w.Year >= 2025 ? "12.0" : w.Year >= 2022 ? "10.0" : w.Year >= 2019 ? "9.0" : w.Year >= 2016 ? "8.0" : "5.0" };
		Hypervisor(w).Vms.Add(v);
		return One(New("VirtualMachine", ("Name", v.Name), ("VMId", v.Id)));
	}
}
