// The failover cluster: who is in it, what it holds, who holds what. One that has lost its majority does nothing.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Threading;

// A node, group or resource type that another object refers to. As on Windows, it equals its name.
public class NamedObject(string name)
{
	public string Name => name;
	public override string ToString() => name;
	public override bool Equals(object other) => name.Equals(other?.ToString(), StringComparison.OrdinalIgnoreCase);
	public override int GetHashCode() => StringComparer.OrdinalIgnoreCase.GetHashCode(name);
}

// A resource as PowerShell shows it; a new name takes effect at once.
[Shows("ClusterResource")]
public class ResourceView
{
	readonly string id;

	public ResourceView(ClusterResource r, World w)
	{
		id = r.Id;
		State = Members.Typed("ClusterResource", "State", r.State);
		ResourceType = Named(r.Type);
		IsCoreResource = r.Core;
		var g = w.Cluster.Groups.First(x => x.Name == r.Group);
		OwnerGroup = Named(g.Name);
		OwnerGroup.Properties.Add(new PSNoteProperty("GroupType", new GroupView(g).GroupType));
		OwnerNode = Named(g.Owner);
		if (w.Reads("plain-strings"))
			(ResourceType, OwnerGroup, OwnerNode) = (new(r.Type), new(g.Name), new(g.Owner));
	}

	public static PSObject Named(string name) => new(new NamedObject(name));

	public override string ToString() => Name;

	public string Name {
		get => World.Read(w => w.Cluster.Resources.First(r => r.Id == id).Name);
		set => World.With(w => {
			if (w.Cluster.Resources.Any(r => r.Id != id && r.Name == value))
				throw Refused.Guess("resource-name-twice", "A resource with this name exists already.");
			w.Cluster.Resources.First(r => r.Id == id).Name = value;
		});
	}
	public string Id => id;
	public object State { get; }
	public PSObject ResourceType { get; }
	public PSObject OwnerGroup { get; }
	public PSObject OwnerNode { get; }
	public bool IsCoreResource { get; }
}

[Shows("ClusterGroup")]
public class GroupView(ClusterGroup g)
{
	public string Name { get; } = g.Name;
	public object GroupType { get; } = Members.Typed("ClusterGroup", "GroupType", g.Kind);
	public object State { get; } = Members.Typed("ClusterGroup", "State", g.State);
	public PSObject OwnerNode { get; } = ResourceView.Named(g.Owner);
	public object StatusInformation => Members.Typed("ClusterGroup", "StatusInformation", World.Read(w =>
		w.Machines.SelectMany(m => m.Vms).Any(v => v.Locked && v.Name == g.Name) ? 1 : 0));
	public uint Priority {
		get => (uint)g.Priority;
		set => World.With(w => g.Priority = value is 0 or 1000 or 2000 or 3000 ? (int)value
			: throw Refused.Guess("odd-priority", "The parameter is incorrect."));
	}
}

