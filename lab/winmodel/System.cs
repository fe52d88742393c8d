// The machine itself: features, services, its name, what CIM tells, scheduled tasks, programs.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;

public static partial class Call
{
	public static readonly string[] Programs = { "klist.exe", "iscsicli.exe", "w32tm.exe", "hostname.exe", "shutdown.exe",
		"net.exe", "icacls.exe", "gpupdate.exe", "diskpart.exe", "fsutil.exe" };

	// Feature -> needs a restart, brings these tools with -IncludeManagementTools.
	static readonly Dictionary<string, (bool Restart, string Tools)> features = new(StringComparer.OrdinalIgnoreCase) {
		["AD-Domain-Services"] = (false, "RSAT-AD-PowerShell"), ["DNS"] = (false, "RSAT-DNS-Server"),
		["FS-iSCSITarget-Server"] = (false, ""), ["Hyper-V"] = (true, "Hyper-V-PowerShell"), ["Hyper-V-PowerShell"] = (false, ""),
		["Failover-Clustering"] = (false, "RSAT-Clustering-PowerShell"), ["RSAT-Clustering-PowerShell"] = (false, ""),
		["RSAT-AD-PowerShell"] = (false, ""), ["RSAT-DNS-Server"] = (false, ""), ["Multipath-IO"] = (true, ""),
	};

	// The service that comes with a feature, and how it starts.
	static readonly Dictionary<string, (string Service, string Mode)> brings = new(StringComparer.OrdinalIgnoreCase) {
		["FS-iSCSITarget-Server"] = ("WinTarget", "Auto"), ["Hyper-V"] = ("vmms", "Auto"), ["Failover-Clustering"] = ("ClusSvc", "Disabled"), ["DNS"] = ("DNS", "Auto"),
	};

	static void AddSystem()
	{
		acts["Get-WindowsFeature"] = (w, a) => (a.Has("Name") ? a.List("Name") : features.Keys.ToList())
			.Where(features.ContainsKey).Select(n => ShowFeature(w.Me, n));
		acts["Install-WindowsFeature"] = InstallFeature;
		acts["Uninstall-WindowsFeature"] = UninstallFeature;
		acts["Get-Service"] = (w, a) => w.Me.Services.Where(s => !a.Has("Name") || s.Value == FindService(w, a))
			.Select(s => New("System.ServiceProcess.ServiceController", ("Name", s.Key), ("DisplayName", s.Key),
				("Status", s.Value.State)));
		acts["Restart-Service"] = StartService;
		acts["Set-Service"] = (w, a) => { FindService(w, a).Mode = a.Text("StartupType") switch { "Automatic" => "Auto", var m => m }; return nothing; };
		acts["Start-Service"] = StartService;
		acts["Stop-Service"] = (w, a) => { FindService(w, a).State = "Stopped"; return nothing; };
		acts["Rename-Computer"] = RenameComputer;
		acts["Restart-Computer"] = (w, a) => { Power.Restart(w.Me.Key, 1); return nothing; };
		acts["Get-CimInstance"] = (w, a) => !a.Has("ComputerName")
			? Cim(w, a.Text("ClassName"), a.Text("Filter"))
			: a.Text("ClassName") == "Win32_ComputerSystem"
			? One(New("Win32_ComputerSystem",
				("Name", Reach(w, a.Text("ComputerName")).Name.ToUpperInvariant())))
			: throw new PSNotSupportedException(
				"the model of Windows asks another machine only for its name");
		acts["Remove-CimInstance"] = (w, a) =>
			w.Me.Profiles.Remove($"{a.Property("InputObject", "SID")}") ? nothing
			: throw new PSNotSupportedException("the model of Windows removes only profiles");
		acts["Invoke-CimMethod"] = (w, a) => a.Text("MethodName") switch {
			"UnjoinDomainOrWorkgroup" => Unjoin(w),
			"InitiateShutdown" => InitiateShutdown(w, a),
			"RequestStateChange" => TerminateJob(w, a),
			_ => StartProcess(w, a),
		};
		acts["Get-Acl"] = (w, a) => One(Acl(Ntfs.Sddl(Paths.Real(a.Text("Path")))));
		acts["Set-Acl"] = (w, a) => {
			Ntfs.SetSddl(Paths.Real(a.Text("Path")), (string)a.Property("AclObject", "Sddl"));
			return nothing;
		};
		acts["New-Object"] = (w, a) => One(Make(a));
		acts["Add-Type"] = (w, a) => {
			DotNet.Name(a.Text("Namespace") + "." + a.Text("Name"), a.Text("MemberDefinition") switch {
				var text when text.Contains(" CreateFile(") => typeof(WinDisk),
				var text when text.Contains(" GetStdHandle(") => typeof(WinStdin),
				_ => throw new PSNotSupportedException("the model of Windows compiles nothing"),
			});
			return nothing;
		};
		acts["New-ScheduledTaskAction"] = (w, a) => One(New("MSFT_TaskExecAction", ("Execute", a.Text("Execute")), ("Arguments", a.Text("Argument"))));
		acts["New-ScheduledTaskPrincipal"] = (w, a) => One(New("MSFT_TaskPrincipal2", ("UserId", a.Text("UserId"))));
		acts["New-ScheduledTaskSettingsSet"] = (w, a) => One(New("MSFT_TaskSettings3",
			("ExecutionTimeLimit", a["ExecutionTimeLimit"])));
		acts["New-ScheduledTaskTrigger"] = (w, a) =>
			One(New("MSFT_TaskTimeTrigger", ("StartBoundary", a["At"])));
		acts["Register-ScheduledTask"] = RegisterTask;
		acts["Start-ScheduledTask"] = StartTask;
		acts["Get-ScheduledTaskInfo"] = (w, a) => One(New("MSFT_TaskDynamicInfo", ("LastTaskResult", FindTask(w, a).Result)));
		acts["Unregister-ScheduledTask"] = (w, a) => { FindTask(w, a); w.Me.Tasks.Remove(a.Text("TaskName")); return nothing; };
	}

