// What the cluster does by itself: it misses who is silent, waits as long as its own timers say, and starts
// elsewhere what was lost. And what it does when it is told to: moves, drains, lets nodes in and out.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading;

// The cluster as PowerShell shows it: its timers are set by giving them another value.
[Shows("Cluster")]
public class ClusterView
{
	static T Read<T>(Func<Cluster, T> what) => World.Read(w => what(w.Cluster));
	static void Write(Action<Cluster> what) => World.With(w => { what(w.Cluster); });

	public string Name => Read(c => c.Name);
	public string Domain => World.With(w => w.Domain);
	public uint SameSubnetDelay { get => Read(c => (uint)c.SameSubnetDelay); set => Write(c => c.SameSubnetDelay = (int)value); }
	public uint SameSubnetThreshold { get => Read(c => (uint)c.SameSubnetThreshold); set => Write(c => c.SameSubnetThreshold = (int)value); }
	public uint CrossSubnetDelay => 1000;
	public uint CrossSubnetThreshold => 20;
	public uint ClusterEnforcedAntiAffinity { get => Read(c => c.Enforced); set => Write(c => c.Enforced = value); }
	public uint DrainOnShutdown { get => Read(c => c.DrainOnShutdown ? 1u : 0u); set => Write(c => c.DrainOnShutdown = value != 0); }
}

// 2016 taught it patience.
public class PatientClusterView : ClusterView
{
	public uint ClusterFunctionalLevel => World.Read(w => (uint)(9 + (w.Year - 2016) / 3));
	public uint S2DEnabled => World.Read(w => w.Cluster.SpacesDirect);
	public uint ResiliencyDefaultPeriod { get => World.With(w => (uint)w.Cluster.ResiliencySeconds); set => World.With(w => { w.Cluster.ResiliencySeconds = (int)value; }); }
	public uint QuarantineThreshold { get => World.With(w => (uint)w.Cluster.QuarantineThreshold); set => World.With(w => { w.Cluster.QuarantineThreshold = (int)value; }); }
	public uint QuarantineDuration { get => World.With(w => (uint)w.Cluster.QuarantineSeconds); set => World.With(w => { w.Cluster.QuarantineSeconds = (int)value; }); }
}

// A network as the cluster has it: what it is used for is set like the timers.
[Shows("ClusterNetwork")]
public class NetworkView
{
	readonly string name;

	public NetworkView(string name, string address) { this.name = name; Address = address; }
	public string Name => name;
	public string Address { get; }
	public string Id => new Guid(Secrets.Hash(Address)[..32]).ToString();
	public object Role {
		get => Typed(World.Read(w =>
			w.Cluster.Roles.GetValueOrDefault(name, Call.HasGateway(w, Address) ? 3 : 1)));
		set => World.With(w => { w.Cluster.Roles[name] = Convert.ToInt32(Typed(value)); });
	}

	static object Typed(object role) => Members.Typed("ClusterNetwork", "Role", role);
}

static class Failover
{
	static readonly Dictionary<string, DateTime> silent = new();
	static readonly Dictionary<string, List<string>> drained = new();
	static readonly HashSet<string> copying = new();

	public static void Begin() => new Thread(() => {
		for (;;) {
			Thread.Sleep(200);
			if (World.Read(w => w.Cluster == null && w.Machines.All(m => m.Tasks.Values.All(t => t.Due == null))))
				continue;
			World.With(w => {
				Call.FireTriggers(w);
				Look(w);
			});
		}
	}, 1 << 20) { IsBackground = true }.Start();

	// --- who hears whom ------------------------------------------------------------------------

	static bool Serves(Machine m) => m != null && m.Up && !m.Frozen && m.Runs("ClusSvc") && m.Member != "Quarantined";

	// In any network but those of the storage.
	static bool Hear(World w, Machine a, Machine b) => a.Nics.Any(x => x.Network != "" && x.Use != "storage" && !a.Cut.Contains(x.Network) && !b.Cut.Contains(x.Network) &&
		b.Nics.Any(y => y.Network == x.Network) && !w.Parted.Contains(a.Key + " " + b.Key + " " + x.Network) && !w.Parted.Contains(b.Key + " " + a.Key + " " + x.Network));

