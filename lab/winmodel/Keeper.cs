// The model has no privileges. It asks keeper.sh for the few things that need them.
using System.IO;
using Microsoft.Win32.SafeHandles;

static class Keeper
{
	const int Requests = 3, Answers = 4;        // the descriptors that start.sh has opened

	static readonly StreamWriter requests = new(Open(Requests, FileAccess.Write)) { AutoFlush = true };
	static readonly StreamReader answers = new(Open(Answers, FileAccess.Read));

	static FileStream Open(int descriptor, FileAccess how) => new(new SafeFileHandle(descriptor, false), how, 0);

	// Returns once it is done.
	public static void Ask(string verb, object what)
	{
		lock (requests) {
			requests.WriteLine($"{verb} {what}");
			answers.ReadLine();
		}
	}
}