	// --- features ------------------------------------------------------------------------------

	static PSObject ShowFeature(Machine m, string name)
	{
		if (!features.ContainsKey(name))
			throw Refused.Guess("install-no-feature",
				$"The target of the specified cmdlet cannot be a feature named '{name}'.");
		var f = m.Features.GetValueOrDefault(name);
		string state = f == null ? m.Denied.Contains(name) ? "Removed" : "Available"
			: f.Pending ? f.Installed ? "InstallPending" : "UninstallPending" : "Installed";
		return New("Microsoft.Windows.ServerManager.Commands.Feature", ("Name", name), ("Installed", state == "Installed"), ("InstallState", state));
	}

	static IEnumerable<object> InstallFeature(World w, Args a)
	{
		var wanted = a.List("Name");
		bool restart = false;

		foreach (string name in wanted.ToList()) {
			ShowFeature(w.Me, name);
			if (w.Me.Denied.Contains(name))
				throw Refused.From("Windows error 0x800f081f", "The source files could not be found.");
			if (name == "FS-iSCSITarget-Server" && w.Me.Runs("StarWindService"))
				w.Accident($"two target services want port 3260 of {w.Me.Name}");
			if (a.Flag("IncludeManagementTools") && features[name].Tools != "")
				wanted.Add(features[name].Tools);
		}
		foreach (string name in wanted.Distinct().Where(n => !w.Me.Features.ContainsKey(n))) {
			w.Me.Features[name] = new Feature { Installed = true, Pending = features[name].Restart };
			restart |= features[name].Restart;
			if (brings.TryGetValue(name, out var b))
				w.Me.Services[b.Service] = new Service { Mode = b.Mode, State = b.Mode == "Auto" && !features[name].Restart ? "Running" : "Stopped" };
		}
		return One(New("FeatureOperationResult", ("Success", true), ("RestartNeeded", restart ? "Yes" : "No"), ("ExitCode", restart ? "SuccessRestartRequired" : "Success")));
	}

