/* Tests what bascule assumes about SSH to Windows. Each probe has a connection of its own, and its
 * process ends itself. Of the machine's output, only numbers and listed words are passed on. */
#include "engine/port/wincheck.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include "backends/ssh/powershell.h"
#include "backends/ssh/winprobe.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/sha256.h"

enum {
	LIFETIME_MS = 10 * 1000, /* of a probe's process, from its start */
	WAIT_MS = 40 * 1000,     /* for that start as well */
	HANG_MS = 30 * 1000,
	ACCOUNT_MS = 180 * 1000,
	PAUSE_MS = 1500,
	INPUT_BYTES = 256 << 10,
	STREAM_BYTES = 4 << 20,
	REKEY_BYTES = 1 << 20,
	LONG_SCRIPT_CHARS = 1467, /* makes a command of 4000 */
	SCRIPT_MAX = 64 << 10,
	WORD_SIZE = 64,
	SH_NOT_FOUND = 127,
};

struct check {
	const struct wincheck *spec;
	struct loop *loop;
	struct bssh_params params;
	struct str functions; /* steps/connection.ps1 and steps/lib/task.ps1 */
	const struct probe_row *row; /* the probe that runs */
	struct winprobe p;
	char word[WORD_SIZE], measured[WORD_SIZE];
	char sshd_address[WORD_SIZE]; /* as the machine sees itself */
	uint64_t sshd_port;
	int64_t detections; /* of Defender, before the probes; -1 = unknown */
	bool unusable;      /* PowerShell is missing or restricted: no other probe can work */
};

struct probe_row {
	const char *id;
	const char *(*run)(struct check *c);
	const char *expected;
	bool required;
	const char *hint;
	enum powershell_input input;
	enum { SENT_EARLY, SENT_LATE, SENT_WITH_PAUSES } timing;
};

/* ---- answers ---- */

/* What follows "KEY=" on its line. It is the machine's own text, until the next call. */
static const char *
value_raw(struct check *c, const char *key)
{
	CLEANUP(freep) char *start = xasprintf("%s=", key);
	const char *at = strstr(str_text(&c->p.out), start);

	str_put(c->word, sizeof c->word, at ? at + strlen(start) : "");
	c->word[strcspn(c->word, "\r\n")] = '\0';
	return c->word;
}

/* The same if it is one of these words, or with NULL a number. */
static const char *
value_plain(struct check *c, const char *key, const char *words)
{
	const char *value = value_raw(c, key);
	uint64_t number;

	if (!*value)
		return "unknown";
	return (words ? word_in(words, value) : str_to_u64(value, &number)) ? value : "other";
}

static const char *
number_word(struct check *c, int64_t number)
{
	snprintf(c->word, sizeof c->word, "%lld", (long long)number);
	return number < 0 ? "unknown" : c->word;
}

static void
measure(struct check *c, int64_t number, const char *unit)
{
	snprintf(c->measured, sizeof c->measured, "%lld %s", (long long)number, unit);
}

static const char *
outcome(const struct check *c, bool good)
{
	return good ? "ok" : !c->p.s->session ? "disconnected" : c->p.running ? "hangs" : "failed";
}

static void
answer_emit(struct check *c, const struct probe_row *row, const char *found)
{
	c->spec->on_answer(c->spec->ctx, &(struct wincheck_answer){
		.id = row->id, .found = found, .expected = row->expected, .required = row->required,
		.hint = row->hint ? _(row->hint) : NULL, .measured = c->measured });
	*c->measured = '\0';
}

static void
fact_emit(struct check *c, const char *id, const char *found)
{
	answer_emit(c, &(struct probe_row){ .id = id }, found);
}

/* ---- without the wire format ---- */

static void
raw_run(struct check *c, const char *script)
{
	winprobe_start_raw(&c->p, script);
	winprobe_wait(&c->p, NULL, WAIT_MS);
}

#define RESTRICTED_MODES "ConstrainedLanguage RestrictedLanguage"

