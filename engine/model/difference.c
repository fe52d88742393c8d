/* What an edit of the cluster file changes, in the user's words. */
#include "engine/model/difference.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/fence.h"
#include "engine/model/typed.h"

enum { TEXT_MAX = 1024 };

#define HARDWARE_KEYS "memory processors cpu firmware secure_boot tpm"
#define LINUX_HARDWARE_KEYS \
	"os bus cards vlan trunk cloud_init_instance connected disks install panic_device"
#define SOURCE_KEYS "image domain export cloud_init user ssh_key"
#define LIGHT_KEYS \
	"memory processors cpu priority prefer apart together watch_port shutdown_timeout " \
	"offline_action address cards vlan backup_freeze backup_drill backup_days disk_limit"

/* One section that was added or deleted, or one setting or item of a section. */
struct change {
	enum section section;
	const char *name;
	const void *old_object, *new_object;
	const struct field *f; /* NULL if one of these is */
	const char *item;      /* NULL unless the setting has a prefix */
	const char *old, *new;
};

struct walk {
	void (*take)(struct walk *w, const struct change *c);
	const struct model *old, *new;
	struct str *out;
	struct difference found;
	struct model *reverted;
	size_t count;
};

/* The IQN prefix may come from this admin host's pins. */
bool
field_is_local(const struct field *f)
{
	return str_starts(f->key, "ssh.") || str_starts(f->key, "keep.") ||
	       !strcmp(f->key, "iqn_prefix");
}

/* Most hardware stays as it is when its key is deleted. */
bool
difference_changes_vm(const char *key, const char *text, enum platform platform)
{
	if (word_in(SOURCE_KEYS " watch_port", key) || (!strcmp(key, "disk") && !strcmp(text, "0")))
		return false;
	return *text || !(word_in(HARDWARE_KEYS " os bus vlan trunk disk panic_device", key) ||
			  (platform == PLATFORM_LINUX && word_in("cards connected", key)));
}

/* ---- finding the changes ---- */

static void
setting_walk(struct walk *w, struct change c, const char *item)
{
	CLEAN_STR old = STR_INIT(TEXT_MAX), new = STR_INIT(TEXT_MAX);

	if (item ? field_item_equal(c.f, c.old_object, c.new_object, item)
		 : field_equal(c.f, c.old_object, c.new_object))
		return;
	if (item) {
		field_item_get(c.f, c.old_object, item, &old);
		field_item_get(c.f, c.new_object, item, &new);
	} else {
		field_get(c.f, c.old_object, &old);
		field_get(c.f, c.new_object, &new);
	}
	c.item = item;
	c.old = str_text(&old);
	c.new = str_text(&new);
	w->take(w, &c);
}

static bool
has_item(const struct field *f, const void *object, const char *name)
{
	const char *item;

	for (size_t i = 0; (item = field_item_name(f, object, i)); i++)
		if (!strcmp(item, name))
			return true;
	return false;
}

static void
object_walk(struct walk *w, struct change c)
{
	const char *item;

	for (c.f = fields; c.f < fields + nfields; c.f++) {
		if (c.f->section != c.section || field_is_local(c.f))
			continue;
		if (!c.f->prefix) {
			setting_walk(w, c, NULL);
			continue;
		}
		for (size_t i = 0; (item = field_item_name(c.f, c.new_object, i)); i++)
			setting_walk(w, c, item);
		for (size_t i = 0; (item = field_item_name(c.f, c.old_object, i)); i++)
			if (!has_item(c.f, c.new_object, item))
				setting_walk(w, c, item);
	}
}

static struct change
change_of(const struct walk *w, enum section s, const void *object)
{
	const char *name = section_title(s, object);

	return (struct change){
		.section = s, .name = name,
		.old_object = field_object((struct model *)(uintptr_t)w->old, s, name),
		.new_object = field_object((struct model *)(uintptr_t)w->new, s, name),
	};
}

static bool
has_left(enum section s, const void *object)
{
	CLEAN_STR state = STR_INIT(TEXT_MAX);

	if (field_in(s, "state"))
		field_get(field_in(s, "state"), object, &state);
	return state.len && strcmp(state.s, "present") != 0;
}

