/* The records of actions on simulated nodes, and the copies that their jobs leave. */
#include "backends/sim/simintent.h"

#include <signal.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

enum { LINE_BYTES = 8192 };
enum { STATE = 2, OWNER = 8, COMMAND = 13, RUN }; /* fields of a record */

#define ROW(e, fmt, ...) exec_say(e, "@%s row\t" fmt, (e)->req.nonce, __VA_ARGS__)

static char *
first_field(const char *line)
{
	return xstrndup(line, strcspn(line, "\t"));
}

/* ---- records ---- */

/* What follows so many tabs; "" if there are fewer. */
static const char *
fields_from(const char *line, size_t n)
{
	for (; n && *line; n--)
		line += strcspn(line, "\t") + !!strchr(line, '\t');
	return line;
}

/* The argument of the next call of this function in the script. */
static bool
call_next(const char **at, const char *call, struct str *ret)
{
	if (!(*at = strstr(*at, call)))
		return false;
	str_clear(ret);
	*at += strlen(call);
	for (; !str_starts(*at, "'\n"); *at += **at == '\'' ? strlen("'\\''") : 1)
		str_addc(ret, **at);
	return true;
}

/* As intent_is_replaced. The stored record lacks its key. */
static bool
is_replaced(const char *stored, const char *run_since)
{
	size_t n = strcspn(run_since, " ");

	return stored && run_since[n] && run_since[n + 1] != '-' &&
	       strncmp(fields_from(stored, RUN - 1), run_since, n + 1) != 0 &&
	       atoll(stored) > atoll(run_since + n);
}

static void
record_keep(struct sim_node *n, const char *kind, const char *line)
{
	struct sim_world *w = &n->sim->world;
	CLEANUP(freep) char *key = first_field(line), *pid = xasprintf("%d", (int)getpid());
	const char *was = sim_world_get(w, kind, key), *rest = line + strlen(key) + 1;

	if ((was && atoll(was) > atoll(rest)) || is_replaced(was, fields_from(line, RUN)))
		return;
	bool is_new = !was || atoll(was) < atoll(rest);

	if (str_starts(fields_from(line, STATE), "open") || !strcmp(key, n->intent_key)) {
		str_put(n->intent_key, sizeof n->intent_key, key);
		sim_world_set(w, "attended", key, pid);
	}
	if (!is_new)
		return;
	sim_world_set(w, kind, key, rest);
	sim_world_put(w, "unbooted", key, true);
	sim_world_save(w);
}

static void
records_settle(struct sim_world *w, const char *kind)
{
	size_t at = 0;

	for (const char *line; (line = sim_world_next(w, kind, &at));) {
		const char *state = strstr(line, "\topen\tapply\t");

		if (!state)
			continue;
		CLEANUP(freep) char *key = first_field(line);
		CLEANUP(freep) char *rest = xasprintf("%lld\tclosed%s", atoll(line + strlen(key)),
						      state + strlen("\topen"));

		sim_world_set(w, kind, key, rest);
	}
}

bool
simintent_refuses(struct exec *e)
{
	CLEANUP(freep) char *kind = xasprintf("intent\t%s", e->on->name);
	CLEAN_STR line = STR_INIT(LINE_BYTES);

	for (const char *at = e->req.script; call_next(&at, "\nintent_require '", &line);) {
		CLEANUP(freep) char *key = xstrndup(line.s, strcspn(line.s, " "));
		const char *stored = sim_world_get(&e->on->sim->world, kind, key);

		if (!is_replaced(stored, line.s + strlen(key) + 1))
			continue;
		CLEANUP(freep) char *owner = first_field(fields_from(stored, OWNER - 1));
		CLEANUP(freep) char *command = first_field(fields_from(stored, COMMAND - 1));

		exec_say(e, "@%s ended\t%s\t%s\t%s", e->req.nonce, key, owner, command);
		return true;
	}
	return false;
}

void
simintent_keep(struct exec *e)
{
	CLEANUP(freep) char *kind = xasprintf("intent\t%s", e->on->name);
	CLEAN_STR line = STR_INIT(LINE_BYTES);

	for (const char *at = e->req.script; call_next(&at, "\nintent_keep '", &line);)
		record_keep(e->on, kind, line.s);
	if (!e->req.ntasks && strstr(e->req.script, "\nintents_settle\n"))
		records_settle(&e->on->sim->world, kind);
}

void
simintent_disconnect(struct sim_node *n)
{
	const char *pid = sim_world_get(&n->sim->world, "attended", n->intent_key);

	if (pid && atoll(pid) == getpid())
		sim_world_set(&n->sim->world, "attended", n->intent_key, NULL);
}

void
simintent_boot(struct sim *s, const char *id)
{
	sim_world_put(&s->world, "unbooted", id, false);
}

