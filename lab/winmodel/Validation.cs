// Test-Cluster: each test looks at the world. It never fails as a command: a warning for each test that has
// something to say, then the verdict. Guesses: the words for a failure, in French, and that a verdict without
// remarks is only told with -Verbose.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;

public static partial class Call
{
	record Test(string Category, string Name, string French, bool Fatal, bool Good);

	static List<Test> Tests(World w, List<Machine> nodes, List<Lun> luns)
	{
		bool Alike(Func<Machine, string> what) => nodes.Select(what).Distinct().Count() == 1;
		var shared = luns.Where(l => nodes.All(m => VisibleDisks(w, m).Any(d => d.Lun == l.Id))).ToList();

		return new() {
			new("System Configuration", "Validate Active Directory Configuration", "Valider la configuration d'Active Directory", true,
				nodes.All(m => w.Accounts.Any(a => Same(a.Name, m.Name) && a.Enabled))),
			new("Hyper-V Configuration", "Validate Matching Processor Manufacturers", "Valider les fabricants de processeurs", true, Alike(m => m.CpuMaker)),
			new("Hyper-V Configuration", "Validate Virtual Switches", "Valider les commutateurs virtuels", false,
				Alike(m => string.Join(",", m.Switches.Select(s => s.Name).Order()))),
			new("Network", "Validate Network Communication", "Valider la communication réseau", false,
				nodes.All(m => m.Nics.Where(n => n.Use != "storage").Select(n => n.Network).Except(m.Cut).Count() > 1)),
			new("Storage", "Validate SCSI-3 Persistent Reservation", "Valider la réservation persistante SCSI-3", shared.Count > 0,
				shared.Count > 0 && shared.All(l => w.Machines.First(m => m.VirtualDisks.Any(d => d.Lun == l.Id)).Reservations == "kept")),
		};
	}

	static IEnumerable<object> TestCluster(World w, Args a)
	{
		var nodes = a.List("Node").DefaultIfEmpty(w.Me.Name).Select(n => Reach(w, n)).ToList();
		var luns = !a.Has("Disk") ? w.Luns.Values.Where(l => !l.Clustered).ToList() : a.List("Disk").Select(d =>
			w.Luns.Values.FirstOrDefault(l => l.Guid.Trim('{', '}') == d) ??
			throw Refused.From("page of Test-Cluster: -Disk", $"No disk has the identifier {d}.")).ToList();
		var all = Tests(w, nodes, luns);
		var chosen = all.Where(t => (!a.Has("Include") || a.List("Include").Contains(t.Category)) && !a.List("Ignore").Contains(t.Category)).ToList();
		var bad = chosen.Where(t => !t.Good).ToList();
		bool partly = chosen.Count < all.Count;
		string path = a.Text("ReportName", @"C:\Validation Report") + ".htm";

		File.WriteAllText(Paths.Real(path), "<html><body>A report of the MODEL of Windows" +
			string.Concat(chosen.Select(t => $"<p>{t.Name}: {(t.Good ? "Success" : t.Fatal ? "Failed" : "Warning")}</p>")) + "</body></html>");
		foreach (var t in bad)
			a.Cmdlet.WriteWarning(w.Language == "fr" ? $"{t.Category} - {t.French} : le test a signalé {(t.Fatal ? "un échec" : "des avertissements")}."
				: $"{t.Category} - {t.Name}: The test reported {(t.Fatal ? "failure" : "some warnings")}..");
		if (bad.Count == 0 && !partly)
			a.Cmdlet.WriteVerbose("\nTest Result:\nClusterApproved");
		else
			a.Cmdlet.WriteWarning("\nTest Result:\n" + (partly ? "HadUnselectedTests, " : "") +
				(bad.Any(t => t.Fatal) ? "ClusterNotApproved" : "ClusterConditionallyApproved"));
		return One(New("FileInfo", ("FullName", path)));
	}
}
