/* What the simulated world cannot show of `why`: the admin host's own runs, and volatile logs. */
#include "tests/support/unit.h"

#include <sqlite3.h>
#include <unistd.h>

#include "engine/incident/incident.h"

static const char runs[] =
	"INSERT INTO runs(id, run_id, world, mode, began, ended, selection) VALUES"
	" (1, '', 'real', 'apply', 100, 200, ''),"
	" (2, '', 'real', 'apply', 200, 250, '--only=operate/move'),"
	" (3, '', 'real', 'check', 300, 350, ''), (4, '', 'real', 'apply', 400, 450, ''),"
	" (5, '', 'real', 'apply', 500, 550, '--only=operate/reboot');"
	"INSERT INTO events(run, at_ms, type, name) VALUES (5, 0, 'action', 'restart web');"
	"INSERT INTO tasks(run, key, node, state) VALUES (1, '', '', 'failed'),"
	" (2, '', '', 'changed'), (3, '', '', 'failed'), (4, '', '', 'ok'),"
	" (5, '', '', 'changed');";

static void
test_own_runs(void **state)
{
	char folder[] = "own-runs-XXXXXX";
	struct workspace ws = { .loop = loop_new() };
	struct why w = { .world = WORLD_REAL, .arena = arena_new() };
	struct err err = { 0 };
	sqlite3 *db;

	(void)state;
	ws.home.folder = mkdtemp(folder);
	CLEANUP(freep) char *path = xasprintf("%s/journal.db", folder);
	own_runs_read(&w, &ws);
	assert_int_equal(w.own_runs.n, 0);
	journal_close(journal_open(ws.loop, path, &err));
	assert_int_equal(sqlite3_open(path, &db), SQLITE_OK);
	assert_int_equal(sqlite3_exec(db, runs, NULL, NULL, NULL), SQLITE_OK);
	sqlite3_close(db);
	own_runs_read(&w, &ws);
	assert_int_equal(unlink(path) || rmdir(folder), 0);
	assert_null(own_run_at(&w, 99000));
	assert_string_equal(own_run_at(&w, 150000)->name, "apply");
	assert_string_equal(own_run_at(&w, 200500)->name, "move");
	assert_null(own_run_at(&w, 320000));
	assert_null(own_run_at(&w, 420000));
	assert_string_equal(own_run_at(&w, 520000)->name, "restart web");
	vec_free(&w.own_runs);
	arena_free(w.arena);
	loop_free(ws.loop);
}

static void
test_volatile_log(void **state)
{
	static const struct node node = { .name = "hv-1" };
	struct log_source source = { .node = &node, .answered = true, .is_volatile = true };
	struct why w = { .sources = { &source, 1, 1 }, .arena = arena_new() };

	(void)state;
	why_describe(&w);
	assert_int_equal(w.remarks.n, 1);
	assert_string_equal(w.remarks.at[0], "The log of hv-1 does not survive a reboot.");
	vec_free(&w.remarks);
	arena_free(w.arena);
}

static const struct node survivor = { .name = "hv-1" }, victim = { .name = "hv-2" };

static void
log_line(struct why *w, int64_t second, enum sign sign, const char *vm, const char *detail)
{
	vec_push(&w->clues, ((struct clue){ .at = second * 1000, .sign = sign, .node = &survivor,
					    .about = *vm ? &survivor : &victim, .vm = vm,
					    .detail = detail, .resource = "" }));
}

/* One digit for each incident: the number of its clues. */
static size_t
grouped(struct why *w)
{
	struct incident *in;
	size_t digits = 0;

	incidents_group(w);
	vec_each(in, &w->incidents) {
		digits = digits * 10 + in->clues.n;
		vec_free(&in->clues);
	}
	vec_free(&w->incidents);
	return digits;
}

