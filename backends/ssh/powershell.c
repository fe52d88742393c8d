/* Starts Windows PowerShell and reads its session's reports. All script text here has to run on
 * PowerShell 4.0, and is terse because each character costs 2.67 of WIRE_EXEC_MAX. */
#include "backends/ssh/powershell.h"

#include <stdio.h>
#include <string.h>
#include "base/paths.h"

enum { TEXT_MAX = 16 << 10, PIPELINE_READ_MS = 120 * 1000 };

#define READY "[Console]::WriteLine(\"ready $n\")\n"

/* Only the fallback may name $input: powershell.exe then reads the standard input itself. */
static const char *const readers[] = {
	[POWERSHELL_HANDLE] =
		"Add-Type -Namespace Bascule -Name Stdin -MemberDefinition "
		"'[DllImport(\"kernel32.dll\")]public static extern IntPtr GetStdHandle(int n);'\n"
		"$i=New-Object Microsoft.Win32.SafeHandles.SafeFileHandle "
		"@([Bascule.Stdin]::GetStdHandle(-10),$false)\n"
		"$i=New-Object IO.FileStream @($i,[IO.FileAccess]::Read,1,$true)\n"
		"$i=New-Object IO.StreamReader @($i,[Text.Encoding]::ASCII,$false,65536)\n" READY,
	/* A cast, because module logging would record the secrets as an argument of New-Object. */
	[POWERSHELL_PIPELINE] = (READY "$i=[IO.StringReader](@($input)-join\"`n\")\n"),
	[POWERSHELL_CONSOLE] = ("$i=[Console]::In\n" READY),
};

void
powershell_encode(struct str *out, const char *script)
{
	CLEAN_STR utf16 = STR_INIT(TEXT_MAX);

	for (; *script; script++) {
		str_addc(&utf16, *script);
		str_addc(&utf16, '\0');
	}
	str_add(out, "powershell.exe -NoLogo -NoProfile -NonInteractive -ExecutionPolicy Bypass "
		     "-EncodedCommand ");
	str_base64(out, utf16.s, utf16.len);
}

void
powershell_reader_add(struct str *script, enum powershell_input input, const char *nonce)
{
	str_addf(script, "$ProgressPreference='SilentlyContinue'\n$ErrorActionPreference='Stop'\n"
			 "trap{\"$_\";exit 1}\n$n='%s'\n%s", nonce, readers[input]);
}

void
powershell_limit_add(struct str *script, int limit_ms)
{
	str_addf(script, "$t=New-Object Threading.CancellationTokenSource\n"
			 "$null=$t.Token.Register([Delegate]::CreateDelegate([Action],"
			 "[Diagnostics.Process]::GetCurrentProcess(),'Kill'))\n"
			 "$t.CancelAfter(%d)\n", limit_ms);
}

void
powershell_command(struct str *out, enum powershell_input input, const char *nonce)
{
	CLEAN_STR script = STR_INIT(TEXT_MAX);

	if (input == POWERSHELL_HANDLE) {
		powershell_reader_add(&script, input, nonce);
	} else {
		/* The mode's name is the same in every language, and its errors are not. */
		str_add(&script, "$m=\"$($ExecutionContext.SessionState.LanguageMode)\"\n"
				 "if($m -ne 'FullLanguage'){$m;exit 1}\n");
		powershell_limit_add(&script, PIPELINE_READ_MS);
		powershell_reader_add(&script, input, nonce);
		str_add(&script, "$t.Dispose()\n");
	}
	str_add(&script, ". ([ScriptBlock]::Create([Text.Encoding]::UTF8.GetString("
			 "[Convert]::FromBase64String($i.ReadLine()))))");
	powershell_encode(out, script.s);
}

int
powershell_session_add(struct str *out, struct err *err)
{
	CLEANUP(freep) char *path = paths_data("steps/session.ps1");
	CLEAN_STR file = STR_INIT(TEXT_MAX);
	CLEAN_STR code = STR_INIT(TEXT_MAX);
	int rc = file_read(path, &file, err);

	if (rc < 0)
		return rc;
	for (char *rest = file.s, *line; (line = strsep(&rest, "\n"));) {
		line += strspn(line, "\t");
		if (*line && *line != '#')
			str_addf(&code, "%s\n", line);
	}
	str_base64(out, str_text(&code), code.len);
	str_addc(out, '\n');
	return 0;
}

void
powershell_output_init(struct powershell_output *o, const char *nonce)
{
	*o = (struct powershell_output){ 0 };
	snprintf(o->mark, sizeof o->mark, "#%s ", nonce);
}

static void
report_take(struct powershell_output *o)
{
	char *words = o->held + strlen(o->mark);
	uint64_t status;

	words[strcspn(words, "\r\n")] = '\0';
	if (!strcmp(words, "received"))
		o->received = true;
	if (!o->exited && str_starts(words, "exit ") &&
	    str_to_u64(words + strlen("exit "), &status) && status <= 255) {
		o->exited = true;
		o->status = (int)status;
	}
	o->nheld = 0;
}

void
powershell_output_feed(struct powershell_output *o, const char *data, size_t n, struct str *out)
{
	size_t mark_len = strlen(o->mark);

	for (size_t i = 0; i < n; i++) {
		bool fits = o->nheld < mark_len ? data[i] == o->mark[o->nheld]
						: o->nheld < sizeof o->held;

		if (!fits && o->nheld) {
			str_addn(out, o->held, o->nheld);
			o->nheld = 0;
		}
		if (o->nheld || data[i] == *o->mark)
			o->held[o->nheld++] = data[i];
		else
			str_addc(out, data[i]);
		if (o->nheld && data[i] == '\n')
			report_take(o);
	}
}
