/* Keeps changes away from a LUN whose pinned identity is contradicted, or not confirmed yet. */
#include "engine/run/identity.h"

#include <string.h>
#include "base/nls.h"
#include "engine/plan/label.h"
#include "engine/run/life.h"
#include "engine/run/progress.h"

static const char wwid[] = "lun.wwid";

static bool
task_is_witness(const struct task *t)
{
	return t->lun && step_pins(t->step, wwid);
}

static bool
task_uses_wwid(const struct task *t, const struct lun *l)
{
	const struct use *u;

	vec_each(u, &t->step->uses)
		if (!strcmp(u->id, wwid) && (u->all || t->lun == l))
			return true;
	return false;
}

static struct task_list *
naming_tasks(const struct run *r, const struct lun *l)
{
	return &r->identities.naming[l - r->plan->model->luns.at];
}

void
identities_init(struct run *r)
{
	struct identities *ids = &r->identities;
	struct task **t;

	ids->naming = xcalloc(r->plan->model->luns.n + 1, sizeof *ids->naming);
	ids->sightings = xcalloc(r->plan->tasks.n + 1, sizeof *ids->sightings);
	ids->luns = r->plan->model->luns.n;
	vec_each(t, &r->plan->tasks)
		if ((*t)->lun && ((*t)->step->pins.n || task_gives(*t, "target.lun")))
			vec_push(naming_tasks(r, (*t)->lun), *t);
}

void
identities_done(struct run *r)
{
	for (size_t i = 0; i < r->identities.luns; i++)
		vec_free(&r->identities.naming[i]);
	free(r->identities.naming);
	free(r->identities.sightings);
}

/* ---- the file against the pins ---- */

static const struct task *
first_witness(const struct run *r, const struct lun *l)
{
	struct task **t;

	vec_each(t, naming_tasks(r, l))
		if (task_is_witness(*t))
			return *t;
	return NULL;
}

/* An adopted cluster has only checks for witnesses, which report the difference themselves. */
void
identity_refuse(struct run *r, struct task *t)
{
	CLEAN_STR key = STR_INIT(1024), call = STR_INIT(1024);
	struct err err = { 0 };

	if (!t->lun || !*t->lun->wwid || r->plan->model->cluster.adopted ||
	    !(task_is_witness(t) || task_uses_wwid(t, t->lun)))
		return;
	values_key(wwid, t, &key);
	const char *pinned = values_get(r->values, str_text(&key));
	const struct task *witness = first_witness(r, t->lun);

	if (!pinned || !strcmp(pinned, t->lun->wwid))
		return;
	if (task_is_witness(t) || !witness) {
		run_wwid_error(r, t->lun, t->lun->wwid, pinned, &err);
		r->identities.sightings[t->index] = SIGHTING_OTHER;
		run_progress(r, t)->check.objected = true;
		task_fail(r, t, TASK_FAILED, &err);
		return;
	}
	task_call(witness, &call);
	free(t->reason);
	t->reason = xasprintf(_("waiting for \"%s\""), str_text(&call));
	run_progress(r, t)->held_by = witness;
	task_end(r, t, TASK_BLOCKED);
}

/* ---- the run against the pins ---- */

static enum needs
contradiction_find(const struct run *r, const struct lun *l, const struct task **witness)
{
	struct task **t;

	vec_each(t, naming_tasks(r, l))
		if (r->identities.sightings[(*t)->index] == SIGHTING_OTHER) {
			*witness = *t;
			return NEEDS_LOST;
		}
	return NEEDS_MET;
}

bool
identity_is_seen(const struct run *r, const struct lun *l)
{
	struct task **t;

	vec_each(t, naming_tasks(r, l))
		if (task_is_witness(*t) && r->identities.sightings[(*t)->index] == SIGHTING_SAME)
			return true;
	return false;
}

/* On Hyper-V, only the owner of a clustered disk can read its WWID. The others are OK without. */
static bool
witness_confirms(const struct run *r, const struct task *t)
{
	return r->identities.sightings[t->index] == SIGHTING_SAME ||
	       (!t->undo && task_state_is_good(t->state));
}

/* An undo comes after the changes that ask here, so only its check is waited for. */
static bool
witness_may_report(const struct run *r, const struct task *t)
{
	return !task_state_is_final(t->state) && !(t->undo && run_progress(r, t)->check.answered);
}

/* One witness is enough, so that a dead node blocks no repair. A running check is waited for. A
 * plan without a witness relies on the job's own check. */
static enum needs
confirmation_find(const struct run *r, const struct lun *l, const struct task **witness)
{
	const struct task *open = NULL, *silent = NULL;
	bool confirmed = false;
	struct task **t;

	vec_each(t, naming_tasks(r, l)) {
		if (!task_is_witness(*t))
			continue;
		if (witness_confirms(r, *t)) {
			confirmed = true;
		} else if ((*t)->state == TASK_CHECKING) {
			*witness = *t;
			return NEEDS_OPEN;
		} else if (witness_may_report(r, *t)) {
			open = *t;
		} else if (!silent || silent->state == TASK_SKIPPED) {
			silent = *t;
		}
	}
	if (confirmed || (!open && !silent))
		return NEEDS_MET;
	*witness = open ? open : silent;
	return open ? NEEDS_OPEN : NEEDS_LOST;
}

/* A format waits until the target serves the LUN as the file says, and every node has found it. */
static enum needs
agreement_find(const struct run *r, const struct lun *l, const struct task **witness)
{
	enum needs result = NEEDS_MET;
	struct task **t;

	vec_each(t, naming_tasks(r, l)) {
		enum task_state s = (*t)->state;

		if ((*t)->undo || !(task_is_witness(*t) || task_gives(*t, "target.lun")))
			continue;
		if (r->holds.assumed ? !r->holds.assumed[(*t)->index]
				     : task_state_is_good(s) || s == TASK_SKIPPED)
			continue;
		*witness = *t;
		if (r->holds.assumed || task_state_is_final(s))
			return NEEDS_LOST;
		result = NEEDS_OPEN;
	}
	return result;
}

static enum needs
lun_hold(const struct run *r, const struct task *t, const struct lun *l,
	 const struct task **witness)
{
	if (contradiction_find(r, l, witness) == NEEDS_LOST)
		return NEEDS_LOST;
	if (!t->undo && task_gives(t, "lun.formatted")) {
		enum needs agreement = agreement_find(r, l, witness);

		if (agreement != NEEDS_MET)
			return agreement;
	}
	if (task_is_witness(t) || r->holds.assumed)
		return NEEDS_MET;
	return confirmation_find(r, l, witness);
}

enum needs
identity_hold(const struct run *r, const struct task *t, const struct task **witness)
{
	const struct lun *l;

	if (t->lun && (task_is_witness(t) || task_uses_wwid(t, t->lun))) {
		enum needs own = lun_hold(r, t, t->lun, witness);

		if (own != NEEDS_MET)
			return own;
	}
	/* A task that gets the WWIDs of all LUNs depends on those that it needs. */
	if (task_uses_wwid(t, NULL))
		vec_each(l, &r->plan->model->luns)
			if (contradiction_find(r, l, witness) == NEEDS_LOST)
				return NEEDS_LOST;
	return NEEDS_MET;
}