public static partial class Call
{
	static void AddCluster()
	{
		acts["Test-Cluster"] = TestCluster;
		acts["New-Cluster"] = NewCluster;
		acts["Get-Cluster"] = (w, a) => {
			var m = a.Has("Name") ? Reach(w, a.Text("Name")) : w.Me;
			return w.Cluster != null && w.Cluster.Nodes.Contains(m.Name) && m.Runs("ClusSvc") ? One(w.Year >= 2016 ? new PatientClusterView() : new ClusterView())
				: throw Refused.ClusterStopped;
		};
		acts["Add-ClusterNode"] = AddNode;
		acts["Remove-ClusterNode"] = RemoveNode;
		acts["Clear-ClusterNode"] = ClearNode;
		acts["Remove-Cluster"] = (w, a) => {
			Here(w);
			Identity(w, w.Me.Name);
			foreach (string n in w.Cluster.Nodes)
				Leave(w, w.Find(n));
			foreach (var r in w.Cluster.Resources.Where(r => r.Lun != ""))
				Release(w, r.Lun);
			w.Accounts.RemoveAll(x => a.Flag("CleanupAD") && Same(x.Name, w.Cluster.Name));
			w.Accounts.FindAll(x => Same(x.Name, w.Cluster.Name)).ForEach(x => x.Enabled = false);
			Power.Address("del", w.Cluster.Address + "/32");
			w.Cluster = null;
			return nothing;
		};
		acts["Get-ClusterNode"] = (w, a) => {
			var found = Here(w).Nodes.Where(n => !a.Has("Name") || a.List("Name").Any(x => Same(x, n))).ToList();
			return found.Count > 0 ? found.Select(n => ShowNode(w, w.Find(n))) : throw Refused.Guess("missing-node", $"The node '{a.Text("Name")}' was not found.");
		};
		acts["Get-ClusterGroup"] = (w, a) => {
			var found = Here(w).Groups.Where(g => g.Kind != "ClusterSharedVolume")
				.Where(g => !a.Has("Name") || Same(g.Name, a.Text("Name"))).ToList();
			return found.Count > 0 || !a.Has("Name") ? found.Select(g => new GroupView(g))
				: throw Refused.Guess("missing-group", $"Failed to get cluster object with name '{a.Text("Name")}'.");
		};
		acts["Get-ClusterResource"] = (w, a) => Resources(w, a, false).Select(r => new ResourceView(r, w));
		acts["Get-ClusterParameter"] = (w, a) => {
			if (!a.Has("InputObject"))
				throw Refused.From(Refused.Transcript, "No cluster object was specified.")
					.As(ErrorCategory.InvalidArgument, "PSArgument");
			var r = Resource(w, a);
			if (r.Shared && w.Reads("bare-volumes"))
				throw Refused.Guess("csv-no-parameters", "The object has no such parameter.");
			return r.Parameters.Where(p => !a.Has("Name") || Same(p.Key, a.Text("Name"))).Select(p => New("ClusterParameter", ("Name", p.Key), ("Value", p.Value)));
		};
		acts["Set-ClusterParameter"] = (w, a) => { Resource(w, a).Parameters[a.Text("Name")] = a.Text("Value"); return nothing; };
		acts["Add-ClusterDisk"] = AddClusterDisk;
		acts["Get-ClusterAvailableDisk"] = (w, a) => {
			string name = Here(w).Name;
			return Available(w).Select(l => New("ClusterDiskInfo", ("Cluster", name), ("Id", l.Guid), ("Number", w.Me.Disks.First(d => d.Lun == l.Id).Number), ("Size", l.Size)));
		};
		acts["Remove-ClusterResource"] = (w, a) => {
			var r = Resource(w, a);
			if (w.Cluster.Witness == r.Id)
				throw Refused.Guess("remove-witness", "The resource is the quorum resource.");
			if (r.Shared)
				throw Refused.Guess("remove-csv", "The resource is a Cluster Shared Volume.");
			if (r.Lun != "")
				Release(w, r.Lun);
			w.Cluster.Resources.Remove(r);
			return nothing;
		};
		acts["Start-ClusterResource"] = (w, a) => {
			var r = Resource(w, a);
			(r.State, r.Stopped) = ("Online", false);
			Hold(w);
			return One(new ResourceView(r, w));
		};
		acts["Stop-ClusterResource"] = (w, a) => {
			var r = Resource(w, a);
			if (r.Type == "Virtual Machine" && !a.Flag("IgnoreLocked"))
				NotLocked(VmOf(w, GroupOf(w, r)));
			if (r.Type == "Virtual Machine")
				VmOffline(w, GroupOf(w, r));
			(r.State, r.Stopped) = ("Offline", r.Lun != "");
			Hold(w);
			return One(new ResourceView(r, w));
		};
		acts["Get-ClusterQuorum"] = (w, a) => {
			var r = Here(w).Resources.FirstOrDefault(x => x.Id == w.Cluster.Witness);
			return One(New("ClusterQuorumSettings", ("Cluster", w.Cluster.Name), ("QuorumResource", r == null ? null : new ResourceView(r, w)), ("QuorumType", w.Year < 2016 ? "NodeAndDiskMajority" : "Majority")));
		};
		acts["Set-ClusterQuorum"] = SetQuorum;
		acts["Add-ClusterVirtualMachineRole"] = AddVmRole;
		acts["Remove-ClusterGroup"] = RemoveGroup;
		acts["Start-ClusterGroup"] = (w, a) => {
			var g = Group(w, a);
			if (VmOf(w, g) is { Active: false } v && !HasStorage(w, w.Find(g.Owner), v))
				throw Refused.Guess("start-no-storage", $"'{v.Name}' failed to start.");
			w.Cluster.Resources.FindAll(r => r.Group == g.Name).ForEach(r => r.Stopped = false);
			Bring(w, g);
			return nothing;
		};
		acts["Stop-ClusterGroup"] = (w, a) => { TakeDown(w, Group(w, a)); return nothing; };
	}

