// What all modelled machines are at this moment. One lock guards it, one file keeps it: it is
// written after each change, and an answer is given only then.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text.Json;
using System.Text.Json.Serialization;

public class Nic
{
	public string Name, Mac;
	public List<string> Addresses = new();      // "192.168.1.101/24"
	public bool Dhcp = true, Registers = true, Virtual;
	public bool Leased;                         // its addresses, gateway and name servers are from DHCP
	public string Gateway = "";
	public List<string> DnsServers = new();
	public string Switch = "";                  // the virtual switch that took this card, or made it
	public string Network = "", Use = "";       // the cable it hangs on, and what that is for
	public string Adapter = "";                 // a host adapter's name in Hyper-V
	public int Vlan, Frame = 1514;              // *JumboPacket
	public bool Unplugged;
	public bool Foreign;                        // see Bystanders.cs
	public DateTime LinkFrom;                   // it has none for a while after it has joined a switch
}

public class Service
{
	public string State = "Stopped", Mode = "Manual";
	public DateTime? Due;                       // of a delayed start
}

public class Feature
{
	public bool Installed;
	public bool Halfway;                        // it has had the first of two restarts
	public bool Pending;                        // takes effect with the next boot
}

// A login to an iSCSI target.
public class IscsiLogin
{
	public string Id, Iqn, Portal, Authentication = "NONE", Source = "0.0.0.0";
	public bool Persistent, Connected;
	public string ChapHash;                     // of the login for the next boot; null in an older world
}

public class Disk
{
	public int Number;
	public string Lun;
	public bool Offline = true, ReadOnly = true; // what Windows does to a new disk on a shared bus
	public ulong OldSize;                       // of a LUN that has grown, until the next rescan
	public DateTime PartsFrom;                  // its partitions show a moment after it is online (a guess)
}

