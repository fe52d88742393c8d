// The target service as it is on the wire, for whoever asks from outside the model: bascule's console
// looks at each LUN by itself. Login, discovery, and what a disk is asked before anybody uses it.
using System;
using System.Buffers.Binary;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Threading;

class IscsiServer
{
	const int Port = 3260, HeadSize = 48, Block = 512;
	const byte Good = 0, CheckCondition = 2, ReservationConflict = 0x18;

	// Registrations and holder of each LUN: they last as long as the service.
	static readonly Dictionary<string, Dictionary<string, ulong>> keys = new();
	static readonly Dictionary<string, ulong> holder = new();

	readonly NetworkStream stream;
	readonly string machine;
	readonly Dictionary<string, string> loginKeys = new();
	uint sent = 1, expected = 1;
	int most = 8192;                            // bytes that the other side takes in one piece

	public static void Listen()
	{
		var listener = new TcpListener(IPAddress.Any, Port);
		listener.Start();
		new Thread(() => {
			for (;;) {
				var client = listener.AcceptTcpClient();
				new Thread(() => Serve(client), 256 << 10) { IsBackground = true }.Start();
			}
		}) { IsBackground = true }.Start();
	}

	static void Serve(TcpClient client)
	{
		string here = ((IPEndPoint)client.Client.LocalEndPoint).Address.ToString();
		string key = World.Read(w => w.Machines.FirstOrDefault(m => m.Stores && Call.Serves(m, here) && m.Nics.Any(n => n.Addresses.Any(a => a.Split('/')[0] == here)))?.Key);

		using (client) {
			if (key == null)
				return;
			try { new IscsiServer(client.GetStream(), key).Run(); } catch (Exception e) when (e is IOException or EndOfStreamException) { }
		}
	}

	IscsiServer(NetworkStream stream, string machine) => (this.stream, this.machine) = (stream, machine);

	void Run()
	{
		var head = new byte[HeadSize];

		for (;;) {
			stream.ReadExactly(head);
			int size = head[5] << 16 | head[6] << 8 | head[7];
			var data = new byte[size + 3 & ~3];
			stream.ReadExactly(data);
			if ((head[0] & 0x40) == 0)
				expected = Number(head, 24) + 1;
			switch (head[0] & 0x3f) {
			case 0x00: // are you there?
				Send(0x20, 0x80, head, Array.Empty<byte>(), (h) => Put(h, 20, 0xffffffff));
				break;
			case 0x01:
				Command(head, data[..size]);
				break;
			case 0x03:
				if (!Login(head, data[..size]))
					return;
				break;
			case 0x04:
				Send(0x24, 0x80, head, Text(Targets()), h => Put(h, 20, 0xffffffff));
				break;
			case 0x06:
				Send(0x26, 0x80, head, Array.Empty<byte>(), _ => { });
				return;
			default:
				return;
			}
		}
	}

	static uint Number(byte[] head, int at) => BinaryPrimitives.ReadUInt32BigEndian(head.AsSpan(at));
	static void Put(byte[] head, int at, uint n) => BinaryPrimitives.WriteUInt32BigEndian(head.AsSpan(at), n);
	static byte[] Text(IEnumerable<string> pairs) => Encoding.UTF8.GetBytes(string.Concat(pairs.Select(p => p + "\0")));

	void Send(byte opcode, byte flags, byte[] asked, byte[] data, Action<byte[]> more)
	{
		var h = new byte[HeadSize + (data.Length + 3 & ~3)];

		(h[0], h[1]) = (opcode, flags);
		(h[5], h[6], h[7]) = ((byte)(data.Length >> 16), (byte)(data.Length >> 8), (byte)data.Length);
		asked.AsSpan(16, 4).CopyTo(h.AsSpan(16)); // whose answer it is
		Put(h, 24, sent++);
		Put(h, 28, expected);
		Put(h, 32, expected + 32);
		more(h);
		data.CopyTo(h, HeadSize);
		stream.Write(h);
	}

	// --- who comes in ------------------------------------------------------------------------------

	IscsiTarget Target(World w) => w.Machines.First(m => m.Key == machine).Targets.FirstOrDefault(t => t.Iqn == loginKeys.GetValueOrDefault("TargetName"));

	bool Admitted(IscsiTarget t) => !t.Disabled && (t.Initiators.Contains("IQN:*") ||
		t.Initiators.Contains("IQN:" + loginKeys.GetValueOrDefault("InitiatorName"),
			StringComparer.OrdinalIgnoreCase));

	IEnumerable<string> Targets() => World.Read(w => {
		var m = w.Machines.First(x => x.Key == machine);
		string portal = ((IPEndPoint)stream.Socket.LocalEndPoint).Address + ":" + Port + ",1";
		return m.Targets.Where(Admitted).SelectMany(t => new[] { "TargetName=" + t.Iqn, "TargetAddress=" + portal }).ToList();
	});

