/* The cluster as an exercise wants it, and its texts as they are dealt. */
#include "training/engine/stage.h"

#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/scriptversion.h"
#include "base/text.h"
#include "training/engine/candidates.h"
#include "training/engine/site.h"
#include "training/engine/stagepriv.h"
#include "training/engine/work.h"

const char *const outcome_words[] = { N_("not checked"), N_("NOT REACHED"), N_("REACHED") };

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

/* Sections of the exercise's own, linux.ini or hyperv.ini, stand behind those of the example. */
struct addition {
	struct notes notes;
	int lines_before;
};

static void
addition_mistake(void *ctx, int line, const struct err *why)
{
	struct addition *a = ctx;
	notes_add(&a->notes, line > a->lines_before ? line - a->lines_before : 0, why->hint, "%s", why->what);
}

static int
cluster_read(struct stage *s, note_fn note, void *ctx)
{
	enum exercise_place like = s->ex->hyperv ? PLACE_MODEL : s->deal.place;
	const char *platform = exercise_platform_ids[like];
	CLEANUP(freep) char *named = xasprintf("etc/%s", s->ex->example ? s->ex->example : "");
	CLEANUP(freep) char *example =
		s->ex->example && !s->deal.place ? paths_data(named) : practice_file(like);
	CLEANUP(freep) char *own = xasprintf("%s/%s.ini", s->ex->dir, platform);
	struct addition a = { .notes = { .fn = note, .ctx = ctx, .path = own } };
	CLEAN_STR text = STR_INIT(128 * 1024);
	CLEAN_STR more = STR_INIT(64 * 1024);
	struct err err = { 0 };
	CLEAN_STR dealt = STR_INIT(256 * 1024);
	bool adds = *s->ex->dir && !access(own, F_OK);
	if (!adds && !s->deal.site)
		return workspace_read(&s->ws, example, note, ctx);
	CLEANUP(freep) char *folder = paths_cache("exercises", &err);
	CLEANUP(freep) char *both = xasprintf("%s/%s-%s.ini", folder ? folder : "", s->ex->id, platform);
	if (folder && !file_read(example, &text, &err) &&
	    (!adds || !file_read_text(own, &more, &err))) {
		for (size_t i = 0; i < text.len; i++)
			a.lines_before += text.s[i] == '\n';
		str_add(&text, str_text(&more));
		site_text(s->deal.site, str_text(&text), &dealt);
		if (!file_write(both, str_text(&dealt), dealt.len, 0600, &err))
			return workspace_read(&s->ws, both, addition_mistake, &a);
	}
	note(ctx, 0, &err);
	return E_INPUT;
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
			err_set(&err, E_INPUT, _("'%s' is not a setting of the cluster file"),
				set->field);
			err_hint(&err, _("Use the names in bascule-cluster-file(5), such as "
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
	str_put(s->first, sizeof s->first, found[0]->name);
	str_put(s->second, sizeof s->second, found[1]->name);
}

void
stage_no_step(const struct stage *s, const char *id, struct err *err)
{
	struct candidates c = { 0 };
	struct step *const *step;
	vec_each(step, &s->ws.catalog->steps)
		vec_push(&c.ids, (*step)->id);
	err_set(err, E_INPUT, _("there is no step '%s'"), id);
	candidates_hint(&c, id, err);
}

/* ids: separated by blanks, or NULL. */
static bool
steps_known(const struct stage *s, const char *ids, int line, note_fn note, void *ctx)
{
	CLEANUP(freep) char *copy = xstrdup(ids ? ids : "");
	struct err err = { 0 };
	const char *id;
	for (char *rest = copy; (id = strsep(&rest, " "));)
		if (*id && !catalog_step(s->ws.catalog, id)) {
			stage_no_step(s, id, &err);
			stage_note(s, line, note, ctx, &err);
		}
	return !err.code;
}

static bool
names_known(const struct stage *s, note_fn note, void *ctx)
{
	const struct exercise_goal *g;
	bool known = stage_starts_at_panel(s) ||
		     steps_known(s, s->ex->start, s->ex->start_line, note, ctx);
	known &= steps_known(s, s->ex->runbook, s->ex->runbook_line, note, ctx);
	known &= steps_known(s, s->ex->hide, s->ex->hide_line, note, ctx);
	vec_each(g, &s->ex->goals)
		known &= g->rule != GOAL_HOLDS || steps_known(s, g->what, g->rule_line, note, ctx);
	return known;
}

static int
machines_open(struct stage *s, note_fn note, void *ctx)
{
	struct err err = { 0 };
	if (practice_open(&s->practice, s->ws.sv, s->ws.loop, s->deal.place, &s->deal.waiting, &err)) {
		note(ctx, 0, &err);
		return err.code;
	}
	CLEANUP(freep) char *folder = paths_lab(&err);
	s->pins = xasprintf("%s/pins", folder);
	s->outcomes = xcalloc(s->ex->goals.n + 1, sizeof *s->outcomes);
	return 0;
}

static int
work_open(struct stage *s, note_fn note, void *ctx)
{
	struct err err = { 0 };
	s->outcomes = xcalloc(s->ex->goals.n + 1, sizeof *s->outcomes);
	if (work_begin(s, &err))
		stage_note(s, s->ex->tool_line, note, ctx, &err);
	return err.code;
}

static int
stage_open(struct stage *s, note_fn note, void *ctx)
{
	const struct selection all = { 0 };
	if (cluster_read(s, note, ctx) || settings_put(s, note, ctx) ||
	    workspace_catalog(&s->ws, note, ctx) || !names_known(s, note, ctx))
		return E_INPUT;
	nodes_deal(s);
	if (s->deal.place)
		return machines_open(s, note, ctx);
	workspace_world(&s->ws, WORLD_SIMULATED, NULL);
	loop_clock_virtual(s->ws.loop, 0);
	if (workspace_plan(&s->ws, &all, note, ctx))
		return E_INPUT;
	return s->ex->tool ? work_open(s, note, ctx) : 0;
}

struct stage *
stage_new(const struct services *sv, const struct exercise *ex, const struct deal *deal,
	  note_fn note, void *ctx)
{
	if (deal->place != PLACE_SIMULATED)
		script_version_require();
	struct stage *s = xcalloc(1, sizeof *s);
	s->ex = ex;
	s->deal = *deal;
	workspace_init(&s->ws, sv, NULL);
	return stage_open(s, note, ctx) ? stage_free(s) : s;
}

static void
played_free(struct played *p)
{
	char **text;
	vec_each(text, &p->failed)
		free(*text);
	vec_free(&p->failed);
	vec_free(&p->phases);
	vec_free(&p->lost_ms);
	free(p->drill);
	free(p->fault);
	free(p);
}

static void
drills_drop(struct stage *s)
{
	struct played **p;
	vec_each(p, &s->played)
		played_free(*p);
	vec_free(&s->played);
	s->drills = plan_free(s->drills);
}

/* The trainee has no file: its name and line would only confuse. */
static void
invalid_keep(void *stage, int line, const struct err *why)
{
	struct stage *s = stage;
	const char *text = strstr(why->what, ": ");
	(void)line;
	if (s->invalid.code)
		return;
	s->invalid = *why;
	if (text && *s->ws.model.path && str_starts(why->what, s->ws.model.path))
		str_put(s->invalid.what, sizeof s->invalid.what, text + 2);
}

bool
stage_validate(struct stage *s)
{
	s->invalid = (struct err){ 0 };
	s->ws.model.hides_lines = true;
	return !model_validate(&s->ws.model, invalid_keep, s);
}

void
stage_replan(struct stage *s)
{
	drills_drop(s);
	if (stage_validate(s))
		workspace_plan(&s->ws, &(struct selection){ 0 }, invalid_keep, s);
}

int
stage_reach(struct stage *s, enum run_mode mode,
	    bool (*wanted)(const struct stage *s, const struct step *step), struct err *err)
{
	VEC(const char *) ids = { 0 };
	struct step **step;
	drills_drop(s);
	vec_each(step, &s->ws.catalog->steps)
		if ((*step)->kind != KIND_DRILL && wanted(s, *step))
			vec_push(&ids, (*step)->id);
	vec_push(&ids, NULL);
	if (!workspace_world(&s->ws, WORLD_LAB, err))
		workspace_plan(&s->ws, &(struct selection){ .only = ids.at, .lean = mode == MODE_CHECK },
			       note_keep_first, err);
	vec_free(&ids);
	return err->code;
}

struct stage *
stage_free(struct stage *s)
{
	findings_drop(s);
	vec_free(&s->findings);
	drills_drop(s);
	values_free(s->before);
	values_free(s->now);
	work_free(s->work);
	free(s->outcomes);
	free(s->pins);
	practice_close(&s->practice);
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
	CLEAN_STR named = STR_INIT(128 * 1024);
	if (s->deal.site) {
		site_text(s->deal.site, text, &named);
		text = str_text(&named);
	}
	for (const char *c = text; *c;) {
		const char *close = *c == '{' ? strchr(c, '}') : NULL;
		size_t n = s->deal.swapped && *s->second ? other_node(s, text, c, with) : 0;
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
