/* The files on the admin host that make up one source of a VM. */
#ifndef ENGINE_UPLOADFILES_H
#define ENGINE_UPLOADFILES_H

#include <sys/stat.h>
#include "base/err.h"
#include "base/str.h"
#include "base/vec.h"
#include "engine/model/upload.h"

struct upload_file {
	char *path;
	const char *name; /* the end of the path: what it is called in the node's folder */
	struct stat stat;
};

struct upload_files {
	VEC(struct upload_file) all;
	uint64_t bytes, allocated_bytes;
	uint64_t stamp; /* a hash of their names */
};

/* Lists a file, an OVF or VMX with the disks beside it, or, with `folder_ok`, a folder. Returns 0
 * or E_INPUT. The caller calls upload_files_done() in both cases. */
int upload_files_list(struct upload_files *ret, const char *path, bool folder_ok, struct err *err);
/* Refuses a listed source whose beginning shows another kind of file. The node judges the rest. */
int upload_files_judge(const struct upload_files *files, enum upload_kind kind, struct err *err);
void upload_files_done(struct upload_files *files);
/* Reads exactly n bytes. Fails if the file has changed since it was listed. */
int upload_file_read(const struct upload_file *f, uint64_t offset, char *data, size_t n,
		     struct err *err);

#endif
