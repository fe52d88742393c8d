/* Makes the demo's cluster, and plays the scenes that need no answers. */
#include "wizard/demo.h"

#include <stdio.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "engine/action/flow.h"
#include "engine/journal/applied.h"
#include "engine/view/explain.h"
#include "wizard/failover-show.h"

static const struct {
	const char *title, *text;
} scenes[DEMO__COUNT] = {
	{ N_("Watch a failover"),
	  N_("A node loses power. Its VMs restart on the other nodes, and the downtime is "
	     "measured.") },
	{ N_("Run a finished cluster"),
	  N_("Move a VM, create one, or drain a node in the cockpit.") },
	{ N_("Break a cluster yourself"),
	  N_("Pull cables and cut the power in the sandbox, and see what the cluster does.") },
	{ N_("Watch the build"),
	  N_("Three bare machines become a cluster. The demo answers the questions for you.") },
	{ N_("Build it step by step"),
	  N_("Review and apply each chapter yourself. Make up a password when one is asked for.") },
};

const char *
demo_title(enum demo_scene scene)
{
	return _(scenes[scene].title);
}

const char *
demo_text(enum demo_scene scene)
{
	return _(scenes[scene].text);
}

const char *
demo_platform_title(enum platform platform)
{
	return platform == PLATFORM_LINUX ? _("Platform: Linux (change to Hyper-V)")
					  : _("Platform: Hyper-V (change to Linux)");
}

void
demo_platform_switch(struct wizard *w)
{
	w->demo_platform = w->demo_platform == PLATFORM_LINUX ? PLATFORM_HYPERV : PLATFORM_LINUX;
}

/* ---- the copy ---- */

const char *
demo_tutorial(enum platform platform)
{
	return platform == PLATFORM_LINUX ? "etc/tutorial.ini" : "etc/hyperv.ini";
}

char *
demo_lab_file(struct err *err)
{
	CLEANUP(freep) char *example = paths_data(demo_tutorial(PLATFORM_LINUX));
	CLEANUP(freep) char *folder = paths_state("demo", err);
	CLEAN_STR text = STR_INIT(64 * 1024);
	char *path = folder ? xasprintf("%s/lab.ini", folder) : NULL;

	if (!path || !access(path, F_OK))
		return path;
	if (!file_read(example, &text, err) && !file_write(path, text.s, text.len, 0644, err))
		return path;
	free(path);
	return NULL;
}

static const char *
example_of(enum platform platform, bool built)
{
	if (built)
		return platform == PLATFORM_LINUX ? "etc/demo/linux.ini" : "etc/demo/hyperv.ini";
	return demo_tutorial(platform);
}

/* Under a name of its own, so that it shares no journal with a user's copy of the example. */
static int
example_copy_as(const struct services *sv, enum platform platform, const char *file,
		const char *path, struct err *err)
{
	CLEANUP(freep) char *example = paths_data(file);
	CLEAN_STR text = STR_INIT(64 * 1024);
	struct model m;

	if (file_read(example, &text, err) || file_write(path, text.s, text.len, 0644, err))
		return err->code;
	model_init(&m);
	if (!sv->inventory_read(&m, path, note_keep_first, err)) {
		snprintf(m.cluster.name, sizeof m.cluster.name, "demo-%s", platform_id(platform));
		sv->inventory_write(&m, path, err);
	}
	model_done(&m);
	return err->code;
}

static void
action_run(struct workspace *ws, const struct action_request *request)
{
	const struct action_front front = { .ws = ws, .asker.fn = ask_yes };
	const struct operation_hooks hooks = { .done = loop_leave, .ctx = ws->loop };
	struct operation *op = operation_start(&front, request, &hooks);

	loop_run(ws->loop);
	operation_free(op);
}

/* Hyper-V starts each VM where it was created. */
static void
vms_spread(struct workspace *ws)
{
	const struct vm *vm;

	vec_each(vm, &ws->model.vms) {
		struct action_request move = { .type = action_find("move") };

		if (*vm->prefer && request_add_object(&move, vm->name) &&
		    request_set(&move, "to", vm->prefer))
			action_run(ws, &move);
	}
}

