/* bascule new: surveys bare machines and writes a cluster file for them. */
#include "cli/verb.h"

#include <signal.h>

#include "base/json.h"
#include "base/nls.h"
#include "cli/answers.h"
#include "engine/survey/access.h"
#include "engine/survey/discovery.h"

enum { COLUMNS = 79, LINE_MAX_BYTES = 1 << 20 };

struct newcomer {
	struct session *s;
	struct answers *answers;
	struct access *access; /* with --install-key; else NULL */
	struct discovery *discovery;
	struct err err;
	bool stopping;
};

/* ---- --json ---- */

static void
event_print(const char *event, json_t *take_members)
{
	CLEAN_STR line = STR_INIT(LINE_MAX_BYTES);
	json_t *o = json_pack("{ss}", "event", event);

	json_object_update(o, take_members);
	json_decref(take_members);
	json_stamp(o);
	json_line(&line, o);
	fputs(str_text(&line), stdout);
}

static void
text_member(json_t *o, const char *key, const char *text)
{
	if (text && *text)
		json_put_text(o, key, text, strlen(text));
}

static json_t *
host_json(const struct found_host *h)
{
	static const char *const carriers[] = { "unknown", "none", "up" };
	json_t *nics = json_array();
	json_t *o = json_pack("{sIsIsbso}", "memory", (json_int_t)h->memory, "disk_free",
			      (json_int_t)h->disk_free, "virtualization", h->virtualization,
			      "nics", nics);

	text_member(o, "node", h->name);
	text_member(o, "system", h->system);
	text_member(o, "gateway", h->gateway);
	text_member(o, "dns", h->dns);
	text_member(o, "domain", h->domain);
	text_member(o, "watchdog", h->watchdog);
	text_member(o, "bmc", h->bmc_address);
	for (const struct found_nic *nic = h->nics; nic < h->nics + h->nnics; nic++) {
		json_t *one = json_pack("{sssI}", "link", carriers[nic->carrier], "mbps",
					(json_int_t)nic->mbps);

		text_member(one, "name", nic->name);
		text_member(one, "address", nic->address);
		json_array_append_new(nics, one);
	}
	return o;
}

static void
result_json(const struct findings *f, const struct proposal *p, const char *path)
{
	const struct found_host *h;
	const struct guess *g;
	json_t *o;

	vec_each(h, &f->hosts)
		event_print("surveyed", host_json(h));
	vec_each(g, &p->guesses) {
		o = json_pack("{sb}", "warning", !g->value);
		text_member(o, "key", g->key);
		text_member(o, "value", g->value);
		text_member(o, "reason", g->reason);
		event_print("guess", o);
	}
	o = json_pack("{sb}", "changed", true);
	text_member(o, "path", path);
	event_print("file", o);
}

/* ---- text ---- */

static void
line_print(void *ctx, enum proposal_line kind, const char *text)
{
	(void)ctx;
	(void)kind;
	puts(text);
}

static void
result_print(const struct findings *f, const struct proposal *p, const char *path)
{
	CLEAN_STR words = STR_INIT(LINE_MAX_BYTES);

	if (strpbrk(path, " '\"$&;()*?"))
		str_quote_sh(&words, path);
	else
		str_add(&words, path);
	if (f->world != WORLD_REAL)
		str_addf(&words, " --world=%s", world_id(f->world));
	proposal_describe(p, f, COLUMNS, line_print, NULL);
	putchar('\n');
	printf(_("Wrote %s. Review it, then check the machines and build the cluster:\n"), path);
	printf("  bascule check %s\n  bascule apply %s\n", words.s, words.s);
}

/* ---- the command ---- */

static void
progress_print(void *newcomer, const char *sentence)
{
	if (!((struct newcomer *)newcomer)->s->o->json)
		fprintf(stderr, "%s\n", sentence);
}

static void
survey_done(void *newcomer, const struct err *err)
{
	struct newcomer *n = newcomer;

	n->err = *err;
	loop_stop(n->s->ws.loop);
}

/* The second signal does not wait for the interfaces to be restored. */
static void
stop_asked(void *newcomer)
{
	struct newcomer *n = newcomer;

	if (n->discovery)
		discovery_stop(n->discovery);
	else
		access_stop(n->access);
	answers_cancel(n->answers);
	if (n->stopping || !n->discovery) {
		err_set(&n->err, E_CANCELLED, _("the survey was stopped"));
		loop_stop(n->s->ws.loop);
	}
	n->stopping = true;
}

static int
file_make(struct newcomer *n, const struct options *o)
{
	const struct proposal *p = discovery_proposal(n->discovery);
	CLEANUP(freep) char *path = o->to ? xstrdup(o->to) : xasprintf("%s.ini", p->name);

	if (proposal_write(n->s->ws.sv, p, path, &n->err))
		return err_exit(&n->err);
	(o->json ? result_json : result_print)(discovery_findings(n->discovery), p, path);
	return EXIT_DONE;
}

