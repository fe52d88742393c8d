/* How a discovery reaches a machine and runs the survey scripts there. */
#include "engine/survey/discoverypriv.h"

#include "base/nls.h"
#include "base/paths.h"
#include "base/text.h"

/* The first call includes the time that the user takes over host keys and passwords. */
enum { TEXT_MAX = 1 << 20, COMPLAINT_MAX = 8192, CALL_MS = 600 * 1000 };

static int
node_set(struct model *m, struct node *n, const char *id, const char *text, struct err *err)
{
	return text ? field_set(field_find(id), m, n, text, err) : 0;
}

/* A user other than root takes sudo. */
struct node *
discovery_word_parse(struct model *m, const char *word, struct err *err)
{
	CLEANUP(freep) char *copy = xstrdup(word);
	char *host = copy, *name = strchr(host, '=') ? strsep(&host, "=") : NULL;
	char *at = strrchr(host, '@'), *user = at ? host : NULL, *port;
	struct node *n = section_add(m, SECTION_NODE, "");
	char place[NAME_SIZE];

	if (at) {
		*at = '\0';
		host = at + 1;
	}
	str_put(place, sizeof place, host);
	port = strchr(host, ':') == strrchr(host, ':') ? strchr(host, ':') : NULL;
	if (port)
		*port++ = '\0';
	if (node_set(m, n, "node.ssh.host", *host ? host : "?", err) ||
	    node_set(m, n, "node.ssh.port", port, err) ||
	    node_set(m, n, "node.ssh.user", user, err) || node_set(m, n, "node.name", name, err))
		return NULL;
	n->ssh.sudo = user && strcmp(user, "root") != 0 && m->cluster.platform == PLATFORM_LINUX;
	str_put(n->name, sizeof n->name, name ? name : place);
	return n;
}

/* In the lab a bare word is the name of a lab machine. */
int
discovery_host_add(struct discovery *d, const char *word, const struct ssh_login *login,
		   struct err *err)
{
	struct node *n = discovery_word_parse(&d->model, word, err);
	struct found_host *found = vec_add(&d->findings.hosts);
	bool named = strchr(word, '=');

	if (!n)
		return E_INPUT;
	if (login)
		n->ssh = *login;
	if (named || d->req.world == WORLD_LAB)
		str_put(found->name, sizeof found->name, n->name);
	if (!named && d->req.world == WORLD_LAB)
		*n->ssh.host = '\0';
	found->ssh = n->ssh;
	return 0;
}

void
discovery_members_add(struct discovery *d, const struct model *cluster)
{
	struct findings *f = &d->findings;
	const struct target *t;
	const struct node *n;

	f->server = -1;
	vec_each(n, &cluster->nodes) {
		if (n->state != PRESENT || !(n->roles & (ROLE_HYPERVISOR | ROLE_STORAGE)))
			continue;
		struct found_host *found = vec_add(&f->hosts);

		vec_push(&d->model.nodes, *n);
		str_put(found->name, sizeof found->name, n->name);
		found->ssh = n->ssh;
		if (!*n->ssh.host)
			model_node_address(n, found->ssh.host);
		if (!(n->roles & ROLE_HYPERVISOR) && f->server < 0)
			f->server = (int)f->members;
		f->members++;
	}
	vec_each(t, &cluster->targets)
		if (f->server < 0 && !*f->portal && ipv4_parse(t->portal, NULL))
			str_put(f->portal, sizeof f->portal, t->portal);
	d->world_borrowed = true;
}

static int
library_read(struct discovery *d, struct err *err)
{
	static const char *const files[PLATFORM__COUNT][5] = {
		[PLATFORM_LINUX] = { "steps/lib/engine.sh", "steps/lib/network.sh",
				     "steps/lib/ifupdown.sh", "steps/survey/survey.sh" },
		[PLATFORM_HYPERV] = { "steps/lib/content.ps1", "steps/survey/survey.ps1" },
	};

	d->library = STR_INIT(TEXT_MAX);
	/* The token names what the survey leaves on a machine for some seconds. */
	char token[9];
	random_hex(token, 4);
	random_hex(d->nonce, 16);
	str_addf(&d->library, d->req.platform == PLATFORM_LINUX
		 ? "survey_nonce=%s survey_token=%s\nexport LC_ALL=C PATH=$PATH:/usr/sbin:/sbin\n"
		 : "$survey_nonce = '%s'\n$survey_token = '%s'\n", d->nonce, token);
	for (const char *const *file = files[d->req.platform]; *file; file++) {
		CLEANUP(freep) char *path = paths_data(*file);
		CLEAN_STR text = STR_INIT(TEXT_MAX);

		if (file_read(path, &text, err))
			return err->code;
		str_add(&d->library, str_text(&text));
	}
	return 0;
}

