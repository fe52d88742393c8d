/* The few settings on a chapter's panel. They are fields of the cluster file, and an edit waits in
 * a draft of that file until it is saved. */
#ifndef WIZARD_CHAPTER_SETTINGS_H
#define WIZARD_CHAPTER_SETTINGS_H

#include "wizard/wizard.h"

enum { CHAPTER_SETTINGS_MAX = 6 };

struct chapter_setting {
	const struct field *field;
	char name[NAME_SIZE]; /* of its LUN, target or VM; else "" */
	char id[2 * NAME_SIZE]; /* for key scripts: "netbios", "size vm" */
	char label[2 * NAME_SIZE];
	const char *fact; /* the value is in use once a task has given one; NULL = always */
};

struct chapter_settings {
	struct wizard *w;
	struct chapter_setting at[CHAPTER_SETTINGS_MAX];
	size_t n;
	struct model *draft; /* NULL = nothing was edited */
};

void chapter_settings_init(struct chapter_settings *s, struct wizard *w, const struct chapter *c);
void chapter_settings_done(struct chapter_settings *s);
/* True if the checks have found that no machine uses the value yet. */
bool chapter_setting_is_open(const struct chapter_settings *s, const struct chapter_setting *one);
void chapter_setting_get(const struct chapter_settings *s, const struct chapter_setting *one,
			 struct str *out);
/* Refuses a value that would leave the file with an error. told: what else has changed with it. */
int chapter_setting_set(struct chapter_settings *s, const struct chapter_setting *one,
			const char *text, struct str *told, struct err *err);
/* Writes the draft, with the file's comments, and drops it. The caller opens the file again. */
int chapter_settings_save(struct chapter_settings *s, struct err *err);

#endif