public class Machine
{
	public string Key;                          // the name in the cluster file; the computer's own may differ
	public string Name, NextName;
	public List<string> Admins = new();         // accounts added to the local Administrators
	public string AdminPassword = "";           // hashed
	public string Boot = Guid.NewGuid().ToString("N"), Started;
	public bool Up = true, Frozen;
	public bool Box;                            // a NAS: targets and nothing else
	public string Reservations = "kept";        // what its targets do with them: kept, refused, ignored
	public string CpuMaker = "GenuineIntel", Cpu = "Intel(R) Xeon(R) Silver 4210";
	public List<string> Denied = new();         // cmdlets and programs that fail; features without files
	public string SshProfile = "Any";           // of the firewall's rule for SSH
	public string[] SshRemote = ["Any"];
	public bool FirewallIsOff;
	public string Managed = "0.0.0.0";          // the address of its sshd
	public List<NameRule> NameRules = new();
	public bool Unidentified;                   // it has restarted, so its network is no longer Private
	public bool DomainLogin;                    // SSH logs in to an account of the domain
	public bool JoinTried;
	public string Sid = WinNumber.Domain;
	public string Version;                      // where it is not that of the others
	public List<string> DnsListens;             // the DNS server's addresses; null = all
	public bool Stalled;                        // its VMs are paused, since the cluster has lost the node
	public List<string> Cut = new();            // networks whose cable is out
	public double Clock;                        // seconds that its clock is ahead of the console's
	public List<Nic> Nics = new();
	public List<Nic> Trunk = new();             // the VLANs that its switch ports carry, and their networks
	public int PortFrame = 9014;                // the largest frame that those ports pass
	public Dictionary<string, int> Attached = new(); // the number of Fibre Channel paths to each LUN
	public Dictionary<string, string> PortalIqns = new(); // of a NAS whose ports have their own names
	public List<string[]> MpioHardware = new(); // vendor and product
	public bool ArrayClaimed;
	public bool Claims, Mpio;                   // MPIO is to take iSCSI disks; it has done so
	public int HoldSeconds = 60;                // for which it keeps a lost disk
	public bool TeamDisagrees;                  // with its switch, although all links are up
	public List<string> Team = new();           // the NICs of an LBFO team
	public List<string> Hung = new();           // cmdlets that do not return
	public List<string> Certificates = new();   // for virtual TPMs
	public long Free = 100L << 30;              // on C:
	public Dictionary<string, Feature> Features = new(StringComparer.OrdinalIgnoreCase);
	public Dictionary<string, Service> Services = new(StringComparer.OrdinalIgnoreCase);
	public Dictionary<string, bool> Firewall = new(StringComparer.OrdinalIgnoreCase);
	public List<AddedRule> AddedRules = new();
	public Dictionary<string, string> Registry = new(), Volatile = new();
	public Dictionary<string, ScheduledTask> Tasks = new(StringComparer.OrdinalIgnoreCase);
	public HashSet<string> TaskFolders = new();
	public HashSet<string> Profiles = new();    // the SIDs of the domain's accounts that have logged on
	public bool PowerCli;                       // VMware's modules are installed
	// the iSCSI initiator
	public string SetInitiatorName;             // null: it follows the machine's full name
	[JsonIgnore] public string FullName => Domain == "" ? Name : Name + "." + Domain;
	[JsonIgnore] public string InitiatorName =>
		SetInitiatorName ?? "iqn.1991-05.com.microsoft:" + FullName.ToLowerInvariant();
	public List<string> Portals = new();
	public List<IscsiLogin> Logins = new();
	public List<Disk> Disks = new();
	public Dictionary<string, string> Letters = new(); // partition -> letter, this machine's own
	// the iSCSI target service
	public List<VirtualDisk> VirtualDisks = new();
	public List<IscsiTarget> Targets = new();
	public List<string> ClosedPortals = new();
	// the domain
	public string Domain = "", NextDomain;
	public bool Controller, NextController;
	public DateTime DirectoryFrom;              // its web service answers late after a boot
	// Hyper-V
	public string VmPath = @"C:\ProgramData\Microsoft\Windows\Hyper-V", VhdPath = @"C:\Users\Public\Documents\Hyper-V\Virtual Hard Disks";
	public List<VirtualSwitch> Switches = new();
	public List<VirtualMachine> Vms = new();
	public List<string> Events = new();
	public List<OfferedUpdate> Updates = new();
	public List<FileShareEntry> Shares = new();
	public List<string> Grants = new();         // "FOLDER ACCOUNT": full control in NTFS
	// the cluster as this machine has it
	public string Member = "Down";              // as the others see it: Up, Down, Paused, Isolated, Quarantined
	public bool Paused;                         // outlives a restart
	public List<DateTime> Losses = new();       // when it was missed

	// As the setup program leaves it.
	public void Fresh(World w)
	{
		bool installer = w.Year < 2019; // OpenSSH comes from Microsoft's MSI, whose rule has another name

		Sid = $"S-1-5-21-{Random.Shared.Next()}-{Random.Shared.Next()}-{Random.Shared.Next()}";
		Managed = Nics.SelectMany(n => n.Addresses).FirstOrDefault(Managed).Split('/')[0];
		Name ??= "WIN-" + Boot[..11].ToUpperInvariant();
		Started = Time.ToString("s") + "Z";
		(Registry[Call.TimeKey + "Type"], Registry[Call.TimeKey + "NtpServer"]) = ("NTP", "time.windows.com,0x8");
		Services["sshd"] = new Service { State = "Running", Mode = "Auto" };
		Services["MSiSCSI"] = new Service();
		Services["W32Time"] = new Service { State = "Running", Mode = "Auto" };
		Services["NlaSvc"] = new Service { State = "Running", Mode = "Auto" };
		Services["DcomLaunch"] = new Service { State = "Running", Mode = "Auto" };
		foreach (string rule in new[] { "FPS-ICMP4-ERQ-In", "FPS-ICMP6-ERQ-In", "FPS-ICMP4-ERQ-In-NoScope", "FPS-ICMP6-ERQ-In-NoScope" })
			Firewall[rule] = false;
		Firewall[installer ? "{" + Guid.NewGuid() + "}" : "OpenSSH-Server-In-TCP"] = true;
		SshProfile = installer || w.Year >= 2025 ? "Private" : "Any";
		for (int i = 0; i < Nics.Count; i++)
			Nics[i].Mac ??= $"00-15-5D-{Boot[..2]}-{Boot[2..4]}-{i:X2}".ToUpperInvariant();
	}

