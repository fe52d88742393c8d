/* Runs a change of a running cluster from the command line: its output, its questions and the
 * signals that stop it. */
#ifndef CLI_ACTIONLOOP_H
#define CLI_ACTIONLOOP_H

#include "cli/actionfront.h"
#include "cli/actionout.h"

struct actionloop {
	/* Set by the caller. */
	void (*stop)(void *ctx, enum stop_how how);
	void *ctx;
	const char *printed; /* the id of a question whose text the caller prints; may be NULL */

	struct action_front front; /* its sink prints to `out` */
	struct actionout out;
	bool stopping;
};

/* As actionfront_open(), and prints the cluster's title. Call actionloop_close() in any case. */
int actionloop_open(struct actionloop *l, struct session *s);
/* Until loop_stop(). Ctrl-C cancels, SIGTERM finishes, and a second signal or a hangup leaves. */
void actionloop_run(struct actionloop *l);
void actionloop_close(struct actionloop *l);

#endif
