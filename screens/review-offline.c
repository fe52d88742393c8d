/* The dry run's screen: the preview without any machine, and its document. */
#include "screens/review-private.h"

#include <ctype.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/wall.h"
#include "engine/view/advice.h"
#include "engine/view/runbook.h"
#include "wizard/change.h"

enum { DOCUMENTS_MOST = 1000 /* of one day */ };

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

void
review_save(struct review *s)
{
	CLEANUP(freep) char *name = NULL;
	struct err err = { 0 };

	if (document_write(s->dry, &name, &err))
		wizard_error(s->w, &err);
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

/* Only reads the file, its baseline and the steps: no world is opened, and no lock taken. */
static struct offline *
offline_open(struct wizard *w, const char *path, const char *since, struct err *err)
{
	enum world world = w->setup.dry_run && w->setup.world_given ? w->setup.world : WORLD_REAL;

	wizard_close(w);
	if (workspace_read(&w->ws, path, change_first_error, err) ||
	    workspace_world(&w->ws, world, err) ||
	    workspace_catalog(&w->ws, change_first_error, err) ||
	    workspace_plan(&w->ws, &(struct selection){ 0 }, change_first_error, err))
		return NULL;
	advice_set_cluster(path, world, false);
	struct offline *o = offline_new(&w->ws, since, err);

	if (!o)
		return NULL;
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
	struct offline *o =
		offline_open(w, kept, w->setup.dry_run ? w->setup.since : BASELINE_NONE, &err);

	if (o) {
		review_open_offline(w, o);
	} else {
		wizard_close(w);
		wizard_error(w, &err);
	}
}
