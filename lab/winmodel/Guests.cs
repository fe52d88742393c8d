// What runs inside the virtual machines: an address that the kernel of the namespace answers for, and the
// numbers of the practice lab's guest: to every line "N NONCE NUMBER", each number higher than any before.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Net;
using System.Net.Sockets;
using System.Threading;

class Guests
{
	const int Port = 1717;

	static readonly Dictionary<string, Guests> running = new();
	static readonly Dictionary<string, List<Socket>> talking = new();

	readonly string name, address, disk;
	readonly ManualResetEventSlim awake = new(true);
	readonly long nonce;
	TcpListener listener;
	ulong number;
	bool ended;

	Guests(string name, string address, string disk, long nonce)
	{
		(this.name, this.address, this.disk, this.nonce) = (name, address, disk, nonce);
		number = File.Exists(disk) && ulong.TryParse(File.ReadAllText(disk), out ulong n) ? n : 0;
	}

	// Starts it on that machine; one that has been started by hand elsewhere writes to the same disk. One that
	// was running when the world was kept goes on as it was.
	public static void Start(World w, Machine m, VirtualMachine v)
	{
		if (w.Machines.Any(x => x != m && x.Vms.Any(y => y.Id == v.Id && y.State == "Running")))
			w.Accident($"{v.Name} runs on two machines at once: its disk is lost");
		bool boots = v.State == "Off";
		if (boots)
			(v.Nonce, v.Booted, v.Empty) =
				(Random.Shared.NextInt64(), DateTime.UtcNow, !FindsSystem(w, m, v));
		v.State = "Running";
		if (v.Empty || !w.Guests.TryGetValue(v.Name, out string address))
			return;
		string disk = Path.Combine(World.Folder, "numbers." + v.Name);
		lock (running) {
			if (running.Remove(v.Name, out var old))
				old.End();
			(running[v.Name] = new Guests(v.Name, address, disk, v.Nonce)).Begin(boots ? BootSeconds : 0);
		}
	}

	static bool FindsSystem(World w, Machine m, VirtualMachine v) =>
		w.BootServer || v.Vhds.Any(path => HasSystem(m, path));

	// The third line of an image is its parent.
	static bool HasSystem(Machine m, string path) => File.Exists(Paths.Real(m, path)) &&
		File.ReadLines(Paths.Real(m, path)).Take(5).ToArray() is [_, _, var parent, _, var content] &&
		(content == "system" || parent != "" && HasSystem(m, parent));

	// A VHDX on which the practice guest is installed.
	public static void MakeImage(Machine m, string path)
	{
		string file = Paths.Real(m, path);

		Directory.CreateDirectory(Path.GetDirectoryName(file));
		File.WriteAllText(file, $"vhdxfile\n{10L << 30}\n\n\nsystem\n".PadRight(512));
	}

	// Somebody installs the practice guest on a running VM's first disk, which ends with a boot.
	public static void Install(World w, Machine m, VirtualMachine v)
	{
		string file = Paths.Real(m, v.Vhd);

		File.WriteAllLines(file, [.. File.ReadLines(file).Take(4).ToArray(), "system"]);
		Stop(w, v);
		Start(w, m, v);
	}

	public static void Stop(World w, VirtualMachine v)
	{
		if (v.State == "Off")
			return;
		(v.State, v.Locked, v.ShutsDown) = ("Off", false, false);
		lock (running)
			if (running.Remove(v.Name, out var old))
				old.End();
	}

	// Stands still with all that it has in memory, and goes on: a migration's last moment.
	public static void Silence(string name, bool still)
	{
		Guests g;
		lock (running)
			if (!running.TryGetValue(name, out g))
				return;
		if (still)
			g.awake.Reset();
		Power.Address(still ? "del" : "add", g.address);
		if (!still)
			g.awake.Set();
	}

	const double BootSeconds = 1;

	void Begin(double seconds)
	{
		new Thread(() => {
			Thread.Sleep(TimeSpan.FromSeconds(seconds));
			lock (this) {
				if (ended)
					return;
				Power.Address("add", address);
				listener = new TcpListener(IPAddress.Parse(address), Port);
				listener.Start();
				Forget();
			}
			try {
				for (;;) {
					var client = listener.AcceptTcpClient();
					lock (talking) {
						if (!talking.TryGetValue(name, out var clients))
							talking[name] = clients = new();
						clients.Add(client.Client);
					}
					new Thread(() => Serve(client), 256 << 10) { IsBackground = true }.Start();
				}
			} catch (Exception e) when (e is SocketException or InvalidOperationException) { }
		}, 256 << 10) { IsBackground = true }.Start();
	}

	// Connections to the one that ran before: this one knows nothing of them, and says so (RST).
	void Forget()
	{
		lock (talking)
			if (talking.Remove(name, out var clients))
				foreach (var c in clients)
					try {
						c.LingerState = new LingerOption(true, 0);
						c.Close();
					} catch (Exception e) when (e is SocketException or ObjectDisposedException) { }
	}

	// Its connections end without a word, as those of a machine that lost its power.
	void End()
	{
		lock (this) {
			ended = true;
			awake.Reset();
			if (listener == null)
				return;
			Power.Address("del", address);
			listener.Stop();
		}
	}

	void Serve(TcpClient client)
	{
		using (client)
			try {
				var text = new StreamReader(client.GetStream());
				while (text.ReadLine() != null) {
					awake.Wait();
					string line;
					lock (this) {
						File.WriteAllText(disk, (++number).ToString()); // safe before it is told
						line = $"N {nonce} {number}\n";
					}
					client.GetStream().Write(System.Text.Encoding.ASCII.GetBytes(line));
				}
			} catch (Exception e) when (e is IOException or InvalidOperationException) { }
	}
}
