/* The folder of an exercise: exercise.ini, the brief in page.txt, and what was typed on the
 * machines in linux.txt and hyperv.txt. Strict: what is misspelt or missing is a mistake with its line. */
#include "training/file/file.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include "training/file/priv.h"
#include "backends/file/ini.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "engine/model/duration.h"

/* ---- mistakes ---- */

static void
ini_mistake(void *ctx, int line, const struct err *err)
{
	struct folder *f = ctx;
	notes_add(&f->notes, line, err->hint[0] ? err->hint : NULL, "%s", err->what);
}

/* ---- parts of values ---- */

static const char *
keep(struct folder *f, const char *text)
{
	return arena_strdup(f->ex->arena, text);
}

void
word_unknown(struct folder *f, const struct ini_entry *e, const char *word,
	     const char *const *words)
{
	CLEAN_STR hint = STR_INIT(200);
	str_add(&hint, _("Valid values:"));
	for (size_t i = 0; words[i]; i++)
		str_addf(&hint, " %s", words[i]);
	notes_add(&f->notes, e->line, str_text(&hint), _("'%s' is not a valid value for '%s'"),
		  word, e->key);
}

bool
said_set(struct folder *f, struct said *s, const struct ini_entry *e)
{
	const char *open = strchr(e->key, '[');
	if (open && strcmp(open, "[fr]") != 0) {
		notes_add(&f->notes, e->line,
			  _("Write key = … for English and key[fr] = … for French."),
			  _("'%s' names an unsupported language"), e->key);
		return false;
	}
	*(open ? &s->french : &s->plain) = keep(f, e->value);
	if (!s->line || !open)
		s->line = e->line;
	return true;
}

/* The key without its language. */
static void
key_name(const char *key, char out[INI_KEY_MAX + 1])
{
	snprintf(out, INI_KEY_MAX + 1, "%.*s", (int)strcspn(key, "["), key);
}

/* ---- [exercise] ---- */

static void
set_kind(struct folder *f, const struct ini_entry *e)
{
	int kind = ini_word(exercise_kind_ids, e->value);
	f->ex->kind_line = e->line;
	if (kind < 0)
		word_unknown(f, e, e->value, exercise_kind_ids);
	else
		f->ex->kind = (enum exercise_kind)kind;
}

static void
set_place(struct folder *f, const struct ini_entry *e)
{
	CLEANUP(freep) char *copy = xstrdup(e->value);
	char *rest = copy, *word;
	f->ex->places = 0;
	f->ex->place_line = e->line;
	while ((word = part_next(&rest, " "))) {
		int place = ini_word(exercise_place_ids, word);
		if (place >= 0)
			f->ex->places |= 1u << place;
		else if (*word)
			word_unknown(f, e, word, exercise_place_ids);
	}
}

static void
set_minutes(struct folder *f, const struct ini_entry *e)
{
	struct err err = { 0 };
	uint64_t n;
	if (duration_read(e->value, (struct duration_range){ DURATION_MINUTES, 1, 240 }, &n, &err))
		notes_add(&f->notes, e->line, err.hint, "%s", err.what);
	else
		f->ex->minutes = (int)n;
}

static void
set_start(struct folder *f, const struct ini_entry *e)
{
	f->ex->start = keep(f, e->value);
	f->ex->start_line = e->line;
}

static void
set_hide(struct folder *f, const struct ini_entry *e)
{
	f->ex->hide = keep(f, e->value);
	f->ex->hide_line = e->line;
}

static void
set_drill(struct folder *f, const struct ini_entry *e)
{
	CLEANUP(freep) char *copy = xstrdup(e->value);
	char *rest = copy, *word;
	f->ex->drill_line = e->line;
	f->ex->drills.n = 0;
	while ((word = part_next(&rest, " ,")))
		if (*word)
			vec_push(&f->ex->drills, keep(f, word));
}

void
set_says(struct folder *f, const struct ini_entry *e)
{
	CLEANUP(freep) char *copy = xstrdup(e->value);
	char *rest = copy, *line;
	f->ex->faults.n = 0;
	for (int at = e->line; (line = part_next(&rest, "\n")); at++)
		if (*line)
			vec_push(&f->ex->faults, ((struct exercise_fault){ keep(f, line), at }));
}

