// What is on a LUN itself, for whoever reads its bytes: of GPT and NTFS just the fields that lead to the names in the
// root folder. The files themselves lie in volumes/.
using System;
using System.IO;
using System.Linq;
using System.Text;

static class Sectors
{
	const int Sector = 512, Entries = 2 * Sector, EntrySize = 128, Volume = 17 << 20, Table = Volume + 8 * Sector, Record = 1024, Records = 64;

	static string Folder(Part p) => World.Folder + "/volumes/" + p.Guid;

	static void Put(Lun l, long at, ReadOnlySpan<byte> bytes)
	{
		using var f = File.OpenHandle(l.File, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
		RandomAccess.Write(f, bytes, at);
	}

	public static void Initialize(Lun l) => Put(l, Sector, "EFI PART"u8);
	public static void Clear(Lun l) => Put(l, Sector, new byte[2 * Sector]);

	public static void Empty(Part p)
	{
		if (Directory.Exists(Folder(p)))
			Directory.Delete(Folder(p), true);
		Directory.CreateDirectory(Folder(p));
	}

	public static void Flush(Lun l)
	{
		if (l.Parts.Find(p => p.FileSystem != "") is not Part part)
			return;
		long entry = Entries + (part.Number - 1) * EntrySize, record = Table;
		Put(l, entry, Guid.Parse(part.Type).ToByteArray());
		Put(l, entry + 32, BitConverter.GetBytes((long)Volume / Sector));
		Put(l, Volume + 3, [.. Encoding.ASCII.GetBytes(part.FileSystem.PadRight(8)), 0, Sector >> 8, 8]); // 8 sectors a cluster
		Put(l, Volume + 48, BitConverter.GetBytes(1L));                                                   // the table's cluster
		Put(l, Table, new byte[Records * Record]);
		foreach (string name in Directory.GetFiles(Folder(part)).Select(Path.GetFileName).Take(Records)) {
			Put(l, record, "FILE"u8);
			Put(l, record + 22, [1]); // in use
			Put(l, record + 240, [(byte)name.Length, 0, .. Encoding.Unicode.GetBytes(name)]);
			record += Record;
		}
	}
}
