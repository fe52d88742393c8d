/* What the parts of a proposal share. Each part appends its sections to the text. */
#ifndef ENGINE_PROPOSALPRIV_H
#define ENGINE_PROPOSALPRIV_H

#include "engine/survey/layout.h"
#include "engine/survey/proposal.h"

/* Appends a line of the cluster file. */
void proposal_line(struct proposal *p, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Records a guess, and appends its reason as a comment. */
void proposal_guess(struct proposal *p, const char *key, const char *value, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));
#define proposal_warn(p, key, ...) proposal_guess(p, key, NULL, __VA_ARGS__)

/* proposalnodes.c. dc: the host that becomes domain controller; -1 = none. */
void proposal_networks(struct proposal *p, const struct layout *l);
void proposal_nodes(struct proposal *p, const struct layout *l, int dc);
void proposal_fences(struct proposal *p, const struct layout *l);

/* proposalstorage.c */
void proposal_storage(struct proposal *p, const struct layout *l, const char *iqn_prefix);

#endif
