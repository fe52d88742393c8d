/* What a drill keeps and shows: its phases, values and conditions, from drill_new() to
 * drill_free(). */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "engine/drill/drillpriv.h"

const char *const drill_stage_words[] = {
	N_("waiting"), N_("preconditions"), N_("waiting for your confirmation"),
	N_("baseline probes"), N_("running"), N_("watching the recovery"), N_("restoring"),
	N_("audit"), N_("done"), NULL,
};
const char *const drill_stage_ids[] = { "new",	    "checking",	 "asking",   "steady", "doing",
					"watching", "restoring", "auditing", "ended",  NULL };
const char *const drill_verdict_words[] = { "",		      N_("PASSED"),   N_("FAILED"), N_("REFUSED"),
					    N_("UNKNOWN"), N_("STOPPED"), NULL };
const char *const drill_verdict_ids[] = { "", "passed", "failed", "refused", "untold", "stopped", NULL };
const char *const drill_mark_words[] = { N_("ok"), N_("FAILED"), N_("unknown"), N_("note"), NULL };
const char *const drill_mark_ids[] = { "pass", "fail", "untold", "note", NULL };
const char *const drill_phase_ids[] = { "detect", "fence", "start", "answer", "settled", "redundant", NULL };

static const char *const phase_titles[] = {
	[PHASE_DETECT] = N_("failure detected"),	   [PHASE_FENCE] = N_("node fenced"),
	[PHASE_START] = N_("VM running"),	   [PHASE_ANSWER] = N_("VM responds again"),
	[PHASE_SETTLED] = N_("cluster stable"),   [PHASE_REDUNDANT] = N_("redundancy restored"),
};

static enum drill_phase_id
phase_id(const char *name)
{
	int id = 0;

	while (id < PHASE_OTHER && strcmp(drill_phase_ids[id], name) != 0)
		id++;
	return (enum drill_phase_id)id;
}

const char *
drill_phase_own_title(const struct step *s, const char *name)
{
	const struct message *m;

	vec_each(m, &s->messages)
		if (str_starts(m->id, "phase-") && !strcmp(m->id + 6, name))
			return m->text;
	return NULL;
}

const char *
drill_phase_title(const struct step *s, const char *name)
{
	enum drill_phase_id id = phase_id(name);
	const char *own = drill_phase_own_title(s, name);

	return own ? own : id < PHASE_OTHER ? _(phase_titles[id]) : name;
}

bool
drill_is_for(const struct step *s, enum platform platform)
{
	const char *id = platform == PLATFORM_LINUX ? "linux" : "hyperv";
	const struct condition *c;

	vec_each(c, &s->when)
		if (!strcmp(c->field, "cluster.platform") && !strcmp(c->value, id) == c->negated)
			return false;
	return s->kind == KIND_DRILL;
}

const char *
drill_phase_noun(const struct step *s, const char *name)
{
	static const char *const nouns[] = {
		[PHASE_DETECT] = N_("detection"),  [PHASE_FENCE] = N_("fencing"),
		[PHASE_START] = N_("start"),	   [PHASE_ANSWER] = N_("first reply"),
		[PHASE_SETTLED] = N_("settling"), [PHASE_REDUNDANT] = N_("restoring redundancy"),
	};
	enum drill_phase_id id = phase_id(name);
	const char *own = drill_phase_own_title(s, name);

	return own ? own : id < PHASE_OTHER ? _(nouns[id]) : name;
}

const char *
drill_variant_name(const struct step *s, const char *variant)
{
	const struct message *m;

	vec_each(m, &s->messages)
		if (*variant && str_starts(m->id, "name-") && !strcmp(m->id + 5, variant))
			return m->text;
	return variant;
}

const char *
drill_variant_text(const struct step *s, const char *variant)
{
	const struct message *m;

	vec_each(m, &s->messages)
		if (*variant && str_starts(m->id, "variant-") && !strcmp(m->id + 8, variant))
			return m->text;
	return "";
}

void
drill_emit(struct drill *d, struct drill_event *e)
{
	e->at_ms = loop_now_ms(d->loop);
	e->drill = d;
	for (size_t i = 0; i < d->nsinks; i++)
		d->sinks[i].fn(d->sinks[i].ctx, e);
}

const char *
drill_value(const struct drill *d, const char *name)
{
	const struct drill_value *v;

	vec_each(v, &d->reported)
		if (!strcmp(v->name, name))
			return v->text;
	return NULL;
}

void
drill_value_put(struct drill *d, const char *name, const char *text)
{
	struct drill_value *v;

	vec_each(v, &d->reported)
		if (!strcmp(v->name, name)) {
			free(v->text);
			v->text = xstrdup(text);
			return;
		}
	vec_push(&d->reported, ((struct drill_value){ xstrdup(name), xstrdup(text) }));
}