static void
model_walk(struct walk *w)
{
	for (enum section s = 0; s < SECTION__COUNT; s++) {
		for (size_t i = 0; i < section_count(w->new, s); i++) {
			struct change c = change_of(w, s, section_at(w->new, s, i));

			if (c.old_object)
				object_walk(w, c);
			else
				w->take(w, &c);
		}
		for (size_t i = 0; i < section_count(w->old, s); i++) {
			struct change c = change_of(w, s, section_at(w->old, s, i));

			if (!c.new_object && !has_left(s, c.old_object))
				w->take(w, &c);
		}
	}
}

/* ---- their words ---- */

static bool
is_key(const struct change *c, enum section s, const char *keys)
{
	return c->section == s && c->f && word_in(keys, c->f->key);
}

static bool
is_size(const struct change *c)
{
	return is_key(c, SECTION_LUN, "size") || is_key(c, SECTION_VM, "disk") ||
	       (is_key(c, SECTION_VM, "disks") && *c->old && *c->new);
}

static bool
is_growth(const struct change *c)
{
	uint64_t old = 0, new;

	size_parse(c->old, &old);
	return is_size(c) && size_parse(c->new, &new) && new > old;
}

static const char *
remark_of(const struct change *c, enum platform platform)
{
	if (is_size(c))
		return is_growth(c) ? _(", which cannot be taken back")
				    : _(", which shrinks nothing");
	if (!strcmp(c->new, "leaving") &&
	    (is_key(c, SECTION_LUN, "state") || is_key(c, SECTION_TARGET, "state")))
		return _(": it is removed from the cluster, and its data stay");
	if (is_key(c, c->section, "state"))
		return !strcmp(c->new, "erased")    ? _(": its data are DELETED for good")
		       : !strcmp(c->new, "leaving") ? _(": it is removed from the cluster") : "";
	if (is_key(c, SECTION_VM, SOURCE_KEYS))
		return _(", which only counts when a VM is created");
	if (is_key(c, SECTION_VM, "lun"))
		return _(": its disks move");
	if (platform == PLATFORM_LINUX)
		return is_key(c, SECTION_VM, HARDWARE_KEYS " " LINUX_HARDWARE_KEYS)
			       ? _(", at its next start") : "";
	if (is_key(c, SECTION_VM, "memory processors"))
		return _(", when bascule next starts or restarts it");
	return is_key(c, SECTION_VM, HARDWARE_KEYS) ? _(", for which it must be off") : "";
}

static void
value_add(struct str *out, const char *value)
{
	uint64_t bytes;

	if (str_ends(value, "iB") && size_parse(value, &bytes))
		typed_size_add(out, bytes);
	else
		str_add(out, value);
}

/* Whether "2 GiB to 4 GiB" can be shortened to "2 to 4 GiB". */
static bool
has_one_unit(const struct change *c)
{
	const char *unit = c->new + strspn(c->new, "0123456789");

	return str_ends(unit, "iB") && !strcmp(unit, c->old + strspn(c->old, "0123456789"));
}

static void
setting_add(struct str *out, const struct change *c)
{
	CLEANUP(freep) char *key = c->item ? xasprintf("%s%s", c->f->prefix, c->item)
					   : xstrdup(c->f->key);
	CLEAN_STR old = STR_INIT(TEXT_MAX), new = STR_INIT(TEXT_MAX);

	value_add(&old, c->old);
	value_add(&new, c->new);
	if (c->section == SECTION_FENCE && c->item && fence_param_is_secret(c->item))
		str_addf(out, _("%s changes"), key);
	else if (is_key(c, SECTION_QUORUM, "lun lun2 lun3") && *c->old && *c->new)
		str_addf(out, _("moves from the LUN %s to the LUN %s"), c->old, c->new);
	else if (!*c->new)
		str_addf(out, _("%s is no longer set (it was %s)"), key, str_text(&old));
	else if (!*c->old || (is_size(c) && !strcmp(c->old, "0")))
		str_addf(out, _("%s set to %s"), key, new.s);
	else
		str_addf(out, _("%s %.*s to %s"), key,
			 (int)(has_one_unit(c) ? strcspn(old.s, " ") : old.len), old.s, new.s);
}

