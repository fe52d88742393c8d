/* From the rows of operate/why to one list of clues on one clock. */
#include "engine/incident/incident.h"

#include <stdio.h>
#include <strings.h>
#include <time.h>
#include "base/nls.h"
#include "base/wall.h"
#include "engine/model/duration.h"

enum {
	SILENT_MS = 10 * 1000,
	LIMIT_MS = 180 * 1000,
	SAME_CLOCK_MS = 3000, /* a smaller difference may be the delay of the answer */
	GIVE_UP_MS = 300 * 1000, /* a failed cluster service may take so long to stop itself */
	FOLD_MS = 15 * 60 * 1000, /* the same trouble within this time is a repetition */
	FOLLOW_S = 3600,          /* logs are read so far beyond --until, for an incident's end */
	DAY_S = 24 * 3600,
	SINCE_MAX_S = 3650 * DAY_S,
};

/* The fields of the rows. */
enum {
	LOG_ROW_TIME, LOG_ROW_KIND, LOG_ROW_WHAT, LOG_ROW_SUBJECT, LOG_ROW_DETAIL, LOG_ROW_LINE,
	LOG_ROW_NODE,
};
enum { COVERS_FROM, COVERS_STORAGE, COVERS_DROPPED };

#define TIME_MAX_MS ((uint64_t)1 << 43) /* in the year 2248 */

