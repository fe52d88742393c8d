// Starting, pausing, saving and shutting down a VM, which its guest may refuse. docs/dev/winmodel.md has the sources.
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

public static partial class Call
{
	static Refused WrongState => Refused.Guess("set-running-vm",
		"The operation cannot be performed while the virtual machine is in its current state.");

	static void AddVmPower()
	{
		acts["Start-VM"] = (w, a) => { StartVm(w, w.Me, VmGiven(w, a)); return nothing; };
		acts["Stop-VM"] = (w, a) => {
			try {
				string state = StopVm(w, NotMoving(VmGiven(w, a)), a) ? "Completed" : "Running";
				return a.Flag("AsJob") ? One(New("Job", ("State", state))) : nothing;
			} catch (Refused) when (a.Flag("AsJob")) {
				return One(New("Job", ("State", "Failed")));
			}
		};
		acts["Suspend-VM"] = (w, a) => SetPause(VmGiven(w, a), "Running", "Paused");
		acts["Resume-VM"] = (w, a) => SetPause(VmGiven(w, a), "Paused", "Running");
	}

	static VirtualMachine VmGiven(World w, Args a) => !a.Has("VM") ? FindVm(w, a.Text("Name"))
		: Hypervisor(w).Vms.Find(v => v.Id == a.Property("VM", "Id").ToString()) ?? throw WrongState;

	static IEnumerable<object> SetPause(VirtualMachine v, string from, string to)
	{
		v.State = v.State == from ? to : throw WrongState;
		Guests.Silence(v.Name, to == "Paused");
		return nothing;
	}

	// False while a hung guest is still shutting down.
	static bool StopVm(World w, VirtualMachine v, Args a)
	{
		bool save = a.Flag("Save") && v.Active, asksGuest = !a.Flag("Save") && !a.Flag("TurnOff") && v.Active;

		if (save && v.State == "PausedCritical" || asksGuest && v.State != "Running")
			throw WrongState;
		if (asksGuest && v.Guest == "locked" && !a.Flag("Force"))
			throw Refused.From("Microsoft: InitiateShutdown method of Msvm_ShutdownComponent, 32781",
				"The machine is locked and cannot be shut down without the force option.");
		if (asksGuest && v.Guest == "hung" && !a.Flag("Force"))
			return false;
		// Neither its shutdown nor its save ever ends.
		if (v.Guest == "stuck" && !a.Flag("TurnOff"))
			return false;
		// The five minutes that Hyper-V gives a slow guest do not pass here.
		if (asksGuest && v.Guest == "slow" && !a.Flag("Force"))
			throw Refused.From("Virtual PC Guy's blog, 2011-01-11", "The operation timed out.");
		if (asksGuest && v.Guest is "deaf" or "booting" or "slow")
			w.Accident($"Stop-VM turned off {v.Name}, whose guest is {v.Guest}");
		EndVm(w, v, save ? "Saved" : "Off");
		return true;
	}

	static void EndVm(World w, VirtualMachine v, string state)
	{
		Guests.Stop(w, v);
		v.State = state;
		if (RoleOf(w, v) is ClusterGroup g)
			VmOffline(w, g);
	}

	// A slow guest ends its shutdown when it is made fine.
	public static void SetGuest(World w, VirtualMachine v, string kind)
	{
		v.Guest = kind;
		if (v.ShutsDown && kind == "fine")
			EndVm(w, v, "Off");
	}

	static IEnumerable<object> ShutdownComponents(World w, string id) => Hypervisor(w).Vms
		.Where(v => v.Active && (id == "" || Same(v.Id, id)))
		.Select(v => New("Msvm_ShutdownComponent", ("SystemName", v.Id.ToUpperInvariant()),
			("OperationalStatus", new ushort[] { v.Deaf ? NoContact : InContact })));

	const ushort InContact = 2, NoContact = 12;

	enum ShutdownCode { Begun = 0, InvalidState = 32775, NotReady = 32780, Locked = 32781, InProgress = 32782 }

	// A booting guest is ready for the second request. A hung one ends only by force, and a stuck one never.
	static IEnumerable<object> InitiateShutdown(World w, Args a)
	{
		var v = Hypervisor(w).Vms.Find(v => Same(v.Id, (string)a.Property("InputObject", "SystemName")));
		bool force = LanguagePrimitives.IsTrue(((System.Collections.IDictionary)a["Arguments"])["Force"]);
		var code = v switch {
			null or { State: not "Running" } => ShutdownCode.InvalidState,
			{ Moving: true } or { Locked: true } => ShutdownCode.InvalidState,
			{ ShutsDown: true } => ShutdownCode.InProgress,
			{ Deaf: true } or { Guest: "booting" } => ShutdownCode.NotReady,
			{ Guest: "locked" } when !force => ShutdownCode.Locked,
			_ => ShutdownCode.Begun,
		};

		if (code == ShutdownCode.NotReady && v.Guest == "booting")
			v.Guest = "fine";
		else if (code == ShutdownCode.Begun && v.Guest == "slow")
			v.ShutsDown = true;
		else if (code == ShutdownCode.Begun && v.Guest != "stuck" && (force || v.Guest != "hung"))
			EndVm(w, v, "Off");
		return One(New("CimMethodResult", ("ReturnValue", (uint)code)));
	}

	// The VM's resource goes offline. The cluster turns off a guest that refuses.
	static void VmOffline(World w, ClusterGroup g)
	{
		var r = w.Cluster.Resources.First(r => r.Group == g.Name && r.Type == "Virtual Machine");

		if (VmOf(w, g) is { Active: true } v) {
			if (v.Guest == "locked" && r.Parameters["OfflineAction"] == "2")
				w.Accident($"the cluster turned off {v.Name}, whose guest refused to shut down");
			Guests.Stop(w, v);
		}
		(r.State, g.State) = ("Offline", "Offline");
	}
}
