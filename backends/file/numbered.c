/* Lists the folders of chapters and steps in the order of their numbers. */
#include "backends/file/numbered.h"

#include <stdlib.h>
#include <string.h>
#include "base/alloc.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/vec.h"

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

static int
twins_refuse(char **paths, size_t n, struct err *err)
{
	for (size_t i = 1; i < n; i++) {
		bool is_padded = strlen(paths[i]) > strlen(paths[i - 1]);

		if (unpadded_compare(&paths[i - 1], &paths[i]))
			continue;
		err_set(err, E_INPUT, _("the folder '%s' repeats '%s'"), paths[i - is_padded],
			paths[i - !is_padded]);
		err_hint(err, _("Move its steps into that folder, and delete it."));
		return E_INPUT;
	}
	return 0;
}

char **
numbered_list(const char *dir, struct err *err)
{
	VEC(char *) paths = { 0 };
	char **names = dir_list(dir, err);

	if (!names)
		return NULL;
	for (char **name = names; *name; name++)
		if (numbered_name(*name))
			vec_push(&paths, xasprintf("%s/%s", dir, *name));
	dir_list_free(names);
	if (paths.n)
		qsort(paths.at, paths.n, sizeof *paths.at, unpadded_compare);
	vec_push(&paths, NULL);
	if (!twins_refuse(paths.at, paths.n - 1, err))
		return paths.at;
	dir_list_free(paths.at);
	return NULL;
}
