/* bascule doctor: is this console ready, and with a cluster file, does every node let us in?
 * Changes nothing anywhere. */
#include "cli/verb.h"

#include <errno.h>
#include <stdarg.h>
#include <string.h>
#include <sys/statvfs.h>
#include <sys/timex.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/proc.h"
#include "base/str.h"
#include "base/text.h"
#include "cli/answers.h"
#include "cli/jsonl.h"
#include "cli/session.h"
#include "cli/winanswers.h"
#include "engine/port/lab.h"
#include "engine/port/wincheck.h"

enum verdict { PASS, WARN, FAIL };

enum { RUN_MS = 5000, LOGIN_MS = 20000, QUESTIONS_MS = 90000, FREE_MIN_MIB = 512, NAME_COLUMNS = 14 };

enum { TEXT_MAX = 256 * 1024, SHAPES_MS = 300000 };

/* A guess about Windows, and how far any node has got with it. */
struct guess {
	char id[40];
	enum guess_state { GUESS_NEEDS_CHANGE, GUESS_NO_OBJECT, GUESS_ANSWERED } state;
};

struct doctor {
	struct session *s;
	const struct services *sv;
	bool json;
	enum verdict worst;
	struct asker asker;
	size_t open; /* nodes not told yet */
	VEC(struct guess) guesses;
	struct str shapes, record; /* of --answers: its questions, and what was answered */
};

static const char report_hint[] =
	N_("bascule assumes the expected value: please report this difference.");
static const char *const verdict_ids[] = { "pass", "warn", "fail" };

static void
row_json(const char *name, enum verdict v, const char *what, const char *hint)
{
	json_t *o = json_object();
	jsonl_text(o, "event", "doctor");
	jsonl_text(o, "name", name);
	jsonl_text(o, "verdict", verdict_ids[v]);
	jsonl_text(o, "text", what);
	jsonl_text(o, "hint", v == PASS ? NULL : hint);
	jsonl_write(stdout, o);
}

/* One row of the table; the hint is told only with a warning or a failure. */
static void __attribute__((format(printf, 5, 6)))
doctor_row(struct doctor *d, const char *name, enum verdict v, const char *hint, const char *fmt,
	   ...)
{
	const char *const words[] = { _("pass"), _("warn"), _("FAIL") };
	char what[640];
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(what, sizeof what, fmt, ap);
	va_end(ap);
	d->worst = v > d->worst ? v : d->worst;
	if (d->json) {
		row_json(name, v, what, hint);
		return;
	}
	CLEAN_STR line = STR_INIT(4096);
	int width = 0;
	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		width = text_width(words[i]) > width ? text_width(words[i]) : width;
	text_pad(&line, words[v], width);
	str_add(&line, "  ");
	text_pad(&line, name, NAME_COLUMNS);
	str_add(&line, "  ");
	text_clean(&line, what, strlen(what), false);
	printf("%s\n", str_text(&line));
	if (v != PASS && hint && *hint)
		printf("%*s-> %s\n", width + NAME_COLUMNS + 4, "", hint);
}

/* First line of a command's output; false when it cannot be run or fails. */
static bool
command_line(const char *const *argv, struct str *out)
{
	if (proc_run(argv, NULL, out, RUN_MS, NULL) != 0)
		return false;
	out->len = strcspn(str_text(out), "\n");
	if (out->s)
		out->s[out->len] = '\0';
	return out->len > 0;
}

static bool
program_exists(const char *name)
{
	CLEANUP(freep) char *path = xstrdup(getenv("PATH") ? getenv("PATH") : "/usr/bin:/bin");
	char *rest = path, *folder;
	while ((folder = strsep(&rest, ":"))) {
		CLEANUP(freep) char *file = xasprintf("%s/%s", *folder ? folder : ".", name);
		if (!access(file, X_OK))
			return true;
	}
	return false;
}

