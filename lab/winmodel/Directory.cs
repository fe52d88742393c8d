// The domain: controllers, accounts, names. What a controller serves comes up late after its boot.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

public static partial class Call
{
	static readonly string[] directoryServices = { "NTDS", "Kdc", "Netlogon", "ADWS" };

	static void AskAdministrator(World w, Args a)
	{
		AskDirectory(w);
		if (a.Text("Identity") != WinNumber.Domain + "-500")
			throw new PSNotSupportedException("the model of Windows shows no user but the Administrator");
	}

	static void AddDirectory()
	{
		acts["Install-ADDSForest"] = (w, a) => {
			if (w.Domain != "")
				throw Refused.Guess("forest-twice", $"A domain with the name {a.Text("DomainName")} exists already.");
			if (w.Me.AdminPassword == "")
				throw Refused.Guess("forest-no-password", "The local Administrator account password does not meet requirements.");
			Promote(w, a, a.Text("DomainName"));
			(w.Domain, w.DomainPassword) = (a.Text("DomainName"), w.Me.AdminPassword);
			w.Zones.Add(w.Domain);
			return One(New("DCPromoResult", ("Status", "Success"), ("RebootRequired", true)));
		};
		acts["Install-ADDSDomainController"] = (w, a) => {
			if (!Resolves(w))
				throw Refused.From("Win32 error 1355", "The domain could not be contacted.");
			Enter(w, a["Credential"]);
			Promote(w, a, w.Domain);
			return One(New("DCPromoResult", ("Status", "Success"), ("RebootRequired", true)));
		};
		acts["Uninstall-ADDSDomainController"] = Demote;
		acts["Add-Computer"] = Join;
		acts["Resolve-DnsName"] = ResolveName;
		acts["Remove-Computer"] = (w, a) => {
			Enter(w, a["UnjoinDomainCredential"]);
			if (!IsJoiner(w, Secrets.User(a["UnjoinDomainCredential"])))
				w.Accounts.RemoveAll(x => x.Name == w.Me.Name);
			w.Accounts.FindAll(x => Same(x.Name, w.Me.Name)).ForEach(x => x.Enabled = false);
			w.Me.NextDomain = "";
			return nothing;
		};
		acts["Test-ComputerSecureChannel"] = (w, a) => One(Resolves(w) && Trusted(w, w.Me));
		acts["Enable-ADAccount"] = (w, a) => { FindAccount(w, a, "$").Enabled = true; return nothing; };
		acts["Disable-ADAccount"] = (w, a) => { FindAccount(w, a, "$").Enabled = false; return nothing; };
		acts["Get-ADDomain"] = (w, a) => {
			if (a.Text("Server", "localhost") != "localhost")
				throw new PSNotSupportedException("the model of Windows asks no directory but that of localhost");
			AskDirectory(w);
			return One(New("ADDomain", ("DNSRoot", w.Domain), ("DomainSID", WinNumber.Domain),
				("NetBIOSName", w.Domain.Split('.')[0].ToUpperInvariant())));
		};
		acts["Get-ADReplicationPartnerMetadata"] = (w, a) => {
			AskDirectory(w);
			return w.Machines.Where(m => m.Controller && m != w.Me).Select(m => New("ADReplicationPartnerMetadata", ("Partner", m.Name), ("LastReplicationResult", m.Up ? 0 : 1722)));
		};
		acts["Get-ADUser"] = (w, a) => {
			AskAdministrator(w, a);
			return One(New("ADUser", ("PasswordNeverExpires", w.PasswordNeverExpires)));
		};
		acts["Set-ADUser"] = (w, a) => {
			AskAdministrator(w, a);
			w.PasswordNeverExpires = a.Flag("PasswordNeverExpires");
			return nothing;
		};
		acts["Get-ADComputer"] = GetAccount;
		acts["New-ADComputer"] = (w, a) => {
			AskDirectory(w);
			if (w.Accounts.Any(x => Same(x.Name, a.Text("Name"))))
				throw Refused.Guess("account-twice", "The specified account already exists");
			w.Accounts.Add(new Account { Name = a.Text("Name"), Owner = "", Enabled = !a.Has("Enabled") || a.Flag("Enabled") });
			return nothing;
		};
		acts["Remove-ADComputer"] = (w, a) => { AskDirectory(w); w.Accounts.RemoveAll(x => Same(x.Name, a.Text("Identity"))); return nothing; };
		acts["Get-DnsServerForwarder"] = (w, a) => One(New("DnsServerForwarder", ("IPAddress", w.Forwarders.ToArray())));
		acts["Set-DnsServerForwarder"] = (w, a) => { w.Forwarders = a.List("IPAddress"); return nothing; };
		acts["Get-DnsServerSetting"] = (w, a) =>
			One(New("DnsServerSetting", ("ListeningIPAddress", Listens(w.Me).ToArray())));
		acts["Set-DnsServerSetting"] = (w, a) => {
			w.Me.DnsListens = LanguagePrimitives.ConvertTo<string[]>(a.Property("InputObject",
				"ListeningIPAddress")).ToList();
			return nothing;
		};
		acts["Get-DnsServerZone"] = (w, a) => w.Zones.Contains(a.Text("Name")) ? One(New("DnsServerZone", ("ZoneName", a.Text("Name")))) : throw Refused.Guess("missing-zone", $"The zone {a.Text("Name")} was not found on server {w.Me.Name}.").As(ErrorCategory.ObjectNotFound);
		acts["Add-DnsServerPrimaryZone"] = (w, a) => { w.Zones.Add(Reverse(a.Text("NetworkId").Split('/')[0]).Zone); return nothing; };
		acts["Get-DnsServerResourceRecord"] = GetRecord;
		acts["Add-DnsServerResourceRecordA"] = AddRecord;
		acts["Remove-DnsServerResourceRecord"] = (w, a) => { w.Records.RemoveAll(r => r.Zone == a.Text("ZoneName") && Same(r.Name, a.Text("Name")) && Same(r.Type, a.Text("RRType"))); return nothing; };
	}

