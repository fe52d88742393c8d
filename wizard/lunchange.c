/* A pending Add storage or Quorum move: see lunchange.h. The text of the file from before it is
 * before-change.ini, beside the baseline. */
#include "wizard/lunchange.h"

#include <string.h>
#include <time.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "engine/journal/applied.h"
#include "engine/journal/baseline.h"
#include "engine/model/edit.h"
#include "wizard/change.h"
#include "wizard/lun-pins.h"
#include "wizard/reread.h"

enum { FILE_MAX = 4 << 20, TEXT_BYTES = 4096 };

static const char before_name[] = "before-change.ini";

/* ---- what is pending ---- */

/* The last LUN that the baseline lacks, if one of these changes could have added it. */
static const struct lun *
lun_added(const struct model *old, const struct model *now)
{
	const struct lun *l, *found = NULL;

	vec_each(l, &now->luns)
		if (!model_lun(old, l->name) && l->state != ERASED &&
		    (l->use == LUN_VM || (l->use == LUN_QUORUM && l->state == LEAVING)))
			found = l;
	return found;
}

static void
change_between(const struct model *old, const struct model *now, struct lun_change *c)
{
	bool moves = strcmp(old->quorum.lun, now->quorum.lun) != 0 ||
		     strcmp(old->quorum.share, now->quorum.share) != 0;
	const struct lun *l = moves ? model_lun(now, now->quorum.lun) : lun_added(old, now), *other;

	if ((!l && !moves) || (*old->quorum.lun && !model_lun(now, old->quorum.lun)))
		return;
	c->state = l && l->state == LEAVING ? LUN_CHANGE_CANCELLING : LUN_CHANGE_BEGUN;
	c->use = l ? l->use : LUN_QUORUM;
	str_put(c->old_lun, sizeof c->old_lun, old->quorum.lun);
	str_put(c->old_share, sizeof c->old_share, old->quorum.share);
	if (!l)
		return;
	str_put(c->lun, sizeof c->lun, l->name);
	c->adds_lun = !model_lun(old, l->name);
	vec_each(other, &now->luns)
		if (other != l && !strcmp(other->target, l->target))
			return;
	if (c->adds_lun && !model_target(old, l->target))
		str_put(c->target, sizeof c->target, l->target);
}

void
lun_change_find(const struct wizard *w, struct lun_change *ret)
{
	CLEANUP(baseline_done) struct baseline old = { 0 };

	*ret = (struct lun_change){ 0 };
	if (w->offline || w->ws.model.cluster.adopted || baseline_read(&w->ws, &old, NULL))
		return;
	change_between(&old.model, &w->ws.model, ret);
	ret->since = baseline_unfinished(&w->ws);
}

static bool
is_ok(const struct wizard *w, const struct task *t)
{
	return w->known.at[t->index] == TASK_OK;
}

bool
lun_change_is_pending(const struct wizard *w, const struct lun_change *c)
{
	struct task *const *t;

	if (c->state != LUN_CHANGE_BEGUN)
		return c->state;
	vec_each(t, &w->ws.plan->tasks) {
		bool own = (*t)->lun && !strcmp((*t)->lun->name, c->lun);
		bool decides = c->use == LUN_QUORUM ? task_gives(*t, "quorum.ready")
						    : own && task_gives(*t, "cluster.storage");
		bool is_owed = c->since && w->known.at[(*t)->index] != TASK_SKIPPED;

		if (!is_ok(w, *t) && (decides || is_owed))
			return true;
	}
	return false;
}

bool
lun_change_has_formatted(const struct wizard *w, const struct lun_change *c)
{
	struct task *const *t;

	vec_each(t, &w->ws.plan->tasks)
		if (c->adds_lun && task_gives(*t, "lun.formatted") &&
		    !strcmp((*t)->lun->name, c->lun) && is_ok(w, *t))
			return true;
	return false;
}

bool
lun_change_has_released(const struct wizard *w, const struct lun_change *c)
{
	struct task *const *t;

	vec_each(t, &w->ws.plan->tasks)
		if (c->use == LUN_QUORUM && c->state == LUN_CHANGE_BEGUN &&
		    task_gives(*t, "quorum.ready") && is_ok(w, *t))
			return true;
	return false;
}

void
lun_change_describe(const struct lun_change *c, struct str *out)
{
	time_t seconds = (time_t)c->since;
	char date[32];
	struct tm tm;

	if (c->state == LUN_CHANGE_CANCELLING)
		str_addf(out, _("LUN %s is being withdrawn, and that is not finished."), c->lun);
	else if (c->since && localtime_r(&seconds, &tm) &&
		 strftime(date, sizeof date, "%F %R", &tm))
		str_addf(out, _("Begun on %s, and not finished."), date);
	else
		str_add(out, _("In the cluster file, and not applied yet."));
}

