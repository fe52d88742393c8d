// What a modelled machine refuses. None can be made without saying where it is known from, or that it is a
// guess; the word travels as the error's id, and the prompt shows it.
using System;
using System.IO;
using System.Management.Automation;

class Refused : Exception
{
	public const string Transcript = "public session of Windows Server 2025";

	public readonly string Origin;
	public string Id { get; private set; }      // Windows' own FullyQualifiedErrorId, where it is known
	public ErrorCategory Category { get; private set; }

	Refused(string origin, string text) : base(text) { Origin = origin; }

	public static Refused From(string source, string text) => new(source, text);
	// Each name stands in steps/questions.ps1.
	public static Refused Guess(string name, string text) => new("guess " + name, text);

	public Refused As(ErrorCategory category, string id = null)
	{
		(Category, Id) = (category, id);
		return this;
	}

	public static Refused ClusterStopped => From(Transcript,
		"The cluster service is not running. " +
		"Make sure that the service is running on all nodes in the cluster.")
		.As(ErrorCategory.ConnectionError, "ClusterEndpointNotRegistered");

	public static Refused Iscsi(string code, string text) =>
		From(Transcript, text).As(ErrorCategory.NotSpecified, "HRESULT " + code);

	public static Refused Storage(int code, string text) =>
		From("MSFT_Disk " + code, text).As(ErrorCategory.NotSpecified, "StorageWMI " + code);

	// What a CIM cmdlet says when it finds nothing.
	public static Refused None(string type, string property, object value) => From("PowerShell CmdletizationQuery_NotFound",
		$"No {type} objects found with property '{property}' equal to '{value}'.  Verify the value of the property and retry.")
		.As(ErrorCategory.ObjectNotFound);

	// Without the name that the file has on this computer.
	public static Refused File(Exception e, string path) => e is FileNotFoundException or DirectoryNotFoundException
		? From("Win32 error 3", $"The system cannot find the path specified. {path}").As(ErrorCategory.ObjectNotFound)
		: From("Win32 error 5", $"Access is denied. {path}").As(ErrorCategory.PermissionDenied);

	// A login by key, or SYSTEM, has nothing to show to another machine.
	public static Refused NoIdentity(string machine) => From("public transcript of Test-Cluster",
		$"You do not have administrative privileges on the server '{machine}'.").As(ErrorCategory.PermissionDenied);
}

// Win32Exception, which on Linux would give the text of an errno.
public class WinError(int code)
{
	public string Message => code switch {
		5 => "Access is denied",
		1326 => "The user name or password is incorrect",
		1332 => "No mapping between account names and security IDs was done",
		1385 => "The user has not been granted the requested logon type",
		1398 => "There is a time and/or date difference between the client and server",
		_ => $"Unknown error (0x{code:x})",
	};
}
