/* Opening a cluster for a verb: file, overlay, catalogue, plan, lock, journal. */
#include "cli/session.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "cli/verb.h"
#include "engine/journal/applied.h"
#include "engine/model/fence.h"
#include "engine/view/advice.h"

bool
session_has_tty(void)
{
	return isatty(STDIN_FILENO) && isatty(STDERR_FILENO);
}

/* One mistake of a file: "path:line: what", then what to do. */
struct mistakes {
	const char *path;
	size_t n;
};

static void
mistake_note(void *ctx, int line, const struct err *err)
{
	struct mistakes *m = ctx;
	err_print_at(m->path, line, err);
	m->n++;
}

static void
mistakes_print(const struct mistakes *m)
{
	if (m->n)
		fprintf(stderr, P_("%zu error; nothing was done.\n",
				   "%zu errors; nothing was done.\n", m->n), m->n);
}

/* What the cluster file says, and perhaps did not mean to. */
static void
remarks_print(const struct model *m, const char *path, bool simulated)
{
	const struct remark *one;
	vec_each(one, &m->remarks) {
		CLEAN_STR before = STR_INIT(2048);
		if (simulated && one->err.code == FENCE_UNVALIDATED)
			continue;
		str_addf(&before, "%s:%d: ", path, one->line);
		clean_print(str_text(&before), one->err.what);
		clean_print("  ", one->err.hint);
	}
}

int
session_secrets(struct session *s)
{
	struct err err = { 0 };
	CLEAN_STR warning = STR_INIT(1024);
	if (!s->o->secrets || s->secrets)
		return EXIT_DONE;
	s->secrets = secrets_load(s->o->secrets, &warning, &err);
	if (warning.len)
		clean_print(_("bascule: "), warning.s);
	if (s->secrets)
		return EXIT_DONE;
	err_print(&err);
	return EXIT_INPUT;
}

const char *
session_secret(void *session, const char *name)
{
	const struct session *s = session;
	return s->secrets ? secrets_get(s->secrets, name) : NULL;
}

void
session_init(struct session *s, const struct services *sv, const struct options *o)
{
	*s = (struct session){ .o = o };
	workspace_init(&s->ws, sv, NULL);
}

int
session_open(struct session *s, enum opening what)
{
	if (what == OPEN_NOTHING)
		return session_secrets(s);
	if (!s->o->words.n) {
		CLEANUP(freep) char *example = paths_example();
		input_refused(_("bascule: name a cluster file, for example %s\n"), example);
		return EXIT_INPUT;
	}
	int code = session_read(s, s->o->words.at[0]);
	return code || what == OPEN_FILE ? code : session_plan(s, what);
}

/* For an urgent action. Pins and the state folder remain those of the file that was named. */
static bool
applied_read(struct session *s)
{
	struct workspace *ws = &s->ws;
	CLEANUP(freep) char *copy = applied_path(ws->path, (enum world)s->o->world);

	if (!copy || !s->o->action || !s->o->action->urgent)
		return false;
	model_done(&ws->model);
	model_init(&ws->model);
	fprintf(stderr, _("bascule: going on with the cluster file as it was last applied: %s\n"),
		copy);
	return !ws->sv->inventory_read(&ws->model, copy, mistake_note,
				       &(struct mistakes){ .path = copy });
}

int
session_read(struct session *s, const char *path)
{
	struct err err = { 0 };
	struct mistakes m = { .path = path };
	advice_set_cluster(path, (enum world)s->o->world, s->o->current.lasts);
	if (workspace_read(&s->ws, m.path, mistake_note, &m) && !applied_read(s)) {
		mistakes_print(&m);
		return EXIT_INPUT;
	}
	/* `plan`, `check` and `apply` are enough to remind of them. */
	if (!s->o->action && !s->o->vm && !s->o->all_vms)
		remarks_print(&s->ws.model, m.path, s->o->world == WORLD_SIMULATED);
	int code = session_secrets(s);
	if (code || !workspace_world(&s->ws, (enum world)s->o->world, &err))
		return code;
	err_print(&err);
	return EXIT_INPUT;
}

