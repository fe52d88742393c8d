/* A cluster file in sentences: made out of an example, its sections and settings one by one, with the
 * mistakes that it has. */
#include "screens/linear/priv.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/model/edit.h"
#include "engine/model/typed.h"
#include "engine/view/wording.h"
#include "wizard/change.h"
#include "wizard/examples.h"

void
linear_file_close(struct linear *l)
{
	if (l->file.open)
		model_done(&l->file.model);
	free(l->file.path);
	example_copy_free(l->file.copy);
	memset(&l->file, 0, sizeof l->file);
}

void
linear_file_edited(struct linear *l)
{
	l->file.edited = true;
	l->file.warned = false;
}

void
linear_mistake(void *linear, int line, const struct err *err)
{
	struct linear *l = linear;
	l->file.wrong = true;
	if (line)
		printf(_("line %d: "), line);
	linear_say(err->what);
	if (err->hint[0])
		linear_say(err->hint);
}

static void
file_open(struct linear *l, const char *path, note_fn note)
{
	char *kept = xstrdup(path);
	/* only a file that is read again has note() */
	struct example_copy *copy = note ? l->file.copy : NULL;
	if (copy)
		l->file.copy = NULL;
	linear_file_close(l);
	l->file.copy = copy;
	l->file.path = kept;
	l->file.open = true;
	model_init(&l->file.model);
	l->w.setup.sv->inventory_read(&l->file.model, l->file.path, note, l);
}

static void *
object(struct linear *l)
{
	return section_at(&l->file.model, l->file.section, l->file.index);
}

/* ---- one setting ---- */

static void
value_add(struct linear *l, const struct field *f, struct str *out)
{
	CLEAN_STR lines = STR_INIT(LINE_MAX_BYTES);
	field_show(f, &l->file.model, object(l), &lines);
	for (const char *c = str_text(&lines); *c; c++)
		if (*c != '\n')
			str_addc(out, *c);
		else if (c[1])
			str_add(out, "; ");
}

static void
value_show(struct linear *l)
{
	CLEAN_STR value = STR_INIT(LINE_MAX_BYTES), prompt = STR_INIT(LINE_MAX_BYTES);
	struct offers offers = { 0 };
	linear_say(_(l->file.field->help));
	field_offers(l->file.field, &l->file.model, &offers);
	for (const struct offer *o = offers.at; o < offers.at + offers.n; o++)
		if (*o->value && str_starts(o->label, o->value))
			printf("  %s\n", o->label);
		else if (*o->value)
			printf("  %s\n", o->value);
	offers_done(&offers);
	if (!l->file.field->required && !l->file.field->prefix)
		linear_say(_("Enter alone keeps the value; - clears it."));
	value_add(l, l->file.field, &value);
	str_addf(&prompt, "%s [%s]:", _(l->file.field->label), str_text(&value));
	linear_prompt(str_text(&prompt));
}

/* A NIC is typed as it stands in the file, one at a time: "eth1 = enterprise …". */
static int
value_set(struct linear *l, const char *text, struct err *err)
{
	CLEAN_STR told = STR_INIT(LINE_MAX_BYTES);
	if (l->file.field->prefix)
		return typed_item_set(l->file.field, object(l), text, err);
	int code = edit_set(&l->file.model, l->file.field, object(l), strcmp(text, "-") ? text : "",
			    &told, err);
	if (told.len)
		linear_say(str_text(&told));
	return code;
}

static void
value_answer(struct linear *l, const char *text)
{
	struct err err = { 0 };
	if (*text && value_set(l, text, &err)) {
		linear_say(err.what);
		if (err.hint[0])
			linear_say(err.hint);
		page_show(l);
		return;
	}
	if (*text) {
		model_mended(&l->file.model, l->file.field, section_title(l->file.section, object(l)));
		linear_file_edited(l);
	}
	page_back(l);
}

/* ---- a section ---- */

static const struct field *
field_at(struct linear *l, size_t n)
{
	for (const struct field *f = fields; f < fields + nfields; f++)
		if (f->section == l->file.section && !f->title &&
		    (!f->when || f->when(&l->file.model, object(l))) && !--n)
			return f;
	return NULL;
}

