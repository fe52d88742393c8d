/* Where the history of a cluster is kept: by what the cluster is, not by where its file lies. A cluster is
 * the same by its name, its domain and its own address; each state folder has a record of that, and of the
 * files it was opened by. In the simulated world, each file has its own machines and history. */
#ifndef ENGINE_JOURNAL_HOME_H
#define ENGINE_JOURNAL_HOME_H

#include "base/err.h"
#include "engine/model/model.h"

struct home {
	char *folder;   /* journal, lock, record */
	char *machines; /* of this file's own: simulated machines are no other's, though named alike */
	char *pins;     /* of this file */
	char *before;   /* the file by which this cluster was known; NULL = this one, or none */
	char *inherited; /* the former folder of its simulated history, or NULL */
	bool known;     /* this file was there before */
};

/* Looks for the history of the cluster in this file: folders are made, and old forms are
 * converted. NULL in folder and err when there is no place for them. */
int home_find(struct home *h, const struct model *m, const char *path, enum world world,
	      struct err *err);
/* The same for a reader. It makes no folder, so those that it names need not exist, and it finds no
 * pins. False if there is no history at all. */
bool home_peek(struct home *h, const struct model *m, const char *path, enum world world);
/* Under the lock: this file is one of the cluster's now, and what was kept under its old name comes
 * along: pins, and simulated machines where the file was moved. */
void home_take(struct home *h, const struct model *m, const char *path, enum world world);
/* Keeps a copy of pins that lie beside the cluster file: a file that is copied may leave them behind. */
void home_keep_pins(const struct home *h);
void home_done(struct home *h);

/* "TITLE-HASH", for the real path of a cluster file. The caller frees it. */
char *home_folder_name(const char *title, const char *real);
/* The record of status --notify. It goes by the path of the cluster file, since that file may be
 * unreadable. The caller frees it. NULL and err if its folder cannot be made. */
char *home_notified_path(const char *file, enum world world, struct err *err);

#endif
