// Both ends of iSCSI: the target service on the storage machine, the initiator on the others.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Net;

public static partial class Call
{
	static void AddIscsi()
	{
		acts["Get-IscsiVirtualDisk"] = (w, a) => (a.Has("Path") ? [FindVirtualDisk(w, a.Text("Path"))] : w.Me.VirtualDisks).Select(d => New("IscsiVirtualDisk", ("Path", d.Path), ("Size", d.Size), ("Status", "NotConnected")));
		acts["New-IscsiVirtualDisk"] = NewVirtualDisk;
		acts["Import-IscsiVirtualDisk"] = ImportVirtualDisk;
		acts["Remove-IscsiVirtualDisk"] = RemoveVirtualDisk;
		acts["Get-IscsiServerTarget"] = (w, a) => (a.Has("TargetName") ? [FindTarget(w, a)] : w.Me.Targets).Select(t => ShowTarget(w, t));
		acts["New-IscsiServerTarget"] = NewTarget;
		acts["Set-IscsiServerTarget"] = SetTarget;
		acts["Remove-IscsiServerTarget"] = (w, a) => { w.Me.Targets.Remove(FindTarget(w, a)); return nothing; };
		acts["Add-IscsiVirtualDiskTargetMapping"] = MapDisk;
		acts["Remove-IscsiVirtualDiskTargetMapping"] = (w, a) => {
			var t = FindTarget(w, a);
			foreach (int n in t.Luns.Where(l => Same(l.Value, a.Text("Path"))).Select(l => l.Key).ToList())
				t.Luns.Remove(n);
			return nothing;
		};
		acts["Get-IscsiTargetServerSetting"] = (w, a) => One(New("IscsiTargetServerSetting", ("ComputerName", w.Me.Name), ("Portals", w.Me.Nics.SelectMany(n => n.Addresses)
			.Concat(w.Reads("ipv6-portal") ? ["fe80::215:5dff:fe00:1%12"] : [])
			.Select(x => w.Reads("bare-mappings") ? New("IscsiTargetPortal") : New("IscsiTargetPortal",
				("Enabled", !w.Me.ClosedPortals.Contains(x.Split('/')[0])),
				("IPEndpoint", new IPEndPoint(IPAddress.Parse(x.Split('/')[0]), 3260)))).ToArray())));
		acts["Set-IscsiTargetServerSetting"] = (w, a) => {
			if (a.Text("IP").Contains(':'))
				throw Refused.Guess("link-local-portal", "The parameter is incorrect.");
			if (a.Flag("Enable"))
				w.Me.ClosedPortals.RemoveAll(x => x == a.Text("IP"));
			else if (a.Has("Enable"))
				w.Me.ClosedPortals.Add(a.Text("IP"));
			return nothing;
		};

		acts["Get-IscsiTargetPortal"] = (w, a) => Initiator(w).Portals.Where(p => !a.Has("TargetPortalAddress") || p == a.Text("TargetPortalAddress")).Select(p => New("MSFT_iSCSITargetPortal", ("TargetPortalAddress", p)));
		acts["New-IscsiTargetPortal"] = (w, a) => {
			if (!Leads(w, w.Me, a.Text("TargetPortalAddress")))
				throw Refused.Guess("silent-portal", "Could not connect to the portal.");
			w.Me.Portals = Initiator(w).Portals.Union([a.Text("TargetPortalAddress")]).ToList();
			return One(New("MSFT_iSCSITargetPortal", ("TargetPortalAddress", a.Text("TargetPortalAddress"))));
		};
		acts["Remove-IscsiTargetPortal"] = (w, a) => { Initiator(w).Portals.Remove(a.Text("TargetPortalAddress")); return nothing; };
		acts["Update-IscsiTargetPortal"] = acts["Update-IscsiTarget"] = (w, a) => { Initiator(w); return nothing; };
		acts["Get-IscsiTarget"] = Offered;
		acts["Connect-IscsiTarget"] = Connect;
		acts["Get-IscsiSession"] = (w, a) => Initiator(w).Logins.Where(l => l.Connected).Select(l => New("MSFT_iSCSISession", ("TargetNodeAddress", l.Iqn),
			("IsConnected", IsUp(w, l)), ("AuthenticationType", l.Authentication),
			("IsPersistent", l.Persistent), ("SessionIdentifier", l.Id),
			("InitiatorNodeAddress", w.Me.InitiatorName)));
		acts["Get-IscsiConnection"] = (w, a) => Initiator(w).Logins
			.Where(l => l.Connected && (!a.Has("IscsiSession") ||
				l.Id.Equals(a.Property("IscsiSession", "SessionIdentifier"))))
			.Select(l => New("MSFT_iSCSIConnection", ("TargetAddress", l.Portal),
				("InitiatorAddress", l.Source), ("TargetPortNumber", 3260)));
		acts["Register-IscsiSession"] = (w, a) => {
			var l = FindLogin(w, a);
			(l.Persistent, l.ChapHash) = (true, Secrets.Hash(a.Text("ChapSecret")));
			return nothing;
		};
		acts["Unregister-IscsiSession"] = (w, a) => { FindLogin(w, a).Persistent = false; return nothing; };
		acts["Disconnect-IscsiTarget"] = Disconnect;
	}

