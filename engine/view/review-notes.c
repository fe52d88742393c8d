/* The review of a plan: counts, expected time and warnings. */
#include "engine/view/review-notes.h"

#include "base/nls.h"
#include "engine/failover/parts.h"
#include "engine/model/backup.h"
#include "engine/model/field.h"
#include "engine/plan/demoguest.h"
#include "engine/plan/estimate.h"
#include "engine/view/explain.h"
#include "engine/view/view.h"

enum { NOTE_BYTES = 4096 };

/* ---- counts and time ---- */

void
estimate_add(struct str *out, int64_t ms)
{
	long long s = (ms + 999) / 1000, minutes = (s + 30) / 60;

	if (s > 10)
		s = (s + 4) / 5 * 5;
	if (s <= 90)
		str_addf(out, _("%lld s"), s ? s : 1);
	else if (minutes < 60)
		str_addf(out, _("%lld min"), minutes);
	else
		duration_add(out, minutes * 60 * 1000);
}

static bool
task_takes_time(const void *ctx, const struct task *t)
{
	(void)ctx;
	return t->part != PART_CONTEXT && view_task_word(t) != VIEW_OK && t->state != TASK_SKIPPED;
}

void
review_count(const struct plan *p, struct review_totals *ret)
{
	struct task **t;

	*ret = (struct review_totals){ 0 };
	vec_each(t, &p->tasks) {
		if ((*t)->part == PART_CONTEXT)
			continue;
		ret->total++;
		if (view_task_word(*t) == VIEW_OK)
			ret->done++;
		else
			ret->risks[task_risk(*t)]++;
	}
	ret->takes_s = (plan_estimate_ms(p, task_takes_time, NULL) + 999) / 1000;
	ret->about_ms = plan_real_ms(p, task_takes_time, NULL);
	ret->simulated = p->simulated;
}

static void
risk_count_add(struct str *line, enum risk risk, size_t n)
{
	switch (risk) {
	case RISK_READ_ONLY:
		str_addf(line, P_("%zu read-only", "%zu read-only", n), n);
		break;
	case RISK_REVERSIBLE:
		str_addf(line, P_("%zu reversible", "%zu reversible", n), n);
		break;
	case RISK_DISRUPTIVE:
		str_addf(line, P_("%zu disruptive", "%zu disruptive", n), n);
		break;
	case RISK_DESTRUCTIVE:
		str_addf(line, P_("%zu DESTRUCTIVE", "%zu DESTRUCTIVE", n), n);
		break;
	}
}

void
review_counts_add(struct str *out, const struct review_totals *t)
{
	const char *separator = _(": ");

	str_addf(out, P_("%zu task", "%zu tasks", t->total), t->total);
	if (t->done)
		str_addf(out, _(", %zu already done"), t->done);
	for (int r = 0; r <= RISK_DESTRUCTIVE; r++) {
		if (!t->risks[r])
			continue;
		str_add(out, separator);
		risk_count_add(out, (enum risk)r, t->risks[r]);
		separator = ", ";
	}
}

void
review_time_add(struct str *out, const struct review_totals *t)
{
	CLEAN_STR about = STR_INIT(64);

	estimate_add(&about, t->about_ms);
	str_addf(out, t->simulated
		 ? _("Estimated time: about %s on real machines, if every task has to run.")
		 : _("Estimated time: about %s if every task has to run."), str_text(&about));
}

/* ---- notes ---- */

static void
mistake_ignored(void *ctx, int line, const struct err *err)
{
	(void)ctx;
	(void)line;
	(void)err;
}

void
review_unscripted_add(struct str *out, const struct workspace *ws, bool whole)
{
	const struct selection all = { .simulated = true };
	const struct step *last = NULL;
	size_t n = 0;

	if (!whole || ws->world == WORLD_SIMULATED)
		return;
	struct plan *p = plan_build(&ws->model, ws->catalog, &all, mistake_ignored, NULL);
	for (size_t i = 0; p && i < p->tasks.n; i++) {
		n += p->tasks.at[i]->step->sim_only && p->tasks.at[i]->step != last;
		last = p->tasks.at[i]->step;
	}
	plan_free(p);
	if (n)
		str_addf(out, P_("%zu step has no script for %s yet and is skipped.",
				 "%zu steps have no script for %s yet and are skipped.", n),
			 n, platform_id(ws->catalog->platform));
}

static size_t
chapter_tasks(const struct plan *p, const struct chapter *c)
{
	struct task **t;
	size_t n = 0;

	vec_each(t, &p->tasks)
		n += (*t)->step->chapter == c &&
		     ((*t)->part != PART_CONTEXT || (*t)->state == TASK_OK);
	return n;
}

