/* The memory of the simulated machines. Its file is written whole at the first and the last change
 * of a session. In between, changes are appended: a new line as it is, a removed one behind "-". */
#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include "backends/sim/simworld.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/wall.h"

enum { WORLD_MAX = 256 * 1024 * 1024, LINE_MAX_LEN = 64 * 1024 };

static void world_sync(struct sim_world *w);

static void
job_line_add(const struct sim_job *j, struct str *out)
{
	char **fact;

	str_addf(out, "job\t%s\t%s\t%s\t%s", j->name, j->node, j->key, j->undo ? "undo" : "apply");
	vec_each(fact, &j->gives)
		str_addf(out, "\t%s", *fact);
	str_addc(out, '\n');
}

/* The file knows only the jobs that still run. */
static void
job_line_drop(struct sim_world *w, const struct sim_job *j)
{
	w->as_loaded = false;
	if (w->changes.max && !j->over)
		str_addf(&w->changes, "-job\t%s\n", j->name);
}

/* The pieces of a line, or of its beginning. Look-ups are too many to join them first. */
#define PIECES(...) ((const char *const[]){ __VA_ARGS__, NULL })

/* Like strcmp(), but a line that begins with the pieces is equal; *ret_rest is what follows. */
static int
line_order(const char *line, const char *const *pieces, const char **ret_rest)
{
	for (; *pieces; pieces++)
		for (const char *at = *pieces; *at; at++, line++)
			if (*line != *at)
				return (unsigned char)*line - (unsigned char)*at;
	*ret_rest = line;
	return 0;
}

/* What follows the pieces in line i; NULL if it begins otherwise, or there is no such line. */
static const char *
line_rest(const struct sim_world *w, size_t i, const char *const *pieces)
{
	const char *rest = NULL;

	if (i < w->lines.n)
		line_order(w->lines.at[i], pieces, &rest);
	return rest;
}

/* The first line that begins with the pieces, or the place for it. */
static size_t
world_find(const struct sim_world *w, const char *const *pieces)
{
	size_t low = 0, high = w->lines.n;
	const char *rest;

	while (low < high) {
		size_t mid = (low + high) / 2;

		if (line_order(w->lines.at[mid], pieces, &rest) < 0)
			low = mid + 1;
		else
			high = mid;
	}
	return low;
}

static const char *
world_first(const struct sim_world *w, const char *const *pieces)
{
	return line_rest(w, world_find(w, pieces), pieces);
}

static void
world_line(struct sim_world *w, const char *line, bool there)
{
	/* The lines of a whole file come in order. */
	bool is_last = !w->lines.n || strcmp(w->lines.at[w->lines.n - 1], line) < 0;
	size_t i = is_last ? w->lines.n : world_find(w, PIECES(line));
	bool found = i < w->lines.n && !strcmp(w->lines.at[i], line);

	if (found == there)
		return;
	w->as_loaded = false;
	if (w->changes.max)
		str_addf(&w->changes, "%s%s\n", there ? "" : "-", line);
	if (!there) {
		free(w->lines.at[i]);
		vec_remove(&w->lines, i);
		return;
	}
	vec_push(&w->lines, NULL);
	memmove(w->lines.at + i + 1, w->lines.at + i, (w->lines.n - 1 - i) * sizeof *w->lines.at);
	w->lines.at[i] = xstrdup(line);
}

bool
sim_world_has(const struct sim_world *w, const char *kind, const char *text)
{
	const char *rest = world_first(w, PIECES(kind, "\t", text));

	return rest && !*rest;
}

void
sim_world_put(struct sim_world *w, const char *kind, const char *text, bool there)
{
	CLEAN_STR line = STR_INIT(LINE_MAX_LEN);

	str_addf(&line, "%s\t%s", kind, text);
	world_line(w, str_text(&line), there);
}

/* What stands behind "KIND NAME "; NULL when there is no such line. */
static const char *
world_rest(const struct sim_world *w, const char *kind, const char *name)
{
	return world_first(w, PIECES(kind, "\t", name, "\t"));
}

static unsigned
world_count(const struct sim_world *w, const char *kind, const char *name)
{
	const char *count = world_rest(w, kind, name);

	return count ? (unsigned)strtoul(count, NULL, 10) : 0;
}

static void
world_count_up(struct sim_world *w, const char *kind, const char *name)
{
	CLEAN_STR line = STR_INIT(LINE_MAX_LEN);
	unsigned count = world_count(w, kind, name);

	str_addf(&line, "%s\t%s\t%u", kind, name, count);
	world_line(w, str_text(&line), false);
	str_clear(&line);
	str_addf(&line, "%s\t%s\t%u", kind, name, count + 1);
	world_line(w, str_text(&line), true);
}

