/* Lists the folders of chapters and steps in the order of their numbers. */
#include "backends/file/numbered.h"

#include <stdlib.h>
#include <string.h>
#include "base/alloc.h"
#include "base/paths.h"
#include "base/vec.h"

struct paths {
	VEC(char *) all;
};

const char *
numbered_name(const char *name)
{
	size_t digits = strspn(name, "0123456789");

	return digits && name[digits] == '-' && name[digits + 1] ? name + digits + 1 : NULL;
}

static int
unpadded_compare(const void *a, const void *b)
{
	const char *x = strrchr(*(char *const *)a, '/') + 1;
	const char *y = strrchr(*(char *const *)b, '/') + 1;
	unsigned long m = strtoul(x, NULL, 10), n = strtoul(y, NULL, 10);

	return m != n ? (m > n) - (m < n) : strverscmp(numbered_name(x), numbered_name(y));
}

static void
paths_add(struct paths *paths, const char *dir, char **names)
{
	for (char **name = names; name && *name; name++) {
		char *path = xasprintf("%s/%s", dir, *name);
		bool skip = !numbered_name(*name);

		for (size_t i = 0; i < paths->all.n && !skip; i++)
			skip = !unpadded_compare(&paths->all.at[i], &path);
		if (skip)
			free(path);
		else
			vec_push(&paths->all, path);
	}
	dir_list_free(names);
}

char **
numbered_list(const char *dir, const char *also, struct err *err)
{
	struct paths paths = { 0 };
	char **names = dir_list(dir, err);

	if (!names)
		return NULL;
	paths_add(&paths, dir, names);
	if (also && strcmp(also, dir) != 0)
		paths_add(&paths, also, dir_list(also, NULL));
	if (paths.all.n)
		qsort(paths.all.at, paths.all.n, sizeof *paths.all.at, unpadded_compare);
	vec_push(&paths.all, NULL);
	return paths.all.at;
}
