// Machines that are started, restarted and lose their power: an sshd of its own each, which dies with
// its machine, and the machine's addresses on the loopback of the network namespace.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Net.Sockets;
using System.Threading;

static class Power
{
	static readonly HashSet<string> servers = new(), present = new(); // machines with an sshd; addresses

	const string ServicesKey = @"HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Services";
	const int DelayedStartSeconds = 120;

	public static double BootSeconds = 1.5;

	public static void StartAll()
	{
		foreach (string key in World.With(w => w.Machines.Where(m => m.Up).Select(m => m.Key).ToList()))
			Serve(key);
		World.With(w => {
			if (w.Cluster != null)
				Address("add", w.Cluster.Address + "/32");
			foreach (var m in w.Machines)
				foreach (var v in m.Vms.Where(v => v.State == "Running"))
					Guests.Start(w, m, v);
		});
	}

	static readonly object switching = new();
	static int era;                             // restarts that were asked of another world are void

	// Another world takes this one's place, with its machines running as they were.
	public static void Replace(Action replace)
	{
		lock (switching) {
			era++;
			World.Read(w => w.Machines.Select(m => m.Key).ToList()).ForEach(Off);
			World.With(w => {
				if (w.Cluster != null)
					Address("del", w.Cluster.Address);
				replace();
				World.Load();
			});
			StartAll();
		}
	}

	// Every connection is lost; the machine and its jobs go on.
	public static void HangUp(string key)
	{
		lock (switching)
			if (Unserve(key))
				Serve(key);
	}

	// The firewall has blocked SSH, or no longer does.
	public static void Refilter(string key)
	{
		lock (switching) {
			Unserve(key);
			if (World.Read(w => w.Machines.First(m => m.Key == key).Up))
				Serve(key);
		}
	}

	public static bool Unserve(string key)
	{
		lock (servers) {
			Keeper.Ask("unserve", key);
			return servers.Remove(key);
		}
	}

	// The keeper then ends every sshd.
	public static void EndAll() => Environment.Exit(0);

	// shutdown /r: the session that asked has a moment to end, and a cluster is left in order.
	public static void Restart(string key, double delay, bool ordered = true)
	{
		int asked = era;

		new Thread(() => {
			Thread.Sleep(TimeSpan.FromSeconds(delay));
			if (ordered && asked == era) {
				EventLog.ShutdownOrdered(key);
				Failover.Leave(key);
			}
			lock (switching)
				if (asked == era)
					Off(key);
			// No server writes its dump and boots before the cluster has missed it.
			if (!ordered)
				Thread.Sleep(World.Read(w => w.Cluster?.SameSubnetDelay * w.Cluster?.SameSubnetThreshold ?? 0) + 2000);
			On(key);
		}) { IsBackground = true }.Start();
	}

	// As if the plug were pulled.
	public static void Off(string key)
	{
		Unserve(key);
		Session.EndThoseOn(key);
		var addresses = World.With(w => {
			var m = w.Machines.First(x => x.Key == key);
			(m.Up, m.Unidentified) = (false, true);
			m.Volatile.Clear();
			m.Vms.ForEach(v => v.Moving = false);
			foreach (var s in m.Services.Values)
				s.State = "Stopped";
			foreach (var l in m.Logins)
				l.Connected = false;
			foreach (var v in m.Vms.Where(v => v.Active))
				Guests.Stop(w, v);
			return m.Nics.SelectMany(n => n.Addresses).ToList();
		});
		foreach (string a in addresses)
			Address("del", a);
	}

	public static void On(string key)
	{
		Thread.Sleep(TimeSpan.FromSeconds(BootSeconds));
		lock (switching) {
			if (World.Read(w => w.Machines.First(x => x.Key == key).Up))
				return;
			World.With(w => Boot(w, w.Machines.First(x => x.Key == key)));
			Serve(key);
		}
	}