static void
set_example(struct folder *f, const struct ini_entry *e)
{
	f->ex->example = keep(f, e->value);
	if (strchr(e->value, '/'))
		notes_add(&f->notes, e->line, _("Name a file of etc/, such as hyperv-csv.ini."),
			  _("'%s' is not a valid value for '%s'"), e->value, e->key);
}

static void
set_runbook(struct folder *f, const struct ini_entry *e)
{
	f->ex->runbook = keep(f, e->value);
	f->ex->runbook_line = e->line;
}

/* edit, given and solve */
static void
set_list(struct folder *f, const struct ini_entry *e)
{
	CLEANUP(freep) char *copy = xstrdup(e->value);
	char *rest = copy, *part;
	bool edit = !strcmp(e->key, "edit"), solve = !strcmp(e->key, "solve");
	*(edit ? &f->ex->edits.n : solve ? &f->ex->solve.n : &f->ex->given.n) = 0;
	if (solve)
		f->ex->solve_line = e->line;
	while ((part = part_next(&rest, edit ? " \n" : ";\n")))
		if (*part && edit)
			vec_push(&f->ex->edits, keep(f, part));
		else if (*part && solve)
			vec_push(&f->ex->solve, keep(f, part));
		else if (*part)
			vec_push(&f->ex->given, keep(f, part));
}

static const struct {
	const char *key;
	void (*set)(struct folder *f, const struct ini_entry *e);
} exercise_keys[] = {
	{ "kind", set_kind },	{ "place", set_place }, { "minutes", set_minutes },
	{ "start", set_start }, { "hide", set_hide },	{ "drill", set_drill },
	{ "says", set_says },	{ "tool", set_tool },	{ "platforms", set_platforms },
	{ "edit", set_list },	{ "given", set_list },	{ "solve", set_list },
	{ "example", set_example }, { "runbook", set_runbook }, { "recorded", set_recorded },
	{ "resiliency", set_resiliency }, { "panel", set_panel }, { "subject", set_subject },
	{ "blank", set_blank },
};

static void
set_value(struct folder *f, const struct ini_entry *e)
{
	CLEANUP(freep) char *copy = xstrdup(e->value);
	char *rest = copy, *word;
	struct exercise_set *set = vec_add(&f->ex->sets);
	set->field = keep(f, e->key + strlen("set."));
	set->line = e->line;
	while ((word = part_next(&rest, "|")))
		vec_push(&set->values, keep(f, word));
}

static struct said *
exercise_said(struct folder *f, const char *name)
{
	if (!strcmp(name, "title"))
		return &f->ex->title;
	if (!strcmp(name, "lesson"))
		return &f->ex->lesson;
	if (!strcmp(name, "task.linux"))
		return &f->ex->tasks[PLACE_LAB];
	if (!strcmp(name, "task.hyperv"))
		return &f->ex->tasks[PLACE_MODEL];
	if (word_in("term.linux term.hyperv", name))
		return &f->ex->terms[!strcmp(name, "term.hyperv")];
	if (str_starts(name, "hint.") && name[5] >= '1' && name[5] <= '3' && !name[6])
		return &f->ex->hints[name[5] - '1'];
	if (word_in("hint.1.model hint.2.model hint.3.model", name))
		return &f->ex->model_hints[name[5] - '1'];
	return NULL;
}

/* A comment after a title is dropped, and an empty title is the exercise's id. Neither is an error:
 * released exercise files keep loading. */
static void
title_set(struct folder *f, const struct ini_entry *e)
{
	CLEANUP(freep) char *text = xstrdup(e->value);
	char *end = strstr(text, " # ");
	struct ini_entry title = *e;

	while (end && end > text && end[-1] == ' ')
		end--;
	if (end)
		*end = '\0';
	title.value = *text ? text : f->ex->id;
	said_set(f, &f->ex->title, &title);
}

