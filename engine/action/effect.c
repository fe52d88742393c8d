/* What an action does to one VM, and the sentences for it. */
#include "engine/action/effect.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/networks.h"
#include "engine/plan/label.h"
#include "engine/status/routes.h"

enum { LIVE_MS = 1300 /* QEMU's default pause, and a second for the switches to learn */ };
enum { COPY_NOTED_MS = 10000 };
enum { MIGRATIONS_LISTED = 5, NAMES_MAX = 64 * 1024 };

enum { WHATIF_VM, WHATIF_HOW, WHATIF_FROM, WHATIF_TO, WHATIF_MS };

#define OUTSIDE_PREFIX "guest:"

const char *const effect_how_ids[] = { "live", "restart", "stop", "start", NULL };

struct effect
effect_of(const struct status_vm *v, enum effect_how how, const char *to)
{
	struct effect e = { .vm = v->vm, .measured_ms = -1 };

	e.outside = how == EFFECT_STOP && v->control == CONTROL_OUTSIDE;
	e.how = how == EFFECT_LIVE && v->tied ? EFFECT_RESTART : how;
	e.predicted_ms = e.how == EFFECT_LIVE ? LIVE_MS : -1;
	str_put(e.id, sizeof e.id, v->id);
	str_put(e.name, sizeof e.name, v->name);
	str_put(e.from, sizeof e.from, how == EFFECT_START ? "" : v->node);
	str_put(e.to, sizeof e.to, to);
	return e;
}

static const char *
node_field(const struct step_row *row, size_t i)
{
	return strcmp(row->field[i], "-") ? row->field[i] : "";
}

bool
effect_read(struct effect *ret, const struct status *s, const struct step_row *row)
{
	const char *id = row->field[WHATIF_VM];
	const struct status_vm *known = status_vm(s, id);
	struct status_vm v = known ? *known : (struct status_vm){ .id = id, .name = id };
	enum effect_how how = EFFECT_LIVE;
	uint64_t ms;

	while (effect_how_ids[how] && strcmp(row->field[WHATIF_HOW], effect_how_ids[how]) != 0)
		how++;
	if (strcmp(row->kind, "whatif") || !effect_how_ids[how] || str_starts(id, OUTSIDE_PREFIX))
		return false;
	v.control = CONTROL_MANAGED;
	v.node = node_field(row, WHATIF_FROM);
	*ret = effect_of(&v, how, node_field(row, WHATIF_TO));
	if (str_to_u64(row->field[WHATIF_MS], &ms) && ms < INT32_MAX)
		ret->predicted_ms = (int64_t)ms;
	return true;
}

bool
effect_needs_name(const struct effect *e)
{
	return e->how == EFFECT_RESTART || e->how == EFFECT_STOP || e->to_older;
}

/* The step has checked its own work on the node. This is a second opinion, where there is one. */
bool
effect_has_failed(const struct effect *e, const struct status *after)
{
	const struct status_vm *v = status_vm(after, e->id);

	if (!v || (v->state == GUEST_UNKNOWN && !*v->node))
		return false;
	if (e->how == EFFECT_STOP)
		return status_is_active(v) || v->state == GUEST_FAILED;
	return !status_is_running(v) || v->state == GUEST_TWICE;
}

void
effect_row_add(struct str *out, const struct effect *e, const struct status *s)
{
	const struct status_vm *v = status_vm(s, e->id);

	if (e->outside)
		str_addf(out, OUTSIDE_PREFIX "%s", v && *v->domain ? v->domain : e->name);
	else
		str_add(out, e->id);
	str_addf(out, "\t%s\t%s\t%s\n", effect_how_ids[e->how], *e->from ? e->from : "-",
		 *e->to ? e->to : "-");
}

bool
effect_has_id(const struct effect *e, const struct status *s, const char *id)
{
	CLEAN_STR row = STR_INIT(NAMES_MAX);

	effect_row_add(&row, e, s);
	return str_starts(str_text(&row), id) && row.s[strlen(id)] == '\t';
}

