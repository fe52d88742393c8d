/* bascule script: the exact script a step would run on a node, with its values. Offline. */
#include "cli/verb.h"

#include <string.h>
#include "base/nls.h"
#include "base/str.h"
#include "base/text.h"
#include "cli/jsonl.h"
#include "cli/session.h"
#include "engine/plan/compose.h"
#include "engine/view/explain.h"
#include "engine/view/wording.h"

struct wanted {
	const char *step, *node, *object; /* object may be NULL */
};

static bool
node_matches(const struct task *t, const char *name)
{
	for (size_t i = 0; i < t->candidates.n; i++)
		if (!strcmp(t->candidates.at[i]->name, name))
			return true;
	return !strcmp(t->node ? t->node->name : "console", name);
}

static bool
object_matches(const struct task *t, const char *name)
{
	return !name || (t->lun && !strcmp(t->lun->name, name)) ||
	       (t->vm && !strcmp(t->vm->name, name)) ||
	       (t->target && !strcmp(t->target->name, name));
}

static int
script_print(const struct session *s, const struct task *t)
{
	CLEAN_STR text = STR_INIT(SCRIPT_MAX);
	struct err err = { 0 };
	enum verb verb = (enum verb)s->o->verb;
	explain_script(s->ws.plan, NULL, t, verb, &text, &err);
	if (err.code) {
		err_print(&err);
		return EXIT_INPUT;
	}
	if (s->o->json) {
		json_t *o = jsonl_task(t);
		jsonl_text(o, "event", "script");
		jsonl_text(o, "verb", verb_words[verb]);
		jsonl_text(o, "script", str_text(&text));
		jsonl_write(stdout, o);
	} else {
		fputs(str_text(&text), stdout);
	}
	return EXIT_DONE;
}

static int
scripts_print(const struct session *s, const struct wanted *w)
{
	size_t n = 0;
	int code = EXIT_DONE;
	for (size_t i = 0; i < s->ws.plan->tasks.n && !code; i++) {
		const struct task *t = s->ws.plan->tasks.at[i];
		if (strcmp(t->step->id, w->step) || !node_matches(t, w->node) ||
		    !object_matches(t, w->object))
			continue;
		if (n++ && !s->o->json)
			fputc('\n', stdout);
		struct task placed = *t;
		if (t->candidates.n)
			placed.node = model_node(&s->ws.model, w->node);
		code = script_print(s, &placed);
	}
	if (n)
		return code;
	if (!catalog_step(s->ws.catalog, w->step))
		input_refused(_("bascule: there is no step '%s'; 'bascule plan -v' lists them\n"),
			w->step);
	else
		input_refused(_("bascule: step '%s' does not run on '%s' with this cluster "
				"file; see 'bascule plan'\n"), w->step, w->node);
	return EXIT_INPUT;
}

static void
plan_error(void *ctx, int line, const struct err *err)
{
	(void)ctx;
	(void)line;
	err_print(err);
}

/* The parameters that a command would give are shown empty. */
static int
action_plan(struct session *s)
{
	static const struct action_args none;
	const struct selection sel = { .action = &none };

	return workspace_plan(&s->ws, &sel, plan_error, NULL) ? EXIT_INPUT : EXIT_DONE;
}

static int
script_run(struct session *s, const struct options *o)
{
	const struct wanted w = { o->words.at[1], o->words.at[2],
				  o->words.n > 3 ? o->words.at[3] : NULL };
	enum opening plan = o->verb == VERB_UNDO ? OPEN_UNDO_PLAN : OPEN_PLAN;

	if (o->platform >= 0)
		s->ws.model.cluster.platform = (enum platform)o->platform;
	int code = session_plan(s, plan);
	const struct step *step = code ? NULL : catalog_step(s->ws.catalog, w.step);
	/* A new plan reads the catalog again, which frees `step`. */
	if (step && step->kind == KIND_DRILL)
		code = session_plan(s, OPEN_DRILL_PLAN);
	else if (step && step->kind == KIND_ACTION)
		code = action_plan(s);
	return code ? code : scripts_print(s, &w);
}

static const char *const script_verbs[] = { "check", "apply", "undo", NULL };

static const struct option_row script_options[] = {
	OPT_WORLD, OPT_SPEED,
	{ "verb", 0, N_("ACTION"), OPTION_CHOICE, OPTION_AT(verb),
	  N_("check, apply (default) or undo"), script_verbs },
	OPT_PLATFORM, OPT_JSON,
	{ 0 },
};

const struct verb_entry verb_script = {
	.name = "script",
	.args = N_("FILE STEP NODE [OBJECT] [OPTIONS]"),
	.help = N_("print the exact script a step would run"),
	.max_args = 4,
	.names = { NAMES_STEP, NAMES_NODE },
	.options = script_options,
	.min_args = 3,
	.opens = OPEN_FILE,
	.run = script_run,
};