/* A chapter, step or node that is not there is told with the nearest one that is. */
static bool
selection_known(const char *what, const char *typed, const char *const *names, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (!strcmp(names[i], typed))
			return true;
	const char *near = word_nearest(typed, names, n);
	if (near)
		input_refused(_("bascule: %s: there is no '%s'; did you mean '%s'?\n"), what, typed,
			near);
	else
		input_refused(_("bascule: %s: there is no '%s'; see 'bascule plan'\n"), what, typed);
	return false;
}

static bool
selection_check(const struct session *s)
{
	const struct options *o = s->o;
	VEC(const char *) chapters = { 0 };
	VEC(const char *) nodes = { 0 };
	VEC(const char *) steps = { 0 };
	for (size_t i = 0; i < s->ws.catalog->chapters.n; i++) {
		vec_push(&chapters, s->ws.catalog->chapters.at[i]->id);
		vec_push(&steps, s->ws.catalog->chapters.at[i]->id);
	}
	for (size_t i = 0; i < s->ws.catalog->steps.n; i++)
		if (s->ws.catalog->steps.at[i]->kind != KIND_ACTION)
			vec_push(&steps, s->ws.catalog->steps.at[i]->id);
	for (size_t i = 0; i < s->ws.model.nodes.n; i++)
		vec_push(&nodes, s->ws.model.nodes.at[i].name);
	bool good = !o->through ||
		    selection_known("--through", o->through, chapters.at, chapters.n);
	for (size_t i = 0; i < o->only.n; i++)
		good &= selection_known("--only", o->only.at[i], steps.at, steps.n);
	for (size_t i = 0; i < o->nodes.n; i++)
		good &= selection_known("--nodes", o->nodes.at[i], nodes.at, nodes.n);
	vec_free(&chapters);
	vec_free(&nodes);
	vec_free(&steps);
	return good;
}

static struct selection
selection_of(const struct session *s, enum opening what)
{
	const struct options *o = s->o;
	return (struct selection){
		.absence = s->absence,
		.through = o->through,
		.only = o->only.at,
		.nodes = o->nodes.at,
		.undo = what == OPEN_UNDO_PLAN,
		.proofs_later = o->proofs_later,
		.drills = what == OPEN_DRILL_PLAN,
		.simulated = o->world == WORLD_SIMULATED,
	};
}

struct plan *
session_plan_again(const struct session *s, enum opening what)
{
	struct mistakes m = { .path = s->ws.path };
	struct selection sel = selection_of(s, what);
	return plan_build(&s->ws.model, s->ws.catalog, &sel, mistake_note, &m);
}

int
session_plan(struct session *s, enum opening what)
{
	struct mistakes m = { .path = NULL };
	if (workspace_catalog(&s->ws, mistake_note, &m)) {
		mistakes_print(&m);
		return EXIT_INPUT;
	}
	if (!selection_check(s))
		return EXIT_INPUT;
	struct selection sel = selection_of(s, what);
	m.path = s->ws.path;
	if (!workspace_plan(&s->ws, &sel, mistake_note, &m))
		return EXIT_DONE;
	mistakes_print(&m);
	return EXIT_INPUT;
}

/* Two clusters may be named alike: who has these should know whose history goes on. */
static void
known_before(const struct workspace *ws)
{
	if (*ws->home.before)
		fprintf(stderr,
			_("bascule: same cluster name and address as in '%s'; continuing its journal\n"),
			ws->home.before);
	else
		fprintf(stderr,
			_("bascule: found the journal of a cluster with this name; continuing it\n"));
}

/* True for another process, a full disk or a read-only one; false for a damaged journal. */
static bool
journal_is_unavailable(int code)
{
	return code == E_BUSY || code == -ENOSPC || code == -EDQUOT || code == -EROFS ||
	       code == -EACCES;
}

int
session_record(struct session *s, bool changes)
{
	struct err err = { 0 };
	int code = workspace_record(&s->ws, &err);
	if (!changes)
		workspace_unlock(&s->ws);
	if (!code && s->ws.home.before)
		known_before(&s->ws);
	if (!code)
		return EXIT_DONE;
	if (changes || !s->ws.folder || !journal_is_unavailable(code)) {
		err_print(&err);
		return EXIT_FAILED;
	}
	if (!s->o->dry)
		fprintf(stderr, _("bascule: %s; this check is not recorded in the journal\n"),
			err.what);
	return EXIT_DONE;
}

void
session_done(struct session *s)
{
	workspace_done(&s->ws);
	s->secrets = secrets_free(s->secrets);
}
