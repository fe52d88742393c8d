/* The history of a cluster is found by what the cluster is. What an earlier version wrote (tests/support/kept:
 * cluster file, journal and pins, untouched since) is read whole and goes on. */
#include "tests/support/clusterfile.h"

#include <ftw.h>
#include <stdio.h>
#include <sys/stat.h>

#include "engine/journal/home.h"
#include "engine/journal/journal.h"
#include "engine/plan/values.h"

static char state[] = "/tmp/unit-home-XXXXXX";

static char *
kept(const char *name)
{
	const char *top = getenv("top_srcdir");

	return xasprintf("%s/tests/support/kept/%s", top ? top : ".", name);
}

static char *
at(const char *name)
{
	return xasprintf("%s/%s", state, name);
}

static void
copy(const char *from, const char *to)
{
	CLEAN_STR text = STR_INIT(1 << 20);
	CLEANUP(freep) char *dir = xstrndup(to, (size_t)(strrchr(to, '/') - to));

	assert_int_equal(file_read(from, &text, NULL), 0);
	assert_int_equal(dir_make(dir, 0700, NULL), 0);
	assert_int_equal(file_write(to, text.s, text.len, 0600, NULL), 0);
}

/* A cluster file of this name with this address. */
static char *
cluster_file(const char *name, const char *address)
{
	CLEANUP(freep) char *from = kept("cluster.ini");
	CLEAN_STR text = STR_INIT(1 << 16), out = STR_INIT(1 << 16);
	char *path = at(name);
	const char *line;

	assert_int_equal(file_read(from, &text, NULL), 0);
	line = strstr(str_text(&text), "\naddress = ");
	assert_non_null(line);
	str_addn(&out, text.s, (size_t)(line - text.s));
	str_addf(&out, "\naddress = %s", address);
	str_add(&out, line + 1 + strcspn(line + 1, "\n"));
	copy(from, path);
	assert_int_equal(file_write(path, out.s, out.len, 0600, NULL), 0);
	return path;
}

/* Opens the cluster as every front end does; what was found is the caller's. */
static void
enter(struct home *h, const char *path, enum world world)
{
	struct err err = { 0 };
	struct model m;

	said_clear();
	model_init(&m);
	inventory_read(&m, path, on_note, NULL);
	if (home_find(h, &m, path, world, &err))
		fail_msg("%s", err.what);
	home_take(h, &m, path, world);
	model_done(&m);
}

/* A journal, so that there is a history. */
static void
write_history(const struct home *h)
{
	CLEANUP(freep) char *path = xasprintf("%s/journal.db", h->folder);
	CLEANUP(freep) char *from = kept("journal.db");

	copy(from, path);
}

/* ---- what was written by an earlier version ---- */

/* Its state folder had its name from the path alone. */
static char *
old_folder(const char *path, const char *world)
{
	CLEANUP(freep) char *real = realpath(path, NULL);

	return xasprintf("%s/bascule/clusters/cluster-1.cluster.lan-%08x/%s", state,
			 (unsigned)hash64(real, strlen(real)), world);
}

struct seen {
	size_t runs, tasks, bytes;
};

static int
see_output(void *ctx, int stream, const char *data, size_t n, uint64_t gap)
{
	struct seen *s = ctx;

	(void)stream;
	(void)data;
	assert_int_equal(gap, 0);
	s->bytes += n;
	return 0;
}

static struct journal *reading;

static int
see_task(void *ctx, const struct journal_task *t)
{
	struct seen *s = ctx;

	assert_true(!strcmp(t->state, "ok") || !strcmp(t->state, "changed"));
	assert_int_equal(journal_output(reading, t->run, t->key, see_output, s, NULL), 0);
	s->tasks++;
	return 0;
}

static int
see_run(void *ctx, const struct journal_run *r)
{
	struct seen *s = ctx;

	assert_string_equal(r->world, "simulated");
	assert_string_equal(r->mode, s->runs ? "apply" : "check");
	assert_int_equal(r->code, 0);
	assert_true(r->ended >= r->began && r->tasks);
	s->runs++;
	return 0;
}