static void
exercise_key(struct folder *f, const struct ini_entry *e)
{
	static const char *const known[] = { "title",  "minutes", "lesson",    "hint.1", "hint.2",
					     "hint.3", "kind",	  "place",     "start",	 "drill",
					     "says",   "hide",	  "set.FIELD", "task.linux",
					     "task.hyperv", "tool", "edit", "given", "solve",
					     "platforms", "example", "runbook", "recorded",
					     "term.linux", "term.hyperv", "resiliency", "panel",
					     "subject", "blank", NULL };
	char name[INI_KEY_MAX + 1];
	key_name(e->key, name);
	struct said *said = exercise_said(f, name);
	if (said) {
		if (said == &f->ex->title)
			title_set(f, e);
		else
			said_set(f, said, e);
		return;
	}
	if (str_starts(e->key, "set.")) {
		set_value(f, e);
		return;
	}
	for (size_t i = 0; i < sizeof exercise_keys / sizeof *exercise_keys; i++)
		if (!strcmp(exercise_keys[i].key, e->key)) {
			exercise_keys[i].set(f, e);
			return;
		}
	const char *near = ini_suggest(name, known);
	CLEANUP(freep) char *hint = near ? xasprintf(_("Did you mean '%s'?"), near) : NULL;
	notes_add(&f->notes, e->line,
		  hint ? hint
		       : _("Remove it, or see the list of keys in docs/write-exercises.md."),
		  _("unknown key '%s' in an exercise"), e->key);
}

/* ---- [ask X], [goal X], [wrong X] ---- */

void
set_right(struct folder *f, const struct ini_entry *e)
{
	struct exercise_ask *a = f->ask;
	const char *within = strstr(e->value, " within ");
	size_t n = within ? (size_t)(within - e->value) : strlen(e->value);
	char percent[8] = "";
	uint64_t number = 0;
	a->right = keep(f, e->value);
	a->right_line = e->line;
	if (!quantity_parse(e->value, n, &a->measure) && !within)
		return;
	if (within &&
	    (sscanf(within, " within %7[0-9] %%", percent) != 1 || !str_to_u64(percent, &number) ||
	     !number || number > 200 || a->measure.of == QUANTITY_NONE))
		notes_add(
			&f->notes, e->line,
			_("Write a measurement and a tolerance: power.outage within 30 %"),
			_("'%s' is not a measurement with a tolerance"), e->value);
	a->within = (int)number;
}

/* "live.outage < quick.outage < 60" */
static void
set_when(struct folder *f, struct exercise_choice *c, const struct ini_entry *e)
{
	CLEANUP(freep) char *copy = xstrdup(e->value);
	char *rest = copy, *part;
	bool good = true;
	for (c->nwhen = 0; good && (part = part_next(&rest, "<")); c->nwhen += good)
		good = c->nwhen < WHEN_MAX &&
		       quantity_parse(part, strlen(part), &c->when[c->nwhen]) &&
		       c->when[c->nwhen].of <= QUANTITY_REDUNDANT;
	if (!good || c->nwhen < 2)
		notes_add(&f->notes, e->line,
			  _("Compare two to four durations: live.outage < quick.outage"),
			  _("'%s' is not a comparison of measurements"), e->value);
	f->ask->by_when = true;
	f->ask->right = "";
	f->ask->right_line = e->line;
}

static void
ask_key(struct folder *f, const struct ini_entry *e)
{
	char name[INI_KEY_MAX + 1];
	struct exercise_ask *a = f->ask;
	key_name(e->key, name);
	if (!strcmp(name, "text")) {
		said_set(f, &a->text, e);
		return;
	}
	if (!strcmp(e->key, "right")) {
		set_right(f, e);
		return;
	}
	char *dot = strchr(name, '.');
	const char *id = dot ? dot + 1 : "";
	if (dot)
		*dot = '\0';
	if (!*id || !word_in("choice play accept when", name)) {
		notes_add(&f->notes, e->line,
			  _("The keys of a question are text, right, choice.ID, accept.ID, when.ID and play.ID."),
			  _("unknown key '%s' in a question"), e->key);
		return;
	}
	struct exercise_choice *c = exercise_choice(a, id);
	if (!c) {
		vec_push(&a->choices, ((struct exercise_choice){ .id = keep(f, id) }));
		c = &a->choices.at[a->choices.n - 1];
	}
	if (!strcmp(name, "play")) {
		c->play = keep(f, e->value);
		c->play_line = e->line;
	} else if (!strcmp(name, "when")) {
		set_when(f, c, e);
	} else {
		said_set(f, strcmp(name, "accept") ? &c->text : &c->accept, e);
	}
}

