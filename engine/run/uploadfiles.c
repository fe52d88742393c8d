/* Finds and reads the files of an upload. An export comes from elsewhere, so no link in it is
 * followed, and its size is limited. */
#include "engine/run/uploadfiles.h"

#include <dirent.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"

enum { FILES_MAX = 4096, DEPTH_MAX = 8 };

static const char descriptors[] = "*.@(ovf|vmx)";
static const char members[] = "*.@(mf|vmsd|vmss|nvram|vmdk|vdi|vhd|vhdx|qcow2|raw|img|iso)?(.gz)";

struct listing {
	struct upload_files *files;
	size_t name_at; /* in each path */
	struct err *err;
	const struct str *descriptor; /* only an ISO image that it names goes along */
};

static bool
name_matches(const char *name, const char *pattern)
{
	return !fnmatch(pattern, name, FNM_EXTMATCH | FNM_CASEFOLD);
}

static int
refuse(struct err *err, const char *path, const char *why)
{
	err_set(err, E_INPUT, _("cannot send '%s' from the admin host: %s"), path, why);
	err_hint(err, _("Correct the file or its path, then run the command again."));
	return E_INPUT;
}

static int
file_add(const struct listing *l, const char *path, const struct stat *st)
{
	struct upload_files *files = l->files;

	if (!S_ISREG(st->st_mode))
		return refuse(l->err, path, _("it is not a regular file"));
	if (access(path, R_OK))
		return refuse(l->err, path, strerror(errno));
	/* Windows would take it for a separator. */
	if (strchr(path + l->name_at, '\\') || str_starts(path + l->name_at, "../"))
		return refuse(l->err, path, _("its name has '\\' or '..'"));
	struct upload_file f = { .path = xstrdup(path), .stat = *st };

	f.name = f.path + l->name_at;
	vec_push(&files->all, f);
	files->bytes += (uint64_t)st->st_size;
	files->allocated_bytes += (uint64_t)st->st_blocks * 512;
	files->stamp += hash64(f.name, strlen(f.name));
	return 0;
}

/* Adds the entries whose names match, and all that is below them. The folder ends with a slash. */
static int
folder_add(const struct listing *l, const char *folder, const char *pattern, int depth)
{
	DIR *dir = opendir(folder);
	int code = 0;

	if (!dir)
		return refuse(l->err, folder, strerror(errno));
	for (const struct dirent *e; !code && (e = readdir(dir));) {
		CLEANUP(freep) char *path = xasprintf("%s%s", folder, e->d_name);
		CLEANUP(freep) char *below = xasprintf("%s/", path);
		struct stat st;

		if (*e->d_name == '.' || !name_matches(e->d_name, pattern))
			continue;
		if (pattern == members && name_matches(e->d_name, "*.iso*") &&
		    !strstr(str_text(l->descriptor), e->d_name))
			continue;
		if (depth >= DEPTH_MAX || l->files->all.n >= FILES_MAX)
			code = refuse(l->err, path, _("the limits are 4096 files and 8 levels"));
		else if (lstat(path, &st))
			code = refuse(l->err, path, strerror(errno));
		else if (S_ISDIR(st.st_mode))
			code = folder_add(l, below, "*", depth + 1);
		else
			code = file_add(l, path, &st);
	}
	closedir(dir);
	return code;
}

int
upload_files_list(struct upload_files *ret, const char *path, bool folder_ok, struct err *err)
{
	CLEAN_STR descriptor = STR_INIT(4 << 20);
	const struct listing l = { ret, (size_t)(basename(path) - path), err, &descriptor };
	CLEANUP(freep) char *beside = xstrndup(path, l.name_at), *below = xasprintf("%s/", path);
	struct stat st;

	*ret = (struct upload_files){ 0 };
	if (stat(path, &st))
		return refuse(err, path, strerror(errno));
	if (folder_ok && S_ISDIR(st.st_mode) ? folder_add(&l, below, "*", 0)
					     : file_add(&l, path, &st))
		return E_INPUT;
	if (!ret->bytes)
		return refuse(err, path, _("it is empty"));
	if (!name_matches(path, descriptors))
		return 0;
	file_read(path, &descriptor, NULL);
	return folder_add(&l, beside, members, 0);
}

static bool
is_packed(const char *head)
{
	static const char *const magics[] = {
		"\x1f\x8b", "\3757zXZ", "(\xb5/\xfd", "BZh", "PK",
	};

	for (size_t i = 0; i < sizeof magics / sizeof *magics; i++)
		if (str_starts(head, magics[i]))
			return true;
	return false;
}

int
upload_files_judge(const struct upload_files *files, enum upload_kind kind, struct err *err)
{
	enum { TAR_AT = 257, ISO_AT = 32769, HEAD_BYTES = ISO_AT + 5 };
	const struct upload_file *f = files->all.at;
	size_t n = files->bytes < HEAD_BYTES ? files->bytes : HEAD_BYTES;
	char head[HEAD_BYTES + 1] = "";

	if (kind != UPLOAD_DISK && kind != UPLOAD_ISO)
		return 0;
	if (upload_file_read(f, 0, head, n, err))
		return E_INPUT;
	bool iso = str_starts(head + ISO_AT, "CD001") || str_starts(head + ISO_AT, "BEA01");

	if (kind == UPLOAD_ISO && !iso && !is_packed(head))
		return refuse(err, f->path, _("it is not an ISO image"));
	if (kind == UPLOAD_DISK && iso && name_matches(f->name, "*.iso"))
		return refuse(err, f->path, _("it is an ISO image, which belongs in 'install'"));
	if (kind == UPLOAD_DISK && str_starts(head + TAR_AT, "ustar"))
		return refuse(err, f->path, _("it is a tar archive; an OVA belongs in 'export'"));
	return 0;
}

void
upload_files_done(struct upload_files *files)
{
	struct upload_file *f;

	vec_each(f, &files->all)
		free(f->path);
	vec_free(&files->all);
}

int
upload_file_read(const struct upload_file *f, uint64_t offset, char *data, size_t n,
		 struct err *err)
{
	int fd = open(f->path, O_RDONLY | O_CLOEXEC | O_NONBLOCK), code = 0;
	struct stat now;

	if (fd < 0)
		return refuse(err, f->path, strerror(errno));
	ssize_t got = pread(fd, data, n, (off_t)offset);

	if (got < 0 || fstat(fd, &now))
		code = refuse(err, f->path, strerror(errno));
	else if ((size_t)got != n || now.st_size != f->stat.st_size ||
		 now.st_mtime != f->stat.st_mtime || now.st_mtim.tv_nsec != f->stat.st_mtim.tv_nsec)
		code = refuse(err, f->path, _("it has changed during the upload"));
	close(fd);
	return code;
}
