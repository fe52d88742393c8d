// A machine's clock, and the time service that sets it. Its sources are the domain's controllers.
using System;
using System.Linq;
using System.Management.Automation;

public static partial class Call
{
	public const string TimeKey = @"HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Services\W32Time\Parameters\";

	static void AddClock()
	{
		acts["Get-Date"] = (w, a) => One(w.Me.Time.ToLocalTime());
		acts["Set-Date"] = (w, a) => {
			Adjust(w.Me, (a["Date"] is DateTime date ? date.ToUniversalTime() - w.Me.Time : (TimeSpan)a["Adjust"]).TotalSeconds);
			return One(w.Me.Time.ToLocalTime());
		};
	}

	static void Adjust(Machine m, double seconds)
	{
		m.Clock += seconds;
		m.Started = DateTime.Parse(m.Started).ToUniversalTime().AddSeconds(seconds).ToString("s") + "Z"; // it is counted back from now
	}

	static bool Skewed(World w) => Controllers(w).Any(c => Math.Abs(w.Me.Clock - c.Clock) > 300);

	static Machine TimeSource(World w, Machine m)
	{
		string type = m.Registry[TimeKey + "Type"];
		string[] peers = m.Registry[TimeKey + "NtpServer"].Split(' ', ',');

		return w.Machines.FirstOrDefault(c => c != m && c.Up && c.Controller && m.Runs("W32Time") && (type is "NT5DS" or "AllSync" && m.Domain != "" ||
			type is "NTP" or "AllSync" && peers.Any(p => w.Find(p) == c || c.Nics.SelectMany(n => n.Addresses).Any(x => x.Split('/')[0] == p))));
	}

	public static bool Resync(World w, Machine m)
	{
		if (TimeSource(w, m) is not Machine source)
			return false;
		Adjust(m, source.Clock - m.Clock);
		return true;
	}

	static object TimeProgram(World w, string[] words)
	{
		const string done = "The command completed successfully.";
		string source = TimeSource(w, w.Me) is Machine m ? m.Name + "." + w.Domain : "Local CMOS Clock";
		string type = w.Me.Registry[TimeKey + "Type"], peers = w.Me.Registry[TimeKey + "NtpServer"];

		if (words is ["/config", .. var settings]) {
			foreach (string setting in settings)
				SetTime(w.Me, setting);
			if (!settings.Contains("/update"))
				return done;
			Resync(w, w.Me);
		}
		return !w.Me.Runs("W32Time") ? "The following error occurred: The service has not been started. (0x80070426)" : words switch {
			["/config", ..] => done,
			["/resync", ..] => Resync(w, w.Me) ? done : "The computer did not resync because no time data was available.",
			["/query", "/source"] => source,
			["/query", "/status"] => "Source: " + source,
			["/query", "/peers"] => "Peer: " + (type == "NT5DS" ? source : peers),
			["/query", "/configuration"] => new[] { $"Type: {type} (Local)", $"NtpServer: {peers} (Local)" },
			_ => throw new PSNotSupportedException("the model of Windows does not know w32tm.exe " + string.Join(" ", words)),
		};
	}

	static void SetTime(Machine m, string setting)
	{
		if (setting.Split(':', 2) is ["/manualpeerlist", var peers])
			m.Registry[TimeKey + "NtpServer"] = peers;
		else if (setting != "/update")
			m.Registry[TimeKey + "Type"] = setting switch {
				"/syncfromflags:domhier" => "NT5DS", "/syncfromflags:manual" => "NTP", "/syncfromflags:all" => "AllSync", "/syncfromflags:no" => "NoSync",
				_ => throw new PSNotSupportedException("the model of Windows does not know w32tm.exe /config " + setting),
			};
	}
}
