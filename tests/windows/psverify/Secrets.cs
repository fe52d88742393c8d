// Finds a plain secret among a cmdlet's arguments or in its pipeline, both of which module logging records. It follows
// the variables of one function. The model of Windows finds the rest, as far as a test runs it.
using System.Linq;
using System.Management.Automation.Language;

static class Secrets
{
	public static bool Reach(CommandAst cmdlet)
	{
		var words = cmdlet.CommandElements;
		var arguments = words.Where((_, i) => i > 0 &&
			words[i - 1] is not CommandParameterAst { ParameterName: "ChapSecret" });
		var input = (cmdlet.Parent as PipelineAst)?.PipelineElements.TakeWhile(e => e != cmdlet) ?? [];

		return arguments.Concat<Ast>(input).Any(a => IsPlain(a, 3));
	}

	// What a method makes of a secret, such as a hash or an object, is taken to be none.
	static bool IsPlain(Ast ast, int depth) => ast switch {
		CommandAst c => c.GetCommandName() == "secret",
		IndexExpressionAst { Index: StringConstantExpressionAst { Value: "task.user" or "probe.peer" } }
			=> false,
		VariableExpressionAst { VariablePath.UserPath: "bascule_secrets" } => true,
		VariableExpressionAst v => depth > 0 && Function(v).FindAll(a =>
			a is AssignmentStatementAst { Left: VariableExpressionAst l } set &&
			l.VariablePath.UserPath == v.VariablePath.UserPath &&
				IsPlain(set.Right, depth - 1), true).Any(),
		InvokeMemberExpressionAst or ScriptBlockExpressionAst => false,
		_ => ast.FindAll(a => a.Parent == ast, false).Any(a => IsPlain(a, depth)),
	};

	static Ast Function(Ast ast) => ast.Parent == null || ast is FunctionDefinitionAst ? ast : Function(ast.Parent);
}
