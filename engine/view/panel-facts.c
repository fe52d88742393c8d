/* Which facts each chapter shows, and the words for their states. */
#include "engine/view/panel-facts.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/domain.h"
#include "engine/model/typed.h"
#include "engine/view/lunseen.h"
#include "engine/view/panelpriv.h"
#include "engine/view/viewpriv.h"

enum { UNFINISHED_BYTES = 1000 };
enum { OBJECTS_MAX = 4 }; /* more LUNs, targets or VMs than this share one row */

/* What a cell says when its task is OK, and when it is to do. */
struct pair {
	const char *yes, *no;
};

static const struct pair present = { N_("present"), N_("absent") },
			 ready = { N_("ready"), N_("not ready") },
			 tested = { N_("tested"), N_("untested") },
			 set = { N_("set"), N_("not set") }, yes_no = { N_("yes"), N_("no") },
			 installed = { N_("installed"), N_("absent") },
			 reachable = { N_("works"), N_("untested") },
			 connected = { N_("connected"), N_("absent") },
			 shared = { N_("shared"), N_("not shared") },
			 in_use = { N_("in use"), N_("not in use") },
			 started = { N_("started"), N_("not started") },
			 resolved = { N_("all found"), N_("untested") },
			 open_ports = { N_("open"), N_("untested") },
			 passed = { N_("passed"), N_("untested") },
			 other = { N_("ok"), N_("to do") };

static const struct fact_kind {
	const char *chapter;
	const char *facts; /* that the tasks of the row give, with blanks between */
	const char *label; /* with `each`, the object's name follows it */
	const struct pair *words;
	bool each; /* one row for each LUN, target or VM */
} kinds[] = {
	{ "machines", "reach", N_("SSH access"), &reachable, false },
	{ "machines", "identity", N_("Host name"), &set, false },
	{ "machines", "address", N_("IP addresses"), &set, false },
	{ "machines", "packages", N_("Packages"), &installed, false },
	{ "machines", "links", N_("Network links"), &tested, false },
	{ "domain", "domain.created domain.controller", N_("Controller"), &present, false },
	{ "domain", "domain.found", N_("Domain found"), &yes_no, false },
	{ "domain", "domain.dns", N_("DNS records"), &present, false },
	{ "domain", "domain.joined", N_("Domain member"), &yes_no, false },
	{ "domain", "clock", N_("Domain time"), &yes_no, false },
	{ "hypervisors", "hypervisor.role", N_("Hypervisor"), &ready, false },
	{ "hypervisors", "hypervisor.ready", N_("VM folder"), &ready, false },
	{ "hypervisors", "switch.ready", N_("Virtual switch"), &present, false },
	{ "hypervisors", "trust.ready", N_("SSH between nodes"), &tested, false },
	{ "target", "target.lun", "LUN", &present, true },
	{ "target", "target.access", N_("Access list"), &set, false },
	{ "target", "lun.probed", N_("iSCSI login"), &tested, false },
	{ "initiator", "initiator.service", N_("Initiator service"), &ready, false },
	{ "initiator", "lun.connected", "LUN", &connected, true },
	{ "initiator", "initiator.proven", N_("After a restart"), &tested, false },
	{ "luns", "lun.identified", "LUN", &tested, true },
	{ "luns", "lun.reserved", N_("SCSI reservations"), &tested, false },
	{ "luns", "lun.readable", N_("Test file read"), &yes_no, false },
	{ "service", "service.installed", N_("Cluster service"), &ready, false },
	{ "service", "watchdog.loaded", N_("Watchdog"), &ready, false },
	{ "service", "service.watchdog", N_("Watchdog reset"), &tested, false },
	{ "service", "service.agents", N_("Resource agents"), &installed, false },
	{ "service", "update.watch", N_("Update check"), &set, false },
	{ "validation", "names", N_("Name resolution"), &resolved, false },
	{ "validation", "paths", N_("Network paths"), &passed, false },
	{ "validation", "ports", N_("Ports"), &open_ports, false },
	{ "validation", "lun.latency", N_("Disk latency"), &passed, true },
	{ "validation", "memory", N_("Memory"), &passed, false },
	{ "validation", "validation.windows", "Test-Cluster", &passed, false },
	{ "validation", "failures", N_("Redundancy"), &passed, false },
	{ "cluster", "cluster.member", N_("Member"), &yes_no, false },
	{ "cluster", "cluster.address", N_("Cluster address"), &set, false },
	{ "cluster", "cluster.storage", N_("VM storage"), &shared, false },
	{ "cluster", "quorum.ready", N_("Quorum"), &set, false },
	{ "cluster", "fencing.proven", N_("Fencing"), &tested, false },
	{ "vm", "vm.disk", N_("Disk"), &present, true },
	{ "vm", "vm.defined", "VM", &present, true },
	{ "ha", "ha.role", N_("Resource"), &present, true },
	{ "ha", "ha.started", "VM", &started, true },
};