	static bool ReachesShare(World w, Machine m, ClusterResource witness) =>
		Call.ShareServer(w, witness.Parameters["SharePath"]) is { Up: true } server && Hear(w, m, server);

	// The side that has most votes, and the witness goes to who held it. Nobody, where there is none.
	static List<Machine> Majority(World w)
	{
		var c = w.Cluster;
		var witness = c.Resources.FirstOrDefault(r => r.Id == c.Witness);
		string holder = c.Groups.FirstOrDefault(g => g.Kind == "Cluster")?.Owner;
		var sides = new List<List<Machine>>();

		foreach (var m in c.Nodes.Select(w.Find).Where(Serves)) {
			var side = sides.FirstOrDefault(s => s.Any(x => Hear(w, x, m)));
			if (side == null)
				sides.Add(side = new());
			side.Add(m);
		}
		if (c.Active.Count == 0)
			c.Active = c.Nodes.ToList();
		int votes = c.Active.Count + (witness != null ? 1 : 0);
		foreach (var s in sides.OrderByDescending(s => s.Any(m => m.Name == holder))) {
			bool held = witness != null &&
				s.Any(m =>
					witness.Lun == "" ? ReachesShare(w, m, witness) : Call.Sees(w, m, witness.Lun));
			if (2 * (s.Count(m => c.Active.Contains(m.Name)) + (held ? 1 : 0)) > votes)
				return s;
		}
		return new();
	}

	// --- what follows from it ------------------------------------------------------------------------

	static void Look(World w)
	{
		var c = w.Cluster;

		if (c == null)
			return;
		var side = Majority(w);
		bool formed = side.Count > 0 && !c.Running;
		c.Running = side.Count > 0;
		if (!c.Running)
			return;
		foreach (var m in c.Nodes.Select(w.Find).OrderByDescending(side.Contains).ToList())
			if (side.Contains(m))
				Hears(m);
			else
				Misses(w, m, side, formed);
		c.Active = c.Nodes.Where(n => w.Find(n).Member is "Up" or "Paused" or "Isolated").ToList();
		foreach (var r in c.Resources.Where(r => r.Id == c.Witness && r.Lun == ""))
			r.State = side.Any(m => ReachesShare(w, m, r)) ? "Online" : "Failed";
		Call.WatchStorage(w, side);
		// What died with a boot that nobody missed in time is started again where it was.
		foreach (var g in c.Groups.Where(g => g.State == "Online" && side.Contains(w.Find(g.Owner))).ToList())
			Call.Bring(w, g);
	}

	// A node that the cluster has lost cannot reach its block storage: its VMs are Paused-Critical.
	static void Stall(Machine m, bool still)
	{
		if (m.Stalled == still || m.Frozen)
			return;
		m.Stalled = still;
		foreach (var v in m.Vms.Where(v => v.State == "Running"))
			Guests.Silence(v.Name, still);
	}

	static void Hears(Machine m)
	{
		silent.Remove(m.Name);
		Stall(m, false);
		if (m.Member is "Down" or "Isolated" or "")
			m.Member = m.Paused ? "Paused" : "Up";
	}