static void
new_vm_add(struct str *out, const struct vm *vm)
{
	CLEAN_STR memory = STR_INIT(TEXT_MAX), disk = STR_INIT(TEXT_MAX);

	typed_size_add(&memory, vm->memory);
	typed_size_add(&disk, vm->disk);
	str_addf(out, _("a new VM on the LUN %s, with %s of memory"), vm->lun, memory.s);
	if (vm->disk)
		str_addf(out, _(" and a disk of %s"), disk.s);
	if (*vm->image || *vm->domain || *vm->export || *vm->install)
		str_addf(out, _(", from %s%s%s%s"), vm->image, vm->domain, vm->export, vm->install);
}

static void
new_lun_add(struct str *out, const struct lun *l)
{
	CLEAN_STR size = STR_INIT(TEXT_MAX);

	typed_size_add(&size, l->size);
	str_addf(out, _("a new LUN of %s on the target %s"), size.s, l->target);
}

static void
change_add(struct walk *w, const struct change *c)
{
	if (c->section == SECTION_VM)
		str_add(w->out, c->name);
	else
		str_addf(w->out, "[%s%s%s]", section_names[c->section], *c->name ? " " : "",
			 c->name);
	str_add(w->out, _(": "));
	if (c->f) {
		setting_add(w->out, c);
		str_add(w->out, remark_of(c, w->new->cluster.platform));
	} else if (!c->new_object && c->section == SECTION_VM && !w->reverted) {
		str_add(w->out, _("no longer in the file, but it stays in the cluster until "
				  "'bascule remove'"));
	} else if (!c->new_object) {
		str_add(w->out, _("no longer in the file"));
	} else if (c->section == SECTION_VM) {
		new_vm_add(w->out, c->new_object);
	} else if (c->section == SECTION_LUN && ((const struct lun *)c->new_object)->size) {
		new_lun_add(w->out, c->new_object);
	} else {
		str_add(w->out, _("new in the file"));
	}
	str_addc(w->out, '\n');
	if (c->section == SECTION_VM && (!w->found.any || !strcmp(w->found.only_vm, c->name)) &&
	    c->new_object)
		str_put(w->found.only_vm, sizeof w->found.only_vm, c->name);
	else
		*w->found.only_vm = '\0';
	w->found.any = true;
	w->found.foundation |= c->section != SECTION_VM && c->section != SECTION_BACKUP;
	w->found.nodes |= c->section == SECTION_NODE;
	w->found.weighty |= !is_key(c, SECTION_VM, LIGHT_KEYS);
	/* Only the nodes know whether a move to another LUN has begun, and may end without one. */
	w->found.beyond_vms |= c->section != SECTION_VM && !is_key(c, SECTION_LUN, "size");
}

struct difference
difference_add(struct str *out, const struct model *old, const struct model *new)
{
	struct walk w = { .take = change_add, .old = old, .new = new, .out = out };

	model_walk(&w);
	return w.found;
}

/* ---- taking them back ---- */

/* Without one of these keys, the VM would stay as the edit has made it. */
static bool
lacks_old_value(const struct change *c)
{
	return !*c->old &&
	       is_key(c, SECTION_VM,
		      HARDWARE_KEYS " os bus cards vlan trunk connected panic_device");
}

static void
change_revert(struct walk *w, const struct change *c)
{
	void *object = field_object(w->reverted, c->section, c->name);
	bool had_no_vlan = is_key(c, SECTION_VM, "vlan") && !*c->old && !strchr(c->new, ' ');
	struct err err = { 0 };

	if (!c->f || !object || is_growth(c) || (lacks_old_value(c) && !had_no_vlan) ||
	    !strcmp(c->new, "erased") ||
	    (c->item ? field_item_set(c->f, object, c->item, c->old, &err)
		     : field_set(c->f, w->reverted, object, had_no_vlan ? "0" : c->old, &err)))
		change_add(w, c);
	else
		w->count++;
}

size_t
difference_revert(struct model *m, const struct model *old, const struct model *new,
		  struct str *left)
{
	struct walk w = { .take = change_revert, .old = old, .new = new, .out = left };

	w.reverted = m;
	model_walk(&w);
	return w.count;
}
