/* The matrix of steps and machines, its counts and its focus. What tasks say: viewtask.c. */
#include "engine/view/view.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/plan/chapter-tasks.h"
#include "engine/run/run.h"
#include "engine/view/viewpriv.h"

const char *const view_words[VIEW__WORDS + 1] = {
	[VIEW_NONE] = N_("nothing"),            [VIEW_OK] = N_("ok"),
	[VIEW_UNASKED] = N_("not checked"),     [VIEW_TODO] = N_("to do"),
	[VIEW_STOPPED] = N_("waiting"),         [VIEW_RUNNING] = N_("running"),
	[VIEW_ASKING] = N_("question"),         [VIEW_UNKNOWN] = N_("unknown"),
	[VIEW_FAILED] = N_("failed"),           [VIEW_DECLINED] = N_("declined"),
};

enum view_word
view_state_word(const struct task *t, enum task_state state)
{
	static const enum view_word words[TASK__COUNT] = {
		[TASK_PENDING] = VIEW_UNASKED,	 [TASK_CHECKING] = VIEW_RUNNING,
		[TASK_TODO] = VIEW_TODO,	 [TASK_WAITING] = VIEW_TODO,
		[TASK_ASKING] = VIEW_ASKING,	 [TASK_APPLYING] = VIEW_RUNNING,
		[TASK_REBOOTING] = VIEW_RUNNING, [TASK_VERIFYING] = VIEW_RUNNING,
		[TASK_OK] = VIEW_OK,		 [TASK_CHANGED] = VIEW_OK,
		[TASK_UNDONE] = VIEW_OK,	 [TASK_FAILED] = VIEW_FAILED,
		[TASK_UNKNOWN] = VIEW_UNKNOWN,	 [TASK_SKIPPED] = VIEW_STOPPED,
		[TASK_BLOCKED] = VIEW_STOPPED,	 [TASK_STOPPED] = VIEW_STOPPED,
		[TASK_DECLINED] = VIEW_DECLINED,
	};
	/* taken back though the cluster file still wants it */
	return state == TASK_UNDONE && !t->undo ? VIEW_TODO : words[state];
}

enum view_word
view_task_word(const struct task *t)
{
	return view_state_word(t, t->state);
}

/* ---- building ---- */

static bool
task_is_on(const struct task *t, const struct node *node)
{
	for (size_t i = 0; !t->placed && i < t->candidates.n; i++)
		if (t->candidates.at[i] == node)
			return true;
	return t->node == node && (node || !t->candidates.n);
}

bool
view_is_shared(const struct task *t)
{
	return !t->placed && t->candidates.n > 1;
}

static void
column_add(struct view *v, const struct node *node)
{
	struct task *const *t;
	bool used = false;
	vec_each(t, &v->plan->tasks)
		used |= task_is_on(*t, node);
	if (used) {
		struct view_column *c = vec_add(&v->columns);
		c->node = node;
	}
}

static struct view_row *
row_for(struct view *v, size_t first, const struct task *t)
{
	CLEAN_STR object = STR_INIT(512);
	task_object(t, &object);
	for (size_t i = first; i < v->rows.n; i++)
		if (v->rows.at[i].step == t->step && !strcmp(v->rows.at[i].object, str_text(&object)))
			return &v->rows.at[i];
	struct view_row *row = vec_add(&v->rows);
	row->step = t->step;
	row->object = xstrdup(str_text(&object));
	row->cells = xcalloc(v->columns.n, sizeof *row->cells);
	return row;
}

static void
chapter_add(struct view *v, const struct chapter *chapter)
{
	size_t first = v->rows.n;
	struct task *const *t;
	vec_each(t, &v->plan->tasks) {
		if ((*t)->step->chapter != chapter)
			continue;
		struct view_row *row = row_for(v, first, *t);
		for (size_t c = 0; c < v->columns.n; c++)
			if (task_is_on(*t, v->columns.at[c].node))
				row->cells[c] = *t;
	}
	struct view_chapter *added = vec_add(&v->chapters);
	*added = (struct view_chapter){ chapter, first, v->rows.n - first };
}

struct view *
view_new(struct loop *l, const struct plan *p)
{
	struct view *v = xcalloc(1, sizeof *v);
	v->loop = l;
	v->plan = p;
	v->notes = xcalloc(p->tasks.n + 1, sizeof *v->notes);
	v->values = xcalloc(p->tasks.n + 1, sizeof *v->values);
	column_add(v, NULL);
	for (size_t i = 0; i < p->model->nodes.n; i++)
		column_add(v, &p->model->nodes.at[i]);
	for (size_t i = 0; i < p->catalog->chapters.n; i++)
		chapter_add(v, p->catalog->chapters.at[i]);
	return v;
}

