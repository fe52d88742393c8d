// The Windows Update Agent's COM objects, the updates that a test offers to a machine, and Cluster-Aware Updating.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

public class OfferedUpdate
{
	public string Article, Id = Guid.NewGuid().ToString();
	// fine; fails (to install); reverts (at the next boot); or not wanted: hidden, optional, driver, upgrade
	public string Kind;
	public bool Accepted, Downloaded;
	public string InstalledIn;                  // that boot; it counts as installed from the next one
	public int Installs;

	public bool IsOn(Machine m) => InstalledIn != null && InstalledIn != m.Boot && Kind != "reverts";
}

[Shows("IUpdate")]
public class UpdateView(OfferedUpdate u)
{
	const string Security = "0fa1201d-4330-4fa8-8ae9-b877473b6441";
	const string Upgrades = "3689bdc8-b205-4af4-8d4a-a63924c5e9d5";

	internal OfferedUpdate Offer => u;
	public string Title => $"Modelled update (KB{u.Article})";
	public string[] KBArticleIDs => [u.Article];
	public PSObject Identity => Call.New("IUpdateIdentity", ("UpdateID", u.Id));
	public PSObject[] Categories =>
		[Call.New("ICategory", ("CategoryID", u.Kind == "upgrade" ? Upgrades : Security))];
	public bool EulaAccepted => u.Accepted;
	public bool IsDownloaded => u.Downloaded;
	public void AcceptEula() => World.With(w => { u.Accepted = true; });
}

// Like the real one, PowerShell unrolls it.
public class UpdateCollection : IEnumerable
{
	internal readonly List<UpdateView> All = new();

	public int Add(UpdateView update)
	{
		All.Add(update);
		return All.Count - 1;
	}

	public IEnumerator GetEnumerator() => All.GetEnumerator();
}

public class UpdateSession
{
	public UpdateSearcher CreateUpdateSearcher() => new();
	public UpdateWorker CreateUpdateDownloader() => Worker();
	public UpdateWorker CreateUpdateInstaller() => Worker();

	static UpdateWorker Worker() => Session.Now.Logon is "system" or "batch" ? new()
		: throw Refused.From("Microsoft: Using WUA From a Remote Computer", "Access is denied. (0x80070005)");
}

[Shows("IUpdateSearcher")]
public class UpdateSearcher
{
	public bool Online { get; set; } = true;

	static bool Meets(Machine m, OfferedUpdate u, string criterion) => criterion switch {
		"IsInstalled=0" => !u.IsOn(m),
		"IsHidden=0" => u.Kind != "hidden",
		"BrowseOnly=0" => u.Kind != "optional",
		"Type='Software'" => u.Kind != "driver",
		_ => throw new PSNotSupportedException("the model of Windows cannot search for " + criterion),
	};

	public PSObject Search(string criteria) => World.Read(w => {
		var found = new UpdateCollection();
		foreach (var u in w.Me.Updates.Where(u => criteria.Split(" and ").All(c => Meets(w.Me, u, c))))
			found.Add(new UpdateView(u));
		return Call.New("ISearchResult", ("ResultCode", 2), ("Updates", found));
	});
}

// Of a download or an installation, and of each update in it. 2 is success, 3 a partial one, 4 a failure.
[Shows("IInstallationResult")]
public class UpdateResult(params bool[] good)
{
	public int ResultCode => good.All(g => g) ? 2 : good.Any(g => g) ? 3 : 4;
	public int HResult => ResultCode == 2 ? 0 : unchecked((int)0x80240022);
	public UpdateResult GetUpdateResult(int index) => new(good[index]);
}

[Shows("IUpdateInstaller")]
public class UpdateWorker
{
	public UpdateCollection Updates { get; set; }

	UpdateResult Each(Func<World, OfferedUpdate, bool> act) => Updates.All.Count == 0
		? throw Refused.From("WU_E_NO_UPDATE", "There are no updates. (0x80240024)")
		: World.With(w => new UpdateResult([.. Updates.All.Select(u => act(w, u.Offer))]));

	public UpdateResult Download() => Each((_, u) => u.Downloaded = true);

	public UpdateResult Install() => Each((w, u) => {
		if (w.Me.Vms.Any(v => v.State == "Running") || w.Me.Member == "Up")
			w.Accident($"{w.Me.Name} installed an update while it was in service");
		if (!u.Accepted || !u.Downloaded || u.Kind == "fails")
			return false;
		u.InstalledIn = w.Me.Boot;
		u.Installs++;
		return true;
	});
}

public static partial class Call
{
	static void AddUpdates()
	{
		Act make = acts["New-Object"], cim = acts["Get-CimInstance"];

		acts["New-Object"] = (w, a) => a.Text("ComObject") switch {
			"" => make(w, a),
			"Schedule.Service" => [new TaskService()],
			"Microsoft.Update.Session" => [new UpdateSession()],
			"Microsoft.Update.UpdateColl" => [new UpdateCollection()],
			var other => throw new PSNotSupportedException("the model of Windows has no " + other),
		};
		acts["Get-CimInstance"] = (w, a) => a.Text("ClassName") != "Win32_QuickFixEngineering" ? cim(w, a)
			: w.Me.Updates.Where(u => u.IsOn(w.Me))
				.Select(u => New("Win32_QuickFixEngineering", ("HotFixID", "KB" + u.Article)));
		acts["Get-CauRun"] = (w, a) => One(Here(w).CauRuns ? "a modelled run" : "RunNotInProgress");
	}

	public static void Offer(Machine m, string article, string kind)
	{
		if (m.Updates.Find(u => u.Article == article) is not { } update)
			m.Updates.Add(update = new() { Article = article });
		update.Kind = kind;
	}

	// "role": it is set up. "run": it is at work. "off": neither.
	public static void Cau(Cluster c, string how)
	{
		const string Type = "ClusterAwareUpdatingResource";

		c.CauRuns = how == "run";
		c.Resources.RemoveAll(r => r.Type == Type);
		if (how == "role")
			c.Resources.Add(new() { Name = "CAU", Type = Type, Group = c.Groups[0].Name });
	}
}
