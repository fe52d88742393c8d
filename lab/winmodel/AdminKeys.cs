// The keys that sshd accepts for administrators, and the icacls that sets the permissions of their file.
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Text;
using System.Text.RegularExpressions;

static class AdminKeys
{
	const string KeyFile = @"C:\ProgramData\ssh\administrators_authorized_keys";

	// What sshd asks for at each login. It reads no UTF-16, and ignores a file that others can write to.
	public static string Accepted(Machine m)
	{
		string file = Paths.Real(m, KeyFile);

		return File.Exists(file) && Aces(file).All(ace => !Writes(ace) || ace[5] is "BA" or "SY")
			? Encoding.Latin1.GetString(File.ReadAllBytes(file)) : "";
	}

	// The fields of each entry that applies to the file itself: type, flags, rights, two GUIDs, account.
	static string[][] Aces(string file) => [.. Regex.Matches(Ntfs.Sddl(file), @"\((.*?)\)")
		.Select(ace => ace.Groups[1].Value.Split(';')).Where(ace => !ace[1].Contains("IO"))];

	static bool Writes(string[] ace) => ace[0] == "A" && ace[2] is not ("FR" or "0x1200a9");

	// icacls FILE [/inheritance:r] [/grant *SID:F|W|R]…
	public static string Icacls(string path, string[] words)
	{
		string file = Paths.Real(path);
		var aces = Aces(file).ToList();
		bool inherits = !Ntfs.Sddl(file).Contains("D:P");

		for (int i = 0; i < words.Length; i++)
			if (words[i] == "/inheritance:r") {
				aces.RemoveAll(ace => ace[1].Contains("ID"));
				inherits = false;
			} else if (words[i] == "/grant" && ++i < words.Length &&
				Regex.Match(words[i], @"^\*(S-[-\d]+):([FWR])$") is { Success: true } grant) {
				string right = grant.Groups[2].Value == "F" ? "FA" : "F" + grant.Groups[2].Value;
				aces.Insert(0, ["A", "", right, "", "", Alias(grant.Groups[1].Value)]);
			} else {
				throw new PSNotSupportedException("the model of Windows lacks this use of icacls");
			}
		Ntfs.SetSddl(file, (inherits ? "O:BAD:AI" : "O:BAD:PAI") +
			string.Concat(aces.Select(ace => $"({string.Join(';', ace)})").Distinct()));
		return "Successfully processed 1 files; Failed processing 0 files";
	}

	static string Alias(string sid) => sid switch { "S-1-5-32-544" => "BA", "S-1-5-18" => "SY", _ => sid };
}
