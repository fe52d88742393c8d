/* The menus, fields, keys and questions that a script's version has. Only frozenlists.c says how
 * the versions differ: a screen asks for a list by its name, or for a trait. */
#ifndef WIZARD_KEYSCRIPT_FROZEN_H
#define WIZARD_KEYSCRIPT_FROZEN_H

#include "engine/model/field.h"

enum script_version {
	SCRIPT_CURRENT, /* a person, or a script of the newest version: nothing is frozen */
	SCRIPT_1,
	SCRIPT_1_EXTENDED, /* with more entries at the ends of its lists */
	SCRIPT_2,
	SCRIPT_3, /* chooses by id, so that few of its lists are frozen */
	SCRIPT__COUNT
};

/* Behaviour that some version lacks. A new trait is off in all frozen versions. */
enum trait {
	TRAIT_YES_FOR_VMS = 1 << 0,     /* stopping a chosen VM asks for a yes, not for its name */
	TRAIT_TEARDOWN_NAME = 1 << 1,   /* a teardown asks for a name */
	TRAIT_DRILL_NAME = 1 << 2,      /* so does a drill that would stop other VMs */
	TRAIT_TRACKS_EDITS = 1 << 3,    /* a change covers all edits since the last apply */
	TRAIT_FORWARDS_SCREEN = 1 << 4, /* a VM's screen is shown, not a command for it */
	TRAIT_SHORT_RESULT = 1 << 5,    /* in the cockpit, a result gives way to the VMs */
	TRAIT_DEMO_SITE = 1 << 6,       /* the demo has a larger site, shown in the cockpit */
	TRAIT_SNAPSHOT_EXERCISE = 1 << 7,
	TRAIT_EDIT_IN_PLACE = 1 << 8,   /* the keys after `e` start from the selected section */
	TRAIT_EXERCISE_COCKPIT = 1 << 9, /* it sorts and filters like any other cockpit */
	TRAIT_CHAPTER_ORDER = 1 << 20,  /* F12 takes all earlier chapters */
	TRAIT_ONE_HISTORY = 1 << 21,    /* the journal lists actions and drills, not each run */
	TRAIT_EDIT_PREVIEW = 1 << 22,   /* the preview of an edit lists no routine task */
	TRAIT_LEAVES_BARE = 1 << 23,    /* the cockpit of bare machines gives way to the chapters */
	TRAIT_JOBS = 1 << 26,           /* the cockpit lists jobs, and works while one waits */
	/* The keys of version 4: one first screen, chapters as panels that Enter leads through,
	 * a preview with folded chapters, merged problems in the cockpit, and a kept password. */
	TRAIT_PANELS = 1 << 27,
};

/* For the number in a script's line `version N`. */
enum script_version script_version_of(int number);
enum script_version script_version_in_exercises(enum script_version v);
bool script_has(enum script_version v, enum trait trait);

/* The ids of a list in their order, up to NULL; they stay valid. NULL if it is not frozen. */
const char *const *frozen_list(enum script_version v, const char *name);
/* True also if the list is not frozen. */
bool frozen_includes(enum script_version v, const char *name, const char *id);

/* What scripts call a section: "cluster", "vm web". */
void section_id_add(struct str *out, enum section section, const char *name);
/* The setting that an id of a form names: "memory", or "linux:bus" for one platform only.
 * NULL on the other platform. */
const struct field *frozen_field(const struct model *m, enum section section, const char *id);
/* The setting at this place of a form, whether it applies or not; NULL after the last. */
const struct field *frozen_field_at(enum script_version v, const struct model *m,
				    enum section section, size_t place);
/* Stands for f->choices in a form. */
const char *const *frozen_choices(enum script_version v, const struct field *f);

#endif