	static IEnumerable<object> UninstallFeature(World w, Args a)
	{
		bool restart = false;

		foreach (string name in a.List("Name").Where(n => w.Me.Features.ContainsKey(n))) {
			if (brings.TryGetValue(name, out var b))
				w.Me.Services.Remove(b.Service);
			if (features[name].Restart) {
				w.Me.Features[name] = new Feature { Installed = false, Pending = true };
				restart = true;
			} else {
				w.Me.Features.Remove(name);
			}
		}
		return One(New("FeatureOperationResult", ("Success", true), ("RestartNeeded", restart ? "Yes" : "No")));
	}

	// --- services, names -----------------------------------------------------------------------

	static Service FindService(World w, Args a) => w.Me.Services.GetValueOrDefault(a.Text("Name")) ??
		throw Refused.From("PowerShell NoServiceFoundForGivenName",
			$"Cannot find any service with service name '{a.Text("Name")}'.")
			.As(ErrorCategory.ObjectNotFound, "NoServiceFoundForGivenName");

	static IEnumerable<object> StartService(World w, Args a)
	{
		var s = FindService(w, a);
		if (s.Mode == "Disabled")
			throw Refused.Guess("start-disabled", $"Service '{a.Text("Name")}' cannot be started: it is disabled.");
		(s.State, s.Due) = ("Running", null);
		return nothing;
	}

	static IEnumerable<object> RenameComputer(World w, Args a)
	{
		if (a.Text("NewName").Equals(w.Me.Name, StringComparison.OrdinalIgnoreCase))
			throw Refused.Guess("rename-same", $"Skip computer '{w.Me.Name}' with new name '{a.Text("NewName")}' because the new name is the same as the current name.");
		if (w.Me.Controller)
			throw Refused.Guess("rename-controller", "A domain controller is not renamed this way.");
		w.Me.NextName = a.Text("NewName");
		return nothing;
	}

	// --- CIM -----------------------------------------------------------------------------------

