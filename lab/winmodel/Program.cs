// A model of Windows machines for practice and tests: it is no Windows, and says so where it can.
//   winmodel FOLDER MEMBERS CONTRACT…     serves the machines of FOLDER/world.json until it is ended
// Each machine has an sshd of its own, whose login shell (winsh) hands each session to this one process.
using System;
using System.IO;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Threading;

static class Program
{
	static int Main(string[] args)
	{
		if (args.Length < 3) {
			Console.Error.WriteLine("usage: winmodel FOLDER MEMBERS CONTRACT…");
			return 2;
		}
		World.Folder = Path.GetFullPath(args[0]);
		// The programs of this computer are not those of a modelled machine.
		Programs.Hide();
		World.Load();
		Members.Load(args[1]);
		Contract.Load(args[2..]);
		DotNet.Install();

		string path = Path.Combine(World.Folder, "socket");
		File.Delete(path);
		using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
		listener.Bind(new UnixDomainSocketEndPoint(path));
		File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
		listener.Listen(64);

		using var term = PosixSignalRegistration.Create(PosixSignal.SIGTERM, _ => Power.EndAll());
		using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, _ => Power.EndAll());
		AppDomain.CurrentDomain.UnhandledException += (_, e) => {
			Console.Error.WriteLine(e.ExceptionObject);
			Power.EndAll();
		};
		Power.StartAll();
		IscsiServer.Listen();
		Failover.Begin();
		Memory.Begin();
		EventLog.Begin();
		Power.Listen();
		Console.WriteLine("ready");
		for (;;) {
			var client = listener.Accept();
			new Thread(() => Session.Serve(client), 16 << 20) { IsBackground = true }.Start();
		}
	}
}

static class Programs
{
	static readonly string[] folders = (Environment.GetEnvironmentVariable("PATH") + ":/usr/sbin").Split(':');

	public static void Hide()
	{
		Find("cp");
		Environment.SetEnvironmentVariable("PATH", "/nonexistent");
	}

	public static string Find(string name) => Path.Combine(Array.Find(folders, f => File.Exists(Path.Combine(f, name))), name);
}
