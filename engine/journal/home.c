/* State folders are called "TITLE-HASH/WORLD", the hash being that of the path by which a cluster was
 * opened first. What counts is the record in it. */
#include "engine/journal/home.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include "base/paths.h"
#include "base/str.h"
#include "base/vec.h"
#include "engine/journal/homeupgrade.h"

enum { RECORD_BYTES = 64 * 1024, FILES_MAX = 9, PINS_BYTES = 1 << 20 };

/* A cluster file that was opened; the time it was written tells whether another one is it, moved. */
struct known_file {
	char *path;
	long long written; /* ns */
};

struct record {
	char *folder; /* …/clusters/TITLE-HASH/WORLD */
	char title[HOST_SIZE], address[ADDR_SIZE];
	char platform[16]; /* empty = unknown */
	VEC(struct known_file) files; /* newest first */
	bool example; /* the program's own: everybody begins there */
	long long used; /* when its journal was written, ns; 0 = there is none */
};

struct records {
	VEC(struct record) list;
};

/* When a file was written, in ns; 0 = it is not there. */
static long long
written_at(const char *path)
{
	struct stat st;
	return stat(path, &st) ? 0 : st.st_mtim.tv_sec * 1000000000LL + st.st_mtim.tv_nsec;
}

static char *
path_real(const char *path)
{
	char *real = realpath(path, NULL);
	return real ? real : xstrdup(path);
}

static void
title_of(const struct model *m, char title[HOST_SIZE])
{
	model_title(m, title);
	for (char *c = title; *c; c++)
		if (!isalnum((unsigned char)*c) && *c != '.' && *c != '-')
			*c = '_';
}

char *
home_folder_name(const char *title, const char *real)
{
	return xasprintf("%s-%08x", title, (unsigned)hash64(real, strlen(real)));
}

static bool
is_example(const char *real)
{
	CLEANUP(freep) char *examples = paths_data("etc/tutorial.ini");
	CLEANUP(freep) char *first = path_real(examples);
	return !strncmp(real, first, (size_t)(strrchr(first, '/') - first) + 1);
}

/* An exercise's lab VMs have the tutorial's name and address, but are not the account's own lab. */
static bool
has_own_history(const char *real, enum world world)
{
	if (world != WORLD_LAB)
		return world == WORLD_SIMULATED && is_example(real);
	CLEANUP(freep) char *state = paths_state_name();
	CLEANUP(freep) char *folder = xasprintf("%s/exercises", state ? state : "");
	CLEANUP(freep) char *exercises = path_real(folder);

	return str_starts(real, exercises) && real[strlen(exercises)] == '/';
}

/* ---- records ---- */

static void
record_line(struct record *r, const char *line)
{
	int n = 0;
	long long written;
	if (str_starts(line, "title "))
		str_put(r->title, sizeof r->title, line + 6);
	else if (str_starts(line, "address "))
		str_put(r->address, sizeof r->address, line + 8);
	else if (str_starts(line, "platform "))
		str_put(r->platform, sizeof r->platform, line + 9);
	else if (!strcmp(line, "example"))
		r->example = true;
	else if (sscanf(line, "file %lld %n", &written, &n) == 1 && n && r->files.n < FILES_MAX)
		vec_push(&r->files, ((struct known_file){ xstrdup(line + n), written }));
}

static void
record_read(struct record *r)
{
	CLEANUP(freep) char *path = xasprintf("%s/cluster", r->folder);
	CLEANUP(freep) char *journal = xasprintf("%s/journal.db", r->folder);
	CLEAN_STR text = STR_INIT(RECORD_BYTES);
	r->used = written_at(journal);
	file_read(path, &text, NULL);
	for (char *rest = text.len ? text.s : NULL, *line; rest && (line = strsep(&rest, "\n"));)
		record_line(r, line);
}

static void
record_done(struct record *r)
{
	for (size_t i = 0; i < r->files.n; i++)
		free(r->files.at[i].path);
	vec_free(&r->files);
	free(r->folder);
}

