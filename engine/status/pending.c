/* The changes of each VM that wait for an apply or a restart, and the VMs without a section. */
#include <string.h>
#include "base/nls.h"
#include "engine/model/difference.h"
#include "engine/model/vmsection.h"
#include "engine/status/comparison.h"
#include "engine/status/reading.h"

enum { TEXT_MAX = 16 * 1024 };

/* The nodes report these as the file spells them, so the record of the last apply is not needed. */
#define LITERAL_KEYS "memory processors firmware tpm backup backup_exclude"

/* Each version comes from one node: the VM's own, or else the viewer, or else the first. */
static void
versions_read(const struct reading *r, const struct status_vm *v, struct comparison *c)
{
	const struct node *source[VERSION__COUNT] = { 0 };
	int best[VERSION__COUNT] = { 0 };
	const struct step_row *row;

	rows_each(row, r, "settings") {
		if (!row_is(row, SETTINGS_VM, v->id))
			continue;
		enum vm_version version = comparison_row_version(row);
		int rank = !strcmp(row->node->name, v->node) ? 3 : 1 + (row->node == r->s->viewer);

		if (rank > best[version]) {
			best[version] = rank;
			source[version] = row->node;
			c->settings[version] = NULL;
		}
		if (row->node == source[version])
			comparison_read(c, row);
	}
}

/* NULL unless the whole record is valid, and is that of this VM. */
static const struct vm *
applied_parse(const struct status *s, const struct status_vm *v, const struct comparison *c)
{
	struct vm vm = { 0 };
	struct err err = { 0 };
	char id[PATH_SIZE];

	section_defaults(s->model, SECTION_VM, &vm);
	for (const struct vm_setting *one = c->settings[VERSION_APPLIED]; one; one = one->next)
		if (vmsection_set(s->model, &vm, one->key, one->value, &err))
			return NULL;
	action_vm_id(s->model, &vm, id);
	if (!*vm.name || !*vm.lun || strcmp(id, v->id) != 0)
		return NULL;
	return memcpy(arena_alloc(s->arena, sizeof vm), &vm, sizeof vm);
}

struct sections {
	struct comparison *c;
	const struct status_vm *v;
	enum platform platform;
};

static void
key_put(void *ctx, const char *key, const char *ignored)
{
	const struct sections *x = ctx;
	const char *defined = comparison_get(x->c, VERSION_DEFINED, key);
	CLEAN_STR wanted = STR_INIT(TEXT_MAX), applied = STR_INIT(TEXT_MAX);

	(void)ignored;
	vmsection_get(x->v->vm, key, &wanted);
	if (!difference_changes_vm(key, str_text(&wanted), x->platform))
		return;
	comparison_put(x->c, VERSION_FILE, key, str_text(&wanted));
	if (defined && word_in(LITERAL_KEYS, key)) {
		comparison_put(x->c, VERSION_APPLIED, key, defined);
	} else if (x->v->applied) {
		vmsection_get(x->v->applied, key, &applied);
		comparison_put(x->c, VERSION_APPLIED, key, str_text(&applied));
	}
}

static const struct vm_difference *
edits_find(const struct status *s, const struct status_vm *v, struct comparison *c)
{
	struct sections x = { c, v, s->model->cluster.platform };

	vmsection_each(v->vm, key_put, &x);
	if (v->applied)
		vmsection_each(v->applied, key_put, &x);
	return comparison_between(c, VERSION_APPLIED, VERSION_FILE);
}

static void
pending_note(struct status *s, struct status_vm *v)
{
	CLEAN_STR edits = STR_INIT(TEXT_MAX), waiting = STR_INIT(TEXT_MAX);

	vm_differences_add(&edits, v->not_applied, false);
	vm_differences_add(&waiting, v->restart_needed, false);
	if (edits.len)
		status_note_add(s, v, _("not applied: %s"), edits.s);
	if (waiting.len)
		status_note_add(s, v, _("restart needed: %s"), waiting.s);
	if (!v->vm && v->applied)
		status_remark(s, arena_printf(s->arena,
					      _("%s has no section in the cluster file. 'bascule "
						"add FILE %s --existing' writes it back, and "
						"'bascule remove FILE %s' removes the VM."),
					      v->applied->name, v->applied->name,
					      v->applied->name));
	else if (!v->vm && strcmp(v->name, v->id) != 0)
		status_remark(s, arena_printf(s->arena,
					      _("%s has no section in the cluster file, and no node "
						"has reported a record of it. Take the section "
						"from an earlier cluster file, or write it by "
						"hand."), v->name));
}

/* As a clone is at first. Hyper-V reports no link, but applies the key at once. */
static bool
is_unplugged(const struct status_vm *v, const struct comparison *c)
{
	const char *connected = comparison_get(
		c, status_is_active(v) ? VERSION_RUNNING : VERSION_DEFINED, "connected");

	return !strcmp(connected ? connected : v->applied ? v->applied->connected : "", "no");
}

static void
vm_compare(const struct reading *r, struct status_vm *v)
{
	struct status *s = r->s;
	struct comparison c = { .arena = s->arena };

	versions_read(r, v, &c);
	v->hardware = c.settings[status_is_active(v) ? VERSION_RUNNING : VERSION_DEFINED];
	if (!s->model->cluster.adopted) {
		v->applied = applied_parse(s, v, &c);
		c.settings[VERSION_APPLIED] = NULL;
		v->not_applied = v->vm ? edits_find(s, v, &c) : NULL;
	}
	/* A restart that would boot an outdated disk must not be asked for. */
	if (status_is_active(v) && !v->disk_unknown && !status_vm_trouble(s, v, TROUBLE_WRONG_DISK))
		v->restart_needed = comparison_between(&c, VERSION_RUNNING, VERSION_DEFINED);
	pending_note(s, v);
	if (is_unplugged(v, &c))
		status_note_add(s, v, "%s", _("network disconnected"));
}

void
status_pending_judge(const struct reading *r)
{
	struct status_vm *v;

	vec_each(v, &r->s->vms)
		if (v->control != CONTROL_OUTSIDE)
			vm_compare(r, v);
}

const struct status_vm *
status_vm_unlisted(const struct status *s, const char *name)
{
	struct vm named = { 0 };
	char id[PATH_SIZE];

	str_put(named.name, sizeof named.name, name);
	action_vm_id(s->model, &named, id);
	const struct status_vm *v = status_vm(s, id);

	return v && !v->vm ? v : NULL;
}

void
status_pending_add(struct str *out, const struct status_vm *v)
{
	CLEAN_STR edits = STR_INIT(TEXT_MAX), waiting = STR_INIT(TEXT_MAX);

	vm_differences_add(&edits, v->not_applied, true);
	vm_differences_add(&waiting, v->restart_needed, true);
	if (waiting.len)
		str_addf(out, _("A restart of %s changes: %s.\n"), v->name, waiting.s);
	if (edits.len)
		str_addf(out, _("Not applied to %s: %s. That needs 'bascule apply' first.\n"),
			 v->name, edits.s);
}
