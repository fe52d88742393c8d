// Targets that are not Windows' own: a NAS, which has no shell, and StarWind with its module StarWindX. Of that
// module only calls in public scripts are known: every answer here is a guess.
using System.Collections.Generic;
using System.IO;
using System.Linq;

[Shows("StarWindLogin")]
public class StarWindLogin
{
	public string Password { get; set; }
}

[Shows("StarWindServer")]
public class StarWindServer
{
	public StarWindLogin AuthentificationInfo { get; } = new();
	public bool Connected { get; private set; }
	public object[] Targets => World.Read(w => Open(w).Targets.Select(t => (object)ResourceView.Named(t.Iqn)).ToArray());

	public void Connect() => Connected = AuthentificationInfo.Password == "starwind" ? true
		: throw Refused.Guess("starwind-login", "Login failed.");
	public void Disconnect() => Connected = false;
	internal Machine Open(World w) => Connected ? w.Me : throw Refused.Guess("starwind-closed", "The server is not connected.");
}

public static partial class Call
{
	static void AddBoxes()
	{
		static Machine Open(World w, Args a) => ((StarWindServer)a["server"]).Open(w);
		static string Image(Args a) => a.Text("path") + "\\" + a.Text("fileName") + ".img";

		acts["New-SWServer"] = (w, a) =>
			One(new StarWindServer { AuthentificationInfo = { Password = a.Text("password") } });
		acts["New-ImageFile"] = (w, a) => {
			Open(w, a);
			NewLun(w, Paths.Real(Image(a)), a.Size("size") << 20, eui: true);
			return nothing;
		};
		acts["Add-ImageDevice"] = (w, a) => {
			var lun = w.Luns.Values.FirstOrDefault(l => l.File == Paths.Real(Image(a))) ?? throw Refused.Guess("starwind-no-image", "The image file was not found.");
			string name = "imagefile" + (Open(w, a).VirtualDisks.Count + 1);
			if (w.Me.VirtualDisks.Any(d => d.Lun == lun.Id))
				throw Refused.Guess("starwind-image-used", "The image file is in use.");
			w.Me.VirtualDisks.Add(new VirtualDisk { Path = name, Lun = lun.Id, Size = lun.Size });
			return One(ResourceView.Named(name));
		};
		acts["New-Target"] = (w, a) => {
			string iqn = $"iqn.2008-08.com.starwindsoftware:{w.Me.Name}-{a.Text("alias")}".ToLowerInvariant();
			if (Open(w, a).Targets.Any(t => t.Iqn == iqn))
				throw Refused.Guess("starwind-target-twice", "The target exists already.");
			w.Me.Targets.Add(new IscsiTarget { Name = a.Text("alias"), Iqn = iqn, Initiators = { "IQN:*" },
				Luns = a.List("devices").Index().ToDictionary(d => d.Index, d => FindVirtualDisk(w, d.Item).Path) });
			return One(ResourceView.Named(iqn));
		};
	}

	// As if somebody had run its setup program.
	public static void InstallStarWind(Machine m)
	{
		m.Features["StarWindX"] = new Feature { Installed = true };
		m.Services["StarWindService"] = new Service { State = "Running", Mode = "Auto" };
	}

	// As if somebody had made a LUN on the web page of a NAS, open to everybody.
	public static void BoxLun(World w, string name, string address, string iqn, int number, ulong size)
	{
		var box = w.Machines.FirstOrDefault(m => m.Key == name);

		if (box == null) {
			w.Machines.Add(box = new Machine { Key = name, Name = name, Box = true, Nics = { new Nic { Addresses = { address + "/32" } } },
				Targets = { new IscsiTarget { Name = name, Iqn = iqn, Initiators = { "IQN:*" } } } });
			box.Fresh(w);
			Power.Address("add", address);
		}
		if (!box.Targets[0].Luns.TryAdd(number, "lun" + number))
			return;
		var lun = NewLun(w, Path.Combine(World.Folder, "disks", $"{name}.{number}"), size);
		box.VirtualDisks.Add(new VirtualDisk { Path = "lun" + number, Lun = lun.Id, Size = size });
	}
}
