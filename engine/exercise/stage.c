/* Sets the simulated machines up as an exercise wants them, and asks them. */
#include "engine/exercise/stage.h"

#include <string.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/text.h"
#include "engine/exercise/stagepriv.h"
#include "engine/plan/label.h"
#include "engine/plan/values.h"
#include "engine/run/run.h"

/* ---- the cluster as it is dealt ---- */

/* The object that a setting belongs to: that of a section there is once, else the first one. */
static void *
set_object(struct model *m, const struct field *f)
{
	return section_count(m, f->section) ? section_at(m, f->section, 0) : NULL;
}

void
stage_note(const struct stage *s, int line, note_fn note, void *ctx, const struct err *why)
{
	struct err err = *why;
	err_prefix(&err, line ? "%s/exercise.ini:%d" : "%s/exercise.ini", s->ex->dir, line);
	note(ctx, 0, &err);
}

static int
settings_put(struct stage *s, note_fn note, void *ctx)
{
	const struct exercise_set *set;
	int mistakes = 0;
	vec_each(set, &s->ex->sets) {
		struct err err = { 0 };
		const struct field *f = field_find(set->field);
		void *object = f ? set_object(&s->ws.model, f) : NULL;
		const char *text = set->values.at[s->deal.value % set->values.n];
		if (!object) {
			err_set(&err, E_INPUT, _("'%s' is no setting of the cluster file"),
				set->field);
			err_hint(&err, _("Settings are called as in bascule-cluster-file(5): "
					 "set.cluster.token."));
		} else {
			field_set(f, &s->ws.model, object, text, &err);
		}
		if (err.code) {
			stage_note(s, set->line, note, ctx, &err);
			mistakes++;
		}
	}
	return mistakes;
}

/* The order of the file decides where VMs begin: so the first two hypervisors change places there.
 */
static void
nodes_deal(struct stage *s)
{
	struct node *found[2] = { NULL, NULL }, *n;
	vec_each(n, &s->ws.model.nodes)
		if ((n->roles & ROLE_HYPERVISOR) && !found[1])
			found[found[0] != NULL] = n;
	if (!found[1])
		return;
	if (s->deal.swapped) {
		struct node other = *found[0];
		*found[0] = *found[1];
		*found[1] = other;
	}
	s->first = found[0]->name;
	s->second = found[1]->name;
}

static const struct step *
step_known(const struct stage *s, const char *id, int line, note_fn note, void *ctx)
{
	struct err err = { 0 };
	const struct step *step = catalog_step(s->ws.catalog, id);
	if (step)
		return step;
	err_set(&err, E_INPUT, _("there is no step '%s'"), id);
	err_hint(&err, _("'bascule plan etc/tutorial.ini --json' names them all."));
	stage_note(s, line, note, ctx, &err);
	return NULL;
}

static int
stage_open(struct stage *s, note_fn note, void *ctx)
{
	CLEANUP(freep) char *path = paths_data("etc/tutorial.ini");
	const struct selection all = { 0 };
	struct err err = { 0 };
	if (workspace_read(&s->ws, path, note, ctx) ||
	    workspace_world(&s->ws, WORLD_SIMULATED, &err) || settings_put(s, note, ctx))
		return E_INPUT;
	nodes_deal(s);
	if (workspace_catalog(&s->ws, note, ctx) || workspace_plan(&s->ws, &all, note, ctx))
		return E_INPUT;
	if ((s->ex->start && !step_known(s, s->ex->start, s->ex->start_line, note, ctx)) ||
	    (s->ex->hide && !step_known(s, s->ex->hide, s->ex->hide_line, note, ctx)))
		return E_INPUT;
	loop_clock_virtual(s->ws.loop, 0);
	return 0;
}

struct stage *
stage_new(const struct services *sv, const struct exercise *ex, const struct deal *deal,
	  note_fn note, void *ctx)
{
	struct stage *s = xcalloc(1, sizeof *s);
	s->ex = ex;
	s->deal = *deal;
	workspace_init(&s->ws, sv, NULL);
	return stage_open(s, note, ctx) ? stage_free(s) : s;
}

