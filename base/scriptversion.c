/* Checks the version line of key scripts and piped answers. */
#include "base/scriptversion.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
#include "base/nls.h"

enum { EXIT_REFUSED = 2 };

static enum { NO_SCRIPT, WITH_VERSION, WITHOUT_VERSION } state;

static void
upgrade_hint(struct err *err)
{
	err_hint(err, _("Adapt it to the current screens in the simulated world, then make "
			"'version %d' its first line. See KEY SCRIPTS in bascule(8)."),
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
	int fields = sscanf(line, " version %15[0-9] %c", number, &rest);

	if (fields != 1)
		return 0;
	if (strtol(number, NULL, 10) == SCRIPT_VERSION)
		return 1;
	err_set(err, E_INPUT, _("the script is for version %s of the screens; only version %d is "
				"supported"), number, SCRIPT_VERSION);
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
