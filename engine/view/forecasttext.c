/* A forecast in words. Reasons come from the machines and are cleaned. */
#include "engine/view/forecast.h"

#include <string.h>
#include "base/nls.h"
#include "base/redact.h"
#include "base/text.h"
#include "engine/view/advice.h"
#include "engine/view/viewcommands.h"

enum { LINE_BYTES = 16 * 1024, COMMANDS_BYTES = 512 * 1024, PLACES_MAX = 24 };

static const struct {
	const char *word, *heading;
} outlook_texts[OUTLOOK__COUNT] = {
	[OUTLOOK_SAME] = { N_("unchanged"), N_("Unchanged") },
	[OUTLOOK_CHANGE] = { N_("will change"), N_("Will change") },
	[OUTLOOK_EXPECTED] = { N_("likely"),
			       N_("Likely to change (checked again when the earlier tasks are "
				  "done)") },
	[OUTLOOK_TEST] = { N_("test"), N_("Tested afterwards") },
	[OUTLOOK_SKIPPED] = { N_("skipped"), N_("Skipped") },
	[OUTLOOK_HELD] = { N_("blocked"), N_("Cannot start") },
	[OUTLOOK_FAILS] = { N_("will fail"), N_("Will fail") },
	[OUTLOOK_UNKNOWN] = { N_("unknown"), N_("Could not be checked") },
	[OUTLOOK_STOPPED] = { N_("not checked"), N_("Not checked") },
};

const char *
outlook_word(enum outlook o)
{
	return _(outlook_texts[o].word);
}

/* ---- the summary ---- */

void
forecast_counts_add(struct str *out, const struct forecast *f)
{
	size_t n = f->count[OUTLOOK_CHANGE];

	str_addf(out, _("%zu to change"), n);
	if ((n = f->count[OUTLOOK_EXPECTED]))
		str_addf(out, _(", %zu likely to change"), n);
	if ((n = f->count[OUTLOOK_TEST]))
		str_addf(out, P_(", %zu test afterwards", ", %zu tests afterwards", n), n);
	if ((n = f->count[OUTLOOK_SAME]))
		str_addf(out, P_(", %zu unchanged", ", %zu unchanged", n), n);
	if ((n = f->count[OUTLOOK_SKIPPED]))
		str_addf(out, P_(", %zu skipped", ", %zu skipped", n), n);
	if ((n = f->count[OUTLOOK_HELD]))
		str_addf(out, P_(", %zu blocked", ", %zu blocked", n), n);
	if ((n = f->count[OUTLOOK_FAILS]))
		str_addf(out, _(", %zu will fail"), n);
	if ((n = f->count[OUTLOOK_UNKNOWN] + f->count[OUTLOOK_STOPPED]))
		str_addf(out, P_(", %zu not checked", ", %zu not checked", n), n);
}

size_t
forecast_routine_add(struct str *out, const struct forecast *f, const char *request)
{
	struct task *const *t;
	size_t n = 0;

	vec_each(t, &f->plan->tasks)
		n += forecast_is_routine(f, *t);
	if (n)
		str_addf(out, P_("%zu routine task carries out this edit; %s lists it.",
				 "%zu routine tasks carry out this edit; %s lists them.", n),
			 n, request);
	return n;
}

static void
restarts_add(struct str *out, const struct forecast *f)
{
	CLEAN_STR names = STR_INIT(LINE_BYTES);
	const struct node *node;
	struct task *const *t;

	vec_each(node, &f->plan->model->nodes) {
		size_t n = 0;

		vec_each(t, &f->plan->tasks)
			n += forecast_lists(f, *t) && forecast_restarts(*t) &&
			     task_may_run_on(*t, node);
		if (n)
			str_addf(&names, "%s%s", names.len ? ", " : "", node->name);
		if (n > 1)
			str_addf(&names, _(" (up to %zu times)"), n);
	}
	if (names.len)
		str_addf(out, _("Machines that may restart: %s."), str_text(&names));
	else
		str_add(out, _("No machine will restart."));
}

