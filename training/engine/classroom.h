/* A class: what the trainees' logbooks tell a teacher. The homes belong to others, who may have put
 * anything there: only a plain file of the home's own owner is read, and nothing but words of ours.
 */
#ifndef TRAINING_ENGINE_CLASSROOM_H
#define TRAINING_ENGINE_CLASSROOM_H

#include "training/engine/course.h"
#include "training/engine/exam.h"

struct trainee {
	char *name; /* the home's last part, clean */
	struct logbook book;
};

/* One trainee in one exam. */
struct sitting {
	const struct trainee *who;
	struct exam exam;
	size_t column;	/* in classroom.exams */
	int64_t points; /* out of 20, in thousandths; -1 = it cannot be computed */
};

/* Somebody and one exercise. */
struct classwork {
	const struct trainee *who;
	const char *id;		   /* borrowed from the course or the logbook */
	const struct exercise *ex; /* NULL = of an exam, and not in the course */
	struct progress progress;  /* of an exam: only began, last and tries */
	const struct sitting *exam; /* NULL = training */
};

/* A mistake that the exercise knows, and how often the class has made it. */
struct classmistake {
	const struct exercise *ex;
	const char *id; /* of its [wrong X] or [trap X] */
	const struct said *say;
	unsigned times;
};

struct classroom {
	VEC(struct trainee *) trainees;
	VEC(char *) exams; /* a title for each: "exam acl,plug (seed 7)" */
	VEC(struct sitting *) sittings;
	VEC(struct classwork) works;
	VEC(struct classmistake) mistakes; /* the most frequent first */
	size_t refused;
};

/* Reads the homes; what is refused goes to note() by name. */
void classroom_read(struct classroom *c, const struct course *course, const char *const *homes,
		    size_t n, note_fn note, void *ctx);
void classroom_done(struct classroom *c);

/* For a spreadsheet of the program's language: French ones want semicolons and decimal commas. */
void classroom_csv(const struct classroom *c, struct str *out);
/* The scale of the predictions goes up to twice the measurement, which so stands in its middle. */
enum { WALL_HALF = 28, WALL_COLUMNS = 2 * WALL_HALF + 1 };

/* What the class has predicted for one question. */
struct wall {
	const char *heading;
	int64_t measured_ms;
	unsigned counts[WALL_COLUMNS]; /* the last column has all that lies beyond */
};

void classroom_walls(const struct classroom *c, const struct services *sv,
		     const struct course *course,
		     void (*add)(struct str *out, const struct wall *w), struct str *out);
/* Lines for a projector: the class's predictions in seconds, on a scale beside the measure. */
void classroom_wall(const struct classroom *c, const struct services *sv, const struct course *course,
		    struct str *out);
/* classtable.c: a row for each trainee, the same for each part, and the wrong answers. */
void classroom_tables(const struct classroom *c, const struct course *course, int columns,
		      struct str *out);
/* In training; NULL = it was not begun. */
const struct classwork *classroom_work(const struct classroom *c, const struct trainee *t,
				       const struct exercise *ex);
/* A whole document that needs nothing else. */
void classroom_html(const struct classroom *c, const struct services *sv,
		    const struct course *course, struct str *out);
/* The answers that were not right: "cause=cable, silence=60 (close)". */
void classwork_wrong(const struct classwork *w, struct str *out);
/* "2 times, 4.2 One node has no disks: …" */
void classmistake_add(const struct classmistake *m, struct str *out);
/* Minutes from the first to the last event, in thousandths. */
int64_t classwork_minutes(const struct classwork *w);

#endif
