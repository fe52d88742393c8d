// What lies between Windows' sshd and a script: the default shell, the pipes, and the console of Windows PowerShell.
// docs/dev/windows-ssh.md has the sources.
using System;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Runtime.InteropServices;
using System.Security;
using System.Text;
using System.Text.RegularExpressions;
using System.Threading;
using System.Threading.Tasks;

// The standard streams of a powershell.exe that sshd has started with -EncodedCommand.
public class Transport(Session session, int stdin, int sshd)
{
	const string DefaultShell = @"HKEY_LOCAL_MACHINE\SOFTWARE\OpenSSH\DefaultShell";
	const int PipeBytes = 4096, StartMs = 1000, SlowStartMs = 6000;

	static readonly ConcurrentDictionary<string, string> faults = new();
	static readonly ConcurrentBag<string> detections = []; // the machine of each
	readonly Stream input = session.Input;
	bool inputCameEarly;

	// Returns whether the words were one of these controls.
	public static bool Control(string[] words)
	{
		switch (words) {
		case ["shell", "cmd" or "powershell"]:
			World.With(w => w.Machines.ForEach(m => m.Registry[DefaultShell] = words[1] + ".exe"));
			return true;
		case ["powershell", var machine,
			"fine" or "constrained" or "slow" or "no-console" or "antivirus" or "lenient"]:
			faults[machine] = words[2];
			return true;
		case ["kill", var machine]:
			Session.StartedBySshd(machine).ForEach(s => s.End(1));
			return true;
		case ["sessions", var machine, var expected]:
			int count = Session.StartedBySshd(machine).Count;
			return count == int.Parse(expected) ? true : throw new ArgumentException($"there are {count}");
		}
		return false;
	}

	public static IEnumerable<object> Defender(string name) => name == "MSFT_MpComputerStatus"
		? [new DefenderStatus(true)] : detections.Where(m => m == Session.Now.Machine);

	public record DefenderStatus(bool RealTimeProtectionEnabled);

	public static bool IsLenient => faults.GetValueOrDefault(Session.Now.Machine) == "lenient";
	public bool Has(string fault) => faults.GetValueOrDefault(session.Machine) == fault;

	public void Start(string script)
	{
		session.Output = new OutputPipe(session.Output);
		session.Input = new InputPipe(ReadConsole);
		session.In = new StreamReader(session.Input);
		Encode(CodePagesEncodingProvider.Instance.GetEncoding(850));
		WriteError("#< CLIXML\r\n<Objs Version=\"1.1.0.1\"><Obj S=\"progress\" RefId=\"0\">" +
			"<MS><PR N=\"Record\"><AV>Preparing modules for first use.</AV><Nil /></PR></MS></Obj>");
		if (Has("slow"))
			StartSlowly();
		if (Has("antivirus") && script.Contains("DllImport")) {
			detections.Add(session.Machine);
			session.End(1);
			throw new OperationCanceledException();
		}
		// The model starts faster than Windows PowerShell. Only a reader of the console could tell.
		if (Regex.IsMatch(script, @"\$input\b|::In\b|OpenStandardInput"))
			inputCameEarly = Poll(Readable, StartMs);
	}

	// sshd serves nothing while it waits to close a pipe that has a write pending.
	void StartSlowly()
	{
		fcntl(stdin, SetPipeSize, 1 << 20);
		bool stalls = Poll(0, StartMs) && ioctl(stdin, CountUnread, out int unread) == 0 && unread > PipeBytes;

		if (stalls)
			Keeper.Ask("STOP", sshd);
		Thread.Sleep(SlowStartMs);
		if (stalls)
			Keeper.Ask("CONT", sshd);
	}

	// Returns the exit code that sshd gets.
	public int End(int code)
	{
		WriteError("</Objs>");
		input.Dispose();
		string shell = World.Read(w =>
			w.Machines.First(m => m.Key == session.Machine).Registry.GetValueOrDefault(DefaultShell));
		return shell == "powershell.exe" && code != 0 ? 1 : code;
	}