/* Those for which the task that gives this fact is undone. Returns their number. */
static size_t
vms_add(struct str *out, const struct forecast *f, const char *fact)
{
	struct task *const *t;
	size_t n = 0;

	vec_each(t, &f->plan->tasks)
		if ((*t)->undo && (*t)->vm && forecast_lists(f, *t) && task_gives(*t, fact))
			str_addf(out, "%s%s", n++ ? ", " : "", (*t)->vm->name);
	return n;
}

const char *
forecast_teardown_name(const struct forecast *f)
{
	CLEAN_STR names = STR_INIT(LINE_BYTES);

	return vms_add(&names, f, "ha.started") ? f->plan->model->cluster.name : NULL;
}

static void
teardown_add(struct str *out, const struct forecast *f)
{
	CLEAN_STR stopped = STR_INIT(LINE_BYTES), deleted = STR_INIT(LINE_BYTES);
	size_t n = vms_add(&stopped, f, "ha.started");

	if (n)
		str_addf(out, P_("%zu VM will be STOPPED: %s. ", "%zu VMs will be STOPPED: %s. ",
				 n), n, stopped.s);
	if (vms_add(&deleted, f, "vm.disk"))
		str_addf(out, _("The disks of %s will be DELETED. "), deleted.s);
}

void
forecast_risks_add(struct str *out, const struct forecast *f)
{
	size_t risks[RISK_DESTRUCTIVE + 1] = { 0 }, n;
	struct task *const *t;

	vec_each(t, &f->plan->tasks)
		risks[task_risk(*t)] += forecast_lists(f, *t);
	teardown_add(out, f);
	if ((n = risks[RISK_DESTRUCTIVE]))
		str_addf(out, P_("%zu change is DESTRUCTIVE. ", "%zu changes are DESTRUCTIVE. ", n),
			 n);
	if ((n = risks[RISK_DISRUPTIVE]))
		str_addf(out, P_("%zu change is disruptive. ", "%zu changes are disruptive. ", n),
			 n);
	restarts_add(out, f);
}

bool
forecast_restarts(const struct task *t)
{
	return t->step->reboots && !(t->undo && t->step->kind == KIND_PROOF);
}

static bool
lun_is_erased(const struct forecast *f, const struct lun *l)
{
	struct task *const *t;

	vec_each(t, &f->plan->tasks)
		if ((*t)->lun == l && (*t)->undo && task_risk(*t) == RISK_DESTRUCTIVE)
			return true;
	return l->state == ERASED;
}

void
forecast_title_add(struct str *out, const struct forecast *f, const struct task *t)
{
	const char *object = t->lun ? t->lun->name : t->target ? t->target->name : "";
	CLEAN_STR effect = STR_INIT(LINE_BYTES);

	if (!t->undo || !step_says(t->step, "undo")) {
		str_add(out, t->undo ? _("Undo: ") : "");
		task_title(out, t);
		return;
	}
	step_message(t->step, "undo", &object, 1, &effect);
	if (t->lun && task_risk(t) == RISK_DISRUPTIVE && !lun_is_erased(f, t->lun))
		str_addf(out, _("%s; its data stay"), str_text(&effect));
	else
		str_add(out, str_text(&effect));
}

/* ---- the list ---- */

struct page {
	const struct forecast *f;
	const bool *omit;
	bool all;
	int columns, places_width;
	void (*line)(void *ctx, const char *text);
	void *ctx;
	const char *places; /* in front of the next line; then blanks */
	int indent;
};

static void
entry_line(void *page, const char *text)
{
	struct page *p = page;
	CLEAN_STR line = STR_INIT(LINE_BYTES);

	str_add(&line, "  ");
	text_pad(&line, p->places, p->places_width);
	str_addf(&line, "  %*s%s", p->indent, "", text);
	p->line(p->ctx, str_text(&line));
	p->places = "";
}