	static void Misses(World w, Machine m, List<Machine> side, bool formed)
	{
		var c = w.Cluster;

		if (m.Member == "Quarantined" && m.Losses.All(l => (World.Now - l).TotalSeconds > c.QuarantineSeconds))
			m.Member = "Down";
		if (m.Member is "Down" or "Quarantined") {
			// Its groups that no node could take are offered again.
			foreach (var g in c.Groups.FindAll(g =>
				g.Owner == m.Name && Call.Destination(w, g, side) != null))
				Take(w, g, side);
			return;
		}
		if (!silent.TryGetValue(m.Name, out var since))
			silent[m.Name] = since = World.Now;
		double missing = (World.Now - since).TotalMilliseconds, noticed = c.SameSubnetDelay * c.SameSubnetThreshold;
		// who is not there when the cluster forms is nobody to wait for
		if (!formed && missing < noticed)
			return;
		if (!formed && w.Year >= 2016 && missing < noticed + c.ResiliencySeconds * 1000) {
			if (m.Member != "Isolated")
				m.Losses.Add(World.Now);
			m.Member = "Isolated";
			Stall(m, true);
			return;
		}
		silent.Remove(m.Name);
		m.Losses.RemoveAll(l => (World.Now - l).TotalHours > 1);
		m.Member = m.Losses.Count >= c.QuarantineThreshold && w.Year >= 2016 ? "Quarantined" : "Down";
		foreach (var g in c.Groups.Where(g => g.Owner == m.Name).ToList())
			Take(w, g, side);
	}

	// The disks are taken from who held them: what still ran there has nothing to write to any more.
	public static void Take(World w, ClusterGroup g, List<Machine> side)
	{
		var to = Call.Destination(w, g, side);
		var v = Call.VmOf(w, g);

		if (v != null)
			Guests.Stop(w, v);
		if (to == null) {
			if (g.Kind == "VirtualMachine" && g.State != "Offline")
				g.State = "Failed";
			return;
		}
		Call.Move(w, g, to.Name);
		if (v != null && g.State == "Online" && (g.Priority == 0 || !Call.Fits(v, to)))
			g.State = g.Priority == 0 ? "Offline" : "Failed";
		if (g.State == "Online")
			Call.Bring(w, g);
	}

	// --- what it is told to do ---------------------------------------------------------------------------

	// Moves a virtual machine while the caller waits: Live, Quick, Shutdown, ShutdownForce or TurnOff.
	// False if it was cancelled.
	public static bool Migrate(string group, string to, string how)
	{
		var (v, seconds) = World.With(w => {
			var g = w.Cluster.Groups.First(x => x.Name == group);
			var v = Call.VmOf(w, g);
			if (how != "Live" || v.State != "Running")
				g.State = "Pending";
			return (v.Name, v.Memory / (1024.0 * 1024 * 1024));
		});
		bool runs = World.With(w => Call.VmOf(w, w.Cluster.Groups.First(x => x.Name == group)).Active);

		if (how == "Live" && !CopyMemory(group, 1 + seconds))
			return false;
		if (how.StartsWith("Shutdown"))
			Thread.Sleep(1000);                              // its system ends
		if (runs && how is "Live" or "Quick")
			Guests.Silence(v, true);
		else
			World.With(w => Guests.Stop(w, Call.VmOf(w, w.Cluster.Groups.First(x => x.Name == group))));
		if (how != "Live") {
			World.With(w => { w.Cluster.Groups.First(x => x.Name == group).State = "Offline"; });
			Thread.Sleep(TimeSpan.FromSeconds(how == "Quick" ? 1 + 2 * seconds : 0.5));
		} else {
			Thread.Sleep(World.Read(w => w.Reads("slow-disk-handover") &&
				w.Cluster.Resources.Any(r => r.Group == group && r.Lun != "")) ? 10000 : 300);
		}
		World.With(w => {
			var g = w.Cluster.Groups.First(x => x.Name == group);
			Call.Move(w, g, to);
			g.State = "Online";
			if (!runs || how is not ("Live" or "Quick"))
				Call.Bring(w, g);
		});
		if (runs && how is "Live" or "Quick")
			Guests.Silence(v, World.Read(w =>
				w.Find(to).Vms.Any(x => x.Name == v && x.State != "Running")));
		return true;
	}

	// The guest runs meanwhile. False if the migration was cancelled.
	static bool CopyMemory(string group, double seconds)
	{
		var clock = System.Diagnostics.Stopwatch.StartNew();

		World.Read(_ => copying.Add(group));
		while (World.Read(w => copying.Contains(group) && (w.MigrationsHeld || clock.Elapsed.TotalSeconds < seconds)))
			Thread.Sleep(100);
		return Cancel(group);
	}

