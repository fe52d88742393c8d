/* "New cluster": see newcluster.h. An answer opens the next question at once, so that keys typed
 * ahead reach it. */
#include "wizard/newcluster.h"

#include "base/nls.h"
#include "base/scriptversion.h"

enum { TEXT_MAX = 8192 };

struct newcluster {
	struct wizard *w;
	struct newcluster_front front;
	enum world world;
	enum platform platform;
	char *hosts, *portal, *path; /* as they were typed last */
	struct err err;              /* why a question is asked again */
	struct discovery *discovery;
	bool surveying;
};

static void
give_up(void *newcluster)
{
	struct newcluster *n = newcluster;

	n->front.done(n->front.ctx, NULL, n->world);
}

/* Giving up frees the flow, so it waits until the question has been closed. */
static void
go_on(struct newcluster *n, bool answered, loop_fn next)
{
	if (answered)
		next(n);
	else
		loop_defer(n->w->loop, give_up, n);
}

static void
text_keep(char **kept, const char *answer)
{
	if (!answer)
		return;
	free(*kept);
	*kept = xstrdup(answer + strspn(answer, " "));
}

/* The last error stands above the question's own text. */
static void
text_ask(struct newcluster *n, const char *title, const char *text, const char *fallback,
	 ask_answer_fn answer)
{
	CLEAN_STR all = STR_INIT(TEXT_MAX);

	if (n->err.code)
		str_addf(&all, "%s. %s\n\n", n->err.what, n->err.hint);
	str_add(&all, text);
	n->err.code = 0;
	ask_put(&n->w->asker, &(struct ask){ .type = ASK_TEXT, .id = "new:text", .title = title,
					     .text = all.s, .fallback = fallback }, answer, n);
}

/* ---- the file ---- */

static void
proposal_offer(void *newcluster)
{
	struct newcluster *n = newcluster;

	n->front.proposed(n->front.ctx);
}

static void
file_make(void *newcluster)
{
	struct newcluster *n = newcluster;

	if (proposal_write(n->w->setup.sv, discovery_proposal(n->discovery), n->path, &n->err))
		newcluster_save(n);
	else
		n->front.done(n->front.ctx, n->path, n->world);
}

static void
path_given(void *newcluster, const char *answer)
{
	struct newcluster *n = newcluster;

	text_keep(&n->path, answer);
	loop_defer(n->w->loop, answer ? file_make : proposal_offer, n);
}

void
newcluster_save(struct newcluster *n)
{
	CLEANUP(freep) char *usual = xasprintf("%s.ini", discovery_proposal(n->discovery)->name);
	CLEANUP(freep) char *text =
		xasprintf(_("Path of the new file (default: %s). Its settings open next."), usual);

	text_ask(n, _("Save the cluster file"), text, usual, path_given);
}

/* ---- the survey ---- */

static void hosts_ask(void *newcluster);

static void
survey_progress(void *newcluster, const char *sentence)
{
	struct newcluster *n = newcluster;

	n->front.line(n->front.ctx, PROPOSAL_TEXT, sentence);
}

static void
survey_done(void *newcluster, const struct err *err)
{
	struct newcluster *n = newcluster;

	n->surveying = false;
	n->err = *err;
	n->w->front->unask(n->w);
	if (err->code) {
		loop_defer(n->w->loop, err->code == E_CANCELLED ? give_up : hosts_ask, n);
		return;
	}
	n->front.line(n->front.ctx, PROPOSAL_TEXT, "");
	proposal_describe(discovery_proposal(n->discovery), discovery_findings(n->discovery),
			  n->front.columns, n->front.line, n->front.ctx);
	proposal_offer(n);
}

static void
survey_begin(void *newcluster)
{
	struct newcluster *n = newcluster;
	CLEANUP(freep) char *words = xstrdup(n->hosts);
	VEC(const char *) hosts = { 0 };

	for (char *rest = words, *word; (word = strsep(&rest, " ,"));)
		if (*word)
			vec_push(&hosts, word);
	discovery_free(n->discovery);
	n->discovery = discovery_start(n->w->loop, n->w->setup.sv, &(struct discovery_request){
		.platform = n->platform, .world = n->world, .hosts = hosts.at, .nhosts = hosts.n,
		.portal = n->portal, .asker = &n->w->asker, .progress = survey_progress,
		.done = survey_done, .ctx = n }, &n->err);
	vec_free(&hosts);
	n->surveying = n->discovery != NULL;
	if (!n->surveying)
		hosts_ask(n);
	else if (n->world == WORLD_SIMULATED)
		n->front.line(n->front.ctx, PROPOSAL_WARNING, world_sentence(n->world));
}