/* ---- before ---- */

static void
live_add(struct str *out, const struct effect *e)
{
	CLEAN_STR time = STR_INIT(64);

	seconds_add(&time, e->predicted_ms);
	str_addf(out, e->learned ? _("%s migrates live from %s to %s. Expected downtime: %s.")
				 : _("%s migrates live from %s to %s. Expected downtime: %s "
				     "(estimate)."),
		 e->name, e->from, e->to, str_text(&time));
}

static void
start_add(struct str *out, const struct effect *e, const struct status_vm *v)
{
	if (!*e->to)
		str_addf(out, _("%s starts."), e->name);
	else if (v && (v->saved || status_is_active(v)))
		str_addf(out, _("%s continues on %s, without a boot."), e->name, e->to);
	else
		str_addf(out, _("%s starts on %s."), e->name, e->to);
}

void
effect_preview_add(struct str *out, const struct effect *e, const struct status *s)
{
	const struct status_vm *v = status_vm(s, e->id);

	if (e->how == EFFECT_LIVE)
		live_add(out, e);
	else if (e->how == EFFECT_START)
		start_add(out, e, v);
	else if (e->how == EFFECT_STOP && !*e->from)
		str_addf(out, _("%s will be STOPPED, wherever it runs."), e->name);
	else if (e->outside)
		str_addf(out, _("%s will be SHUT DOWN on %s. It is outside the cluster, which will "
				"not start it again."), e->name, e->from);
	else if (e->how == EFFECT_STOP)
		str_addf(out, _("%s will be STOPPED on %s."), e->name, e->from);
	else if (!strcmp(e->from, e->to))
		str_addf(out, _("%s will be RESTARTED on %s."), e->name, e->from);
	else
		str_addf(out, _("%s will be RESTARTED: it stops on %s and starts on %s."), e->name,
			 e->from, e->to);
	if (e->how == EFFECT_RESTART && strcmp(e->from, e->to) != 0 && v && v->tied && *v->tied) {
		str_addc(out, ' ');
		str_addf(out, _("It cannot migrate live: %s."), v->tied);
	}
	str_addc(out, '\n');
}

/* ---- after ---- */

void
effect_outcome_add(struct str *out, const struct effect *e, const struct status *s)
{
	const struct status_vm *v = status_vm(s, e->id);
	CLEAN_STR time = STR_INIT(64);

	if (e->how == EFFECT_STOP && e->forced)
		return; /* operation_forced_read() has said so */
	if (e->how == EFFECT_STOP) {
		str_addf(out, v && v->saved ? _("%s is shut off, and its memory is saved.\n")
					    : _("%s is shut off.\n"), e->name);
		return;
	}
	str_addf(out, _("%s runs on %s."), e->name, *e->to ? e->to : "?");
	if (e->how == EFFECT_START && !e->unreachable && e->measured_ms < 0) {
		str_addc(out, '\n');
		return;
	}
	str_addc(out, ' ');
	seconds_add(&time, e->measured_ms);
	if (e->unreachable)
		str_add(out, _("It does not answer yet."));
	else if (e->measured_ms < 0)
		str_add(out, _("Its downtime was not measured."));
	else if (e->how == EFFECT_START)
		str_addf(out, _("It answered after %s."), str_text(&time));
	else if (!e->measured_ms)
		str_add(out, _("No probe was lost."));
	else
		str_addf(out, _("Measured downtime: %s."), str_text(&time));
	str_addc(out, '\n');
}

/* ---- many at once ---- */

static size_t
migrations_count(const struct effect *all, size_t n)
{
	size_t count = 0;

	for (size_t i = 0; i < n; i++)
		count += all[i].how == EFFECT_LIVE;
	return count;
}

static bool
migrates_like(const struct effect *o, const struct effect *e)
{
	return o->how == EFFECT_LIVE && !strcmp(o->from, e->from) && !strcmp(o->to, e->to);
}