static void
records_done(struct records *all)
{
	for (size_t i = 0; i < all->list.n; i++)
		record_done(&all->list.at[i]);
	vec_free(&all->list);
}

static void
records_read(struct records *all, const char *clusters, enum world world)
{
	char **names = dir_list(clusters, NULL);
	for (size_t i = 0; names && names[i]; i++) {
		struct record r = { .folder = xasprintf("%s/%s/%s", clusters, names[i], world_id(world)) };
		record_read(&r);
		if (r.used)
			vec_push(&all->list, r);
		else
			record_done(&r);
	}
	dir_list_free(names);
}

static const struct known_file *
record_file(const struct record *r, const char *real)
{
	const struct known_file *f;
	vec_each(f, &r->files)
		if (!strcmp(f->path, real))
			return f;
	return NULL;
}

static bool
file_was_moved(const struct known_file *f, const char *to)
{
	return access(f->path, F_OK) && f->written == written_at(to);
}

static const char *
platform_of(const struct model *m)
{
	return m->cluster.platform == PLATFORM_LINUX ? "linux" : "hyperv";
}

static bool
has_other_platform(const struct record *r, const struct model *m)
{
	return *r->platform && strcmp(r->platform, platform_of(m)) != 0;
}

/* A file whose platform has changed gets a second folder, and so other simulated machines. */
static char *
simulated_name(const struct model *m, const char *title, const char *real)
{
	CLEANUP(freep) char *state = paths_state_name(), *first = home_folder_name(title, real);
	CLEANUP(record_done) struct record r = {
		.folder = xasprintf("%s/clusters/%s/simulated", state ? state : "", first),
	};

	record_read(&r);
	return has_other_platform(&r, m) ? xasprintf("%s-%s", first, platform_of(m))
					 : xstrdup(first);
}

/* A new name for the cluster or its domain leaves the file its simulated machines. */
static void
machines_follow_rename(struct home *h, const struct records *all, const struct model *m,
		       const char *real)
{
	const struct record *r, *found = NULL;

	vec_each(r, &all->list) {
		if (!strcmp(r->folder, h->machines))
			return;
		if (r->files.n && !strcmp(r->files.at[0].path, real) &&
		    !strcmp(r->platform, platform_of(m)) &&
		    !strcmp(r->address, m->cluster.address) && (!found || r->used > found->used))
			found = r;
	}
	if (!found)
		return;
	free(h->machines);
	free(h->pins);
	h->machines = xstrdup(found->folder);
	h->pins = xasprintf("%s/pins", h->machines);
}

/* ---- whose history ---- */

struct search {
	const struct records *all;
	const struct model *m;
	enum world world;
	char title[HOST_SIZE];
	const char *real, *own; /* own: the folder that has its name from this path */
	bool example;
};

static bool
same_cluster(const struct search *s, const struct record *r)
{
	return !strcmp(r->title, s->title) && !strcmp(r->address, s->m->cluster.address);
}

/* True if the file was opened with this history, under its present name or before a move. */
static bool
had_machines(const struct search *s, const struct record *r)
{
	const struct known_file *f;
	vec_each(f, &r->files)
		if (!strcmp(f->path, s->real) || file_was_moved(f, s->real))
			return true;
	return false;
}

/* How surely this is the history we look for; 0 = it is not. */
static int
record_rank(const struct search *s, const struct record *r)
{
	bool own = !strcmp(r->folder, s->own);

	if (own && same_cluster(s, r))
		return 5;
	if (s->example || r->example)
		return own;
	if (s->world == WORLD_SIMULATED)
		return own ? 5 : 2 * (had_machines(s, r) && !has_other_platform(r, s->m));
	if (same_cluster(s, r))
		return record_file(r, s->real) ? 4 : 3;
	/* renamed, or its address was changed: one of both still holds */
	if (record_file(r, s->real) &&
	    (!strcmp(r->title, s->title) || !strcmp(r->address, s->m->cluster.address)))
		return 2;
	return own ? 2 : 0;
}

