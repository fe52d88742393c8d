/* Where things are. Data (steps, exercises, lab) is found by BASCULE_DATADIR, else beside
 * the executable of a build tree, else in the share folder beside its own or in pkgdatadir; never in the
 * current directory. */
#ifndef BASE_PATHS_H
#define BASE_PATHS_H

#include <stddef.h>
#include "base/err.h"
#include "base/str.h"

/* "…/steps", "…/lab": a folder or file of the data directory. Caller frees. */
char *paths_data(const char *name);
/* The cluster file to begin with, as a person here would type it. Caller frees. */
char *paths_example(void);
/* A helper program: beside the executable of a build tree, else in libexec. Caller frees. */
char *paths_libexec(const char *name);
/* XDG_STATE_HOME/bascule/<name>, created with mode 0700 (parents too). Caller frees;
 * NULL and err when it cannot be made. name may be "" and may hold '/'. */
char *paths_state(const char *name, struct err *err);
/* Where that folder is or would be; nothing is made. Caller frees; NULL: there is no home. */
char *paths_state_name(void);
/* XDG_CACHE_HOME/bascule/<name>, likewise. */
char *paths_cache(const char *name, struct err *err);
/* The state folder of the practice machines, as paths_state(): "lab", unless this process was told to use
 * another name (borrowed; NULL = "lab" again). Exercises do, so that nobody's own lab is touched. */
char *paths_lab(struct err *err);
void paths_lab_use(const char *name);
/* The start states of exercises: BASCULE_STARTS; else those of the whole system, for root and where they
 * are; else in the cache folder. Nothing is made. Caller frees. */
char *paths_starts(void);
/* XDG_RUNTIME_DIR/bascule or a 0700 folder in the state folder: short socket paths. */
char *paths_runtime(const char *name, struct err *err);

/* Whole file into out (up to its ceiling): 0, or -errno and err; -EFBIG when cut. Directories
 * and devices are refused. */
int file_read(const char *path, struct str *out, struct err *err);
/* The same for lines of text that people write, through text_from_bytes(). E_INPUT, with file and
 * line, if they are not UTF-8. */
int file_read_text(const char *path, struct str *out, struct err *err);
/* Replaces the file in one rename, after fsync of file and folder. mode: of a new file; one that is
 * there keeps its own, and its owner where we may give it back. */
int file_write(const char *path, const void *data, size_t n, unsigned mode, struct err *err);
int dir_make(const char *path, unsigned mode, struct err *err); /* with parents */
/* Names in a folder, sorted (numbers by their size), without dot files. NULL-terminated array; free with
 * dir_list_free. NULL and err when unreadable. */
char **dir_list(const char *path, struct err *err);
void dir_list_free(char **names);

#endif