/* An error ends only its own line, so Constrained Language Mode still answers the others. */
static const char facts_script[] =
	"'mode='+$ExecutionContext.SessionState.LanguageMode\n"
	"'build='+[Environment]::OSVersion.Version.Build\n"
	"'version='+$PSVersionTable.PSVersion.Major\n"
	"'page='+[Console]::OutputEncoding.CodePage\n"
	"'shell='+(([string][Microsoft.Win32.Registry]::GetValue("
	"'HKEY_LOCAL_MACHINE\\SOFTWARE\\OpenSSH','DefaultShell','')).ToLower()"
	" -replace '.*\\\\' -replace '^$','cmd.exe')\n"
	"$c=[Environment]::GetEnvironmentVariable('SSH_CONNECTION').Split(' ')\n"
	"'address='+$c[2]\n'port='+$c[3]";

static void
sshd_emit(struct check *c)
{
	const char *banner = ssh_get_serverbanner(c->p.s->session);
	const char *exchange = ssh_get_kex_algo(c->p.s->session);
	unsigned major = 0, minor = 0;
	bool known = banner &&
		     sscanf(banner, "SSH-2.0-OpenSSH%*[A-Za-z_]%3u.%3u", &major, &minor) == 2;

	snprintf(c->word, sizeof c->word, "%u.%u", major, minor);
	fact_emit(c, "sshd", known ? c->word : "other");
	fact_emit(c, "key-exchange", exchange ? exchange : "unknown");
}

static const char *
probe_facts(struct check *c)
{
	if (c->p.s->session)
		sshd_emit(c);
	raw_run(c, facts_script);
	fact_emit(c, "windows-build", value_plain(c, "build", NULL));
	measure(c, winprobe_elapsed_ms(&c->p), "ms");
	fact_emit(c, "powershell", value_plain(c, "version", NULL));
	fact_emit(c, "default-shell",
		  value_plain(c, "shell", "cmd.exe powershell.exe pwsh.exe bash.exe"));
	fact_emit(c, "code-page", value_plain(c, "page", NULL));
	str_put(c->sshd_address, sizeof c->sshd_address, value_raw(c, "address"));
	if (!str_to_u64(value_raw(c, "port"), &c->sshd_port) || c->sshd_port > UINT16_MAX)
		c->sshd_port = 0;
	const char *mode = value_plain(c, "mode", "FullLanguage " RESTRICTED_MODES);

	c->unusable = c->p.status == SH_NOT_FOUND || word_in(RESTRICTED_MODES, mode);
	return mode;
}

/* Returns the number of Defender's detections, or -1. */
static int64_t
defender_ask(struct check *c)
{
	CLEAN_STR script = STR_INIT(SCRIPT_MAX);
	uint64_t count;

	powershell_limit_add(&script, LIFETIME_MS);
	str_add(&script, "$ErrorActionPreference='Stop'\n$n='root/Microsoft/Windows/Defender'\n"
		"'active='+(Get-CimInstance -Namespace $n -ClassName MSFT_MpComputerStatus)"
		".RealTimeProtectionEnabled\n"
		"'count='+@(Get-CimInstance -Namespace $n -ClassName MSFT_MpThreatDetection)"
		".Count");
	raw_run(c, script.s);
	return str_to_u64(value_raw(c, "count"), &count) && count < INT32_MAX ? (int64_t)count : -1;
}

static const char *
probe_defender(struct check *c)
{
	c->detections = defender_ask(c);
	return value_plain(c, "active", "True False");
}

static const char *
probe_detections(struct check *c)
{
	return number_word(c, c->detections < 0 ? -1 : defender_ask(c) - c->detections);
}

/* Returns n random characters, to be freed, and appends their hash as BitConverter prints it. */
static char *
sample_new(size_t n, struct str *hash)
{
	char *text = xcalloc(1, n + 1), hex[SHA256_HEX];

	for (size_t at = 0; at < n; at += 64)
		random_hex(text + at, 32);
	sha256_hex_of(text, n, hex);
	for (size_t i = 0; hex[i]; i += 2)
		str_addf(hash, "%s%c%c", i ? "-" : "", toupper(hex[i]), toupper(hex[i + 1]));
	return text;
}