	// --- who may, and where -----------------------------------------------------------------------

	static Cluster Here(World w) => w.Cluster != null && w.Me.Runs("ClusSvc") && w.Cluster.Nodes.Contains(w.Me.Name) && w.Me.Member is "Up" or "Paused" ? w.Cluster :
		throw Refused.ClusterStopped;

	static void Identity(World w, string machine)
	{
		if (!Session.Now.HasNetworkIdentity)
			throw Refused.NoIdentity(machine);
	}

	// Another machine, asked with what this session can show.
	static Machine Reach(World w, string name)
	{
		var m = w.Find(w.Cluster != null && Same(name.Split('.')[0], w.Cluster.Name) ? w.Cluster.Groups[0].Owner : name);

		if (m == null || !m.Up)
			throw Refused.Guess("missing-computer", $"The computer {name} could not be reached.");
		if (m != w.Me)
			Identity(w, name);
		if (m != w.Me && (m.Domain == "" || w.Me.Domain != m.Domain))
			throw Refused.NoIdentity(name);
		if (m != w.Me && !(Trusted(w, m) && Trusted(w, w.Me)))
			throw Refused.From("Win32 error 1789", $"{(Trusted(w, m) ? w.Me : m).Name}: The trust relationship between this workstation and the primary domain failed.");
		return m;
	}

	// Since 2016 there is a second word beside the state. That an isolated node is Down in the first is a guess.
	static object ShowNode(World w, Machine m)
	{
		if (w.Year < 2016)
			return New("ClusterNode", ("Name", m.Name), ("State", m.Member));
		bool outside = m.Member is "Isolated" or "Quarantined";
		bool drained = m.Paused && w.Cluster.Groups.All(g => g.Owner != m.Name);
		return New("ClusterNode", ("Name", m.Name), ("State", outside ? "Down" : m.Member),
			("StatusInformation", (outside ? m.Member : "Normal") + (drained ? ",DrainCompleted" : "")));
	}

	static IEnumerable<ClusterResource> Resources(World w, Args a, bool shared) =>
		Here(w).Resources.Where(r => r.Shared == shared && (!a.Has("Name") || r == Resource(w, a)));

	static ClusterResource Resource(World w, Args a)
	{
		string id = (a["InputObject"] as ResourceView)?.Id ?? (a["InputObject"] as VolumeView)?.Id;
		return Here(w).Resources.FirstOrDefault(r => id != null ? r.Id == id : Same(r.Name, a.Text("Name"))) ?? throw Refused.Guess("missing-resource", $"Failed to get cluster object with name '{a.Text("Name")}'.");
	}

	static ClusterGroup Group(World w, Args a) => Here(w).Groups.FirstOrDefault(g => Same(g.Name, a.Text("Name"))) ?? throw Refused.Guess("missing-group", $"Failed to get cluster object with name '{a.Text("Name")}'.");

	// --- forming it ----------------------------------------------------------------------------------

	const string ClusterNameKey =
		@"HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Services\ClusSvc\Parameters\ClusterName";

	// A member keeps the cluster's database and name, also while its service is disabled. null: it forgets both.
	public static void Remember(Machine m, string cluster)
	{
		string database = Paths.Real(m, @"C:\Windows\Cluster\CLUSDB");

		Directory.CreateDirectory(Path.GetDirectoryName(database));
		File.Delete(database);
		m.Registry.Remove(ClusterNameKey);
		if (cluster == null)
			return;
		File.WriteAllText(database, "");
		m.Registry[ClusterNameKey] = cluster;
	}

