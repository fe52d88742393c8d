/* The names of time zones: see timezone.h. */
#include "engine/model/timezone.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include "base/nls.h"
#include "base/paths.h"
#include "engine/model/model.h"
#include "engine/model/setting.h"

enum { DATABASE_BYTES = 4 << 20, TYPOS_MAX = 2, FAR = TYPOS_MAX + 1 };

/* "Paris" is as near as a name can be. "UTC+1" is near to nothing, since Etc/GMT+1 lies west. */
static unsigned
zone_distance(const char *typed, const char *zone)
{
	const char *city = strrchr(zone, '/');

	if (strpbrk(zone, "+0123456789"))
		return FAR;
	if (!strcasecmp(typed, zone) || (city && !strcasecmp(typed, city + 1)))
		return 0;
	return city && !strpbrk(typed, "+0123456789") ? str_distance(typed, zone, TYPOS_MAX) : FAR;
}

/* A zone is the line "Z NAME …", and another name for it is "L ZONE NAME". */
static bool
zone_find(char *database, const char *typed, char near[NAME_SIZE])
{
	unsigned best = FAR;

	for (char *line; (line = strsep(&database, "\n"));) {
		char zone[NAME_SIZE];

		if (sscanf(line, *line == 'Z' ? "Z %63s" : "L %*s %63s", zone) != 1)
			continue;
		if (!strcmp(zone, typed))
			return true;
		unsigned distance = zone_distance(typed, zone);

		if (distance < best) {
			best = distance;
			str_put(near, NAME_SIZE, zone);
		}
	}
	return false;
}

int
timezone_check(const char *text, struct err *err)
{
	const char *folder = getenv("TZDIR");
	CLEANUP(freep) char *path =
		xasprintf("%s/tzdata.zi", folder ? folder : "/usr/share/zoneinfo");
	CLEAN_STR database = STR_INIT(DATABASE_BYTES);
	char near[NAME_SIZE] = "";

	if (!file_read(path, &database, NULL) && database.len) {
		if (zone_find(database.s, text, near))
			return 0;
	} else if (strchr(text, '/') || !strcmp(text, "UTC")) {
		return 0;
	}
	setting_reject(err, _("Write an area and a city, such as Europe/Paris, or UTC."),
		       _("'%.80s' is not a known time zone"), text);
	if (*near)
		err_suggest(err, text, near);
	return E_INPUT;
}
