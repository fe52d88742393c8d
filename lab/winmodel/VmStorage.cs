// Growing and moving a VM's disks, and what its role depends on. docs/dev/winmodel.md has the sources.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Threading;

public static partial class Call
{
	const int HeldPercent = 40;                 // where the control `copies held` stops a storage move

	static void AddVmStorage()
	{
		acts["Resize-VHD"] = ResizeVhd;
		acts["Move-VMStorage"] = (_, a) => MoveStorage(a);
		acts["Move-ClusterResource"] = MoveResource;
		acts["Update-ClusterVirtualMachineConfiguration"] = (w, a) => {
			if (!w.Reads("stale-dependencies"))
				SetDependencies(w, Hypervisor(w).Vms.First(v => v.Id == a.Text("VMId")));
			return nothing;
		};
		acts["Get-ClusterResourceDependency"] = (w, a) => {
			var needs = Here(w).Resources.First(r => r.Name == a.Text("Resource")).Needs;
			var names = w.Cluster.Resources.Where(r => needs.Contains(r.Id)).Select(r => $"([{r.Name}])");
			return One(New("ClusterResourceDependency",
				("DependencyExpression", string.Join(" and ", names))));
		};
	}

	static bool OnIde(VirtualMachine v, string path) => v.Generation == 1 && Same(path, v.Vhd);

	static IEnumerable<object> ResizeVhd(World w, Args a)
	{
		string path = Paths.Full(a.Text("Path"));
		string[] lines = ReadVhd(path);
		var v = w.Machines.SelectMany(m => m.Vms)
			.FirstOrDefault(v => v.Active && v.Vhds.Any(x => Same(x, path)));

		if (v != null && OnIde(v, path))
			throw Refused.From("page of Resize-VHD", "The disk is on IDE, and its VM is online.");
		if (v != null && (!w.Me.Vms.Contains(v) || lines[0] != "vhdxfile"))
			throw Refused.Guess("resize-in-use", "The file is being used by another process.");
		if (a.Size("SizeBytes") < ulong.Parse(lines[1]) || lines[2] != "")
			w.Accident($"{path} was shrunk, or resized although it has a checkpoint");
		Rewrite(path, 1, a.Text("SizeBytes"));
		return nothing;
	}

	static void ReplaceVhds(VirtualMachine v, Func<string, string> by) =>
		(v.Vhd, v.MoreVhds) = (v.Vhd == "" ? "" : by(v.Vhd), [.. v.MoreVhds.Select(by)]);

	// --- the storage move ---

	static IEnumerable<string> Chain(string path) => path == "" ? [] : Chain(ReadVhd(path)[2]).Prepend(path);

	// A cancelled move deletes its incomplete copies. A power cut leaves them behind.
	static IEnumerable<object> MoveStorage(Args a)
	{
		string folder = Paths.Full(a.Text("DestinationStoragePath"));
		string Copy(string path) => WinPath.Combine(folder, "Virtual Hard Disks", WinPath.GetFileName(path));
		var v = World.Read(w => NotMoving(VmGiven(w, a)));
		var files = v.Vhds.SelectMany(Chain).Where(x => !Same(x, Copy(x))).ToList();

		if (files.Select(Copy).Any(WinFile.Exists))
			throw Refused.From("Win32 error 80", "Storage migration failed: The file exists.");
		WinDirectory.CreateDirectory(Copy(""));
		files.ForEach(x => WinFile.WriteAllText(Copy(x), "incomplete"));
		World.With(_ => v.Moving = true);
		a.Cmdlet.WriteProgress(new(0, "Move-VMStorage", "Moving") { PercentComplete = HeldPercent });
		while (World.Read(w => w.CopiesHeld && v.Moving))
			Thread.Sleep(100);
		if (!World.Read(w => w.Me.Up))
			return nothing;
		if (!v.Moving) {
			files.ForEach(x => WinFile.Delete(Copy(x)));
			throw Refused.Guess("storage-move", "The operation was canceled.");
		}
		World.With(w => {
			foreach (string file in files) {
				string parent = ReadVhd(file)[2];
				WinFile.Replace(file, Copy(file), null);
				if (parent != "")
					Rewrite(Copy(file), 2, Copy(parent));
			}
			ReplaceVhds(v, Copy);
			v.Checkpoints.ForEach(c => c.Vhds = [.. c.Vhds.Select(Copy)]);
			(v.Path, v.Moving) = (folder, false);
			if (RoleOf(w, v) is { } g && DisksOf(w, v).Any(r => !r.Shared && r.Group != g.Name))
				w.Accident($"{v.Name} was moved to a disk that does not fail over with it");
		});
		return nothing;
	}

	static void Rewrite(string vhd, int line, string text)
	{
		string[] lines = WinFile.ReadAllLines(vhd);

		lines[line] = text;
		File.WriteAllLines(Paths.Real(vhd), lines);
	}

	static VirtualMachine NotMoving(VirtualMachine v) => v is not { Moving: true } ? NotLocked(v)
		: throw Refused.Guess("storage-move", $"The storage of '{v.Name}' is being moved.");

	static IEnumerable<object> MigrationJobs(World w) => Hypervisor(w).Vms.Where(v => v.Moving).Select(v =>
		New("Msvm_MigrationJob", ("VirtualSystemName", v.Id.ToUpperInvariant()), ("JobType", 307),
			("JobState", 4), ("PercentComplete", HeldPercent)));

	static IEnumerable<object> TerminateJob(World w, Args a)
	{
		if (((System.Collections.IDictionary)a["Arguments"])["RequestedState"] is not (ushort)4)
			throw new PSNotSupportedException("the model of Windows can only terminate a job");
		w.Me.Vms.First(v => Same(v.Id, (string)a.Property("InputObject", "VirtualSystemName"))).Moving = false;
		return One(New("CimMethodResult", ("ReturnValue", 0u)));
	}

	// --- dependencies ---

	static List<ClusterResource> DisksOf(World w, VirtualMachine v) => w.Cluster.Resources.FindAll(r =>
		v.Vhds.Append(v.Path).Append(v.Iso).Any(path => path != "" && LunAt(w, w.Me, path)?.Id == r.Lun));

	static void SetDependencies(World w, VirtualMachine v)
	{
		var r = w.Cluster.Resources.First(r => r.Vm == v.Id && r.Type == "Virtual Machine Configuration");
		var ids = DisksOf(w, v).ToLookup(disk => disk.Shared, disk => disk.Id);

		r.Needs = [.. ids[false]];
		r.Parameters["DependsOnSharedVolumes"] = string.Join(" ", ids[true]);
	}

	static IEnumerable<object> MoveResource(World w, Args a)
	{
		var r = Resource(w, a);
		var to = w.Cluster.Groups.First(g => Same(g.Name, a.Text("Group")));

		if (r.Group == to.Name || r.State == "Online" && GroupOf(w, r).Owner != to.Owner)
			throw Refused.From("MS-CMRP ApiChangeResourceGroup", "It is online, or in that group.");
		if (w.Cluster.Resources.Any(x => x.Needs.Contains(r.Id)))
			w.Accident($"the disk {r.Name} took a VM along to the group {to.Name}");
		r.Group = to.Name;
		Hold(w);
		return One(new ResourceView(r, w));
	}
}
