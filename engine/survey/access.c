/* The hosts of "Add machines", and the answers to their logins' questions: see access.h. */
#include "engine/survey/accesspriv.h"

#include "base/nls.h"
#include "base/paths.h"
#include "base/redact.h"
#include "engine/survey/discovery.h"

enum { TEXT_MAX = 64 * 1024 };

/* ---- questions ---- */

static struct visitor *
visitor_asking(const struct access *a, const char *id, const char *prefix)
{
	struct visitor *const *v;

	vec_each(v, &a->hosts)
		if ((*v)->transport && str_starts(id, prefix) &&
		    !strcmp(id + strlen(prefix), (*v)->alias))
			return *v;
	return NULL;
}

/* The question's text ends with the key's type and fingerprint. Only the key that was shown to the
 * user is accepted. */
static const char *
hostkey_answer(struct visitor *v, const char *text)
{
	const char *key = strstr(text, " SHA256:");

	while (key && key > text && key[-1] != ' ')
		key--;
	if (key && v->visit == VISIT_SCAN)
		str_put(v->host.new_key, sizeof v->host.new_key, key);
	return key && v->host.trusted && !strcmp(key, v->host.new_key) ? "yes" : NULL;
}

/* A second question means that the password was refused. */
static const char *
password_answer(const struct access *a, bool *given)
{
	bool first = !*given;

	*given = true;
	return first && *a->login.password ? a->login.password : NULL;
}

/* Questions about jump hosts and passphrases go to the user. */
static void
question_take(void *access, const struct ask *q, ask_answer_fn answer, void *ctx)
{
	struct access *a = access;
	struct visitor *hostkey = visitor_asking(a, q->id, "hostkey:");
	struct visitor *login = visitor_asking(a, q->id, "secret:login:");
	struct visitor *sudo = visitor_asking(a, q->id, "secret:sudo:");
	struct visitor *code = visitor_asking(a, q->id, "login:prompt:");

	if ((login && (login->visit == VISIT_SCAN || login->visit == VISIT_KEY)) ||
	    (code && code->visit == VISIT_SCAN))
		answer(ctx, NULL);
	else if (a->setup.asks || (!hostkey && !login && !sudo))
		ask_put(a->setup.asker, q, answer, ctx);
	else if (hostkey)
		answer(ctx, hostkey_answer(hostkey, q->text));
	else
		answer(ctx, password_answer(a, login ? &login->password_given : &sudo->sudo_given));
}

/* ---- the hosts ---- */

static void
visitor_free(struct visitor *v)
{
	if (!v)
		return;
	visit_end(v);
	free(v->word);
	free(v);
}

static int
words_parse(struct model *m, const char *const *words, size_t n, struct err *err)
{
	for (size_t i = 0; i < n; i++) {
		const struct node *node = discovery_word_parse(m, words[i], err);

		if (!node)
			return E_INPUT;
		if (model_node(m, node->name) == node)
			continue;
		err_set(err, E_INPUT, _("'%s' is named twice"), node->name);
		err_hint(err, _("Name each machine once."));
		return E_INPUT;
	}
	return 0;
}

/* Takes it out of the list, or makes it. */
static struct visitor *
visitor_take(struct access *a, const char *word, const struct node *node)
{
	struct visitor *v;

	for (size_t i = 0; i < a->hosts.n; i++) {
		v = a->hosts.at[i];
		if (strcmp(v->word, word) != 0)
			continue;
		vec_remove(&a->hosts, i);
		return v;
	}
	v = xcalloc(1, sizeof *v);
	*v = (struct visitor){ .a = a, .word = xstrdup(word), .typed = node->ssh,
			       .host.state = a->setup.asks ? ACCESS_READY : ACCESS_UNSEEN };
	str_put(v->host.name, sizeof v->host.name, node->name);
	return v;
}

int
access_hosts_set(struct access *a, const char *const *words, size_t n, struct err *err)
{
	CLEANUP(model_done) struct model m = { 0 };
	struct visitor *hosts[NODES_MAX], **v;

	model_init(&m);
	m.cluster.platform = a->setup.platform;
	if (n > NODES_MAX)
		return proposal_check_count(n, err);
	if (words_parse(&m, words, n, err))
		return E_INPUT;
	for (size_t i = 0; i < n; i++)
		hosts[i] = visitor_take(a, words[i], &m.nodes.at[i]);
	vec_each(v, &a->hosts)
		visitor_free(*v);
	a->hosts.n = 0;
	for (size_t i = 0; i < n; i++) {
		vec_push(&a->hosts, hosts[i]);
		if (hosts[i]->host.state == ACCESS_UNSEEN)
			visit_scan(hosts[i]);
	}
	return 0;
}

size_t
access_count(const struct access *a)
{
	return a->hosts.n;
}

