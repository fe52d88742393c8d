/* The state of panel 4, which page-target.c and page-target-luns.c share. */
#ifndef SCREENS_PANELS_PAGE_TARGET_H
#define SCREENS_PANELS_PAGE_TARGET_H

#include "screens/panels/nas-parts.h"

enum { F_WHICH, F_PORTAL, F_IQN, F_USER, F_SECRET, F_LUNS };
enum { ROWS_MAX = PANEL_FIELDS - F_LUNS, TARGETS_LISTED = 16 };

/* A LUN that Discover has found, a section of the cluster file, or both. */
struct lun_line {
	const struct probe_lun *found;
	char section[NAME_SIZE];
	char id[NAME_SIZE + 8], label[NAME_SIZE + 32], state[160];
};

struct target_page {
	char target[NAME_SIZE]; /* that is shown */
	char names[TARGETS_LISTED][NAME_SIZE];
	const char *choices[TARGETS_LISTED + 1];
	char ids[F_LUNS][NAME_SIZE + 16];
	const char *use_labels[4];
	struct nas_look *look;
	char luns_iqn[IQN_SIZE]; /* whose LUNs Discover has shown last; "" = the file's */
	bool picked;             /* the list of targets has begun this Discover */
	struct lun_line lines[ROWS_MAX];
	size_t nlines;
	const struct probe_lun *named; /* it holds data, and its name was typed or is being asked */
	enum lun_use named_use;
};

extern const struct page_type page_target;

static inline struct target_page *
page_of(struct chapters *s)
{
	return page_state(s, &page_target);
}

static inline const struct target *
target_of(struct chapters *s)
{
	return model_target(draft_shown(s), page_of(s)->target);
}

static inline bool
is_nas(struct chapters *s)
{
	return target_of(s) && target_of(s)->kind == TARGET_NAS;
}

/* What Discover has found for exactly the values shown, or NULL. */
static inline const struct nas_look *
look_of(struct chapters *s)
{
	const struct nas_look *k = page_of(s)->look;

	return k && is_nas(s) && nas_look_is_of(k, draft_shown(s), target_of(s)) ? k : NULL;
}

static inline const struct probe_target *
found_of(struct chapters *s)
{
	return look_of(s) ? nas_look_luns(look_of(s)) : NULL;
}

/* page-target-luns.c */
void target_lines_fill(struct chapters *s);     /* after a change of the draft or the look */
void target_lines_describe(struct chapters *s); /* the fields from F_LUNS on */

#endif
