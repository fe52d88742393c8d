/* Converts what earlier releases have left in the state folder. Both functions may run without the
 * lock, and report no failure: the next opening tries again. */
#ifndef ENGINE_JOURNAL_HOMEUPGRADE_H
#define ENGINE_JOURNAL_HOMEUPGRADE_H

#include "engine/model/model.h"

/* Release 0.1.0 kept no record in a state folder. Writes one for this cluster's history: that in
 * the folder `own`, or that of its cluster file before it was moved. */
void home_upgrade_record(const char *own, const char *title, const struct model *m,
			 enum world world);
/* Release 0.2.1 kept the record of status --notify in the cluster's folder. */
void home_upgrade_notified(const char *folder, const char *file, enum world world);
/* Releases before 0.2.3 kept only a copy that failed runs renew too. It becomes the baseline if the
 * journal in `folder` proves that a completed apply has written it. */
void home_upgrade_baseline(const char *folder, const char *file, enum world world);

#endif
