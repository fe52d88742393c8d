// The WMI classes that tell of all VMs at once, and what bascule watches but does not build.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;

// Its states are numbers. The Storage module's type file makes words of them, but only in the runspace that loaded it.
[Shows("MSFT_VirtualDisk")]
public class VirtualDiskView(bool repairs)
{
	readonly Runspace loader = Runspace.DefaultRunspace;
	readonly (string Word, ushort Number) health = repairs ? ("Warning", (ushort)1) : ("Healthy", (ushort)0);
	readonly (string Word, ushort Number) status = repairs ? ("InService", (ushort)11) : ("OK", (ushort)2);

	public readonly Dictionary<string, PSNoteProperty> CimInstanceProperties = new() {
		["HealthStatus"] = new("HealthStatus", (ushort)(repairs ? 1 : 0)) };

	public string FriendlyName => "mirror";
	public object HealthStatus => loader == Runspace.DefaultRunspace ? health.Word : health.Number;
	public object OperationalStatus => loader == Runspace.DefaultRunspace ? status.Word : status.Number;
}

public static partial class Call
{
	public const string MpioTimer =
		@"HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Services\mpio\Parameters\PDORemovePeriod";

	static void AddInventory()
	{
		acts["Get-NetLbfoTeam"] = (w, a) => w.Me.Team.Count == 0 ? nothing : One(New("MSFT_NetLbfoTeam",
			("Name", "Team"), ("TeamNics", "Team"), ("Members", w.Me.Team.ToArray()),
			("Status", w.Me.TeamDisagrees || w.Me.Nics.Any(n => n.Unplugged && w.Me.Team.Contains(n.Name))
				? "Degraded" : "Up")));
		acts["Get-VirtualDisk"] = (w, a) => w.Cluster is not { SpacesDirect: 1 } c ? nothing
			: One(new VirtualDiskView(c.Repairs));
		acts["Set-MPIOSetting"] = (w, a) => {
			w.Me.Registry[MpioTimer] = a.Text("NewPDORemovePeriod");
			return nothing;
		};
	}

	static (string, object) Instance(string id, string device = "0") =>
		("InstanceID", $@"Microsoft:{id.ToUpperInvariant()}\{device}");

	static object Settings(string name, VirtualMachine v, string type, string title, DateTime made) => New(name,
		("VirtualSystemIdentifier", v.Id.ToUpperInvariant()),
		("VirtualSystemType", "Microsoft:Hyper-V:" + type),
		("ElementName", title), ("CreationTime", made), ("ConfigurationDataRoot", v.Path),
		("Version", v.Version), ("VirtualSystemSubType", $"Microsoft:Hyper-V:SubType:{v.Generation}"));

	static IEnumerable<object> Files(string name, string id, IEnumerable<string> paths) =>
		paths.Where(x => x != "").Select(x => New(name, Instance(id), ("HostResource", new[] { x })));

	static IEnumerable<object> VmInstances(World w, string name, VirtualMachine v) => name[5..] switch {
		"SummaryInformation" => One(New(name, ("Name", v.Id.ToUpperInvariant()),
			("NumberOfProcessors", v.Processors), ("ReplicationHealth", v.ReplicationHealth),
			("ReplicationHealthEx", new[] { (ushort)v.ReplicationHealth, (ushort)v.ExtendedHealth }),
			("MemoryUsage", v.Active ? v.Memory >> 20 : null), ("ProcessorLoad", CpuUsage(v)),
			("Heartbeat", !v.Active ? null
				: v.Deaf ? 12 : v.Guest == "crashed" ? 13 : 2),
			("MemoryAvailable", v.Active && !v.Deaf ? 75 : int.MaxValue),
			("UpTime", v.Active ? (DateTime.UtcNow - v.Booted).TotalMilliseconds : 0))),
		"VirtualSystemSettingData" => v.Checkpoints
			.Select(c => Settings(name, v, "Snapshot:" + c.Type.Replace("Standard", "Realized"),
				c.Name, c.Made))
			.Prepend(Settings(name, v, "System:Realized", v.Name, v.Booted)),
		"MemorySettingData" => One(New(name, Instance(v.Id), ("VirtualQuantity", v.Memory >> 20))),
		"StorageAllocationSettingData" => Files(name, v.Id, v.Vhds.Append(v.Iso))
			.Concat(v.Checkpoints.SelectMany(c => Files(name, c.Id, c.Vhds))),
		"EthernetPortAllocationSettingData" => v.Switches.Select((x, i) => New(name,
			Instance(v.Id, $@"{i}\C"), ("LastKnownSwitchName", x), ("EnabledState", x == "" ? 3 : 2))),
		"SyntheticEthernetPortSettingData" => Adapters(w, v).Select((nic, i) =>
			New(name, Instance(v.Id, $"{i}"), ("Address", nic.MacAddress))),
		"GuestNetworkAdapterConfiguration" => Adapters(w, v).Select(nic =>
			New(name, Instance(@"GuestNetwork\" + v.Id), ("IPAddresses", nic.IPAddresses))),
		"SecuritySettingData" when w.Year >= 2016 => One(New(name, Instance(v.Id), ("TpmEnabled", v.Tpm))),
		"PciExpressSettingData" when w.Year >= 2016 => v.Assigned ? One(New(name, Instance(v.Id))) : nothing,
		"GpuPartitionSettingData" when w.Year >= 2019 =>
			v.GpuPartition ? One(New(name, Instance(v.Id))) : nothing,
		_ => throw Refused.From("WBEM_E_INVALID_CLASS", "Invalid class"),
	};

	static IEnumerable<object> Resources(World w, string name) => Here(w).Resources.Select(r => New(name,
		("Name", r.Name), ("Type", r.Type), ("OwnerGroup", r.Group),
		("PrivateProperties", New("MSCluster_Property", ("VmID", r.Vm)))));

	static IEnumerable<object> Owners(World w, string name) => Here(w).Resources.SelectMany(r =>
		PossibleOwners(w, r).Select(node => New(name, ("GroupComponent", ResourceView.Named(r.Name)),
			("PartComponent", ResourceView.Named(node)))));

	static IEnumerable<object> MultipathDisks(Machine m, string name) => m.Mpio || m.ArrayClaimed
		? One(New(name, ("DriveInfo", m.Disks.Where(d => IsClaimed(m, d)).Select(d => New("MPIO_DRIVE_INFO",
			("Name", $"MPIO Disk{d.Number}"), ("SerialNumber", d.Lun.ToUpperInvariant()),
			("NumberPaths", m.Attached.GetValueOrDefault(d.Lun, m.Logins.Count(l => l.Connected)))))
			.ToArray())))
		: throw Refused.From("WBEM_E_INVALID_CLASS", "Invalid class");
}
