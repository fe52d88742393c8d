// .NET as the oldest server has it, read from the reference assemblies of .NET Framework 4.5: all of that is in
// the 4.5.1 of 2012 R2. Types and static members are judged exactly, with the number of arguments. Of an object
// the type is not known here: some type has to have a method of that name that takes so many.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Language;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using MethodAttributes = System.Reflection.MethodAttributes;
using TypeAttributes = System.Reflection.TypeAttributes;

static class Framework
{
	// "TYPE", "TYPE::MEMBER", "TYPE::METHOD/ARGUMENTS" and "METHOD/ARGUMENTS"
	static readonly HashSet<string> known = new(StringComparer.OrdinalIgnoreCase) {
		// not .NET's: of PowerShell itself, of ADSI, of StarWindX
		"AddScript/1", "AddScript/2", "BeginInvoke/0", "BeginStop/2", "SetVariable/2", "SetPassword/1", "Connect/0", "Disconnect/0",
		"AddArgument/1", "GetVariable/1", "ReadAll/0", "StopJob/0",
		// of the Task Scheduler
		"NewTask/1", "GetFolder/1", "CreateFolder/1", "Create/1", "RegisterTaskDefinition/7",
		// of the Windows Update Agent
		"CreateUpdateSearcher/0", "CreateUpdateDownloader/0", "CreateUpdateInstaller/0", "Search/1",
		"AcceptEula/0", "Download/0", "Install/0", "GetUpdateResult/1",
	};

	static Framework()
	{
		foreach (string file in Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "framework"))) {
			using var image = new PEReader(File.OpenRead(file));
			var r = image.GetMetadataReader();
			foreach (var t in r.TypeDefinitions.Select(r.GetTypeDefinition))
				if ((t.Attributes & TypeAttributes.VisibilityMask) == TypeAttributes.Public)
					Add(r, t);
		}
	}

	static void Add(MetadataReader r, TypeDefinition t)
	{
		string type = r.GetString(t.Namespace) + "." + r.GetString(t.Name);

		known.Add(type);
		foreach (var f in t.GetFields().Select(r.GetFieldDefinition))
			known.Add($"{type}::{r.GetString(f.Name)}");
		foreach (var p in t.GetProperties().Select(r.GetPropertyDefinition))
			known.Add($"{type}::{r.GetString(p.Name)}");
		foreach (var m in t.GetMethods().Select(r.GetMethodDefinition)) {
			string call = $"{r.GetString(m.Name)}/{m.GetParameters().Count(p => r.GetParameter(p).SequenceNumber > 0)}";
			known.Add(m.Attributes.HasFlag(MethodAttributes.Static) ? $"{type}::{call}" : call);
		}
	}

	// null for what is PowerShell's own, or made by the scripts.
	static string FullName(string written)
	{
		written = written.Replace("[]", "");
		if (LanguagePrimitives.TryConvertTo(written, out Type type))
			return type.Assembly == typeof(PSObject).Assembly ? null : type.FullName;
		return written.ToLowerInvariant() switch {
			"bascule.disk" => null,
			"adsi" => "System.DirectoryServices.DirectoryEntry",
			"adsisearcher" => "System.DirectoryServices.DirectorySearcher",
			_ => known.Contains(written) ? written : "System." + written,
		};
	}

	static string Member(MemberExpressionAst m) => m.Member + (m is InvokeMemberExpressionAst i ? "/" + (i.Arguments?.Count ?? 0) : "");

	// What this piece of a script needs and the oldest server lacks, or null.
	public static string Lacks(Ast ast)
	{
		string wanted = ast switch {
			TypeExpressionAst t => FullName(t.TypeName.FullName),
			TypeConstraintAst t => FullName(t.TypeName.FullName),
			CommandAst { CommandElements: [_, CommandParameterAst { ParameterName: "TypeName" }, StringConstantExpressionAst t, ..] } => FullName(t.Value),
			MemberExpressionAst { Static: true, Expression: TypeExpressionAst t } m => FullName(t.TypeName.FullName) is string type ? $"{type}::{Member(m)}" : null,
			InvokeMemberExpressionAst m => Member(m),
			_ => null,
		};
		return wanted == null || known.Contains(wanted) ? null : wanted;
	}
}