static const struct field *
field_named(struct linear *l, const char *key)
{
	const struct field *f;

	for (size_t n = 1; (f = field_at(l, n)); n++)
		if (!strcmp(f->key, key))
			break;
	return f;
}

static void
section_show(struct linear *l)
{
	const struct field *f;
	for (size_t n = 1; (f = field_at(l, n)); n++) {
		CLEAN_STR value = STR_INIT(LINE_MAX_BYTES), line = STR_INIT(LINE_MAX_BYTES);
		const char *unused = field_unused(f, &l->file.model, object(l));
		value_add(l, f, &value);
		str_addf(&line, "%zu  %s: %s", n, _(f->label), str_text(&value));
		if (field_unit(f))
			str_addf(&line, " %s", field_unit(f));
		if (unused)
			str_addf(&line, "%s(%s)", value.len ? " " : "", unused);
		linear_say(str_text(&line));
	}
	linear_say(_("A number changes a setting; Enter alone goes back to the sections."));
	linear_prompt("[<]:");
}

static void
section_answer(struct linear *l, const char *text)
{
	static const struct page page = { value_show, value_answer };
	size_t n = linear_number(text, nfields);
	l->file.field = n ? field_at(l, n) : field_named(l, text);
	if (l->file.field)
		page_push(l, &page);
	else if (!*text)
		page_back(l);
	else
		linear_refuse(l);
}

const struct page linear_section = { section_show, section_answer };

/* ---- the file ---- */

static bool
part_at(struct linear *l, size_t n)
{
	for (l->file.section = 0; l->file.section < SECTION__COUNT; l->file.section++) {
		size_t count = section_count(&l->file.model, l->file.section);
		l->file.index = n - 1;
		if (n <= count)
			return true;
		n -= count;
	}
	return false;
}

/* By its number or its id. */
static bool
part_choose(struct linear *l, const char *text)
{
	for (size_t n = 1; part_at(l, n); n++) {
		CLEAN_STR id = STR_INIT(LINE_MAX_BYTES);

		section_id_add(&id, l->file.section, section_title(l->file.section, object(l)));
		if (linear_number(text, n) == n || !strcmp(str_text(&id), text))
			return true;
	}
	return false;
}

static void
file_show(struct linear *l)
{
	linear_say(l->file.path);
	for (size_t n = 1; part_at(l, n); n++)
		printf("  %zu  %s%s%s\n", n, section_names[l->file.section], section_is_named(l->file.section) ? " " : "",
		       section_title(l->file.section, object(l)));
	for (size_t i = 0; i < l->file.model.vms.n; i++)
		if (example_vm_is_dropped(l->file.copy, &l->file.model, &l->file.model.vms.at[i]))
			printf(_("The example's VM %s is saved only if you change it.\n"),
			       l->file.model.vms.at[i].name);
	linear_say(_("a adds a section; d NUMBER deletes one."));
	linear_say(_("A number opens a section; w saves the file and opens it, < goes back without saving."));
	linear_prompt("[w]:");
}

/* What was changed here, laid over what another program has written meanwhile. */
static void
file_merge(struct linear *l)
{
	CLEAN_STR conflicts = STR_INIT(LINE_MAX_BYTES);
	struct err err = { 0 };
	l->file.wrong = false;
	if (l->w.setup.sv->inventory_merge(&l->file.model, l->file.path, linear_mistake, l, &conflicts, &err))
		wizard_error(&l->w, &err);
	else if (conflicts.len)
		linear_say(str_text(&conflicts));
	page_show(l);
}

static void
file_write_and_open(struct linear *l)
{
	struct err err = { 0 };
	CLEANUP(freep) char *path = xstrdup(l->file.path);
	if (example_save(l->w.setup.sv, l->file.copy, &l->file.model, path, &err)) {
		wizard_error(&l->w, &err);
		if (err.code == -ESTALE)
			linear_say(_("m merges your changes into the current file; r reloads the file and discards them."));
		page_show(l);
		return;
	}
	file_open(l, path, linear_mistake);
	if (l->file.wrong) {
		page_show(l);
		return;
	}
	for (size_t i = 0; i < l->file.model.remarks.n; i++) {
		const struct err *remark = &l->file.model.remarks.at[i].err;
		CLEANUP(freep) char *line = xasprintf(_("Warning: %s"), remark->what);
		linear_say(line);
		if (remark->hint[0])
			linear_say(remark->hint);
	}
	linear_file_close(l);
	if (l->edits_open && linear_cockpit_return(l)) {
		change_begin(&l->w, "", "");
		return;
	}
	if (l->edits_open) {
		l->depth = 1; /* the first page */
		linear_open(l, path, l->w.ws.world);
		return;
	}
	l->depth--;
	linear_world(l, path);
}

