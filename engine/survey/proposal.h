/* From findings to the text of a cluster file, with each guess and its reason. Touches nothing. */
#ifndef ENGINE_PROPOSAL_H
#define ENGINE_PROPOSAL_H

#include "engine/survey/findings.h"

struct guess {
	char key[NAME_SIZE + 16]; /* "cluster.name", "network.storage": never translated */
	char *value;              /* NULL in a warning */
	char *reason;             /* translated sentences */
};

struct proposal {
	char name[NAME_SIZE]; /* of the cluster */
	struct str text;      /* the cluster file, with the reasons as comments */
	VEC(struct guess) guesses;
};

/* The hosts must have their names. Returns 0 or E_INPUT; call proposal_done() in both cases. */
int proposal_make(struct proposal *p, const struct findings *f, struct err *err);
void proposal_done(struct proposal *p);
/* E_INPUT if so many machines cannot be a cluster. */
int proposal_check_count(size_t hosts, struct err *err);
/* True if all machines see empty attached disks for VMs and the quorum, and have no portal. */
bool proposal_is_attached(const struct findings *f);
/* E_INPUT if a machine is in a cluster already, or was named twice. */
int proposal_check_hosts(const struct findings *f, struct err *err);
/* The iqn_prefix of a new cluster with this name. dns_domain may be empty. */
void proposal_iqn_prefix(const char *dns_domain, const char *name, char out[IQN_SIZE]);
/* The initiator name under which the admin host looks at a portal. */
void proposal_console_iqn(const struct findings *f, char out[IQN_SIZE]);
/* Calls line() for each line of the warnings, the findings and the guesses. */
enum proposal_line { PROPOSAL_TEXT, PROPOSAL_HEADING, PROPOSAL_WARNING };
void proposal_describe(const struct proposal *p, const struct findings *f, int columns,
		       void (*line)(void *ctx, enum proposal_line kind, const char *text),
		       void *ctx);

#endif