/* The handle's reader gets more time, for the compiler. */
static void
input_start(struct check *c, enum powershell_input input)
{
	CLEAN_STR script = STR_INIT(SCRIPT_MAX);

	powershell_limit_add(&script, input == POWERSHELL_HANDLE ? HANG_MS : LIFETIME_MS);
	powershell_reader_add(&script, input, "probe");
	str_add(&script, "[Console]::WriteLine([BitConverter]::ToString("
			 "[Security.Cryptography.SHA256]::Create().ComputeHash("
			 "[Text.Encoding]::ASCII.GetBytes($i.ReadLine()))))");
	winprobe_start_raw(&c->p, script.s);
}

static const char *
probe_input(struct check *c)
{
	const struct probe_row *row = c->row;
	CLEAN_STR hash = STR_INIT(256);
	CLEANUP(freep) char *line = sample_new(INPUT_BYTES, &hash);
	size_t n = strlen(line) + 1, part = row->timing == SENT_WITH_PAUSES ? n / 3 + 1 : n;
	size_t sent = row->timing == SENT_LATE ? 0 : part;
	bool eof = row->input != POWERSHELL_HANDLE;

	line[n - 1] = '\n';
	input_start(c, row->input);
	winprobe_send(&c->p, line, sent, eof && sent == n);
	if (!winprobe_wait(&c->p, "ready probe", WAIT_MS))
		return "no-start";
	measure(c, winprobe_elapsed_ms(&c->p), "ms");
	for (; sent < n; sent += part) {
		winprobe_wait(&c->p, NULL, PAUSE_MS);
		part = part < n - sent ? part : n - sent;
		winprobe_send(&c->p, line + sent, part, eof && sent + part == n);
	}
	if (winprobe_wait(&c->p, hash.s, WAIT_MS))
		return "ok";
	return winprobe_elapsed_ms(&c->p) >= LIFETIME_MS ? "hangs" : outcome(c, false);
}

static const char *
probe_process_code(struct check *c)
{
	raw_run(c, "exit 75");
	return number_word(c, c->p.status);
}

static const char *
probe_long_command(struct check *c)
{
	CLEANUP(freep) char *script = xasprintf("%*s", LONG_SCRIPT_CHARS, "'done='+'yes'");

	winprobe_start_raw(&c->p, script);
	return outcome(c, winprobe_wait(&c->p, "done=yes", WAIT_MS));
}

static const char *
probe_sftp(struct check *c)
{
	static const char init_version_3[] = { 0, 0, 0, 5, 1, 0, 0, 0, 3 }, version[] = { 2, 0 };

	winprobe_start_raw(&c->p, NULL);
	winprobe_send(&c->p, init_version_3, sizeof init_version_3, false);
	winprobe_wait(&c->p, version, LIFETIME_MS);
	return outcome(c, c->p.out.len > 4 && c->p.out.s[4] == *version);
}

static const char *
forward_try(struct check *c, const char *host, int port)
{
	winprobe_start_forward(&c->p, host, port);
	winprobe_wait(&c->p, NULL, WAIT_MS);
	measure(c, winprobe_elapsed_ms(&c->p), "ms");
	if (c->p.err.code == E_REMOTE)
		return "unreachable";
	return outcome(c, !c->p.running && !c->p.failures);
}

static const char *
probe_forward(struct check *c)
{
	return c->sshd_port ? forward_try(c, c->sshd_address, (int)c->sshd_port) : "unknown";
}

static const char *
probe_closed_port(struct check *c)
{
	return forward_try(c, "127.0.0.1", 1);
}

/* ---- in the way of every run ---- */

