/* Which secrets a task needs. */
#include "engine/model/fence.h"
#include "engine/plan/param.h"
#include "engine/plan/plan.h"

/* "chap.{target}" -> "chap.nas" */
static void
name_fill(const struct task *t, const char *name, struct str *out)
{
	const char *const words[][2] = {
		{ "{target}", t->target ? t->target->name : "" },
		{ "{node}", t->node ? t->node->name : "console" },
		{ "{lun}", t->lun ? t->lun->name : "" },
	};

	while (*name) {
		size_t i;

		for (i = 0; i < sizeof words / sizeof *words; i++)
			if (str_starts(name, words[i][0]))
				break;
		if (i == sizeof words / sizeof *words) {
			str_addc(out, *name++);
			continue;
		}
		str_add(out, words[i][1]);
		name += strlen(words[i][0]);
	}
}

/* "chap.{target}:target.chap_user" is only wanted where that setting is not empty. */
static bool
secret_is_wanted(const struct model *m, const struct task *t, const struct secret_ref *s)
{
	CLEAN_STR text = STR_INIT(1024);

	return !s->field || (!param_text(m, t->node, t->lun, t->target, t->vm, s->field, &text, NULL) && text.len);
}

/* Counts *skip down by those that it passes. */
static bool
fence_secret(const struct model *m, size_t *skip, struct str *out)
{
	const struct fence *f;

	vec_each(f, &m->fences)
		for (size_t i = 0; f->state == PRESENT && i < f->params.n; i++)
			if (!strcmp(f->params.at[i].text, FENCE_ASK) && !(*skip)--) {
				str_addf(out, "fence.%s.%s", f->name, f->params.at[i].name);
				return true;
			}
	return false;
}

bool
task_secret(const struct model *m, const struct task *t, size_t i, struct str *out)
{
	const struct secret_ref *s;

	str_clear(out);
	vec_each(s, &t->step->secrets) {
		if (!strcmp(s->name, "fence.*")) {
			if (!t->undo && fence_secret(m, &i, out))
				return true;
		} else if (secret_is_wanted(m, t, s) && !i--) {
			name_fill(t, s->name, out);
			return true;
		}
	}
	if (!t->needs_logon || i)
		return false;
	str_add(out, "domain.admin");
	return true;
}

bool
task_logs_on(const struct task *t)
{
	return t->step->net || t->needs_logon;
}
