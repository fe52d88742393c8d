/* bascule explain: why a step exists and what it risks, or the parameters of a fence agent. */
#include "cli/verb.h"

#include <string.h>
#include "base/nls.h"
#include "base/str.h"
#include "base/text.h"
#include "cli/jsonl.h"
#include "cli/terminal.h"
#include "engine/drill/drill.h"
#include "engine/model/fence.h"
#include "engine/plan/step.h"
#include "engine/view/wording.h"

enum { NAMES_MAX = 512 };

static void
line_print(void *ctx, const char *text)
{
	(void)ctx;
	printf("%s\n", text);
}

static void
step_json(const struct step *s)
{
	json_t *o = json_object();

	jsonl_text(o, "event", "explain");
	jsonl_text(o, "step", s->id);
	jsonl_text(o, "title", s->title);
	jsonl_text(o, "why", s->why);
	jsonl_text(o, "risk", risk_words[s->risk]);
	json_object_set_new(o, "takes_s", json_integer(s->takes_s));
	jsonl_write(stdout, o);
}

static void
step_print(const struct step *s)
{
	int columns = terminal_columns();

	printf("%s\n%s\n\n", s->id, s->title);
	if (s->why)
		text_wrap(s->why, columns > 80 ? 80 : columns, line_print, NULL);
	printf("\n%s\n", risk_sentence(s->risk));
	printf(_("To see its script: bascule script FILE %s NODE\n"), s->id);
}

static int
step_unknown(const struct catalog *c, const char *name)
{
	const char *names[NAMES_MAX] = { 0 };
	size_t n = 0;

	for (size_t i = 0; i < c->steps.n && n < NAMES_MAX; i++)
		names[n++] = c->steps.at[i]->id;
	const char *near = word_nearest(name, names, n);
	if (near)
		input_refused(_("bascule: there is no step '%s'; did you mean '%s'?\n"),
			      name, near);
	else
		input_refused(_("bascule: there is no step '%s'; 'bascule explain' lists them\n"),
			      name);
	return EXIT_INPUT;
}

/* Without a name: all of them, a line each. A chapter's name: the steps of that chapter. */
static int
steps_explain(const struct catalog *c, const char *name, bool json)
{
	const struct step *one = name ? catalog_step(c, name) : NULL;
	const struct chapter *chapter = name ? catalog_chapter(c, name) : NULL;

	if (name && !one && !chapter)
		return step_unknown(c, name);
	for (size_t i = 0; i < c->steps.n; i++) {
		const struct step *s = c->steps.at[i];

		if ((one && s != one) || (chapter && s->chapter != chapter))
			continue;
		if (json) {
			step_json(s);
		} else if (one) {
			step_print(s);
		} else if (s->script || s->run != RUN_SCRIPT || drill_is_for(s, c->platform)) {
			CLEAN_STR line = STR_INIT(1024);

			text_pad(&line, s->id, 26);
			str_addf(&line, " %s", s->title);
			printf("%s\n", str_text(&line));
		}
	}
	return EXIT_DONE;
}

static void
row_print(void *ctx, const char *text)
{
	const char **name = ctx;

	printf("%-23s %s\n", *name, text);
	*name = "";
}

static int
agent_explain(const char *name)
{
	CLEANUP(freep) char *path = agent_path(name);
	struct agent *a = agent_load(name);
	const struct agent_param *p;

	if (!a) {
		input_refused(_("bascule: the parameters of '%s' have not been read from any "
				"node yet\n"
				"  Add it to a [fence NAME] section, then run 'bascule "
				"check'.\n"),
			      name);
		return EXIT_INPUT;
	}
	printf("%s\n%s\n\n", name, a->title);
	vec_each(p, &a->params) {
		CLEAN_STR help = STR_INIT(1024);
		const char *left = p->name;

		fence_param_help(p, &help);
		if (fence_param_is_offered(p))
			text_wrap(str_text(&help), 56, row_print, &left);
	}
	printf(_("\nThis is the agent's own description, cached from a node. To clear it, "
		 "delete\n"
		 "  %s\n"), path);
	agent_free(a);
	return EXIT_DONE;
}

static void
mistake_print(void *ctx, int line, const struct err *err)
{
	(void)ctx, (void)line;
	err_print(err);
}

static int
explain_run(struct session *s, const struct options *o)
{
	const char *name = o->words.n ? o->words.at[0] : NULL;
	enum platform platform = o->platform >= 0 ? (enum platform)o->platform : PLATFORM_LINUX;

	if (name && !o->json && str_starts(name, "fence_"))
		return agent_explain(name);
	struct catalog *c = s->ws.sv->catalog_read(platform, nls_lang(), mistake_print, NULL);
	int code = c ? steps_explain(c, name, o->json) : EXIT_FAILED;
	catalog_free(c);
	return code;
}

static const struct option_row explain_options[] = {
	OPT_PLATFORM, OPT_JSON,
	{ 0 },
};

const struct verb_entry verb_explain = {
	.name = "explain",
	.args = N_("[STEP|FENCE-AGENT]"),
	.help = N_("explain the purpose and risk of a step"),
	.max_args = 1,
	.options = explain_options,
	.run = explain_run,
};