static void
findings_drop(struct stage *s)
{
	struct finding *f;
	vec_each(f, &s->findings) {
		free(f->title);
		free(f->node);
		free(f->reason);
	}
	s->findings.n = 0;
}

static void
played_free(struct played *p)
{
	char **text;
	vec_each(text, &p->failed)
		free(*text);
	vec_free(&p->failed);
	free(p->drill);
	free(p->fault);
	free(p);
}

struct stage *
stage_free(struct stage *s)
{
	struct played **p;
	struct reading *t;
	findings_drop(s);
	vec_free(&s->findings);
	vec_each(p, &s->played)
		played_free(*p);
	vec_free(&s->played);
	vec_each(t, &s->readings) {
		free(t->key);
		free(t->first);
		free(t->last);
	}
	vec_free(&s->readings);
	s->drills = plan_free(s->drills);
	workspace_done(&s->ws);
	free(s);
	return NULL;
}

/* ---- texts ---- */

/* The text of {cluster.token}; false when the word is none. */
static bool
setting_add(const struct stage *s, const char *word, size_t n, struct str *out)
{
	CLEANUP(freep) char *id = xstrndup(word, n);
	const struct field *f = field_find(id);
	struct model *m = (struct model *)&s->ws.model;
	if (!f || !set_object(m, f))
		return false;
	field_get(f, set_object(m, f), out);
	return true;
}

static bool
is_part_of_word(char c)
{
	return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
	       c == '_';
}

/* Does `name` stand here as a word of its own? */
static bool
stands_here(const char *start, const char *at, const char *name)
{
	size_t n = strlen(name);
	return n && !strncmp(at, name, n) && !is_part_of_word(at[n]) &&
	       !(at[n] == '.' && at[n + 1] >= '0' && at[n + 1] <= '9') &&
	       (at == start || (!is_part_of_word(at[-1]) && at[-1] != '.' && at[-1] != '-'));
}

/* "hv-1" as a person misspells it: "hv1". */
static void
name_slip(const char *name, char out[NAME_SIZE])
{
	size_t n = 0;
	for (; *name; name++)
		if (*name != '-')
			out[n++] = *name;
	out[n] = '\0';
}

/* The name or address at this place, if it belongs to one of the two nodes: *with takes its place.
 */
static size_t
other_node(const struct stage *s, const char *start, const char *at, char with[ADDR_SIZE])
{
	const struct node *pair[2] = { model_node(&s->ws.model, s->first),
				       model_node(&s->ws.model, s->second) };
	for (size_t i = 0; i < 2; i++) {
		const struct node *own = pair[i], *other = pair[!i];
		char slip[NAME_SIZE];
		name_slip(own->name, slip);
		if (stands_here(start, at, own->name)) {
			str_put(with, ADDR_SIZE, other->name);
			return strlen(own->name);
		}
		if (strcmp(slip, own->name) && stands_here(start, at, slip)) {
			name_slip(other->name, with);
			return strlen(slip);
		}
		for (size_t k = 0; k < own->nnics && k < other->nnics; k++) {
			char address[ADDR_SIZE];
			str_put(address, sizeof address, own->nics[k].address);
			address[strcspn(address, "/")] = '\0';
			if (!stands_here(start, at, address))
				continue;
			str_put(with, ADDR_SIZE, other->nics[k].address);
			with[strcspn(with, "/")] = '\0';
			return strlen(address);
		}
	}
	return 0;
}

void
stage_text(const struct stage *s, const char *text, struct str *out)
{
	char with[ADDR_SIZE];
	for (const char *c = text; *c;) {
		const char *close = *c == '{' ? strchr(c, '}') : NULL;
		size_t n = s->deal.swapped && s->second ? other_node(s, text, c, with) : 0;
		if (close && setting_add(s, c + 1, (size_t)(close - c) - 1, out)) {
			c = close + 1;
		} else if (n) {
			str_add(out, with);
			c += n;
		} else {
			str_addc(out, *c++);
		}
	}
}