static struct exec *
call_start(struct check *c, const char *call, bool fed)
{
	static const struct secret_value secret = { "probe", "'ü\"$%" };
	CLEANUP(freep) char *script = xasprintf("%s\n%s\n", str_text(&c->functions), call);

	return winprobe_start(&c->p, (struct exec_req){
		.script = script, .script_len = strlen(script), .secrets = &secret,
		.nsecrets = !fed, .fed = fed });
}

static void
call_run(struct check *c, const char *call)
{
	call_start(c, call, false);
	winprobe_wait(&c->p, NULL, WAIT_MS);
}

static const char *
probe_text(struct check *c)
{
	call_run(c, "probe_text");
	measure(c, winprobe_elapsed_ms(&c->p), "ms");
	return outcome(c, !strcmp(value_raw(c, "text"), "éàç€ 'ü\"$%"));
}

static const char *
probe_error(struct check *c)
{
	call_run(c, "probe_error");
	str_add(&c->p.errors, str_text(&c->p.out));
	const char *text = str_text(&c->p.errors);

	return outcome(c, strstr(text, "bascule<probe>") && !strstr(text, "CLIXML"));
}

static const char *
probe_exit_code(struct check *c)
{
	call_run(c, "bascule_exit 75");
	return number_word(c, c->p.status);
}

/* Returns how many of the sessions have worked. */
static const char *
probe_channels(struct check *c)
{
	static const struct probe_row keep_alive = {
		.id = "keep-alive", .expected = "ok",
		.hint = N_("Under load, bascule will report this machine as silent."),
	};
	int worked = 0;

	for (int round = 0; round < 2; round++) {
		for (int i = 0; i < BSSH_ACTIVE_MAX; i++)
			call_start(c, "probe_overlap", false);
		winprobe_wait(&c->p, NULL, WAIT_MS);
	}
	for (const char *at = str_text(&c->p.out); (at = strstr(at, "done=yes")); at++)
		worked++;
	measure(c, c->p.silence_ms, "ms");
	answer_emit(c, &keep_alive, c->p.silence_ms < c->p.s->login.silent_ms ? "ok" : "slow");
	fact_emit(c, "at-once", number_word(c, (int64_t)c->p.s->room));
	measure(c, winprobe_elapsed_ms(&c->p), "ms");
	return c->p.failures && worked == 2 * BSSH_ACTIVE_MAX ? "failed" : number_word(c, worked);
}

static const char *
probe_upload(struct check *c)
{
	CLEAN_STR hash = STR_INIT(256);
	CLEANUP(freep) char *data = sample_new(STREAM_BYTES, &hash);
	CLEANUP(freep) char *call = xasprintf("probe_stream %d", STREAM_BYTES);
	struct exec *e = call_start(c, call, true);

	if (!winprobe_wait(&c->p, "waiting=yes", WAIT_MS) || !c->p.running)
		return "no-start";
	int64_t began_ms = winprobe_elapsed_ms(&c->p);

	exec_feed(&c->p.s->t, e, data, STREAM_BYTES);
	if (!winprobe_wait(&c->p, hash.s, WAIT_MS))
		return outcome(c, false);
	measure(c, (STREAM_BYTES >> 10) * 1000 / (winprobe_elapsed_ms(&c->p) - began_ms + 1),
		"KiB/s");
	return "ok";
}

static const char *
probe_lifetime(struct check *c)
{
	call_run(c, "probe_lifetime");
	if (!*value_raw(c, "waiting"))
		return "no-start";
	return c->p.err.code == E_REMOTE ? "ends" : c->p.failures ? outcome(c, false) : "stays";
}

