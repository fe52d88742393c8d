/* A copy of where and how to log in: the loop has one, each connecting thread its own. */
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include "backends/ssh/sshinner.h"
#include "base/alloc.h"
#include "base/nls.h"

static char *
dup_or_null(const char *s)
{
	return s && *s ? xstrdup(s) : NULL;
}

static int
or_default(int value, int fallback)
{
	return value > 0 ? value : fallback;
}

static char *
file_or_null(const char *path)
{
	return path && *path ? home_expand(path) : NULL;
}

void
login_copy(struct login *to, const struct bssh_params *from)
{
	const char *usual = from->usual && *from->usual ? from->usual : "root";

	*to = (struct login){
		.name = xstrdup(from->name && *from->name ? from->name : from->host),
		.host = xstrdup(from->host),
		.asked = xstrdup(from->host),
		.config = from->config,
		.user = xstrdup(from->user && *from->user ? from->user : usual),
		.user_said = from->user && *from->user,
		.port_said = from->port > 0,
		.key = file_or_null(from->key),
		.known_hosts = file_or_null(from->known_hosts),
		.port = or_default(from->port, 22),
		.family = from->family,
		.connect_ms = or_default(from->connect_ms, 10000),
		.login_ms = or_default(from->login_ms, 60000),
		.silent_ms = or_default(from->silent_ms, 3000),
		.lost_ms = or_default(from->lost_ms, 30000),
		.shell_ms = or_default(from->shell_ms, from->shell == WIRE_SH ? 60000 : 120000),
		.rekey_bytes = from->rekey_bytes,
		.shell = from->shell,
		.sudo = from->sudo,
		.controller = from->controller,
	};
	if (from->jump) {
		to->jump = xcalloc(1, sizeof *to->jump);
		login_copy(to->jump, from->jump);
	}
}

/* Texts that ~/.ssh/config may add. */
static const size_t optional[] = {
	offsetof(struct login, keys),	 offsetof(struct login, user_hosts), offsetof(struct login, global_hosts),
	offsetof(struct login, alias),	 offsetof(struct login, revoked),    offsetof(struct login, route),
	offsetof(struct login, agent),	 offsetof(struct login, algorithms), offsetof(struct login, hosts_command),
	offsetof(struct login, certificates), offsetof(struct login, proxy_command),
};

struct login *
login_dup(const struct login *from)
{
	struct login *l = xcalloc(1, sizeof *l);

	*l = *from;
	l->name = xstrdup(from->name);
	l->host = xstrdup(from->host);
	l->user = xstrdup(from->user);
	l->key = dup_or_null(from->key);
	l->known_hosts = dup_or_null(from->known_hosts);
	l->jump = from->jump ? login_dup(from->jump) : NULL;
	l->asked = xstrdup(from->asked);
	for (size_t i = 0; i < sizeof optional / sizeof *optional; i++) {
		char **text = (char **)((char *)l + optional[i]);

		*text = *text ? xstrdup(*text) : NULL; /* an empty list of files is not the usual one */
	}
	return l;
}

void
login_done(struct login *l)
{
	free(l->name);
	free(l->host);
	free(l->user);
	free(l->key);
	free(l->known_hosts);
	free(l->asked);
	for (size_t i = 0; i < sizeof optional / sizeof *optional; i++)
		free(*(char **)((char *)l + optional[i]));
	l->jump = login_free(l->jump);
}

struct login *
login_free(struct login *l)
{
	if (!l)
		return NULL;
	login_done(l);
	free(l);
	return NULL;
}

int
login_stalled(const struct login *l, struct err *err)
{
	err_set(err, E_TIMEOUT, _("'%s' stopped responding during login"), l->name);
	err_hint(err, _("Check whether the node is overloaded or disconnected from the network."));
	return E_TIMEOUT;
}
