/* The tool `panel`: the trainee fills in settings and applies them. Each apply is a real run, on
 * simulated machines that are as the exercise began. Only erased data stay erased. The exercise's
 * traps say how the site around the cluster responds to wrong values. */
#ifndef TRAINING_ENGINE_BUILD_H
#define TRAINING_ENGINE_BUILD_H

#include "training/engine/stage.h"
#include "engine/view/panel.h"

struct build {
	struct panel panel;   /* after the last run */
	struct model applied; /* the settings of that run */
	struct quorum quorum; /* as the exercise began */
	bool succeeded;       /* the last run was an apply, and no task is left */
	bool changed;         /* an apply has run since the exercise began */
	bool erased;          /* an apply has destroyed data */
	const struct exercise_trap *trap; /* the first that the last apply fell into; NULL = none */
	uint64_t filled;      /* bits, by place in `edit`: the trainee has given a value */
	char wants_name[NAME_SIZE]; /* the last apply stopped because this name was not typed */
};

/* Checks the machines, for the first panel. */
int build_begin(struct stage *s, struct err *err);
/* After a setting has changed: updates the desired state, and keeps the actual one. */
void build_follow_settings(struct stage *s);
void build_done(struct build *b);
/* name: typed to allow a destruction; "" = none. Invalid settings are an error. A task that fails
 * is not: s->work->result describes it. */
int build_apply(struct stage *s, const char *name, struct err *err);
/* Adds the faults of all traps that these settings fall into, as lines for the simulation. Returns
 * the first of these traps, or NULL. */
const struct exercise_trap *build_traps(const struct stage *s, const struct model *m,
					struct str *faults);
/* Takes the state of machines that the wizard has checked or, with `applied`, changed. erased gets
 * the name of a LUN whose data that apply has destroyed. */
void build_observe(struct stage *s, const struct plan *plan, const struct model *m, bool applied,
		   struct str *erased);
/* Does this setting of `edit` start empty, and still lack the trainee's value? */
bool build_is_blank(const struct stage *s, size_t edit);
/* Whether all conditions hold: "lun(data).number != 2 | 3, domain.servers lacks 10.0.0.1". One that
 * cannot be read is false, and sets err. */
bool conditions_hold(const struct model *m, const char *conditions, struct err *err);

#endif