	// False if no memory is being copied.
	public static bool Cancel(string group) => World.Read(_ => copying.Remove(group));

	// Everything leaves that node, virtual machines in that manner; answers once it is empty.
	public static void Empty(string node, string how)
	{
		var (groups, to) = World.With(w => (w.Cluster.Groups.Where(g => g.Owner == node).ToList(),
			w.Cluster.Nodes.FirstOrDefault(n => n != node && w.Find(n).Member == "Up")));

		if (to == null || groups.Count == 0)
			return;
		drained[node] = groups.Where(g => g.Kind == "VirtualMachine").Select(g => g.Name).ToList();
		foreach (var g in groups)
			if (g.Kind == "VirtualMachine" && g.State == "Online")
				Migrate(g.Name, to, how);
			else
				World.With(w => Call.Move(w, w.Cluster.Groups.First(x => x.Name == g.Name), to));
	}

	public static void Back(string node)
	{
		if (drained.Remove(node, out var groups))
			foreach (string g in groups)
				Migrate(g, node, "Live");
	}

	// In order: the others need not miss it.
	public static void Leave(string key)
	{
		var (node, how) = World.With(w => {
			var m = w.Machines.First(x => x.Key == key);
			bool member = w.Cluster != null && w.Cluster.Nodes.Contains(m.Name) && m.Member is "Up" or "Paused";
			return (member ? m.Name : "", w.Cluster is { DrainOnShutdown: true } ? "Live" : "Quick");
		});

		if (node == "")
			return;
		Empty(node, how);
		Out(node);
	}

	static void Out(string node) => World.With(w => {
		var m = w.Find(node);
		m.Services["ClusSvc"].State = "Stopped";
		m.Member = "Down";
	});

	public static void StopNode(string node)
	{
		Empty(node, "Quick");
		Out(node);
	}

	// A crash. Windows starts the service again after a minute; until then its VMs are paused,
	// or ended before 2016.
	public static void Crash(string key)
	{
		World.With(w => {
			var m = w.Machines.First(x => x.Key == key);
			m.Services["ClusSvc"].State = "Stopped";
			if (w.Year < 2016)
				foreach (var v in m.Vms.Where(v => w.Cluster.Groups.Any(g => g.Name == v.Name)))
					Guests.Stop(w, v);
			Stall(m, true);
		});
		new Thread(() => {
			Thread.Sleep(60000);
			World.With(w => {
				var m = w.Machines.First(x => x.Key == key);
				if (m.Up && m.Services["ClusSvc"].Mode == "Auto")
					m.Services["ClusSvc"].State = "Running";
			});
		}, 256 << 10) { IsBackground = true }.Start();
	}
}