void
drill_forget(struct drill *d)
{
	struct drill_value *v;

	vec_each(v, &d->reported) {
		free(v->name);
		free(v->text);
	}
	d->reported.n = 0;
}

void
drill_condition(struct drill *d, enum drill_mark mark, const char *id, const char *text)
{
	struct drill_condition c = { .mark = mark, .text = xstrdup(text) };

	str_put(c.id, sizeof c.id, id);
	vec_push(&d->conditions, c);
}

const struct drill_phase *
drill_phase(const struct drill *d, enum drill_phase_id id)
{
	const struct drill_phase *p;

	vec_each(p, &d->phases)
		if (p->id == id)
			return p;
	return NULL;
}

/* A phase with a time stamp may be reported after a later one, which then counts from it. */
static void
phase_insert(struct drill *d, const struct drill_phase *p)
{
	size_t i = d->phases.n;

	vec_push(&d->phases, *p);
	for (; i > 0 && d->phases.at[i - 1].at_ms > p->at_ms; i--) {
		struct drill_phase *later = &d->phases.at[i];

		*later = later[-1];
		if (later->took_ms > later->at_ms - p->at_ms)
			later->took_ms = later->at_ms - p->at_ms;
	}
	d->phases.at[i] = *p;
}

/* A phase is told once; a watch that was begun anew tells the old ones again. false = it was told. */
bool
drill_phase_add(struct drill *d, const char *name, const char *node, int64_t at_ms)
{
	struct drill_phase p = { .id = phase_id(name), .at_ms = at_ms };
	const struct drill_phase *before;
	int64_t from = d->fault_ms;

	if (!drill_fault_begun(d) || d->stage == DRILL_ENDED)
		return false;
	str_put(p.name, sizeof p.name, name);
	str_put(p.node, sizeof p.node, node);
	vec_each(before, &d->phases) {
		if (!strcmp(before->name, p.name) && !strcmp(before->node, p.node))
			return false;
		if (before->at_ms > from && before->at_ms <= at_ms)
			from = before->at_ms;
	}
	/* how long it takes to answer counts from when it fell silent */
	if (p.id == PHASE_ANSWER && d->after.from_ms > from)
		from = d->after.from_ms;
	p.took_ms = at_ms > from ? at_ms - from : 0;
	phase_insert(d, &p);
	drill_emit(d, &(struct drill_event){ .type = DRILL_EV_PHASE, .node = p.node, .phase = &p });
	drill_confirm_follow_up(d, name);
	return true;
}

/* ---- its making ---- */

struct task *
drill_task(const struct plan *p, const char *name, const char *vm, const char *node)
{
	struct task **t;

	vec_each(t, &p->tasks) {
		const struct step *s = (*t)->step;

		if (s->kind != KIND_DRILL || strcmp(s->name, name) != 0)
			continue;
		if (vm && (*t)->vm && strcmp((*t)->vm->name, vm) != 0)
			continue;
		if (node && s->on == ON_HYPERVISOR && strcmp((*t)->node->name, node) != 0)
			continue;
		return *t;
	}
	return NULL;
}

/* The first, or the one that is named like the world: the practice lab has its own way to cut the power. */
static const char *
variant_usual(const struct step *s, enum world world)
{
	char *const *v;

	vec_each(v, &s->variants)
		if (!strcmp(*v, world_id(world)))
			return *v;
	return s->variants.n ? s->variants.at[0] : "";
}

static int
args_variant(struct drill_args *a, const struct step *s, enum world world, struct err *err)
{
	CLEAN_STR list = STR_INIT(1024);

	if (!*a->variant)
		str_put(a->variant, sizeof a->variant, variant_usual(s, world));
	for (size_t i = 0; i < s->variants.n; i++) {
		if (!strcmp(s->variants.at[i], a->variant))
			return 0;
		str_addf(&list, "%s%s", i ? ", " : "", s->variants.at[i]);
	}
	if (!*a->variant)
		return 0;
	if (!s->variants.n)
		err_set(err, E_INPUT, _("the drill '%s' has no variants"), s->name);
	else
		err_set(err, E_INPUT, _("the drill '%s' has no variant '%s'; available: %s"),
			s->name,
			a->variant, str_text(&list));
	return E_INPUT;
}

static int
args_node(const struct model *m, const char *name, const char *option, struct err *err)
{
	const struct node *n = *name ? model_node(m, name) : NULL;

	if (!*name || (n && (n->roles & ROLE_HYPERVISOR) && n->state == PRESENT))
		return 0;
	err_set(err, E_INPUT, _("%s: '%s' is not a hypervisor of this cluster"), option, name);
	return E_INPUT;
}

