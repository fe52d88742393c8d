/* The setup sheet of a NAS: its items, in the terms of each make, and its text. */
#include "engine/view/nassheet.h"

#include <stdlib.h>
#include <string.h>

#include "base/nls.h"
#include "base/text.h"
#include "engine/model/field.h"
#include "engine/model/target.h"

const char *const nas_kind_ids[] = {
	"portal", "target", "sessions", "chap", "digest", "node", "console", "lun", "thick",
	"reservations", "cache",
};
const char *const nas_state_ids[] = { "unchecked", "ok", "wrong", "manual" };

/* The first row of a kind whose make fits is used; NULL fits all. */
static const struct {
	enum nas_kind kind;
	const char *make, *text;
} hows[] = {
	{ NAS_TARGET, "synology",
	  N_("SAN Manager, iSCSI. Copy the IQN exactly, with its capitals.") },
	{ NAS_TARGET, "qnap", N_("iSCSI & Fibre Channel, iSCSI Storage. Copy the IQN exactly.") },
	{ NAS_TARGET, "truenas",
	  N_("Shares, Block (iSCSI). The IQN is the base name, a colon and the target's name.") },
	{ NAS_SESSIONS, "synology",
	  N_("Turn on \"Allow multiple sessions\" on the target. It is off by default.") },
	{ NAS_SESSIONS, "qnap", N_("Turn on clustered access on the target.") },
	{ NAS_SESSIONS, "truenas", N_("TrueNAS allows this by default.") },
	{ NAS_SESSIONS, NULL, N_("The option may be called multiple sessions or clustering.") },
	{ NAS_CHAP, "truenas", N_("Authorized Access. Leave discovery without authentication.") },
	{ NAS_NODE, "synology", N_("Add a Host for each IQN, and deny all others.") },
	{ NAS_NODE, "qnap",
	  N_("Add an ACL policy for each IQN. The default policy lets everyone write: "
	     "set it to deny.") },
	{ NAS_NODE, "truenas",
	  N_("Put these IQNs into one initiator group. An empty group lets everyone in.") },
	{ NAS_CONSOLE, "truenas", N_("TrueNAS has no read-only access for a single initiator.") },
	{ NAS_LUN, "synology", N_("Synology numbers LUNs from 1, and the smallest has 1 GiB.") },
	{ NAS_LUN, "qnap", N_("QNAP numbers LUNs from 0. Use whole GiB.") },
	{ NAS_LUN, "truenas",
	  N_("One zvol and one extent for each LUN. Set the LUN ID yourself.") },
	{ NAS_THICK, "qnap", N_("Choose instant allocation.") },
	{ NAS_THICK, "truenas", N_("Leave Sparse off on the zvols.") },
	{ NAS_CACHE, "synology", N_("Turn on FUA and Sync Cache on each LUN.") },
	{ NAS_CACHE, "qnap",
	  N_("Turn on FUA and \"Report volatile write cache\" on each LUN.") },
	{ NAS_CACHE, "truenas", N_("Set sync=always on each zvol, then write cache = safe.") },
	{ NAS_CACHE, NULL, N_("Turn on FUA. With a battery-backed cache, write cache = safe.") },
};

static const char *
how_find(enum nas_kind kind, const char *make)
{
	for (size_t i = 0; i < sizeof hows / sizeof *hows; i++)
		if (hows[i].kind == kind && (!hows[i].make || !strcmp(hows[i].make, make)))
			return _(hows[i].text);
	return NULL;
}

static struct nas_item *
item_add(struct nas_sheet *s, enum nas_kind kind, enum nas_state state, char *take_wanted)
{
	struct nas_item *item = vec_add(&s->items);

	*item = (struct nas_item){ .kind = kind, .state = state, .wanted = take_wanted,
				   .how = how_find(kind, s->target->make) };
	return item;
}

static void
target_items_add(struct nas_sheet *s)
{
	const struct target *t = s->target;
	struct portals all = target_portals(t);

	/* The admin host probes the first portal. The nodes test the others. */
	for (size_t i = 0; i < all.n; i++)
		item_add(s, NAS_PORTAL, i ? NAS_MANUAL : NAS_OPEN,
			 xasprintf(_("Portal %s, port %u"), all.at[i].address, t->port));
	if (all.n > 1)
		s->items.at[all.n - 1].how =
			_("If there are two controllers, each node needs a portal on both.");
	item_add(s, NAS_TARGET, NAS_OPEN, xasprintf(_("Target %s"), t->iqn));
	for (size_t i = 1; i < all.n; i++)
		if (strcmp(all.at[i].iqn, t->iqn) != 0)
			item_add(s, NAS_TARGET, NAS_MANUAL,
				 xasprintf(_("Target %s at %s, with the same LUN numbers"),
					   all.at[i].iqn, all.at[i].address));
	item_add(s, NAS_SESSIONS, NAS_MANUAL, xstrdup(_("Several initiators may log in at once")));
	if (t->chap_user[0])
		item_add(s, NAS_CHAP, NAS_OPEN,
			 xasprintf(_("One-way CHAP: user %s, a secret of 12 to 16 characters"),
				   t->chap_user));
	else
		item_add(s, NAS_CHAP, NAS_OPEN, xstrdup(_("No CHAP")))->how =
			_("Safer: turn CHAP on, and set chap_user. Without it, any client that "
			  "claims a node's IQN can write to the LUNs.");
	item_add(s, NAS_DIGEST, NAS_MANUAL, xstrdup(_("No data digest")));
}

