/* Takes the commands of a lesson from the command text of a step. */
#include "training/engine/lesson.h"

#include <string.h>
#include "base/nls.h"
#include "training/engine/stagepriv.h"
#include "training/engine/work.h"
#include "engine/plan/commands.h"

enum { INPUT_MAX = 300 };

/* A long file, or XML for the CIB, would bury the commands. */
static void
typed_add(const struct command *c, struct str *out)
{
	if ((c->kind != TEXT_CIB && !c->path) || !c->content || strlen(c->content) <= INPUT_MAX)
		str_addf(out, "%s\n", c->typed);
	else
		str_addf(out, "%.*s\n%s\n", (int)strcspn(c->typed, "\n"), c->typed,
			 _("(the input is in the runbook)"));
}

static void
task_add(const struct plan *plan, const struct task *t, const struct values *values,
	 struct str *out)
{
	CLEAN_COMMANDS commands = { 0 };
	const struct command *c;
	commands_of_task(plan, t, values, NULL, &commands);
	vec_each(c, &commands.list)
		if (c->kind != TEXT_NOTE && !c->optional)
			typed_add(c, out);
		else
			str_addf(out, "# %s%s\n", c->line, c->content ? " …" : "");
}

/* One node stands for all. */
void
lesson_changes_add(const struct stage *s, const struct values *values, struct str *out)
{
	const struct step *last = NULL;
	struct task *const *t;
	vec_each(t, &s->ws.plan->tasks) {
		CLEAN_STR call = STR_INIT(1024);
		if ((*t)->state != TASK_CHANGED || (*t)->step == last || !s->ex->runbook ||
		    !word_in(s->ex->runbook, (*t)->step->id))
			continue;
		last = (*t)->step;
		task_call(*t, &call);
		str_addf(out, "## %s\n", str_text(&call));
		task_add(s->ws.plan, *t, values, out);
	}
}

/* For the first VM, and the second node. */
static void
example_add(const struct stage *s, const char *action, struct str *out)
{
	char vm[PATH_SIZE] = "";
	if (s->ws.model.vms.n)
		action_vm_id(&s->ws.model, s->ws.model.vms.at, vm);
	native_add(out, &s->ws.model, action, vm, s->second);
}

bool
lesson_commands(const struct stage *s, struct str *out)
{
	const char *const only[] = { s->ex->runbook, NULL };
	struct task *const *t;
	if (s->work && (s->work->commands.len || (s->ex->panel && s->ex->edits.n))) {
		str_add(out, str_text(&s->work->commands));
		return out->len > 0;
	}
	if (!s->ex->runbook || s->invalid.code)
		return false;
	if (str_starts(s->ex->runbook, "operate/")) {
		example_add(s, s->ex->runbook + strlen("operate/"), out);
		return out->len > 0;
	}
	struct plan *plan = plan_build(&s->ws.model, s->ws.catalog,
				       &(struct selection){ .only = only }, note_keep_first,
				       &(struct err){ 0 });
	if (!plan)
		return false;
	vec_each(t, &plan->tasks)
		if (!out->len && !strcmp((*t)->step->id, s->ex->runbook))
			task_add(plan, *t, NULL, out);
	plan_free(plan);
	return out->len > 0;
}
