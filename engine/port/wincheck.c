/* Reads the machine and the account that `doctor --windows` is to test. */
#include "engine/port/wincheck.h"

#include <string.h>
#include "base/nls.h"
#include "base/redact.h"
#include "engine/port/probe.h"

enum { PASSWORD_MAX = 1024, TURN_MS = 1000 };

/* The user's name may have an @ of its own. The rest is written as an iSCSI portal is. */
int
wincheck_parse(struct wincheck *check, char *text, char host[256], struct err *err)
{
	char *at = strrchr(text, '@');

	if (!at || at == text || at[1] == '-' ||
	    probe_portal_parse(at + 1, host, &check->port, NULL)) {
		err_set(err, E_INPUT, _("'%s' is not of the form USER@HOST[:PORT]"), text);
		err_hint(err, _("For example: --windows=Administrator@hv-1"));
		return E_INPUT;
	}
	if (!strcmp(at + 1, host) || str_ends(at, "]"))
		check->port = 0;
	*at = '\0';
	check->user = text;
	check->host = host;
	return 0;
}

/* The peer's name becomes a part of a script. */
static int
names_check(const struct wincheck *check, struct err *err)
{
	static const char host[] =
		"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789.-_";
	const char *account = check->account, *peer = check->peer;
	size_t user = account ? strcspn(account, "@\\") : 0;

	if (peer && !account)
		err_set(err, E_INPUT, _("--peer needs --account"));
	else if (account && (!user || !account[user] || !account[user + 1]))
		err_set(err, E_INPUT, _("'%s' is not of the form USER@DOMAIN or DOMAIN\\USER"),
			account);
	else if (peer && (!*peer || peer[strspn(peer, host)]))
		err_set(err, E_INPUT, _("'%s' is not a host name"), peer);
	else
		return 0;
	err_hint(err, _("For example: --windows=Administrator@hv-1 "
			"--account=Administrator@cluster.lan --peer=hv-2"));
	return E_INPUT;
}

struct password_question {
	struct str *password;
	bool answered;
};

static void
on_password(void *ctx, const char *answer)
{
	struct password_question *q = ctx;

	str_add(q->password, answer ? answer : "");
	q->answered = true;
}

int
wincheck_account_ask(struct wincheck *check, struct loop *l, struct err *err)
{
	struct password_question q = { .password = &check->password };
	int rc = names_check(check, err);

	if (rc || !check->account)
		return rc;
	CLEANUP(freep) char *title = xasprintf(_("Password of %s"), check->account);
	struct ask question = { .type = ASK_SECRET, .id = "secret:domain.admin", .title = title };

	check->password = (struct str)STR_INIT(PASSWORD_MAX);
	ask_put(&check->asker, &question, on_password, &q);
	while (!q.answered)
		loop_turn(l, TURN_MS);
	if (check->password.len) {
		redact_register(check->password.s);
		return 0;
	}
	err_set(err, E_INPUT, _("the password of %s was not provided"), check->account);
	err_hint(err, _("Type it, or give it as domain.admin in the --secrets file."));
	return E_INPUT;
}
