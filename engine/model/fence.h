/* Fence devices of the cluster file: whom each one switches, and whether its agent would take it. */
#ifndef ENGINE_FENCE_H
#define ENGINE_FENCE_H

#include <errno.h>
#include "base/notes.h"
#include "base/str.h"
#include "engine/model/agent.h"

/* The value of a parameter that is asked for as the secret fence.DEVICE.PARAMETER. */
#define FENCE_ASK "ask"

/* A parameter is a secret if its name has one of these words, in any case, and none of these
 * endings. Both are extended regular expressions, which the nodes' scripts get too. */
#define FENCE_SECRET_WORDS "pass|secret|token|key|community|credential|userpw|_kg"
#define FENCE_PLAIN_ENDINGS "script|file|path"

/* The code of the warning that no node has described an agent yet. Simulated nodes never do. */
enum { FENCE_UNVALIDATED = -EAGAIN };

bool fence_param_is_secret(const char *name);
/* Does the device switch this node? Its plug there; "" where it needs none. Neither is leaving. */
bool fence_plug(const struct fence *f, const struct node *n, char plug[PATH_SIZE]);
/* Adds a word NODE:PLUG for each node that it switches. A blank in a plug is written \040. */
void fence_plugs(const struct model *m, const struct fence *f, struct str *out);
bool node_has_fence(const struct model *m, const struct node *n);
/* Not those with an old name, and not those that the cluster gives itself. */
bool fence_param_is_offered(const struct agent_param *p);
/* The agent's sentence, which is English, and what the parameter may be. */
void fence_param_help(const struct agent_param *p, struct str *out);
/* What can be told without the agent; for the field table. */
int fence_check_item(const char *name, const char *text, struct err *err);
/* And by what the agent says of itself. */
int fence_check_param(const struct fence *f, const struct agent *a, const char *name, const char *text,
		      struct err *err);
void fences_check(const struct model *m, struct notes *notes);
/* Reports nodes that one outlet or BMC would switch together. Such a file opens with a warning,
 * so that its cluster can be operated, and apply refuses it. */
void fences_check_outlets(const struct model *m, struct notes *notes);
void fences_warn(const struct model *m, struct notes *notes);

#endif
