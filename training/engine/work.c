/* Reads a trainee's commands, and carries out those that change settings or cause failures. */
#include "training/engine/work.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "training/engine/stagepriv.h"
#include "engine/model/edit.h"
#include "engine/model/setting.h"
#include "engine/model/typed.h"

const char *
work_usage(const struct exercise *ex)
{
	static char text[1024];
	CLEAN_STR actions = STR_INIT(sizeof text / 2);

	if (ex->tool == TOOL_SETTINGS)
		return _("Command: set SETTING VALUE.");
	if (ex->tool == TOOL_PANEL)
		return _("Commands: set SETTING VALUE, apply [LUN-TO-ERASE].");
	if (ex->tool == TOOL_FAILURES)
		return _("Commands: fail MACHINE:PART, repair MACHINE:PART, wait [SECONDS].");
	action_usage_add(&actions);
	snprintf(text, sizeof text, _("Commands: %s, update, why."), str_text(&actions));
	return text;
}

/* What follows the verb; NULL if the command has another one. */
static const char *
argument_of(const char *command, const char *verb)
{
	size_t n = strlen(verb);
	if (strncmp(command, verb, n) != 0 || (command[n] && command[n] != ' '))
		return NULL;
	return command + n + strspn(command + n, " ");
}

static int
command_unknown(const struct exercise *ex, const char *command, struct err *err)
{
	err_set(err, E_INPUT, _("'%s' is not a command of this exercise"), command);
	err_hint(err, "%s", work_usage(ex));
	return E_INPUT;
}

/* ---- states ---- */

void
work_state_add(struct work *w, const char *facts)
{
	if (!w->states.n || strcmp(w->states.at[w->states.n - 1], facts) != 0)
		vec_push(&w->states, xstrdup(facts));
}

void
work_states_drop(struct work *w)
{
	while (w->states.n)
		free(w->states.at[--w->states.n]);
}

static void
sandbox_state_add(struct work *w)
{
	const struct sandbox *b = &w->sandbox;
	const struct scene *s = &b->scene;
	CLEAN_STR facts = STR_INIT(4096);
	bool repaired = true;
	str_addf(&facts, ",%s %s,", s->vm, scene_answers(s) ? "running" : "down");
	if (s->host != SCENE_NOWHERE)
		str_addf(&facts, "%s on %s,", s->vm, s->machines[s->host].name);
	if (b->restarts)
		str_addf(&facts, "%s restarted,", s->vm);
	for (int i = 0; i < SCENE_MACHINES; i++)
		if (s->machines[i].well || b->nodes[i].fenced)
			str_addf(&facts, "%s %s,", s->machines[i].name,
				 s->machines[i].well ? "online" : "fenced");
	for (int part = 0; part < SANDBOX_PARTS; part++) {
		if (!sandbox_has_failed(b, part))
			continue;
		repaired = false;
		sandbox_part_id(b, part, &facts);
		str_addf(&facts, ",%s failed,", s->machines[part / FAILURE__COUNT].name);
	}
	str_add(&facts, repaired ? "cluster repaired," : "");
	work_state_add(w, str_text(&facts));
}

/* ---- failures ---- */

void
work_tick(struct work *w)
{
	sandbox_tick(&w->sandbox);
	sandbox_state_add(w);
}

int
work_sandbox_do(struct sandbox *b, const char *command, struct work *states, struct err *err)
{
	const char *fail = argument_of(command, "fail"), *repair = argument_of(command, "repair");
	const char *wait = argument_of(command, "wait");
	uint64_t seconds = 0;
	if (fail || repair) {
		int part = sandbox_part(b, fail ? fail : repair, err);
		if (part < 0)
			return err->code;
		sandbox_set(b, part, fail != NULL);
		if (states)
			sandbox_state_add(states);
		return 0;
	}
	if (!wait || (*wait && (!str_to_u64(wait, &seconds) || seconds > SANDBOX_WAIT_MAX)))
		return command_unknown(&(struct exercise){ .tool = TOOL_FAILURES }, command, err);
	for (seconds = *wait ? seconds : (uint64_t)sandbox_pending(b); seconds; seconds--)
		if (states)
			work_tick(states);
		else
			sandbox_tick(b);
	return 0;
}

