// From a bound call to what it does to the world. An error is one that Windows gives; a cmdlet that
// the model has nothing for says so and is never silent.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;

// What was given to a cmdlet, by name.
public class Args
{
	readonly Dictionary<string, object> given;
	public readonly PSCmdlet Cmdlet;

	public Args(PSCmdlet cmdlet, Dictionary<string, object> bound)
	{
		Cmdlet = cmdlet;
		given = bound.ToDictionary(p => p.Key, p => Contract.Spelled(cmdlet.MyInvocation.MyCommand.Name, p.Key, p.Value), StringComparer.OrdinalIgnoreCase);
	}

	static object Plain(object o) => o is PSObject p ? p.BaseObject : o;
	static object First(object o) => Plain(o) is Array a && a.Length > 0 ? First(a.GetValue(0)) : Plain(o);

	// The object itself, also when it came as a list of one.
	static object Single(object o) => o is Array a && a.Length > 0 ? a.GetValue(0) : o is PSObject { BaseObject: Array b } && b.Length > 0 ? b.GetValue(0) : o;

	public bool Has(string name) => given.ContainsKey(name);
	public object this[string name] => Plain(given.GetValueOrDefault(name));
	public int Int(string name) => Convert.ToInt32(First(given[name]));
	public ulong Size(string name) => Convert.ToUInt64(First(given[name]));
	public bool Flag(string name) => Has(name) && Convert.ToBoolean(First(given[name]) is SwitchParameter s ? s.IsPresent : First(given[name]));
	public string Text(string name, string other = "") => Has(name) ? Single(given[name])?.ToString() ?? "" : other;
	public List<string> List(string name) =>
		!Has(name) ? new() : Plain(given[name]) is Array a ? a.Cast<object>().Select(x => x?.ToString() ?? "").ToList() : new() { Text(name) };

	// A property of an object that came along, such as -Partition.
	public object Property(string name, string property) => Plain((given.GetValueOrDefault(name) is object o ? Single(o) as PSObject : null)?.Properties[property]?.Value);
}

public static partial class Call
{
	delegate IEnumerable<object> Act(World w, Args a);

	static readonly object[] nothing = { };
	static readonly Dictionary<string, Act> acts = new(StringComparer.OrdinalIgnoreCase);

	static Call()
	{
		AddSystem();
		AddNetwork();
		AddFirewall();
		AddResolvers();
		AddIscsi();
		AddDisks();
		AddDirectory();
		AddHyperV();
		AddCluster();
		AddFailover();
		AddSharedVolumes();
		AddShares();
		AddDevices();
		AddBoxes();
		AddFiles();
		AddClock();
		AddProperties();
		AddPlacement();
		AddUpdates();
		AddSwitches();
		AddStorage();
		AddVmPower();
		AddVmStorage();
		AddTpm();
		AddCheckpoints();
		AddInventory();
	}

	public static void Do(PSCmdlet cmdlet, Dictionary<string, object> bound)
	{
		string name = cmdlet.MyInvocation.MyCommand.Name;
		var a = new Args(cmdlet, bound);

		if (!acts.TryGetValue(name, out Act act))
			throw new PSNotSupportedException("the model of Windows has nothing for " + name + " yet");
		if (bound.Keys.FirstOrDefault(p => !Contract.Modelled(name, p)) is string unknown)
			throw new PSNotSupportedException($"the model of Windows has nothing for {name} -{unknown} yet");
		bool reads = name.StartsWith("Get-") || name.StartsWith("Test-");
		if (!reads && !cmdlet.ShouldProcess(name))
			return;
		if (!reads && name != "New-Object")
			CommandLog.Add(cmdlet, bound);
		ModuleLog.Add(cmdlet, bound);
		while (World.Read(w => w.Me.Hung.Contains(name)) && !Session.Now.Ended)
			System.Threading.Thread.Sleep(200);
		try {
			if (World.Read(w => w.Me.Denied.Contains(name)))
				throw Refused.From("Win32 error 5", "Access is denied.").As(ErrorCategory.PermissionDenied);
			Modules.Resolve(name);
			if (Contract.ModuleOf(name) == "FailoverClusters" &&
				Session.Now is { Scripted: true, Logon: "key" } &&
				World.Read(w => w.Reads("cluster-refuses-login") && w.Me.Runs("ClusSvc")))
				throw Refused.From("MicrosoftDocs/azure-docs#42640",
					"You do not have administrative privileges on the cluster. Access is denied")
					.As(ErrorCategory.AuthenticationError);
			using var alone = ClusterWide.Begin(name, a);
			Func<World, List<object>> action = w => act(w, a).ToList();
			Func<List<object>> call = () => outside.Contains(name) ? action(null)
				: reads ? World.Read(action) : World.With(action);
			var found = name.StartsWith("Get-") || name == "New-Object" ? call()
				: Bystanders.Watch(name, call);
			if (name != "New-Object")
				Session.Now.Costs.PayCall(Contract.ModuleOf(name), found.Count);
			found.ForEach(cmdlet.WriteObject);
		} catch (Refused e) {
			cmdlet.WriteError(new ErrorRecord(e, e.Id ?? e.Origin, e.Category, null));
		} catch (Exception e) when (e is IOException or UnauthorizedAccessException) {
			var refusal = Refused.File(e, a.Text("Path", a.Text("FilePath")));
			cmdlet.WriteError(new ErrorRecord(refusal, refusal.Origin, refusal.Category, null));
		}
	}

	// These wait, or run scripts: not while the world is locked.
	static readonly HashSet<string> outside = new(StringComparer.OrdinalIgnoreCase) {
		"Move-VMStorage", "Invoke-Command",
		"New-Object", "Add-Type", "Move-ClusterVirtualMachineRole", "Move-ClusterGroup", "Suspend-ClusterNode", "Resume-ClusterNode", "Stop-ClusterNode"
	};

	// What Msvm_ComputerSystem itself has.
	static readonly string[] atHand = ["Name", "VMName", "Id", "VMId", "State", "OperationalStatus", "Uptime"];

	public static PSObject New(string type, params (string, object)[] properties)
	{
		var o = new PSObject();

		o.TypeNames.Insert(0, "Model." + type);
		foreach (var (name, value) in properties)
			o.Properties.Add(type == "VirtualMachine" && !atHand.Contains(name)
				? new AskedProperty(name, Members.Typed(type, name, value))
				: new PSNoteProperty(name, Members.Typed(type, name, value)));
		return o;
	}

	static IEnumerable<object> One(params object[] o) => o;
}
