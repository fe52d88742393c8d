/* Where the records of one cluster end and those of its successor begin. The table is created at
 * its first use, like those of the drills. */
#include "engine/journal/journalpriv.h"

#include "base/alloc.h"
#include "base/wall.h"

/* 0 also if the table is missing. */
static int64_t
number_read(struct journal *j, const char *sql)
{
	int64_t value = 0;

	journal_pragma(journal_reading(j), sql, &value);
	return value;
}

struct journal_era
journal_era(struct journal *j)
{
	return (struct journal_era){
		.run = number_read(j, "SELECT max(run) FROM eras"),
		.drill = number_read(j, "SELECT max(drill) FROM eras"),
		.began = number_read(j, "SELECT max(began) FROM eras"),
	};
}

/* Ends the era after this run, if it has had a drill or a task that meets the SQL condition. */
static void
era_end(struct journal *j, int64_t run, const char *condition)
{
	const struct journal_era era = journal_era(j);
	int64_t drill = number_read(j, "SELECT max(id) FROM drills");
	CLEANUP(freep) char *used =
		xasprintf("SELECT 1 FROM tasks WHERE run>%lld AND run<=%lld AND %s",
			  (long long)era.run, (long long)run, condition);
	CLEANUP(freep) char *sql = xasprintf(
		"CREATE TABLE IF NOT EXISTS eras(run INTEGER, drill INTEGER, began INTEGER);"
		"INSERT INTO eras VALUES(%lld, %lld, %lld)",
		(long long)run, (long long)drill, (long long)wall_now());

	if (drill > era.drill || number_read(j, used))
		journal_exec(j, sql);
}

#define WAS_MEMBER "key LIKE 'cluster/create(%' AND state IN ('ok','changed')"

void
journal_era_begin(struct journal *j)
{
	era_end(j, number_read(j, "SELECT max(id) FROM runs"),
		"(state='changed' OR " WAS_MEMBER ")");
}

/* A node that does not answer, or whose cluster is only stopped, gives no such reason. */
void
journal_era_follow(struct journal *j, const struct model *m)
{
	CLEANUP(freep) char *sql = xasprintf(
		"SELECT count(DISTINCT t.key) FROM events e JOIN tasks t ON t.id=e.task"
		" WHERE e.run=%lld AND e.type='reason' AND e.name='not-member'"
		" AND t.key LIKE 'cluster/create(%%'", (long long)j->run);
	const struct node *n;
	int64_t hypervisors = 0;

	vec_each(n, &m->nodes)
		hypervisors += (n->roles & ROLE_HYPERVISOR) != 0;
	if (hypervisors && number_read(j, sql) == hypervisors)
		era_end(j, j->run - 1, WAS_MEMBER);
}
