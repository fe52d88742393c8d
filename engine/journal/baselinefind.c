/* The baseline of an offline preview. A cluster that was built is never taken for a new one. */
#include "engine/journal/baseline.h"

#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "engine/journal/applied.h"
#include "engine/journal/workspace.h"

enum { PINS_BYTES = 1 << 20 };

/* What the journal says of the cluster. */
struct past {
	bool has_runs;
	bool has_member;   /* a node was last seen in the cluster */
	bool unreadable;
	int64_t era_began; /* when the machines were last found to be new; 0 = never */
};

static int
task_take(void *past, const struct journal_task *t)
{
	struct past *p = past;

	p->has_runs = true;
	p->has_member |= str_starts(t->key, "cluster/create(") && word_in("ok changed", t->state);
	return 0;
}

static struct past
past_read(const struct workspace *ws)
{
	CLEANUP(freep) char *path = xasprintf("%s/journal.db", ws->home.folder);
	struct past p = { 0 };
	struct err err = { 0 };

	if (access(path, F_OK) && errno == ENOENT)
		return p;
	struct journal *j = journal_open_read_only(ws->loop, path, &err);

	p.unreadable = !j || journal_latest(j, 0, task_take, &p, &err);
	p.era_began = j ? journal_era(j).began : 0;
	p.has_runs |= p.era_began != 0;
	journal_close(j);
	return p;
}

/* The pins travel with the cluster file, so they may come from another admin host. */
static bool
has_formatted_lun(const struct workspace *ws)
{
	CLEANUP(freep) char *path = xasprintf("%s.pins", ws->path);
	CLEAN_STR text = STR_INIT(PINS_BYTES);

	return ws->world == WORLD_REAL && !file_read(path, &text, NULL) &&
	       strstr(str_text(&text), "\nlun.fsuuid(");
}

static bool
was_built(const struct workspace *ws, const struct past *p)
{
	CLEANUP(freep) char *copy = applied_path(ws->path, ws->world);

	return p->has_runs ? p->has_member : p->unreadable || copy || has_formatted_lun(ws);
}

static int
stored_read(const struct workspace *ws, struct baseline *ret, struct err *err)
{
	const struct past past = ws->home.folder ? past_read(ws) : (struct past){ 0 };
	int code = ws->home.folder ? baseline_read(ws, ret, err) : -ENOENT;

	if (!code && past.era_began > ret->date && !past.has_member)
		return -ENOENT;
	if (code == -ENOENT && was_built(ws, &past))
		return err_set(err, E_INPUT,
			       _("%s has been applied, but this admin host has no copy of it from "
				 "a completed apply"), ws->path);
	if (code == E_INPUT) {
		const struct err cause = *err;

		err_set(err, E_INPUT, _("the copy from the last completed apply is unreadable: %s"),
			cause.what);
	}
	return code;
}

static int
given_read(const struct workspace *ws, const char *since, struct baseline *ret, struct err *err)
{
	struct err cause = { 0 };

	if (!baseline_read_file(ws, since, ret, &cause))
		return 0;
	return err_set(err, E_INPUT, _("--since needs a valid cluster file: %s"), cause.what);
}

int
baseline_find(const struct workspace *ws, const char *since, struct baseline *ret, struct err *err)
{
	const struct model *old = &ret->model, *now = &ws->model;

	*ret = (struct baseline){ 0 };
	if (since ? !strcmp(since, BASELINE_NONE) : now->cluster.adopted)
		return -ENOENT;
	int code = since ? given_read(ws, since, ret, err) : stored_read(ws, ret, err);

	if (!code && (old->cluster.platform != now->cluster.platform ||
		      strcmp(old->cluster.name, now->cluster.name) != 0))
		code = err_set(err, E_INPUT, _("%s describes another cluster or platform"),
			       old->path);
	if (code == E_INPUT)
		err_hint(err, _("Name the file as it was last applied with --since=OLD.ini, or ask "
				"the machines with 'bascule apply --dry-run'. --since=none shows a "
				"first build."));
	return code;
}