	static bool Same(string a, string b) => a.Equals(b, StringComparison.OrdinalIgnoreCase);

	static bool Trusted(World w, Machine m) => m.Domain != "" && (m.Controller || w.Accounts.Any(x => Same(x.Name, m.Name) && x.Enabled));

	// A computer's account ends with "$", which only the cmdlets for computers add by themselves.
	static Account FindAccount(World w, Args a, string ending)
	{
		string name = a.Property("Identity", "SamAccountName")?.ToString() ?? a.Text("Identity");

		AskDirectory(w);
		return w.Accounts.FirstOrDefault(x => Same(x.Name + "$", name) || Same(x.Name + ending, name)) ??
			throw Refused.Guess("missing-account", $"Cannot find an object with identity: '{name}'.");
	}

	// Controllers that answer now.
	static IEnumerable<Machine> Controllers(World w) => w.Machines.Where(m => m.Up && m.Controller && World.Now >= m.DirectoryFrom);

	static void AskDirectory(World w)
	{
		if (!Controllers(w).Contains(w.Me) || !w.Me.Runs("ADWS"))
			throw Refused.Guess("directory-stopped", "Unable to contact the server. This may be because this server does not exist, it is currently down, or it does not have the Active Directory Web Services running.");
	}

	static void Enter(World w, object credential)
	{
		if (w.Domain == "" || !Controllers(w).Any())
			throw Refused.From("Win32 error 1355", "The specified domain either does not exist or could not be contacted.");
		if (Skewed(w))
			throw Refused.From("Win32 error 1398", "There is a time and/or date difference between the client and server.");
		if (!Accepts(w, Secrets.User(credential), Secrets.Plain(credential)))
			throw Refused.From("Win32 error 1326", "The user name or password is incorrect.");
	}

	static void Promote(World w, Args a, string domain)
	{
		if (!w.Me.Has("AD-Domain-Services"))
			throw Refused.Guess("promote-no-role", "The AD-Domain-Services role is not installed.");
		if (Secrets.Plain(a["SafeModeAdministratorPassword"]).Length < 8)
			throw Refused.Guess("weak-restore-password", "The Directory Services Restore Mode password does not meet the complexity requirements.");
		(w.Me.NextDomain, w.Me.NextController) = (domain, true);
		foreach (string name in directoryServices)
			w.Me.Services[name] = new Service { Mode = "Auto" };
		if (!a.Flag("NoRebootOnCompletion"))
			Power.Restart(w.Me.Key, 1);
	}

	static IEnumerable<object> Demote(World w, Args a)
	{
		bool last = w.Machines.Count(m => m.Controller) == 1;

		if (last != a.Flag("LastDomainControllerInDomain"))
			throw Refused.Guess("demote-last", last ? "This is the last domain controller in the domain." : "This is not the last domain controller in the domain.");
		if (last) {
			(w.Domain, w.DomainPassword) = ("", "");
			w.Accounts.Clear();
			w.Records.Clear();
			w.Zones.Clear();
		}
		(w.Me.NextDomain, w.Me.NextController) = ("", false);
		foreach (string name in directoryServices)
			w.Me.Services.Remove(name);
		if (!a.Flag("NoRebootOnCompletion"))
			Power.Restart(w.Me.Key, 1);
		return nothing;
	}

