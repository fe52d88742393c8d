/* Reads the cluster file and the lab's overlay into the model, by the field table. */
#include "backends/file/inventory.h"

#include <stdio.h>
#include <string.h>

#include "backends/file/ini.h"
#include "backends/file/spelling.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "base/vec.h"
#include "engine/model/notation.h"
#include "engine/model/target.h"
#include "engine/model/warnings.h"

enum { MISTAKES_MAX = 200 };

struct inventory_mistake {
	int line;
	struct err err;
	size_t repeats; /* further lines that cannot be read for the same cause */
};

struct reading {
	struct model *m;
	VEC(struct inventory_mistake) mistakes;
	size_t left_out; /* mistakes beyond MISTAKES_MAX */
	bool refused;    /* a whole section was: names that miss it are no mistakes */
	enum section section;
	int line;        /* of its header; 0 = none is open */
	size_t first;    /* of the section's mentions */
	bool unreadable; /* a line could not be read */
	char portal2[INI_VALUE_MAX]; /* of the open section */
};

static void
reading_note(void *ctx, int line, const struct err *err)
{
	struct reading *r = ctx;

	if (r->mistakes.n == MISTAKES_MAX)
		r->left_out++;
	else
		vec_push(&r->mistakes, ((struct inventory_mistake){ line, *err, 0 }));
}

/* What such a line was meant to say is unknown, so nothing after it is reported as missing. */
static void
unreadable_note(void *ctx, int line, const struct err *err)
{
	struct reading *r = ctx;
	struct inventory_mistake *one;

	if (err->flaw == FLAW_DUPLICATE) {
		reading_note(r, line, err);
		return;
	}
	r->unreadable = true;
	vec_each(one, &r->mistakes)
		if (!strcmp(one->err.what, err->what) && !strcmp(one->err.hint, err->hint)) {
			one->repeats++;
			return;
		}
	reading_note(r, line, err);
}

static void *
reading_object(struct reading *r)
{
	size_t n = section_count(r->m, r->section);

	return section_at(r->m, r->section, n - 1);
}

static void
reading_mention(struct reading *r, const char *key, int line)
{
	struct mention *said = vec_add(&r->m->mentions);

	said->section = (int)r->section;
	str_put(said->name, sizeof said->name, section_title(r->section, reading_object(r)));
	str_put(said->key, sizeof said->key, key);
	said->line = line;
}

/* What could not be taken is not lost when the file is written again. */
static void
reading_refuse(struct reading *r, const struct ini_entry *e)
{
	struct refused *one = vec_add(&r->m->refused);
	CLEAN_STR value = STR_INIT(INI_VALUE_MAX);

	one->section = (int)r->section;
	str_put(one->name, sizeof one->name, section_title(r->section, reading_object(r)));
	str_put(one->key, sizeof one->key, e->key);
	entry_join(e, &value);
	str_put(one->text, sizeof one->text, str_text(&value));
}

static bool
reading_mentioned(const struct reading *r, const char *key)
{
	for (size_t i = r->first; i < r->m->mentions.n; i++)
		if (strcmp(r->m->mentions.at[i].key, key) == 0)
			return true;
	return false;
}

/* portal2 is one more address in portal, wherever in the section it stands. */
static void
portal2_fold(struct reading *r)
{
	const struct field *f = field_in(SECTION_TARGET, "portal");
	CLEAN_STR list = STR_INIT(2 * INI_VALUE_MAX);
	struct target *t = reading_object(r);
	struct err err = { 0 };

	field_get(f, t, &list);
	str_addf(&list, "%s%s", list.len ? " " : "", r->portal2);
	*r->portal2 = '\0';
	if (!field_set(f, r->m, t, str_text(&list), &err))
		return;
	err_prefix(&err, "%s", "portal2");
	reading_note(r, model_line(r->m, SECTION_TARGET, t->name, "portal2"), &err);
}

/* The section at hand is complete: what it lacks. */
static void
reading_close(struct reading *r)
{
	struct err err = { 0 };

	if (*r->portal2)
		portal2_fold(r);
	for (size_t i = 0; r->line && !r->unreadable && i < nfields; i++) {
		const struct field *f = &fields[i];

		if (f->section != r->section || f->title || reading_mentioned(r, f->key) ||
		    !field_is_required(f, r->m, reading_object(r)))
			continue;
		err_missing_key(&err, f->key, _(f->help));
		reading_note(r, r->line, &err);
	}
	r->line = 0;
}

