// A domain that somebody else runs: its delegated account, searches with that account, and its SRV records.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;

public static partial class Call
{
	const string JoinerSid = WinNumber.Domain + "-1201", AdminsSid = "S-1-5-32-544";

	// The account gets the administrator's password, and the administrator one that nobody knows.
	public static void Delegate(World w, string user, string ou) =>
		(w.Joiner, w.JoinerOu, w.JoinerPassword, w.DomainPassword) = (user, ou, w.DomainPassword, "unknown");

	static bool IsJoiner(World w, string user) => w.Joiner != "" && Same(user, w.Joiner);

	static string JoinerName(World w) => w.Domain.Split('.')[0].ToUpperInvariant() + "\\" + w.Joiner;

	static string AdminsName(World w) => w.Language == "fr" ? "Administrateurs" : "Administrators";

	static bool Accepts(World w, string user, string password) => IsJoiner(w, user)
		? Secrets.Hash(password) == w.JoinerPassword
		: Same(user, w.Administrator) && Secrets.Hash(password) == w.DomainPassword;

	// Why a task cannot have this account of the domain, as a Win32 error; 0 if it can.
	public static int LogonError(World w, string user, string password) => AccountName(user) switch {
		var name when w.Me.Domain == "" || !Same(name, w.Administrator) && !IsJoiner(w, name) => 1332,
		var name when !Accepts(w, name, password) => 1326,
		var name when IsJoiner(w, name) && !w.Me.Admins.Contains(JoinerName(w)) => 1385,
		_ => 0,
	};

	static string AccountName(string user) => user.Split('@')[0].Split('\\').Last();

	public static WinNumber AccountNumber(World w, string user) => w.Me.Domain == "" ? null
		: IsJoiner(w, AccountName(user)) ? new(JoinerSid)
		: Same(AccountName(user), w.Administrator) ? new(WinNumber.Domain + "-500") : null;

	public static object NameOfNumber(World w, string sid) => sid switch {
		JoinerSid => new WinName(JoinerName(w)),
		AdminsSid => new WinName("BUILTIN\\" + AdminsName(w)),
		_ => null,
	};

	// net localgroup GROUP [ACCOUNT /add|/delete]
	static object LocalGroup(World w, string[] words)
	{
		if (words[0] != AdminsName(w))
			throw Refused.From("Win32 error 1376", "The specified local group does not exist.");
		if (words is [_, var added, "/add"])
			w.Me.Admins.Add(added);
		else if (words is [_, var removed, "/delete"])
			w.Me.Admins.Remove(removed);
		else
			return w.Me.Admins.Prepend(w.Administrator).ToArray();
		return "The command completed successfully.";
	}

	static IEnumerable<object> ResolveName(World w, Args a)
	{
		string name = a.Text("Name");
		var known = Resolves(w) ? Controllers(w).ToList() : [];

		if (known.Count > 0 && Same(a.Text("Type"), "SRV") && Same(name, "_ldap._tcp.dc._msdcs." + w.Domain))
			return known.Select(m => New("DnsRecord_SRV", ("NameTarget", m.Name + "." + w.Domain)));
		if (Same(a.Text("Type"), "A") && known.Find(m => Same(name, m.Name + "." + w.Domain)) is { } host)
			return Listens(host).Select(x => New("DnsRecord_A", ("IPAddress", x)));
		throw Refused.From("Win32 error 9003", name + " : DNS name does not exist");
	}

	public static Account SearchAccount(World w, WinEntry root, string name)
	{
		if (!Resolves(w) || !Same(root.Path, "LDAP://" + w.Domain))
			throw new COMException("The server is not operational.");
		if (!Accepts(w, root.Username.Split('@')[0], root.Secret))
			throw new COMException("The user name or password is incorrect.");
		return w.Accounts.Find(x => Same(x.Name, name));
	}
}

public class WinEntry(string path, string user, string password)
{
	public string Path => path;
	public string Username => user;
	internal string Secret => password;
}

public class WinEntrySearcher(WinEntry root, string filter)
{
	public WinFound FindOne() => World.With(w => {
		string name = Regex.Match(filter, @"^\(sAMAccountName=([^)]*)\$\)$").Groups[1].Value;
		return Call.SearchAccount(w, root, name) is { } account
			? new WinFound { Properties = { ["objectguid"] = [Guid.Parse(account.Guid).ToByteArray()] } }
			: null;
	});
}
