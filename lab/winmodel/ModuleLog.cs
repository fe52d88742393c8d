// PowerShell's module logging, which records every argument of a cmdlet as event 4103, and no argument of a method.
// A secret among these arguments is an accident, whether the policy is on or not.
using System;
using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

static class ModuleLog
{
	public const string Policy =
		@"HKEY_LOCAL_MACHINE\SOFTWARE\Policies\Microsoft\Windows\PowerShell\ModuleLogging\EnableModuleLogging";

	static readonly ConcurrentDictionary<string, Regex> secrets = new();
	static readonly string[] names = ["task.user", "probe.peer"]; // travel with the secrets, and are none

	// A secret counts as a whole word: StarWind's default password is a part of its targets' names.
	public static void Learn(string secret)
	{
		if (!string.IsNullOrEmpty(secret))
			secrets.GetOrAdd(secret, s => new($@"(?<![\w.-]){Regex.Escape(s)}(?![\w-])"));
	}

	static string Spelling(object value) => value switch {
		PSObject wrapped => Spelling(wrapped.BaseObject),
		IDictionary table => Spelling(table.Values),
		ICollection list and not byte[] => string.Join(", ", list.Cast<object>().Select(Spelling)),
		string or ValueType => value.ToString(),
		_ => value?.GetType().Name,
	};

	public static void Add(PSCmdlet cmdlet, Dictionary<string, object> bound)
	{
		string name = cmdlet.MyInvocation.MyCommand.Name;

		if (!Session.Now.Scripted || Transport.IsLenient)
			return;
		if (cmdlet.GetVariableValue("bascule_secrets") is IDictionary sent)
			foreach (object key in sent.Keys.Cast<object>().Where(k => !names.Contains(k.ToString())))
				Learn(sent[key]?.ToString());
		var texts = bound.ToDictionary(p => p.Key, p => Spelling(p.Value) ?? "");
		foreach (var (parameter, text) in texts.Where(p => p.Key != "ChapSecret"))
			if (secrets.Values.Any(s => s.IsMatch(text)))
				World.With(w =>
					w.Accident($"module logging would record a secret: {name} -{parameter}"));
		if (World.Read(w => w.Me.Registry.GetValueOrDefault(Policy)) != "1")
			return;
		lock (secrets)
			File.AppendAllText(Path.Combine(World.Folder, "module-log"), $"{Session.Now.Machine} {name} " +
				string.Join(" ", texts.Select(p => $"-{p.Key} {p.Value}")) + "\n");
	}
}