unsigned
sim_world_boots(const struct sim_world *w, const char *node)
{
	return world_count(w, "boot", node);
}

const char *
sim_world_owner(const struct sim_world *w, const char *object)
{
	return world_rest(w, "owner", object);
}

/* "KIND NAME TEXT" instead of what stood behind that name before. */
static void
world_set(struct sim_world *w, const char *kind, const char *name, const char *text)
{
	const char *before = world_rest(w, kind, name);
	CLEAN_STR line = STR_INIT(LINE_MAX_LEN);

	if (before) {
		str_addf(&line, "%s\t%s\t%s", kind, name, before);
		world_line(w, str_text(&line), false);
		str_clear(&line);
	}
	str_addf(&line, "%s\t%s\t%s", kind, name, text);
	world_line(w, str_text(&line), true);
}

const char *
sim_world_get(const struct sim_world *w, const char *kind, const char *name)
{
	return world_rest(w, kind, name);
}

void
sim_world_set(struct sim_world *w, const char *kind, const char *name, const char *text)
{
	CLEAN_STR line = STR_INIT(LINE_MAX_LEN);

	world_set(w, kind, name, text ? text : "");
	str_addf(&line, "%s\t%s\t", kind, name);
	world_line(w, str_text(&line), text && !*text);
}

static const char *
world_next(const struct sim_world *w, const char *kind, const char *start, size_t *at)
{
	const char *const *pieces = PIECES(kind, "\t", start);

	if (!*at)
		*at = world_find(w, pieces);
	return line_rest(w, *at, pieces) ? w->lines.at[(*at)++] + strlen(kind) + 1 : NULL;
}

const char *
sim_world_next(const struct sim_world *w, const char *kind, size_t *at)
{
	return world_next(w, kind, "", at);
}

const char *
sim_world_next_fact(const struct sim_world *w, const char *start, size_t *at)
{
	return world_next(w, "fact", start, at);
}

void
sim_world_own(struct sim_world *w, const char *object, const char *node)
{
	CLEANUP(freep) char *now = xasprintf("%lld", (long long)wall_now());

	world_set(w, "owner", object, node);
	world_set(w, "since", object, now);
	if (world_rest(w, "tracked", object))
		world_set(w, "tracked", object, "ended");
	world_sync(w);
}

const char *
sim_world_setting(const struct sim_world *w, const char *key)
{
	return world_rest(w, "setting", key);
}

void
sim_world_set_for(struct sim_world *w, const char *key, const char *setting)
{
	const char *before = sim_world_setting(w, key);

	if (before && strcmp(before, setting) != 0)
		sim_world_put(w, "done", key, false);
	world_set(w, "setting", key, setting);
}

void
sim_world_boot(struct sim_world *w, const char *node)
{
	world_count_up(w, "boot", node);
	for (size_t i = w->jobs.n; i-- > 0;)
		if (!strcmp(w->jobs.at[i]->node, node))
			sim_world_job_drop(w, w->jobs.at[i]);
	world_sync(w);
}

bool
sim_world_needs_hold(const struct sim_world *w, const struct task *t)
{
	struct arena *a = arena_new();
	const struct fact_ref *f;
	bool hold = true;

	vec_each(f, &t->step->needs) {
		/* Nothing fails for lack of a test, and --proofs=later runs the tests last. */
		bool optional = f->all || str_ends(f->name, ".proven");
		bool unprobed = t->lun && *t->lun->wwid && !strcmp(f->name, "lun.probed");
		const char *text = optional || unprobed ? NULL : task_fact(a, f, t);

		if (text && !strchr(text, '*') && !sim_world_has(w, "fact", text))
			hold = false;
	}
	arena_free(a);
	return hold;
}

/* ---- jobs ---- */

struct sim_job *
sim_world_job(const struct sim_world *w, const char *name)
{
	uint64_t hash = hash64(name, strlen(name));
	struct sim_job **j;

	vec_each(j, &w->jobs)
		if ((*j)->hash == hash && !strcmp((*j)->name, name))
			return *j;
	return NULL;
}

static struct sim_job *
job_new(struct sim_world *w, const char *name, const char *node, const char *key, bool undo)
{
	struct sim_job *j = xcalloc(1, sizeof *j);

	j->name = xstrdup(name);
	j->hash = hash64(name, strlen(name));
	j->node = xstrdup(node);
	j->key = xstrdup(key);
	j->undo = undo;
	vec_push(&w->jobs, j);
	return j;
}

