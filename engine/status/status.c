/* Asks the nodes for a status, builds it from their rows, and looks things up in it. */
#include "engine/status/status.h"

#include <errno.h>
#include <string.h>
#include "base/nls.h"
#include "base/wall.h"
#include "engine/status/reading.h"

/* For a node to accept the connection, to log in, and to answer. They hold in every world. */
enum { SILENT_MS = 5000, LOGIN_MS = 20 * 1000, LIMIT_MS = 90 * 1000 };

/* A node that another one has lost may be reset in the middle of its answer. */
static bool
node_is_lost(const struct steprun *a, const struct node *node)
{
	bool logged_in = a->connected[node - a->plan->model->nodes.at];
	const struct step_row *row;

	vec_each(row, &a->rows)
		if (!strcmp(row->kind, "node") && !strcmp(row->field[NODE_ROW_NAME], node->name) &&
		    (!strcmp(row->field[NODE_ROW_STATE], "unclean") ||
		     (!strcmp(row->field[NODE_ROW_STATE], "offline") && !logged_in)))
			return true;
	return false;
}

struct steprun *
status_ask(const struct action_front *front, enum status_depth depth,
	   void (*done)(void *ctx, int code), void *ctx)
{
	static const char *const options[] = { [STATUS_BRIEF] = "brief", [STATUS_FIT] = "fit" };
	const bool fit = depth == STATUS_FIT;
	const bool space = !fit && !front->ws->model.cluster.adopted &&
			   catalog_step(front->ws->catalog, "operate/space");
	const bool upkeep = space && depth == STATUS_FULL &&
			    catalog_step(front->ws->catalog, "operate/upkeep");
	const struct steprun_spec spec = {
		.step = "operate/status",
		.also = { space ? "operate/space" : NULL, upkeep ? "operate/upkeep" : NULL },
		/* The seconds for which a node waits for libvirt and for the scheduler. */
		.args.text = "25",
		.args.option = options[depth],
		.mode = MODE_CHECK,
		.silent_ms = fit ? 2 * SILENT_MS : SILENT_MS,
		.login_ms = LOGIN_MS,
		.limit_ms = LIMIT_MS,
		.given_up = node_is_lost,
		.done = done,
		.ctx = ctx,
	};

	return steprun_start(front, &spec);
}

/* ---- look-ups ---- */

struct status_node *
status_node(const struct status *s, const char *name)
{
	struct status_node *n;

	vec_each(n, &s->nodes)
		if (!strcmp(n->node->name, name))
			return n;
	return NULL;
}

struct status_node *
status_member(const struct status *s, const char *name)
{
	struct status_node *n;

	vec_each(n, &s->unlisted)
		if (!strcmp(n->node->name, name))
			return n;
	return status_node(s, name);
}

struct status_vm *
status_vm(const struct status *s, const char *id)
{
	struct status_vm *v;

	vec_each(v, &s->vms)
		if (!strcmp(v->id, id))
			return v;
	return NULL;
}

const struct status_trouble *
status_trouble(const struct status *s, const char *id)
{
	const struct status_trouble *t;

	vec_each(t, &s->troubles)
		if (!strcmp(t->id, id))
			return t;
	return NULL;
}

const struct status_trouble *
status_has(const struct status *s, enum trouble_kind kind)
{
	const struct status_trouble *t;

	vec_each(t, &s->troubles)
		if (t->kind == kind)
			return t;
	return NULL;
}

const struct status_trouble *
status_vm_trouble(const struct status *s, const struct status_vm *v, enum trouble_kind kind)
{
	const struct status_trouble *t;

	vec_each(t, &s->troubles)
		if (t->kind == kind && !strcmp(t->object, v->id))
			return t;
	return NULL;
}

bool
status_is_partial(const struct status *s)
{
	const struct status_node *n;

	vec_each(n, &s->nodes)
		if (n->slow && !n->answers)
			return true;
	return false;
}

bool
status_is_member(const struct status_node *n)
{
	return n->state >= MEMBER_ONLINE && n->state <= MEMBER_JOINING;
}

bool
status_is_moving(const struct status_vm *v)
{
	return v->state == GUEST_STARTING || v->state == GUEST_STOPPING ||
	       v->state == GUEST_MIGRATING;
}

bool
status_is_running(const struct status_vm *v)
{
	return v->state == GUEST_RUNNING || v->state == GUEST_TWICE || status_is_moving(v);
}

bool
status_is_active(const struct status_vm *v)
{
	return status_is_running(v) || v->state == GUEST_PAUSED || v->state == GUEST_ASLEEP ||
	       (v->state == GUEST_UNKNOWN && *v->node);
}

bool
status_needs_lun(const struct status_vm *v, const char *lun)
{
	const char **name;

	vec_each(name, &v->luns)
		if (!strcmp(*name, lun))
			return true;
	return !v->luns.n && v->on_shared != KNOWN_NO;
}

struct status_disk *
status_node_lun(const struct status_node *n, const char *lun)
{
	struct status_disk *d;

	vec_each(d, &n->luns)
		if (!strcmp(d->name, lun))
			return d;
	return NULL;
}

