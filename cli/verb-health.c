/* bascule health: what `status --save` has written, for an account without access to the nodes. */
#include "cli/verb.h"

#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/wall.h"
#include "cli/monitor.h"
#include "engine/status/status.h"

enum { TEXT_MAX = 64 * 1024, MAX_AGE_S = 300 };

static bool
number_take(char **rest, uint64_t *ret)
{
	return str_to_u64(strsep(rest, " "), ret) && *rest && *ret <= INT64_MAX / 2;
}

static int
health_run(struct session *s, const struct options *o)
{
	CLEAN_STR saved = STR_INIT(TEXT_MAX);
	struct err err = { 0 };
	uint64_t at, verdict;

	(void)s;
	if (!o->words.n)
		return monitor_nagios_error(_("name the file that 'bascule status --save' writes"));
	if (file_read(o->words.at[0], &saved, &err))
		return monitor_nagios_error(err.what);
	char *rest = saved.s;

	if (!rest || !number_take(&rest, &at) || !number_take(&rest, &verdict) ||
	    verdict > STATUS_UNKNOWN || !strchr(rest, '\n'))
		return monitor_nagios_error(_("name the file that 'bascule status --save' writes"));
	if (llabs(wall_now() - (int64_t)at) > (o->timeout_s ? o->timeout_s : MAX_AGE_S))
		return monitor_nagios_error(_("the saved status is out of date. Check the timer "
					      "bascule-status"));
	CLEANUP(freep) char *figures = xasprintf(" %s", strsep(&rest, "\n"));

	rest[strcspn(rest, "\n")] = '\0';
	return monitor_nagios_line((int)verdict, rest, figures[1] ? figures : "");
}

static int
health_refused(const struct options *o, int code)
{
	(void)o;
	(void)code;
	return monitor_nagios_error(errors_first());
}

static const struct option_row health_options[] = {
	{ "max-age", 0, N_("SECONDS"), OPTION_SECONDS, OPTION_AT(timeout_s),
	  N_("an older status is UNKNOWN (default: 300)"), NULL },
	{ 0 },
};

const struct verb_entry verb_health = {
	.name = "health",
	.args = N_("SAVED [OPTIONS]"),
	.help = N_("print a saved status for Nagios"),
	.max_args = 1,
	.options = health_options,
	.refused = health_refused,
	.run = health_run,
};
