/* Converts what earlier releases have left in the state folder: see homeupgrade.h. */
#include "engine/journal/homeupgrade.h"

#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include "base/paths.h"
#include "base/str.h"
#include "engine/journal/applied.h"
#include "engine/journal/baseline.h"
#include "engine/journal/home.h"
#include "engine/journal/journal.h"
#include "engine/journal/recent.h"

enum { RECORD_BYTES = 64 * 1024, FILE_MAX = 4 << 20, HASH_DIGITS = 8 };

static bool
folder_has(const char *folder, const char *name)
{
	CLEANUP(freep) char *path = xasprintf("%s/%s", folder, name);

	return !access(path, F_OK);
}

/* True if the folder has its name from a cluster file that still exists. */
static bool
name_is_taken(const char *name, const char *title)
{
	struct recents recents;
	bool taken = false;

	recents_read(&recents);
	for (size_t i = 0; i < recents.list.n && !taken; i++) {
		CLEANUP(freep) char *its = home_folder_name(title, recents.list.at[i].path);

		taken = !strcmp(its, name);
	}
	recents_done(&recents);
	return taken;
}

/* The only history with this title that has neither a record nor a cluster file. NULL also if
 * the cluster has a history with a record, which begins with `identity`. */
static char *
orphan_find(const char *title, const char *identity, enum world world)
{
	CLEANUP(freep) char *clusters = paths_state("clusters", NULL), *found = NULL;
	CLEANUP(freep) char *prefix = xasprintf("%s-", title);
	char **names = clusters ? dir_list(clusters, NULL) : NULL;
	bool is_recorded = false;
	size_t orphans = 0;

	for (char **name = names; name && *name; name++) {
		CLEANUP(freep) char *folder =
			xasprintf("%s/%s/%s", clusters, *name, world_id(world));
		CLEANUP(freep) char *record = xasprintf("%s/cluster", folder);
		CLEAN_STR text = STR_INIT(RECORD_BYTES);

		if (!folder_has(folder, "journal.db"))
			continue;
		if (!file_read(record, &text, NULL))
			is_recorded |= str_starts(str_text(&text), identity);
		else if (str_starts(*name, prefix) &&
			 strlen(*name + strlen(prefix)) == HASH_DIGITS &&
			 !name_is_taken(*name, title) && !orphans++)
			found = xstrdup(folder);
	}
	dir_list_free(names);
	return orphans == 1 && !is_recorded ? xstrdup(found) : NULL;
}

void
home_upgrade_record(const char *own, const char *title, const struct model *m, enum world world)
{
	CLEANUP(freep) char *identity =
		xasprintf("title %s\naddress %s\n", title, m->cluster.address);
	CLEANUP(freep) char *folder = NULL;

	if (folder_has(own, "journal.db"))
		folder = xstrdup(own);
	else if (world != WORLD_SIMULATED)
		folder = orphan_find(title, identity, world);
	if (!folder || folder_has(folder, "cluster"))
		return;
	CLEANUP(freep) char *record = xasprintf("%s/cluster", folder);

	file_write(record, identity, strlen(identity), 0600, NULL);
}

/* It is copied, because each spelling of the file's path has a record of its own now. */
void
home_upgrade_notified(const char *folder, const char *file, enum world world)
{
	CLEANUP(freep) char *from = xasprintf("%s/notified", folder);
	CLEAN_STR text = STR_INIT(RECORD_BYTES);

	if (file_read(from, &text, NULL))
		return;
	CLEANUP(freep) char *to = home_notified_path(file, world, NULL);

	if (to && access(to, F_OK))
		file_write(to, str_text(&text), text.len, 0600, NULL);
}

/* Stops at the newest run that has renewed the copy, or may have changed the machines. */
static int
last_change_take(void *last, const struct journal_run *r)
{
	if (!strcmp(r->mode, "check") || *r->action || (r->ended && r->code && !r->changed))
		return 0;
	*(struct journal_run *)last = *r;
	return 1;
}

/* When that run has ended, if it was a completed apply that began no later than `written`. */
static int64_t
completion_find(const char *folder, int64_t written)
{
	CLEANUP(freep) char *path = xasprintf("%s/journal.db", folder);
	struct loop *loop = loop_new();
	struct err ignored = { 0 };
	struct journal *j = journal_open_read_only(loop, path, &ignored);
	struct journal_run last = { 0 };
	bool found = j && !journal_runs(j, last_change_take, &last, &ignored) &&
		     last.id > journal_era(j).run;
	bool whole = !*last.selection || !strcmp(last.selection, "--proofs=later");

	journal_close(j);
	loop_free(loop);
	if (!found || !whole || last.code || strcmp(last.mode, "apply") != 0)
		return 0;
	return last.began <= written ? last.ended : 0;
}

void
home_upgrade_baseline(const char *folder, const char *file, enum world world)
{
	if (folder_has(folder, "applied.ini") || folder_has(folder, "unfinished.ini") ||
	    !folder_has(folder, "journal.db"))
		return;
	CLEANUP(freep) char *from = applied_path(file, world);
	CLEANUP(freep) char *to = xasprintf("%s/applied.ini", folder);
	CLEAN_STR text = STR_INIT(FILE_MAX);
	struct stat st;

	if (!from || stat(from, &st) || file_read(from, &text, NULL))
		return;
	int64_t date = completion_find(folder, st.st_mtime);

	if (date)
		baseline_write(to, str_text(&text), text.len, date);
}
