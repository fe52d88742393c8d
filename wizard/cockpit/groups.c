/* The ids, the order, the groups and the letter keys of the cockpit's menus. */
#include "wizard/cockpit/cockpit.h"

#include "base/nls.h"

/* "#GROUP" starts a group, and "ID,ID:KEY" is a place in it. "*" takes the entries that have no
 * place. A key has one meaning in all menus, on the cockpit's screen and in every language.
 * man/keys.c lists the meanings. Rare actions have no key. */
static const char *const places[] = {
	"#view", "details:x", "console:t", "screen:T",
	"#operation", "start:S", "restart:r", "stop:H", "move,move/to:M", "drain:D", "resume:S",
	"resume/failback:S", "resume/stay", "update:I", "reboot:r", "startup:S",
	"#settings", "new:+", "edit:e", "grow:E", "move-disks", "add-storage:a", "quorum:Q",
	"insert:i", "eject:O", "apply:A", "revert:u", "add/existing",
	"#snapshot", "snapshot:n", "snapshot/revert:z", "snapshot/delete:N", "clone:K",
	"#backups", "backup:b", "restore/list", "restore:B", "restore-removed:B",
	"restore/file:f", "restore/as", "restore-drill", "restore/put-back",
	"restore/delete-replaced", "repository", "repository/check",
	"repository/test-password", "*",
	"#care", "cancel",
	"stop/force:P", "resume/alone", "shutdown:H", "shutdown/poweroff", "remove:X",
	"remove/disks",
	NULL,
};

static const char *
group_title(const char *place)
{
	static const char *const titles[][2] = {
		{ "#view", N_("View") },         { "#operation", N_("Operation") },
		{ "#settings", N_("Settings") }, { "#snapshot", N_("Snapshot and clone") },
		{ "#backups", N_("Backups") },   { "#care", N_("With care") },
	};

	for (size_t i = 0; i < sizeof titles / sizeof *titles; i++)
		if (!strcmp(titles[i][0], place))
			return _(titles[i][1]);
	return NULL;
}

static void
request_id_add(struct str *out, const struct action_request *r)
{
	str_add(out, r->type->name);
	if (r->type->object == OBJECT_VM && !*r->object)
		str_add(out, "-removed");
	for (const struct action_option *o = r->type->options; o->name; o++) {
		const char *value = request_get(r, o->name);

		if (*value || (!o->required && r->asks && !strcmp(r->asks, o->name)))
			str_addf(out, "/%s", o->name);
		if (*value && o->value != VALUE_NONE)
			str_addf(out, "=%s", value);
	}
}

static void
id_set(struct offer *o)
{
	static const char *const kinds[] = {
		[OFFER_UPDATE] = "update", [OFFER_DETAILS] = "details", [OFFER_SHELL] = "console",
		[OFFER_SERIAL] = "console", [OFFER_SCREEN] = "screen", [OFFER_WHY] = "why",
		[OFFER_APPLY] = "apply", [OFFER_SETTINGS] = "edit", [OFFER_STORAGE] = "add-storage",
		[OFFER_QUORUM] = "quorum", [OFFER_REVERT] = "revert",
	};
	static const char *const panels[] = {
		[VM_NEW] = "new", [VM_EDIT] = "edit", [VM_GROW] = "grow", [VM_MOVE] = "move-disks",
	};
	CLEAN_STR id = STR_INIT(sizeof o->id);

	if (o->kind == OFFER_OPERATION)
		request_id_add(&id, &o->request);
	else if (o->kind == OFFER_UPDATE && *o->request.object)
		str_add(&id, "reboot");
	else
		str_add(&id, o->kind == OFFER_VM ? panels[o->purpose] : kinds[o->kind]);
	str_put(o->id, sizeof o->id, str_text(&id));
}

static bool
place_takes(const char *place, const char *id)
{
	CLEANUP(freep) char *ids = xasprintf(",%.*s,", (int)strcspn(place, ":"), place);
	CLEANUP(freep) char *one = xasprintf(",%.*s,", (int)strcspn(id, "="), id);

	return strstr(ids, one) != NULL;
}

static const char *
place_find(const char *id)
{
	for (const char *const *p = places; *p; p++)
		if (place_takes(*p, id))
			return *p;
	return place_find("*");
}

/* The move to the only possible node stands where the move to the best one would. */
static const char **
places_assign(struct offers *menu)
{
	const char **assigned = xcalloc(menu->all.n + 1, sizeof *assigned);
	size_t moves = 0;

	for (size_t i = 0; i < menu->all.n; i++) {
		struct offer *o = &menu->all.at[i];

		id_set(o);
		bool first_move = place_takes("move,move/to", o->id) && !moves++;

		assigned[i] = place_find(first_move ? "move" : o->id);
	}
	return assigned;
}

void
cockpit_offers_arrange(struct offers *menu)
{
	const char **assigned = places_assign(menu);
	struct offers sorted = { 0 };
	const char *group = NULL;
	bool taken[128] = { 0 };

	for (const char *const *p = places; *p; p++) {
		int key = strchr(*p, ':') ? strchr(*p, ':')[1] : 0;

		group = **p == '#' ? group_title(*p) : group;
		for (size_t i = 0; i < menu->all.n; i++) {
			if (assigned[i] != *p)
				continue;
			menu->all.at[i].group = group;
			menu->all.at[i].key = (char)(taken[key] ? 0 : key);
			vec_push(&sorted.all, menu->all.at[i]);
			group = NULL;
			taken[key] = true;
		}
	}
	free(assigned);
	vec_free(&menu->all);
	*menu = sorted;
}
