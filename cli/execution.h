/* One run of the engine for a command, with its output, questions and signals. */
#ifndef CLI_EXECUTION_H
#define CLI_EXECUTION_H

#include "cli/verb.h"
#include "engine/run/run.h"

/* Both return the exit code. The second reports a check that could not start to monitoring. */
int execution_run(struct session *s, const struct options *o, enum run_mode mode);
int execution_check_refused(const struct options *o, int code);

#endif
