/* A VM's graphical screen, through our own SSH connections. Its local port stays the same: each
 * new connection goes to the node that runs the VM at that moment. */
#ifndef ENGINE_ACTION_DISPLAY_H
#define ENGINE_ACTION_DISPLAY_H

#include "engine/status/steprun.h"

enum display_use { DISPLAY_FORWARD, DISPLAY_PICTURE, DISPLAY_KEYS };

struct display_spec {
	struct action_front front;
	const struct vm *vm;
	enum display_use use;
	int port;         /* 0 = any */
	bool viewer;      /* start one, if there is a desktop */
	const char *file; /* for the picture */
	/* Once, with a text for the user, or with an error. A forward then goes on. */
	void (*ready)(void *ctx, const char *text, const struct err *err);
	void (*warn)(void *ctx, const char *text);
	void *ctx;
};

struct display *display_open(const struct display_spec *spec);
const struct vm *display_vm(const struct display *d);
/* Starts the viewer again, and calls ready() again. */
void display_show(struct display *d);
void display_free(struct display *d); /* not from its callbacks; d may be NULL */

#endif