static const struct {
	const char *chapter, *text;
	const char *hyperv; /* NULL = the same */
} purposes[] = {
	{ "machines", N_("Each machine needs its name, its addresses and its software."), NULL },
	{ "domain", N_("The nodes of a cluster share one Active Directory domain, and its DNS."),
	  NULL },
	{ "hypervisors",
	  N_("A VM can move only between nodes with the same VM folder and virtual switch."),
	  NULL },
	{ "target", N_("The storage server exports disks (LUNs) for the VMs and for the quorum."),
	  NULL },
	{ "initiator",
	  N_("Each node connects to the same LUNs, and must find them again after a restart."),
	  NULL },
	{ "luns",
	  N_("Each LUN is formatted once. One node writes a test file, and all read it back."),
	  N_("Each LUN gets NTFS and a letter. One node writes a test file, and all read it "
	     "back.") },
	{ "service", N_("Each node gets Pacemaker, and a watchdog that resets it if it hangs."),
	  N_("Each node gets the Failover Clustering feature.") },
	{ "validation",
	  N_("Names, networks and disks are tested before the cluster depends on them."), NULL },
	{ "cluster", N_("The nodes become one cluster, with one name, one address and a quorum."),
	  NULL },
	{ "vm", N_("Each VM has its disk on shared storage, so that any node can run it."), NULL },
	{ "ha", N_("The cluster starts each VM, and restarts it elsewhere if its node fails."),
	  NULL },
	{ "drill", N_("A drill moves a VM or causes a failure, and measures the downtime."), NULL },
};

const char *
facts_purpose(const struct model *m, const struct chapter *chapter)
{
	bool hyperv = m->cluster.platform == PLATFORM_HYPERV;

	if (!strcmp(chapter->id, "domain") && domain_mode(m) == DOMAIN_NONE)
		return _("This cluster has no domain.");
	for (size_t i = 0; i < sizeof purposes / sizeof *purposes; i++)
		if (!strcmp(purposes[i].chapter, chapter->id))
			return _(hyperv && purposes[i].hyperv ? purposes[i].hyperv
							      : purposes[i].text);
	return chapter->summary;
}

struct filling {
	struct facts *facts;
	struct panel_maker maker;
	const struct view_chapter *chapter;
	bool *taken; /* by row of the view: a fact stands for it */
};

/* ---- cells ---- */

enum view_word
facts_word_in(const struct plan *p, const struct task *t, enum task_state state)
{
	const size_t *i;

	if (state == TASK_UNKNOWN)
		vec_each(i, &t->after) {
			const struct task *need = p->tasks.at[*i];

			if (need->state == TASK_TODO || need->state == TASK_BLOCKED ||
			    (need->state == TASK_UNKNOWN && facts_word(p, need) == VIEW_STOPPED))
				return VIEW_STOPPED;
		}
	return view_state_word(t, state);
}

enum view_word
facts_word(const struct plan *p, const struct task *t)
{
	return facts_word_in(p, t, t->state);
}