static void
access_items_add(struct nas_sheet *s)
{
	char iqn[IQN_SIZE];
	const struct node *n;

	vec_each(n, &s->model->nodes) {
		if (!(n->roles & ROLE_HYPERVISOR) || n->state != PRESENT)
			continue;
		model_node_iqn(s->model, n, iqn);
		item_add(s, NAS_NODE, NAS_OPEN,
			 xasprintf(_("Read and write access for %s: %s"), n->name, iqn))->node = n;
	}
	model_console_iqn(s->target, iqn);
	item_add(s, NAS_CONSOLE, NAS_OPEN,
		 xasprintf(_("Access for the admin host, read-only if possible: %s"), iqn));
}

static void
lun_items_add(struct nas_sheet *s)
{
	const struct lun *l;

	vec_each(l, &s->model->luns) {
		CLEAN_STR size = STR_INIT(64);

		if (l->state != PRESENT || strcmp(l->target, s->target->name))
			continue;
		size_print(l->size, &size);
		item_add(s, NAS_LUN, NAS_OPEN,
			 xasprintf(_("LUN %u (%s): %s, exactly %llu bytes"), l->number, l->name,
				   str_text(&size), (unsigned long long)l->size))->lun = l;
	}
	item_add(s, NAS_THICK, NAS_MANUAL, xstrdup(_("Thick provisioning")));
	if (s->model->cluster.platform == PLATFORM_HYPERV)
		item_add(s, NAS_RESERVATIONS, NAS_OPEN,
			 xstrdup(_("SCSI-3 persistent reservations")));

	struct nas_item *cache = item_add(s, NAS_CACHE, NAS_MANUAL,
					  xstrdup(_("A power loss cannot lose confirmed writes")));
	if (!strcmp(s->target->cache, "safe"))
		cache->found = xstrdup(_("you have confirmed this with cache = safe"));
}

void
nas_sheet_init(struct nas_sheet *s, const struct model *m, const struct target *t)
{
	*s = (struct nas_sheet){ .model = m, .target = t };
	target_items_add(s);
	access_items_add(s);
	lun_items_add(s);
}

void
nas_sheet_done(struct nas_sheet *s)
{
	struct nas_item *item;

	vec_each(item, &s->items) {
		free(item->wanted);
		free(item->found);
	}
	vec_free(&s->items);
}

bool
nas_sheet_is_ready(const struct nas_sheet *s)
{
	const struct nas_item *item;

	vec_each(item, &s->items)
		if (item->state == NAS_OPEN || item->state == NAS_WRONG)
			return false;
	return true;
}

struct paragraph {
	struct str *out;
	const char *first, *rest; /* what its lines begin with */
};

static void
paragraph_line(void *ctx, const char *text)
{
	struct paragraph *p = ctx;

	str_addf(p->out, "%s%s\n", p->first, text);
	p->first = p->rest;
}

static void
paragraph_add(struct str *out, const char *first, const char *text, int columns)
{
	static const char blanks[] = "        ";
	size_t indent = strlen(first);
	struct paragraph p = { out, first, blanks + sizeof blanks - 1 - indent };

	text_wrap(text, columns - (int)indent, paragraph_line, &p);
}

void
nas_sheet_text(const struct nas_sheet *s, int columns, struct str *out)
{
	static const char *const marks[] = { "[ ] ", "[x] ", "[!] ", "[-] " };
	CLEANUP(freep) char *title = xasprintf(_("NAS setup sheet: target %s (%s) of cluster %s"),
					       s->target->name, s->target->make,
					       s->model->cluster.name);

	paragraph_add(out, "", title, columns);
	str_addc(out, '\n');
	for (size_t i = 0; i < s->items.n; i++) {
		const struct nas_item *item = &s->items.at[i];

		paragraph_add(out, marks[item->state], item->wanted, columns);
		if (item->found)
			paragraph_add(out, "    -> ", item->found, columns);
		if (item->how && (i + 1 == s->items.n || item[1].kind != item->kind))
			paragraph_add(out, "    ", item->how, columns);
	}
	str_addc(out, '\n');
	paragraph_add(out, "",
		      _("[x] verified, [!] wrong, [ ] not checked yet, [-] check it yourself"),
		      columns);
}
