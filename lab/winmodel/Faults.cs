// Controls that plant what no cmdlet can: other hardware, a refused read, a snapshot, time that has passed. And
// copies of the whole world, to begin each trial from the same one.
using System;
using System.Diagnostics;
using System.IO;
using System.Linq;

static class Faults
{
	// Whether these words were meant for it.
	public static bool Control(string[] words)
	{
		static Machine Named(World w, string key) => w.Machines.FirstOrDefault(m => m.Key == key) ?? throw new ArgumentException("there is no such machine");

		static VirtualMachine Vm(World w, string name) =>
			w.Machines.SelectMany(m => m.Vms).First(v => v.Name == name);

		switch (words) {
		case ["fill", var disk, var freeMib]: World.With(w => Call.Fill(w, disk, ulong.Parse(freeMib))); break;
		case ["free", var m, var mib]: World.With(w => Named(w, m).Free = long.Parse(mib) << 20); break;
		case ["guest", var vm, "crashed"
			or "fine" or "locked" or "hung" or "stuck" or "deaf" or "booting" or "slow"]:
			World.With(w => Call.SetGuest(w, Vm(w, vm), words[2]));
			break;
		case ["gpu", var vm]: World.With(w => Vm(w, vm).GpuPartition = true); break;
		case ["bystanders", var m, var disk]:
			World.With(w => Bystanders.Add(w, Named(w, m), int.Parse(disk)));
			break;
		case ["boot-server", "off"]: World.With(w => w.BootServer = false); break;
		case ["install", var vm]:
			World.With(w => Guests.Install(w, w.Machines.First(m => m.Vms.Contains(Vm(w, vm))), Vm(w, vm)));
			break;
		case ["image", var m, var path]: World.With(w => Guests.MakeImage(Named(w, m), path)); break;
		case ["router-dns", var address]: World.With(w => w.RouterDns = address); break;
		case ["firewall", var m, "on" or "off"]:
			World.With(w => Named(w, m).FirewallIsOff = words[2] == "off");
			break;
		case ["admits", var m, var address, var port]:
			if (!World.Read(w => port == "22" ? Call.LetsSshIn(Named(w, m), "Public", address)
				: Call.Serves(Named(w, m), address)))
				throw new ArgumentException("closed");
			break;
		case ["logging", var m]: World.With(w => Named(w, m).Registry[ModuleLog.Policy] = "1"); break;
		case ["powercli", var m]: World.With(w => Named(w, m).PowerCli = true); break;
		case ["domain-login", var m]: World.With(w => Named(w, m).DomainLogin = true); break;
		case ["tpm", var vm, var m]:
			World.With(w => Named(w, m).Certificates.Add(Vm(w, vm).Certificate = Secrets.Hash(vm)[..40]));
			break;
		case ["frame", var m, var bytes]: World.With(w => Named(w, m).PortFrame = int.Parse(bytes)); break;
		case ["policy", "open" or "closed"]: World.With(w => w.PolicyClosesSsh = words[1] == "closed"); break;
		case ["copies", "held" or "free"]: World.With(w => w.CopiesHeld = words[1] == "held"); break;
		case ["migrations", "held" or "free"]: World.With(w => w.MigrationsHeld = words[1] == "held"); break;
		case ["s2d"]: World.With(w => w.Cluster.SpacesDirect = 1); break;
		case ["s2d", "repairs"]:
			World.With(w => (w.Cluster.SpacesDirect, w.Cluster.Repairs) = (1, true));
			break;
		case ["costs", "real" or "counted"]: World.With(w => w.TakesTime = words[1] == "real"); break;
		case ["backup", var vm, "begins" or "ends" or "fails" or "merges"]:
			World.With(w => Call.BackUp(w, Vm(w, vm), words[2]));
			break;
		case ["replica", var vm, var health]:
			World.With(w => Vm(w, vm).ReplicationHealth = int.Parse(health));
			break;
		case ["replica", var vm, "extended", var health]:
			World.With(w => Vm(w, vm).ExtendedHealth = int.Parse(health));
			break;
		case ["lbfo", var m, .. var cards]:
			World.With(w => Named(w, m).Team = [.. cards.Select(n => Named(w, m).Nics[int.Parse(n)].Name)]);
			break;
		case ["lacp", var m]: World.With(w => Named(w, m).TeamDisagrees = true); break;
		case ["hang", var m, var cmdlet]: World.With(w => Named(w, m).Hung.Add(cmdlet)); break;
		case ["later", var seconds]: World.With(w => w.Ahead += uint.Parse(seconds)); break;
		case ["deny", var m, var cmdlet]: World.With(w => Named(w, m).Denied.Add(cmdlet)); break;
		case ["allow", var m]: World.With(w => (Named(w, m).Denied, Named(w, m).Hung) = ([], [])); break;
		case ["processor", var m, var maker, var type]: World.With(w => (Named(w, m).CpuMaker, Named(w, m).Cpu) = (maker, type)); break;
		case ["reservations", var m, "kept" or "refused" or "ignored"]: World.With(w => Named(w, m).Reservations = words[2]); break;
		case ["creator", var account, var who]: World.With(w => w.Accounts.First(a => a.Name == account).Creator = who); break;
		case ["delegate", var user, var ou]: World.With(w => Call.Delegate(w, user, ou)); break;
		case ["event", var m, var log, var provider, var id, .. var properties]:
			World.With(w => { EventLog.Add(Named(w, m), log, provider, int.Parse(id), properties); });
			break;
		case ["snapshot", var m]: World.With(w => Snapshot(w, Named(w, m))); break;
		case ["starwind", var m]: World.With(w => Call.InstallStarWind(Named(w, m))); break;
		case ["attach", var m, var wwid, var bytes, var paths]:
			World.With(w => Call.Attach(w, Named(w, m), wwid, ulong.Parse(bytes), int.Parse(paths)));
			break;
		case ["port", var box, var address, var iqn]:
			World.With(w => Call.BoxPort(Named(w, box), address, iqn));
			break;
		case ["box", var name, var address, var iqn, var number, var bytes]:
			World.With(w => Call.BoxLun(w, name, address, iqn, int.Parse(number), ulong.Parse(bytes)));
			break;
		case ["reading", var name] when World.KnownReadings.ContainsKey(name):
			World.With(w => w.Readings.Add(name));
			break;
		case ["version", var m, var version]: World.With(w => Named(w, m).Version = version); break;
		case ["clone", var m, var of]: World.With(w => Named(w, m).Sid = Named(w, of).Sid); break;
		case ["parked", var m, var cluster]: World.With(w => Call.Remember(Named(w, m), cluster)); break;
		case ["removed", var m, var feature]: World.With(w => Named(w, m).Denied.Add(feature)); break;
		case ["lease", var m, var gateway, var dns]:
			World.With(w => Lease(Named(w, m).Nics[0], gateway, dns));
			break;
		case ["letter", var from, var to]: World.With(w => Reletter(w, from, to)); break;
		case ["offer", var m, var article, var kind]:
			World.With(w => Call.Offer(Named(w, m), article, kind));
			break;
		case ["cau", "role" or "run" or "off"]: World.With(w => Call.Cau(w.Cluster, words[1])); break;
		case ["assign", var vm]: World.With(w => Vm(w, vm).Assigned = true); break;
		case ["wipe", var m]: World.With(w => Wipe(w, Named(w, m))); break;
		case ["hangup", var m]: Power.HangUp(m); break;
		case ["save", var name]: World.With(w => Copy(World.Folder, Saved(name))); break;
		case ["load", var name] when Directory.Exists(Saved(name)): Power.Replace(() => Copy(Saved(name), World.Folder)); break;
		default: return false;
		}
		return true;
	}

