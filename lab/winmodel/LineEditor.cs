// The line at a prompt on a terminal: arrows, history, and Tab, which goes through what PowerShell's own engine
// offers. A line that is too long for the terminal slides sideways.
using System;
using System.Collections.Generic;
using System.IO;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Runtime.InteropServices;

class LineEditor(Runspace runspace)
{
	[DllImport("libc")] static extern int tcgetattr(int fd, byte[] modes);
	[DllImport("libc")] static extern int tcsetattr(int fd, int when, byte[] modes);
	[DllImport("libc")] static extern void cfmakeraw(byte[] modes);
	[DllImport("libc")] static extern int ioctl(int fd, nuint request, ushort[] size);

	const nuint WindowSize = 0x5413;            // TIOCGWINSZ

	readonly List<string> history = new();
	CommandCompletion offers;
	string line, completed;                     // completed: the line that the offers are for
	int at, recalled;

	static int Terminal => Session.Now.Input is FileStream f ? (int)f.SafeFileHandle.DangerousGetHandle() : -1;

	public static int Columns {
		get {
			var size = new ushort[4];
			return ioctl(Terminal, WindowSize, size) == 0 && size[1] >= 20 ? size[1] : 120;
		}
	}

	// null at the end of the input.
	public string Read(string prompt)
	{
		var modes = new byte[256];

		if (tcgetattr(Terminal, modes) != 0) {
			WinConsole.Write(prompt);
			return WinConsole.In.ReadLine();
		}
		var raw = (byte[])modes.Clone();
		cfmakeraw(raw);
		tcsetattr(Terminal, 0, raw);
		string typed = Edit(prompt);
		tcsetattr(Terminal, 0, modes);
		WinConsole.WriteLine($"\r{prompt}{line}\e[K");
		if (!string.IsNullOrWhiteSpace(typed))
			history.Add(typed);
		return typed;
	}

	// A letter, or a whole escape sequence.
	static string Key()
	{
		string key = "";

		do {
			int c = WinConsole.In.Read();
			if (c < 0)
				return null;
			key += (char)c;
		} while (key is "\e" or "\e[" or "\eO" || key.StartsWith("\e[") && key[^1] < '@');
		return key.Replace("\eO", "\e[");
	}

	string Edit(string prompt)
	{
		(line, at, recalled, offers) = ("", 0, history.Count, null);
		for (;;) {
			int room = Math.Max(10, Columns - prompt.Length - 1), from = Math.Max(0, at - room);
			WinConsole.Write($"\r{prompt}{line[from..Math.Min(line.Length, from + room)]}\e[K\r\e[{prompt.Length + at - from}C");
			string key = Key();
			if (key is not ("\t" or "\e[Z"))
				offers = null;
			switch (key) {
			case null:
			case "\u0004" when line == "": return null;
			case "\r" or "\n": return line;
			case "\u0003": return "";
			case "\t" or "\e[Z" when runspace != null: Complete(key == "\t"); break;
			case "\e[A": Recall(recalled - 1); break;
			case "\e[B": Recall(recalled + 1); break;
			case "\e[C" when at < line.Length: at++; break;
			case "\e[D" when at > 0: at--; break;
			case "\e[H" or "\e[1~" or "\u0001": at = 0; break;
			case "\e[F" or "\e[4~" or "\u0005": at = line.Length; break;
			case "\u007f" or "\b" when at > 0: line = line.Remove(--at, 1); break;
			case "\e[3~" or "\u0004" when at < line.Length: line = line.Remove(at, 1); break;
			case "\u0015": (line, at) = (line[at..], 0); break;
			case "\u000b": line = line[..at]; break;
			case [var letter] when !char.IsControl(letter): line = line.Insert(at++, key); break;
			}
		}
	}

	void Recall(int which)
	{
		if (which < 0 || which > history.Count)
			return;
		recalled = which;
		line = which < history.Count ? history[which] : "";
		at = line.Length;
	}

	void Complete(bool forward)
	{
		if (offers == null) {
			using var shell = PowerShell.Create(runspace);
			offers = CommandCompletion.CompleteInput(completed = line, at, null, shell);
		}
		if (offers.GetNextResult(forward)?.CompletionText is not string word)
			return;
		line = completed.Remove(offers.ReplacementIndex, offers.ReplacementLength).Insert(offers.ReplacementIndex, word);
		at = offers.ReplacementIndex + word.Length;
	}
}
