// Virtual TPMs, their certificates, and the remote session in which a node fetches those of another.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

// Its PFX is the thumbprint and the password.
public record WinCertificate(string Thumbprint)
{
	const X509KeyStorageFlags Lasting = X509KeyStorageFlags.MachineKeySet | X509KeyStorageFlags.PersistKeySet;

	public WinCertificate(byte[] pfx, string password, X509KeyStorageFlags flags)
		: this(Encoding.UTF8.GetString(pfx).Split(' ')[0])
	{
		if (!pfx.SequenceEqual(Export(X509ContentType.Pfx, password)))
			throw new CryptographicException("The specified network password is not correct.");
		HasPrivateKey = flags.HasFlag(Lasting);
	}

	public WinCertificate(byte[] pfx, SecureString password, X509KeyStorageFlags flags)
		: this(pfx, Secrets.Plain(password), flags) { }

	public bool HasPrivateKey { get; } = true;
	public byte[] RawData => Convert.FromHexString(Thumbprint);

	public byte[] Export(X509ContentType type, SecureString password) => Export(type, Secrets.Plain(password));

	public byte[] Export(X509ContentType type, string password)
	{
		ModuleLog.Learn(password);
		return Encoding.UTF8.GetBytes($"{Thumbprint} {type} {password}");
	}
}

// The store of these certificates. It does not exist before the first one.
public class WinStore(string name, string location)
{
	public WinCertificate[] Certificates =>
		World.Read(w => w.Me.Certificates.Select(x => new WinCertificate(x)).ToArray());

	public void Open(OpenFlags flags)
	{
		if ((name, location) != ("Shielded VM Local Certificates", "LocalMachine") ||
			flags.HasFlag(OpenFlags.OpenExistingOnly) && Certificates.Length == 0)
			throw new CryptographicException("The system cannot find the file specified.");
	}

	public void Add(WinCertificate certificate)
	{
		if (certificate.HasPrivateKey)
			World.With(w => w.Me.Certificates = [.. w.Me.Certificates.Union([certificate.Thumbprint])]);
	}

	public void Close() { }
}

public static partial class Call
{
	static void AddTpm()
	{
		acts["Get-VMSecurity"] = (w, a) => One(New("VMSecurity", ("TpmEnabled", VmGiven(w, a).Tpm)));
		acts["Get-VMKeyProtector"] = (w, a) => One(KeyProtector(VmGiven(w, a)));
		acts["Set-VMKeyProtector"] = NewKeyProtector;
		acts["Enable-VMTPM"] = (w, a) => SetTpm(VmGiven(w, a), true);
		acts["Disable-VMTPM"] = (w, a) => SetTpm(VmGiven(w, a), false);
		acts["Invoke-Command"] = (_, a) => InvokeRemotely(a);
	}

	static byte[] KeyProtector(VirtualMachine v) => v.Certificate == "" ? [0, 0, 0, 4] : Encoding.UTF8.GetBytes(
		"<SigningCertificate>" + Convert.ToBase64String(Convert.FromHexString(v.Certificate)));

	static IEnumerable<object> NewKeyProtector(World w, Args a)
	{
		var v = Uefi(VmGiven(w, a));

		if (v.Certificate != "")
			w.Accident($"a new key protector has erased the TPM of {v.Name}");
		(v.Certificate, v.TpmDisabled) = (Secrets.Hash(w.Me.Sid)[..40], true);
		w.Me.Certificates = [.. w.Me.Certificates.Union([v.Certificate])];
		return nothing;
	}

	static IEnumerable<object> SetTpm(VirtualMachine v, bool enabled)
	{
		v.TpmDisabled = v.State == "Off" && v.Certificate != "" ? !enabled : throw WrongState;
		return nothing;
	}

	// The block gets a runspace of its own, without the caller's functions and variables.
	static IEnumerable<object> InvokeRemotely(Args a)
	{
		string home = Session.Now.Machine;

		Session.Now.Machine = World.Read(w => Reach(w, a.Text("ComputerName")).Key);
		try {
			using var shell = PowerShell.Create(WinInitialState.CreateDefault2());
			return shell.AddScript(a.Text("ScriptBlock"))
				.AddParameters((object[])a["ArgumentList"]).Invoke();
		} finally {
			Session.Now.Machine = home;
		}
	}
}