/* What the command line left open. */
static int
args_complete(struct drill *d, struct err *err)
{
	struct drill_args *a = &d->opts.args;
	const struct task *t = d->task;
	const struct model *m = d->plan->model;
	size_t hypervisors = model_count_role(m, ROLE_HYPERVISOR);

	if (t->vm)
		str_put(a->vm, sizeof a->vm, t->vm->name);
	if (!*a->vm && m->vms.n)
		str_put(a->vm, sizeof a->vm, m->vms.at[0].name);
	if (!*a->vm || !model_vm(m, a->vm)) {
		if (*a->vm)
			err_set(err, E_INPUT, _("there is no VM '%s'"), a->vm);
		else
			err_set(err, E_INPUT, _("the cluster file has no VM"));
		err_hint(err, _("A drill measures a VM's downtime. Add a [vm NAME] section."));
		return E_INPUT;
	}
	d->node_open = !*a->node && t->step->on == ON_HYPERVISOR;
	if (t->step->on == ON_HYPERVISOR)
		str_put(a->node, sizeof a->node, t->node->name);
	if (hypervisors < 2)
		return err_set(err, E_INPUT, _("a drill needs two hypervisors, but the cluster "
					       "file has %zu"),
			       hypervisors);
	if (args_variant(a, t->step, d->opts.world, err) || args_node(m, a->node, "--node", err) ||
	    args_node(m, a->to, "--to", err))
		return err->code;
	return 0;
}

struct drill *
drill_new(struct loop *l, struct plan *p, const struct task *t, const struct services *sv,
	  const struct asker *asker, const struct drill_opts *opts, const struct drill_sink *sinks,
	  size_t nsinks, struct err *err)
{
	struct drill *d = xcalloc(1, sizeof *d);
	char number[9];

	d->loop = l;
	d->plan = p;
	d->task = p->tasks.at[t->index];
	d->sv = sv;
	d->asker = *asker;
	d->opts = *opts;
	d->pins_path = opts->pins_path ? xstrdup(opts->pins_path) : NULL;
	d->sinks = xcalloc(nsinks + 1, sizeof *sinks);
	for (size_t i = 0; i < nsinks; i++)
		d->sinks[i] = sinks[i];
	d->nsinks = nsinks;
	d->values = values_new();
	d->audit_code = d->fault_code = -1;
	gaps_init(&d->before);
	gaps_init(&d->after);
	random_hex(d->id, 8);
	random_hex(d->run_nonce, 8);
	/* A job of an earlier drill is another attempt. */
	random_hex(number, 3);
	d->attempt = (unsigned)strtoul(number, NULL, 16) + 1;
	console_name(d->console, d->id);
	if (!d->task->step->script && opts->world != WORLD_SIMULATED) {
		err_set(err, E_STEP, _("the drill '%s' has no script for this platform"),
			d->task->step->name);
		err_hint(err, _("You can try it in the simulation: --world=simulated."));
		return drill_free(d);
	}
	return args_complete(d, err) ? drill_free(d) : d;
}

bool
drill_at_risk(const struct drill *d)
{
	return drill_fault_begun(d) && drill_needs_restore(d) && d->repair != REPAIR_DONE;
}

void
drill_view(const struct drill *d, struct drill_view *ret)
{
	*ret = (struct drill_view){
		.task = d->task,
		.args = &d->opts.args,
		.node_open = d->node_open,
		.world = d->opts.world,
		.stage = d->stage,
		.predicted = d->predicted,
		.began_ms = d->began_ms,
		.deed_ms = d->fault_ms,
		.ended_ms = d->ended_ms,
		.samples = d->samples.at,
		.nsamples = d->samples.n,
		.phases = d->phases.at,
		.nphases = d->phases.n,
		.conditions = d->conditions.at,
		.nconditions = d->conditions.n,
		.before = &d->before,
		.after = &d->after,
		.promises = &d->promises,
		.outage_ms = gaps_longest(&d->after),
		.progress_done = d->progress_done,
		.progress_total = d->progress_total,
		.verdict = d->stage == DRILL_ENDED ? d->verdict : DRILL_NO_VERDICT,
		.err = &d->err,
	};
}

const char *
drill_id(const struct drill *d)
{
	return d->id;
}

struct drill *
drill_free(struct drill *d)
{
	struct drill_link **link;
	struct drill_condition *c;

	if (!d)
		return NULL;
	/* Closing a link ends its requests, whose callbacks must not run any more. */
	for (size_t i = 0; i < d->requests.n; i++)
		d->requests.at[i]->done = NULL;
	drill_stop_monitoring(d);
	operator_free(d->operator);
	operator_free(d->operator_back);
	vec_each(link, &d->links)
		drill_link_free(d, *link);
	vec_free(&d->links);
	loop_forget(d->loop, d);
	drill_forget(d);
	vec_free(&d->reported);
	vec_each(c, &d->conditions)
		free(c->text);
	vec_free(&d->conditions);
	vec_free(&d->requests);
	vec_free(&d->phases);
	vec_free(&d->samples);
	promises_done(&d->promises);
	values_free(d->values);
	free(d->pins_path);
	free(d->sinks);
	free(d);
	return NULL;
}