	// --- the target ------------------------------------------------------------------------------

	static VirtualDisk FindVirtualDisk(World w, string path) => w.Me.VirtualDisks.FirstOrDefault(d => d.Path.Equals(path, StringComparison.OrdinalIgnoreCase)) ??
		throw Refused.Guess("missing-virtual-disk", $"The virtual disk {path} was not found.");

	static IscsiTarget FindTarget(World w, Args a) => w.Me.Targets.FirstOrDefault(t => t.Name.Equals(a.Text("TargetName"), StringComparison.OrdinalIgnoreCase)) ??
		throw Refused.Guess("missing-target", $"The target {a.Text("TargetName")} was not found.");

	public static Lun NewLun(World w, string file, ulong size, bool eui = false)
	{
		string id = eui ? Guid.NewGuid().ToString("N")[..16] : "60003ff4" + Guid.NewGuid().ToString("N")[..24];

		if (File.Exists(file))
			throw Refused.From("Win32 error 80", "The file exists.");
		using (var f = File.Create(file))
			f.SetLength((long)size); // sparse: nothing is written yet
		return w.Luns[id] = new Lun { Id = id, File = file, Size = size };
	}

	static IEnumerable<object> NewVirtualDisk(World w, Args a)
	{
		string path = a.Text("Path"), file = Paths.Real(path);

		if (!path.EndsWith(".vhdx", StringComparison.OrdinalIgnoreCase))
			throw Refused.Guess("lun-not-vhdx", "The virtual disk has to be a .vhdx file.");
		string id = NewLun(w, file, a.Size("SizeBytes")).Id;
		w.Me.VirtualDisks.Add(new VirtualDisk { Path = path, Lun = id, Size = a.Size("SizeBytes") });
		return One(New("IscsiVirtualDisk", ("Path", path), ("Size", a.Size("SizeBytes")),
			("Status", "NotConnected")));
	}

	static IEnumerable<object> ImportVirtualDisk(World w, Args a)
	{
		string file = Paths.Real(a.Text("Path"));
		var lun = w.Luns.Values.FirstOrDefault(l => l.File == file) ?? throw Refused.Guess("import-no-disk", "The file is no virtual disk.");
		w.Me.VirtualDisks.Add(new VirtualDisk { Path = a.Text("Path"), Lun = lun.Id, Size = lun.Size });
		return One(New("IscsiVirtualDisk", ("Path", a.Text("Path"))));
	}

	static IEnumerable<object> RemoveVirtualDisk(World w, Args a)
	{
		var d = FindVirtualDisk(w, a.Text("Path"));
		if (w.Me.Targets.Any(t => t.Luns.ContainsValue(d.Path)))
			throw Refused.Guess("remove-mapped-disk", "The virtual disk is assigned to a target.");
		w.Me.VirtualDisks.Remove(d);
		return nothing;
	}

	static PSObject ShowTarget(World w, IscsiTarget t) => New("IscsiServerTarget", ("TargetName", t.Name), ("TargetIqn", t.Iqn), ("EnableChap", t.ChapUser != ""),
		("InitiatorIds", t.Initiators.Select(id => id.Replace("IQN:", "Iqn:")).ToArray()),
		("Status", "NotConnected"),
		("LunMappings", t.Luns.Select(l => w.Reads("bare-mappings") ? New("LunMapping")
			: New("LunMapping", ("Lun", l.Key), ("Path", l.Value))).ToArray()),
		("Sessions", TargetSessions(w, t)));

	static PSObject[] TargetSessions(World w, IscsiTarget t) => w.Machines
		.Where(m => m.Logins.Any(l => l.Connected && l.Iqn == t.Iqn))
		.Select(m => New("WT_Session", ("HostName", t.Name), ("InitiatorIQN", m.InitiatorName))).ToArray();

