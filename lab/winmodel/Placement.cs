// What says where a role may run: preferred owners, anti-affinity, and devices that tie a VM to its node. The model
// keeps the first two, but its failover does not follow them.
using System.Collections.Specialized;
using System.Linq;

[Shows("ClusterGroup")]
public class PlacedGroupView(ClusterGroup group) : GroupView(group)
{
	readonly ClusterGroup g = group;

	public StringCollection AntiAffinityClassNames {
		get => World.Read<StringCollection>(_ => [.. g.Classes]);
		set => World.With(_ => { g.Classes = [.. value.Cast<string>()]; });
	}

	public uint AutoFailbackType {
		get => g.Failback;
		set => World.With(_ => { g.Failback = value; });
	}
}

public static partial class Call
{
	static void AddPlacement()
	{
		Act groups = acts["Get-ClusterGroup"];

		static ClusterGroup Named(World w, string name) => Here(w).Groups.Find(g => Same(g.Name, name)) ??
			throw Refused.Guess("missing-group", $"Failed to get cluster object with name '{name}'.");

		acts["Get-ClusterGroup"] = (w, a) =>
			groups(w, a).Select(g => new PlacedGroupView(Named(w, ((GroupView)g).Name)));
		acts["Get-ClusterOwnerNode"] = (w, a) => One(New("ClusterOwnerNodeList", ("OwnerNodes",
			Named(w, a.Text("Group")).Preferred.Intersect(w.Cluster.Nodes)
				.Select(ResourceView.Named).ToArray())));
		acts["Set-ClusterOwnerNode"] = (w, a) => {
			var g = Named(w, a.Text("Group"));
			g.Preferred = [.. a.List("Owners").Select(name => w.Cluster.Nodes.Find(n => Same(n, name)) ??
				throw Refused.Guess("missing-node", $"The node '{name}' was not found."))];
			if (g.Failback != 0)
				w.Accident($"{g.Name} got a preferred owner, and would fail back by itself");
			return nothing;
		};
		acts["Get-VMAssignableDevice"] = (w, a) =>
			VmNamed(w, a).Assigned ? One(New("VMAssignedDevice")) : nothing;
	}
}