	// Only a network with a default gateway is open to clients, and each such network needs an address.
	static void NeedClientNetwork(World w, Args a, List<Machine> nodes, string address)
	{
		var routed = nodes.SelectMany(m => m.Nics).Where(n => n.Gateway != "").SelectMany(n => n.Addresses)
			.ToList();
		bool Has(string own) => Subnet(own) == Subnet(address + "/" + own.Split('/')[1]);
		bool Ignored(string own) => a.List("IgnoreNetwork").Any(x => Subnet(x) == Subnet(own));

		if (!routed.Any(Has) && !w.Reads("no-gateway-needed"))
			throw Refused.From("Microsoft: Cluster Networks in Windows Failover Clustering",
				$"No ClusterAndClient network was found to host the static address '{address}'.");
		if (routed.Find(x => !Has(x) && !Ignored(x)) is string other)
			throw Refused.From("page of New-Cluster: -IgnoreNetwork",
				$"The network {Subnet(other)} needs an address.");
	}

	static void Enter(World w, Machine m)
	{
		m.Services["ClusSvc"] = new Service { State = "Running", Mode = "Auto" };
		(m.Member, m.Paused) = ("Up", false);
		if (m.Registry.TryGetValue(ClusterNameKey, out string former) && !Same(former, w.Cluster.Name))
			w.Accident($"the configuration of the cluster {former} was wiped off {m.Name}");
		Remember(m, w.Cluster.Name);
		w.Cluster.Nodes.Add(m.Name);
		w.Cluster.Active.Add(m.Name);
	}

	static void Leave(World w, Machine m)
	{
		w.Cluster.Active.Remove(m.Name);
		Remember(m, null);
		m.Services["ClusSvc"] = new Service { State = "Stopped", Mode = "Disabled" };
		m.Member = "Down";
	}

	static IEnumerable<object> NewCluster(World w, Args a)
	{
		string name = a.Text("Name"), address = a.Text("StaticAddress");
		var nodes = a.List("Node").DefaultIfEmpty(w.Me.Name).Select(n => Reach(w, n)).ToList();

		Identity(w, w.Me.Name);
		if (w.Me.Domain == "")
			throw Refused.Guess("cluster-no-domain", "The computer is not joined to a domain.");
		if (name.Length > 15)
			throw Refused.Guess("cluster-long-name", "The cluster name has more than 15 characters.");
		if (w.Cluster != null)
			throw Refused.Guess("member-twice", $"The computer '{w.Cluster.Nodes[0]}' is joined to a cluster.");
		if (w.Accounts.FirstOrDefault(x => Same(x.Name, name)) is { Enabled: true })
			throw Refused.From("Microsoft: Prestage cluster computer objects", $"The computer account '{name}' is in use: an enabled object of this name exists in the domain.");
		if (nodes.FirstOrDefault(n => !n.Has("Failover-Clustering")) is Machine bare)
			throw Refused.Guess("cluster-no-feature", $"The Failover Clustering feature is not installed on '{bare.Name}'.");
		if (!System.Net.IPAddress.TryParse(address, out _))
			throw Refused.Guess("cluster-no-address", "No network has DHCP: the cluster needs an address, given with -StaticAddress.");
		if (w.Machines.SelectMany(m => m.Nics).SelectMany(n => n.Addresses).Any(x => x.Split('/')[0] == address))
			throw Refused.Guess("cluster-address-used", $"The cluster IP address {address} is already in use.");
		NeedClientNetwork(w, a, nodes, address);
		w.Accounts.RemoveAll(x => Same(x.Name, name));
		w.Accounts.Add(new Account { Name = name, Owner = "cluster", Creator = "Administrator" });
		w.Cluster = new Cluster { Name = name, Address = address,
			SameSubnetThreshold = w.Year >= 2025 ? 20 : 10 };
		nodes.ForEach(n => Enter(w, n));
		string core = w.Language == "fr" ? "Groupe du cluster" : "Cluster Group", left = w.Language == "fr" ? "Stockage disponible" : "Available Storage";
		w.Cluster.Groups.Add(new ClusterGroup { Name = core, Kind = "Cluster", Owner = nodes[0].Name, State = "Online" });
		w.Cluster.Groups.Add(new ClusterGroup { Name = left, Kind = "AvailableStorage", Owner = nodes[0].Name, State = "Online" });
		w.Cluster.Resources.Add(new ClusterResource {
			Name = w.Language == "fr" ? "Adresse IP du cluster" : "Cluster IP Address", Type = "IP Address",
			Group = core, Core = w.Reads("core-address"), State = "Online",
			Parameters = new() { ["Address"] = address } });
		w.Cluster.Resources.Add(new ClusterResource { Name = w.Language == "fr" ? "Nom du cluster" : "Cluster Name", Type = "Network Name", Group = core, Core = true, State = "Online" });
		if (w.Year >= 2016)
			w.Cluster.Resources.Add(new ClusterResource {
				Name = "Storage Qos Resource", Type = "Storage QoS Policy Manager", Group = core,
				State = "Online" });
		Power.Address("add", address + "/32");
		// Left to itself it takes all disks, and the smallest as its witness.
		foreach (var r in Available(w).Where(_ => !a.Flag("NoStorage")).OrderBy(l => l.Size).Select(l => TakeDisk(w, l)))
			if (w.Cluster.Witness == "" && nodes.Count > 1 && w.Luns[r.Lun].Size >= WitnessBytes)
				(w.Cluster.Witness, r.Group) = (r.Id, core);
		return One(New("Cluster", ("Name", name)));
	}