static void
object_set_line(enum section s, void *object, int line)
{
	switch (s) {
	case SECTION_NODE: ((struct node *)object)->line = line; break;
	case SECTION_TARGET: ((struct target *)object)->line = line; break;
	case SECTION_LUN: ((struct lun *)object)->line = line; break;
	case SECTION_VM: ((struct vm *)object)->line = line; break;
	default: break;
	}
}

static int
section_find(const char *word)
{
	for (int s = 0; s < SECTION__COUNT; s++)
		if (strcmp(section_names[s], word) == 0)
			return s;
	return -1;
}

static int
section_reject(struct err *err, const char *word)
{
	const char *words[SECTION__COUNT + 1] = { NULL };
	const char *near;

	memcpy(words, section_names, sizeof section_names);
	near = ini_suggest(word, words);
	err_set(err, E_INPUT, _("unknown section '%s'"), word);
	if (near)
		err_suggest(err, word, near);
	else
		err_hint(
			err,
			_("The manual page lists the sections: man bascule-cluster-file."));
	return E_INPUT;
}

/* The name in a header passes the same checks as anywhere else. */
static int
section_check_name(struct reading *r, enum section s, const char *name, struct err *err)
{
	union named_object scratch = { 0 };

	if (!section_is_named(s) && name[0]) {
		err_set(err, E_INPUT, _("section [%s] does not take a name"), section_names[s]);
		err_hint(err, _("Write it as [%s]."), section_names[s]);
		return E_INPUT;
	}
	if (section_is_named(s) && !name[0]) {
		err_set(err, E_INPUT, _("section [%s] needs a name"), section_names[s]);
		err_hint(err, _("Write it as [%s NAME]."), section_names[s]);
		return E_INPUT;
	}
	return name[0] ? field_set(field_in(s, "name"), r->m, &scratch, name, err) : 0;
}

static bool
reading_section(void *ctx, const char *word, const char *name, int line)
{
	struct reading *r = ctx;
	struct err err = { 0 };
	int s = section_find(word);

	reading_close(r);
	if (s < 0 ? section_reject(&err, word)
		  : section_check_name(r, (enum section)s, name, &err)) {
		reading_note(r, line, &err);
		r->refused = true;
		return false;
	}
	r->section = (enum section)s;
	r->line = line;
	r->first = r->m->mentions.n;
	if (section_is_named(r->section))
		section_add(r->m, r->section, name);
	object_set_line(r->section, reading_object(r), line);
	reading_mention(r, "", line);
	return true;
}

static int
key_reject(enum section s, const char *key, struct err *err)
{
	const char *words[64] = { NULL };
	const char *near;
	size_t n = 0;

	for (size_t i = 0; i < nfields && n < 63; i++)
		if (fields[i].section == s && !fields[i].title)
			words[n++] = fields[i].key;
	near = ini_suggest(key, words);
	err_set(err, E_INPUT, _("unknown setting '%s' in section [%s]"), key, section_names[s]);
	if (near && field_in(s, near)->prefix)
		err_hint(err, _("Did you mean '%sNAME'?"), field_in(s, near)->prefix);
	else if (near)
		err_suggest(err, key, near);
	else
		err_hint(err, _("The manual page lists the settings: man bascule-cluster-file."));
	return E_INPUT;
}

/* Settings have one line; when a long one is continued, what follows must not look like something
 * that was only indented. */
int
entry_join(const struct ini_entry *e, struct str *out)
{
	int line = e->line;

	for (const char *s = e->value; *s; s++) {
		if (*s == '\n') {
			size_t word = strspn(s + 1, "abcdefghijklmnopqrstuvwxyz_.0123456789");

			line++;
			if (strchr("[#;", s[1]) || s[1 + word + strspn(s + 1 + word, " ")] == '=')
				return line;
		}
		str_addc(out, *s == '\n' || *s == '\t' ? ' ' : *s);
	}
	return 0;
}

int
entry_stray(const struct ini_entry *e, struct err *err)
{
	CLEAN_STR value = STR_INIT(INI_VALUE_MAX);
	int line = entry_join(e, &value);

	if (line) {
		err_set(err, E_INPUT, _("this indented line continues the value of '%s'"), e->key);
		err_hint(err, _("Remove the indentation."));
	}
	return line;
}

int
entry_apply(struct model *m, enum section s, void *object, const struct ini_entry *e,
	    struct err *err)
{
	const struct field *f = field_in(s, e->key);
	CLEAN_STR value = STR_INIT(INI_VALUE_MAX);

