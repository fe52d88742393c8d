/* Actions on the command line. */
#ifndef CLI_VERB_OPERATE_H
#define CLI_VERB_OPERATE_H

#include "cli/verb.h"
#include "engine/action/action.h"

/* The action's command, which is never freed. */
const struct verb_entry *verb_of_action(const struct action_type *type);
/* Returns the exit code. As a part of another command, the action prints no result. */
int operate_run(struct session *s, const struct action_request *request, bool is_part);
/* Runs an action whose command is written by hand. Its options are in `given`; vm may be NULL. */
int operate_command(struct session *s, const struct action_type *type, const char *vm);

#endif