/* A task is also to do where its thing exists and only differs from the cluster file. */
static const bool *
may_exist_find(const struct plan *p, struct arena *arena)
{
	bool *may_exist = arena_alloc(arena, p->tasks.n + 1), has_quorum = false;
	struct task *const *t;
	const size_t *i;

	vec_each(t, &p->tasks) {
		if (view_task_word(*t) != VIEW_OK)
			continue;
		has_quorum = has_quorum || task_gives(*t, "quorum.ready");
		if ((*t)->step->risk != RISK_READ_ONLY)
			vec_each(i, &(*t)->after)
				may_exist[*i] = true;
	}
	vec_each(t, &p->tasks)
		if (has_quorum && !(*t)->lun && !(*t)->vm && (*t)->step->risk != RISK_READ_ONLY)
			may_exist[(*t)->index] = true;
	return may_exist;
}

static struct panel_maker
maker_new(const struct view *v, const struct status *status)
{
	struct arena *arena = arena_new();

	return (struct panel_maker){ .view = v, .model = v->plan->model, .status = status,
				     .arena = arena, .may_exist = may_exist_find(v->plan, arena) };
}

static struct fact_cell
cell_of(const struct panel_maker *k, const struct task *t, const struct pair *words)
{
	enum view_word word = facts_word(k->view->plan, t);

	if (t->step->run == RUN_MANUAL && (word == VIEW_OK || t->state == TASK_SKIPPED))
		return (struct fact_cell){ _("check yourself"), VIEW_UNASKED };
	if (word == VIEW_OK && words == &passed && view_warns(k->view, t))
		return (struct fact_cell){ _("warning"), VIEW_UNKNOWN };
	if (word == VIEW_OK)
		return (struct fact_cell){ _(words->yes), word };
	if (word == VIEW_TODO && !k->may_exist[t->index])
		return (struct fact_cell){ _(words->no), word };
	if (word == VIEW_RUNNING || t->state == TASK_SKIPPED)
		return (struct fact_cell){ _(task_state_words[t->state]), word };
	return (struct fact_cell){ _(view_words[word]), word };
}

static const char *
lun_content(const struct panel_maker *k, const struct task *identified)
{
	const struct lun *l = identified->lun;
	const struct task *format = panel_task(k, "lun.formatted", NULL, l);
	struct lun_seen seen;

	if (format && view_task_word(format) == VIEW_OK)
		return k->model->cluster.platform == PLATFORM_HYPERV ? "NTFS"
		       : l->use == LUN_QUORUM                        ? "SBD"
								     : "GFS2";
	lun_seen_parse(panel_value(k, identified, "lun.seen", ""), &seen);
	const char *content =
		*seen.content ? seen.content : panel_value(k, format, "lun.content", "");

	if (*content)
		return strcmp(content, "empty") ? _("not blank") : _("blank");
	return format && format->state == TASK_TODO ? _("unformatted") : _("connected");
}

/* The test is also OK, with a warning, on a member whose watchdog has never been measured. */
static const char *
watchdog_delay(const struct panel_maker *k, const struct task *test)
{
	uint64_t ms;

	if (!str_to_u64(panel_value(k, test, "node.watchdog_ms", ""), &ms))
		return _("delay unknown");
	return panel_text(k, _("after %llu s"), (unsigned long long)((ms + 500) / 1000));
}

/* NULL if the check has measured nothing. */
static const char *
measurement(const struct panel_maker *k, const struct task *t)
{
	CLEAN_STR size = STR_INIT(64);
	uint64_t n;

	if (task_gives(t, "lun.latency") && str_to_u64(panel_value(k, t, "lun.read_ms", ""), &n))
		return n ? panel_text(k, _("%llu ms"), (unsigned long long)n) : _("< 1 ms");
	if (!task_gives(t, "memory") || !str_to_u64(panel_value(k, t, "node.memory", ""), &n))
		return NULL;
	status_amount_add(&size, n);
	return panel_text(k, "%s", str_text(&size));
}

/* What the running cluster, or a value of the check, says better than "yes". */
static void
cell_refine(const struct panel_maker *k, const struct task *t, const struct node *n, bool alone,
	    struct fact_cell *cell)
{
	const struct status_node *member = k->status && n ? status_node(k->status, n->name) : NULL;
	const struct status_vm *v;