static const struct record *
record_choose(const struct search *s)
{
	const struct record *r, *best = NULL;
	int rank = 0;
	vec_each(r, &s->all->list) {
		int its = record_rank(s, r);
		if (its > rank || (its && its == rank && r->used > best->used)) {
			best = r;
			rank = its;
		}
	}
	return best;
}

static char *
pins_path(const struct home *h, const char *path, enum world world, struct err *err)
{
	if (world == WORLD_REAL)
		return xasprintf("%s.pins", path);
	if (world == WORLD_SIMULATED)
		return xasprintf("%s/pins", h->machines);
	CLEANUP(freep) char *folder = paths_lab(err);
	return folder ? xasprintf("%s/pins", folder) : NULL;
}

/* h->machines is set. */
static void
home_choose(struct home *h, const struct model *m, const char *path, enum world world,
	    const char *clusters)
{
	struct records all = { 0 };
	CLEANUP(freep) char *real = path_real(path);
	struct search s = { .all = &all, .m = m, .world = world, .real = real };

	title_of(m, s.title);
	s.example = has_own_history(real, world);
	home_upgrade_record(h->machines, s.title, m, world);
	records_read(&all, clusters, world);
	if (world == WORLD_SIMULATED && !s.example)
		machines_follow_rename(h, &all, m, real);
	s.own = h->machines;
	const struct record *r = record_choose(&s);
	if (r && world == WORLD_SIMULATED && strcmp(r->folder, h->machines) != 0) {
		h->inherited = xstrdup(r->folder);
		r = NULL;
	}
	h->folder = xstrdup(r ? r->folder : h->machines);
	h->known = r && (record_file(r, real) || !strcmp(r->folder, h->machines));
	if (r && !h->known)
		h->before = xstrdup(r->files.n ? r->files.at[0].path : "");
	records_done(&all);
	home_upgrade_notified(h->folder, path, world);
	home_upgrade_baseline(h->folder, path, world);
}

/* The folder that has its name from this path, below the state folder. */
static char *
own_name(const struct model *m, const char *path, enum world world)
{
	CLEANUP(freep) char *real = path_real(path);
	char title[HOST_SIZE];

	title_of(m, title);
	CLEANUP(freep) char *name = world == WORLD_SIMULATED ? simulated_name(m, title, real)
							     : home_folder_name(title, real);

	return xasprintf("clusters/%s/%s", name, world_id(world));
}

int
home_find(struct home *h, const struct model *m, const char *path, enum world world, struct err *err)
{
	CLEANUP(freep) char *below = own_name(m, path, world);
	CLEANUP(freep) char *clusters = paths_state("clusters", err);

	*h = (struct home){ .machines = clusters ? paths_state(below, err) : NULL };
	h->pins = h->machines ? pins_path(h, path, world, err) : NULL;
	if (!h->pins)
		return err->code;
	home_choose(h, m, path, world, clusters);
	return 0;
}

bool
home_peek(struct home *h, const struct model *m, const char *path, enum world world)
{
	CLEANUP(freep) char *state = paths_state_name(), *below = own_name(m, path, world);

	*h = (struct home){ 0 };
	if (!state)
		return false;
	CLEANUP(freep) char *clusters = xasprintf("%s/clusters", state);

	if (access(clusters, F_OK) && errno == ENOENT)
		return false;
	h->machines = xasprintf("%s/%s", state, below);
	home_choose(h, m, path, world, clusters);
	return true;
}

char *
home_notified_path(const char *file, enum world world, struct err *err)
{
	CLEANUP(freep) char *folder = paths_state("notified", err), *here = getcwd(NULL, 0);
	CLEANUP(freep) char *whole = *file == '/' || !here ? xstrdup(file)
							   : xasprintf("%s/%s", here, file);

	if (!folder)
		return NULL;
	return xasprintf("%s/%s-%016llx", folder, world_id(world),
			 (unsigned long long)hash64(whole, strlen(whole)));
}

/* ---- what comes along ---- */

static void
file_copy(const char *from, const char *to)
{
	CLEAN_STR text = STR_INIT(PINS_BYTES), there = STR_INIT(PINS_BYTES);
	if (file_read(from, &text, NULL))
		return;
	if (file_read(to, &there, NULL) || strcmp(str_text(&text), str_text(&there)) != 0)
		file_write(to, str_text(&text), text.len, 0600, NULL);
}