static void
cluster_build(struct workspace *ws, struct err *err)
{
	const struct asker asker = { .fn = ask_yes };
	const struct run_opts opts = { .mode = MODE_APPLY, .world = WORLD_SIMULATED,
				       .pins_path = ws->pins };
	const struct sink sink = { journal_event, ws->journal };

	if (workspace_catalog(ws, note_keep_first, err) ||
	    workspace_plan(ws, &(struct selection){ 0 }, note_keep_first, err))
		return;
	struct run *r = run_new(ws->loop, ws->plan, ws->sv, &asker, &opts, &sink, 1);

	run_start(r, loop_leave, ws->loop);
	loop_run(ws->loop);
	if (run_code(r))
		err_set(err, E_STEP, _("the demo's cluster could not be built"));
	run_free(r);
	edits_settle(ws, NULL, 0, false);
	if (!err->code && *ws->model.backup.repository)
		action_run(ws, &(struct action_request){ .type = &action_backup_all });
	if (!err->code && ws->model.cluster.platform == PLATFORM_HYPERV)
		vms_spread(ws);
}

static void
machines_make(const struct services *sv, const char *path, bool built, struct err *err)
{
	struct workspace ws;

	workspace_init(&ws, sv, NULL);
	loop_clock_virtual(ws.loop, 0);
	if (!workspace_read(&ws, path, note_keep_first, err) &&
	    !workspace_world(&ws, WORLD_SIMULATED, err) && !workspace_record(&ws, err)) {
		const struct world_setup setup = { .world = WORLD_SIMULATED,
						   .folder = ws.home.machines, .anew = true };

		unlink(ws.pins);
		edits_forget(&ws);
		journal_era_begin(ws.journal);
		if (!sv->world_open(ws.loop, &ws.model, &setup, err) && built)
			cluster_build(&ws, err);
		sv->world_close();
	}
	workspace_done(&ws);
}

/* The user's own build has a file, and so machines, that no other scene resets. */
static char *
scene_file(enum demo_scene scene, enum platform platform, struct err *err)
{
	CLEANUP(freep) char *folder = paths_state("demo", err);

	if (!folder)
		return NULL;
	return xasprintf("%s/%s%s.ini", folder, scene == DEMO_BUILD ? "" : "scene-",
			 platform_id(platform));
}

char *
demo_begun(enum platform platform)
{
	char *path = scene_file(DEMO_BUILD, platform, &(struct err){ 0 });
	CLEANUP(freep) char *applied = path ? applied_path(path, WORLD_SIMULATED) : NULL;

	if (applied && !access(path, R_OK))
		return path;
	free(path);
	return NULL;
}

char *
demo_prepare(struct wizard *w, enum demo_scene scene, enum platform platform)
{
	struct err err = { 0 };
	char *path = scene_file(scene, platform, &err);
	bool built = scene < DEMO_WATCH_BUILD;
	const char *example = example_of(platform, built);

	wizard_close(w);
	if (path && !example_copy_as(w->setup.sv, platform, example, path, &err))
		machines_make(w->setup.sv, path, built, &err);
	if (!err.code)
		return path;
	wizard_error(w, &err);
	free(path);
	return NULL;
}

/* ---- scenes that play by themselves ---- */

bool
demo_play(struct wizard *w, enum demo_scene scene)
{
	const struct step *power = w->view ? catalog_step(w->ws.catalog, "drill/power") : NULL;

	w->unattended = power && scene == DEMO_FAILOVER;
	if (w->unattended)
		w->unattended = activity_begin(w, power, &(struct drill_args){ 0 });
	else if (w->view && scene == DEMO_WATCH_BUILD)
		w->unattended = wizard_run(w, MODE_APPLY, &(struct selection){ 0 }, NULL);
	if (w->unattended && scene == DEMO_FAILOVER && w->app)
		w->activity->show = failover_show_new(w->activity);
	return w->unattended;
}

bool
demo_answers(const struct wizard *w, const struct ask *question, ask_answer_fn answer, void *ctx)
{
	if (!w->unattended || (w->ws.world != WORLD_SIMULATED && !w->setup.host))
		return false;
	ask_yes(NULL, question, answer, ctx);
	return true;
}
