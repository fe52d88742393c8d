/* "Add machines": see newcluster.h. The stages of Connect stand from the last to the first. */
#include "wizard/newcluster.h"

#include "base/nls.h"
#include "base/paths.h"
#include "base/scriptversion.h"
#include "wizard/newnodes.h"
#include "wizard/surveyed.h"

enum { FILE_BYTES = 4 << 20 };

struct words {
	char *text;
	VEC(const char *) all;
};

static void
words_split(struct words *ret, const char *text)
{
	*ret = (struct words){ .text = xstrdup(text) };
	for (char *rest = ret->text, *word; (word = strsep(&rest, " ,"));)
		if (*word)
			vec_push(&ret->all, word);
}

static void
words_done(struct words *words)
{
	vec_free(&words->all);
	free(words->text);
}

static void
over_tell(void *newcluster)
{
	struct newcluster *n = newcluster;

	n->stage = NEW_IDLE;
	n->front.over(n->front.ctx);
}

static void
finish(struct newcluster *n, enum newcluster_blame blame)
{
	n->blame = n->err.code ? blame : BLAME_NONE;
	n->stage = NEW_IDLE;
	loop_defer(n->w->loop, over_tell, n);
}

static void
progress_set(void *newcluster, const char *sentence)
{
	struct newcluster *n = newcluster;

	str_put(n->progress, sizeof n->progress, sentence);
	n->front.changed(n->front.ctx);
}

/* ---- the survey and the file ---- */

static int
path_check(const char *name, struct err *err)
{
	CLEANUP(freep) char *path = xasprintf("%s.ini", name);

	if (!proposal_path_check(path, err))
		return 0;
	err_hint(err, _("Choose another cluster name, or start bascule in another directory."));
	return E_INPUT;
}

static void
survey_done(void *newcluster, const struct err *err)
{
	struct newcluster *n = newcluster;
	const struct proposal *p = discovery_proposal(n->discovery);
	const struct services *sv = n->w->setup.sv;

	n->err = *err;
	n->w->front->unask(n->w);
	if (n->err.code)
		return finish(n, BLAME_NONE);
	if (!n->adds && path_check(p->name, &n->err))
		return finish(n, BLAME_NAME);
	free(n->path);
	n->path = n->adds ? xstrdup(n->w->ws.path) : xasprintf("%s.ini", p->name);
	str_clear(&n->before);
	if (n->adds ? !file_read(n->path, &n->before, &n->err) &&
			      !new_nodes_write(sv, n->discovery, n->path, &n->err)
		    : !proposal_write(sv, p, n->path, &n->err))
		surveyed_keep(n->w, n->path, n->discovery);
	finish(n, BLAME_NONE);
}

static void
survey_begin(struct newcluster *n)
{
	CLEANUP(words_done) struct words words;
	VEC(struct ssh_login) logins = { 0 };
	enum cabling_test cabling = n->test_cabling ? CABLING_TEST : CABLING_SKIP;

	words_split(&words, n->addresses);
	for (size_t i = 0; n->access && i < access_count(n->access); i++)
		vec_push(&logins, access_at(n->access, i)->ssh);
	n->stage = NEW_SURVEY;
	discovery_free(n->discovery);
	n->discovery = discovery_start(n->w->loop, n->w->setup.sv, &(struct discovery_request){
		.platform = n->platform, .world = n->world, .hosts = words.all.at,
		.nhosts = words.all.n, .logins = logins.at, .name = n->name,
		.cluster = n->adds ? &n->w->ws.model : NULL,
		.cabling = n->front.asks ? CABLING_ASK : cabling, .portal = n->portal,
		.portal_may_fail = true, .asker = &n->w->asker, .progress = progress_set,
		.done = survey_done, .ctx = n }, &n->err);
	vec_free(&logins);
	if (!n->discovery)
		finish(n, BLAME_ADDRESSES);
}

/* ---- the logins ---- */

static void
logins_over(struct newcluster *n)
{
	if (access_count_in(n->access, ACCESS_OK) == access_count(n->access))
		return survey_begin(n);
	err_set(&n->err, E_AUTH, _("a login has failed"));
	finish(n, BLAME_HOSTS);
}

static void
logins_begin(struct newcluster *n)
{
	if (access_lacks_trust(n->access)) {
		err_set(&n->err, E_HOSTKEY, _("the host keys are not trusted yet"));
		err_hint(&n->err, _("Compare them with 'ssh-keygen -lf %s' on each machine, then "
				    "tick Trust with Space."), n->platform == PLATFORM_LINUX
			 ? "/etc/ssh/ssh_host_ed25519_key.pub"
			 : "C:\\ProgramData\\ssh\\ssh_host_ed25519_key.pub");
		return finish(n, BLAME_TRUST);
	}
	n->stage = NEW_LOGINS;
	if (access_connect(n->access, &n->login, &n->err))
		return finish(n, BLAME_LOGIN);
	progress_set(n, _("Logging in."));
	if (!access_is_busy(n->access))
		logins_over(n);
}