/* 0.10.6 is the first with a fix for CVE-2023-48795 and CVE-2023-6004. */
static bool
libssh_is_recent(const char *version)
{
	unsigned major = 0, minor = 0, patch = 0;
	if (sscanf(version, "%u.%u.%u", &major, &minor, &patch) < 2)
		return false;
	return major || minor > 10 || (minor == 10 && patch >= 6);
}

static void
check_libssh(struct doctor *d)
{
	CLEAN_STR package = STR_INIT(256);
	static const char *const query[] = { "dpkg-query", "-W", "-f", "${Version}", "libssh-4",
					     NULL };
	const char *version = d->sv->ssh_version();
	if (command_line(query, &package))
		doctor_row(d, "libssh", libssh_is_recent(version) ? PASS : WARN,
			   _("Versions before 0.10.6 have known vulnerabilities: install updates."),
			   _("%s, package %s"), version, str_text(&package));
	else
		doctor_row(d, "libssh", libssh_is_recent(version) ? PASS : WARN,
			   _("Versions before 0.10.6 have known vulnerabilities: install updates."),
			   "%s",
			   version);
}

/* /dev/kvm may open and still run no guest. Only the lab's trial tells. */
static void
check_kvm(struct doctor *d)
{
	static const char *const texts[] = {
		[LAB_KVM_UNTESTED] = N_("/dev/kvm opens; the lab tests it at its first start"),
		[LAB_KVM_WORKS] = N_("usable"),
		[LAB_KVM_FAILS] = N_("/dev/kvm opens, but ran no guest in the lab's test"),
	};
	bool opens = !access("/dev/kvm", R_OK | W_OK);
	enum lab_kvm known = d->sv->lab->kvm_known();

	doctor_row(d, "kvm", opens && known != LAB_KVM_FAILS ? PASS : WARN,
		   _("The lab works without it, but about ten times slower."), "%s",
		   opens ? _(texts[known]) : _("not usable"));
}

static void
check_programs(struct doctor *d)
{
	static const struct {
		const char *name, *why;
	} programs[] = {
		{ "ssh-keygen",
		  N_("Needed to read hashed known_hosts files: install openssh-client.") },
		{ "qemu-system-x86_64", N_("Only the lab needs it: install qemu-system-x86.") },
	};
	for (size_t i = 0; i < sizeof programs / sizeof *programs; i++) {
		bool there = program_exists(programs[i].name);
		doctor_row(d, i ? "qemu" : programs[i].name, there ? PASS : WARN,
			   _(programs[i].why), "%s", there ? _("installed") : _("not found"));
	}
	check_kvm(d);
}

static void
check_locale(struct doctor *d)
{
	bool utf8 = text_locale_is_utf8();
	doctor_row(d, _("locale"), utf8 ? PASS : WARN,
		   _("Names and frames look best in a UTF-8 locale, for example LANG=C.UTF-8."),
		   utf8 ? _("UTF-8, language '%s'") : _("not UTF-8, language '%s'"), nls_lang());
}

static void
check_data(struct doctor *d)
{
	struct err err = { 0 };
	CLEANUP(freep) char *steps = paths_data("steps");
	char **names = steps ? dir_list(steps, &err) : NULL;
	size_t n = 0;
	while (names && names[n])
		n++;
	if (n)
		doctor_row(d, _("steps"), PASS, NULL, "%s", steps);
	else
		doctor_row(d, _("steps"), FAIL,
			   _("Reinstall bascule, or set BASCULE_DATADIR to its data directory."),
			   "%s",
			   err.code ? err.what : _("no steps found"));
	dir_list_free(names);
}

