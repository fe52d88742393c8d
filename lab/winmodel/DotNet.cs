// What scripts take from .NET itself, as this Windows would answer: the types below stand under the
// names of .NET's own, since PowerShell looks a type up among its accelerators first.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Reflection;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

static class DotNet
{
	static readonly MethodInfo add = typeof(PSObject).Assembly
		.GetType("System.Management.Automation.TypeAccelerators").GetMethod("Add");

	public static void Install()
	{
		foreach (var (name, type) in new (string, Type)[] {
			("ADSI", typeof(WinAccount)), ("adsisearcher", typeof(WinSearcher)), ("Console", typeof(WinConsole)), ("Environment", typeof(WinEnvironment)),
			("IO.File", typeof(WinFile)), ("IO.Directory", typeof(WinDirectory)), ("IO.Path", typeof(WinPath)),
			("DirectoryServices.DirectoryEntry", typeof(WinEntry)),
			("DirectoryServices.DirectorySearcher", typeof(WinEntrySearcher)),
			("IO.DriveInfo", typeof(WinDrive)), ("Net.NetworkInformation.Ping", typeof(WinPing)),
			("Security.Cryptography.X509Certificates.X509Store", typeof(WinStore)),
			("Security.Cryptography.X509Certificates.X509Certificate2", typeof(WinCertificate)),
			("IO.FileInfo", typeof(WinFileInfo)),
			("Diagnostics.Process", typeof(WinProcess)),
			("Security.Principal.NTAccount", typeof(WinName)), ("Security.Principal.SecurityIdentifier", typeof(WinNumber)),
			("ComponentModel.Win32Exception", typeof(WinError)),
			("Security.Principal.WindowsIdentity", typeof(WinIdentity)),
			("Security.Principal.WindowsPrincipal", typeof(WinPrincipal)),
			("Management.Automation.Runspaces.RunspaceFactory", typeof(WinRunspaces)),
			("Management.Automation.Runspaces.InitialSessionState", typeof(WinInitialState)) }) {
			Name(name, type);
			Name("System." + name, type);
		}
		Name("Microsoft.Win32.Registry", typeof(WinRegistry));
		var style = PSStyle.Instance.Formatting;
		style.TableHeader = style.CustomTableHeaderLabel = style.FormatAccent = ""; // Windows PowerShell has no colours there
	}

	public static void Name(string name, Type type)
	{
		try { add.Invoke(null, new object[] { name, type }); } catch (TargetInvocationException) { }
	}
}

// Which file of ours a Windows path is. C: is the machine's own, another letter is there only while
// the volume that has it is online here.
static class Paths
{
	// With its letter, and without "." and "..".
	public static string Full(string path)
	{
		string folder = Session.Now?.Folder ?? @"C:\";

		path = path.Replace('\\', '/');
		if (path.Length < 2 || path[1] != ':')
			path = (path.StartsWith('/') ? folder[..2] : folder.Replace('\\', '/') + "/") + path;
		return path[..2].ToUpperInvariant() + Path.GetFullPath("/" + path[2..].Trim('/')).Replace('/', '\\');
	}

	public static string Real(string path) => Real(World.Read(w => w.Me), path);

	public static string Real(Machine m, string path)
	{
		path = Full(path);
		string letter = path[..1], rest = path[2..].Replace('\\', '/').ToLowerInvariant();
		return World.Read(w => {
			if (letter != "C")
				return Volume(w, m, m.Letters.FirstOrDefault(l => l.Value == letter).Key) is string v ? v + rest : "/dev/null/" + letter + rest;
			if (rest.StartsWith("/clusterstorage/"))
				return Call.SharedPath(w, m, rest["/clusterstorage/".Length..]);
			return World.Folder + "/disks/" + m.Key + rest;
		});
	}

	static string Volume(World w, Machine m, string part)
	{
		bool there = part != null && m.Disks.Any(d => !d.Offline && w.Luns[d.Lun].Parts.Any(p => p.Guid == part && p.FileSystem != ""));
		return there ? World.Folder + "/volumes/" + part : null;
	}
}

