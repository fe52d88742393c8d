/* The screens of VMs that the cockpit forwards, for as long as it lives. */
#include "wizard/cockpit/cockpit.h"

#include "base/nls.h"
#include "engine/action/display.h"

static void
tell(void *ctx, const char *text)
{
	const struct cockpit *c = ctx;

	if (c->front.displayed)
		c->front.displayed(c->front.ctx, text);
}

static void
ready(void *ctx, const char *text, const struct err *err)
{
	CLEANUP(freep) char *all =
		err ? xasprintf("%s\n%s", err->what, err->hint)
		    : xasprintf("%s%s", text,
				_("It closes when you quit, or change the cluster file."));

	tell(ctx, all);
}

bool
cockpit_forwards(const struct cockpit *c)
{
	return c->host.ws->model.cluster.platform == PLATFORM_LINUX &&
	       c->host.ws->world != WORLD_SIMULATED && c->host.asker.fn;
}

void
cockpit_display(struct cockpit *c, const struct vm *vm)
{
	const struct display_spec spec = {
		.front = { .ws = c->host.ws, .asker = c->host.asker }, .vm = vm, .viewer = true,
		.ready = ready, .warn = tell, .ctx = c,
	};

	for (size_t i = 0; i < c->displays.n; i++)
		if (display_vm(c->displays.at[i]) == vm)
			return display_show(c->displays.at[i]);
	vec_push(&c->displays, display_open(&spec));
}

void
cockpit_displays_free(struct cockpit *c)
{
	for (size_t i = 0; i < c->displays.n; i++)
		display_free(c->displays.at[i]);
	vec_free(&c->displays);
}
