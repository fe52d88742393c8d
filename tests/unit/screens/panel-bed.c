/* Simulated machines behind the wizard's back: see panel-bed.h. */
#include "tests/unit/screens/panel-bed.h"

#include <stdio.h>
#include <stdlib.h>
#include "backends/file/inventory.h"
#include "backends/sim/simsite.h"
#include "backends/world.h"
#include "base/paths.h"
#include "base/proc.h"
#include "engine/run/native.h"
#include "screens/review-private.h"

static char home[] = "/tmp/bascule-panels.XXXXXX", file[sizeof home + sizeof "/mine.ini"];
const char *bed_faults;

static void
clock_jumps(void *loop)
{
	loop_clock_virtual(loop, 0);
}

static int
open_simulated(struct loop *l, const struct model *m, const struct world_setup *setup,
	       struct err *err)
{
	struct world_setup simulated = *setup;

	simulated.world = WORLD_SIMULATED;
	simulated.folder = home;
	simulated.faults = bed_faults;
	loop_defer(l, clock_jumps, l);
	return world_open(l, m, &simulated, err);
}

static struct transport *
connect_simulated(struct loop *l, const struct model *m, enum world w, const struct node *node,
		  const struct asker *asker, struct err *err)
{
	(void)w;
	return world_connect(l, m, WORLD_SIMULATED, node, asker, err);
}

static int
overlay_nothing(struct model *m, const char *path, struct err *err)
{
	(void)m;
	(void)path;
	(void)err;
	return 0;
}

static struct ping *
ping_simulated(struct loop *l, const struct ping_spec *spec, struct err *err)
{
	struct ping_spec simulated = *spec;

	simulated.world = WORLD_SIMULATED;
	/* cppcheck-suppress returnDanglingLifetime ; start() copies the settings */
	return world_ping.start(l, &simulated, err);
}

static struct ping *
ping_stop(struct ping *p)
{
	return world_ping.stop(p);
}

static const struct ping_ops pings = { ping_simulated, ping_stop };

static void
native_passes(void *ctx)
{
	const struct native_call *call = ctx;

	call->done(call->ctx, 0, NULL);
}

static void *
native_begin(const struct native_call *call)
{
	loop_defer(call->loop, native_passes, (void *)call);
	return (void *)call;
}

static void
native_cancel(void *call)
{
	loop_forget(((struct native_call *)call)->loop, call);
}

/* A whole build needs these steps, and the real ones would contact machines. */
static const struct native natives[] = {
	{ "target/probe", native_begin, native_cancel, false },
	{ "validation/failures", native_begin, native_cancel, false },
	{ "vm/demo", native_begin, native_cancel, false },
	{ NULL, NULL, NULL, false },
};
const struct services panel_services = {
	.inventory_read = inventory_read, .inventory_write = inventory_write,
	.inventory_write_draft = inventory_write_draft, .inventory_merge = inventory_merge,
	.inventory_overlay = overlay_nothing, .catalog_read = world_catalog,
	.world_open = open_simulated, .world_close = world_close, .connect = connect_simulated,
	.natives = natives, .ping = &pings, .portal_simulate = world_portal,
	.site_simulate = site_simulate,
};

int
bed_make(const char *name)
{
	CLEANUP(freep) char *below = xasprintf("etc/%s.ini", name), *example = paths_data(below);
	CLEAN_STR text = STR_INIT(1 << 16);

	snprintf(home, sizeof home, "/tmp/bascule-panels.XXXXXX");
	if (!mkdtemp(home) || setenv("XDG_STATE_HOME", home, 1) ||
	    setenv("XDG_CACHE_HOME", home, 1) || file_read(example, &text, NULL))
		return -1;
	snprintf(file, sizeof file, "%s/mine.ini", home);
	return file_write(file, text.s, text.len, 0644, NULL);
}

int
bed_remove(void **state)
{
	const char *const argv[] = { "rm", "-rf", home, NULL };
	CLEAN_STR out = STR_INIT(1024);

	(void)state;
	proc_run(argv, NULL, &out, 10000, NULL);
	return 0;
}

const char *
bed_home(void)
{
	return home;
}

const char *
bed_file(void)
{
	return file;
}

const struct model *
bed_previewed(const struct screen *preview)
{
	return ((const struct review *)preview)->plan->model;
}
