/* What the commands that change a running cluster print while they work. */
#ifndef CLI_ACTIONOUT_H
#define CLI_ACTIONOUT_H

#include "cli/options.h"
#include "engine/action/flow.h"

struct actionout {
	bool json;
	struct str output; /* the end of what the scripts have printed */
	bool bar_drawn;
	int64_t bar_ms; /* when progress was last printed as a line */
	int bar_done;
};

/* Prints whole lines. On a terminal, sentences are wrapped, but commands and tables are not. */
void actionout_text(FILE *to, const char *text);
/* A sink; ctx is a struct actionout. */
void actionout_event(void *ctx, const struct event *e);
/* Removes the progress bar, before other output. */
void actionout_bar_clear(struct actionout *x);
/* The scripts' last output and the error, on stderr. */
void actionout_failure(const struct actionout *x, const struct err *err);
/* JSON: a `whatif` or `silence` for each effect, and the last line. */
void actionout_effects(const struct effect *effects, size_t n, bool measured);
void actionout_end(const char *action, int code, bool changed);
/* False, after a message, if the command would have to ask and there is no terminal. */
bool actionout_can_ask(const struct options *o, const char *action);
/* The JSON events "backup". */
void actionout_snapshots(const struct status *s, const char *vm); /* "" = of all VMs */
void actionout_backups(const struct vm_backup *backups, size_t n);

#endif
