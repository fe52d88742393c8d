/* A host shows one panel of the wizard inside its own program, below a strip, to a user who may be
 * a stranger to this computer. screens/panels/panel-host.c lists all that such a user can do. */
#ifndef WIZARD_HOST_H
#define WIZARD_HOST_H

#include "engine/model/model.h"
#include "tui/app.h"

enum host_field {
	HOST_LOCKED,
	HOST_OPEN,  /* unless the panel locks it */
	HOST_BLANK, /* likewise, and it is shown empty */
	HOST_WRONG, /* the apply has failed for its value, and no other editor could correct it */
};
enum host_event { HOST_CHECKED, HOST_APPLIED, HOST_DRILLED };

struct host_button {
	const char *label, *hint; /* translated */
	void (*press)(void *ctx);
};

/* Every member is needed. */
struct wizard_host {
	void *ctx;
	const char *page; /* the id of the panel */
	const char *(*title)(void *ctx);
	/* Paints the strip into the top of this frame, and returns the rows of its text. */
	int (*paint)(void *ctx, const struct area *frame, bool typing);
	bool (*key)(void *ctx, const struct key *k); /* is asked first */
	void (*actions)(void *ctx, struct action_set *set);
	enum host_field (*field)(void *ctx, const char *id);
	void (*stored)(void *ctx, const char *id, const char *text);
	/* False leaves the right or the middle button to the panel, which never leads onward. */
	bool (*button)(void *ctx, bool right, struct host_button *ret);
	/* Lines of faults for simulated machines with these settings. */
	void (*faults)(void *ctx, const struct model *m, struct str *out);
	void (*over)(void *ctx, enum host_event event); /* a run or a drill has ended */
};

#endif
