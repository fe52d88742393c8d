/* The three worlds: which transport leads to a node, and the simulated machines' life. */
#ifndef BACKENDS_WORLD_H
#define BACKENDS_WORLD_H

#include "engine/model/field.h"
#include "engine/port/services.h"

/* Before the first connect of a run; the texts are copied. */
int world_open(struct loop *l, const struct model *m, const struct world_setup *setup, struct err *err);
/* After the last transport was closed. */
void world_close(void);
void world_follow(const struct model *m);
void world_portal(const struct model *m, const struct target *t, const struct node *node,
		  struct probe_result *r, struct err *err);
struct transport *world_connect(struct loop *l, const struct model *m, enum world w,
				const struct node *node, const struct asker *asker, struct err *err);
/* The steps of the data directory. */
struct catalog *world_catalog(enum platform platform, const char *lang, note_fn note, void *ctx);
/* Probes from a machine of the world, or towards a simulated VM. */
extern const struct ping_ops world_ping;

#endif