/* ---- settings ---- */

const struct field *
work_setting(const struct model *m, const char *id, void **ret_object)
{
	const char *open = strchr(id, '('), *close = open ? strchr(open, ')') : NULL;
	CLEANUP(freep) char *name = close ? xstrndup(open + 1, (size_t)(close - open) - 1) : NULL;
	CLEANUP(freep) char *plain =
		close ? xasprintf("%.*s%s", (int)(open - id), id, close + 1) : xstrdup(id);
	const struct field *f = field_find(plain);
	if (!f || !section_count(m, f->section))
		return NULL;
	*ret_object = name ? field_object((struct model *)m, f->section, name)
			   : section_at(m, f->section, 0);
	return *ret_object ? f : NULL;
}

const struct field *
work_field(const struct stage *s, size_t i, void **ret_object)
{
	CLEAN_STR id = STR_INIT(256);
	if (i >= s->ex->edits.n)
		return NULL;
	stage_text(s, s->ex->edits.at[i], &id);
	return work_setting(&s->ws.model, str_text(&id), ret_object);
}

bool
work_adds_lun(const struct stage *s, const struct lun *lun)
{
	void *object;
	for (size_t i = 0; lun && exercise_adds_lun(s->ex) && work_field(s, i, &object); i++)
		if (object == lun)
			return true;
	return false;
}

/* A panel takes a value as the wizard does, with all that follows from it. */
static int
value_set(struct stage *s, const struct field *f, void *object, const char *text, struct err *err)
{
	CLEAN_STR told = STR_INIT(4096);
	if (s->ex->panel)
		return edit_set(&s->ws.model, f, object, text, &told, err);
	return typed_set(f, &s->ws.model, object, text, err);
}

/* "cluster.token 3000", "token=3000" */
static int
setting_change(struct stage *s, const char *text, struct err *err)
{
	size_t n = strcspn(text, " =");
	CLEANUP(freep) char *id = xstrndup(text, n);
	CLEAN_STR known = STR_INIT(1024);
	const struct field *f;
	void *object;
	for (size_t i = 0; (f = work_field(s, i, &object)); i++) {
		CLEAN_STR dealt = STR_INIT(256);
		stage_text(s, s->ex->edits.at[i], &dealt);
		str_addf(&known, "%s%s", i ? ", " : "", str_text(&dealt));
		if (strcmp(id, str_text(&dealt)) != 0 && strcmp(id, f->key) != 0)
			continue;
		if (value_set(s, f, object, text + n + strspn(text + n, " ="), err))
			return err->code;
		s->work->build.filled |= i < 64 ? UINT64_C(1) << i : 0;
		return 0;
	}
	err_set(err, E_INPUT, _("'%s' cannot be changed in this exercise"), id);
	err_hint(err, _("Available: %s."), str_text(&known));
	return E_INPUT;
}

/* ---- any command ---- */

int
work_redo(struct stage *s, const char *command, struct err *err)
{
	const char *setting = argument_of(command, "set"), *apply = argument_of(command, "apply");
	struct work_action r;
	if (setting_check_text(command, false, err))
		return err->code;
	if (strlen(command) > WORK_COMMAND_MAX)
		return setting_too_long(err, command, WORK_COMMAND_MAX);
	if (s->ex->tool == TOOL_FAILURES)
		return work_sandbox_do(&s->work->sandbox, command, s->work, err);
	if (s->ex->tool == TOOL_PANEL && apply)
		return build_apply(s, apply, err);
	if (s->ex->tool == TOOL_PANEL && setting) {
		int code = setting_change(s, setting, err);

		build_follow_settings(s);
		return code;
	}
	if (s->ex->tool != TOOL_ACTIONS)
		return setting ? setting_change(s, setting, err)
			       : command_unknown(s->ex, command, err);
	if (action_parse(s, command, &r, err))
		return err->code;
	vec_push(&s->work->actions, r);
	return 0;
}

int
work_settle(struct stage *s, struct err *err)
{
	if (s->ex->tool == TOOL_SETTINGS)
		stage_replan(s);
	return s->ex->tool == TOOL_ACTIONS ? actions_run(s, err) : 0;
}

