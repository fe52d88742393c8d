/* Writes the model back into the cluster file: what was changed since it was read, line by line. What
 * the reader did not understand is nothing that a form could have changed, so it stays. */
#include "backends/file/inventory.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/file/ini.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "base/vec.h"

enum { TEXT_MAX = INI_FILE_MAX };

/* A line of the file without its '\n'. Bytes are counted: anything may stand in a line. */
struct row {
	const char *s; /* of the text that was read, or `own`; NULL = dropped */
	size_t n;
	char *own;
	char *added; /* lines to follow it, or NULL */
};

/* A key or a section's header that was read into the model. */
struct written {
	enum section section;
	char name[NAME_SIZE];
	char key[INI_KEY_MAX + 1]; /* "" = the header */
	int line, last;            /* with the lines that continue it */
};

struct rewrite {
	const struct model *m;
	struct model base; /* what the text said before */
	const char *eol;   /* of lines that are added */
	bool open_end;     /* the file's last line has no newline */
	VEC(struct row) rows; /* [0] is in front of the file: there is always a place to add text */
	VEC(struct written) written;
	bool known;        /* the section at hand is in the base */
	enum section section;
	char name[NAME_SIZE];
	int fresh;         /* the row after which a new section is made; 0 = none is */
};

static void
rewrite_done(struct rewrite *w)
{
	struct row *row;

	vec_each(row, &w->rows) {
		free(row->own);
		free(row->added);
	}
	vec_free(&w->rows);
	vec_free(&w->written);
	model_done(&w->base);
}

/* ---- what stands where ---------------------------------------------------------------- */

static void
take_lines(struct rewrite *w, const char *text, size_t n)
{
	const char *end = text + n;

	w->eol = "\n";
	vec_push(&w->rows, (struct row){ 0 });
	while (text < end) {
		const char *newline = memchr(text, '\n', (size_t)(end - text));
		size_t len = (size_t)((newline ? newline : end) - text);

		if (newline && len && text[len - 1] == '\r')
			w->eol = "\r\n";
		vec_push(&w->rows, ((struct row){ .s = text, .n = len }));
		w->open_end = !newline;
		text += len + (newline != NULL);
	}
}

static void
written_add(struct rewrite *w, const char *key, int line, int last)
{
	struct written *one = vec_add(&w->written);

	one->section = w->section;
	str_put(one->name, sizeof one->name, w->name);
	str_put(one->key, sizeof one->key, key);
	one->line = line;
	one->last = last;
}

/* Sections that were refused are none of ours. */
static bool
take_section(void *ctx, const char *word, const char *name, int line)
{
	struct rewrite *w = ctx;
	int s = 0;

	while (s < SECTION__COUNT && strcmp(section_names[s], word) != 0)
		s++;
	if (s == SECTION__COUNT || model_line(&w->base, (enum section)s, name, "") != line)
		return false;
	w->section = (enum section)s;
	str_put(w->name, sizeof w->name, name);
	written_add(w, "", line, line);
	return true;
}

static void
take_key(void *ctx, const struct ini_entry *e)
{
	struct rewrite *w = ctx;
	CLEAN_STR value = STR_INIT(INI_VALUE_MAX);
	int stray = entry_join(e, &value);

	written_add(w, e->key, e->line, stray ? stray - 1 : e->last);
}

static void
ignore_note(void *ctx, int line, const struct err *err)
{
	(void)ctx;
	(void)line;
	(void)err;
}

static const struct written *
written_find(const struct rewrite *w, enum section s, const char *name, const char *key)
{
	const struct written *one;

	vec_each(one, &w->written)
		if (one->section == s && !strcmp(one->name, name) && !strcmp(one->key, key))
			return one;
	return NULL;
}

static bool
row_is_text(const struct row *row)
{
	return row->s && row->n && row->s[0] != '#' && row->s[0] != ';' &&
	       strspn(row->s, " \t\r") < row->n;
}

