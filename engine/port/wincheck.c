/* Reads the machine that `doctor --windows` is to test. */
#include "engine/port/wincheck.h"

#include <string.h>
#include "base/nls.h"
#include "base/str.h"
#include "engine/port/probe.h"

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