static void
action_take_back(struct stage *s)
{
	s->work->actions.n--;
	actions_run(s, &(struct err){ 0 });
}

int
work_do(struct stage *s, const char *command, struct err *err)
{
	if (!work_redo(s, command, err) && work_settle(s, err))
		action_take_back(s);
	return err->code;
}

int
work_begin(struct stage *s, struct err *err)
{
	const char *const *command;
	void *object;
	s->work = xcalloc(1, sizeof *s->work);
	s->work->result = s->work->updated = s->work->commands = STR_INIT(12 * 1024);
	sandbox_init(&s->work->sandbox, &s->ws.model);
	if (s->ex->tool == TOOL_FAILURES)
		sandbox_state_add(s->work);
	for (size_t i = 0; i < s->ex->edits.n; i++)
		if (!work_field(s, i, &object))
			return err_set(err, E_INPUT, _("'%s' is not a setting of the cluster file"),
				       s->ex->edits.at[i]);
	if (s->ex->tool == TOOL_PANEL && build_begin(s, err))
		return err->code;
	vec_each(command, &s->ex->given) {
		CLEAN_STR dealt = STR_INIT(1024);
		stage_text(s, *command, &dealt);
		if (work_redo(s, str_text(&dealt), err))
			return err->code;
	}
	return 0;
}

struct work *
work_free(struct work *w)
{
	if (!w)
		return NULL;
	sandbox_done(&w->sandbox);
	vec_free(&w->actions);
	work_states_drop(w);
	vec_free(&w->states);
	if (w->status)
		status_free(w->status);
	str_done(&w->result);
	str_done(&w->updated);
	str_done(&w->commands);
	build_done(&w->build);
	free(w);
	return NULL;
}

static void
work_words(const struct stage *s, struct str *out)
{
	const struct field *f;
	void *object;
	bool blank = false; /* the desired state would show what is to be typed */
	if (s->ex->tool == TOOL_FAILURES)
		scene_words(&s->work->sandbox.scene, out);
	if (s->work->result.len)
		str_addf(out, s->ex->panel ? "%s\n\n" : "%s\n", str_text(&s->work->result));
	if (s->work->status)
		status_text_add(out, s->work->status);
	for (size_t i = 0; (f = work_field(s, i, &object)); i++) {
		str_addf(out, "%s (", _(f->label));
		stage_text(s, s->ex->edits.at[i], out);
		str_add(out, ") = ");
		blank |= build_is_blank(s, i);
		if (!build_is_blank(s, i))
			field_get(f, object, out);
		str_addc(out, '\n');
	}
	for (size_t i = 0; !blank && i < s->work->build.panel.rows.n; i++) {
		str_addc(out, '\n');
		panel_row_add(out, &s->work->build.panel.rows.at[i]);
	}
}

struct row_end {
	void (*line)(void *ctx, const char *text);
	void *ctx;
	char *start; /* the columns before the last one; spaces from the second line on */
};

static void
row_end_put(void *ctx, const char *text)
{
	struct row_end *r = ctx;
	CLEANUP(freep) char *whole = xasprintf("%s%s", r->start, text);
	int width = text_width(r->start);
	r->line(r->ctx, whole);
	memset(r->start, ' ', (size_t)width);
	r->start[width] = '\0';
}

/* A row of a table that is too long is broken within its last column. */
void
work_lines(const struct stage *s, int columns, void (*line)(void *ctx, const char *text), void *ctx)
{
	CLEAN_STR text = STR_INIT(16 * 1024);
	work_words(s, &text);
	for (char *rest = text.s, *row; rest && *rest && (row = strsep(&rest, "\n"));) {
		const char *last = row;
		for (const char *gap = row; (gap = strstr(gap, "  ")); gap++)
			last = gap + 2;
		CLEANUP(freep) char *start = xstrndup(row, (size_t)(last - row));
		struct row_end end = { line, ctx, start };
		if (text_width(row) <= columns)
			line(ctx, row);
		else if (text_width(start) > 2 * columns / 3)
			text_wrap(row, columns, line, ctx);
		else
			text_wrap(last, columns - text_width(start), row_end_put, &end);
	}
}