void
home_keep_pins(const struct home *h)
{
	CLEANUP(freep) char *copy = xasprintf("%s/pins", h->folder);
	if (h->pins && str_ends(h->pins, ".pins"))
		file_copy(h->pins, copy);
}

/* A file that is new to the cluster finds its pins beside the one before it, or their copy. */
static void
pins_bring(struct home *h, const struct record *r)
{
	CLEANUP(freep) char *copy = xasprintf("%s/pins", h->folder);
	for (size_t i = 0; i < r->files.n && access(h->pins, F_OK); i++) {
		CLEANUP(freep) char *beside = xasprintf("%s.pins", r->files.at[i].path);
		file_copy(beside, h->pins);
	}
	if (access(h->pins, F_OK))
		file_copy(copy, h->pins);
}

/* Simulated machines go with a file that was moved; a copy of it has its own. */
static void
machines_bring(struct home *h, const struct record *r, const struct model *m, const char *title,
	       const char *real)
{
	static const char *const kept[] = { "machines", "pins" };
	CLEANUP(freep) char *here = xasprintf("%s/machines", h->machines);
	CLEANUP(freep) char *clusters = paths_state("clusters", NULL);
	for (size_t i = 0; clusters && i < r->files.n && access(here, F_OK); i++) {
		const struct known_file *f = &r->files.at[i];
		if (!file_was_moved(f, real))
			continue;
		CLEANUP(freep) char *name = simulated_name(m, title, f->path);
		for (size_t k = 0; k < sizeof kept / sizeof *kept; k++) {
			CLEANUP(freep) char *from = xasprintf("%s/%s/simulated/%s", clusters, name, kept[k]);
			CLEANUP(freep) char *to = xasprintf("%s/%s", h->machines, kept[k]);
			CLEANUP(freep) char *renamed = xasprintf("%s/%s", r->folder, kept[k]);
			if (rename(from, to))
				(void)rename(renamed, to);
		}
	}
}

static void
record_write(const struct home *h, const struct record *r, const struct model *m, const char *title,
	     const char *real, bool example)
{
	CLEAN_STR out = STR_INIT(RECORD_BYTES);
	CLEANUP(freep) char *path = xasprintf("%s/cluster", h->folder);
	CLEAN_STR there = STR_INIT(RECORD_BYTES);
	str_addf(&out, "title %s\naddress %s\n%s", title, m->cluster.address, example ? "example\n" : "");
	str_addf(&out, "platform %s\n", platform_of(m));
	if (!strchr(real, '\n'))
		str_addf(&out, "file %lld %s\n", written_at(real), real);
	for (size_t i = 0; i < r->files.n && i + 1 < FILES_MAX; i++)
		if (strcmp(r->files.at[i].path, real) != 0)
			str_addf(&out, "file %lld %s\n", r->files.at[i].written, r->files.at[i].path);
	if (!out.cut && (file_read(path, &there, NULL) || strcmp(str_text(&there), str_text(&out)) != 0))
		file_write(path, str_text(&out), out.len, 0600, NULL);
}

void
home_take(struct home *h, const struct model *m, const char *path, enum world world)
{
	CLEANUP(freep) char *real = path_real(path);
	struct record r = { .folder = xstrdup(h->inherited ? h->inherited : h->folder) };
	char title[HOST_SIZE];
	title_of(m, title);
	record_read(&r);
	if (world == WORLD_REAL && !h->known)
		pins_bring(h, &r);
	if (world == WORLD_SIMULATED)
		machines_bring(h, &r, m, title, real);
	const struct record none = { 0 };
	record_write(h, h->inherited ? &none : &r, m, title, real, has_own_history(real, world));
	home_keep_pins(h);
	record_done(&r);
}

void
home_done(struct home *h)
{
	free(h->folder);
	free(h->machines);
	free(h->pins);
	free(h->before);
	free(h->inherited);
	*h = (struct home){ 0 };
}