static void
goal_key(struct folder *f, const struct ini_entry *e)
{
	static const char *const rules[] = {
		"holds ", "same ", "changed ",
		[GOAL_IS] = "is ", "was ", "never ", "survives ", "recovers ",
	};
	struct exercise_goal *g = f->goal;
	const char *less = strstr(e->value, " < ");
	if (!strcmp(e->key, "text") || str_starts(e->key, "text[")) {
		said_set(f, &g->text, e);
		return;
	}
	g->rule_line = e->line;
	for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
		if (!strcmp(e->key, "true") && rules[i] && str_starts(e->value, rules[i])) {
			g->rule = (enum goal_rule)i;
			g->what = keep(f, e->value + strlen(rules[i]));
			return;
		}
	g->rule = GOAL_LESS;
	if (strcmp(e->key, "true") != 0 || !less ||
	    !quantity_parse(e->value, (size_t)(less - e->value), &g->a) ||
	    !quantity_parse(less + 3, strlen(less + 3), &g->b))
		notes_add(&f->notes, e->line,
			  _("Write true = holds STEP, same VALUE, changed VALUE, or MEASURE < "
			    "MEASURE as in live.outage < 5."),
			  _("'%s = %s' is not a valid goal"), e->key, e->value);
}

static void
wrong_key(struct folder *f, const struct ini_entry *e)
{
	char name[INI_KEY_MAX + 1];
	struct exercise_wrong *w = f->wrong;
	key_name(e->key, name);
	if (!strcmp(name, "say")) {
		said_set(f, &w->say, e);
	} else if (!strcmp(e->key, "red")) {
		CLEANUP(freep) char *goal = xstrndup(e->value, strcspn(e->value, " "));
		w->red = keep(f, goal);
		w->messages = keep(f, e->value + strlen(goal));
		w->red_line = e->line;
	} else if (!strcmp(e->key, "green") && !exercise_ask(f->ex, e->key)) {
		w->green = keep(f, e->value);
	} else {
		vec_push(&w->answers,
			 ((struct known_answer){ keep(f, e->key), keep(f, e->value), e->line }));
	}
}

/* ---- exercise.ini ---- */

/* A section for one platform goes on with the common section of that name. */
static bool
section_resume(struct folder *f, const char *section, const char *name)
{
	const char *const *cause;
	struct exercise_wrong *w;
	f->ask = strcmp(section, "ask") ? NULL : exercise_ask(f->ex, name);
	f->goal = strcmp(section, "goal") ? NULL : exercise_goal(f->ex, name);
	f->wrong = NULL;
	f->trap = NULL;
	f->in_cause = !strcmp(section, "cause");
	vec_each(w, &f->ex->wrongs)
		if (!strcmp(section, "wrong") && !strcmp(w->id, name))
			f->wrong = w;
	vec_each(cause, &f->causes)
		if (f->in_cause && !strcmp(*cause, name))
			return true;
	return f->ask || f->goal || f->wrong;
}

static bool
folder_section(void *ctx, const char *section, const char *written, int line)
{
	struct folder *f = ctx;
	CLEANUP(freep) char *name = xstrdup(written);
	bool named = strcmp(section, "exercise") != 0;
	if (!section_applies(f, section, name))
		return false;
	if (section_resume(f, section, name))
		return true;
	if (named != !!*name || (named && !exercise_name_is_good(name))) {
		notes_add(&f->notes, line,
			  _("Write [exercise], [ask X], [goal X] or [wrong X]. Use lowercase letters, digits and hyphens for X."),
			  _("'[%s%s%s]' is not a valid section of an exercise"),
			  section, *name ? " " : "",
			  name);
		return false;
	}
	if (!strcmp(section, "ask") && f->ex->asks.n < ASKS_MAX) {
		vec_push(&f->ex->asks,
			 ((struct exercise_ask){ .id = keep(f, name), .line = line }));
		f->ask = &f->ex->asks.at[f->ex->asks.n - 1];
	} else if (!strcmp(section, "goal")) {
		vec_push(&f->ex->goals,
			 ((struct exercise_goal){ .id = keep(f, name), .line = line }));
		f->goal = &f->ex->goals.at[f->ex->goals.n - 1];
	} else if (!strcmp(section, "wrong")) {
		vec_push(&f->ex->wrongs,
			 ((struct exercise_wrong){ .id = keep(f, name), .line = line }));
		f->wrong = &f->ex->wrongs.at[f->ex->wrongs.n - 1];
	} else if (!strcmp(section, "trap")) {
		f->trap = vec_add(&f->ex->traps);
		f->trap->id = keep(f, name);
		f->trap->line = line;
	} else if (f->in_cause) {
		vec_push(&f->causes, keep(f, name));
	} else if (named) {
		notes_add(&f->notes, line,
			  _("The sections are ask (at most 8), goal, wrong, trap and cause."),
			  _("section '%s' is unknown or occurs too often"), section);
		return false;
	}
	return true;
}

