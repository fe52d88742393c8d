/* bascule adopt: asks the machines of a cluster that is there, and writes its cluster file. */
#include "cli/verb.h"

#include <signal.h>
#include <sys/stat.h>

#include "base/nls.h"
#include "base/paths.h"
#include "base/text.h"
#include "cli/adopt-file.h"
#include "cli/answers.h"
#include "cli/session.h"
#include "engine/survey/adopt.h"
#include "engine/view/advice.h"

enum { TEXT_MAX = 4 << 20, LEFT_MAX = 64 << 10, COMPLAINT_MAX = 8192, SURVEY_MS = 600000, LEFT_COLUMNS = 74 };

struct inquiry {
	struct adopting *a;
	const struct node *node;
	struct survey *survey;
	struct transport *transport;
	struct str out, complaint;
	char nonce[33];
};

struct adopting {
	struct session *s; /* its model: the machines as they were typed */
	struct survey surveys[NODES_MAX];
	size_t open;
	int code;
};

/* [USER@]HOST[:PORT]; who is not root becomes it by sudo. */
static int
machine_add(struct model *m, const char *word, struct err *err)
{
	CLEANUP(freep) char *user = xstrdup(word);
	char *at = strrchr(user, '@'), *host = at ? at + 1 : user;
	char *port = strchr(host, ':') == strrchr(host, ':') ? strchr(host, ':') : NULL;
	struct node *n;

	if (at)
		*at = '\0';
	if (port)
		*port++ = '\0';
	n = section_add(m, SECTION_NODE, host);
	n->ssh.sudo = at && strcmp(user, "root") != 0 && m->cluster.platform == PLATFORM_LINUX;
	return field_set(field_find("node.ssh.host"), m, n, *host ? host : "?", err) ||
	       field_set(field_find("node.ssh.port"), m, n, port ? port : "", err) ||
	       field_set(field_find("node.ssh.user"), m, n, at ? user : "", err);
}

/* In the lab a name is a practice machine's or nobody's, and the file does not say how it is reached. */
static int
machines_add(struct adopting *a, const struct options *o, struct err *err)
{
	struct model *m = &a->s->ws.model;

	if (!o->words.n) {
		err_set(err, E_INPUT, _("name the nodes of the cluster"));
		err_hint(err, _("For example: bascule adopt hv-1 admin@hv-2"));
		return E_INPUT;
	}
	if (o->platform == PLATFORM_HYPERV)
		m->cluster.platform = PLATFORM_HYPERV;
	for (size_t i = 0; i < o->words.n; i++) {
		if (machine_add(m, o->words.at[i], err))
			return E_INPUT;
		if (o->world == WORLD_LAB)
			m->nodes.at[i].ssh = (struct ssh_login){ .port = 22 };
		a->surveys[i].ssh = m->nodes.at[i].ssh;
	}
	if (workspace_world(&a->s->ws, (enum world)o->world, err))
		return err->code;
	for (size_t i = 0; i < m->nodes.n; i++)
		if (!*m->nodes.at[i].ssh.host)
			return err_set(err, E_INPUT, _("the lab has no machine '%s'"), m->nodes.at[i].name);
	return a->s->ws.sv->world_open(a->s->ws.loop, m,
				       &(struct world_setup){ .world = a->s->ws.world }, err);
}

/* ---- asking ---- */

static const char *
last_line(struct str *text)
{
	while (text->len && strchr("\r\n", text->s[text->len - 1]))
		text->s[--text->len] = '\0';
	return strchr(str_text(text), '\n') ? strrchr(text->s, '\n') + 1 : str_text(text);
}

static void
inquiry_output(void *ctx, int stream, const char *data, size_t n)
{
	struct inquiry *q = ctx;

	str_addn(stream == 1 ? &q->out : &q->complaint, data, n);
}

static void
inquiry_done(void *ctx, int status, const struct err *link)
{
	struct inquiry *q = ctx;
	const char *line = last_line(&q->out);
	struct err err = *link;

	if (!err.code && (status || !(q->survey->told = json_parse(line, strlen(line), &err)))) {
		err_set(&err, E_REMOTE, _("cannot read the configuration of %s: %s"), q->node->name,
			last_line(&q->complaint));
		err_hint(&err, q->a->s->ws.model.cluster.platform == PLATFORM_HYPERV
			 ? _("Log in as an administrator. The node needs the PowerShell modules FailoverClusters and Hyper-V.")
			 : _("The node needs python3, and a root login or USER@NODE with sudo. For Windows, add --platform=hyperv."));
	}
	if (err.code && q->a->code != EXIT_STOPPED) {
		err_print(&err);
		q->a->code = EXIT_UNTOLD;
	}
	if (!--q->a->open)
		loop_stop(q->a->s->ws.loop);
}

