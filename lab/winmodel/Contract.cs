// Every cmdlet as the documentation has it: parameters, sets, what must be given, what is allowed. Each
// becomes a function whose call PowerShell's own binder judges; what it does is in the table of Call.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Text;
using Microsoft.PowerShell.Commands;

static class Contract
{
	class Cmdlet
	{
		public string Name, Module, DefaultSet = "";
		public bool Cdxml;                      // a module of functions: it sees global preferences only
		// parameters that the model has a meaning for, and their positions or null
		public Dictionary<string, string> Modelled = new(StringComparer.OrdinalIgnoreCase);
		public List<string[]> Parameters = new();
		public SessionStateFunctionEntry Entry; // parsed once for all machines
	}

	enum Column { Cmdlet, Module, Name, Type, Switch, Sets, Mandatory, Aliases, Allowed, First, Pipeline }

	static readonly Dictionary<string, Cmdlet> cmdlets = new(StringComparer.OrdinalIgnoreCase);
	static readonly Dictionary<string, InitialSessionState> states = new();
	// One for all runspaces: the engine's caches would keep each one's own long after its end.
	static readonly TypeTable types = TypeTable.LoadDefaultTypeFiles();

	static readonly string[] common = ("Verbose Debug ErrorAction WarningAction InformationAction ErrorVariable WarningVariable " +
		"InformationVariable OutVariable OutBuffer PipelineVariable Confirm WhatIf ProgressAction").Split(' ');

	// Those that ask before they act, unless they are told not to.
	static readonly string[] high = ("Clear-Disk Disconnect-IscsiTarget Format-Volume Remove-Partition Remove-NetIPAddress " +
		"Remove-NetRoute Remove-IscsiTargetPortal Unregister-ScheduledTask Remove-ADComputer Remove-ADObject " +
		"Install-ADDSForest Install-ADDSDomainController Uninstall-ADDSDomainController").Split(' ');

	// Which feature brings a module; the others are always there.
	static readonly Dictionary<string, string> feature = new() {
		["IscsiTarget"] = "FS-iSCSITarget-Server", ["Hyper-V"] = "Hyper-V-PowerShell", ["FailoverClusters"] = "RSAT-Clustering-PowerShell",
		["ActiveDirectory"] = "RSAT-AD-PowerShell", ["DnsServer"] = "RSAT-DNS-Server", ["ADDSDeployment"] = "AD-Domain-Services",
		["MPIO"] = "Multipath-IO",
		["StarWindX"] = "StarWindX", ["ClusterAwareUpdating"] = "RSAT-Clustering-PowerShell",
	};

	// Tables with a row a parameter, one with "cmdlet, default set, kind", and one with "cmdlet, modelled parameters".
	public static void Load(IEnumerable<string> tables)
	{
		foreach (string[] c in tables.SelectMany(t => File.ReadLines(t)).Select(l => l.Split('\t')).OrderByDescending(c => c.Length)) {
			if (c[0] == "cmdlet")
				continue;
			if (c.Length == 2) {
				foreach (string[] p in c[1].Split(' ').Select(p => p.Split(':')))
					cmdlets[c[0]].Modelled[p[0]] = p.ElementAtOrDefault(1);
				continue;
			}
			if (c.Length == 3) {
				if (cmdlets.TryGetValue(c[0], out var known))
					(known.DefaultSet, known.Cdxml) = (c[1], c[2] != "compiled");
				continue;
			}
			if (!cmdlets.TryGetValue(c[0], out var cmdlet))
				cmdlets[c[0]] = cmdlet = new Cmdlet { Name = c[0], Module = c[1] };
			cmdlet.Parameters.Add(c);
		}
	}

	public static bool Modelled(string cmdlet, string parameter) =>
		common.Contains(parameter) || cmdlets[cmdlet].Modelled.ContainsKey(parameter);

