/* Reads the lab's overlay, which replaces the SSH settings of the cluster file. */
#include "backends/file/inventory.h"

#include <string.h>

#include "backends/file/ini.h"
#include "base/nls.h"
#include "base/str.h"

struct overlay {
	struct model *m;
	const char *path;
	struct node *node; /* NULL = not in the model */
	struct err err;    /* the first mistake */
};

static void
overlay_note(void *ctx, int line, const struct err *err)
{
	struct overlay *o = ctx;

	if (o->err.code)
		return;
	o->err = *err;
	if (line)
		err_prefix(&o->err, "%s:%d", o->path, line);
}

static bool
overlay_section(void *ctx, const char *word, const char *name, int line)
{
	struct overlay *o = ctx;
	struct err err = { 0 };

	o->node = model_node(o->m, name);
	if (strcmp(word, "node") == 0)
		return o->node != NULL;
	err_set(&err, E_INPUT, _("section '%s' is not allowed in an overlay"), word);
	err_hint(&err, _("Write [node NAME]."));
	overlay_note(o, line, &err);
	return false;
}

static void
overlay_key(void *ctx, const struct ini_entry *e)
{
	struct overlay *o = ctx;
	struct err err = { 0 };
	int line = e->line;

	if (!str_starts(e->key, "ssh.")) {
		err_set(&err, E_INPUT, _("an overlay cannot change '%s'"), e->key);
		err_hint(&err,
			 _("An overlay contains only ssh settings. Put the others in the cluster file."));
		overlay_note(o, line, &err);
	} else if (entry_apply(o->m, SECTION_NODE, o->node, e, &err) ||
		   (line = entry_stray(e, &err))) {
		overlay_note(o, line, &err);
	}
}

int
inventory_overlay(struct model *m, const char *path, struct err *err)
{
	static const struct ini_sink sink = { overlay_section, overlay_key };
	struct model fresh;
	struct overlay o = { .m = &fresh, .path = path };

	model_copy(&fresh, m);
	ini_read(path, &sink, overlay_note, &o);
	if (o.err.code) {
		model_done(&fresh);
		if (err)
			*err = o.err;
		return o.err.code;
	}
	model_done(m);
	*m = fresh;
	m->overlaid = true;
	return 0;
}