const struct sign_name sign_names[SIGN_COUNT] = {
	[SIGN_BOOTED] = { "boot", "started", SIGN_IS_RECOVERY },
	[SIGN_CRASHED] = { "boot", "crashed", SIGN_IS_FAULT },
	[SIGN_PANIC] = { "boot", "panic", SIGN_IS_NOTE },
	[SIGN_REBOOT] = { "order", "reboot", SIGN_IS_ORDER },
	[SIGN_POWEROFF] = { "order", "poweroff", SIGN_IS_ORDER },
	[SIGN_LEAVE] = { "order", "leave", SIGN_IS_ORDER },
	[SIGN_FENCE_ORDER] = { "order", "fence", SIGN_IS_ORDER },
	[SIGN_DRAIN] = { "order", "drain", SIGN_IS_ORDER },
	[SIGN_RESUME] = { "order", "resume", SIGN_IS_ORDER },
	[SIGN_VM_ORDER] = { "order", "vm", SIGN_IS_ORDER },
	[SIGN_CLUSTER_ORDER] = { "order", "cluster", SIGN_IS_ORDER },
	[SIGN_NIC_DOWN] = { "link", "nic", SIGN_IS_NOTE },
	[SIGN_NIC_HUNG] = { "link", "hung", SIGN_IS_NOTE },
	[SIGN_LINK_DOWN] = { "link", "down", SIGN_IS_FAULT },
	[SIGN_LINK_UP] = { "link", "up", SIGN_IS_RECOVERY },
	[SIGN_CLIENTS_LOST] = { "link", "clients-lost", SIGN_IS_FAULT },
	[SIGN_CLIENTS_BACK] = { "link", "clients-back", SIGN_IS_RECOVERY },
	[SIGN_TOKEN] = { "member", "timeout", SIGN_IS_NOTE },
	[SIGN_LOST] = { "member", "lost", SIGN_IS_FAULT },
	[SIGN_JOINED] = { "member", "joined", SIGN_IS_RECOVERY },
	[SIGN_QUORUM_LOST] = { "quorum", "lost", SIGN_IS_NOTE },
	[SIGN_QUORUM_BACK] = { "quorum", "back", SIGN_IS_NOTE },
	[SIGN_WITNESS] = { "quorum", "witness", SIGN_IS_FAULT },
	[SIGN_FENCE_REASON] = { "fence", "reason", SIGN_IS_FAULT },
	[SIGN_FENCE_RECEIVED] = { "fence", "received", SIGN_IS_NOTE },
	[SIGN_WATCHDOG] = { "fence", "watchdog", SIGN_IS_NOTE },
	[SIGN_FENCE_SELF] = { "fence", "self", SIGN_IS_NOTE },
	[SIGN_BARRED] = { "fence", "barred", SIGN_IS_NOTE },
	[SIGN_FENCE_FAILED] = { "fence", "failed", SIGN_IS_FAULT },
	[SIGN_FENCED] = { "fence", "done", SIGN_IS_FAULT },
	[SIGN_LUN_LOST] = { "lun", "lost", SIGN_IS_FAULT },
	[SIGN_VOLUME] = { "lun", "volume", SIGN_IS_NOTE },
	[SIGN_PATHS] = { "lun", "paths", SIGN_IS_NOTE },
	[SIGN_LUN_BACK] = { "lun", "back", SIGN_IS_RECOVERY },
	[SIGN_VM_EXITED] = { "vm", "exited", SIGN_IS_NOTE },
	[SIGN_VM_FULL] = { "vm", "full", SIGN_IS_FAULT },
	[SIGN_VM_PANICKED] = { "vm", "panicked", SIGN_IS_FAULT },
	[SIGN_VM_DUMPED] = { "vm", "dumped", SIGN_IS_FAULT },
	[SIGN_VM_FAILED] = { "vm", "failed", SIGN_IS_FAULT },
	[SIGN_VM_STUCK] = { "vm", "stuck", SIGN_IS_FAULT },
	[SIGN_VM_ABANDONED] = { "vm", "abandoned", SIGN_IS_FAULT },
	[SIGN_VM_STOPPED] = { "vm", "stopped", SIGN_IS_MOVE },
	[SIGN_VM_SENT] = { "vm", "sent", SIGN_IS_NOTE },
	[SIGN_VM_MONITORED] = { "vm", "monitored", SIGN_IS_NOTE },
	[SIGN_VM_MIGRATED] = { "vm", "migrated", SIGN_IS_MOVE },
	[SIGN_VM_STARTED] = { "vm", "started", SIGN_IS_MOVE },
	[SIGN_VM_KEPT] = { "vm", "kept", SIGN_IS_MOVE },
	[SIGN_VM_FORCED] = { "vm", "forced", SIGN_IS_MOVE },
	[SIGN_MEMORY] = { "memory", "killed", SIGN_IS_NOTE },
	[SIGN_SERVICE_ENDED] = { "service", "ended", SIGN_IS_FAULT },
	[SIGN_PROCESS_ENDED] = { "service", "process", SIGN_IS_FAULT },
	[SIGN_SERVICE_STALLED] = { "service", "stalled", SIGN_IS_FAULT },
	[SIGN_NO_LIBVIRT] = { "service", "libvirt", SIGN_IS_NOTE },
	[SIGN_RESOURCE_FAILED] = { "service", "failed", SIGN_IS_FAULT },
	[SIGN_RESOURCE_BACK] = { "service", "started", SIGN_IS_RECOVERY },
	[SIGN_WARNING] = { "other", "warning", SIGN_IS_NOTE },
};

static struct log_source *
source_of(const struct why *w, const struct node *node)
{
	struct log_source *s;

	vec_each(s, &w->sources)
		if (s->node == node)
			return s;
	return NULL;
}

bool
why_covers(const struct why *w, const struct node *node, int64_t at)
{
	const struct log_source *s = source_of(w, node);

	return s && s->answered && s->from <= at;
}

bool
why_shows_vm(const struct why *w, const char *vm)
{
	return !w->only_vm || !*vm || !strcmp(vm, w->only_vm);
}

/* ---- clocks ---- */

/* 0 for anything but a plausible time. */
static int64_t
time_parse(const char *text)
{
	uint64_t ms;

	return str_to_u64(text, &ms) && ms < TIME_MAX_MS ? (int64_t)ms : 0;
}

/* A clock is compared when its row arrives. Clocks that agree get the same correction, so that
 * the delay of an answer cannot reorder their lines. */
