/* Chooses the transport: simulated machines, this machine, or SSH. */
#include <stdlib.h>
#include <unistd.h>
#include "backends/file/catalog.h"
#include "backends/lab/winlab.h"
#include "backends/local.h"
#include "backends/record.h"
#include "backends/sim/sim.h"
#include "backends/sim/simfault.h"
#include "backends/ssh/ssh.h"
#include "backends/watch/pingnet.h"
#include "backends/world.h"
#include "base/alloc.h"
#include "base/nls.h"
#include "base/paths.h"

/* One run at a time meets one world. */
static struct {
	struct sim *machines; /* of the simulated world */
	char *record;
} world;

int
world_open(struct loop *l, const struct model *m, const struct world_setup *setup, struct err *err)
{
	CLEANUP(freep) char *state = setup->folder ? xasprintf("%s/machines", setup->folder) : NULL;

	if (setup->faults && setup->catalog && faults_check(setup->faults, m, setup->catalog, err))
		return err->code;
	/* these practice machines have a network of their own */
	if (setup->world == WORLD_LAB && m->cluster.platform == PLATFORM_HYPERV && winlab_enter(err))
		return err->code;
	if (setup->world == WORLD_SIMULATED) {
		if (state && setup->anew)
			unlink(state);
		world.machines = sim_new(l, m, state, setup->faults, err);
		if (!world.machines || (setup->spoilt && sim_spoil(world.machines, setup->spoilt, err)))
			return err->code;
		for (size_t i = 0; i < setup->nheld; i++)
			sim_learn(world.machines, setup->held[i]);
	}
	if (setup->record && access(setup->record, W_OK | X_OK)) {
		err_set(err, E_INPUT, _("cannot write transcripts to '%s'"), setup->record);
		err_hint(err, _("Use an existing directory that you can write to."));
		return E_INPUT;
	}
	world.record = setup->record ? xstrdup(setup->record) : NULL;
	return 0;
}

void
world_close(void)
{
	winlab_leave();
	world.machines = sim_free(world.machines);
	free(world.record);
	world.record = NULL;
}

void
world_follow(const struct model *m)
{
	if (world.machines)
		sim_follow(world.machines, m);
}

void
world_portal(const struct model *m, const struct target *t, const struct node *node,
	     struct probe_result *r, struct err *err)
{
	sim_portal(world.machines, m, t, node, r, err);
}

enum {
	JUMPS_MAX = 8,
	CONNECT_MS = 20 * 1000,
};

static const char *
or_null(const char *text)
{
	return *text ? text : NULL;
}

/* The node's own way in; Windows is entered as Administrator unless the file says otherwise. */
static void
world_params(const struct model *m, enum world w, const struct node *n, char address[ADDR_SIZE],
	     struct bssh_params *out)
{
	bool windows = m->cluster.platform == PLATFORM_HYPERV;
	/* 22 is also what the model has when the file says nothing: then the setting has no line of its own */
	bool port_said = n->ssh.port != 22 || model_line(m, SECTION_NODE, n->name, "ssh.port") !=
						      model_line(m, SECTION_NODE, n->name, "");

	model_node_address(n, address);
	*out = (struct bssh_params){
		.name = n->name,
		.host = *n->ssh.host ? n->ssh.host : address,
		.port = w == WORLD_REAL && !port_said ? 0 : n->ssh.port,
		.user = or_null(n->ssh.user),
		.usual = windows ? "Administrator" : NULL,
		.key = or_null(n->ssh.key),
		.known_hosts = or_null(n->ssh.known_hosts),
		.shell = windows ? WIRE_POWERSHELL : WIRE_SH,
		.sudo = n->ssh.sudo,
		.controller = windows && (n->roles & ROLE_DC),
		.config = w == WORLD_REAL, /* the lab says all there is to say of its machines */
		.connect_ms = CONNECT_MS,
	};
}

/* The chain of jump hosts that the file names, each entered as its own section says. */
static struct transport *
world_ssh(struct loop *l, const struct model *m, enum world w, const struct node *node,
	  const struct asker *asker, struct err *err)
{
	struct bssh_params hops[JUMPS_MAX] = { { .host = "" } };
	char addresses[JUMPS_MAX][ADDR_SIZE];
	size_t n = 0;

	for (const struct node *at = node; at; at = model_node(m, at->ssh.jump)) {
		if (n == JUMPS_MAX) {
			err_set(err, E_INPUT, _("the route to %s has more than %d jump hosts"),
				node->name, JUMPS_MAX - 1);
			err_hint(err, _("Check the ssh.jump settings for a loop."));
			return NULL;
		}
		world_params(m, w, at, addresses[n], &hops[n]);
		if (n)
			hops[n - 1].jump = &hops[n];
		n++;
	}
	if (!*hops[0].host) {
		err_set(err, E_INPUT, _("%s has no address"), node->name);
		err_hint(err, _("Give it a management NIC with an address, or ssh.host."));
		return NULL;
	}
	return bssh_new(l, hops, asker);
}

static struct transport *
world_transport(struct loop *l, const struct model *m, enum world w, const struct node *node,
		const struct asker *asker, struct err *err)
{
	if (w == WORLD_SIMULATED)
		return sim_connect(world.machines, node);
	return node ? world_ssh(l, m, w, node, asker, err) : local_new(l);
}

struct transport *
world_connect(struct loop *l, const struct model *m, enum world w, const struct node *node,
	      const struct asker *asker, struct err *err)
{
	struct transport *t = world_transport(l, m, w, node, asker, err);

	if (t && world.record)
		t = record_new(t, world.record, node ? node->name : "console",
			       m->cluster.platform == PLATFORM_LINUX ? WIRE_SH : WIRE_POWERSHELL,
			       err);
	return t;
}

static struct ping *
ping_start(struct loop *l, const struct ping_spec *spec, struct err *err)
{
	if (spec->world == WORLD_SIMULATED)
		return sim_ping_start(world.machines, spec);
	return ping_net_start(l, spec, err);
}

static struct ping *
ping_stop(struct ping *p)
{
	return p ? p->ops->stop(p) : NULL;
}

const struct ping_ops world_ping = { ping_start, ping_stop };

struct catalog *
world_catalog(enum platform platform, const char *lang, note_fn note, void *ctx)
{
	CLEANUP(freep) char *dir = paths_data("steps");

	return catalog_read_dir(dir, platform, lang, note, ctx);
}
