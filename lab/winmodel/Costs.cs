// What Windows takes time for; docs/dev/winmodel.md has the sources. Each session adds its machine, its calls and their
// seconds to the file "costs". After the control `costs real`, that time also passes.
using System;
using System.Collections.Generic;
using System.IO;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Threading;

public class Costs
{
	public const double Start = 2, Module = 1.5, Call = 0.05, PerObject = 0.02, VmProperty = 25.0 / 150;

	static readonly object writing = new();
	readonly HashSet<(Runspace, string)> loaded = new();
	double seconds;
	int calls;

	public void Pay(double cost)
	{
		lock (this)
			(calls, seconds) = (calls + 1, seconds + cost);
		if (World.Read(w => w.TakesTime))
			Thread.Sleep(TimeSpan.FromSeconds(cost));
	}

	double Load(string module)
	{
		lock (this)
			return loaded.Add((Runspace.DefaultRunspace, module)) ? Module : 0;
	}

	public void PayLoad(string module) => Pay(Load(module));
	public void PayCall(string module, int objects) => Pay(Load(module) + Call + objects * PerObject);

	public void Record(string machine)
	{
		lock (writing)
			File.AppendAllText(Path.Combine(World.Folder, "costs"), $"{machine} {calls} {seconds:F0}\n");
	}
}

// A property for which the object of Get-VM asks Hyper-V again.
class AskedProperty(string name, object given) : PSNoteProperty(name, given)
{
	public override object Value {
		get {
			Session.Now.Costs.Pay(Costs.VmProperty);
			return base.Value;
		}
	}

	public override PSMemberInfo Copy() => new AskedProperty(Name, base.Value);
}
