/* `bascule probe` in the simulated world. The simulation has no iSCSI; it knows which tasks are
 * done. A silent check finds out which LUNs exist and which are formatted. */
#include "cli/probesim.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/model/target.h"
#include "engine/plan/values.h"
#include "engine/run/run.h"

static void
check_over(void *loop, int code)
{
	(void)code;
	loop_stop(loop);
}

static void
decline(void *front, const struct ask *question, ask_answer_fn answer, void *ctx)
{
	(void)front;
	(void)question;
	answer(ctx, NULL);
}

/* The finished task that gives this fact about the LUN, or NULL. */
static const struct task *
task_done(const struct plan *p, const char *fact, const struct lun *lun)
{
	struct task **t;

	vec_each(t, &p->tasks)
		if ((*t)->lun == lun && (*t)->state == TASK_OK && task_gives(*t, fact))
			return *t;
	return NULL;
}

static void
lun_add(struct probe_target *to, struct run *run, const struct lun *lun)
{
	const struct plan *p = run_plan(run);
	const struct task *probed = task_done(p, "lun.probed", lun);
	CLEAN_STR key = STR_INIT(256);

	if (!probed)
		return;
	struct probe_lun *l = vec_add(&to->luns);
	l->number = lun->number;
	l->size_bytes = lun->size;
	l->block_size = l->physical_size = 512;
	l->pr.known = l->pr.supported = true;
	l->seen.head_read = l->seen.tail_read = l->seen.searched = true;
	l->seen.bytes_read = 2 * PROBE_WINDOW;
	str_put(l->vendor, sizeof l->vendor, "SIMULATED");
	values_key("lun.wwid", probed, &key);
	const char *wwid = values_get(run_values(run), str_text(&key));
	snprintf(l->wwid, sizeof l->wwid, "%s%s", wwid ? "naa." : "", wwid ? wwid : "");
	if (task_done(p, "lun.formatted", lun)) {
		const char *on_linux = lun->use == LUN_QUORUM ? "sbd" : "gfs2";

		str_put(l->signs[l->nsigns++].kind, sizeof l->signs->kind,
			p->model->cluster.platform == PLATFORM_LINUX ? on_linux : "gpt");
	}
	l->verdict = lun_verdict(l);
}

static void
target_add(struct probe_result *r, struct run *run, const struct target *target)
{
	struct probe_target found = { 0 };
	const struct lun *lun;

	vec_each(lun, &run_plan(run)->model->luns)
		if (!strcmp(lun->target, target->name))
			lun_add(&found, run, lun);
	str_put(found.iqn, sizeof found.iqn, target->iqn);
	if (found.luns.n)
		vec_push(&r->targets, found);
}

int
probe_simulate(struct session *s, const char *host, int port, const char *iqn,
	       struct probe_result *r, struct err *err)
{
	struct workspace *ws = &s->ws;
	const struct world_setup setup = {
		.world = WORLD_SIMULATED,
		.folder = ws->home.machines,
		.catalog = ws->catalog,
	};
	const struct run_opts opts = { .mode = MODE_CHECK, .world = WORLD_SIMULATED };
	const struct asker asker = { .fn = decline };
	const struct target *target;

	snprintf(r->portal, sizeof r->portal, "%s:%d", host, port);
	if (ws->sv->world_open(ws->loop, &ws->model, &setup, err))
		return err->code;
	loop_clock_virtual(ws->loop, 0);
	struct run *run = run_new(ws->loop, ws->plan, ws->sv, &asker, &opts, NULL, 0);
	run_start(run, check_over, ws->loop);
	loop_run(ws->loop);
	vec_each(target, &ws->model.targets)
		if (target_iqn_at(target, host) && target->port == port &&
		    (!iqn || !strcmp(target->iqn, iqn)))
			target_add(r, run, target);
	run_free(run);
	ws->sv->world_close();
	r->listed = r->targets.n > 0;
	if (r->listed)
		return 0;
	err_set(err, -ECONNREFUSED, _("the simulated machines have no LUN at %s"), r->portal);
	err_hint(err, _("Run 'bascule apply' first, and use a portal from "
			"the cluster file."));
	return err->code;
}