void
simintent_verb_add(struct str *out, const struct exec *e, const char *id)
{
	CLEANUP(freep) char *kind = xasprintf("intent\t%s", e->on->name);
	const char *line = sim_world_get(&e->on->sim->world, kind, id);
	const char *command = line;

	/* The line lacks the key. This finds the tab before the command. */
	for (int i = 0; command && i < 12; i++)
		command = strchr(command + 1, '\t');
	if (command && !strcmp(e->on->intent_key, id) && strstr(line, "\topen\t"))
		str_addf(out, " %.*s", (int)strcspn(command + 1, " \t"), command + 1);
}

static void
record_tell(struct exec *e, const char *line)
{
	const struct sim_world *w = &e->on->sim->world;
	CLEANUP(freep) char *key = first_field(line);
	const char *pid = sim_world_get(w, "attended", key);
	long long serial = atoll(line + strlen(key));

	ROW(e, "intent\t%s", line);
	if (pid && !kill((pid_t)atoll(pid), 0))
		ROW(e, "intent-sign\t%s\t%lld\tattended", key, serial);
	if (!sim_world_has(w, "unbooted", key))
		ROW(e, "intent-sign\t%s\t%lld\tbooted", key, serial);
}

void
simintent_status(struct exec *e)
{
	const struct sim_world *w = &e->on->sim->world;
	CLEANUP(freep) char *kind = xasprintf("intent\t%s", e->on->name);
	const char *line;

	for (size_t at = 0; (line = sim_world_next(w, kind, &at));)
		record_tell(e, line);
	for (size_t at = 0; (line = sim_world_next(w, "jobresult", &at));)
		if (strstr(line, "\tok\t"))
			ROW(e, "intent-job%s", strchr(line, '\t'));
	if (sim_world_has(w, "outside", e->on->name))
		return; /* it has no LUN mounted */
	for (size_t at = 0; (line = sim_world_next(w, "receipt", &at));)
		ROW(e, "receipt%s", line + strcspn(line, "\t"));
	for (size_t at = 0; (line = sim_world_next(w, "copy", &at));)
		ROW(e, "leftover\t-\t%s", line);
}

/* ---- copies ---- */

void
simintent_job_done(struct sim *s, const char *token, const char *task, const char *folder)
{
	if (!token || !strchr(token, '_'))
		return;
	CLEANUP(freep) char *id = xstrndup(token, strcspn(token, "_"));
	CLEANUP(freep) char *part = xasprintf("%s/restore.part", folder);

	if (word_in("fetch verify put-back commit overwrite", task))
		sim_world_set(&s->world, "copy", part,
			      word_in("commit overwrite", task) ? NULL : id);
	if (word_in("clone create", task))
		sim_world_set(&s->world, "copy", folder, id);
	if (word_in("clone create commit overwrite", task))
		sim_world_set(&s->world, "receipt", folder, id);
}

bool
simintent_discard(struct sim *s, const char *id, bool change)
{
	size_t at = 0;

	for (const char *line; (line = sim_world_next(&s->world, "copy", &at));) {
		CLEANUP(freep) char *path = first_field(line);
		CLEANUP(freep) char *disk = xasprintf("vm.disk(%s)", basename(path));

		if (!str_ends(line, id))
			continue;
		if (change) {
			sim_world_set(&s->world, "copy", path, NULL);
			sim_world_put(&s->world, "fact", disk, false);
		}
		return false;
	}
	return true;
}

static bool
is_windows(const struct sim *s)
{
	return s->model->cluster.platform == PLATFORM_HYPERV;
}

static char *
slashes_mend(const struct sim *s, char *path)
{
	for (char *slash; is_windows(s) && (slash = strchr(path, '/'));)
		*slash = '\\';
	return path;
}

char *
simintent_folder(const struct sim *s, const char *vm)
{
	return slashes_mend(s, xasprintf("%s/%s", s->model->hypervisor.path, vm));
}

bool
simintent_is_same_name(const struct sim *s, const char *a, const char *b)
{
	return !(is_windows(s) ? strcasecmp(a, b) : strcmp(a, b));
}

char *
simintent_copy_find(const struct sim *s, const char *folder)
{
	const char *line;

	for (size_t at = 0; (line = sim_world_next(&s->world, "copy", &at));) {
		CLEANUP(freep) char *path = slashes_mend(s, first_field(line));

		if (simintent_is_same_name(s, path, folder))
			return first_field(line);
	}
	return NULL;
}

void
simintent_defined(struct sim *s, const char *vm)
{
	CLEANUP(freep) char *folder = simintent_folder(s, vm);
	CLEANUP(freep) char *copy = simintent_copy_find(s, folder);

	if (copy)
		sim_world_set(&s->world, "copy", copy, NULL);
}
