/* Panels 13 and 14 in the dry run: see offline-panel.h. */
#include "screens/panels/offline-panel.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "screens/panels/lun-change-form.h"

struct offline_panel {
	struct chapters chapters;
	struct screen_ops ops;
	void (*close)(struct screen *screen); /* that of the chapters */
	char *path, *draft;      /* the cluster file, and the copy that the workspace names */
	enum task_state *states; /* the preview's assumptions, which are no facts */
	offline_edited_fn edited;
	void *ctx;
	bool previews;
};

static void
preview_press(struct chapters *s)
{
	struct err err = { 0 };

	if (s->file_refusal.code) {
		wizard_error(s->w, &s->file_refusal);
		return;
	}
	if (!panel_form_commit(s, true))
		return;
	if (lun_guide_save(&lun_page_of(s)->guide, &err)) {
		wizard_error(s->w, &err);
		return;
	}
	((struct offline_panel *)s)->previews = true;
	app_close(s->w->app, &s->screen);
}

bool
offline_panel_button(enum panel_focus which, struct page_button *ret)
{
	*ret = which == ON_NEXT
		? (struct page_button){ _("Preview"),
					_("Enter lists the changes, offline. Tab edits the "
					  "values."),
					preview_press }
		: (struct page_button){ _("Cancel"), _("Enter goes back to the dry run."),
					panel_back };
	return which == ON_NEXT || which == ON_MIDDLE;
}

/* The other chapters, their tasks and their keys need machines. */
static bool
offline_key(struct screen *screen, const struct key *k)
{
	struct chapters *s = (struct chapters *)screen;

	if (k->action == ACTION_NEXT) {
		preview_press(s);
		return true;
	}
	if (k->action == ACTION_CANCEL && s->focus != ON_FORM)
		return false;
	bool taken = panel_key(s, k);

	s->in_list = true;
	if (s->focus == ON_RAIL && !(k->action == ACTION_TAB && panel_form_enter(s, false)))
		s->focus = ON_NEXT;
	return taken;
}

static const char *
offline_hint(struct screen *screen)
{
	struct chapters *s = (struct chapters *)screen;

	return s->focus == ON_BACK ? _("Enter goes back to the dry run.") : panel_hint(s);
}

static void
offline_actions(struct screen *screen, struct action_set *set)
{
	action_add(set, ACTION_BACK);
	action_add_as(set, ACTION_NEXT, _("Preview"));
	(void)screen;
}

static void
workspace_restore(struct workspace *ws, const struct offline_panel *p)
{
	free(ws->path);
	ws->path = xstrdup(p->path);
	for (size_t i = 0; i < ws->plan->tasks.n; i++)
		ws->plan->tasks.at[i]->state = p->states[i];
}

/* At the program's end, the file is closed before this screen. */
static void
offline_close(struct screen *screen)
{
	const struct offline_panel p = *(struct offline_panel *)screen;
	struct wizard *w = p.chapters.w;

	p.close(screen);
	if (w->offline && !strcmp(w->ws.path, p.draft)) {
		workspace_restore(&w->ws, &p);
		if (p.previews)
			p.edited(p.ctx, p.draft);
	}
	unlink(p.draft);
	free(p.draft);
	free(p.path);
	free(p.states);
}

static char *
draft_write(const struct model *m, struct err *err)
{
	const char *folder = getenv("TMPDIR");
	char *path = xasprintf("%s/bascule-XXXXXX", folder && *folder ? folder : "/tmp");
	int fd = mkstemp(path);

	if (fd < 0) {
		err_sys(err, errno, _("cannot write '%s'"), path);
		err_hint(err, _("Set TMPDIR to a folder that you can write to."));
	} else {
		close(fd);
		if (!file_write(path, m->source, m->source_len, 0600, err))
			return path;
		unlink(path);
	}
	free(path);
	return NULL;
}

void
offline_panel_open(struct wizard *w, enum lun_use use, offline_edited_fn edited, void *ctx)
{
	struct err err = { 0 };
	char *draft = draft_write(&w->ws.model, &err);

	if (!draft) {
		wizard_error(w, &err);
		return;
	}
	struct offline_panel *p = xcalloc(1, sizeof *p);
	struct chapters *s = &p->chapters;
	const struct plan *plan = w->ws.plan;

	*p = (struct offline_panel){ .path = w->ws.path, .draft = draft, .edited = edited,
				     .ctx = ctx };
	w->ws.path = xstrdup(draft);
	p->states = xcalloc(plan->tasks.n + 1, sizeof *p->states);
	for (size_t i = 0; i < plan->tasks.n; i++) {
		p->states[i] = plan->tasks.at[i]->state;
		plan->tasks.at[i]->state = TASK_PENDING;
	}
	while (w->known.n < plan->tasks.n)
		vec_push(&w->known, TASK_PENDING);
	chapters_init(s, w,
		      w->view->chapters.n + (use == LUN_QUORUM ? EXTRA_QUORUM : EXTRA_STORAGE));
	p->close = s->screen.ops->close;
	p->ops = (struct screen_ops){
		.title = s->screen.ops->title, .paint = s->screen.ops->paint,
		.editing = s->screen.ops->editing, .hint = offline_hint, .key = offline_key,
		.actions = offline_actions, .close = offline_close,
	};
	s->screen.ops = &p->ops;
	app_push(w->app, &s->screen);
}
