// A session on one machine: its descriptors come from the login shell over a Unix socket, its commands
// run in a runspace of this process. Everything asks Session.Now which machine it is on.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text;
using System.Threading;
using Microsoft.Win32.SafeHandles;

public class Session
{
	static readonly AsyncLocal<Session> now = new();
	static readonly List<Session> all = new();
	static int lastId = 10000;

	public static Session Now => now.Value;

	public string Machine, Logon, User, Boot;   // Logon: key, password, system or batch
	public string Connection = "";              // as in SSH_CONNECTION: client, its port, this machine's address, port
	public string Folder = @"C:\";
	public bool Interactive;
	public bool Scripted;                       // it runs an encoded command, and no person's
	public readonly int Id = Interlocked.Increment(ref lastId);
	public Stream Input = Stream.Null, Output = Stream.Null;
	public TextReader In = TextReader.Null;
	public TextWriter Out = TextWriter.Null, Error = TextWriter.Null;
	public Dictionary<string, string> Variables = new(StringComparer.OrdinalIgnoreCase);
	public Transport Transport;                 // null at a prompt and in a task
	public Action<int> Answer = _ => { };
	readonly List<PowerShell> running = new();
	public readonly Costs Costs = new();
	public readonly Modules Modules = new();
	int ended;

	// For a control that touches the files of a machine.
	public static void On(string machine, Action what)
	{
		now.Value = new Session { Machine = machine };
		what();
		now.Value = null;
	}

	// May this session show who it is to another machine?
	public bool HasNetworkIdentity => Logon is "password" or "batch";

	// Ends it with a code, once: the client is answered, what still runs is stopped.
	public void End(int code)
	{
		if (Interlocked.Exchange(ref ended, 1) != 0)
			return;
		code = Transport?.End(code) ?? code;
		try { Out.Flush(); Output.Dispose(); Input.Dispose(); if (Error != Console.Error) Error.Dispose(); } catch (Exception e) when (e is IOException or ObjectDisposedException) { }
		Costs.Record(Machine);
		Answer(code);
		lock (all)
			all.Remove(this);
		Interrupt();
	}

	void Interrupt()
	{
		lock (running)
			foreach (var shell in running)
				shell.BeginStop(null, null);
	}

	readonly List<IDisposable> owned = new();

	// Runspaces and timers end with their process.
	public T Own<T>(T thing) where T : IDisposable
	{
		lock (owned)
			owned.Add(thing);
		return thing;
	}

	public bool Ended => ended != 0;

	public IDisposable Track(PowerShell shell)
	{
		lock (running)
			running.Add(shell);
		return new Left(() => { lock (running) running.Remove(shell); });
	}

	class Left : IDisposable
	{
		readonly Action what;
		public Left(Action what) { this.what = what; }
		public void Dispose() => what();
	}

	// The addresses of this machine that a session came by.
	public static List<string> AddressesOf(string machine)
	{
		lock (all)
			return all.Where(s => s.Machine == machine && s.Connection != "").Select(s => s.Connection.Split(' ')[2]).Distinct().ToList();
	}

	public static List<Session> StartedBySshd(string machine)
	{
		lock (all)
			return all.FindAll(s => s.Machine == machine && s.Transport != null);
	}

	public static void EndThoseOn(string machine)
	{
		List<Session> there;
		lock (all)
			there = all.Where(s => s.Machine == machine).ToList();
		there.ForEach(s => s.End(255));
	}

	// --- from the login shell ------------------------------------------------------------------

	public static void Serve(Socket client)
	{
		string[] words;
		int[] std;

		try {
			(words, std) = Descriptors.Receive(client);
		} catch (IOException) {
			client.Dispose();
			return;
		}
		var s = new Session {
			Machine = words[0], Logon = words[1], User = words[2], Connection = words[3],
			Input = Open(std[0], FileAccess.Read), Output = Open(std[1], FileAccess.Write),
		};
		var utf8 = new UTF8Encoding(false);
		s.In = new StreamReader(s.Input, utf8);
		s.Out = new StreamWriter(s.Output, utf8) { AutoFlush = true };
		s.Error = new StreamWriter(Open(std[2], FileAccess.Write), utf8) { AutoFlush = true };
		s.Answer = code => {
			try { client.Send(new[] { (byte)code }); } catch (SocketException) { }
			client.Dispose();
		};
		if (Shell.Decode(words[4]) != null)
			s.Transport = new Transport(s, std[0], int.Parse(words[5]));
		// A prompt ends with its connection. Windows' sshd ends no command that has no terminal.
		new Thread(() => {
			try {
				while (client.Receive(new byte[1]) == 1)
					s.Interrupt(); // Ctrl-C
			} catch (Exception e) when (e is SocketException or ObjectDisposedException) { }
			if (s.Transport == null)
				s.End(255);
		}, 256 << 10) { IsBackground = true }.Start();
		s.Run(words[4]);
	}

	static Stream Open(int fd, FileAccess how) => new FileStream(new SafeFileHandle(fd, true), how, 0);

	// What the task scheduler or a service starts: no client, no output.
	public static void Start(string machine, string logon, string user, string command, Action<int> ended = null)
	{
		var s = new Session { Machine = machine, Logon = logon, User = user, Error = Console.Error };

		s.Answer += ended;
		new Thread(() => s.Run(command), 16 << 20) { IsBackground = true }.Start();
	}

