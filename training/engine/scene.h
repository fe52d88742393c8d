/* The example cluster at one moment, for the sandbox and for the replay of a drill: the machines,
 * their cables, the VM, the client's pings, and what has happened so far. */
#ifndef TRAINING_ENGINE_SCENE_H
#define TRAINING_ENGINE_SCENE_H

#include "base/str.h"
#include "engine/model/model.h"

enum scene_cable { CABLE_LAN, CABLE_HEARTBEAT, CABLE_STORAGE, CABLE__COUNT };
/* The machines are two hypervisors and the storage server. */
enum { SCENE_NOWHERE = -1, SCENE_SERVER = 2, SCENE_MACHINES };

struct scene_machine {
	char name[NAME_SIZE];
	const char *state; /* translated */
	bool well;
	bool cut[CABLE__COUNT];
};

struct scene_event {
	size_t at_s;
	char *text;
};

struct scene {
	struct scene_machine machines[SCENE_MACHINES];
	char vm[NAME_SIZE];
	int host;         /* of the VM, or SCENE_NOWHERE */
	VEC(int) lost_ms; /* for each second so far: how long the VM did not answer in it */
	VEC(struct scene_event) events;
};

/* All is well, and the first VM runs on the first hypervisor. */
void scene_init(struct scene *s, const struct model *m);
void scene_done(struct scene *s);
/* Its place in `machines`, or SCENE_NOWHERE. */
int scene_machine(const struct scene *s, const char *name);
void scene_event_add(struct scene *s, size_t at_s, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));
bool scene_answers(const struct scene *s);
int64_t scene_downtime_ms(const struct scene *s);

/* " 1:02  hv-1 is fenced" */
void scene_event_words(const struct scene_event *e, struct str *out);
/* "seven answers. Downtime so far: 12 s." */
void scene_client_words(const struct scene *s, struct str *out);
/* A line for each machine, and one for the client. */
void scene_words(const struct scene *s, struct str *out);

#endif