static void
access_changed(void *newcluster)
{
	struct newcluster *n = newcluster;

	if (n->stage == NEW_KEYS && !access_is_busy(n->access))
		logins_begin(n);
	else if (n->stage == NEW_LOGINS && !access_is_busy(n->access))
		logins_over(n);
	n->front.changed(n->front.ctx);
}

/* ---- the values ---- */

void
newcluster_scan(struct newcluster *n)
{
	CLEANUP(words_done) struct words words;

	words_split(&words, n->addresses);
	n->err = (struct err){ 0 };
	if (n->access)
		access_hosts_set(n->access, words.all.at, words.all.n, &n->err);
	n->blame = n->err.code ? BLAME_ADDRESSES : BLAME_NONE;
}

static int
count_check(const struct newcluster *n, struct err *err)
{
	CLEANUP(words_done) struct words words;

	words_split(&words, n->addresses);
	if (!n->adds)
		return proposal_check_count(words.all.n, err);
	if (words.all.n)
		return proposal_check_count(n->w->ws.model.nodes.n + words.all.n, err);
	err_set(err, E_INPUT, _("no machine is named"));
	err_hint(err, _("Give the SSH address of each, separated by spaces."));
	return E_INPUT;
}

static enum newcluster_blame
values_check(struct newcluster *n)
{
	CLEANUP(model_done) struct model m = { 0 };

	model_init(&m);
	m.cluster.platform = n->platform;
	if (*n->name && (field_set(field_find("cluster.name"), &m, &m.cluster, n->name, &n->err) ||
			 path_check(n->name, &n->err)))
		return BLAME_NAME;
	if (count_check(n, &n->err))
		return BLAME_ADDRESSES;
	if (discovery_portal_check(n->portal, &n->err))
		return BLAME_PORTAL;
	if (field_set(field_find("node.ssh.user"), &m, section_add(&m, SECTION_NODE, ""),
		      n->login.user, &n->err))
		return BLAME_LOGIN;
	newcluster_scan(n);
	return n->blame;
}

void
newcluster_connect(struct newcluster *n)
{
	n->err = (struct err){ 0 };
	loop_forget(n->w->loop, n);
	enum newcluster_blame blame = values_check(n);

	if (blame)
		return finish(n, blame);
	if (!n->access)
		return survey_begin(n);
	n->stage = NEW_KEYS;
	if (access_is_busy(n->access))
		progress_set(n, _("Reading the host keys."));
	else
		logins_begin(n);
}

bool
newcluster_stop(struct newcluster *n)
{
	if (n->stage == NEW_IDLE)
		return false;
	if (n->stage == NEW_SURVEY) {
		discovery_stop(n->discovery);
	} else {
		access_stop(n->access);
		err_set(&n->err, E_CANCELLED, _("the login was stopped"));
		finish(n, BLAME_NONE);
	}
	n->w->front->unask(n->w);
	return true;
}

static struct newcluster *
flow_new(struct wizard *w, enum platform platform, enum world world,
	 const struct newcluster_front *front)
{
	struct newcluster *n = xcalloc(1, sizeof *n);

	*n = (struct newcluster){ .w = w, .front = *front, .platform = platform, .world = world,
				  .login.install_key = true, .test_cabling = true,
				  .before = STR_INIT(FILE_BYTES) };
	if (world != WORLD_SIMULATED)
		script_version_require();
	if (world == WORLD_REAL)
		n->access = access_new(w->loop, w->setup.sv, &(struct access_setup){
			platform, &w->asker, front->asks, access_changed, n });
	return n;
}

struct newcluster *
newcluster_new(struct wizard *w, enum platform platform, enum world world,
	       const struct newcluster_front *front)
{
	wizard_close(w);
	return flow_new(w, platform, world, front);
}

struct newcluster *
newcluster_add(struct wizard *w, const struct newcluster_front *front)
{
	struct newcluster *n = flow_new(w, w->ws.model.cluster.platform, w->ws.world, front);

	n->adds = true;
	return n;
}

struct newcluster *
newcluster_free(struct newcluster *n)
{
	if (!n)
		return NULL;
	loop_forget(n->w->loop, n);
	discovery_free(n->discovery);
	access_free(n->access);
	free(n->path);
	str_done(&n->before);
	explicit_bzero(&n->login, sizeof n->login);
	free(n);
	return NULL;
}