struct view *
view_free(struct view *v)
{
	if (!v)
		return NULL;
	for (size_t i = 0; i < v->rows.n; i++) {
		free(v->rows.at[i].object);
		free(v->rows.at[i].cells);
	}
	for (size_t i = 0; i < v->plan->tasks.n; i++) {
		note_done(&v->notes[i]);
		values_free(v->values[i]);
	}
	free(v->values);
	free(v->notes);
	vec_free(&v->rows);
	vec_free(&v->columns);
	vec_free(&v->chapters);
	free(v);
	return NULL;
}

/* ---- counts and cells ---- */

void
view_count(const struct view *v, const struct chapter *chapter, struct view_counts *ret)
{
	struct task_range tasks = plan_chapter_tasks(v->plan, chapter);
	struct task *const *t;
	memset(ret, 0, sizeof *ret);
	size_t *const counters[VIEW__WORDS] = {
		[VIEW_OK] = &ret->ok,	      [VIEW_UNASKED] = &ret->unasked,
		[VIEW_TODO] = &ret->todo,     [VIEW_STOPPED] = &ret->rest,
		[VIEW_RUNNING] = &ret->running, [VIEW_ASKING] = &ret->asking,
		[VIEW_UNKNOWN] = &ret->unknown, [VIEW_FAILED] = &ret->failed,
		[VIEW_DECLINED] = &ret->declined,
	};
	vec_each(t, &tasks) {
		enum view_word word = view_task_word(*t);
		++*counters[word];
		ret->total++;
		ret->word = word > ret->word ? word : ret->word;
	}
}

static bool
task_runs(enum task_state s)
{
	return s == TASK_CHECKING || s == TASK_APPLYING || s == TASK_REBOOTING ||
	       s == TASK_VERIFYING;
}

void
view_cell(const struct view *v, const struct task *t, struct view_cell *ret)
{
	*ret = (struct view_cell){
		.state = t->state,
		.id = task_state_ids[t->state],
		.word = _(task_state_words[t->state]),
		.percent = -1,
		.shared = view_is_shared(t),
		.context = t->part == PART_CONTEXT,
	};
	if (task_runs(t->state) || t->state == TASK_ASKING)
		ret->elapsed_ms = loop_now_ms(v->loop) - t->since_ms;
	else if (t->state == TASK_CHANGED || t->state == TASK_FAILED || t->state == TASK_UNDONE)
		ret->elapsed_ms = t->spent_ms;
	if (t->state == TASK_APPLYING || t->state == TASK_TODO || t->state == TASK_WAITING)
		ret->expected_ms = (int64_t)t->step->takes_s * 1000;
	if (t->progress_total > 0 && task_runs(t->state)) {
		int64_t percent = (int64_t)t->progress_done * 100 / t->progress_total;
		ret->percent = (int)(percent < 0 ? 0 : percent > 100 ? 100 : percent);
	}
}

/* ---- focus ---- */

static bool
focus_find(const struct view *v, const struct task *t, size_t chapter, struct view_focus *ret)
{
	const struct view_chapter *c = &v->chapters.at[chapter];
	for (size_t row = c->first; row < c->first + c->n; row++)
		for (size_t column = 0; column < v->columns.n; column++) {
			const struct task *at = v->rows.at[row].cells[column];
			if (at == t) {
				*ret = (struct view_focus){ chapter, row, column };
				return true;
			}
		}
	return false;
}

bool
view_find(const struct view *v, const struct task *t, struct view_focus *ret)
{
	for (size_t i = 0; t && i < v->chapters.n; i++)
		if (v->chapters.at[i].chapter == t->step->chapter)
			return focus_find(v, t, i, ret);
	return false;
}

const struct task *
view_trouble(const struct view *v, const struct chapter *chapter)
{
	static const enum view_word order[] = { VIEW_ASKING, VIEW_FAILED, VIEW_UNKNOWN, VIEW_DECLINED, VIEW_TODO };
	struct task *const *t;
	for (size_t i = 0; i < sizeof order / sizeof *order; i++)
		vec_each(t, &v->plan->tasks)
			if ((!chapter || (*t)->step->chapter == chapter) &&
			    view_task_word(*t) == order[i])
				return *t;
	return NULL;
}

size_t
view_window(size_t n, size_t focused, size_t fit, size_t first)
{
	if (!fit || n <= fit)
		return 0;
	if (focused < first)
		first = focused;
	if (focused >= first + fit)
		first = focused - fit + 1;
	return first > n - fit ? n - fit : first;
}

/* ---- scope ---- */

void
view_selection(enum view_scope scope, const struct chapter *chapter, const char *only[2],
	       struct selection *ret)
{
	*ret = (struct selection){ 0 };
	only[0] = only[1] = NULL;
	if (scope == SCOPE_THROUGH)
		ret->through = chapter->id;
	if (scope != SCOPE_CHAPTER)
		return;
	only[0] = chapter->id;
	ret->only = only;
}
