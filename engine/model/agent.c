/* The metadata of fence agents: see agent.h. */
#include "engine/model/agent.h"

#include "base/json.h"
#include "base/paths.h"
#include "base/text.h"
#include "engine/model/setting.h"

enum { METADATA_MAX = 64 << 10, SENTENCE_MAX = 512 };

char *
agent_path(const char *name)
{
	CLEANUP(freep) char *state = paths_state_name();

	return state && setting_is_word(name) ? xasprintf("%s/agents/%s.json", state, name) : NULL;
}

int
agent_keep(const char *name, const char *json, struct err *err)
{
	CLEANUP(freep) char *folder = paths_state("agents", err);
	CLEANUP(freep) char *path = agent_path(name);

	return folder && path ? file_write(path, json, strlen(json), 0600, err) : err->code;
}

static const char *
text_take(struct agent *a, const json_t *value)
{
	CLEAN_STR text = STR_INIT(SENTENCE_MAX);

	if (json_is_string(value))
		text_clean(&text, json_string_value(value), json_string_length(value), false);
	return arena_strdup(a->arena, str_text(&text));
}

static void
param_take(struct agent *a, const json_t *o)
{
	const json_t *choices = json_object_get(o, "choices");
	struct agent_param p = {
		.name = text_take(a, json_object_get(o, "name")),
		.help = text_take(a, json_object_get(o, "help")),
		.fallback = text_take(a, json_object_get(o, "default")),
		.type = text_take(a, json_object_get(o, "type")),
		.replaces = text_take(a, json_object_get(o, "replaces")),
		.required = json_is_true(json_object_get(o, "required")),
		.secret = json_is_true(json_object_get(o, "secret")),
		.deprecated = json_is_true(json_object_get(o, "deprecated")),
	};

	for (size_t i = 0; i < json_array_size(choices) && json_array_size(choices) <= AGENT_CHOICES_MAX; i++)
		p.choices[i] = text_take(a, json_array_get(choices, i));
	if (setting_is_word(p.name))
		vec_push(&a->params, p);
}

struct agent *
agent_load(const char *name)
{
	CLEANUP(freep) char *path = agent_path(name);
	CLEAN_STR text = STR_INIT(METADATA_MAX);
	struct err ignored = { 0 };
	json_t *o = !path || file_read(path, &text, &ignored) ? NULL : json_parse(str_text(&text), text.len, &ignored);
	const json_t *params = json_object_get(o, "parameters");
	struct agent *a = NULL;

	if (json_is_array(params)) {
		a = xcalloc(1, sizeof *a);
		a->arena = arena_new();
		a->title = text_take(a, json_object_get(o, "title"));
		a->stamp = text_take(a, json_object_get(o, "stamp"));
		for (size_t i = 0; i < json_array_size(params); i++)
			param_take(a, json_array_get(params, i));
	}
	json_decref(o);
	return a;
}

struct agent *
agent_free(struct agent *a)
{
	if (!a)
		return NULL;
	vec_free(&a->params);
	arena_free(a->arena);
	free(a);
	return NULL;
}

const struct agent_param *
agent_param(const struct agent *a, const char *name)
{
	const struct agent_param *p;

	vec_each(p, &a->params)
		if (!strcmp(p->name, name))
			return p;
	return NULL;
}