	// Since 2022 an account that somebody else has made is not taken over.
	static IEnumerable<object> Join(World w, Args a)
	{
		if (!Resolves(w) || !Same(a.Text("DomainName"), w.Domain))
			throw Refused.From("Win32 error 1355", $"Computer '{w.Me.Name}' failed to join domain '{a.Text("DomainName")}' from its current workgroup 'WORKGROUP' with following error message: The specified domain either does not exist or could not be contacted.");
		Enter(w, a["Credential"]);
		if (w.Reads("young-domain") && !w.Me.JoinTried) {
			w.Me.JoinTried = true;
			throw Refused.From("DataDog/datadog-agent#50771",
				"The directory service was unable to allocate a relative identifier.");
		}
		string who = IsJoiner(w, Secrets.User(a["Credential"])) ? w.Joiner : "Administrator";
		string ou = a.Text("OUPath", "");
		if (who == w.Joiner && !Same(ou, w.JoinerOu))
			throw Refused.From("Win32 error 5", "Access is denied.");
		var known = w.Accounts.FirstOrDefault(x => Same(x.Name, w.Me.Name));
		if (known != null && known.Creator != "" && known.Creator != who)
			throw Refused.From("KB5020276", $"Computer '{w.Me.Name}' failed to join domain '{w.Domain}': An account with the same name exists in Active Directory. Re-using the account was blocked by security policy.");
		if (known == null)
			w.Accounts.Add(known = new Account { Name = w.Me.Name, Creator = who, Ou = ou });
		if (who != "Administrator")
			known.Enabled = true;
		known.Owner ??= w.Me.Key;
		w.Me.NextDomain = w.Domain;
		w.Me.Registry[TimeKey + "Type"] = "NT5DS";
		return nothing;
	}

	static IEnumerable<object> GetAccount(World w, Args a)
	{
		AskDirectory(w);
		string name = a.Has("Identity") ? FindAccount(w, a, "").Name : System.Text.RegularExpressions.Regex.Match(a.Text("Filter"), "Name -eq '([^']*)'").Groups[1].Value;
		return w.Accounts.Where(x => a.Text("Filter") == "*" || Same(x.Name, name)).Select(x => New("ADComputer", ("Name", x.Name), ("SamAccountName", x.Name + "$"), ("Enabled", x.Enabled), ("DNSHostName", x.Owner == "" ? "" : x.Name + "." + w.Domain), ("mS-DS-CreatorSID", x.Creator is "" or "Administrator" ? null : "S-1-5-21-1004336348-1177238915-682003330-" + (1000 + x.Creator.Length))));
	}

	static (string Zone, string Name) Reverse(string address)
	{
		string[] p = address.Split('.');
		return ($"{p[2]}.{p[1]}.{p[0]}.in-addr.arpa", p[3]);
	}

	static List<string> Listens(Machine m) =>
		m.DnsListens ?? m.Nics.SelectMany(n => n.Addresses).Select(x => x.Split('/')[0]).ToList();

	// A DNS server registers every address that it listens on, whatever the NIC's own setting (KB 2023004).
	static void RegisterServers(World w)
	{
		bool Known(Machine m, string address) => w.Records.Any(r => Same(r.Name, m.Name) && r.Data == address);

		foreach (var m in w.Machines.Where(m => m.Controller && Listens(m).Count > 1))
			foreach (string address in Listens(m).Where(x => !Known(m, x)))
				w.Records.Add(new DnsRecord {
					Zone = w.Domain, Name = m.Name, Type = "A", Data = address, Owner = m.Key });
	}

	static IEnumerable<object> GetRecord(World w, Args a)
	{
		RegisterServers(w);
		var found = w.Records.Where(r => r.Zone == a.Text("ZoneName") && Same(r.Name, a.Text("Name")) && Same(r.Type, a.Text("RRType"))).ToList();
		if (found.Count == 0)
			throw Refused.Guess("missing-record", $"Failed to get {a.Text("Name")} record in {a.Text("ZoneName")} zone on {w.Me.Name} server.").As(ErrorCategory.ObjectNotFound);
		return found.Select(r => New("DnsServerResourceRecord", ("HostName", r.Name), ("RecordType", r.Type),
			("RecordData", r.Type == "PTR" ? New("DnsServerResourceRecordPtr", ("PtrDomainName", r.Data))
				: New("DnsServerResourceRecordA", ("IPv4Address", r.Data)))));
	}

	static IEnumerable<object> AddRecord(World w, Args a)
	{
		string zone = a.Text("ZoneName"), name = a.Text("Name"), address = a.Text("IPv4Address");

		if (!w.Zones.Contains(zone))
			throw Refused.Guess("missing-zone", $"The zone {zone} was not found on server {w.Me.Name}.");
		w.Records.Add(new DnsRecord { Zone = zone, Name = name, Type = "A", Data = address, Owner = "admin" });
		if (a.Flag("CreatePtr")) {
			var back = Reverse(address);
			if (!w.Zones.Contains(back.Zone))
				throw Refused.Guess("ptr-no-zone", $"Failed to create PTR record: the reverse zone {back.Zone} does not exist.");
			w.Records.Add(new DnsRecord { Zone = back.Zone, Name = back.Name, Type = "PTR", Data = name + "." + zone + ".", Owner = "admin" });
		}
		return nothing;
	}
}