	static IEnumerable<object> AddNode(World w, Args a)
	{
		var member = a.Has("Cluster") ? Reach(w, a.Text("Cluster")) : w.Me;

		if (w.Cluster == null || !w.Cluster.Nodes.Contains(member.Name))
			throw Refused.Guess("join-no-cluster", $"The cluster '{a.Text("Cluster")}' was not found.");
		foreach (string n in a.List("Name").DefaultIfEmpty(w.Me.Name)) {
			var m = Reach(w, n);
			Identity(w, n);
			if (w.Cluster.Nodes.Contains(m.Name))
				throw Refused.Guess("member-twice", $"The computer '{n}' is joined to a cluster.");
			Enter(w, m);
		}
		return nothing;
	}

	static IEnumerable<object> RemoveNode(World w, Args a)
	{
		Here(w);
		foreach (string n in a.List("Name")) {
			var m = w.Find(n);
			Identity(w, n);
			if (w.Cluster.Nodes.Count == 1)
				throw Refused.Guess("remove-last-node", "The last node cannot be removed: destroy the cluster.");
			if (m.Vms.FirstOrDefault(v => v.State == "Running") is VirtualMachine running)
				w.Accident($"{m.Name} was evicted while {running.Name} ran there");
			foreach (var g in w.Cluster.Groups.Where(g => g.Owner == m.Name).ToList())
				Move(w, g, w.Cluster.Nodes.First(x => x != m.Name));
			w.Cluster.Nodes.Remove(m.Name);
			if (m.Up)
				Leave(w, m);
		}
		return nothing;
	}

	static IEnumerable<object> ClearNode(World w, Args a)
	{
		foreach (var m in a.List("Name").DefaultIfEmpty(w.Me.Name).Select(n => Reach(w, n))) {
			if (w.Cluster?.Nodes.Contains(m.Name) == true)
				throw new PSNotSupportedException("the model of Windows clears only former members");
			Remember(m, null);
		}
		return nothing;
	}

	// --- disks -------------------------------------------------------------------------------------------

	const ulong WitnessBytes = 512 << 20;

	// Only what every node sees, with a partition table.
	static List<Lun> Available(World w) => w.Luns.Values
		.Where(l => l.Style != "RAW" && !l.Clustered && w.Cluster.Nodes.All(n => VisibleDisks(w, w.Find(n)).Any(d => d.Lun == l.Id))).ToList();

	static IEnumerable<object> AddClusterDisk(World w, Args a)
	{
		Here(w);
		int number = Convert.ToInt32(a.Property("InputObject", "Number") ?? -1);
		var l = Available(w).Find(l => w.Me.Disks.Any(d => d.Lun == l.Id && d.Number == number)) ??
			throw Refused.Guess("unsuitable-disk", "No disk suitable for cluster disks was found.");
		if (w.Reads("letter-changes"))
			Reletter(w, l.Parts.Last(),
				"DEFGHIJK".Select(c => $"{c}").First(c => !w.Me.Letters.ContainsValue(c)));
		return One(new ResourceView(TakeDisk(w, l), w));
	}

