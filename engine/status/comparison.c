/* The one rule by which two versions of a VM differ. */
#include "engine/status/comparison.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/field.h"
#include "engine/status/row-fields.h"

enum { SETTINGS_MAX = 256, TEXT_MAX = 16 * 1024, MIB = 1 << 20 };

#define DISK_PREFIX "disk:"

/* Hypervisors round memory up to whole MiB. */
static const char *
value_normalize(struct arena *arena, const char *key, const char *value)
{
	CLEAN_STR size = STR_INIT(NAME_SIZE);
	bool is_memory = !strcmp(key, "memory");
	uint64_t bytes;

	if ((!is_memory && !str_starts(key, "disk")) || !size_parse(value, &bytes))
		return arena_strdup(arena, value);
	size_print(is_memory ? (bytes + MIB - 1) / MIB * MIB : bytes, &size);
	return arena_strdup(arena, str_text(&size));
}

void
comparison_put(struct comparison *c, enum vm_version version, const char *key, const char *value)
{
	struct vm_setting **at = &c->settings[version];

	for (size_t n = 0; *at && strcmp((*at)->key, key) != 0; at = &(*at)->next)
		if (++n == SETTINGS_MAX)
			return;
	if (!*at) {
		*at = arena_alloc(c->arena, sizeof **at);
		**at = (struct vm_setting){ .key = arena_strdup(c->arena, key) };
	}
	(*at)->value = value_normalize(c->arena, key, value);
}

enum vm_version
comparison_row_version(const struct step_row *row)
{
	static const char *const ids[VERSION__COUNT] = {
		"file", "applied", "defined", "running", "snapshot", "backup", "folder",
	};

	for (enum vm_version version = 0; version < VERSION__COUNT; version++)
		if (!strcmp(row->kind, "settings") &&
		    !strcmp(row->field[SETTINGS_VERSION], ids[version]))
			return version;
	return VERSION_FILE;
}

void
comparison_read(struct comparison *c, const struct step_row *row)
{
	enum vm_version version = comparison_row_version(row);

	for (size_t i = SETTINGS_PAIRS; version != VERSION_FILE && i < row->n; i++) {
		CLEANUP(freep) char *pair = xstrdup(row->field[i]);
		char *value = pair;
		const char *key = strsep(&value, "=");

		if (value)
			comparison_put(c, version, key, value);
	}
}

const char *
comparison_get(const struct comparison *c, enum vm_version version, const char *key)
{
	for (const struct vm_setting *s = c->settings[version]; s; s = s->next)
		if (!strcmp(s->key, key))
			return s->value;
	return NULL;
}

/* ---- differences ---- */

/* NULL for a setting that is no disk. */
static const char *
disk_of(const char *key)
{
	return str_starts(key, DISK_PREFIX) ? key + strlen(DISK_PREFIX) : NULL;
}

static bool
lists_disks(const struct vm_setting *s)
{
	while (s && !disk_of(s->key))
		s = s->next;
	return s;
}

/* A disk's value is its size, or "" if that is unknown. */
static bool
differs(const struct comparison *c, enum vm_version from, enum vm_version to, const char *key)
{
	const char *old = comparison_get(c, from, key), *new = comparison_get(c, to, key);

	if (!old || !new)
		return disk_of(key) && lists_disks(c->settings[old ? to : from]);
	return strcmp(old, new) != 0 && (!disk_of(key) || (*old && *new));
}

/* One edit changes both of these, and the user knows it by the cause. */
static bool
is_side_effect(const struct comparison *c, enum vm_version from, enum vm_version to,
	       const char *key)
{
	static const struct {
		const char *key, *cause;
	} effects[] = {
		{ "nic_models", "bus" }, { "nic_models", "cards" }, { "cpu_features", "cpu" },
	};

	for (size_t i = 0; i < sizeof effects / sizeof *effects; i++)
		if (!strcmp(key, effects[i].key) && differs(c, from, to, effects[i].cause))
			return true;
	return false;
}

static struct vm_difference **
difference_append(struct vm_difference **end, const struct comparison *c, enum vm_version from,
		  enum vm_version to, const char *key)
{
	if (!differs(c, from, to, key) || is_side_effect(c, from, to, key))
		return end;
	*end = arena_alloc(c->arena, sizeof **end);
	**end = (struct vm_difference){
		.key = disk_of(key) ? disk_of(key) : key,
		.from = comparison_get(c, from, key),
		.to = comparison_get(c, to, key),
	};
	return &(*end)->next;
}

const struct vm_difference *
comparison_between(const struct comparison *c, enum vm_version from, enum vm_version to)
{
	struct vm_difference *list = NULL, **end = &list;

	for (const struct vm_setting *s = c->settings[to]; s; s = s->next)
		end = difference_append(end, c, from, to, s->key);
	for (const struct vm_setting *s = c->settings[from]; s; s = s->next)
		if (!comparison_get(c, to, s->key))
			end = difference_append(end, c, from, to, s->key);
	return list;
}

/* A disk goes by its key in the cluster file, not by its file: "disk.data" for disk.data.raw. */
static void
key_add(struct str *out, const char *key)
{
	bool is_file = str_starts(key, "disk.") &&
		       (str_ends(key, ".raw") || !strcmp(key, "disk.img"));

	str_addn(out, key, is_file ? (size_t)(strrchr(key, '.') - key) : strlen(key));
}

const char *
comparison_key_word(const struct comparison *c, const char *key)
{
	CLEAN_STR word = STR_INIT(TEXT_MAX);

	key_add(&word, key);
	return arena_strdup(c->arena, str_text(&word));
}

const char *
comparison_lacking(const struct comparison *c, enum vm_version version, enum vm_version other)
{
	CLEAN_STR names = STR_INIT(TEXT_MAX);

	for (const struct vm_setting *s = c->settings[version]; s; s = s->next)
		if (disk_of(s->key) && !comparison_get(c, other, s->key)) {
			str_add(&names, names.len ? ", " : "");
			key_add(&names, disk_of(s->key));
		}
	return arena_strdup(c->arena, str_text(&names));
}

void
vm_differences_add(struct str *out, const struct vm_difference *list, bool with_values)
{
	for (const struct vm_difference *d = list; d; d = d->next) {
		CLEAN_STR key = STR_INIT(TEXT_MAX);

		key_add(&key, d->key);
		if (!with_values)
			str_add(out, key.s);
		else if (!d->from || !d->to)
			str_addf(out, d->to ? _("%s (attached)") : _("%s (detached)"), key.s);
		else
			str_addf(out, _("%s (%s to %s)"), key.s, *d->from ? d->from : "-",
				 *d->to ? d->to : "-");
		str_add(out, d->next ? ", " : "");
	}
}
