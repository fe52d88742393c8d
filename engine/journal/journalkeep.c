/* How much of the journal is kept: old runs go when it has grown past what was set. Checks are
 * counted apart from applies and undos, so that a timer cannot wipe the record of what was done. */
#include "engine/journal/journal.h"

#include "base/str.h"
#include "engine/journal/journalpriv.h"

int
journal_pragma(sqlite3 *db, const char *sql, int64_t *ret)
{
	sqlite3_stmt *st = NULL;
	int rc = sqlite3_prepare_v2(db, sql, -1, &st, NULL);
	if (rc == SQLITE_OK) {
		rc = sqlite3_step(st);
		*ret = rc == SQLITE_ROW ? sqlite3_column_int64(st, 0) : 0;
	}
	sqlite3_finalize(st);
	return rc == SQLITE_ROW || rc == SQLITE_DONE ? 0 : rc;
}

static int64_t
journal_int(struct journal *j, const char *sql)
{
	int64_t value = 0;
	if (journal_pragma(j->db, sql, &value))
		journal_fail(j);
	return value;
}

static void
run_drop(struct journal *j, int64_t run)
{
	char *sql = sqlite3_mprintf("BEGIN;"
		"DELETE FROM pieces WHERE task IN (SELECT id FROM tasks WHERE run=%lld);"
		"DELETE FROM events WHERE run=%lld; DELETE FROM tasks WHERE run=%lld;"
		"DELETE FROM runs WHERE id=%lld; COMMIT;", run, run, run, run);
	journal_exec(j, sql ? sql : "");
	sqlite3_free(sql);
}

/* Conditions on a run `r`. */
#define IS_CHECK "r.mode='check'"
#define IS_CHANGE "r.mode<>'check'"
#define IS_NOT_RUNNING "r.id<(SELECT max(id) FROM runs)"
#define SENT_NO_CHANGE "NOT EXISTS(SELECT 1 FROM events WHERE run=r.id AND type='intent')"
/* Each task is as it was last seen, and the run before it had the same warnings. */
#define FOUND_NOTHING_NEW \
	"NOT EXISTS(SELECT 1 FROM tasks t WHERE t.run=r.id AND t.state<>'pending'" \
	" AND t.state IS NOT (SELECT replace(u.state,'changed','ok') FROM tasks u" \
	" WHERE u.key=t.key AND u.run<r.id AND u.state<>'pending' ORDER BY u.run DESC LIMIT 1))" \
	" AND NOT EXISTS(SELECT node, name FROM events WHERE run=r.id AND type='warn'" \
	" EXCEPT SELECT node, name FROM events WHERE type='warn'" \
	" AND run=(SELECT max(id) FROM runs WHERE id<r.id))"
/* Leaves out the running run and the one before it, whose report somebody may want to compare. */
#define IS_NOT_RECENT "r.id<(SELECT id FROM runs ORDER BY id DESC LIMIT 1 OFFSET 1)"
#define OLDEST(where) "SELECT id FROM runs r WHERE " where " ORDER BY id LIMIT 1"

/* Runs that are counted together, and the queries that choose the one to drop. */
struct run_kind {
	const char *count, *dull, *oldest;
};

static const struct run_kind checks = {
	"SELECT count(*) FROM runs r WHERE " IS_CHECK,
	OLDEST(IS_CHECK " AND " IS_NOT_RECENT " AND " FOUND_NOTHING_NEW),
	OLDEST(IS_CHECK " AND " IS_NOT_RUNNING),
};

static const struct run_kind changes = {
	"SELECT count(*) FROM runs r WHERE " IS_CHANGE,
	OLDEST(IS_CHANGE " AND " IS_NOT_RECENT " AND " SENT_NO_CHANGE),
	OLDEST(IS_CHANGE " AND " IS_NOT_RUNNING),
};

static bool
journal_is_full(struct journal *j, const struct run_kind *kind)
{
	if (j->keep_runs && journal_int(j, kind->count) > j->keep_runs)
		return true;
	int64_t used = journal_int(j, "PRAGMA page_count") - journal_int(j, "PRAGMA freelist_count");
	return j->keep_bytes &&
	       (uint64_t)(used * journal_int(j, "PRAGMA page_size")) > j->keep_bytes;
}

/* True when a run was dropped. */
static bool
kind_prune(struct journal *j, const struct run_kind *kind)
{
	bool dropped = false;
	while (!j->err.code && journal_is_full(j, kind)) {
		int64_t run = journal_int(j, kind->dull);
		if (!run && !(run = journal_int(j, kind->oldest)))
			break;
		run_drop(j, run);
		dropped = true;
	}
	return dropped;
}

/* What old runs took is used again, or given back where the file can shrink. */
void
journal_prune(struct journal *j, bool for_check)
{
	bool dropped = kind_prune(j, &checks);
	if (!for_check)
		dropped |= kind_prune(j, &changes);
	if (dropped)
		journal_exec(j, "PRAGMA incremental_vacuum");
}

void
journal_keep(struct journal *j, uint32_t runs, uint64_t bytes)
{
	j->keep_runs = runs;
	j->keep_bytes = bytes;
}
