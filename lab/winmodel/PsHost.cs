// The console that PowerShell's engine sees: text out, questions at a prompt alone, an exit code.
using System;
using System.Collections.Generic;
using System.Collections.ObjectModel;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Host;
using System.Security;

class PsHost : PSHost
{
	public int? Code;
	readonly Guid id = Guid.NewGuid();
	readonly PsConsole console = new();

	public override string Name => "ConsoleHost";
	public override Version Version => new(5, 1);
	public override Guid InstanceId => id;
	public override PSHostUserInterface UI => console;
	public override CultureInfo CurrentCulture => CultureInfo.InvariantCulture;
	public override CultureInfo CurrentUICulture => CultureInfo.InvariantCulture;
	public override void SetShouldExit(int code) => Code = code;
	public override void EnterNestedPrompt() { }
	public override void ExitNestedPrompt() { }
	public override void NotifyBeginApplication() { }
	public override void NotifyEndApplication() { }
}

class PsConsole : PSHostUserInterface
{
	readonly PsScreen screen = new();

	static Exception Silent() => new PSInvalidOperationException(
		"Windows PowerShell is in NonInteractive mode. Read and Prompt functionality is not available.");

	public override PSHostRawUserInterface RawUI => screen;
	public override string ReadLine() => WinConsole.In.ReadLine();
	public override SecureString ReadLineAsSecureString() => throw Silent();
	public override void Write(string value) => WinConsole.Write(value);
	public override void Write(ConsoleColor f, ConsoleColor b, string value) => WinConsole.Write(value);
	public override void WriteLine(string value) => WinConsole.WriteLine(value);
	public override void WriteErrorLine(string value) => WinConsole.Error.WriteLine(value);
	public override void WriteDebugLine(string message) { }
	public override void WriteVerboseLine(string message) { }
	public override void WriteWarningLine(string message) => WinConsole.Error.WriteLine("WARNING: " + message);
	public override void WriteProgress(long source, ProgressRecord record) { }
	public override PSCredential PromptForCredential(string c, string m, string u, string t) => throw Silent();
	public override PSCredential PromptForCredential(string c, string m, string u, string t, PSCredentialTypes a, PSCredentialUIOptions o) => throw Silent();

	static string Ask(string question)
	{
		if (!Session.Now.Interactive)
			throw Silent();
		return new LineEditor(null).Read(question) ?? throw new PipelineStoppedException();
	}

	public override Dictionary<string, PSObject> Prompt(string caption, string message, Collection<FieldDescription> fields) =>
		fields.ToDictionary(f => f.Name, f => new PSObject(Ask(f.Name + ": ")));

	public override int PromptForChoice(string caption, string message, Collection<ChoiceDescription> choices, int usual)
	{
		if (Session.Now.Interactive)
			WriteLine(message);
		string answer = Ask("[Y] Yes  [N] No: ").Trim().ToUpperInvariant();
		return choices.ToList().FindIndex(c => c.Label == (answer is "Y" or "YES" ? "&Yes" : "&No"));
	}
}

class PsScreen : PSHostRawUserInterface
{
	public override ConsoleColor BackgroundColor { get; set; }
	public override ConsoleColor ForegroundColor { get; set; }
	public override Size BufferSize { get => new(LineEditor.Columns, 3000); set { } }
	public override Coordinates CursorPosition { get; set; }
	public override int CursorSize { get; set; }
	public override bool KeyAvailable => false;
	public override Size MaxPhysicalWindowSize => new(120, 50);
	public override Size MaxWindowSize => new(120, 50);
	public override Coordinates WindowPosition { get; set; }
	public override Size WindowSize { get; set; } = new(120, 50);
	public override string WindowTitle { get; set; }
	public override void FlushInputBuffer() { }
	public override BufferCell[,] GetBufferContents(Rectangle r) => null;
	public override KeyInfo ReadKey(ReadKeyOptions o) => throw new NotSupportedException();
	public override void ScrollBufferContents(Rectangle s, Coordinates d, Rectangle c, BufferCell f) { }
	public override void SetBufferContents(Coordinates o, BufferCell[,] c) { }
	public override void SetBufferContents(Rectangle r, BufferCell f) { }
}
