/* The other cases of an exercise, from which an exam draws: a section [cause X] of exercise.ini,
 * and the blocks "== look X" with the evidence that differs. */
#include <string.h>
#include "training/file/priv.h"
#include "base/nls.h"
#include "base/str.h"

static bool
cause_section(void *ctx, const char *section, const char *written, int line)
{
	struct folder *f = ctx;
	CLEANUP(freep) char *name = xstrdup(written);
	f->in_cause = section_applies(f, section, name) && !strcmp(section, "cause") &&
		      !strcmp(name, f->ex->cause);
	if (f->in_cause)
		f->ex->cause_line = line;
	return true;
}

/* The question of a key such as "text.where[fr]". */
static struct exercise_ask *
ask_of(const struct folder *f, const char *key, const char *prefix)
{
	if (!str_starts(key, prefix))
		return NULL;
	key += strlen(prefix);
	CLEANUP(freep) char *id = xstrndup(key, strcspn(key, "["));
	return exercise_ask(f->ex, id);
}

/* The first language of a cause drops both of the exercise's, so that a missing one is noticed. */
static void
ask_reword(struct folder *f, const struct ini_entry *e)
{
	unsigned bit = 1u << (f->ask - f->ex->asks.at);
	if (!(f->reworded & bit))
		f->ask->text = (struct said){ 0 };
	f->reworded |= bit;
	said_set(f, &f->ask->text, e);
}

static void
cause_key(void *ctx, const struct ini_entry *e)
{
	struct folder *f = ctx;
	if (!f->in_cause)
		return;
	if ((f->ask = ask_of(f, e->key, "right.")))
		set_right(f, e);
	else if ((f->ask = ask_of(f, e->key, "text.")))
		ask_reword(f, e);
	else if (!strcmp(e->key, "page") || str_starts(e->key, "page["))
		said_set(f, &f->ex->page, e);
	else if (!strcmp(e->key, "says"))
		set_says(f, e);
	else if (!strcmp(e->key, "resiliency"))
		set_resiliency(f, e);
	else
		notes_add(&f->notes, e->line,
			  _("The keys of a cause are says, page, resiliency, and right.X and text.X for each [ask X]."),
			  _("unknown key '%s' in a cause"), e->key);
}

const struct ini_sink cause_sink = { cause_section, cause_key };

/* The output of the same command is replaced; another command is added. */
static void
look_merge(struct exercise_block *into, const struct exercise_typed *typed)
{
	struct exercise_typed *t;
	vec_each(t, &into->typed)
		if (!strcmp(t->node, typed->node) && !strcmp(t->command, typed->command)) {
			*t = *typed;
			return;
		}
	vec_push(&into->typed, *typed);
}

static bool
is_cause(const struct folder *f, const char *name)
{
	const char *const *id;
	vec_each(id, &f->causes)
		if (!strcmp(*id, name))
			return true;
	return false;
}

static void
block_merge(struct folder *f, const struct exercise_block *b)
{
	struct exercise_block *into =
		(struct exercise_block *)exercise_block(f->ex, b->place, "look", "");
	CLEANUP(freep) char *name = xasprintf("%s.txt", exercise_platform_ids[b->place]);
	const struct exercise_typed *typed;
	folder_file(f, name);
	if (!into || !is_cause(f, b->name))
		notes_add(&f->notes, b->line,
			  _("Add a section [cause X] with this name, and a plain block == look."),
			  _("the block '== look %s' belongs to no cause"), b->name);
	else if (f->ex->cause && !strcmp(f->ex->cause, b->name))
		vec_each(typed, &b->typed)
			look_merge(into, typed);
}

void
cause_looks(struct folder *f)
{
	for (size_t i = 0; i < f->ex->blocks.n;) {
		struct exercise_block *b = &f->ex->blocks.at[i];
		if (strcmp(b->kind, "look") != 0 || !*b->name) {
			i++;
			continue;
		}
		/* The other platform has causes of its own. */
		if (!f->both || b->place == exercise_recorded(f->ex))
			block_merge(f, b);
		vec_free(&b->typed);
		memmove(b, b + 1, (--f->ex->blocks.n - i) * sizeof *b);
	}
}
