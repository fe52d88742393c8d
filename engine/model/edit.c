/* Changing one setting, and what follows from it: see edit.h. */
#include "engine/model/edit.h"

#include <strings.h>

#include "base/nls.h"
#include "engine/model/notation.h"
#include "engine/model/renumber.h"
#include "engine/model/setting.h"
#include "engine/model/target.h"
#include "engine/model/typed.h"

enum { VALUE_MAX = 16384, DEMO_MEMORY = 64 << 20 };

/* ---- names ---- */

static void
references_rename(struct model *m, enum section s, const char *from, const char *to)
{
	struct node *n;
	struct fence *fence;

	for (const struct field *f = fields; f < fields + nfields; f++) {
		size_t count = f->refers && f->to == s ? section_count(m, f->section) : 0;

		for (size_t i = 0; i < count; i++) {
			char *text = (char *)section_at(m, f->section, i) + f->offset;

			if (!strcmp(text, from))
				str_put(text, f->size, to);
		}
	}
	vec_each(n, &m->nodes)
		for (size_t i = 0; s == SECTION_NETWORK && i < n->nnics; i++)
			if (!strcmp(n->nics[i].network, from))
				str_put(n->nics[i].network, NAME_SIZE, to);
	vec_each(fence, &m->fences)
		if (s == SECTION_NODE)
			plugs_rename(fence, from, to);
}

/* ---- the domain ---- */

static void
dn_add(struct str *out, const char *domain)
{
	str_add(out, ",DC=");
	for (; *domain; domain++)
		if (*domain == '.')
			str_add(out, ",DC=");
		else
			str_addc(out, *domain);
}

/* The NetBIOS name and the OU, where they were made from the old name. */
static void
domain_follow(struct domain *d, const char *old, struct str *told)
{
	CLEAN_STR before = STR_INIT(VALUE_MAX), ou = STR_INIT(VALUE_MAX);
	size_t label = strcspn(old, "."), len = strlen(d->ou);

	if (label && strlen(d->netbios) == label && !strncasecmp(d->netbios, old, label)) {
		d->netbios[0] = '\0';
		str_addf(told, "%s\n", _("The NetBIOS name follows the new domain name."));
	}
	dn_add(&before, old);
	if (!*old || !*d->name || len <= before.len ||
	    strcasecmp(d->ou + len - before.len, before.s) != 0)
		return;
	str_addn(&ou, d->ou, len - before.len);
	dn_add(&ou, d->name);
	if (ou.len >= sizeof d->ou)
		return;
	str_put(d->ou, sizeof d->ou, ou.s);
	str_addf(told, "%s\n", _("The OU follows the new domain name."));
}

/* ---- one setting ---- */

/* An OU may be typed without its domain. */
static void
ou_complete(const struct model *m, const struct field *f, const char *text, struct str *out)
{
	if (field_among(f, "domain.ou") && text[strspn(text, " ")] && *m->domain.name &&
	    !strcasestr(text, "DC=")) {
		str_addf(out, "%s%s", strchr(text, '=') ? "" : "OU=", text);
		dn_add(out, m->domain.name);
	} else {
		str_add(out, text);
	}
}

/* The defaults are those of the demo guest. */
static void
vm_sizes_propose(struct vm *vm, struct str *told)
{
	if (vm->memory == DEMO_MEMORY) {
		vm->memory = 2ULL << 30;
		str_addf(told, "%s\n", _("Memory is now 2 GiB."));
	}
	if (*vm->install && !vm->disk) {
		vm->disk = 32ULL << 30;
		str_addf(told, "%s\n", _("Disk size is now 32 GiB."));
	}
}

static void
followers_change(struct model *m, const struct field *f, void *object, const char *old,
		 struct str *told)
{
	struct target *t = object; /* each in its own section only */
	struct vm *vm = object;

	if (f->title) {
		references_rename(m, f->section, old, section_title(f->section, object));
	} else if (field_among(f, "network.subnet")) {
		size_t n = network_renumber(m, object, old);

		if (n)
			str_addf(told,
				 _("Addresses renumbered: %zu. BMCs and DNS servers keep theirs.\n"),
				 n);
	} else if (field_among(f, "domain.name")) {
		domain_follow(&m->domain, old, told);
	} else if (field_among(f, "vm.image vm.install vm.export vm.domain") && !*old) {
		vm_sizes_propose(vm, told);
	} else if (field_among(f, "target.kind") && t->kind == TARGET_NAS && *t->node) {
		t->node[0] = '\0';
		str_addf(told, "%s\n", _("A NAS has no storage server: that setting was cleared."));
	} else if (field_among(f, "target.kind") && t->kind == TARGET_ATTACHED) {
		for (const struct field *own = fields; own < fields + nfields; own++)
			if (own->section == SECTION_TARGET && word_in(TARGET_ISCSI_KEYS, own->key))
				field_set(own, m, t, "", NULL);
		str_addf(told, "%s\n",
			 _("The iSCSI settings were cleared. Give each LUN its WWID."));
	}
}

int
edit_set(struct model *m, const struct field *f, void *object, const char *text, struct str *told,
	 struct err *err)
{
	CLEAN_STR before = STR_INIT(VALUE_MAX), after = STR_INIT(VALUE_MAX);
	CLEAN_STR whole = STR_INIT(2 * VALUE_MAX);
	const void *namesake = f->title ? field_object(m, f->section, text) : NULL;

	if (namesake && namesake != object)
		return setting_reject(err, _("Choose another name."), _("'%s' already exists"),
				      text);
	field_get(f, object, &before);
	ou_complete(m, f, text, &whole);
	if (typed_set(f, m, object, str_text(&whole), err))
		return E_INPUT;
	notation_references_unquote(m);
	model_mended(m, f, section_title(f->section, object));
	field_get(f, object, &after);
	if (strcmp(str_text(&before), str_text(&after)) != 0)
		followers_change(m, f, object, str_text(&before), told);
	return 0;
}