	public bool Has(string feature) => Features.TryGetValue(feature, out var f) && f.Installed && !f.Pending;
	public bool Runs(string service) => Services.TryGetValue(service, out var s) && s.State == "Running";
	[JsonIgnore] public bool Stores => Up && (Box || Runs("WinTarget") || Runs("StarWindService"));
	[JsonIgnore] public DateTime Time => DateTime.UtcNow.AddSeconds(Clock);
}

public class ScheduledTask
{
	public string Arguments, User;
	public double Limit;
	public bool AtStartup;
	public DateTime? Due;                       // of a trigger that fires once
	public uint Result = 267011;                // has not run yet
}

public class VirtualDisk { public string Path, Lun; public ulong Size; }

public class IscsiTarget
{
	public string Name, Iqn, ChapUser = "", ChapHash = "";
	public bool Disabled;
	public List<string> Initiators = new();
	public Dictionary<int, string> Luns = new(); // number -> path of the virtual disk
}

public class Part { public string Guid, Type, Label = "", FileSystem = ""; public int Number; public ulong Size; }

public class Lun
{
	public string Id, Style = "RAW", Guid = "";
	public string Store;                        // from the world's folder, which is copied to other places
	[JsonIgnore] public string File { get => Path.Combine(World.Folder, Store); set => Store = Path.GetRelativePath(World.Folder, value); }
	public ulong Size;
	public List<Part> Parts = new();
	public string Holder = "";                  // the cluster's owner, once the disk is clustered
	public bool Clustered, Foreign;
	public int StorageTests;
	public ulong Used;                          // by what the guests have written
}

public class VirtualSwitch
{
	public string Name, Nic;
	public List<string> MoreNics = new();       // of a team
	[JsonIgnore] public IEnumerable<string> Ports => MoreNics.Prepend(Nic).Where(x => x != "");
}

public class VirtualMachine
{
	public string Name, Id = Guid.NewGuid().ToString(), Path, Vhd, Switch, Mac;
	public string State = "Off", Version = "10.0", StartAction = "StartIfRunning", StopAction = "Save";
	public long Memory;
	public long Nonce;                          // its guest draws one at each boot
	public int Processors = 1, Generation = 1;
	public string Iso = "", SecureBoot = "On", Template = "MicrosoftWindows";
	public bool DvdAdded;                       // generation 2 has no DVD drive at first
	public List<string> MoreVhds = new(), MoreSwitches = new();
	public Dictionary<int, ulong> MaximumIops = new(); // by the number of the drive
	[JsonIgnore] public IEnumerable<string> Vhds => MoreVhds.Prepend(Vhd).Where(x => x != "");
	[JsonIgnore] public IEnumerable<string> Switches => MoreSwitches.Prepend(Switch);
	public Dictionary<int, int> Vlans = new();  // by the number of the NIC
	public Dictionary<int, string> Macs = new();
	public string Guest = "fine";               // how it answers a shutdown: see InitiateShutdown()
	public bool Foreign;
	public bool Empty;                          // it has found no system to boot
	[JsonIgnore] public bool Deaf => Empty || Guest == "deaf";
	public bool ShutsDown;                      // a slow guest has accepted one
	public string Certificate = "";             // that protects its TPM
	public bool TpmDisabled;
	[JsonIgnore] public bool Tpm => Certificate != "" && !TpmDisabled;
	public bool Moving;                         // its storage
	public bool Locked;                         // by backup software
	public List<Checkpoint> Checkpoints = new();
	public string CheckpointType = "Production";
	public DateTime MergesUntil;
	[JsonIgnore] public bool Merges => MergesUntil > World.Now;
	public int ReplicationHealth;               // 0 none, 1 normal, 2 warning, 3 critical
	public int ExtendedHealth;                  // likewise, of an extended replica
	public bool GpuPartition;
	public DateTime Booted = DateTime.UtcNow;
	public DateTime? PausedSince;               // for want of storage
	[JsonIgnore] public bool Active => State is not ("Off" or "Saved");
	public bool Assigned;                       // it has a device of its node
	public bool Compatible;                     // it is shown only what all processors of one maker have
}

