/* Why the journal cannot be opened, read or written, and what to do about it. */
#include <errno.h>
#include <string.h>
#include "base/nls.h"
#include "engine/journal/journalpriv.h"

static bool
is_full(int errnum)
{
	return errnum == ENOSPC || errnum == EDQUOT || errnum == EFBIG;
}

const char *
journal_file_hint(int errnum)
{
	if (is_full(errnum))
		return _("Free some space on that file system, then run again. Completed tasks are "
			 "skipped.");
	return _("Check that file system and its permissions, then run again.");
}

struct journal_cause
journal_cause(sqlite3 *db)
{
	int rc = sqlite3_errcode(db) & 0xff;
	int errnum = rc == SQLITE_IOERR || rc == SQLITE_CANTOPEN ? sqlite3_system_errno(db) : 0;
	struct journal_cause c = { -EIO, sqlite3_errmsg(db), journal_file_hint(errnum) };

	/* SQLite calls a full disk an I/O error when it cannot extend its index file. */
	if (errnum)
		c.text = strerror(errnum);
	if (rc == SQLITE_FULL || is_full(errnum)) {
		c.code = -ENOSPC;
		c.hint = journal_file_hint(ENOSPC);
	} else if (rc == SQLITE_READONLY || errnum == EROFS) {
		c.code = -EROFS;
	} else if (rc == SQLITE_IOERR) {
		/* SQLite does not always keep the errno. */
		c.hint = _("Check the free space, the quota and the disk of that file system.");
	} else if (rc == SQLITE_BUSY || rc == SQLITE_LOCKED) {
		c.hint = _("Another program has locked the journal. Run again when that program "
			   "has finished.");
	} else if (rc == SQLITE_CORRUPT || rc == SQLITE_NOTADB || rc == SQLITE_ERROR ||
		   rc == SQLITE_CONSTRAINT) {
		/* The last two: our statements are right, so its tables are not as we made them. */
		c.hint = _("The journal is damaged. Move it away and run again. Only the history "
			   "is lost: bascule reads the current state from the machines.");
	}
	return c;
}
