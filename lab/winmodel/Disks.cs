// Disks, partitions and volumes, with the refusals of Windows' own storage module and what it never
// refuses but no file system survives: one disk online on two machines.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Text;

// What lies below a CIM object's words: the numbers, the same in every language.
public class CimObject
{
	public readonly Dictionary<string, CimValue> CimInstanceProperties = new(StringComparer.OrdinalIgnoreCase);
}

public class CimValue { public object Value; }

public static partial class Call
{
	const string BasicData = "{ebd0a0a2-b9e5-4433-87c0-68b6b72699c7}", Reserved = "{e3c9e316-0b5c-4db8-817d-f92df00215ae}";
	static readonly string[] styles = { "RAW", "MBR", "GPT" };

	static void AddDisks()
	{
		AddGrowth();
		acts["Get-Disk"] = GetDisk;
		acts["Set-Disk"] = SetDisk;
		acts["Update-HostStorageCache"] = (w, a) => { Rescan(w, w.Me); return nothing; };
		acts["Initialize-Disk"] = InitializeDisk;
		acts["Clear-Disk"] = ClearDisk;
		acts["New-Partition"] = NewPartition;
		acts["Get-Partition"] = (w, a) => {
			if (!a.Has("DiskNumber"))
				return OnlineParts(w).Select(p => ShowPart(w, p));
			var d = FindDisk(w, a, "DiskNumber");
			return d.Offline || World.Now < d.PartsFrom ? throw Refused.None("MSFT_Partition", "DiskNumber", d.Number) : w.Luns[d.Lun].Parts.Select(p => ShowPart(w, p));
		};
		acts["New-Volume"] = NewVolume;
		acts["Set-Partition"] = SetPartition;
		acts["Format-Volume"] = FormatVolume;
		acts["Get-Volume"] = (w, a) => !a.Has("DriveLetter") ? OnlineParts(w).Where(p => p.Type == BasicData).Select(p => ShowVolume(w, p))
			: LetterTaken(w, a.Text("DriveLetter")) ? One(New("MSFT_Volume", ("DriveLetter", a.Text("DriveLetter")))) : throw Refused.None("MSFT_Volume", "DriveLetter", a.Text("DriveLetter"));
		acts["Write-VolumeCache"] = (w, a) => LetterTaken(w, a.Text("DriveLetter")) ? nothing : throw Refused.None("MSFT_Volume", "DriveLetter", a.Text("DriveLetter"));
	}

	// A LUN that is added to a session shows once the machine looks again (a guess). It keeps the number that it got first.
	public static void Rescan(World w, Machine m)
	{
		m.Disks.ForEach(d => d.OldSize = 0);
		foreach (string id in ReachedLuns(w, m).Where(id => m.Disks.All(d => d.Lun != id)))
			m.Disks.Add(new Disk { Lun = id, Number = Enumerable.Range(1, 99).First(n => m.Disks.All(d => d.Number != n)) });
	}

	// Disks come and go with the sessions.
	public static List<Disk> VisibleDisks(World w, Machine m) =>
		m.Disks.Where(d => ReachedLuns(w, m).Contains(d.Lun)).ToList();

	static IEnumerable<Part> OnlineParts(World w) => VisibleDisks(w, w.Me).Where(d => !d.Offline).SelectMany(d => w.Luns[d.Lun].Parts);

	static Disk DiskOf(World w, Part p) => w.Me.Disks.First(d => w.Luns[d.Lun].Parts.Contains(p));

	static PSObject ShowVolume(World w, Part p) =>
		New("MSFT_Volume", ("DriveLetter", w.Me.Letters.GetValueOrDefault(p.Guid)), ("FileSystemLabel", p.Label),
			("FileSystem", p.FileSystem), ("Size", p.Size), ("SizeRemaining", p.Size));

