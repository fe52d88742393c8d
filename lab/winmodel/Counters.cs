// Raw performance counters. Each grows at a steady rate, so that a test knows the figures.
using System;
using System.Collections.Generic;
using System.Linq;

public static partial class Call
{
	static ulong Grown(double perSecond) =>
		(ulong)((DateTime.UtcNow - DateTime.UnixEpoch).TotalSeconds % 1e7 * perSecond);

	static object Traffic(string name, string instance) => New(name, ("Name", instance),
		("BytesReceivedPersec", Grown(3000)), ("BytesSentPersec", Grown(1000)));

	static IEnumerable<object> RawCounters(World w, string name) => name.Split('_')[^1] switch {
		"HyperVVirtualStorageDevice" => Hypervisor(w).Vms.Where(v => v.Active).SelectMany(v => v.Vhds)
			.Select(path => New(name, ("Name", path.Replace('\\', '-')),
				("ReadBytesPersec", Grown(200000)), ("WriteBytesPersec", Grown(100000)))),
		"HyperVVirtualNetworkAdapter" => Hypervisor(w).Vms.Where(v => v.Active).Select(v =>
			Traffic(name, $"{v.Name}_Network Adapter_{v.Id.ToUpperInvariant()}--{Guid.Empty}")),
		"NetworkInterface" => w.Me.Nics.Select(nic => Traffic(name, nic.Name)),
		"PhysicalDisk" => w.Me.Disks.Select(d => d.Number.ToString()).Append("_Total")
			.Select(instance => New(name, ("Name", instance), ("DiskReadBytesPersec", Grown(400000)),
				("DiskWriteBytesPersec", Grown(200000)), ("DiskTransfersPersec", (uint)Grown(100)),
				("PercentDiskTime", Grown(2000000)))),
		_ => throw Refused.From("WBEM_E_INVALID_CLASS", "Invalid class"),
	};
}