/* Leaves a script that hangs, and asks another session whether its process is still there. */
static const char *
leaving_try(struct check *c, bool disconnect)
{
	CLEANUP(freep) char *hang = xasprintf("probe_hang %d", HANG_MS);
	struct exec *e = call_start(c, hang, false);
	uint64_t id;

	if (!winprobe_wait(&c->p, "waiting=yes", WAIT_MS) || !c->p.running ||
	    !str_to_u64(value_raw(c, "process"), &id))
		return "no-start";
	CLEANUP(freep) char *look = xasprintf("probe_process %llu", (unsigned long long)id);
	int64_t left_ms = winprobe_elapsed_ms(&c->p);

	str_clear(&c->p.out);
	if (disconnect) {
		shutdown(c->p.s->fd, SHUT_RDWR); /* no channel is closed first */
		winprobe_wait(&c->p, NULL, WAIT_MS);
	} else {
		exec_cancel(&c->p.s->t, e);
	}
	call_run(c, look);
	if (winprobe_elapsed_ms(&c->p) - left_ms >= HANG_MS)
		return "unknown"; /* it has ended by now in any case */
	return value_plain(c, "process", "ends stays");
}

static const char *
probe_channel_close(struct check *c)
{
	return leaving_try(c, false);
}

static const char *
probe_disconnect(struct check *c)
{
	return leaving_try(c, true);
}

static const char *
probe_job(struct check *c)
{
	call_run(c, "probe_job");
	return value_plain(c, "result", NULL);
}

static const char *
probe_cluster(struct check *c)
{
	call_run(c, "probe_cluster");
	return value_plain(c, "cluster", "ok failed none");
}

/* One task answers all of these, so that a wrong password is tried only once. */
static const char *
probe_account(struct check *c)
{
	static const struct probe_row parts[] = {
		{ "account-admin", .expected = "ok", .required = true,
		  .hint = N_("Make the account a local administrator of every node.") },
		{ "account-directory", .expected = "ok", .required = true,
		  .hint = N_("Check this machine's DNS servers, its clock and its domain.") },
		{ "account-peer", .expected = "ok", .required = true,
		  .hint = N_("Check that the peer is in the domain, that WinRM runs there, and "
			     "that the account is its administrator.") },
		{ "account-profile", .expected = "ok",
		  .hint = N_("Delete the account's new profile in the system properties.") },
	};
	const struct secret_value secrets[] = {
		{ "task.user", c->spec->account }, { "task.password", c->spec->password.s },
		{ "probe.peer", c->spec->peer },
	};
	CLEANUP(freep) char *script = xasprintf("%s\nprobe_account\n", str_text(&c->functions));

	winprobe_start(&c->p, (struct exec_req){
		.script = script, .script_len = strlen(script), .secrets = secrets,
		.nsecrets = c->spec->peer ? 3 : 2 });
	winprobe_wait(&c->p, NULL, ACCOUNT_MS);
	if (strcmp(value_raw(c, "task"), "ok") != 0)
		return value_plain(c, "task", NULL);
	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
		const char *key = parts[i].id + strlen("account-");

		if (c->spec->peer || strcmp(key, "peer") != 0)
			answer_emit(c, &parts[i], value_plain(c, key, "ok failed left"));
	}
	return "ok";
}

/* ---- the table ---- */

#define HINT_HANDLE N_("Check the free space on C: and the antivirus software.")
#define HINT_STAYS \
	N_("An interrupted command may leave powershell.exe running. Please report this.")

