/* "Add machines" in sentences. Its questions come like the engine's, while the pages wait. An
 * answer opens the next question at once, so that lines typed ahead reach it. They stand from the
 * last to the first. */
#include "screens/linear/priv.h"

#include "base/nls.h"
#include "base/scriptversion.h"
#include "wizard/newcluster.h"

static void
line_print(void *linear, enum proposal_line kind, const char *text)
{
	(void)kind;
	linear_line(linear, text);
}

static void
flow_end(void *linear)
{
	struct linear *l = linear;
	const struct newcluster *n = l->newcluster;
	CLEANUP(freep) char *path = n && n->path && !n->err.code ? xstrdup(n->path) : NULL;
	enum world world = n ? n->world : WORLD_SIMULATED;

	l->newcluster = newcluster_free(l->newcluster);
	l->waiting = false;
	if (path) {
		recents_add(path, world);
		linear_settings(l, path);
	} else {
		page_show(l);
	}
	linear_resume(l);
}

/* Giving up frees the flow, so it waits until the question has been closed. */
static bool
gives_up(struct linear *l, bool answered)
{
	if (!answered)
		loop_defer(l->w.loop, flow_end, l);
	return !answered;
}

/* An empty line keeps the value. */
static void
text_ask(struct linear *l, const char *title, const char *text, const char *value,
	 ask_answer_fn answer)
{
	CLEANUP(freep) char *heading = xasprintf(value && *value ? "%s [%s]" : "%s", title, value);

	ask_put(&l->w.asker, &(struct ask){ .type = ASK_TEXT, .id = "new:text", .title = heading,
					    .text = text, .fallback = value }, answer, l);
}

static bool
text_take(struct linear *l, char *to, size_t size, const char *answer)
{
	if (answer)
		str_put(to, size, answer + strspn(answer, " "));
	return !gives_up(l, answer);
}

static void
key_given(void *linear, const char *answer)
{
	struct newcluster *n = ((struct linear *)linear)->newcluster;

	n->login.install_key = answer != NULL;
	newcluster_connect(n);
}

static void
user_given(void *linear, const char *answer)
{
	struct linear *l = linear;
	struct newcluster *n = l->newcluster;
	char label[256];

	if (!text_take(l, n->login.user, sizeof n->login.user, answer))
		return;
	access_key_label(n->platform, label, sizeof label);
	ask_put(&l->w.asker, &(struct ask){ .type = ASK_CONFIRM, .class = ASK_REVERSIBLE,
					    .id = "new:key", .title = label }, key_given, l);
}

static void
portal_given(void *linear, const char *answer)
{
	struct linear *l = linear;
	struct newcluster *n = l->newcluster;

	if (!text_take(l, n->portal, sizeof n->portal, answer))
		return;
	if (!n->access)
		return newcluster_connect(n);
	text_ask(l, _("User"), n->platform == PLATFORM_LINUX
		 ? _("The user that Debian's installer created. Empty: root.")
		 : _("An administrator of the machines. Empty: Administrator."),
		 n->login.user, user_given);
}

static void
addresses_given(void *linear, const char *answer)
{
	struct linear *l = linear;
	struct newcluster *n = l->newcluster;

	if (text_take(l, n->addresses, sizeof n->addresses, answer))
		text_ask(l, _("NAS portal"),
			 _("The address of your NAS in the storage network, such as 172.20.7.20. "
			   "Leave it empty if one of the machines is to serve the LUNs, or if they "
			   "are attached by SAS or Fibre Channel."), n->portal, portal_given);
}

static void
name_given(void *linear, const char *answer)
{
	struct linear *l = linear;
	struct newcluster *n = l->newcluster;

	if (text_take(l, n->name, sizeof n->name, answer))
		text_ask(l, _("SSH addresses"), n->world == WORLD_LAB
			 ? _("The names of the lab's machines, such as: srv-clust hv-1 hv-2")
			 : _("The address of each machine, separated by spaces: 172.20.5.11 "
			     "172.20.5.12"),
			 *n->addresses ? n->addresses : NULL, addresses_given);
}

static void
name_ask(struct linear *l)
{
	text_ask(l, _("Cluster name"),
		 _("It also names the new file. Empty: made from the machines' names."),
		 l->newcluster->name, name_given);
}

static void
error_print(const char *host, const struct err *err)
{
	CLEANUP(freep) char *line = xasprintf("%s%s%s. %s", host, *host ? ": " : "", err->what,
					      err->hint);

	linear_say(line);
}

static void
progress_print(void *linear)
{
	struct linear *l = linear;

	if (*l->newcluster->progress)
		linear_line(l, l->newcluster->progress);
	*l->newcluster->progress = '\0';
}

static void
connect_over(void *linear)
{
	struct linear *l = linear;
	struct newcluster *n = l->newcluster;

	if (!n->err.code)
		proposal_describe(discovery_proposal(n->discovery),
				  discovery_findings(n->discovery),
				  LINEAR_COLUMNS, line_print, l);
	if (!n->err.code || n->err.code == E_CANCELLED)
		return flow_end(l);
	if (n->blame != BLAME_HOSTS)
		error_print("", &n->err);
	for (size_t i = 0; n->blame == BLAME_HOSTS && i < access_count(n->access); i++)
		if (access_at(n->access, i)->state != ACCESS_OK)
			error_print(access_at(n->access, i)->name, &access_at(n->access, i)->err);
	name_ask(l);
}

static const char *const platform_titles[] = { "Linux (KVM)", "Windows Server (Hyper-V)", NULL };

static void
platform_given(void *linear, int index)
{
	struct linear *l = linear;
	const struct newcluster_front front = { progress_print, connect_over, l, true };

	if (gives_up(l, index >= 0))
		return;
	l->newcluster = newcluster_new(&l->w, (enum platform)index, l->new_world, &front);
	if (l->new_world == WORLD_SIMULATED)
		linear_line(l, world_sentence(WORLD_SIMULATED));
	name_ask(l);
}

static void
platform_ask(struct linear *l, enum world world)
{
	l->new_world = world;
	if (world != WORLD_SIMULATED)
		script_version_require();
	ask_choose(&l->w.asker,
		   &(struct ask){ .type = ASK_CHOICE, .id = "new:platform", .title = _("Platform"),
				  .choices = platform_titles, .fallback = platform_titles[0] },
		   platform_given, l);
}

static void
world_given(void *linear, int index)
{
	static const enum world worlds[] = { WORLD_SIMULATED, WORLD_REAL, WORLD_LAB };

	if (!gives_up(linear, index >= 0))
		platform_ask(linear, worlds[index]);
}

/* The harmless world comes first, as wherever the wizard asks for one. */
void
linear_new_cluster(struct linear *l)
{
	const char *const titles[] = { _("A simulated site: no machine is touched"),
				       _("My real machines"), _("The lab VMs"), NULL };

	l->waiting = true;
	if (l->w.setup.world_given)
		return platform_ask(l, l->w.setup.world);
	ask_choose(&l->w.asker, &(struct ask){ .type = ASK_CHOICE, .id = "new:world",
					       .title = _("Which machines?"), .choices = titles,
					       .fallback = titles[0] }, world_given, l);
}