static void
check_state(struct doctor *d)
{
	struct err err = { 0 };
	struct statvfs fs;
	CLEANUP(freep) char *folder = paths_state("", &err);
	if (!folder || access(folder, W_OK)) {
		doctor_row(d, _("state folder"), FAIL, err.hint, "%s",
			   folder ? folder : err.what);
		return;
	}
	doctor_row(d, _("state folder"), PASS, NULL, "%s", folder);
	if (statvfs(folder, &fs))
		return;
	unsigned long long mib = (unsigned long long)fs.f_bavail * fs.f_frsize >> 20;
	doctor_row(d, _("free space"), mib >= FREE_MIN_MIB ? PASS : WARN,
		   _("The journal of a large run may need a few hundred MiB."), _("%llu MiB"),
		   mib);
}

static void
check_clock(struct doctor *d)
{
	struct timex t = { .modes = 0 };
	bool exact = adjtimex(&t) != TIME_ERROR && !(t.status & STA_UNSYNC);
	doctor_row(d, _("clock"), exact ? PASS : WARN,
		   _("Kerberos refuses clocks that differ by more than 5 minutes: set up NTP."), "%s",
		   exact ? _("synchronized by NTP") : _("not synchronized"));
}

/* What is taken for granted of Windows, by the id of its line in steps/questions.ps1; a plain
 * refusal goes by its id alone. */
static const struct {
	const char *id, *what;
} assumptions[] = {
	{ "missing-disk", N_("error type for a missing disk") },
	{ "missing-zone", N_("error type for a missing DNS zone") },
	{ "offline-guid", N_("an offline disk reports its GUID") },
	{ "echo-rule", N_("query of the firewall rule for ping") },
	{ "group-type", N_("group types are not localized") },
	{ "feature-state", N_("state name of an installed feature") },
	{ "initiator-id", N_("how the target lists connected initiators") },
	{ "cluster-by-key", N_("a key-based login can query the cluster") },
	{ "disk-type", N_("resource type of a disk") },
	{ "clustered-offline",
	  N_("partition table of a cluster disk on a node that does not own it") },
	{ "service-start", N_("startup type of the cluster service on a member") },
	{ "node-state", N_("state name of a node that is up") },
	{ "join-key", N_("Netlogon key JoinDomain after a member has restarted") },
};

/* Nodes: one script that changes nothing, through the very way a run takes. */

struct visit {
	struct doctor *d;
	const struct node *node;
	struct transport *transport;
	char nonce[33];
	struct str script, output;
	int64_t began_ms;
	bool reported;
};

static void
guess_note(struct doctor *d, const char *id, enum guess_state state)
{
	struct guess *g, added = { .state = state };

	vec_each(g, &d->guesses)
		if (!strcmp(g->id, id)) {
			g->state = state > g->state ? state : g->state;
			return;
		}
	str_put(added.id, sizeof added.id, id);
	vec_push(&d->guesses, added);
}

static void
names_print(void *ctx, const char *text)
{
	(void)ctx;
	printf("%8s%s\n", "", text);
}

static void
guesses_print(struct doctor *d, enum guess_state state, const char *title)
{
	CLEAN_STR names = STR_INIT(8192);
	const struct guess *g;
	size_t n = 0;

	vec_each(g, &d->guesses)
		if (g->state == state)
			str_addf(&names, "%s%s", n++ ? " " : "", g->id);
	if (n && d->json) {
		CLEANUP(freep) char *text = xasprintf("%s (%zu) %s", title, n, str_text(&names));
		row_json(_("assumptions"), PASS, text, NULL);
	} else if (n) {
		doctor_row(d, _("assumptions"), PASS, NULL, "%s (%zu)", title, n);
		text_wrap(str_text(&names), 72, names_print, NULL);
	}
}

