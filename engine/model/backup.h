/* The checks of the [backup] section. */
#ifndef ENGINE_MODEL_BACKUP_H
#define ENGINE_MODEL_BACKUP_H

#include "base/notes.h"
#include "base/str.h"
#include "engine/model/model.h"

/* For the table of settings. Each returns 0 or E_INPUT. */
int backup_check_repository(const struct model *m, const void *object, const char *text,
			    struct err *err);
int backup_check_at(const struct model *m, const void *object, const char *text, struct err *err);
int backup_check_days(const struct model *m, const void *object, const char *text, struct err *err);
int backup_check_keep(const struct model *m, const void *object, const char *text, struct err *err);
int backup_check_host_key(const struct model *m, const void *object, const char *text,
			  struct err *err);
int backup_check_rate(const struct model *m, const void *object, const char *text, struct err *err);

/* A line without its end: where restic will look for the repository. Nothing if there is none. */
void backup_place_add(struct str *out, const struct model *m);

void backup_check(const struct model *m, struct notes *notes);
void backup_warn(const struct model *m, struct notes *notes);

/* The cluster file asks for scheduled backups of this VM, which may be NULL. */
bool backup_covers(const struct model *m, const struct vm *vm);
/* Whether there is a repository, and the schedule includes every VM of the file. */
bool backup_covers_all(const struct model *m);
/* Without the key, only the nodes know whether their backups are incremental. */
bool backup_may_be_incremental(const struct model *m);
bool backup_has_single_files(const struct model *m);

#endif