static void
login_changed(void *newcomer)
{
	struct newcomer *n = newcomer;

	if (!access_is_busy(n->access))
		loop_stop(n->s->ws.loop);
}

/* --install-key. Every failure but the last is printed here. */
static int
keys_install(struct newcomer *n, const struct discovery_request *r, struct ssh_login *ret_logins)
{
	struct loop *loop = n->s->ws.loop;

	n->access = access_new(loop, n->s->ws.sv, &(struct access_setup){
		r->platform, r->asker, true, login_changed, n });
	if (proposal_check_count(r->nhosts, &n->err) ||
	    discovery_portal_check(r->portal, &n->err) ||
	    access_hosts_set(n->access, r->hosts, r->nhosts, &n->err) ||
	    access_connect(n->access, &(struct access_login){ .install_key = true }, &n->err))
		return n->err.code;
	loop_run(loop);
	for (size_t i = 0; i < r->nhosts && n->err.code != E_CANCELLED; i++) {
		const struct access_host *h = access_at(n->access, i);

		ret_logins[i] = h->ssh;
		if (h->state == ACCESS_OK)
			continue;
		if (n->err.code)
			err_print(&n->err);
		n->err = h->err;
		err_prefix(&n->err, "%s", h->name);
	}
	return n->err.code;
}

static int
survey_run(struct newcomer *n, const struct options *o)
{
	const struct asker asker = { .fn = answers_ask, .front = n->answers };
	bool installs = o->install_key && o->world == WORLD_REAL;
	struct ssh_login logins[NODES_MAX];
	const struct discovery_request request = {
		.platform = o->platform < 0 ? PLATFORM_LINUX : (enum platform)o->platform,
		.world = (enum world)o->world, .logins = installs ? logins : NULL,
		.hosts = o->words.at, .nhosts = o->words.n, .portal = o->portal,
		.asker = &asker, .progress = progress_print, .done = survey_done, .ctx = n,
	};
	struct loop *loop = n->s->ws.loop;

	if (o->to && proposal_path_check(o->to, &n->err))
		return err_exit(&n->err);
	loop_signal(loop, SIGINT, stop_asked, n);
	loop_signal(loop, SIGTERM, stop_asked, n);
	if (!installs || !keys_install(n, &request, logins))
		n->discovery = discovery_start(loop, n->s->ws.sv, &request, &n->err);
	if (n->discovery && o->world == WORLD_SIMULATED)
		fprintf(o->json ? stderr : stdout, "(%s)\n", world_sentence(WORLD_SIMULATED));
	if (n->discovery)
		loop_run(loop);
	answers_finish(n->answers);
	int code = err_exit(&n->err);
	/* Whatever else ends a survey is a machine or a portal that gave no answer. */
	if (code == EXIT_FAILED)
		code = EXIT_UNTOLD;
	if (!code)
		code = file_make(n, o);
	discovery_free(n->discovery);
	access_free(n->access);
	return code;
}

static int
new_run(struct session *s, const struct options *o)
{
	const struct answers_spec spec = { .o = o, .tty = session_has_tty() && !o->json,
					   .secret = session_secret, .secret_ctx = s };
	struct newcomer n = { .s = s };

	if (session_secrets(s))
		return EXIT_INPUT;
	n.answers = answers_new(s->ws.loop, &spec);
	int code = survey_run(&n, o);
	answers_free(n.answers);
	if (code)
		err_print(&n.err);
	return code;
}

static const struct option_row new_options[] = {
	{ "portal", 0, N_("ADDRESS"), OPTION_TEXT, OPTION_AT(portal),
	  N_("the iSCSI portal of a NAS (default: a machine serves the LUNs)"), NULL },
	{ "platform", 0, N_("NAME"), OPTION_CHOICE, OPTION_AT(platform),
	  N_("linux or hyperv (default: linux)"), option_platforms },
	{ "install-key", 0, NULL, OPTION_FLAG, OPTION_AT(install_key),
	  N_("first authorize your SSH key for root, with su or sudo"), NULL },
	{ "to", 0, N_("FILE"), OPTION_TEXT, OPTION_AT(to),
	  N_("the new file (default: the cluster's name)"), NULL },
	{ "yes", 'y', NULL, OPTION_FLAG, OPTION_AT(yes),
	  N_("test the cabling without asking"), NULL },
	OPT_CONFIRM, OPT_WORLD, OPT_SPEED, OPT_SECRETS, OPT_JSON,
	{ 0 },
};

const struct verb_entry verb_new = {
	.name = "new",
	.args = N_("[USER@]HOST… [OPTIONS]"),
	.help = N_("survey bare machines and propose a cluster file"),
	.max_args = NODES_MAX,
	.options = new_options,
	.run = new_run,
};
