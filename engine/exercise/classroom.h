/* A class: what the trainees' logbooks tell a teacher. The homes belong to others, who may have put
 * anything there: only a plain file of the home's own owner is read, and nothing but words of ours.
 */
#ifndef ENGINE_CLASSROOM_H
#define ENGINE_CLASSROOM_H

#include "engine/exercise/course.h"
#include "engine/exercise/logbook.h"

struct trainee {
	char *name; /* the home's last part, clean */
	struct logbook book;
	struct exam exam;
	int64_t points; /* of 20, in thousandths; -1 = no exam */
};

/* Somebody and one exercise. */
struct classwork {
	const struct trainee *who;
	const struct exercise *ex;
	struct progress progress;
	bool exam;
};

/* A mistake that the exercise knows, and how often the class has made it. */
struct classmistake {
	const struct exercise *ex;
	const struct exercise_wrong *wrong;
	unsigned times;
};

struct classroom {
	VEC(struct trainee *) trainees;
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
/* Lines for a projector: the class's predictions in seconds, on a scale beside the measure. */
void classroom_wall(const struct classroom *c, const struct services *sv, const struct course *course,
		    struct str *out);
/* A whole document that needs nothing else. */
void classroom_html(const struct classroom *c, const struct course *course, const char *wall,
		    struct str *out);
/* Minutes from the first to the last event, in thousandths. */
int64_t classwork_minutes(const struct classwork *w);

#endif