static void
clock_read(struct why *w, struct log_source *s, const char *text)
{
	int64_t now = time_parse(text), offset = now ? now - wall_now() * 1000 : 0;
	const struct log_source *other;

	if (llabs(offset) < SAME_CLOCK_MS)
		offset = 0;
	vec_each(other, &w->sources)
		if (other->offset_ms && llabs(offset - other->offset_ms) < SAME_CLOCK_MS)
			offset = other->offset_ms;
	s->offset_ms = offset;
}

static void
on_event(void *ctx, const struct event *e)
{
	struct why *w = ctx;

	if (e->type == EV_ROW && !strcmp(e->name, "clock") && source_of(w, e->node))
		clock_read(w, source_of(w, e->node), e->text);
	if (w->sink.fn)
		w->sink.fn(w->sink.ctx, e);
}

/* ---- rows ---- */

/* Logs may spell a name in capitals, or with its domain. */
static const struct node *
node_find(const struct model *m, const char *name)
{
	size_t n = strcspn(name, ".");
	const struct node *node;

	vec_each(node, &m->nodes)
		if (!strcasecmp(node->name, name) ||
		    (strlen(node->name) == n && !strncasecmp(node->name, name, n)))
			return node;
	return NULL;
}

/* NULL for a resource or role that is no VM of the cluster file. */
static const char *
vm_name(const struct model *m, const char *id)
{
	const struct vm *vm = action_vm_find(m, id);

	if (vm)
		return vm->name;
	vec_each(vm, &m->vms)
		if (!strcasecmp(vm->name, id))
			return vm->name;
	return NULL;
}

static enum sign
sign_find(const char *kind, const char *what)
{
	enum sign i = 0;

	while (i < SIGN_COUNT &&
	       (strcmp(sign_names[i].kind, kind) || strcmp(sign_names[i].what, what)))
		i++;
	return i;
}

/* Sets the VM or the resource. Of other resources than VMs, only failures and starts count. */
static bool
resource_read(struct why *w, struct clue *c, const char *id)
{
	const char *vm = vm_name(w->model, id);

	if (vm) {
		c->vm = vm;
		return true;
	}
	/* A VM that was removed has left the cluster file. */
	if (c->sign == SIGN_VM_ORDER) {
		bool prefixed = str_starts(id, "vm-") && !w->model->cluster.adopted;

		c->vm = arena_strdup(w->arena, prefixed ? id + strlen("vm-") : id);
		return true;
	}
	c->resource = arena_strdup(w->arena, id);
	if (sign_names[c->sign].role == SIGN_IS_FAULT)
		c->sign = SIGN_RESOURCE_FAILED;
	else if (c->sign == SIGN_VM_STARTED)
		c->sign = SIGN_RESOURCE_BACK;
	else
		return false;
	return true;
}

/* "log TIME KIND WHAT SUBJECT DETAIL LINE [NODE]". What cannot be understood is dropped. */
static void
clue_read(struct why *w, const struct step_row *row, int64_t offset)
{
	const char *about = row->field[LOG_ROW_SUBJECT], *detail = row->field[LOG_ROW_DETAIL];
	struct clue c = { .at = time_parse(row->field[LOG_ROW_TIME]) - offset,
			  .node = row->node,
			  .vm = "",
			  .sign = sign_find(row->field[LOG_ROW_KIND], row->field[LOG_ROW_WHAT]),
			  .resource = "" };

	if (!time_parse(row->field[LOG_ROW_TIME]) || c.sign == SIGN_COUNT || c.at < w->since)
		return;
	if (!strcmp(row->field[LOG_ROW_KIND], "vm") || c.sign == SIGN_VM_ORDER) {
		if (!resource_read(w, &c, row->field[LOG_ROW_SUBJECT]))
			return;
		about = *row->field[LOG_ROW_NODE] ? row->field[LOG_ROW_NODE] : "-";
	}
	c.about = strcmp(about, "-") ? node_find(w->model, about) : row->node;
	if (!c.about)
		return;
	if (c.sign == SIGN_CRASHED && time_parse(detail))
		c.log_ended = time_parse(detail) - offset;
	c.timed_out = str_starts(detail, "timeout:");
	if (c.timed_out)
		detail += strlen("timeout:");
	c.detail = arena_strdup(w->arena, strcmp(detail, "-") ? detail : "");
	c.command = c.detail;
	if (c.sign == SIGN_VM_ORDER && strchr(detail, ':')) {
		c.command = strchr(c.detail, ':') + 1;
		c.detail = arena_printf(w->arena, "%.*s", (int)strcspn(detail, ":"), detail);
	}
	c.line = arena_strdup(w->arena, row->field[LOG_ROW_LINE]);
	if (c.sign == SIGN_WARNING)
		vec_push(&w->warnings, c);
	else
		vec_push(&w->clues, c);
}