	// A word of an enumeration as the page spells it: people type "gpt", or "Auto".
	public static object Spelled(string cmdlet, string parameter, object given)
	{
		string allowed = cmdlets[cmdlet].Parameters.Find(p => p[(int)Column.Name] == parameter)?[(int)Column.Allowed];

		if (string.IsNullOrEmpty(allowed) || given is not string word)
			return given;
		return allowed.Split('|').Where(x => x.StartsWith(word, StringComparison.OrdinalIgnoreCase)).MinBy(x => x.Length) ??
			throw new PSArgumentException($"Cannot bind parameter '{parameter}': '{word}' is none of {allowed.Replace("|", ", ")}.");
	}

	public static string ModuleOf(string cmdlet) => cmdlets.GetValueOrDefault(cmdlet)?.Module;

	public static string ModulesOf(Machine m) =>
		string.Join(" ", cmdlets.Values.Select(c => c.Module).Distinct().Where(x => !feature.TryGetValue(x, out string f) || m.Has(f)).Order());

	// A new runspace's commands, on a machine that has these modules.
	public static InitialSessionState State(string modules)
	{
		lock (states) {
			if (!states.TryGetValue(modules, out var state)) {
				var there = modules.Split(' ').ToHashSet();
				state = InitialSessionState.CreateDefault2();
				state.Types.Clear();
				state.Types.Add(new SessionStateTypeEntry(types));
				foreach (var c in cmdlets.Values.Where(c => there.Contains(c.Module) && !IsNewer(c)))
					state.Commands.Add(c.Entry ??= new SessionStateFunctionEntry(c.Name, Function(c)));
				foreach (string program in Call.Programs)
					state.Commands.Add(new SessionStateFunctionEntry(program,
						$"$global:LASTEXITCODE = [Call]::ExitCode('{program}')\n" +
						$"if (!$LASTEXITCODE) {{ [Call]::Program('{program}', $args) }}"));
				state.Variables.Add(new SessionStateVariableEntry("PSModuleAutoLoadingPreference", "None", ""));
				states[modules] = state;
			}
			return state.Clone();
		}
	}

	// What a person shapes answers with: PowerShell's own cmdlets, those that touch no file and no process.
	public static InitialSessionState WithTools(InitialSessionState state)
	{
		foreach (var (name, alias, type) in new (string, string, Type)[] {
			("Select-Object", "select", typeof(SelectObjectCommand)), ("Sort-Object", "sort", typeof(SortObjectCommand)),
			("Measure-Object", "measure", typeof(MeasureObjectCommand)), ("Group-Object", "group", typeof(GroupObjectCommand)),
			("Format-Table", "ft", typeof(FormatTableCommand)), ("Format-List", "fl", typeof(FormatListCommand)),
			("Get-Member", "gm", typeof(GetMemberCommand)), ("Write-Output", "echo", typeof(WriteOutputCommand)),
			("Start-Sleep", "sleep", typeof(StartSleepCommand)) }) {
			state.Commands.Add(new SessionStateCmdletEntry(name, type, null));
			if (state.Commands[alias].Count == 0)
				state.Commands.Add(new SessionStateAliasEntry(alias, name));
		}
		foreach (string program in Call.Programs)
			state.Commands.Add(new SessionStateAliasEntry(Path.GetFileNameWithoutExtension(program), program));
		foreach (var (alias, name) in new[] { ("ls", "Get-ChildItem"), ("cat", "Get-Content"), ("cp", "Copy-Item"), ("mv", "Move-Item"), ("rm", "Remove-Item") })
			state.Commands.Add(new SessionStateAliasEntry(alias, name));
		state.Commands.Add(new SessionStateFunctionEntry("mkdir", "New-Item -ItemType Directory @args"));
		return state;
	}

	static bool Exists(string first) => int.TryParse(first.Length >= 4 ? first[..4] : "", out int year) ? year <= World.Read(w => w.Year) : first is "PS3" or "PS4";

