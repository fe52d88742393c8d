/* What access.c, which keeps the hosts and answers questions, shares with accessvisit.c. */
#ifndef ENGINE_ACCESSPRIV_H
#define ENGINE_ACCESSPRIV_H

#include "engine/survey/access.h"

/* Each visit is a connection of its own. */
enum visit {
	VISIT_SCAN,      /* reads the host key */
	VISIT_PLAIN,     /* logs in as typed, and changes nothing */
	VISIT_AUTHORIZE, /* logs in as typed, and installs the key */
	VISIT_KEY,       /* logs in as root or the administrator, without any password */
};

struct visitor {
	struct access_host host;
	struct access *a;
	char *word;
	struct ssh_login typed;
	bool authorized; /* the key has been installed since Connect */
	/* Of the visit: */
	enum visit visit;
	char alias[NAME_SIZE]; /* the name in the ids of its questions */
	struct transport *transport;
	struct exec *exec;
	char nonce[33];
	struct str script, out, complaint;
	bool su, su_runs, su_answered, password_given, sudo_given;
	int status;
	struct err link;
};

struct access {
	struct loop *loop;
	const struct services *sv;
	struct access_setup setup;
	struct asker asker;
	VEC(struct visitor *) hosts;
	struct access_login login;
	struct access_key key;
	struct str library, public_key;
};

void visit_scan(struct visitor *v);
void visit_login(struct visitor *v);
void visit_end(struct visitor *v);
/* True if it logs in as another user than root or an administrator. */
bool visit_needs_elevation(const struct visitor *v);

#endif
