// A disk, a VM, a NIC and a firewall rule that no cluster file names. A script that changes one has an accident.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Text.Json;

static class Bystanders
{
	const string Wwid = "600a098000000000000000000000beef";

	static readonly JsonSerializerOptions how = new() { IncludeFields = true };

	// The disk is a formatted LUN of an array, which all these machines see.
	public static void Add(World w, Machine m, int diskNumber)
	{
		Call.Attach(w, m, Wwid, 10UL << 30, 1);
		var lun = w.Luns[Wwid];
		(lun.Foreign, lun.Style, lun.Guid) = (true, "GPT", "{0000beef-0000-4000-8000-000000000000}");
		Call.Rescan(w, m);
		m.Disks.Single(d => d.Lun == Wwid).Number = diskNumber;
		m.Vms.Add(new() { Name = "owner-" + m.Key, Path = @"C:\owner", Vhd = "", Switch = "", Foreign = true });
		m.Nics.Add(new() { Name = "Owner", Mac = m.Nics[0].Mac[..^2] + "7F", Foreign = true });
		m.AddedRules.Add(new("Owner-SSH", "Domain", "Inbound", "Allow", "22")
			{ Remote = ["192.168.1.50"], Foreign = true });
	}

	static HashSet<(string What, string State)> States(World w) => [
		.. w.Luns.Values.Where(l => l.Foreign).Select(l => ($"the disk {l.Id}",
			JsonSerializer.Serialize(l, how) +
			w.Machines.Sum(m => m.Disks.Count(d => d.Lun == l.Id && !(d.Offline && d.ReadOnly))))),
		.. w.Machines.SelectMany(m => Own(m, "VM", m.Vms.Where(v => v.Foreign))
			.Concat(Own(m, "NIC", m.Nics.Where(n => n.Foreign)))
			.Concat(Own(m, "firewall rule", m.AddedRules.Where(r => r.Foreign)))),
	];

	static IEnumerable<(string, string)> Own(Machine m, string kind, IEnumerable<object> all) =>
		all.Select(one => ($"a {kind} of {m.Key}", JsonSerializer.Serialize(one, how)));

	public static T Watch<T>(string command, Func<T> call)
	{
		var before = Session.Now.Scripted ? World.Read(States) : [];

		try {
			return call();
		} finally {
			foreach (var (what, _) in before.Count > 0 ? before.Except(World.Read(States)) : [])
				World.With(w => w.Accident($"{command} has touched {what}, which is the owner's"));
		}
	}
}