static int
clue_compare(const void *left, const void *right)
{
	const struct clue *a = left, *b = right;

	if (a->at != b->at)
		return a->at < b->at ? -1 : 1;
	if (a->sign != b->sign)
		return a->sign < b->sign ? -1 : 1;
	return a->node != b->node ? (a->node < b->node ? -1 : 1) : strcmp(a->line, b->line);
}

/* Pacemaker may end a migration with a start, which finds the VM running, if its transition is
 * aborted meanwhile. A real restart follows a fault, or a stop on the destination. */
static void
migration_complete(struct why *w, size_t sent)
{
	const struct clue *from = &w->clues.at[sent];

	for (struct clue *c = w->clues.at + sent + 1; c < w->clues.at + w->clues.n; c++) {
		enum sign_role role = sign_names[c->sign].role;

		if (role == SIGN_IS_FAULT)
			return;
		if (role != SIGN_IS_MOVE || strcmp(c->vm, from->vm) != 0)
			continue;
		if (c->sign == SIGN_VM_STARTED && c->about != from->about)
			c->sign = SIGN_VM_MIGRATED;
		return;
	}
}

/* A cluster service that has failed, or has learnt of its own fencing, stops with the same lines
 * as one that was told to. */
static bool
gives_up(const struct why *w, size_t leave)
{
	const struct clue *stop = &w->clues.at[leave];
	size_t i = leave;

	while (i < w->clues.n && w->clues.at[i].at == stop->at)
		i++;
	while (i-- > 0 && stop->at - w->clues.at[i].at < GIVE_UP_MS) {
		const struct clue *c = &w->clues.at[i];

		if (c->about != stop->about)
			continue;
		if (c->sign == SIGN_JOINED)
			return false;
		if (c->sign == SIGN_SERVICE_ENDED || c->sign == SIGN_FENCED)
			return true;
	}
	return false;
}

/* Only its own node logs that a VM has started. If that log is missing, the monitor that the
 * coordinator begins there shows the start, provided that the VM was down or elsewhere before. */
static bool
shows_start(const struct why *w, size_t monitored)
{
	const struct clue *c = &w->clues.at[monitored];

	if (why_covers(w, c->about, c->at))
		return false;
	for (size_t i = monitored; i-- > 0;) {
		const struct clue *old = &w->clues.at[i];

		if (!strcmp(old->vm, c->vm))
			return old->sign != SIGN_VM_MONITORED || old->about != c->about;
	}
	return false;
}

static void
clues_sort(struct why *w)
{
	if (w->warnings.n)
		qsort(w->warnings.at, w->warnings.n, sizeof *w->warnings.at, clue_compare);
	if (w->clues.n)
		qsort(w->clues.at, w->clues.n, sizeof *w->clues.at, clue_compare);
	for (size_t i = w->clues.n; i-- > 0;) {
		enum sign sign = w->clues.at[i].sign;

		if (sign == SIGN_VM_SENT)
			migration_complete(w, i);
		if (sign == SIGN_VM_MONITORED && shows_start(w, i))
			w->clues.at[i].sign = SIGN_VM_STARTED;
		else if (sign == SIGN_VM_SENT || sign == SIGN_VM_MONITORED ||
			 (sign == SIGN_LEAVE && gives_up(w, i)))
			vec_remove(&w->clues, i);
	}
}

