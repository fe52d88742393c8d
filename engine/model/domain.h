/* The cluster's domain: whether it is created, joined or absent, and the rules for each case. */
#ifndef ENGINE_DOMAIN_H
#define ENGINE_DOMAIN_H

#include "base/notes.h"
#include "engine/model/model.h"

enum domain_mode { DOMAIN_NEW, DOMAIN_EXISTING, DOMAIN_NONE };

/* The values of domain.mode, in the order of the enum; NULL-terminated. */
extern const char *const domain_modes[];

/* The mode in effect. Without the key it is new if a machine has the role dc, else none. */
enum domain_mode domain_mode(const struct model *m);

/* The account to propose for a join. Windows translates the name Administrator, so there it is the
 * name of the SSH login, without its domain. `login` may be "". */
void domain_user_propose(enum platform platform, const char *login, char out[NAME_SIZE]);

/* Checks of single settings, for field.c. */
int domain_check_user(const struct model *m, const void *object, const char *text, struct err *err);
int domain_check_ou(const struct model *m, const void *object, const char *text, struct err *err);
int domain_check_servers(const struct model *m, const void *object, const char *text,
			 struct err *err);

void domain_validate(const struct model *m, struct notes *notes);
void domain_warn(const struct model *m, struct notes *notes);

#endif
