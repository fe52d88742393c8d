/* The form of a fence device has a field for each parameter that its agent has told of. */
#include "screens/settings/priv.h"

#include "engine/model/fence.h"

static struct fence *
fence_of(const struct settings *s)
{
	return &s->model.fences.at[s->parts.at[s->shown].index];
}

static void
param_get(const struct form_field *f, struct str *out)
{
	const struct place *p = f->object;
	field_item_get(p->field, fence_of(p->s), f->id, out);
}

static int
param_set(const struct form_field *f, const char *text, struct err *err)
{
	const struct place *p = f->object;
	struct fence *fence = fence_of(p->s);
	if (fence_check_param(fence, p->s->agent, f->id, text, err) || field_item_set(p->field, fence, f->id, text, err))
		return E_INPUT;
	p->s->edited = true;
	return 0;
}

/* Once another agent is named these are not its parameters. */
static bool
param_when(const struct form_field *f)
{
	const struct place *p = f->object;
	return !strcmp(fence_of(p->s)->agent, f->data);
}

static void
param_add(struct settings *s, struct place *place, const char *name)
{
	const struct agent_param *p = agent_param(s->agent, name);
	struct arena *a = s->agent->arena;
	CLEAN_STR help = STR_INIT(1024);
	if (p)
		fence_param_help(p, &help);
	name = arena_strdup(a, name);
	vec_push(&s->fields, ((struct form_field){
		.id = name, .label = name, .help = arena_strdup(a, str_text(&help)), .type = FORM_TEXT,
		.get = param_get, .set = param_set, .when = param_when,
		.object = place, .data = arena_strdup(a, fence_of(s)->agent),
	}));
}

/* A line that was refused is mended in the plain list, where it is seen. */
static bool
has_refused(const struct settings *s)
{
	const struct refused *one;
	vec_each(one, &s->model.refused)
		if (one->section == SECTION_FENCE && !strcmp(one->name, fence_of(s)->name))
			return true;
	return false;
}

bool
settings_agent(struct settings *s, struct place *place)
{
	const struct agent_param *p;
	if (place->field->section != SECTION_FENCE || !place->field->prefix || has_refused(s) ||
	    !(s->agent = agent_load(fence_of(s)->agent)))
		return false;
	const struct items *given = &fence_of(s)->params;
	for (size_t i = 0; i < given->n; i++)
		param_add(s, place, given->at[i].name);
	vec_each(p, &s->agent->params)
		if (fence_param_is_offered(p) && !items_text(given, p->name))
			param_add(s, place, p->name);
	return true;
}
