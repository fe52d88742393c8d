/* Leads from the words of virsh and qm to bascule's commands. Nothing is run in their place. */
#ifndef CLI_SYNONYMS_H
#define CLI_SYNONYMS_H

#include "cli/verb.h"

/* Reports an unknown command together with ours for it. False, and silent, if we have none. */
bool synonym_report(const char *word);
/* After bad input: names the right command if this one got a VM for a node, or the reverse. */
void synonym_object_hint(const struct services *sv, const struct verb_entry *v,
			 const struct options *o);

#endif
