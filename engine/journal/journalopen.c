/* Opens a journal: its file, its tables, and the upgrade of an older format. */
#include "engine/journal/journal.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include "base/alloc.h"
#include "base/nls.h"
#include "base/str.h"
#include "engine/journal/journalpriv.h"

enum {
	FORMAT = 2,               /* PRAGMA user_version */
	APPLICATION = 0x62736331, /* PRAGMA application_id: "bsc1" */
	BUSY_MS = 5000, /* a check and a change may write in turns */
};

static const char schema[] =
	"CREATE TABLE runs(id INTEGER PRIMARY KEY, run_id TEXT NOT NULL, mode TEXT NOT NULL,"
	" world TEXT NOT NULL, began INTEGER NOT NULL, ended INTEGER NOT NULL DEFAULT 0,"
	" code INTEGER NOT NULL DEFAULT 0, wall_ms INTEGER NOT NULL DEFAULT 0);"
	"CREATE TABLE tasks(id INTEGER PRIMARY KEY, run INTEGER NOT NULL, key TEXT NOT NULL,"
	" node TEXT NOT NULL, state TEXT NOT NULL, spent_ms INTEGER NOT NULL DEFAULT 0,"
	" reason TEXT NOT NULL DEFAULT '', received INTEGER NOT NULL DEFAULT 0, UNIQUE(run, key));"
	"CREATE TABLE events(id INTEGER PRIMARY KEY, run INTEGER NOT NULL, task INTEGER,"
	" node TEXT, at_ms INTEGER NOT NULL, type TEXT NOT NULL, name TEXT, text TEXT, code INTEGER);"
	"CREATE INDEX events_run ON events(run);"
	"CREATE TABLE pieces(id INTEGER PRIMARY KEY, task INTEGER NOT NULL, stream INTEGER NOT NULL,"
	" tail INTEGER NOT NULL, start INTEGER NOT NULL, data BLOB NOT NULL);"
	"CREATE INDEX pieces_task ON pieces(task, id);";

/* What each later format adds to the one before it. */
static const char *const upgrades[FORMAT] = {
	[1] = "ALTER TABLE runs ADD COLUMN selection TEXT NOT NULL DEFAULT '';"
	      "ALTER TABLE tasks ADD COLUMN at_ms INTEGER NOT NULL DEFAULT 0;"
	      "ALTER TABLE tasks ADD COLUMN fix TEXT NOT NULL DEFAULT '';"
	      "ALTER TABLE tasks ADD COLUMN hash TEXT NOT NULL DEFAULT '';"
	      "CREATE INDEX tasks_key ON tasks(key, run);",
};

static int
open_refused(const struct journal *j, struct err *err)
{
	struct journal_cause cause = journal_cause(j->db);
	err_set(err, cause.code, _("cannot open the journal '%s': %s"), j->path, cause.text);
	err_hint(err, "%s", cause.hint);
	return cause.code;
}

static int
journal_prepare(struct journal *j, struct err *err)
{
	int64_t version = 0, tables = 0, application = 0;
	sqlite3_busy_timeout(j->db, BUSY_MS);
	if (journal_pragma(j->db, "PRAGMA user_version", &version) ||
	    journal_pragma(j->db, "PRAGMA application_id", &application) ||
	    journal_pragma(j->db, "SELECT count(*) FROM sqlite_master", &tables))
		return open_refused(j, err);
	if (tables && application != APPLICATION) {
		err_set(err, -EINVAL, _("'%s' is not a bascule journal"), j->path);
		err_hint(err, _("Move that file away and run again."));
		return -EINVAL;
	}
	if (version > FORMAT) {
		err_set(err, -EINVAL, _("the journal '%s' was written by a newer version"),
			j->path);
		err_hint(err, _("Use that version, or move the file away. It contains only the "
				"history of runs."));
		return -EINVAL;
	}
	CLEAN_STR sql = STR_INIT(4096);
	if (version < FORMAT) {
		str_addf(&sql, "BEGIN IMMEDIATE;%s", version ? "" : schema);
		for (int64_t v = version ? version : 1; v < FORMAT; v++)
			str_add(&sql, upgrades[v]);
		str_addf(&sql, "PRAGMA application_id=%d; PRAGMA user_version=%d; COMMIT;",
			 APPLICATION, FORMAT);
	}
	if (sqlite3_exec(j->db, "PRAGMA auto_vacuum=INCREMENTAL; PRAGMA journal_mode=WAL;"
			 "PRAGMA synchronous=NORMAL;", NULL, NULL, NULL) != SQLITE_OK ||
	    sqlite3_exec(j->db, str_text(&sql), NULL, NULL, NULL) != SQLITE_OK)
		return open_refused(j, err);
	return 0;
}

