// What NTFS keeps of a file beside its bytes: an id, a time of creation and permissions. They are extended attributes
// here, which likewise stay with a renamed file, and are not given to a copy.
using System;
using System.IO;
using System.Linq;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.RegularExpressions;

static class Ntfs
{
	// What a folder inherits from the root of a volume.
	const string FromRoot = "(A;OICIID;FA;;;BA)(A;OICIID;FA;;;SY)(A;OICIIOID;GA;;;CO)(A;OICIID;0x1200a9;;;BU)" +
		"(A;CIID;LC;;;BU)(A;CIID;DC;;;BU)";

	[DllImport("libc")] static extern nint getxattr(string path, string name, byte[] value, nuint size);
	[DllImport("libc")] static extern int setxattr(string path, string name, byte[] value, nuint size, int flags);

	static string Get(string file, string name)
	{
		var value = new byte[4096];

		if (!Path.Exists(file))
			throw new FileNotFoundException();
		return getxattr(file, "user." + name, value, (nuint)value.Length) is var size and >= 0
			? Encoding.UTF8.GetString(value, 0, (int)size) : null;
	}

	static string Set(string file, string name, string text)
	{
		byte[] value = Encoding.UTF8.GetBytes(text);

		if (!Path.Exists(file))
			throw new FileNotFoundException();
		return setxattr(file, "user." + name, value, (nuint)value.Length, 0) == 0 ? text
			: throw new NotSupportedException("the model of Windows needs extended attributes");
	}

	static string Drawn(string file, string name, string fresh) =>
		World.Read(_ => Get(file, name) ?? Set(file, name, fresh));

	public static string Id(string file) => Drawn(file, "id", $"0x{Random.Shared.NextInt64():x32}");

	public static DateTime Created(string file) =>
		new(long.Parse(Drawn(file, "created", $"{DateTime.UtcNow.Ticks}")), DateTimeKind.Utc);

	public static void SetSddl(string file, string sddl) => Set(file, "sddl", sddl);

	public static string Sddl(string file) =>
		Get(file, "sddl") ?? "O:BAD:AI" + Inherited(Path.GetDirectoryName(file));

	static string Inherited(string folder) => folder == World.Folder ? FromRoot
		: Get(folder, "sddl") is not string sddl ? Inherited(Path.GetDirectoryName(folder))
		: string.Concat(Regex.Matches(sddl, @"\(A;(\w*CI\w*);(.*?)\)")
			.Select(ace => $"(A;{ace.Groups[1]}ID;{ace.Groups[2]})"));
}