	static void Lease(Nic card, string gateway, string dns) =>
		(card.Dhcp, card.Leased, card.Gateway, card.DnsServers) = (true, true, gateway, [dns]);

	// Add-ClusterDisk may do this to a volume (dsccommunity/FailoverClusterDsc#199).
	static void Reletter(World w, string from, string to)
	{
		foreach (var m in w.Machines)
			foreach (var part in m.Letters.Where(l => l.Value == from).ToList())
				m.Letters[part.Key] = to;
	}

	// A machine that is off is installed anew, with its name and the address of its first card.
	static void Wipe(World w, Machine old)
	{
		var m = new Machine { Key = old.Key, Name = old.Name, Up = false, Trunk = old.Trunk };

		m.Nics = [.. old.Nics.Where(n => !n.Virtual)
			.Select(n => new Nic { Name = n.Name, Network = n.Network, Use = n.Use })];
		(m.Nics[0].Dhcp, m.Nics[0].Addresses) = (false, old.Nics.First(n => n.Use == "enterprise" &&
			n.Addresses.Count > 0).Addresses);
		m.Fresh(w);
		w.Machines[w.Machines.IndexOf(old)] = m;
		Directory.Delete(Paths.Real(m, @"C:\ProgramData\bascule"), true);
	}

	// The first LUN once more, under another identity.
	static void Snapshot(World w, Machine m)
	{
		var first = w.Luns[m.VirtualDisks[0].Lun];
		var copy = Call.NewLun(w, first.File + ".copy", first.Size);

		(copy.Style, copy.Guid) = (first.Style, first.Guid);
		m.VirtualDisks.Add(new VirtualDisk { Path = "copy", Lun = copy.Id, Size = copy.Size });
		m.Targets[0].Luns[m.Targets[0].Luns.Keys.Max() + 1] = "copy";
		w.Machines.ForEach(x => Call.Rescan(w, x));
	}

	static string Saved(string name) => Path.Combine(World.Folder, "saved." + Path.GetFileName(name));

	// By cp, which keeps the holes of the LUNs' files.
	static void Copy(string from, string to)
	{
		string[] parts = { "world.json", "disks", "volumes" };

		Directory.CreateDirectory(to);
		foreach (string old in parts.Select(p => Path.Combine(to, p)).Where(Directory.Exists))
			Directory.Delete(old, true);
		using var cp = Process.Start(Programs.Find("cp"), ["-a", .. parts.Select(p => Path.Combine(from, p)), to]);
		cp.WaitForExit();
		if (cp.ExitCode != 0)
			throw new IOException("the machines could not be copied");
	}
}