	if (task_gives(t, "lun.identified") && alone) {
		const struct task *format = panel_task(k, "lun.formatted", NULL, t->lun);

		cell->text = lun_content(k, t);
		cell->word = format && view_task_word(format) != VIEW_OK ? VIEW_TODO : VIEW_OK;
	} else if (task_gives(t, "service.watchdog")) {
		cell->text = watchdog_delay(k, t);
	} else if (member && member->state != MEMBER_UNKNOWN && task_gives(t, "cluster.member")) {
		cell->text = member_state_word(member->state, k->model->cluster.platform);
		cell->word = member->state == MEMBER_ONLINE ? VIEW_OK : VIEW_UNKNOWN;
	} else if (member && *k->status->address_on && task_gives(t, "cluster.address")) {
		cell->text = strcmp(k->status->address_on, n->name) ? NULL : _("here");
	} else if (member && alone && task_gives(t, "ha.started")) {
		vec_each(v, &k->status->vms)
			if (v->vm == t->vm && status_is_running(v))
				cell->text = strcmp(v->node, n->name) ? NULL : _("runs here");
	}
}

/* ---- rows ---- */

static struct fact_row *
row_add(struct facts *f, const struct view *v, const char *label)
{
	struct fact_row *row = vec_add(&f->rows);

	row->label = label;
	row->cells = xcalloc(v->columns.n + 1, sizeof *row->cells);
	return row;
}

static const struct task *
first_task(const struct view *v, size_t row)
{
	for (size_t c = 0; c < v->columns.n; c++)
		if (v->rows.at[row].cells[c])
			return v->rows.at[row].cells[c];
	return NULL;
}

static bool
row_is_of(const struct view *v, size_t row, const struct fact_kind *kind)
{
	const struct task *t = first_task(v, row);
	const struct fact_ref *fact;

	if (t && !t->undo)
		vec_each(fact, &t->step->gives)
			if (word_in(kind->facts, fact->name))
				return true;
	return false;
}

/* Takes a row of the view into the last row of facts: each cell keeps the gravest state. */
static void
row_take(struct filling *g, size_t row, const struct pair *words, bool alone)
{
	const struct view *v = g->maker.view;
	struct fact_cell *cells = g->facts->rows.at[g->facts->rows.n - 1].cells;

	g->taken[row] = true;
	for (size_t c = 0; c < v->columns.n; c++) {
		const struct task *t = v->rows.at[row].cells[c];

		if (!t || facts_word(v->plan, t) <= cells[c].word)
			continue;
		cells[c] = cell_of(&g->maker, t, words);
		if (cells[c].word == VIEW_OK && words != &other)
			cell_refine(&g->maker, t, v->columns.at[c].node, alone, &cells[c]);
		if (view_task_word(t) == VIEW_OK && (alone || !t->lun) && measurement(&g->maker, t))
			cells[c].text = measurement(&g->maker, t);
	}
}

static const char *
object_label(const struct panel_maker *k, const struct fact_kind *kind, const struct task *t)
{
	CLEAN_STR size = STR_INIT(64);

	if (task_gives(t, "lun.latency"))
		return panel_text(k, _("Latency of %s"), t->lun->name);
	if (t->vm || !t->lun)
		return panel_text(k, "%s %s", _(kind->label), t->vm ? t->vm->name : "");
	typed_size_add(&size, t->lun->size);
	return panel_text(k, "LUN %s, %s", t->lun->name, str_text(&size));
}

/* The last row stands for many LUNs or VMs: a cell that holds for only some says how many. */
static void
shares_add(struct filling *g, const struct fact_kind *kind, size_t n)
{
	const struct view *v = g->maker.view;
	struct fact_cell *cells = g->facts->rows.at[g->facts->rows.n - 1].cells;
	size_t end = g->chapter->first + g->chapter->n;

	for (size_t c = 0; c < v->columns.n; c++) {
		size_t alike = 0;

		for (size_t row = g->chapter->first; row < end; row++) {
			const struct task *t = v->rows.at[row].cells[c];

			alike += t && row_is_of(v, row, kind) &&
				 facts_word(v->plan, t) == cells[c].word;
		}
		if (cells[c].text && cells[c].word != VIEW_OK && alike < n)
			cells[c].text =
				panel_text(&g->maker, "%s (%zu/%zu)", cells[c].text, alike, n);
	}
}

