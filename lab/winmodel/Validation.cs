// Test-Cluster: each test looks at the world. It never fails as a command: it writes a warning for each test that has
// something to say, then its last words, and returns a report with a row for each test.
// Guesses: the French texts, the last word after a failure, and the name of a failed row's icon.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;

public static partial class Call
{
	record Test(string Category, string Name, bool Fatal, bool Good);

	static List<Test> Tests(World w, List<Machine> nodes, List<Lun> luns)
	{
		bool Alike(Func<Machine, string> what) => nodes.Select(what).Distinct().Count() == 1;
		bool Keeps(Lun l) => w.Machines.First(m => m.Attached.ContainsKey(l.Id) ||
			m.VirtualDisks.Any(d => d.Lun == l.Id)).Reservations == "kept";
		bool Redundant(Machine m) =>
			m.Nics.Where(n => n.Use != "storage").Select(n => n.Network).Except(m.Cut).Count() > 1;
		string Text(string english, string french) => w.Language == "fr" ? french : english;
		var shared = luns.Where(l => nodes.All(m => VisibleDisks(w, m).Any(d => d.Lun == l.Id))).ToList();
		string hyperv = Text("Hyper-V Configuration", "Configuration Hyper-V");

		return new() {
			new(Text("System Configuration", "Configuration du système"),
				Text("Validate Active Directory Configuration",
					"Valider la configuration d'Active Directory"),
				true, nodes.All(m => w.Accounts.Any(a => Same(a.Name, m.Name) && a.Enabled))),
			new(hyperv,
				Text("Validate Matching Processor Manufacturers",
					"Valider les fabricants de processeurs"),
				true, Alike(m => m.CpuMaker)),
			new(hyperv, Text("Validate Virtual Switches", "Valider les commutateurs virtuels"),
				false, Alike(m => string.Join(",", m.Switches.Select(s => s.Name).Order()))),
			new(Text("Network", "Réseau"),
				Text("Validate Network Communication", "Valider la communication réseau"),
				false, nodes.All(Redundant)),
			new(Text("Storage", "Stockage"),
				Text("Validate SCSI-3 Persistent Reservation",
					"Valider la réservation persistante SCSI-3"),
				shared.Count > 0, shared.Count > 0 && shared.All(Keeps)),
		};
	}

	static string LastWord(World w, List<Test> bad)
	{
		if (w.Reads("approved-words"))
			return bad.Any(t => t.Fatal) ? "ClusterNotApproved"
				: bad.Count > 0 ? "ClusterConditionallyApproved" : "ClusterApproved";
		// Nobody has shown the word after a failure, so the model gives the one that misleads most.
		return bad.Count > 0 ? "ClusterConditionallyApproved" : "ClusterSkippedTestsCompleted";
	}

	static string ReportRow(World w, Test t, int number)
	{
		string name = t.Good ? "Success" : t.Fatal ? "Error" : "Warning";
		string icon = w.Reads("no-icons") ? "" : $"<img name=\"{name}Img\">";

		return $"<tr><td><a href=\"#test{number}\">{t.Name}</a></td><td>{icon}</td>" +
			$"<td>{(t.Good ? "Success" : t.Fatal ? "Failed" : "Warning")}</td></tr>\n";
	}

	static Lun DiskToTest(World w, object disk)
	{
		object guid = PSObject.AsPSObject(disk).Properties["Guid"]?.Value ??
			(w.Reads("disk-objects") ? "?" : disk);

		return w.Luns.Values.FirstOrDefault(l => l.Guid.Trim('{', '}') == $"{guid}".Trim('{', '}')) ??
			throw Refused.From("page of Test-Cluster: -Disk", $"No disk has the identifier {disk}.");
	}

	static IEnumerable<object> TestCluster(World w, Args a)
	{
		if (a.Flag("List"))
			return Tests(w, [], []).Select(t =>
				New("ClusterTestInfo", ("Category", t.Category), ("DisplayName", t.Name)));
		var nodes = a.List("Node").DefaultIfEmpty(w.Me.Name).Select(n => Reach(w, n)).ToList();
		if (nodes.Find(n => !n.Has("Failover-Clustering")) is Machine bare)
			throw Refused.From(Refused.Transcript,
				$"Unable to connect to {bare.Name} via WMI. The RPC server is unavailable.")
				.As(ErrorCategory.NotSpecified, "Test-Cluster");
		var luns = a.Has("Disk") ? [.. (a["Disk"] as object[] ?? [a["Disk"]]).Select(d => DiskToTest(w, d))]
			: w.Luns.Values.Where(l => !l.Clustered).ToList();
		var all = Tests(w, nodes, luns);
		if (a.List("Include").Concat(a.List("Ignore"))
			.FirstOrDefault(c => all.All(t => t.Category != c)) is string odd)
			throw Refused.From("microsoft/MSLab#290", $"There is no test or category '{odd}'.");
		var chosen = all.Where(t => !a.Has("Include") || a.List("Include").Contains(t.Category))
			.Where(t => !a.List("Ignore").Contains(t.Category)).ToList();
		if (chosen.Any(t => t.Name.Contains("SCSI-3")))
			luns.FindAll(l => nodes.All(m => Sees(w, m, l.Id))).ForEach(l => l.StorageTests++);
		var bad = chosen.Where(t => !t.Good).ToList();
		string path = a.Text("ReportName", @"C:\Validation Report") + ".htm";

		File.WriteAllText(Paths.Real(path), "<html><body>A report of the MODEL of Windows<table>\n" +
			string.Concat(chosen.Select((t, i) => ReportRow(w, t, i))) + "</table></body></html>");
		foreach (var t in bad)
			a.Cmdlet.WriteWarning($"{t.Category} - {t.Name}" + (w.Language == "fr"
				? $" : le test a signalé {(t.Fatal ? "un échec" : "des avertissements")}."
				: $": The test reported {(t.Fatal ? "failure" : "some warnings")}.."));
		if (!w.Reads("no-last-word"))
			a.Cmdlet.WriteWarning("\nTest Result:\nHadUnselectedTests, " + LastWord(w, bad));
		return One(New("FileInfo", ("FullName", path)));
	}
}