/* The last line of a section that is neither blank nor a comment: also what was not understood there
 * keeps its place. */
static int
section_end(const struct rewrite *w, int header)
{
	int line = header;

	for (int i = header + 1; i < (int)w->rows.n; i++) {
		const struct row *row = &w->rows.at[i];

		if (row->s && row->n && row->s[0] == '[')
			break;
		if (row_is_text(row))
			line = i;
	}
	return line;
}

/* ---- changes -------------------------------------------------------------------------- */

static void
rows_drop(struct rewrite *w, int line, int last)
{
	for (; line <= last; line++)
		w->rows.at[line].s = NULL;
}

static void
row_replace(struct row *row, struct str *text)
{
	free(row->own);
	row->n = text->len;
	row->s = row->own = str_steal(text);
}

static void
text_add_after(struct rewrite *w, int line, const char *text)
{
	char *before = w->rows.at[line].added;

	w->rows.at[line].added = xasprintf("%s%s%s", before ? before : "", text, w->eol);
	free(before);
}

/* A new value on the key's own line: what stands before it, blanks included, stays. */
static void
value_replace(struct rewrite *w, const struct written *one, const char *value)
{
	struct row *row = &w->rows.at[one->line];
	const char *equals = memchr(row->s, '=', row->n);
	size_t n = (size_t)(equals - row->s) + 1, from = n;
	bool cr = row->s[row->n - 1] == '\r';
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	while (n < row->n && (row->s[n] == ' ' || row->s[n] == '\t'))
		n++;
	rows_drop(w, one->line + 1, one->last);
	str_addn(&text, row->s, n);
	str_addf(&text, "%s%s%s", n == from && n + cr == row->n ? " " : "", value, cr ? "\r" : "");
	row_replace(row, &text);
}

static void
setting_put(struct rewrite *w, enum section s, const char *name, const char *key,
	    const char *value, bool unsaid)
{
	const struct written *one = written_find(w, s, name, key);
	const struct written *header = written_find(w, s, name, "");
	char *line;

	/* The new list has the address that the reader has folded into it. */
	if (s == SECTION_TARGET && !strcmp(key, "portal"))
		setting_put(w, s, name, "portal2", "", true);
	if (one && unsaid)
		rows_drop(w, one->line, one->last);
	else if (one)
		value_replace(w, one, value);
	if (one || unsaid || !*value)
		return;
	line = xasprintf("%s = %s", key, value);
	text_add_after(w, w->fresh ? w->fresh : section_end(w, header->line), line);
	free(line);
}

/* What was refused stands in the file until another value was given. */
static bool
was_mended(const struct rewrite *w, enum section s, const char *name, const char *key)
{
	return model_refused(&w->base, s, name, key) && !model_refused(w->m, s, name, key);
}

static void
items_put(struct rewrite *w, const struct field *f, const void *object, const void *before)
{
	const char *name = section_title(f->section, object), *item;
	const struct written *one;

	for (size_t i = 0; (item = field_item_name(f, object, i)); i++) {
		CLEANUP(freep) char *key = xasprintf("%s%s", f->prefix, item);
		CLEAN_STR text = STR_INIT(INI_VALUE_MAX);

		field_item_get(f, object, item, &text);
		if (!field_item_equal(f, object, before, item))
			setting_put(w, f->section, name, key, str_text(&text), false);
	}
	vec_each(one, &w->written) {
		if (one->section != f->section || strcmp(one->name, name) != 0 ||
		    field_in(f->section, one->key) != f || !str_starts(one->key, f->prefix))
			continue;
		item = one->key + strlen(f->prefix);
		if (field_item_equal(f, object, NULL, item) &&
		    (!field_item_equal(f, before, NULL, item) || was_mended(w, f->section, name, one->key)))
			rows_drop(w, one->line, one->last);
	}
}

static bool
is_required(const struct model *m, const struct field *f, const void *object)
{
	return f->unless_attached ? field_is_required(f, m, object) : f->required;
}