	// What the storage module makes of a number, in the machine's language. The French words are a guess:
	// nobody could show a French server's.
	static string Word(World w, string word) => w.Language == "fr" ? word switch { "RAW" => "Brut", "Basic" => "De base", "Reserved" => "Réservé", _ => word } : word;

	static PSObject Show(CimObject below, string type, params (string, object)[] properties)
	{
		var o = new PSObject(below);

		o.TypeNames.Insert(0, "Microsoft.Management.Infrastructure.CimInstance#" + type);
		foreach (var (name, value) in properties)
			o.Properties.Add(new PSNoteProperty(name, Members.Typed(type, name, value)));
		return o;
	}

	// A disk that is shown as another node has it comes without a number.
	static PSObject ShowDisk(World w, Disk d, bool local = true)
	{
		var l = w.Luns[d.Lun];
		bool attached = w.Me.Attached.ContainsKey(d.Lun);
		object number = local ? d.Number : null;
		var below = new CimObject();

		below.CimInstanceProperties["PartitionStyle"] = new CimValue { Value = (ushort)Array.IndexOf(styles, l.Style) };
		return Show(below, "MSFT_Disk", ("Number", number), ("DiskNumber", number),
			("FriendlyName", "MSFT Virtual HD"),
			("Manufacturer", (attached ? ArrayVendor : "MSFT").PadRight(8)),
			("Model", (attached ? ArrayProduct : "Virtual HD").PadRight(16)),
			("Path", Managed(w, l) ? $@"\\?\Disk{l.Guid}"
				: $@"\\?\{(IsClaimed(w.Me, d) ? "mpio" : "scsi")}#disk&ven_model#{d.Number}"),
			("UniqueId", l.Id.ToUpperInvariant()), ("Size", SeenSize(w, d)),
			("PartitionStyle", Word(w, l.Style)), ("IsOffline", d.Offline), ("IsReadOnly", d.ReadOnly), ("IsClustered", Managed(w, l)),
			("Guid", l.Guid == "" ? null : l.Guid), ("BusType", attached ? "Fibre Channel" : "iSCSI"),
			("OperationalStatus", d.Offline ? "Offline" : "Online"));
	}

	static PSObject ShowPart(World w, Part p)
	{
		var below = new CimObject();
		below.CimInstanceProperties["GptType"] = new CimValue { Value = p.Type };
		string letter = w.Me.Letters.GetValueOrDefault(p.Guid);
		return Show(below, "MSFT_Partition", ("PartitionNumber", (uint)p.Number), ("DiskNumber", (uint)DiskOf(w, p).Number), ("DriveLetter", letter == null ? '\0' : letter[0]), ("Size", p.Size),
			("Type", Word(w, p.Type == BasicData ? "Basic" : "Reserved")), ("GptType", p.Type), ("Guid", p.Guid));
	}

	static IEnumerable<object> GetDisk(World w, Args a)
	{
		var disks = VisibleDisks(w, w.Me).SelectMany(d => OnEachPath(w.Me, d)).ToList();

		if (a.Has("iSCSISession")) {
			string id = a.Property("iSCSISession", "SessionIdentifier")?.ToString();
			disks = disks.Where(d => w.Me.Logins.Any(l => l.Id == id && LunsOf(w, l).Contains(d.Lun))).ToList();
		}
		if (a.Has("Number"))
			return One(ShowDisk(w, FindDisk(w, a, "Number")));
		if (w.Reads("local-disks") || !w.Me.Runs("ClusSvc") || w.Cluster == null)
			return disks.Select(d => ShowDisk(w, d));
		// In a cluster the storage cmdlets answer for all nodes.
		var owned = disks.Where(d => !w.Luns[d.Lun].Clustered || Holder(w, d.Lun) == w.Me).ToList();
		var others = w.Cluster.Nodes.Select(w.Find).Where(m => m != w.Me && m.Up).SelectMany(m =>
			VisibleDisks(w, m).Where(d => !w.Luns[d.Lun].Clustered || Holder(w, d.Lun) == m));
		if (w.Reads("missing-disks"))
			others = [];
		return owned.Select(d => ShowDisk(w, d)).Concat(others.Select(d => ShowDisk(w, d, false)));
	}

