/* The journal in SQLite: one writer, batches, redaction, a ceiling for each task's output.
 * It records; nothing is ever decided from it. Reading it back is journalread.c. */
#include "engine/journal/journal.h"

#include <stdio.h>
#include <string.h>
#include <time.h>
#include "base/alloc.h"
#include "base/nls.h"
#include "base/redact.h"
#include "base/str.h"
#include "base/wall.h"
#include "engine/journal/journalpriv.h"
#include "engine/run/run.h"

enum {
	BATCH_MS = 200,
	BATCH_BYTES = 256 * 1024,
	PIECE_BYTES = 32 * 1024,
	HALF_BYTES = 2 * 1024 * 1024, /* head, and the same again for the tail */
	TEXT_MAX = 4096,
};

static const char *const statements[STMT__COUNT] = {
	[STMT_RUN_NEW] = "INSERT INTO runs(run_id, mode, world, began, selection) VALUES(?,?,?,?,?)",
	[STMT_RUN_END] = "UPDATE runs SET ended=?, code=?, wall_ms=? WHERE id=?",
	[STMT_TASK_NEW] = "INSERT INTO tasks(run, key, node, state) VALUES(?,?,?,?)",
	[STMT_TASK_NODE] = "UPDATE tasks SET node=? WHERE id=?",
	[STMT_TASK_STATE] = "UPDATE tasks SET state=?, spent_ms=?, at_ms=? WHERE id=?",
	[STMT_TASK_REASON] = "UPDATE tasks SET reason=? WHERE id=?",
	[STMT_TASK_RECEIVED] = "UPDATE tasks SET received=?, hash=? WHERE id=?",
	[STMT_TASK_FIX] = "UPDATE tasks SET fix=? WHERE id=?",
	[STMT_EVENT] = "INSERT INTO events(run, task, node, at_ms, type, name, text, code)"
		       " VALUES(?,?,?,?,?,?,?,?)",
	[STMT_ACTION_END] = "UPDATE events SET code=? WHERE rowid=(SELECT rowid"
			    " FROM events WHERE type='action' AND text=? ORDER BY rowid DESC"
			    " LIMIT 1)",
	[STMT_PIECE] = "INSERT INTO pieces(task, stream, tail, start, data) VALUES(?,?,?,?,?)",
	[STMT_OLDEST] = "SELECT id, length(data) FROM pieces WHERE task=? AND tail=1"
			" ORDER BY id LIMIT 1",
	[STMT_DROP] = "DELETE FROM pieces WHERE id=?",
	[STMT_RUNS] = "SELECT r.id, r.run_id, r.mode, r.began, r.ended, r.code, r.wall_ms, r.world,"
		      " r.selection, count(t.id), total(t.state='ok'),"
		      " total(t.state IN ('changed','undone')), total(t.state='failed'),"
		      " total(t.state='unknown'), total(t.state='todo'), a.name, a.text,"
		      " ifnull(a.code,-1) FROM runs r LEFT JOIN events a ON a.type='action'"
		      " AND a.id=(SELECT min(id) FROM events WHERE run=r.id)"
		      " LEFT JOIN tasks t ON t.run=r.id GROUP BY r.id ORDER BY r.id DESC",
	[STMT_TASKS] = "SELECT key, node, state, spent_ms, reason, received, at_ms, fix, hash, run"
		       " FROM tasks WHERE run=? ORDER BY id",
	/* What a run never began does not make an earlier answer void. */
	[STMT_LATEST] = "SELECT key, node, state, spent_ms, reason, received, at_ms, fix, hash, run"
			" FROM tasks t WHERE run=(SELECT max(u.run) FROM tasks u WHERE u.key=t.key"
			" AND u.run<=? AND u.state IN ('ok','changed','undone','failed','unknown',"
			"'todo','skipped','blocked')) AND run>? ORDER BY run, id",
	[STMT_WARNINGS] = "SELECT e.at_ms, e.type, t.key, e.node, e.name, e.text, e.code"
			  " FROM events e JOIN tasks t ON t.id=e.task WHERE e.type='warn'"
			  " AND e.run IN (SELECT id FROM runs WHERE mode='apply' AND id>?)"
			  " AND e.run=(SELECT max(u.run) FROM tasks u JOIN runs r ON r.id=u.run"
			  " WHERE u.key=t.key AND r.mode='apply' AND r.ended)",
	[STMT_OUTPUT] = "SELECT p.stream, p.start, p.data FROM pieces p JOIN tasks t ON p.task=t.id"
			" WHERE t.run=? AND t.key=? ORDER BY p.id",
	[STMT_EVENTS] = "SELECT e.at_ms, e.type, t.key, e.node, e.name, e.text, e.code FROM events e"
			" LEFT JOIN tasks t ON t.id=e.task WHERE e.run=?1 AND (?2='' OR e.type=?2)"
			" ORDER BY e.id",
	[STMT_COMPARE] = "SELECT k.key, ifnull(a.state,''), ifnull(b.state,''), a.spent_ms,"
			 " b.spent_ms, ifnull(a.hash,''), ifnull(b.hash,'') FROM (SELECT key,"
			 " min(id) AS at FROM tasks WHERE run IN (?1,?2) GROUP BY key) k"
			 " LEFT JOIN tasks a ON a.run=?1 AND a.key=k.key"
			 " LEFT JOIN tasks b ON b.run=?2 AND b.key=k.key ORDER BY k.at",
};

