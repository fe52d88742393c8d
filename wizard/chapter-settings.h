/* The few settings on a chapter's panel. They are fields of the cluster file, and an edit waits in
 * a draft of that file until it is saved. */
#ifndef WIZARD_CHAPTER_SETTINGS_H
#define WIZARD_CHAPTER_SETTINGS_H

#include "wizard/wizard.h"

enum { CHAPTER_SETTINGS_MAX = 32 };

struct chapter_setting {
	const struct field *field;
	char name[NAME_SIZE]; /* of its network, LUN, target or VM; else "" */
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
/* The draft, or else the open cluster's model. */
const struct model *chapter_settings_model(const struct chapter_settings *s);
/* Whether it has an effect, and whether it needs a value, with the draft's other values. */
bool chapter_setting_applies(const struct chapter_settings *s, const struct chapter_setting *one);
bool chapter_setting_is_required(const struct chapter_settings *s,
				 const struct chapter_setting *one);
/* The survey's reason for its value, or else what the setting is for. */
const char *chapter_setting_help(const struct chapter_settings *s,
				 const struct chapter_setting *one);
/* Why it cannot be edited, or NULL if the checks have found that no machine uses the value yet. */
const char *chapter_setting_lock(const struct chapter_settings *s,
				 const struct chapter_setting *one);
bool chapter_setting_is_open(const struct chapter_settings *s, const struct chapter_setting *one);
void chapter_setting_get(const struct chapter_settings *s, const struct chapter_setting *one,
			 struct str *out);
/* Refuses a value that would add an error to the file. told: what else has changed with it. */
int chapter_setting_set(struct chapter_settings *s, const struct chapter_setting *one,
			const char *text, struct str *told, struct err *err);

/* For any other edit: a copy of the draft, or of the file; NULL and err if that cannot be read.
 * Give it to one of the next three. chapter_settings_offer() refuses it if it has a new error. */
struct model *chapter_settings_copy(const struct chapter_settings *s, struct err *err);
int chapter_settings_offer(struct chapter_settings *s, struct model *take_model, struct err *err);
void chapter_settings_keep(struct chapter_settings *s, struct model *take_model);
void chapter_settings_discard(struct model *take_model);

/* Lays the draft over what another program has written since. Both may have changed one setting:
 * that is E_INPUT, and the draft keeps its own value. */
int chapter_settings_merge(struct chapter_settings *s, struct err *err);
/* Writes the draft, with the file's comments, and drops it. The caller opens the file again.
 * After an error the draft stays. */
int chapter_settings_save(struct chapter_settings *s, struct err *err);

#endif
