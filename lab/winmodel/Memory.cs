// On Windows all that a script has used goes with its process. Here it has to be given back.
using System;
using System.Management.Automation;
using System.Reflection;
using System.Runtime.InteropServices;

static class Memory
{
	const long Slack = 24 << 20;

	[DllImport("libc")] static extern int malloc_trim(nuint pad);

	// The engine keeps the last thousand scripts that it has parsed, megabytes each.
	static readonly MethodInfo forgetScripts = typeof(ScriptBlock).GetMethod("ClearScriptBlockCache", BindingFlags.Static | BindingFlags.NonPublic);
	static long needed;

	// Left to itself the collector lets the heap grow to twice what is in use.
	public static void Tidy()
	{
		forgetScripts.Invoke(null, null);
		if (GC.GetTotalMemory(false) < needed + Slack)
			return;
		GC.Collect(2, GCCollectionMode.Aggressive, true, true);
		malloc_trim(0);
		needed = GC.GetTotalMemory(false);
	}
}
