/* The order, the groups and the letter keys of the cockpit's menus. */
#include "wizard/cockpit.h"

#include "base/nls.h"

/* An id is that of an option, an action or a kind of offer. An entry that starts a group has its
 * title. The keys are the same in every language. */
static const struct place {
	const char *id;
	char key;
	const char *group;
} places[] = {
	{ "details", 'o', N_("View") },
	{ "console", 't', NULL },
	{ "screen", 'v', NULL },
	{ "start", 's', N_("Operation") },
	{ "restart", 'r', NULL },
	{ "stop", 'h', NULL },
	{ "move", 'm', NULL },
	{ "drain", 'd', NULL },
	{ "resume", 's', NULL },
	{ "update", 'r', NULL },
	{ "startup", 's', NULL },
	{ "new", 'n', N_("Settings") },
	{ "edit", 'e', NULL },
	{ "grow", 'd', NULL },
	{ "storage", 'l', NULL },
	{ "quorum", 'm', NULL },
	{ "insert", 'i', NULL },
	{ "eject", 'o', NULL },
	{ "apply", 'a', NULL },
	{ "revert", 'u', NULL },
	{ "snapshot", 'n', N_("Snapshot and clone") },
	{ "go-back", 'U', NULL },
	{ "delete", 'N', NULL },
	{ "clone", 'c', NULL },
	{ "backup", 'b', N_("Backups") },
	{ "list", 'L', NULL },
	{ "restore", 'R', NULL },
	{ "file", 'f', NULL },
	{ "as", 'A', NULL },
	{ "restore-drill", 'T', NULL },
	{ "put-back", 'B', NULL },
	{ "delete-replaced", 'D', NULL },
	{ "repository", 'b', NULL },
	{ "check", 'c', NULL },
	{ "test-password", 'p', NULL },
	{ "", 0, NULL }, /* any other */
	{ "force", 'P', N_("With care") },
	{ "shutdown", 'H', NULL },
	{ "remove", 'X', NULL },
};

enum { PLACES = sizeof places / sizeof *places };

static const char *
id_of(const struct offer *o)
{
	static const char *const kinds[] = {
		[OFFER_UPDATE] = "update", [OFFER_DETAILS] = "details", [OFFER_SHELL] = "console",
		[OFFER_SERIAL] = "console", [OFFER_SCREEN] = "screen", [OFFER_WHY] = "details",
		[OFFER_APPLY] = "apply", [OFFER_SETTINGS] = "edit", [OFFER_STORAGE] = "storage",
		[OFFER_QUORUM] = "quorum", [OFFER_REVERT] = "revert",
	};
	static const char *const panels[] = {
		[VM_NEW] = "new", [VM_EDIT] = "edit", [VM_GROW] = "grow", [VM_MOVE] = "storage",
	};

	if (o->kind != OFFER_OPERATION)
		return o->kind == OFFER_VM ? panels[o->purpose] : kinds[o->kind];
	if (*request_get(&o->request, "alone"))
		return "force";
	if (*request_get(&o->request, "revert"))
		return "go-back";
	for (size_t i = 0; i < PLACES; i++)
		if (*request_get(&o->request, places[i].id) ||
		    (o->request.asks && !strcmp(o->request.asks, places[i].id)))
			return places[i].id;
	for (size_t i = 0; i < PLACES; i++)
		if (!strcmp(places[i].id, o->request.type->name))
			return places[i].id;
	return "";
}

void
cockpit_offers_group(struct offers *menu)
{
	struct offers sorted = { 0 };
	const char *group = NULL;
	bool taken[128] = { 0 };
	struct offer *o;

	for (const struct place *p = places; p < places + PLACES; p++) {
		group = p->group ? _(p->group) : group;
		vec_each(o, &menu->all) {
			if (strcmp(id_of(o), p->id) != 0)
				continue;
			o->group = group;
			o->key = (char)(taken[(int)p->key] ? 0 : p->key);
			vec_push(&sorted.all, *o);
			group = NULL;
			taken[(int)p->key] = true;
		}
	}
	vec_free(&menu->all);
	*menu = sorted;
}
