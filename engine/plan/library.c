#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include "base/vec.h"
#include "engine/plan/library.h"

enum { BUCKETS = 1024 };

struct part {
	struct part *next; /* in the same bucket */
	const char *name; /* as many bytes as name_len; 0: it has none */
	size_t name_len;
	const char *comment; /* the start of the comment right above the text, or else the text */
	const char *text;
	size_t len;
	VEC(struct part *) needs; /* the parts that it names, once it is scanned */
	bool scanned;
	bool function;
	bool wanted;
	bool replaced; /* the script has its own definition */
};

struct library {
	VEC(struct part) texts;   /* the constant texts that it has been asked about */
	VEC(struct part) parts;   /* in the order of the text */
	struct part *names[BUCKETS]; /* hash table of the named parts */
	bool powershell;          /* names are case-insensitive */
};

/* Runs over every byte of a script: strspn, which prepares its set at each call, made composing three times as slow. */
static size_t
word_length(const char *s)
{
	size_t n = 0;

	while (isalnum((unsigned char)s[n]) || s[n] == '_')
		n++;
	return n;
}

static const char *
line_end(const char *s)
{
	return s + strcspn(s, "\n");
}

/* The end of what begins at s, without its line feed. */
static const char *
part_end(const char *s, bool function)
{
	const char *end = line_end(s);

	if (function && memmem(s, (size_t)(end - s), "{ ", 2))
		return end;
	while (*end && strncmp(end, function ? "\n}\n" : "\n\n", function ? 3 : 2))
		end = line_end(end + 1);
	return function && *end ? end + 2 : end;
}

/* What the line at `text` defines: `name()`, `name=` or `function name`. */
static struct part
part_begin(const char *text)
{
	bool keyword = str_starts(text, "function ");
	struct part p = { .name = keyword ? text + strlen("function ") : text, .text = text };
	size_t len = word_length(p.name);

	p.function = len && (keyword || str_starts(p.name + len, "()"));
	if (p.function || p.name[len] == '=')
		p.name_len = len;
	return p;
}

static void
library_split(struct library *l, const char *text)
{
	const char *comment = text;

	while (*text) {
		bool is_comment = *text == '#';
		const char *end = line_end(text);

		if (!is_comment && *text != '\n') {
			struct part p = part_begin(text);

			end = part_end(text, p.function);
			p.comment = comment;
			p.len = (size_t)(end - text);
			vec_push(&l->parts, p);
		}
		text = *end ? end + 1 : end;
		if (!is_comment)
			comment = text;
	}
}

/* Ignores the case of letters. */
static size_t
word_bucket(const char *word, size_t len)
{
	size_t hash = 0;

	for (size_t i = 0; i < len; i++)
		hash = hash * 31 + ((unsigned char)word[i] | 0x20);
	return hash % BUCKETS;
}

static struct part *
library_find(const struct library *l, const char *word, size_t len)
{
	for (struct part *p = l->names[word_bucket(word, len)]; p; p = p->next)
		if (p->name_len == len &&
		    !(l->powershell ? strncasecmp : strncmp)(word, p->name, len))
			return p;
	return NULL;
}

bool
library_defines(const struct library *l, const char *name, size_t len)
{
	return library_find(l, name, len);
}

/* Finds the parts that the text of `p` names. */
static void
part_scan(struct library *l, struct part *p)
{
	const char *end = p->text + p->len;

	for (const char *at = p->text; at < end;) {
		size_t len = word_length(at);
		struct part *named = len ? library_find(l, at, len) : NULL;

		if (named)
			vec_push(&p->needs, named);
		at += len ? len : 1;
	}
	p->scanned = true;
}

/* Marks what the part names, and what that names in its turn. */
static void
part_want(struct library *l, struct part *p)
{
	struct part **need;

	p->wanted = true;
	if (!p->scanned)
		part_scan(l, p);
	vec_each(need, &p->needs)
		if (!(*need)->wanted && !(*need)->replaced)
			part_want(l, *need);
}

void
library_want(struct library *l, const char *text, size_t n)
{
	struct part p = { .text = text, .len = n };

	part_want(l, &p);
	vec_free(&p.needs);
}

void
library_want_constant(struct library *l, const char *text)
{
	struct part *p;

	vec_each(p, &l->texts)
		if (p->text == text) {
			part_want(l, p);
			return;
		}
	vec_push(&l->texts, ((struct part){ .text = text, .len = strlen(text) }));
	part_want(l, &l->texts.at[l->texts.n - 1]);
}

/* The parts that define nothing always come. */
static void
library_want_nameless(struct library *l)
{
	struct part *p;

	vec_each(p, &l->parts)
		if (!p->name_len)
			part_want(l, p);
}

static void
library_read(struct library *l, const char *const *texts, size_t n)
{
	struct part *p;

	for (size_t i = 0; i < n; i++)
		library_split(l, texts[i]);
	vec_each(p, &l->parts)
		if (p->name_len) {
			struct part **bucket = &l->names[word_bucket(p->name, p->name_len)];

			p->next = *bucket;
			*bucket = p;
		}
}

struct library *
library_new(const char *const *libraries, size_t n)
{
	struct library *l = xcalloc(1, sizeof *l);

	library_read(l, libraries, n);
	return l;
}

struct library *
library_free(struct library *l)
{
	struct part *p;

	if (!l)
		return NULL;
	vec_each(p, &l->parts)
		vec_free(&p->needs);
	vec_each(p, &l->texts)
		vec_free(&p->needs);
	vec_free(&l->parts);
	vec_free(&l->texts);
	free(l);
	return NULL;
}

void
library_write(struct library *l, struct str *out)
{
	struct part *p;

	library_want_nameless(l);
	vec_each(p, &l->parts) {
		if (p->wanted) {
			str_addn(out, p->text, p->len);
			str_addc(out, '\n');
		}
		p->wanted = false;
	}
}

void
library_link(const char *const *libraries, size_t n, const char *script, struct str *out)
{
	struct library *l = library_new(libraries, n);

	library_want(l, script, strlen(script));
	library_write(l, out);
	library_free(l);
}

static void
library_mark_replaced(struct library *l, const char *script)
{
	for (const char *at = script; *at; at = line_end(at), at += *at == '\n') {
		struct part own = part_begin(at);
		struct part *p = own.name_len ? library_find(l, own.name, own.name_len) : NULL;

		if (p && p->function == own.function)
			p->replaced = true;
	}
}

void
library_excerpt(const char *library, bool powershell, const char *script, struct str *out)
{
	struct library *l = library_new(&library, 1);
	struct part *p;

	l->powershell = powershell;
	library_mark_replaced(l, script);
	library_want_nameless(l);
	library_want_constant(l, script);
	library_want_constant(l, "bascule_run");
	vec_each(p, &l->parts)
		if (p->wanted) {
			str_addc(out, '\n');
			str_addn(out, p->comment, (size_t)(p->text - p->comment) + p->len);
			str_addc(out, '\n');
		}
	library_free(l);
}
