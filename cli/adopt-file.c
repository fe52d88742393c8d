/* Writing the cluster file of an adopted cluster: see adopt-file.h. */
#include "cli/adopt-file.h"

#include <errno.h>
#include <stdio.h>
#include <unistd.h>

#include "base/nls.h"
#include "base/paths.h"
#include "base/text.h"
#include "engine/plan/plan.h"

enum { TEXT_MAX = 4 << 20, NOTE_MAX = 2048, DROPS_MAX = 64 };

struct objection {
	int line;
	struct err err;
};

static void
objection_keep_first(void *ctx, int line, const struct err *err)
{
	struct objection *o = ctx;

	if (!*o->err.what)
		*o = (struct objection){ line, *err };
}

/* Does what `plan` does with the file. */
static bool
file_is_accepted(const struct services *sv, const char *path, struct objection *o)
{
	struct catalog *catalog = NULL;
	struct plan *plan = NULL;
	struct model m;
	bool accepted;

	*o = (struct objection){ 0 };
	model_init(&m);
	if (!sv->inventory_read(&m, path, objection_keep_first, o))
		catalog = sv->catalog_read(m.cluster.platform, nls_lang(), objection_keep_first, o);
	if (catalog)
		plan = plan_build(&m, catalog, &(struct selection){ 0 }, objection_keep_first, o);
	accepted = plan != NULL;
	plan_free(plan);
	catalog_free(catalog);
	model_done(&m);
	return accepted;
}

/* Turns the refused line into a comment. The reason goes to the end, so that no line moves.
 * Returns false unless that line is a setting. */
static bool
setting_drop(const char *path, const struct objection *o, struct str *dropped)
{
	CLEAN_STR old = STR_INIT(TEXT_MAX), text = STR_INIT(TEXT_MAX);
	CLEAN_STR raw = STR_INIT(NOTE_MAX), note = STR_INIT(4 * NOTE_MAX);
	struct err err = { 0 };
	const char *line;

	if (o->line < 1 || file_read(path, &old, &err))
		return false;
	line = str_text(&old);
	for (int i = 1; i < o->line && strchr(line, '\n'); i++)
		line = strchr(line, '\n') + 1;
	if (strchr("#[\n", *line))
		return false;
	str_addf(&raw, _("'%.*s' in line %d was omitted: %s"), (int)strcspn(line, "\n"), line,
		 o->line, o->err.what);
	text_clean(&note, str_text(&raw), raw.len, false);
	str_addn(&text, old.s, (size_t)(line - old.s));
	str_addf(&text, "# %s# %s\n", line, str_text(&note));
	str_addf(dropped, "%s\n", str_text(&note));
	return !file_write(path, text.s, text.len, 0644, &err);
}

static int
draft_settle(const struct services *sv, const char *draft, struct str *dropped, struct err *err)
{
	struct objection first, o;

	if (file_is_accepted(sv, draft, &first))
		return 0;
	o = first;
	for (int i = 0; i < DROPS_MAX && setting_drop(draft, &o, dropped); i++)
		if (file_is_accepted(sv, draft, &o))
			return 0;
	err_set(err, E_INPUT, _("a cluster file cannot describe this cluster: %s"), first.err.what);
	err_hint(err, _("Fix this in the cluster, then run 'bascule adopt' again."));
	return E_INPUT;
}

int
adopt_file_write(const struct services *sv, struct model *m, const char *path, struct str *dropped,
		 struct err *err)
{
	CLEANUP(freep) char *draft = xasprintf("%s.%ld.new", path, (long)getpid());
	int code = sv->inventory_write_draft(m, draft, err);

	if (!code)
		code = draft_settle(sv, draft, dropped, err);
	if (!code && rename(draft, path))
		code = err_set(err, -errno, _("%s: %s"), path, strerror(errno));
	if (code)
		unlink(draft);
	return code;
}