static void
inquiry_begin(struct inquiry *q, const struct str *script, const struct asker *asker)
{
	const struct workspace *ws = &q->a->s->ws;
	struct err err = { 0 };

	q->out = STR_INIT(TEXT_MAX);
	q->complaint = STR_INIT(COMPLAINT_MAX);
	random_hex(q->nonce, 16);
	q->transport = ws->sv->connect(ws->loop, &ws->model, ws->world, q->node, asker, &err);
	if (!q->transport)
		return inquiry_done(q, 0, &err);
	q->transport->ops->exec(q->transport, &(struct exec_req){
		.verb = VERB_CHECK, .nonce = q->nonce, .script = script->s, .script_len = script->len,
		.deadline_ms = SURVEY_MS, .on_out = inquiry_output, .on_done = inquiry_done, .ctx = q });
}

static void
stop_asked(void *ctx)
{
	struct adopting *a = ctx;

	a->code = EXIT_STOPPED;
	loop_stop(a->s->ws.loop);
}

/* The files of steps/adopt/, each after those that it imports. */
static const char *const modules[] = {
	"host", "cib", "disks", "guests", "resources", "networks", "survey",
};

static bool
imports_module(const char *line)
{
	for (size_t i = 0; i < sizeof modules / sizeof *modules; i++) {
		CLEANUP(freep) char *start = xasprintf("from %s import ", modules[i]);

		if (str_starts(line, start))
			return true;
	}
	return false;
}

/* Joins them into one program, since nothing is installed on the nodes. */
static int
program_read(struct str *program, struct err *err)
{
	for (size_t i = 0; i < sizeof modules / sizeof *modules; i++) {
		CLEANUP(freep) char *name = xasprintf("steps/adopt/%s.py", modules[i]);
		CLEANUP(freep) char *path = paths_data(name);
		CLEAN_STR text = STR_INIT(TEXT_MAX);

		if (file_read(path, &text, err))
			return err->code;
		for (char *rest = text.s, *line; (line = strsep(&rest, "\n"));)
			if (!imports_module(line))
				str_addf(program, "%s\n", line);
	}
	return 0;
}

static int
linux_script(struct str *script, struct err *err)
{
	CLEAN_STR program = STR_INIT(TEXT_MAX);

	if (program_read(&program, err))
		return err->code;
	str_add(script, "[ \"$(id -u)\" = 0 ] || { id >&2; exit 1; }\n"
			"LC_ALL=C.UTF-8 PATH=$PATH:/usr/sbin:/sbin python3 -I -c ");
	str_quote_sh(script, str_text(&program));
	return 0;
}

static int
windows_script(struct str *script, struct err *err)
{
	static const char *const parts[] = { "lib/engine", "lib/system", "lib/cluster", "lib/lun",
					     "lib/clusterdisk", "lib/vm", "adopt/survey" };

	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
		CLEANUP(freep) char *name = xasprintf("steps/%s.ps1", parts[i]);
		CLEANUP(freep) char *path = paths_data(name);
		CLEAN_STR text = STR_INIT(TEXT_MAX);

		if (file_read(path, &text, err))
			return err->code;
		str_add(script, str_text(&text));
	}
	return 0;
}

static int
machines_ask(struct adopting *a, struct err *err)
{
	CLEAN_STR script = STR_INIT(TEXT_MAX);
	struct answers_spec spec = { .o = a->s->o, .tty = session_has_tty(),
				     .secret = session_secret, .secret_ctx = a->s };
	const struct workspace *ws = &a->s->ws;
	struct inquiry inquiries[NODES_MAX];
	struct asker asker = { .fn = answers_ask };

	if (ws->world == WORLD_SIMULATED) {
		printf("(%s)\n", world_sentence(WORLD_SIMULATED));
		str_add(&script, SURVEY_SIMULATED);
	} else if (ws->model.cluster.platform == PLATFORM_HYPERV ? windows_script(&script, err)
								 : linux_script(&script, err)) {
		return err->code;
	}
	asker.front = answers_new(ws->loop, &spec);
	loop_signal(ws->loop, SIGINT, stop_asked, a);
	a->open = ws->model.nodes.n;
	for (size_t i = 0; i < ws->model.nodes.n; i++) {
		inquiries[i] = (struct inquiry){ .a = a, .node = &ws->model.nodes.at[i], .survey = &a->surveys[i] };
		inquiry_begin(&inquiries[i], &script, &asker);
	}
	if (a->open)
		loop_run(ws->loop);
	if (a->code == EXIT_STOPPED)
		answers_cancel(asker.front);
	else
		answers_finish(asker.front);
	for (size_t i = 0; i < ws->model.nodes.n; i++) {
		if (inquiries[i].transport)
			inquiries[i].transport->ops->close(inquiries[i].transport);
		str_done(&inquiries[i].out);
		str_done(&inquiries[i].complaint);
	}
	answers_free(asker.front);
	return 0;
}