static const char *const event_ids[] = {
	[EV_RUN_START] = "run-start", [EV_LINK] = "link",	[EV_TASK] = "task",
	[EV_INTENT] = "intent",	      [EV_OUTPUT] = "output",	[EV_VALUE] = "value",
	[EV_PROGRESS] = "progress",   [EV_PLACE] = "place",	[EV_REASON] = "reason",
	[EV_WARN] = "warn",	      [EV_HINT] = "hint",	[EV_ERROR] = "error",
	[EV_RAN] = "ran",	      [EV_DIFF] = "diff",
	[EV_RUN_END] = "run-end",     [EV_ROW] = "row",
};

/* Keeps the first error; from then on nothing more is written. */
void
journal_fail(struct journal *j)
{
	if (j->err.code)
		return;
	struct journal_cause cause = journal_cause(j->db);
	err_set(&j->err, cause.code, _("cannot write the journal '%s': %s"), j->path, cause.text);
	err_hint(&j->err, "%s", cause.hint);
	sqlite3_exec(j->db, "ROLLBACK", NULL, NULL, NULL);
	j->open = false;
}

bool
journal_exec(struct journal *j, const char *sql)
{
	if (j->err.code)
		return false;
	if (sqlite3_exec(j->db, sql, NULL, NULL, NULL) == SQLITE_OK)
		return true;
	journal_fail(j);
	return false;
}

sqlite3_stmt *
journal_stmt(struct journal *j, enum stmt which)
{
	if (!j->stmt[which] &&
	    sqlite3_prepare_v3(j->db, statements[which], -1, SQLITE_PREPARE_PERSISTENT,
			       &j->stmt[which], NULL) != SQLITE_OK)
		return NULL;
	return j->stmt[which];
}

void
journal_bind(sqlite3_stmt *st, const char *types, va_list ap)
{
	for (int i = 1; *types; types++, i++) {
		if (*types == 'i') {
			sqlite3_bind_int64(st, i, va_arg(ap, int64_t));
		} else if (*types == 't') {
			sqlite3_bind_text(st, i, va_arg(ap, const char *), -1, SQLITE_TRANSIENT);
		} else {
			const void *bytes = va_arg(ap, const void *);
			sqlite3_bind_blob64(st, i, bytes, va_arg(ap, size_t), SQLITE_TRANSIENT);
		}
	}
}

static void
journal_put(struct journal *j, enum stmt which, const char *types, ...)
{
	if (j->err.code)
		return;
	sqlite3_stmt *st = journal_stmt(j, which);
	if (!st) {
		journal_fail(j);
		return;
	}
	va_list ap;
	va_start(ap, types);
	journal_bind(st, types, ap);
	va_end(ap);
	if (sqlite3_step(st) != SQLITE_DONE)
		journal_fail(j);
	sqlite3_reset(st);
	sqlite3_clear_bindings(st);
}