/* "ID<tab>HERE<tab>GRANTED": what differs is told. */
static void
visit_differs(struct visit *v, char *line)
{
	const char *id = strsep(&line, "\t"), *here = strsep(&line, "\t"), *assumed = line, *what = id;

	if (!assumed)
		return;
	winanswers_add(&v->d->record, str_text(&v->script), id, here);
	/* CLASS.MEMBER is a row of steps/members.tsv, not a guess. */
	if (!id[strspn(id, "abcdefghijklmnopqrstuvwxyz-")])
		guess_note(v->d, id,
			   *here ? GUESS_ANSWERED : *assumed ? GUESS_NO_OBJECT : GUESS_NEEDS_CHANGE);
	else if (!strchr(id, '.'))
		return;
	for (size_t i = 0; i < sizeof assumptions / sizeof *assumptions; i++)
		if (!strcmp(assumptions[i].id, id))
			what = _(assumptions[i].what);
	if (*here && strcmp(here, assumed) != 0)
		doctor_row(v->d, v->node->name, WARN,
			   _(report_hint),
			   _("%s: found '%s', expected '%s'"), what, here, assumed);
}

static void
visit_compare(struct visit *v)
{
	char *rest = v->output.s, *line;

	while (rest && (line = strsep(&rest, "\n"))) {
		line[strcspn(line, "\r")] = '\0';
		visit_differs(v, line);
	}
}

static void
visit_print(struct visit *v, const struct err *err)
{
	struct doctor *d = v->d;
	long long ms = loop_now_ms(d->s->ws.loop) - v->began_ms;
	v->reported = true;
	d->open--;
	if (err && err->code)
		doctor_row(d, v->node->name, FAIL, err->hint, "%s", err->what);
	else if (v->transport->route)
		doctor_row(d, v->node->name, PASS, NULL, _("logged in as %s (%lld ms)"), v->transport->route, ms);
	else
		doctor_row(d, v->node->name, PASS, NULL,
			   _("reachable, host key known, logged in (%lld ms)"), ms);
	visit_compare(v);
	if (!d->open)
		loop_stop(d->s->ws.loop);
}

static void
visit_output(void *ctx, int stream, const char *data, size_t n)
{
	struct visit *v = ctx;

	if (stream == 1)
		str_addn(&v->output, data, n);
}

static void
visit_done(void *ctx, int status, const struct err *err)
{
	struct err failed = { 0 };
	if (err && err->code)
		failed = *err;
	else if (status)
		err_set(&failed, E_REMOTE, _("logged in, but a script exited with code %d"),
			status);
	visit_print(ctx, &failed);
}

/* A real Windows is asked what could not be looked up; anything else has nothing to say. */
static void
visit_script(struct visit *v)
{
	CLEANUP(freep) char *path = paths_data("steps/questions.ps1");
	bool windows = v->d->s->ws.model.cluster.platform == PLATFORM_HYPERV && v->d->s->o->world != WORLD_SIMULATED;

	v->output = STR_INIT(TEXT_MAX);
	v->script = STR_INIT(TEXT_MAX);
	if (windows && file_read(path, &v->script, NULL) < 0)
		str_clear(&v->script);
	str_add(&v->script, str_text(&v->d->shapes));
	if (!windows)
		str_add(&v->script, "exit 0\n");
}

static void
visit_begin(struct doctor *d, struct visit *v, const struct node *n)
{
	struct err err = { 0 };
	*v = (struct visit){ .d = d, .node = n, .began_ms = loop_now_ms(d->s->ws.loop) };
	v->transport = d->sv->connect(d->s->ws.loop, &d->s->ws.model, (enum world)d->s->o->world, n,
				      &d->asker, &err);
	if (!v->transport) {
		visit_print(v, &err);
		return;
	}
	random_hex(v->nonce, 16);
	visit_script(v);
	struct exec_req req = {
		.verb = VERB_CHECK,
		.nonce = v->nonce,
		.script = str_text(&v->script),
		.script_len = v->script.len,
		.deadline_ms = d->s->ws.model.cluster.platform == PLATFORM_HYPERV ? QUESTIONS_MS : LOGIN_MS,
		.on_out = visit_output,
		.on_done = visit_done,
		.ctx = v,
	};
	if (d->shapes.len)
		req.deadline_ms = SHAPES_MS;
	v->transport->ops->exec(v->transport, &req);
}

