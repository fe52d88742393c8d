#include "training/shared/session.h"

#include <stdio.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/run/run.h"

void
exercise_error_print(const struct err *err)
{
	fprintf(stderr, _("bascule: %s\n  %s\n"), err->what, err->hint);
}

static void
note_print(void *ctx, int line, const struct err *err)
{
	(void)ctx;
	(void)line;
	exercise_error_print(err);
}

int
exercise_session_begin(struct exercise_session *t, const struct exercise_setup *setup)
{
	struct err err = { 0 };
	t->exam_only = setup->exam_only;
	course_read(&t->course, setup->sv, setup->from, note_print, NULL);
	t->course.hyperv = setup->venue.machines == PLACE_MODEL;
	t->course.simulated = setup->venue.world == WORLD_SIMULATED;
	course_order(&t->course);
	if (tutor_init(&t->tutor, setup->sv, &t->course, &setup->venue, &err)) {
		exercise_error_print(&err);
		return EXIT_FAILED;
	}
	t->tutor.venue.waiting.verbose = false;
	return EXIT_DONE;
}

void
exercise_session_end(struct exercise_session *t)
{
	tutor_leave(&t->tutor);
	tutor_done(&t->tutor);
	course_done(&t->course);
}

bool
exercise_is_open(const struct exercise_session *t, const struct exercise *ex)
{
	return tutor_examines(&t->tutor) ? exam_has(&t->tutor.exam, ex->id)
					 : !t->exam_only && course_lists(&t->course, ex);
}

bool
exercise_has_sandbox(const struct exercise_session *t)
{
	return !t->exam_only && !tutor_examines(&t->tutor);
}

int
exercise_sandbox_open(const struct exercise_session *t, struct sandbox *ret, struct err *err)
{
	CLEANUP(freep) char *example =
		practice_file(t->course.hyperv ? PLACE_MODEL : PLACE_SIMULATED);
	struct workspace ws;
	workspace_init(&ws, t->tutor.sv, NULL);
	int code = workspace_read(&ws, example, note_keep_first, err);
	if (!code)
		sandbox_init(ret, &ws.model);
	workspace_done(&ws);
	return code;
}

void
exercise_exam_add(const struct exercise_session *t, struct str *out)
{
	CLEAN_STR points = STR_INIT(32);
	if (!t->tutor.exam.began)
		return;
	if (tutor_examines(&t->tutor)) {
		str_addf(out, _("Exam: %lld min left"),
			 (long long)(tutor_left(&t->tutor) + 59) / 60);
		return;
	}
	if (tutor_points(&t->tutor) < 0)
		return;
	tenths_add(&points, tutor_points(&t->tutor));
	str_addf(out, _("Exam over: %s of 20"), str_text(&points));
}
