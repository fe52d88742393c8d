/* apply --replace=NODE: a freshly installed machine takes the place of a dead node. */
#include "cli/replace.h"

#include <string.h>
#include "base/nls.h"
#include "cli/verb-operate.h"
#include "engine/model/edit.h"

static int
input_check(const struct session *s, const struct action_request *r, struct err *err)
{
	const struct model *m = &s->ws.model;
	const char *name = r->object;

	if (request_validate(m, r, err))
		return E_INPUT;
	if (s->o->only.n || s->o->nodes.n || s->o->through)
		err_set(err, E_INPUT, _("--replace needs the whole plan: leave out --only, --nodes "
					"and --through"));
	else if (m->cluster.adopted)
		err_set(err, E_INPUT, _("--replace does not work in an adopted cluster"));
	else if (model_node(m, name)->roles != ROLE_HYPERVISOR)
		err_set(err, E_INPUT, _("%s cannot be replaced: it is more than a hypervisor"),
			name);
	if (err->code && model_node(m, name)->roles == (ROLE_DC | ROLE_HYPERVISOR))
		err_hint(err, _("See \"Replace a dead controller\" in the manual's domain.md."));
	return err->code;
}

static void
stage_print(const struct session *s, char *text)
{
	fprintf(s->o->json || s->o->quiet ? stderr : stdout, "%s\n", text);
	free(text);
}

/* Without the node, the cluster would fail its validation: of two nodes, one is left. */
static void
chapters_choose(const struct catalog *c, struct arena *arena, struct words *only)
{
	struct chapter **chapter;

	vec_each(chapter, &c->chapters)
		if (!word_in("validation operate drill", (*chapter)->id))
			vec_push(only, arena_strdup(arena, (*chapter)->id));
	vec_push(only, NULL);
	only->n--;
}

/* The cluster file itself is not touched. */
static int
apply_without(struct session *s, const char *name,
	      int (*apply)(struct session *s, const struct options *o))
{
	struct model *m = &s->ws.model, whole;
	const struct options *given = s->o;
	struct options o = *given;
	struct arena *arena = arena_new();
	CLEAN_STR told = STR_INIT(4096);

	o.only = (struct words){ 0 };
	chapters_choose(s->ws.catalog, arena, &o.only);
	s->o = &o;
	s->ws.plan = plan_free(s->ws.plan);
	model_copy(&whole, m);
	edit_remove(m, SECTION_NODE, (size_t)(model_node(m, name) - m->nodes.at), &told);
	int code = session_plan(s, OPEN_PLAN);

	if (!code)
		code = apply(s, s->o);
	s->ws.plan = plan_free(s->ws.plan);
	model_done(m);
	*m = whole;
	s->o = given;
	vec_free(&o.only);
	arena_free(arena);
	return code;
}

int
replace_run(struct session *s, const char *node,
	    int (*apply)(struct session *s, const struct options *o))
{
	struct action_request request = { .type = &action_replace, .dry = s->o->dry };
	struct err err = { 0 };

	str_put(request.object, sizeof request.object, node);
	if (input_check(s, &request, &err)) {
		err_print(&err);
		return EXIT_INPUT;
	}
	int code = operate_run(s, &request, true);

	if (code)
		return code;
	if (s->ws.model.cluster.platform == PLATFORM_LINUX) {
		stage_print(s, xasprintf(_("Run 1 of 2: removing the old %s from the cluster."),
					 node));
		code = apply_without(s, node, apply);
		if (code || s->o->dry)
			return code;
	}
	stage_print(s, xasprintf(_("Run 2 of 2: adding the new %s."), node));
	code = session_plan(s, OPEN_PLAN);
	return code ? code : apply(s, s->o);
}