static void
test_earlier_versions_journal(void **ignored)
{
	CLEANUP(freep) char *path = cluster_file("mine.ini", "192.168.1.109");
	CLEANUP(freep) char *folder_then = old_folder(path, "simulated");
	CLEANUP(freep) char *journal = xasprintf("%s/journal.db", folder_then);
	CLEANUP(freep) char *pins = xasprintf("%s/pins", folder_then);
	CLEANUP(freep) char *journal_kept = kept("journal.db");
	CLEANUP(freep) char *pins_kept = kept("pins");
	struct values *v = values_new();
	struct loop *l = loop_new();
	struct err err = { 0 };
	struct seen seen = { 0 };
	struct home h;

	(void)ignored;
	copy(journal_kept, journal);
	copy(pins_kept, pins);
	enter(&h, path, WORLD_SIMULATED);
	assert_string_equal(h.folder, folder_then);
	assert_string_equal(h.pins, pins);
	assert_null(h.before);
	assert_int_equal(values_load_pins(v, h.pins, &err), 0);
	assert_string_equal(values_get(v, "lun.wwid(vm)"), "60014057f58e9643ea02ac1");
	assert_string_equal(values_get(v, "lun.fsuuid(quorum)"), "574789e764ce112d");
	reading = journal_open(l, journal, &err);
	assert_non_null(reading);
	assert_int_equal(journal_runs(reading, see_run, &seen, &err), 0);
	assert_int_equal(seen.runs, 3);
	for (int64_t run = 1; run <= 3; run++)
		assert_int_equal(journal_tasks(reading, run, see_task, &seen, &err), 0);
	assert_int_equal(seen.tasks, 113);
	assert_true(seen.bytes > 0);
	journal_close(reading);
	loop_free(l);
	values_free(v);
	home_done(&h);
}

/* A folder of 0.1.0 has no record, and its name comes from the file's former path. */
static void
test_earlier_versions_moved_file(void **ignored)
{
	CLEANUP(freep) char *first = cluster_file("old/a.ini", "192.168.1.80");
	CLEANUP(freep) char *second = cluster_file("old/b.ini", "192.168.1.81");
	CLEANUP(freep) char *moved = at("old/moved.ini"), *from = kept("journal.db");
	CLEANUP(freep) char *old = old_folder(first, "lab"), *other = old_folder(second, "lab");
	CLEANUP(freep) char *journal = xasprintf("%s/journal.db", old);
	CLEANUP(freep) char *other_journal = xasprintf("%s/journal.db", other);
	struct home h;

	(void)ignored;
	copy(from, journal);
	copy(from, other_journal);
	assert_int_equal(rename(first, moved), 0);
	/* Of two, none is taken. */
	enter(&h, moved, WORLD_LAB);
	assert_string_equal(h.folder, h.machines);
	home_done(&h);
	/* The other file claims its own. */
	enter(&h, second, WORLD_LAB);
	assert_string_equal(h.folder, other);
	home_done(&h);
	enter(&h, moved, WORLD_LAB);
	assert_string_equal(h.folder, old);
	home_done(&h);
}

/* ---- by what the cluster is ---- */

static void
test_found_again(void **ignored)
{
	CLEANUP(freep) char *first = cluster_file("first/site.ini", "192.168.1.50");
	CLEANUP(freep) char *moved = at("second/renamed.ini"), *copied = at("checkout/site.ini");
	CLEANUP(freep) char *pins = at("first/site.ini.pins"), *its = at("second/renamed.ini.pins");
	struct home h, again;

	(void)ignored;
	enter(&h, first, WORLD_REAL);
	write_history(&h);
	assert_int_equal(file_write(pins, "k\tone\n", 6, 0600, NULL), 0);
	/* a copy of the file alone, as out of version control */
	copy(first, copied);
	enter(&again, copied, WORLD_REAL);
	assert_string_equal(again.folder, h.folder);
	assert_non_null(again.before);
	assert_true(str_ends(again.before, "first/site.ini"));
	assert_int_equal(access(again.pins, F_OK), 0);
	home_done(&again);
	/* known by now, and nobody is told twice */
	enter(&again, copied, WORLD_REAL);
	assert_null(again.before);
	home_done(&again);
	/* moved, its pins and the copies forgotten where they were */
	home_keep_pins(&h);
	copy(first, moved);
	assert_int_equal(unlink(first) | unlink(pins) | unlink(copied), 0);
	enter(&again, moved, WORLD_REAL);
	assert_string_equal(again.folder, h.folder);
	assert_int_equal(access(its, F_OK), 0);
	home_done(&again);
	home_done(&h);
}