	static bool IsNewer(Cmdlet c) =>
		c.Parameters.Select(p => p[(int)Column.First]).All(first => first.StartsWith("20") && !Exists(first));

	static string Function(Cmdlet c)
	{
		var text = new StringBuilder("[CmdletBinding(");

		if (c.DefaultSet != "")
			text.Append($"DefaultParameterSetName='{c.DefaultSet}', ");
		text.Append($"SupportsShouldProcess, ConfirmImpact='{(high.Contains(c.Name) ? "High" : "Medium")}', PositionalBinding=$false)] param(");
		text.AppendJoin(", ", c.Parameters
			.Where(p => p[(int)Column.Name] != "" && !common.Contains(p[(int)Column.Name]) && Exists(p[(int)Column.First]))
			.GroupBy(p => p[(int)Column.Name], StringComparer.OrdinalIgnoreCase).Select(g => Parameter(c, g.First())));
		text.Append(")\nprocess { ");
		if (c.Cdxml)
			text.Append("$ErrorActionPreference = $global:ErrorActionPreference; $ConfirmPreference = $global:ConfirmPreference; ");
		return text.Append("[Call]::Do($PSCmdlet, $PSBoundParameters) }").ToString();
	}

	// The tables do not tell the two kinds of pipeline input apart: an object comes whole, a word or number as its
	// property. What the model has a meaning for is preferred, since its objects have no types to choose a set by.
	static string Piped(Cmdlet c, string[] p)
	{
		bool Takes(string[] x) => x[(int)Column.Pipeline] == "1" && c.Modelled.ContainsKey(x[(int)Column.Name]);

		if (!Takes(p))
			return p[(int)Column.Pipeline] == "1" && !c.Parameters.Any(Takes) ? "ValueFromPipeline" : null;
		return Type(p[(int)Column.Type], false) == "object" ? "ValueFromPipeline" : "ValueFromPipelineByPropertyName";
	}

	static string Parameter(Cmdlet cmdlet, string[] p)
	{
		string At(Column c) => p[(int)c];
		string[] List(Column c) => At(c).Split('|', StringSplitOptions.RemoveEmptyEntries);
		var mandatory = List(Column.Mandatory);
		var text = new StringBuilder();

		foreach (string set in List(Column.Sets).DefaultIfEmpty("__AllParameterSets")) {
			var words = new List<string>();
			if (!set.StartsWith("__All"))
				words.Add($"ParameterSetName='{set}'");
			if (cmdlet.Modelled.GetValueOrDefault(At(Column.Name)) is string position)
				words.Add("Position=" + position);
			if (mandatory.Contains(set))
				words.Add("Mandatory");
			if (Piped(cmdlet, p) is string piped)
				words.Add(piped);
			if (words.Count > 0)
				text.Append($"[Parameter({string.Join(",", words)})]");
		}
		// $Host is a constant, so no function can have a parameter of that name.
		if (At(Column.Name) == "host")
			return text + "[Alias('host')][string] $HostName";
		if (At(Column.Aliases) != "")
			text.Append($"[Alias('{string.Join("','", List(Column.Aliases))}')]");
		if (At(Column.Allowed) != "" && At(Column.Type) is "String" or "String[]")
			text.Append($"[ValidateSet('{string.Join("','", List(Column.Allowed))}')]");
		return text + $"[{Type(At(Column.Type), At(Column.Switch) == "1")}] ${{{At(Column.Name)}}}";
	}

	static string Type(string type, bool isSwitch) => isSwitch ? "switch" : type switch {
		"Boolean" => "bool", "Int32" => "int", "Int64" => "long", "UInt16" => "uint16", "UInt32" => "uint32", "UInt32[]" => "uint32[]", "UInt64" => "uint64",
		"String" or "string" => "string", "String[]" or "StringCollection" => "string[]", "Char" => "char", "SecureString" => "securestring", "TimeSpan" => "timespan",
		"Char[]" => "char[]", "DateTime" => "datetime",
		_ => "object",
	};
}
