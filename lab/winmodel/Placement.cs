// What says where a role may run: owners, anti-affinity, and the devices and certificates that tie a VM to its node.
using System;
using System.Collections.Generic;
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
			(a.Has("Resource") ? PossibleOwners(w, Owned(w, a)) : Named(w, a.Text("Group")).Preferred)
				.Intersect(w.Cluster.Nodes).Select(ResourceView.Named).ToArray())));
		acts["Set-ClusterOwnerNode"] = (w, a) => {
			if (a.Has("Resource")) {
				Owned(w, a).Possible = a.List("Owners");
				return nothing;
			}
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

	static ClusterResource Owned(World w, Args a) =>
		Here(w).Resources.Find(r => Same(r.Name, a.Text("Resource"))) ??
		throw Refused.Guess("missing-resource", $"The resource '{a.Text("Resource")}' was not found.");

	static List<string> PossibleOwners(World w, ClusterResource r) =>
		r.Possible.Count > 0 ? r.Possible : w.Cluster.Nodes;

	static bool Clashes(World w, ClusterGroup g, Machine m) => w.Cluster.Groups.Any(other => other != g &&
		other.Owner == m.Name && other.State == "Online" && other.Classes.Intersect(g.Classes).Any());

	static bool MayOwn(World w, ClusterGroup g, Machine m) => !(w.Cluster.Enforced != 0 && Clashes(w, g, m)) &&
		w.Cluster.Resources.Where(r => r.Group == g.Name)
			.All(r => PossibleOwners(w, r).Contains(m.Name) && (r.Lun == "" || Sees(w, m, r.Lun)));

	// The cluster does not know this: the VM just fails to start.
	public static bool Fits(VirtualMachine v, Machine m) =>
		v.Switches.All(name => name == "" || m.Switches.Any(s => s.Name == name)) &&
		(!v.Tpm || m.Certificates.Contains(v.Certificate));

	// Of the possible owners: one without an anti-affine role, then the preferred owners in their order.
	public static Machine Destination(World w, ClusterGroup g, List<Machine> members) => members
		.Where(m => (m.Member == "Up" || g.Kind != "VirtualMachine") && MayOwn(w, g, m))
		.OrderBy(m => Clashes(w, g, m))
		.ThenBy(m =>
			g.Preferred.Contains(m.Name) ? g.Preferred.IndexOf(m.Name) : int.MaxValue).FirstOrDefault();
}