static void
test_failover_is_no_result_of_an_order(void **state)
{
	struct log_source source = { .node = &victim };
	struct why w = { .sources = { &source, 1, 1 } };

	(void)state;
	log_line(&w, 100, SIGN_VM_ORDER, "web", "start");
	log_line(&w, 220, SIGN_LOST, "", "");
	log_line(&w, 230, SIGN_VM_STARTED, "web", "");
	assert_int_equal(grouped(&w), 12);
	source.answered = true;
	assert_int_equal(grouped(&w), 21);
	vec_free(&w.clues);
}

/* The cluster logs no start of a VM that runs already. */
static void
test_order_without_result_ends(void **state)
{
	struct log_source source = { .node = &victim, .answered = true };
	struct own_run own = { 99000, 110000, false, "apply" };
	struct why w = { .sources = { &source, 1, 1 }, .own_runs = { &own, 1, 1 } };

	(void)state;
	log_line(&w, 100, SIGN_VM_ORDER, "web", "start");
	log_line(&w, 220, SIGN_LOST, "", "");
	log_line(&w, 230, SIGN_VM_STARTED, "web", "");
	assert_int_equal(grouped(&w), 12);
	w.own_runs.n = 0;
	w.clues.at[1].at += 600000;
	w.clues.at[2].at += 600000;
	assert_int_equal(grouped(&w), 12);
	w.clues.n = 0;
	log_line(&w, 90, SIGN_VM_STARTED, "web", "");
	log_line(&w, 100, SIGN_VM_ORDER, "web", "start");
	log_line(&w, 220, SIGN_LOST, "", "");
	log_line(&w, 230, SIGN_VM_STARTED, "web", "");
	assert_int_equal(grouped(&w), 112);
	vec_free(&w.clues);
}

/* The guest shuts itself down, so the cluster logs no stop. */
static void
test_restart_is_no_failover(void **state)
{
	struct why w = { 0 };

	(void)state;
	log_line(&w, 100, SIGN_LOST, "", "");
	log_line(&w, 160, SIGN_VM_ORDER, "web", "restart");
	log_line(&w, 165, SIGN_VM_STARTED, "web", "");
	assert_int_equal(grouped(&w), 12);
	vec_free(&w.clues);
}

static void
test_restart_is_no_failure(void **state)
{
	struct own_run own = { 99000, 101000, false, "restart web" };
	struct why w = { .own_runs = { &own, 1, 1 } };

	(void)state;
	log_line(&w, 100, SIGN_VM_ORDER, "web", "restart");
	log_line(&w, 102, SIGN_VM_FAILED, "web", "");
	log_line(&w, 105, SIGN_VM_STARTED, "web", "");
	assert_int_equal(grouped(&w), 12);
	own.ended = 120000;
	log_line(&w, 110, SIGN_VM_FAILED, "web", "");
	assert_int_equal(grouped(&w), 31);
	assert_int_equal(w.clues.at[3].sign, SIGN_VM_FAILED);
	vec_free(&w.clues);
}

static void
test_own_runs_divide_moves(void **state)
{
	struct own_run own[] = { { 99000, 105000, false, "move" },
				 { 110000, 120000, false, "stop" } };
	struct why w = { .own_runs = { own, 2, 2 } };

	(void)state;
	log_line(&w, 100, SIGN_VM_MIGRATED, "web", "");
	log_line(&w, 112, SIGN_VM_STOPPED, "db", "");
	log_line(&w, 115, SIGN_VM_STOPPED, "mail", "");
	assert_int_equal(grouped(&w), 12);
	vec_free(&w.clues);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_own_runs),
		cmocka_unit_test(test_volatile_log),
		cmocka_unit_test(test_failover_is_no_result_of_an_order),
		cmocka_unit_test(test_order_without_result_ends),
		cmocka_unit_test(test_restart_is_no_failover),
		cmocka_unit_test(test_restart_is_no_failure),
		cmocka_unit_test(test_own_runs_divide_moves),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
