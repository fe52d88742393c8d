/* Checks the version line of key scripts and piped answers. */
#include "base/scriptversion.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/str.h"

#define BYTE_ORDER_MARK "\xef\xbb\xbf"

enum { EXIT_REFUSED = 2 };

static enum { NO_SCRIPT, WITH_VERSION, WITHOUT_VERSION } state;

static void
upgrade_hint(struct err *err)
{
	err_hint(err, _("F12 now builds all chapters, and a previewed run asks no more questions. "
			"Adapt the script in the simulated world, then make 'version %d' its "
			"first line. See KEY SCRIPTS in bascule(8)."),
		 SCRIPT_VERSION);
}

static _Noreturn void
refuse(const struct err *err)
{
	fflush(stdout);
	fprintf(stderr, _("bascule: %s\n  %s\n"), err->what, err->hint);
	exit(EXIT_REFUSED);
}

int
script_version_parse(const char *line, struct err *err)
{
	char number[16], rest;

	if (str_starts(line, BYTE_ORDER_MARK))
		line += strlen(BYTE_ORDER_MARK);
	if (sscanf(line, " start %15s %c", number, &rest) == 1 && !strcmp(number, "cockpit"))
		err_set(err, E_INPUT, _("'start cockpit' is a line of an earlier version of the "
					"screens"));
	else if (sscanf(line, " version %15[0-9] %c", number, &rest) != 1)
		return 0;
	else if (strtol(number, NULL, 10) == SCRIPT_VERSION)
		return 1;
	else
		err_set(err, E_INPUT, _("the script is for version %s of the screens; only version "
					"%d is supported"), number, SCRIPT_VERSION);
	upgrade_hint(err);
	return E_INPUT;
}

void
script_version_set(bool given)
{
	state = given ? WITH_VERSION : WITHOUT_VERSION;
}

bool
script_version_take(const char *line)
{
	struct err err = { 0 };

	if (state != NO_SCRIPT || isatty(STDIN_FILENO))
		return false;
	int found = script_version_parse(line, &err);

	if (found < 0)
		refuse(&err);
	script_version_set(found);
	return found;
}

void
script_version_require(void)
{
	struct err err = { 0 };

	if (state != WITHOUT_VERSION)
		return;
	err_set(&err, E_INPUT,
		_("a script without a version line cannot use lab or real machines"));
	upgrade_hint(&err);
	refuse(&err);
}