	if (!f || f->title || (f->prefix && !strcmp(e->key, f->key))) {
		key_reject(s, e->key, err);
		if (f && f->title)
			err_hint(err, _("The name belongs in the section header: [%s NAME]."),
				 section_names[s]);
		return E_INPUT;
	}
	entry_join(e, &value);
	if (f->prefix ? field_item_set(f, object, e->key + strlen(f->prefix), str_text(&value), err)
		      : field_set(f, m, object, str_text(&value), err)) {
		spelling_blame_comment(str_text(&value), err);
		err_prefix(err, "%s", e->key);
		return E_INPUT;
	}
	return 0;
}

static void
reading_key(void *ctx, const struct ini_entry *e)
{
	struct reading *r = ctx;
	struct err err = { 0 };
	int stray;

	if (field_in(r->section, e->key))
		reading_mention(r, e->key, e->line);
	if (r->section == SECTION_TARGET && !strcmp(e->key, "portal2")) {
		CLEAN_STR value = STR_INIT(INI_VALUE_MAX);

		entry_join(e, &value);
		str_put(r->portal2, sizeof r->portal2, str_text(&value));
		if (*r->portal2)
			reading_mention(r, e->key, e->line);
	} else if (entry_apply(r->m, r->section, reading_object(r), e, &err)) {
		reading_note(r, e->line, &err);
		if (field_in(r->section, e->key))
			reading_refuse(r, e);
	} else {
		spelling_warn(r->m, field_in(r->section, e->key), reading_object(r), e);
	}
	stray = entry_stray(e, &err);
	if (stray)
		unreadable_note(r, stray, &err);
}

/* Defaults that depend on the platform, which may have been told last. */
static void
platform_defaults(struct model *m)
{
	for (size_t i = 0; i < nfields; i++) {
		const struct field *f = &fields[i];

		for (size_t k = 0; f->fallback_hyperv && k < section_count(m, f->section); k++) {
			void *object = section_at(m, f->section, k);
			const char *name = section_title(f->section, object);

			if (model_line(m, f->section, name, f->key) ==
			    model_line(m, f->section, name, ""))
				field_set(f, m, object, field_fallback(f, m), NULL);
		}
	}
}

static void
check_cluster_section(struct reading *r)
{
	struct err err = { 0 };

	if (r->unreadable || model_line(r->m, SECTION_CLUSTER, "", ""))
		return;
	CLEANUP(freep) char *example = paths_example();
	err_set(&err, E_INPUT, _("the section [cluster] is missing"));
	err_hint(&err, _("Add it with the cluster's name and address. See %s for an example."),
		 example);
	reading_note(r, 0, &err);
}

/* Mistakes of the whole count where their section could be read; others may only follow from one
 * that has been told already. */
static void
whole_note(void *ctx, int line, const struct err *err)
{
	struct reading *r = ctx;
	const struct mention *said;
	const struct mention *here = NULL;
	int next = 0;

	vec_each(said, &r->m->mentions)
		if (!said->key[0] && said->line <= line)
			here = said;
	vec_each(said, &r->m->mentions)
		if (!said->key[0] && said->line > line && !next)
			next = said->line;
	for (size_t i = 0; i < r->first; i++) {
		int other = r->mistakes.at[i].line;

		if (!line || (here && other >= here->line && (!next || other < next)))
			return;
	}
	reading_note(r, line, err);
}

/* Stable, by line: few are out of order. */
static void
mistakes_sort(struct reading *r)
{
	for (size_t i = 1; i < r->mistakes.n; i++) {
		struct inventory_mistake one = r->mistakes.at[i];
		size_t k = i;

		for (; k && r->mistakes.at[k - 1].line > one.line; k--)
			r->mistakes.at[k] = r->mistakes.at[k - 1];
		r->mistakes.at[k] = one;
	}
}

/* A file that was written for NFS, say, has many errors, and only one of them helps. */
static void
reading_blame_kind(struct reading *r)
{
	const struct target *t;

	vec_each(t, &r->m->targets) {
		const char *kind = model_refused(r->m, SECTION_TARGET, t->name, "kind");
		struct err err = { 0 };

		if (!kind || !target_check_kind(r->m, t, kind, &err))
			continue;
		r->mistakes.n = r->left_out = 0;
		reading_note(r, model_line(r->m, SECTION_TARGET, t->name, "kind"), &err);
		return;
	}
}

static void
reading_scan(struct reading *r, const char *text, size_t n)
{
	static const struct ini_sink sink = { reading_section, reading_key };

	cluster_scan(text, n, &sink, unreadable_note, r);
	reading_close(r);
	platform_defaults(r->m);
	notation_references_unquote(r->m);
	check_cluster_section(r);
	r->first = r->mistakes.n;
	/* With an unknown platform, the rules of the wrong one would be applied. */
	if (!r->refused && !r->unreadable && !model_refused(r->m, SECTION_CLUSTER, "", "platform"))
		model_validate(r->m, whole_note, r);
	reading_blame_kind(r);
}

