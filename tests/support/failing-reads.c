/* A library for LD_PRELOAD that makes storage fail. Each access at or below a path that matches the
 * pattern FAILING_PATHS ends with EIO. With FAILING_GATE, it first waits for a lock on that file.
 * With FAILING_DATA_ONLY, files can still be looked up, as if the kernel had them in its cache. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fnmatch.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdlib.h>
#include <sys/syscall.h>

/* The headers would declare the functions that are replaced here, with other types. */
long syscall(long number, ...);
enum { CURRENT_FOLDER = -100, READ_ONLY = 0, SHARED_LOCK = 1 };

static bool
fails(const char *path, bool reads_data)
{
	const char *pattern = getenv("FAILING_PATHS"), *gate = getenv("FAILING_GATE");

	if (!pattern || !path || (!reads_data && getenv("FAILING_DATA_ONLY")) ||
	    fnmatch(pattern, path, FNM_PATHNAME | FNM_LEADING_DIR) != 0)
		return false;
	if (gate) {
		long fd = syscall(SYS_openat, CURRENT_FOLDER, gate, READ_ONLY);

		syscall(SYS_flock, fd, SHARED_LOCK);
		syscall(SYS_close, fd);
	}
	errno = EIO;
	return true;
}

/* None of these functions has more than five arguments, and each fits in a pointer. */
#define REPLACE(type, name, path, reads_data, failure)                                             \
	type name(void *a, void *b, void *c, void *d, void *e);                                    \
	type name(void *a, void *b, void *c, void *d, void *e)                                     \
	{                                                                                          \
		type (*real)(void *, void *, void *, void *, void *) = dlsym(RTLD_NEXT, #name);    \
                                                                                                   \
		return fails(path, reads_data) ? failure : real(a, b, c, d, e);                    \
	}
#define LOOKUP(name, path) REPLACE(int, name, path, false, -1)
#define OPEN(name, path) REPLACE(int, name, path, true, -1)

LOOKUP(stat, a)
LOOKUP(stat64, a)
LOOKUP(lstat, a)
LOOKUP(lstat64, a)
LOOKUP(statfs, a)
LOOKUP(statfs64, a)
LOOKUP(access, a)
LOOKUP(statx, b)
LOOKUP(fstatat, b)
LOOKUP(fstatat64, b)
LOOKUP(faccessat, b)
OPEN(open, a)
OPEN(open64, a)
OPEN(openat, b)
OPEN(openat64, b)
REPLACE(long, readlink, a, false, -1)
REPLACE(void *, opendir, a, true, NULL)
REPLACE(void *, fopen, a, true, NULL)
REPLACE(void *, fopen64, a, true, NULL)