static int
lab_overlay(struct discovery *d, struct err *err)
{
	CLEANUP(freep) char *folder = paths_lab(err);
	CLEANUP(freep) char *path = folder ? xasprintf("%s/lab.ini", folder) : NULL;
	const struct node *n;

	if (!path || d->sv->inventory_overlay(&d->model, path, err))
		return err->code;
	vec_each(n, &d->model.nodes) {
		if (*n->ssh.host && *n->ssh.known_hosts)
			continue;
		err_set(err, E_INPUT, _("the lab has no machine '%s'"), n->name);
		if (d->req.platform == PLATFORM_HYPERV)
			err_hint(err, _("Name a machine of the model of Windows as NAME=ADDRESS."));
		return E_INPUT;
	}
	return 0;
}

int
discovery_connect(struct discovery *d, struct err *err)
{
	const struct world_setup setup = { .world = d->req.world };

	if (library_read(d, err) || (d->req.world == WORLD_LAB && lab_overlay(d, err)) ||
	    (!d->world_borrowed && d->sv->world_open(d->loop, &d->model, &setup, err)))
		return err->code;
	d->world_open = !d->world_borrowed;
	for (size_t i = 0; i < d->findings.hosts.n; i++) {
		d->hosts[i] = (struct surveyed){ .d = d, .index = i, .script = STR_INIT(TEXT_MAX),
						 .out = STR_INIT(TEXT_MAX),
						 .complaint = STR_INIT(COMPLAINT_MAX) };
		d->hosts[i].transport = d->sv->connect(d->loop, &d->model, d->req.world,
						       &d->model.nodes.at[i], d->req.asker, err);
		if (!d->hosts[i].transport)
			return err->code;
	}
	return 0;
}

void
discovery_disconnect(struct discovery *d)
{
	d->closing = true;
	for (struct surveyed *s = d->hosts; s < d->hosts + NODES_MAX; s++) {
		if (s->transport)
			s->transport->ops->close(s->transport);
		s->transport = NULL;
		str_done(&s->script);
		str_done(&s->out);
		str_done(&s->complaint);
	}
	if (d->world_open)
		d->sv->world_close();
	d->world_open = false;
	str_done(&d->library);
}

static void
call_output(void *surveyed, int stream, const char *data, size_t n)
{
	struct surveyed *s = surveyed;

	str_addn(stream == 1 ? &s->out : &s->complaint, data, n);
}

static void
rows_take(struct surveyed *s)
{
	CLEANUP(freep) char *mark = xasprintf("@%s row\t", s->d->nonce);

	for (char *rest = s->out.len ? s->out.s : NULL, *line; (line = strsep(&rest, "\r\n"));)
		if (str_starts(line, mark))
			findings_row(&s->d->findings, s->index, line + strlen(mark));
}

/* sh gives the reason last on stderr. PowerShell gives it on stdout, after the rows. */
static void
call_failed(struct surveyed *s, struct err *err)
{
	bool sh = s->d->req.platform == PLATFORM_LINUX;
	CLEAN_STR clean = STR_INIT(COMPLAINT_MAX);
	const char *why = "";

	for (char *rest = sh ? s->complaint.s : s->out.s, *line; (line = strsep(&rest, "\r\n"));)
		if (*line && *line != '@' && (sh || !*why))
			why = line;
	text_clean(&clean, why, strlen(why), false);
	err_set(err, E_REMOTE, _("the survey of %s failed: %s"),
		s->d->model.nodes.at[s->index].name, str_text(&clean));
	err_hint(err, _("Log in as root or an administrator, or as USER@HOST with sudo. For "
			"Windows, choose the platform hyperv."));
}

static void
call_done(void *surveyed, int status, const struct err *link)
{
	struct surveyed *s = surveyed;
	struct discovery *d = s->d;

	if (d->closing)
		return;
	if (!link->code && !status)
		rows_take(s);
	else if (!d->err.code && link->code)
		d->err = *link;
	else if (!d->err.code)
		call_failed(s, &d->err);
	if (!--d->open)
		loop_defer(d->loop, d->next, d);
}

void
discovery_call(struct discovery *d, size_t host, const char *call)
{
	struct surveyed *s = &d->hosts[host];

	str_clear(&s->script);
	str_clear(&s->out);
	str_clear(&s->complaint);
	str_addf(&s->script, "%s%s\n", str_text(&d->library), call);
	d->open++;
	s->transport->ops->exec(s->transport, &(struct exec_req){
		.verb = VERB_CHECK, .nonce = d->nonce, .deadline_ms = CALL_MS,
		.script = s->script.s, .script_len = s->script.len,
		.on_out = call_output, .on_done = call_done, .ctx = s });
}

void
discovery_then(struct discovery *d, loop_fn next)
{
	d->next = next;
	if (!d->open)
		loop_defer(d->loop, next, d);
}
