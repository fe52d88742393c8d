/* bascule exercise list: which there are. */
#include "training/cli/exercises.h"

#include "base/nls.h"
#include "base/text.h"
#include "cli/verb.h"

static void
list_json(const struct exercise *ex)
{
	json_t *o = json_object();
	jsonl_text(o, "event", "exercise");
	jsonl_text(o, "exercise", ex->id);
	json_object_set_new(o, "part", json_integer(ex->part));
	json_object_set_new(o, "number", json_integer(ex->rank));
	jsonl_text(o, "title", said_text(&ex->title));
	jsonl_text(o, "kind", exercise_kind_ids[ex->kind]);
	json_object_set_new(o, "minutes", json_integer(ex->minutes));
	jsonl_write(stdout, o);
}

static void
list_line(const struct exercise *ex, int id_columns)
{
	CLEAN_STR line = STR_INIT(512), number = STR_INIT(32);

	exercise_number_add(ex, &number);
	str_addf(&line, "  %-4s ", str_text(&number));
	text_pad(&line, ex->id, id_columns);
	text_pad(&line, said_text(&ex->title), 51 - id_columns);
	str_addc(&line, ' ');
	text_pad(&line, _(exercise_kind_words[ex->kind]), 12);
	str_addf(&line, _("%3d min"), ex->minutes);
	printf("%s\n", str_text(&line));
}

int
exercise_list(struct teaching *t)
{
	struct exercise **ex;
	int part = 0;

	vec_each(ex, &t->course.all) {
		CLEAN_STR heading = STR_INIT(512);

		if (!course_lists(&t->course, *ex))
			continue;
		course_part_add(*ex, &heading);
		if (!t->o->json && (*ex)->part != part)
			printf("%s%s\n", part ? "\n" : "", str_text(&heading));
		if (t->o->json)
			list_json(*ex);
		else
			list_line(*ex, t->course.hyperv ? 19 : 12);
		part = (*ex)->part;
	}
	return t->course.mistakes ? EXIT_INPUT : EXIT_DONE;
}
