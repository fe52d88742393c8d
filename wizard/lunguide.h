/* "Quorum move" and "Add storage" for both wizards: a LUN is chosen or made, and the cluster file
 * is changed. The usual check and review follow. */
#ifndef WIZARD_LUNGUIDE_H
#define WIZARD_LUNGUIDE_H

#include "engine/model/field.h"
#include "wizard/lunchange.h"

enum { LUN_GUIDE_FIELDS = 7, LUN_GUIDE_SETTINGS = 10, LUN_GUIDE_OFFERS = 32 };

struct lun_offer {
	char id[NAME_SIZE + 16]; /* for key scripts */
	char label[256];
	char name[NAME_SIZE]; /* of a LUN in the file; "" = one that is added */
	char target[NAME_SIZE];
	uint16_t number;      /* these three: of one found on a target, whose size is not 0 */
	uint64_t size;
	char wwid[WWID_SIZE]; /* of an attached one, in place of the number */
	bool share; /* Hyper-V: a file share witness in place of a LUN */
	bool new_target; /* the LUN is on a NAS that the file lacks */
};

struct lun_guide {
	struct wizard *w;
	enum lun_use use; /* LUN_QUORUM: the quorum moves; LUN_VM: storage is added */
	struct lun_offer offers[LUN_GUIDE_OFFERS]; /* the first one is a new LUN */
	size_t noffers, chosen;
	size_t in_file; /* the offers that need no look at a target */
	/* The settings of a LUN that is added, as text. */
	const struct field *fields[LUN_GUIDE_FIELDS];
	char texts[LUN_GUIDE_FIELDS][PATH_SIZE];
	size_t nfields;
	/* What was typed for any choice, so that another one keeps it. */
	char typed[LUN_GUIDE_SETTINGS][PATH_SIZE];
	bool is_typed[LUN_GUIDE_SETTINGS];
	char probe_via[NAME_SIZE]; /* of a new target */
	struct lun_change pending; /* that it shows, and would replace */
	uint64_t pending_hash;
};

/* Proposes a new LUN and lists those of the file that fit. 0, or why the guide cannot be used. */
int lun_guide_init(struct lun_guide *g, struct wizard *w, enum lun_use use, struct err *err);
/* Its two halves, but for the refusal during a run. */
int lun_guide_refusal(const struct wizard *w, enum lun_use use, struct err *err);
void lun_guide_fill(struct lun_guide *g, struct wizard *w, enum lun_use use);
/* Likewise, with the values of a pending change. */
void lun_guide_load(struct lun_guide *g, struct wizard *w, const struct lun_change *c);
bool lun_guide_corrects(const struct lun_guide *g); /* those values have been edited */
/* Also offers the empty LUNs that the targets have beside those of the file, a file share, and a
 * new target. A second call replaces these offers. */
void lun_guide_found(struct lun_guide *g, const struct lun_rows *rows);
void lun_guide_choose(struct lun_guide *g, size_t offer);
bool lun_guide_adds(const struct lun_guide *g); /* the chosen LUN is not in the file */
bool lun_guide_is_manual(const struct lun_guide *g); /* a person creates it on the storage server */
const char *lun_guide_name(const struct lun_guide *g); /* of the chosen LUN, or the share */
const char *lun_guide_label(const struct field *f);    /* translated */
/* Of "lun.number" among the fields of the choice; nfields if it has none. */
size_t lun_guide_index(const struct lun_guide *g, const char *id);
bool lun_guide_is_typed(const struct lun_guide *g, const char *id);
void lun_guide_target(const struct lun_guide *g, char ret[NAME_SIZE]); /* of the LUN to add */
/* Adds the section of a new target to m, with proposed values. */
struct target *lun_guide_target_add(const struct lun_guide *g, struct model *m);
/* Fills an empty model with the edited file. A new target may still lack its IQN. */
int lun_guide_model(const struct lun_guide *g, struct model *m, struct err *err);
/* Stores the text of a field, unless the cluster file could not take it. */
int lun_guide_set(struct lun_guide *g, size_t field, const char *text, struct err *err);
/* The first field that needs a value and has none; nfields or more if there is none. */
size_t lun_guide_missing(const struct lun_guide *g);
const char *lun_guide_title(const struct lun_guide *g);
/* The state today, in a sentence. */
void lun_guide_intro(const struct lun_guide *g, struct str *out);
/* Validates the choice and describes what saving it changes. Nothing is written. */
int lun_guide_describe(const struct lun_guide *g, struct str *out, struct err *err);
/* Writes the cluster file. The caller then opens it again. */
int lun_guide_save(const struct lun_guide *g, struct err *err);
/* Or it calls this, for a change that ends in the cockpit. */
void lun_guide_apply(const struct lun_guide *g);
/* Saves and begins that change. If nothing is applied, the file gets its old text back. */
int lun_guide_try(const struct lun_guide *g, struct err *err);

#endif
