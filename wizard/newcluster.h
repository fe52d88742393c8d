/* "Add machines" in both wizards: the logins, the survey, and the new or longer cluster file. */
#ifndef WIZARD_NEWCLUSTER_H
#define WIZARD_NEWCLUSTER_H

#include "engine/survey/access.h"
#include "engine/survey/discovery.h"
#include "wizard/wizard.h"

struct newcluster_front {
	void (*changed)(void *ctx); /* a host, `progress` or `stage` */
	/* Connect has ended. With `err`, the values can be corrected for another one. Otherwise
	 * `path` is written. The flow may be freed in this call. */
	void (*over)(void *ctx);
	void *ctx;
	bool asks; /* host keys, passwords and the cabling test are questions */
};

enum newcluster_stage { NEW_IDLE, NEW_KEYS, NEW_LOGINS, NEW_SURVEY };
/* The value that `err` is about. */
enum newcluster_blame { BLAME_NONE, BLAME_NAME, BLAME_ADDRESSES, BLAME_PORTAL, BLAME_TRUST,
			BLAME_LOGIN, BLAME_HOSTS /* their own errors say it */ };

struct newcluster {
	struct wizard *w;
	struct newcluster_front front;
	enum platform platform;
	enum world world;
	bool adds; /* to the open cluster, which has its name and storage already */
	/* The front end fills these in: */
	char name[NAME_SIZE], addresses[2048], portal[ADDR_SIZE];
	struct access_login login;
	bool test_cabling;
	/* It reads these: */
	struct access *access; /* NULL in the lab and the simulation, which need no login */
	struct discovery *discovery;
	enum newcluster_stage stage;
	char progress[256];
	struct err err;
	enum newcluster_blame blame;
	char *path;
	struct str before; /* with `adds`: the text of the file without the new machines */
};

/* For a new cluster, which closes the open one. Nothing may be running. */
struct newcluster *newcluster_new(struct wizard *w, enum platform platform, enum world world,
				  const struct newcluster_front *front);
/* For more machines in the open cluster. */
struct newcluster *newcluster_add(struct wizard *w, const struct newcluster_front *front);
/* After `addresses` has changed: reads the host keys. Sets or clears `err`. */
void newcluster_scan(struct newcluster *n);
/* Logs in where that has not worked yet, surveys, and writes the file. over() follows. */
void newcluster_connect(struct newcluster *n);
/* Stops a Connect that is under way, and returns true; over() follows. */
bool newcluster_stop(struct newcluster *n);
/* No question may be open. Returns NULL. */
struct newcluster *newcluster_free(struct newcluster *n);

#endif
