// Arrays: LUNs on Fibre Channel, MPIO's claim of them, and a NAS with several ports.
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;

public static partial class Call
{
	const string ArrayVendor = "MODEL", ArrayProduct = "FC Array";

	static void AddArrays()
	{
		static PSObject Entry(string[] id) =>
			New("MSFT_MSDSMSupportedHW", ("VendorId", id[0]), ("ProductId", id[1]));

		acts["Get-MSDSMSupportedHW"] = (w, a) => w.Me.MpioHardware.Select(Entry);
		acts["New-MSDSMSupportedHW"] = (w, a) => {
			w.Me.MpioHardware.Add([a.Text("VendorId"), a.Text("ProductId")]);
			return One(Entry(w.Me.MpioHardware.Last()));
		};
		// Its help says that a restart may be needed. Here that is so on hv-2, to have both in one cluster.
		acts["Update-MPIOClaimedHW"] = (w, a) => {
			if (w.Me.Key == "hv-2")
				throw Refused.From("page of Update-MPIOClaimedHW", "A restart is required.");
			ClaimArray(w.Me);
			return nothing;
		};
	}

	public static void ClaimArray(Machine m) =>
		m.ArrayClaimed = m.MpioHardware.Any(id => id is [ArrayVendor, ArrayProduct]);

	public static void Attach(World w, Machine m, string wwid, ulong size, int paths)
	{
		if (!w.Luns.ContainsKey(wwid)) {
			var lun = NewLun(w, Path.Combine(World.Folder, "disks", wwid), size);

			w.Luns.Remove(lun.Id);
			w.Luns[lun.Id = wwid] = lun;
		}
		m.Attached[wwid] = paths;
	}

	static IEnumerable<string> ReachedLuns(World w, Machine m) =>
		m.Logins.SelectMany(l => LunsOf(w, l)).Concat(m.Attached.Where(x => x.Value > 0).Select(x => x.Key));

	static bool IsClaimed(Machine m, Disk d) => m.Attached.ContainsKey(d.Lun) ? m.ArrayClaimed : m.Mpio;

	static IEnumerable<Disk> OnEachPath(Machine m, Disk d) => Enumerable
		.Range(1, IsClaimed(m, d) ? 0 : m.Attached.GetValueOrDefault(d.Lun, 1) - 1)
		.Select(path => new Disk { Lun = d.Lun, Number = d.Number + 100 * path }).Prepend(d);

	public static void BoxPort(Machine box, string address, string iqn)
	{
		if (iqn == "closed") {
			box.ClosedPortals.Add(address);
			return;
		}
		box.Nics[0].Addresses.Add(address + "/32");
		box.PortalIqns[address] = iqn;
		if (box.Targets.All(t => t.Iqn != iqn))
			box.Targets.Add(new IscsiTarget {
				Name = iqn, Iqn = iqn, Initiators = { "IQN:*" }, Luns = new(box.Targets[0].Luns) });
	}
}
