// SMB shares, as far as a file share witness needs them.
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;

public static partial class Call
{
	const string ShareWitness = "File Share Witness";

	static void AddShares()
	{
		acts["Get-SmbShare"] = (w, a) =>
			w.Me.Shares.Select(s => New("MSFT_SmbShare", ("Name", s.Name), ("Path", s.Path)));
		acts["New-SmbShare"] = (w, a) => {
			if (!WinDirectory.Exists(a.Text("Path")))
				throw new DirectoryNotFoundException();
			w.Me.Shares.Add(new FileShareEntry {
				Name = a.Text("Name"), Path = a.Text("Path"), Full = a.List("FullAccess") });
			return One(New("MSFT_SmbShare", ("Name", a.Text("Name")), ("Path", a.Text("Path"))));
		};
		acts["Remove-SmbShare"] = (w, a) => { w.Me.Shares.Remove(FindShare(w, a)); return nothing; };
		acts["Get-SmbShareAccess"] = (w, a) => FindShare(w, a).Full.Select(account =>
			New("MSFT_SmbShareAccessControlEntry", ("AccountName", account), ("AccessRight", "Full"),
				("AccessControlType", "Allow")));
		acts["Grant-SmbShareAccess"] = (w, a) => {
			if (a.Text("AccessRight") == "Full")
				FindShare(w, a).Full.AddRange(a.List("AccountName"));
			return nothing;
		};
		acts["Revoke-SmbShareAccess"] = (w, a) => {
			FindShare(w, a).Full.RemoveAll(x => Same(x, a.Text("AccountName")));
			return nothing;
		};
	}

	static FileShareEntry FindShare(World w, Args a) => w.Me.Shares.Find(s => Same(s.Name, a.Text("Name"))) ??
		throw Refused.None("MSFT_SmbShare", "Name", a.Text("Name"));

	// icacls FOLDER /grant ACCOUNT:(OI)(CI)F
	static string GrantFolder(World w, string folder, string right)
	{
		if (!WinDirectory.Exists(folder) || !right.EndsWith(":(OI)(CI)F"))
			throw new PSNotSupportedException("the model of Windows only grants full control of a folder");
		w.Me.Grants.Add(folder + " " + right.Split(':')[0]);
		return "Successfully processed 1 files; Failed processing 0 files";
	}

	public static Machine ShareServer(World w, string path) => w.Find(path.TrimStart('\\').Split('\\')[0]);

	// The cluster's account needs full control of the share and of its folder.
	static IEnumerable<object> SetShareWitness(World w, string path)
	{
		string account = w.Domain.Split('.')[0] + "\\" + Here(w).Name + "$";
		var server = ShareServer(w, path);
		var share = server?.Shares.Find(s => Same(s.Name, path.TrimStart('\\').Split('\\')[1]));

		if (share == null || !server.Up)
			throw Refused.From("Win32 error 53", "The network path was not found.");
		Identity(w, server.Name);
		if (!share.Full.Any(x => Same(x, account) || Same(x, "Everyone")) ||
			!(w.Reads("share-rights") || server.Grants.Any(x => Same(x, share.Path + " " + account))))
			throw Refused.From("Win32 error 5", "Access is denied.");
		DropWitness(w);
		var r = new ClusterResource {
			Name = w.Language == "fr" ? "Témoin de partage de fichiers" : ShareWitness, Type = ShareWitness,
			Group = w.Cluster.Groups.First(g => g.Kind == "Cluster").Name, State = "Online",
			Parameters = new() { ["SharePath"] = path } };
		w.Cluster.Resources.Add(r);
		w.Cluster.Witness = r.Id;
		Hold(w);
		return acts["Get-ClusterQuorum"](w, null);
	}
}