public static class WinPath
{
	public static string Combine(params string[] parts) =>
		string.Join("\\", parts.Select((p, i) => i < parts.Length - 1 ? p.TrimEnd('\\') : p));
	public static string GetDirectoryName(string path) => path[..Math.Max(0, path.LastIndexOf('\\'))];
	public static string GetFileName(string path) => path[(path.LastIndexOf('\\') + 1)..];
	public static char PathSeparator => ';';
	public static string GetTempPath() => @"C:\Windows\Temp\";
	public static string GetPathRoot(string path) => path[..3];
}

public static class WinFile
{
	public static bool Exists(string path) => File.Exists(Paths.Real(path));
	public static string ReadAllText(string path) => File.ReadAllText(Paths.Real(path));
	public static string[] ReadAllLines(string path) => File.ReadAllLines(Paths.Real(path));
	public static void WriteAllText(string path, string text) => File.WriteAllText(Paths.Real(path), text);
	public static void AppendAllText(string path, string text) => File.AppendAllText(Paths.Real(path), text);
	public static void Delete(string path) => File.Delete(Paths.Real(path));
	public static void Copy(string from, string to, bool over) => File.Copy(Paths.Real(from), Paths.Real(to), over);
	public static void Move(string from, string to) => File.Move(Paths.Real(from), Paths.Real(to));
	public static void Replace(string from, string to, string backup) => File.Move(Paths.Real(from), Paths.Real(to), true);
	static readonly object opening = new();

	// Windows opens and locks in one act; here these are two, and nobody may come between them.
	public static FileStream Open(string path, FileMode mode, FileAccess access, FileShare share)
	{
		lock (opening)
			return File.Open(Paths.Real(path), mode, access, share);
	}

	public static DateTime GetCreationTimeUtc(string path) => Ntfs.Created(Paths.Real(path));
	public static DateTime GetLastWriteTimeUtc(string path) => File.GetLastWriteTimeUtc(Paths.Real(path));
}

public class WinFileInfo(string path)
{
	public long Length => new FileInfo(Paths.Real(path)).Length;
}

public static class WinDirectory
{
	public static bool Exists(string path) => Directory.Exists(Paths.Real(path));
	public static object CreateDirectory(string path) => Directory.CreateDirectory(Paths.Real(path));
	public static void Delete(string path, bool all) => Directory.Delete(Paths.Real(path), all);
	public static void Move(string from, string to) => Directory.Move(Paths.Real(from), Paths.Real(to));
	public static string[] GetFiles(string path) =>
		Directory.GetFiles(Paths.Real(path)).Select(f => path + "\\" + Path.GetFileName(f)).ToArray();
	public static string[] GetFiles(string path, string pattern, SearchOption depth) =>
		[.. Directory.GetFiles(Paths.Real(path), pattern.ToLowerInvariant(), depth)
			.Select(f => path + f[Paths.Real(path).Length..].Replace('/', '\\'))];
	public static string[] GetDirectories(string path) => GetDirectories(path, "*");
	public static string[] GetDirectories(string path, string pattern) =>
		Directory.GetDirectories(Paths.Real(path), pattern.ToLowerInvariant()).Select(d => path + "\\" + Path.GetFileName(d)).ToArray();
}

public static class WinConsole
{
	public static TextReader In => Session.Now.In;
	public static TextWriter Out => Session.Now.Out;
	public static TextWriter Error => Session.Now.Error;
	public static System.Text.Encoding OutputEncoding {
		get => Session.Now.Out.Encoding;
		set => Session.Now.Transport?.SetEncoding(value);
	}
	public static void SetOut(TextWriter to) => Session.Now.Out = to;
	public static Stream OpenStandardInput() => Session.Now.Input;
	public static Stream OpenStandardOutput() => Session.Now.Output;
	public static void Write(string text) => Out.Write(text);
	public static void WriteLine(string text) => Out.WriteLine(text);
}

public static class WinEnvironment
{
	public static string MachineName => World.Read(w => w.Me.Name.ToUpperInvariant());
	public static string SystemDirectory => @"C:\Windows\system32";
	public static string NewLine => "\r\n";
	public static OperatingSystem OSVersion =>
		new(PlatformID.Win32NT, new Version(World.Read(w => Call.Builds[w.Version])));
	public static string GetFolderPath(string folder) => @"C:\ProgramData";
	public static void Exit(int code) => Session.Now.End(code);
	public static void SetEnvironmentVariable(string name, string value) => Session.Now.Variables[name] = value;