	bool Login(byte[] head, byte[] data)
	{
		foreach (string pair in Encoding.UTF8.GetString(data).Split('\0').Where(p => p.Contains('=')))
			loginKeys[pair.Split('=', 2)[0]] = pair.Split('=', 2)[1];
		loginKeys["ISID"] = Convert.ToHexString(head, 8, 6);
		int stage = head[1] >> 2 & 3, next = head[1] & 3;
		bool discovery = loginKeys.GetValueOrDefault("SessionType") == "Discovery";
		bool known = discovery || World.Read(w => Target(w) is IscsiTarget t && Admitted(t));
		var answer = new List<string>();

		if (int.TryParse(loginKeys.GetValueOrDefault("MaxRecvDataSegmentLength"), out int n))
			most = n;
		if (stage == 0)
			answer.Add("AuthMethod=None");
		else
			answer.AddRange(new[] { "HeaderDigest=None", "DataDigest=None", "InitialR2T=Yes", "ImmediateData=Yes", "MaxBurstLength=262144",
				"FirstBurstLength=65536", "MaxConnections=1", "MaxOutstandingR2T=1", "ErrorRecoveryLevel=0", "DefaultTime2Wait=2", "DefaultTime2Retain=0",
				"DataPDUInOrder=Yes", "DataSequenceInOrder=Yes", "MaxRecvDataSegmentLength=262144" }.Where(p => loginKeys.ContainsKey(p.Split('=')[0])));
		expected = Number(head, 24);
		Send(0x23, (byte)((head[1] & 0x80) | stage << 2 | next), head, Text(known ? answer : Array.Empty<string>()), h => {
			head.AsSpan(8, 6).CopyTo(h.AsSpan(8));
			if ((head[1] & 0x80) != 0 && next == 3)
				h[15] = 1;
			if (!known)
				(h[36], h[37]) = (2, 2); // the initiator is not authorized
		});
		return known;
	}

	// --- what a disk answers ---------------------------------------------------------------------------

	void Command(byte[] head, byte[] parameters)
	{
		byte[] cdb = head[32..48];
		int number = head[8] >> 6 == 1 ? (head[8] & 0x3f) << 8 | head[9] : head[9];
		var (lun, numbers) = World.Read(w => {
			var m = w.Machines.First(x => x.Key == machine);
			var t = Target(w);
			string path = t?.Luns.GetValueOrDefault(number);
			return (path == null ? null : w.Luns[m.VirtualDisks.First(d => d.Path == path).Lun], t?.Luns.Keys.Order().ToList() ?? new());
		});
		if (cdb[0] == 0xa0) {
			Data(head, ReportLuns(numbers));
			return;
		}
		if (lun == null) {
			Sense(head, 5, 0x25);
			return;
		}
		ulong blocks = lun.Size / Block;
		string reservations = World.Read(w => w.Machines.First(x => x.Key == machine).Reservations);
		switch (cdb[0]) {
		case 0x5e or 0x5f when reservations == "refused":
			Sense(head, 5, 0x20);
			break;
		case 0x5f when reservations == "ignored":
		case 0x00:
		case 0x35:
			Status(head, Good);
			break;
		case 0x12:
			Data(head, Inquiry(lun, cdb));
			break;
		case 0x1a:
			Data(head, new byte[] { 3, 0, 0, 0 });
			break;
		case 0x25:
			Data(head, Big32((uint)Math.Min(blocks - 1, uint.MaxValue)).Concat(Big32(Block)).ToArray());
			break;
		case 0x9e:
			Data(head, Big64(blocks - 1).Concat(Big32(Block)).Concat(new byte[20]).ToArray());
			break;
		case 0x28:
			Data(head, Read(lun, Number(cdb, 2), cdb[7] << 8 | cdb[8]));
			break;
		case 0x88:
			Data(head, Read(lun, BinaryPrimitives.ReadUInt64BigEndian(cdb.AsSpan(2)), (int)Number(cdb, 10)));
			break;
		case 0x5e:
			Data(head, Reservations(lun, cdb[1] & 0x1f));
			break;
		case 0x5f:
			Status(head, Reserve(lun, cdb[1] & 0x1f, parameters));
			break;
		default:
			Sense(head, 5, 0x20);
			break;
		}
	}

	static byte[] Big32(uint n) { var b = new byte[4]; Put(b, 0, n); return b; }
	static byte[] Big64(ulong n) { var b = new byte[8]; BinaryPrimitives.WriteUInt64BigEndian(b, n); return b; }

	void Status(byte[] head, byte status) => Send(0x21, 0x80, head, Array.Empty<byte>(), h => h[3] = status);

	void Sense(byte[] head, byte key, byte code)
	{
		var sense = new byte[20];
		(sense[1], sense[2], sense[4], sense[9], sense[14]) = (18, 0x70, key, 10, code);
		Send(0x21, 0x80, head, sense, h => h[3] = CheckCondition);
	}