	static IEnumerable<object> Cim(World w, string name, string filter)
	{
		var m = w.Me;
		string asked = Regex.Match(filter, "=\\s*'?([^']*)'?$").Groups[1].Value;

		return name switch {
			"Win32_OperatingSystem" => One(New(name, ("LocalDateTime", m.Time), ("LastBootUpTime", DateTime.Parse(m.Started)), ("Caption", $"Microsoft Windows Server {Title(w.Version)} Standard"),
				("Version", m.Version ?? Builds[w.Version]), ("ProductType", m.Controller ? 2 : 3),
				("TotalVisibleMemorySize", 16777216UL), ("FreePhysicalMemory", 12582912UL))),
			"Win32_ComputerSystem" => One(New(name, ("Name", m.Name.ToUpperInvariant()), ("PartOfDomain", (m.NextDomain ?? m.Domain) != ""), ("Domain", (m.NextDomain ?? m.Domain) == "" ? "WORKGROUP" : m.NextDomain ?? m.Domain),
				("DomainRole", m.Controller ? 5 : m.Domain != "" ? 3 : 2), ("HypervisorPresent", m.Has("Hyper-V")),
				("NumberOfLogicalProcessors", LogicalProcessors),
				("Manufacturer", "Model"), ("TotalPhysicalMemory", 17179869184UL))),
			"Win32_Service" => m.Services.TryGetValue(asked, out var s) ? One(New(name, ("Name", asked), ("State", s.State), ("StartMode", s.Mode), ("ProcessId", s.State == "Running" ? (uint)(1000 + m.Services.Keys.ToList().IndexOf(asked)) : 0u))) : nothing,
			"Win32_LogonSession" => One(New(name, ("LogonType", Session.Now.Logon switch { "password" => 8u, "batch" => 4u, "system" => 5u, _ => 3u }))),
			"Win32_UserAccount" when m.Controller => nothing, // a controller has no local accounts
			"Win32_UserAccount" => One(New(name, ("Name", w.Administrator), ("SID", m.Sid + "-500")),
				New(name, ("Name", "Guest"), ("SID", m.Sid + "-501"))),
			"Win32_UserProfile" => m.Profiles.Select(sid => New(name, ("SID", sid))),
			"Win32_Process" => One(New(name, ("Name", "sshd.exe"), ("ProcessId", SshProcess))),
			"Win32_Processor" => One(New(name, ("Manufacturer", m.CpuMaker), ("Name", m.Cpu),
				("VirtualizationFirmwareEnabled", !m.Has("Hyper-V")))),
			"Win32_PerfFormattedData_HvStats_HyperVHypervisorLogicalProcessor" => One(New(name,
				("Name", "_Total"), ("PercentTotalRunTime", 1 + Hypervisor(w).Vms.Sum(CpuUsage)))),
			_ when name.StartsWith("Win32_PerfRawData_") => RawCounters(w, name),
			"Msvm_ShutdownComponent" => ShutdownComponents(w, asked),
			"Msvm_MigrationJob" => MigrationJobs(w),
			_ when name.StartsWith("Msvm_") =>
				Hypervisor(w).Vms.Where(v => !IsHidden(w, v)).SelectMany(v => VmInstances(w, name, v)),
			"MSCluster_Resource" => Resources(w, name),
			"MSCluster_ResourceToPossibleOwner" => Owners(w, name),
			"MSFT_MpComputerStatus" or "MSFT_MpThreatDetection" => Transport.Defender(name),
			"MPIO_DISK_INFO" => MultipathDisks(m, name),
			"WT_Host" when m.Runs("WinTarget") =>
				m.Targets.Select(t => New(name, ("HostName", t.Name),
					("Sessions", TargetSessions(w, t)))),
			"WT_Disk" => m.VirtualDisks.Select((d, i) => New(name, ("WTD", i), ("DevicePath", d.Path))),
			"WT_LUNMapping" => m.Targets.SelectMany(t => t.Luns.Select(l => New(name, ("HostName", t.Name),
				("LUN", l.Key), ("WTD", m.VirtualDisks.FindIndex(d => d.Path == l.Value))))),
			"MSiSCSIInitiator_SessionClass" => m.Logins.Where(l => l.Connected)
				.Select(l => SessionDevices(w, l)),
			"MSCluster_Disk" => w.Luns.Values.Where(l => Managed(w, l)).Select(l => w.Year < 2016
				? New(name, ("GptGuid", l.Guid))
				: New(name, ("GptGuid", l.Guid), ("UniqueId", l.Id.ToUpperInvariant()))),
			"MSiSCSIInitiator_MethodClass" => m.Runs("MSiSCSI") ? One(New(name, ("iSCSINodeName", m.InitiatorName))) : throw Refused.Guess("initiator-name-stopped", "Not supported "),
			_ => throw new PSNotSupportedException($"the model of Windows has nothing for the class {name} yet"),
		};
	}

	const uint SshProcess = 2044;

	public static readonly Dictionary<string, string> Builds = new() {
		["2012R2"] = "6.3.9600", ["2016"] = "10.0.14393", ["2019"] = "10.0.17763", ["2022"] = "10.0.20348", ["2025"] = "10.0.26100",
	};

	static string Title(string version) => version == "2012R2" ? "2012 R2" : version;

	static IEnumerable<object> Unjoin(World w)
	{
		w.Me.NextDomain = "";
		return One(New("CimMethodResult", ("ReturnValue", 0u)));
	}

	static IEnumerable<object> StartProcess(World w, Args a)
	{
		if (a.Text("ClassName") != "Win32_Process" || a.Text("MethodName") != "Create")
			throw new PSNotSupportedException("the model of Windows has nothing for " + a.Text("ClassName") + "." + a.Text("MethodName") + " yet");
		string line = ((System.Collections.IDictionary)a["Arguments"])["CommandLine"].ToString();
		Session.Start(w.Me.Key, Session.Now.Logon, Session.Now.User, line);
		return One(New("CimMethodResult", ("ReturnValue", 0u)));
	}