/* ---- the file ---- */

struct listing {
	struct str *out;
	const char *margin;
	bool begun;
};

static void
listing_line(void *ctx, const char *text)
{
	struct listing *l = ctx;

	str_addf(l->out, "%s%s%s\n", l->margin, l->begun ? "    " : "  ", text);
	l->begun = true;
}

static void
left_add(struct str *out, const char *margin, const char *left)
{
	CLEANUP(freep) char *lines = xstrdup(left);

	if (*left)
		str_addf(out, "%s%s\n", margin, _("Not recognized, and left unchanged:"));
	for (char *rest = lines, *line; (line = strsep(&rest, "\n")) && *line;)
		text_wrap(line, LEFT_COLUMNS, listing_line, &(struct listing){ out, margin, false });
}

static void
result_print(const struct options *o, const struct model *m, const char *path, const char *left)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	left_add(&text, "", left);
	printf(_("%s is described in %s. No machine was changed.\n"), m->cluster.name, path);
	printf(_("Nodes: %zu. VMs: %zu. LUNs: %zu. Networks: %zu.\n"),
	       model_count_role(m, ROLE_HYPERVISOR), m->vms.n, m->luns.n, m->networks.n);
	printf("\n%s%s", str_text(&text), text.len ? "\n" : "");
	printf(_("Next, compare it with what bascule would build, see the report, or run drills:\n"));
	advice_set_cluster(path, (enum world)o->world, false);
	advice_print(stdout, "  bascule check\n  bascule report\n  bascule drill\n");
}

static int
path_check(const char *path, struct err *err)
{
	struct stat st;

	if (!path || lstat(path, &st))
		return 0;
	err_set(err, E_INPUT, _("'%s' already exists"), path);
	err_hint(err, _("Choose another file with --to=FILE."));
	return E_INPUT;
}

/* `adopted` comes first: the names after it may be such as only other tools give. */
static int
file_make(const struct adopting *a, struct model *m, struct str *left, struct err *err)
{
	CLEANUP(freep) char *path = a->s->o->to ? xstrdup(a->s->o->to) : xasprintf("%s.ini", m->cluster.name);
	CLEAN_STR head = STR_INIT(TEXT_MAX);

	str_addf(&head, "# %s\n",
		 _("Generated by 'bascule adopt' from an existing cluster. See bascule-cluster-file(5)."));
	left_add(&head, "# ", str_text(left));
	str_add(&head, "\n[cluster]\nadopted = yes\n");
	if (m->cluster.platform == PLATFORM_HYPERV)
		str_add(&head, "platform = hyperv\n");
	model_set_source(m, head.s, head.len);
	if (path_check(path, err) || adopt_file_write(a->s->ws.sv, m, path, left, err))
		return err->code;
	result_print(a->s->o, m, path, str_text(left));
	return 0;
}

static int
adopt(struct adopting *a)
{
	CLEAN_STR left = STR_INIT(LEFT_MAX);
	struct err err = { 0 };
	struct model found;

	model_init(&found);
	if (a->s->o->platform == PLATFORM_HYPERV) {
		found.cluster.platform = PLATFORM_HYPERV;
		section_defaults(&found, SECTION_HYPERVISOR, &found.hypervisor);
	}
	if (path_check(a->s->o->to, &err) || machines_add(a, a->s->o, &err) || machines_ask(a, &err) ||
	    (!a->code && (model_adopt(&found, a->surveys, a->s->ws.model.nodes.n, &left, &err) ||
			  file_make(a, &found, &left, &err)))) {
		err_print(&err);
		a->code = err_exit(&err);
	}
	a->s->ws.sv->world_close();
	if (a->code)
		fprintf(stderr, _("Nothing was done.\n"));
	model_done(&found);
	return a->code;
}

static int
adopt_run(struct session *s, const struct options *o)
{
	struct adopting a = { .s = s };
	int code = session_secrets(s) ? EXIT_INPUT : adopt(&a);

	(void)o;
	for (size_t i = 0; i < NODES_MAX; i++)
		json_decref(a.surveys[i].told);
	return code;
}

static const struct option_row adopt_options[] = {
	OPT_SECRETS, OPT_WORLD,
	{ "platform", 0, N_("NAME"), OPTION_CHOICE, OPTION_AT(platform),
	  N_("linux (default) or hyperv"), option_platforms },
	{ "to", 0, N_("FILE"), OPTION_TEXT, OPTION_AT(to),
	  N_("file to create (default: named after the cluster)"), NULL },
	{ 0 },
};

const struct verb_entry verb_adopt = {
	.name = "adopt",
	.args = N_("[USER@]NODE… [OPTIONS]"),
	.help = N_("write a cluster file for an existing cluster"),
	.max_args = NODES_MAX,
	.options = adopt_options,
	.run = adopt_run,
};
