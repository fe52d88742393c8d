// On Windows all that a script has used goes with its process. Here it has to be given back.
using System;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.Management.Automation;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Threading;

static class Memory
{
	const long Slack = 24 << 20, Library = 16 << 10;

	[DllImport("libc")] static extern int malloc_trim(nuint pad);

	// The engine keeps the last thousand scripts that it has parsed, megabytes each.
	static readonly ConcurrentDictionary<Tuple<string, string>, ScriptBlock> parsed = (ConcurrentDictionary<Tuple<string, string>, ScriptBlock>)
		typeof(ScriptBlock).GetField("s_cachedScripts", BindingFlags.Static | BindingFlags.NonPublic).GetValue(null);
	static readonly HashSet<int> seen = new();
	static long needed;

	// Left to itself the collector lets the heap grow to twice what is in use. A fast processor allocates the
	// slack in a fraction of a second, so this thread looks often, and never waits for the world's lock.
	public static void Begin() => new Thread(() => {
		for (; ; Thread.Sleep(25))
			if (GC.GetTotalMemory(false) >= needed + Slack)
				Tidy();
	}, 1 << 20) { IsBackground = true }.Start();

	static void Tidy()
	{
		// A long one that comes again is a library: all sessions may share it.
		foreach (var key in parsed.Keys)
			if (key.Item2.Length < Library || seen.Add(key.GetHashCode()))
				parsed.TryRemove(key, out _);
		GC.Collect(2, GCCollectionMode.Aggressive, true, true);
		malloc_trim(0);
		needed = GC.GetTotalMemory(false);
	}
}