public static partial class Call
{
	static void AddFailover()
	{
		acts["Move-ClusterVirtualMachineRole"] = (_, a) =>
			a.Flag("Cancel") ? CancelMove(a) : MoveRole(a, a.Text("MigrationType", "Live"));
		acts["Move-ClusterGroup"] = (_, a) => MoveRole(a, null);
		acts["Suspend-ClusterNode"] = (_, a) => {
			string node = NodeOf(a);
			World.With(w => Pause(w.Find(node), true));
			if (a.Flag("Drain"))
				World.With(w => {
					if (w.Cluster.Nodes.Select(w.Find).FirstOrDefault(m => m.Member == "Up") is Machine to)
						foreach (var g in w.Cluster.Groups.Where(g => g.Owner == node && g.State == "Online"))
							NeedSwitch(VmOf(w, g), to);
				});
			if (a.Flag("Drain"))
				After(a.Flag("Wait") ? -1 : 0, () => Failover.Empty(node, "Live"));
			return World.With(w => One(ShowNode(w, w.Find(node))));
		};
		acts["Resume-ClusterNode"] = (_, a) => {
			string node = NodeOf(a);
			World.With(w => Pause(w.Find(node), false));
			if (a.Text("Failback", "NoFailback") == "Immediate")
				After(0, () => Failover.Back(node));
			return World.With(w => One(ShowNode(w, w.Find(node))));
		};
		acts["Stop-ClusterNode"] = (_, a) => {
			string node = NodeOf(a);
			After(a.Has("Wait") ? a.Int("Wait") : -1, () => Failover.StopNode(node));
			return World.With(w => One(ShowNode(w, w.Find(node))));
		};
		acts["Start-ClusterNode"] = (w, a) => {
			var m = a.Has("Name") ? Reach(w, a.Text("Name")) : w.Me;
			var service = m.Services.GetValueOrDefault("ClusSvc");
			if (w.Cluster == null || !w.Cluster.Nodes.Contains(m.Name) || service == null)
				throw Refused.Guess("start-no-member", "The node is not a member of a cluster.");
			if (m.Member == "Quarantined" && !a.Flag("ClearQuarantine"))
				throw Refused.Guess("start-quarantined", "The cluster node is in quarantine and cannot join the cluster.");
			if (a.Flag("ClearQuarantine") || m.Member == "Quarantined") {
				m.Losses.Clear();
				m.Member = "Down";
			}
			if (a.Flag("ForceQuorum"))
				w.Cluster.Active = new() { m.Name };
			service.State = "Running";
			return One(ShowNode(w, m));
		};
		acts["Stop-Cluster"] = (w, a) => {
			foreach (var m in Here(w).Nodes.Select(w.Find).Where(m => m.Up)) {
				foreach (var g in w.Cluster.Groups.Where(g => g.Owner == m.Name && g.Kind == "VirtualMachine"))
					if (VmOf(w, g) is VirtualMachine v)
						Guests.Stop(w, v);
				(m.Member, m.Services["ClusSvc"].State) = ("Down", "Stopped");
			}
			w.Cluster.Running = false;
			return nothing;
		};
		acts["Start-Cluster"] = (w, a) => {
			foreach (var m in w.Cluster.Nodes.Select(w.Find).Where(m => m.Up))
				m.Services["ClusSvc"].State = "Running";
			return nothing;
		};
		acts["Get-ClusterNetwork"] = (w, a) => Here(w).Nodes.Select(w.Find).SelectMany(m => m.Nics).SelectMany(n => n.Addresses).Where(x => !x.Contains(':')).Select(Subnet).Distinct()
			.Select((x, i) => (object)new NetworkView("Cluster Network " + (i + 1), x)).ToList();
		acts["Get-ClusterNetworkInterface"] = (w, a) => Here(w).Nodes.Select(w.Find).SelectMany(m => m.Nics.Where(n => n.Network != "" && n.Addresses.Count > 0).Select(n =>
			New("ClusterNetworkInterface", ("Name", m.Name + " - " + n.Name), ("Node", m.Name), ("Network", n.Network),
				("State", !m.Up || m.Cut.Contains(n.Network) ? "Failed" : w.Parted.Any(p => p.EndsWith(" " + n.Network) && p.Split(' ').Contains(m.Key)) ? "Unreachable" : "Up"))));
	}

	static void Pause(Machine m, bool paused)
	{
		if (!m.Runs("ClusSvc"))
			throw Refused.From("Win32 error 5050", "The cluster node is down.");
		(m.Paused, m.Member) = (paused, paused ? "Paused" : "Up");
	}

	// Such a network is open to clients at first.
	public static bool HasGateway(World w, string subnet) => w.Machines.SelectMany(m => m.Nics)
		.Any(n => n.Gateway != "" && n.Addresses.Any(x => !x.Contains(':') && Subnet(x) == subnet));

	static string Subnet(string address)
	{
		string[] p = address.Split('/');
		byte[] b = System.Net.IPAddress.Parse(p[0]).GetAddressBytes();
		uint mask = uint.MaxValue << (32 - int.Parse(p[1])), all = (uint)(b[0] << 24 | b[1] << 16 | b[2] << 8 | b[3]) & mask;
		return $"{all >> 24}.{all >> 16 & 255}.{all >> 8 & 255}.{all & 255}";
	}

