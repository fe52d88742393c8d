// The Task Scheduler's COM object, Schedule.Service, as far as it registers a task with a password.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Runtime.InteropServices;
using System.Xml;

public class TaskService
{
	bool connected;

	public void Connect() => connected = true;
	public TaskDefinition NewTask(int flags) => new();

	public TaskFolder GetFolder(string path) =>
		!connected
			? throw new COMException("Not connected to the server.")
		: path == @"\" || World.Read(w => w.Me.TaskFolders.Contains(path)) ? new()
		: throw new COMException("The system cannot find the file specified.", unchecked((int)0x80070002));
}

public class TaskFolder
{
	const int CreateOrUpdate = 6, LogonPassword = 1, RunLevelHighest = 1;

	public TaskFolder CreateFolder(string path) => World.With(w => w.Me.TaskFolders.Add(path)) ? new()
		: throw new COMException("Cannot create a file when that file already exists.",
			unchecked((int)0x800700b7));

	public object RegisterTaskDefinition(string name, TaskDefinition task, int flags, string user, string password,
		int logon, object sddl)
	{
		if (flags != CreateOrUpdate || logon != LogonPassword || task.Principal.RunLevel != RunLevelHighest ||
			task.Actions.All is not [{ Path: "powershell.exe" } action])
			throw new PSNotSupportedException("the model of Windows has nothing for such a task yet");
		World.With(w => {
			if (Call.LogonError(w, user, password) is var code and not 0)
				throw new COMException(new WinError(code).Message, unchecked((int)0x80070000) + code);
			w.Me.Tasks[name] = new ScheduledTask { Arguments = action.Arguments, User = user,
				Limit = XmlConvert.ToTimeSpan(task.Settings.ExecutionTimeLimit).TotalSeconds };
		});
		return new();
	}
}

[Shows("ITaskDefinition")]
public class TaskDefinition
{
	public TaskPrincipal Principal { get; } = new();
	public TaskSettings Settings { get; } = new();
	public TaskActions Actions { get; } = new();
}

[Shows("IPrincipal")]
public class TaskPrincipal
{
	public int RunLevel { get; set; }
}

[Shows("ITaskSettings")]
public class TaskSettings
{
	public bool DisallowStartIfOnBatteries { get; set; } = true;
	public bool StopIfGoingOnBatteries { get; set; } = true;
	public int Priority { get; set; } = 7;
	public string ExecutionTimeLimit { get; set; } = "PT72H";
}

public class TaskActions
{
	internal readonly List<TaskAction> All = new();

	public TaskAction Create(int type)
	{
		All.Add(type == 0 ? new()
			: throw new PSNotSupportedException("the model of Windows only runs programs"));
		return All.Last();
	}
}

[Shows("IExecAction")]
public class TaskAction
{
	public string Path { get; set; }
	public string Arguments { get; set; }
}