static void
rows_read(struct why *w)
{
	const struct step_row *row;
	struct task **t;

	vec_each(row, &w->run->rows) {
		struct log_source *s = source_of(w, row->node);

		if (s && !strcmp(row->kind, "log"))
			clue_read(w, row, s->offset_ms);
		if (!s || strcmp(row->kind, "covers") != 0)
			continue;
		s->answered = true;
		s->from = time_parse(row->field[COVERS_FROM]) - s->offset_ms;
		s->is_volatile = !strcmp(row->field[COVERS_STORAGE], "volatile");
		(void)str_to_u64(row->field[COVERS_DROPPED], &s->dropped);
	}
	vec_each(t, &w->run->plan->tasks) {
		struct log_source *s = source_of(w, (*t)->node);

		if (s && (*t)->err.code)
			s->error = arena_strdup(w->arena, (*t)->err.what);
		if (s && !s->answered)
			w->code = EXIT_UNTOLD;
	}
	clues_sort(w);
}

/* ---- the question ---- */

static bool
incident_concerns(const struct incident *in, const char *name)
{
	const struct incident_vm *vm;
	const struct clue **c;

	vec_each(vm, &in->vms)
		if (!strcmp(vm->name, name))
			return true;
	vec_each(c, &in->clues) {
		enum sign_role role = sign_names[(*c)->sign].role;
		bool counts = role == SIGN_IS_FAULT || role == SIGN_IS_ORDER ||
			      (role == SIGN_IS_MOVE && !in->node);

		if (counts && !strcmp((*c)->sign == SIGN_VM_ORDER ? (*c)->vm : (*c)->about->name,
				      name))
			return true;
	}
	return false;
}

static void
incident_done(struct incident *in)
{
	vec_free(&in->vms);
	vec_free(&in->clues);
	vec_free(&in->evidence);
	vec_free(&in->warnings);
	vec_free(&in->gaps);
}

/* A trouble that touched no VM and no node's membership. */
static bool
is_minor(const struct incident *in)
{
	return in->cause != CAUSE_ORDER && !in->vms.n && !incident_clue(in, SIGN_LOST, NULL) &&
	       !incident_clue(in, SIGN_CRASHED, NULL) && !incident_clue(in, SIGN_FENCED, NULL);
}

/* Counts the incident as a repetition of one of the first `kept`, if it is one. */
static bool
incident_fold(struct why *w, size_t kept, const struct incident *in)
{
	if (!is_minor(in))
		return false;
	for (struct incident *old = w->incidents.at; old < w->incidents.at + kept; old++) {
		bool same = old->cause == in->cause && old->node == in->node &&
			    !strcmp(old->proof->detail, in->proof->detail) &&
			    !strcmp(old->proof->resource, in->proof->resource);

		if (same && in->began - old->ended < FOLD_MS && is_minor(old)) {
			old->count++;
			old->ended = in->ended;
			return true;
		}
	}
	return false;
}

static void
incidents_find(struct why *w)
{
	int64_t until = w->until ? w->until : INT64_MAX;
	const struct log_source *s;
	struct incident *in;
	size_t kept = 0;

	incidents_group(w);
	vec_each(in, &w->incidents) {
		incident_judge(w, in);
		bool wanted = in->began <= until && (!w->about || incident_concerns(in, w->about));

		if (wanted && !incident_fold(w, kept, in))
			w->incidents.at[kept++] = *in;
		else
			incident_done(in);
	}
	w->incidents.n = kept;
	vec_each(in, &w->incidents)
		incident_describe(w, in);
	const struct node *only = w->about ? model_node(w->model, w->about) : NULL;

	vec_each(s, &w->sources)
		if (!kept && (!only || s->node == only))
			warnings_collect(w, &w->unexplained, s->node, w->since, until);
}