/* ---- asking the machines ---- */

bool
stage_begins_with(const struct stage *s, const struct step *step)
{
	struct step *const *at;
	if (!s->ex->start)
		return true;
	vec_each(at, &s->ws.catalog->steps) {
		if (*at == step)
			return true;
		if (!strcmp((*at)->id, s->ex->start))
			return false;
	}
	return false;
}

static void
stage_faults(const struct stage *s, struct str *out)
{
	const struct exercise_fault *f;
	vec_each(f, &s->ex->faults) {
		str_add(out, "says ");
		stage_text(s, f->text, out);
		str_addc(out, '\n');
	}
}

/* The machines, with everything done that the exercise begins with. */
int
stage_enter(struct stage *s, const char *faults, struct err *err)
{
	VEC(struct task *) held = { 0 };
	struct task **t;
	vec_each(t, &s->ws.plan->tasks)
		if (stage_begins_with(s, (*t)->step))
			vec_push(&held, *t);
	const struct world_setup setup = {
		.world = WORLD_SIMULATED, .spoilt = faults, .held = held.at, .nheld = held.n
	};
	int code = s->ws.sv->world_open(s->ws.loop, &s->ws.model, &setup, err);
	vec_free(&held);
	return code;
}

void
stage_yes(void *front, const struct ask *question, ask_answer_fn answer, void *ctx)
{
	(void)front;
	answer(ctx, question->expect ? question->expect : "yes");
}

void
stage_over(void *loop, int code)
{
	(void)code;
	loop_stop(loop);
}

static void
value_keep(void *ctx, const char *key, const char *text)
{
	struct stage *s = ctx;
	struct reading *t;
	vec_each(t, &s->readings)
		if (!strcmp(t->key, key)) {
			free(t->last);
			t->last = xstrdup(text);
			return;
		}
	vec_push(&s->readings, ((struct reading){ xstrdup(key), xstrdup(text), xstrdup(text) }));
}

static void
finding_keep(struct stage *s, const struct task *t)
{
	CLEAN_STR title = STR_INIT(512);
	CLEAN_STR where = STR_INIT(256);
	task_title(&title, t);
	task_places(t, &where);
	vec_push(&s->findings, ((struct finding){
				       .step = t->step,
				       .title = xstrdup(str_text(&title)),
				       .node = xstrdup(str_text(&where)),
				       .reason = xstrdup(t->err.code ? t->err.what
							 : t->reason ? t->reason
								     : ""),
				       .holds = t->state == TASK_OK,
			       }));
}

int
stage_check(struct stage *s, bool mended, struct err *err)
{
	CLEAN_STR faults = STR_INIT(64 * 1024);
	const struct asker asker = { .fn = stage_yes, .front = NULL };
	const struct run_opts opts = { .mode = MODE_CHECK, .world = WORLD_SIMULATED };
	struct task **t;
	if (!mended)
		stage_faults(s, &faults);
	if (stage_enter(s, str_text(&faults), err)) {
		s->ws.sv->world_close();
		return err->code;
	}
	vec_each(t, &s->ws.plan->tasks) {
		(*t)->state = TASK_PENDING;
		(*t)->err = (struct err){ 0 };
	}
	struct run *r = run_new(s->ws.loop, s->ws.plan, s->ws.sv, &asker, &opts, NULL, 0);
	run_start(r, stage_over, s->ws.loop);
	loop_run(s->ws.loop);
	findings_drop(s);
	vec_each(t, &s->ws.plan->tasks)
		finding_keep(s, *t);
	values_each(run_values(r), value_keep, s);
	run_free(r);
	s->ws.sv->world_close();
	s->mended = mended;
	return 0;
}
