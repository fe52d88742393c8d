/* A process with all that it has started: see proctree.h. */
#include "base/proctree.h"

#include <dirent.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/pidfd.h"

struct kin {
	pid_t pid, parent;
	uint64_t ticks;
	bool ours;
};

/* Fields 4 and 14 to 17 of proc(5), stat; a name may hold blanks and brackets. */
static bool
child_read(struct kin *k, const char *number)
{
	char path[64], text[512];
	uint64_t times[4] = { 0 };
	int fd, parent = 0;
	ssize_t n;
	char *rest;

	snprintf(path, sizeof path, "/proc/%.20s/stat", number);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return false;
	n = read(fd, text, sizeof text - 1);
	close(fd);
	if (n <= 0)
		return false;
	text[n] = '\0';
	rest = strrchr(text, ')');
	if (!rest || sscanf(rest, ") %*c %d %*d %*d %*d %*d %*u %*u %*u %*u %*u %" SCNu64 " %" SCNu64 " %" SCNu64
			    " %" SCNu64, &parent, &times[0], &times[1], &times[2], &times[3]) != 5)
		return false;
	*k = (struct kin){ .pid = (pid_t)strtol(number, NULL, 10), .parent = parent,
			   .ticks = times[0] + times[1] + times[2] + times[3] };
	return true;
}

/* Whoever has a parent among ours is ours. */
static bool
child_mark(struct kin *at, size_t n)
{
	bool more = false;

	for (size_t i = 0; i < n; i++)
		for (size_t k = 0; k < n && !at[i].ours; k++)
			if (at[k].ours && at[k].pid == at[i].parent)
				more = at[i].ours = true;
	return more;
}

void
proctree_find(struct proctree *b, pid_t first)
{
	VEC(struct kin) all = { 0 };
	DIR *dir = opendir("/proc");
	struct dirent *e;
	struct kin one, *k;

	while (dir && (e = readdir(dir))) {
		if (e->d_name[0] < '0' || e->d_name[0] > '9' || !child_read(&one, e->d_name))
			continue;
		one.ours = one.pid == first;
		vec_push(&all, one);
	}
	if (dir)
		closedir(dir);
	while (child_mark(all.at, all.n))
		;
	b->ticks = 0;
	vec_each(k, &all) {
		if (!k->ours)
			continue;
		b->ticks += k->ticks;
		int fd = k->pid == first ? -1 : pidfd_of(k->pid);
		if (fd >= 0)
			vec_push(&b->pidfds, fd);
	}
	vec_free(&all);
}

void
proctree_signal(const struct proctree *b, int signo)
{
	for (size_t i = 0; i < b->pidfds.n; i++)
		pidfd_kill(b->pidfds.at[i], signo);
}

void
proctree_done(struct proctree *b)
{
	for (size_t i = 0; i < b->pidfds.n; i++)
		close(b->pidfds.at[i]);
	vec_free(&b->pidfds);
}
