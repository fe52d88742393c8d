/* Finds settings in their table, and sections and their lines in a model. */
#include "engine/model/target.h"
#include "engine/model/field.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"

const struct field *
field_in(enum section s, const char *key)
{
	for (size_t i = 0; i < nfields; i++)
		if (fields[i].section == s && strcmp(fields[i].key, key) == 0)
			return &fields[i];
	for (size_t i = 0; i < nfields; i++)
		if (fields[i].section == s && fields[i].prefix &&
		    str_starts(key, fields[i].prefix) && key[strlen(fields[i].prefix)])
			return &fields[i];
	return NULL;
}

/* A LUN's target may come later in the file. */
static bool
object_is_attached(const struct model *m, enum section s, const void *object)
{
	if (s == SECTION_TARGET)
		return ((const struct target *)object)->kind == TARGET_ATTACHED;
	const struct lun *l = object;

	return *l->wwid || lun_is_attached(m, l);
}

bool
field_is_required(const struct field *f, const struct model *m, const void *object)
{
	if (f->unless_attached && object && object_is_attached(m, f->section, object))
		return false;
	return f->required && !(f->unless_adopted && m->cluster.adopted);
}

const struct field *
field_find(const char *id)
{
	size_t n = strcspn(id, ".");

	if (!id[n])
		return NULL;
	for (int s = 0; s < SECTION__COUNT; s++)
		if (strlen(section_names[s]) == n && strncmp(section_names[s], id, n) == 0)
			return field_in((enum section)s, id + n + 1);
	return NULL;
}

const char *
field_fallback(const struct field *f, const struct model *m)
{
	const char *text = f->fallback;

	if (m && m->cluster.platform == PLATFORM_HYPERV && f->fallback_hyperv)
		text = f->fallback_hyperv;
	return text ? text : "";
}

bool
section_is_named(enum section s)
{
	return s >= SECTION_NETWORK && s != SECTION_BACKUP;
}

size_t
section_count(const struct model *m, enum section s)
{
	switch (s) {
	case SECTION_NETWORK: return m->networks.n;
	case SECTION_NODE: return m->nodes.n;
	case SECTION_TARGET: return m->targets.n;
	case SECTION_LUN: return m->luns.n;
	case SECTION_VM: return m->vms.n;
	case SECTION_FENCE: return m->fences.n;
	default: return 1;
	}
}

void *
section_at(const struct model *m, enum section s, size_t i)
{
	struct model *owner = (struct model *)m;

	switch (s) {
	case SECTION_CLUSTER: return &owner->cluster;
	case SECTION_DOMAIN: return &owner->domain;
	case SECTION_HYPERVISOR: return &owner->hypervisor;
	case SECTION_QUORUM: return &owner->quorum;
	case SECTION_BACKUP: return &owner->backup;
	case SECTION_NETWORK: return &owner->networks.at[i];
	case SECTION_NODE: return &owner->nodes.at[i];
	case SECTION_TARGET: return &owner->targets.at[i];
	case SECTION_LUN: return &owner->luns.at[i];
	case SECTION_VM: return &owner->vms.at[i];
	case SECTION_FENCE: return &owner->fences.at[i];
	default: return NULL;
	}
}

const char *
section_title(enum section s, const void *object)
{
	/* Every struct of a named section begins with its name. */
	return section_is_named(s) ? object : "";
}

void *
section_add(struct model *m, enum section s, const char *name)
{
	char *object = NULL;

	switch (s) {
	case SECTION_NETWORK: object = (char *)vec_add(&m->networks); break;
	case SECTION_NODE: object = (char *)vec_add(&m->nodes); break;
	case SECTION_TARGET: object = (char *)vec_add(&m->targets); break;
	case SECTION_LUN: object = (char *)vec_add(&m->luns); break;
	case SECTION_VM: object = (char *)vec_add(&m->vms); break;
	case SECTION_FENCE: object = (char *)vec_add(&m->fences); break;
	default: return section_at(m, s, 0);
	}
	str_put(object, NAME_SIZE, name);
	section_defaults(m, s, object);
	return object;
}

void
section_defaults(const struct model *m, enum section s, void *object)
{
	/* Setting a default consults the model for its platform only. */
	for (size_t i = 0; i < nfields; i++)
		if (fields[i].section == s && *field_fallback(&fields[i], m))
			field_set(&fields[i], (struct model *)m, object,
				  field_fallback(&fields[i], m), NULL);
}

void *
field_object(struct model *m, enum section s, const char *name)
{
	if (!section_is_named(s))
		return section_at(m, s, 0);
	for (size_t i = 0; i < section_count(m, s); i++)
		if (strcmp(section_at(m, s, i), name) == 0)
			return section_at(m, s, i);
	return NULL;
}

int
model_line(const struct model *m, enum section s, const char *name, const char *key)
{
	const struct mention *said;
	int line = 0;

	vec_each(said, &m->mentions) {
		if (said->section != (int)s || strcmp(said->name, name) != 0)
			continue;
		if (strcmp(said->key, key) == 0)
			return said->line;
		if (!said->key[0])
			line = said->line;
	}
	return line;
}

const char *
model_refused(const struct model *m, enum section s, const char *name, const char *key)
{
	const struct refused *one;

	vec_each(one, &m->refused)
		if (one->section == (int)s && !strcmp(one->name, name) && !strcmp(one->key, key))
			return one->text;
	return NULL;
}

void
model_mended(struct model *m, const struct field *f, const char *name)
{
	for (size_t i = m->refused.n; i-- > 0;)
		if (m->refused.at[i].section == (int)f->section &&
		    !strcmp(m->refused.at[i].name, name) &&
		    field_in(f->section, m->refused.at[i].key) == f)
			vec_remove(&m->refused, i);
}

void
field_show(const struct field *f, const struct model *m, const void *object, struct str *out)
{
	const struct refused *one;
	bool whole = false;

	vec_each(one, &m->refused) {
		if (one->section != (int)f->section ||
		    strcmp(one->name, section_title(f->section, object)) ||
		    field_in(f->section, one->key) != f)
			continue;
		whole = !f->prefix;
		if (whole)
			str_add(out, one->text);
		else
			str_addf(out, "%s = %s\n", one->key + strlen(f->prefix), one->text);
	}
	if (!whole)
		field_get(f, object, out);
}

struct citation
model_cite_line(const struct model *m, int line)
{
	struct citation c = { "" };

	if (line && !m->hides_lines)
		snprintf(c.text, sizeof c.text, _(" (line %d)"), line);
	return c;
}

struct citation
model_cite(const struct model *m, enum section s, const char *name, const char *key)
{
	return model_cite_line(m, model_line(m, s, name, key));
}

void
section_id_add(struct str *out, enum section s, const char *name)
{
	str_add(out, section_names[s]);
	if (section_is_named(s))
		str_addf(out, " %s", name);
}
