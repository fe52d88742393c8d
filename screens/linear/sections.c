/* Adding and deleting the sections of a cluster file, in sentences. */
#include "screens/linear/priv.h"

#include <stdio.h>
#include "base/nls.h"
#include "engine/model/edit.h"
#include "engine/model/fencepreset.h"

static void
page_replace(struct linear *l, const struct page *p)
{
	l->depth--;
	page_push(l, p);
}

static void
refused(struct linear *l, const struct err *err)
{
	linear_say(err->what);
	if (err->hint[0])
		linear_say(err->hint);
	page_show(l);
}

/* The settings of the new section take the place of the question. */
static void
added(struct linear *l, enum section section)
{
	linear_file_edited(l);
	l->file.section = section;
	l->file.index = section_count(&l->file.model, section) - 1;
	page_replace(l, &linear_section);
}

/* ---- a BMC ---- */

static void
address_show(struct linear *l)
{
	CLEANUP(freep) char *prompt = xasprintf(_("Address of the BMC of %s:"), l->file.bmc.node);
	linear_prompt(prompt);
}

static void
address_answer(struct linear *l, const char *text)
{
	struct err err = { 0 };
	str_put(l->file.bmc.address, sizeof l->file.bmc.address, text);
	if (bmc_add(&l->file.model, &l->file.bmc, &err))
		added(l, SECTION_FENCE);
	else
		refused(l, &err);
}

static void
type_show(struct linear *l)
{
	CLEANUP(freep) char *prompt = xasprintf("[%zu]:", l->file.bmc.preset + 1);
	for (size_t i = 0; i < FENCE_PRESETS; i++)
		printf("  %zu  %s\n", i + 1, fence_presets[i].title);
	linear_prompt(prompt);
}

static void
type_answer(struct linear *l, const char *text)
{
	static const struct page page = { address_show, address_answer };
	size_t n = linear_number(text, FENCE_PRESETS);
	if (*text && !n) {
		linear_refuse(l);
		return;
	}
	if (n)
		bmc_settings_choose(&l->file.bmc, n - 1);
	page_replace(l, &page);
}

/* ---- any other section ---- */

static void
name_show(struct linear *l)
{
	char next[NAME_SIZE];
	edit_next_name(&l->file.model, l->file.section, -1, next);
	CLEANUP(freep) char *prompt = xasprintf(_("Name [%s]:"), next);
	linear_prompt(prompt);
}

static void
name_answer(struct linear *l, const char *text)
{
	struct err err = { 0 };
	char next[NAME_SIZE];
	edit_next_name(&l->file.model, l->file.section, -1, next);
	if (*text && edit_name_check(&l->file.model, l->file.section, text, &err)) {
		refused(l, &err);
		return;
	}
	edit_add(&l->file.model, l->file.section, -1, *text ? text : next);
	added(l, l->file.section);
}

static void
kinds_show(struct linear *l)
{
	for (size_t i = 0; edit_kind(&l->file.model, i); i++)
		printf("  %zu  %s\n", i + 1, _(edit_kind(&l->file.model, i)->title));
	linear_prompt("[<]:");
}

static void
kinds_answer(struct linear *l, const char *text)
{
	static const struct page name = { name_show, name_answer };
	static const struct page type = { type_show, type_answer };
	size_t n = linear_number(text, 99);
	const struct edit_kind *kind = n ? edit_kind(&l->file.model, n - 1) : NULL;
	if (!*text) {
		page_back(l);
	} else if (!kind) {
		linear_refuse(l);
	} else if (kind->bmc && !*node_without_fence(&l->file.model)) {
		linear_say(_("Every hypervisor has a fence device already."));
		page_show(l);
	} else {
		l->file.section = kind->section;
		bmc_settings_get(&l->file.model, NULL, &l->file.bmc);
		page_replace(l, kind->bmc ? &type : &name);
	}
}

const struct page linear_section_add = { kinds_show, kinds_answer };

/* ---- deleting ---- */

static void
delete_show(struct linear *l)
{
	CLEAN_STR text = STR_INIT(LINE_MAX_BYTES);
	enum section s = l->file.section;
	str_addf(&text, _("Delete [%s %s]?"), section_names[s],
		 section_title(s, section_at(&l->file.model, s, l->file.index)));
	str_addc(&text, '\n');
	edit_remove_preview(&l->file.model, s, l->file.index, &text);
	linear_say(str_text(&text));
	linear_prompt(_("yes or no [no]:"));
}

static void
delete_answer(struct linear *l, const char *text)
{
	CLEAN_STR told = STR_INIT(LINE_MAX_BYTES);
	if (*text && notation_agrees(text)) {
		edit_remove(&l->file.model, l->file.section, l->file.index, &told);
		linear_file_edited(l);
	}
	page_back(l);
}

const struct page linear_section_delete = { delete_show, delete_answer };