static size_t
mistakes_count(const struct reading *r)
{
	const struct inventory_mistake *one;
	size_t count = r->left_out;

	vec_each(one, &r->mistakes)
		count += 1 + one->repeats;
	return count;
}

/* Reads another spelling of the file. If that has at least `fewer` errors less, `cause` replaces
 * all those that go away. */
static void
reading_blame(struct reading *r, const char *text, size_t n, size_t fewer,
	      const struct inventory_mistake *cause)
{
	struct model m;
	struct reading other = { .m = &m };
	const struct inventory_mistake *one;

	model_init(&m);
	reading_scan(&other, text, n);
	if (mistakes_count(&other) + fewer <= mistakes_count(r)) {
		vec_free(&r->mistakes);
		r->left_out = other.left_out;
		vec_push(&r->mistakes, *cause);
		vec_each(one, &other.mistakes)
			vec_push(&r->mistakes, *one);
	}
	vec_free(&other.mistakes);
	model_done(&m);
}

static void
reading_blame_spelling(struct reading *r, const char *text, size_t n)
{
	CLEAN_STR flush = STR_INIT(INI_FILE_MAX);
	struct inventory_mistake cause = { .line = spelling_unindent(&flush, text, n) };

	err_set(&cause.err, E_INPUT, _("settings and section headers are indented"));
	err_hint(&cause.err, _("Remove the indentation, here and in the lines below: an indented "
			       "line continues the value above it."));
	if (cause.line)
		reading_blame(r, str_text(&flush), flush.len, 2, &cause);
}

static int
reading_finish(struct reading *r, note_fn note, void *ctx)
{
	const struct inventory_mistake *one;
	int result;

	mistakes_sort(r);
	vec_each(one, &r->mistakes) {
		struct err err = one->err;

		if (one->repeats) {
			err_set(&err, E_INPUT, P_("%s (and %zu more such line)",
						  "%s (and %zu more such lines)", one->repeats),
				one->err.what, one->repeats);
			err_hint(&err, "%s", one->err.hint);
		}
		if (note)
			note(ctx, one->line, &err);
	}
	if (r->left_out && note) {
		struct err err = { 0 };

		err_set(&err, E_INPUT, _("%zu more errors are not listed"), r->left_out);
		err_hint(&err, _("Fix these first."));
		note(ctx, 0, &err);
	}
	result = r->mistakes.n ? E_INPUT : 0;
	vec_free(&r->mistakes);
	return result;
}

/* The line of the first section beyond the ceiling, or 0. */
static int
excess_section_line(const char *text, size_t n)
{
	int line = 1, sections = 0;

	for (size_t i = 0; i < n; line += text[i++] == '\n')
		if (text[i] == '[' && (!i || text[i - 1] == '\n') && ++sections > INI_SECTIONS_MAX)
			return line;
	return 0;
}

int
inventory_scan(struct model *m, const char *text, size_t n, note_fn note, void *ctx)
{
	struct reading r = { .m = m };
	struct err err = { 0 };

	/* One cause, one mistake: nothing follows from what is not there. */
	if (ini_refuse(text, n, &(struct notes){ .fn = note, .ctx = ctx }))
		return E_INPUT;
	if (spelling_refuse_line_ends(text, n, &err)) {
		reading_note(&r, 1, &err);
		return reading_finish(&r, note, ctx);
	}
	int excess = excess_section_line(text, n);

	if (excess) {
		err_set(&err, E_INPUT, _("more than %d sections in one file"), INI_SECTIONS_MAX);
		err_hint(&err, _("Remove unused sections."));
		reading_note(&r, excess, &err);
		return reading_finish(&r, note, ctx);
	}
	reading_scan(&r, text, n);
	if (r.mistakes.n)
		reading_blame_spelling(&r, text, n);
	model_warn(m);
	return reading_finish(&r, note, ctx);
}

int
inventory_read(struct model *m, const char *path, note_fn note, void *ctx)
{
	CLEAN_STR text = STR_INIT(INI_FILE_MAX);
	struct err err = { 0 };

	str_put(m->path, sizeof m->path, path);
	if (file_read(path, &text, &err)) {
		if (note)
			note(ctx, 0, &err);
		return E_INPUT;
	}
	model_set_source(m, str_text(&text), text.len);
	return inventory_scan(m, str_text(&text), text.len, note, ctx);
}
