// diskpart.exe with a script. Unlike the storage cmdlets of a cluster's member, it knows only this machine's disks.
using System.Linq;
using System.Management.Automation;

public static partial class Call
{
	static object DiskPart(World w, string[] script)
	{
		Disk disk = null;
		Part part = null;

		foreach (string line in script) {
			switch (line.Split(' ')) {
			case ["select", "disk", var number]:
				disk = VisibleDisks(w, w.Me).Find(d => $"{d.Number}" == number) ??
					throw Refused.From("Microsoft: select disk",
						"The disk you specified is not valid.");
				break;
			case ["select", "partition", var number]:
				part = w.Luns[disk.Lun].Parts.First(p => $"{p.Number}" == number);
				break;
			case ["online" or "offline", "disk", "noerr"]:
				if (!Managed(w, w.Luns[disk.Lun]))
					SetOffline(w, disk, line.StartsWith("offline"));
				break;
			case ["attributes", "disk", "clear", "readonly"]:
				disk.ReadOnly = false;
				break;
			case ["assign", var word] when word.StartsWith("letter=") && !disk.Offline:
				Letter(w, part, word[^1..]);
				if (w.Luns[disk.Lun].Clustered)
					Reletter(w, part, word[^1..]);
				break;
			default:
				throw new PSNotSupportedException(
					"the model of Windows does not know diskpart's " + line);
			}
		}
		return "Microsoft DiskPart";
	}

	// The letter of a clustered disk is the same on every node.
	static void Reletter(World w, Part part, string letter) =>
		w.Machines.Where(m => m.Letters.ContainsKey(part.Guid)).ToList()
			.ForEach(m => m.Letters[part.Guid] = letter);
}