/* No secret reaches the file: every text goes through here. NULL stays NULL. */
static const char *
redacted(struct str *out, const char *text)
{
	if (!text)
		return NULL;
	redact_add(out, text, strlen(text));
	return str_text(out);
}

static void
journal_begin(struct journal *j)
{
	if (j->open || !journal_exec(j, "BEGIN IMMEDIATE"))
		return;
	j->open = true;
	j->bytes = 0;
	j->timer = loop_timer_add(j->loop, BATCH_MS, journal_commit, j);
}

/* Drops the oldest tail pieces until `room` more bytes fit. */
static void
tail_trim(struct journal *j, struct entry *en, size_t room)
{
	while (en->tail && en->tail + room > HALF_BYTES && !j->err.code) {
		sqlite3_stmt *st = journal_stmt(j, STMT_OLDEST);
		if (!st) {
			journal_fail(j);
			return;
		}
		sqlite3_bind_int64(st, 1, en->id);
		int rc = sqlite3_step(st);
		int64_t id = rc == SQLITE_ROW ? sqlite3_column_int64(st, 0) : 0;
		uint64_t size = rc == SQLITE_ROW ? (uint64_t)sqlite3_column_int64(st, 1) : en->tail;
		sqlite3_reset(st);
		journal_put(j, STMT_DROP, "i", id);
		en->tail -= size;
	}
}

static void
piece_put(struct journal *j, struct entry *en, int64_t tail, const char *data, size_t n)
{
	journal_put(j, STMT_PIECE, "iiiib", en->id, (int64_t)en->stream, tail, (int64_t)en->kept,
		    data, n);
	en->kept += n;
}

/* Writes what waits: to the head while that has room, else to the tail. */
static void
entry_flush(struct journal *j, struct entry *en)
{
	size_t n = en->piece.len, head = 0;
	if (!n)
		return;
	journal_begin(j);
	if (en->kept < HALF_BYTES) {
		head = n < HALF_BYTES - en->kept ? n : HALF_BYTES - (size_t)en->kept;
		piece_put(j, en, 0, en->piece.s, head);
	}
	if (n > head) {
		tail_trim(j, en, n - head);
		piece_put(j, en, 1, en->piece.s + head, n - head);
		en->tail += n - head;
	}
	str_clear(&en->piece);
	char hash[SHA256_HEX];
	sha256_hex(&en->hash, hash);
	journal_put(j, STMT_TASK_RECEIVED, "iti", (int64_t)en->received, hash, en->id);
}

void
journal_commit(void *journal)
{
	struct journal *j = journal;
	loop_timer_del(j->loop, j->timer);
	j->timer = 0;
	for (size_t i = 0; i < j->unflushed.n; i++)
		entry_flush(j, &j->entries.at[j->unflushed.at[i]]);
	j->unflushed.n = 0;
	if (j->open && journal_exec(j, "COMMIT"))
		j->open = false;
	loop_timer_del(j->loop, j->timer);
	j->timer = 0;
	j->bytes = 0;
}

static void
journal_count(struct journal *j, size_t n)
{
	j->bytes += n;
	if (j->bytes >= BATCH_BYTES)
		journal_commit(j);
}

static const char *const mode_ids[] = { "check", "apply", "undo" };

static void
entries_clear(struct journal *j)
{
	struct entry *en;
	vec_each(en, &j->entries)
		str_done(&en->piece);
	j->entries.n = j->unflushed.n = 0;
}

/* Runs and tasks */

void
journal_select(struct journal *j, const char *text)
{
	str_put(j->selection, sizeof j->selection, text);
}

