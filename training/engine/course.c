/* Reads folders of exercises. */
#include "training/engine/course.h"

#include <string.h>
#include <sys/stat.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"

enum { FIRST_SUBJECT = 1 };

void
course_add(struct course *c, struct exercise *ex)
{
	ex->position = c->all.n;
	vec_push(&c->all, ex);
	if (ex->twin)
		course_add(c, ex->twin);
}

static int
position_compare(const void *left, const void *right)
{
	const struct exercise *const *a = left, *const *b = right;

	return (int)(*a)->position - (int)(*b)->position;
}

/* A part begins with building its subject. Exercises without a subject come last. */
static int
subject_compare(const void *left, const void *right)
{
	const struct exercise *const *a = left, *const *b = right;

	if (!(*a)->subject != !(*b)->subject)
		return (*a)->subject ? -1 : 1;
	if ((*a)->subject != (*b)->subject)
		return (*a)->subject - (*b)->subject;
	if ((*a)->subject && !(*a)->panel != !(*b)->panel)
		return (*a)->panel ? -1 : 1;
	return position_compare(left, right);
}

static bool
is_panel(const struct exercise *ex)
{
	return ex->subject && ex->panel;
}

/* The wizard's panels build a cluster from start to end, so they are one part, after the first. */
static int
part_compare(const void *left, const void *right)
{
	const struct exercise *const *a = left, *const *b = right;

	if (is_panel(*a) && is_panel(*b))
		return position_compare(left, right);
	if (is_panel(*a))
		return (*b)->subject == FIRST_SUBJECT ? 1 : -1;
	if (is_panel(*b))
		return (*a)->subject == FIRST_SUBJECT ? -1 : 1;
	return subject_compare(left, right);
}

void
course_sort(struct course *c, bool by_subject)
{
	c->by_subject = by_subject;
	if (c->all.n)
		qsort(c->all.at, c->all.n, sizeof *c->all.at,
		      by_subject ? part_compare : position_compare);
}

const char *
course_part(const struct exercise *ex)
{
	return is_panel(ex) ? _("Build a cluster in the wizard's panels")
			    : exercise_subject_title(ex);
}

const char *
course_heading(const struct course *c, const struct exercise *before, const struct exercise *ex)
{
	if (!c->by_subject || (before && !strcmp(course_part(before), course_part(ex))))
		return NULL;
	return course_part(ex);
}

static bool
uses_model(const struct course *c, const struct exercise *ex)
{
	return !c->simulated && ex->places & 1u << PLACE_MODEL;
}

struct exercise *
course_variant(const struct course *c, struct exercise *ex)
{
	return ex && ex->twin && c->hyperv && !uses_model(c, ex) ? ex->twin : ex;
}

bool
course_lists(const struct course *c, const struct exercise *ex)
{
	if (!c->hyperv)
		return !ex->hyperv;
	if (!ex->hyperv)
		return uses_model(c, ex);
	struct exercise *first = course_find(c, ex->folder_id);
	return first == ex || course_variant(c, first) == ex;
}

static void
folder_read(struct course *c, const struct services *sv, const char *dir, note_fn note, void *ctx)
{
	struct err err = { 0 };
	char **names = dir_list(dir, &err);
	if (!names) {
		c->mistakes++;
		note(ctx, 0, &err);
		return;
	}
	for (char **n = names; *n; n++) {
		struct stat st;
		CLEANUP(freep) char *path = xasprintf("%s/%s", dir, *n);
		if (stat(path, &st) || !S_ISDIR(st.st_mode))
			continue;
		struct exercise *ex = sv->exercise_read(path, note, ctx);
		if (ex)
			course_add(c, ex);
		else
			c->mistakes++;
	}
	dir_list_free(names);
}

void
course_read(struct course *c, const struct services *sv, const char *from, note_fn note, void *ctx)
{
	CLEANUP(freep) char *own = paths_data("exercises");
	*c = (struct course){ 0 };
	folder_read(c, sv, own, note, ctx);
	if (from)
		folder_read(c, sv, from, note, ctx);
}

void
course_done(struct course *c)
{
	struct exercise **ex;
	vec_each(ex, &c->all)
		exercise_free(*ex);
	vec_free(&c->all);
}

struct exercise *
course_find(const struct course *c, const char *name)
{
	struct exercise **ex, *first = NULL;
	uint64_t number = 0;
	bool numbered = str_to_u64(name, &number) && number > 0;
	vec_each(ex, &c->all)
		if ((!strcmp((*ex)->id, name) || (numbered && (*ex)->number == (int)number)) &&
		    (!first || (*ex)->position < first->position))
			first = *ex;
	return first;
}