struct sim_job *
sim_world_job_add(struct sim_world *w, const char *name, const char *node, const struct task *t,
		  bool undo)
{
	struct sim_job *j = job_new(w, name, node, t->key, undo);
	CLEAN_STR started = STR_INIT(LINE_MAX_LEN);
	char **fact;

	j->followed = true;
	str_addf(&started, "%s\t%s", undo ? "undo" : "apply", t->key);
	world_count_up(w, "started", str_text(&started));
	vec_each(fact, &t->gives)
		vec_push(&j->gives, xstrdup(*fact));
	if (w->appending)
		job_line_add(j, &w->changes);
	world_sync(w);
	return j;
}

void
sim_world_job_end(struct sim_world *w, struct sim_job *j, int code)
{
	char **fact;

	job_line_drop(w, j);
	j->over = true;
	j->code = code;
	if (code == 0) {
		sim_world_put(w, "done", j->key, !j->undo);
		vec_each(fact, &j->gives)
			sim_world_put(w, "fact", *fact, !j->undo);
	}
	world_sync(w);
}

void
sim_world_job_drop(struct sim_world *w, struct sim_job *j)
{
	char **fact;

	job_line_drop(w, j);
	for (size_t i = w->jobs.n; i-- > 0;)
		if (w->jobs.at[i] == j) {
			vec_remove(&w->jobs, i);
			break;
		}
	vec_each(fact, &j->gives)
		free(*fact);
	vec_free(&j->gives);
	free(j->name);
	free(j->node);
	free(j->key);
	free(j);
}

/* ---- the file ---- */

/* "job NAME NODE KEY undo|apply FACT…", tab-separated: it was running when the console ended. */
static bool
world_load_job(struct sim_world *w, char *rest)
{
	const char *name = strsep(&rest, "\t"), *node = strsep(&rest, "\t"),
		   *key = strsep(&rest, "\t"), *verb = strsep(&rest, "\t"), *fact;
	struct sim_job *j;

	if (!name || !node || !key || !verb)
		return false;
	if (sim_world_job(w, name))
		return true;
	j = job_new(w, name, node, key, !strcmp(verb, "undo"));
	while ((fact = strsep(&rest, "\t")))
		vec_push(&j->gives, xstrdup(fact));
	return true;
}

static bool
world_load_line(struct sim_world *w, char *line)
{
	static const char *const kinds[] = { "done\t",  "fact\t",  "boot\t",
					     "drill\t", "owner\t", "started\t", "since\t",
					     "setting\t", "standby\t", "stopped\t",
					     "down\t", "outside\t", "halted\t",
					     "alone\t", "poweroff\t", "home\t", "prepared\t",
					     "cd\t", "iso\t", "vmbackup\t", "drilled\t",
					     "jobfails\t", "jobresult\t", "vmsection\t",
					     "jobread\t", "tracked\t", "inpieces\t",
					     "replaced\t", "outcome\t", "repository\t",
					     "intent\t", "attended\t", "unbooted\t",
					     "copy\t", "receipt\t", "bootdue\t",
					     "snapshot\t", "program\t", "stalls\t", "waits\t",
					     "version\t", "memory\t", "event\t",
					     "mark\t", "row\t", "applied\t", "booted\t",
					     "unreachable\t", "guest\t", "paused\t", "lost\t",
					     "had\t", "mute\t", "panics\t", "uses\t",
					     "unplugged\t", "cut\t", "hypervisor\t", "free\t",
					     "reports\t", "diskless\t", "slow\t", "dies\t",
					     "crashed\t", "lunfile\t", "booting\t", "unserved\t",
					     "export\t", "image\t", NULL };
	bool there = *line != '-';

	if (str_starts(line, "-job\t")) {
		struct sim_job *j = sim_world_job(w, line + 5);

		if (j && !j->followed)
			sim_world_job_drop(w, j);
		return true;
	}
	if (str_starts(line, "job\t"))
		return world_load_job(w, line + 4);
	for (size_t i = 0; kinds[i]; i++)
		if (str_starts(line + !there, kinds[i])) {
			world_line(w, line + !there, there);
			return true;
		}
	return false;
}