	static Machine Holder(World w, string lun)
	{
		string group = w.Cluster.Resources.First(r => r.Lun == lun).Group;
		return w.Find(w.Cluster.Groups.First(g => g.Name == group).Owner);
	}

	// Microsoft's pages have these cmdlets refuse an offline disk. In a real session they brought it online.
	static Disk Woken(World w, Disk d)
	{
		if (w.Reads("disks-come-online") && !Managed(w, w.Luns[d.Lun]))
			(d.Offline, d.ReadOnly) = (false, false);
		return d;
	}

	static Lun Initialize(World w, Disk d, string style)
	{
		var l = Ready(w, Woken(w, d), false);

		if (l.Style != "RAW")
			throw Refused.Storage(41001, "The disk has already been initialized.");
		l.Style = style;
		l.Guid = "{" + Guid.NewGuid() + "}";
		l.Parts.Add(new Part { Guid = "{" + Guid.NewGuid() + "}", Type = Reserved, Number = 1, Size = 16 << 20 });
		Sectors.Initialize(l);
		return l;
	}

	static IEnumerable<object> NewVolume(World w, Args a)
	{
		var l = Initialize(w, FindDisk(w, a, "DiskNumber"), "GPT");

		NewPartition(w, a);
		var part = l.Parts.Last();
		(part.FileSystem, part.Label) = (a.Text("FileSystem", "NTFS"), a.Text("FriendlyName"));
		Sectors.Empty(part);
		Sectors.Flush(l);
		return One(ShowVolume(w, part));
	}

	static Disk FindDisk(World w, Args a, string parameter) => VisibleDisks(w, w.Me).FirstOrDefault(d => d.Number == a.Int(parameter)) ??
		throw Refused.None("MSFT_Disk", parameter, a.Int(parameter));

	// A machine outside the cluster knows nothing of its disks.
	static bool Managed(World w, Lun l) => l.Clustered && w.Cluster.Nodes.Contains(w.Me.Name);

	// The order of MSFT_Disk's own refusals.
	static Lun Ready(World w, Disk d, bool initialized = true)
	{
		var l = w.Luns[d.Lun];

		if (Managed(w, l))
			throw Refused.Storage(41019,
				"The specified object is managed by the Microsoft Failover Clustering component.");
		if (initialized && l.Style == "RAW")
			throw Refused.Storage(41000, "The disk has not been initialized.");
		if (d.Offline)
			throw Refused.Storage(41003, "The disk is offline.");
		if (d.ReadOnly)
			throw Refused.Storage(41002, "The disk is read only.");
		return l;
	}

	static IEnumerable<object> SetDisk(World w, Args a)
	{
		var d = FindDisk(w, a, "Number");
		var l = w.Luns[d.Lun];

		if (w.Reads("set-disk-elsewhere") && w.Me.Runs("ClusSvc"))
			d = w.Cluster.Nodes.Select(w.Find).Where(m => m != w.Me && m.Up)
				.SelectMany(m => VisibleDisks(w, m))
				.FirstOrDefault(x => x.Lun == d.Lun, d);
		if (a.Has("IsReadOnly"))
			d.ReadOnly = a.Flag("IsReadOnly");
		if (!a.Has("IsOffline"))
			return nothing;
		if (Managed(w, l))
			throw Refused.Storage(40018, "The operation is not supported on a disk that is clustered.");
		SetOffline(w, d, a.Flag("IsOffline"));
		return nothing;
	}

