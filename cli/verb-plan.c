/* bascule plan: the preview. Opens no socket and writes nothing. */
#include "cli/verb.h"

#include "cli/preview.h"
#include "engine/model/names.h"
#include "engine/plan/values.h"
#include "engine/view/runbook.h"

static void
name_print(void *path, int line, const struct err *err)
{
	CLEANUP(freep) char *before = xasprintf("%s:%d: ", (const char *)path, line);

	clean_print(before, err->what);
	clean_print("  ", err->hint);
}

/* The plan does not depend on the pins, but the next check or apply would refuse them. */
static void
pins_check(const struct session *s)
{
	CLEANUP(freep) char *path = xasprintf("%s.pins", s->ws.path);
	struct values *values = values_new();
	struct err err = { 0 };

	if (s->ws.world == WORLD_REAL && values_load_pins(values, path, &err)) {
		clean_print(_("bascule: "), err.what);
		clean_print("  ", err.hint);
	}
	values_free(values);
}

/* Without an edit, a runbook or a selection can only be meant as that of a first build. */
static struct offline *
offline_open(struct session *s, struct err *err)
{
	bool unedited = false;

	if (!s->o->since && !s->o->json && (s->o->commands || s->ws.plan->partial) &&
	    offline_peek(&s->ws, NULL, &unedited, err))
		return NULL;
	return offline_new(&s->ws, unedited ? BASELINE_NONE : s->o->since, err);
}

static int
plan_run(struct session *s, const struct options *o)
{
	struct notes notes = { .fn = name_print, .ctx = s->ws.model.path };
	unsigned flags = (o->verbose ? RUNBOOK_VERBOSE : 0) |
			 (o->verbose || o->only.n ? RUNBOOK_OWN_STEPS : 0);
	struct err err = { 0 };
	/* --quiet only checks the file. */
	bool prints = o->json || !o->quiet;
	struct offline *offline = prints || o->since ? offline_open(s, &err) : NULL;

	if (!offline && err.code) {
		err_print(&err);
		return EXIT_INPUT;
	}
	if (!o->quiet)
		names_explain(&s->ws.model, &notes);
	if (o->json)
		preview_json(stdout, s, offline);
	else if (o->commands && prints)
		runbook_print(stdout, offline, flags);
	else if (prints)
		preview_print(stdout, s, offline);
	offline_free(offline);
	fflush(stdout);
	pins_check(s);
	return EXIT_DONE;
}

static const struct option_row plan_options[] = {
	OPT_WORLD, OPT_SPEED, OPT_THROUGH, OPT_ONLY, OPT_NODES, OPT_PROOFS, OPT_SINCE,
	{ "commands", 0, NULL, OPTION_FLAG, OPTION_AT(commands),
	  N_("print each step's commands and files, as Markdown"), NULL },
	OPT_JSON, OPT_QUIET, OPT_VERBOSE,
	{ 0 },
};

const struct verb_entry verb_plan = {
	.name = "plan",
	.args = N_("FILE [OPTIONS]"),
	.help = N_("show what would be done, offline"),
	.max_args = 1,
	.options = plan_options,
	.opens = OPEN_PLAN,
	.run = plan_run,
};
