// A LUN that grows, and the partition on it. A machine sees the old size until it rescans its disks.
using System.Collections.Generic;
using System.IO;
using System.Linq;

public static partial class Call
{
	static void AddGrowth()
	{
		acts["Resize-IscsiVirtualDisk"] = ResizeVirtualDisk;
		acts["Get-PartitionSupportedSize"] = (w, a) =>
			One(New("PartitionSupportedSize", ("SizeMax", FindRoom(w, a).Room)));
		acts["Resize-Partition"] = (w, a) => {
			var (part, room) = FindRoom(w, a);
			if (a.Size("Size") > room)
				throw Refused.Storage(40000, "Not enough available capacity.");
			part.Size = a.Size("Size");
			return nothing;
		};
	}

	static ulong SeenSize(World w, Disk d) => d.OldSize != 0 ? d.OldSize : w.Luns[d.Lun].Size;

	static IEnumerable<object> ResizeVirtualDisk(World w, Args a)
	{
		var disk = FindVirtualDisk(w, a.Text("Path"));
		var lun = w.Luns[disk.Lun];

		foreach (var d in w.Machines.SelectMany(m => m.Disks).Where(d => d.Lun == lun.Id))
			d.OldSize = SeenSize(w, d);
		disk.Size = lun.Size = a.Size("Size");
		using (var f = File.Open(lun.File, FileMode.Open, FileAccess.Write, FileShare.ReadWrite))
			f.SetLength((long)lun.Size);
		return nothing;
	}

	// A clustered disk is online on its owner only.
	static (Part Part, ulong Room) FindRoom(World w, Args a)
	{
		var d = FindDisk(w, a, "DiskNumber");

		if (d.Offline)
			throw Refused.Storage(41003, "The disk is offline.");
		var part = w.Luns[d.Lun].Parts.FirstOrDefault(p => p.Number == a.Int("PartitionNumber")) ??
			throw Refused.None("MSFT_Partition", "PartitionNumber", a.Int("PartitionNumber"));
		return (part, SeenSize(w, d) - (17 << 20));
	}
}
