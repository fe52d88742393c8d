/* What a restore, a revert or a removal does not bring back. */
#include "engine/action/losses.h"

#include <string.h>
#include "base/nls.h"
#include "engine/status/comparison.h"

/* A refusal has to hold its reason after the list of disks. */
enum { TEXT_MAX = 4096, DISKS_TEXT_MAX = 180 };

static bool
is_linux(const struct operation *op)
{
	return op->status->model->cluster.platform == PLATFORM_LINUX;
}

static struct comparison
survey_read(const struct operation *op)
{
	struct comparison c = { .arena = op->arena };
	const struct step_row *row;

	vec_each(row, &op->found)
		comparison_read(&c, row);
	return c;
}

static bool
is_defined_as(const struct comparison *c, const char *key, const char *value)
{
	const char *defined = comparison_get(c, VERSION_DEFINED, key);

	return defined && !strcmp(defined, value);
}

/* A checkpoint of Hyper-V includes the VM's settings. On Linux, the definition stays as it is. */
static void
hardware_note(struct operation *op, const struct comparison *c, enum vm_version then)
{
	const struct vm_difference *d = comparison_between(c, then, VERSION_DEFINED);

	for (size_t shown = 0; d; d = d->next) {
		if (!d->from || !d->to || word_in("uuid disk_limit panic_device", d->key))
			continue;
		if (!shown++)
			operation_note(op, is_linux(op)
				? _("The VM keeps its current hardware, for which the restored "
				    "guest may lack drivers:")
				: _("These settings go back too, until the next apply:"));
		operation_note(op, then == VERSION_BACKUP ? _("  %s: %s in the backup, %s now")
							  : _("  %s: %s in the snapshot, %s now"),
			       d->key, *d->from ? d->from : "-", *d->to ? d->to : "-");
	}
	if (is_defined_as(c, "os", "windows") && is_defined_as(c, "generation_id", "no"))
		operation_note(op, _("The VM has no generation ID, so Windows cannot know that it "
				     "has gone back in time. That can break the replication of a "
				     "domain controller."));
}

/* The name "data" stands for disk.data.raw, and "vdb" for an imported disk.vdb.img. */
static bool
is_excluded(const struct operation *op, const struct vm *vm, const char *file)
{
	char *rest = arena_strdup(op->arena, vm->backup_exclude);

	for (const char *name; (name = strsep(&rest, " ,"));)
		if (!strcmp(file, arena_printf(op->arena, "disk.%s.raw", name)) ||
		    !strcmp(file, arena_printf(op->arena, "disk.%s.img", name)))
			return true;
	return false;
}

/* Counts the disk in *unnamed if the list has no room for it. */
static void
disk_list_add(struct str *list, size_t *unnamed, const char *disk)
{
	if (list->len && list->len + strlen(disk) > DISKS_TEXT_MAX)
		++*unnamed;
	else
		str_addf(list, "%s%s", list->len ? ", " : "", disk);
}

static const char *
detach_hint(const struct str *list)
{
	size_t disks = strchr(list->s, ',') ? 2 : 1;

	return P_("Take its line out of the VM's section, and run 'bascule apply'. Its file stays.",
		  "Take their lines out of the VM's section, and run 'bascule apply'. Their files stay.",
		  disks);
}

