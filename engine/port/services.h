/* What bascule.c hands to the front ends: functions that live in backends/, so that cli/ and
 * screens/ never include a backend. */
#ifndef ENGINE_SERVICES_H
#define ENGINE_SERVICES_H

#include "base/err.h"
#include "base/loop.h"
#include "base/str.h"
#include "engine/model/field.h"
#include "engine/model/model.h"
#include "engine/port/ask.h"
#include "engine/port/transport.h"

struct catalog;
struct exercise; /* training/engine/exercise.h */
struct findings; /* engine/survey/findings.h */
struct probe_ops; /* engine/port/probe.h */
struct probe_result;
struct lab_ops;   /* engine/port/lab.h */
struct native;    /* engine/run/native.h */
struct ping_ops;  /* engine/port/ping.h */
struct virt_ops;  /* engine/port/virt.h */
struct wincheck;  /* engine/port/wincheck.h */

/* How a run meets the machines. All texts may be NULL. */
struct world_setup {
	enum world world;
	const char *folder; /* keeps the simulated machines */
	bool anew;          /* what it kept of them is dropped first */
	const char *faults; /* a file: what goes wrong on them */
	const char *spoilt; /* lines of such a file */
	struct task *const *held; /* done already on the simulated machines */
	size_t nheld;
	const struct catalog *catalog; /* whose steps the faults name; NULL = any */
	const char *record; /* a folder for one transcript a node */
};

/* What the simulated site is asked for. SITE_CABLING includes the portal. */
enum site_part { SITE_MACHINES, SITE_CABLING, SITE_PORTAL, SITE_ARRAY };

struct services {
	/* The cluster file into an empty model. Every mistake goes to note(); returns 0 only when there
	 * was none, else E_INPUT, and the model then holds what could be read. */
	int (*inventory_read)(struct model *m, const char *path, note_fn note, void *ctx);
	/* Lays the lab's ports, keys and host keys (lab.ini) over the model. */
	int (*inventory_overlay)(struct model *m, const char *path, struct err *err);
	/* Writes changed settings back, all other lines kept. -ESTALE: another program has changed the
	 * file since it was read, and nothing is written. */
	int (*inventory_write)(struct model *m, const char *path, struct err *err);
	int (*inventory_write_draft)(struct model *m, const char *path, struct err *err);
	/* After -ESTALE: the model becomes what the file says now, with the changes that were made since it
	 * was read laid over it. note(): its mistakes. conflicts: a line for each setting that has another value
	 * on both sides. On error the model is as it was. */
	int (*inventory_merge)(struct model *m, const char *path, note_fn note, void *ctx,
			       struct str *conflicts, struct err *err);
	/* All steps of one platform; mistakes to note() with file in the sentence. NULL on error. */
	struct catalog *(*catalog_read)(enum platform platform, const char *lang, note_fn note,
					void *ctx);
	/* The folder of a guided exercise; likewise. */
	struct exercise *(*exercise_read)(const char *dir, note_fn note, void *ctx);
	/* Before the first connect of a run. */
	int (*world_open)(struct loop *l, const struct model *m, const struct world_setup *setup,
			  struct err *err);
	void (*world_close)(void); /* after run_free() */
	/* Optional. Simulated machines get a newer cluster file, which must outlive them. */
	void (*world_follow)(const struct model *m);
	/* The way to one node in this world. node == NULL: this machine (local). NULL and err on failure. */
	struct transport *(*connect)(struct loop *l, const struct model *m, enum world w,
				     const struct node *node, const struct asker *asker,
				     struct err *err);
	/* "0.10.6": the version of libssh. */
	const char *(*ssh_version)(void);
	/* Tests the SSH connection to a Windows machine, and runs the loop until that is done.
	 * Returns 0, or a code and err if the login fails. */
	int (*windows_check)(struct loop *l, const struct wincheck *check, struct err *err);
	/* Answers the survey of `bascule new` in the simulated world. */
	void (*site_simulate)(struct findings *f, enum site_part part);
	/* What a portal of the open simulated world offers a node, or the admin host (NULL). */
	void (*portal_simulate)(const struct model *m, const struct target *t,
				const struct node *node, struct probe_result *r, struct err *err);
	const struct probe_ops *probe;
	const struct lab_ops *lab;
	const struct ping_ops *ping; /* in every world */
	const struct virt_ops *virt; /* NULL = nobody follows VMs */
	const struct native *natives; /* ends with a NULL step */
};

#endif
