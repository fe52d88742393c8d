/* The memo of a plan's scripts: the linked library, and what each `uses` stands for. */
#include "engine/plan/composememo.h"

#include <stdint.h>
#include "engine/plan/compose.h"
#include "engine/plan/param.h"
#include "engine/plan/paramtable.h"

struct constant {
	const char *id;
	char *text;
};

struct step_check {
	const struct step *step;
	struct check_text text;
};

struct compose_memo {
	const struct plan *plan;
	struct library *libraries[2]; /* by with_job */
	struct use_memo *uses;        /* hash table by address, at most half full */
	size_t slots;
	VEC(struct constant) constants;
	VEC(struct step_check) checks;
};

struct compose_memo *
compose_memo_new(const struct plan *p)
{
	struct compose_memo *m = xcalloc(1, sizeof *m);
	struct step **s;

	m->plan = p;
	m->slots = 1;
	vec_each(s, &p->catalog->steps)
		m->slots += 2 * (*s)->uses.n;
	m->uses = xcalloc(m->slots, sizeof *m->uses);
	return m;
}

struct compose_memo *
compose_memo_free(struct compose_memo *m)
{
	struct step_check *check;
	struct constant *c;

	if (!m)
		return NULL;
	library_free(m->libraries[0]);
	library_free(m->libraries[1]);
	for (size_t i = 0; i < m->slots; i++)
		vec_free(&m->uses[i].provers);
	vec_each(c, &m->constants)
		free(c->text);
	vec_free(&m->constants);
	vec_each(check, &m->checks)
		check_text_done(&check->text);
	vec_free(&m->checks);
	free(m->uses);
	free(m);
	return NULL;
}

/* The section that a known parameter describes. */
static enum section
param_section(const char *id)
{
	for (const struct param *p = param_tables; p->id; p++)
		if (!strcmp(p->id, id))
			return p->of;
	for (const struct param *p = param_derived; p->id; p++)
		if (!strcmp(p->id, id))
			return p->of;
	return field_find(id)->section;
}

static const char *
memo_constant(struct compose_memo *m, const char *id)
{
	enum section of = param_section(id);
	CLEAN_STR text = STR_INIT(SCRIPT_MAX);
	const struct constant *c;

	if (of == SECTION_NODE || of == SECTION_TARGET || of == SECTION_LUN || of == SECTION_VM)
		return NULL;
	vec_each(c, &m->constants)
		if (!strcmp(c->id, id))
			return c->text;
	if (param_text(m->plan->model, NULL, NULL, NULL, NULL, id, &text, NULL))
		return NULL;
	vec_push(&m->constants, ((struct constant){ id, str_steal(&text) }));
	return m->constants.at[m->constants.n - 1].text;
}

const struct use_memo *
compose_memo_use(struct compose_memo *m, const struct use *u)
{
	size_t i = (uintptr_t)u / sizeof *u % m->slots;
	struct task **t;

	while (m->uses[i].use && m->uses[i].use != u)
		i = (i + 1) % m->slots;
	struct use_memo *e = &m->uses[i];

	if (e->use)
		return e;
	e->use = u;
	e->is_param = !u->all && param_is_known(u->id);
	if (e->is_param)
		e->constant = memo_constant(m, u->id);
	if (u->all)
		vec_each(t, &m->plan->tasks)
			if (step_proves((*t)->step, u->id))
				vec_push(&e->provers, *t);
	return e;
}

struct library *
compose_memo_library(struct compose_memo *m, bool with_job)
{
	const struct catalog *c = m->plan->catalog;
	const char *const texts[] = { c->lib, c->job ? c->job : "" };

	if (!m->libraries[with_job])
		m->libraries[with_job] = library_new(texts, with_job ? 2 : 1);
	return m->libraries[with_job];
}

struct check_text
compose_memo_check(struct compose_memo *m, const struct step *s)
{
	const struct step_check *known;
	struct check_text text;

	vec_each(known, &m->checks)
		if (known->step == s)
			return known->text;
	text = check_text_make(s, compose_memo_library(m, true));
	vec_push(&m->checks, ((struct step_check){ s, text }));
	return text;
}
