// How Windows PowerShell finds and loads modules: by the order of the process's PSModulePath, once in each runspace.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Threading;

public class Modules
{
	const string Own = @"C:\Windows\system32\WindowsPowerShell\v1.0\Modules";
	const string Shared = @"C:\Program Files\WindowsPowerShell\Modules";
	const int LoadMilliseconds = 150;

	public const string DefaultPath =
		@"C:\Users\Administrator\Documents\WindowsPowerShell\Modules;" + Shared + ";" + Own;

	// The commands that VMware's PowerCLI has too. It is installed in the shared folder.
	static readonly string[] powerCli =
		("Get-VM Start-VM Stop-VM Restart-VM Suspend-VM New-VM Set-VM Remove-VM Move-VM " +
		"Get-VMHost Set-VMHost Get-Cluster New-Cluster Remove-Cluster").Split(' ');

	int loading;

	static List<string> Folders => [.. WinEnvironment.GetEnvironmentVariable("PSModulePath").Split(';')];

	static int Place(string folder) => Folders.FindIndex(f => f.Equals(folder, StringComparison.OrdinalIgnoreCase));

	// A person at the prompt is taken to have imported the right modules.
	public static void Resolve(string command)
	{
		if (Session.Now.Scripted && powerCli.Contains(command) && World.Read(w => w.Me.PowerCli) &&
			Place(Shared) >= 0 && (Place(Own) < 0 || Place(Shared) < Place(Own)))
			throw Refused.From("Checkmk/checkmk#707", "You are not currently connected to any servers. " +
				"Please connect first using a Connect cmdlet.").As(ErrorCategory.ResourceUnavailable);
	}

	// A new runspace puts the shared folder before Windows' own, unless the path has it already.
	public void Opened(Runspace runspace)
	{
		var loaded = new HashSet<string>();

		if (Place(Shared) < 0 && Place(Own) >= 0) {
			var folders = Folders;
			folders.Insert(Place(Own), Shared);
			WinEnvironment.SetEnvironmentVariable("PSModulePath", string.Join(";", folders));
		}
		if (!World.Read(w => w.TakesTime || w.Reads("module-race")))
			return;
		runspace.SessionStateProxy.InvokeCommand.PostCommandLookupAction = (_, e) => {
			if (Contract.ModuleOf(e.CommandName) is not string module || loaded.Contains(module))
				return;
			if (Load(module))
				loaded.Add(module);
			else
				e.Command = null;
		};
	}

	// Returns false for a load that another one has disturbed.
	bool Load(string module)
	{
		bool alone = Interlocked.Increment(ref loading) == 1;

		Session.Now.Costs.PayLoad(module);
		Thread.Sleep(LoadMilliseconds);
		Interlocked.Decrement(ref loading);
		return alone || !World.Read(w => w.Reads("module-race"));
	}
}