static void
check_nodes(struct doctor *d)
{
	const struct model *m = &d->s->ws.model;
	struct answers_spec spec = { .o = d->s->o, .tty = session_has_tty() && !d->json,
				     .secret = session_secret, .secret_ctx = d->s };
	struct err err = { 0 };
	enum world world = (enum world)d->s->o->world;
	if (d->sv->world_open(d->s->ws.loop, m, &(struct world_setup){ .world = world }, &err)) {
		doctor_row(d, world_id(world), FAIL, err.hint, "%s", err.what);
		return;
	}
	if (world == WORLD_SIMULATED)
		loop_clock_virtual(d->s->ws.loop, 0);
	struct visit *visits = xcalloc(m->nodes.n + 1, sizeof *visits);
	struct answers *answers = answers_new(d->s->ws.loop, &spec);
	d->asker = (struct asker){ .fn = answers_ask, .front = answers };
	d->open = m->nodes.n;
	for (size_t i = 0; i < m->nodes.n; i++)
		visit_begin(d, &visits[i], &m->nodes.at[i]);
	if (d->open)
		loop_run(d->s->ws.loop);
	for (size_t i = 0; i < m->nodes.n; i++) {
		if (visits[i].transport)
			visits[i].transport->ops->close(visits[i].transport);
		str_done(&visits[i].script);
		str_done(&visits[i].output);
	}
	guesses_print(d, GUESS_ANSWERED, _("checked on these servers"));
	guesses_print(d, GUESS_NO_OBJECT, _("not checked: no server is in the required state"));
	guesses_print(d, GUESS_NEEDS_CHANGE, _("not checked: requires a change or a password"));
	vec_free(&d->guesses);
	d->sv->world_close();
	answers_free(answers);
	free(visits);
}

static int
answers_begin(struct doctor *d, const struct options *o, struct err *err)
{
	if (o->words.n && d->s->ws.model.cluster.platform == PLATFORM_HYPERV &&
	    o->world != WORLD_SIMULATED)
		return winanswers_script(&d->shapes, err);
	err_set(err, E_INPUT, _("--answers needs Windows servers to ask"));
	err_hint(err, _("Give a cluster file with platform = hyperv, without --world=simulated."));
	return -1;
}

static void
answers_end(struct doctor *d, const char *path)
{
	struct err err = { 0 };

	if (winanswers_write(&d->record, path, &err))
		doctor_row(d, _("answers"), FAIL, err.hint, "%s", err.what);
	else
		doctor_row(d, _("answers"), PASS, NULL, _("written to %s"), path);
}

/* --windows: the connection to one machine, without a cluster file. */

static void
connection_row(void *ctx, const struct wincheck_answer *a)
{
	struct doctor *d = ctx;
	bool unknown = !strcmp(a->found, "unknown") || !strcmp(a->found, "no-login");

	if (!d->record.len)
		str_add(&d->record,
			"# Written by bascule doctor --windows: probe, answer, measure.\n");
	str_addf(&d->record, "%s\t%s\t%s\n", a->id, a->found, *a->measured ? a->measured : "-");
	if (a->expected && strcmp(a->found, a->expected) != 0)
		doctor_row(d, a->id, a->required ? FAIL : WARN,
			   a->hint ? a->hint : _(report_hint),
			   _("found '%s', expected '%s'"), a->found, a->expected);
	else if (a->expected || unknown)
		doctor_row(d, a->id, unknown ? WARN : PASS, NULL, *a->measured ? "%s (%s)" : "%s%s",
			   a->found, a->measured);
	else
		doctor_row(d, a->id, PASS, NULL, _("%s (for information)"), a->found);
	fflush(stdout);
}