void
review_skipped_add(struct str *out, const struct plan *p, const char *through)
{
	const struct selection sel = { .simulated = p->simulated };
	const struct chapter *last = through ? catalog_chapter(p->catalog, through) : NULL;
	CLEAN_STR names = STR_INIT(NOTE_BYTES);
	struct chapter **c;

	if (!last || !p->whole.n)
		return;
	struct plan *all = plan_build(p->model, p->catalog, &sel, mistake_ignored, NULL);

	vec_each(c, &p->catalog->chapters) {
		size_t own = chapter_tasks(p, *c), total = all ? chapter_tasks(all, *c) : 0;

		if ((*c)->number >= last->number || own >= total)
			continue;
		str_addf(&names, "%s%s", names.len ? ", " : "", (*c)->id);
		str_addf(&names, _(" (%zu of %zu)"), total - own, total);
	}
	plan_free(all);
	if (names.len)
		str_addf(out, _("--through=%s skips the earlier tasks that this chapter does not "
				"need: %s."), through, names.s);
}

int
review_lun_lost_s(const struct plan *p)
{
	struct task **t;

	if (p->model->cluster.platform != PLATFORM_LINUX || p->model->cluster.adopted)
		return 0;
	vec_each(t, &p->tasks)
		if (!(*t)->undo && (*t)->state != TASK_OK && task_gives(*t, "cluster.storage"))
			return (int)(failover_times(p->model, NULL).lun_fenced_max_ms / 1000);
	return 0;
}

static void
lun_lost_add(struct str *out, const struct plan *p)
{
	CLEAN_STR takes = STR_INIT(64);
	int seconds = review_lun_lost_s(p);

	if (!seconds)
		return;
	duration_add(&takes, (int64_t)seconds * 1000);
	str_addf(out, _("A node that loses a LUN is fenced within %s, unless all nodes lose "
			"that LUN."), str_text(&takes));
}

static void
repository_add(struct str *out, const struct plan *p)
{
	struct task **t;

	vec_each(t, &p->tasks)
		if (!out->len && (*t)->part != PART_CONTEXT && (*t)->state != TASK_OK &&
		    task_gives(*t, "backup.ready"))
			backup_place_add(out, p->model);
}

static bool
makes_disk(const struct plan *p)
{
	struct task **t;

	vec_each(t, &p->tasks)
		if ((*t)->part != PART_CONTEXT && (*t)->state != TASK_OK && !(*t)->undo &&
		    (task_gives(*t, "vm.disk") || task_gives(*t, "demo.offered")))
			return true;
	return false;
}

static bool
cluster_is_found(const struct plan *p)
{
	struct task **t;

	vec_each(t, &p->tasks)
		if (!(*t)->undo && (*t)->state == TASK_OK &&
		    (task_gives(*t, "cluster.member") || task_gives(*t, "cluster.storage")))
			return true;
	return false;
}

/* The file of an adopted cluster does not describe its fencing. */
static void
failover_add(struct str *out, const struct model *m, const struct plan *p)
{
	CLEAN_STR why = STR_INIT(NOTE_BYTES);
	enum failover_verdict verdict = failover_file_judge(m, &why);

	if (verdict == FAILOVER_HOLDS || m->cluster.adopted)
		return;
	str_addf(out, _("A hypervisor is a single point of failure (%s)."), str_text(&why));
	if (verdict > FAILOVER_NO_STORAGE && !cluster_is_found(p))
		str_addf(out, " %s", _("apply builds no new cluster from this file."));
}

void
review_notes(const struct workspace *ws, const struct plan *p, bool whole,
	     void (*note)(void *ctx, bool warning, const char *text), void *ctx)
{
	enum { UNSCRIPTED, LUN_LOST, REPOSITORY, DEMO_GUEST, FAILOVER, COUNT };
	struct str texts[COUNT];

	for (int i = 0; i < COUNT; i++)
		texts[i] = STR_INIT(NOTE_BYTES);
	review_unscripted_add(&texts[UNSCRIPTED], ws, whole);
	lun_lost_add(&texts[LUN_LOST], p);
	repository_add(&texts[REPOSITORY], p);
	if (makes_disk(p))
		demoguest_note_add(&texts[DEMO_GUEST], &ws->model, ws->world);
	failover_add(&texts[FAILOVER], &ws->model, p);
	for (int i = 0; i < COUNT; i++) {
		if (texts[i].len)
			note(ctx, i >= DEMO_GUEST, str_text(&texts[i]));
		str_done(&texts[i]);
	}
}