	// The initiator's own view of a session: this node's disk numbers, whoever owns the disks.
	static PSObject SessionDevices(World w, IscsiLogin l)
	{
		const int FileDeviceDisk = 7;
		var (server, target) = TargetOf(w, l.Iqn);
		// Without MPIO, each further session shows the same LUNs as other disks.
		int shift = w.Me.Mpio ? 0 : 100 * w.Me.Logins.FindAll(x => x.Iqn == l.Iqn).IndexOf(l);
		var devices = from mapped in target?.Luns ?? []
			from store in server.VirtualDisks.Where(v => v.Path == mapped.Value)
			from disk in w.Me.Disks.Where(d => d.Lun == store.Lun)
			select New("MSiSCSIInitiator_DeviceOnSession", ("ScsiLun", mapped.Key),
				("DeviceType", FileDeviceDisk), ("DeviceNumber", disk.Number + shift));

		return New("MSiSCSIInitiator_SessionClass", ("TargetName", l.Iqn), ("Devices", devices.ToArray()));
	}

	static List<string> InitiatorIds(Args a) => a.List("InitiatorIds").Select(id => id.Split(':')[0].ToLowerInvariant() switch {
		"iqn" => "IQN" + id[3..],
		"dnsname" => "DnsName" + id[7..],
		"ipaddress" or "ipv6address" or "macaddress" =>
			throw new PSNotSupportedException("the model of Windows knows initiators by IQN and DNS name"),
		_ => throw Refused.From("page of New-IscsiServerTarget: -InitiatorIds", $"'{id}' is not of the form IdType:Value, such as IQN:{id}."),
	}).ToList();

	static IEnumerable<object> NewTarget(World w, Args a)
	{
		string name = a.Text("TargetName");
		if (w.Me.Targets.Any(t => t.Name == name))
			throw Refused.Guess("target-twice", $"The target {name} exists already.");
		// Nobody asked for this name: whoever wants another has to set it.
		w.Me.Targets.Add(new IscsiTarget { Name = name, Iqn = $"iqn.1991-05.com.microsoft:{w.Me.Name}-{name}-target".ToLowerInvariant(), Initiators = InitiatorIds(a) });
		return One(ShowTarget(w, w.Me.Targets.Last()));
	}

	static IEnumerable<object> SetTarget(World w, Args a)
	{
		var t = FindTarget(w, a);

		if (a.Has("Enable"))
			t.Disabled = !a.Flag("Enable");
		if (a.Has("TargetIqn"))
			t.Iqn = a.Text("TargetIqn");
		if (a.Has("InitiatorIds"))
			t.Initiators = InitiatorIds(a);
		if (a.Has("EnableChap") && !a.Flag("EnableChap"))
			(t.ChapUser, t.ChapHash) = ("", "");
		if (a["Chap"] is PSCredential chap) {
			if (Secrets.Plain(chap).Length is < 12 or > 16)
				throw Refused.Guess("chap-length", "The CHAP secret has to have 12 to 16 characters.");
			(t.ChapUser, t.ChapHash) = (chap.UserName, Secrets.Hash(Secrets.Plain(chap)));
		}
		return nothing;
	}

	static IEnumerable<object> MapDisk(World w, Args a)
	{
		var t = FindTarget(w, a);
		string path = FindVirtualDisk(w, a.Text("Path")).Path;
		int number = a.Has("Lun") ? a.Int("Lun") : Enumerable.Range(0, 256).First(n => !t.Luns.ContainsKey(n));

		if (t.Luns.ContainsKey(number) || t.Luns.ContainsValue(path))
			throw Refused.Guess("mapping-twice", "The virtual disk or the LUN is assigned already.");
		t.Luns[number] = path;
		return nothing;
	}

	// --- the initiator -----------------------------------------------------------------------------

	static Machine Initiator(World w) => w.Me.Runs("MSiSCSI") ? w.Me
		: throw Refused.Iscsi("0xefff003e", "The Microsoft iSCSI Initiator Service is not running.");

	// Who serves targets on that address.
	static Machine Server(World w, string address) =>
		w.Machines.FirstOrDefault(m => m.Stores && m.Nics.Any(n => n.Addresses.Any(x => x.Split('/')[0] == address)) && Serves(m, address));

	public static bool Serves(Machine m, string address) =>
		!m.ClosedPortals.Contains(address) && !Blocks(m, "3260", address);

	public static (Machine Server, IscsiTarget Target) TargetOf(World w, string iqn) => w.Machines.Where(m => m.Stores)
		.SelectMany(m => m.Targets.Where(t => !t.Disabled).Select(t => (m, t))).FirstOrDefault(x => x.t.Iqn.Equals(iqn, StringComparison.OrdinalIgnoreCase));

