// Cluster Shared Volumes: every member sees one under C:\ClusterStorage. Its owner only coordinates.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

[Shows("ClusterSharedVolume")]
public class VolumeView(ClusterResource r, World w)
{
	public string Id { get; } = r.Id;
	public string Name { get; } = r.Name;
	public object State { get; } = Members.Typed("ClusterSharedVolume", "State", r.State);
	public PSObject OwnerNode { get; } = ResourceView.Named(w.Cluster.Groups.First(g => g.Name == r.Group).Owner);
	public List<PSObject> SharedVolumeInfo { get; } =
		[Call.New("ClusterSharedVolumeInfo", ("FriendlyVolumeName", Call.ClusterStorage + r.Mount),
			("Partition", Call.New("ClusterDiskPartitionInfo", ("Size", w.Luns[r.Lun].Parts.Last().Size),
				("FreeSpace", Call.FreeSpace(w.Luns[r.Lun])))))];
}

public static partial class Call
{
	public const string ClusterStorage = @"C:\ClusterStorage\";

	static void AddSharedVolumes()
	{
		acts["Get-ClusterSharedVolume"] = (w, a) => Resources(w, a, true).Select(r => new VolumeView(r, w));
		acts["Add-ClusterSharedVolume"] = AddSharedVolume;
		acts["Remove-ClusterSharedVolume"] = RemoveSharedVolume;
		acts["Move-ClusterSharedVolume"] = (w, a) => {
			var volume = Resources(w, a, true).First();
			w.Cluster.Groups.First(g => g.Name == volume.Group).Owner = w.Find(a.Text("Node")).Name;
			Hold(w);
			return One(new VolumeView(volume, w));
		};
		acts["Get-ClusterSharedVolumeState"] = (w, a) => Resources(w, a, true).SelectMany(r => w.Cluster.Nodes
			.Where(n => Same(n, a.Text("Node", n)))
			.Select(w.Find).Where(m => m.Member is "Up" or "Paused").Select(m => ShowAccess(w, r, m)));
		acts["Suspend-ClusterResource"] = (w, a) => {
			Resource(w, a).Redirected = a.Flag("RedirectedAccess") ? true
				: throw new PSNotSupportedException("the model of Windows has no maintenance mode yet");
			return nothing;
		};
		acts["Resume-ClusterResource"] = (w, a) => { Resource(w, a).Redirected = false; return nothing; };
	}

	// The volume gets a hidden group and the first free folder, and loses its drive letter.
	static IEnumerable<object> AddSharedVolume(World w, Args a)
	{
		var r = Resource(w, a);
		var from = w.Cluster.Groups.First(g => g.Name == r.Group);

		if (from.Kind != "AvailableStorage")
			throw Refused.Guess("csv-of-used-disk", "The disk is not in Available Storage.");
		w.Cluster.Groups.Add(new ClusterGroup {
			Name = r.Id, Kind = "ClusterSharedVolume", Owner = from.Owner, State = "Online" });
		r.Mount = Enumerable.Range(1, 999).Select(n => "Volume" + n)
			.First(name => w.Cluster.Resources.All(x => x.Mount != name));
		(r.Shared, r.Group) = (true, r.Id);
		w.Machines.ForEach(m => w.Luns[r.Lun].Parts.ForEach(p => m.Letters.Remove(p.Guid)));
		return One(new VolumeView(r, w));
	}

	static IEnumerable<object> RemoveSharedVolume(World w, Args a)
	{
		var r = Resource(w, a);

		foreach (var v in w.Machines.SelectMany(m => m.Vms).Where(v => v.State == "Running"))
			if (v.Vhds.Any(path => SharedVolumeOf(w, path) == r))
				w.Accident($"the volume {r.Name} was removed while {v.Name} ran on it");
		w.Cluster.Groups.RemoveAll(g => g.Name == r.Id);
		(r.Shared, r.Mount, r.Group) = (false, "", w.Cluster.Groups.First(g =>
			g.Kind == "AvailableStorage").Name);
		Hold(w);
		return nothing;
	}

	static PSObject ShowAccess(World w, ClusterResource r, Machine m)
	{
		bool cut = !Sees(w, m, r.Lun);

		return New("ClusterSharedVolumeStateInfo", ("Name", r.Name), ("Node", m.Name),
			("StateInfo", r.State != "Online" ? "Unavailable" : r.LostSince != null ? "Paused"
				: cut ? "BlockRedirected" : r.Redirected ? "FileSystemRedirected" : "Direct"),
			("BlockRedirectedIOReason", cut ? "NoDiskConnectivity" : "NotBlockRedirected"),
			("FileSystemRedirectedIOReason", r.Redirected ? "UserRequest" : "NotFileSystemRedirected"));
	}

	static ClusterResource SharedVolumeOf(World w, string path) => w.Cluster?.Resources.Find(r => r.Shared &&
		(path + "\\").StartsWith(ClusterStorage + r.Mount + "\\", StringComparison.OrdinalIgnoreCase));

	// The file of ours for "volume1/folder/file", as that machine sees it.
	public static string SharedPath(World w, Machine m, string rest)
	{
		var r = SharedVolumeOf(w, ClusterStorage + rest.Replace('/', '\\'));

		if (r?.State != "Online" || !w.Cluster.Nodes.Contains(m.Name) || !m.Runs("ClusSvc"))
			return "/dev/null/" + rest;
		return World.Folder + "/volumes/" + w.Luns[r.Lun].Parts.Last().Guid + rest[r.Mount.Length..];
	}
}
