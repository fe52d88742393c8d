/* A rolling update in the simulated world. The line "mark update-NODE TEXT" stands for the node's
 * list: TEXT is "fetched", or the number of the boot in which it was installed. A node has
 * updates until its line "version" says that they are installed. */
#include <stdio.h>
#include <string.h>
#include "backends/sim/siminner.h"
#include "base/wall.h"

enum { WAITED_S = 2 * 86400 };

static const char updated[] = "updated";

static const char *const packages[PLATFORM__COUNT][4] = {
	[PLATFORM_LINUX] = { "linux-image-amd64\t6.1.1-1\t6.1.2-1", "openssl\t3.0.1-1\t3.0.2-1",
			     "pacemaker\t2.1.5-1\t2.1.5-2" },
	[PLATFORM_HYPERV] = { "Cumulative Update (simulated)\t-\tKB0000001" },
};

static bool
step_is(const struct task *t, const char *name)
{
	return !strcmp(t->step->name, name);
}

static void
boot_text(const struct exec *e, char out[16])
{
	snprintf(out, 16, "%u", sim_world_boots(&e->on->sim->world, e->on->name));
}

static char *
mark_of(const struct exec *e)
{
	return xasprintf("update-%s", e->on->name);
}

static const char *
state_of(const struct exec *e)
{
	CLEANUP(freep) char *mark = mark_of(e);
	const char *text = sim_world_get(&e->on->sim->world, "mark", mark);
	char boot[16];

	boot_text(e, boot);
	if (!text || word_in("fetched begun", text))
		return text ? text : "none";
	return strcmp(text, boot) ? "restarted" : "installed";
}

static bool
asks_reboot(const struct task *t)
{
	return t->action && t->action->option && !strcmp(t->action->option, "reboot");
}

static bool
is_current(const struct exec *e)
{
	const char *version = sim_world_get(&e->on->sim->world, "version", e->on->name);

	return version && !strcmp(version, updated);
}

static void
list_print(struct exec *e, const struct task *t, const char *state)
{
	CLEANUP(freep) char *reboot = xasprintf("reboot-%s", e->on->name);
	const struct sim *s = e->on->sim;
	bool empty = !strcmp(state, "none") || (is_current(e) && !strcmp(state, "fetched"));

	if (asks_reboot(t) || sim_world_get(&s->world, "mark", reboot)) {
		exec_say(e, "@%s row\tpackage\t(reboot)\t-\t-", e->req.nonce);
		empty = true;
	}
	for (const char *const *p = packages[s->model->cluster.platform]; *p && !empty; p++)
		exec_say(e, "@%s row\tpackage\t%s", e->req.nonce, *p);
	exec_say(e, "@%s row\tupdate\t%s", e->req.nonce, state);
}

bool
simupdate_has(const struct task *t)
{
	return t->step->sim_rows && !strcmp(t->step->sim_rows, "update");
}

bool
simupdate_check(struct exec *e, const struct task *t)
{
	const char *state = state_of(e);

	if (step_is(t, "fetch"))
		return strcmp(state, "none") != 0;
	if (step_is(t, "install"))
		return word_in("installed restarted", state);
	if (step_is(t, "restart"))
		return !strcmp(state, "restarted");
	if (step_is(t, "forget"))
		return !strcmp(state, "none");
	list_print(e, t, t->action && t->action->option ? "fetched" : state);
	return true;
}

void
simupdate_apply(struct exec *e, const struct task *t)
{
	struct sim_world *w = &e->on->sim->world;
	CLEANUP(freep) char *mark = mark_of(e), *reboot = xasprintf("reboot-%s", e->on->name);
	char boot[16];

	boot_text(e, boot);
	if (step_is(t, "fetch") || step_is(t, "forget")) {
		sim_world_set(w, "mark", mark, step_is(t, "fetch") ? "fetched" : NULL);
		sim_world_set(w, "mark", reboot, asks_reboot(t) ? "yes" : NULL);
	}
	if (!step_is(t, "install"))
		return;
	sim_world_set(w, "mark", mark, boot);
	if (!sim_world_get(w, "mark", reboot))
		sim_world_set(w, "version", e->on->name, updated);
	if (e->on->node->roles & ROLE_HYPERVISOR)
		sim_world_put(w, "outside", e->on->name, true);
}

void
simupdate_failed(struct exec *e, const struct task *t)
{
	CLEANUP(freep) char *mark = mark_of(e);

	if (step_is(t, "install"))
		sim_world_set(&e->on->sim->world, "mark", mark, "begun");
}

void
simupdate_status(struct exec *e)
{
	long long now = wall_now();
	int count = 0;

	while (!is_current(e) && packages[e->on->sim->model->cluster.platform][count])
		count++;
	exec_say(e, "@%s row\tupdates\t%d\t%lld\t%lld\t%lld", e->req.nonce, count,
		 count ? now - WAITED_S : 0, strcmp(state_of(e), "installed") ? 0 : now, now);
	if ((e->on->node->roles & ROLE_HYPERVISOR) && !word_in("none fetched", state_of(e)))
		exec_say(e, "@%s row\tlocal\tupdate\t%s", e->req.nonce, e->on->name);
}
