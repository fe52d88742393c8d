/* Keeps the cluster file true when an action changes what a VM's section says. */
#include "engine/action/filechange.h"

#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "engine/model/edit.h"

enum { FILE_MAX = 4 << 20 };

int
filechange_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	if (!m->cluster.adopted)
		return 0;
	err_set(err, E_INPUT, _("%s does not apply to an adopted cluster"), r->type->name);
	err_hint(err, _("Use the tool that built it, then adopt it again."));
	return E_INPUT;
}

bool
filechange_is_planned(const struct operation *op)
{
	const struct operation_step *last = op->steps.n ? &op->steps.at[op->steps.n - 1] : NULL;

	return last && (last->edit || last->adds);
}

/* A real cluster has its pins beside the file. */
static bool
is_rehearsal(const struct workspace *ws)
{
	CLEANUP(freep) char *pins = xasprintf("%s.pins", ws->path);

	return ws->world != WORLD_REAL && !access(pins, F_OK);
}

int
filechange_check(const struct workspace *ws, bool dry, struct err *err)
{
	if (!dry && is_rehearsal(ws))
		err_set(err, E_STEP, _("this would edit %s, which a real cluster uses"), ws->path);
	else if (access(ws->path, W_OK))
		err_set(err, E_STEP, _("cannot write '%s': %s"), ws->path, strerror(errno));
	else
		return 0;
	err_hint(err, _("Run the command on a copy of the cluster file."));
	return E_STEP;
}

int
filechange_refuse_node(const struct status_node *n, struct err *err)
{
	err_set(err, E_STEP, _("%s is neither in service nor safely out of it"), n->node->name);
	err_hint(err, _("VMs can change once it is back, drained or fenced, and the cluster has "
			"quorum. See 'bascule status'."));
	return E_STEP;
}

int
filechange_admit(struct operation *op)
{
	if (!filechange_is_planned(op))
		return 0;
	const struct status_node *unknown = status_absence(op->status, &op->absence);

	if (unknown)
		return filechange_refuse_node(unknown, &op->err);
	if (status_releases_admit(op->status, &op->err))
		return E_STEP;
	return filechange_check(op->front.ws, op->request.dry, &op->err);
}

int
filechange_pending_admit(struct operation *op)
{
	if (!op->front.ws)
		return 0;
	const struct edits *e = &op->front.ws->edits;

	edits_read(op->front.ws);
	if (!e->difference.foundation)
		return 0;
	return operation_refuse(op, _("Apply that edit, or take it out of the file."),
				_("the file differs from the one that was applied last: %.*s"),
				(int)strcspn(e->text.s, "\n"), e->text.s);
}

int
filechange_releases_admit(const struct status *s, const struct difference *d, struct err *err)
{
	const struct status_node *n;

	vec_each(n, &s->nodes)
		if (!n->joined && status_newcomer_admit(s, n, err))
			return E_STEP;
	return d->any && !d->nodes ? status_releases_admit(s, err) : 0;
}

static void
error_keep(void *first, int line, const struct err *err)
{
	if (!((struct err *)first)->code)
		err_set(first, E_STEP, _("line %d of the cluster file is now invalid: %s"), line,
			err->what);
}

/* The cluster file as it is now. A person or another job may have edited it during a copy. */
static int
file_load(struct operation *op, struct model *ret, struct err *err)
{
	const struct workspace *ws = op->front.ws;
	CLEAN_STR text = STR_INIT(FILE_MAX);

	if (!ws->model.source || file_read(ws->path, &text, NULL) ||
	    (text.len == ws->model.source_len &&
	     !memcmp(str_text(&text), ws->model.source, text.len))) {
		model_copy(ret, &ws->model);
		return 0;
	}
	model_init(ret);
	return ws->sv->inventory_read(ret, ws->path, error_keep, err);
}

/* The section of a VM that has been removed is deleted. */
static void
file_update(struct operation *op)
{
	const struct workspace *ws = op->front.ws;
	CLEANUP(model_done) struct model file = { 0 };
	CLEAN_STR others = STR_INIT(op->notes.max);
	struct err err = { 0 };
	int code = file_load(op, &file, &err);
	struct vm *vm = code ? NULL : model_vm(&file, op->edited->name);

	if (vm && op->edited->state != PRESENT)
		edit_remove(&file, SECTION_VM, (size_t)(vm - file.vms.at), &others);
	else if (vm)
		op->steps.at[op->step - 1].edit(vm);
	op->file_changed = !code && !ws->sv->inventory_write(&file, ws->path, &err);
	if (!op->file_changed)
		operation_undone(op, _("The cluster file was not updated (%s). Run the command "
				       "again before the next apply."), err.what);
}

int
filechange_name_admit(struct operation *op, const struct model *file)
{
	if (!model_vm(file, op->added.name))
		return 0;
	return operation_refuse(op, _("Change the cluster file first."),
				_("the cluster file has got another [vm %s] meanwhile"),
				op->added.name);
}

/* The section of a new VM is written first, so `apply` can finish whatever is interrupted. */
int
filechange_add(struct operation *op)
{
	const struct workspace *ws = op->front.ws;
	CLEANUP(model_done) struct model file = { 0 };

	if (op->added.state != PRESENT)
		return 0;
	int code = file_load(op, &file, &op->err);

	if (code || op->file_changed)
		return code;
	if (filechange_name_admit(op, &file))
		return E_STEP;
	vec_push(&file.vms, op->added);
	code = ws->sv->inventory_write(&file, ws->path, &op->err);
	op->file_changed = !code;
	return code;
}

void
filechange_take_back(struct operation *op)
{
	const struct workspace *ws = op->front.ws;
	CLEANUP(model_done) struct model file = { 0 };
	CLEAN_STR others = STR_INIT(op->notes.max);
	struct err err = { 0 };

	if (!op->file_changed || file_load(op, &file, &err))
		return;
	const struct vm *vm = model_vm(&file, op->added.name);

	if (vm)
		edit_remove(&file, SECTION_VM, (size_t)(vm - file.vms.at), &others);
	op->file_changed = vm && ws->sv->inventory_write(&file, ws->path, &err);
}

void
filechange_begin(struct operation *op, const struct operation_step *step)
{
	struct model *m = front_model(&op->front);

	op->edited = step->adds ? vec_add(&m->vms) : model_vm(m, op->request.object);
	op->unedited = *op->edited;
	if (step->adds)
		*op->edited = op->added;
	else
		step->edit(op->edited);
}

void
filechange_end(struct operation *op, bool write)
{
	if (!op->edited)
		return;
	const struct vm applied = *op->edited;

	if (!*op->unedited.name) {
		front_model(&op->front)->vms.n--;
	} else {
		if (write)
			file_update(op);
		*op->edited = op->unedited;
	}
	if (!write && !op->repeats && op->file_changed && *op->added.name)
		operation_undone(op, op->front.intent && op->intent.open
					 ? _("[vm %s] stays in the cluster file.")
					 : _("[vm %s] stays in the cluster file. 'bascule apply' "
					     "continues, and 'bascule remove' takes it out."),
				 op->added.name);
	if (write && (op->file_changed || op->added.state != PRESENT)) {
		edits_settle_vm(op->front.ws, &applied, absence_exists(&op->absence));
		absence_add(&op->done, &op->absence);
	}
	op->edited = NULL;
}
