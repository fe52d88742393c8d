/* What a fence agent says of itself (`fence_X -o metadata`). Agents live on the nodes: the last answer of one
 * is kept in the state folder, for forms, checks and `bascule explain`. */
#ifndef ENGINE_AGENT_H
#define ENGINE_AGENT_H

#include "engine/model/model.h"

enum { AGENT_CHOICES_MAX = 32 };

struct agent_param {
	const char *name, *help, *fallback;
	const char *type;     /* "string", "integer", "second", "boolean", "select" */
	const char *replaces; /* its earlier name, which still counts; "" */
	const char *choices[AGENT_CHOICES_MAX + 1];
	bool required, secret, deprecated;
};

struct agent {
	struct arena *arena; /* of all texts, which are harmless on a terminal */
	const char *title;
	const char *stamp; /* the size and time of the agent's file on the node; "" if unknown */
	VEC(struct agent_param) params;
};

/* NULL: no node has told of it yet. */
struct agent *agent_load(const char *name);
struct agent *agent_free(struct agent *a); /* returns NULL */
/* NULL: it has none of that name. */
const struct agent_param *agent_param(const struct agent *a, const char *name);
/* json: as steps/070-service/40-fence-agents/linux.py prints it. */
int agent_keep(const char *name, const char *json, struct err *err);
/* Where that is kept. Caller frees; NULL: it is no agent's name, or there is no home. */
char *agent_path(const char *name);

#endif
