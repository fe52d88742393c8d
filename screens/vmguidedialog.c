/* The panels of a VM: for a new one the list of sources, then a small form. */
#include "screens/cockpit/screen.h"

#include "base/nls.h"
#include "tui/dialog.h"
#include "tui/formdialog.h"
#include "wizard/change.h"
#include "wizard/vmguide.h"

static void
setting_get(const struct form_field *f, struct str *out)
{
	field_get(f->data, ((struct vm_guide *)f->object)->vm, out);
}

static int
setting_set(const struct form_field *f, const char *text, struct err *err)
{
	return vm_guide_set(f->object, f->data, text, err);
}

static int
form_accept(void *ctx, struct err *err)
{
	return change_vm(*(struct wizard **)ctx, err);
}

void
screen_vm_form(struct wizard *w)
{
	struct vm_guide *g = w->vm_guide;
	struct wizard **ctx = xcalloc(1, sizeof *ctx);
	VEC(struct form_field) rows = { 0 };
	CLEAN_STR title = STR_INIT(1024);
	const struct field **f;

	*ctx = w;
	vec_each(f, &g->fields) {
		const char *const *choices = strcmp((*f)->key, "lun") ? (*f)->choices : g->luns.at;

		vec_push(&rows, ((struct form_field){
			.id = (*f)->key, .label = (*f)->title ? _("Name") : _((*f)->label),
			.help = _((*f)->help), .choices = choices,
			.type = choices ? FORM_CHOICE : (*f)->prefix ? FORM_LIST : FORM_TEXT,
			.suffix = (*f)->choices && !(*f)->fallback ? _("optional") : NULL,
			.get = setting_get, .set = setting_set, .object = g, .data = *f,
		}));
	}
	vm_guide_title_add(&title, g);
	form_dialog_open(w->app, &(struct form_dialog_spec){
		.title = str_text(&title), .fields = rows.at, .nfields = rows.n, .proposes = true,
		.accept = form_accept, .take_ctx = ctx,
	});
	vec_free(&rows);
}

static void
source_chosen(void *ctx, const struct dialog_answer *answer)
{
	struct wizard *w = ctx;

	if (!answer->yes)
		return;
	vm_guide_choose(w->vm_guide, answer->choice);
	screen_vm_form(w);
}

static void
sources_show(struct wizard *w, void *waiting)
{
	VEC(const char *) labels = { 0 }, ids = { 0 };
	CLEANUP(freep) char *intro = xasprintf("%s %s", _("Choose the source of the VM."),
					       str_text(&w->vm_guide->sources.note));
	const struct vm_source *one;

	app_close(w->app, waiting);
	vec_each(one, &w->vm_guide->sources.all) {
		vec_push(&labels, one->label);
		vec_push(&ids, vm_source_id(one));
	}
	dialog_open(w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE, .title = _("New VM"), .text = intro,
		.go = _("Next"), .choices = labels.at, .ids = ids.at, .nchoices = labels.n,
		.done = source_chosen, .ctx = w,
	});
	vec_free(&labels);
	vec_free(&ids);
}

static void
search_cancelled(void *ctx, const struct dialog_answer *answer)
{
	(void)answer;
	vm_guide_close(ctx);
}

void
screen_vm_guide(struct wizard *w)
{
	if (w->vm_guide->purpose != VM_NEW) {
		screen_vm_form(w);
		return;
	}
	struct screen *waiting = dialog_new(&(struct dialog_spec){
		.kind = DIALOG_MESSAGE, .title = _("New VM"), .go = _("Cancel"),
		.text = _("Looking for ISO and disk images on the nodes."),
		.done = search_cancelled, .ctx = w,
	});

	app_push(w->app, waiting);
	vm_sources_search(&w->vm_guide->sources, sources_show, waiting);
}