	static ClusterResource TakeDisk(World w, Lun l)
	{
		string name = Enumerable.Range(1, 999).Select(n => (w.Language == "fr" ? "Disque de cluster " : "Cluster Disk ") + n).First(n => w.Cluster.Resources.All(r => r.Name != n));
		var r = new ClusterResource { Name = name, Type = "Physical Disk", Lun = l.Id,
			Group = w.Cluster.Groups.First(g => g.Kind == "AvailableStorage").Name, State = "Online", Parameters = new() { ["DiskIdGuid"] = l.Guid } };
		l.Clustered = true;
		w.Cluster.Resources.Add(r);
		Hold(w);
		return r;
	}

	static void Release(World w, string lun)
	{
		w.Luns[lun].Clustered = false;
		foreach (var d in w.Machines.SelectMany(m => m.Disks).Where(d => d.Lun == lun))
			d.Offline = true;
	}

	// A clustered disk is online on its owner, under the letter that it had, and offline on the other members.
	static void Hold(World w)
	{
		foreach (var r in w.Cluster.Resources.Where(r => r.Lun != "")) {
			string owner = w.Cluster.Groups.First(g => g.Name == r.Group).Owner;
			foreach (var letter in w.Machines.SelectMany(m => m.Letters).Where(l => w.Luns[r.Lun].Parts.Any(p => p.Guid == l.Key)).ToList())
				w.Find(owner).Letters.TryAdd(letter.Key, letter.Value);
			foreach (var m in w.Cluster.Nodes.Select(w.Find))
				foreach (var d in m.Disks.Where(d => d.Lun == r.Lun))
					(d.Offline, d.ReadOnly) = (m.Name != owner || r.State != "Online", false);
		}
	}

	static void DropWitness(World w)
	{
		Here(w).Resources.RemoveAll(x => x.Id == w.Cluster.Witness && x.Lun == "");
		if (w.Cluster.Resources.FirstOrDefault(x => x.Id == w.Cluster.Witness) is ClusterResource old)
			old.Group = w.Cluster.Groups.First(g => g.Kind == "AvailableStorage").Name;
		w.Cluster.Witness = "";
	}

	static IEnumerable<object> SetQuorum(World w, Args a)
	{
		if (a.Has("FileShareWitness"))
			return SetShareWitness(w, a.Text("FileShareWitness"));
		if (a.Flag("NoWitness")) {
			DropWitness(w);
			return nothing;
		}
		var r = Here(w).Resources.FirstOrDefault(x => x.Lun != "" && Same(x.Name, a.Text("DiskWitness"))) ?? throw Refused.Guess("witness-missing", $"The resource '{a.Text("DiskWitness")}' was not found.");

		if (w.Luns[r.Lun].Size < WitnessBytes)
			throw Refused.From("Microsoft: Configure and manage quorum", "The disk is too small for a witness.");
		if (w.Cluster.Groups.First(g => g.Name == r.Group).Kind == "VirtualMachine")
			throw Refused.Guess("witness-in-role", "The disk is used by a role.");
		if (r.Shared)
			throw Refused.From("Microsoft: Configure and manage quorum", "A Cluster Shared Volume cannot be the witness.");
		DropWitness(w);
		w.Cluster.Witness = r.Id;
		r.Group = w.Cluster.Groups.First(g => g.Kind == "Cluster").Name;
		Hold(w);
		return nothing;
	}

	// --- virtual machines ------------------------------------------------------------------------------------