static int
check_connection(struct doctor *d, struct err *err)
{
	const struct options *o = d->s->o;
	struct answers_spec spec = { .o = o, .tty = session_has_tty() && !d->json,
				     .secret = session_secret, .secret_ctx = d->s };
	struct wincheck check = { .with_job = o->with_job, .account = o->account, .peer = o->peer,
				  .on_answer = connection_row, .ctx = d };
	CLEANUP(freep) char *text = xstrdup(o->windows);
	char host[256];

	if (wincheck_parse(&check, text, host, err))
		return err->code;
	check.asker = (struct asker){ .fn = answers_ask,
				      .front = answers_new(d->s->ws.loop, &spec) };
	int rc = wincheck_account_ask(&check, d->s->ws.loop, err);

	if (!rc)
		check_libssh(d);
	if (!rc && d->sv->windows_check(d->s->ws.loop, &check, err))
		doctor_row(d, "ssh", FAIL, err->hint, "%s", err->what);
	answers_free(check.asker.front);
	str_wipe(&check.password);
	return rc;
}

static int
check_cluster(struct doctor *d, struct err *err)
{
	if (d->s->o->record && answers_begin(d, d->s->o, err))
		return err->code;
	check_libssh(d);
	check_programs(d);
	check_locale(d);
	check_data(d);
	check_state(d);
	check_clock(d);
	if (d->s->o->words.n)
		check_nodes(d);
	return 0;
}

static int
options_check(const struct options *o, struct err *err)
{
	if ((o->with_job || o->account || o->peer) && !o->windows)
		err_set(err, E_INPUT, _("--with-job, --account and --peer need --windows"));
	else if (o->windows && (o->words.n || o->world != WORLD_REAL))
		err_set(err, E_INPUT, _("--windows takes no cluster file and no other world"));
	else
		return 0;
	err_hint(err, _("For example: --windows=Administrator@hv-1"));
	return E_INPUT;
}

static int
doctor_run(struct session *s, const struct options *o)
{
	struct doctor d = { .s = s, .sv = s->ws.sv, .json = o->json,
			    .shapes = STR_INIT(TEXT_MAX), .record = STR_INIT(TEXT_MAX) };
	struct err err = { 0 };
	int code = session_open(s, o->words.n ? OPEN_FILE : OPEN_NOTHING);

	if (code)
		return code;
	if (options_check(o, &err) ||
	    (o->windows ? check_connection(&d, &err) : check_cluster(&d, &err))) {
		err_print(&err);
		return err_exit(&err);
	}
	if (o->record)
		answers_end(&d, o->record);
	str_done(&d.shapes);
	str_done(&d.record);
	return d.worst == FAIL ? EXIT_FAILED : EXIT_DONE;
}

static const struct option_row doctor_options[] = {
	OPT_WORLD, OPT_SPEED, OPT_SECRETS, OPT_JSON,
	{ "answers", 0, N_("FILE"), OPTION_TEXT, OPTION_AT(record),
	  N_("record what Windows servers answer, without names"), NULL },
	{ "windows", 0, N_("USER@HOST"), OPTION_TEXT, OPTION_AT(windows),
	  N_("only test the SSH connection to this Windows machine"), NULL },
	{ "with-job", 0, NULL, OPTION_FLAG, OPTION_AT(with_job),
	  N_("also run and remove a scheduled task there"), NULL },
	{ "account", 0, N_("USER@DOMAIN"), OPTION_TEXT, OPTION_AT(account),
	  N_("also test a task with this account's password"), NULL },
	{ "peer", 0, N_("HOST"), OPTION_TEXT, OPTION_AT(peer),
	  N_("a second machine for that task to call"), NULL },
	{ "confirm", 0, "SHA256:…", OPTION_LIST, OPTION_AT(confirm),
	  N_("trust a new host key with this fingerprint"), NULL },
	{ 0 },
};

const struct verb_entry verb_doctor = {
	.name = "doctor",
	.args = N_("[FILE] [OPTIONS]"),
	.help = N_("check the admin host and SSH access to the nodes"),
	.max_args = 1,
	.options = doctor_options,
	.run = doctor_run,
};