const struct access_host *
access_at(const struct access *a, size_t i)
{
	return &a->hosts.at[i]->host;
}

size_t
access_count_in(const struct access *a, enum access_state state)
{
	struct visitor *const *v;
	size_t n = 0;

	vec_each(v, &a->hosts)
		n += (*v)->host.state == state;
	return n;
}

bool
access_is_busy(const struct access *a)
{
	return access_count_in(a, ACCESS_SCANNING) || access_count_in(a, ACCESS_BUSY);
}

static bool
is_untrusted(const struct access_host *h)
{
	return *h->new_key && !h->trusted && h->state != ACCESS_OK;
}

void
access_trust(struct access *a, bool trusted)
{
	struct visitor **v;

	vec_each(v, &a->hosts)
		if ((*v)->host.state != ACCESS_SCANNING)
			(*v)->host.trusted = trusted && *(*v)->host.new_key;
}

bool
access_lacks_trust(const struct access *a)
{
	struct visitor *const *v;

	vec_each(v, &a->hosts)
		if (is_untrusted(&(*v)->host))
			return true;
	return false;
}

/* ---- logging in ---- */

static void
logins_begin(struct access *a)
{
	struct visitor **v;

	redact_register(a->login.password);
	redact_register(a->login.root_password);
	vec_each(v, &a->hosts)
		if ((*v)->host.state == ACCESS_BUSY)
			visit_login(*v);
}

static void
root_password_given(void *access, const char *answer)
{
	struct access *a = access;

	str_put(a->login.root_password, sizeof a->login.root_password, answer ? answer : "");
	logins_begin(a);
}

static int
library_read(struct access *a, struct err *err)
{
	static const char *const sh[] = { "steps/survey/access.sh", NULL };
	static const char *const ps[] = { "steps/lib/machine.ps1", "steps/survey/access.ps1",
					  NULL };
	const char *const *names = a->setup.platform == PLATFORM_LINUX ? sh : ps;

	str_clear(&a->library);
	for (const char *const *name = names; *name; name++) {
		CLEANUP(freep) char *path = paths_data(*name);
		CLEAN_STR text = STR_INIT(TEXT_MAX);

		if (file_read(path, &text, err))
			return err->code;
		str_add(&a->library, str_text(&text));
	}
	return 0;
}

int
access_connect(struct access *a, const struct access_login *login, struct err *err)
{
	bool authorizes = false, elevates = false;
	struct visitor **v;

	a->login = *login;
	access_key_find(&a->key);
	vec_each(v, &a->hosts) {
		bool due = (*v)->host.state == ACCESS_READY || (*v)->host.state == ACCESS_FAILED;

		elevates |= due && visit_needs_elevation(*v);
		authorizes |= due && (elevates || a->setup.asks || *login->password);
	}
	str_clear(&a->public_key);
	if (library_read(a, err) ||
	    (authorizes && login->install_key && access_key_read(&a->key, &a->public_key, err)))
		return err->code;
	vec_each(v, &a->hosts)
		if (((*v)->host.state == ACCESS_READY || (*v)->host.state == ACCESS_FAILED) &&
		    !is_untrusted(&(*v)->host))
			(*v)->host.state = ACCESS_BUSY;
	if (a->setup.asks && elevates && login->install_key)
		ask_put(a->setup.asker, &(struct ask){
			.type = ASK_SECRET, .id = "secret:root", .title = _("Root password"),
			.text = _("For su. Leave it empty if the user has sudo.") },
			root_password_given, a);
	else
		logins_begin(a);
	return 0;
}

void
access_stop(struct access *a)
{
	struct visitor **v;

	vec_each(v, &a->hosts) {
		struct access_host *h = &(*v)->host;

		visit_end(*v);
		if (h->state != ACCESS_SCANNING && h->state != ACCESS_BUSY)
			continue;
		h->state = h->state == ACCESS_BUSY ? ACCESS_FAILED : ACCESS_UNSEEN;
		err_set(&h->err, E_CANCELLED, _("cancelled"));
	}
}

struct access *
access_new(struct loop *l, const struct services *sv, const struct access_setup *setup)
{
	struct access *a = xcalloc(1, sizeof *a);

	*a = (struct access){ .loop = l, .sv = sv, .setup = *setup,
			      .asker = { question_take, a, setup->asker->again },
			      .library = STR_INIT(TEXT_MAX), .public_key = STR_INIT(TEXT_MAX) };
	return a;
}

struct access *
access_free(struct access *a)
{
	struct visitor **v;

	if (!a)
		return NULL;
	vec_each(v, &a->hosts)
		visitor_free(*v);
	vec_free(&a->hosts);
	str_done(&a->library);
	str_done(&a->public_key);
	explicit_bzero(&a->login, sizeof a->login);
	free(a);
	return NULL;
}