	static void SetOffline(World w, Disk d, bool offline)
	{
		var l = w.Luns[d.Lun];

		d.Offline = offline;
		d.PartsFrom = World.Now.AddSeconds(0.5);
		var users = w.Machines.Where(m => m.Up && m.Disks.Any(x => x.Lun == d.Lun && !x.Offline)).Select(m => m.Name).ToList();
		if (users.Count > 1) {
			w.Accident($"a disk online on {string.Join(" and ", users)} at once: its file system is lost");
			l.Parts.ForEach(Sectors.Empty);
		}
		Sectors.Flush(l);
	}

	static IEnumerable<object> InitializeDisk(World w, Args a)
	{
		Initialize(w, FindDisk(w, a, "Number"), a.Text("PartitionStyle", "GPT"));
		return a.Flag("PassThru") ? One(ShowDisk(w, FindDisk(w, a, "Number"))) : nothing;
	}

	static IEnumerable<object> ClearDisk(World w, Args a)
	{
		var l = Ready(w, Woken(w, FindDisk(w, a, "Number")));

		if (l.Parts.Any(p => p.Type == BasicData) && !a.Flag("RemoveData"))
			throw Refused.Storage(41008, "The disk has data: -RemoveData has to be given.");
		foreach (var p in l.Parts.Where(p => Directory.Exists(World.Folder + "/volumes/" + p.Guid)))
			Directory.Delete(World.Folder + "/volumes/" + p.Guid, true);
		w.Machines.ForEach(m => l.Parts.ForEach(p => m.Letters.Remove(p.Guid)));
		l.Parts.Clear();
		(l.Style, l.Guid) = ("RAW", "");
		Sectors.Clear(l);
		return nothing;
	}

	static bool LetterTaken(World w, string letter) => letter.Equals("C", StringComparison.OrdinalIgnoreCase) || w.Me.Letters.Any(x => x.Value == letter.ToUpperInvariant() &&
		VisibleDisks(w, w.Me).Any(d => !d.Offline && w.Luns[d.Lun].Parts.Any(p => p.Guid == x.Key)));

	static void Letter(World w, Part p, string letter)
	{
		if (LetterTaken(w, letter))
			throw Refused.Storage(42002, "The requested access path is already in use.");
		w.Me.Letters[p.Guid] = letter.ToUpperInvariant();
	}

	static IEnumerable<object> NewPartition(World w, Args a)
	{
		var l = Ready(w, FindDisk(w, a, "DiskNumber"));
		var p = new Part { Guid = "{" + Guid.NewGuid() + "}", Type = BasicData, Number = l.Parts.Count + 1, Size = l.Size - (17 << 20) };

		if (l.Parts.Any(x => x.Type == BasicData))
			throw Refused.Storage(40000, "Not enough available capacity.");
		if (a.Has("DriveLetter") || a.Flag("AssignDriveLetter"))
			Letter(w, p, a.Text("DriveLetter", Enumerable.Range('D', 23).Select(c => $"{(char)c}").First(c => !w.Me.Letters.ContainsValue(c))));
		l.Parts.Add(p);
		return One(ShowPart(w, p));
	}

	static IEnumerable<object> SetPartition(World w, Args a)
	{
		var l = Ready(w, FindDisk(w, a, "DiskNumber"));
		Letter(w, l.Parts.First(p => p.Number == a.Int("PartitionNumber")), a.Text("NewDriveLetter"));
		return nothing;
	}

	static IEnumerable<object> FormatVolume(World w, Args a)
	{
		var part = OnlineParts(w).FirstOrDefault(p => p.Guid.Equals(a.Property("Partition", "Guid")) || Same(a.Text("DriveLetter"), w.Me.Letters.GetValueOrDefault(p.Guid))) ??
			throw Refused.None("MSFT_Volume", "DriveLetter", a.Text("DriveLetter"));
		var l = Ready(w, DiskOf(w, part));

		(part.FileSystem, part.Label) = (a.Text("FileSystem", "NTFS"), a.Text("NewFileSystemLabel"));
		Sectors.Empty(part);
		Sectors.Flush(l);
		return One(ShowVolume(w, part));
	}
}