	static bool Admits(IscsiTarget t, Machine m) => !t.Disabled &&
		t.Initiators.Any(id => id == "IQN:*" || Same(id, "IQN:" + m.InitiatorName) ||
			Same(id, "DnsName:" + m.FullName));

	// A target shows itself only to those whom it lets in.
	static IEnumerable<object> Offered(World w, Args a)
	{
		var m = Initiator(w);
		var found = m.Portals.Select(p => Server(w, p)).Where(s => s != null).SelectMany(s => s.Targets).Where(t => Admits(t, m)).Select(t => t.Iqn).Distinct()
			.Where(i => !a.Has("NodeAddress") || i == a.Text("NodeAddress")).ToList();
		if (found.Count == 0 && a.Has("NodeAddress"))
			throw Refused.None("MSFT_iSCSITarget", "NodeAddress", a.Text("NodeAddress"));
		return found.Select(i => New("MSFT_iSCSITarget", ("NodeAddress", i), ("IsConnected", m.Logins.Any(l => l.Iqn == i && l.Connected))));
	}

	static IEnumerable<object> Connect(World w, Args a)
	{
		var m = Initiator(w);
		string iqn = a.Text("NodeAddress");
		string portal = a.Text("TargetPortalAddress", m.Portals.Find(p => Server(w, p) == TargetOf(w, iqn).Server));
		var t = Server(w, portal)?.Targets.FirstOrDefault(x => x.Iqn == iqn && Admits(x, m));

		if (t == null || Server(w, portal).PortalIqns.GetValueOrDefault(portal, iqn) != iqn)
			throw Refused.Iscsi("0xefff0029",
				"The target name is not found or is marked as hidden from login.");
		if (t.ChapUser != "" && (a.Text("AuthenticationType") != "ONEWAYCHAP" || a.Text("ChapUsername") != t.ChapUser || Secrets.Hash(Secrets.Plain(a["ChapSecret"])) != t.ChapHash))
			throw Refused.Guess("wrong-chap", "Authentication Failure.");
		if (m.Logins.Any(l => l.Iqn == iqn && l.Connected) && !a.Flag("IsMultipathEnabled"))
			throw Refused.From("iSCSI status 0xEFFF003F", "The target has already been logged in via an iSCSI session.");
		m.Logins.Add(new IscsiLogin { Id = Guid.NewGuid().ToString("N")[..16] + "-4000013700000001", Iqn = iqn, Portal = portal, Connected = true,
			Source = a.Text("InitiatorPortalAddress", "0.0.0.0"),
			Authentication = a.Text("AuthenticationType", "NONE"),
			Persistent = a.Flag("IsPersistent"), ChapHash = Secrets.Hash(a.Text("ChapSecret")) });
		if (!m.Mpio && m.Logins.Count(l => l.Iqn == iqn ||
			LunsOf(w, l).Intersect(LunsOf(w, m.Logins.Last())).Any()) > 1)
			w.Accident($"{m.Name} has two sessions without MPIO, and sees each disk twice");
		Rescan(w, m);
		return One(New("MSFT_iSCSISession", ("TargetNodeAddress", iqn), ("IsConnected", true),
			("IsPersistent", a.Flag("IsPersistent")), ("SessionIdentifier", m.Logins.Last().Id),
			("InitiatorNodeAddress", m.InitiatorName)));
	}

	static IscsiLogin FindLogin(World w, Args a) => Initiator(w).Logins.FirstOrDefault(l => l.Id == a.Text("SessionIdentifier") || l.Iqn == a.Text("NodeAddress")) ??
		throw Refused.None("MSFT_iSCSISession", "SessionIdentifier", a.Text("SessionIdentifier"));

	static IEnumerable<object> Disconnect(World w, Args a)
	{
		var l = FindLogin(w, a);

		if (VisibleDisks(w, w.Me).Any(d => !d.Offline && LunsOf(w, l).Contains(d.Lun)))
			throw Refused.From("iSCSI status 0xEFFF0040", "The session cannot be logged out since a device on that session is currently being used.");
		if (LunsOf(w, l).Any(id => Managed(w, w.Luns[id])))
			w.Accident($"{w.Me.Name} was cut off the disks of its cluster");
		w.Me.Logins.Remove(l);
		return nothing;
	}

	public static List<string> LunsOf(World w, IscsiLogin l)
	{
		var (server, target) = IsUp(w, l) ? TargetOf(w, l.Iqn) : default;
		return target == null ? new() : target.Luns.Values.Select(p => server.VirtualDisks.FirstOrDefault(d => d.Path == p)?.Lun).Where(x => x != null).ToList();
	}
}
