// What follows when storage is lost or full: paths, failed volumes, paused VMs. docs/dev/winmodel.md has the sources.
using System;
using System.Collections;
using System.Collections.Generic;
using System.IO;
using System.Linq;

public class WinDrive(string letter)
{
	Lun Lun => World.Read(w => Call.LunAt(w, w.Me, Name)) ?? throw new DriveNotFoundException();

	public string Name { get; } = letter[..1].ToUpperInvariant() + @":\";
	public DriveType DriveType => DriveType.Fixed;
	public bool IsReady => Name[0] == 'C' || WinDirectory.Exists(Name);
	public long TotalSize => Name[0] == 'C' ? 128L << 30 : (long)Lun.Parts.Last().Size;
	public long TotalFreeSpace => Name[0] == 'C' ? World.Read(w => w.Me.Free) : (long)Call.FreeSpace(Lun);

	public static WinDrive[] GetDrives() =>
		World.Read(w => w.Me.Letters.Values.Prepend("C").Select(x => new WinDrive(x)).ToArray());
}

public static partial class Call
{
	const ulong PauseBelowBytes = 200 << 20;
	const int PauseTimeoutSeconds = 1800;

	static void AddStorage()
	{
		AddArrays();
		acts["Get-MSDSMAutomaticClaimSettings"] = (w, a) =>
			One(new Hashtable { ["iSCSI"] = w.Me.Claims, ["SAS"] = false });
		acts["Enable-MSDSMAutomaticClaim"] = (w, a) => {
			w.Me.Claims |= a.Text("BusType") == "iSCSI";
			w.Me.Mpio |= w.Me.Claims && w.Me.Logins.Count == 0;
			return nothing;
		};
	}

	// A NAS has no cable of its own in the model, so the initiator's is found by its subnet.
	static bool Leads(World w, Machine m, string portal) => Server(w, portal) is { Frozen: false } server &&
		!server.Cut.Contains(CardAt(server, portal).Network) &&
		!m.Nics.Any(n => m.Cut.Contains(n.Network) && n.Addresses.Any(x =>
			!x.Contains(':') && Subnet(x) == Subnet(portal + "/" + x.Split('/')[1])));

	static bool IsUp(World w, IscsiLogin l) =>
		l.Connected && Leads(w, w.Machines.First(m => m.Logins.Contains(l)), l.Portal);

	public static bool Sees(World w, Machine m, string lun) => VisibleDisks(w, m).Any(d => d.Lun == lun);

	public static ulong FreeSpace(Lun l) => l.Parts.Last().Size - l.Used;

	public static Lun LunAt(World w, Machine m, string path) => SharedVolumeOf(w, path) is { } r ? w.Luns[r.Lun]
		: w.Luns.Values.FirstOrDefault(l => l.Parts.Any(p => m.Letters.GetValueOrDefault(p.Guid) == path[..1]));

	static ClusterGroup GroupOf(World w, ClusterResource r) => w.Cluster.Groups.First(g => g.Name == r.Group);

	// Every member reaches a shared volume as long as its owner does.
	public static bool HasStorage(World w, Machine m, VirtualMachine v) => v.Vhds
		.Select(path => w.Cluster?.Resources.Find(r => r.Lun == LunAt(w, m, path)?.Id))
		.All(r => r == null || r.State != "Failed" && !(r.Shared && r.State == "Offline") &&
			FreeSpace(w.Luns[r.Lun]) >= PauseBelowBytes &&
			(Sees(w, m, r.Lun) || r.Shared && Sees(w, w.Find(GroupOf(w, r).Owner), r.Lun)));

	// A shared volume goes to a node that has its disk at once, any other disk after the time-out.
	static void WatchDisk(World w, ClusterResource r, List<Machine> members)
	{
		var g = GroupOf(w, r);
		var able = members.FindAll(m => Sees(w, m, r.Lun));

		if (able.Any(m => m.Name == g.Owner)) {
			(r.State, r.LostSince) = ("Online", null);
			return;
		}
		r.LostSince ??= World.Now;
		bool late = r.LostSince.Value.AddSeconds(w.Machines.Min(m => m.HoldSeconds)) <= World.Now;
		if (able.Count > 0 && g.Kind != "VirtualMachine" && (r.Shared || late))
			Move(w, g, able[0].Name);
		else if (late && Destination(w, g, able) != null)
			Failover.Take(w, g, able);
		else if (late)
			r.State = "Failed";
	}

	static void WatchVm(World w, Machine m, VirtualMachine v)
	{
		bool fed = HasStorage(w, m, v);

		if (v.State == (fed ? "PausedCritical" : "Running")) {
			(v.State, v.PausedSince) = fed ? ("Running", null) : ("PausedCritical", (DateTime?)World.Now);
			Guests.Silence(v.Name, !fed);
		} else if (v.State == "PausedCritical" && v.PausedSince?.AddSeconds(PauseTimeoutSeconds) <= World.Now) {
			Guests.Stop(w, v);
			if (RoleOf(w, v) is ClusterGroup g)
				g.State = "Failed";
		}
	}

	public static void WatchStorage(World w, List<Machine> members)
	{
		foreach (var r in w.Cluster.Resources.FindAll(r => r.Lun != "" && r.State != "Offline"))
			if (members.Any(m => m.Name == GroupOf(w, r).Owner))
				WatchDisk(w, r, members);
		foreach (var m in members)
			m.Vms.ForEach(v => WatchVm(w, m, v));
	}

	public static void Fill(World w, string resource, ulong freeMib)
	{
		var l = w.Luns[w.Cluster.Resources.First(r => r.Name == resource).Lun];

		l.Used = l.Parts.Last().Size - Math.Min(l.Parts.Last().Size, freeMib << 20);
	}
}