/* SQLite gives -wal and -shm the mode of the file itself, so making it is enough. */
static int
file_make(const char *path, struct err *err)
{
	int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0) {
		int errnum = errno;
		err_sys(err, errnum, _("cannot open the journal '%s'"), path);
		err_hint(err, "%s", journal_file_hint(errnum));
		return -1;
	}
	struct stat st;
	bool regular = !fstat(fd, &st) && S_ISREG(st.st_mode);
	if (regular && (st.st_mode & 077))
		regular = !fchmod(fd, 0600);
	close(fd);
	if (!regular)
		err_set(err, -EINVAL, _("the journal '%s' is not a regular file owned by you"),
			path);
	return regular ? 0 : -1;
}

struct journal *
journal_open(struct loop *l, const char *path, struct err *err)
{
	if (file_make(path, err) < 0)
		return NULL;
	struct journal *j = xcalloc(1, sizeof *j);
	j->loop = l;
	j->path = xstrdup(path);
	int rc = sqlite3_open_v2(path, &j->db, SQLITE_OPEN_READWRITE, NULL);
	if (rc == SQLITE_OK && !journal_prepare(j, err))
		return j;
	if (rc != SQLITE_OK)
		open_refused(j, err);
	return journal_close(j);
}

/* SQLite cannot make its -shm file there. Without a -wal file nobody writes, and none is needed. */
struct journal *
journal_open_read_only(struct loop *l, const char *path, struct err *err)
{
	CLEANUP(freep) char *wal = xasprintf("%s-wal", path);
	CLEAN_STR uri = STR_INIT(3 * strlen(path) + 32);
	int64_t version = 0;
	str_add(&uri, "file:");
	for (const char *c = path; *c; c++)
		str_addf(&uri, "%%%02x", (unsigned char)*c);
	str_add(&uri, access(wal, F_OK) ? "?immutable=1" : "");
	struct journal *j = xcalloc(1, sizeof *j);
	j->loop = l;
	j->path = xstrdup(path);
	int flags = SQLITE_OPEN_READONLY | SQLITE_OPEN_URI;
	if (sqlite3_open_v2(str_text(&uri), &j->db, flags, NULL) ||
	    journal_pragma(j->db, "PRAGMA user_version", &version)) {
		open_refused(j, err);
	} else if (version != FORMAT) {
		err_set(err, -EROFS, _("the journal '%s' is read-only and was written by another "
				       "version"),
			path);
		err_hint(err, _("Copy the state folder to a writable location."));
	} else {
		return j;
	}
	return journal_close(j);
}

int
journal_copy(struct loop *l, const char *from, const char *to, struct err *err)
{
	CLEANUP(freep) char *part = xasprintf("%s.part", to);
	unlink(part);
	struct journal *j = file_make(part, err) ? NULL : journal_open(l, from, err);
	if (!j)
		return err->code;
	char *sql = sqlite3_mprintf("VACUUM INTO %Q", part);
	int code = !sql || sqlite3_exec(j->db, sql, NULL, NULL, NULL) ? open_refused(j, err) : 0;
	sqlite3_free(sql);
	journal_close(j);
	if (!code && rename(part, to))
		code = err_sys(err, errno, _("cannot open the journal '%s'"), to);
	return code;
}
