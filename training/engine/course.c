/* Reads folders of exercises. */
#include "training/engine/course.h"

#include <string.h>
#include <sys/stat.h>
#include "base/nls.h"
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

/* Exercises without a subject are the last part. */
static int
part_of(const struct exercise *ex)
{
	int subjects = 0;

	while (exercise_subject_ids[subjects])
		subjects++;
	return ex->subject ? ex->subject : subjects + 1;
}

/* On Hyper-V, what needs the model comes last, so that the other numbers do not depend on it. */
static int
order_compare(const void *left, const void *right, void *course)
{
	const struct exercise *a = *(struct exercise *const *)left;
	const struct exercise *b = *(struct exercise *const *)right;
	const struct course *c = course;

	if (part_of(a) != part_of(b))
		return part_of(a) - part_of(b);
	if (c->hyperv && (a->hyperv || a->twin) != (b->hyperv || b->twin))
		return a->hyperv || a->twin ? -1 : 1;
	return (int)a->position - (int)b->position;
}

/* A course on Linux numbers the exercises of Hyper-V too, for the report of a mixed class. */
void
course_order(struct course *c)
{
	struct exercise **ex;
	int part = 0, ranks[2] = { 0, 0 };

	if (c->all.n)
		qsort_r(c->all.at, c->all.n, sizeof *c->all.at, order_compare, c);
	vec_each(ex, &c->all) {
		if (c->hyperv && !course_lists(c, *ex))
			continue;
		if (part != part_of(*ex))
			ranks[0] = ranks[1] = 0;
		(*ex)->part = part = part_of(*ex);
		(*ex)->rank = ++ranks[c->hyperv || (*ex)->hyperv];
	}
}

void
course_part_add(const struct exercise *ex, struct str *out)
{
	str_addf(out, _("Part %d: %s"), ex->part, exercise_subject_title(ex));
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

static bool
has_number(const struct course *c, const struct exercise *ex, const char *name)
{
	CLEAN_STR number = STR_INIT(32);

	exercise_number_add(ex, &number);
	return number.len && !strcmp(str_text(&number), name) && course_lists(c, ex);
}

struct exercise *
course_find(const struct course *c, const char *name)
{
	struct exercise **ex, *first = NULL;
	bool numbered = strchr(name, '.');

	vec_each(ex, &c->all)
		if ((numbered ? has_number(c, *ex, name) : !strcmp((*ex)->id, name)) &&
		    (!first || (*ex)->position < first->position))
			first = *ex;
	return first;
}
