/* The cockpit's actions in the background, and its list of all running jobs. */
#include "wizard/cockpit/cockpit.h"

#include <string.h>
#include "base/nls.h"
#include "engine/plan/label.h"
#include "engine/status/job.h"

bool
cockpit_only_waits(const struct cockpit *c)
{
	return c->host.overlaps && c->op && !c->stopping && !operation_has_lock(c->op) &&
	       !c->op->edited;
}

void
cockpit_set_aside(struct cockpit *c)
{
	if (!c || !cockpit_only_waits(c))
		return;
	str_add(&c->jobs.at[c->jobs.n - 1]->outcome, str_text(&c->outcome));
	c->op = NULL;
}

/* One step may have a job for each VM. */
bool
cockpit_owes_steps(const struct cockpit *c)
{
	for (size_t i = 0; c && i < c->jobs.n; i++) {
		const struct operation *op = c->jobs.at[i]->op;

		if (op && op != c->op && (op->steps.n > 1 || *op->request.others))
			return true;
	}
	return false;
}

void
cockpit_job_free(struct cockpit_job *job)
{
	struct cockpit *c = job->c;

	for (size_t i = 0; i < c->jobs.n; i++)
		if (c->jobs.at[i] == job)
			vec_remove(&c->jobs, i);
	if (c->op == job->op)
		c->op = NULL;
	operation_free(job->op);
	str_done(&job->command);
	str_done(&job->progress);
	str_done(&job->outcome);
	free(job);
}

/* ---- the list ---- */

static struct job_line *
line_add(struct job_lines *out, const struct str *text, const struct status_vm *v)
{
	struct job_line *line = vec_add(&out->all);

	str_put(line->text, sizeof line->text, str_text(text));
	str_put(line->vm, sizeof line->vm, v && v->vm ? v->name : "");
	return line;
}

static void
nodes_add(struct job_lines *out, const struct status *s)
{
	const struct status_order *o;
	const struct status_vm *v;

	vec_each(v, &s->vms) {
		CLEAN_STR text = STR_INIT(PATH_SIZE);

		if (!v->job.kind)
			continue;
		str_addf(&text, "%s (%s)%s", v->name, v->job.node, _(": "));
		status_job_add(&text, v);
		line_add(out, &text, v);
	}
	vec_each(o, &s->orders) {
		CLEAN_STR text = STR_INIT(PATH_SIZE);

		status_order_add(&text, s, o);
		if (o->seconds >= 0 && o->seconds < INT32_MAX) {
			str_add(&text, _(": "));
			duration_add(&text, o->seconds * 1000);
		}
		line_add(out, &text, strcmp(o->action, "start") ? status_vm(s, o->object) : NULL);
	}
}

/* The nodes do not report the job of a VM that has yet to be created, nor one between two steps. */
static void
own_add(struct job_lines *out, struct cockpit_job *job)
{
	CLEAN_STR text = STR_INIT(PATH_SIZE);
	const struct job_line *line;

	vec_each(line, &out->all)
		if (job->op && *line->vm && !strcmp(line->vm, operation_step_vm(job->op)))
			return;
	str_addf(&text, "%s%s%s", str_text(&job->command), _(": "),
		 job->op ? str_text(&job->progress) : job->code ? _("NOT FINISHED") : _("done"));
	line_add(out, &text, NULL)->own = job;
}

void
cockpit_job_lines(const struct cockpit *c, struct job_lines *out)
{
	struct cockpit_job **job;

	out->all.n = 0;
	if (c->status)
		nodes_add(out, c->status);
	vec_each(job, &c->jobs)
		if (!(*job)->op || (*job)->op != c->op)
			own_add(out, *job);
}
