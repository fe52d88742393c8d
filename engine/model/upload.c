/* The paths of a source that is sent from the admin host. */
#include "engine/model/upload.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

bool
upload_is_named(const char *source)
{
	return str_starts(source, UPLOAD_PREFIX) && source[strlen(UPLOAD_PREFIX)];
}

char *
upload_local_path(const char *source, const char *named_in)
{
	const char *path = source + strlen(UPLOAD_PREFIX), *slash = strrchr(named_in, '/');
	int length = (int)strlen(path);

	while (length > 1 && path[length - 1] == '/')
		length--;
	if (*path == '/')
		return xstrndup(path, (size_t)length);
	if (str_starts(path, "~/") && getenv("HOME"))
		return xasprintf("%s%.*s", getenv("HOME"), length - 1, path + 1);
	if (!slash)
		return xasprintf("%s%.*s", str_starts(path, "./") && length > 1 ? "" : "./", length,
				 path);
	return xasprintf("%.*s/%.*s", (int)(slash - named_in), named_in, length, path);
}

void
upload_folder_add(struct str *out, const struct model *m, const struct vm *vm, const char *source)
{
	CLEANUP(freep) char *key = xasprintf("%s/%s", vm->name, source);

	str_add(out, m->cluster.platform == PLATFORM_LINUX ? "/var/lib/bascule/upload/"
							   : "C:\\ProgramData\\bascule\\upload\\");
	str_addf(out, "%016" PRIx64, hash64(key, strlen(key)));
}

void
upload_path_add(struct str *out, const struct model *m, const struct vm *vm, const char *source)
{
	if (!upload_is_named(source)) {
		str_add(out, source);
		return;
	}
	CLEANUP(freep) char *local = upload_local_path(source, "");

	upload_folder_add(out, m, vm, source);
	str_addc(out, m->cluster.platform == PLATFORM_LINUX ? '/' : '\\');
	str_add(out, basename(local));
}

const char *
upload_source(const struct vm *vm, size_t index)
{
	const char *const keys[] = { vm->image, vm->export, vm->install, vm->cloud_init,
				     vm->ssh_key };
	size_t n = sizeof keys / sizeof *keys;

	if (index < n)
		return keys[index];
	return index - n < vm->disks.n ? vm->disks.at[index - n].text : NULL;
}

enum upload_kind
upload_kind(const struct vm *vm, const char *source)
{
	if (source == vm->cloud_init || source == vm->ssh_key)
		return UPLOAD_TEXT;
	if (source == vm->export)
		return UPLOAD_EXPORT;
	return source == vm->install ? UPLOAD_ISO : UPLOAD_DISK;
}