	static string NodeOf(Args a) => World.With(w => {
		Here(w);
		return w.Cluster.Nodes.FirstOrDefault(n => Same(n, a.Text("Name", w.Me.Name))) ?? throw Refused.Guess("missing-node", $"The node '{a.Text("Name")}' was not found.");
	});

	// Begins it; waits for its end, at most so many seconds (-1 = as long as it takes).
	static void After(int seconds, Action what)
	{
		var worker = new Thread(() => what(), 1 << 20) { IsBackground = true };
		worker.Start();
		if (seconds < 0)
			worker.Join();
		else
			worker.Join(TimeSpan.FromSeconds(seconds));
	}

	static void NeedSwitch(VirtualMachine v, Machine to)
	{
		if (v?.Switches.FirstOrDefault(x => x != "" && to.Switches.All(s => s.Name != x)) is string lacking)
			throw Refused.Guess("move-no-switch",
				$"Live migration of 'Virtual Machine {v.Name}' failed (21502): " +
				$"could not find Ethernet switch '{lacking}'.");
	}

	static string Hindrance(VirtualMachine v, Machine from, Machine to) =>
		from.CpuMaker != to.CpuMaker || from.Cpu != to.Cpu && !v.Compatible ? "it uses processor-specific features not supported on " + to.Name
		: v.Iso.StartsWith("C:") && !v.Iso.StartsWith(ClusterStorage) ?
			$"the file '{v.Iso}' was not found" : null;

	// Without a manner it is the group that moves: what its machine feels is what its resource was told.
	static IEnumerable<object> MoveRole(Args a, string how)
	{
		var (group, to, manner) = World.With(w => {
			var g = Group(w, a);
			string to = a.Has("Node") ? w.Cluster.Nodes.FirstOrDefault(n => Same(n, a.Text("Node"))) : w.Cluster.Nodes.FirstOrDefault(n => n != g.Owner && w.Find(n).Member == "Up");
			if (to == null || w.Find(to).Member is not ("Up" or "Paused"))
				throw Refused.Guess("move-node-down", "The cluster node is not up.");
			if (w.Find(to).Member == "Paused")
				throw Refused.Guess("move-node-paused", "The cluster node is paused.");
			var v = NotMoving(VmOf(w, g));
			NeedSwitch(v, w.Find(to));
			if (v != null && how is "Live" or "Quick" && Hindrance(v, w.Find(g.Owner), w.Find(to)) is string why)
				throw Refused.Guess("move-unfit", $"Migration of 'Virtual Machine {v.Name}' failed (21502): {why}.");
			if (to != g.Owner &&
				(!MayOwn(w, g, w.Find(to)) || v is { Active: true } && !Fits(v, w.Find(to))))
				throw Refused.Guess("move-unfit", $"'{g.Name}' cannot be moved to {to}.");
			if (v is not { Active: true } || to == g.Owner) {
				if (to != g.Owner)
					Move(w, g, to);
				return (g.Name, "", "");
			}
			var r = w.Cluster.Resources.First(r => r.Group == g.Name && r.Type == "Virtual Machine");
			return (g.Name, to, how ?? new[] { "TurnOff", "Quick", "Shutdown", "ShutdownForce" }[int.Parse(r.Parameters["OfflineAction"])]);
		});

		bool cancelled = false;
		if (to != "")
			After(a.Has("Wait") ? a.Int("Wait") : -1, () => cancelled = !Failover.Migrate(group, to, manner));
		return cancelled ? throw Refused.Guess("move-cancelled", "The operation was canceled.") : nothing;
	}

	static IEnumerable<object> CancelMove(Args a) => Failover.Cancel(World.Read(w => Group(w, a).Name)) ? nothing
		: throw Refused.From("Win32 error 5023", "The group or resource is not in the correct state.");
}