static const struct probe_row probes[] = {
	{ "language-mode", probe_facts, "FullLanguage", true,
	  .hint = N_("bascule needs powershell.exe, without restrictions by AppLocker or App "
		     "Control.") },
	{ "defender", .run = probe_defender },
	{ "handle-early", probe_input, "ok", true, HINT_HANDLE, POWERSHELL_HANDLE, SENT_EARLY },
	{ "handle-late", probe_input, "ok", true, HINT_HANDLE, POWERSHELL_HANDLE, SENT_LATE },
	{ "handle-paused", probe_input, "ok", true, HINT_HANDLE, POWERSHELL_HANDLE,
	  SENT_WITH_PAUSES },
	{ "input-early", probe_input, "ok", false,
	  N_("If Add-Type ever fails on this machine, bascule cannot reach it."),
	  POWERSHELL_PIPELINE, SENT_EARLY },
	{ "input-late", probe_input, .input = POWERSHELL_PIPELINE, SENT_LATE },
	{ "input-paused", probe_input, .input = POWERSHELL_PIPELINE, SENT_WITH_PAUSES },
	{ "console-early", probe_input, .input = POWERSHELL_CONSOLE, SENT_EARLY },
	{ "console-late", probe_input, .input = POWERSHELL_CONSOLE, SENT_LATE },
	{ "console-paused", probe_input, .input = POWERSHELL_CONSOLE, SENT_WITH_PAUSES },
	{ "script", probe_text, "ok", .required = true },
	{ "error-text", probe_error, .expected = "ok" },
	{ "exit-code", probe_exit_code, "75", .required = true },
	{ "process-code", .run = probe_process_code },
	{ "long-command", .run = probe_long_command },
	{ "sessions", probe_channels, "16", .required = true },
	{ "upload", probe_upload, "ok", .required = true },
	{ "lifetime", probe_lifetime, "ends", true, .hint = HINT_STAYS },
	{ "channel-close", probe_channel_close, "ends", true, .hint = HINT_STAYS },
	{ "disconnect", probe_disconnect, "ends", true, .hint = HINT_STAYS },
	{ "forward", probe_forward, "ok",
	  .hint = N_("probe_via and ssh.jump need AllowTcpForwarding in sshd_config.") },
	{ "closed-port", probe_closed_port, .expected = "unreachable" },
	{ "sftp", .run = probe_sftp },
	{ "job", probe_job, "75", true,
	  .hint = N_("Log in as an administrator, and check the Task Scheduler's history.") },
	{ "cluster", .run = probe_cluster },
	{ "account-task", probe_account, "ok", true,
	  .hint = N_("1326 is a wrong password, 1332 an unknown account or no domain, 1385 no "
		     "right to log on as a batch job, and 1312 a policy against stored "
		     "passwords. 'net helpmsg NUMBER' explains any other.") },
	{ "detections", probe_detections, "0",
	  .hint = N_("Read the history of the machine's antivirus software.") },
};

/* Returns 0, or a code and err if no later login should be tried. */
static int
probe_run(struct check *c, const struct probe_row *row, struct err *err)
{
	int rc = 0;

	c->row = row;
	c->params.rekey_bytes = row->run == probe_upload ? REKEY_BYTES : 0;
	if (winprobe_open(&c->p, c->loop, &c->params, &c->spec->asker)) {
		answer_emit(c, row, row->run(c));
	} else if (row == probes || c->p.err.code == E_AUTH || c->p.err.code == E_HOSTKEY) {
		*err = c->p.err; /* more wrong passwords could lock the account */
		rc = err->code;
	} else {
		answer_emit(c, row, "no-login");
	}
	winprobe_close(&c->p);
	return rc;
}

static bool
probe_is_wanted(const struct probe_row *row, const struct wincheck *spec)
{
	return row->run == probe_job ? spec->with_job : row->run != probe_account || spec->account;
}

static int
script_add(struct str *out, const char *name, struct err *err)
{
	CLEANUP(freep) char *path = paths_data(name);
	CLEAN_STR text = STR_INIT(SCRIPT_MAX);
	int rc = file_read(path, &text, err);

	str_add(out, str_text(&text));
	return rc;
}

int
bssh_check_windows(struct loop *l, const struct wincheck *spec, struct err *err)
{
	struct check c = {
		.spec = spec, .loop = l, .functions = STR_INIT(SCRIPT_MAX), .detections = -1,
		.params = { .host = spec->host, .port = spec->port, .user = spec->user,
			    .config = true, .shell = WIRE_POWERSHELL },
	};
	int rc = script_add(&c.functions, "steps/connection.ps1", err);

	if (!rc)
		rc = script_add(&c.functions, "steps/lib/task.ps1", err);
	for (size_t i = 0; !rc && !c.unusable && i < sizeof probes / sizeof *probes; i++)
		if (probe_is_wanted(&probes[i], spec))
			rc = probe_run(&c, &probes[i], err);
	str_done(&c.functions);
	return rc;
}
