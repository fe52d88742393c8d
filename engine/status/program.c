/* Which program each node has, and what that program would refuse. */
#include "engine/status/program.h"

#include "base/nls.h"
#include "engine/status/job.h"
#include "engine/status/reading.h"

enum { LEVEL_MAX = 1 << 20 };

/* The fields of the rows. */
enum { PROGRAM_ROW_LEVEL };
enum { RECORDED_NODE, RECORDED_LEVEL };
enum { REFUSES_VM, REFUSES_TASKS, REFUSES_MESSAGE, REFUSES_FILE };

struct status_refusal {
	const char *tasks, *text;
	const struct status_refusal *next;
};

const struct status_node *
status_program_missing(const struct status *s)
{
	for (size_t i = 0; i < s->members.n; i++)
		if (s->members.at[i]->joined && s->members.at[i]->program_level == 0)
			return s->members.at[i];
	return NULL;
}

const char *
status_refusal(const struct status_vm *v, const char *task)
{
	for (const struct status_refusal *one = v->refusals; one; one = one->next)
		if (word_in(one->tasks, task))
			return one->text;
	return NULL;
}

/* An offline node cannot be asked, so the level in the CIB counts. */
static int
level_of(const struct reading *r, const struct status_node *n)
{
	const struct step_row *row;

	rows_each(row, r, "program")
		if (row->node == n->node)
			return (int)(row_number(row, PROGRAM_ROW_LEVEL) % LEVEL_MAX);
	view_each(row, r, "recorded")
		if (row_is(row, RECORDED_NODE, n->node->name))
			return (int)(row_number(row, RECORDED_LEVEL) % LEVEL_MAX);
	return -1;
}

static void
refusal_read(const struct reading *r, struct status_vm *v, const struct step_row *row)
{
	struct status_refusal *refusal = arena_alloc(r->s->arena, sizeof *refusal);
	const char *const arguments[] = { v->name, row->field[REFUSES_FILE] };
	static const struct step without_messages;
	CLEAN_STR text = STR_INIT(PATH_SIZE);

	step_message(r->step ? r->step : &without_messages, row->field[REFUSES_MESSAGE], arguments,
		     2, &text);
	refusal->tasks = row_text(r, row, REFUSES_TASKS);
	refusal->text = arena_strdup(r->s->arena, str_text(&text));
	refusal->next = v->refusals;
	v->refusals = refusal;
}

void
status_programs_read(const struct reading *r)
{
	const struct step_row *row;
	struct status_node **n;
	struct status_vm *v;

	vec_each(n, &r->s->members)
		(*n)->program_level = level_of(r, *n);
	/* These jobs change the files while the nodes look at them. */
	rows_each(row, r, "refuses")
		if ((v = status_vm(r->s, row->field[REFUSES_VM])) &&
		    !status_job_is(v, "snapshot merge restore"))
			refusal_read(r, v, row);
}

/* An unfinished restore has a trouble of its own, which names the backup. */
void
status_starts_judge(struct status *s)
{
	const struct status_vm *v;

	vec_each(v, &s->vms) {
		const char *why = status_refusal(v, "start");

		if (why && !v->backup.unfinished)
			status_trouble_add(s, TROUBLE_NO_START, "", v->id,
					   _("No node would start %s: %s."), v->name, why);
	}
}