enum known
status_reaches_lun(const struct status_node *n, const char *lun)
{
	const struct status_disk *d = status_node_lun(n, lun);

	return d ? d->reached : KNOWN_UNKNOWN;
}

/* ---- building ---- */

static struct status *
status_new(const struct model *m)
{
	struct status *s = xcalloc(1, sizeof *s);

	*s = (struct status){ .model = m, .at = wall_now(), .arena = arena_new() };
	s->address = s->address_on = s->fenced_node = s->fenced_at = s->outlook = "";
	return s;
}

struct status *
status_from_rows(const struct model *m, const struct step *step, const struct step_row *rows,
		 size_t n)
{
	struct status *s = status_new(m);
	struct reading r = { .s = s, .step = step, .rows = rows, .n = n };

	rows_index(&r);
	status_nodes_read(&r);
	status_guests_read(&r);
	status_releases_read(&r);
	status_programs_read(&r);
	status_routes_read(&r);
	status_fit_read(&r);
	status_troubles_read(&r);
	status_lun_files_judge(&r);
	status_cluster_judge(s);
	status_storage_judge(&r);
	status_disks_judge(&r);
	status_pending_judge(&r);
	status_objects_judge(s);
	status_devices_read(&r);
	status_load_read(&r);
	status_backups_judge(&r);
	status_snapshots_judge(&r);
	status_starts_judge(s);
	status_absence_judge(&r);
	status_releases_judge(s);
	status_updates_judge(&r);
	status_intents_judge(&r);
	if (s->quorate)
		status_losses_judge(&r);
	status_verdict_set(s);
	status_cause_find(&r);
	free(r.by_kind);
	free(r.places);
	return s;
}

struct status *
status_from_error(const struct model *m, const char *why)
{
	struct status *s = status_new(m);

	status_nodes_read(&(struct reading){ .s = s });
	status_trouble_add(s, TROUBLE_ERROR, "", "", "%s", why);
	status_verdict_set(s);
	status_cause_find(&(struct reading){ .s = s });
	return s;
}

static struct step_row
unreached_row(const struct steprun *a, const struct task *t, struct arena *arena)
{
	bool alive = a->connected[t->node - a->plan->model->nodes.at] || t->err.code == E_AUTH ||
		     t->err.code == E_HOSTKEY;
	bool slow = !t->err.code && steprun_is_slow(a, t->node);
	struct step_row row = { .node = t->node, .kind = arena_strdup(arena, "unreached"),
				.n = UNREACHED_FIELDS };

	/* Updates that are unknown are only a note. */
	if (!strcmp(t->step->id, "operate/upkeep"))
		row.kind = arena_strdup(arena, "no-updates-list");
	row.field[UNREACHED_REACH] = arena_strdup(arena, alive ? "alive" : "silent");
	row.field[UNREACHED_WHY] =
		arena_strdup(arena, t->err.code ? t->err.what : _("no answer in time"));
	row.field[UNREACHED_SLOW] = arena_strdup(arena, slow ? "slow" : "");
	row.field[UNREACHED_NO_ROUTE] =
		arena_strdup(arena, t->err.code == -ENETUNREACH ? "no-route" : "");
	return row;
}

static struct status *
status_from_run(const struct steprun *a)
{
	VEC(struct step_row) rows = { 0 };
	struct arena *arena = arena_new();
	const struct step_row *row;
	const struct step *step = NULL;
	const struct node *node;
	struct task **t;

	/* In the order of the file, so that nothing depends on which node has answered first. */
	vec_each(node, &a->plan->model->nodes)
		vec_each(row, &a->rows)
			if (row->node == node)
				vec_push(&rows, *row);
	vec_each(t, &a->plan->tasks) {
		if ((*t)->state != TASK_OK)
			vec_push(&rows, unreached_row(a, *t, arena));
		if ((*t)->step->on == ON_HYPERVISOR)
			step = (*t)->step;
	}
	struct status *s = status_from_rows(a->plan->model, step, rows.at, rows.n);

	vec_free(&rows);
	arena_free(arena);
	return s;
}

struct status *
status_of(const struct steprun *a)
{
	const struct model *m = front_model(&a->front);
	struct status *s = a->code == EXIT_INPUT ? status_from_error(m, a->err.what)
						 : status_from_run(a);

	s->world = a->front.ws->world;
	return s;
}

struct status *
status_free(struct status *s)
{
	struct status_node **n;
	struct status_vm *v;

	if (!s)
		return NULL;
	vec_each(n, &s->members) {
		vec_free(&(*n)->luns);
		vec_free(&(*n)->sbd);
	}
	vec_each(v, &s->vms) {
		vec_free(&v->luns);
		vec_free(&v->addresses);
		vec_free(&v->nics);
		vec_free(&v->drives);
		vec_free(&v->filesystems);
	}
	vec_free(&s->members);
	vec_free(&s->nodes);
	vec_free(&s->unlisted);
	vec_free(&s->vms);
	vec_free(&s->luns);
	vec_free(&s->spaces);
	vec_free(&s->troubles);
	vec_free(&s->shown);
	vec_free(&s->lacks);
	vec_free(&s->routes);
	vec_free(&s->orders);
	vec_free(&s->notes);
	arena_free(s->arena);
	free(s);
	return NULL;
}
