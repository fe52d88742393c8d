// What a modelled machine refuses. None can be made without saying where it is known from, or that it is a
// guess; the word travels as the error's id, and the prompt shows it.
using System;
using System.Management.Automation;

class Refused : Exception
{
	public readonly string Origin;
	public ErrorCategory Category { get; private set; }

	Refused(string origin, string text) : base(text) { Origin = origin; }

	public static Refused From(string source, string text) => new(source, text);
	public static Refused Guess(string text) => new("guess", text);

	public Refused As(ErrorCategory category)
	{
		Category = category;
		return this;
	}

	// What a CIM cmdlet says when it finds nothing.
	public static Refused None(string type, string property, object value) => From("PowerShell CmdletizationQuery_NotFound",
		$"No {type} objects found with property '{property}' equal to '{value}'.  Verify the value of the property and retry.")
		.As(ErrorCategory.ObjectNotFound);

	// A login by key, or SYSTEM, has nothing to show to another machine.
	public static Refused NoIdentity(string machine) => From("public transcript of Test-Cluster",
		$"You do not have administrative privileges on the server '{machine}'.").As(ErrorCategory.PermissionDenied);
}