static void
file_reload(struct linear *l)
{
	CLEANUP(freep) char *path = xstrdup(l->file.path);
	file_open(l, path, linear_mistake);
	page_show(l);
}

static void
file_answer(struct linear *l, const char *text)
{
	if (!*text || !strcmp(text, "w"))
		file_write_and_open(l);
	else if (!strcmp(text, "m"))
		file_merge(l);
	else if (!strcmp(text, "r"))
		file_reload(l);
	else if (!strcmp(text, "a"))
		page_push(l, &linear_section_add);
	else if (str_starts(text, "d ") && part_choose(l, text + 2) &&
		 section_is_named(l->file.section))
		page_push(l, &linear_section_delete);
	else if (part_choose(l, text))
		page_push(l, &linear_section);
	else
		linear_refuse(l);
}

bool
linear_file_keeps(struct linear *l, const char *text)
{
	bool out = !strcmp(text, "q") ||
		   (!strcmp(text, "<") && l->stack[l->depth - 1].answer == file_answer);
	if (!out || !l->file.open || !l->file.edited || l->file.warned)
		return false;
	l->file.warned = true;
	linear_say(_("You have unsaved changes. Type w to save them, or repeat your answer to discard them."));
	return true;
}

void
linear_settings(struct linear *l, const char *path)
{
	static const struct page page = { file_show, file_answer };
	file_open(l, path, NULL);
	l->edits_open = false;
	page_push(l, &page);
}

void
linear_settings_at(struct linear *l, enum section section, const char *name)
{
	static const struct page page = { file_show, file_answer };
	struct err err = { 0 };

	if (example_is_built_in(l->w.ws.path, &err)) {
		wizard_error(&l->w, &err);
		page_show(l);
		return;
	}
	file_open(l, l->w.ws.path, NULL);
	l->file.section = section;
	l->file.index = 0;
	for (size_t i = 0; name && i < section_count(&l->file.model, section); i++)
		if (!strcmp(section_title(section, section_at(&l->file.model, section, i)), name))
			l->file.index = i;
	l->edits_open = true;
	if (!section_count(&l->file.model, section)) {
		page_push(l, &page);
		return;
	}
	l->stack[l->depth++] = page;
	page_push(l, &linear_section);
}

/* ---- a new one ---- */

static void
path_show(struct linear *l)
{
	(void)l;
	linear_say(_("The example is copied with its comments. You edit the settings next."));
	linear_prompt(_("Path of the new file [cluster.ini]:"));
}

static void
path_answer(struct linear *l, const char *text)
{
	struct err err = { 0 };
	CLEANUP(freep) char *path = xstrdup(*text ? text : "cluster.ini");
	struct example_copy *copy = example_path_check(path, &err) ? NULL
				    : example_copy(l->w.setup.sv, l->file.example, path, &err);
	if (!copy) {
		wizard_error(&l->w, &err);
		page_show(l);
		return;
	}
	l->depth -= 2;
	linear_settings(l, path);
	l->file.copy = copy;
}

static void
new_show(struct linear *l)
{
	(void)l;
	linear_say(_("Start from the example that best matches your machines."));
	for (size_t i = 0; example_title(i); i++)
		printf("  %zu  %s\n", i + 1, example_title(i));
	linear_prompt("[1]:");
}

static void
new_answer(struct linear *l, const char *text)
{
	static const struct page page = { path_show, path_answer };
	size_t n = linear_number(*text ? text : "1", 99);
	if (!n || !example_title(n - 1)) {
		linear_refuse(l);
		return;
	}
	l->file.example = n - 1;
	page_push(l, &page);
}

const struct page linear_new = { new_show, new_answer };
