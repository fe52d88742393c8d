/* Whether the cluster file may be edited now, and the edits that begin a change. */
#include "wizard/change.h"

#include "base/nls.h"
#include "base/paths.h"
#include "engine/action/filechange.h"
#include "wizard/cockpit/cockpit.h"
#include "wizard/examples.h"
#include "wizard/vmguide.h"

enum { FILE_MAX = 4 << 20 };

int
change_check_file(const struct wizard *w, struct err *err)
{
	if (example_is_built_in(w->ws.path, err))
		return E_INPUT;
	return filechange_check(&w->ws, false, err);
}

void
change_first_error(void *ctx, int line, const struct err *err)
{
	struct err *first = ctx;

	(void)line;
	if (!first->code) {
		*first = *err;
		first->code = E_INPUT;
	}
}

int
change_prepare(struct wizard *w, struct err *err)
{
	if (w->setup.cockpit)
		return err_set(err, E_INPUT, "%s",
			       _("Only the wizard does this: run 'bascule FILE'."));
	if (wizard_checking(w) && !w->change)
		wizard_abort(w);
	cockpit_set_aside(w->cockpit);
	if (cockpit_owes_steps(w->cockpit)) {
		err_set(err, E_BUSY, "%s", _("A job of this cockpit has more steps to do."));
		err_hint(err, _("Wait for it, or edit the cluster in a second terminal."));
		return E_BUSY;
	}
	if (w->running || w->change || cockpit_acts(w->cockpit))
		return err_set(err, E_BUSY, "%s", _("A run is in progress; Ctrl-C stops it."));
	return 0;
}

void
change_try(struct wizard *w, const char *summary, const struct str *before)
{
	change_begin(w, "", summary);
	str_addn(&w->change->before, before->s, before->len);
	file_read(w->change->path, &w->change->after, NULL);
	edits_assume(&w->ws, before);
}

int
change_vm(struct wizard *w, struct err *err)
{
	struct vm_guide *g = w->vm_guide;

	if (change_prepare(w, err) || vm_guide_save(g, err))
		return err->code;
	change_begin(w, g->vm->name, "");
	struct change *c = w->change;

	str_addn(&c->before, g->model.source, g->model.source_len);
	file_read(c->path, &c->after, NULL);
	edits_assume(&w->ws, &c->before);
	return 0;
}

int
change_revert(struct wizard *w, struct err *err)
{
	CLEAN_STR left = STR_INIT(COCKPIT_TEXT_MAX), before = STR_INIT(FILE_MAX);
	CLEANUP(model_done) struct model file = { 0 };

	if (change_check_file(w, err) || file_read(w->ws.path, &before, err) ||
	    edits_revert(&w->ws, NULL, &file, &left, err) ||
	    w->setup.sv->inventory_write(&file, w->ws.path, err))
		return err->code;
	vm_guide_close(w);
	change_begin(w, w->ws.edits.difference.only_vm, "");
	struct change *c = w->change;

	c->reverts = true;
	if (left.len)
		str_addf(&c->summary, _("This part of the last edit stays:\n%s\n"), left.s);
	str_addn(&c->before, before.s, before.len);
	file_read(c->path, &c->after, NULL);
	return 0;
}