	void Run(string command)
	{
		int code = 1;

		now.Value = this;
		lock (all)
			all.Add(this);
		try {
			Boot = World.Read(w => w.Me.Boot);
			Transport?.Start(Shell.Decode(command));
			Costs.Pay(Costs.Start);
			Scripted = command.Contains("-EncodedCommand");
			using var shell = new Shell(!Scripted);
			code = command == "" ? shell.Prompt() : shell.Run(command);
		} catch (Exception e) {
			try { Error.WriteLine(e); } catch (Exception) { }
		}
		End(code);
		lock (owned)
			owned.ForEach(r => r.Dispose());
		owned.Clear();
	}
}

// The three descriptors of a client, and its words.
static unsafe class Descriptors
{
	[StructLayout(LayoutKind.Sequential)]
	struct Part { public byte* At; public nuint Size; }

	[StructLayout(LayoutKind.Sequential)]
	struct Message { public void* Name; public uint NameSize; public Part* Parts; public nuint Count; public void* Control; public nuint ControlSize; public int Flags; }

	[DllImport("libc", SetLastError = true)]
	static extern nint recvmsg(int fd, Message* m, int flags);

	const int CloseOnExec = 0x40000000;         // or an sshd that is started meanwhile keeps the session open
	const int HeadSize = 16;                    // of a cmsghdr on 64-bit Linux

	public static (string[], int[]) Receive(Socket client)
	{
		byte* text = stackalloc byte[65536];
		byte* control = stackalloc byte[64];
		var part = new Part { At = text, Size = 65536 };
		var m = new Message { Parts = &part, Count = 1, Control = control, ControlSize = 64 };
		nint n = recvmsg((int)client.Handle, &m, CloseOnExec);

		if (n <= 0 || m.ControlSize < HeadSize + 3 * sizeof(int))
			throw new IOException("no descriptors came");
		int* fds = (int*)(control + HeadSize);
		return (Encoding.UTF8.GetString(text, (int)n).Split('\0'), new[] { fds[0], fds[1], fds[2] });
	}
}

// powershell.exe on that machine.
class Shell : IDisposable
{
	readonly PsHost host = new();
	readonly Runspace runspace;

	public Shell(bool person)
	{
		var state = person ? Contract.WithTools(WinInitialState.Full()) : WinInitialState.CreateDefault2();

		if (Session.Now.Transport?.Has("constrained") == true)
			state.LanguageMode = PSLanguageMode.ConstrainedLanguage;
		runspace = RunspaceFactory.CreateRunspace(host, state);
		runspace.Open();
		if (person)
			AddDrives();
	}

	// The engine looks the drive of "> V:\file" up before it calls Out-File, which knows better.
	void AddDrives()
	{
		var state = runspace.SessionStateProxy;
		string empty = Directory.CreateDirectory(Path.Combine(World.Folder, "empty")).FullName;

		for (char letter = 'C'; letter <= 'Z'; letter++)
			state.Drive.New(new PSDriveInfo($"{letter}", state.Provider.GetOne("FileSystem"), empty, "", null), "global");
		state.Path.SetLocation("C:");
	}

	public void Dispose() => runspace.Dispose();

	// The script of "powershell.exe … -EncodedCommand TEXT", or null.
	public static string Decode(string command)
	{
		string[] words = command.Split(' ', StringSplitOptions.RemoveEmptyEntries);
		int at = Array.FindIndex(words, w => w.Equals("-EncodedCommand", StringComparison.OrdinalIgnoreCase));

		if (at < 0 || at + 1 == words.Length)
			return null;
		return Encoding.Unicode.GetString(Convert.FromBase64String(words[at + 1]));
	}

	// The result of any other command is shown as at a prompt.
	public int Run(string command) =>
		Decode(command) is string script ? Invoke(script, false) : Invoke(command, true);

	// powershell.exe reads its standard input only for a command that names $input.
	static IEnumerable<string> InputLines()
	{
		while (WinConsole.In.ReadLine() is string line)
			yield return line;
	}

	static void ReportError(string text)
	{
		if (Session.Now.Transport is Transport transport)
			transport.ReportError(text);
		else
			WinConsole.Error.WriteLine(text);
	}

	int Invoke(string text, bool shown)
	{
		using var p = PowerShell.Create(runspace);
		using var tracked = Session.Now.Track(p);
		var output = new PSDataCollection<PSObject>();

		output.DataAdded += (_, e) => WinConsole.Out.WriteLine(output[e.Index]);
		p.Streams.Error.DataAdded += (_, e) => ReportError(ErrorText(p.Streams.Error[e.Index]));
		if (!shown && text.Contains("$input")) {
			// PowerShell.Invoke() would read all input before the script begins.
			runspace.SessionStateProxy.SetVariable("model_input", InputLines());
			text = text.Replace("$input", "$model_input");
		}
		p.AddScript(text);
		if (shown)
			p.AddCommand("Out-Default");
		try {
			p.Invoke(null, output);
		} catch (RuntimeException e) {
			ReportError(e.Message + " " + e.ErrorRecord.InvocationInfo?.PositionMessage);
			return host.Code ?? 1;
		}
		return host.Code ?? (p.HadErrors ? 1 : 0);
	}

	static string ErrorText(ErrorRecord e) => e.Exception is Refused r ? $"{e}\n    + source: {r.Origin}" : e.ToString();

	public int Prompt()
	{
		var editor = new LineEditor(runspace);

		Session.Now.Interactive = true;
		WinConsole.Write("PowerShell on a MODEL of Windows: practice, no real server.\r\n");
		while (host.Code == null && !Session.Now.Ended) {
			if (editor.Read($"PS {Session.Now.Folder}> ") is not string line)
				break;
			Invoke(line, true);
		}
		return host.Code ?? 0;
	}
}
