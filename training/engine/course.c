/* Reads folders of exercises. */
#include "training/engine/course.h"

#include <string.h>
#include <sys/stat.h>
#include "base/paths.h"
#include "base/str.h"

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

void
course_sort(struct course *c, bool by_subject)
{
	c->by_subject = by_subject;
	if (c->all.n)
		qsort(c->all.at, c->all.n, sizeof *c->all.at,
		      by_subject ? subject_compare : position_compare);
}

const char *
course_heading(const struct course *c, const struct exercise *before, const struct exercise *ex)
{
	if (!c->by_subject || (before && before->subject == ex->subject))
		return NULL;
	return exercise_subject_title(ex);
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
