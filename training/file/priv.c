/* What all readers of an exercise's folder call: see exercisepriv.h. */
#include "training/file/priv.h"

#include <string.h>

void
folder_file(struct folder *f, const char *name)
{
	free(f->path);
	f->notes.path = f->path = xasprintf("%s/%s", f->ex->dir, name);
}

char *
part_next(char **rest, const char *separator)
{
	char *part = strsep(rest, separator);
	if (!part)
		return NULL;
	part += strspn(part, " \t");
	for (char *end = part + strlen(part); end > part && strchr(" \t", end[-1]);)
		*--end = '\0';
	return part;
}
