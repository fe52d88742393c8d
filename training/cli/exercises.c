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
	json_object_set_new(o, "number", json_integer(ex->number));
	jsonl_text(o, "title", said_text(&ex->title));
	jsonl_text(o, "kind", exercise_kind_ids[ex->kind]);
	json_object_set_new(o, "minutes", json_integer(ex->minutes));
	jsonl_write(stdout, o);
}

static void
list_line(const struct exercise *ex, int id_columns)
{
	CLEAN_STR line = STR_INIT(512);
	str_add(&line, "  ");
	text_pad(&line, ex->id, id_columns);
	text_pad(&line, said_text(&ex->title), 50 - id_columns);
	str_addc(&line, ' ');
	text_pad(&line, _(exercise_kind_words[ex->kind]), 12);
	str_addf(&line, _("%3d min"), ex->minutes);
	if (ex->number) {
		str_add(&line, "  ");
		str_addf(&line, _("no. %d"), ex->number);
	}
	printf("%s\n", str_text(&line));
}

int
exercise_list(struct teaching *t)
{
	const struct exercise *before = NULL;
	struct exercise **ex;
	course_sort(&t->course, !t->o->json);
	vec_each(ex, &t->course.all) {
		const char *heading = course_heading(&t->course, before, *ex);
		if (!course_lists(&t->course, *ex))
			continue;
		if (heading)
			printf("%s%s\n", before ? "\n" : "", heading);
		if (t->o->json)
			list_json(*ex);
		else
			list_line(*ex, t->course.hyperv ? 19 : 12);
		before = *ex;
	}
	return t->course.mistakes ? EXIT_INPUT : EXIT_DONE;
}