/* True if e is the first migration between its two nodes. */
static bool
opens_route(const struct effect *all, const struct effect *e)
{
	for (const struct effect *o = all; o <= e; o++)
		if (migrates_like(o, e))
			return o == e;
	return false;
}

static void
route_add(struct str *out, const struct effect *all, size_t n, const struct effect *e)
{
	CLEAN_STR names = STR_INIT(NAMES_MAX), time = STR_INIT(64);
	int64_t longest_ms = 0;
	size_t count = 0;

	for (const struct effect *o = e; o < all + n; o++) {
		if (!migrates_like(o, e))
			continue;
		str_addf(&names, "%s%s", count++ ? ", " : "", o->name);
		if (o->predicted_ms > longest_ms)
			longest_ms = o->predicted_ms;
	}
	seconds_add(&time, longest_ms);
	if (count == 1)
		live_add(out, e);
	else
		str_addf(out, _("%zu VMs migrate live from %s to %s, with an expected downtime of "
				"up to %s: %s."),
			 count, e->from, e->to, str_text(&time), str_text(&names));
	str_addc(out, '\n');
}

/* A short copy is worth a line only where there is a choice of networks. */
static void
copy_add(struct str *out, const struct effect *all, size_t n, const struct effect *e,
	 const struct status *s)
{
	CLEAN_STR size = STR_INIT(64), time = STR_INIT(64);
	uint64_t bytes = 0, largest = 0;
	struct status_route route;

	if (!status_route(s, e->from, e->to, &route))
		return;
	for (const struct effect *o = e; o < all + n; o++) {
		const struct status_vm *v = migrates_like(o, e) ? status_vm(s, o->id) : NULL;

		bytes += v ? v->memory : 0;
		largest = v && v->memory > largest ? v->memory : largest;
	}
	int64_t ms = route_copy_ms(&route, bytes, largest);

	status_amount_add(&size, bytes);
	duration_add(&time, ms);
	if (ms >= COPY_NOTED_MS)
		str_addf(out, _("The memory goes to %s over the network %s, where a full copy of "
				"%s takes at least %s.\n"),
			 e->to, route.network, str_text(&size), str_text(&time));
	else if (networks_prefer_migration(s->model) || *route.to)
		str_addf(out, _("The memory goes to %s over the network %s.\n"), e->to,
			 route.network);
}

void
effects_preview_add(struct str *out, const struct effect *all, size_t n, const struct status *s)
{
	bool many = migrations_count(all, n) > MIGRATIONS_LISTED;

	for (size_t i = 0; i < n; i++)
		if (!many || all[i].how != EFFECT_LIVE)
			effect_preview_add(out, &all[i], s);
	for (size_t i = 0; i < n; i++) {
		if (!opens_route(all, &all[i]))
			continue;
		if (many)
			route_add(out, all, n, &all[i]);
		copy_add(out, all, n, &all[i], s);
	}
	for (size_t i = 0; i < n; i++)
		if (all[i].to_older)
			str_addf(out, _("%s has an OLDER release, so %s may crash there.\n"),
				 all[i].to, all[i].name);
}

void
effects_summary_add(struct str *out, const struct effect *all, size_t n)
{
	const struct effect *worst = all;
	CLEAN_STR time = STR_INIT(64);

	if (migrations_count(all, n) <= MIGRATIONS_LISTED)
		return;
	for (const struct effect *e = all; e < all + n; e++) {
		if (e->unreachable)
			str_addf(out, _("%s does not answer yet.\n"), e->name);
		if (e->measured_ms > worst->measured_ms)
			worst = e;
	}
	str_addf(out, _("%zu VMs have migrated live."), migrations_count(all, n));
	seconds_add(&time, worst->measured_ms);
	if (worst->measured_ms > 0)
		str_addf(out, _(" Longest measured downtime: %s (%s)."), str_text(&time),
			 worst->name);
	str_addc(out, '\n');
}