	// What waited for a boot takes effect now.
	static void Boot(World w, Machine m)
	{
		(m.Up, m.Frozen, m.Stalled) = (true, false, false);
		m.Boot = Guid.NewGuid().ToString("N");
		m.Started = m.Time.ToString("s") + "Z";
		m.Name = m.NextName ?? m.Name;
		m.NextName = null;
		if (m.NextDomain != null)
			(m.Domain, m.NextDomain) = (m.NextDomain, null);
		m.Controller = m.NextController;
		if (m.Controller)
			m.DirectoryFrom = World.Now.AddSeconds(2 * BootSeconds);
		foreach (string removed in m.Features.Where(f => f.Value.Pending && !f.Value.Installed).Select(f => f.Key).ToList())
			m.Features.Remove(removed);
		foreach (var f in m.Features.Values)
			f.Pending = f.Halfway = f.Pending && !f.Halfway && w.Reads("second-restart");
		if (m.Features.Values.Any(f => f.Halfway))
			Restart(m.Key, 10);
		foreach (var (name, s) in m.Services.Where(s => s.Value.Mode == "Auto"))
			if (m.Registry.GetValueOrDefault($@"{ServicesKey}\{name}\DelayedAutostart") == "1")
				s.Due = World.Now.AddSeconds(DelayedStartSeconds);
			else
				s.State = "Running";
		foreach (var l in m.Logins.ToList())
			if (l.Persistent && m.Runs("MSiSCSI") &&
				w.Machines.SelectMany(x => x.Targets)
					.All(t => t.Iqn != l.Iqn || t.ChapUser == "" ||
						t.ChapHash == (l.ChapHash ?? t.ChapHash)))
				l.Connected = true;
			else
				m.Logins.Remove(l);
		m.Mpio = m.Claims;
		Call.ClaimArray(m);
		m.HoldSeconds = m.Mpio || m.ArrayClaimed
			? int.Parse(m.Registry.GetValueOrDefault(Call.MpioTimer, "20")) : 60;
		foreach (var task in m.Tasks.Values.Where(t => t.AtStartup))
			task.Due = World.Now;
		EventLog.Booted(m);
		Call.Rescan(w, m);
		Call.Resync(w, m);
		Call.AutoStart(w, m);
	}

	// --- control from outside: power switches and cables ------------------------------------------------

	// A line "off hv-1", "part hv-1 hv-2 heartbeat" and so on; the answer is "ok", or why not.
	public static void Listen()
	{
		string path = Path.Combine(World.Folder, "control");
		File.Delete(path);
		var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
		listener.Bind(new UnixDomainSocketEndPoint(path));
		listener.Listen(8);
		new Thread(() => {
			for (;;) {
				using var stream = new NetworkStream(listener.Accept(), true);
				try {
					string words = new StreamReader(stream).ReadLine() ?? "";
					string answer;
					try {
						answer = Control(words.Split(' '));
					} catch (Exception e) {
						answer = e.Message;
					}
					stream.Write(System.Text.Encoding.UTF8.GetBytes(answer + "\n"));
				} catch (IOException) { }
			}
		}, 1 << 20) { IsBackground = true }.Start();
	}

	static string Control(string[] words)
	{
		var m = World.With(w => w.Machines.FirstOrDefault(x => words.Length > 1 && x.Key == words[1]));

		if (words[0] == "status")
			return World.With(w => string.Join(";", w.Machines.Select(x => $"{x.Key} {(x.Up ? x.Frozen ? "frozen" : "on" : "off")} {string.Join(",", x.Nics.Select(n => n.Network).Where(n => n != "").Distinct())} {string.Join(",", x.Cut)}")));
		if (Faults.Control(words) || Transport.Control(words))
			return "ok";
		if (m == null)
			return "there is no such machine";
		switch (words[0]) {
		case "keys": return AdminKeys.Accepted(m);
		case "off" when m.Up: Off(m.Key); break;
		case "on" when !m.Up: On(m.Key); break;
		case "off" or "on": break;
		case "reset": Off(m.Key); On(m.Key); break;
		case "freeze" or "thaw": Freeze(m, words[0] == "freeze"); break;
		case "pull" or "plug" when m.Nics.Find(n => n.Name == string.Join(" ", words[2..])) is Nic card:
			Plug(m, card, words[0] == "pull");
			break;
		case "pull" or "plug" when words.Length == 3: Cable(m, words[2], words[0] == "pull"); break;
		case "part" when words.Length == 4: World.With(w => w.Parted.Add(string.Join(" ", words[1..]))); break;
		case "join" when words.Length == 4: World.With(w => w.Parted.Remove(string.Join(" ", words[1..]))); break;
		default: return "nobody knows how to do that";
		}
		return "ok";
	}