int
losses_note_restore(struct operation *op, const struct status_vm *v)
{
	const struct comparison c = survey_read(op);
	const struct vm_difference *d = comparison_between(&c, VERSION_BACKUP, VERSION_DEFINED);
	const char *uuid = comparison_get(&c, VERSION_BACKUP, "uuid");
	bool is_namesake = uuid && !is_defined_as(&c, "uuid", uuid);
	CLEAN_STR lacking = STR_INIT(TEXT_MAX);
	size_t unnamed = 0;

	for (; d; d = d->next)
		if (!d->from && !is_excluded(op, v->vm, d->key) && !v->backup.unfinished)
			disk_list_add(&lacking, &unnamed, comparison_key_word(&c, d->key));
		else if (!d->from)
			operation_note(op, _("%s is not in the backup, and keeps its current data. "
					     "If it has to match the other disks, detach it "
					     "first."), comparison_key_word(&c, d->key));
		else if (!d->to && !is_namesake)
			operation_note(op, _("%s is restored too, but is no longer attached to the "
					     "VM."), comparison_key_word(&c, d->key));
	if (unnamed)
		str_addf(&lacking, P_(" and %zu more", " and %zu more", unnamed), unnamed);
	if (lacking.len)
		return operation_refuse(op, detach_hint(&lacking),
					_("the backup lacks %s, so %s would boot from disks of two "
					  "dates"), lacking.s, v->name);
	if (is_namesake)
		operation_note(op, _("The backup is of an earlier VM with this name. Its UUID and "
				     "MAC addresses return after the next apply and restart."));
	hardware_note(op, &c, VERSION_BACKUP);
	return 0;
}

int
losses_note_revert(struct operation *op)
{
	const struct comparison c = survey_read(op);
	const struct vm_difference *d = comparison_between(&c, VERSION_SNAPSHOT, VERSION_DEFINED);
	CLEAN_STR lacking = STR_INIT(TEXT_MAX);
	size_t unnamed = 0;

	for (; d; d = d->next)
		if (!d->from && is_linux(op))
			disk_list_add(&lacking, &unnamed, comparison_key_word(&c, d->key));
		else if (!d->from)
			operation_note(op, _("%s is not in the snapshot, and is detached."),
				       comparison_key_word(&c, d->key));
		else if (!d->to && is_linux(op))
			operation_note(op, _("%s is reverted too, but is no longer attached to the "
					     "VM."), comparison_key_word(&c, d->key));
	if (unnamed)
		str_addf(&lacking, P_(" and %zu more", " and %zu more", unnamed), unnamed);
	if (lacking.len)
		return operation_refuse(op, detach_hint(&lacking),
					_("the snapshot lacks %s, so %s would boot from disks of "
					  "two dates"), lacking.s, op->request.object);
	if (op->found.at && !comparison_get(&c, VERSION_SNAPSHOT, "tpm"))
		operation_note(op, _("The snapshot has no record of the VM's settings, so changes "
				     "since then may not be listed."));
	hardware_note(op, &c, VERSION_SNAPSHOT);
	return 0;
}

/* On Hyper-V, vm/disk deletes the disks that the section names. */
static const char *
section_disks(struct operation *op, const struct vm *vm)
{
	CLEAN_STR names = STR_INIT(TEXT_MAX);

	str_add(&names, "disk");
	for (size_t i = 0; i < vm->disks.n; i++)
		str_addf(&names, ", disk.%s", vm->disks.at[i].name);
	return arena_strdup(op->arena, names.s);
}

void
losses_note_removal(struct operation *op, const struct status_vm *v)
{
	const struct comparison c = survey_read(op);
	const char *lost = c.settings[VERSION_FOLDER]
				   ? comparison_lacking(&c, VERSION_FOLDER, VERSION_BACKUP)
				   : section_disks(op, v->vm);
	CLEAN_STR age = STR_INIT(NAME_SIZE);

	if (is_linux(op) && !op->found.at)
		op->survey = (struct action_survey){
			.step = "backup/contents",
			.text = arena_printf(op->arena, "%lld", (long long)v->backup.last_s),
		};
	status_backup_age_add(&age, op->status, v);
	if (!v->backup.last_s)
		operation_note(op, _("bascule knows of no backup of %s. These disks will NOT come "
				     "back: %s."), v->name, lost);
	else if (!c.settings[VERSION_BACKUP])
		operation_note(op, _("Its last backup is %s old, but could not be read. These "
				     "disks may NOT come back: %s."), age.s, lost);
	else if (*lost)
		operation_note(op, _("Its last backup is %s old, but will NOT bring back these "
				     "disks: %s."), age.s, lost);
	else
		operation_note(op, _("Its last backup is %s old. 'bascule restore FILE %s' can "
				     "bring it back."), age.s, v->name);
	if (v->snapshot.exists)
		operation_note(op, _("Its snapshot is deleted too."));
}