static void
kind_add(struct filling *g, const struct fact_kind *kind)
{
	const struct view *v = g->maker.view;
	size_t end = g->chapter->first + g->chapter->n, n = 0, seen = 0;

	for (size_t row = g->chapter->first; row < end; row++)
		n += row_is_of(v, row, kind);
	bool alone = kind->each && n <= OBJECTS_MAX;

	for (size_t row = g->chapter->first; row < end; row++) {
		const struct task *t = first_task(v, row);

		if (!t || !row_is_of(v, row, kind))
			continue;
		if (alone)
			row_add(g->facts, v, object_label(&g->maker, kind, t));
		else if (!seen++)
			row_add(g->facts, v,
				kind->each ? panel_text(&g->maker, _("%s (all %zu)"),
							_(kind->label), n)
					   : _(kind->label));
		row_take(g, row, kind->words, alone);
	}
	if (kind->each && !alone)
		shares_add(g, kind, n);
}

/* A step that no fact stands for gets a row under its own title, once for all its objects. */
static void
steps_add(struct filling *g)
{
	const struct view *v = g->maker.view;
	const struct step *last = NULL;

	for (size_t row = g->chapter->first; row < g->chapter->first + g->chapter->n; row++) {
		if (g->taken[row])
			continue;
		if (v->rows.at[row].step != last)
			row_add(g->facts, v, v->rows.at[row].step->title);
		last = v->rows.at[row].step;
		row_take(g, row, &other, false);
	}
}

/* Takes the rows from this one on out of the table, and names those that have work. */
static void
steps_fold(struct filling *g, size_t from)
{
	struct facts *f = g->facts;
	CLEAN_STR names = STR_INIT(UNFINISHED_BYTES);

	for (size_t i = from; i < f->rows.n; i++) {
		bool has_work = false;

		for (size_t c = 0; c < g->maker.view->columns.n; c++)
			has_work |= f->rows.at[i].cells[c].word >= VIEW_STOPPED;
		if (has_work)
			str_addf(&names, "%s%s", names.len ? _("; ") : "", f->rows.at[i].label);
		f->unfinished_count += has_work;
		free(f->rows.at[i].cells);
	}
	f->rows.n = from;
	if (names.len)
		f->unfinished = panel_text(&g->maker, _("Not done yet: %s."), names.s);
}

static void
facts_fill(struct facts *f, const struct view *v, const struct status *status,
	   const struct chapter *chapter, bool all_steps)
{
	CLEANUP(freep) bool *taken = xcalloc(v->rows.n + 1, sizeof *taken);
	struct filling g = {
		.facts = f, .chapter = v->chapters.at, .taken = taken,
		.maker = maker_new(v, status),
	};

	f->arena = g.maker.arena;
	while (g.chapter->chapter != chapter)
		g.chapter++;
	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		if (!strcmp(kinds[i].chapter, chapter->id))
			kind_add(&g, &kinds[i]);
	size_t main_rows = f->rows.n;

	steps_add(&g);
	if (!all_steps)
		steps_fold(&g, main_rows);
}

void
facts_of_chapter(struct facts *f, const struct view *v, const struct status *status,
		 const struct chapter *chapter)
{
	facts_fill(f, v, status, chapter, false);
}

void
facts_of_all_steps(struct facts *f, const struct view *v, const struct status *status,
		   const struct chapter *chapter)
{
	facts_fill(f, v, status, chapter, true);
}

void
facts_outdate(struct facts *f, const struct view *v)
{
	struct fact_row *row;

	vec_each(row, &f->rows)
		for (size_t c = 0; c < v->columns.n; c++)
			if (row->cells[c].text)
				row->cells[c] = (struct fact_cell){ _(view_words[VIEW_UNASKED]),
								    VIEW_UNASKED };
	f->unfinished = NULL;
}

