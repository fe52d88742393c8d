/* Looks things up in the frozen lists. */
#include "wizard/keyscript/frozenpriv.h"

#include <string.h>
#include "base/alloc.h"
#include "base/vec.h"
#include "engine/view/explain.h"

enum script_version
script_version_of(int number)
{
	static const enum script_version frozen[] = { SCRIPT_1, SCRIPT_2, SCRIPT_3 };

	return number >= 1 && number <= 3 ? frozen[number - 1] : SCRIPT_CURRENT;
}

enum script_version
script_version_in_exercises(enum script_version v)
{
	return v == SCRIPT_2 ? SCRIPT_1_EXTENDED : v;
}

bool
script_has(enum script_version v, enum trait trait)
{
	return frozen_versions[v].traits & trait;
}

static const struct frozen_list *
list_find(enum script_version v, const char *name)
{
	if (v == SCRIPT_CURRENT)
		return NULL;
	for (const struct frozen_list *l = frozen_versions[v].lists; l->name; l++)
		if (!strcmp(l->name, name))
			return l;
	return v == SCRIPT_1 || v == SCRIPT_3 ? NULL : list_find(SCRIPT_1, name);
}

static const char *const *
list_split(const struct frozen_list *l)
{
	VEC(const char *) ids = { 0 };
	const struct frozen_list *base = *l->ids == '+' ? list_find(SCRIPT_1, l->name) : NULL;
	char *rest = base ? xasprintf("%s%s", base->ids, l->ids + 1) : xstrdup(l->ids);

	while (rest)
		vec_push(&ids, strsep(&rest, " "));
	vec_push(&ids, NULL);
	return ids.at;
}

const char *const *
frozen_list(enum script_version v, const char *name)
{
	struct split {
		const struct frozen_list *list;
		const char *const *ids;
	};
	static VEC(struct split) cache;
	const struct frozen_list *l = list_find(v, name);
	size_t i = 0;

	if (!l)
		return NULL;
	while (i < cache.n && cache.at[i].list != l)
		i++;
	if (i == cache.n)
		vec_push(&cache, ((struct split){ l, list_split(l) }));
	return cache.at[i].ids;
}

bool
frozen_includes(enum script_version v, const char *name, const char *id)
{
	const char *const *ids = frozen_list(v, name);

	while (ids && *ids && strcmp(*ids, id) != 0)
		ids++;
	return !ids || *ids;
}

void
section_id_add(struct str *out, enum section section, const char *name)
{
	str_add(out, section_names[section]);
	if (section_is_named(section))
		str_addf(out, " %s", name);
}

const struct field *
frozen_field(const struct model *m, enum section section, const char *id)
{
	const char *colon = strchr(id, ':');

	if (colon && !str_starts(id, platform_id(m->cluster.platform)))
		return NULL;
	for (const struct field *f = fields; f < fields + nfields; f++)
		if (f->section == section && !strcmp(f->key, colon ? colon + 1 : id))
			return f;
	return NULL;
}

const struct field *
frozen_field_at(enum script_version v, const struct model *m, enum section section, size_t place)
{
	CLEANUP(freep) char *name = xasprintf("[%s]", section_names[section]);
	const char *const *ids = frozen_list(v, name);

	for (size_t i = 0; ids ? ids[i] != NULL : i < nfields; i++) {
		const struct field *f = ids ? frozen_field(m, section, ids[i]) : &fields[i];

		if (f && f->section == section && !place--)
			return f;
	}
	return NULL;
}

const char *const *
frozen_choices(enum script_version v, const struct field *f)
{
	CLEANUP(freep) char *name = xasprintf("%s.%s", section_names[f->section], f->key);

	return v == SCRIPT_CURRENT || v == SCRIPT_3 ? f->choices : frozen_list(v, name);
}
