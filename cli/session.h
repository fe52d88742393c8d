/* What the verbs on a cluster file share: opening it, with all its mistakes told on stderr. */
#ifndef CLI_SESSION_H
#define CLI_SESSION_H

#include <stdbool.h>
#include "cli/errors.h"
#include "cli/options.h"
#include "cli/secrets.h"
#include "engine/journal/workspace.h"

struct session {
	struct absence absence; /* for its plans */
	struct workspace ws;
	const struct options *o;
	struct secrets *secrets; /* of --secrets; NULL = none */
	const struct action_request *request; /* while an action runs; else NULL */
};

/* What is loaded for a command. The cluster file is its first argument. */
enum opening {
	OPEN_NOTHING,
	OPEN_FILE,       /* the cluster file, with the lab laid over it, and --secrets */
	OPEN_PLAN,       /* also the steps and the plan of what was selected */
	OPEN_UNDO_PLAN,  /* likewise, in reverse */
	OPEN_DRILL_PLAN, /* likewise, drills included */
};

/* Cannot fail. The functions below return EXIT_DONE, or an exit code after printing the errors. */
void session_init(struct session *s, const struct services *sv, const struct options *o);
int session_open(struct session *s, enum opening what);
/* The parts of session_open(), for commands that decide at run time what they need. */
int session_read(struct session *s, const char *path);
int session_secrets(struct session *s);
int session_plan(struct session *s, enum opening what);
/* After session_plan(): a second plan like the first, which the caller frees. */
struct plan *session_plan_again(const struct session *s, enum opening what);
/* State folder, local lock, journal. A check goes on without them if they are held or cannot be
 * written, and does not keep the lock. */
int session_record(struct session *s, bool changes);
void session_done(struct session *s);
/* A secret of the command line, by name: for the run and for answers. */
const char *session_secret(void *session, const char *name);

/* Questions can be asked: there is a person at a terminal. */
bool session_has_tty(void);

#endif