	// The disk that the machine lives on goes into its group: another machine there shares its fate.
	// A shared volume stays where it is.
	static IEnumerable<object> AddVmRole(World w, Args a)
	{
		Here(w);
		// A name is looked for on every node.
		if (!Session.Now.HasNetworkIdentity && !Transport.IsLenient &&
		    (!a.Has("VMId") || w.Reads("role-needs-logon")))
			throw Refused.From("cfg-is/cfgms, pstransport_preamble_windows.go", "Access is denied.");
		var v = Hypervisor(w).Vms.Find(v => v.Id == a.Text("VMId")) ??
			FindVm(w, a.Text("VMName", a.Text("Name")));
		string part = w.Me.Letters.FirstOrDefault(l => v.Vhd.StartsWith(l.Value)).Key;
		var disk = w.Cluster.Resources.FirstOrDefault(r => r.Lun != "" && w.Luns[r.Lun].Parts.Any(p => p.Guid == part));
		string role = a.Text("Name", v.Name);

		disk ??= SharedVolumeOf(w, v.Vhd);
		if (disk == null)
			throw Refused.Guess("role-local-disk", $"The virtual machine '{v.Name}' is not on storage of the cluster.");
		if (w.Cluster.Groups.Any(g => Same(g.Name, role)))
			throw Refused.Guess("role-twice", $"The virtual machine '{v.Name}' is clustered already.");
		w.Cluster.Groups.Add(new ClusterGroup { Name = role, Kind = "VirtualMachine", Owner = w.Me.Name,
			State = v.State == "Running" ? "Online" : "Offline" });
		if (w.Cluster.Groups.First(g => g.Name == disk.Group).Kind == "VirtualMachine")
			w.Accident($"{v.Name} took the disk of {disk.Group}");
		if (!disk.Shared)
			disk.Group = role;
		w.Cluster.Resources.Add(new ClusterResource {
			Name = (w.Language == "fr" ? "Ordinateur virtuel " : "Virtual Machine ") + v.Name,
			Type = "Virtual Machine", Group = role, Vm = v.Id,
			Parameters = new() { ["OfflineAction"] = "1", ["VmID"] = v.Id } });
		w.Cluster.Resources.Add(new ClusterResource { Name = "Virtual Machine Configuration " + v.Name,
			Type = "Virtual Machine Configuration", Group = role, Vm = v.Id, State = "Online" });
		SetDependencies(w, v);
		Hold(w);
		return nothing;
	}

	static IEnumerable<object> RemoveGroup(World w, Args a)
	{
		var g = Group(w, a);

		if (g.State == "Online" && !a.Flag("RemoveResources"))
			throw Refused.Guess("remove-online-group", $"The group '{g.Name}' is online.");
		foreach (var r in w.Cluster.Resources.Where(r => r.Group == g.Name).ToList())
			if (r.Lun != "")
				r.Group = w.Cluster.Groups.First(x => x.Kind == "AvailableStorage").Name;
			else
				w.Cluster.Resources.Remove(r);
		w.Cluster.Groups.Remove(g);
		Hold(w);
		return nothing;
	}

	public static VirtualMachine VmOf(World w, ClusterGroup g) => w.Machines.SelectMany(m => m.Vms).FirstOrDefault(v => RoleOf(w, v) == g);

	static ClusterGroup RoleOf(World w, VirtualMachine v) => w.Cluster?.Groups.Find(g => w.Cluster.Resources.Any(r => r.Vm == v.Id && r.Group == g.Name));

	public static void Bring(World w, ClusterGroup g)
	{
		foreach (var r in w.Cluster.Resources.Where(r => r.Group == g.Name && r.Type != ShareWitness))
			r.State = r.LostSince == null && !r.Stopped ? "Online" : r.State;
		g.State = "Online";
		Hold(w);
		if (VmOf(w, g) is { Active: false } v && HasStorage(w, w.Find(g.Owner), v))
			Guests.Start(w, w.Find(g.Owner), v);
	}

	static void TakeDown(World w, ClusterGroup g)
	{
		if (VmOf(w, g) != null)
			VmOffline(w, g);
		foreach (var r in w.Cluster.Resources.Where(r => r.Group == g.Name && r.Lun == ""))
			r.State = "Offline";
		g.State = "Offline";
	}

	// The group and its disk change hands; the machine's definition goes along.
	public static void Move(World w, ClusterGroup g, string to)
	{
		var from = w.Find(g.Owner);
		var target = w.Find(to);

		if (VmOf(w, g) is VirtualMachine v && from != null) {
			from.Vms.Remove(v);
			target.Vms.Add(v);
		}
		g.Owner = to;
		Hold(w);
	}
}
