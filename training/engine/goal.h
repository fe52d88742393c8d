/* The goals of an exercise, judged by the steps' checks and the drills' measurements. */
#ifndef TRAINING_ENGINE_GOAL_H
#define TRAINING_ENGINE_GOAL_H

#include "training/engine/stage.h"

/* After stage_check(). why: what was found, where it is not reached. */
bool goal_is_reached(struct stage *s, const struct exercise_goal *g, struct str *why);
/* It says what must not happen, and so is green at the start. */
bool goal_is_guard(const struct exercise_goal *g);
/* What is expected, as a person reads it. */
void goal_title(const struct stage *s, const struct exercise_goal *g, struct str *out);

/* Asks the practice machines, and fills s->outcomes. Drills wait until all else is green. */
int goals_check(struct stage *s, struct err *err);
/* The same after work on simulated machines. */
void goals_judge(struct stage *s);
bool goals_are_green(const struct stage *s);
/* The first known mistake that the machines show; NULL = none. */
const struct exercise_wrong *goals_mistake(const struct stage *s);

#endif