/* The default memory is the demo guest's. Any other VM gets a warning without that line. */
static bool
needs_line(const struct model *m, const struct field *f, const void *object)
{
	return is_required(m, f, object) ||
	       (f->section == SECTION_VM && !strcmp(f->key, "memory") && !vm_is_demo(object));
}

/* before: the object as it was read, NULL = it was not there. */
static void
field_put_changed(struct rewrite *w, const struct field *f, const void *object, const void *before)
{
	const char *name = section_title(f->section, object);
	const char *fallback = field_fallback(f, w->m);
	bool there = written_find(w, f->section, name, f->key) != NULL;
	bool due = is_required(w->m, f, object) ||
		   (before && needs_line(w->m, f, object) && !needs_line(w->m, f, before));
	CLEAN_STR value = STR_INIT(INI_VALUE_MAX);

	field_get(f, object, &value);
	if (f->unless_attached && !due && !strcmp(str_text(&value), "0"))
		str_clear(&value); /* an attached LUN needs no number */
	/* what is unsaid has to mean the same as before; a required one is said */
	if (before && field_equal(f, object, before) && !was_mended(w, f->section, name, f->key) &&
	    (there || (!due && !strcmp(fallback, field_fallback(f, &w->base)))))
		return;
	setting_put(w, f->section, name, f->key, str_text(&value),
		    !needs_line(w->m, f, object) && !strcmp(str_text(&value), fallback));
}

static void
object_put(struct rewrite *w, enum section s, const void *object)
{
	const char *name = section_title(s, object);
	const void *before = w->fresh ? NULL : field_object(&w->base, s, name);

	for (size_t i = 0; i < nfields; i++) {
		const struct field *f = &fields[i];

		if (f->section != s || f->title || (w->m->overlaid && str_starts(f->key, "ssh.")))
			continue;
		if (f->prefix)
			items_put(w, f, object, before);
		else
			field_put_changed(w, f, object, before);
	}
}

/* ---- sections ------------------------------------------------------------------------- */

static bool
object_has_settings(const struct rewrite *w, enum section s, const void *object)
{
	for (size_t i = 0; i < nfields; i++) {
		CLEAN_STR value = STR_INIT(INI_VALUE_MAX);

		if (fields[i].section != s)
			continue;
		field_get(&fields[i], object, &value);
		if (strcmp(str_text(&value), field_fallback(&fields[i], w->m)) != 0)
			return true;
	}
	return false;
}

/* The header of a new section, after the last one of its kind, else at the end of the file. */
static void
section_begin(struct rewrite *w, enum section s, const char *name)
{
	const struct written *one;
	CLEAN_STR header = STR_INIT(NAME_SIZE + 32);

	w->fresh = 0;
	vec_each(one, &w->written)
		if (one->section == s && !one->key[0] && one->line > w->fresh)
			w->fresh = one->line;
	w->fresh = w->fresh ? section_end(w, w->fresh) : (int)w->rows.n - 1;
	str_addf(&header, name[0] ? "[%s %s]" : "[%s]", section_names[s], name);
	text_add_after(w, w->fresh, "");
	text_add_after(w, w->fresh, str_text(&header));
}

static bool
row_is_comment(const struct row *row)
{
	return row->s && row->n && (row->s[0] == '#' || row->s[0] == ';');
}

/* Drops the comments among a section's settings, and the paragraph that leads up to its header.
 * Returns the first line of it all. */
static int
comments_drop(struct rewrite *w, int header, int end)
{
	int first = header;

	while (row_is_comment(&w->rows.at[first - 1]))
		first--;
	if (!w->rows.at[first - 1].s || row_is_text(&w->rows.at[first - 1]))
		first = header;
	for (int i = first; i < end; i++)
		if (row_is_comment(&w->rows.at[i]))
			rows_drop(w, i, i);
	return first;
}

