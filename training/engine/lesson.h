/* The commands that a lesson ends with: those of the runbook, for the exercise's own cluster. */
#ifndef TRAINING_ENGINE_LESSON_H
#define TRAINING_ENGINE_LESSON_H

#include "engine/action/flow.h"
#include "training/engine/stage.h"

/* Adds the commands of the first task of ex->runbook, one a line. false: there are none. */
bool lesson_commands(const struct stage *s, struct str *out);
/* The commands of those steps of `runbook` that the last run of s->ws.plan has applied. */
void lesson_changes_add(const struct stage *s, const struct values *values, struct str *out);

/* native.c. Both add lines, or nothing for an action without such commands. vm: its id. */
void native_add(struct str *out, const struct model *m, const char *action, const char *vm,
		const char *node);
void native_operation_add(struct str *out, const struct operation *op);

#endif