/* No-break spaces inside a text stay: French needs them. */
static const char *
blanks_skip(const char *text)
{
	while (*text == ' ' || str_starts(text, "\u00a0"))
		text += *text == ' ' ? 1 : strlen("\u00a0");
	return text;
}

static void
folder_key(void *ctx, const struct ini_entry *written)
{
	struct folder *f = ctx;
	struct ini_entry entry = *written, *e = &entry;
	entry.value = blanks_skip(entry.value);
	if (f->in_cause)
		return; /* see cause_sink */
	if (f->ask)
		ask_key(f, e);
	else if (f->goal)
		goal_key(f, e);
	else if (f->wrong)
		wrong_key(f, e);
	else if (f->trap)
		trap_key(f, e);
	else
		exercise_key(f, e);
}

static const struct ini_sink folder_sink = { folder_section, folder_key };

/* ---- the folder ---- */

/* "…/060-acl" has the id "acl": the digits only order the folders. */
static void
folder_name(struct folder *f, const char *dir)
{
	CLEANUP(freep) char *copy = xstrdup(dir);
	size_t n = strlen(copy);
	while (n > 1 && copy[n - 1] == '/')
		copy[--n] = '\0';
	const char *name = strrchr(copy, '/') ? strrchr(copy, '/') + 1 : copy;
	size_t digits = strspn(name, "0123456789");
	bool numbered = digits && digits < 6 && name[digits] == '-';
	f->ex->dir = keep(f, copy);
	f->ex->id = f->ex->folder_id = keep(f, numbered ? name + digits + 1 : name);
	folder_file(f, "exercise.ini");
	if (!exercise_name_is_good(f->ex->id))
		notes_add(&f->notes, 0,
			  _("Rename the folder, using lowercase letters, digits and hyphens."),
			  _("'%s' cannot be the name of an exercise"), f->ex->id);
}

/* The model of Windows stays a place of the first reading, whose id is in the logbooks. */
static void
twin_make(struct folder *f)
{
	CLEANUP(freep) char *id = xasprintf("%s-hyperv", f->ex->id);
	f->ex->id = keep(f, id);
	f->ex->places = 1u << PLACE_SIMULATED;
}

/* cause: the [cause X] to apply; NULL = none, and each of them is read into ex->causes.
 * twin: this is the second reading, for Hyper-V. */
static struct exercise *
folder_read(const char *dir, const char *cause, bool twin, note_fn note, void *ctx)
{
	struct folder f = { .ex = xcalloc(1, sizeof *f.ex), .notes = { .fn = note, .ctx = ctx } };
	f.ex->arena = arena_new();
	f.ex->places = 1u << PLACE_SIMULATED;
	f.ex->cause = cause ? keep(&f, cause) : NULL;
	f.ex->hyperv = twin;
	folder_name(&f, dir);
	if (access(f.path, R_OK)) {
		notes_add(&f.notes, 0, _("An exercise is a folder with exercise.ini and page.txt."),
			  _("cannot be read"));
	} else {
		ini_read(f.path, &folder_sink, ini_mistake, &f);
		if (cause)
			ini_read(f.path, &cause_sink, ini_mistake, &f);
		if (twin)
			twin_make(&f);
		pages_read(&f);
		typed_read(&f, PLACE_LAB);
		typed_read(&f, PLACE_MODEL);
		cause_looks(&f);
		/* What could not be read would be told as missing once more. */
		if (!f.notes.n)
			folder_check(&f);
	}
	for (size_t i = 0; !cause && !f.notes.n && i < f.causes.n; i++) {
		struct exercise *other = folder_read(dir, f.causes.at[i], twin, note, ctx);
		if (other)
			vec_push(&f.ex->causes, other);
		f.notes.n += !other;
	}
	if (f.both && !twin && !cause && !f.notes.n) {
		f.ex->twin = folder_read(dir, NULL, true, note, ctx);
		f.notes.n += !f.ex->twin;
	}
	vec_free(&f.causes);
	free(f.path);
	return f.notes.n ? exercise_free(f.ex) : f.ex;
}

struct exercise *
exercise_read(const char *dir, note_fn note, void *ctx)
{
	return folder_read(dir, NULL, false, note, ctx);
}
