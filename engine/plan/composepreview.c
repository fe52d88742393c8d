/* A task's script as it is shown to a reader. */
#include <string.h>
#include "base/nls.h"
#include "engine/plan/compose.h"
#include "engine/plan/composeparam.h"
#include "engine/plan/library.h"

static void
preview_param(const struct compose *c, const struct task *t, const struct use *u, struct str *out)
{
	const struct dialect *d = compose_dialect(c);
	CLEAN_STR text = STR_INIT(PARAM_MAX);
	CLEAN_STR said = STR_INIT(512);
	const char *giver, *id = u->id;

	if (!strcmp(id, "task.nonce") || !strcmp(id, "task.now")) {
		compose_assign_use(d, u, _("<new for each run>"), out);
		return;
	}
	if (!compose_param(c, t, u, &(struct manner){ 0 }, &text, NULL)) {
		compose_assign_use(d, u, str_text(&text), out);
		return;
	}
	giver = compose_giver(c, id);
	if (t->step->kind == KIND_DRILL && str_starts(id, "drill.")) {
		compose_assign_use(d, u, _("<known when the drill runs>"), out);
		return;
	}
	str_addf(&said, _("<known after %s>"), giver ? giver : "?");
	compose_assign_use(d, u, str_text(&said), out);
}

void
compose_step_text(const struct catalog *cat, const struct step *s, struct str *out)
{
	str_addf(out, "%s\n# ---- from the library\n", s->script);
	library_excerpt(cat->lib, cat->platform == PLATFORM_HYPERV, s->code, out);
}

int
compose_preview(const struct compose *c, const struct task *t, enum verb verb, struct str *out,
		struct err *err)
{
	const struct dialect *d = compose_dialect(c);
	const struct use *u;
	CLEAN_STR name = STR_INIT(256);

	if (!t->step->script)
		return err_set(err, E_INPUT, _("%s has no script: it is done by %s"), t->key,
			       t->step->run == RUN_NATIVE ? _("bascule itself") : _("hand"));
	if (!(t->step->verbs & (1u << verb)))
		return err_set(err, E_INPUT, _("%s has no function '%s'"),
			       t->key, verb_words[verb]);
	compose_assign(d, "bascule_task", t->key, out);
	vec_each(u, &t->step->uses)
		preview_param(c, t, u, out);
	for (size_t i = 0; task_secret(c->plan->model, t, i, &name); i++) {
		str_add(out, d->comment);
		str_addf(out, _("secret %s is sent separately"), str_text(&name));
		str_addc(out, '\n');
	}
	compose_step_text(c->plan->catalog, t->step, out);
	str_addf(out, "\nbascule_run %s\n", verb_words[verb]);
	return compose_fits(out, err);
}
