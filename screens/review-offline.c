/* The dry run's screen: the preview without any machine, and its document. */
#include "screens/review-private.h"

#include <ctype.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/wall.h"
#include "engine/view/advice.h"
#include "engine/view/runbook.h"
#include "screens/panels/offline-panel.h"
#include "wizard/change.h"
#include "wizard/examples.h"

enum { FILE_MAX = 4 << 20, DOCUMENTS_MOST = 1000 /* of one day */ };

/* ---- the document ---- */

/* "atlas-change-2027-01-08.md" in the current folder. An earlier one may have been approved, so
 * it is never replaced. The caller frees *ret_name, also if that fails. */
static FILE *
document_create(const struct offline *o, char **ret_name)
{
	char date[WALL_STAMP_SIZE];
	int fd = -1;

	wall_local(date, wall_now());
	date[strcspn(date, " ")] = '\0';
	CLEANUP(freep) char *stem = xasprintf("%s-%s-%s", o->ws->model.cluster.name,
					      o->of_edit ? "change" : "runbook", date);

	for (char *c = stem; *c; c++)
		*c = isalnum((unsigned char)*c) ? *c : '-';
	for (int n = 1; n <= DOCUMENTS_MOST && fd < 0 && (n == 1 || errno == EEXIST); n++) {
		free(*ret_name);
		*ret_name = n == 1 ? xasprintf("%s.md", stem) : xasprintf("%s-%d.md", stem, n);
		fd = open(*ret_name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
	}
	return fd < 0 ? NULL : fdopen(fd, "w");
}

static int
document_write(const struct offline *o, char **ret_name, struct err *err)
{
	FILE *to = document_create(o, ret_name);

	if (!to)
		return err_sys(err, errno, _("cannot write '%s'"), *ret_name);
	runbook_print(to, o, 0);
	bool failed = ferror(to);

	if (!fclose(to) && !failed)
		return 0;
	err_sys(err, errno, _("cannot write '%s'"), *ret_name);
	unlink(*ret_name);
	return err->code;
}

/* The edit of a panel goes into the cluster file, unless somebody has changed that meanwhile. */
static int
edit_write(struct review *s, struct err *err)
{
	const struct workspace *ws = &s->w->ws;
	CLEAN_STR text = STR_INIT(FILE_MAX);

	if (change_check_file(s->w, err) || file_read(ws->path, &text, err))
		return err->code;
	if (strcmp(str_text(&text), s->unedited) != 0) {
		err_set(err, E_INPUT, _("%s has changed since the dry run was opened"), ws->path);
		err_hint(err, _("Open the dry run again, and repeat the edit."));
		return E_INPUT;
	}
	if (file_write(ws->path, ws->model.source, ws->model.source_len, 0644, err))
		return err->code;
	free(s->unedited);
	s->unedited = NULL;
	return 0;
}

/* A built-in example stays as it is. */
void
review_save(struct review *s)
{
	CLEANUP(freep) char *name = NULL;
	struct err err = { 0 };
	bool edits = s->unedited && !example_is_built_in(s->w->ws.path, &(struct err){ 0 });

	if ((edits && edit_write(s, &err)) || document_write(s->dry, &name, &err))
		wizard_error(s->w, &err);
	else if (edits)
		app_say(s->w->app, ROLE_OK, _("Saved as %s, and in the cluster file."), name);
	else
		app_say(s->w->app, ROLE_OK, _("Saved as %s."), name);
}

void
review_save_hit(void *review, int y, int x)
{
	(void)y;
	(void)x;
	review_save(review);
}

/* ---- opening ---- */

/* Opens the cluster file `path` with the text of the file `from`. It only reads that and the steps:
 * no world is opened, and no lock taken. */
static int
file_open(struct wizard *w, const char *path, const char *from, struct err *err)
{
	enum world world = w->setup.dry_run && w->setup.world_given ? w->setup.world : WORLD_REAL;
	CLEANUP(freep) char *kept = xstrdup(path);
	struct workspace *ws = &w->ws;

	wizard_close(w);
	if (workspace_read(ws, from, change_first_error, err))
		return E_INPUT;
	free(ws->path);
	ws->path = xstrdup(kept);
	str_put(ws->model.path, sizeof ws->model.path, kept);
	advice_set_cluster(kept, world, false);
	return workspace_world(ws, world, err) || workspace_catalog(ws, change_first_error, err) ||
	       workspace_plan(ws, &(struct selection){ 0 }, change_first_error, err);
}

/* Returns o. If that is NULL, it shows the error. */
static struct offline *
offline_show(struct wizard *w, struct offline *o, const struct err *err)
{
	if (!o) {
		wizard_close(w);
		wizard_error(w, err);
		return NULL;
	}
	w->view = offline_view(o);
	w->offline = true;
	w->front->opened(w);
	return o;
}

void
screen_dry_run(struct wizard *w, const char *path)
{
	CLEANUP(freep) char *kept = xstrdup(path);
	struct err err = { 0 };

	if (w->running) {
		app_say(w->app, ROLE_WARN, "%s",
			_("A run is in progress. Wait for it to finish, or stop it with Ctrl-C."));
		return;
	}
	while (app_depth(w->app) > 1)
		app_pop(w->app);
	const char *since = w->setup.dry_run ? w->setup.since : BASELINE_NONE;
	struct offline *o =
		file_open(w, kept, kept, &err) ? NULL : offline_new(&w->ws, since, &err);

	if (offline_show(w, o, &err))
		review_open_offline(w, o);
}

/* ---- Add storage and Quorum move ---- */

/* After the preview of a first build, the edit is one of that cluster once it is built. */
static void
edit_take(void *review, const char *draft)
{
	struct review *s = review;
	struct wizard *w = s->w;
	CLEANUP(baseline_done) struct baseline old = { .date = s->dry->baseline.date };
	CLEANUP(freep) char *since = s->dry->since ? xstrdup(s->dry->since) : NULL;
	int64_t unfinished = s->dry->unfinished;
	struct err err = { 0 };

	model_copy(&old.model, s->dry->of_edit ? &s->dry->baseline.model : &w->ws.model);
	if (!s->unedited)
		s->unedited = xstrndup(w->ws.model.source, w->ws.model.source_len);
	review_empty(s);
	struct offline *o =
		file_open(w, w->ws.path, draft, &err) ? NULL : offline_against(&w->ws, &old, &err);

	if (!o)
		app_close(w->app, &s->screen);
	if (!offline_show(w, o, &err))
		return;
	o->since = since ? xstrdup(since) : NULL;
	o->unfinished = unfinished;
	review_refill_offline(s, o);
}

bool
review_offline_key(struct review *s, const struct key *k)
{
	if (k->action == ACTION_EXPORT)
		review_save(s);
	else if (k->action == ACTION_ADD || k->action == ACTION_QUORUM)
		offline_panel_open(s->w, k->action == ACTION_ADD ? LUN_VM : LUN_QUORUM,
				   edit_take, s);
	else
		return false;
	return true;
}

bool
review_tour_next(struct review *s)
{
	if (!s->offline || s->w->setup.dry_run ||
	    (s->dry->of_edit &&
	     strcmp(s->dry->baseline.model.quorum.lun, s->w->ws.model.quorum.lun) != 0))
		return false;
	offline_panel_open(s->w, s->dry->of_edit ? LUN_QUORUM : LUN_VM, edit_take, s);
	return true;
}