static void
test_others_stay_apart(void **ignored)
{
	CLEANUP(freep) char *one = cluster_file("one/site.ini", "192.168.1.60");
	CLEANUP(freep) char *other = cluster_file("other/site.ini", "192.168.1.61");
	CLEANUP(freep) char *tutorial = example("tutorial.ini");
	struct home h, apart;

	(void)ignored;
	enter(&h, one, WORLD_REAL);
	write_history(&h);
	enter(&apart, other, WORLD_REAL);
	assert_string_not_equal(apart.folder, h.folder);
	assert_null(apart.before);
	home_done(&apart);
	/* the same cluster, but not the same machines */
	enter(&apart, one, WORLD_SIMULATED);
	assert_string_not_equal(apart.folder, h.folder);
	home_done(&apart);
	home_done(&h);
	/* a copy of the tutorial does not begin where the demonstration ended */
	enter(&h, tutorial, WORLD_SIMULATED);
	write_history(&h);
	CLEANUP(freep) char *practice = at("practice.ini");
	copy(tutorial, practice);
	enter(&apart, practice, WORLD_SIMULATED);
	assert_string_not_equal(apart.folder, h.folder);
	home_done(&apart);
	home_done(&h);
}

/* Simulated machines go with the file that was moved, and only with it. */
static void
test_simulated_machines(void **ignored)
{
	CLEANUP(freep) char *first = cluster_file("sim/a.ini", "192.168.1.70");
	CLEANUP(freep) char *copied = at("sim/copy.ini"), *moved = at("sim/b.ini");
	struct home h, again;

	(void)ignored;
	enter(&h, first, WORLD_SIMULATED);
	write_history(&h);
	CLEANUP(freep) char *machines = xasprintf("%s/machines", h.machines);
	assert_int_equal(file_write(machines, "boot\n", 5, 0600, NULL), 0);
	copy(first, copied);
	enter(&again, copied, WORLD_SIMULATED);
	assert_string_not_equal(again.folder, h.folder);
	assert_null(again.inherited);
	assert_string_not_equal(again.machines, h.machines);
	home_done(&again);
	assert_int_equal(access(machines, F_OK), 0);
	assert_int_equal(rename(first, moved), 0);
	enter(&again, moved, WORLD_SIMULATED);
	CLEANUP(freep) char *there = xasprintf("%s/machines", again.machines);
	assert_int_equal(access(there, F_OK), 0);
	assert_string_equal(again.inherited, h.folder);
	home_done(&again);
	home_done(&h);
}

static void
test_simulated_rename(void **ignored)
{
	CLEANUP(freep) char *path = cluster_file("renamed/a.ini", "192.168.1.71");
	struct home h, again;
	struct model m;

	(void)ignored;
	enter(&h, path, WORLD_SIMULATED);
	write_history(&h);
	model_init(&m);
	str_put(m.cluster.name, sizeof m.cluster.name, "atlas");
	str_put(m.domain.name, sizeof m.domain.name, "acme.lan");
	str_put(m.cluster.address, sizeof m.cluster.address, "192.168.1.71");
	assert_int_equal(home_find(&again, &m, path, WORLD_SIMULATED, &(struct err){ 0 }), 0);
	assert_string_equal(again.machines, h.machines);
	assert_string_equal(again.pins, h.pins);
	home_done(&again);
	str_put(m.cluster.address, sizeof m.cluster.address, "192.168.1.72");
	assert_int_equal(home_find(&again, &m, path, WORLD_SIMULATED, &(struct err){ 0 }), 0);
	assert_string_not_equal(again.machines, h.machines);
	home_done(&again);
	home_done(&h);
	model_done(&m);
}

static int
state_make(void **ignored)
{
	const char *top = getenv("top_srcdir");

	(void)ignored;
	return mkdtemp(state) ? setenv("XDG_STATE_HOME", state, 1) |
				setenv("BASCULE_DATADIR", top ? top : ".", 1) : -1;
}

static int
drop(const char *path, const struct stat *st, int type, struct FTW *walk)
{
	(void)st;
	(void)type;
	(void)walk;
	return remove(path);
}

static int
state_drop(void **ignored)
{
	(void)ignored;
	str_done(&said);
	str_done(&hints);
	return nftw(state, drop, 8, FTW_DEPTH | FTW_PHYS);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_earlier_versions_journal),
		cmocka_unit_test(test_earlier_versions_moved_file),
		cmocka_unit_test(test_found_again),
		cmocka_unit_test(test_others_stay_apart),
		cmocka_unit_test(test_simulated_machines),
		cmocka_unit_test(test_simulated_rename),
	};

	return cmocka_run_group_tests(tests, state_make, state_drop);
}