	void Data(byte[] head, byte[] data)
	{
		int wanted = (int)Math.Min(Number(head, 20), (uint)data.Length), at = 0;
		uint part = 0;

		do {
			int n = Math.Min(most, wanted - at), start = at;
			bool last = at + n >= wanted;
			Send(0x25, (byte)(last ? 0x81 : 0), head, data[at..(at + n)], h => {
				Put(h, 20, 0xffffffff);
				Put(h, 36, part++);
				Put(h, 40, (uint)start);
				uint missing = Number(head, 20) - (uint)wanted;
				if (last && missing > 0) {
					h[1] |= 2;
					Put(h, 44, missing);
				}
			});
			if (!last)
				sent--; // only the piece with the status counts
			at += n;
		} while (at < wanted);
	}

	static byte[] ReportLuns(List<int> numbers)
	{
		var b = new byte[8 + numbers.Count * 8];
		Put(b, 0, (uint)numbers.Count * 8);
		for (int i = 0; i < numbers.Count; i++)
			b[8 + i * 8 + 1] = (byte)numbers[i];
		return b;
	}

	static byte[] Page(byte code, byte[] content) => new byte[] { 0, code, (byte)(content.Length >> 8), (byte)content.Length }.Concat(content).ToArray();

	static byte[] Inquiry(Lun lun, byte[] cdb)
	{
		if ((cdb[1] & 1) == 0) {
			var b = new byte[36];
			(b[2], b[3], b[4], b[7]) = (5, 2, 31, 2);
			Encoding.ASCII.GetBytes("MSFT    Virtual HD      1.0 ").CopyTo(b, 8);
			return b;
		}
		return cdb[2] switch {
			0x00 => Page(0, new byte[] { 0, 0x80, 0x83 }),
			0x80 => Page(0x80, Encoding.ASCII.GetBytes(lun.Id)),
			0x83 => Page(0x83, [1, (byte)(lun.Id.Length == 16 ? 2 : 3), 0, // EUI-64 or NAA
				(byte)(lun.Id.Length / 2), .. Convert.FromHexString(lun.Id)]),
			_ => Page(cdb[2], Array.Empty<byte>()),
		};
	}

	static byte[] Read(Lun lun, ulong block, int count)
	{
		var b = new byte[count * Block];
		using var f = File.Open(lun.File, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
		f.Seek((long)block * Block, SeekOrigin.Begin);
		f.ReadAtLeast(b, b.Length, false);
		return b;
	}

	// --- persistent reservations ---------------------------------------------------------------------------

	static byte[] Reservations(Lun lun, int asked)
	{
		lock (keys) {
			var known = keys.GetValueOrDefault(lun.Id)?.Values.ToList() ?? new();
			return asked switch {
				0 => Big32(1).Concat(Big32((uint)known.Count * 8)).Concat(known.SelectMany(Big64)).ToArray(),
				1 when holder.TryGetValue(lun.Id, out ulong key) => Big32(1).Concat(Big32(16)).Concat(Big64(key)).Concat(new byte[] { 0, 0, 0, 0, 0, 5, 0, 0 }).ToArray(),
				1 => Big32(1).Concat(Big32(0)).ToArray(),
				_ => new byte[] { 0, 8, 1, 0x80, 0xea, 1, 0, 0 },
			};
		}
	}

	byte Reserve(Lun lun, int action, byte[] parameters)
	{
		if (parameters.Length < 24)
			return CheckCondition;
		string me = loginKeys["InitiatorName"] + loginKeys.GetValueOrDefault("ISID");
		ulong mine = BinaryPrimitives.ReadUInt64BigEndian(parameters), next = BinaryPrimitives.ReadUInt64BigEndian(parameters.AsSpan(8));

		lock (keys) {
			if (!keys.TryGetValue(lun.Id, out var known))
				keys[lun.Id] = known = new();
			bool registered = known.TryGetValue(me, out ulong key) && key == mine;
			switch (action) {
			case 0:
			case 6: // register, whatever was there before
				if (action == 0 && !registered && mine != 0)
					return ReservationConflict;
				if (next == 0)
					known.Remove(me);
				else
					known[me] = next;
				break;
			case 1 when registered && holder.GetValueOrDefault(lun.Id, mine) == mine:
				holder[lun.Id] = mine;
				break;
			case 2 when registered:
				if (holder.GetValueOrDefault(lun.Id) == mine)
					holder.Remove(lun.Id);
				break;
			case 3 when registered:
				known.Clear();
				holder.Remove(lun.Id);
				break;
			case 4 when registered:
			case 5 when registered:
				foreach (string other in known.Where(k => k.Value == next && k.Key != me).Select(k => k.Key).ToList())
					known.Remove(other);
				holder[lun.Id] = mine;
				break;
			default:
				return ReservationConflict;
			}
			return Good;
		}
	}
}