/* ---- added storage, and the quorum move ---- */

/* The first stage that the LUN has not reached on this node. */
static struct fact_cell
lun_stage(const struct panel_maker *k, const struct lun *l, const struct node *n)
{
	static const struct pair formatted = { N_("formatted"), N_("connected") },
				 spare = { N_("spare"), N_("old") };
	const struct lun *used[MAILBOXES_MAX];
	bool witness = false;

	for (size_t i = model_mailboxes(k->model, used); i-- > 0;)
		witness |= used[i] == l;
	const struct task *connect = panel_task(k, "lun.connected", n, l);
	const struct task *format = panel_task(k, "lun.formatted", NULL, l);
	const struct task *use = l->use == LUN_QUORUM ? panel_task(k, "quorum.ready", n, NULL)
						      : panel_task(k, "cluster.storage", n, l);

	if (!connect)
		return (struct fact_cell){ 0 };
	if (view_task_word(connect) != VIEW_OK || !format)
		return cell_of(k, connect, &connected);
	if (view_task_word(format) != VIEW_OK || !use)
		return cell_of(k, format, &formatted);
	if (l->use != LUN_QUORUM || witness)
		return cell_of(k, use, l->use == LUN_QUORUM ? &in_use : &shared);
	return (struct fact_cell){ view_task_word(use) == VIEW_OK ? _(spare.yes) : _(spare.no),
				   VIEW_NONE };
}

void
facts_of_luns(struct facts *f, const struct view *v, enum lun_use use, const char *planned)
{
	const struct panel_maker k = maker_new(v, NULL);
	const struct lun *l;

	f->arena = k.arena;
	vec_each(l, &k.model->luns) {
		if (l->use != use)
			continue;
		struct fact_row *row =
			row_add(f, v, panel_text(&k, _("%s on %s"), l->name, l->target));

		for (size_t c = 0; c < v->columns.n; c++)
			if (v->columns.at[c].node)
				row->cells[c] = lun_stage(&k, l, v->columns.at[c].node);
	}
	if (!planned || model_lun(k.model, planned))
		return;
	struct fact_row *row = row_add(f, v, panel_text(&k, "%s", planned));

	for (size_t c = 0; c < v->columns.n; c++)
		if (v->columns.at[c].node && (v->columns.at[c].node->roles & ROLE_HYPERVISOR))
			row->cells[c] = (struct fact_cell){ _("planned"), VIEW_UNASKED };
}

static void
stage_add(struct facts *f, const struct panel_maker *k, const char *fact, const struct lun *l,
	  const struct pair *words)
{
	const struct task *any = panel_task(k, fact, NULL, l);
	struct fact_row *row = any ? row_add(f, k->view, any->step->title) : NULL;

	for (size_t c = 0; row && c < k->view->columns.n; c++) {
		const struct node *n = k->view->columns.at[c].node;
		const struct task *t = n ? panel_task(k, fact, n, l) : NULL;

		if (t)
			row->cells[c] = cell_of(k, t, words);
	}
}

void
facts_of_progress(struct facts *f, const struct view *v, enum lun_use use, const char *lun)
{
	const struct panel_maker k = maker_new(v, NULL);
	const struct lun *l = model_lun(k.model, lun);

	f->arena = k.arena;
	if (l) {
		stage_add(f, &k, "lun.connected", l, &connected);
		stage_add(f, &k, "lun.formatted", l, &other);
	}
	if (use == LUN_VM) {
		stage_add(f, &k, "cluster.storage", l, &shared);
		return;
	}
	stage_add(f, &k, "quorum.joined", NULL, &other);
	stage_add(f, &k, "quorum.ready", NULL, &other);
}

void
facts_done(struct facts *f)
{
	struct fact_row *row;

	vec_each(row, &f->rows)
		free(row->cells);
	vec_free(&f->rows);
	f->arena = arena_free(f->arena);
}