	static void Freeze(Machine m, bool still)
	{
		var (addresses, guests) = World.With(w => { m.Frozen = still; return (m.Nics.SelectMany(n => n.Addresses).ToList(), m.Vms.Where(v => v.State == "Running").Select(v => v.Name).ToList()); });
		foreach (string a in addresses)
			Address(still ? "del" : "add", a);
		foreach (string g in guests)
			Guests.Silence(g, still);
	}

	// One NIC's cable. A network is lost with the last cable that leads to it.
	static void Plug(Machine m, Nic card, bool pulled) => World.With(w => {
		card.Unplugged = pulled;
		foreach (var network in m.Nics.GroupBy(n => n.Network)) {
			var cables = network.SelectMany(n => Call.Uplinks(m, n)).ToList();
			if (cables.Contains(card))
				Cable(m, network.Key, cables.All(n => n.Unplugged));
		}
	});

	static void Cable(Machine m, string network, bool pulled)
	{
		var addresses = World.With(w => {
			if (m.Nics.All(n => n.Network != network))
				throw new ArgumentException("it has no card there");
			m.Cut.Remove(network);
			if (pulled)
				m.Cut.Add(network);
			return m.Nics.Where(n => n.Network == network).SelectMany(n => n.Addresses).ToList();
		});
		foreach (string a in addresses)
			Address(pulled ? "del" : "add", a);
	}

	// Only 2025 restricts logins (Win32-OpenSSH#1639). The model's sshd does not read this file.
	static void SshSettings(Machine m)
	{
		string file = Paths.Real(m, @"C:\ProgramData\ssh\sshd_config");
		string groups = World.Read(w => w.Year) >= 2025 ? "AllowGroups administrators\r\n" : "";
		Directory.CreateDirectory(Path.GetDirectoryName(file));
		if (!File.Exists(file))
			File.WriteAllText(file, "#Port 22\r\n" + groups + "Match Group administrators\r\n");
	}

	static void Serve(string key)
	{
		foreach (string a in World.With(w => { var m = w.Machines.First(x => x.Key == key); return m.Nics.Where(n => !m.Cut.Contains(n.Network)).SelectMany(n => n.Addresses).ToList(); }))
			Address("add", a);
		// The firewall of a machine in a domain uses the profile Domain. A controller of 2025 uses Public
		// until KB5060842. No router answers here, so any other machine uses Public once it has restarted.
		var machine = World.Read(w => w.Machines.First(x => x.Key == key));
		string profile = machine.Domain == "" ? machine.Unidentified ? "Public" : "Private"
			: machine.Controller && World.Read(w => w.Year) >= 2025 ? "Public" : "Domain";
		if (machine.Box || !World.Read(_ => Call.LetsSshIn(machine, profile, machine.Managed)))
			return;
		SshSettings(machine);
		lock (servers) {
			Keeper.Ask("serve", key);
			servers.Add(key);
		}
		Answers(World.With(w => { var m = w.Machines.First(x => x.Key == key); return m.Nics.Where(n => !m.Cut.Contains(n.Network)).SelectMany(n => n.Addresses).FirstOrDefault(); }));
	}

	// A machine is up once its sshd listens.
	static void Answers(string address)
	{
		for (int i = 0; address != null && i < 100; i++)
			try {
				using var probe = new TcpClient();
				probe.Connect(address.Split('/')[0], 22);
				return;
			} catch (SocketException) {
				Thread.Sleep(30);
			}
	}

	// On loopback a prefix would take in the whole network: each address stands alone.
	public static void Address(string verb, string address)
	{
		address = address.Split('/')[0];
		lock (present) {
			Keeper.Ask(verb, address + (address.Contains(':') ? "/128" : "/32"));
			_ = verb == "add" ? present.Add(address) : present.Remove(address);
		}
	}

	public static bool IsPresent(string address)
	{
		lock (present)
			return present.Contains(address);
	}
}