	public static string GetEnvironmentVariable(string name) => name.ToLowerInvariant() switch {
		"programdata" => @"C:\ProgramData",
		"windir" or "systemroot" => @"C:\Windows",
		"ssh_connection" => Session.Now.Connection,
		"computername" => MachineName,
		"psmodulepath" => Session.Now.Variables.GetValueOrDefault(name, Modules.DefaultPath),
		_ => Session.Now.Variables.GetValueOrDefault(name),
	};
}

public static class WinRegistry
{
	const string ComputerName = @"HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Control\ComputerName\ComputerName";

	public static WinKey LocalMachine => new() { Path = "HKEY_LOCAL_MACHINE" };

	public static object GetValue(string key, string name, object other) => World.With(w =>
		key.Equals(ComputerName, StringComparison.OrdinalIgnoreCase) ? (w.Me.NextName ?? w.Me.Name).ToUpperInvariant()
			: w.Me.Registry.GetValueOrDefault(key + "\\" + name)) ?? other;

	public static void SetValue(string key, string name, object value) =>
		World.With(w => { w.Me.Registry[key + "\\" + name] = value.ToString(); });
}

public class WinKey : IDisposable
{
	public string Path;
	bool kept;                                  // in memory only: gone with the next boot

	public WinKey CreateSubKey(string name, Microsoft.Win32.RegistryKeyPermissionCheck check, Microsoft.Win32.RegistryOptions options) =>
		new() { Path = Path + "\\" + name, kept = options != Microsoft.Win32.RegistryOptions.Volatile };
	// Of the keys that nobody here has made only one is known: there from the join to the next boot.
	public WinKey OpenSubKey(string name) => World.With(w => name.EndsWith(@"\Netlogon\JoinDomain") ? w.Me.NextDomain is { Length: > 0 }
		: w.Me.Registry.Keys.Any(k => k.StartsWith(Path + "\\" + name + "\\"))) ? new() { Path = Path + "\\" + name, kept = true } : null;
	Dictionary<string, string> Values(World w) => kept ? w.Me.Registry : w.Me.Volatile;
	public object GetValue(string name) => World.Read(w => Values(w).GetValueOrDefault(Path + "\\" + name));
	public void SetValue(string name, object value) => World.With(w => { Values(w)[Path + "\\" + name] = value.ToString(); });
	public void Dispose() { }
}

public class WinProcess
{
	public int ExitCode;
	string service;
	Session session;

	public void WaitForExit() { }

	// The process of a service: its number is what CIM tells of it.
	public DateTime StartTime => DateTime.Now.AddSeconds(-Costs.Start);
	public static WinProcess GetCurrentProcess() => new() { session = Session.Now };
	public int Id => session.Id;

	public static WinProcess[] GetProcessesByName(string name) => name != "powershell" ? [] :
		[.. Session.StartedBySshd(Session.Now.Machine).Select(s => new WinProcess { session = s })];

	public static WinProcess GetProcessById(int id) => new() {
		service = World.With(w => w.Me.Services.Where((s, i) => id == 1000 + i && s.Value.State == "Running").Select(s => s.Key).FirstOrDefault()) ??
			throw new ArgumentException($"Process with an Id of {id} is not running.")
	};

	public void Kill()
	{
		if (session != null)
			session.End(255);
		else if (service == "DcomLaunch")
			Power.Restart(Session.Now.Machine, 0, false); // Windows stops at once, and starts again
		else if (service == "ClusSvc")
			Failover.Crash(Session.Now.Machine);
		else
			World.With(w => { w.Me.Services[service].State = "Stopped"; });
	}

	// The one program that scripts start: shutdown.exe.
	public static WinProcess Start(string program, string arguments)
	{
		if (!program.Equals("shutdown.exe", StringComparison.OrdinalIgnoreCase))
			throw new PSNotSupportedException("the model of Windows does not know the program " + program);
		Shutdown.Run(Session.Now.Machine, arguments.Split(' '));
		return new WinProcess();
	}
}

// [ADSI]'WinNT://./NAME,user': an account of this machine.
public class WinAccount
{
	readonly string path;

	public WinAccount(string path) { this.path = path; }

	public void SetPassword(string password)
	{
		if (!path.Contains("/Administrator,") && !path.Contains("/Administrateur,"))
			throw new System.Runtime.InteropServices.COMException("The user name could not be found.");
		World.With(w => { w.Me.AdminPassword = Secrets.Hash(password); });
	}
}

