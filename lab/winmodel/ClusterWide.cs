// A call that acts on all nodes takes a while, and nothing that would disturb it is accepted meanwhile.
using System;
using System.Linq;
using System.Threading;

sealed class ClusterWide : IDisposable
{
	const int Milliseconds = 1500;

	static readonly string[] calls = ["New-Cluster", "Add-ClusterNode", "Test-Cluster"];
	static string running;

	// Returns null for any other call.
	public static ClusterWide Begin(string cmdlet, Args a)
	{
		if (Transport.IsLenient)
			return null;
		if (running == "Test-Cluster" && cmdlet is "Set-Disk" or "Format-Volume")
			throw Overlap(cmdlet, "Test-Cluster");
		if (!calls.Contains(cmdlet) || a.Flag("List"))
			return null;
		if (Interlocked.CompareExchange(ref running, cmdlet, null) is string other)
			throw Overlap(cmdlet, other);
		return new();
	}

	static Refused Overlap(string cmdlet, string other) =>
		Refused.Guess("overlap", $"{cmdlet} was called while {other} was still running.");

	// The effect is visible before the call returns.
	public void Dispose()
	{
		Thread.Sleep(Milliseconds);
		running = null;
	}
}