/* The runs of a cockpit overlap. Makes this one the run that is being written. */
static void
run_select(struct journal *j, const struct run *source)
{
	struct parked_run old = { .source = j->source, .run = j->run, .began_ms = j->began_ms };
	struct entry *en;

	journal_commit(j);
	if (old.source) {
		vec_each(en, &j->entries)
			vec_push(&old.entries, *en);
		vec_push(&j->parked, old);
		j->entries.n = 0;
	}
	j->source = source;
	for (size_t i = 0; i < j->parked.n; i++) {
		struct parked_run *p = &j->parked.at[i];

		if (p->source != source)
			continue;
		entries_clear(j);
		j->run = p->run;
		j->began_ms = p->began_ms;
		vec_each(en, &p->entries)
			vec_push(&j->entries, *en);
		vec_free(&p->entries);
		vec_remove(&j->parked, i);
		break;
	}
}

static void
run_begin(struct journal *j, const struct event *e)
{
	journal_commit(j);
	entries_clear(j);
	journal_begin(j);
	journal_put(j, STMT_RUN_NEW, "tttit", run_id(e->run), mode_ids[run_mode(e->run)],
		    world_id(run_world(e->run)), wall_now(), j->selection);
	j->run = sqlite3_last_insert_rowid(j->db);
	j->began_ms = e->at_ms;
	journal_commit(j);
	journal_prune(j, run_mode(e->run) == MODE_CHECK);
}

void
journal_action(struct journal *j, const char *id, const char *command)
{
	CLEAN_STR text = STR_INIT(JOURNAL_ACTION_SIZE - 1);
	journal_begin(j);
	journal_put(j, STMT_EVENT, "iitittti", j->run, INT64_C(0), (const char *)NULL, INT64_C(0),
		    "action", redacted(&text, command), id, INT64_C(-1));
}

void
journal_edits(struct journal *j, const char *lines)
{
	CLEAN_STR text = STR_INIT(2 * strlen(lines));
	journal_begin(j);
	journal_put(j, STMT_EVENT, "iitittti", j->run, INT64_C(0), (const char *)NULL, INT64_C(0),
		    "edits", "", redacted(&text, lines), INT64_C(0));
}

void
journal_action_end(struct journal *j, const char *id, int code)
{
	journal_begin(j);
	journal_put(j, STMT_ACTION_END, "it", (int64_t)code, id);
	journal_commit(j);
}

static void
run_end(struct journal *j, const struct event *e)
{
	journal_begin(j);
	journal_put(j, STMT_RUN_END, "iiii", wall_now(), (int64_t)e->code,
		    e->at_ms - j->began_ms, j->run);
	j->source = NULL;
	journal_commit(j);
}

/* The entry of the event's task, with its row; NULL for events without a task. */
static struct entry *
journal_entry(struct journal *j, const struct task *t)
{
	if (!t)
		return NULL;
	while (j->entries.n <= t->index) {
		struct entry *added = vec_add(&j->entries);
		added->piece = STR_INIT(PIECE_BYTES + 1);
		sha256_init(&added->hash);
	}
	struct entry *en = &j->entries.at[t->index];
	if (!en->id) {
		journal_begin(j);
		journal_put(j, STMT_TASK_NEW, "ittt", j->run, t->key, t->node ? t->node->name : "",
			    task_state_ids[t->state]);
		en->id = sqlite3_last_insert_rowid(j->db);
	}
	return en;
}

static void
output_add(struct journal *j, struct entry *en, const struct event *e)
{
	CLEAN_STR text = STR_INIT(e->len + 1); /* redaction never makes it longer */
	redact_add(&text, e->text, e->len);
	en->received += e->len;
	sha256_update(&en->hash, text.len, (const uint8_t *)str_text(&text));
	journal_begin(j);
	if (en->stream != e->stream)
		entry_flush(j, en);
	en->stream = e->stream;
	for (size_t at = 0, n; at < text.len; at += n) {
		n = PIECE_BYTES - en->piece.len;
		n = text.len - at < n ? text.len - at : n;
		str_addn(&en->piece, text.s + at, n);
		if (en->piece.len == PIECE_BYTES)
			entry_flush(j, en);
	}
	if (en->piece.len)
		vec_push(&j->unflushed, (size_t)(en - j->entries.at));
	journal_count(j, text.len);
}