/* Comments stay, except for a VM's. What was not understood becomes one: left as it is it would go
 * over to the section above. */
static void
section_drop(struct rewrite *w, const struct written *header)
{
	int end = section_end(w, header->line);
	int first = header->section == SECTION_VM ? comments_drop(w, header->line, end)
						  : header->line;
	const struct row *above = &w->rows.at[first - 1];
	const struct written *one;

	vec_each(one, &w->written)
		if (one->section == header->section && !strcmp(one->name, header->name))
			rows_drop(w, one->line, one->last);
	for (int i = header->line; i <= end; i++) {
		CLEAN_STR comment = STR_INIT(TEXT_MAX);

		if (!row_is_text(&w->rows.at[i]))
			continue;
		str_add(&comment, "# ");
		str_addn(&comment, w->rows.at[i].s, w->rows.at[i].n);
		row_replace(&w->rows.at[i], &comment);
	}
	if (above->s && strspn(above->s, "\r") == above->n)
		rows_drop(w, first - 1, first - 1);
}

/* A node under a new name still has the line of its header. Its section stays where it is, with
 * its comments, since the order of the nodes has a meaning. */
static void
node_rename(struct rewrite *w, const struct node *n)
{
	struct node *old;
	struct written *one;
	CLEAN_STR header = STR_INIT(TEXT_MAX);

	vec_each(old, &w->base.nodes) {
		if (old->line != n->line || model_node(w->m, old->name))
			continue;
		struct row *row = &w->rows.at[old->line];
		const char *close = memchr(row->s, ']', row->n);

		if (!close)
			return;
		str_addf(&header, "[%s %s", section_names[SECTION_NODE], n->name);
		str_addn(&header, close, row->n - (size_t)(close - row->s));
		row_replace(row, &header);
		vec_each(one, &w->written)
			if (one->section == SECTION_NODE && !strcmp(one->name, old->name))
				str_put(one->name, sizeof one->name, n->name);
		str_put(old->name, sizeof old->name, n->name);
		return;
	}
}

/* What the file has is changed before anything is added, for additions go by the place of what
 * stands there. */
static void
rewrite_apply(struct rewrite *w)
{
	const struct written *one;
	const struct node *n;

	vec_each(n, &w->m->nodes)
		if (n->line && !model_node(&w->base, n->name))
			node_rename(w, n);
	vec_each(one, &w->written)
		if (!one->key[0] && !field_object((struct model *)w->m, one->section, one->name))
			section_drop(w, one);
	for (int fresh = 0; fresh <= 1; fresh++)
		for (enum section s = 0; s < SECTION__COUNT; s++)
			for (size_t i = 0; i < section_count(w->m, s); i++) {
				const void *object = section_at(w->m, s, i);
				const char *name = section_title(s, object);

				if (!fresh == !written_find(w, s, name, "") ||
				    (fresh && !object_has_settings(w, s, object)))
					continue;
				if (fresh)
					section_begin(w, s, name);
				object_put(w, s, object);
			}
}

static void
rewrite_print(const struct rewrite *w, struct str *out)
{
	for (size_t i = 0; i < w->rows.n; i++) {
		const struct row *row = &w->rows.at[i];
		bool open = w->open_end && i + 1 == w->rows.n;

		if (row->s) {
			bool cr = row->n && row->s[row->n - 1] == '\r';

			str_addn(out, row->s, row->n);
			str_add(out, !open || (cr && row->added) ? "\n" : row->added ? w->eol : "");
		}
		if (row->added)
			str_add(out, row->added);
	}
}

/* ---- proof that the new text says what the model says --------------------------------- */

static int
compare_object(const struct model *m, const struct model *back, enum section s, const void *object,
	       struct err *err)
{
	const char *name = section_title(s, object);
	const void *other = field_object((struct model *)back, s, name);