static int
world_read(struct sim_world *w, struct err *err)
{
	CLEAN_STR text = STR_INIT(WORLD_MAX);
	char *rest, *line;
	int number = 0, code;

	stat(w->path, &w->seen);
	code = file_read(w->path, &text, err);
	if (code == -ENOENT)
		return err->code = 0;
	if (code)
		return code;
	for (rest = text.s; rest && (line = strsep(&rest, "\n"));) {
		number++;
		if (!*line)
			continue;
		if (!world_load_line(w, line)) {
			err_set(err, E_INPUT, _("%s:%d: invalid line in the simulation's state "
						"file"),
				w->path,
				number);
			err_hint(err, _("Delete the file to reset the simulated machines."));
			return E_INPUT;
		}
	}
	return 0;
}

int
sim_world_load(struct sim_world *w, struct err *err)
{
	if (!w->path)
		return 0;
	int code = world_read(w, err);

	w->as_loaded = true;
	w->changes = STR_INIT(WORLD_MAX);
	return code;
}

static void
world_append_end(struct sim_world *w)
{
	if (w->appending)
		close(w->fd);
	w->appending = false;
}

static bool
world_is_stale(const struct sim_world *w)
{
	struct stat st;

	return w->path && !stat(w->path, &st) &&
	       (st.st_ino != w->seen.st_ino || st.st_size != w->seen.st_size ||
		st.st_mtim.tv_sec != w->seen.st_mtim.tv_sec ||
		st.st_mtim.tv_nsec != w->seen.st_mtim.tv_nsec);
}

void
sim_world_refresh(struct sim_world *w)
{
	if (!world_is_stale(w))
		return;
	CLEAN_STR unsaved = w->changes;
	struct err ignored = { 0 };

	w->changes = (struct str){ 0 };
	world_append_end(w);
	while (w->lines.n)
		free(w->lines.at[--w->lines.n]);
	for (size_t i = w->jobs.n; i-- > 0;)
		if (!w->jobs.at[i]->followed)
			sim_world_job_drop(w, w->jobs.at[i]);
	sim_world_load(w, &ignored);
	w->as_loaded = !unsaved.len;
	for (char *rest = unsaved.s, *line; (line = strsep(&rest, "\n"));)
		world_load_line(w, line);
}

static void
world_write(struct sim_world *w)
{
	CLEAN_STR text = STR_INIT(WORLD_MAX);
	struct sim_job **j;
	char **line;

	sim_world_refresh(w);
	world_append_end(w);
	if (!w->path || w->as_loaded)
		return;
	vec_each(line, &w->lines) {
		str_add(&text, *line);
		str_addc(&text, '\n');
	}
	vec_each(j, &w->jobs)
		if (!(*j)->over)
			job_line_add(*j, &text);
	/* A world that cannot be kept is still a world: the next start finds it as it was. */
	if (file_write(w->path, str_text(&text), text.len, 0600, NULL))
		return;
	w->fd = open(w->path, O_WRONLY | O_APPEND | O_CLOEXEC);
	w->appending = w->fd >= 0;
	fstat(w->fd, &w->seen);
	w->seen.st_size = (off_t)text.len; /* a test may have appended a line already */
	str_clear(&w->changes);
}

/* False if another session has changed the file, or the disk is full. No half line stays. */
static bool
world_append(struct sim_world *w)
{
	struct stat st;

	if (!w->appending || fstat(w->fd, &st) || !st.st_nlink || world_is_stale(w))
		return false;
	if (write(w->fd, str_text(&w->changes), w->changes.len) != (ssize_t)w->changes.len) {
		(void)!ftruncate(w->fd, st.st_size);
		return false;
	}
	fstat(w->fd, &w->seen);
	str_clear(&w->changes);
	return true;
}

/* Without the lock on the folder, two commands could overwrite each other's changes. */
static void
world_store(struct sim_world *w, bool whole)
{
	CLEANUP(freep) char *path = w->path ? xstrdup(w->path) : NULL;
	int lock = path ? open(dirname(path), O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;

	if (lock >= 0)
		flock(lock, LOCK_EX);
	if (whole || !world_append(w))
		world_write(w);
	if (lock >= 0)
		close(lock);
}

void
sim_world_save(struct sim_world *w)
{
	world_store(w, true);
}

static void
world_sync(struct sim_world *w)
{
	world_store(w, false);
}

void
sim_world_done(struct sim_world *w)
{
	char **line;

	world_append_end(w);
	while (w->jobs.n)
		sim_world_job_drop(w, w->jobs.at[w->jobs.n - 1]);
	str_done(&w->changes);
	vec_free(&w->jobs);
	vec_each(line, &w->lines)
		free(*line);
	vec_free(&w->lines);
}