// A question to the directory over LDAP, which this session's identity may ask.
public class WinSearcher
{
	readonly string filter;

	public WinSearcher(string filter) { this.filter = filter; }

	public WinFound FindOne() => World.With(w => {
		string name = System.Text.RegularExpressions.Regex.Match(filter, @"\(name=([^)]*)\)").Groups[1].Value;
		if (!Session.Now.HasNetworkIdentity || w.Me.Domain == "")
			throw new System.Runtime.InteropServices.COMException("The specified domain either does not exist or could not be contacted.");
		var a = w.Accounts.FirstOrDefault(x => x.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
		return a == null ? null : new WinFound { Properties = { ["useraccountcontrol"] = new object[] { a.Enabled ? 4096 : 4098 } } };
	});
}

public class WinFound { public Dictionary<string, object[]> Properties = new(StringComparer.OrdinalIgnoreCase); }

// Names and numbers of accounts, as far as the domain's controller tells them to its members.
public class WinName
{
	public string Value;
	public WinName(string name) { Value = name; }

	public object Translate(Type to) => World.With(w => Call.AccountNumber(w, Value)) ??
		World.With(w => w.Me.Controller ||
		w.Me.Domain != "" && w.Accounts.Any(a =>
			Value.EndsWith("\\" + a.Name + "$", StringComparison.OrdinalIgnoreCase))
		? new WinNumber(WinNumber.Domain + "-1104") : throw new ArgumentException("Some or all identity references could not be translated."));
}

public class WinNumber
{
	public const string Domain = "S-1-5-21-1004336348-1177238915-682003330";
	public string Value;
	public WinNumber(string number) { Value = number; }
	public WinNumber AccountDomainSid => new(Value[..Value.LastIndexOf('-')]);

	public object Translate(Type to) => World.With(w => Call.NameOfNumber(w, Value)) ??
		World.Read(w => Value != "S-1-5-32-544" ? null
			: new WinName(w.Language == "fr" ? @"BUILTIN\Administrateurs" : @"BUILTIN\Administrators")) ??
		World.With(w => Value == Domain + "-500" ? new WinName(w.Domain.Split('.')[0].ToUpperInvariant() + "\\" + w.Administrator)
		: throw new ArgumentException("Some or all identity references could not be translated."));
}

public class WinIdentity
{
	public string Name = World.Read(w => Session.Now.User.Contains('\\') ? Session.Now.User
		: (w.Me.DomainLogin ? w.Domain.Split('.')[0] : w.Me.Name).ToUpperInvariant() + '\\' + Session.Now.User);
	public static WinIdentity GetCurrent() => new();
}

public class WinPrincipal
{
	public WinPrincipal(WinIdentity who) { }
	public bool IsInRole(System.Security.Principal.WindowsBuiltInRole role) => true;
}

// Runspaces that a script makes for itself know the same commands.
public static class WinInitialState
{
	public static InitialSessionState Full() => Contract.State(World.Read(w => Contract.ModulesOf(w.Me)));

	// A script formats no object and uses none of this computer's drives. Both take long to load.
	public static InitialSessionState CreateDefault2()
	{
		var state = Full();

		state.Formats.Clear();
		state.Providers.Remove("FileSystem", null);
		return state;
	}
}

// They end with their session, as they would with its process.
public static class WinRunspaces
{
	public static Runspace CreateRunspace(InitialSessionState state)
	{
		var runspace = Session.Now.Own(RunspaceFactory.CreateRunspace(state));

		runspace.StateChanged += (_, e) => {
			if (e.RunspaceStateInfo.State == RunspaceState.Opened)
				Session.Now.Modules.Opened(runspace);
		};
		return runspace;
	}
}

// kernel32.dll's CreateFile for \\.\PhysicalDriveN: the file that holds the LUN's bytes.
public static class WinDisk
{
	public static SafeFileHandle CreateFile(string name, uint access, uint share, IntPtr security, uint disposition, uint flags, IntPtr template)
	{
		string file = World.With(w => w.Luns[w.Me.Disks.First(d => name.EndsWith("Drive" + d.Number)).Lun].File);
		return File.OpenHandle(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
	}
}
