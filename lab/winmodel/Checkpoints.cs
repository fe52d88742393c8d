// Checkpoints and their merges, and backup software that locks a VM. docs/dev/winmodel.md has the sources.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;

public class Checkpoint
{
	public string Id = Guid.NewGuid().ToString(), Name, Type;
	public DateTime Made = DateTime.Now;
	public List<string> Vhds = new();           // the files that it has frozen
	public string Number = "";                  // the guest's last write
	public long Memory;
	public int Processors;
	public Dictionary<int, int> Vlans = new();
}

public static partial class Call
{
	const int MergeSeconds = 2;

	static void AddCheckpoints()
	{
		acts["Checkpoint-VM"] = (w, a) => {
			var v = NotMoving(VmGiven(w, a));
			if (v.CheckpointType == "ProductionOnly" && v.Active && v.Guest == "hung")
				throw Refused.From("Microsoft: Using checkpoints", "The guest could not be quiesced.");
			Freeze(v, a.Text("SnapshotName", v.Name), "Standard");
			return nothing;
		};
		acts["Get-VMSnapshot"] = (w, a) => VmNamed(w, a).Checkpoints.Select(c => New("VMSnapshot", ("Id", c.Id),
			("VMId", VmNamed(w, a).Id), ("Name", c.Name), ("SnapshotType", c.Type),
			("CreationTime", c.Made), ("MemoryStartup", c.Memory), ("ProcessorCount", c.Processors),
			("HardDrives", c.Vhds.Select(path => New("HardDiskDrive", ("Path", path))).ToArray())));
		acts["Remove-VMSnapshot"] = (w, a) => {
			var (v, c) = CheckpointGiven(w, a);
			Merge(v, c);
			return nothing;
		};
		acts["Restore-VMSnapshot"] = Revert;
		acts["Remove-VMSavedState"] = (w, a) => { VmGiven(w, a).State = "Off"; return nothing; };
	}

	static (VirtualMachine, Checkpoint) CheckpointGiven(World w, Args a)
	{
		var v = Hypervisor(w).Vms.First(v => v.Id == $"{a.Property("VMSnapshot", "VMId")}");

		return (NotLocked(v), v.Checkpoints.First(c => c.Id == $"{a.Property("VMSnapshot", "Id")}"));
	}

	static VirtualMachine NotLocked(VirtualMachine v) => v is not { Locked: true } ? v
		: throw Refused.From("KB 2964439", $"'{v.Name}' is being backed up, and is locked.");

	static string NumbersOf(VirtualMachine v) => Path.Combine(World.Folder, "numbers." + v.Name);

	static string ChildOf(string parent)
	{
		string first = Chain(parent).Last();
		string child = $"{first[..first.LastIndexOf('.')]}_{Guid.NewGuid()}.avhdx";

		NewVhd(child, ulong.Parse(ReadVhd(parent)[1]), parent);
		return child;
	}

	static void Freeze(VirtualMachine v, string name, string type)
	{
		v.Checkpoints.Add(new() { Name = name, Type = type, Vhds = [.. v.Vhds],
			Memory = v.Memory, Processors = v.Processors, Vlans = new(v.Vlans),
			Number = File.Exists(NumbersOf(v)) ? File.ReadAllText(NumbersOf(v)) : "" });
		ReplaceVhds(v, ChildOf);
	}

	static IEnumerable<object> Revert(World w, Args a)
	{
		var (v, c) = CheckpointGiven(w, a);

		Guests.Stop(w, v);
		if (c.Memory > 0) // the saved model of an earlier release has no settings in its checkpoints
			(v.Memory, v.Processors, v.Vlans) = (c.Memory, c.Processors, new(c.Vlans));
		v.MoreVhds.RemoveAll(top => !Chain(top).Any(c.Vhds.Contains));
		ReplaceVhds(v, top => {
			string frozen = Chain(top).First(c.Vhds.Contains);
			WinFile.Delete(top);
			return ChildOf(frozen);
		});
		File.WriteAllText(NumbersOf(v), c.Number);
		return nothing;
	}

	// Each frozen file takes in its child. The files change at once, and the VM reports the merge for a while.
	static void Merge(VirtualMachine v, Checkpoint c)
	{
		v.Checkpoints.Remove(c);
		v.MergesUntil = World.Now.AddSeconds(MergeSeconds);
		ReplaceVhds(v, top => {
			var chain = Chain(top).ToList();
			int at = chain.FindIndex(c.Vhds.Contains);
			if (at < 1)
				return top;
			WinFile.Delete(chain[at - 1]);
			foreach (var later in v.Checkpoints)
				later.Vhds = [.. later.Vhds.Select(x => x == chain[at - 1] ? chain[at] : x)];
			if (at > 1)
				Rewrite(chain[at - 2], 2, chain[at]);
			return at > 1 ? top : chain[at];
		});
	}

	static string[] OperationalStatus(VirtualMachine v) => v.Moving ? ["Ok", "StorageMigrationPhaseOne"]
		: v.Locked ? ["Ok", "BackingUpVirtualMachine"] : v.Merges ? ["Ok", "MergingDisks"] : ["Ok"];

	// A backup that fails leaves its checkpoint, which is two days old by then.
	public static void BackUp(World w, VirtualMachine v, string how)
	{
		var own = v.Checkpoints.Find(c => c.Type == "Recovery");

		v.Locked = how == "begins";
		Session.On(w.Machines.First(m => m.Vms.Contains(v)).Key, () => {
			if (how == "begins")
				Freeze(v, "Backup of " + v.Name, "Recovery");
			else if (how == "fails")
				own.Made = own.Made.AddDays(-2);
			else
				Merge(v, own);
			if (how == "merges")
				v.MergesUntil = World.Now.AddHours(1);
		});
	}
}
