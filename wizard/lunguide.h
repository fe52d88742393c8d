/* "Quorum move" and "Add storage" for both wizards: a LUN is chosen or made, and the cluster file
 * is changed. The usual check and review follow. */
#ifndef WIZARD_LUNGUIDE_H
#define WIZARD_LUNGUIDE_H

#include "engine/model/field.h"
#include "wizard/wizard.h"

enum { LUN_GUIDE_FIELDS = 5, LUN_GUIDE_OFFERS = 32 };

struct lun_offer {
	char label[256];
	char name[NAME_SIZE]; /* of a LUN in the file; "" = one that is added */
	char target[NAME_SIZE];
	uint16_t number;      /* these three: of one found on a target, whose size is not 0 */
	uint64_t size;
	char wwid[WWID_SIZE]; /* of an attached one, in place of the number */
	bool share; /* Hyper-V: a file share witness in place of a LUN */
};

struct lun_guide {
	struct wizard *w;
	enum lun_use use; /* LUN_QUORUM: the quorum moves; LUN_VM: storage is added */
	struct lun_offer offers[LUN_GUIDE_OFFERS]; /* the first one is a new LUN */
	size_t noffers, chosen;
	/* The settings of a LUN that is added, as text. */
	const struct field *fields[LUN_GUIDE_FIELDS];
	char texts[LUN_GUIDE_FIELDS][PATH_SIZE];
	size_t nfields;
};

/* Proposes a new LUN and lists those of the file that fit. 0, or why the guide cannot be used. */
int lun_guide_init(struct lun_guide *g, struct wizard *w, enum lun_use use, struct err *err);
/* Also offers the empty LUNs that the targets have beside those of the file, and a file share. */
void lun_guide_found(struct lun_guide *g, const struct lun_rows *rows);
void lun_guide_choose(struct lun_guide *g, size_t offer);
bool lun_guide_adds(const struct lun_guide *g); /* the chosen LUN is not in the file */
const char *lun_guide_title(const struct lun_guide *g);
/* The state today, in a sentence. */
void lun_guide_intro(const struct lun_guide *g, struct str *out);
/* Validates the choice and describes what saving it changes. Nothing is written. */
int lun_guide_describe(const struct lun_guide *g, struct str *out, struct err *err);
/* Writes the cluster file. The caller then opens it again. */
int lun_guide_save(const struct lun_guide *g, struct err *err);
/* Or it calls this, for a change that ends in the cockpit. */
void lun_guide_apply(const struct lun_guide *g);

#endif
