/* A cluster file that another program has changed since it was read: what was changed here is laid over
 * what it says now, setting by setting. */
#include "backends/file/inventory.h"

#include <string.h>

#include "base/nls.h"
#include "base/paths.h"

struct merge {
	const struct model *ours;
	struct model base;  /* what both began with */
	struct model fresh; /* the file of now, which takes our changes */
	struct str *conflicts;
};

/* Both sides gave this setting another value: ours stays, and that is told. */
static void
merge_tell(struct merge *g, const struct field *f, const char *name, const char *key,
	   const char *theirs)
{
	str_addf(g->conflicts, _("[%s%s%s] %s: the file now has '%s'; your value is kept"),
		 section_names[f->section], *name ? " " : "", name, key, theirs);
	str_addc(g->conflicts, '\n');
}

static void
merge_item(struct merge *g, const struct field *f, const void *ours, void *now, const void *before,
	   const char *item)
{
	CLEAN_STR text = STR_INIT(INI_VALUE_MAX), theirs = STR_INIT(INI_VALUE_MAX);

	if (field_item_equal(f, ours, before, item) || field_item_equal(f, ours, now, item))
		return;
	field_item_get(f, ours, item, &text);
	field_item_get(f, now, item, &theirs);
	if (!field_item_equal(f, before, now, item))
		merge_tell(g, f, section_title(f->section, now), item, str_text(&theirs));
	field_item_set(f, now, item, str_text(&text), NULL);
}

/* Each NIC, and its like, is a setting of its own. */
static void
merge_items(struct merge *g, const struct field *f, const void *ours, void *now, const void *before)
{
	const char *item;

	for (size_t i = 0; (item = field_item_name(f, ours, i)); i++)
		merge_item(g, f, ours, now, before, item);
	for (size_t i = 0; (item = field_item_name(f, before, i)); i++)
		merge_item(g, f, ours, now, before, item);
}

static void
merge_field(struct merge *g, const struct field *f, const void *ours, void *now, const void *before)
{
	const char *name = section_title(f->section, ours);
	bool mended = model_refused(&g->base, f->section, name, f->key) &&
		      !model_refused(g->ours, f->section, name, f->key);
	CLEAN_STR text = STR_INIT(INI_VALUE_MAX);
	CLEAN_STR theirs = STR_INIT(INI_VALUE_MAX);

	if (field_equal(f, ours, before) && !mended)
		return;
	if (f->prefix) {
		merge_items(g, f, ours, now, before);
	} else {
		field_get(f, ours, &text);
		field_show(f, &g->fresh, now, &theirs);
		if (!field_equal(f, before, now) && !field_equal(f, ours, now))
			merge_tell(g, f, name, f->key, str_text(&theirs));
		field_set(f, &g->fresh, now, str_text(&text), NULL);
	}
	model_mended(&g->fresh, f, name);
}

static void
merge_object(struct merge *g, enum section s, const void *ours)
{
	const char *name = section_title(s, ours);
	void *before = field_object(&g->base, s, name);
	void *now = field_object(&g->fresh, s, name);

	if (before && !now) {
		str_addf(g->conflicts,
			 _("[%s %s] is no longer in the file: your changes to it are discarded"),
			 section_names[s], name);
		str_addc(g->conflicts, '\n');
		return;
	}
	if (!now)
		now = section_add(&g->fresh, s, name);
	/* what was added here began with the defaults */
	if (!before)
		before = section_add(&g->base, s, name);
	for (size_t i = 0; i < nfields; i++)
		if (fields[i].section == s && !fields[i].title)
			merge_field(g, &fields[i], ours, now, before);
}

int
inventory_merge(struct model *m, const char *path, note_fn note, void *ctx, struct str *conflicts,
		struct err *err)
{
	struct merge g = { .ours = m, .conflicts = conflicts };
	CLEAN_STR text = STR_INIT(INI_FILE_MAX);
	int code = file_read(path, &text, err);

	if (!code)
		code = ini_refuse_file(path, &text, err);
	if (code)
		return code;
	model_init(&g.base);
	model_init(&g.fresh);
	if (m->source)
		inventory_scan(&g.base, m->source, m->source_len, NULL, NULL);
	inventory_read(&g.fresh, path, note, ctx);
	for (enum section s = 0; s < SECTION__COUNT; s++)
		for (size_t i = 0; i < section_count(m, s); i++)
			merge_object(&g, s, section_at(m, s, i));
	model_done(&g.base);
	model_done(m);
	*m = g.fresh;
	return 0;
}
