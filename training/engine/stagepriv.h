/* What the parts of an exercise's cluster share: stage.c (cluster, texts), stagerun.c (checks),
 * stageplay.c (drills, measures) and stagelab.c (practice machines). */
#ifndef TRAINING_ENGINE_STAGEPRIV_H
#define TRAINING_ENGINE_STAGEPRIV_H

#include "training/engine/stage.h"
#include "engine/run/run.h"

/* A mistake in exercise.ini, told with file and line (0 = none). */
void stage_note(const struct stage *s, int line, note_fn note, void *ctx, const struct err *why);
bool stage_starts_at_panel(const struct stage *s);
/* The error for an unknown step, with the candidates. */
void stage_no_step(const struct stage *s, const char *id, struct err *err);
/* Finds the practice machines where they are now, and plans these steps for them. */
int stage_reach(struct stage *s, enum run_mode mode,
		bool (*wanted)(const struct stage *s, const struct step *step), struct err *err);
/* The machines, simulated ones with these faults; world_close() is due afterwards, also on failure. */
int stage_enter(struct stage *s, const char *faults, struct err *err);
/* One run of the plan: its exit code, or negative and err. */
int stage_run(struct stage *s, enum run_mode mode, const char *faults, const struct sink *sink,
	      struct err *err);
/* Until loop_leave(); as practice_wait(). */
int stage_wait(struct stage *s, loop_fn stop, void *ctx, struct err *err);
/* After a setting has changed: forgets the drills, and sets s->invalid. */
void stage_replan(struct stage *s);
/* Sets s->invalid; true if the settings are valid. */
bool stage_validate(struct stage *s);
/* For a run of s->ws.plan, whose results replace the findings. */
struct sink findings_sink(struct stage *s);
/* Replaces the findings with the states of the tasks of any plan. */
void findings_take(struct stage *s, const struct plan *plan);
void findings_drop(struct stage *s);
/* Runs a drill on machines that are open already, and keeps no measurement. */
int stage_play_here(struct stage *s, const char *drill, struct err *err);
/* Do the entry conditions of this drill hold? Nothing is done. */
bool stage_may_play(struct stage *s, const char *drill, struct str *why);

/* The practice machines as the exercise begins, not asked yet. */
int stage_rewind(struct stage *s, struct err *err);
int stage_type(struct stage *s, const struct exercise_block *b, struct err *err);
bool stage_is_emulated(struct stage *s);

#endif