static void
event_add(struct journal *j, struct entry *en, const struct event *e)
{
	size_t max = e->type == EV_RAN ? 16 * TEXT_MAX : TEXT_MAX;
	CLEAN_STR name = STR_INIT(max);
	CLEAN_STR text = STR_INIT(max);
	const char *words = e->text ? e->text : e->err ? e->err->what : NULL;
	if (e->type == EV_TASK)
		words = task_state_ids[e->task->state];
	const char *node = e->node ? e->node->name : NULL;
	journal_begin(j);
	redacted(&name, e->name);
	redacted(&text, words);
	journal_put(j, STMT_EVENT, "iitittti", j->run, en ? en->id : INT64_C(0), node,
		    e->at_ms - j->began_ms,
		    event_ids[e->type], e->name ? str_text(&name) : NULL,
		    words ? str_text(&text) : NULL, (int64_t)(e->err ? e->err->code : e->code));
	journal_count(j, text.len + 64);
}

/* What a person can do about it: the last hint. */
static void
fix_put(struct journal *j, struct entry *en, const char *hint)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	journal_put(j, STMT_TASK_FIX, "ti", redacted(&text, hint), en->id);
}

static void
task_changed(struct journal *j, struct entry *en, const struct task *t, int64_t at_ms)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	journal_put(j, STMT_TASK_STATE, "tiii", task_state_ids[t->state], t->spent_ms,
		    at_ms - j->began_ms, en->id);
	const char *reason = t->err.code ? t->err.what : t->reason;
	if (reason)
		journal_put(j, STMT_TASK_REASON, "ti", redacted(&text, reason), en->id);
	if (t->err.code && t->err.hint[0])
		fix_put(j, en, t->err.hint);
}

/* On disk when this returns: full synchronisation for this one commit. */
static void
intent_commit(struct journal *j, struct entry *en, const struct event *e)
{
	journal_commit(j);
	journal_exec(j, "PRAGMA synchronous=FULL");
	event_add(j, en, e);
	journal_commit(j);
	journal_exec(j, "PRAGMA synchronous=NORMAL");
}

void
journal_event(void *journal, const struct event *e)
{
	struct journal *j = journal;
	if (j->err.code || e->type == EV_PROGRESS || e->type == EV_DIFF)
		return;
	if (e->run && e->run != j->source)
		run_select(j, e->run);
	if (e->type == EV_RUN_START) {
		run_begin(j, e);
		return;
	}
	if (!j->run)
		return;
	struct entry *en = journal_entry(j, e->task);
	if (e->type == EV_OUTPUT && en) {
		output_add(j, en, e);
		return;
	}
	if (e->type == EV_INTENT) {
		intent_commit(j, en, e);
		return;
	}
	if (e->type == EV_TASK && en)
		task_changed(j, en, e->task, e->at_ms);
	if (e->type == EV_HINT && en && e->text)
		fix_put(j, en, e->text);
	if (e->type == EV_PLACE && en)
		journal_put(j, STMT_TASK_NODE, "ti", e->node->name, en->id);
	event_add(j, en, e);
	if (e->type == EV_RUN_END)
		run_end(j, e);
}

int
journal_error(const struct journal *j, struct err *err)
{
	if (j->err.code && err)
		*err = j->err;
	return j->err.code;
}

sqlite3 *
journal_writing(struct journal *j)
{
	journal_begin(j);
	return j->err.code ? NULL : j->db;
}

sqlite3 *
journal_reading(struct journal *j)
{
	journal_commit(j);
	return j->db;
}

void
journal_broke(struct journal *j)
{
	journal_fail(j);
}

struct journal *
journal_close(struct journal *j)
{
	if (!j)
		return NULL;
	journal_commit(j);
	while (j->parked.n) {
		j->source = NULL;
		run_select(j, j->parked.at[0].source);
	}
	vec_free(&j->parked);
	entries_clear(j);
	vec_free(&j->entries);
	vec_free(&j->unflushed);
	for (int i = 0; i < STMT__COUNT; i++)
		sqlite3_finalize(j->stmt[i]);
	sqlite3_close(j->db);
	loop_forget(j->loop, j);
	free(j->path);
	free(j);
	return NULL;
}