	for (size_t i = 0; i < nfields; i++) {
		if (fields[i].section != s || (m->overlaid && str_starts(fields[i].key, "ssh.")))
			continue;
		if (other && field_equal(&fields[i], object, other))
			continue;
		err_set(err, -EIO,
			_("'%s' of [%s %s] cannot be saved: it would be read back differently"),
			fields[i].key, section_names[s], name);
		err_hint(err, _("Retype the value, or fix the errors in the cluster file first."));
		return -EIO;
	}
	return 0;
}

static void
first_error_keep(void *ctx, int line, const struct err *err)
{
	struct err *first = ctx;

	(void)line;
	if (!first->code)
		*first = *err;
}

static int
compare_text(const struct model *m, const struct str *text, bool draft, struct err *err)
{
	struct err first = { 0 };
	struct model back;
	int code = 0;

	model_init(&back);
	if (inventory_scan(&back, str_text(text), text->len, first_error_keep, &first) && !draft) {
		code = err_set(err, E_INPUT, _("the cluster file would no longer load: %s"),
			       first.what);
		err_hint(err, "%s", first.hint);
	}
	for (enum section s = 0; s < SECTION__COUNT && !code; s++)
		for (size_t i = 0; i < section_count(m, s) && !code; i++)
			code = compare_object(m, &back, s, section_at(m, s, i), err);
	model_done(&back);
	return code;
}

static int
rewrite_text(const struct model *m, const struct str *old, struct str *out, struct err *err)
{
	static const struct ini_sink sink = { take_section, take_key };
	struct rewrite w = { .m = m };

	model_init(&w.base);
	inventory_scan(&w.base, str_text(old), old->len, NULL, NULL);
	take_lines(&w, str_text(old), old->len);
	cluster_scan(str_text(old), old->len, &sink, ignore_note, &w);
	rewrite_apply(&w);
	rewrite_print(&w, out);
	rewrite_done(&w);
	if (out->cut)
		return err_set(err, -EFBIG, _("the cluster file would be larger than %d bytes"),
			       TEXT_MAX);
	return 0;
}

/* ---- the file ------------------------------------------------------------------------- */

/* The text to be changed: the file's, which must be what was read, or this where there is no file. */
static int
old_text(const struct model *m, const char *path, struct str *old, struct err *err)
{
	struct stat st;
	int code;

	if (stat(path, &st) < 0 && errno == ENOENT) {
		if (m->source)
			str_addn(old, m->source, m->source_len);
		else
			str_addf(old, "# %s\n", _("A cluster file: see bascule-cluster-file(5)."));
	} else {
		code = file_read(path, old, err);
		if (code)
			return code;
		if (m->source && (m->source_len != old->len ||
				  memcmp(m->source, str_text(old), old->len) != 0)) {
			err_set(err, -ESTALE,
				_("another program has changed '%s' since it was opened"),
				path);
			err_hint(err,
				 _("Nothing was written. Open the file again to see its current contents."));
			return -ESTALE;
		}
	}
	return ini_refuse_file(path, old, err);
}

static int
file_rewrite(struct model *m, const char *path, bool draft, struct err *err)
{
	CLEAN_STR old = STR_INIT(TEXT_MAX);
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	int code = old_text(m, path, &old, err);

	if (!code)
		code = rewrite_text(m, &old, &text, err);
	if (!code)
		code = compare_text(m, &text, draft, err);
	/* a file that says it already is left alone, its time too */
	if (!code && (access(path, F_OK) < 0 || text.len != old.len ||
		      memcmp(str_text(&text), str_text(&old), old.len) != 0))
		code = file_write(path, str_text(&text), text.len, 0644, err);
	if (!code)
		model_set_source(m, str_text(&text), text.len);
	return code;
}

int
inventory_write(struct model *m, const char *path, struct err *err)
{
	return file_rewrite(m, path, false, err);
}

int
inventory_write_draft(struct model *m, const char *path, struct err *err)
{
	return file_rewrite(m, path, true, err);
}