	// --- tasks ---------------------------------------------------------------------------------

	static ScheduledTask FindTask(World w, Args a) => w.Me.Tasks.GetValueOrDefault(a.Text("TaskName")) ??
		throw Refused.None("MSFT_ScheduledTask", "TaskName", a.Text("TaskName"));

	// The password is held against the domain's and kept nowhere.
	static IEnumerable<object> RegisterTask(World w, Args a)
	{
		string user = a.Has("User") ? a.Text("User") : a.Property("Principal", "UserId")?.ToString() ?? "";

		if (a.Has("Password") && LogonError(w, user, a.Text("Password")) is var code and not 0)
			throw Refused.From("Win32 error " + code, new WinError(code).Message + ".");
		w.Me.TaskFolders.Add(a.Text("TaskPath").TrimEnd('\\'));
		w.Me.Tasks[a.Text("TaskName")] = new ScheduledTask {
			Arguments = a.Property("Action", "Arguments")?.ToString() ?? "", User = a.Has("Password") ? user : "",
			Limit = a.Property("Settings", "ExecutionTimeLimit") is TimeSpan t ? t.TotalSeconds : 0,
		};
		if (a.Property("Trigger", "StartBoundary") is DateTime at)
			w.Me.Tasks[a.Text("TaskName")].Due = World.Now + (at - DateTime.Now);
		w.Me.Tasks[a.Text("TaskName")].AtStartup = a["Trigger"] is object[] { Length: 2 } ||
			a.Has("Trigger") && a.Property("Trigger", "StartBoundary") == null;
		return One(New("MSFT_ScheduledTask", ("TaskName", a.Text("TaskName"))));
	}

	public static void FireTriggers(World w)
	{
		foreach (var s in w.Machines.Where(m => m.Up).SelectMany(m => m.Services.Values)
			.Where(s => s.Due <= World.Now))
			(s.State, s.Due) = ("Running", null);
		foreach (var m in w.Machines.Where(m => m.Up))
			foreach (var task in m.Tasks.Values.Where(t => t.Due <= World.Now)) {
				task.Due = null;
				Start(m, task);
			}
	}

	static IEnumerable<object> StartTask(World w, Args a)
	{
		if (AccountNumber(w, FindTask(w, a).User) is { } account)
			w.Me.Profiles.Add(account.Value);
		Start(w.Me, FindTask(w, a));
		File.AppendAllText(Path.Combine(World.Folder, "started"), $"{w.Me.Key} {a.Text("TaskName")}\n");
		return nothing;
	}

	static void Start(Machine m, ScheduledTask task)
	{
		task.Result = 267009; // it runs
		Session.Start(m.Key, task.User == "" ? "system" : "batch", task.User == "" ? "SYSTEM" : task.User,
			"powershell.exe " + task.Arguments, code => task.Result = (uint)code);
	}

	// --- objects and programs --------------------------------------------------------------------

	static PSObject Acl(string sddl)
	{
		var acl = New("System.Security.AccessControl.DirectorySecurity", ("Sddl", sddl));
		acl.Methods.Add(new PSScriptMethod("SetSecurityDescriptorSddlForm", ScriptBlock.Create("$this.Sddl = $args[0]")));
		return acl;
	}

	static object Make(Args a)
	{
		var type = (Type)LanguagePrimitives.ConvertTo(a["TypeName"], typeof(Type));
		object list = a["ArgumentList"];
		object[] arguments = list == null ? nothing : list as object[] ?? new[] { list };

