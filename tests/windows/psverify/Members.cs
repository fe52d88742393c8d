// What a script reads of an object has to be in steps/members.tsv. The verifier does not know an object's class, so
// it judges by name; the model then judges by class.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation.Language;

class Members
{
	static readonly StringComparer AnyCase = StringComparer.OrdinalIgnoreCase;

	// Properties of .NET's and PowerShell's own objects.
	static readonly HashSet<string> Own = new((
		"AccountDomainSid AsyncWaitHandle AutoFlush Build Category CategoryInfo CimInstanceProperties " +
		"CodePage Count Data Elapsed ElapsedMilliseconds Encoding Error Exception ExitCode InnerException " +
		"InvocationInfo IsCompleted IsFaulted IsInvalid Keys Major NewLine Parameters Position " +
		"PositionMessage Properties psbase psobject PSVersion ReceiveTimeout Result RoundtripTime " +
		"Certificates Definition DriveType HasPrivateKey IsReady RawData Thumbprint TotalFreeSpace TotalSize " +
		"Progress Runspace SessionStateProxy Streams TotalMilliseconds TotalSeconds " +
		"Activity Commands HResult NativeErrorCode SecurePassword " +
		"Key StartTime Ticks Token TotalDays").Split(' '), AnyCase);

	readonly List<string[]> rows;

	public Members(string file) =>
		rows = File.ReadLines(file).Where(l => !l.StartsWith('#')).Select(l => l.Split('\t')).ToList();

	static bool IsValue(string[] row) => row[2].Split(' ')[0] is "value" or "flag" or "word";

	IEnumerable<string[]> Properties(string name) => rows.Where(r => !IsValue(r) && AnyCase.Equals(r[1], name));

	List<string[]> Values(string[] property) =>
		rows.Where(r => IsValue(r) && (r[0] == property[2] || r[0] == property[0] + "." + property[1]))
			.ToList();

	// "$x.Name" or "[string]$x.Name": Name.
	static string Read(Ast ast) => ast switch {
		ConvertExpressionAst c => Read(c.Child),
		InvokeMemberExpressionAst => null,
		MemberExpressionAst { Static: false, Member: StringConstantExpressionAst name } => name.Value,
		_ => null,
	};

	// `keys` are those of the scripts' own hash tables.
	public IEnumerable<(string Kind, string Text)> Judge(Ast ast, HashSet<string> keys)
	{
		if (ast is MemberExpressionAst && Read(ast) is string name && !Properties(name).Any() &&
			!Own.Contains(name) && !keys.Contains(name))
			yield return ("member", $"no class in members.tsv has a property {name}");
		if (ast is not BinaryExpressionAst b ||
			b.Operator is not (TokenKind.Ieq or TokenKind.Ine or TokenKind.Ceq or
			TokenKind.Cne or TokenKind.Icontains or TokenKind.Inotcontains))
			yield break;
		foreach (var finding in Compared(b.Left, b.Right).Concat(Compared(b.Right, b.Left)))
			yield return finding;
	}

	IEnumerable<(string, string)> Compared(Ast member, Ast constants)
	{
		var sets = Properties(Read(member) ?? "").Select(Values).ToList();

		if (sets.Count == 0 || sets.Any(s => s.Count == 0))
			yield break;
		var values = sets.SelectMany(s => s).ToList();
		foreach (string text in Verifier.Constants(constants).Where(t => !int.TryParse(t, out _))) {
			string[] row = values.Find(r => AnyCase.Equals(r[1], text));
			if (row == null)
				yield return ("enum", $"{Read(member)} has no value '{text}' in members.tsv");
			else if (row[2].StartsWith("flag") && row[2] != "flag 0")
				yield return ("flags", $"'{text}' is a flag that may come with others: use -band");
		}
	}
}