void
lun_change_witness_add(const struct wizard *w, const struct lun_change *c, struct str *out)
{
	const struct lun *old = model_lun(&w->ws.model, c->old_lun);
	const struct target *t = old ? model_target(&w->ws.model, old->target) : NULL;

	if (lun_change_has_released(w, c))
		str_add(out,
			_("The old witness is being released, so the move can only be resumed."));
	else if (c->use == LUN_QUORUM && t)
		str_addf(out, _("The quorum is still on LUN %s (%s)."), old->name,
			 *t->portal ? t->portal : t->name);
	else if (c->use == LUN_QUORUM)
		str_addf(out, _("The quorum is still on %s."), c->old_share);
}

/* ---- the cluster file ---- */

static void
witness_restore(const struct lun_change *c, struct model *m)
{
	if (c->use != LUN_QUORUM)
		return;
	str_put(m->quorum.lun, sizeof m->quorum.lun, c->old_lun);
	str_put(m->quorum.share, sizeof m->quorum.share, c->old_share);
}

void
lun_change_strip(const struct lun_change *c, struct model *m)
{
	CLEAN_STR told = STR_INIT(TEXT_BYTES);

	if (!c->state)
		return;
	witness_restore(c, m);
	if (c->adds_lun && model_lun(m, c->lun))
		edit_remove(m, SECTION_LUN, (size_t)(model_lun(m, c->lun) - m->luns.at), &told);
	if (model_target(m, c->target))
		edit_remove(m, SECTION_TARGET, (size_t)(model_target(m, c->target) - m->targets.at),
			    &told);
}

static int
model_read(const struct wizard *w, const char *path, struct model *m, struct err *err)
{
	model_done(m);
	model_init(m);
	return w->setup.sv->inventory_read(m, path, change_first_error, err);
}

static int
line_compare(const void *a, const void *b)
{
	return strcmp(*(char *const *)a, *(char *const *)b);
}

/* The lines that say something, without blanks, in sorted order. */
static void
gist_add(struct str *out, const char *text)
{
	CLEANUP(freep) char *copy = xstrdup(text);
	VEC(char *) lines = { 0 };
	char *to = copy, **each;

	for (const char *c = text; *c; c++)
		if (!strchr(" \t\r", *c))
			*to++ = *c;
	*to = '\0';
	for (char *rest = copy, *line; (line = strsep(&rest, "\n"));)
		if (*line)
			vec_push(&lines, line);
	if (lines.n)
		qsort(lines.at, lines.n, sizeof *lines.at, line_compare);
	vec_each(each, &lines)
		str_addf(out, "%s\n", *each);
	vec_free(&lines);
}

/* The text from before the change returns, unless the file has had other edits since. */
static int
file_restore(const struct wizard *w, const struct lun_change *c, struct err *err)
{
	CLEANUP(freep) char *path = baseline_path(&w->ws, before_name);
	CLEANUP(model_done) struct model m = { 0 }, old = { 0 };
	CLEAN_STR then = STR_INIT(FILE_MAX), now = STR_INIT(FILE_MAX), text = STR_INIT(FILE_MAX);
	struct err ignored = { 0 };

	if (model_read(w, w->ws.path, &m, err))
		return err->code;
	lun_change_strip(c, &m);
	if (w->setup.sv->inventory_write(&m, w->ws.path, err))
		return err->code;
	if (model_read(w, path, &old, &ignored) || file_read(path, &text, NULL))
		return 0;
	gist_add(&then, old.source);
	gist_add(&now, m.source);
	bool same = !strcmp(str_text(&then), str_text(&now)) && !difference_add(&now, &old, &m).any;

	return same ? file_write(w->ws.path, text.s, text.len, 0644, err) : 0;
}

void
lun_change_note(const struct wizard *w, const struct str *before)
{
	CLEANUP(freep) char *path = baseline_path(&w->ws, before_name);
	struct lun_change earlier;

	lun_change_find(w, &earlier);
	if (earlier.state && !lun_change_is_pending(w, &earlier))
		edits_settle(&w->ws, before->s, before->len, false);
	edits_assume(&w->ws, before);
	file_write(path, before->s, before->len, 0600, NULL);
}

/* ---- resume and cancel ---- */