static void
on_end(void *ctx, int code)
{
	struct why *w = ctx;

	if (code == EXIT_INPUT) {
		w->code = code;
		w->err = w->run->err;
	} else {
		rows_read(w);
		own_runs_read(w, w->run->front.ws);
		incidents_find(w);
		why_describe(w);
	}
	w->run = steprun_free(w->run);
	w->done(w->ctx, w);
}

struct why *
why_ask(const struct action_front *front, int64_t seconds, const char *about,
	void (*done)(void *ctx, struct why *w), void *ctx)
{
	return why_ask_until(front, seconds, 0, about, done, ctx);
}

struct why *
why_ask_until(const struct action_front *front, int64_t seconds, int64_t until_seconds,
	      const char *about, void (*done)(void *ctx, struct why *w), void *ctx)
{
	struct why *w = xcalloc(1, sizeof *w);
	struct action_front own = *front;
	struct steprun_spec spec = { .step = "operate/why", .mode = MODE_CHECK, .done = on_end,
				       .silent_ms = SILENT_MS, .limit_ms = LIMIT_MS, .ctx = w };
	struct task **t;

	*w = (struct why){ .model = &front->ws->model, .world = front->ws->world, .done = done,
			   .since = (wall_now() - seconds) * 1000, .arena = arena_new(),
			   .sink = front->sink, .ctx = ctx };
	w->about = about ? arena_strdup(w->arena, about) : NULL;
	w->only_vm = about && !model_node(w->model, about) ? w->about : NULL;
	own.sink = (struct sink){ on_event, w };
	spec.args.text = arena_printf(w->arena, "%lld", (long long)seconds);
	w->until = until_seconds ? (wall_now() - until_seconds) * 1000 : 0;
	if (until_seconds > FOLLOW_S)
		spec.args.option = arena_printf(w->arena, "%lld",
						(long long)until_seconds - FOLLOW_S);
	w->run = steprun_start(&own, &spec);
	if (!w->run->plan)
		return w;
	vec_each(t, &w->run->plan->tasks)
		vec_push(&w->sources, ((struct log_source){ .node = (*t)->node,
							    .error = _("no answer in time") }));
	return w;
}

struct why *
why_free(struct why *w)
{
	struct incident *in;

	if (!w)
		return NULL;
	steprun_free(w->run);
	vec_each(in, &w->incidents)
		incident_done(in);
	vec_free(&w->incidents);
	vec_free(&w->sources);
	vec_free(&w->remarks);
	vec_free(&w->clues);
	vec_free(&w->warnings);
	vec_free(&w->unexplained);
	vec_free(&w->own_runs);
	arena_free(w->arena);
	free(w);
	return NULL;
}

/* Seconds since that local time, or 0. A time of day is today's, or else yesterday's. */
static int64_t
moment_parse(const char *text, time_t now)
{
	static const char *const formats[] = { "%Y-%m-%d %H:%M:%S", "%Y-%m-%dT%H:%M:%S",
					       "%Y-%m-%d %H:%M", "%Y-%m-%dT%H:%M", "%Y-%m-%d",
					       "%H:%M:%S", "%H:%M", NULL };

	for (const char *const *format = formats; *format; format++) {
		struct tm tm;

		localtime_r(&now, &tm);
		tm.tm_hour = tm.tm_min = tm.tm_sec = 0;
		tm.tm_isdst = -1;
		const char *rest = strptime(text, *format, &tm);
		int day = tm.tm_mday;

		if (!rest || *rest)
			continue;
		int64_t ago = now - mktime(&tm);

		if (tm.tm_mday != day)
			return 0;
		return ago <= 0 && str_starts(*format, "%H") ? ago + DAY_S : ago;
	}
	return 0;
}

bool
why_seconds_parse(const char *text, int64_t *ret_seconds)
{
	int64_t ms;

	if (duration_parse(text, DURATION_NONE, &ms))
		*ret_seconds = ms % 1000 ? 0 : ms / 1000;
	else
		*ret_seconds = moment_parse(text, (time_t)wall_now());
	return *ret_seconds > 0 && *ret_seconds <= SINCE_MAX_S;
}
