/* The tools of wincheck.c: one probe's connection, and commands that it waits for. */
#ifndef BACKENDS_WINPROBE_H
#define BACKENDS_WINPROBE_H

#include "backends/ssh/sshinner.h"

/* A command that bypasses the wire format, or a subsystem. */
struct raw_command {
	struct chan c;      /* first */
	struct str line;    /* empty = SFTP */
	struct str input;   /* what is still to be sent */
	bool ends_input;    /* EOF follows that */
	bool opened, started;
	struct winprobe *probe;
};

struct winprobe {
	struct bssh *s;
	struct raw_command raw; /* one for each connection */
	unsigned running;       /* commands and other requests */
	unsigned failures;      /* of those that have ended */
	struct err err;         /* of the last failure */
	int status;
	struct str out, errors;
	int64_t began_ms;       /* the end of the login */
	int64_t silence_ms;     /* the longest time without a byte from the machine */
};

/* Logs in. Returns false with p->err set. Call winprobe_close() in either case. */
bool winprobe_open(struct winprobe *p, struct loop *l, const struct bssh_params *params,
		   const struct asker *asker);
void winprobe_close(struct winprobe *p);
int64_t winprobe_elapsed_ms(const struct winprobe *p);

/* Starts this script as an encoded command; NULL starts SFTP. */
void winprobe_start_raw(struct winprobe *p, const char *script);
/* Sends it input. last: EOF follows. */
void winprobe_send(struct winprobe *p, const char *data, size_t n, bool last);
/* Starts a request in the way of every run. Its callbacks are filled in. */
struct exec *winprobe_start(struct winprobe *p, struct exec_req req);
/* Asks the machine to connect to a port. */
void winprobe_start_forward(struct winprobe *p, const char *host, int port);

/* Runs the loop until the output has that text, all requests have ended, or the time is up.
 * Returns whether it has the text, or with NULL, whether all have ended. */
bool winprobe_wait(struct winprobe *p, const char *text, int64_t limit_ms);

#endif
