/* Keeps, gives and wipes the passwords of the open cluster. */
#include "wizard/passwords.h"

#include <string.h>
#include "base/redact.h"
#include "engine/run/lookback.h"
#include "engine/run/runsecret.h"
#include "engine/view/panel-facts.h"

enum { NAME_BYTES = 256, PASSWORD_BYTES = 4096 };

static struct kept_password *
kept_find(const struct passwords *p, const char *name)
{
	struct kept_password *k;

	vec_each(k, &p->kept)
		if (!strcmp(k->name, name))
			return k;
	return NULL;
}

static void
kept_drop(struct passwords *p, struct kept_password *k)
{
	if (!k)
		return;
	str_wipe(&k->value);
	free(k->name);
	vec_remove(&p->kept, (size_t)(k - p->kept.at));
}

static void
kept_add(struct passwords *p, const char *name, const char *value)
{
	if (!value || kept_find(p, name))
		return;
	struct kept_password *k = vec_add(&p->kept);

	*k = (struct kept_password){ xstrdup(name), STR_INIT(PASSWORD_BYTES) };
	str_add(&k->value, value);
}

const char *
passwords_get(const struct passwords *p, const char *name)
{
	const struct kept_password *k = kept_find(p, name);

	return k ? str_text(&k->value) : NULL;
}

bool
passwords_has(const struct passwords *p, const char *name)
{
	return kept_find(p, name) != NULL;
}

void
passwords_set(struct passwords *p, const char *name, const char *value)
{
	kept_drop(p, kept_find(p, name));
	kept_add(p, name, value);
}

/* The admin host's login tests a CHAP secret. Once it works, a node is refused for another cause,
 * such as its IQN. */
static bool
chap_is_innocent(const struct plan *plan, const struct task *failed)
{
	struct task *const *t;

	if (task_gives(failed, "lun.probed"))
		return failed->err.code != E_AUTH;
	vec_each(t, &plan->tasks)
		if (task_gives(failed, "lun.connected") && task_gives(*t, "lun.probed") &&
		    !strcmp((*t)->lun->target, failed->lun->target) &&
		    view_task_word(*t) == VIEW_OK)
			return true;
	return false;
}

void
passwords_take(struct passwords *p, struct run *r)
{
	const struct plan *plan = run_plan(r);
	CLEAN_STR name = STR_INIT(NAME_BYTES);
	struct task *const *t;

	vec_each(t, &plan->tasks)
		for (size_t i = 0; task_secret(plan->model, *t, i, &name); i++)
			kept_add(p, str_text(&name), runsecret_find(r, str_text(&name)));
	vec_each(t, &plan->tasks) {
		if (facts_word(plan, *t) < VIEW_UNKNOWN || chap_is_innocent(plan, *t) ||
		    ((*t)->node && run_unreachable(r, (*t)->node)))
			continue;
		for (size_t i = 0; task_secret(plan->model, *t, i, &name); i++)
			kept_drop(p, kept_find(p, str_text(&name)));
	}
}

bool
passwords_answer(const struct passwords *p, bool in_run, const struct ask *question,
		 ask_answer_fn answer, void *ctx)
{
	if (question->type != ASK_SECRET || !str_starts(question->id, "secret:"))
		return false;
	const struct kept_password *k = kept_find(p, question->id + strlen("secret:"));

	if (!k || (!in_run && strcmp(k->name, "domain.admin") != 0))
		return false;
	answer(ctx, str_text(&k->value));
	return true;
}

void
passwords_wipe(struct passwords *p)
{
	while (p->kept.n) {
		redact_unregister(str_text(&p->kept.at[0].value));
		kept_drop(p, &p->kept.at[0]);
	}
	vec_free(&p->kept);
	free(p->path);
	p->path = NULL;
}

void
passwords_open(struct passwords *p, const char *path, enum world world)
{
	if (p->path && !strcmp(p->path, path) && p->world == world)
		return;
	passwords_wipe(p);
	p->path = xstrdup(path);
	p->world = world;
}