public class FileShareEntry { public string Name, Path; public List<string> Full = new(); }

// An entry of the directory: a machine's account, or a cluster's.
public class Account
{
	public string Name, Owner, Creator = "", Ou = "";
	public string Guid = System.Guid.NewGuid().ToString();
	public bool Enabled = true;
}

public class DnsRecord { public string Zone, Name, Type, Data, Owner; }

public class ClusterResource
{
	public string Id = Guid.NewGuid().ToString(), Name, Type, Group, Lun = "", Vm = "", State = "Offline";
	public bool Core, Shared;                   // Shared: a cluster shared volume
	public string Mount = "";                   // its folder under C:\ClusterStorage
	public bool Stopped;                        // a disk, on request
	public bool Redirected;                     // on request
	public DateTime? LostSince;                 // when its owner lost the disk
	public List<string> Needs = new();          // the ids of the disks that it depends on
	public List<string> Possible = new();       // owners; none = all
	public Dictionary<string, string> Parameters = new(StringComparer.OrdinalIgnoreCase);
}

public class ClusterGroup
{
	public string Name, Kind, Owner, State = "Offline";
	public int Priority = 2000;
	public uint Failback = 1;
	public List<string> Classes = new(), Preferred = new(); // of anti-affinity; owners
}

public class Cluster
{
	public string Name, Address, Witness = "";
	public List<string> Nodes = new();
	public List<ClusterResource> Resources = new();
	public List<ClusterGroup> Groups = new();
	public List<string> Active = new();         // whose votes count
	public bool Running = true, DrainOnShutdown = true, CauRuns;
	public uint Enforced;                       // anti-affinity
	public uint SpacesDirect;
	public bool Repairs;                        // its virtual disk
	public Dictionary<string, string> VmType = new() { // the parameters of that resource type
		["MigrationNetworkOrder"] = "", ["MigrationExcludeNetworks"] = "" };
	public Dictionary<string, string> Properties = new();
	public Dictionary<string, int> Roles = new(); // of its networks: 0 none, 1 its own talk, 3 clients too
	public int SameSubnetDelay = 1000, SameSubnetThreshold = 10, ResiliencySeconds = 240, QuarantineThreshold = 3, QuarantineSeconds = 7200;
}

public class World
{
	public string Version = "2022", Language = "en";
	public List<Machine> Machines = new();
	public Dictionary<string, Lun> Luns = new();
	public string Domain = "", DomainPassword = "";
	public bool PasswordNeverExpires;           // that of the domain's Administrator
	public bool PolicyClosesSsh;                // on a member, from gpupdate until its next boot
	public string Joiner = "", JoinerPassword = "", JoinerOu = ""; // may only create computers, in that OU
	public List<Account> Accounts = new();
	public List<DnsRecord> Records = new();
	public List<string> Zones = new();
	public List<string> Forwarders = new();
	public Cluster Cluster;
	public string RouterDns = "";               // an IPv6 DNS server that the LAN's router announces
	public bool BootServer = true;              // on the LAN, for VMs without a system
	public bool TakesTime;                      // Costs.cs
	public bool CopiesHeld;                     // storage moves do not end
	public bool MigrationsHeld;                 // nor do live migrations
	public Dictionary<string, string> Guests = new(); // VM -> the address that its system has
	public List<string> Parted = new();         // "A B NETWORK": they do not hear each other there
	public List<string> Accidents = new();      // what no real machine forgives

