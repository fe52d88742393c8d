/* What the parts of the verb `exercise` share. */
#ifndef TRAINING_CLI_EXERCISES_H
#define TRAINING_CLI_EXERCISES_H

#include "cli/jsonl.h"
#include "cli/options.h"
#include "training/engine/tutor.h"

extern const struct verb_entry exercise_verb;

struct teaching {
	const struct services *sv;
	const struct options *o;
	struct course course;
};

/* For readers: prints the sentence, which names file and line, and what to do. */
void exercise_mistake(void *ctx, int line, const struct err *err);
/* By id, number or folder; NULL after it was told. */
struct exercise *exercise_named(struct teaching *t, const char *word);
/* What --world and --platform say; progress goes to stderr. */
struct venue exercise_venue(const struct options *o);
/* Prints it; its exit code. */
int exercise_failed(const struct err *err);

int exercise_new(struct teaching *t);
int exercise_prove(struct teaching *t);
int exercise_prepare(struct teaching *t);
int exercise_shell(struct teaching *t);
int exercise_stop(struct teaching *t);
int exercise_list(struct teaching *t);
int exercise_work(struct teaching *t); /* start, check, look, hint, show, reset, answer */
int exercise_exam(struct teaching *t);
int exercise_report(struct teaching *t);

#endif