		if (type == typeof(System.Threading.CancellationTokenSource))
			return Session.Now.Own(new WinCancellation());
		if (type == typeof(FileStream) &&
			PSObject.AsPSObject(arguments[0]).BaseObject is SafeHandle handle &&
			handle.DangerousGetHandle() == WinStdin.Handle)
			return Session.Now.Transport.OpenHandle();
		using var shell = PowerShell.Create(RunspaceMode.CurrentRunspace);
		shell.AddScript("param($type, $arguments) , $type::new.Invoke($arguments)").AddArgument(type)
			.AddArgument(arguments.Select(x => x is PSObject o ? o.BaseObject : x).ToArray());
		return shell.Invoke().First();
	}

	public static int ExitCode(string program) => World.Read(w => w.Me.Denied.Contains(program)) ? 5 : 0;

	public static object Program(string name, object[] words)
	{
		switch (name) {
		case "net.exe" when words is ["localgroup", _, ..]:
			return World.With(w => LocalGroup(w, words.Skip(1).Select(x => x.ToString()).ToArray()));
		case "icacls.exe" when words is [var file, _, ..] && WinFile.Exists(file.ToString()):
			return AdminKeys.Icacls(file.ToString(), [.. words.Skip(1).Select(x => x.ToString())]);
		case "icacls.exe" when words is [var folder, "/grant", var right]:
			return World.With(w => GrantFolder(w, folder.ToString(), right.ToString()));
		case "diskpart.exe" when words is ["/s", var script]:
			return Bystanders.Watch(name,
				() => World.With(w => DiskPart(w, WinFile.ReadAllLines(script.ToString()))));
		case "fsutil.exe" when words is ["file", "queryfileid", var file]:
			return World.Read(w => w.Language == "fr" ? "L'ID de fichier est " : "File ID is ") +
				Ntfs.Id(Paths.Real(file.ToString()));
		case "gpupdate.exe":
			if (World.Read(w => w.PolicyClosesSsh && w.Me.Domain != "") &&
				Power.Unserve(Session.Now.Machine))
				Console.WriteLine("a group policy has closed SSH on " + Session.Now.Machine);
			return "Computer Policy update has completed successfully.";
		case "hostname.exe":
			return World.Read(w => w.Me.Name);
		case "w32tm.exe":
			return World.With(w => TimeProgram(w, words.Select(x => string.Join(",", x as object[] ?? [x]).ToLowerInvariant()).ToArray()));
		case "shutdown.exe" when words.Contains("/r"):
			Power.Restart(Session.Now.Machine, 1);
			return null;
		case "klist.exe" when words is ["get", var service]:
			return World.Read(w => !Trusted(w, w.Me) ? "klist failed with 0xc000018b: the domain has no account for this computer."
				: Skewed(w) ? "klist failed with 0xc0000133: the time differs from the domain controller's by too large an amount."
				: $"A ticket to {service} has been retrieved successfully.");
		case "klist.exe" when words.Length == 0:
			return "Current LogonId is 0:0x" + "3e7a1";
		case "iscsicli.exe" when words.Length == 2 && words[0].ToString() == "NodeName":
			World.With(w => { w.Me.SetInitiatorName = words[1].ToString().ToLowerInvariant(); });
			return "The operation completed successfully. ";
		}
		throw new PSNotSupportedException("the model of Windows does not know " + name + " " + string.Join(" ", words));
	}
}

static class Secrets
{
	public static string Hash(string secret) => Convert.ToHexString(System.Security.Cryptography.SHA256.HashData(System.Text.Encoding.UTF8.GetBytes("model:" + secret)));

	// "NAME@domain" or "DOMAIN\NAME": the name.
	public static string User(object o) => (o is PSObject p ? p.BaseObject : o) is PSCredential c ? c.UserName.Split('@')[0].Split('\\').Last() : "";

	public static string Plain(object o)
	{
		if (o is PSObject p)
			o = p.BaseObject;
		return o is System.Security.SecureString s ? new System.Net.NetworkCredential("", s).Password : o is PSCredential c ? c.GetNetworkCredential().Password : o?.ToString() ?? "";
	}
}
