/* The versions of a VM, and what differs between any two of them (docs/dev/comparison.md). */
#ifndef ENGINE_STATUS_COMPARISON_H
#define ENGINE_STATUS_COMPARISON_H

#include "engine/status/steprun.h"

enum vm_version {
	VERSION_FILE,    /* its section in the cluster file */
	VERSION_APPLIED, /* the section that was applied last */
	VERSION_DEFINED, /* what its next boot uses */
	VERSION_RUNNING,
	VERSION_SNAPSHOT,
	VERSION_BACKUP,
	VERSION_FOLDER, /* all its disks on the LUN, also the detached and replaced ones */
	VERSION__COUNT
};

struct vm_setting {
	const char *key, *value;
	struct vm_setting *next;
};

/* Begins zeroed except for the arena, which holds all settings and differences. */
struct comparison {
	struct arena *arena;
	struct vm_setting *settings[VERSION__COUNT]; /* NULL = that version is unknown */
};

struct vm_difference {
	const char *key;       /* of a disk: its file's name */
	const char *from, *to; /* NULL in the version that lacks this disk */
	struct vm_difference *next;
};

/* Copies both texts, and replaces an earlier value. */
void comparison_put(struct comparison *c, enum vm_version version, const char *key,
		    const char *value);
/* Takes in a row "settings VM VERSION KEY=VALUE…", and ignores any other. */
void comparison_read(struct comparison *c, const struct step_row *row);
/* The version of such a row; VERSION_FILE for any other. */
enum vm_version comparison_row_version(const struct step_row *row);
/* NULL if it is unknown. */
const char *comparison_get(const struct comparison *c, enum vm_version version, const char *key);
/* A setting that is unknown on either side is no difference. NULL if there is none. */
const struct vm_difference *comparison_between(const struct comparison *c, enum vm_version from,
					       enum vm_version to);
/* The disks of one version that the other is not known to have, with commas; "" if none. */
const char *comparison_lacking(const struct comparison *c, enum vm_version version,
			       enum vm_version other);

/* "memory, vlan"; with values, "memory (2 GiB to 4 GiB), vlan (0 to 40)". */
void vm_differences_add(struct str *out, const struct vm_difference *list, bool with_values);
/* For a person: "disk.data" for the file disk.data.raw, as the cluster file calls it. */
const char *comparison_key_word(const struct comparison *c, const char *key);

#endif
