/* The form of Add storage and Quorum move, with its Discover. page-lun-change.c has the rest. */
#ifndef SCREENS_PANELS_LUN_CHANGE_FORM_H
#define SCREENS_PANELS_LUN_CHANGE_FORM_H

#include "screens/panels/nas-parts.h"
#include "wizard/lunguide.h"

enum { FOUND_LISTED = 64 };

/* The state of either panel. */
struct lun_page {
	struct lun_guide guide;
	bool filled;     /* the guide */
	bool edited;     /* it has the user's values */
	bool corrects;   /* they are applied when the way back has ended */
	bool cancels;    /* the change in progress is a way back */
	bool brief;      /* the pending change is locked, and its progress needs the rows */
	bool to_cockpit; /* the user has come from there */
	enum { ENDED_NOT, ENDED_DONE, ENDED_CANCELLED } ended;
	enum press press; /* that began the change */

	struct lun_change change; /* as the files say */
	uint64_t change_of;       /* a hash of the cluster file then */

	const char *offer_ids[LUN_GUIDE_OFFERS + 1], *offer_labels[LUN_GUIDE_OFFERS + 1];
	struct lunlook *disks; /* of an attached array */
	struct nas_look *look; /* NULL after an edit of the target */
	struct found_choice {
		const struct probe_lun *lun;
		char id[16], label[160];
	} found[FOUND_LISTED];
	size_t nfound;
	const char *found_ids[FOUND_LISTED + 2], *found_labels[FOUND_LISTED + 2];
	bool other_number;             /* none of these is chosen */
	const struct probe_lun *named; /* it holds data, and its name was typed or is being asked */
};

struct lun_page *lun_page_of(struct chapters *s); /* of the panel that is shown */
size_t lun_form_open(struct chapters *s);
void lun_form_close(struct chapters *s);
bool lun_form_commit(struct chapters *s, bool whole);
void lun_form_forget(struct lun_page *p); /* what was typed and found */
bool lun_form_can_discover(struct chapters *s);
void lun_form_discover(struct chapters *s);
/* The chosen LUN as Discover has found it, or NULL. */
const struct probe_lun *lun_form_found(const struct lun_page *p);

#endif
