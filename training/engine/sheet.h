/* An exercise as a person sees it at the moment: the same lines for screens, sentences and verbs.
 * What would give an answer away stands in it only once the answer was given. */
#ifndef TRAINING_ENGINE_SHEET_H
#define TRAINING_ENGINE_SHEET_H

#include "training/engine/tutor.h"

enum sheet_kind {
	SHEET_TEXT,
	SHEET_HEAD,   /* what the lines below are about */
	SHEET_GOALS,  /* the same, of the goals on practice machines */
	SHEET_TYPED,  /* a command of the solution: whole, so that it can be copied */
	SHEET_TODO,   /* something on the machines that is not as it should be */
	SHEET_LOOK,   /* index: a command whose output can be read */
	SHEET_ASK,    /* index: a question; value: the answer, "" = none yet */
	SHEET_CHOICE, /* of the question above; only where choices are listed */
	SHEET_GOOD,
	SHEET_BAD,
	SHEET_HINT,
	SHEET_WORK,   /* the settings or the status in a hands-on exercise */
	SHEET_TOOL,   /* offers its tool; value: the commands that it takes */
	SHEET_REPLAY, /* the course of a drill, for front ends that cannot play it */
	SHEET_TASK,   /* the instructions */
	SHEET_REMAINS, /* from tutor_remains() */
	SHEET_NEXT, /* offers tutor_next(); value: its id */
};

struct sheet_line {
	enum sheet_kind kind;
	size_t index;
	char *text, *value;
};

struct sheet {
	VEC(struct sheet_line) lines;
};

/* columns: the width that texts are broken to; choices: list them under their questions. */
void sheet_fill(struct sheet *s, struct tutor *t, int columns, bool choices);
void sheet_done(struct sheet *s);
/* "hv-2$ COMMAND" and what it printed, clean.
 * labelled: the output says so if it comes from the model of Windows. */
void sheet_look(const struct stage *s, const struct exercise_typed *typed, bool labelled,
		struct str *command, struct str *output);
/* What a check has found of a goal, as far as it may be shown. */
const char *sheet_found(const struct tutor *t, const struct outcome *o);
/* "Exercise 4.2: One node has no disks" */
void sheet_title(const struct exercise *ex, struct str *out);

#endif