	void Encode(Encoding encoding) =>
		session.Out = new StreamWriter(session.Output, encoding) { AutoFlush = true, NewLine = "\r\n" };

	public void SetEncoding(Encoding encoding) =>
		Encode(Has("no-console") ? throw new IOException("The handle is invalid.") : encoding);

	void WriteError(string text)
	{
		try {
			lock (this)
				session.Error.Write(text);
		} catch (Exception e) when (e is IOException or ObjectDisposedException) { }
	}

	public void ReportError(string text) => WriteError("<S S=\"Error\">" +
		Regex.Replace(SecurityElement.Escape(text + "\r\n"), "[\r\n]|_(?=x)", m => $"_x{(int)m.Value[0]:X4}_") +
		"</S>");

	// A FileStream on the handle of the standard input.
	public Stream OpenHandle() => new InputPipe(ReadHandle);

	int ReadHandle(Memory<byte> buffer)
	{
		try {
			while (!session.Ended)
				if (Poll(Readable, 250) && !session.Ended)
					return input.Read(buffer.Span[..Math.Min(buffer.Length, PipeBytes)]);
		} catch (ObjectDisposedException) { }
		return 0;
	}

	// The console stream of the .NET Framework never returns from a read that finds the pipe empty and open.
	int ReadConsole(Memory<byte> buffer)
	{
		if (Has("lenient") || inputCameEarly && Poll(Readable, StartMs))
			return ReadHandle(buffer);
		while (!session.Ended)
			Thread.Sleep(250);
		return 0;
	}

	const short Readable = 1;
	const int SetPipeSize = 1031, CountUnread = 0x541B;

	record struct PollEntry(int Descriptor, short Wanted, short Found);

	[DllImport("libc")] static extern int poll(ref PollEntry entry, nuint count, int ms);
	[DllImport("libc")] static extern int fcntl(int descriptor, int command, int value);
	[DllImport("libc")] static extern int ioctl(int descriptor, nuint command, out int value);

	// Also true once the other end is closed.
	bool Poll(short wanted, int ms)
	{
		var entry = new PollEntry(stdin, wanted, 0);
		int found;

		while ((found = poll(ref entry, 1, ms)) < 0) { }
		return found > 0;
	}
}

// kernel32.dll's GetStdHandle.
public static class WinStdin
{
	public const nint Handle = 0x7fff0010;

	public static nint GetStdHandle(int which) => which == -10 ? Handle : -1;
}

// Its timer stops with the session. A pending read may still cancel it after that.
public class WinCancellation : CancellationTokenSource
{
	protected override void Dispose(bool disposing) => CancelAfter(Timeout.Infinite);
}

public abstract class PipeEnd : Stream
{
	public override bool CanRead => this is InputPipe;
	public override bool CanWrite => this is OutputPipe;
	public override bool CanSeek => false;
	public override long Length => throw new NotSupportedException();
	public override long Position { get => Length; set => throw new NotSupportedException(); }
	public override void Flush() { }
	public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();
	public override void SetLength(long length) => throw new NotSupportedException();
	public override int Read(byte[] buffer, int at, int count) => throw new NotSupportedException();
	public override void Write(byte[] buffer, int at, int count) => throw new NotSupportedException();
}

public class InputPipe(Func<Memory<byte>, int> read) : PipeEnd
{
	public override int Read(byte[] buffer, int at, int count) => read(buffer.AsMemory(at, count));

	// Every session keeps a read pending, which would exhaust the thread pool.
	public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken token) =>
		new(Task.Factory.StartNew(() => read(buffer), TaskCreationOptions.LongRunning));
}

// The console stream reports a write to a broken pipe as successful.
public class OutputPipe(Stream pipe) : PipeEnd
{
	public override void Write(byte[] buffer, int at, int count)
	{
		try {
			pipe.Write(buffer, at, count);
		} catch (IOException) { }
	}

	protected override void Dispose(bool disposing) => pipe.Dispose();
}