/* ---- the questions, from the last to the first ---- */

static void
portal_given(void *newcluster, const char *answer)
{
	struct newcluster *n = newcluster;

	text_keep(&n->portal, answer);
	go_on(n, answer, survey_begin);
}

static void
portal_ask(void *newcluster)
{
	text_ask(newcluster, _("iSCSI portal"),
		 _("The address of your NAS in the storage network, such as 172.20.7.20. Leave it "
		   "empty if one of the machines is to serve the LUNs, or if they are attached "
		   "by SAS or Fibre Channel."), "", portal_given);
}

static void
hosts_given(void *newcluster, const char *answer)
{
	struct newcluster *n = newcluster;

	text_keep(&n->hosts, answer);
	go_on(n, answer, portal_ask);
}

static void
hosts_ask(void *newcluster)
{
	struct newcluster *n = newcluster;

	text_ask(n, _("SSH addresses"),
		 n->world == WORLD_LAB
			 ? _("The names of the lab's machines, such as: srv-clust hv-1 hv-2")
			 : _("The address of each machine, separated by spaces, such as "
			     "172.20.5.11 172.20.5.12. Write USER@HOST for another user."),
		 n->hosts, hosts_given);
}

static const char *const platform_titles[] = { "Linux (KVM)", "Windows Server (Hyper-V)", NULL };

static void
platform_given(void *newcluster, int index)
{
	struct newcluster *n = newcluster;

	n->platform = index == PLATFORM_HYPERV ? PLATFORM_HYPERV : PLATFORM_LINUX;
	go_on(n, index >= 0, hosts_ask);
}

static void
platform_ask(void *newcluster)
{
	struct newcluster *n = newcluster;

	if (n->world != WORLD_SIMULATED)
		script_version_require();
	ask_choose(&n->w->asker,
		   &(struct ask){ .type = ASK_CHOICE, .id = "new:platform", .title = _("Platform"),
				  .choices = platform_titles, .fallback = platform_titles[0] },
		   platform_given, n);
}

/* The harmless one comes first, as wherever the wizard asks for a world. */
static const struct {
	enum world world;
	const char *title;
} worlds[] = {
	{ WORLD_SIMULATED, N_("A simulated site: no machine is touched") },
	{ WORLD_REAL, N_("My real machines") },
	{ WORLD_LAB, N_("The lab VMs") },
};

static void
world_given(void *newcluster, int index)
{
	struct newcluster *n = newcluster;

	if (index >= 0)
		n->world = worlds[index].world;
	go_on(n, index >= 0, platform_ask);
}

struct newcluster *
newcluster_start(struct wizard *w, const struct newcluster_front *front)
{
	const char *const titles[] = { _(worlds[0].title), _(worlds[1].title), _(worlds[2].title),
				       NULL };
	struct newcluster *n = xcalloc(1, sizeof *n);

	*n = (struct newcluster){ .w = w, .front = *front, .world = WORLD_SIMULATED };
	wizard_close(w);
	if (w->setup.world_given) {
		n->world = w->setup.world;
		platform_ask(n);
		return n;
	}
	ask_choose(&w->asker, &(struct ask){ .type = ASK_CHOICE, .id = "new:world",
					     .title = _("Which machines?"), .choices = titles,
					     .fallback = titles[0] }, world_given, n);
	return n;
}

const struct findings *
newcluster_findings(const struct newcluster *n)
{
	return discovery_findings(n->discovery);
}

bool
newcluster_stop(struct newcluster *n)
{
	if (!n->surveying)
		return false;
	discovery_stop(n->discovery);
	n->w->front->unask(n->w);
	return true;
}

struct newcluster *
newcluster_free(struct newcluster *n)
{
	if (!n)
		return NULL;
	loop_forget(n->w->loop, n);
	discovery_free(n->discovery);
	free(n->hosts);
	free(n->portal);
	free(n->path);
	free(n);
	return NULL;
}
