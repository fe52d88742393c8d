/* What the simulated machines remember: which tasks hold, which facts, how often each node was
 * started, how often each job was, which jobs run. Kept in one small text file. */
#ifndef BACKENDS_SIMWORLD_H
#define BACKENDS_SIMWORLD_H

#include <sys/stat.h>
#include "base/str.h"
#include "base/vec.h"
#include "engine/plan/plan.h"

struct sim_job {
	char *name;
	uint64_t hash; /* of the name */
	char *node;
	char *key;
	bool undo;
	bool over;
	bool followed; /* by this process */
	int code;
	size_t tick;     /* how far it is; 0 = another process has started it */
	const struct fault *fault;
	int64_t over_ms; /* when it ended */
	VEC(char *) gives;
};

struct sim_world {
	const char *path; /* NULL = only in memory */
	VEC(char *) lines; /* "done KEY", "fact FACT", "boot NODE N", "drill N", "owner OBJECT NODE",
			    * "setting KEY TEXT": sorted set */
	VEC(struct sim_job *) jobs;
	bool as_loaded;     /* saving could only undo what another process has written since */
	bool appending;     /* the file is open as fd, and lacks only `changes` */
	int fd;
	struct str changes; /* not yet in the file */
	struct stat seen;   /* the file as it was last read or written */
};

int sim_world_load(struct sim_world *w, struct err *err);
/* Reads the file again if another process has changed it. Unsaved changes are kept. */
void sim_world_refresh(struct sim_world *w);
/* Writes the whole file anew. */
void sim_world_save(struct sim_world *w);
void sim_world_done(struct sim_world *w);

bool sim_world_has(const struct sim_world *w, const char *kind, const char *text);
void sim_world_put(struct sim_world *w, const char *kind, const char *text, bool there);
/* The text of the line "KIND NAME TEXT"; NULL = there is none. Setting NULL removes it. */
const char *sim_world_get(const struct sim_world *w, const char *kind, const char *name);
void sim_world_set(struct sim_world *w, const char *kind, const char *name, const char *text);
/* What follows the kind in the next line of that kind, or NULL. *at begins as 0. */
const char *sim_world_next(const struct sim_world *w, const char *kind, size_t *at);
/* The same for the facts that begin with `start`, such as "ha.role(". */
const char *sim_world_next_fact(const struct sim_world *w, const char *start, size_t *at);
unsigned sim_world_boots(const struct sim_world *w, const char *node);
void sim_world_boot(struct sim_world *w, const char *node);
/* Who holds the object; NULL = nobody yet. */
const char *sim_world_owner(const struct sim_world *w, const char *object);
void sim_world_own(struct sim_world *w, const char *object, const char *node);
/* The text of its setting that the task was begun for last; NULL = it never was. */
const char *sim_world_setting(const struct sim_world *w, const char *key);
/* It is begun for this one: what was done for another does not count any more. */
void sim_world_set_for(struct sim_world *w, const char *key, const char *setting);
/* Every fact that the task needs with all arguments named holds? */
bool sim_world_needs_hold(const struct sim_world *w, const struct task *t);

struct sim_job *sim_world_job(const struct sim_world *w, const char *name);
struct sim_job *sim_world_job_add(struct sim_world *w, const char *name, const char *node,
				  const struct task *t, bool undo);
/* The job's deed takes effect (code 0), or not. */
void sim_world_job_end(struct sim_world *w, struct sim_job *j, int code);
void sim_world_job_drop(struct sim_world *w, struct sim_job *j);

#endif