	// Where public sources conflict or are silent, the model can be set to the other reading.
	public static readonly Dictionary<string, string> KnownReadings = new() {
		["approved-words"] = "Test-Cluster ends with ClusterApproved or ClusterNotApproved",
		["no-last-word"] = "Test-Cluster ends with no known word",
		["no-icons"] = "the rows of its report have no icons",
		["no-gateway-needed"] = "New-Cluster accepts an address on a network without a gateway",
		["bare-mappings"] = "a target's LUN mappings and portals have other members",
		["second-restart"] = "a feature needs two restarts, and SSH answers between them",
		["core-address"] = "the cluster's address is a core resource",
		["bare-volumes"] = "a Cluster Shared Volume has no parameters",
		["share-rights"] = "a file share witness needs rights on the share only, not on its folder",
		["local-disks"] = "Get-Disk answers for this node alone",
		["missing-disks"] = "Get-Disk leaves out the cluster's disks that another node owns",
		["hidden-vms"] = "Get-VM leaves out a VM whose configuration resource is offline",
		["stale-dependencies"] = "a refreshed role still depends on a disk that its VM has left",
		["plain-strings"] = "a resource's type, group and node are strings",
		["young-domain"] = "a machine's first join fails, since the new domain has no RIDs yet",
		["role-needs-logon"] = "SYSTEM may not add a VM's role, even by its id",
		["disks-come-online"] = "Initialize-Disk, Clear-Disk and New-Volume bring an offline disk online",
		["ipv6-portal"] = "a target server lists a link-local IPv6 portal, which cannot be closed",
		["cluster-refuses-login"] = "the cluster's cmdlets refuse bascule's login by key",
		["letter-changes"] = "Add-ClusterDisk gives a volume the first free drive letter",
		["set-disk-elsewhere"] = "on a member, Set-Disk acts on another node that sees the disk",
		["disk-objects"] = "Test-Cluster takes a disk only as an object of Get-Disk",
		["slow-disk-handover"] = "a disk with a drive letter takes 10 s to follow a live migration",
		["module-race"] = "a module fails to load while another runspace of the process is loading one",
	};
	public List<string> Readings = new();
	public bool Reads(string reading) => Readings.Contains(reading);

	// Populate keeps the dictionaries that ignore case.
	static readonly JsonSerializerOptions how = new() {
		IncludeFields = true, WriteIndented = true,
		PreferredObjectCreationHandling = JsonObjectCreationHandling.Populate,
	};
	static readonly object gate = new();
	static World now;
	static string kept = "";

	public static string Folder;

	// The clock of every timer here: a test may put it forward, so that nobody waits for a quarantine's two hours.
	public double Ahead;
	public static DateTime Now => DateTime.UtcNow.AddSeconds(now.Ahead);

	public static void Load()
	{
		string file = Path.Combine(Folder, "world.json");

		kept = File.ReadAllText(file);
		now = JsonSerializer.Deserialize<World>(kept, how);
		foreach (var m in now.Machines.Where(m => m.Started == null))
			m.Fresh(now);
	}

	// Without writing the file.
	public static T Read<T>(Func<World, T> what)
	{
		lock (gate)
			return what(now);
	}

	public static T With<T>(Func<World, T> what)
	{
		lock (gate) {
			T answer = what(now);
			string text = JsonSerializer.Serialize(now, how);
			if (text != kept) {
				string file = Path.Combine(Folder, "world.json");
				File.WriteAllText(file + ".new", text);
				File.Move(file + ".new", file, true);
				kept = text;
			}
			return answer;
		}
	}

	public static void With(Action<World> what) => With(w => { what(w); return 0; });

	[JsonIgnore] public Machine Me => Machines.First(m => m.Key == Session.Now.Machine);
	[JsonIgnore] public string Administrator => Language == "fr" ? "Administrateur" : "Administrator";
	[JsonIgnore] public int Year => int.Parse(Version[..4]);
	public Machine Find(string name) => Machines.FirstOrDefault(m => m.Name.Equals(name.Split('.')[0], StringComparison.OrdinalIgnoreCase));
	public void Accident(string text) { if (!Accidents.Contains(text)) Accidents.Add(text); }
}