static void
entry_text(struct page *p, int indent, const char *text)
{
	CLEAN_STR safe = STR_INIT(LINE_BYTES), clean = STR_INIT(LINE_BYTES);
	int room = p->columns - p->places_width - 4 - indent;

	if (!text || !*text)
		return;
	redact_add(&safe, text, strlen(text));
	text_clean(&clean, str_text(&safe), safe.len, false);
	p->indent = indent;
	advice_wrap(str_text(&clean), room > 20 ? room : 20, entry_line, p);
}

/* Why an expected task is to do says little: its check ran before what it needs was there. */
static const char *
task_why(const struct forecast *f, const struct task *t)
{
	const struct forecast_task *ft = &f->tasks[t->index];

	if (ft->objection)
		return ft->objection;
	if (ft->no_room)
		return _("it is expected to fail: no node has enough free memory");
	if (ft->outlook == OUTLOOK_CHANGE || ft->outlook >= OUTLOOK_SKIPPED ||
	    (ft->outlook == OUTLOOK_EXPECTED && !t->undo && task_gives(t, "lun.formatted")))
		return view_reason(t);
	return "";
}

static bool
task_is_shown(const struct page *p, const struct task *t, enum outlook o)
{
	return forecast_outlook(p->f, t) == o && !(p->omit && p->omit[t->index]) &&
	       !(t->part == PART_CONTEXT && o == OUTLOOK_SAME) && !forecast_is_routine(p->f, t);
}

static void
text_collect(void *text, const char *line)
{
	str_addf(text, "%s\n", line);
}

/* Those of a certain change, and of an expected one that destroys data. */
static void
commands_add(const struct page *p, const struct task *t, struct str *out)
{
	const struct forecast *f = p->f;
	bool whole = p->all || task_risk(t) >= RISK_DISRUPTIVE;

	if (!whole && task_gives(t, "backup.installed"))
		return; /* every edit of a VM rewrites one of its many files */
	if (!whole && f->edit.any && t->vm)
		return;
	if (f->view && (forecast_outlook(f, t) == OUTLOOK_CHANGE ||
			(forecast_lists(f, t) && task_risk(t) == RISK_DESTRUCTIVE)))
		view_commands(f->view, f->values, t, whole ? COMMANDS_BRIEF : COMMANDS_DIFF,
			      text_collect, out);
}

static bool
commands_differ(const struct page *p, const struct task *a, const struct task *b)
{
	CLEAN_STR of_a = STR_INIT(COMMANDS_BYTES), of_b = STR_INIT(COMMANDS_BYTES);

	commands_add(p, a, &of_a);
	commands_add(p, b, &of_b);
	return strcmp(str_text(&of_a), str_text(&of_b));
}

/* For a change that is only likely: the start of its main command, in one line. */
static void
gist_add(const struct page *p, const struct task *t, struct str *out)
{
	CLEAN_STR main = STR_INIT(LINE_BYTES);
	const struct forecast *f = p->f;
	int room = p->columns - p->places_width - (int)strlen("        $ ...");

	if (!f->view || f->edit.any || forecast_outlook(f, t) != OUTLOOK_EXPECTED || room < 20 ||
	    !view_main_command(f->view, f->values, t, &main))
		return;
	str_add(out, "$ ");
	if (text_clip(out, main.s, room) < text_width(main.s))
		str_add(out, "...");
}

/* Not wrapped, so that they can be copied. */
static void
commands_print(struct page *p, const struct task *t)
{
	CLEAN_STR text = STR_INIT(COMMANDS_BYTES);

	commands_add(p, t, &text);
	if (!text.len)
		gist_add(p, t, &text);
	p->indent = 4;
	for (char *rest = text.s; rest && *rest;)
		entry_line(p, strsep(&rest, "\n"));
}

/* The same work on several machines is one entry, as far as their names fit. Returns the index
 * of the last task that it covers. */
