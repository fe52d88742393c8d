/* The exercises there are: those that come with the program, and a teacher's own folder of them. */
#ifndef TRAINING_ENGINE_COURSE_H
#define TRAINING_ENGINE_COURSE_H

#include "training/engine/exercise.h"
#include "engine/port/services.h"

struct course {
	VEC(struct exercise *) all; /* in their order */
	bool hyperv;                /* the trainee takes it on Hyper-V */
	bool simulated;             /* and without machines */
	size_t mistakes;	    /* folders that could not be read; they are left out */
};

/* from: a folder with more of them; NULL = none. Mistakes go to note(). */
void course_read(struct course *c, const struct services *sv, const char *from, note_fn note,
		 void *ctx);
void course_done(struct course *c);
/* Takes the exercise, and its twin. */
void course_add(struct course *c, struct exercise *ex);
/* The exercise, or its twin if the trainee's platform calls for it. */
struct exercise *course_variant(const struct course *c, struct exercise *ex);
/* Does it belong to the course on the trainee's platform? */
bool course_lists(const struct course *c, const struct exercise *ex);
/* By its id, whatever the platform, or by its number in the list; NULL = there is none. */
struct exercise *course_find(const struct course *c, const char *name);
/* Orders the exercises in parts, and numbers them. Call it once the platform is set. */
void course_order(struct course *c);
/* "Part 2: First failures" */
void course_part_add(const struct exercise *ex, struct str *out);

#endif
