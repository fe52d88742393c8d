/* Probes several VMs beside any run, and measures how long each was unreachable. */
#ifndef ENGINE_DOWNTIME_H
#define ENGINE_DOWNTIME_H

#include "engine/drill/measure.h"
#include "engine/port/services.h"

struct downtimes;

struct downtimes_spec {
	struct loop *loop;
	const struct services *sv;
	const struct model *model;
	enum world world;
	bool emulated; /* the VMs run without hardware virtualization */
	bool direct;   /* probe from the admin host in any case */
	/* Each probe; rtt_us may be PING_LOST. May be NULL. */
	void (*on_sample)(void *ctx, const struct vm *vm, int32_t rtt_us);
	void *ctx;
};

/* The probes come from a machine that is no hypervisor, or else from the admin host. If that
 * machine would ask a question, nothing is measured. */
struct downtimes *downtimes_new(const struct downtimes_spec *spec);
struct downtimes *downtimes_free(struct downtimes *d); /* returns NULL */
/* Probes this VM from now on. Does nothing for a VM that has no address or is probed already. */
void downtimes_add(struct downtimes *d, const struct vm *vm);
void downtimes_drop(struct downtimes *d, const struct vm *vm); /* also if it is not probed */
/* NULL if the VM is not being probed. */
const struct gaps *downtimes_of(const struct downtimes *d, const struct vm *vm);

#endif