static void
summary_add(const struct lun_change *c, struct str *out)
{
	if (c->use == LUN_QUORUM)
		str_addf(out, "%s ", _("The quorum stays where it was."));
	if (c->adds_lun)
		str_addf(out, _("LUN %s is disconnected, and nothing is erased."), c->lun);
}

int
lun_change_resume(struct wizard *w, const struct lun_change *c, struct err *err)
{
	if (c->state == LUN_CHANGE_CANCELLING)
		return lun_change_cancel(w, c, err);
	if (change_prepare(w, err))
		return err->code;
	change_begin(w, "", "");
	w->change->of_lun = true;
	return 0;
}

int
lun_change_cancel(struct wizard *w, const struct lun_change *c, struct err *err)
{
	CLEAN_STR before = STR_INIT(FILE_MAX), summary = STR_INIT(TEXT_BYTES);
	CLEANUP(model_done) struct model m = { 0 };

	if (lun_change_has_released(w, c)) {
		lun_change_witness_add(w, c, &summary);
		return err_set(err, E_INPUT, "%s", str_text(&summary));
	}
	if (change_check_file(w, err) || change_prepare(w, err))
		return err->code;
	/* `c` describes the old text, and would overwrite a witness that was edited since. */
	if (reread_is_due(w))
		return err_set(err, E_INPUT, "%s", _("The cluster file has changed"));
	if (file_read(w->ws.path, &before, err) || model_read(w, w->ws.path, &m, err))
		return err->code;
	witness_restore(c, &m);
	if (c->adds_lun && model_lun(&m, c->lun))
		model_lun(&m, c->lun)->state = LEAVING;
	if (model_target(&m, c->target))
		model_target(&m, c->target)->state = LEAVING;
	if (model_validate(&m, change_first_error, err) ||
	    w->setup.sv->inventory_write(&m, w->ws.path, err))
		return err->code;
	summary_add(c, &summary);
	change_try(w, str_text(&summary), &before);
	w->change->of_lun = w->change->way_back = true;
	w->change->lun = *c;
	return 0;
}

/* ---- the stages of that change ---- */

/* The nodes refuse a file that resembles an earlier one more than the last, as one does after a
 * Cancel. This one is no old copy if it differs from the baseline by this change alone. */
void
lun_change_opened(struct change *c)
{
	struct wizard *w = c->w;
	struct edits *e = &w->ws.edits;
	CLEANUP(freep) char *tried = applied_tried_path(w->ws.path, w->ws.world);
	CLEANUP(model_done) struct model rest = { 0 };
	CLEAN_STR ignored = STR_INIT(TEXT_BYTES);
	struct err err = { 0 };

	if (!c->way_back)
		lun_change_find(w, &c->lun);
	c->was_pinned = lun_pin_get(&w->ws, "lun.wwid", c->lun.lun, NULL);
	if (!e->known || model_read(w, w->ws.path, &rest, &err))
		return;
	lun_change_strip(&c->lun, &rest);
	if (difference_add(&ignored, &e->from, &rest).any)
		return;
	e->may_return = !c->way_back;
	e->gives_up = c->way_back && tried && !model_read(w, tried, &e->tried, &err);
}

/* A way back only withdraws the new witness. Giving the old one back to a node is another move. */
void
lun_change_refusal_add(const struct change *c, struct str *out)
{
	bool hyperv = c->w->ws.model.cluster.platform == PLATFORM_HYPERV;
	struct task *const *t;

	vec_each(t, &c->w->run_plan->tasks)
		if (c->lun.use == LUN_QUORUM && (*t)->state == TASK_TODO &&
		    task_gives(*t, hyperv ? "quorum.ready" : "quorum.joined")) {
			str_addf(out, "%s\n",
				 _("The old witness is being released, so the move can only be resumed."));
			return;
		}
}

/* The check of a preview has pinned the disk that it found. */
void
lun_change_withdrawn(const struct change *c)
{
	if (!c->way_back && c->lun.adds_lun && !c->was_pinned)
		lun_pins_drop(&c->w->ws, c->lun.lun, &(struct err){ 0 });
}

int
lun_change_applied(struct change *c, struct err *err)
{
	const struct workspace *ws = &c->w->ws;
	CLEANUP(freep) char *path = baseline_path(ws, before_name);

	if (c->way_back) {
		if ((c->lun.adds_lun && lun_pins_drop(ws, c->lun.lun, err)) ||
		    file_restore(c->w, &c->lun, err))
			return err->code;
		edits_settle(ws, NULL, 0, false);
		c->reopens = true;
	}
	unlink(path);
	return 0;
}
