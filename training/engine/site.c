/* Draws the names and addresses of a site from its number. */
#include "training/engine/site.h"

#include <string.h>

enum { DRAWS = 5, SUBNETS = 80 };

/* Rows with the same `turn` change together. */
static const struct {
	const char *tutorial;
	unsigned turn;
	const char *drawn[DRAWS];
} names[] = {
	{ "cluster-1", 1, { "orion", "vega", "lyra", "draco", "sirius" } },
	{ "cluster.lan", 2,
	  { "atelier.lan", "usine.lan", "campus.lan", "depot.lan", "forge.lan" } },
	{ "lan.cluster", 2,
	  { "lan.atelier", "lan.usine", "lan.campus", "lan.depot", "lan.forge" } },
	{ "CLUSTER", 2, { "ATELIER", "USINE", "CAMPUS", "DEPOT", "FORGE" } },
	{ "cluster-lan", 3, { "vm-lan", "guests", "clients", "prod-lan", "front" } },
	{ "srv-clust", 4, { "srv-main", "infra", "srv-base", "core", "annexe" } },
	{ "hv-1", 5, { "nord", "hy-a", "alfa", "n-01", "est" } },
	{ "hv-2", 5, { "sud", "hy-b", "beta", "n-02", "ouest" } },
	{ "seven", 6, { "shop", "wiki", "compta", "mail", "crm" } },
};

static const struct {
	const char *tutorial, *before, *after;
} subnets[] = {
	{ "192.168.1.", "192.168.", "." },
	{ "10.10.10.", "10.", ".10." },
	{ "10.10.20.", "10.", ".20." },
};

/* The length of the tutorial's name at the start of the text; 0 = there is none. */
static size_t
name_put(unsigned site, const char *text, struct str *out)
{
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		if (!str_starts(text, names[i].tutorial))
			continue;
		str_add(out, names[i].drawn[(site % DRAWS + site / DRAWS % DRAWS * names[i].turn) %
					    DRAWS]);
		return strlen(names[i].tutorial);
	}
	for (size_t i = 0; i < sizeof subnets / sizeof *subnets; i++) {
		if (!str_starts(text, subnets[i].tutorial))
			continue;
		str_addf(out, "%s%u%s", subnets[i].before, 20 + site % SUBNETS, subnets[i].after);
		return strlen(subnets[i].tutorial);
	}
	return 0;
}

void
site_text(unsigned site, const char *text, struct str *out)
{
	while (*text) {
		size_t n = site ? name_put(site, text, out) : 0;

		if (!n)
			str_addc(out, *text);
		text += n ? n : 1;
	}
}
