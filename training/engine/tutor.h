/* One trainee at work: opens an exercise, takes answers, gives hints, and remembers all of it.
 * Every front end, and the verbs, do an exercise through this. */
#ifndef TRAINING_ENGINE_TUTOR_H
#define TRAINING_ENGINE_TUTOR_H

#include "training/engine/course.h"
#include "training/engine/exam.h"
#include "training/engine/judge.h"

/* Where exercises are done. */
struct venue {
	/* WORLD_LAB: on practice machines where they can be; WORLD_SIMULATED: never by choice; else on those
	 * that are set up for it already, or that it needs. */
	enum world world;
	enum exercise_place machines; /* which ones; PLACE_SIMULATED = whichever it has */
	unsigned site;                /* of the tutorial's cluster, unless that is on lab VMs */
	struct waiting waiting;
};

struct tutor {
	struct venue venue;
	const struct services *sv;
	const struct course *course;
	struct logbook book;
	struct exam exam;
	/* the exercise that is open; NULL = none */
	const struct exercise *ex;
	struct stage *stage;
	struct progress progress;
	bool paper; /* it is done as a part of the exam */
	bool hosted; /* the wizard has the machines open: the stage must not open its own */
	bool set;   /* its practice machines run */
};

/* Reads the logbook. The course must outlive it. */
int tutor_init(struct tutor *t, const struct services *sv, const struct course *course,
	       const struct venue *venue, struct err *err);
void tutor_done(struct tutor *t);

/* An exam is under way: only its exercises are open, without hints. */
bool tutor_examines(const struct tutor *t);
/* Seconds that are left; 0 = none, or there is no exam. */
int64_t tutor_left(const struct tutor *t);
/* Starts an exam, or resumes the same one; more minutes extend it. 0 minutes = not given. */
int tutor_exam(struct tutor *t, const char *ids, unsigned seed, int minutes, struct err *err);
/* exam_points() of the last one. */
int64_t tutor_points(const struct tutor *t);

/* Starts no practice machines. */
int tutor_open(struct tutor *t, const struct exercise *ex, struct err *err);
void tutor_close(struct tutor *t);
/* May the answers given so far be judged? A prediction waits until all of them are made. */
bool tutor_judges(const struct tutor *t);
/* A prediction is solved once it is made, whether or not it was right. */
bool tutor_solved(const struct tutor *t);
/* Are its questions due? Those of a panel wait for the goals. */
bool tutor_asks(const struct tutor *t);
/* Does this question still need an answer, or a better one? */
bool tutor_awaits(const struct tutor *t, size_t ask);
/* "Still to do: 1 goal, 2 questions."; nothing once it is solved, or its solution was shown. */
void tutor_remains(const struct tutor *t, struct str *out);
/* The exercise to offer after the open one: the next that is not done yet; NULL = none. */
const struct exercise *tutor_next(const struct tutor *t);
int tutor_answer(struct tutor *t, const struct exercise_ask *a, const char *typed, struct err *err);
/* Takes the downtime of a drill that the trainee has watched, for the judge and the report. */
int tutor_measured(struct tutor *t, const struct exercise_ask *a, int64_t outage_ms,
		   struct err *err);
/* A command of work.h, after which the goals are judged. */
int tutor_do(struct tutor *t, const char *command, struct err *err);
/* Judges the goals by what the wizard has found; with `applied`, it records that apply. */
int tutor_observe(struct tutor *t, const struct plan *plan, const struct model *m, bool applied,
		  struct err *err);
/* Is the open exercise done in the wizard on lab VMs? */
bool tutor_builds_in_lab(const struct tutor *t);
/* Records seconds that have passed already, through work_tick(), and judges the goals. */
int tutor_waited(struct tutor *t, int seconds, struct err *err);
/* The i-th drill to replay, from 0; NULL = no more, or it would give answers away. */
const struct played *tutor_replay(struct tutor *t, size_t i);
/* One more; with none left the last one stays. */
int tutor_hint(struct tutor *t, struct err *err);
int tutor_look(struct tutor *t, size_t i, struct err *err);
int tutor_show(struct tutor *t, struct err *err);
int tutor_reset(struct tutor *t, struct err *err);

/* May the open exercise be done on practice machines? */
bool tutor_has_machines(const struct tutor *t);
/* The unsolved exercise whose machines it would replace; NULL = none. */
const struct exercise *tutor_displaces(const struct tutor *t);
/* It goes on there: they are set up, unless they are. */
int tutor_machines(struct tutor *t, struct err *err);
/* Judges its goals there. */
int tutor_check(struct tutor *t, struct err *err);
/* tutor_close(), and the machines of a solved exercise are switched off. */
void tutor_leave(struct tutor *t);

#endif