static size_t
entry_merge(const struct page *p, size_t first, size_t width, struct str *places)
{
	const struct plan *plan = p->f->plan;
	const struct task *t = plan->tasks.at[first];
	size_t last = first;

	task_where(t, places);
	for (; last + 1 < plan->tasks.n; last++) {
		const struct task *next = plan->tasks.at[last + 1];
		CLEAN_STR where = STR_INIT(1024);

		task_where(next, &where);
		if (next->step != t->step || next->lun != t->lun || next->vm != t->vm ||
		    next->target != t->target || next->undo != t->undo ||
		    !task_is_shown(p, next, forecast_outlook(p->f, t)) ||
		    p->f->tasks[next->index].name != p->f->tasks[first].name ||
		    strcmp(task_why(p->f, next), task_why(p->f, t)) != 0 ||
		    commands_differ(p, next, t) ||
		    places->len + 2 + where.len > width)
			break;
		str_addf(places, ", %s", str_text(&where));
	}
	return last;
}

/* Likewise, but all machines, or all hypervisors, are one entry however long their names are. */
static size_t
entry_places(const struct page *p, size_t first, struct str *places)
{
	const struct plan *plan = p->f->plan;
	size_t last = entry_merge(p, first, SIZE_MAX, places), n = last - first + 1;

	if (n == 1 || places->len <= (size_t)p->places_width)
		return last;
	str_clear(places);
	if (plan->tasks.at[first]->step->on == ON_HYPERVISOR &&
	    n == model_count_role(plan->model, ROLE_HYPERVISOR))
		str_addf(places, P_("%zu node", "%zu nodes", n), n);
	else if (n == plan->model->nodes.n)
		str_addf(places, P_("%zu machine", "%zu machines", n), n);
	else
		return entry_merge(p, first, (size_t)p->places_width, places);
	return last;
}

static void
entry_print(struct page *p, const struct task *t, const char *places)
{
	CLEAN_STR title = STR_INIT(LINE_BYTES);
	bool listed = forecast_lists(p->f, t);
	const char *name = p->f->tasks[t->index].name;

	forecast_title_add(&title, p->f, t);
	if (listed && task_risk(t) >= RISK_DISRUPTIVE)
		str_addf(&title, " [%s]", risk_sentence(task_risk(t)));
	if (listed && forecast_restarts(t))
		str_addf(&title, " [%s]", _("restart"));
	p->places = places;
	entry_text(p, 0, str_text(&title));
	entry_text(p, 2, task_why(p->f, t));
	if (name) {
		CLEANUP(freep) char *asks =
			xasprintf(_("you must type '%s' to confirm; --yes also needs --confirm"),
				  name);
		entry_text(p, 2, asks);
	}
	commands_print(p, t);
	if (forecast_outlook(p->f, t) >= OUTLOOK_FAILS)
		entry_text(p, 2, t->err.hint);
}

static void
group_print(struct page *p, enum outlook o)
{
	const struct plan *plan = p->f->plan;
	bool begun = false;

	for (size_t i = 0; i < plan->tasks.n; i++) {
		CLEAN_STR places = STR_INIT(1024);
		const struct task *t = plan->tasks.at[i];

		if (!task_is_shown(p, t, o))
			continue;
		if (!begun)
			text_wrap(_(outlook_texts[o].heading), p->columns, p->line, p->ctx);
		begun = true;
		i = entry_places(p, i, &places);
		entry_print(p, t, str_text(&places));
	}
	if (begun)
		p->line(p->ctx, "");
}

void
forecast_lines(const struct forecast *f, bool all, const bool *omit, int columns,
	       void (*line)(void *ctx, const char *text), void *ctx)
{
	struct page p = { .f = f, .omit = omit, .columns = columns, .line = line, .ctx = ctx };
	int width = plan_where_width(f->plan), wish = columns / 6;

	p.all = all;
	wish = wish < PLACES_MAX ? wish : PLACES_MAX;
	p.places_width = width > wish ? width : wish;
	for (int o = 0; o < OUTLOOK_STOPPED; o++)
		if (all || (o != OUTLOOK_SAME && o != OUTLOOK_TEST && o != OUTLOOK_SKIPPED))
			group_print(&p, (enum outlook)o);
}
