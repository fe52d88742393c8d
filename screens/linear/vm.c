/* The panels of a VM as questions: for a new one its source, then one setting after the other. */
#include "screens/linear/cockpit.h"

#include <stdio.h>
#include "base/nls.h"
#include "engine/model/typed.h"
#include "wizard/change.h"
#include "wizard/vmguide.h"

static void
field_ask(struct linear *l)
{
	const struct vm_guide *g = l->w.vm_guide;
	const struct field *f = g->fields.at[l->guide_field];
	CLEAN_STR value = STR_INIT(LINE_MAX_BYTES);

	field_get(f, g->vm, &value);
	CLEANUP(freep) char *prompt = xasprintf(_("%s [%s]:"), _(f->label), str_text(&value));

	linear_say(_(f->help));
	linear_prompt(prompt);
}

static int
field_take(struct vm_guide *g, const struct field *f, const char *text, struct err *err)
{
	if (!*text)
		return 0;
	if (f->prefix)
		return typed_item_set(f, g->vm, text, err);
	return vm_guide_set(g, f, strcmp(text, "-") ? text : "", err);
}

static void
field_answer(struct linear *l, const char *text)
{
	struct vm_guide *g = l->w.vm_guide;
	struct err err = { 0 };

	if (!field_take(g, g->fields.at[l->guide_field], text, &err) &&
	    ++l->guide_field == g->fields.n) {
		l->guide_field = 0;
		if (!change_vm(&l->w, &err))
			linear_cockpit_return(l);
	}
	if (err.code)
		wizard_error(&l->w, &err);
	page_show(l);
}

static void
fields_ask(struct linear *l)
{
	static const struct page page = { field_ask, field_answer };

	l->guide_field = 0;
	linear_say(_("Enter keeps the value in [ ], - clears it, < cancels."));
	page_push(l, &page);
}

static void
sources_show(struct linear *l)
{
	const struct vm_guide *g = l->w.vm_guide;

	linear_say(_("Choose the source of the VM."));
	if (g->sources.note.len)
		linear_say(g->sources.note.s);
	for (size_t i = 0; i < g->sources.all.n; i++)
		printf("  %zu  %s\n", i + 1, g->sources.all.at[i].label);
	linear_prompt("[1]:");
}

static void
sources_answer(struct linear *l, const char *text)
{
	size_t n = linear_number(*text ? text : "1", l->w.vm_guide->sources.all.n);

	if (!n) {
		linear_refuse(l);
		return;
	}
	vm_guide_choose(l->w.vm_guide, n - 1);
	l->depth--;
	fields_ask(l);
}

static void
sources_found(struct wizard *w, void *ctx)
{
	static const struct page page = { sources_show, sources_answer };
	struct linear *l = ctx;

	(void)w;
	l->waiting = false;
	page_push(l, &page);
	linear_resume(l);
}

void
linear_vm_guide(struct linear *l)
{
	if (l->w.vm_guide->purpose != VM_NEW) {
		fields_ask(l);
		return;
	}
	linear_say(_("Looking for ISO and disk images on the nodes."));
	l->waiting = true;
	vm_sources_search(&l->w.vm_guide->sources, sources_found, l);
}
