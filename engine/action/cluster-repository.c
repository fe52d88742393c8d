/* repository: what the backup repository holds, its check, its password, and whose it is. */
#include "base/nls.h"
#include "engine/action/flow.h"
#include "engine/model/backup.h"

/* Every node has to get the change. */
#define TOLERANCE_ALL_NODES \
	{ .anywhere = TROUBLES_DEGRADED | TROUBLES_IDLE_VM | TROUBLES_UNMANAGED_VM, .motion = true }

static void
place_note(struct operation *op)
{
	backup_place_add(&op->notes, op->status->model);
	str_addc(&op->notes, '\n');
}

/* ---- the variants ---- */

static int
check_propose(struct operation *op)
{
	str_add(&op->title, _("Check the whole repository?"));
	place_note(op);
	operation_note(op, _("All its data will be read, which takes about 2.5 hours for each TiB "
			     "at 1 Gbit/s."));
	backup_launch_add(op, "-\tcheck");
	return 0;
}

static int
test_propose(struct operation *op)
{
	str_add(&op->title, _("Test your copy of the password?"));
	place_note(op);
	backup_step_add(op, "backup/password-test");
	return 0;
}

static int
change_propose(struct operation *op)
{
	str_add(&op->title, _("Change the repository's password?"));
	place_note(op);
	operation_note(op, _("The old password will no longer open it, for any cluster. Copies of "
			     "the repository keep their own passwords."));
	backup_step_add(op, "backup/password-add");
	operation_step_add(op, "backup/password-retire");
	return 0;
}

static int
take_over_propose(struct operation *op)
{
	const struct vm_backup *b;
	size_t n = 0;

	vec_each(b, &op->backups)
		n += *b->origin != '\0';
	op->needless = op->found.at && !n;
	op->backups.n = 0;
	str_add(&op->title, _("Take over the earlier backups?"));
	place_note(op);
	operation_note(op, _("Backups of other clusters with this name: %zu. This cluster will "
			     "DELETE them as they expire. Never do this in a rehearsal."), n);
	backup_launch_add(op, "-\ttake-over");
	return 0;
}

static int
replace_propose(struct operation *op)
{
	static const char *const steps[] = { "cluster/repository", NULL };

	str_add(&op->title, _("Give up the earlier repository?"));
	place_note(op);
	operation_note(op, _("The nodes will use whatever repository is there now, or create an "
			     "EMPTY one. If its volume is only unmounted, mount it instead."));
	operation_step_add(op, "backup/unpin");
	operation_step_add(op, "apply")->only = steps;
	return 0;
}

static int
dismiss_propose(struct operation *op)
{
	str_add(&op->title, _("Dismiss the failed restores and drills?"));
	operation_note(op, _("The status will no longer warn of failed restores and drills. Damage "
			     "stays until a check passes."));
	backup_launch_add(op, "-\tdismiss");
	return 0;
}

static void
result_add(struct str *out, const struct operation *op)
{
	static const char *const results[][2] = {
		{ "check", N_("All data were read, and the repository has no errors.") },
		{ "test-password", N_("This password opens the repository.") },
		{ "change-password", N_("The password is changed. Replace your copy outside the "
					"cluster, and backup.password in any secrets file.") },
		{ "take-over", N_("All backups so far count as this cluster's.") },
		{ "replace", N_("The nodes use this repository now. 'bascule backup FILE "
				"--all-vms' takes new backups.") },
		{ "dismiss", N_("The warnings are dismissed.") },
	};

	for (size_t i = 0; i < sizeof results / sizeof *results; i++)
		if (*request_get(&op->request, results[i][0]))
			str_add(out, _(results[i][1]));
}

#define VARIANT(...) \
	&(const struct action_type){ .name = "repository", .object = OBJECT_CLUSTER, \
				     .result_add = result_add, __VA_ARGS__ }

/* ---- the overview ---- */

static void
vm_describe(struct operation *op, const struct vm_backup *newest)
{
	const struct vm_backup *b;
	size_t n = 0;

	vec_each(b, &op->backups)
		n += !strcmp(b->vm, newest->vm);
	operation_done(op, _("%s%s: %zu in all, the newest is %s"), newest->vm,
		       backup_is_of_removed(op, newest) ? _(" (removed)") : "", n,
		       backup_line(op, newest));
}

static int
overview_propose(struct operation *op)
{
	const struct status_trouble *t;
	const struct vm_backup *b;

	str_clear(&op->done);
	backup_place_add(&op->done, op->status->model);
	str_addc(&op->done, '\n');
	if (!op->backups.n)
		operation_done(op, _("The repository has no backup of %s."),
			       op->status->model->cluster.name);
	vec_each(b, &op->backups)
		if (backup_is_newest(op, b))
			vm_describe(op, b);
	vec_each(t, &op->status->troubles)
		if (t->kind == TROUBLE_REPOSITORY || t->kind == TROUBLE_RESTORE)
			operation_done(op, "%s", t->text);
	if (!op->status->repository_checked_s)
		operation_done(op, _("It has not passed a check yet."));
	status_repository_add(&op->done, op->status);
	return 0;
}

static int
repository_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	const char *given = NULL;

	for (const struct action_option *o = r->type->options; o->name; o++) {
		if (!*request_get(r, o->name))
			continue;
		if (given)
			return err_set(err, E_INPUT, _("--%s cannot be combined with --%s"), given,
				       o->name);
		given = o->name;
	}
	if (given && word_in("change-password take-over", given))
		return backup_validate_writing(m, r, err);
	return backup_validate(m, r, err);
}

static void
repository_offer(struct action_menu *menu)
{
	if (!*menu->status->model->backup.repository || !menu->status->quorate)
		return;
	action_offer(menu, _("Show the backup repository"));
	action_offer_with(menu, "check", _("Check the backup repository"));
	action_offer_with(menu, "test-password", _("Test the backup password"));
	menu->type = &action_restore;
	action_offer(menu, _("Restore a removed VM"))->asks_backup = true;
}

const struct action_type action_repository = {
	.name = "repository",
	.help = N_("show, check or manage the backup repository"),
	.button = N_("Proceed"),
	.object = OBJECT_CLUSTER,
	.options = {
		{ .name = "check", .help = N_("read and verify all its data"),
		  .variant = VARIANT(.tolerates = TOLERANCE_LIST, .propose = check_propose) },
		{ .name = "test-password", .help = N_("test your copy of its password"),
		  .variant = VARIANT(.tolerates = TOLERANCE_LIST, .propose = test_propose) },
		{ .name = "change-password", .help = N_("give it a new password"),
		  .variant = VARIANT(.tolerates = TOLERANCE_ALL_NODES, .propose = change_propose) },
		{ .name = "take-over", .help = N_("after a rebuild: let earlier backups expire"),
		  .variant = VARIANT(.tolerates = TOLERANCE_LIST, .typed = true,
				     .survey = { .step = "backup/list", .read = backups_read },
				     .propose = take_over_propose) },
		{ .name = "replace", .help = N_("accept a new one in place of a lost one"),
		  .variant = VARIANT(.tolerates = TOLERANCE_ALL_NODES, .typed = true,
				     .propose = replace_propose) },
		{ .name = "dismiss", .help = N_("end the warnings of failed restores"),
		  .variant = VARIANT(.tolerates = TOLERANCE_LIST, .propose = dismiss_propose) },
	},
	.tolerates = TOLERANCE_LIST,
	.only_reads = true,
	.survey = { .step = "backup/list", .read = backups_read },
	.validate = repository_validate,
	.propose = overview_propose,
	.offer = repository_offer,
};
