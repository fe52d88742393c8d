/* What a trainee has done to the simulated cluster of a hands-on exercise. Each command is a line
 * of text. The logbook keeps them, and they are run again when the exercise is reopened:
 *   set FIELD VALUE · fail PART · repair PART · wait [SECONDS] · move VM [NODE] · start VM ·
 *   stop VM · drain NODE · resume NODE · shutdown · startup · update · why · apply [NAME] */
#ifndef TRAINING_ENGINE_WORK_H
#define TRAINING_ENGINE_WORK_H

#include "engine/action/flow.h"
#include "training/engine/build.h"
#include "training/engine/sandbox.h"
#include "training/engine/stage.h"
#include "engine/model/field.h"

enum { WORK_COMMAND_MAX = 84 }; /* so that it fits into the logbook, however it is escaped */

struct work_action {
	enum { WORK_OPERATION, WORK_UPDATE, WORK_WHY } kind;
	struct action_request request; /* of WORK_OPERATION */
};

struct work {
	struct sandbox sandbox;                /* TOOL_FAILURES */
	VEC(struct work_action) actions;       /* TOOL_ACTIONS */
	struct build build;                    /* TOOL_PANEL */
	struct str commands;                   /* the native ones for what was done */
	struct status *status;                 /* after the last action; NULL = not asked yet */
	struct str result;                     /* of the last action */
	int64_t downtime_ms;                   /* the longest that an action has caused */
	struct str updated;                    /* facts: "hv-1 updated," */
	bool live;                             /* see work_live_begin() */
	/* Each state that the cluster was in, as facts: ",hv-1 online,seven on hv-2,". */
	VEC(char *) states;
};

/* Sets s->work up, and runs the exercise's `given` commands. */
int work_begin(struct stage *s, struct err *err);
struct work *work_free(struct work *w); /* returns NULL */
/* Runs one command. If it is refused, nothing changes. */
int work_do(struct stage *s, const char *command, struct err *err);
/* Takes a command that was accepted before. Call work_settle() after the last one. */
int work_redo(struct stage *s, const char *command, struct err *err);
int work_settle(struct stage *s, struct err *err);
/* From now on the simulated cluster stays open on s->ws.loop, as the actions have left it. It is
 * built anew by every work_do() and work_settle(). */
int work_live_begin(struct stage *s, struct err *err);
void work_live_end(struct stage *s);
/* fail, repair or wait, on any sandbox. states: gets each new state; may be NULL. */
int work_sandbox_do(struct sandbox *b, const char *command, struct work *states, struct err *err);
/* One second in the exercise's sandbox. */
void work_tick(struct work *w);

/* "lun(data).size", or "lun.size" of the first LUN; NULL if there is no such setting. */
const struct field *work_setting(const struct model *m, const char *id, void **ret_object);
/* A LUN whose settings the trainee enters in a panel: nothing has been done for it yet. */
bool work_adds_lun(const struct stage *s, const struct lun *lun);
/* The setting that the trainee may change, by its place in `edit`; NULL after the last. */
const struct field *work_field(const struct stage *s, size_t i, void **ret_object);
/* The settings, the scene or the status, as lines of at most so many columns. */
void work_lines(const struct stage *s, int columns, void (*line)(void *ctx, const char *text),
		void *ctx);
/* The commands that this exercise takes. */
const char *work_usage(const struct exercise *ex);

/* workgoal.c: judges the rules from GOAL_IS on. */
bool work_goal_is_reached(struct stage *s, const struct exercise_goal *g, struct str *why);
/* E_INPUT if such a goal names a fact or a part that cannot exist. */
int work_goal_check(struct stage *s, const struct exercise_goal *g, struct err *err);

/* workaction.c, for work.c */
int action_parse(const struct stage *s, const char *command, struct work_action *action,
		 struct err *err);
/* Runs all actions on a fresh cluster, after the exercise's drills. */
int actions_run(struct stage *s, struct err *err);
/* Of the machines that are open. The caller frees it. */
struct status *work_status(struct stage *s);
void work_state_add(struct work *w, const char *facts);
void work_states_drop(struct work *w);

#endif
