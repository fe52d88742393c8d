/* The forecast on the command line: the result of a dry run, and the review before a question. */
#ifndef CLI_DRYRUN_H
#define CLI_DRYRUN_H

#include "cli/session.h"
#include "engine/view/forecast.h"
#include "engine/view/lines.h"
#include "engine/view/offline.h"

/* The tasks, the review's notes, the counts and the unreachable machines. */
void dryrun_print(const struct session *s, const struct run *check, const struct forecast *f,
		  struct lines *warnings, const struct lines_out *out);
/* Adds the names of the passwords that the run needs and --secrets does not give. */
void dryrun_secrets_add(struct str *out, struct session *s, const struct forecast *f);

/* The JSON lines of a dry run. The check's events pass, except those of task states and its end:
 * dryrun_json_end() writes these from the forecast. */
void dryrun_json_event(const struct event *e, enum run_mode mode);
void dryrun_json_end(const struct event *end, const struct forecast *f);

/* The offline dry run in print: the summary, then each step and its main command, and notes. */
void dryrun_offline_print(const struct offline *o);
void dryrun_offline_summary(const struct offline *o, struct lines_out *out);
void dryrun_offline_notes(const struct offline *o, struct lines_out *out);

#endif
